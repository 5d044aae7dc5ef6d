/* A buyer tells attested, claimed and ended certificates apart, and follows one to its source. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { api, base, browser, fc, loaded, loire, ok, reader, scratch, sound, until } from "./reader.mjs";

const SEARCH = "/search?q=name:vault";
const cardOf = (page, name) => page.locator(".hit", { has: page.locator("h2", { hasText: `Vault ${name}` }) });
const marksOf = async (page, name) => (await cardOf(page, name).locator(".standing").allInnerTexts()).sort();
const hitOf = async (name) => (await api(`/v1/search?q=key:https://hub-fr.example/${name}`)).hits[0];

async function says(locator, ...texts) {
  const shown = await locator.innerText();
  for (const text of texts) ok(shown.includes(text), `"${text}" is not in: ${shown}`);
}

async function publish() {
  const folder = path.join(scratch, "attested"), file = (name) => path.join(folder, name);
  const signed = ["--key", path.join(scratch, "fr.key"), "--key", path.join(scratch, "de.key"), "--submit", "--quiet"];
  mkdirSync(folder);
  execFileSync("python3", ["-B", "tests/page/attested_offers.py", folder]);
  fc("fr", "publish", "--quiet", file("offers.ndjson"));
  fc("de", "publish", "--quiet", file("labels.ndjson"));
  fc("de", "register", "import", file("register.csv"));
  fc("fr", "rules", "issuer", "add", "did:web:house.example", "--name", "Clearing House", "--scheme", "gaia-x", "--keys", file("key.jwk"), ...signed, "--out", file("house.fcr"));
  fc("fr", "rules", "issuer", "add", "Knoten Rhein GmbH", "--scheme", "secnumcloud", "--scheme", "iso-27001", ...signed, "--out", file("register.fcr"));
  await until(async () => {
    const { total, pending_offers: pending } = await api("/v1/search?q=attested:gaia-x+attested:secnumcloud+provider-attested:iso-27001");
    return total === 1 && pending === 0;
  }, "nothing becomes attested");
}

async function notes() {
  const { page, open, close } = await reader();
  await open("/search?attested=gaia-x");
  await page.getByText("has named no trusted issuers").waitFor();
  await open("/search?kind=service");
  await page.locator(".hit").first().waitFor();
  ok(await page.locator("[name$=attested], main .notice").count() === 0, "a filter without values is shown");
  await close();
}

async function cards(page) {
  const PROVIDER = "Attested for the provider: ISO/IEC 27001";
  await cardOf(page, "labelled").waitFor();
  assert.deepEqual(await marksOf(page, "labelled"), [PROVIDER, "Attested: Gaia-X Label Level 2", "Attested: SecNumCloud – <b>Coffre</b>", "Stated by the provider: ISO 9001"]);
  assert.deepEqual(await marksOf(page, "revoked"), [PROVIDER, "Ended: Gaia-X Label Level 2"]);
  assert.deepEqual(await marksOf(page, "boastful"), [PROVIDER, "Stated by the provider: Gaia-X Label Level 3"]);
  await says(cardOf(page, "revoked"), "Revoked by its issuer", "Hub-Fr Cloud");
  const card = cardOf(page, "labelled");
  ok(!(await card.innerText()).includes("Knoten Rhein GmbH ·"), "the source is open before the click");
  await card.locator("summary", { hasText: "SecNumCloud" }).click();
  await says(card, "Issuer: Knoten Rhein GmbH", "until 31 January 2099");
}

async function searching(size) {
  const { page, open, close } = await reader({ size });
  await open(SEARCH);
  await cards(page);
  await sound(page, `attested-cards-${size}`);
  await cardOf(page, "labelled").getByRole("link", { name: "View the register entry" }).click();
  await page.waitForURL(/\/entry\//);
  await loaded(page);
  await says(page.locator("main"), "SecNumCloud", "Knoten Rhein GmbH");
  await sound(page, `register-row-${size}`);

  await open(SEARCH);
  await cardOf(page, "revoked").waitFor();
  if (size === "phone") await page.locator(".narrow > summary").click();
  await page.locator("[data-facet=certificates]").getByRole("checkbox", { name: /Level 2/ }).first().check();
  await page.locator(".count", { hasText: "1 entry found" }).waitFor();
  await says(page.locator("section > .chips"), "Attested certifications: Gaia-X Label Level 2");
  assert.equal(await page.locator(".facet > summary", { hasText: /Attested|Certifications/i }).count(), 1);
  await page.locator(".level > summary", { hasText: "Claimed or attested certifications" }).click();
  await page.locator("input[name=certified][value=gaia-x-l2]").check();
  await page.waitForURL((url) => url.searchParams.get("certified") === "gaia-x-l2");
  await loaded(page);
  await sound(page, `certificates-${size}`);
  await close();
}

/* `shown` is called on each page. */
async function entries(page, shown) {
  const visit = async (address, name) => {
    await page.goto(base + address);
    await shown(name);
  };
  await visit((await hitOf("boastful")).page, "forged-label");
  await says(page.locator("[data-standing=invalid]"), "Not attested", "The signature cannot be verified");
  await says(page.locator("main"), "Unresolved links", "https://hub-fr.example/elsewhere");
  assert.equal(await page.locator("dd [data-standing=attested]").count(), 0);

  await visit(`/participants/${loire.participant}`, "holder");
  await says(page.locator("[data-standing=provider]"), "ISO/IEC 27001", "until 30 June 2099", "Head office");

  await visit((await hitOf("labelled")).page, "attested-offer");
  await says(page.locator("main"), "Issuer: Clearing House", "status list of", "scope: Storage in Paris", "About the provider, not this offer", "Assembled from");
  const address = await page.locator("dd a", { hasText: "hub-fr.example/centre" }).getAttribute("href");
  const provider = await page.locator("dd a", { hasText: "Hub-Fr Cloud" }).getAttribute("href");
  await page.locator("dd").getByRole("link", { name: "View the label" }).click();
  await page.waitForURL(base + (await api("/v1/search?q=key:https://house.example/good")).hits[0].page);
  await shown("label");
  await says(page.locator("main"), "Whether this label counts");
  assert.equal(await page.locator(".standing").count(), 0);
  await visit(address, "linked-entry");
  await says(page.locator("h1"), "Hall 1");
  await visit(provider, "assembled-provider");
  await says(page.locator("main"), "Hub-Fr Cloud", "Vault labelled");
}

