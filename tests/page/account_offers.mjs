/* "My offers": forms, editing, sheets and sources, on one node. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import http from "node:http";
import path from "node:path";
import { test } from "node:test";
import { makeCopy, newValue, readDraft } from "../../node/web/account/offers/draft.js";
import { documentOf } from "../../node/web/account/offers/patch.js";
import { SHEET_PROBLEMS } from "../../node/web/account/offers/sheet_problems.js";
import { eventually, fixture, phone } from "./account_fixture.mjs";

const DCT = "http://purl.org/dc/terms/", DCAT = "http://www.w3.org/ns/dcat#", FOAF = "http://xmlns.com/foaf/0.1/", SCHEMA = "https://schema.org/";
const f = await fixture({ quotas: ["--quota-entries=40", "--quota-ops=10"] }), [node] = f.nodes, token = node.token("--participant", node.name);
const own = `/v1/account/participants/${node.participant}`, entries = `/v1/participants/${node.participant}/entries`;

async function api(method, target, body) {
  const response = await fetch(node.url + target, { method, body, headers: { Authorization: `Bearer ${token}` } });
  return { status: response.status, ...await response.json() };
}
const forms = new Map();
const loadForm = ({ class: type }) => forms.get(type) ?? forms.set(type, api("GET", `/v1/account/form?kind=dataset&class=${encodeURIComponent(type)}`)).get(type);
const control = (page, property) => page.locator(`[data-property="${property}"] > .values > .value > .control`).first();
/* By key, because the button moves when the findings arrive. */
const submit = (page) => page.locator(".editor button[type=submit]").press("Enter");
const choose = (page, bytes) => page.locator("input[type=file]").setInputFiles({ name: "offers", mimeType: "application/octet-stream", buffer: Buffer.from(bytes) });
async function differences(page) {
  await page.locator(".differences").first().waitFor();
  const texts = await page.locator(".differences :is(dt, del, ins)").allInnerTexts();
  return texts.flatMap((_, i) => i % 3 ? [] : [texts.slice(i, i + 3)]);
}

/* The same dataset, spelled in different ways, with members that no form shows. */
const hidden = '"unmapped":{"n":12345678901234567890.0,"s":"\\u00e9"},"https://example.org/list":{"@list":[2,1]}';
const spellings = [
  (id) => `{"@context":{"dct":"${DCT}","dcat":"${DCAT}"},"@id":"${id}","@type":"dcat:Dataset",${hidden},"dct:title":{"@value":"Żółw","@language":"pl"},
    "dcat:keyword":["a","😀"],"dct:publisher":{"@id":"urn:x:town","${FOAF}name":"Town"},"dct:creator":{"@id":"urn:x:town"}}`,
  (id) => ` {"@context":{"@vocab":"${DCAT}","@language":"de","uri":"@id","about":"@nest","name":{"@id":"${DCT}title","@container":"@language"},"by":"${DCT}publisher",
    "made":{"@id":"${DCT}creator","@type":"@id"}},"@id":"${id}","@type":"Dataset","name":{"pl":"Żółw","en":["Turtle"]},"about":{"keyword":"a"},
    "by":{"uri":"urn:x:town","${FOAF}name":"Town"},"made":"urn:x:town",${hidden}}`,
  (id) => `{"@graph":[{"@id":"${id}","@type":["${DCAT}Dataset"],"${DCT}title":[{"@value":"Żółw"}],"${DCAT}keyword":{"@set":["a","b"]},${hidden},
    "${DCT}publisher":{"@id":"_:p"},"${DCT}creator":{"@id":"_:p"}},{"@id":"_:p","${FOAF}name":"Town"}]}`,
];
const shown = (draft) => draft.root.slots.filter(({ field }) => field.input === "text")
  .flatMap(({ field, values }) => values.filter((it) => !it.removed).map((it) => `${field.property} ${it.text}@${it.language}`)).sort();
const reopen = async (keyHash) => readDraft(await api("GET", `${own}/entries/${keyHash}`), loadForm);

async function randomEdits() {
  let seed = 38;
  const random = (n) => (seed = seed * 48271 % 2147483647) % n;
  for (let round = 0; round < 24; round++) {
    const text = spellings[round % 3](`https://town.example/${round}`), { key_hash: keyHash } = await api("POST", entries, text);
    const draft = await reopen(keyHash), agents = draft.root.slots.filter(({ field }) => /publisher|creator/.test(field.property));
    assert.equal(documentOf(draft), draft.entry.text);
    assert.ok(shown(draft).length >= 3, text);
    for (const slot of draft.root.slots.filter(({ field }) => field.input === "text")) {
      for (const value of slot.values) Object.assign(value, [{}, { removed: true }, { text: `ü"${random(99)}` }, { language: "fi" }][random(4)]);
      if (random(2)) slot.values.push({ ...await newValue(draft, slot.field, ["", "mt"][random(2)]), text: "new" });
    }
    const dropped = agents.slice(0, random(3));
    for (const slot of dropped) slot.values[0].removed = true;
    const copy = random(3) === 0;
    if (copy) makeCopy(draft);
    const edited = documentOf(draft), written = await (copy ? api("POST", entries, edited) : api("PUT", `${entries}/${keyHash}`, edited));
    assert.equal(written.key_hash !== keyHash, copy, edited);
    assert.deepEqual(shown(await reopen(written.key_hash)), shown(draft), edited);
    assert.ok(edited.includes(hidden), edited);
    assert.equal(edited.includes('"Town"'), dropped.length < 2, edited);
    for (const it of new Set([keyHash, written.key_hash])) await api("DELETE", `${entries}/${it}`);
  }
}

