/* Entries: what is said of them and by whom, their proofs and signatures. */
import assert from "node:assert/strict";
import { generateKeyPairSync, sign } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { gzipSync } from "node:zlib";
import { api, entry, fc, loire, ok, proofFile, reader, scratch, sound, status, until } from "./reader.mjs";

/* -- an entry and its proof ---------------------------------------------------------------------- */

/* The node's witnesses are itself, which gives no receipt for its own feed, and Knoten Rhein's. */
async function receipts(page) {
  const button = page.getByRole("button", { name: "Save with receipts" }), addresses = page.getByLabel("Web addresses of up to four");
  await addresses.fill("localhost:1");
  await button.click();
  await page.locator(".notice.bad", { hasText: "https://localhost:1: It cannot be reached at a public address" }).waitFor();
  await addresses.fill("");
  const [proof] = await Promise.all([page.waitForEvent("download"), button.click()]);
  await page.getByText("Nodes that gave a receipt: 1 of 2.").waitFor();
  await page.locator(".notice.good", { hasText: "The node of Knoten Rhein GmbH (DE) held this version" }).waitFor();
  await sound(page, "entry-receipts");
  fc("nl", "check-proof", await proof.path(), "--current", "--witness", "Knoten Rhein GmbH");
}

export async function entryAndProof() {
  const { page, open, close } = await reader();
  await open(entry("/gpu-lyon"));
  for (const name of ["#original", "#proof"]) await page.locator(name).click();
  const [saved] = await Promise.all([page.waitForEvent("download"), page.locator("[aria-labelledby=original] a[download]").click()]);
  ok(readFileSync(await saved.path()).equals(readFileSync("node/samples/fr/nimbus-cloud/gpu-lyon.json")), "not the bytes that were published");
  ok(await page.getByText("Nimbus Cloud SAS").first().isVisible() && await page.locator("[data-row=country]").getByText("Stated by Hub Loire SAS, not by the provider").isVisible(), "neither the provider's name nor its country");
  await page.getByRole("button", { name: "Check in this browser" }).click();
  await page.locator(".notice.good", { hasText: "Signed by Hub Loire SAS, unchanged" }).waitFor();
  await page.getByText("Hub Loire SAS is not the provider that the document names. This does not prove that Nimbus Cloud SAS agrees.").waitFor();
  ok(await page.locator(".steps .held").count() >= 6 && await page.locator(".steps .broken").count() === 0, "a step is missing");
  const meta = await api(`/v1/participants/${entry("/gpu-lyon").split("/")[2]}/entries/${entry("/gpu-lyon").split("/")[3]}/meta`);
  ok(Date.parse(meta.signed) <= Date.parse(meta.accepted) + 1000 && await page.locator(`.beside time[datetime="${meta.signed}"]`).count() > 0 && await page.locator(`.beside time[datetime="${meta.accepted}"]`).count() > 0, "not the entry's own times");
  await sound(page, "entry");
  const [proof] = await Promise.all([page.waitForEvent("download"), page.getByRole("link", { name: "Save the proof" }).click()]);
  fc("nl", "check-proof", await proof.path(), "--federation", status.federation);
  await page.locator("main").getByText("No other member confirms that this was ever published").waitFor();
  await receipts(page);

  await page.locator("summary", { hasText: "Id of the federation you trust" }).click();
  await page.getByLabel("Id of the federation you trust").fill("7".repeat(64));
  await page.getByText("a different id").waitFor();
  await page.getByRole("button", { name: "Check in this browser" }).click();
  await page.locator(".notice.bad", { hasText: "The proof is not valid" }).waitFor();
  ok((await page.locator(".steps .broken").textContent()).includes("a different federation"), "it does not say why");
  await page.getByLabel("Id of the federation you trust").fill(status.federation);
  await page.getByRole("button", { name: "Remember" }).click();
  await page.reload();
  await page.locator("#proof").click();
  await page.locator("main").getByText("asked this browser to remember").waitFor();
  await page.route("**/proof", async (route) => { /* someone on the way changes one byte */
    const answer = await route.fetch(), body = await answer.body();
    body[body.length - 300] ^= 1;
    await route.fulfill({ response: answer, body });
  });
  await page.getByRole("button", { name: "Check in this browser" }).click();
  await page.locator(".notice.bad", { hasText: "The proof is not valid" }).waitFor();
  await sound(page, "entry-changed");
  await close([/status of 409/]);
}

