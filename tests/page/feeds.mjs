/* Feeds that governors froze or that were signed twice, and federations of many nodes. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { placeOf } from "./entries.mjs";
import { api, fc, linked, ok, participants, reader, scratch, sound, until } from "./reader.mjs";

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
  await page.locator("pre.code[tabindex]").waitFor({ state: "attached" });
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
  await page.locator("pre.code[tabindex]").waitFor({ state: "attached" }); /* flagged, and shown all the same */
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

/* The node's own answer, as it would be with `count` more nodes; in pages, as they are asked for. */
async function crowd(page, count) {
  const { nodes } = await api("/v1/nodes"), key = (i) => i.toString(16).padStart(64, "0");
  const many = [...Array.from({ length: count }, (_, i) => ({ ...nodes[i % nodes.length], key: key(i), checkpoint: null })), ...nodes].sort((a, b) => a.key < b.key ? -1 : 1);
  const pages = new Set(); /* the view's own refresh asks for the same ones again */
  await page.route("**/v1/nodes?*", async (route) => {
    const query = new URL(route.request().url()).searchParams, from = many.findIndex((it) => it.key > (query.get("after") ?? ""));
    const some = many.slice(from, from + Number(query.get("limit")));
    pages.add(from);
    await route.fulfill({ json: { nodes: some, next: from + some.length < many.length ? some.at(-1).key : null } });
  });
  return () => pages.size;
}

export async function manyNodes() {
  await linked();
  for (const [count, words, wanted] of [[197, "", 1], [198, "Showing 200 of 201 nodes, ", 1], [997, "Showing 200 of 1,000 nodes, ", 1], [998, "The map shows 1,000 of 1,001 nodes. Showing 200 of 1,001 nodes, ", 2], [5200, "The map shows 1,000 of more than 5,000 nodes.", 5]]) {
    const { page, open, close } = await reader(), pages = await crowd(page, count);
    await open("/federation");
    await page.locator("svg.map[role=img]").waitFor();
    ok(await page.locator("tbody tr").count() === Math.min(count + 3, 200), "not as many rows as are listed");
    ok(await page.locator("svg.map[role=img] g.node").count() === Math.min(count + 3, 1000), "not as many nodes as are drawn");
    ok(await page.locator("#cut").count() === (words ? 1 : 0), "it says so when it need not, or not when it must");
    if (words) ok((await page.locator("#cut").innerText()).startsWith(words), await page.locator("#cut").innerText());
    ok(pages() === wanted, `${pages()} pages were asked for`);
    const states = await page.locator("tbody tr").evaluateAll((rows) => rows.slice(0, 3).map((row) => row.querySelector("td .badge").innerText));
    ok(count > 5000 || states.join() === "This node,Connected, in sync,Connected, in sync", `the linked ones are not first: ${states}`);
    if (count === 998) await sound(page, "federation-many");
    await close();
  }
}
