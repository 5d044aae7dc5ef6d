/* A hospital's purchaser narrows cloud offers down with the page's boxes, and compares what is left. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import path from "node:path";
import { api, fc, loaded, ok, reader, scratch, sound, until } from "./reader.mjs";

const titles = async (page) => (await page.locator(".hit h2").allInnerTexts()).sort();
const shows = (page, names) => until(async () => (await titles(page)).join() === names.map((it) => `Offer ${it}`).join(), `the hits are not ${names}`);

async function unfold(page, facet) {
  const group = page.locator(`details[data-facet="${facet}"]`);
  await group.waitFor({ state: "attached" });
  for (const outer of [".narrow", ".more-filters"]) {
    const closed = page.locator(`${outer}:not([open])`, { has: group });
    if (await closed.locator("> summary").isVisible()) await closed.locator("> summary").click();
  }
  if (await group.getAttribute("open") === null) await group.locator("> summary").click();
  return group;
}

async function tick(page, facet, name) {
  await (await unfold(page, facet)).getByRole("checkbox", { name }).first().check();
  await page.waitForURL((url) => url.searchParams.has(facet));
  await loaded(page);
}

async function narrowing(size) {
  const { page, open, close } = await reader({ size });
  await open("/search?q=name:offer");
  await tick(page, "category", /^Storage/);
  await shows(page, ["coded", "mirrored", "sovereign", "subsidiary"]);
  await tick(page, "hosting-only", /^European Union/);
  await shows(page, ["sovereign", "subsidiary"]);
  const card = page.locator(".hit", { hasText: "Offer subsidiary" });
  ok(/Stated by Hub Loire SAS, not by the provider: .*SecNumCloud/.test(await card.innerText()), "a claim does not say whose it is");
  ok(/Law of .*United States/.test(await card.innerText()), "the card hides the parent company's law");
  await sound(page, `purchasing-${size}`);
  await tick(page, "jurisdiction-only", /^European Union/);
  await shows(page, ["sovereign"]);

  await open("/search?q=name:offer&price=paid");
  const price = await unfold(page, "price");
  await price.getByLabel("Highest monthly cost").fill("8,5");
  await price.getByRole("button", { name: "Apply" }).click();
  await shows(page, ["subsidiary"]);
  await close();
}

async function comparing(size) {
  const { page, open, close } = await reader({ size });
  const ids = await Promise.all(["sovereign", "subsidiary", "retired"].map(async (name) => {
    const [hit] = (await api(`/v1/search?q=key:https://cloud.example/${name}`)).hits;
    return `${hit.participant}.${hit.key_hash}`;
  }));
  await open(`/entry/${ids[0].replace(".", "/")}`);
  const certificates = page.locator('dd[data-row="labels"]');
  ok((await certificates.innerText()).includes("Stated by Hub Loire SAS, not by the provider"), "certificates look checked");
  ok(await certificates.evaluate((it) => getComputedStyle(it).fontWeight) === "400", "claimed certificates are bold");
  await sound(page, `cloud-offer-${size}`);

  await open(`/compare?${ids.map((id) => `e=${id}`).join("&")}`);
  await page.locator("thead .badge", { hasText: "Retired" }).waitFor();
  await sound(page, `cloud-comparison-${size}`);
  const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("link", { name: "This table" }).click()]);
  const table = readFileSync(await download.path(), "utf8");
  for (const text of ["State,Active,Active,Retired", "€9 per month", "Monthly cost", "parent company: United States (Cloud Inc.)", "Time until deletion: 30 days", "Stated by Hub Loire SAS, not by the provider"])
    ok(table.includes(text), `the download lacks ${text}: ${table}`);
  await close();
}

async function warnings() {
  const { page, open, close } = await reader();
  for (const [name, badge] of [["retired", "Retired"], ["expired", "Expired"], ["forged", "Invalid signature"]]) {
    await open(`/search?q=key:https://cloud.example/${name}`);
    await page.locator(".hit .badge", { hasText: badge }).waitFor();
    await page.locator(".hit h2 a").click();
    await page.getByRole("heading", { level: 1, name }).waitFor();
    const badges = await page.locator("article header .badge:not(.kind)").allInnerTexts();
    ok(badges.length === 1 && badges[0].startsWith(badge), `${name} is marked as ${badges}`);
  }
  await open("/search?q=key:https://cloud.example/files");
  await page.locator(".hit h2 a").click();
  await page.locator(".files li", { hasText: "first.csv" }).locator(".badge", { hasText: "Withdrawn" }).waitFor();
  assert.equal(await page.locator(".actions .button.main").getAttribute("href"), "https://cloud.example/second.csv");
  await close();
}

export async function purchasing() {
  const folder = path.join(scratch, "cloud");
  execFileSync("python3", ["tests/e2e/cloud_offers.py", folder]);
  fc("fr", "publish", "--quiet", folder);
  for (const size of ["wide", "phone"]) {
    await narrowing(size);
    await comparing(size);
  }
  await warnings();
}
