/* The page and its downloads show no ended, unverified or copied fact without its mark.
 *   argv: URL MARKS STANDING
 *   MARKS is marks.json of tests/e2e/awkward_offers.py, STANDING standing.json of standing_offers.py */
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { chromium } from "playwright-core";

const [base, marksFile, standingFile] = process.argv.slice(2);
const marks = JSON.parse(readFileSync(marksFile, "utf8"));
const standing = JSON.parse(readFileSync(standingFile, "utf8"));
const names = Object.keys(marks.offers);
const QUERY = "q=name:vault+kind:service";
const RESULT = ":is(.hit, table.machines tbody tr)";
const wrong = [];

/* Each fact is there with its mark, and nowhere without it. */
function checkText(where, name, shown, isFull) {
  let text = shown.replace(/[\s|:()]+/g, " ");
  for (const mark of marks.offers[name]) {
    const rest = text.replace(new RegExp(mark, "g"), "");
    if (rest === text && (isFull || !marks.only_in_full.includes(name)))
      wrong.push(`${where}, ${name}: lacks "${mark}" in: ${text}`);
    text = rest;
  }
  text = text.replace(new RegExp(marks.anywhere.join("|"), "g"), "");
  for (const { index } of text.matchAll(new RegExp(marks.facts, "g")))
    wrong.push(`${where}, ${name}: unmarked fact in: ${text.slice(Math.max(0, index - 100), index + 100)}`);
}

const withoutTags = (markup) => markup.replace(/<[^>]*>|&nbsp;/g, " ");

/* This includes the text that a click unfolds. */
const textOf = async (locator) => withoutTags(await locator.innerHTML());

/* Returns the rows of the table that the button downloads, each as an array of cells. */
async function download(page, button) {
  const [file] = await Promise.all([page.waitForEvent("download"), button.click()]);
  const cellsOf = (line) => [...`,${line.replace("\ufeff", "")}`.matchAll(/,(?:"((?:[^"]|"")*)"|([^,]*))/g)].map((it) => it[1] ?? it[2]);
  return readFileSync(await file.path(), "utf8").trimEnd().split("\r\n").map(cellsOf);
}

async function open(page, address, ready) {
  await page.goto(base + address);
  await page.locator(`main ${ready}`).first().waitFor();
}

async function results(page) {
  await open(page, `/search?${QUERY}`, ".hit");
  for (const name of names) {
    const card = page.locator(".hit", { has: page.locator("h2", { hasText: `Vault ${name}` }) });
    checkText("search", name, await textOf(card), false);
  }
  const rows = await download(page, page.locator(".taking a").first());
  for (const name of names)
    checkText("search's CSV", name, rows.find(([title]) => title === `Vault ${name}`).join(" "), false);
}

/* The page also shows the original document, and cards of other offers, which are left out here. */
async function entryMarkup(page, hit) {
  await open(page, hit.page, "dl.facts");
  return page.locator("main").evaluate((main) => {
    const copy = main.cloneNode(true);
    for (const other of copy.querySelectorAll("pre.code, [aria-labelledby=others]")) other.remove();
    return copy.innerHTML;
  });
}

async function entries(page, hits) {
  for (const name of names) checkText("entry", name, withoutTags(await entryMarkup(page, hits[name])), true);
}

/* Each offer is compared with the current one, and is the table's second column of values. */
async function comparisons(page, hits) {
  for (const name of names.filter((it) => it !== "current")) {
    const chosen = [hits.current, hits[name]].map((it) => `e=${it.participant}.${it.key_hash}`);
    await open(page, `/compare?${chosen.join("&")}`, "table.compare");
    const cells = await page.locator("table.compare tr > td:nth-of-type(2)").all();
    checkText("comparison", name, (await Promise.all(cells.map(textOf))).join(" "), false);
    const rows = await download(page, page.getByRole("link", { name: "This table" }));
    checkText("comparison's CSV", name, rows.map((it) => it[2]).join(" "), false);
  }
}

function same(where, got, wanted) {
  const [left, right] = [got, wanted].map((it) => JSON.stringify(it));
  if (left !== right) wrong.push(`${where}: ${left} instead of ${right}`);
}