async function editWithoutId() {
  for (const blank of ["", '"@id":"_:s",']) {
    const url = `https://town.example/mapping${blank.length}`;
    const { key_hash: keyHash } = await api("POST", entries, `{"@context":{"@vocab":"${SCHEMA}"},${blank}"@type":"Service","name":"Mapping","url":"${url}"}`);
    const draft = await reopen(keyHash), copy = await reopen(keyHash);
    assert.equal(documentOf(draft), draft.entry.text);
    draft.root.slots.find(({ field }) => field.property === `${SCHEMA}url`).values[0].removed = true;
    assert.equal((await api("PUT", `${entries}/${keyHash}`, documentOf(draft))).changed, true, documentOf(draft));
    makeCopy(copy);
    const copied = await api("POST", entries, documentOf(copy));
    assert.ok(copied.key_hash && copied.key_hash !== keyHash, documentOf(copy));
    for (const it of [keyHash, copied.key_hash]) await api("DELETE", `${entries}/${it}`);
  }
}

async function otherKinds(page) {
  for (const [kind, values] of [
    ["service", { [`${DCT}title`]: "Pomiary", [`${DCT}description`]: "W terenie." }],
    ["data-service", { [`${DCT}title`]: "Autobusy", [`${DCAT}endpointURL`]: "https://town.example/api" }],
  ]) {
    await page.goto(`${node.url}/account/offers/new/${kind}`);
    for (const [property, text] of Object.entries(values)) await control(page, property).fill(text);
    await submit(page);
    await page.locator("tbody th", { hasText: Object.values(values)[0] }).waitFor();
    const [hit] = (await api("GET", `/v1/search?q=${Object.values(values)[0]}`)).hits;
    assert.equal(hit.kind, kind.replace("-", " "));
    await api("DELETE", `${entries}/${hit.key_hash}`);
  }
  const credential = { "@context": ["https://www.w3.org/ns/credentials/v2"], id: "https://town.example/signed", type: ["VerifiableCredential"],
    issuer: "did:example:town", credentialSubject: { id: "https://town.example/storage", name: "Storage" } };
  const jwt = [{ alg: "EdDSA", typ: "vc+jwt" }, credential, "signature"].map((it) => Buffer.from(JSON.stringify(it)).toString("base64url")).join(".");
  const { key_hash: keyHash } = await api("POST", entries, jwt);
  await page.goto(`${node.url}/account/offers/edit/${node.participant}/${keyHash}`);
  await page.locator(".offers .notice", { hasText: "podpis" }).waitFor();
  assert.equal(await page.locator(".editor").count(), 0);
  await f.axe(page, "signed");
  await api("DELETE", `${entries}/${keyHash}`);
}

async function addRules(name, turtle) {
  const rules = () => api("GET", "/v1/rules"), before = JSON.stringify(await rules()), file = path.join(f.scratch, name);
  writeFileSync(file, `@prefix sh: <http://www.w3.org/ns/shacl#> . ${turtle}`);
  node.run("rules", "add", file, "--key", node.governorKey, "--passphrase-file", f.passphraseFile, "--submit", "--quiet", "--out", `${file}.fcr`);
  await eventually(async () => {
    const now = await rules();
    return now.state === "in_force" && JSON.stringify(now) !== before;
  });
}

async function writeInPolish(page) {
  await addRules("shapes.ttl", `
    <urn:x:d> sh:targetClass <${DCAT}Dataset>; sh:property [ sh:path <${DCT}title>; sh:minLength 5 ], [ sh:path <urn:x:ward>; sh:name "Ward"; sh:in ("north" "south"); sh:minCount 1 ] .
    <urn:x:f> sh:targetClass <${DCAT}Distribution>; sh:property [ sh:path <${DCAT}accessURL>; sh:pattern "^https" ] .`);
  await page.goto(`${node.url}/account/offers/new`);
  await page.locator(".kinds a").first().click();
  await control(page, `${DCT}title`).fill("Las");
  await page.locator(`[data-property="${DCT}title"] [aria-invalid=true]`).waitFor();
  await page.locator(`[data-property="${DCAT}distribution"] > .add`).click();
  await control(page, `${DCAT}accessURL`).fill("http://town.example/lasy.csv");
  await control(page, `${DCT}license`).selectOption({ label: "CC BY 4.0" });
  await submit(page);
  await eventually(async () => await page.locator(".summary li a").count() === 4);
  assert.match(await page.locator(".summary").innerText(), /Wypełnij to pole/);
  await f.axe(page, "form");
  await control(page, `${DCT}title`).fill("Lasy miejskie");
  await control(page, `${DCT}description`).fill("Wszystkie lasy.");
  await control(page, `${DCAT}keyword`).fill("drzewa, zieleń,");
  await control(page, "urn:x:ward").selectOption("north");
  await control(page, `${DCAT}accessURL`).fill("https://town.example/lasy.csv");
  await page.locator(".preview h2", { hasText: "Lasy miejskie" }).waitFor();
  await page.setViewportSize(phone);
  await f.axe(page, "form-phone");
  await submit(page);
  await page.locator("tbody th", { hasText: "Lasy miejskie" }).waitFor();
  await f.axe(page, "list-phone");
  const hit = await eventually(async () => (await api("GET", "/v1/search?conforms=yes")).hits[0]);
  assert.equal(hit.name.language, "pl");
  assert.deepEqual(shown(await reopen(hit.key_hash)).filter((it) => it.includes("keyword")), [`${DCAT}keyword drzewa@pl`, `${DCAT}keyword zieleń@pl`]);
}

