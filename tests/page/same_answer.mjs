/* The page and its downloads show no ended, unverified or copied fact without its mark.
 *   argv: URL MARKS     MARKS: the file marks.json of tests/e2e/awkward_offers.py */
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { chromium } from "playwright-core";

const [base, marksFile] = process.argv.slice(2);
const marks = JSON.parse(readFileSync(marksFile, "utf8"));
const names = Object.keys(marks.offers);
const QUERY = "q=name:vault+kind:service";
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
  const cellsOf = (line) => [...line.matchAll(/"((?:[^"]|"")*)"|[^,\ufeff]+/g)].map((it) => it[1] ?? it[0]);
  return readFileSync(await file.path(), "utf8").trimEnd().split("\r\n").map(cellsOf);
}

async function open(page, address, ready) {
  await page.goto(base + address);
  await page.locator(`main:not([aria-busy], :has([data-served], [aria-busy])) ${ready}`).first().waitFor();
}

async function results(page) {
  await open(page, `/search?${QUERY}`, ".hit");
  for (const name of names) {
    const card = page.locator(".hit", { has: page.locator("h2", { hasText: `Vault ${name}` }) });
    checkText("search", name, await textOf(card), false);
  }
  const rows = await download(page, page.locator(".taking button").first());
  for (const name of names)
    checkText("search's CSV", name, rows.find(([title]) => title === `Vault ${name}`).join(" "), false);
}

/* The page also shows the original document, and cards of other offers, which are left out here. */
async function entries(page, hits) {
  for (const name of names) {
    await open(page, hits[name].page, "dl.facts");
    const markup = await page.locator("main").evaluate((main) => {
      const copy = main.cloneNode(true);
      for (const other of copy.querySelectorAll("pre.code, [aria-labelledby=others]")) other.remove();
      return copy.innerHTML;
    });
    checkText("entry", name, withoutTags(markup), true);
  }
}

/* Each offer is compared with the current one, and is the table's second column of values. */
async function comparisons(page, hits) {
  for (const name of names.filter((it) => it !== "current")) {
    const chosen = [hits.current, hits[name]].map((it) => `e=${it.participant}.${it.key_hash}`);
    await open(page, `/compare?${chosen.join("&")}`, "table.compare");
    const cells = await page.locator("table.compare tr > td:nth-of-type(2)").all();
    checkText("comparison", name, (await Promise.all(cells.map(textOf))).join(" "), false);
    const rows = await download(page, page.getByRole("button", { name: "As a table" }));
    checkText("comparison's CSV", name, rows.map((it) => it[2]).join(" "), false);
  }
}

async function formulas(page) {
  const texts = [..."=+-@＝＋－＠"].map((sign) => `${sign}1`);
  const line = await page.evaluate(async (cells) => {
    const script = document.querySelector("script[type=module][src]").src;
    return (await import(new URL("csv.js", script).href)).csvOf([cells]);
  }, texts);
  assert.equal(line, `\ufeff${texts.map((it) => `"'${it}"`).join(",")}\r\n`);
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
  await formulas(page);
} finally {
  await browser.close();
}
assert.equal(wrong.length, 0, wrong.join("\n"));
