/* The page of a running node in a headless browser.
 *   node web.mjs URL PROOF [SHOTS]     FEDCAT, SCRATCH: the program and where the nodes live; NODE_PID;
 *                                      ONLY=search,tongues: only these parts or functions */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { openSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { attestations } from "./attestations.mjs";
import { below, proxied } from "./below.mjs";
import { buying } from "./buying.mjs";
import { datasetPage, datasets, frame, inWords, reuse, smallScreens } from "./datasets.mjs";
import { copies, directions, entryAndProof, offers, proofFiles, signatures, states } from "./entries.mjs";
import { contested, frozen } from "./feeds.mjs";
import { changesInWords, earlierChanges, hiddenTitles, homeLine, keyHash, largeMap, longChanges, pulses } from "./gossip.mjs";
import { home } from "./home.mjs";
import { likeness } from "./likeness.mjs";
import { oneRenderer } from "./one_renderer.mjs";
import { compared, heard, inForcedColours, onPaper } from "./otherwise.mjs";
import { denseTable } from "./dense_table.mjs";
import { currencies, machines } from "./machines.mjs";
import { editedProof, removedSigner } from "./proof_files.mjs";
import { purchasing } from "./purchasing.mjs";
import { api, base, browser, checked, cutOff, entries, entry, fc, fedcat, linked, loaded, loire, ok, reader, scratch, sound, status, until } from "./reader.mjs";
import { sentences } from "./sentences.mjs";
import { slowResponses } from "./slow_responses.mjs";

const { NODE_PID: firstPid } = process.env;

/* -- search -------------------------------------------------------------------------------------- */

async function searching() {
  const { page, open, close } = await reader();
  await open("/");
  await page.locator(".hit").first().waitFor();
  ok(await page.locator(".themes .chip").count() > 3, "no themes to begin with");
  ok((await page.locator(".count").textContent()).includes(String(status.entries)), "not all entries are counted");
  ok(await page.evaluate(() => document.activeElement.id === "query"), "one cannot type at once");
  await page.locator("#query").blur();
  await page.keyboard.press("/");
  ok(await page.evaluate(() => document.activeElement.id === "query"), "/ does not lead to the field");
  await page.keyboard.type("gpu ly", { delay: 40 });
  await page.waitForURL(/q=gpu\+ly/);
  await loaded(page);
  await page.locator(".count", { hasText: "1 entry found" }).waitFor();
  ok((await page.locator(".hit mark").allTextContents()).some((it) => /gpu/i.test(it)), "nothing is marked");
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await page.waitForURL(/\/entry\//);
  await loaded(page);
  await page.getByRole("heading", { level: 1, name: /GPU/ }).waitFor();
  await page.goBack();
  await page.locator(".count", { hasText: "1 entry found" }).waitFor();
  ok(await page.locator("#query").inputValue() === "gpu ly", "back does not bring the question back");
  await page.reload();
  await page.locator(".count", { hasText: "1 entry found" }).waitFor();

  await page.locator("#query").fill("");
  await page.locator("[data-facet=kind] label", { hasText: "Data set" }).locator("input").press("Space");
  await page.waitForURL(/kind=dataset/);
  await loaded(page);
  const sets = await api("/v1/search?kind=dataset&limit=0");
  await page.locator(".count", { hasText: String(sets.total) }).waitFor();
  ok((await page.locator(".hit .badge.kind").allTextContents()).every((it) => it === "Data set"), "the facet does not narrow down");
  await page.locator("[data-facet=kind] label", { hasText: "Service" }).first().locator("input").press("Space"); /* a second value */
  await page.waitForURL((url) => url.searchParams.getAll("kind").sort().join() === "dataset,service");
  await loaded(page);
  const both = await api("/v1/search?kind=dataset&kind=service&limit=0&facets=kind");
  ok(both.total > sets.total && both.facets.kind.values.length > 2, "a facet's other values are not counted");
  await page.locator(".count", { hasText: String(both.total) }).waitFor();
  await page.locator("[data-facet=kind] label", { hasText: "Service" }).first().locator("input").press("Space");
  await loaded(page);
  await page.locator(".count", { hasText: String(sets.total) }).waitFor();
  await page.getByText("More filters").click();
  await page.locator("[data-facet=participant] summary").click();
  await page.locator("[data-facet=participant] label", { hasText: "Hub Loire" }).click();
  await page.waitForURL(/participant=/);
  await loaded(page);
  await page.locator(".chip", { hasText: "Data set" }).press("Enter");
  await page.waitForURL((url) => !url.searchParams.has("kind"));
  await loaded(page);
  await page.locator(".chip", { hasText: "Hub Loire" }).waitFor();
  await page.getByRole("link", { name: /Show more/ }).press("Enter");
  await page.locator(".hit").nth(20).waitFor();
  ok(await page.evaluate(() => document.activeElement === document.querySelectorAll(".hit h2 a")[20]), "more does not lead on");
  ok((await page.locator(".hit", { hasText: "Revoked" }).count()) + Number(await page.locator("[data-facet=state] label", { hasText: "Revoked" }).count()) > 0, "a revoked entry does not say so");

  await page.locator("#query").fill('"gpu kind:card');
  await page.locator("main").getByText("Valid values include service, data-service").waitFor();
  await page.locator("#query").fill("vcpu:8+ gpu");
  await page.locator("main").getByText("“8+” is not a valid value. Valid values include >=8, 4..16.").waitFor();
  await page.locator("#query").fill('5G/6G & "gpu ly');
  await page.locator("main").getByText("No entry matches all of your words").waitFor();
  await until(() => page.evaluate(() => document.querySelector(".hit")?.offsetWidth > 600), "hits are squeezed into the place for the facets");
  ok(!(await page.locator("main").getByText("0 entries found").count()), "nothing is said to be found above a list of it");
  await page.locator("#query").fill("krankenhuas");
  await page.locator("main").getByText("Searched for krankenhaus").waitFor();
  await page.locator(".also summary").click();
  const dropped = await page.locator(".also .chip").first().innerText();
  await page.locator(".also .chip").first().press("Enter");
  await page.waitForURL((url) => url.searchParams.getAll("without").join() === dropped.trim());
  await loaded(page);
  await page.locator("#query").fill('"gpu & ly');
  await page.locator(".count", { hasText: "1 entry found" }).waitFor();
  await page.locator("#query").fill("Bekanntmachung über den Ort der Auslegung. ".repeat(400));
  await page.locator("main").getByText("Your query is too long").waitFor();
  await page.locator("#query").fill("zzzzqqq");
  await page.getByRole("heading", { name: "Nothing matches" }).waitFor();
  await sound(page, "search-none");
  await page.getByRole("link", { name: "Start over" }).click();
  await page.locator(".hit").first().waitFor();
  await sound(page, "search");
  await close();
}

/* -- an address that is none --------------------------------------------------------------------- */

async function nowhere() {
  const { page, open, close } = await reader();
  const answer = page.waitForResponse((it) => it.url() === `${base}/nosuch`);
  await open("/nosuch");
  ok((await answer).status() === 404, "an address that is none is not said to be none");
  await page.getByRole("heading", { level: 2, name: "There is nothing here" }).waitFor();
  await page.locator("#top nav a").first().click();
  await page.locator(".hit").first().waitFor();
  await close([/404 \(Not Found\)/]);
}

/* -- participants, federation, help -------------------------------------------------------------- */

async function others() {
  const { page, open, close } = await reader({ locale: "fr" });
  await open("/participants");
  ok(await page.locator("tbody tr").count() === 3, "not three participants");
  await page.locator("#filter").fill("PÀYS-bas");
  await page.locator("tbody tr").nth(1).waitFor({ state: "detached" });
  ok((await page.locator("tbody").textContent()).includes("Knooppunt"), "not found by its country");
  await sound(page, "participants");
  await page.getByRole("link", { name: "Knooppunt Maas BV" }).click();
  await page.getByRole("heading", { name: "Knooppunt Maas BV" }).waitFor();
  ok((await page.locator(".notice").allTextContents()).some((it) => it.includes("Le certificat de Knooppunt Maas BV expire le")), "a certificate ends in silence");
  await sound(page, "participant");
  await linked();
  await page.locator("#top").getByRole("link", { name: "Fédération" }).click();
  await page.locator("svg.map[role=img]").waitFor();
  ok(await page.locator("g.node").count() === 3 + 5 && await page.locator(".map path.link.good").count() === 2, "not three nodes and two links");
  ok(await page.locator("tbody tr").count() === 3, "nodes are not told as text");
  const { digest } = await api("/v1/status");
  ok((await page.locator("main").textContent()).includes(digest.slice(0, 12)), "no digest");
  const control = /2 clés quelconques sur 3 décident\s; 2 peuvent remplacer les gouverneurs/;
  ok(control.test(await page.locator("section[aria-labelledby=charter]").textContent()), "not told who controls the federation");
  const plain = await reader({ locale: "fr", javaScriptEnabled: false });
  await plain.page.goto(`${base}/federation`);
  ok(control.test(await plain.page.locator("main").textContent()), "not told without JavaScript who controls the federation");
  await plain.close();
  await sound(page, "federation");
  await page.locator("footer").getByRole("link", { name: "Aide" }).click();
  await page.getByRole("heading", { name: "Aide" }).waitFor();
  await page.getByRole("link", { name: "gpu-memory:>=80GB" }).waitFor();
  await sound(page, "help");
  await page.getByLabel("Langue").selectOption("en");
  await page.getByRole("heading", { name: "Help" }).waitFor();
  await page.reload();
  await page.getByRole("heading", { name: "Help" }).waitFor();
  await close();
}

/* -- live changes, and a node that stops --------------------------------------------------------- */

function alive(pid) {
  try { return process.kill(Number(pid), 0); } catch { return false; }
}

function publish(hub, name) {
  const file = path.join(scratch, `${name}.json`);
  writeFileSync(file, JSON.stringify({ "@context": ["https://www.w3.org/ns/credentials/v2"], id: `https://live.example/${name}`, type: ["VerifiableCredential"], issuer: "did:web:live.example",
    credentialSubject: { id: `https://live.example/${name}#it`, type: "gx:ServiceOffering", "gx:name": "<x onerror=alert(1)> <img src=x onerror=alert(1)>Live &amp; Co", "gx:description": "<b>bold</b> & </script>" } }));
  fc(hub, "publish", file);
}

const changeOf = (page, name) => page.locator(".change", { has: page.locator(`a[href$="/${keyHash(`https://live.example/${name}`)}"]`) });
const live = (page, name) => changeOf(page, name).waitFor();

/* Someone on the way drops a change, tells another in other words, and changes the bytes of a third. */
async function meddled() {
  const { page, open, close } = await reader();
  for (const name of ["a", "b", "c", "d", "e"]) publish("fr", name);
  await page.route(/changes\?signed=1&after=[^&]*&limit=/, async (route) => {
    const answer = await route.fetch(), body = await answer.json();
    const [, dropped, , told, altered] = body.changes.filter((it) => it.participant === loire.participant).slice(-5);
    body.changes = body.changes.filter((it) => it !== dropped);
    told.feed.ops[0].key = "https://live.example/other";
    altered.as_signed.ops = told.as_signed.ops;
    await route.fulfill({ response: answer, json: body });
  });
  await open("/changes");
  const mark = (name) => changeOf(page, name).locator(".check .badge").innerText();
  await page.locator(".change .badge.bad").nth(1).waitFor();
  assert.deepEqual([await mark("a"), await mark("c"), await mark("other"), await mark("e")], ["Checked", "Changes missing", "Not valid", "Not valid"]);
  await close();
}

async function changes() {
  const { page, open, close } = await reader();
  await open("/changes");
  await page.getByText("Live", { exact: true }).waitFor();
  publish("de", "one");
  await live(page, "one");
  await changeOf(page, "one").locator(".badge.good", { hasText: "Checked" }).waitFor();
  await page.getByRole("button", { name: "Pause" }).press("Enter");
  publish("de", "two");
  await page.getByText("1 waiting").waitFor();
  ok(!(await changeOf(page, "two").count()), "paused, and it shows");
  await page.getByRole("button", { name: "Resume" }).press("Enter");
  await live(page, "two");
  await changeOf(page, "two").locator(".badge.good", { hasText: "Checked" }).waitFor();
  await sound(page, "changes");
  await meddled();

  const searcher = await page.context().newPage();
  await searcher.goto(`${base}/search?q=lyon`);
  await searcher.locator("#query").fill("kubernetes");
  await searcher.waitForURL(/kubernetes/);
  process.kill(Number(firstPid), "SIGTERM");
  await page.getByText("No connection").waitFor();
  await until(() => !alive(firstPid), "the node does not stop"); /* until then it answers on open connections, and holds its home */
  await searcher.locator("#query").fill("gpu");
  await searcher.getByRole("alert").getByText("The node is not responding").waitFor();
  await sound(searcher, "stopped");
  const log = openSync(path.join(scratch, "fr.log"), "a"), home = path.join(scratch, "fr");
  const yaml = path.join(home, "fedcat.yaml"), port = new URL(base).port;
  writeFileSync(yaml, `${readFileSync(yaml, "utf8").replace(/^http:\n(?: .*\n?)*/m, "")}\nhttp:\n  listen: 127.0.0.1:${port}\n`);
  const node = spawn(fedcat, ["run", "--home", home], { stdio: ["ignore", log, log] });
  const ended = new Promise((done) => node.once("exit", done));
  try {
    await until(() => fetch(`${base}/healthz`).then((it) => it.ok, () => false), "the node does not start again");
    await searcher.getByRole("button", { name: "Try again" }).click();
    await searcher.waitForURL(/q=gpu/);
    await searcher.close();
    await page.getByText("Live", { exact: true }).waitFor();
    /* A change that arrives by catching up is listed without its entries. */
    await until(async () => (await api("/v1/peers")).peers.some((it) => it.state === "open" && it.in_sync), "no peer after the restart");
    publish("de", "three");
    await live(page, "three");
    await changeOf(page, "three").getByRole("link", { name: "Live & Co" }).click();
    await page.getByRole("heading", { name: "<x onerror=alert(1)> Live & Co" }).waitFor(); /* what is no tag of HTML stays */
    ok(await page.locator("main img, main b, main script").count() === 0, "a document's text became markup");
    await close([/ERR_CONNECTION_REFUSED|ERR_INCOMPLETE_CHUNKED|ERR_EMPTY_RESPONSE|ERR_CONNECTION_RESET|ERR_NETWORK|Failed to load resource/]);
    await looks();
    await guarded();
  } finally {
    node.kill("SIGTERM");
    await ended;
  }
}

/* -- dark, phone, languages, rules --------------------------------------------------------------- */

async function looks() {
  const views = [["home", "/"], ["search", "/search?q=daten"], ["entry", entry("/gpu-lyon")], ["provider", "/provider?id=https%3A%2F%2Fnimbus-cloud.example%2Fparticipant"], ["compare", `/compare?${["/gpu-lyon", "/traduction", "/guichet"].map((it) => `e=${entry(it).slice(7).replace("/", ".")}`).join("&")}`], ["participants", "/participants"], ["federation", "/federation"], ["changes", "/changes"], ["check", "/check"], ["help", "/help"]];
  for (const [size, colorScheme, locale] of [["phone", "dark", "de"], ["phone", "light", "fr"], ["wide", "dark", "en"]]) {
    const { page, open, close } = await reader({ size, colorScheme, locale });
    for (const [name, at] of views) {
      await open(at);
      await page.locator("footer .badge").waitFor();
      await sound(page, `${name}-${size}-${colorScheme}`);
    }
    ok((await page.locator("html").getAttribute("data-theme")) === colorScheme, "not the system's colours");
    await page.locator(".tools button").click();
    await page.locator(".tools button").click();
    ok((await page.locator("html").getAttribute("data-theme")) === "dark", "no dark when asked for");
    await close();
  }
}

function messages() {
  const pages = readdirSync("node/web/account", { withFileTypes: true }).filter((it) => it.isDirectory() && it.name !== "i18n");
  for (const folder of ["", "account/", ...pages.map((it) => `account/${it.name}/`)]) messagesOf(`node/web/${folder}i18n`);
}

function messagesOf(folder) {
  const read = (name) => JSON.parse(readFileSync(`${folder}/${name}.json`, "utf8"));
  const names = (text) => [...new Set(text.match(/\{\w+\}/g))].sort();
  const en = read("en"), official = "bg cs da de el en es et fi fr ga hr hu it lt lv mt nl pl pt ro sk sl sv".split(" ");
  const formOf = (key) => /^(.*)\.(zero|one|two|few|many|other)$/.exec(key);
  const plural = /\{\w+\} (neighbouring )?(entries|feeds|hashes|governors|participants|peers|offers|results|changes|are needed)\b/;
  for (const [key, text] of Object.entries(en)) ok(formOf(key) || !plural.test(text), `${key} is wrong for a count of 1`);
  for (const language of official) {
    const other = read(language), rules = new Intl.PluralRules(language), forms = new Set(Array.from({ length: 201 }, (_, n) => rules.select(n)));
    for (const key of Object.keys(en)) {
      const [, stem, form] = formOf(key) ?? [];
      const counted = stem && `${stem}.one` in en && `${stem}.other` in en;
      if (counted && form === "one") continue;
      const variants = counted && stem in other ? [stem] : [...forms, "other"].map((it) => `${stem}.${it}`);
      for (const wanted of counted ? variants : [key]) {
        ok(typeof other[wanted] === "string" && other[wanted] !== "", `${language} lacks ${wanted}`);
        if (!/\.(one|two)$/.test(wanted)) assert.deepEqual(names(other[wanted]), names(en[key]), `${language} ${wanted}`);
      }
    }
    for (const key of Object.keys(other)) ok(key in en || `${formOf(key)?.[1] ?? key}.other` in en, `${language} has ${key} too many`);
  }
}

async function guarded() {
  const answer = await fetch(`${base}/help`), policy = answer.headers.get("content-security-policy"), html = await answer.text();
  ok(/default-src 'none'/.test(policy) && !/unsafe/.test(policy), "no strict policy");
  ok(!/<script(?![^>]*src=)|\son\w+=|style=/.test(html), "something inline");
  ok(!/<(?:[^>"]|"[^"]*")*\sonerror=/.test(await (await fetch(`${base}/`)).text()), "a document's text became markup in what the node sends");
  const again = await fetch(`${base}/help`, { headers: { "If-None-Match": answer.headers.get("etag") } });
  ok(again.status === 304, "the page is sent again");
  const asset = await fetch(base + /src="([^"]+main\.js)"/.exec(html)[1]);
  ok(/javascript/.test(asset.headers.get("content-type")) && /immutable/.test(asset.headers.get("cache-control")), "assets are not kept");
  const bytes = await fetch(`${base}/v1/participants/${loire.participant}/entries/${entries[0].key_hash}`);
  ok(/sandbox/.test(bytes.headers.get("content-security-policy")), "a document may act as a page of the node's");
  ok((await fetch(`${base}/assets/000000000000/js/main.js`)).status === 404, "an asset of another version");
  const context = await browser.newContext({ javaScriptEnabled: false }), page = await context.newPage();
  await page.goto(base);
  await page.locator("main input[type=search]").fill("gpu lyon");
  await page.keyboard.press("Enter");
  await page.waitForURL((url) => url.searchParams.get("q") === "gpu lyon");
  const follow = async (link) => page.goto(new URL(await link.getAttribute("href"), base).href);
  await follow(page.getByRole("link", { name: "Search for these words instead" })); /* they read as filters */
  await follow(page.locator(".hit a").first());
  ok((await page.locator("main h1").innerText()).includes("GPU"), "no entry without JavaScript");
  ok(await page.locator("main h1").getAttribute("lang") === "fr" && await page.locator(".prose").getAttribute("lang") === "fr", "without JavaScript French is not marked");
  ok(await page.locator("dl.facts a[href^='/provider?id=']").first().innerText() === "Nimbus Cloud SAS", "no way to the provider without JavaScript");
  ok(await page.locator("dl.facts dt").count() > 2, "no facts without JavaScript");
  const picture = await page.locator("meta[property='og:image']").getAttribute("content"), drawn = await fetch(picture);
  ok(picture.startsWith(`${base}/`) && drawn.headers.get("content-type") === "image/png" && (await drawn.arrayBuffer()).byteLength > 5000, "previews have no picture of the node's own");
  await follow(page.locator(".lead a").last());
  ok((await page.locator("main li a").count()) > 2, "no entries of a participant without JavaScript");
  await page.goto(`${base}/federation`);
  ok((await page.locator("main dl.facts").innerText()).includes(status.federation), "no federation without JavaScript");
  await page.goto(`${base}/check`);
  ok((await page.locator("main").innerText()).includes("JavaScript"), "without JavaScript it does not say what it needs");
  await context.close();
}

/* Each official language, on a phone: its own words everywhere, and none too long for its place. */
async function tongues() {
  const languages = readdirSync("node/web/i18n").map((name) => name.slice(0, 2));
  ok(languages.length === 24, `${languages.length} languages`);
  const { page, close } = await reader({ size: "phone" }), paths = ["/", "/search?q=hospital+data", "/participants", "/check", "/help", compared];
  for (const [i, language] of languages.entries()) {
    for (const path of [entry("/gpu-lyon"), "/federation", paths[i % paths.length]]) {
      await page.goto(`${base}${path}${path.includes("?") ? "&" : "?"}lang=${language}`);
      await loaded(page);
      ok((await page.locator("html").getAttribute("lang")) === language, `${path} is not in ${language}`);
      const wide = await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
      ok(wide <= 0, `${path} in ${language} is ${wide} pixels too wide`);
      assert.deepEqual(await cutOff(page), [], `${path} in ${language} is cut off`);
    }
  }
  await close();
}


/* The home page lists themes only while datasets outnumber machines and other services, so this
 * must run before the parts that publish those. */
async function themesWithoutScripts() {
  const context = await browser.newContext({ javaScriptEnabled: false }), page = await context.newPage();
  await page.goto(`${base}/?lang=de`);
  const theme = await page.locator(".themes a", { hasText: "Gesundheit" }).getAttribute("href");
  await page.goto(new URL(theme, base).href);
  ok(await page.locator(".hit").count() > 0, "a theme leads nowhere without JavaScript");
  await context.close();
}

/* Each part is a test of its own, with a fresh federation. tests/CMakeLists.txt reads their names. */
const parts = {
  messages: [messages],
  search: [themesWithoutScripts, below, searching, slowResponses],
  buying: [buying],
  accessibility: [onPaper, inForcedColours, heard, nowhere],
  entries: [entryAndProof, offers, proofFiles, editedProof, states, signatures, directions, copies],
  datasets: [datasets, inWords, datasetPage, reuse, smallScreens, frame],
  languages: [others, tongues, likeness],
  purchasing: [purchasing],
  attestations: [attestations],
  machines: [machines, currencies],
  table: [denseTable],
  renderer: [oneRenderer],
  sentences: [sentences],
  home: [home],
  gossip: [homeLine, largeMap, changesInWords, pulses, hiddenTitles, earlierChanges, longChanges],
  feeds: [contested, frozen, proxied, removedSigner],
  changes: [changes],
};

try {
  const only = process.env.ONLY?.split(",");
  const chosen = Object.entries(parts).flatMap(([part, runs]) => runs.filter((it) => !only || only.includes(part) || only.includes(it.name)));
  assert.ok(chosen.length > 0, `ONLY=${only} names no part and no function`);
  for (const run of chosen) await run();
  console.log(`${checked()} checks of the page`);
} catch (error) {
  for (const context of browser.contexts()) for (const page of context.pages()) console.error(page.url(), (await page.locator("body").innerText()).slice(0, 500));
  throw error;
} finally {
  await browser.close();
}
