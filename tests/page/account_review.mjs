/* From application to a conforming offer on another node, with nothing but browsers; and what
 * "Take part" and "Review" refuse. Two governors have a node each, and a third node has none. */
import assert from "node:assert/strict";
import { readdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import path from "node:path";
import { after, test } from "node:test";
import { fixture, phone } from "./account_fixture.mjs";
import { useIdentityProvider } from "./identity_provider.mjs";

const f = await fixture({ nodes: 3, governors: 2, quorum: 2 }), [first, second, third] = f.nodes;
let stopProvider;
after(async () => {
  stopProvider?.();
  await f.close();
});
third.settings.governance = { forward_to: [first.url, second.url] }; /* they do not know it */
await third.reload();
const governorToken = second.token("--role", "governor");
const [alice, bruno] = await Promise.all([f.signIn(first, first.token("--role", "governor")), f.signIn(second, governorToken, { locale: "de", viewport: phone })]);
await Promise.all([alice.goto(`${first.url}/account/review`), bruno.goto(`${second.url}/account/review`)]);
stopProvider = await useIdentityProvider(first);
const provider = await f.newPage({ locale: "pl" });

const contact = { person: "Zofia Łęcka", email: "zofia@laka.example", register: "PL1234567890", message: "Call <b>me</b>\nafter nine" };
const DCT = "http://purl.org/dc/terms/";
const shapes = `@prefix sh: <http://www.w3.org/ns/shacl#>.
<urn:test:dataset> a sh:NodeShape; sh:targetClass <http://www.w3.org/ns/dcat#Dataset>;
  sh:property [sh:path <${DCT}title>; sh:minCount 1], [sh:path <${DCT}description>; sh:minCount 1; sh:minLength 20].`;

/** Refreshes a governor's page until it shows an item with all these texts. */
async function pendingItem(page, ...texts) {
  const item = texts.reduce((found, hasText) => found.filter({ hasText }), page.locator("article:has(.button.main)"));
  await f.eventually(async () => {
    await page.locator(".review:not(:has([aria-busy]))").waitFor();
    if (await item.count()) return true;
    await page.locator(".review-head button").click();
    return false;
  }, texts.join());
  return item;
}

async function enter(page, passphrase) {
  await page.locator("dialog input[name=passphrase]").fill(passphrase);
  await page.keyboard.press("Enter");
}

async function sign(page, item, outcome) {
  await item.locator(".button.main").click();
  await enter(page, f.passphrase);
  await page.locator(".review-outcome", { hasText: outcome }).waitFor();
}

async function apply(page, name, url) {
  await page.locator("input[name=name]").fill(name);
  const countries = await page.locator("select[name=country] option").allTextContents();
  assert.deepEqual(countries.filter((it, i) => countries.indexOf(it) !== i), []);
  await page.locator("select[name=country]").selectOption("PL");
  await page.locator("input[name=url]").fill(url);
  for (const [field, value] of Object.entries(contact)) await page.locator(`[name=${field}]`).fill(value);
  await page.locator("input[name=consent]").check();
  await page.locator("input[name=url]").press("Enter");
  await page.locator("[data-state=waiting]").waitFor();
}

async function call(node, route, { token, headers, ...options } = {}) {
  const response = await fetch(node.url + route, { method: options.body ? "POST" : "GET", ...options, headers: { ...headers, ...token && { Authorization: `Bearer ${token}` } } });
  return { status: response.status, ...await response.json() };
}

const filesOf = (node) => readdirSync(node.home, { recursive: true, withFileTypes: true }).filter((it) => it.isFile() && it.name !== "data.mdb");

/** Empty if the running node has removed the file since it was listed. */
function contentOf(file) {
  try {
    return readFileSync(path.join(file.parentPath ?? file.path, file.name));
  } catch (error) {
    if (error.code !== "ENOENT") throw error;
    return "";
  }
}

test("the public page says how to take part, without JavaScript", async () => {
  const page = await f.newPage({ javaScriptEnabled: false });
  await page.goto(first.url);
  await page.getByRole("link", { name: "Take part" }).click();
  await page.waitForURL("**/take-part");
  assert.match(await page.locator("main").innerText(), new RegExp(`operator holds the keys[^]*fedcat join ${first.url}[^]*fedcat publish`));
});

test("a provider applies, and two governors admit it from two nodes", async () => {
  await provider.goto(`${first.url}/take-part`);
  await provider.locator("#top select").waitFor();
  await f.axe(provider, "take-part");
  await provider.locator("main a[href$='/account/apply']").click();
  await provider.locator("a[href*='/v1/session/oidc']").click();
  await provider.locator("input[name=user]").fill("Anna");
  await provider.keyboard.press("Enter");
  await provider.getByRole("button", { name: "Wyślij wniosek" }).click();
  await provider.getByText("To pole jest wymagane.").first().waitFor();
  await f.axe(provider, "apply-form");
  await apply(provider, "Gmina Łąka", "laka.example");
  await f.axe(provider, "apply-waiting");
  assert.equal((await call(first, "/v1/hosting/applications", { body: "{}" })).code, "SIGN_IN");

  await (await pendingItem(alice, "Admit Gmina Łąka", "https://laka.example", "0 of 2")).locator(".button.main").click();
  await enter(alice, "not the passphrase");
  await alice.getByText("The passphrase is wrong.").waitFor();
  await f.axe(alice, "review-dialog");
  await enter(alice, f.passphrase);
  await provider.getByText("Podpisy: 1 z 2").first().waitFor();

  const item = await pendingItem(bruno, "Gmina Łąka aufnehmen", "Signiert von: Governor 1");
  await f.axe(bruno, "review-phone");
  const card = await item.innerText(), [feedKey] = await provider.locator(".spoken-key").allInnerTexts();
  assert.match(feedKey, /^(\w{4} ){15}\w{4}$/);
  for (const text of [...Object.values(contact), "Operator 1", String(new Date().getFullYear()), feedKey]) assert.ok(card.includes(text), text);
  await item.locator(".review-contact .badge.warn").waitFor();
  await sign(bruno, item, "vollständig");
  await provider.locator("[data-state=admitted]").waitFor();
  await f.axe(provider, "apply-admitted");
  await provider.locator(".account-bar", { hasText: "Anna" }).waitFor();
});

test("they sign a rule set", async () => {
  writeFileSync(path.join(f.scratch, "offers.ttl"), shapes);
  first.run("rules", "add", path.join(f.scratch, "offers.ttl"), "--kind", "dataset", "--out", path.join(first.home, "to-sign.fcr"));
  const item = await pendingItem(alice, "Change the federation's rules", "offers.ttl added", "Applies to: Data set");
  await f.axe(alice, "review-rules");
  await sign(alice, item, "other governors");
  await sign(bruno, await pendingItem(bruno, "offers.ttl hinzugefügt", "1 von 2"), "vollständig");
  await f.eventually(async () => (await call(first, "/v1/rules")).state === "in_force");
});

test("the provider uploads a sheet and corrects an offer, and a third node finds them", async () => {
  const rows = Array.from({ length: 20 }, (_, i) => `zbior-${i};Zbiór ${i};Pomiary jakości powietrza ze stacji ${i}`);
  await provider.locator("main a.main[href$='/account/offers']").click();
  await provider.locator("main a[href$='/account/offers/sheet']").first().click();
  await provider.locator("input[type=file]").setInputFiles({ name: "oferty.csv", mimeType: "text/csv", buffer: Buffer.from(["ID;Tytuł;Opis", ...rows].join("\r\n")) });
  await provider.getByText("Zbiór 19").waitFor();
  await f.axe(provider, "done-sheet");
  await provider.getByRole("button", { name: "Opublikuj", exact: true }).click();
  await provider.waitForURL("**/account/offers");

  await provider.goto(`${first.url}/account/offers/new/dataset`);
  const control = (name) => provider.locator(`[data-property="${DCT}${name}"] :is(input, textarea)`).first();
  const publish = () => provider.getByRole("button", { name: "Opublikuj", exact: true }).press("Enter"); /* it moves when findings arrive */
  await control("title").fill("Rozkład jazdy autobusów");
  await control("description").fill("Za krótki");
  await publish();
  await provider.locator(".summary .notice.bad li").waitFor();
  await f.axe(provider, "done-offer-fails");
  await control("description").fill("Godziny odjazdów wszystkich linii autobusowych w gminie");
  await publish();
  await provider.waitForURL("**/account/offers");
  await provider.getByRole("link", { name: "Rozkład jazdy autobusów" }).first().waitFor();
  await f.axe(provider, "done-offers");

  await f.eventually(async () => (await call(third, "/v1/search?q=conforms:yes")).total === 21);
  await provider.goto(`${third.url}/search?q=${encodeURIComponent("rozkład conforms:yes")}`);
  await provider.locator("main .results", { hasText: "Rozkład jazdy autobusów" }).waitFor();
  await f.axe(provider, "done-found");
});

test("without an identity provider, an applicant gets a token and learns why it was declined", async () => {
  const page = await f.newPage({ viewport: phone });
  const keys = () => readdirSync(path.join(third.home, "keys")).filter((it) => it.includes("double.example"));
  await page.goto(`${third.url}/account/apply`);
  await apply(page, "GMINA łąka", "https://double.example");
  await f.axe(page, "apply-token");
  const token = await page.locator(".new-token").innerText(), form = { name: "Another", country: "PL", url: "https://another.example" };
  const send = async (changes) => (await call(third, "/v1/account/application", { token, body: JSON.stringify({ ...form, ...changes }) })).code;
  assert.deepEqual([await send({}), await send({ name: "a\nb" }), await send({ country: "pl" }), await send({ url: "javascript:1" })], ["WAITING", "NAME", "COUNTRY", "URL"]);
  assert.deepEqual((await call(third, "/v1/session", { token })).participants, []);
  assert.ok(keys().length > 0);

  await (await pendingItem(alice, "Possible duplicate of Gmina Łąka. Identical: Name.")).getByRole("button", { name: "Decline" }).click();
  await alice.locator("dialog input[name=reason]").fill("Already <b>a member</b>");
  await enter(alice, f.passphrase);
  await alice.locator(".review-outcome", { hasText: "Admit GMINA łąka: Declined" }).waitFor();
  await page.locator("[data-state=declined]").waitFor();
  await page.getByText("Declined by Governor 1: Already <b>a member</b>").waitFor();
  await f.axe(page, "apply-declined");
  assert.deepEqual(keys(), []);
  await f.eventually(async () => (await call(second, "/v1/account/review", { token: governorToken })).review.items.length === 0);
  await f.eventually(() => f.nodes.every((node) => filesOf(node).every((it) => !contentOf(it).includes("Zofia"))), "the contacts are deleted");
});

test("signing needs the hash that was shown, a sealed key and a confidential connection", async () => {
  second.run("key", "new", "governor", "bare");
  const attempt = async (key, headers) => (await call(second, `/v1/account/review/${"0".repeat(64)}/sign?key=${key}`, { token: governorToken, body: f.passphrase, headers })).code;
  assert.deepEqual([await attempt("2"), await attempt("bare"), await attempt("../node"), await attempt("2", { "X-Forwarded-For": "192.0.2.7" })], ["CHANGED", "UNSEALED", "KEY", "INSECURE"]);
  for (const node of [first, second]) {
    for (const file of filesOf(node)) assert.ok(!contentOf(file).includes(f.passphrase), file.name);
    assert.ok(!node.log().includes(f.passphrase));
  }
});

test("the card of a rule set says how many entries would fail", async () => {
  writeFileSync(path.join(f.scratch, "offers.ttl"), shapes.replace("minLength 20", "minLength 38"));
  first.run("rules", "add", path.join(f.scratch, "offers.ttl"), "--out", path.join(first.home, "to-sign.fcr"));
  const tried = JSON.parse(first.run("rules", "try", path.join(f.scratch, "offers.ttl"), "--json"));
  assert.deepEqual([tried.violates, tried.entries], [10, 21]);
  const item = await pendingItem(alice, "offers.ttl replaced");
  await item.getByText("Entries that would fail these rules: 10 of 21").waitFor();
  for (const name of ["Participants", "Most frequent causes"]) await item.locator(".review-trial summary", { hasText: name }).click();
  await item.getByText(`10 × ${tried.causes[0].text}`).waitFor();
  await item.getByText("Gmina Łąka: 10 / 21").waitFor();
  await f.axe(alice, "review-trial");
  first.run("applications", "drop", JSON.parse(first.run("review", "--json")).items[0].id);
});

test("the card of a list of issuers shows what changes", async () => {
  const key = "did:key:z6MktwupdmLXVVqTzCw4i46r4uGyosGXRnR3XjN4Zq7oMMsw", out = ["--out", path.join(first.home, "to-sign.fcr")];
  first.run("rules", "issuer", "add", key, "--name", "<b>House</b>", "--scheme", "gaia-x-l1", ...out);
  await sign(alice, await pendingItem(alice, "<b>House</b> added", "gaia-x-l1", "kPrK_qmxVWaYVA9wwBF6Iuo3vVzz7TxHCTwXBygrS4k"), "other governors");
  await sign(bruno, await pendingItem(bruno, "<b>House</b> hinzugefügt"), "vollständig");
  await f.eventually(() => JSON.parse(first.run("rules", "issuer", "list", "--json")).state === "ready");
  const draft = path.join(f.scratch, "issuers.fcr");
  first.run("rules", "issuer", "add", key, "--name", "House", "--scheme", "gaia-x-l2", "--out", draft);
  first.run("rules", "issuer", "add", "Gmina Łąka", "--name", "Agency", "--scheme", "hds", "--amend", draft, ...out);
  await pendingItem(alice, "gaia-x-l2 added", "gaia-x-l1 removed", "Agency added", 'certified name is "Gmina Łąka"');
  await f.axe(alice, "review-issuers");
  first.run("applications", "drop", JSON.parse(first.run("review", "--json")).items[0].id);
});

test("a proposal that another has overtaken is offered on top of it, for new signatures", async () => {
  const issuers = () => JSON.parse(first.run("rules", "issuer", "list", "--json")).issuers.map((it) => it.name);
  const keys = [first, second].flatMap((it) => ["--key", it.governorKey]);
  first.run("rules", "issuer", "add", "Operator 2", "--name", "Slow Office", "--scheme", "hds", "--out", path.join(first.home, "to-sign.fcr"));
  await sign(alice, await pendingItem(alice, "Slow Office added"), "other governors");
  await pendingItem(bruno, "Slow Office hinzugefügt");
  first.run("rules", "issuer", "add", "Operator 3", "--name", "Quick Office", "--scheme", "hds", ...keys,
    "--passphrase-file", f.passphraseFile, "--out", path.join(f.scratch, "quick.fcr"), "--submit");

  const item = await pendingItem(alice, "Slow Office added", "Another proposal came into force first", "0 of 2");
  assert.doesNotMatch(await item.innerText(), /removed/);
  await f.axe(alice, "review-overtaken");
  await sign(alice, item, "other governors");
  await f.eventually(() => second.run("rules", "issuer", "list").includes("Quick Office"));
  await bruno.reload(); /* it still shows the old proposal, with the same signature */
  await sign(bruno, await pendingItem(bruno, "Slow Office hinzugefügt", "Signiert von: Governor 1"), "vollständig");
  await f.eventually(() => ["Quick Office", "Slow Office"].every((name) => issuers().includes(name)));
});

/** Proposes a decision from a public page, as the first governor. */
async function propose(address, link, reason, look = () => {}) {
  await alice.goto(first.url + address);
  await alice.getByRole("link", { name: link }).click();
  await alice.locator("input[name=reason]").fill(reason);
  await look();
  await alice.locator("input[name=passphrase]").fill(f.passphrase);
  await alice.keyboard.press("Enter");
  await alice.locator(".review-outcome", { hasText: "other governors can now add" }).waitFor();
}

test("a governor proposes a takedown on an entry's page, and later lifts it", async () => {
  const [hit] = (await call(first, `/v1/search?q=${encodeURIComponent('"Zbiór 7"')}`)).hits, address = `/entry/${hit.participant}/${hit.key_hash}`;
  const meta = () => call(third, `/v1/participants/${hit.participant}/entries/${hit.key_hash}/meta`);
  await provider.goto(first.url + address);
  await provider.locator("article").waitFor();
  assert.equal(await provider.locator("#governing").count(), 0);
  await propose(address, "Take down this entry", "--court <order>", async () => {
    await alice.getByText("Every node deletes this entry's document").waitFor();
    await alice.locator("input[name=passphrase]").fill("not the passphrase");
    await alice.keyboard.press("Enter");
    await alice.getByText("The passphrase is wrong.").waitFor();
    await f.axe(alice, "propose-takedown");
  });
  await alice.goto(first.url + address);
  await alice.locator(".governing").waitFor();
  await f.axe(alice, "entry-for-governor");
  await alice.getByRole("link", { name: "Take down this entry" }).click();
  await alice.getByText("This has already been proposed").waitFor();
  assert.equal((await meta()).content, "present");
  await sign(bruno, await pendingItem(bruno, "Zbiór 7", hit.key, "--court <order>", "1 von 2"), "vollständig");
  await f.eventually(async () => (await meta()).withheld?.reason === "--court <order>");
  await f.eventually(() => first.run("blocks").includes(hit.key));

  await propose(address, "Lift the block", "overturned");
  await sign(bruno, await pendingItem(bruno, "overturned"), "vollständig");
  await f.eventually(() => !third.run("blocks").includes(hit.key));
  assert.match(first.run("audit"), new RegExp(`200 {2}POST .*/entries/${hit.key_hash.slice(0, 12)}/takedown`));
});

test("revocations, blocks and charters are shown in words, and a charter is completed", async () => {
  const file = path.join(f.scratch, "draft.fcr"), draft = (...args) => {
    first.run(...args, "--out", file);
    return readFileSync(file);
  };
  const [{ key }] = (await call(first, `/v1/search?q=${encodeURIComponent("rozkład")}`)).hits;
  writeFileSync(file, Buffer.concat([draft("revoke", "Operator 3", "--remove", "--reason", "left"),
    draft("takedown", "Gmina Łąka", key, "--reason", "court order"), draft("charter", "rotate", "--admit", "1")]));
  renameSync(file, path.join(first.home, "to-sign.fcr")); /* the node reads it at any time */
  await pendingItem(alice, "Remove all entries of Operator 3", "left");
  await pendingItem(alice, "Take down and block an entry of Gmina Łąka", key, "Godziny odjazdów", "court order");
  await f.axe(alice, "review-kinds");
  await sign(alice, await pendingItem(alice, "Adopt a new charter", "admit a participant: 1 of 2"), "other governors");
  await sign(bruno, await pendingItem(bruno, "Neue Charta beschließen"), "vollständig");
  await f.eventually(async () => (await call(third, "/v1/status")).charter_version === 2);
});

test("a governor records a participant's identities, freezes it at an earlier version, and then removes it", async () => {
  const [{ participant }] = (await call(first, `/v1/search?q=${encodeURIComponent("rozkład")}`)).hits, address = `/participants/${participant}`;
  const seen = () => call(third, `/v1${address}`), { heads } = await call(first, `/v1${address}/history`);
  async function decide(link, look) { /* the new charter needs one signature */
    await alice.goto(first.url + address);
    await alice.getByRole("link", { name: link }).click();
    await alice.locator("input[name=reason]").fill("key stolen");
    await look();
    await f.axe(alice, "propose-revocation");
    await alice.locator("input[name=passphrase]").fill(f.passphrase);
    await alice.keyboard.press("Enter");
    await alice.locator(".review-outcome", { hasText: "The decision is complete" }).waitFor();
  }
  await f.eventually(async () => (await call(first, "/v1/status")).charter_version === 2);
  await decide("Record identities", async () => {
    await alice.getByLabel("Company numbers").fill("VAT PL 123; lei:abc");
    await alice.getByLabel("Domains").fill("www.town.example");
  });
  assert.deepEqual(await f.eventually(async () => (await seen()).identities), { numbers: ["vat:PL123", "lei:ABC"], domains: ["town.example"], dids: [] });
  await decide("Record identities", async () => {
    assert.equal(await alice.getByLabel("Domains").inputValue(), "town.example");
    for (const name of ["Company numbers", "Domains"]) await alice.getByLabel(name).fill("");
  });
  await f.eventually(async () => !(await seen()).identities);
  await decide("Freeze this participant", () => alice.locator("select[name=last_valid]").selectOption(heads[1].version));
  await f.eventually(async () => (await seen()).state.includes("frozen"));
  await f.eventually(async () => (await call(third, `/v1/search?q=${encodeURIComponent("rozkład")}`)).total === 0); /* published last */
  assert.ok((await seen()).entries >= 20);
  await decide("Remove this participant", () => alice.getByText("Every node deletes all of the participant's entries").waitFor());
  await f.eventually(async () => (await seen()).entries === 0);
});
