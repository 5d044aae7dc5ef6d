/* The way of someone who buys for a hospital and sees this page for the first time: how many clicks lead
 * from the first screen to each thing that he asks, and that he need not scroll for it. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { loaded, ok, reader } from "./reader.mjs";

const seen = async (it, what) => {
  await it.waitFor();
  const inside = await it.evaluate((element) => {
    const { top, bottom } = element.getBoundingClientRect();
    return scrollY === 0 && top >= 0 && bottom <= innerHeight;
  });
  ok(inside, `${what} is not on the first screen`);
};

async function buyer({ locale, words, offer }) {
  const { page, open, close } = await reader({ locale }), t = JSON.parse(readFileSync(`node/web/i18n/${locale}.json`, "utf8"));
  const clicks = {};
  let count = 0;
  const click = async (it) => { await it.click(); count++; };
  const fact = (name) => page.locator(`dt:text-is("${t[`field.${name}`]}") + dd`).first();
  const hits = page.locator(".hit", { has: page.locator(".compare") });

  await open("/");
  await page.keyboard.type(words);
  await page.waitForURL((url) => url.searchParams.get("q") === words);
  await loaded(page);
  await click(page.locator(".hit h2 a", { hasText: offer }));
  await page.getByRole("heading", { level: 1, name: offer }).waitFor();
  for (const name of ["price", "terms", "labels", "locations", "contact", "endpoint"]) await seen(fact(name), name);
  ok(/^35/.test(await fact("price").innerText()) && (await fact("labels").innerText()).includes("HDS"), "neither price nor certificates");
  ok((await fact("contact").innerText()).includes("sante-rivage.example"), "nobody to ask");
  clicks.offer = count;
  await click(page.locator(".lead a").first());
  await seen(page.getByRole("heading", { name: t["provider.published_by"] }), "who answers for the provider");
  clicks.certificate = count;

  count = 0;
  await open("/");
  await page.keyboard.type(words);
  await page.waitForURL((url) => url.searchParams.get("q") === words);
  await loaded(page);
  await page.locator(".hit h2 a", { hasText: offer }).waitFor();
  for (const i of [0, 1]) await click(hits.nth(i).locator(".compare"));
  await click(page.getByRole("button", { name: t["compare.go"] }));
  await page.locator("table.compare thead th").nth(1).waitFor();
  await seen(page.locator("table.compare tr", { has: page.locator(`th:text-is("${t["field.price"]}")`) }), "what both cost");
  clicks.comparison = count;
  assert.deepEqual(clicks, { offer: 1, certificate: 2, comparison: 3 }, `clicks in ${locale}`);
  await close();
}

export async function buying() {
  await buyer({ locale: "de", words: "krankenhaus", offer: "Specialist advice between hospitals" });
  await buyer({ locale: "fr", words: "hôpital", offer: "Téléexpertise entre hôpitaux" });
}
