/* A buyer finds the cheapest machine that is big enough and near her, with and without JavaScript. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { api, base, fc, loaded, ok, reader, sound, until } from "./reader.mjs";

const SIZES = "arch:stated+-category:compute"; // without the samples' machines

const shows = (page, names) =>
  until(async () => (await page.locator("table.machines tbody th > a:first-child").allInnerTexts()).join(" ") === names, `the rows are not ${names}`);

async function choosing(size) {
  const { page, open, close } = await reader({ size });
  await open(`/search?q=${SIZES}`);
  await page.locator("table.machines").waitFor();
  const group = page.locator('details[data-facet="size"]');
  if (!await group.isVisible()) await page.locator(".narrow > summary").click();
  assert.equal(await page.locator('details[data-facet="theme"], details[data-facet="date"]').count(), 0);
  await group.getByLabel("vCPU").fill("8");
  await group.getByLabel("RAM (GB)").fill("32");
  await group.getByRole("button", { name: "Apply" }).click();
  await shows(page, "L8 E8 E16 LG2 EG1");
  ok(/Dresden.*€51\.10.*copy/s.test(await page.locator("tbody tr").nth(1).innerText()), "a row lacks its site, its cost or its origin");
  if (size === "phone") await page.locator(".narrow > summary").click();
  await sound(page, `machines-${size}`);

  const download = page.waitForEvent("download");
  await page.locator(".taking a").first().click();
  const sheet = readFileSync(await (await download).path(), "utf8");
  ok(/,E8,8,32,160,.*Dresden.*,51\.10,/.test(sheet), `the sheet lacks numbers: ${sheet}`);

  await page.locator("thead").getByRole("link", { name: "Disk" }).click();
  await shows(page, "E8 EG1 E16 L8 LG2");
  await page.locator("thead").getByRole("link", { name: "Disk" }).click();
  await shows(page, "E16 EG1 E8 L8 LG2");

  await open(`/search?q=${encodeURIComponent("gpu-memory:>=80GB near:Leipzig+300km monthly:<2000EUR")}`);
  await shows(page, "EG1");
  ok(/1 × NVIDIA H100.*Falkenstein.*96\skm/s.test(await page.locator("tbody").innerText()), "the row lacks its GPU or its distance");
  await page.getByRole("link", { name: "EG1" }).click();
  await page.locator(".area-map circle.area").waitFor();
  await loaded(page);
  await sound(page, `machine-${size}`);
  await close();
}

async function withoutScripts() {
  const { page, close } = await reader({ javaScriptEnabled: false });
  await page.goto(`${base}/search?q=${SIZES}`);
  await page.getByLabel("RAM (GB)").fill("32");
  await page.getByLabel("Near this town").fill("Leipzig");
  await page.getByLabel("Within (km)").fill("200");
  await page.locator("#apply-size").click();
  await shows(page, "E8 E16 EG1");
  await page.locator("thead").getByRole("link", { name: "RAM" }).click();
  await shows(page, "E8 E16 EG1");
  await close();
}

/** These machines' providers say nothing about parent companies. */
async function unknownOwners(javaScriptEnabled) {
  const { page, close } = await reader({ javaScriptEnabled });
  await page.goto(`${base}/search?q=${SIZES}+jurisdiction-only:EU`);
  await loaded(page);
  await page.locator(".chip", { hasText: "No known legal ties outside" }).waitFor();
  await page.locator("table.machines .badge.warn", { hasText: "owners not stated" }).first().waitFor();
  if (javaScriptEnabled) await sound(page, "machines-owners");
  await close();
}

const COPY = `ID,Type,Title,Provider,Variant of,Registered office,Headquarters,Certifications,Documentation,Modified,vCPU,Disk (GB),Number of GPUs,GPU model,Price
alder,Service,Alder <3 Compute,Alder GmbH,,DE,DE,BSI C5,https://alder.example/imprint,2024-03-05,,,,,
heron,Service,Heron,,alder,,,,,,3,0,0.05,A16,48 EUR/month
`;

async function downloaded(page, name = "This table") {
  const [file] = await Promise.all([page.waitForEvent("download"), page.getByRole("link", { name }).click()]);
  return readFileSync(await file.path(), "utf8");
}

/** A size without a disk, which a member has copied from its provider. */
async function copied() {
  const sheet = `${process.env.SCRATCH}/copy.csv`;
  writeFileSync(sheet, COPY);
  fc("fr", "import", sheet, "--base", "https://copy.example/");
  const query = "/search?q=vcpu:3+certified:c5";
  await until(async () => (await api(`/v1${query}`)).total === 1, "the copy does not arrive");
  const [hit] = (await api(`/v1${query}`)).hits;
  const check = (where, text, ...wanted) => {
    for (const it of ["Stated by Hub Loire SAS, not by the provider", ...wanted]) ok(text.includes(it), `${where} lacks ${it}: ${text}`);
    ok(!/Stated by the provider|of its own in this catalogue\.$/m.test(text), `${where} calls a copy the provider's: ${text}`);
  };

  const { page, open, close } = await reader();
  await open(query);
  await shows(page, "Heron");
  check("the row", await page.locator("section:has(table.machines)").innerText(), "Claimed: BSI C5", "no disk", "0.05 × NVIDIA A16");
  await sound(page, "copy-row");
  check("the table's download", await downloaded(page));
  check("the export", await downloaded(page, "All matches"), "https://alder.example/imprint");

  for (const [name, address] of [["page", hit.page], ["comparison", `/compare?e=${hit.participant}.${hit.key_hash}`]]) {
    await open(address);
    await page.locator('.basis a[href="https://alder.example/imprint"]').waitFor();
    check(`the ${name}`, await page.locator("main").innerText(), "no disk included", "Source: alder.example/imprint", "2024");
    await sound(page, `copy-${name}`);
  }
  check("the comparison's download", await downloaded(page), "Disk (GB),0\r\n", "https://alder.example/imprint");
  await close();
}