async function reading(size) {
  const { page, close } = await reader({ size, colorScheme: size === "phone" ? "dark" : "light" });
  await entries(page, async (name) => {
    await loaded(page);
    await sound(page, `${name}-${size}`);
  });
  await close();
}

async function comparing(size) {
  const { page, open, close } = await reader({ size });
  const hits = await Promise.all(["labelled", "revoked", "boastful"].map(hitOf));
  await open(`/compare?${hits.map((it) => `e=${it.participant}.${it.key_hash}`).join("&")}`);
  const cells = page.locator("tr", { has: page.locator("th:text-is('Certifications')") }).locator("td");
  assert.deepEqual(await Promise.all([0, 1, 2].map((i) => cells.nth(i).locator(".standing").allInnerTexts())), [["Attested", "Attested", "Claimed"], ["Ended"], ["Claimed"]]);
  await sound(page, `attested-comparison-${size}`);
  const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("link", { name: "This table" }).click()]);
  const table = readFileSync(await download.path(), "utf8");
  for (const text of ["\ufeffName", "'=Vault boastful", "Attested: Gaia-X Label Level 2 (Issuer: Clearing House", `; ${base}/entry/`, "\nClaimed: ISO 9001",
    '"Ended: Gaia-X Label Level 2 (Revoked by its issuer.', '"Claimed: Gaia-X Label Level 3', '"Attested for the provider: ISO/IEC 27001'])
    ok(table.includes(text), `the download lacks ${text}: ${table}`);
  await close();
}

async function withoutScript() {
  /* Without scripts, Playwright cannot wait for an animation to end before it clicks. */
  const context = await browser.newContext({ javaScriptEnabled: false, locale: "en-GB", reducedMotion: "reduce" }), page = await context.newPage();
  await page.goto(base + SEARCH);
  await cards(page);
  await page.locator("input[name=attested][value=secnumcloud]").check();
  await page.locator(".level > summary", { hasText: "Attested for the provider" }).click();
  await page.locator("input[name=provider-attested][value=iso-27001]").check();
  await page.locator("#filters > button").click();
  await page.waitForURL(/attested=secnumcloud/);
  assert.deepEqual(await page.locator(".hit h2").allInnerTexts(), ["Vault labelled"]);
  await entries(page, () => page.locator("h1").waitFor());
  await context.close();
}

export async function attestations() {
  await notes();
  await publish();
  const { attestations: [row] } = await api(`/v1/participants/${loire.participant}`);
  assert.deepEqual([row.kind, row.scheme, row.state, row.valid_until], ["provider", "iso-27001", "current", "2099-07-01T00:00:00Z"]);
  for (const size of ["wide", "phone"]) {
    await searching(size);
    await reading(size);
    await comparing(size);
  }
  await withoutScript();
}
