/* Three hundred changes in a hundred feeds, followed with the package for websites.
 *   node follow.mjs NODE PACKAGE      FEDCAT, SCRATCH: the program and where the node lives; TOKEN */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { catchUp } from "./following.mjs";
import "../support/stale_connections.mjs";

const [node, folder] = process.argv.slice(2), { FEDCAT: fedcat, SCRATCH: scratch, TOKEN: token } = process.env;
const FEEDS = 100, CHANGES = 300;
const { Follower } = await import(pathToFileURL(path.join(folder, "index.js")));
const { chromium } = createRequire(new URL("../page/", import.meta.url))("playwright-core");
const { federation } = await (await fetch(`${node}/v1/status`)).json();
const digest = () => JSON.parse(execFileSync(fedcat, ["digest", "--json", "--home", path.join(scratch, "solo")], { encoding: "utf8" })).digest;

/* Each by itself, so that each is a version. */
async function publish(participants) {
  const ask = async (i) => {
    const body = JSON.stringify({ id: `https://offers.example/${i % (2 * FEEDS)}`, type: "x", name: `Offer ${i}` });
    const answer = await fetch(`${node}/v1/participants/${participants[i % participants.length]}/entries`, { method: "POST", body,
      headers: { Authorization: `Bearer ${token}`, "Content-Type": "application/ld+json" } });
    assert.equal(answer.status, 200, await answer.text());
  };
  for (let i = 0; i < CHANGES; i += 20) await Promise.all(Array.from({ length: 20 }, (_, k) => ask(i + k)));
}

/* -- a website of its own, with the package's files ----------------------------------------------- */

const website = createServer((request, answer) => {
  const file = request.url === "/following.mjs" ? new URL("following.mjs", import.meta.url) : path.join(folder, path.normalize(request.url));
  if (request.url === "/") answer.writeHead(200, { "Content-Type": "text/html" }).end("<!doctype html><title>A website</title>");
  else if (!existsSync(file)) answer.writeHead(404).end();
  else answer.writeHead(200, { "Content-Type": "text/javascript" }).end(readFileSync(file));
});
await new Promise((done) => website.listen(0, "127.0.0.1", done));
const executablePath = ["/usr/bin/chromium-headless-shell", "/usr/bin/chromium", "/usr/bin/chromium-browser", "/usr/bin/google-chrome"].find(existsSync);
const browser = await chromium.launch({ executablePath, args: ["--no-sandbox", "--disable-gpu"] });

/* The reader has been there before, and left what `save` gave him. */
async function begin(page) {
  await page.goto(`http://127.0.0.1:${website.address().port}/`);
  return page.evaluate(async ([id, at]) => {
    const [{ Follower: Reader }, { catchUp: all, listen }] = await Promise.all([import("/index.js"), import("/following.mjs")]);
    const first = new Reader(id);
    await all(first, at, () => {});
    const follower = new Reader(id, { state: first.save() }), verdicts = {};
    globalThis.follower = follower;
    globalThis.verdicts = verdicts;
    globalThis.heard = (count) => listen(follower, at, count, ({ verdict }) => { verdicts[verdict] = (verdicts[verdict] ?? 0) + 1; });
    return follower.digest();
  }, [federation, node]);
}

try {
  const follower = new Follower(federation), first = {};
  await catchUp(follower, node, ({ verdict }) => { first[verdict] = (first[verdict] ?? 0) + 1; });
  assert.equal(follower.digest(), digest());
  const participants = follower.feeds().map((it) => it.participant);
  assert.equal(participants.length, FEEDS);
  assert.deepEqual(Object.keys(first).sort(), ["checked", "other", "repeated"].filter((it) => first[it]), "the first time");

  const page = await browser.newPage();
  assert.equal(await begin(page), digest(), "a browser that begins");
  const heard = page.evaluate((count) => globalThis.heard(count), CHANGES);
  await publish(participants);

  const state = follower.save(), again = new Follower(federation, { state }), verdicts = {};
  await catchUp(again, node, ({ verdict }) => { verdicts[verdict] = (verdicts[verdict] ?? 0) + 1; });
  assert.deepEqual([verdicts.checked, again.digest()], [CHANGES, digest()], "Node");
  assert.ok(again.feeds().every((it) => !it.missing && it.standing === "good"));
  assert.equal(again.save().length, state.length, "it grows with feeds and not with changes");

  await heard;
  const there = await page.evaluate(() => [globalThis.verdicts.checked, globalThis.follower.digest()]);
  assert.deepEqual(there, [CHANGES, digest()], "a browser");
  console.log(`${CHANGES} changes in ${FEEDS} feeds, checked in Node and in a browser with ${state.length} bytes`);
} finally {
  await browser.close();
  website.close();
}
