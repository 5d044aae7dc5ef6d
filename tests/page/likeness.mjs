/* The server calls countries, and writes days and prices, as a browser does in each language. It also knows the
 * languages that the browser does not (Chromium has neither Irish nor Maltese). */
import { readdirSync } from "node:fs";
import { base, browser, entry, ok, reader } from "./reader.mjs";

const place = entry("/gpu-lyon");

/* Whose it is, and what its document says. */
const plainly = (text) => text.replace(/\s+/g, " "); /* some versions of ICU have blanks that do not break */
const told = async (page) => ({ country: (await page.locator("[data-row=country]").innerText()).split("\n")[0], values: (await page.locator("main dd").allTextContents()).map(plainly) });

export async function likeness() {
  const languages = readdirSync("node/web/i18n").map((name) => name.slice(0, 2));
  const { page, open, close } = await reader(), context = await browser.newContext({ javaScriptEnabled: false }), plain = await context.newPage();
  await open("/check");
  const known = await page.evaluate((all) => all.map((language) => Intl.DisplayNames.supportedLocalesOf(language).length > 0 && {
    country: new Intl.DisplayNames(language, { type: "region" }).of("FR"), until: new Intl.DateTimeFormat(language, { dateStyle: "long" }).format(new Date("2047-11-18T12:00:00Z")),
    price: new Intl.NumberFormat(language, { style: "currency", currency: "EUR" }).format(2.4),
  }), languages);
  for (const [i, language] of languages.entries()) {
    await plain.goto(`${base}${place}?lang=${language}`);
    const { country, values } = await told(plain);
    if (known[i]) {
      ok(country === known[i].country, `${country} is not ${known[i].country}`);
      ok(values.includes(plainly(known[i].until)), `not until ${known[i].until} in ${language}: ${values.join("; ")}`);
      ok(values.some((it) => it.includes(plainly(known[i].price))), `not for ${known[i].price} in ${language}: ${values.join("; ")}`);
      continue;
    }
    const days = values.filter((it) => /^\d.* (2025|2047)$/.test(it));
    ok(country !== "France" && days.length === 2 && !days.join().includes("November"), `${country} or ${days} is English in ${language}`);
    ok(!/ago|yesterday/.test(await plain.locator(".beside").innerText()), `a time is told in English in ${language}`);
  }
  await context.close();
  await close();
}
