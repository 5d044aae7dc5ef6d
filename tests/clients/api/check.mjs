// Asks every operation of the description and holds each answer against it.
import { createHash } from "node:crypto";
import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import Ajv2020 from "ajv/dist/2020.js";
import addFormats from "ajv-formats";
import { closed, closedResponses } from "./closed.mjs";
import { Examples } from "./examples.mjs";
import { Parameters } from "./parameters.mjs";
import { lenient, Released } from "./released.mjs";
import { served } from "./source.mjs";
import { undeclared } from "./undeclared.mjs";

const [base, scratch, sources] = process.argv.slice(2);
const written = await (await fetch(`${base}/v1/openapi.json`)).text();
const description = JSON.parse(written);
const ajv = new Ajv2020({ strict: false, allErrors: true });
addFormats(ajv);
ajv.addSchema(closed(description), "api");
const faults = closedResponses(description).map((place) => `${place}: a response must allow new fields`);
const sourcePath = `${sources}/http/v1/openapi.json`;
const source = JSON.parse(readFileSync(sourcePath, "utf8"));
const isCurrent = JSON.stringify(served(source)) === JSON.stringify(description);
if (!isCurrent) faults.push("the node does not serve what openapi.json says; build it first");
const examples = new Examples(served(source));
// Only the latest release's description is promised. Its commit begins the last row of the list.
const listed = readFileSync(new URL("../../release/releases.txt", import.meta.url), "utf8");
const commit = listed.trim().split("\n").at(-1).split(" ")[0];
const releasedFolder = process.env.RELEASED_FILES;
const then = releasedFolder && JSON.parse(readFileSync(`${releasedFolder}/${commit}/openapi.json`));
if (then) {
  ajv.addSchema(lenient(then), `release-${commit}`);
  faults.push(...new Released(then, description, commit).descriptions());
}
const escape = (part) => encodeURIComponent(part.replaceAll("~", "~0").replaceAll("/", "~1"));

const json = async (path) => (await fetch(base + path)).json();
const participants = (await json("/v1/participants")).participants;
const { participant, url } = participants.find((one) => one.url === "https://nimbus.example");
const list = (key) => json(`/v1/entries?list=1&key=${encodeURIComponent(key)}`);
const keyOf = async (key) => (await list(key)).entries[0].key_hash;
const storage = await keyOf("https://nimbus.example/offers/storage");
const archive = await keyOf("https://nimbus.example/offers/archive");
const charter = (await json("/v1/charter")).hash;
const certificate = (await json("/v1/changes")).changes.find((c) => c.type === "certificate");
const witnessed = (await json("/v1/changes?limit=1000")).changes.findLast((c) => c.type === "head" && c.participant !== participant);
const none = "0".repeat(64);
const switches = (await json("/v1/session")).pages ?? {};
const file = (name) => readFileSync(`${scratch}/${name}`);
const auth = { Authorization: `Bearer ${process.env.TOKEN}` };
const accept = (type) => ({ headers: { Accept: type } });
const at = (p = participant, key = storage) => ({ participant: p, key });
const put = (body, headers = auth) =>
  ({ path: at(), body, headers: { ...headers, "Content-Type": "application/ld+json" } });
/** A size whose service does not exist, which the review finds. */
const orphan = JSON.stringify({ "@context": "https://schema.org/", "@id": "urn:x:size", "@type": "Service", name: "Size",
  isVariantOf: { "@id": "urn:x:absent" } });
const record = Buffer.from(await (await fetch(`${base}/v1/records/${charter}`)).arrayBuffer());
/** An empty part of an upload, under a head that the node has already. */
const uploaded = (await json("/v1/changes?signed=1&limit=1000")).changes.findLast((c) => c.type === "head");
const signedHead = Buffer.from(uploaded.as_signed.record, "base64");
const emptyPart = Buffer.concat([Buffer.from("\x95\xadfedcat.part.1\xc5", "latin1"),
  Buffer.from([signedHead.length >> 8, signedHead.length & 0xff]), signedHead, Buffer.from([0, 0xc4, 1, 1, 0])]);
const upload = { participant: uploaded.participant, upload: "ab".repeat(32) };
const query = (key, more) => ({ query: { key, ...more } });

const sent = (path, body, headers = auth) =>
  ({ path, body, headers: { ...headers, "Content-Type": "application/json" } });
