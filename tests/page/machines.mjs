/* A buyer finds the cheapest machine that is big enough and near her, with and without JavaScript. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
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
  await shows(page, "L8 E8");
  ok(/Dresden.*€51\.10.*Copied by/s.test(await page.locator("tbody tr").last().innerText()), "a row lacks its site, its cost or its signer");
  if (size === "phone") await page.locator(".narrow > summary").click();
  await sound(page, `machines-${size}`);

  const download = page.waitForEvent("download");
  await page.locator(".taking button").first().click();
  const sheet = readFileSync(await (await download).path(), "utf8");
  ok(/,51\.1,"EUR","Dresden","",8,32,160,/.test(sheet) && sheet.includes('"EG1"'), "the sheet lacks numbers or sizes");

  await page.getByRole("button", { name: "2 more" }).click();
  await shows(page, "E8 E16 EG1");
  await page.locator("thead").getByRole("button", { name: "Disk" }).click();
  await shows(page, "E8 EG1 E16");
  await page.locator("thead").getByRole("button", { name: "Disk" }).click();
  await shows(page, "E16 EG1 E8");

  await open(`/search?q=${encodeURIComponent("gpu-memory:>=80GB near:Leipzig+300km monthly:<2000EUR")}`);
  await shows(page, "EG1");
  ok(/1 × h100.*Falkenstein.*96\skm/s.test(await page.locator("tbody").innerText()), "the row lacks its GPU or its distance");
  await page.getByRole("link", { name: "EG1" }).click();
  await page.locator(".area-map circle.area").waitFor();
  await loaded(page);
  await sound(page, `machine-${size}`);
  await close();
}

async function withoutScripts() {
  const { page, close } = await reader({ javaScriptEnabled: false });
  await page.goto(`${base}/search?q=${SIZES}`);
  await page.locator(".plain-filters summary").click();
  await page.getByLabel("RAM (GB)").fill("32");
  await page.getByLabel("Near this town").fill("Leipzig");
  await page.getByLabel("Within (km)").fill("200");
  await page.getByRole("button", { name: "Apply" }).click();
  await shows(page, "E8");
  await page.getByRole("link", { name: "2 more" }).click();
  await page.locator("thead").getByRole("link", { name: "RAM" }).click();
  await shows(page, "E8 E16 EG1");
  await close();
}

export async function machines() {
  fc("fr", "import", "tests/e2e/machines.csv", "--base", "https://m.example/");
  await until(async () => (await api(`/v1/search?q=${SIZES}+jurisdiction-only:EU`)).total === 7, "the sizes do not arrive");
  for (const size of ["wide", "phone"]) await choosing(size);
  await withoutScripts();
}