const badgesIn = (markup) => [...markup.matchAll(/class="badge[^>]*>([^<]*)/g)].map((it) => it[1]);

/* `labels` are the badges or the cells that may word a warning. */
function checkStanding(where, name, shown, labels) {
  const { wording, warnings: wanted } = standing.offers[name];
  const text = shown.replace(/[\s|:()]+/g, " ");
  for (const [pattern, isWanted] of Object.entries(wording))
    if (new RegExp(pattern).test(text) !== isWanted)
      wrong.push(`${where}, ${name}: ${isWanted ? "lacks" : "has"} "${pattern}"${isWanted ? "" : ` in: ${text.match(`.{0,40}(${pattern})`)[0]}`}`);
  const words = labels.flatMap((it) => it?.split(/, | · /) ?? []); /* a cell may have several */
  const warnings = Object.keys(standing.badges).filter((it) => words.includes(standing.badges[it]));
  same(`${where}, ${name}: warnings`, warnings, wanted);
}

/* One search for each offer, because the page would fold the sizes of a service into one hit. */
async function standingOfOffers(page) {
  const found = await (await fetch(`${base}/v1/search?q=name:depot+kind:service&limit=50`)).json();
  const hits = Object.fromEntries(found.hits.map((it) => [it.name.text.replace("Depot ", ""), it]));
  for (const name of Object.keys(standing.offers)) {
    await open(page, `/search?q=name:depot+name:${name}`, RESULT);
    const card = await page.locator(RESULT).first().innerHTML();
    checkStanding("search", name, withoutTags(card), badgesIn(card));
    const [, row] = await download(page, page.locator(".taking a").first());
    checkStanding("search's CSV", name, row.join(" "), row);
    const entry = await entryMarkup(page, hits[name]);
    checkStanding("entry", name, withoutTags(entry), badgesIn(entry));

    const chosen = [hits[name === "plain" ? "aging" : "plain"], hits[name]].map((it) => `e=${it.participant}.${it.key_hash}`);
    await open(page, `/compare?${chosen.join("&")}`, "table.compare");
    const cells = await page.locator("table.compare tr > :nth-child(3)").all();
    const column = (await Promise.all(cells.map((it) => it.innerHTML()))).join(" ");
    checkStanding("comparison", name, withoutTags(column), badgesIn(column));
    const saved = (await download(page, page.getByRole("link", { name: "This table" }))).map((it) => it[2]);
    checkStanding("comparison's CSV", name, saved.join(" "), saved);
  }
}

/* The page hides the register's rows, and puts what is not on sale after the dearer offers. */
async function standingInLists(page) {
  const titles = async (query) => {
    await open(page, `/search?q=${query}`, RESULT);
    return page.locator(`${RESULT} :is(h2, th) a[href^="/entry/"]`).allInnerTexts();
  };
  same("search: the register's rows", (await titles("depot")).filter((it) => it.includes("27001")), []);
  const onSale = (await titles("name:depot+vcpu:stated+provider:borealis+sort:price"))
    .map((it) => standing.offers[it.trim().replace("Depot ", "")].is_on_sale);
  same("search by price: on sale", onSale.filter((it, at) => it !== onSale[at - 1]), [true, false]);
}

const executablePath = ["/usr/bin/chromium-headless-shell", "/usr/bin/chromium"].find(existsSync);
const browser = await chromium.launch({ executablePath, args: ["--no-sandbox", "--disable-gpu"] });
try {
  const page = await browser.newPage({ locale: "en-GB", reducedMotion: "reduce", acceptDownloads: true });
  page.setDefaultTimeout(60_000);
  const found = await (await fetch(`${base}/v1/search?${QUERY}&limit=50`)).json();
  const hits = Object.fromEntries(found.hits.map((it) => [it.name.text.replace("Vault ", ""), it]));
  await results(page);
  await entries(page, hits);
  await comparisons(page, hits);
  await standingOfOffers(page);
  await standingInLists(page);
} finally {
  await browser.close();
}
assert.equal(wrong.length, 0, wrong.join("\n"));