const DOLLARS = `ID,Type,Title,Provider,vCPU,Architecture,Price
plover,Service,Plover,Plover Inc,77,x86-64,110 USD/month
ruff,Service,Ruff,Ruff SA,77,x86-64,100 EUR/month
snipe,Service,Snipe,Snipe Oy,77,,120 EUR/month
`;
const WANTED = "/search?q=vcpu:77+arch:x86-64";

async function inOneCurrency(javaScriptEnabled, size) {
  const { page, close } = await reader({ javaScriptEnabled, size });
  const has = (pattern) => until(async () => pattern.test(await page.locator("main").innerText()), `the page lacks ${pattern}`);
  const look = (name) => javaScriptEnabled && sound(page, `${name}-${size}`);
  await page.goto(base + WANTED);
  await loaded(page);
  await shows(page, "Plover Ruff");
  await has(/≈\s€88.*USD\s110.*rate 1\sEUR = 1\.25\sUSD of .*Invented rates for the demo, signed by Hub Loire SAS/s);
  await look("converted");
  await page.getByLabel("Show costs in").selectOption("CHF");
  if (!javaScriptEnabled) await page.locator(".above > button").click();
  await has(/≈\sCHF\s83\.60/);

  await page.getByRole("link", { name: "1 more does not state its architecture" }).click();
  await shows(page, "Snipe");
  await has(/not known to meet your filter.*CHF\s114/s);
  await look("unstated");
  await page.locator(".chip", { hasText: "Architecture: not stated" }).click();
  await shows(page, "Plover Ruff");
  ok(/Monthly cost \(CHF\)[^]*,83\.60,/.test(await downloaded(page)), "the sheet lacks the converted cost");
  ok((await page.locator(".feed a").getAttribute("href")).endsWith("currency=CHF"), "the feed lacks the currency");
  for (const name of ["Plover", "Ruff"]) await page.getByRole("checkbox", { name: `Compare: ${name}` }).check();
  await page.getByRole("button", { name: "Compare side by side" }).click();
  await page.locator("td", { hasText: "83.60" }).locator(".cheapest").waitFor();
  assert.equal(await page.locator(".cheapest").count(), 1);
  await look("cheapest");
  await page.getByRole("link", { name: "Plover", exact: true }).click();
  await page.locator("h1", { hasText: "Plover" }).waitFor();
  await has(/≈\sCHF\s83\.60 \(USD\s110, rate 1\sCHF = 1\.31579\sUSD of .*signed by Hub Loire SAS/s);
  await close();
}

export async function currencies() {
  const [sheet, rates] = ["dollars.csv", "rates.xml"].map((name) => `${process.env.SCRATCH}/${name}`);
  writeFileSync(sheet, DOLLARS);
  fc("fr", "import", sheet, "--base", "https://birds.example/");
  await until(async () => (await api("/v1/search?q=vcpu:77")).total === 3, "the sizes do not arrive");
  const { page, open, close } = await reader();
  await open(WANTED);
  await page.locator("code", { hasText: "fedcat source add" }).waitFor();
  assert.equal(await page.getByLabel("Show costs in").count(), 0);

  writeFileSync(rates, execFileSync("node/examples/machines/exchange-rates"));
  fc("fr", "import", rates);
  await until(async () => (await api("/v1/search?currency=auto")).conversion.rates === "current", "the rates do not arrive");
  await open(`${WANTED}&unstated=arch`);
  await shows(page, "Snipe");
  await page.locator("#query").fill("vcpu:77 arch:x86-64 monthly:<90CHF");
  await shows(page, "Plover");
  assert.equal(await page.locator("#currency :checked").innerText(), "CHF");
  await close();
  for (const size of ["wide", "phone"]) await inOneCurrency(true, size);
  await inOneCurrency(false, "wide");
}

export async function machines() {
  fc("fr", "import", "tests/e2e/machines.csv", "--base", "https://m.example/");
  await until(async () => (await api(`/v1/search?q=${SIZES}+jurisdiction-only:EU`)).total === 7, "the sizes do not arrive");
  for (const size of ["wide", "phone"]) await choosing(size);
  await withoutScripts();
  for (const javaScriptEnabled of [true, false]) await unknownOwners(javaScriptEnabled);
  await copied();
}
