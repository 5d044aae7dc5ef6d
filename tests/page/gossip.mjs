/* How the pages show the federation and the changes that travel through it. The reader is at the node fr. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { toHex } from "../../node/web/js/proof/bytes.js";
import { hash } from "../../node/web/js/proof/crypto.js";
import { api, fc, linked, loaded, ok, reader, scratch, sound, until } from "./reader.mjs";

const RHEIN = "Knoten Rhein GmbH";
const EU = "AT BE BG HR CY CZ DK EE FI FR DE GR HU IE IT LV LT LU MT NL PL PT RO SK SI ES SE".split(" ");

export const keyHash = (key) => toHex(hash("fedcat.key.1", new TextEncoder().encode(key)));
const keyOf = (name) => `https://gossip.example/${name}`;

function publish(hub, name, ...options) {
  const file = path.join(scratch, `gossip-${name}.json`);
  writeFileSync(file, JSON.stringify({
    "@context": "https://schema.org", "@id": keyOf(name), "@type": "Service", name: `Title of ${name}`,
    offers: { "@type": "Offer", price: "73.19", priceCurrency: "EUR" },
  }));
  fc(hub, "publish", file, "--quiet", ...options);
}

async function openChanges(at = "/changes", options = {}) {
  await linked();
  const opened = await reader(options);
  await opened.open(at);
  await opened.page.getByText("Live", { exact: true }).waitFor();
  return opened;
}

export async function homeLine() {
  await linked();
  const address = path.join(scratch, "gossip-address.json"); /* which the search page does not list */
  writeFileSync(address, JSON.stringify({ "@context": "https://schema.org", "@id": keyOf("address"), "@type": "PostalAddress", addressCountry: "FR" }));
  fc("fr", "publish", address, "--quiet");
  const { public_entries: count } = await api("/v1/status");
  ok((await api("/v1/search?supporting=false&limit=0")).total < count, "no entry is left out of searches");
  const { page, open, close } = await reader();
  await open("/");
  await page.getByText(`${count} entries in the catalogue`).waitFor();
  await page.locator("footer").getByText(`${count} entries on this node`).waitFor();
  await page.getByRole("link", { name: "This node is run by Hub Loire SAS. Nodes in the federation: 3. Neighbours in sync: 2 of 2." }).click();
  await page.waitForURL("**/federation");
  await page.getByText("Lines show only this node's own links").waitFor();
  assert.deepEqual((await page.locator(".map .labels text").allTextContents()).sort(), ["Hub Loire SAS", "Knooppunt Maas BV", RHEIN]);
  await close();
}

/* A hub in each EU country, and 300 providers, most of them in three countries. */
export async function largeMap() {
  await linked();
  const invent = (i, country, hub) => ({ key: String(i).padStart(64, "0"), name: `Operator ${i}`, words: "Not connected", tone: "", country, region: "", hub });
  const hubs = EU.filter((code) => !["DE", "FR", "NL"].includes(code)).map((code, i) => invent(i, code, true));
  const providers = Array.from({ length: 300 }, (_, i) => invent(100 + i, i < 150 ? ["DE", "FR", "NL"][i % 3] : EU[i % EU.length], false));
  const added = [...hubs, ...providers].map((it) => JSON.stringify(it).replaceAll('"', "&quot;"));
  for (const size of ["wide", "phone"]) {
    const { page, open, close } = await reader({ size });
    await page.route("**/federation", async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, body: (await response.text()).replace(/(data-nodes="[^"]*)\]/, `$1,${added}]`) });
    });
    await open("/federation");
    await page.locator("svg.map[role=img]").waitFor();
    const places = await page.locator("svg.map[role=img] g.node").evaluateAll((marks) => marks.map((it) => it.getAttribute("transform").split(" scale")[0]));
    ok(new Set(places).size === 327, `${new Set(places).size} of 327 nodes have a place of their own`);
    const boxes = await page.locator(".map .labels text").evaluateAll((labels) => labels.map((it) => ({ text: it.textContent, ...it.getBoundingClientRect().toJSON() })));
    ok(boxes.length >= (size === "wide" ? 24 : 12), `only ${boxes.length} labels (${size})`);
    const overlap = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 2 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 4;
    assert.deepEqual(boxes.flatMap((a, i) => boxes.slice(0, i).filter((b) => overlap(a, b)).map((b) => `${a.text} covers ${b.text}`)), []);
    const halo = await page.locator("svg.map[role=img] .halo").evaluate((it) => it.getBoundingClientRect().toJSON());
    assert.deepEqual(boxes.filter((it) => overlap(it, halo)).map((it) => it.text), []);
    await sound(page, `federation-large-${size}`);
    await close();
  }
}

export async function changesInWords() {
  const { page, close } = await openChanges();
  publish("de", "words");
  const line = page.locator(".change", { hasText: `${RHEIN} published Title of words` });
  await line.getByText("73.19").waitFor();
  assert.match(await line.locator(".route").innerText(), /^Received from (Knoten Rhein GmbH|Knooppunt Maas BV) · \d+\sm?s after signing$/);
  publish("fr", "own");
  const own = page.locator(".change", { hasText: "Hub Loire SAS published Title of own" });
  await own.waitFor();
  ok(await own.locator(".route").count() === 0, "a node's own change came from a peer");

  const register = path.join(scratch, "gossip-register.csv");
  for (const [status, words] of [["valid", "published"], ["withdrawn", "withdrew Gossip Vault's ISO"]]) {
    writeFileSync(register, `scheme,holder,service,offers,status\nISO 27001,${RHEIN},Gossip Vault,${keyOf("words")},${status}\n`);
    fc("nl", "register", "import", register, "--quiet");
    await page.locator(".change", { hasText: `Knooppunt Maas BV ${words}` }).filter({ hasText: "Gossip Vault" }).first().waitFor();
  }
  await sound(page, "changes-in-words");
  await close();
}