const message = (more) =>
  JSON.stringify({ "@context": ["https://w3id.org/dspace/2025/1/context.jsonld"],
    "@type": "CatalogRequestMessage", ...more });
const asset = (id) => ({ asset: id });
const iri = (name) => `https://nimbus.example/offers/${name}`;
const sha256 = (name) => createHash("sha256").update(file(`docs/${name}.json`)).digest("hex");
const made = (name, more) =>
  JSON.stringify({ id: iri(name), type: "gx:ServiceOffering", "gx:name": "Backup", "gx:description": "Kept for ten years", ...more });
const event = (name) => JSON.stringify({ specversion: "1.0", type: "eu.gaia-x.credential",
  source: "x", id: "1", data_base64: Buffer.from(made(name)).toString("base64") });
const events = await json("/credentials-events?size=1");
const person = JSON.stringify({ id: url, type: ["VerifiableCredential"], issuer: url,
  credentialSubject: { id: `${url}#me`, type: "gx:LegalPerson", "gx:legalName": "X" } });
const untitled = JSON.stringify({ "@id": iri("untitled"), "@type": "http://www.w3.org/ns/dcat#Dataset" });
const signed = file("signed.jwt");
const tooMuch = (bytes) => Buffer.alloc(bytes + 1, "x");
const eventsAsked = [[{ query: { size: 2, page: 1, type: "eu.gaia-x.credential" } }, 200],
  [{ query: { lastReceivedID: events[0].id } }, 200], [{ query: { lastReceivedID: "x" } }, 400],
  [{ query: { size: 0 } }, 400], [{ query: { size: 101 } }, 400]];
const eventAsked = [[{ path: { id: events[0].id } }, 200], [{ path: { id: "x" } }, 404]];
const publishAsked = (name) => [[sent({}, event(name)), 201], [sent({}, event(name)), 409],
  [sent({}, "{"), 400], [sent({}, event(name), {}), 401], [sent({}, tooMuch(2 << 20)), 413]];
const pages = [[{ query: { limit: 2 } }, 200], [{ query: { page: "f".repeat(128) } }, 200],
  [{ query: { q: "beds", modified_since: "2020-01-01" } }, 200],
  [{ query: { q: "beds", page: "0".repeat(24) } }, 410],
  [{ query: { page: "x" } }, 400], [{ query: { limit: 1001 } }, 400]];
const onward = [[{}, 303], [{ ...accept("application/ld+json"), query: { limit: 2 } }, 303],
  [{ query: { page: "x" } }, 400]];
const streamPage = async (path, level) =>
  (await (await fetch(base + path)).text()).match(`/ldes/${level}/([0-9]+\\.trig)`)[1];
const volume = await streamPage("/ldes/feed.trig", "volumes");
const part = await streamPage(`/ldes/volumes/${volume}`, "parts");
const streamAsked = (name) => [[{ path: { name } }, 200],
  [{ path: { name: name.replace("trig", "jsonld") } }, 200], [{ path: { name: "x" } }, 404]];

