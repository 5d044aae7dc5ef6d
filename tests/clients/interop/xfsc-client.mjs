// The calls of the XFSC catalogue's own client and demo portal, and of its integration tests, as they
// make them: every request names application/json, ids are escaped whole, an error is read from
// {code, message} or not at all. Every answer is held against the catalogue's OpenAPI document.
//   node xfsc-client.mjs ROOT TOKEN
import crypto from "node:crypto";
import { xfscCheck } from "./schemas.mjs";

const [root, token] = process.argv.slice(2);
const faults = [];
const fine = (good, text) => good || faults.push(text);
const sha256 = (text) => crypto.createHash("sha256").update(text).digest("hex");

// under: the document's path, whose names stand for `values`, each escaped whole
async function call(method, under, values = [], { status = 200, body, query = {}, anonymous, checked = true, sent = "application/json" } = {}) {
    const path = under.replace(/\{\w+\}/g, () => encodeURIComponent(values.shift()));
    const url = new URL(`${root}/xfsc${path}`);
    for (const [name, value] of Object.entries(query)) url.searchParams.set(name, value);
    const headers = { accept: "application/json", "content-type": sent };
    if (!anonymous) headers.authorization = `Bearer ${token}`;
    const answer = await fetch(url, { method, headers, body });
    const text = await answer.text();
    const type = (answer.headers.get("content-type") ?? "").split(";")[0];
    const place = `${method} ${url.pathname}${url.search}`;
    fine(answer.status === status, `${place}: ${answer.status} instead of ${status}: ${text.slice(0, 200)}`);
    if (text === "") return undefined;
    if (!fine(type === "application/json", `${place}: its client cannot read ${type}`)) return {};
    const value = JSON.parse(text);
    if (answer.status >= 400) fine(value.code && value.message, `${place}: an error without code and message: ${text}`);
    try {
        if (checked && answer.status === status) xfscCheck(under, method.toLowerCase(), String(status), type, value);
    } catch (error) {
        faults.push(error.message);
    }
    return value;
}

const credential = (id, subject, type, more = {}) => JSON.stringify({
    "@context": ["https://www.w3.org/ns/credentials/v2", "https://w3id.org/gaia-x/2511#"], id,
    type: ["VerifiableCredential", type], issuer: "did:web:issuer.example", validFrom: "2026-01-30T00:00:00Z",
    credentialSubject: { id: subject, "@type": type, ...more } });
const presentation = (name, subject, more) => JSON.stringify({ "@context": ["https://www.w3.org/ns/credentials/v2"],
    type: ["VerifiablePresentation"], id: `urn:uuid:vp-${name}`,
    verifiableCredential: [JSON.parse(credential(`urn:uuid:vc-${name}`, subject, "gx:ServiceOffering", more))] });

// -- the portal's first page
await call("GET", "/actuator/health", [], { checked: false });
const session = await call("GET", "/session");
fine(session?.userId, "a session of nobody");
await call("GET", "/session", [], { anonymous: true, status: 401, checked: false });
await call("GET", "/roles");

// -- its participants: a table of id, name, publicKey and asset, each of which must be there
const table = async () => (await call("GET", "/participants", [], { query: { offset: 0, limit: 50 } })).items ?? [];
const rows = await table();
for (const row of rows)
    for (const name of ["id", "name", "publicKey", "asset"])
        fine(typeof row[name] === "string", `the table stops at a participant without ${name}`);
const self = rows.find((row) => row.name === "Operator of a");
const person = (name) => credential(`https://issuer.example/${name}.json`, self.id, "gx:LegalPerson", { "gx:legalName": name });
const asset = async () => (await call("GET", "/participants/{participantId}", [self.id])).asset;
const added = await call("POST", "/participants", [], { body: person("one"), status: 201 });
fine(added?.id === self.id && added.asset === person("one"), "another participant was added");
const changed = await call("PUT", "/participants/{participantId}", [self.id], { body: person("two") });
fine(changed?.asset === person("two") && await asset() === person("two"), "the participant was not changed");
// the portal names the credential by its own id when it is edited
await call("PUT", "/participants/{participantId}", ["https://issuer.example/two.json"], { body: person("two").replace("two\"}", "2\"}") });
fine((await asset())?.includes('"2"'), "an edited participant was not changed");
await call("PUT", "/participants/{participantId}", [self.id], { status: 400,
    body: credential("urn:x:other", "did:web:other.example", "gx:LegalPerson") });
await call("PUT", "/participants/{participantId}", ["did:web:nobody.example"], { body: person("two"), status: 404 });
fine((await call("GET", "/participants/{participantId}/users", [self.id]))?.totalCount === 0, "users of a participant");
const deleted = await call("DELETE", "/participants/{participantId}", [self.id]);
fine(deleted?.asset?.includes('"2"'), "what was deleted is not told");
fine(await asset() === "", "a participant's credential was not deleted");
await call("DELETE", "/participants/{participantId}", [self.id], { status: 404 });
await call("GET", "/users", [], { query: { offset: 0, limit: 50 } });

