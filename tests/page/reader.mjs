/* What the page's tests share: a headless browser, readers in it, and where things are.
 *   argv: URL PROOF [SHOTS]     FEDCAT, SCRATCH: the program and where the nodes live */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import path from "node:path";
import { chromium } from "playwright-core";
import "../support/stale_connections.mjs";
import { violationsOf } from "./axe.mjs";

export const [base, proofFile, shots] = process.argv.slice(2);
export const { FEDCAT: fedcat, SCRATCH: scratch } = process.env;
const executablePath = ["/usr/bin/chromium-headless-shell", "/usr/bin/chromium", "/usr/bin/chromium-browser", "/usr/bin/google-chrome"].find(existsSync);
export const browser = await chromium.launch({ executablePath, args: ["--no-sandbox", "--disable-gpu"] });
const sizes = { wide: { width: 1280, height: 900 }, phone: { width: 390, height: 844 } };
export const fc = (hub, ...words) => execFileSync(fedcat, [...words, "--home", path.join(scratch, hub)], { encoding: "utf8" });
export const api = async (at) => (await fetch(base + at)).json();
let checks = 0;
export const ok = (good, what) => { assert.ok(good, what); checks++; };
export const checked = () => checks;

/* -- a reader ------------------------------------------------------------------------------------ */

/* Waits until nothing is loading. What is shown before that belongs to the previous address. */
export const loaded = (page) =>
  page.locator("html:is([data-ready], :not([data-theme])) main:not([aria-busy], :has([aria-busy])) h1").first().waitFor({ state: "attached" });

/* Use this, not page.waitForFunction, which the page's content security policy stops unless its first try succeeds. */
export async function until(good, what) {
  for (let left = 600; !(await good()); left--) {
    ok(left > 0, what);
    await new Promise((done) => setTimeout(done, 100));
  }
}

export async function reader({ size = "wide", colorScheme = "light", locale = "en-GB", ...more } = {}) {
  const context = await browser.newContext({ viewport: sizes[size], colorScheme, locale, reducedMotion: "reduce", acceptDownloads: true, ...more });
  context.setDefaultTimeout(60_000);
  const page = await context.newPage(), faults = [];
  page.on("console", (message) => { if (["error", "warning"].includes(message.type())) faults.push(message.text()); });
  page.on("pageerror", (error) => faults.push(String(error.stack)));
  page.on("request", (request) => { if (!request.url().startsWith(base) && !/^(data|blob):/.test(request.url())) faults.push(`asked for ${request.url()}`); });
  return { page, faults, open: async (at) => { await page.goto(base + at); await loaded(page); },
    close: async (allowed = []) => { assert.deepEqual(faults.filter((it) => !allowed.some((pattern) => pattern.test(it))), []); checks++; await context.close(); } };
}

/* What is there and cannot be read: text that goes on where nothing shows it. Documents' own texts may be
 * long, and say so with an ellipsis; a comparison, the themes and a document are moved sideways. */
const moved = "input, select, pre, svg *, .unseen, .skip, .snippet, .key-line, .hit h2, table.machines [title] > *, .ops .hash, .scroll:has(table.compare, table.machines), .themes, a.badge";
export const cutOff = (page) => page.evaluate((allowed) => [...document.querySelectorAll("body *")].filter((it) => it.clientWidth > 1 && it.checkVisibility({ visibilityProperty: true }) && !it.matches(allowed)
  && getComputedStyle(it).overflowX !== "visible" && it.scrollWidth > it.clientWidth + 1).map((it) => `${it.tagName}.${it.className}: ${it.textContent.slice(0, 60)}`), moved);

export async function sound(page, name) {
  // Results that are being replaced are shown faintly: what counts is the page at rest.
  await page.locator("[aria-busy]").first().waitFor({ state: "detached" });
  await page.evaluate(() => Promise.all(document.getAnimations().map((it) => it.finished.catch(() => {})) /* one that was called off is at rest, too */));
  assert.deepEqual(await violationsOf(page), [], `${name}: axe-core`);
  const wide = await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
  ok(wide <= 0, `${name}: ${wide} pixels wider than the screen`);
  assert.deepEqual(await cutOff(page), [], `${name}: cut off`);
  if (shots) await page.screenshot({ path: path.join(shots, `${name}.png`), fullPage: true });
  checks++;
}

/* -- where things are ---------------------------------------------------------------------------- */

export const { participants } = await api("/v1/participants"), loire = participants.find((it) => it.name === "Hub Loire SAS");
export const { entries } = await api(`/v1/participants/${loire.participant}/entries?limit=200&about=1`);
export const entry = (name) => { const it = entries.find((each) => each.key.endsWith(name)); return `/entry/${it.participant}/${it.key_hash}`; };
export const linked = () => until(async () => (await api("/v1/peers")).peers.filter((it) => it.state === "open" && it.in_sync).length === 2, "the others are not linked");
export const status = await api("/v1/status");