// operationId: what to ask, and the status that must come back.
const feed = [[{ query: { q: "offer", limit: 1 } }, 200], [{ query: { kind: "foo" } }, 400], [{ query: { cursor: "0" } }, 400]];
const asked = {
  health: [[{}, 200]],
  ready: [[{ until: "in sync\n" }, 200]],
  session: [[{ headers: auth }, 200], [{}, 200]],
  signIn: [[sent({}, JSON.stringify({ token: process.env.TOKEN }), { Origin: base, "Fedcat-CSRF": "none" }), 200],
    [sent({}, "{}", {}), 403]],
  signOut: [[{ headers: auth }, 204], [{}, 401]],
  signInOidc: [[{}, 404]],
  signInOidcCallback: [[{}, 404]],
  metrics: [[{}, 200]],
  index: [[{}, 200]],
  openapi: [[{}, 200]],
  status: [[{}, 200]],
  peers: [[{}, 200]],
  nodes: [[{}, 200], [{ query: { limit: 1, after: none } }, 200], [{ query: { after: "x" } }, 400]],
  sources: [[{}, 200]],
  entryVerdict: [[{ path: at() }, 200], [{ path: at(participant, none) }, 404]],
  participantViolations: [[{ path: { participant } }, 200], [{ path: { participant: none } }, 404]],
  sourceViolations: [[{ path: { name: "city" } }, 200], [{ path: { name: "none" } }, 404]],
  source: [[{ path: { name: "city" } }, 200], [{ path: { name: "none" } }, 404]],
  search: [[{ query: { q: "offer monthly:<=0EUR kind:dataset min-term:x", interpret: "true", typing: "true" } }, 200],
    [{ query: { q: "offer", facets: "all" } }, 200], [{ query: { q: 'kind:foo "offer' } }, 200], [{ query: { kind: "foo" } }, 400],
    [{ query: { state: "active", sort: "name", limit: 1 } }, 200], [{ query: { facets: "x" } }, 400],
    [{ query: { cursor: "x" } }, 400], [{ query: { cursor: "x", offset: 1 } }, 400],
    [{ query: { q: "offer", stat: "active" } }, 400]],
  mcp: [[sent({}, '{"jsonrpc":"2.0","id":1,"method":"ping"}', {}), 200],
    [sent({}, '{"jsonrpc":"2.0","method":"notifications/initialized"}', {}), 202],
    [sent({}, "{", {}), 400], [sent({}, "{}", { Authorization: "Bearer x" }), 401],
    [sent({}, "{}", { Origin: "https://other.example" }), 403], [sent({}, tooMuch(64 << 10), {}), 413]],
  overview: [[{}, 200]],
  searchAtom: feed,
  searchJsonFeed: feed,
  searchStructured: [[sent({}, JSON.stringify({ q: "offer", facets: ["all"], limit: 1 }), {}), 200],
    [sent({}, JSON.stringify({ clauses: [{ any: [{ field: "name", match: "prefix", value: "o" },
      { field: "country", value: "FR" }] }, { any: [{ field: "valid-until", to: "2020-12-31" }], not: true }],
      chosen: { kind: ["service", "dataset"] }, facets: ["kind"], sort: "newest" }), {}), 200],
    [sent({}, JSON.stringify({ colour: "red" }), {}), 400], [sent({}, "{", {}), 400],
    [sent({}, JSON.stringify({ cursor: "x" }), {}), 400], [sent({}, tooMuch(64 << 10), {}), 413]],
  charter: [[{}, 200]],
  submitRecord: [[{ body: record }, 200], [{ body: "x" }, 400], [{ body: Buffer.alloc(65536 * 34 + 1025) }, 413]],
  record: [
    [{ path: { hash: charter } }, 200],
    [{ path: { hash: certificate.record }, ...accept("application/json") }, 200],
    [{ path: { hash: none } }, 404],
    [{ path: { hash: "x" } }, 400],
  ],
  apply: [[{ body: file("late.app") }, 202], [{ body: "x" }, 400],
    [{ body: Buffer.alloc(16385) }, 413]],
  proposeCharter: [[{ body: file("draft.fcr") }, 202], [{ body: "x" }, 400]],
  participants: [[{ query: { limit: 1 } }, 200], [{ query: { limit: "x" } }, 400]],
  participant: [[{ path: at() }, 200], [{ path: at(none) }, 404]],
  history: [[{ path: at(), query: { limit: 1 } }, 200], [{ path: at(), query: { below: "x" } }, 400]],
  proveKey: [[{ path: at(), ...query("https://nimbus.example/offers/storage") }, 200], [{ path: at() }, 400]],
  receipt: [[{ path: at(witnessed.participant), query: { head: witnessed.record } }, 200],
    [{ path: at(witnessed.participant), query: { head: none } }, 409], [{ path: at() }, 400]],
  entries: [[{ path: at(), query: { limit: 1, about: 1 } }, 200], [{ path: at(none) }, 404],
    [{ path: at(participants.find((one) => one.stray_entries === 1).participant) }, 200]],
  publish: [
    [put(made("backup")), 200],
    [{ ...put(orphan), query: { review: true } }, 403],
    [{ ...put(orphan), query: { review: true, force: "unconfirmed" } }, 400],
    [{ ...put(orphan), query: { review: true, force: "price,orphans" } }, 200],
    [put('{"id"'), 400],
    [put("{}", {}), 401],
    [{ ...put("{}"), path: at(none) }, 403],
    [put(Buffer.alloc(1024 * 1024 + 1)), 413],
  ],
  entry: [[{ path: at() }, 200], [{ path: at(), headers: { "If-Match": '"x"' } }, 412], [{ path: at(participant, none) }, 404],
    [{ path: at(participant, archive) }, 451]],
  entryMeta: [[{ path: at() }, 200], [{ path: at(participant, archive) }, 200],
    [{ path: at(participant, await keyOf("https://alpha.example/vc/1")) }, 200], [{ path: at(participant, none) }, 404]],
  entryProof: [[{ path: at() }, 200], [{ path: at(participant, none) }, 404]],
  replace: [[put(file("docs/storage.json")), 200], [{ ...put("{}"), path: at(participant, none) }, 404], [put('{"id"'), 400], [put("{}", {}), 401]],
  offerForms: [[{ headers: auth }, 200], [{}, 401]],
  offerForm: [[{ query: { kind: "dataset", class: "http://www.w3.org/ns/dcat#Dataset" }, headers: auth }, 200],
    [{ query: { shape: 99999 }, headers: auth }, 404]],
  offerForEditing: [[{ path: at(), headers: auth }, 200], [{ path: at(participant, none), headers: auth }, 404]],
  offerRow: [[{ body: "Title,Type,Price\nStore,Service,from 9 EUR/month\n", headers: { ...auth, "Content-Type": "text/csv" } }, 200]],
  offerPreview: [[put(untitled), 200]],
  sheetTemplate: [[{ headers: auth }, 200], [{ query: { format: "pdf" }, headers: auth }, 400]],
  sheetExport: [[{ path: at(), headers: auth }, 200]],
  sheetPreview: [[put("Title,Description\nTrees,All trees\n"), 200], [put("Title,Confidential\nTrees,yes\n"), 200]],
  sheetPublish: [[put("Title,Description\nTrees,All trees\n"), 412]],
  publishToGroup: [[{ path: { participant, group: "none" }, headers: auth, body: '{"id":"urn:x"}' }, 400]],
  ownGroups: [[{ path: at(), headers: auth }, 200], [{ path: at(none), headers: auth }, 403]],
  ownLabels: [[{ path: at(), headers: auth }, 200], [{ path: at(none), headers: auth }, 403]],
  restrictedExport: [[{ path: at(), headers: auth }, 404], [{ path: at() }, 401]],
  ownSources: [[{ path: at(), headers: auth }, 200], [{ path: at(none), headers: auth }, 403]],
  ownSourceAdd: [[sent(at(), "{}"), 400]],
  ...Object.fromEntries(["ownSource", "ownSourceRemove", "ownSourceViolations", "ownSourceRun"].map((id) =>
    [id, [[{ path: { participant, name: "none" }, headers: auth }, 404]]])),
  setStatus: [[put('{"status":"deprecated"}'), 200], [put('{"status":"x"}'), 400],
    [put("{}", {}), 401]],
  delete: [[{ path: at(participant, none), headers: auth }, 404], [{ path: at() }, 401],
    [{ path: at(), headers: auth }, 200]],
  entryByKey: [[query("https://nimbus.example/offers/compute"), 200], [query("https://none.example"), 404],
    [query(iri("both")), 300],
    [query("https://nimbus.example/offers/archive"), 451], [{}, 400]],
  entryFiles: [[query(iri("compute")), 200], [query("https://none.example"), 404],
    [query(iri("both")), 400], [query(iri("archive")), 451], [{}, 400]],
  submitDelta: [[{ body: file("delta") }, 200], [{ body: "x" }, 400],
    [{ body: Buffer.alloc(8 * 1024 * 1024 - 4095) }, 413]],
  upload: [[{ path: upload }, 200], [{ path: { ...upload, upload: none } }, 400]],
  uploadPart: [[{ path: upload, body: emptyPart }, 200], [{ path: upload, body: "x" }, 400],
    [{ path: upload, body: Buffer.alloc(500 * 1024 + 1) }, 413]],
  changes: [
    [{ query: { limit: 2 } }, 200],
    [{ query: { after: "now", wait: 1 } }, 200],
    [{ query: { after: "x" } }, 400],
    [{ query: { after: "00000000000000ff.1" } }, 410],
    [{ query: { signed: 1, limit: 1000 } }, 200],
    [{ query: { signed: 2 } }, 400],
  ],
  changesStream: [
    [{ ...accept("text/event-stream"), query: { after: "now" }, stream: true }, 200],
    [{ ...accept("text/event-stream"), stream: true }, 200],
    [{ ...accept("text/event-stream"), query: { signed: 1 }, stream: true }, 200],
    [{ ...accept("text/event-stream"), query: { after: "x" } }, 400],
    [{}, 406],
  ],
  dcatTurtle: pages,
  dcatJsonLd: pages,
  dcatRdfXml: pages,
  dcatXml: pages,
  dcatN3: pages,
  dcat: onward,
  dcatCatalog: onward,
  ldes: [[{}, 303], [accept("application/ld+json"), 303]],
  ckanVersion: [[{}, 200]],
  ckanAction: [[{ path: { action: "site_read" } }, 200], [{ path: { action: "package_show" } }, 409]],
  ckanActionPost: [[{ path: { action: "site_read" }, body: "{}" }, 200],
    [{ path: { action: "site_read" }, body: tooMuch(64 << 10) }, 413]],
  ckanUnversioned: [[{ path: { action: "site_read" } }, 200], [{ path: { action: "package_show" } }, 409]],
  ckanUnversionedPost: [[{ path: { action: "site_read" }, body: "{}" }, 200],
    [{ path: { action: "site_read" }, body: tooMuch(64 << 10) }, 413]],
  oai: [[{ query: { verb: "ListRecords", metadataPrefix: "dcat_ap" } }, 200], [{}, 200]],
  oaiPost: [[{ body: "verb=Identify" }, 200], [{ body: tooMuch(16 << 10) }, 413]],
  ldesTrig: [[{}, 200]],
  ldesJsonLd: [[{}, 200]],
  ldesVolume: streamAsked(volume),
  ldesPart: streamAsked(part),
  dspVersions: [[{}, 200]],
  dspCatalog: [
    [sent({}, message(), {}), 200],
    [sent({}, message({ filter: { limit: 1, offset: 1 } }), {}), 200],
    [sent({}, message({ filter: { limit: 0 } }), {}), 400],
    [{ ...sent({}, message(), {}), query: { continuationToken: "x" } }, 400],
    [sent({}, tooMuch(256 << 10), {}), 413],
    [{ body: message(), headers: { "Content-Type": "text/plain" } }, 415],
  ],
  dspDataset: [[{ path: { id: iri("beds") } }, 200], [{ path: { id: iri("storage") } }, 404],
    [{ path: { id: iri("archive") } }, 451]],
  dspNegotiation: [[sent({ rest: "request" }, message(), {}), 404]],
  dspTransfer: [[sent({ rest: "request" }, message(), {}), 404]],
  events: eventsAsked,
  eventsV2: eventsAsked,
  event: eventAsked,
  eventV2: eventAsked,
  publishEvent: publishAsked("event-1"),
  publishEventV2: publishAsked("event-2"),
  xfscAssets: [
    [{ query: { withContent: true, limit: 2, statuses: "active,deprecated" } }, 200],
    [{ query: { withMeta: false, uploadTimerange: "2020-01-01T00:00:00Z/2099-01-01T00:00:00Z" } }, 200],
    [{ query: { hashes: sha256("compute"), ids: iri("compute"), issuers: "did:web:nimbus.example" } }, 200],
    [{ query: { limit: 0 } }, 400], [{ query: { statuses: "x" } }, 400]],
  xfscAdd: [[sent({}, made("asset")), 201], [sent({}, made("asset")), 409], [sent({}, "{"), 400],
    [sent({}, made("asset"), {}), 401], [sent({}, tooMuch(1 << 20)), 413]],
  xfscAsset: [[{ path: asset(iri("compute")) }, 200], [{ path: asset("urn:x") }, 404],
    [{ path: asset(iri("archive")) }, 451], [{ path: asset(iri("compute")), query: { version: 7 } }, 404],
    [{ path: asset(iri("compute")), query: { version: 1 } }, 200], [{ path: asset(iri("compute")), query: { version: "x" } }, 400]],
  xfscVersions: [[{ path: { id: iri("compute") } }, 200], [{ path: { id: "urn:x" } }, 404],
    [{ path: { id: iri("compute") }, query: { size: 0 } }, 400]],
  xfscProvenance: [[{ path: { id: iri("compute") } }, 200], [{ path: { id: "urn:x" } }, 404],
    [{ path: { id: iri("compute") }, query: { version: 0 } }, 400]],
  xfscRevokeVersion: [[{ path: { id: iri("maps"), version: 2 }, headers: auth }, 409],
    [{ path: { id: iri("maps"), version: 1 }, headers: auth }, 200], [{ path: { id: iri("maps"), version: 1 } }, 401],
    [{ path: { id: "urn:x", version: 1 }, headers: auth }, 404]],
  xfscUpdate: [[sent(asset(iri("asset")), made("asset", { name: "changed" })), 200],
    [sent(asset("urn:x"), made("asset")), 400],
    [sent(asset(iri("nowhere")), made("nowhere")), 200],
    [sent(asset(iri("asset")), made("asset"), {}), 401],
    [sent(asset("urn:x"), tooMuch(1 << 20)), 413]],
  xfscRevoke: [[{ path: asset(sha256("mail")), headers: auth }, 200],
    [{ path: asset(sha256("mail")), headers: auth }, 409], [{ path: asset("x"), headers: auth }, 400],
    [{ path: asset(none), headers: auth }, 404], [{ path: asset(none) }, 401]],
  xfscDelete: [[{ path: asset(sha256("mail")), headers: auth }, 200],
    [{ path: asset(sha256("mail")), headers: auth }, 404], [{ path: asset("x"), headers: auth }, 400],
    [{ path: asset(none) }, 401]],
  xfscDeleteById: [[{ path: { id: iri("maps") }, headers: auth }, 204],
    [{ path: { id: iri("maps") }, headers: auth }, 204], [{ path: { id: iri("maps") } }, 401]],
  xfscParticipants: [[{ query: { limit: 1 } }, 200], [{ query: { limit: 0 } }, 400]],
  xfscJoin: [[sent({}, person), 201], [sent({}, made("nobody")), 400], [sent({}, person, {}), 401],
    [sent({}, tooMuch(1 << 20)), 413]],
  xfscParticipant: [[{ path: { id: url } }, 200], [{ path: { id: "urn:x" } }, 404]],
  xfscRenewParticipant: [[sent({ id: url }, person), 200], [sent({ id: url }, made("nobody")), 400],
    [sent({ id: url }, person, {}), 401], [sent({ id: "urn:x" }, person), 404], [sent({ id: url }, tooMuch(1 << 20)), 413]],
  xfscWithdrawParticipant: [[{ path: { id: url }, headers: auth }, 200], [{ path: { id: url }, headers: auth }, 404],
    [{ path: { id: url } }, 401]],
  xfscParticipantUsers: [[{ path: { id: url } }, 200], [{ path: { id: "urn:x" } }, 404]],
  rules: [[{}, 200]],
  rulesFile: [[{ path: { name: "shapes.ttl" } }, 200], [{ path: { name: "yearly.jsonld" } }, 200],
    [{ path: { name: "other.ttl" } }, 404]],
  validate: [[{ body: file("docs/beds.json") }, 200], [{ body: untitled }, 200], [{ body: "{" }, 400], [{}, 400],
    [{ body: tooMuch(1 << 20) }, 413]],
  xfscValidate: [[sent({}, JSON.stringify({ assetIds: [iri("beds")], validateAgainstAllSchemas: true }), {}), 200],
    [sent({}, JSON.stringify({ assetIds: [iri("beds")], schemaIds: ["other.ttl"] }), {}), 404], [sent({}, "{}", {}), 400]],
  xfscSchemas: [[{}, 200]],
  xfscSchema: [[{ path: { id: "shapes.ttl" } }, 200], [{ path: { id: "yearly.jsonld" } }, 200],
    [{ path: { id: "other.ttl" } }, 404]],
  xfscLatestSchema: [[{ query: { type: "shape" } }, 200], [{ query: { type: "xml" } }, 404], [{}, 400]],
  xfscAddSchema: [[{ body: "x", headers: auth }, 403]],
  xfscReplaceSchema: [[{ path: { id: "shapes.ttl" }, body: "x", headers: auth }, 403]],
  xfscRemoveSchema: [[{ path: { id: "shapes.ttl" }, headers: auth }, 403]],
  progress: [[sent({}, JSON.stringify({ subjects: [none] }), {}), 200], [sent({}, "{}", {}), 400]],
  applyWithoutAccount: [[sent({}, "{}", {}), switches.apply ? 422 : 404]],
  hostingApplication: [[{}, switches.apply ? 401 : 404]],
  applyForHosting: [[sent({}, "{}"), switches.apply ? 403 : 404]],
  review: [[{ headers: auth }, switches.review ? 403 : 404]],
  signDecision: [[{ path: { hash: none }, body: "x" }, switches.review ? 401 : 404]],
  declineDecision: [[{ path: { hash: none }, body: "x" }, switches.review ? 401 : 404]],
  tryRules: [[{ path: { hash: none } }, switches.review ? 401 : 404]],
  ...Object.fromEntries(["proposeFreeze", "proposeUnfreeze", "proposeRemoval", "proposeIdentities", "proposeTakedown", "proposeLift"].map((name) => [name,
    [[{ path: { participant: none, entry: none }, body: "x" }, switches.review ? 401 : 404]]])),
  ...Object.fromEntries(["colleagues", "addColleague", "replaceToken", "removeColleague"].map((name) => [name,
    [[{ path: { participant: none, user: none }, headers: auth }, switches.offers ? 403 : 404]]])),
  xfscUsers: [[{}, 200]],
  xfscRoles: [[{}, 200]],
  xfscSession: [[{ headers: auth }, 200], [{}, 401]],
  xfscVerify: [[{ body: signed }, 200], [{ body: file("docs/storage.json") }, 422], [{ body: "{" }, 400],
    [{ body: signed, query: { verifyVCSignature: false, verifyVPSignature: false } }, 200],
    [{ body: signed, query: { verifySemantics: true } }, 400], [{ body: tooMuch(1 << 20) }, 413]],
  xfscHealth: [[{}, 200]],
  xfscQueryInfo: [[{}, 200]],
  xfscQuery: [[{ body: "x" }, 415], [{ body: tooMuch(64 << 10) }, 413]],
  xfscSearch: [[sent({}, "{}", {}), 422], [sent({}, tooMuch(64 << 10), {}), 413]],
};