// -- assets, known by what their credentials are about, under whatever ids those come
const subject = "did:web:thing.example", one = presentation("one", subject), two = presentation("two", subject, { "gx:name": "two" });
const first = await call("POST", "/assets", [], { body: one, status: 201 });
fine(first?.id === subject, `${first?.id} is not what the credential is about`);
await call("POST", "/assets", [], { body: one, status: 409 });
for (const sent of ["text/turtle", "application/n-triples", "application/rdf+xml"])
    await call("POST", "/assets", [], { body: "<urn:x:a> <urn:x:b> <urn:x:c> .", sent, status: 415, checked: false });
await call("POST", "/assets", [], { body: "{broken", sent: "text/plain", status: 400 });
// the DID's own document is another thing than a credential about it
const keys = JSON.stringify({ "@context": ["https://www.w3.org/ns/did/v1"], id: subject,
    verificationMethod: [{ id: `${subject}#k`, type: "JsonWebKey2020", controller: subject }] });
await call("PUT", "/assets/{id}", [subject], { body: keys });
fine((await call("GET", "/assets/{id}", [subject]))?.rawContent === one, "a DID document is shown for a credential, or took its place");
const renewed = await call("PUT", "/assets/{id}", [first?.id], { body: two });
fine(renewed?.id === subject && renewed.assetHash === sha256(two), "a renewed credential is another asset");
const got = await call("GET", "/assets/{id}", [subject]);
fine(got?.id === subject && got.rawContent === two, "not the renewed credential");
for (const query of [{ ids: subject }, { hashes: sha256(two) }]) {
    const list = await call("GET", "/assets", [], { query: { ...query, withMeta: true, withContent: true } });
    fine(list?.items?.[0]?.meta.id === subject && list.items[0].content === two, `by ${Object.keys(query)}`);
}
fine((await call("GET", "/assets", [], { query: { ids: "urn:uuid:vc-two" } }))?.items?.[0]?.meta.id === "urn:uuid:vc-two",
    "an asset is not called as it was asked for");
const range = (name, until) => ({ query: { [name]: `1970-01-01T00:00:00Z/${until}`, ids: subject } });
for (const name of ["upload-timerange", "status-timerange"]) {
    fine((await call("GET", "/assets", [], range(name, Date.now() + 86400000)))?.totalCount === 2, `${name} until tomorrow`);
    fine((await call("GET", "/assets", [], range(name, 1600000000000)))?.totalCount === 0, `${name} until 2020`);
}

// -- its versions, and where they are from
const versions = await call("GET", "/assets/{id}/versions", [subject]);
fine(versions?.total === 2 && versions.versions?.map((it) => it.version).join() === "2,1", `not two versions: ${JSON.stringify(versions)}`);
fine(versions?.versions?.[0].isCurrent && versions.versions[0].createdBy === "did:web:issuer.example", "the current version");
fine(versions?.warnings?.[0]?.includes("does not store"), "it is not said that older contents are gone");
fine((await call("GET", "/assets/{id}/versions", [subject], { query: { page: 1, size: 1 } }))?.versions?.[0]?.version === 1, "pages of versions");
fine((await call("GET", "/assets/{id}", [subject], { query: { version: 2 } }))?.rawContent === two, "the current version by its number");
const old = await call("GET", "/assets/{id}", [subject], { query: { version: 1 } });
fine(old && !old.rawContent && !old.assetHash && old.warnings?.[0]?.includes("no longer stored"), "a version that is gone");
await call("GET", "/assets/{id}", [subject], { query: { version: 3 }, status: 404 });
const provenance = await call("GET", "/assets/{id}/provenance", [subject]);
fine(provenance?.totalCount === 2 && provenance.items?.[1]?.provenanceType === "CREATION", "provenance");
fine((await call("GET", "/assets/{id}/provenance", [subject], { query: { version: 1 } }))?.totalCount === 1, "provenance of a version");
await call("GET", "/assets/{id}/versions", ["urn:x:nothing"], { status: 404 });
await call("POST", "/assets/{id}/versions/{version}/revoke", [subject, "1"], { status: 409 });
fine((await call("POST", "/assets/{id}/versions/{version}/revoke", [subject, "2"]))?.status === "revoked", "not revoked");
await call("POST", "/assets/{id}/versions/{version}/revoke", [subject, "2"], { status: 409 });
fine((await call("GET", "/assets/{id}/versions", [subject]))?.total === 2, "a status is no version");
await call("DELETE", "/assets/{asset_hash}", [sha256(two)], { checked: false });
fine((await call("GET", "/assets/{id}", [subject]))?.rawContent === keys, "the DID document went with the credential");
await call("DELETE", "/assets/by-id/{id}", [subject], { status: 204 });
await call("GET", "/assets/{id}", [subject], { status: 404 });

// -- what cannot be taken, in words that its client reads
const unissued = JSON.parse(credential("urn:x:unissued", "urn:x:thing", "gx:ServiceOffering"));
delete unissued.issuer;
for (const [method, under, values] of [["POST", "/assets"], ["PUT", "/assets/{id}", ["urn:x:thing"]]])
    await call(method, under, values, { body: JSON.stringify(unissued), status: 422, checked: false });
await call("POST", "/assets", [], { body: "x".repeat((1 << 20) + 1), status: 413, checked: false });
await call("GET", "/schemas", [], { status: 200, checked: false }); // empty without signed rules
await call("POST", "/users", [], { body: "{}", status: 405, checked: false });

for (const fault of faults) console.error(fault);
if (faults.length > 0) process.exit(1);
console.log("xfsc: its own client works");