export async function proofFiles() {
  const { page, open, close } = await reader({ locale: "de" });
  await open("/check");
  ok((await page.locator("html").getAttribute("lang")) === "de", "not German");
  await page.locator("input[type=file]").setInputFiles(proofFile);
  await page.locator(".notice.good", { hasText: "Von Hub Loire SAS signiert, unverändert" }).waitFor();
  await page.getByText("Calcul GPU souverain").first().waitFor();
  const changed = readFileSync(proofFile);
  changed[changed.length >> 1] ^= 4;
  writeFileSync(path.join(scratch, "changed.proof"), changed);
  await page.locator("input[type=file]").setInputFiles(path.join(scratch, "changed.proof"));
  await page.locator("main .notice.bad").last().waitFor();
  ok(!(await page.getByText("Calcul GPU souverain").count()), "a document that was not signed is shown");
  writeFileSync(path.join(scratch, "photo.proof"), "no proof at all");
  await page.locator("input[type=file]").setInputFiles(path.join(scratch, "photo.proof"));
  await page.locator(".notice.bad", { hasText: "Das ist kein Beweis" }).waitFor();
  await sound(page, "check");
  await close();
}

/* -- what a buyer asks --------------------------------------------------------------------------- */

export async function offers() {
  const { page, open, close } = await reader();
  const fact = (name) => page.locator("dl > div, dl", { has: page.locator(`dt:text-is("${name}")`) }).first();
  await open(entry("/gpu-lyon"));
  for (const [name, words] of [["Price", "€2.40 per hour"], ["Certifications", "SecNumCloud 3.2"], ["Data stored in", "France"], ["Intended for", "Laboratoires"], ["Contact", "ventes@nimbus-cloud.example"]])
    ok((await fact(name).innerText()).includes(words), `${name} is not told`);
  ok(await page.locator("h1").getAttribute("lang") === "fr" && await page.locator(".prose").getAttribute("lang") === "fr", "what is French is not marked");
  const provider = "provider=https%3A%2F%2Fnimbus-cloud.example%2Fparticipant", theirs = await api(`/v1/search?${provider}&limit=0`);
  ok(await page.locator("#others ~ ul.lines > li a", { hasText: "Kubernetes" }).count() === 1 && await page.locator("#others ~ ul.lines > li", { hasText: "GPU" }).count() === 0, "other offers of the provider are not listed");
  await open(entry("/traduction"));
  ok((await fact("Rules of use").innerText()).includes("no resale"), "what is forbidden is not told");
  for (const [language, title] of [["fr", "Images thoraciques annotées"], ["en", "Annotated chest images"]]) {
    await open(`${entry("/imagerie-poumon")}?lang=${language}`);
    ok(await page.locator("h1").innerText() === title && await page.locator("h1").getAttribute("lang") === language, `not in the reader's language: ${await page.locator("h1").innerText()}`);
  }
  const inDataSpace = (path) => `https://sante-rivage.example/offers/imagerie-poumon${path}`; /* for a buyer's own connector */
  for (const [name, text] of [["Connector (protocol address)", "https://dsp.sante-rivage.example/catalog/imagerie-poumon"], ["Identifier of the provider (participant ID)", "did:web:sante-rivage.example"],
    ["Identifier of the offer (asset ID)", inDataSpace("")], ["Identifier of its policy (offer ID)", inDataSpace("/policy")]])
    ok((await fact(name).innerText()).includes(text) && await page.getByRole("button", { name: `Copy: ${text}`, exact: true }).count() === 1, `${name} is not there to be copied`);
  await open("/search?q=kubernetes");
  const card = page.locator(".hit", { hasText: "Nimbus" }).first();
  ok((await card.locator(".deciding li").allInnerTexts()).length >= 2, "a card does not tell what decides");
  put("fr", JSON.stringify({ "@context": {}, "@id": "https://hub-fr.example/nameless", "@type": "dcat:Dataset", "dct:description": "Nameless beds", "dct:publisher": { "foaf:name": "Hub of beds" }, "dcat:theme": { "@id": "https://hub-fr.example/themes/c_b7f6a4f3" }, "dct:accrualPeriodicity": { "@id": "http://publications.europa.eu/resource/authority/frequency/BIENNIAL" }, "dcat:distribution": { "dct:license": { "@id": "https://hub-fr.example/licence" } } }));
  await open("/search?q=%22nameless+beds%22");
  ok(await page.locator(".hit h2").innerText() === "Data set · Hub of beds", "an address stands for a name");
  ok(await page.locator(".hit .snippet").innerText() === "Nameless beds" && await page.locator(".hit .deciding").count() === 0, "a whole text goes on, or a licence is told by its address");
  await page.locator(".hit h2 a").click();
  await page.getByRole("heading", { level: 1, name: "Data set · Hub of beds" }).waitFor();
  ok((await fact("Updated").innerText()).includes("every two years") && !(await page.getByText("c_b7f6a4f3", { exact: true }).count()), "codes stand for words");

  await open(`/search?${provider}&sort=name`);
  const buttons = page.locator(".hit .compare");
  await buttons.nth(0).click();
  await page.getByText("Choose another one to compare.").waitFor();
  await buttons.nth(1).locator("input").press("Space");
  await page.getByRole("button", { name: "Compare side by side" }).click();
  await page.getByRole("heading", { name: "Offers side by side" }).waitFor();
  ok(await page.locator("table.compare thead th").count() === 2 && /\/compare\?e=/.test(page.url()), "not two offers under an address of their own");
  await page.reload();
  await page.locator("table.compare thead th").nth(1).waitFor();
  await sound(page, "compare");
  await page.locator("table.compare thead .button").first().click();
  await page.locator("table.compare thead th").nth(1).waitFor({ state: "detached" });

  put("fr", JSON.stringify({ "@context": {}, "@id": "https://hub-fr.example/formula", "@type": "dcat:Dataset", "dct:title": "=HYPERLINK(\"x\")" }));
  await open("/search?q=%22hyperlink%22");
  const [file] = await Promise.all([page.waitForEvent("download"), page.getByRole("link", { name: "All matches (CSV)" }).click()]);
  const lines = readFileSync(await file.path(), "utf8").split("\r\n");
  ok(lines[0].startsWith('\ufeffName,Kind') && lines[1].startsWith(`"'=HYPERLINK(""x"")"`) && lines.length === 3, "a spreadsheet may calculate what a document says");
  await page.getByRole("button", { name: "Clear" }).last().click();
  ok(!await page.locator("#comparing").isVisible(), "what is hidden shows");

  await open(entry("/gpu-lyon"));
  await page.locator("header a", { hasText: "Nimbus Cloud SAS" }).click();
  await page.getByRole("heading", { name: "Other offers" }).waitFor();
  assert.deepEqual([await page.locator("table.machines tbody tr").count(), await page.locator(".hit").count()], [1, theirs.total - 1]);
  await page.getByRole("heading", { name: "Stated by Hub Loire SAS, not by the provider" }).waitFor();
  await page.getByText("This does not certify the provider itself.").waitFor();
  await sound(page, "provider");
  await open(entry("/nimbus-cloud.example/credentials/participant"));
  await page.getByRole("link", { name: "What it offers" }).click();
  await page.getByRole("heading", { name: "Stated by Hub Loire SAS, not by the provider" }).waitFor();
  await open(`/participants/${loire.participant}`); /* which offers nothing under its own name */
  await page.getByRole("link", { name: "What it offers" }).click();
  await page.getByRole("heading", { name: "Certificate" }).waitFor();
  await open(`/participants/${loire.participant}`);
  await page.getByLabel("Key (a URL or identifier)").fill("https://nowhere.example/x");
  await page.getByRole("button", { name: "Get a proof" }).click();
  await page.locator(".notice.good", { hasText: "Proven: Hub Loire SAS published no such entry" }).waitFor();
  await sound(page, "absence");
  await close([/451 /]);
}