async function ask(method, path, what) {
  const url = new URL(path.replace(/\{(\w+)\}/g, (_, name) => encodeURIComponent(what.path[name])), base);
  for (const [name, value] of Object.entries(what.query ?? {})) url.searchParams.set(name, value);
  const stop = new AbortController();
  const answer = await fetch(url, {
    method, headers: what.headers, body: what.body, signal: stop.signal, redirect: "manual" });
  if (!what.stream) return [answer, Buffer.from(await answer.arrayBuffer())];
  const { value } = await answer.body.getReader().read();
  stop.abort();
  return [answer, Buffer.from(value)];
}

/** A node is catching up for a moment after each change, so `until` names the body to wait for. */
async function askUntil(method, path, what) {
  for (let left = 600; ; left--) {
    const [answer, bytes] = await ask(method, path, what);
    if (!what.until || String(bytes) === what.until || left === 0) return [answer, bytes];
    await sleep(100);
  }
}

const validators = {};
/** Holds an answer against what a description, by its name here, says of it. */
function holds(place, name, { paths }, [path, method, status, type], bytes) {
  const pointer = ["paths", path, method, "responses", status, "content", type, "schema"];
  if (!pointer.reduce((part, key) => part?.[key], { paths })) return;
  const $ref = `${name}#/${pointer.map(escape).join("/")}`;
  const validate = validators[$ref] ??= ajv.compile({ $ref });
  if (!validate(JSON.parse(bytes)))
    faults.push(`${place}: ${ajv.errorsText(validate.errors)} in ${bytes.toString().slice(0, 300)}`);
}