/* The node names three operations. Changes takes the others from the signed bytes, and a participant's page asks. */
export async function longChanges() {
  const file = path.join(scratch, "gossip-long.ndjson");
  writeFileSync(file, Array.from({ length: 10 }, (_, i) => `${JSON.stringify({ "@id": keyOf(`long-${i}`) })}\n`).join(""));
  const { page, close } = await openChanges();
  fc("fr", "publish", file, "--quiet");
  const unfold = async (row) => {
    await row.getByText("7 more").click();
    await row.locator(".ops li").nth(9).waitFor();
    assert.equal(await row.locator(".ops li").count(), 10);
  };
  const change = page.locator(".change", { hasText: "7 more" }).first();
  await unfold(change);
  assert.equal(await change.locator(".check .badge").innerText(), "Checked");

  await change.getByRole("link", { name: "Hub Loire SAS" }).click();
  await page.waitForURL(/participants/);
  await loaded(page);
  await unfold(page.locator("[aria-labelledby=history] ol > li", { hasText: "7 more" }).first());
  await close();
}

export async function pulses() {
  for (const reducedMotion of ["no-preference", "reduce"]) {
    const { page, close } = await openChanges("/federation", { reducedMotion });
    await page.locator("svg.map[role=img]").waitFor();
    await page.evaluate(() => {
      globalThis.pulse = new Promise((resolve) => new MutationObserver(() => {
        const group = document.querySelector(".map .pulse");
        const isBelowNames = Boolean(document.querySelector(".map :has(> .pulse) ~ .labels"));
        const touches = (ring, name) => {
          const { x, y, width, height } = name.getBBox(), [cx, cy, r] = [ring.cx, ring.cy, ring.r].map((it) => it.baseVal.value);
          return Math.hypot(Math.max(x - cx, 0, cx - x - width), Math.max(y - cy, 0, cy - y - height)) < r;
        };
        const touched = [...document.querySelectorAll(".map .labels text")]
          .filter((name) => [...document.querySelectorAll(".map .pulse circle")].some((ring) => touches(ring, name))).length;
        if (group) resolve({ touched, isBelowNames, hasLink: Boolean(group.querySelector("path")), moves: group.getAnimations({ subtree: true }).length > 0 });
      }).observe(document.querySelector("main"), { childList: true, subtree: true }));
    });
    publish("de", `pulse-${reducedMotion}`);
    assert.deepEqual(await page.evaluate(() => globalThis.pulse), { touched: 0, isBelowNames: true, hasLink: true, moves: reducedMotion !== "reduce" });
    await close();
  }
}

/* Each offer is public at first. Afterwards neither the open page nor a new one has its title or price. */
export async function hiddenTitles() {
  fc("de", "reading-key", "new");
  fc("de", "group", "new", "partners", RHEIN);
  const endings = {
    deleted: () => fc("de", "delete", keyOf("deleted")),
    restricted: () => publish("de", "restricted", "--for", "partners"),
    "taken-down": () => fc("fr", "takedown", "--reason", "By order of a court", RHEIN, keyOf("taken-down"), "--submit",
      ...["fr", "de"].flatMap((it) => ["--key", path.join(scratch, `${it}.key`)]), "--out", path.join(scratch, "gossip.fcr")),
  };
  const { page, open, close } = await openChanges();
  for (const [name, end] of Object.entries(endings)) {
    const line = page.locator(".change.feed", { has: page.locator(`a[href$="/${keyHash(keyOf(name))}"]`) });
    publish("de", name);
    await line.getByText(`Title of ${name}`).waitFor();
    end();
    await line.getByText(keyOf(name)).waitFor();
    assert.doesNotMatch(await line.innerText(), /Title of|73\.19/);
  }
  await open("/changes");
  await page.getByText(keyOf("taken-down")).first().waitFor();
  assert.doesNotMatch(await page.locator("main").textContent(), /Title of (deleted|restricted|taken-down)/);
  await close();
}

export async function earlierChanges() {
  for (let i = 0; i < 45; i++) publish("fr", `old-${i}`);
  const { page, close } = await openChanges();
  await page.getByText("Title of old-44").waitFor();
  ok(await page.getByText("Title of old-0").count() === 0, "all changes are loaded at once");
  const earlier = page.getByRole("button", { name: "Earlier changes" });
  await earlier.click();
  await page.getByText("Title of old-0").waitFor();
  await until(async () => {
    await earlier.evaluateAll((buttons) => buttons.forEach((it) => it.click()));
    return !await earlier.isVisible();
  }, "the first change is never reached");
  const routine = page.locator(".change.routine").first();
  ok(await routine.count() === 1 && !await routine.isVisible(), "heartbeats are not folded away");
  await page.getByLabel("Show heartbeats").check();
  await routine.waitFor();
  await close();
}
