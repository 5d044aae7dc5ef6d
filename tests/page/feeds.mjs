/* Feeds that governors froze or that were signed twice. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { placeOf } from "./entries.mjs";
import { api, fc, ok, participants, reader, scratch, sound, until } from "./reader.mjs";

/* -- what governors and two signatures for one version make of a feed ------------------------------ */

function offer(hub, name) {
  const file = path.join(scratch, `${name}.json`), id = `https://hub-${hub}.example/${name}`;
  writeFileSync(file, JSON.stringify({ "@context": ["https://www.w3.org/ns/credentials/v2"], id, type: ["VerifiableCredential"], issuer: `did:web:hub-${hub}.example`,
    credentialSubject: { id: `${id}#it`, type: "gx:ServiceOffering", "gx:name": `Offer ${name}` } }));
  fc(hub, "publish", file);
  return id;
}

const held = (key) => async () => (await api(`/v1/entries?list=1&key=${encodeURIComponent(key)}`)).entries.length === 1;
const stateOf = (id) => async () => (await api(`/v1/participants/${id}`)).state;

export async function frozen() {
  const { page, open, close } = await reader(), { participant: id, name } = participants.find((it) => it.name === "Knooppunt Maas BV");
  const { version } = await api(`/v1/participants/${id}`);
  const late = offer("nl", "put-later"), early = (await api(`/v1/participants/${id}/entries?limit=1`)).entries[0];
  await until(held(late), "the entry did not come");
  fc("fr", "revoke", id, "--freeze", "--last-valid", version, "--reason", "A lost key", "--key", path.join(scratch, "fr.key"), "--key", path.join(scratch, "de.key"), "--out", path.join(scratch, "freeze"), "--submit");
  await until(async () => (await stateOf(id)()).includes("frozen"), "the feed was not frozen");
  await open(`/participants/${id}`);
  await page.locator("header .badge", { hasText: "Frozen" }).waitFor();
  await page.locator(".notice.bad", { hasText: `governors froze the feed of ${name}` }).waitFor();
  ok(await page.locator("ul.lines li", { hasText: "Hidden" }).locator(`a[href^="/entry/"]`).allInnerTexts().then((it) => it.join() === late), "the list does not say which are hidden");
  await sound(page, "frozen");
  await open(await placeOf(late));
  await page.getByText("froze this feed before this entry was published").first().waitFor();
  await page.locator("header .badge", { hasText: "Hidden" }).waitFor();
  ok(!(await page.locator("pre.code[tabindex]").count()) && !(await page.getByText("Offer put-later").count()), "a hidden document is shown");
  await sound(page, "hidden");
  await open(`/entry/${id}/${early.key_hash}`);
  await page.locator("#original").click();
  await page.locator("pre.code[tabindex]").waitFor();
  ok(!(await page.getByText("froze this feed before").count()), "an entry from before the freeze is hidden");
  await open("/search?q=%22put-later%22");
  await page.getByRole("heading", { name: "Nothing matches" }).waitFor();
  await close();
}

export async function contested() {
  const { page, open, close } = await reader(), { participant: id, name } = participants.find((it) => it.name === "Knoten Rhein GmbH");
  const key = offer("de", "before-fork");
  await until(held(key), "the entry did not come");
  assert.throws(() => fc("fr", "submit", path.join(scratch, "forked.delta")), /the feed is contested now/);
  await until(async () => (await stateOf(id)()).includes("contested"), "the feed is not contested");
  await open(`/participants/${id}`);
  await page.locator("header .badge", { hasText: "Contested" }).waitFor();
  await page.locator(".notice.bad", { hasText: "Two different statements were signed" }).waitFor();
  await sound(page, "contested");
  const place = await placeOf(key);
  await open(place);
  await page.locator("header .badge", { hasText: "Contested" }).waitFor();
  await page.locator(".notice.bad", { hasText: `Two different statements were signed with ${name}'s key` }).waitFor();
  await page.locator("#original").click();
  await page.locator("pre.code[tabindex]").waitFor(); /* flagged, and shown all the same */
  await open("/search?q=before-fork");
  await page.locator(".hit .badge", { hasText: "Contested" }).waitFor();
  fc("de", "recover", name); /* its owner heals it with a new key */
  const healed = offer("de", "after-fork");
  await until(held(healed), "the healed feed did not come");
  await open(place);
  await page.locator("header .badge", { hasText: "Active" }).waitFor();
  ok(!(await page.getByText("Contested", { exact: true }).count()), "a healed feed is flagged");
  await close();
}