function check(path, method, answer, bytes) {
  const status = String(answer.status), place = `${method} ${path} ${status}`;
  const known = description.paths[path][method].responses[status];
  if (!known) return faults.push(`${place}: not in the description`);
  const type = (answer.headers.get("content-type") ?? "").split(";")[0];
  for (const name of Object.keys(known.headers ?? {}))
    if (name === "Location" && !answer.headers.get(name)) faults.push(`${place}: no ${name}`);
  if (bytes.length === 0 && !known.content) return;
  const types = Object.keys(known.content ?? {});
  const fits = types.includes(type) ? type : types.includes("*/*") ? "*/*" : null;
  if (!fits) return faults.push(`${place}: ${type} is not in the description`);
  if (!type.endsWith("json")) return;
  holds(place, "api", description, [path, method, status, fits], bytes);
  if (fits === "*/*") return; // a stored file, whose members are not ours to name
  const unnamed = new Set(undeclared(description, [known.content[fits].schema], JSON.parse(bytes)));
  if (unnamed.size && path !== "/v1/records/{hash}") // a record's members depend on its type
    faults.push(`${place}: the schema does not name ${[...unnamed].join(", ")}`);
  if (then)
    holds(`${place}, as released in ${commit}`, `release-${commit}`, then, [path, method, status, fits], bytes);
}