async function deleteViolation(page) {
  await api("POST", entries, JSON.stringify({ "@id": "urn:x:short", "@type": `${DCAT}Dataset`, [`${DCT}title`]: "Sad", "urn:x:ward": "north" }));
  await eventually(async () => (await api("GET", "/v1/search?conforms=no")).hits.length === 1);
  await page.goto(`${node.url}/account/offers`);
  assert.match(await page.locator(".violations").innerText(), /^Zbiór danych › Tytuł[^]*: Sad$/);
  await page.locator('[aria-label="Usuń: Sad"]').click();
  await page.locator("dialog .main").click();
  await page.locator(".violations").waitFor({ state: "detached" });
}

async function checkEmail(page) {
  await page.goto(`${node.url}/account/offers/new/service`);
  const email = control(page, "http://www.w3.org/2006/vcard/ns#hasEmail");
  await email.fill("town.example");
  await page.locator('[data-property="http://www.w3.org/2006/vcard/ns#hasEmail"] .wrong').waitFor();
  await email.fill("office@town.example");
  await page.locator('[data-property="http://www.w3.org/2006/vcard/ns#hasEmail"] .wrong').waitFor({ state: "detached" });
  await email.fill("");
}

async function editAndDelete(page) {
  const [{ key_hash: keyHash, version }] = (await api("GET", "/v1/search?q=lasy")).hits, entry = () => api("GET", `${own}/entries/${keyHash}`);
  const act = (name) => page.locator(`[aria-label="${name}: Lasy miejskie"]`).click();
  await act("Edytuj");
  await submit(page);
  await page.locator(".offers .notice", { hasText: "Nic nie zmieniono" }).waitFor();
  assert.equal((await entry()).version, version);
  await act("Oznacz jako przestarzałą");
  await page.locator("dialog .main").click();
  await page.locator('[aria-label^="Aktywuj ponownie"]').waitFor();
  await act("Edytuj");
  await control(page, `${DCT}description`).fill("Moja zmiana");
  await api("PUT", `${entries}/${keyHash}`, (await entry()).text.replace("Wszystkie", "Cudze"));
  await submit(page);
  await page.locator(".summary", { hasText: "w międzyczasie" }).waitFor();
  assert.match((await entry()).text, /Cudze/);
  assert.equal((await api("GET", "/v1/search?q=lasy")).hits[0].status, "deprecated");
  page.once("dialog", (dialog) => dialog.accept());
  await page.locator(".offers .tabs a").first().click();
  await act("Usuń");
  await page.locator("dialog").waitFor();
  await f.axe(page, "delete");
  await page.locator("dialog .main").click();
  await eventually(async () => (await entry()).status === 404);
}

/* A colleague corrects an offer after the download, in a sheet whose ID has gained a decimal. */
async function uploadOldSheet(page, old) {
  const csv = await (await fetch(`${node.url}${own}/sheet?format=csv`, { headers: { Authorization: `Bearer ${token}` } })).text();
  const fix = "ID;Title;Description\n1,0;Dataset 1;Corrected\n", plan = await api("POST", `${own}/sheet/preview`, fix);
  assert.deepEqual([plan.added, plan.changed], [0, 1]);
  await api("POST", `${own}/sheet?plan=${plan.plan}`, fix);
  await page.goto(`${node.url}/account/offers/sheet`);
  await choose(page, csv.replace("Dataset 1,Text", "Dataset 1,Mine"));
  await page.locator("[data-hazard=conflict] tbody tr", { hasText: /Description.*Corrected.*Mine/ }).waitFor();
  await f.axe(page, "conflict");
  await page.locator("input[name=conflict]").check();
  await page.locator(".differences", { hasText: /Opis.*Corrected.*Mine/ }).waitFor();
  await choose(page, old);
  await page.locator("td", { hasText: /Dataset 1.*Pominięto/ }).waitFor();
  assert.equal(await page.locator(".offers button.main").count(), 0);
  await page.locator("input[name=conflict]").check();
  await page.locator(".offers button.main").click();
  await eventually(async () => (await api("POST", `${own}/sheet/preview`, old)).unchanged === 21);
}

