/* "My offers": labels that need renewal, and warnings before a change ends one. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import path from "node:path";
import { test } from "node:test";
import { eventually, fixture, phone } from "./account_fixture.mjs";

const f = await fixture(), [node] = f.nodes, token = node.token("--participant", node.name);
const file = (name) => path.join(f.scratch, name);
const offers = () => JSON.parse(node.run("labels", "--json")).offers;
const stateOf = (name) => offers().find((it) => it.key === `https://node1.example/${name}`)?.attestations[0].state;

async function publishLabelledOffers() {
  execFileSync("python3", ["-B", "-c", `
import json
from labels import Provider, Signer, lines, moment
shop, house = Provider("node1"), Signer("did:web:house.example")
days = {"a": 10, "b": 20, "c": 80}
labels = [house.label("https://house.example/" + name, [shop.offer(name)] + shop.linked(), validUntil=moment(days[name])) for name in days]
json.dump(house.jwk, open("house.jwk", "w"))
json.dump(shop.place("site", "US"), open("moved.json", "w"))
open("all.ndjson", "w").write(lines([*map(shop.offer, days), *shop.linked(), *labels]))
`], { cwd: f.scratch, env: { ...process.env, PYTHONPATH: path.resolve("tests/e2e") } });
  node.run("rules", "issuer", "add", "did:web:house.example", "--name", "House", "--scheme", "gaia-x", "--keys", file("house.jwk"),
    "--key", node.governorKey, "--passphrase-file", f.passphraseFile, "--submit", "--out", file("rules.fcr"));
  node.run("publish", file("all.ndjson"));
  await eventually(() => ["a", "b", "c"].every((it) => stateOf(it) === "current"));
}

const openList = (page) => page.goto(`${node.url}/account/offers`);
const renewals = (page) => page.locator(".notice", { hasText: "Ask the issuers to renew" });

async function showRenewals(page) {
  await openList(page);
  assert.match(await renewals(page).innerText(), /Level 2 \(House\): Ends on .*node1\.example\/a · Offers affected: 2/s);
  await f.axe(page, "labels-list");
  const small = await f.signIn(node, token, { locale: "de-DE", viewport: phone });
  await openList(small);
  await small.getByText("Betroffene Angebote: 2").waitFor();
  await f.axe(small, "labels-phone");
}

async function warnBeforeDeleting(page) {
  await openList(page);
  await page.getByRole("button", { name: "Delete: Storage c" }).click();
  assert.match(await page.locator("dialog").innerText(), /ends the following labels.*Level 2 \(House\): https:\/\/node1\.example\/c/s);
  await f.axe(page, "labels-delete");
  await page.keyboard.press("Escape");
}

async function warnBeforeReplacing(page) {
  await page.goto(`${node.url}/account/offers/credential`);
  await page.locator("input[type=file]").setInputFiles(file("moved.json"));
  await page.locator(".notice", { hasText: "Offers affected: 3" }).waitFor();
}

async function warnBeforeSaving(page) {
  await openList(page);
  await page.getByRole("link", { name: "Edit: Storage c" }).click();
  await page.locator(".editor .state:not(:empty)").waitFor();
  await page.locator(".preview .stack > *").first().waitFor();
  assert.equal(await page.locator(".losses").textContent(), "");
  await page.locator(".editor [data-property$='name'] .control").first().fill("Another title");
  await page.locator(".losses", { hasText: "ends the following labels" }).waitFor();
  await f.axe(page, "labels-editor");
  const submit = async () => {
    await page.locator(".editor button[type=submit]").click();
    await page.locator("dialog", { hasText: /Something would be lost.*Level 2 \(House\)/s }).waitFor();
  };
  await submit();
  await page.keyboard.press("Escape");
  await page.locator("dialog").waitFor({ state: "detached" });
  assert.equal(stateOf("c"), "current");
  await submit();
  await page.locator("dialog .main").click();
  await page.locator(".notice.good", { hasText: "Published." }).waitFor();
  await eventually(() => stateOf("c") === "ended");
  await openList(page);
  assert.match(await renewals(page).innerText(), /Ended by an edit\.\s+https:\/\/node1\.example\/c/);
}

await test("Labels in My offers", async (t) => {
  try {
    await publishLabelledOffers();
    const page = await f.signIn(node, token);
    await t.test("the list shows which labels end soon", () => showRenewals(page));
    await t.test("deleting an offer warns of its label", () => warnBeforeDeleting(page));
    await t.test("a file that replaces a linked entry warns of all labels", () => warnBeforeReplacing(page));
    await t.test("the form warns before it saves an edit", () => warnBeforeSaving(page));
  } finally {
    await f.close();
  }
});