let count = 0;
// The delta was signed on what is held now; what is deleted is deleted last.
const operations = Object.entries(description.paths).flatMap(([path, item]) =>
  Object.entries(item).map(([method, operation]) => [path, method, operation.operationId]));
const turn = (id) => (id === "submitDelta" ? 0 : /^delete$|Delete$/.test(id) ? 2 : 1);
operations.sort((a, b) => turn(a[2]) - turn(b[2]));
const accepted = (id) => (asked[id].find(([, status]) => status < 400) ?? asked[id][0])[0];
const parameters = new Parameters(description, ask, check, faults);
for (const [path, method, id] of operations) {
  if (!asked[id]) faults.push(`${method} ${path}: nothing is asked of it`);
  else await parameters.invalid(path, method, accepted(id));
  if (asked[id]) await parameters.oversized(path, method, accepted(id));
  for (const [what, status] of asked[id] ?? []) {
    try {
      const [answer, bytes] = await askUntil(method.toUpperCase(), path, what);
      count++;
      if (answer.status !== status)
        faults.push(`${method} ${path}: ${answer.status} instead of ${status}: ${bytes}`.slice(0, 400));
      check(path, method, answer, bytes);
      examples.saw(id, what, answer, bytes);
    } catch (error) {
      faults.push(`${method} ${path}, wanted ${status}: ${error.cause ?? error}`);
    }
  }
}
for (const [path, method, id] of operations)
  if (asked[id]) await parameters.booleans(path, method, accepted(id));
