/* A restricted offer in a signed-in reader's browser, and for a connector with a reader's JWT. */
import assert from "node:assert/strict";
import { generateKeyPairSync, sign } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { after, test } from "node:test";
import { fixture, phone } from "./account_fixture.mjs";
import { startIdentityProvider } from "./identity_provider.mjs";

const f = await fixture(), [node] = f.nodes, key = generateKeyPairSync("ed25519").privateKey;
const provider = await startIdentityProvider({
  secret: "secret", users: {}, redirects: [`${node.url}/v1/session/oidc/callback`],
  keys: () => [key, generateKeyPairSync("rsa", { modulusLength: 2048 }).privateKey].map((it, i) => ({ kid: `k${i}`, ...it.export({ format: "jwk" }) })),
});
after(async () => {
  provider.stop();
  await f.close();
});

function publish(name, ...options) {
  const id = `https://offers.example/${name}`, file = path.join(f.scratch, `${name}.json`);
  writeFileSync(file, JSON.stringify({
    "@context": ["https://www.w3.org/ns/credentials/v2", "https://w3id.org/gaia-x/2511#"], id, type: ["VerifiableCredential"], issuer: "did:web:offers.example",
    credentialSubject: {
      id: `${id}#s`, type: "gx:ServiceOffering", "gx:name": `${name} cluster`, "gx:description": "Compute in a nearby region.", "gx:endpoint": { "gx:endpointURL": `${id}/api` },
      "odrl:hasPolicy": { "@type": "odrl:Offer", "odrl:permission": [{ "odrl:action": { "@id": "odrl:use" } }] },
    },
  }));
  node.run("publish", ...options, file);
}
publish("Open");
publish("Zebrafish", "--for", "members");
const token = node.token("anna", "--role", "reader", "--participant", node.name);
await f.eventually(async () => (await (await fetch(`${node.url}/v1/search?q=cluster`, { headers: { Authorization: `Bearer ${token}` } })).json()).total === 2);

test("a reader finds, reads and checks a restricted offer until the token is revoked", async () => {
  const page = await f.signIn(node, token), user = page.locator("#top .user", { hasText: "anna" });
  await user.waitFor();
  await page.goto(`${node.url}/search?q=cluster`);
  const hit = page.locator(".hit:has(.badge.restricted .icon)", { hasText: "Zebrafish" });
  await hit.locator(".compare").click();
  assert.equal(await page.locator(".hit").count(), 2);
  assert.equal(await page.locator(".hit .badge.restricted").count(), 1);
  await user.waitFor();
  await f.axe(page, "restricted-search");

  await hit.locator("h2 a").click();
  const proof = page.locator("[aria-labelledby=proof]");
  await proof.locator("summary").first().click();
  await proof.getByText("The proof covers the encrypted entry").waitFor();
  await proof.getByRole("button", { name: "Check in this browser" }).click();
  await proof.locator(".notice.good").waitFor();
  await f.axe(page, "restricted-entry");
  await page.setViewportSize(phone);
  await f.axe(page, "restricted-entry-phone");
  const address = page.url(), kept = await page.evaluate(() => JSON.stringify([localStorage, sessionStorage, document.head.innerHTML]));
  assert.doesNotMatch(kept, new RegExp(`zebrafish|${address.slice(-64)}`, "i"));

  const meta = await page.evaluate(async (at) => (await fetch(at)).json(), `/v1/participants/${node.participant}/entries/${address.slice(-64)}/meta`);
  await page.goto(`${node.url}/entry/${node.participant}/${meta.encrypted.key_hash}`);
  await page.waitForURL(address);

  /* A link from another site arrives without the cookie. */
  const comparison = `${node.url}/compare?e=${node.participant}.${address.slice(-64)}`;
  for (const at of [address, comparison, `${node.url}/search?q=cluster`]) {
    await page.route("http://elsewhere.example/", (route) => route.fulfill({ contentType: "text/html", body: `<a href="${at}">Offer</a>` }));
    await page.goto("http://elsewhere.example/");
    await page.getByRole("link").click();
    await page.locator("main :is(h1, h2, th)", { hasText: "Zebrafish" }).waitFor();
    assert.match((await page.reload()).headers()["cache-control"], /no-store/);
  }
  for (const name of ["All matches (CSV)", "For programs (JSON)"]) {
    const [file] = await Promise.all([page.waitForEvent("download"), page.getByRole("link", { name }).click()]);
    assert.match(readFileSync(await file.path(), "utf8"), /Zebrafish/);
  }
  for (const at of [comparison, comparison.replace("?", ".csv?"), `${node.url}/search/all.csv?q=cluster`])
    assert.doesNotMatch(await (await fetch(at)).text(), /Zebrafish/);

  const plain = await f.newPage({ javaScriptEnabled: false, storageState: await page.context().storageState() });
  await plain.goto(address);
  assert.match(await plain.locator("body").innerText(), /anna[^]*Restricted[^]*Zebrafish cluster/);

  node.run("token", "revoke", "anna");
  await page.locator("#top nav a[href$='/']").click();
  await user.waitFor({ state: "detached" });
  await page.goto(address);
  await page.getByRole("heading", { name: "There is nothing here" }).waitFor();
  assert.doesNotMatch(await page.content(), /zebrafish/i);
});

