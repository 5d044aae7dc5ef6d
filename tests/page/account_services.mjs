/* "My offers": the facts of a service in the form and in a sheet, and credential files. */
import assert from "node:assert/strict";
import { generateKeyPairSync, sign } from "node:crypto";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { eventually, fixture, phone } from "./account_fixture.mjs";

const f = await fixture(), [node] = f.nodes, token = node.token("--participant", node.name);
const own = `/v1/account/participants/${node.participant}`, entries = `/v1/participants/${node.participant}/entries`;
const fetched = (method, target, body) => fetch(node.url + target, { method, body, headers: { Authorization: `Bearer ${token}` } });
const api = async (...args) => (await fetched(...args)).json();
const hits = async (query) => (await api("GET", `/v1/search?q=${encodeURIComponent(query)}`)).hits;
const hitOf = (query) => eventually(async () => (await hits(query))[0], query);
const entryOf = (hit) => api("GET", `${own}/entries/${hit.key_hash}`);
async function upload(csv) {
  const plan = await api("POST", `${own}/sheet/preview?language=en`, csv);
  assert.deepEqual(plan.problems, []);
  await api("POST", `${own}/sheet?language=en&plan=${plan.plan}`, csv);
  return plan;
}

const slot = (within, name) => within.locator(["#", "/"].map((mark) => `[data-property$="${mark}${name}"]`).join(", "));
const control = (within, name) => slot(within, name).locator("> .values > .value > :is(input, select, textarea).control:not([hidden], .town)").last();
const add = (within, name) => slot(within, name).locator("> .add").click();
const lastGroup = (within, name) => slot(within, name).locator("> .values > .nested").last();
async function addGroup(within, name) {
  const groups = slot(within, name).locator("> .values > .nested"), before = await groups.count();
  await add(within, name);
  await groups.nth(before).waitFor();
  return groups.nth(before);
}
async function fill(within, values) {
  for (const [name, value] of Object.entries(values)) {
    await (typeof value === "string" ? control(within, name).fill(value) : control(within, name).selectOption(value));
  }
}
const edit = (page, hit) => page.goto(`${node.url}/account/offers/edit/${node.participant}/${hit.key_hash}`);
async function submit(page, outcome = "Published.") {
  await page.locator(".editor button[type=submit]").press("Enter");
  await page.locator(".offers .notice.good", { hasText: outcome }).waitFor();
}
async function unfold(page) {
  await page.locator(".editor details.section").first().waitFor();
  for (const section of await page.locator(".editor details.section").all()) {
    if (await section.getAttribute("open") === null) await section.locator("> summary").click();
  }
}

/* An object as text that does not depend on the order of its lists. */
function unordered(value) {
  if (Array.isArray(value)) return `[${value.map(unordered).sort()}]`;
  return typeof value === "object" && value ? `{${Object.entries(value).map(([name, it]) => `${name}:${unordered(it)}`).sort()}}` : JSON.stringify(value);
}
async function described(hit) {
  const { description } = await api("GET", `${entries}/${hit.key_hash}/meta`);
  return Object.fromEntries(Object.entries(description).map(([name, it]) => [name, unordered(it).replace(/Form|Sheet/g, "")]));
}
/* Every path from the offer to a value, with the classes of the nodes that have no IRI. */
async function statements(hit) {
  const { outline, key } = await entryOf(hit);
  const places = (it) => it.id ? outline.filter(({ id }) => id === it.id) : [it];
  const below = (it) => [...places(it).flatMap(({ types }) => types), ...places(it).flatMap(({ values }) => values).flatMap((value) => {
    const target = outline[value.node], isLink = target?.id && !target.id.startsWith("_:");
    const ends = target && !isLink ? below(target) : [target?.id ?? `${value.text.replace(/Form|Sheet/, "")} ${value.datatype ?? value.language}`];
    return ends.map((end) => `${value.property} ${end}`);
  })];
  return below(outline.find(({ id }) => id === key)).sort();
}

