/* A dataset's page and card, and the header and footer around them. */
import assert from "node:assert/strict";
import { placeOf, put } from "./entries.mjs";
import { base, browser, ok, reader, sound } from "./reader.mjs";

const id = "https://hub-fr.example/trees";
const trees = {
  "@context": { dcat: "http://www.w3.org/ns/dcat#", dct: "http://purl.org/dc/terms/", foaf: "http://xmlns.com/foaf/0.1/", vcard: "http://www.w3.org/2006/vcard/ns#" },
  "@id": id, "@type": "dcat:Dataset", "dct:language": "fr",
  "dct:title": [{ "@value": "Straatbomen", "@language": "nl" }, { "@value": "Arbres des rues", "@language": "fr" }],
  "dct:description": "Les platanes de la ville.", "dct:publisher": { "foaf:name": "HUB LOIRE S.A.S." }, "dct:issued": "2019", "dct:modified": "2024-03-01",
  "dcat:contactPoint": { "vcard:hasEmail": { "@id": "mailto:trees@hub-fr.example?bcc=other@hub-fr.example" } },
  "dcat:distribution": [
    { "dct:title": "Sample", "dct:format": "text/csv", "dcat:byteSize": 1500, "dct:license": { "@id": "http://creativecommons.org/publicdomain/zero/1.0/" }, "dcat:downloadURL": { "@id": "https://hub-fr.example/sample.csv" } },
    { "dct:title": "Script", "dct:license": { "@id": "https://creativecommons.org/licenses/by-nc/4.0/" }, "dcat:downloadURL": { "@id": "javascript:go()" } },
    ...Array.from({ length: 13 }, (_, i) => ({ "dcat:accessURL": { "@id": `https://hub-fr.example/year-${i}` } }))],
};

export async function datasets() {
  put("fr", JSON.stringify(trees));
  const place = await placeOf(id), { page, open, close } = await reader({ timezoneId: "America/Los_Angeles" });
  const fact = (name) => page.locator(`dt:text-is("${name}") + dd`).innerText();
  await open(place);
  ok(await page.locator("h1").innerText() === "Arbres des rues", "the title is not in the document's own language");
  ok(await page.locator(".files > li").count() === 10, "a long list of files is not folded");
  await page.getByRole("button", { name: "Show more" }).press("Enter");
  await page.locator(".files > li").nth(14).waitFor();
  ok(await page.getByRole("link", { name: /^Download ?: Sample/ }).getAttribute("href") === "https://hub-fr.example/sample.csv", "no download link");
  assert.match(await page.locator(".files > li", { hasText: "Sample" }).innerText(), /CSV\s+1\.5 kB\s+CC0/);
  assert.deepEqual([/CC0/.test(await fact("Licence")), /BY-NC/.test(await fact("Licence")), await fact("Last changed"), await fact("Published")], [true, true, "March 1, 2024", "2019"]);
  const links = await page.locator("main a").evaluateAll((all) => all.map((it) => it.href));
  assert.deepEqual(links.filter((it) => !it.startsWith("http")), ["mailto:trees@hub-fr.example"]);
  assert.doesNotMatch(await page.locator("main").innerText(), /named only by this document|not stated|Offered by/);
  ok(await page.locator(".citation").innerText() === `HUB LOIRE S.A.S. (2019). Arbres des rues. ${id}`, "no citation");
  await sound(page, "dataset");
  await page.setViewportSize({ width: 360, height: 740 });
  await open(`${place}?lang=nl`);
  ok(await page.locator("h1").innerText() === "Straatbomen", "the title is not in the reader's language");
  await sound(page, "dataset-phone");
  await open("/search?q=straatbomen");
  assert.match(await page.locator(".hit").first().innerText(), /CSV[^]*CC0[^]*Updated: March 1, 2024/);
  await close();
}

export async function frame() {
  const { page, open, close } = await reader({ size: "phone" });
  await open("/search?q=gpu");
  ok(await page.locator(".brand").innerText() === "European Demo Space" && (await page.title()).endsWith("European Demo Space"), "the federation is not named");
  await page.locator(".hit").first().waitFor();
  await page.getByRole("link", { name: "Skip to results" }).press("Enter");
  ok(await page.locator(".results:focus").count() === 1, "the skip link does not lead to the results");
  await page.locator(".menu summary").press("Enter");
  await sound(page, "menu");
  await page.keyboard.press("Escape");
  ok(!await page.locator(".menu a").first().isVisible(), "Escape does not close the menu");
  await close();

  const context = await browser.newContext({ javaScriptEnabled: false }), plain = await context.newPage();
  await plain.goto(`${base}/search?q=gpu`);
  ok(await plain.locator(".skip").getAttribute("href") === "#results" && await plain.locator("#results").count() === 1, "no skip link without JavaScript");
  await plain.locator(".menu summary").focus();
  for (const key of ["Enter", "Tab", "Enter"]) await plain.keyboard.press(key);
  await plain.waitForURL("**/federation");
  await context.close();
}
