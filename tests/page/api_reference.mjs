/* The API reference as the server renders it: accessible, and no wider than the screen.
 *   argv: URL    SHOTS: a folder for screenshots, if wanted */
import assert from "node:assert/strict";
import { chromium } from "playwright-core";
import { violationsOf } from "./axe.mjs";

const [base] = process.argv.slice(2);
const paths = ["/api", "/api/tags/governance", "/api/operations/publish", "/api/operations/changes", "/api/schemas", "/api/schemas/SearchTerm"];
const browser = await chromium.launch({ executablePath: "/usr/bin/chromium-headless-shell", args: ["--no-sandbox", "--disable-gpu"] });

async function withoutScripts() {
  const page = await browser.newPage({ javaScriptEnabled: false, reducedMotion: "reduce" });
  await page.goto(`${base}/api`);
  for (const name of ["writing", "Publish a document", "Written"])
    await page.getByRole("link", { name, exact: true }).first().click();
  assert.equal(await page.locator("h1").textContent(), "Written");
  await page.close();
}

async function looksRight(width, colorScheme) {
  const page = await browser.newPage({ viewport: { width, height: 900 }, colorScheme, locale: "en-GB", reducedMotion: "reduce" });
  const errors = [];
  page.on("console", (message) => { if (message.type() === "error") errors.push(message.text()); });
  for (const path of paths) {
    const place = `${path.slice(1).replaceAll("/", "-")}-${width}-${colorScheme}`;
    await page.goto(base + path);
    await page.locator(".reference h1").waitFor();
    if (process.env.SHOTS) await page.screenshot({ path: `${process.env.SHOTS}/${place}.png`, fullPage: true });
    assert.deepEqual(await violationsOf(page), [], place);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${place} is too wide`);
  }
  assert.deepEqual(errors, []);
  await page.close();
}

try {
  await withoutScripts();
  for (const width of [1280, 360])
    for (const colorScheme of ["light", "dark"]) await looksRight(width, colorScheme);
} finally {
  await browser.close();
}
