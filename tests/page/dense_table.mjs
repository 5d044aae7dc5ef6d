/* The table of machines fits twelve rows on a laptop, takes further columns, and leads to a comparison. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { api, base, fc, loaded, ok, reader, sound, until } from "./reader.mjs";

const LAPTOP = { width: 1366, height: 768 };
const SEARCH = `/search?q=${encodeURIComponent("cheapest server with 200 cores and 512 GB")}`;
const TOWNS = ["Leipzig (DE)", "Helsinki (FI)", "Porto (PT)", "Amsterdam (NL)"];
const COUNT = 24; // more than one page

function sheet() {
  const lines = ["ID,Type,Title,Provider,Data stored in,vCPU,RAM (GB),Disk (GB),Architecture,Dedicated CPU,Price"];
  for (let i = 0; i < COUNT; i++) {
    const arch = i % 4 === 0 ? "arm64" : "x86-64";
    const dedicated = i % 3 === 0 ? "no" : "yes";
    const price = i < COUNT - 1 ? `${1 + i / 4} EUR/hour excl. VAT` : "9000 EUR/month excl. VAT";
    lines.push(`m${i},Service,g${i}.metal-48xl,Rowan ${i} Cloud GmbH,${TOWNS[i % 4]},200,512,${i === 1 ? 0 : 960},${arch},${dedicated},${price}`);
  }
  return `${lines.join("\n")}\n`;
}

async function looking(name, options) {
  const { page, open, close } = await reader(options);
  await open(SEARCH);
  const rows = page.locator("table.machines tbody tr");
  await rows.first().waitFor();
  await sound(page, `table-${name}`);
  if (options.viewport) {
    const { y, height } = await rows.nth(11).boundingBox();
    ok(y + height <= LAPTOP.height, `${name}: the twelfth row ends at ${y + height}`);
  }
  for (const i of [0, 1, 2]) await rows.nth(i).locator(".compare").click();
  await page.locator("#comparing .main").click();
  await page.locator("table.compare").waitFor();
  await sound(page, `comparison-${name}`);
  if (name === "light") {
    const labels = await page.locator("table.compare tbody th").allInnerTexts();
    assert.deepEqual(labels.slice(0, 4), ["vCPU", "RAM", "Disk", "Monthly cost"]);
  }
  await close();
}

async function addingColumns(javaScriptEnabled) {
  const { page, close } = await reader({ javaScriptEnabled, viewport: LAPTOP });
  const heading = page.locator("thead th", { hasText: "Per vCPU" });
  await page.goto(base + SEARCH);
  await loaded(page);
  const { y, height } = await page.locator("tbody tr").nth(11).boundingBox();
  ok(y + height <= LAPTOP.height, `the twelfth row ends at ${y + height}`);
  await page.locator(".column-choice summary").click();
  await page.locator(".column-choice").getByLabel("Per vCPU").check();
  if (!javaScriptEnabled) await page.locator(".above > button").click();
  await heading.waitFor();
  ok(page.url().includes("column=per-vcpu"), "the address lacks the column");
  ok(/€730.*€3\.65.*ARM.*shared cores/s.test(await page.locator("tbody tr").first().innerText()), "the first row lacks a cost or a mark");
  ok(/^All rows: excl\. VAT · assumes 730/.test(await page.locator("p.footnote").innerText()), "no footnote for all rows");
  if (javaScriptEnabled) {
    await sound(page, "table-columns");
    await page.locator(".more a").click();
    await page.locator("tbody tr").nth(COUNT - 1).waitFor();
    assert.match(await page.locator("ol.footnote").innerText(), /^assumes 730/);
  }
  await page.locator("thead .ram > *").click();
  await page.locator("thead .ram[aria-sort]").waitFor();
  await page.reload();
  await heading.waitFor();
  await close();
}

export async function denseTable() {
  const file = `${process.env.SCRATCH}/dense.csv`;
  writeFileSync(file, sheet());
  fc("fr", "import", "--quiet", file, "--base", "https://dense.example/");
  await until(async () => (await api("/v1/search?q=vcpu:200")).total === COUNT, "the machines do not arrive");
  await looking("light", { viewport: LAPTOP });
  await looking("dark-de", { viewport: LAPTOP, colorScheme: "dark", locale: "de" });
  await looking("fi", { viewport: LAPTOP, locale: "fi" });
  await looking("phone", { size: "phone" });
  for (const javaScriptEnabled of [true, false]) await addingColumns(javaScriptEnabled);
}