/** What is wrong with a value by a schema of the description, whose references are its own. */
function wrong(schema, value) {
  const local = JSON.parse(JSON.stringify(closed(schema)).replaceAll('"#/', '"api#/'));
  const validate = ajv.compile(local);
  return validate(value) ? undefined : ajv.errorsText(validate.errors);
}
const mend = process.env.FEDCAT_GOLDEN_WRITE === "1" && isCurrent;
faults.push(...examples.faults(wrong, mend));
if (mend) writeFileSync(sourcePath, `${JSON.stringify(source, null, 2)}\n`);
for (const [name, schema] of Object.entries(description.components.schemas))
  if (/"default":/.test(JSON.stringify(schema))) faults.push(`${name}: with a default, generated clients cannot do without the field`);
for (const id of Object.keys(asked))
  if (!operations.some((o) => o[2] === id)) faults.push(`${id}: not in the description`);
// What the program has routes for and the description does not name; the page's are no operations.
const plain = (path) => path.replaceAll(/\{\w+\*?\}/g, "{}");
const described = new Set(operations.map(([path, method]) => `${method} ${plain(path)}`));
let routes = 0;
for (const name of readdirSync(sources, { recursive: true }).filter((it) => it.endsWith(".c") && (!/^http\/(?:html|i18n|page)\//.test(it) || it === "http/html/search/feeds.c"))) {
  const rows = readFileSync(`${sources}/${name}`, "utf8").matchAll(/\{FC_HTTP_(\w+), "(\/[^"]*)"/g);
  for (const [, method, path] of rows) {
    routes++;
    if (!described.has(`${method.toLowerCase()} ${plain(path)}`))
      faults.push(`${name}: ${method} ${path} is not in the description`);
  }
}
if (routes !== operations.length)
  faults.push(`${routes} routes in the source, ${operations.length} operations`);
for (const fault of faults) console.error(fault);
console.log(`${operations.length} operations, ${count} answers, ${faults.length} faults`);
process.exit(faults.length ? 1 : 0);