test("a provider downloads its restricted offers, if it may read them", async () => {
  const link = async (...rights) => {
    const page = await f.signIn(node, node.token("--participant", node.name, ...rights));
    await page.goto(`${node.url}/account/offers`);
    await page.locator("tbody tr", { hasText: "Open cluster" }).waitFor();
    return page.getByRole("link", { name: "Download restricted offers" });
  };
  assert.equal(await (await link()).count(), 0);
  const shown = await link("--read"), page = shown.page();
  const [download] = await Promise.all([page.waitForEvent("download"), shown.click()]);
  assert.equal(download.suggestedFilename(), "restricted-offers.ndjson");
  assert.equal(readFileSync(await download.path(), "utf8"), node.run("export", "--restricted"));
  await f.axe(page, "restricted-download");
  await page.setViewportSize(phone);
  await f.axe(page, "restricted-download-phone");
});

test("a provider sees how many sizes its download omits, and a size names its missing service", async () => {
  const sheet = path.join(f.scratch, "size.json");
  const publishSize = (name, service, ...options) => {
    const isVariantOf = { "@id": `https://offers.example/${service}` };
    writeFileSync(sheet, JSON.stringify({ "@context": "https://schema.org/", "@id": `https://offers.example/${name}`, "@type": "Service", name, isVariantOf }));
    node.run("publish", ...options, sheet);
  };
  publishSize("Minnow", "Open", "--for", "members");
  publishSize("Orphan", "Absent");
  const page = await f.signIn(node, node.token("--participant", node.name, "--read"));
  await page.goto(`${node.url}/account/offers/sheet`);
  await page.getByText("Restricted sizes that the download omits: 1").waitFor();
  await f.axe(page, "sheet-omissions");

  await f.eventually(async () => (await (await fetch(`${node.url}/v1/search?q=Orphan`)).json()).hits[0]?.warnings.length > 0);
  await page.goto(`${node.url}/search?q=Orphan`);
  await page.locator(".hit .badge.warn", { hasText: "Its service is not in the catalogue" }).waitFor();
});

test("a connector's first request with a reader's JWT waits for the provider's keys", async () => {
  node.settings.http.sign_in.oidc = { issuer: provider.issuer, client_id: "fedcat", roles: [{ claim: "groups", value: "buyers", role: "reader", participant: node.participant }] };
  await node.reload();
  async function status(claims) {
    const parts = [{ alg: "EdDSA", kid: "k0", typ: "at+jwt" }, { iss: provider.issuer, aud: "fedcat", sub: "robot", exp: Date.now() / 1000 + 600, groups: ["buyers"], ...claims }];
    const text = parts.map((it) => Buffer.from(JSON.stringify(it)).toString("base64url")).join(".");
    const headers = { Authorization: `Bearer ${text}.${sign(null, Buffer.from(text), key).toString("base64url")}` };
    const ask = async (name) => (await fetch(`${node.url}/dsp/2025-1/catalog/datasets/https://offers.example/${name}`, { headers })).status;
    return [await ask("Zebrafish"), await ask("Open")];
  }
  assert.deepEqual(await status({}), [200, 200]);
  for (const claims of [{ groups: [] }, { iss: "did:web:connector.example" }, { exp: 1 }]) assert.deepEqual(await status(claims), [404, 200], JSON.stringify(claims));
});

test("a takedown of a restricted offer names only its encrypted entry", async () => {
  publish("Quokka", "--for", "members");
  const governor = node.token("governor", "--role", "governor"), headers = { Authorization: `Bearer ${governor}` };
  node.run("grant", "add", "governor", "--participant", node.name, "--role", "reader");
  const hit = await f.eventually(async () => (await (await fetch(`${node.url}/v1/search?q=quokka`, { headers })).json()).hits[0]);
  const byRealKey = await fetch(`${node.url}/v1/account/review/participants/${node.participant}/entries/${hit.key_hash}/takedown?key=1`, { method: "POST", headers, body: `${f.passphrase}\nwhy` });
  assert.equal(byRealKey.status, 404);
  const page = await f.signIn(node, governor);
  await page.goto(`${node.url}/entry/${node.participant}/${hit.key_hash}`);
  await page.getByRole("link", { name: "Take down this entry" }).click();
  await page.getByText("Do not quote it in the reason.").waitFor();
  await page.locator("input[name=reason]").fill("unlawful");
  await page.locator("input[name=passphrase]").fill(f.passphrase);
  await page.keyboard.press("Enter");
  await page.locator(".review-outcome", { hasText: "The decision is complete" }).waitFor();
  await f.eventually(async () => (await (await fetch(`${node.url}/v1/search?q=quokka`, { headers })).json()).total === 0);
  assert.match(node.run("blocks"), /urn:fedcat:restricted:/);
  assert.doesNotMatch(node.run("blocks", "--json") + node.run("audit", "--json") + node.log(), new RegExp(`quokka|${hit.key_hash}`, "i"));
});