const SHEET = Object.entries({
  ID: "https://cloud.example/store", Type: "Service", Title: "Sheet store", Description: "S3 storage.", "Contact email": "sales@cloud.example",
  "Service category": "Object storage", Certifications: "ISO/IEC 27001 (auditor: TÜV Süd, from 2025-04-01, until 2098-03-31, https://cloud.example/iso.pdf); BSI C5",
  "Data stored in": "Germany; Roubaix (France)", "Regions served": "Poland", "Registered office": "DE", Headquarters: "AT", "Parent companies": "Holding SE (NL)",
  Subcontractors: "Racks Ltd (IE)", "Data transfers": "none", "Governing law": "DE", Price: "9.5 €/month", "Set-up fee": "100", "Other plans": "Large: on request",
  "Means of export": "S3 API", "Export formats": "CSV; JSON", "Switching charges": "none", "Notice period": "2 months", "Transition period": "30 days",
  "Retrieval period": "60 days", "Time until deletion": "90 days", "Exit documentation": "https://cloud.example/exit", Terms: "https://cloud.example/terms",
  "Rules of use": "no resale", "Service status": "deprecated", "Valid from": "2026-01-31", "Valid until": "2099-12-31",
}).reduce(([headings, cells], [heading, cell]) => [[...headings, heading], [...cells, `"${cell}"`]], [[], []]).join("\n");

async function fillPrices(page) {
  const plan = lastGroup(page, "offers");
  await fill(plan, { price: "1,200", unitText: { label: "… per month" }, priceSpecification: "100" });
  await page.locator(".editor button[type=submit]").press("Enter");
  await page.locator(".summary li", { hasText: "Currency: Fill in this field" }).waitFor();
  await page.locator(".summary li", { hasText: "Enter a valid number" }).waitFor();
  await fill(plan, { price: "9,5", priceCurrency: { label: "EUR" } });
  const large = await addGroup(page, "offers");
  await large.getByLabel("On request").check();
  await fill(large, { name: "Large" });
}

async function fillLaw(page) {
  await fill(page, { hostedOn: { label: "Germany" }, spatial: "Poland", legalDocuments: { label: "Germany" } });
  await add(page, "hostedOn");
  await slot(page, "hostedOn").getByLabel("Town").nth(1).fill(" Roubaix ");
  await page.locator(".editor button[type=submit]").press("Enter");
  await page.locator(".summary li", { hasText: "Choose the town’s country" }).waitFor();
  await slot(page, "hostedOn").locator("select").nth(1).selectOption({ label: "France" });
  await fill(page, { legalAddress: { label: "Germany" }, headquartersAddress: { label: "Austria" } });
  await fill(await addGroup(page, "subOrganisationOf"), { legalName: "Holding SE", legalAddress: { label: "Netherlands" } });
  await fill(await addGroup(page, "subContractors"), { legalName: "Racks Ltd", applicableJurisdiction: { label: "Ireland" } });
  await fill(page, { possiblePersonalDataTransfers: { label: "India" } });
  await slot(page, "possiblePersonalDataTransfers").getByLabel("None").check();
}

async function fillForm(page) {
  await page.goto(`${node.url}/account/offers/new/service`);
  await fill(page, { title: "Form store", description: "S3 storage.", additionalType: { label: "Object storage" }, hasEmail: "sales@cloud.example" });
  assert.equal(await page.locator(".editor details[open]").count(), 0);
  await f.axe(page, "service-folded");
  await unfold(page);
  await fillPrices(page);
  await fill(await addGroup(page, "hasCertification"), { name: "ISO/IEC 27001", issuedBy: "TÜV Süd", url: "https://cloud.example/iso.pdf", validFrom: "2025-04-01", expires: "2098-03-31" });
  await fill(await addGroup(page, "hasCertification"), { name: "BSI C5" });
  assert.ok(await page.locator('datalist option[value="SecNumCloud"]').count() > 0);
  await fillLaw(page);
  await fill(page, { means: "S3 API", formats: "CSV, JSON", pricing: "none", noticePeriod: "2 months", transitionPeriod: "30 days", retrievalPeriod: "60 days",
    deletionTimeframe: "90 days", documentations: "https://cloud.example/exit", termsOfService: "https://cloud.example/terms", hasPolicy: { label: "No resale" },
    creativeWorkStatus: { label: "Deprecated" }, validFrom: "2026-01-31", validThrough: "2099-12-31" });
  await f.axe(page, "service");
  await page.setViewportSize(phone);
  await f.axe(page, "service-phone");
  await submit(page);
  const filters = "certified:iso-27001 certified:c5 hosting-only:EU near:Lille jurisdiction-only:EU exit:stated category:object-storage price:<10EUR/month";
  assert.equal((await hitOf(filters)).name.text, "Form store");
}