async function uploadSheet(page) {
  const rows = Array.from({ length: 22 }, (_, i) => `${i};Dataset ${i};Text;${i ? `https://town.example/${i}.csv` : "not a link"}`);
  const csv = ["ID;Title;Description;Download URL", ...rows].join("\r\n");
  await page.goto(`${node.url}/account/offers/sheet`);
  await page.locator("input[type=file]").setInputFiles({ name: "offers.csv", mimeType: "text/csv", buffer: Buffer.from(csv) });
  await page.locator("td", { hasText: "D (Download URL)" }).waitFor();
  await f.axe(page, "sheet");
  assert.equal((await api("POST", `${own}/sheet?plan=${"0".repeat(64)}`, csv)).status, 412);
  await page.locator(".offers button.main").click();
  await page.getByRole("button", { name: "Pokaż więcej" }).click();
  await eventually(async () => await page.locator("tbody tr").count() === 21);
  const exported = await fetch(`${node.url}${own}/sheet`, { headers: { Authorization: `Bearer ${token}` } });
  const old = Buffer.from(await exported.arrayBuffer()), again = await api("POST", `${own}/sheet/preview`, old);
  assert.deepEqual([again.unchanged, again.offers], [21, []]);
  await uploadOldSheet(page, old);
  const unnamed = (title) => `Title,Description,Download URL\n${title},Text,https://town.example/oaks.csv\n`;
  await api("POST", `${own}/sheet?plan=${(await api("POST", `${own}/sheet/preview`, unnamed("Oaks"))).plan}`, unnamed("Oaks"));
  assert.equal((await api("POST", `${own}/sheet/preview`, unnamed("Old oaks"))).changed, 1);
  await page.goto(`${node.url}/account/offers/sheet`);
  await page.locator("input[type=file]").setInputFiles({ name: "bare.csv", mimeType: "text/csv", buffer: Buffer.from("Title\nElms\nAsh\nYew\n") });
  await page.locator("tbody tr", { hasText: "2 (+2)" }).waitFor(); // one warning for three rows
}

/* The quota leaves room for one batch of ten. */
async function uploadInTwoParts(page) {
  const earlier = (await api("GET", "/v1/search?limit=10")).hits;
  const csv = ["ID;Title;Description", ...Array.from({ length: 25 }, (_, i) => `b${i};Bridge ${i};Text`)].join("\n");
  async function upload() {
    await page.locator("input[type=file]").setInputFiles([]);
    await page.locator("input[type=file]").setInputFiles({ name: "bridges.csv", mimeType: "text/csv", buffer: Buffer.from(csv) });
    await page.locator(".offers button.main").click();
  }
  await page.goto(`${node.url}/account/offers/sheet`);
  await upload();
  await page.locator(".offers .notice", { hasText: /opublikowano 10.*ten sam plik/ }).waitFor();
  for (const hit of earlier) await api("DELETE", `${entries}/${hit.key_hash}`);
  await upload();
  await page.locator(".offers .notice", { hasText: "opublikowano 15" }).waitFor();
}

/* Every address here is this test's own server. */
async function addSources(page) {
  let requests = 0;
  const server = http.createServer((_, response) => {
    requests++;
    response.setHeader("Content-Type", "text/turtle").end(`<https://town.example/trees> a <${DCAT}Dataset>; <${DCT}title> "Trees" .`);
  }).listen(0, "127.0.0.1").unref();
  await once(server, "listening");
  const url = `http://127.0.0.1:${server.address().port}/catalog.ttl`, add = (it) => api("POST", `${own}/sources`, JSON.stringify({ url: it }));
  assert.equal((await add(`file://${f.scratch}/shapes.ttl`)).code, "SOURCE_ADDRESS");
  await page.goto(`${node.url}/account/offers/sources`);
  await page.locator(".offers input").fill(url);
  await page.keyboard.press("Enter");
  await page.locator("#source-error", { hasText: "sieci prywatnej" }).waitFor();
  node.settings.http.sign_in.source_networks = ["127.0.0.1"];
  await node.reload();
  await page.keyboard.press("Enter");
  await page.locator("[role=status] .badge.good").waitFor();
  const [{ name }] = (await api("GET", `${own}/sources`)).sources, [hit] = (await api("GET", "/v1/search?q=trees")).hits;
  assert.equal((await api("GET", `${own}/entries/${hit.key_hash}`)).locked, "source");
  assert.deepEqual((await api("GET", "/v1/sources")).sources, []);
  assert.equal((await api("GET", `/v1/sources/${name}/violations`)).status, 404);
  assert.equal((await api("GET", `${own}/sources/${name}/violations`)).status, 200);
  assert.equal((await api("POST", `${own}/sources/${name}/run`)).code, "SOURCE_BUSY"); /* only for a minute */
  await f.axe(page, "source");
  delete node.settings.http.sign_in.source_networks;
  await node.reload();
  requests = 0;
  assert.throws(() => node.run("source", "run", name), /private network/);
  assert.equal(requests, 0);
  assert.equal((await api("DELETE", `${own}/sources/${name}`)).removed, name);

  /* A key in the address needs a decision about who may read what it shows, and is not shown. */
  node.settings.http.sign_in.source_networks = ["127.0.0.1"];
  await node.reload();
  assert.equal((await add(`${url}?api_key=s3cret`)).code, "SOURCE_AUDIENCE");
  await page.goto(`${node.url}/account/offers/sources`);
  await page.locator(".offers input").fill(`${url}?api_key=s3cret`);
  await page.keyboard.press("Enter");
  await page.locator("dialog", { hasText: "klucz dostępu" }).locator("button.main").click();
  await page.locator("[role=status] .badge.good").waitFor();
  const [keyed] = (await api("GET", `${own}/sources`)).sources;
  assert.deepEqual([keyed.url, keyed.access], [url, "public"]);
  assert.equal((await api("DELETE", `${own}/sources/${keyed.name}`)).removed, keyed.name);
  server.close();
}

/* The offer "Quotes" is restricted. Only `page` may read it; `token` may not. */
async function previewRestricted(page) {
  for (const query of ["", "for=members", "for=partners", "public=true", "public=true&force=true"]) {
    const answer = await api("POST", `${own}/sheet/preview?${query}`, "ID;Title;Description\nq1;Other;Guess");
    assert.equal(answer.code, "RESTRICTED", query);
    assert.doesNotMatch(JSON.stringify(answer), /Quotes|Text/);
  }
  assert.doesNotMatch(JSON.stringify(await api("POST", `${own}/sheet/preview?for=members`, "ID;Title;Description\nq2;quotes;Guess")), /Quotes|q1/);
  await page.goto(`${node.url}/account/offers/sheet`);
  await page.getByLabel("Who can read this").selectOption("partners");
  await choose(page, "ID;Title;Description\nq1;Quotes;Guess");
  assert.deepEqual(await differences(page), [["Who can read this", "Restricted", "partners"], ["Description (en)", "Text", "Guess"]]);
}

/* `token` may publish but not read. */
async function restrictOffers() {
  for (const hit of (await api("GET", "/v1/search?limit=40")).hits) await api("DELETE", `${entries}/${hit.key_hash}`);
  node.run("group", "new", "partners");
  const page = await f.signIn(node, node.token("--participant", node.name, "--read")), audience = page.getByLabel("Who can read this");
  const row = (name) => page.locator("tbody tr", { hasText: name }), publicHits = async () => (await api("GET", "/v1/search?q=tariffs")).hits;
  const listed = (name) => eventually(async () => {
    await page.goto(`${node.url}/account/offers`);
    await page.locator(".offers").waitFor(); /* with an error instead of the list while the view is built */
    return await row(name).locator(".badge.restricted").count() > 0;
  });
  const edit = async (name, change) => {
    await row(name).getByRole("link", { name: /^Edit/ }).click();
    assert.equal(await audience.inputValue(), "partners");
    await change();
    await submit(page);
    await page.locator(".offers .notice", { hasText: "Published" }).waitFor();
  };
  await page.goto(`${node.url}/account/offers/new/service`);
  await control(page, `${DCT}title`).fill("Tariffs");
  await control(page, `${DCT}description`).fill("For partners.");
  await audience.selectOption("partners");
  await page.getByText("stolen reading key").waitFor();
  await f.axe(page, "audience");
  await submit(page);
  await page.locator(".offers .notice", { hasText: "Published" }).waitFor();
  await listed("Tariffs");
  await edit("Tariffs", () => control(page, `${DCT}title`).fill("New tariffs"));
  await listed("New tariffs");
  assert.deepEqual(await publicHits(), []);
  const keyHash = (await row("New tariffs").locator("th a").getAttribute("href")).split("/").pop();
  assert.equal((await api("GET", `${own}/entries/${keyHash}`)).status, 404);
  await edit("New tariffs", () => audience.selectOption(""));
  assert.equal((await publicHits()).length, 1);

  await page.goto(`${node.url}/account/offers/sheet`);
  const csv = "ID;Title;Description\nq1;Quotes;Text";
  await audience.selectOption("members");
  await page.locator("input[type=file]").setInputFiles({ name: "quotes.csv", mimeType: "text/csv", buffer: Buffer.from(csv) });
  await page.locator(".offers button.main").click();
  await page.locator(".offers .notice.good").waitFor();
  await listed("Quotes");
  await previewRestricted(page);
  await listed("Quotes");
  await row("Quotes").getByRole("button", { name: /^Delete/ }).click();
  await page.locator("dialog button.main").click();
  await page.locator(".offers .notice.good", { hasText: "Quotes" }).waitFor();
  assert.equal(await page.locator("a[download]").count(), 0, "no restricted offer is left to download");
  assert.equal((await api("POST", `${own}/sheet/preview`, csv)).added, 1);

  assert.equal((await api("POST", `${own}/sources?for=partnres`, JSON.stringify({ url: node.url }))).code, "SOURCE_GROUP");
}

async function confirmMarkedRows(page) {
  const csv = "ID;Title;Description;Vertraulich\nm1;Marked;Text;ja", confirm = page.locator("input[name=exposes]");
  await page.goto(`${node.url}/account/offers/sheet`);
  await choose(page, csv);
  await page.getByText("may be meant for a group").waitFor();
  assert.equal(await page.locator(".offers button.main").count(), 0);
  await confirm.check();
  await page.locator(".offers button.main").waitFor();
  await choose(page, csv);
  await page.locator(".offers .notice", { hasText: "Held back: 1" }).waitFor();
  assert.equal(await confirm.isChecked(), false, "the confirmation is for one file");
}

async function warnOfKeylessMembers(page) {
  await page.route("**/groups", (route) => route.fulfill({ json: { groups: ["members", "partners"], members_without_reading_key: [0, 2], members_unconfirmed: [0, 0] } }), { times: 1 });
  await page.goto(`${node.url}/account/offers/sheet`);
  const warning = page.getByText("because they have no reading key");
  await page.getByLabel("Who can read this").selectOption("partners");
  assert.match(await warning.innerText(), /: 2$/);
  await f.axe(page, "keyless-members");
  await page.getByLabel("Who can read this").selectOption("members");
  await warning.waitFor({ state: "hidden" });
}

function everyCodeHasWords() {
  const read = (...folders) => folders.flatMap((folder) => readdirSync(folder, { recursive: true }).filter((it) => it.endsWith(".c")).map((it) => readFileSync(`${folder}/${it}`, "utf8"))).join("");
  const messages = JSON.parse(readFileSync("node/web/account/offers/i18n/en.json", "utf8")), routes = read("node/http/offers");
  const sheets = read("node/formats/table", "node/formats/sheet", "node/control/change") + routes, codes = new Set();
  /* The code is the first text among the arguments, or one of two. */
  for (const [call, first, second] of sheets.matchAll(/(?:(?<!void )(?:fc_sheet_report(?:_hazard)?|fc_table_builder_fail)\(|(?<!fc_code \w+ = \{)\.code = (?="))[^";]*"([^"]*)"(?:\s*:\s*"([^"]*)")?/g)) {
    if (!call.includes("book->error.code")) codes.add(first).add(second ?? first);
  }
  /* A macro names this code. An upload deletes nothing, so it never meets the other two. */
  codes.add("label_lost");
  for (const code of ["newer_offer", "too_many_deletions"]) codes.delete(code);
  assert.deepEqual([...codes].sort(), Object.keys(SHEET_PROBLEMS));
  const onlyForPrograms = ["FORMAT", "MISSING", "QUERY"];
  const refusals = [...routes.matchAll(/\b[45]\d\d,\s+"([A-Z_]+)"/g)].map((it) => it[1]).filter((it) => !onlyForPrograms.includes(it));
  assert.ok(refusals.includes("SOURCE_BUSY") && refusals.includes("RESTRICTED"));
  const keys = [...Object.values(SHEET_PROBLEMS).flatMap((it) => [it.error, it.warning ?? it.error]), ...refusals.map((it) => `error.${it}`)];
  assert.deepEqual(keys.filter((it) => !(`offers.${it}` in messages)), []);
}

async function editDownload(page) {
  const csv = "ID;Title;Description;Theme;Language;Place;Update frequency;Access rights;Price\nf1;Fähren;Fahrplan;Transport;fr;Austria, Passau;BIWEEKLY;public;1.125 EUR";
  await api("POST", `${own}/sheet?decimal=point&plan=${(await api("POST", `${own}/sheet/preview?decimal=point`, csv)).plan}`, csv);
  await page.goto(`${node.url}/account/offers/sheet`);
  await page.locator("input[type=file]").waitFor();
  const files = {};
  for (const link of await page.locator("a[download][href*=csv]").all()) {
    const [download] = await Promise.all([page.waitForEvent("download"), link.click()]);
    files[download.suggestedFilename()] = readFileSync(await download.path(), "utf8");
  }
  assert.deepEqual(Object.keys(files), ["template.csv", "offers.csv"]);
  assert.match(files["offers.csv"], /;Datensatz;.*Fähren;.*Verkehr;.*Französisch;"(Österreich; Passau|Passau; Österreich)";.*alle zwei Wochen;.*öffentlich;.*"1,125";EUR/);
  await choose(page, files["offers.csv"].replace("alle zwei Wochen", "täglich").replace('"1,125"', "2,5").replace("Fahrplan", ""));
  assert.deepEqual(await differences(page), [["Beschreibung", "Fahrplan", "(leer)"], ["Aktualisierungsfrequenz", "alle zwei Wochen", "täglich"], ["Preis", "1,125", "2,5"]]);
  await f.axe(page, "differences");
  await page.setViewportSize(phone);
  await f.axe(page, "differences-phone");
  for (const language of readdirSync("node/web/i18n").map((it) => it.slice(0, 2))) {
    const response = await fetch(`${node.url}${own}/sheet?language=${language}`, { headers: { Authorization: `Bearer ${token}` } });
    const plan = await api("POST", `${own}/sheet/preview`, await response.arrayBuffer());
    assert.deepEqual([plan.unchanged > 0, plan.offers, plan.problems], [true, [], []], language);
  }
}

async function findingsOfSheet(page) {
  const recommend = (type, ...paths) => `[] sh:targetClass <${type}>; sh:property ${paths.map((it) => `[ sh:path <${it}>; sh:minCount 1; sh:severity sh:Warning ]`).join()} .`;
  await addRules("more.ttl", `[] sh:targetClass <${DCAT}Dataset>; sh:property [ sh:path <${DCT}description>; sh:minCount 1 ],
    [ sh:path <${DCT}spatial>; sh:class <${DCT}Location> ], [ sh:path <${DCT}license>; sh:class <${DCT}LicenseDocument> ] .
    ${recommend(`${DCAT}Dataset`, `${DCAT}keyword`, `${DCT}temporal`, `${DCT}provenance`)}
    ${recommend(`${DCT}Location`, `${DCAT}bbox`)} ${recommend(`${DCT}LicenseDocument`, `${DCT}type`)}`);
  await page.goto(`${node.url}/account/offers/sheet`);
  await choose(page, Buffer.from("Titel;Ort;Lizenz;Webseite\nBrücken;Passau;CC0;\nTunnel;;;kein Link", "latin1"));
  await page.locator(".problems").waitFor();
  const lines = (await page.locator(".problems tbody tr").allTextContents()).join("\n");
  assert.match(lines, /^3D \(Webseite\)kein Link.*\n(2BeschreibungEin Wert fehlt.*\n|2Datensatz › Ward.*keine Spalte.*\n){2}2Brücken: .*Zeichenkodierung wurde daher geraten.*$/);
  assert.equal(await page.locator(".recommendations li").first().isVisible(), false);
  await page.locator(".recommendations summary").click();
  assert.deepEqual((await page.locator(".recommendations li").allInnerTexts()).sort(),
    ["Schlagwörter", "Zeitraum von, Zeitraum bis"].map((it) => `${it} (Zeile 2): Diese Angabe wird empfohlen.`));
  assert.match(await page.locator(".problems .rows").first().evaluate((it) => globalThis.getComputedStyle(it, "::before").content), /Zeile/);
  await f.axe(page, "findings-phone");
}

async function placeAndLicence(page) {
  await page.goto(`${node.url}/account/offers/new/dataset`);
  await control(page, `${DCT}license`).selectOption({ label: "CC BY 4.0" });
  await control(page, `${DCT}title`).fill("Radwege");
  await control(page, `${DCT}description`).fill("Alle Radwege.");
  await control(page, "urn:x:ward").selectOption("north");
  await page.locator(".group summary").last().click();
  await control(page, `${DCT}spatial`).fill("österreich; Passau; Allemagne; https://sws.geonames.org/2950159/");
  await page.locator(".preview", { hasText: "Passau" }).waitFor();
  await page.locator(".recommendations summary").click();
  const advice = async () => (await page.locator(".recommendations li").allInnerTexts()).map((it) => /([^\s:]+): Diese Angabe wird empfohlen/.exec(it)[1]).sort();
  assert.deepEqual(await advice(), ["Herkunft", "Stichwörter", "Zeitraum"]);
  await f.axe(page, "place-phone");
  await submit(page);
  await page.locator("tbody th", { hasText: "Radwege" }).waitFor();
  const hit = await eventually(async () => (await api("GET", "/v1/search?q=radwege&conforms=yes")).hits[0]);
  assert.match((await api("GET", `${own}/entries/${hit.key_hash}`)).text, /licenses\/by\/4.0.*country\/AUT.*prefLabel":\{"@value":"Passau".*country\/DEU.*"@id":"https:..sws.geonames/);
  await page.reload();
  await page.locator(".recommendations summary").click();
  assert.deepEqual(await advice(), ["Herkunft", "Stichwörter", "Zeitraum"]);
  assert.doesNotMatch(await page.locator(".violations").innerText(), /Stichwörter/);
  await f.axe(page, "recommendations-phone");
  await page.getByRole("link", { name: "Bearbeiten: Radwege" }).click();
  await control(page, `${DCT}spatial`).waitFor();
  assert.deepEqual(await page.locator(`[data-property="${DCT}spatial"] input`).evaluateAll((all) => all.map((it) => it.value)),
    ["Österreich", "Passau", "Deutschland", "https://sws.geonames.org/2950159/"]);
}

const govern = (...args) => node.run(...args, "--key", node.governorKey, "--passphrase-file", f.passphraseFile, "--submit", "--out", path.join(f.scratch, `${crypto.randomUUID()}.fcr`));
const publishSheet = async (csv) => api("POST", `${own}/sheet?plan=${(await api("POST", `${own}/sheet/preview`, csv)).plan}`, csv);
const hitOf = (words) => eventually(async () => (await api("GET", `/v1/search?q=${words}`)).hits[0]);
async function mainText(page, address, ready = "main h1") {
  await page.goto(node.url + address);
  await page.locator(ready).first().waitFor();
  return page.locator("main").innerText();
}

async function licenceOfFile(page) {
  await publishSheet("ID;Title;Description;Download URL;Licence\nl1;Lamps;Text;https://town.example/lamps.csv;CC0\nl2;Wells;Text;;\nl3;Parks;Text;;");
  const { key_hash: keyHash } = await hitOf("lamps");
  await page.goto(`${node.url}/account/offers/edit/${node.participant}/${keyHash}`);
  await page.locator(".own-licences .info", { hasText: "CC0" }).waitFor();
  await control(page, `${DCT}license`).selectOption({ label: "CC BY 4.0" });
  await page.locator(".own-licences .warn", { hasText: "CC0" }).waitFor();
  await f.axe(page, "licences");
  await page.getByRole("button", { name: "Use this licence for all files" }).click();
  await page.locator(".own-licences .notice").waitFor({ state: "detached" });
  await submit(page);
  await page.getByRole("button", { name: "Publish anyway" }).press("Enter");
  await page.locator(".offers .notice.good").waitFor();
  assert.deepEqual((await api("GET", `${own}/entries/${keyHash}`)).text.match(/licenses\/by|zero/g), ["licenses/by", "licenses/by"]);
}

async function publicRecommendations(page) {
  const { page: entry } = await hitOf("radwege");
  for (const address of [entry, `/participants/${node.participant}`]) {
    assert.doesNotMatch(await mainText(page, address, ".recommendations"), /Keywords|dcat:keyword|dct:/);
    await page.locator(".recommendations summary").click();
    assert.match(await page.locator(".recommendations").innerText(), /Licence › Kind: Filling this in is recommended/);
    await f.axe(page, `public-${address.split("/")[1]}`);
  }
}

async function takedownAndLift(page) {
  const download = await (await fetch(`${node.url}${own}/sheet?format=csv`, { headers: { Authorization: `Bearer ${token}` } })).text();
  const [wells, parks] = [await hitOf("wells"), await hitOf("parks")], edit = (hit) => `/account/offers/edit/${node.participant}/${hit.key_hash}`;
  const headers = { Authorization: `Bearer ${node.token("governor", "--role", "governor")}` };
  const governorsLink = async (hit) => /\/account\/review\/\w+/.exec(await (await fetch(node.url + hit.page, { headers })).text())[0];
  govern("takedown", node.participant, wells.key, "--reason", "court order");
  await publishSheet("ID;Title;Description\nl1;Lamps;Newer");
  assert.match(await mainText(page, "/account/offers", ".offers"), /Taken down.*l2\s+.*reason: court order\s+This offer is blocked/);
  assert.doesNotMatch(await page.locator("tbody tr", { hasText: wells.key }).innerText(), /Active|checked/);
  await f.axe(page, "blocked");
  assert.match(await mainText(page, edit(wells), ".offers"), /court order/);
  await page.goto(`${node.url}/account/offers/sheet`);
  await choose(page, "ID;Title;Description\nl2;Wells;Other");
  await page.locator(".problems td", { hasText: "this offer is blocked" }).waitFor();
  assert.equal(await page.locator(".offers button.main").count(), 0);

  govern("takedown", node.participant, wells.key, "--lift");
  assert.doesNotMatch(await mainText(page, wells.page, ".entry .notice"), /Taken down|court order|fetched from peers/);
  assert.equal(await governorsLink(wells), "/account/review/takedown");
  await f.axe(page, "lifted-entry");
  assert.match(await mainText(page, "/account/offers", ".offers"), /Block lifted.*l2\s+You can publish this offer again/);
  await f.axe(page, "lifted");
  await page.locator(".notice").getByRole("link", { name: "Spreadsheet" }).click();
  await choose(page, download);
  await page.locator(".offers .notice", { hasText: /New: 1 · Changed: 0.*Skipped: 1/ }).waitFor();
  await page.locator(".offers button.main").click();
  await page.locator("tbody th", { hasText: "Wells" }).waitFor();
  assert.equal((await hitOf("wells")).key, wells.key);
  assert.equal(await page.locator(".decided").count(), 0);

  govern("takedown", node.participant, wells.key, "--this-version", "--reason", "wrong address");
  await mainText(page, wells.page, ".entry .notice");
  assert.equal(await governorsLink(wells), "/account/review/takedown");
  assert.deepEqual((await api("POST", `${own}/sheet/preview`, "ID;Title;Description\nl2;Wells;Text")).problems.map((it) => [it.code, it.warning]), [["taken_down", true]]);
  assert.match(await mainText(page, edit(wells), ".offers"), /wrong address\s+This offer was taken down/);
  await page.getByRole("link", { name: "Enter it again" }).click();
  await page.locator(".kinds a", { hasText: /^Service$/ }).click();
  await control(page, `${DCT}title`).fill("Fountains");
  await control(page, `${DCT}description`).fill("Corrected.");
  await submit(page);
  await page.locator("tbody th", { hasText: "Fountains" }).waitFor();
  assert.equal((await hitOf("fountains")).key, wells.key);

  govern("takedown", node.participant, parks.key);
  await api("PUT", `${entries}/${parks.key_hash}`, (await api("GET", `${own}/entries/${wells.key_hash}`)).text);
  govern("takedown", node.participant, parks.key, "--lift");
  assert.match(await mainText(page, parks.page, ".entry .notice"), /Block lifted\s+The provider can publish/);
  assert.doesNotMatch(await page.locator("main").innerText(), /fetched from peers/);
}

/* The upload was previewed before the freeze. */
async function frozenAndRemoved(page) {
  await page.locator(".offers button.main").click();
  await page.locator(".offers .notice.bad", { hasText: /^The governors have frozen or removed your organisation. You cannot .*governors.$/ }).waitFor();
  for (const address of ["", "/offers", "/offers/new", "/offers/sheet", "/offers/sources"]) {
    assert.match(await mainText(page, `/account${address}`, ".account .notice.bad"), /froze the feed[^]*reason: key stolen\s+You cannot publish/, address);
    assert.equal(await page.locator(".kinds, .row-actions, .offers input:not([type=search])").count(), 0, address);
  }
  govern("revoke", node.participant, "--remove", "--reason", "left");
  assert.doesNotMatch(await mainText(page, "/account/offers", ".offers .notice.bad"), /no offers yet/);
  await f.axe(page, "removed");
  assert.doesNotMatch(await mainText(page, `/participants/${node.participant}`, ".notice.bad q"), /is a member/);
  assert.equal(await page.locator(".notice.bad q").innerText(), "left");
}

async function previewFrozen(page) {
  const csv = (title) => `ID;Title;Description\nf1;${title};Text`, [{ version }] = (await api("GET", "/v1/search?q=radwege")).hits;
  const preview = (title) => api("POST", `${own}/sheet/preview?force=replaces`, csv(title));
  await api("POST", `${own}/sheet?force=replaces&plan=${(await preview("Forged")).plan}`, csv("Forged"));
  assert.match(JSON.stringify(await preview("Other")), /Forged/);
  await page.goto(`${node.url}/account/offers/sheet`);
  await choose(page, "ID;Title;Description\nz1;Zoos;Text");
  await page.locator(".offers button.main").waitFor();
  govern("revoke", node.participant, "--last-valid", version, "--reason", "key stolen");
  const plan = await preview("Other");
  assert.equal(plan.offers.length, 1);
  assert.doesNotMatch(JSON.stringify(plan), /Forged/);
}

await test("My offers", async (t) => {
  try {
    await t.test("every code of the node has a message", everyCodeHasWords);
    await t.test("random edits change only what was edited, under any context", randomEdits);
    await t.test("a document without an id is edited and copied", editWithoutId);
    const page = await f.signIn(node, token, { locale: "pl" });
    await t.test("services and APIs have forms, and signed credentials a notice", () => otherKinds(page));
    await t.test("an offer fails the rules, is corrected and is published", () => writeInPolish(page));
    await t.test("edits do not overwrite each other", () => editAndDelete(page));
    await t.test("the report names fields and offers, and follows a deletion", () => deleteViolation(page));
    await t.test("a service's email address is checked", () => checkEmail(page));
    await t.test("a sheet is previewed and published", () => uploadSheet(page));
    await t.test("an upload that stops halfway is completed by another", () => uploadInTwoParts(page));
    await t.test("sources reach only the networks that the operator allows", () => addSources(page));
    await t.test("offers are restricted, edited, opened and deleted", restrictOffers);
    const german = await f.signIn(node, token, { locale: "de" });
    await t.test("a download has local values, and its edits are shown beside the old ones", () => editDownload(german));
    await t.test("errors come first with their columns, and recommendations are folded", () => findingsOfSheet(german));
    await t.test("the form takes places by name, and has the licence from the start", () => placeAndLicence(german));
    const english = await f.signIn(node, token);
    await t.test("rows that are marked as restricted need a confirmation", () => confirmMarkedRows(english));
    await t.test("choosing a group says how many members have no reading key", () => warnOfKeylessMembers(english));
    await t.test("the form names the licences of files, and replaces them on request", () => licenceOfFile(english));
    await t.test("public pages fold recommendations away", () => publicRecommendations(english));
    await t.test("takedowns and lifts are explained, and the offer is restored", () => takedownAndLift(english));
    await t.test("a preview shows nothing that a freeze hides", () => previewFrozen(english));
    await t.test("a frozen or removed provider is told why", () => frozenAndRemoved(english));
  } finally {
    await f.close();
  }
});