/* -- states -------------------------------------------------------------------------------------- */

export async function states() {
  const { page, open, close } = await reader();
  await open(entry("/sauvegarde-communes"));
  await page.locator("main").getByText("Taken down", { exact: true }).waitFor();
  ok((await page.locator("main").textContent()).includes("The operator of this node gave this reason: By order of a court"), "the reason is not shown");
  ok(!(await page.locator("pre.code[tabindex]").count()), "a withheld document is shown");
  const [, , of, key] = entry("/sauvegarde-communes").split("/"), { withheld } = await api(`/v1/participants/${of}/entries/${key}/meta`);
  assert.deepEqual(withheld, { by: "node", reason: "By order of a court", record: null }, "programs are not told who took it down");
  await sound(page, "withheld");
  await open(`${entry("/sauvegarde-communes")}?lang=fr`);
  ok(await page.getByText("L'opérateur de ce nœud a donné ce motif :").locator("q").innerText() === "By order of a court", "who gives the reason is not said in French, or the reason not as it was typed");
  await open("/search?kind=card&lang=de");
  await page.getByText("Die Adresse fragt nach einem Wert, den es hier nicht gibt").waitFor();
  await page.getByRole("link", { name: "Neu beginnen" }).click();
  await page.locator(".hit").first().waitFor();
  await open(entry("/stockage-objet"));
  await page.locator("main").getByText("has revoked this").waitFor();
  await sound(page, "revoked");
  await open(`/entry/${"1".repeat(64)}/${"2".repeat(64)}`);
  await page.getByRole("heading", { name: "There is nothing here" }).waitFor();
  await sound(page, "unknown");
  await close([/400 \(Bad Request\)/, /404 \(Not Found\)/, /451 /]);
}