async function sameAsSheet() {
  await upload(SHEET);
  const form = await hitOf('"Form store"'), sheet = await hitOf('"Sheet store"');
  assert.deepEqual(await statements(form), await statements(sheet));
  assert.deepEqual(await described(form), await described(sheet));
  assert.match((await described(form)).contacts, /sales@cloud\.example/);
  for (const language of ["en", "de", "el"]) {
    const plan = await api("POST", `${own}/sheet/preview`, await (await fetched("GET", `${own}/sheet?language=${language}`)).arrayBuffer());
    assert.deepEqual([plan.unchanged, plan.offers, plan.problems], [2, [], []], language);
  }
}

async function editSheetOffer(page) {
  const hit = await hitOf('"Sheet store"'), before = await statements(hit);
  await edit(page, hit);
  await page.locator(".editor details.section").first().waitFor();
  assert.deepEqual(await page.locator(".editor details.section:not([open]) > summary").allTextContents(), ["Size"]);
  assert.ok(await slot(page, "possiblePersonalDataTransfers").getByLabel("None").isChecked());
  await submit(page, "Nothing was changed.");
  await edit(page, hit);
  await fill(page, { headquartersAddress: { label: "United States" }, hasPolicy: { label: "Credit the source" } });
  await slot(page, "subContractors").getByLabel("None").check();
  await submit(page);
  const after = await statements(hit), last = (line) => line.replace(/ undefined$/, "").split(/[ #/]/).at(-1);
  assert.deepEqual(before.filter((it) => !after.includes(it)).map(last).sort(), ["AT", "IE", "Ltd", "SubContractor", "sell"]);
  assert.deepEqual(after.filter((it) => !before.includes(it)).map(last).sort(), ["US", "attribute", "none"]);
  const [{ fields }] = (await upload(SHEET)).offers;
  assert.deepEqual(fields.split(", ").sort(), ["Headquarters", "Rules of use", "Subcontractors"]);
  assert.deepEqual(await statements(hit), before);

  const namesMember = async () => (await statements(hit)).some((it) => it.includes("urn:fedcat:participant:"));
  assert.ok(await namesMember());
  await edit(page, hit);
  await slot(page, "publisher").locator("input").first().fill("Another Company");
  await submit(page);
  assert.ok(!await namesMember());
  await upload(SHEET);
}

async function editTowns(page) {
  const hit = await hitOf('"Form store"'), towns = slot(page, "hostedOn").getByLabel("Town");
  await edit(page, hit);
  assert.equal(await towns.nth(1).inputValue(), "Roubaix");
  await towns.nth(0).fill("Leipzig");
  await towns.nth(1).fill("");
  await submit(page);
  await hitOf('"Form store" near:Leipzig hosting:FR');
  assert.ok(!(await statements(hit)).join().includes("Roubaix"));
}

/* What clerks type, with a remark that is not understood in the second offer. */
const TYPED = [
  { title: "Locker", price: "ab 250 € HT/mois", fee: "100 € TTC", certificate: "ISO 27001 (bis 31.03.2098) und C5", company: "Acme Inc. (USA) über Acme BV" },
  {
    title: "Cabinet",
    price: "40 EUR/month (first 3 months) + 50 EUR/month (after 3 months) + Traffic: 1 EUR/TB (over 20 TB) + 8 EUR/month (optional) (minimum term 12 months, until 2098-12-31, in FI)",
    fee: "60",
    certificate: "C5",
    company: "Acme BV",
  },
  { title: "Drawer", price: "2 €/Monat im ersten Jahr", fee: "", certificate: "ISO 27001 ✗", company: "Acme (Delaware) via Acme BV" },
];

async function sameTextAsSheet(page, { title, price, fee, certificate, company }) {
  await page.goto(`${node.url}/account/offers/new/service`);
  await fill(page, { title: `Form ${title}`, description: "Typed." });
  await unfold(page);
  await fill(lastGroup(page, "offers"), { price, priceSpecification: fee });
  await fill(await addGroup(page, "hasCertification"), { name: certificate });
  await fill(await addGroup(page, "subContractors"), { legalName: company, applicableJurisdiction: { label: "Netherlands" } });
  await submit(page);
  const csv = `ID;Type;Title;Description;Price;Set-up fee;Certifications;Subcontractors
https://cloud.example/${title};Service;Sheet ${title};Typed.;${price};${fee};${certificate};${company} (NL)`;
  const query = "language=en&force=unread";
  await api("POST", `${own}/sheet?${query}&plan=${(await api("POST", `${own}/sheet/preview?${query}`, csv)).plan}`, csv);
  const form = await hitOf(`"Form ${title}"`), sheet = await hitOf(`"Sheet ${title}"`);
  const typed = async (hit) => (await statements(hit)).filter((it) => /offers|hasCertification|subContractors/.test(it));
  assert.deepEqual(await typed(form), await typed(sheet));
  await edit(page, sheet);
  await fill(page, { description: "Edited." });
  await submit(page);
  assert.deepEqual(await typed(form), await typed(sheet));
}

/* The form of release 0.4 wrote the first of these. */
async function editEarlierOffers(page) {
  const post = (document) => api("POST", entries, JSON.stringify(document));
  const old = await post({ "@context": { schema: "https://schema.org/" }, "@id": "urn:x:old", "@type": "schema:Service", "schema:name": "Backups", "schema:description": "Daily.",
    "schema:provider": { "@type": "schema:Organization", "schema:name": "Nimbus", "schema:email": "office@cloud.example" },
    "schema:offers": { "@type": "schema:Offer", "schema:price": "5", "schema:priceCurrency": "EUR" } });
  await edit(page, old);
  await submit(page, "Nothing was changed.");
  await edit(page, old);
  await unfold(page);
  assert.equal(await control(page, "email").inputValue(), "office@cloud.example");
  await fill(page, { hostedOn: { label: "European Economic Area" }, unitText: { label: "… per year" } });
  await submit(page);
  assert.equal((await hitOf("backups hosting-only:EEA price:<6EUR/year")).key, "urn:x:old");
  await edit(page, await post({ "@context": { gx: "https://w3id.org/gaia-x/development#" }, "@id": "urn:x:gx", "@type": "gx:ServiceOffering", "gx:name": "Queues" }));
  assert.equal(await control(page, "name").inputValue(), "Queues");
}

const { publicKey, privateKey } = generateKeyPairSync("ed25519"), encoded = (json) => Buffer.from(JSON.stringify(json)).toString("base64url");
const issuer = `did:jwk:${encoded(publicKey.export({ format: "jwk" }))}`;
const credential = (id, name) => ({ "@context": ["https://www.w3.org/ns/credentials/v2"], id: `https://cloud.example/${id}`, type: ["VerifiableCredential"], issuer,
  credentialSubject: { id: `https://cloud.example/${id}#it`, type: "https://schema.org/Service", name } });
function jwt(payload) {
  const signed = `${encoded({ alg: "EdDSA", typ: "vc+jwt", kid: `${issuer}#0` })}.${encoded(payload)}`;
  return `${signed}.${sign(null, Buffer.from(signed), privateKey).toString("base64url")}`;
}
const choose = (page, text) => page.locator("input[type=file]").setInputFiles({ name: "credential", mimeType: "text/plain", buffer: Buffer.from(text) });
async function offerFile(page, text, title, group = "") {
  await page.goto(`${node.url}/account/offers/credential`);
  await choose(page, text);
  await page.locator(".preview .title", { hasText: title }).waitFor();
  await page.locator("select[name=for]").selectOption(group);
  await f.axe(page, "credential");
  await page.locator(".offers button.main").click();
}
const published = (page) => page.locator(".offers .notice.good", { hasText: "Published." }).waitFor();
const contentOf = async (hit) => (await fetched("GET", `${entries}/${hit.key_hash}`)).text();

async function publishCredentials(page) {
  await page.goto(`${node.url}/account/offers/new`);
  await page.getByRole("link", { name: "Credential file" }).click();
  for (const [text, message] of [['{"id": "urn:x", }', /cannot be read[^]*column/], ["%PDF-1.7", /cannot be read/], ['{"@id": "urn:x", "name": "Plain"}', /not a Verifiable Credential/]]) {
    await choose(page, text);
    await page.locator(".offers .notice.bad", { hasText: message }).waitFor();
    assert.equal(await page.locator(".offers button.main").count(), 0);
  }
  const signed = jwt(credential("signed", "Vaults"));
  await offerFile(page, signed, "Vaults");
  await published(page);
  assert.equal(await contentOf(await hitOf("vaults")), signed);
  assert.equal(JSON.parse(node.run("get", "https://cloud.example/signed", "--about", "--json")).signature.state, "verified");
  const spaced = JSON.stringify({ "@context": ["https://www.w3.org/ns/credentials/v2"], type: "VerifiablePresentation", id: "https://cloud.example/shown",
    verifiableCredential: [credential("inner", "Mühlen")] }, null, "\t").replaceAll("\n", "\r\n");
  await offerFile(page, spaced, "Mühlen");
  await published(page);
  assert.equal(await contentOf(await hitOf("mühlen")), spaced);
  await offerFile(page, `\ufeff${jwt(credential("signed", "Safes"))}\r\n`, "Safes");
  await page.locator("dialog .main").click();
  await published(page);
  assert.equal((await hitOf("safes")).key, "https://cloud.example/signed");
  assert.equal(JSON.parse(node.run("get", "https://cloud.example/signed", "--about", "--json")).signature.state, "verified");
}

async function restrictCredential() {
  node.run("group", "new", "partners");
  const page = await f.signIn(node, node.token("--participant", node.name, "--read"));
  const secret = jwt(credential("secret", "Cellars"));
  await offerFile(page, secret, "Cellars", "partners");
  await published(page);
  await eventually(async () => {
    await page.goto(`${node.url}/account/offers`);
    await page.locator(".offers").waitFor();
    return await page.locator("tbody tr", { hasText: "Cellars" }).locator(".badge.restricted").count() > 0;
  });
  await offerFile(page, secret, "Cellars");
  await page.locator("dialog .main").click();
  await page.locator("dialog", { hasText: "would become public" }).getByRole("button", { name: "Cancel" }).click();
  assert.equal((await (await fetch(`${node.url}/v1/search?q=cellars`)).json()).total, 0);
}

async function rulesKeepTheirForm() {
  const gx = "https://w3id.org/gaia-x/development#", file = path.join(f.scratch, "shapes.ttl");
  writeFileSync(file, `@prefix sh: <http://www.w3.org/ns/shacl#> . <urn:x:s> sh:targetClass <${gx}ServiceOffering>; sh:closed true; sh:property [ sh:path <${gx}name> ] .`);
  node.run("rules", "add", file, "--key", node.governorKey, "--passphrase-file", f.passphraseFile, "--submit", "--quiet", "--out", `${file}.fcr`);
  await eventually(async () => (await api("GET", "/v1/account/forms")).forms.some((it) => it.kind === "service" && !it.built_in));
  const form = await api("GET", `/v1/account/form?kind=service&class=${encodeURIComponent(`${gx}ServiceOffering`)}`);
  assert.deepEqual(form.fields.map((it) => it.property), [`${gx}name`]);
}

await test("Services in My offers", async (t) => {
  try {
    const page = await f.signIn(node, token);
    await t.test("the form takes every fact that buyers filter by", () => fillForm(page));
    await t.test("a sheet gives the same statements, and downloads import unchanged", sameAsSheet);
    await t.test("an offer from a sheet is edited in the form without loss", () => editSheetOffer(page));
    for (const typed of TYPED) await t.test(`the form reads "${typed.price}" as a sheet does`, () => sameTextAsSheet(page, typed));
    await t.test("a site gains and loses its town", () => editTowns(page));
    await t.test("earlier offers open, and can get the new facts", () => editEarlierOffers(page));
    await t.test("credential files are previewed, and published as they are", () => publishCredentials(page));
    await t.test("a credential file is restricted to a group", restrictCredential);
    await t.test("rules for Gaia-X's class replace the built-in form", rulesKeepTheirForm);
  } finally {
    await f.close();
  }
});
