/* Saves a screenshot of a page, for tests/tools/screenshots. It scrolls to the element TOP and
 * waits for the element READY; both are CSS selectors.
 *   argv: URL TOP READY FILE HEIGHT */
import { chromium } from "playwright-core";

const [url, top, ready, path, height] = process.argv.slice(2);
const browser = await chromium.launch({
  executablePath: "/usr/bin/chromium-headless-shell",
  args: ["--no-sandbox", "--disable-gpu"],
});
const page = await browser.newPage({
  viewport: { width: 1280, height: Number(height) },
  colorScheme: "light",
  locale: "en-GB",
  reducedMotion: "reduce",
});
await page.goto(url);
await page.locator(top).evaluate((element) => element.scrollIntoView());
await page.locator(ready).first().waitFor();
await page.locator("[aria-busy]").first().waitFor({ state: "detached" });
await page.screenshot({ path });
await browser.close();