/* -- signed documents ---------------------------------------------------------------------------- */

const encoded = (value) => Buffer.from(value).toString("base64url");
const cases = JSON.parse(readFileSync("tests/vectors/credentials.json", "utf8"));

/* A credential as a JWT of ES256, and the document of a DID that names its key. */
function signer(did) {
  const { privateKey, publicKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const method = { id: `${did}#key`, type: "JsonWebKey", controller: did, publicKeyJwk: publicKey.export({ format: "jwk" }) };
  return {
    document: JSON.stringify({ "@context": ["https://www.w3.org/ns/did/v1"], id: did, verificationMethod: [method], assertionMethod: [method.id] }),
    sign(credential) {
      const head = { alg: "ES256", typ: "vc+jwt", cty: "vc", iss: did, kid: method.id }, body = { "@context": ["https://www.w3.org/ns/credentials/v2"], type: ["VerifiableCredential"], issuer: did, ...credential };
      const text = `${encoded(JSON.stringify(head))}.${encoded(JSON.stringify(body))}`;
      return `${text}.${encoded(sign("sha256", text, { key: privateKey, dsaEncoding: "ieee-p1363" }))}`;
    },
  };
}

export function put(hub, text) {
  const file = path.join(scratch, "signed");
  writeFileSync(file, text);
  fc(hub, "publish", file);
}

export async function placeOf(key) {
  const { entries: [it] } = await api(`/v1/entries?list=1&key=${encodeURIComponent(key)}`);
  return `/entry/${it.participant}/${it.key_hash}`;
}

export async function signatures() {
  const { page, open, close } = await reader();
  const line = page.locator("#document-signature"), says = async (key, ...words) => {
    await open(await placeOf(key));
    const text = await line.innerText();
    for (const word of words) ok(word.test(text), `"${text}" does not say ${word}`);
  };
  const did = "did:web:hub-fr.example", mine = signer(did), id = (name) => `https://hub-fr.example/signed/${name}`;
  const subject = (name) => ({ id: id(name), credentialSubject: { id: `${id(name)}#it`, type: "gx:ServiceOffering", "gx:name": `Signed ${name}` } });
  put("fr", mine.sign(subject("alone")));
  await says(id("alone"), /^Cannot be checked/, /The catalogue has no DID document for did:web:hub-fr\.example\./);
  const translated = { de: "Im Katalog steht kein DID-Dokument von", fr: "Il n'y a pas de document DID de" };
  for (const [language, words] of Object.entries(translated)) {
    await open(`${await placeOf(id("alone"))}?lang=${language}`);
    ok((await line.innerText()).includes(`${words} ${did}`) && await line.locator("[lang=en]").count() === 0, `why a signature cannot be checked is not said in ${language}`);
  }
  put("fr", mine.document);
  await says(id("alone"), /^Valid signed by did:web:hub-fr\.example/, /The key was published by Hub Loire SAS, whose certificate names this identity\./);
  await sound(page, "signature-verified");
  put("fr", mine.sign({ ...subject("old"), validFrom: "2020-01-01T00:00:00Z", validUntil: "2021-01-01T00:00:00Z" }));
  await says(id("old"), /^Valid/, /Expired on 1 January 2021\./);
  const list = (first) => mine.sign({ id: id("list"), type: ["VerifiableCredential", "BitstringStatusListCredential"],
    credentialSubject: { id: `${id("list")}#it`, type: "BitstringStatusList", statusPurpose: "revocation", encodedList: `u${gzipSync(Buffer.concat([Buffer.of(first), Buffer.alloc(16383)])).toString("base64url")}` } });
  const listed = { type: "BitstringStatusListEntry", statusPurpose: "revocation", statusListIndex: "2", statusListCredential: id("list") };
  put("fr", mine.sign({ ...subject("listed"), credentialStatus: listed }));
  await says(id("listed"), /^Valid/, /Revocation status unknown: the status list \S+ is not in the catalogue\./);
  put("fr", list(0));
  await says(id("listed"), /^Valid/);
  ok(!/revoked/i.test(await line.innerText()), "what is not revoked says so");
  put("fr", list(0x20));
  await says(id("listed"), /^Valid/, /Revoked by its issuer\./);
  await open(`/search?q=${encodeURIComponent('"Signed listed"')}`);
  ok(await page.locator(".hit .badge.bad", { hasText: "Revoked" }).count() === 1, "a hit does not say that it was revoked");
  put("fr", signer(did).sign(subject("false")));
  await says(id("false"), /^Invalid/, /does not match this key/);
  ok(await line.locator(".badge.bad").count() === 1, "a wrong signature looks harmless");
  await sound(page, "signature-wrong");
  put("fr", cases.cases.find((it) => it.name === "did:key, P-256").document);
  await says("https://alpha.example/vc/1", /^Valid/, /The identity is the key itself\./);
  put("fr", cases.documents["did:web:alpha.example"]);
  put("fr", cases.cases.find((it) => it.name === "PS256, did:web, with a certificate").document);
  await says("https://alpha.example/vc/1", /^Valid/, /certificate does not name this identity/, /CN=alpha\.example; its issuer was not checked/);
  await open(entry("/gpu-lyon"));
  ok(/itself is not signed/.test(await line.innerText()), "an unsigned document does not say so");
  await close();
}

/* -- names that turn text around ------------------------------------------------------------------ */

export async function directions() {
  const { page, open, close } = await reader();
  const id = "https://hub-fr.example/turned", turns = /[\u202a-\u202e\u2066-\u2069]/;
  put("fr", JSON.stringify({ "@context": ["https://www.w3.org/ns/credentials/v2"], id, type: ["VerifiableCredential"], issuer: "did:web:hub-fr.example",
    credentialSubject: { id: `${id}#it`, type: "gx:ServiceOffering", "gx:name": "Turned \u202eevil\u202c", "gx:description": "On \u2066its\u2069 side" } }));
  await open(await placeOf(id));
  ok(await page.locator("h1").innerText() === "Turned evil" && !turns.test(await page.title()), "a name turns its heading around");
  await page.locator("#original").click();
  ok(!turns.test(await page.locator("main").innerText()), "something on the page turns text around");
  ok((await page.locator("pre").allInnerTexts()).some((it) => it.includes("Turned \\u202eevil\\u202c")), "the document does not show what it holds");
  await open("/search?q=turned");
  ok(await page.locator(".hit h2 bdi").first().innerText() === "Turned evil", "a card's name stands in the text around it");
  await close();
}

/* -- one dataset that two catalogues have --------------------------------------------------------- */

export async function copies() {
  const { page, open, close } = await reader();
  const copy = (id) => JSON.stringify({ "@context": { dcat: "http://www.w3.org/ns/dcat#", dct: "http://purl.org/dc/terms/" }, "@id": id,
    "@type": "dcat:Dataset", "dct:title": "Copied gauges", "dct:identifier": "G1", "dct:publisher": { "@id": "https://hub-fr.example/office" } });
  put("nl", copy("https://hub-nl.example/copied"));
  put("fr", copy("https://hub-fr.example/copied"));
  await until(async () => (await api("/v1/search?q=copied+gauges&limit=0")).total === 2, "the other node's copy did not come");
  await open("/search?q=copied+gauges");
  ok(await page.locator(".hit", { hasText: "Copied gauges" }).count() === 1, "a dataset that two have is there twice");
  await page.locator(".hit .others", { hasText: "Also from" }).getByRole("link").click();
  await page.waitForURL(new RegExp((await placeOf("https://hub-nl.example/copied")).replaceAll("/", "\\/")));
  await close();
}
