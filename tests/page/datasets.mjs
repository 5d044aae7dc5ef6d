/* A dataset's page and card, and the header and footer around them. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { placeOf, put } from "./entries.mjs";
import { api, base, browser, entry, loaded, ok, reader, sound } from "./reader.mjs";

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
  ok(await page.locator(".files > li:visible").count() === 10, "a long list of files is not folded");
  await page.locator("summary", { hasText: "Show more" }).press("Enter");
  await page.locator(".files > li").nth(14).waitFor();
  ok(await page.getByRole("link", { name: /^Download ?: Sample/ }).getAttribute("href") === "https://hub-fr.example/sample.csv", "no download link");
  assert.match(await page.locator(".files > li", { hasText: "Sample" }).innerText(), /CSV\s+1\.5\skB\s+CC0/);
  assert.deepEqual([/CC0/.test(await fact("Licence")), /BY-NC/.test(await fact("Licence")), await fact("Last changed"), await fact("Published")], [true, true, "1 March 2024", "2019"]);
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
  assert.match(await page.locator(".hit").first().innerText(), /CSV[^]*CC0[^]*Updated: 1 March 2024/);
  await close();
}

const reefs = {
  "@context": trees["@context"], "@id": "https://hub-fr.example/reefs", "@type": "dcat:Dataset", "dct:language": "et", "dct:modified": "2024-01-31",
  "dct:title": Object.entries({ et: "Mereriffid", en: "Fiji reefs", ca: "Esculls" }).map(([language, text]) => ({ "@value": text, "@language": language })),
  "dct:publisher": { "@id": "https://ror.example/05x", "foaf:name": ["Ministry of Fish", "Tax Office"] },
  "dcat:theme": ["http://inspire.ec.europa.eu/theme/cp", "http://inspire.ec.europa.eu/metadata-codelist/TopicCategory/planningCadastre", "https://ror.example/themes/xyz"].map((it) => ({ "@id": it })),
  "dct:spatial": ["FXX", { "@id": "http://data.europa.eu/nuts/code/DE21" }, { "@id": "https://ror.example/places/Q42" }, { "dcat:bbox": "MULTIPOLYGON(((176 -21,179 -21,179 -12,176 -21)),((-179 -21,-176 -21,-176 -12,-179 -21)))" }],
  "dcat:distribution": { "dct:format": "text/csv", "dcat:downloadURL": { "@id": "https://hub-fr.example/reefs.csv" } },
};
const published = (dataset) => {
  put("fr", JSON.stringify(dataset));
  return placeOf(dataset["@id"]);
};

/* Names instead of codes, in the reader's language. */
export async function inWords() {
  const place = await published(reefs), codes = /\bcp\b|planningCadastre|xyz|FXX|DE21|Q42|ror\.example|Mereriffid/;
  await published({ ...reefs, "@id": `${reefs["@id"]}/2`, "dct:title": "Other reefs", "dcat:theme": [], "dct:spatial": [], "dct:publisher": { "foaf:name": "Reef Watch" } });
  const { page, open, close } = await reader({ locale: "fr-FR" });
  const shown = async (at) => {
    await open(at);
    await loaded(page);
    for (const group of await page.locator(".facet:not([open]) > summary").elementHandles()) await group.click();
    return page.locator("main").innerText();
  };
  const plain = async (at, languages) => (await fetch(base + at, { headers: { "Accept-Language": languages } })).text();
  const found = await shown("/search?q=reefs");
  for (const text of [await shown(place), found]) {
    assert.doesNotMatch(text, codes);
    for (const name of ["Fiji reefs", "Hub Loire SAS", "Parcelles cadastrales", "Planification et cadastre", "France", "Oberbayern"]) ok(text.includes(name), `no ${name} in ${text}`);
  }
  assert.doesNotMatch(found, /Ministry/);
  assert.match(await shown(`/compare?e=${place.slice(7).replace("/", ".")}`), /Fournisseur\s+Hub Loire SAS/);
  assert.match(await plain("/v1/search.atom?q=mereriffid", "fr"), /<author><name>Hub Loire SAS</);
  assert.match(await plain(place, "fr"), /"publisher":\{"@type":"Organization","name":"Hub Loire SAS"/);
  ok((await api("/v1/search?q=provider:tax+reefs")).hits[0].key === reefs["@id"], "one of several publishers is not found");

  assert.match(await plain(place, "en;q=0.2, ca;q=0.5, de-AT"), /<bdi>Esculls<[^]*31\. Jänner 2024/);
  assert.match(await plain("/search?q=mereriffid", "de-AT, ca, en"), /Esculls[^]*31\. Jänner 2024/);
  await close();
}

export async function datasetPage() {
  const { page, open, close } = await reader({ colorScheme: "dark" });
  await open(await published(reefs));
  assert.deepEqual(await page.locator("main .button.main").evaluateAll((all) => all.map((it) => [it.closest("header") !== null, it.href])), [[true, "https://hub-fr.example/reefs.csv"]]);
  ok(await page.locator("pre:visible").count() === 0 && await page.getByRole("button", { name: "Check in this browser" }).count() === 0, "the source or the proof is not folded");
  ok(await page.getByText("No licence stated").isVisible(), "a missing licence is not mentioned");
  await sound(page, "dataset-map");
  const map = page.getByRole("img", { name: /^Map of the area covered: .*Oberbayern/ });
  const [west, east] = await map.locator("rect.area").evaluateAll((all) => all.map((it) => it.x.baseVal.value).sort((a, b) => a - b));
  ok(west > 0 && east > west && east - west < 100 && await map.locator(".land path").count() > 100, "areas on both sides of the antimeridian are not drawn side by side");
  await open(await published({ ...reefs, "dct:spatial": "FXX" }));
  await page.locator(".area-map .covered").first().waitFor();

  const sample = JSON.parse(readFileSync("node/samples/fr/sante-rivage/imagerie-poumon.json", "utf8").replaceAll("imagerie-poumon", "attested"));
  put("fr", JSON.stringify({ ...sample, issuer: "did:web:notary.example" }));
  await open(await placeOf(sample.id));
  const getting = await page.locator("[aria-labelledby=getting]").innerText();
  ok(getting.includes("participant ID") && !getting.includes("notary"), `the issuer is shown as the seller: ${getting}`);
  await close();
}

export async function reuse() {
  const { page, open, close } = await reader({ locale: "fr", size: "phone" });
  const fact = (name) => page.locator(`dt:text-is("${name}") + dd`).innerText();
  const desk = (mail) => ({ "vcard:fn": "Reef desk", "vcard:hasEmail": { "@id": `mailto:${mail}@hub-fr.example` } });
  const place = await published({ ...reefs, "@id": `${reefs["@id"]}/terms`, "dct:rights": "For teaching only. ".repeat(40), "dct:accrualPeriodicity": "asNeeded",
    "dcat:contactPoint": [desk("a"), desk("b")], "dcat:distribution": { "dct:format": "PDF", "dcat:downloadURL": { "@id": "https://hub-fr.example/manual.pdf" },
      "dcat:accessService": { "dcat:endpointURL": { "@id": "https://hub-fr.example/api" } } } });
  const free = await published({ ...reefs, "@id": `${reefs["@id"]}/free`, "dct:title": "Atolls", "dct:license": { "@id": "http://www.usa.gov/publicdomain/label/1.0/" } });
  const shown = async (at) => { await open(at); return page.locator("main").innerText(); };
  const terms = await shown(place);
  for (const text of ["Voir les conditions d’utilisation", "selon les besoins", "manual.pdf"]) ok(terms.includes(text), `no ${text} in ${terms}`);
  for (const at of [free, "/search?q=atolls"]) assert.match(await shown(at), /^(?![^]*Public domain)[^]*Domaine public/);
  await open(place);
  ok(await page.locator("main .button.main").getAttribute("href") === "https://hub-fr.example/api", "the main button leads to a manual");
  ok((await fact("Droits")).length < 300, "long rights are not folded");
  await sound(page, "dataset-terms");
  const compared = await shown(`/compare?e=${place.slice(7).replace("/", ".")}`);
  assert.deepEqual([compared.match(/Reef desk/g).length, compared.match(/21°\sS/g).length], [1, 2]);

  const old = "https://hub-fr.example/expired";
  put("fr", JSON.stringify({ "@context": ["https://www.w3.org/ns/credentials/v2"], id: old, type: ["VerifiableCredential"], issuer: "did:web:hub-fr.example",
    validUntil: "2021-03-01T12:00:00Z", credentialSubject: { id: `${old}#it`, type: "gx:ServiceOffering", "gx:name": "Old" } }));
  await open(await placeOf(old));
  assert.match(await page.locator(".entry > header").innerText(), /Expiré le 1 mars 2021/);
  await open("/search?q=hospital");
  await loaded(page);
  ok(await page.locator(".also .chip bdi").first().getAttribute("lang") === "fr", "the reader's synonyms do not come first");
  await close();
}

export async function smallScreens() {
  const { page, open, close } = await reader({ locale: "fr" });
  await open("/");
  await loaded(page);
  ok(await page.evaluate(() => document.documentElement.scrollHeight) < 2600 && await page.locator(".facets fieldset:visible").count() <= 3, "the front page is too long");
  await page.locator("[data-facet=license] > summary").press("Enter");
  await page.locator("#f-kind-dataset").click();
  await loaded(page);
  ok(await page.locator("[data-facet=license] input").first().isVisible(), "a new result closes a group that the reader opened");
  await page.setViewportSize({ width: 390, height: 844 });
  for (const at of ["/", "/search?q=stockage"]) {
    await open(at);
    const { y } = await page.locator(".home-sections .card, .hit").first().boundingBox();
    ok(y < 380, `the first card of ${at} begins at ${y} pixels`);
  }
  await open(`/compare?${["/gpu-lyon", "/traduction", "/guichet"].map((it) => `e=${entry(it).slice(7).replace("/", ".")}`).join("&")}`);
  const { x, width } = await page.locator("table.compare thead th").nth(2).boundingBox();
  ok(x + width <= 390, "the third offer is off the screen");
  await close();
}

export async function frame() {
  const { page, open, close } = await reader({ size: "phone" });
  await open("/search?q=gpu");
  ok(await page.locator(".brand").innerText() === "European Demo Space" && (await page.title()).endsWith("European Demo Space"), "the federation is not named");
  await page.locator(".hit, table.machines").first().waitFor();
  await page.getByRole("link", { name: "Skip to results" }).press("Enter");
  ok(await page.locator("#results:focus").count() === 1, "the skip link does not lead to the results");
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
  await plain.waitForURL("**/changes");
  await context.close();
}
