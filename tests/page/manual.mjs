/* Uses the manual's website as a reader would: its books, its search, and a phone's screen.
 *   argv: the site's folder */
import assert from "node:assert/strict";
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import path from "node:path";
import { chromium } from "playwright-core";

const site = process.argv[2];
const prefix = "/manual/"; // the site must also work below a path
const types = { ".html": "text/html", ".css": "text/css", ".js": "text/javascript", ".svg": "image/svg+xml" };
const errors = [];

const server = createServer((request, response) => {
  const { pathname } = new URL(request.url, "http://localhost");
  const file = path.join(site, pathname.slice(prefix.length));
  if (pathname.startsWith(prefix) && existsSync(file)) {
    response.writeHead(200, { "content-type": types[path.extname(file)] ?? "application/octet-stream" });
    response.end(readFileSync(file));
  } else {
    errors.push(`${pathname} is missing`);
    response.writeHead(404).end();
  }
}).listen(0, "127.0.0.1");
await once(server, "listening");
const base = `http://127.0.0.1:${server.address().port}${prefix}`;

const executablePath = ["/usr/bin/chromium-headless-shell", "/usr/bin/chromium"].find(existsSync);
const browser = await chromium.launch({ executablePath, args: ["--disable-gpu"] });
try {
  const page = await browser.newPage({ viewport: { width: 1400, height: 900 } });
  page.setDefaultTimeout(180_000); // each page indexes the whole manual, which is slow on a busy machine
  page.on("pageerror", (error) => errors.push(String(error)));
  await page.context().route((url) => !url.href.startsWith(base), (route) => {
    errors.push(`${route.request().url()} is outside the site`);
    return route.abort();
  });

  await page.goto(`${base}index.html`);
  assert.deepEqual(await page.locator(".md-tabs__link").allInnerTexts(),
    ["Home", "Manual", "Simulator", "Protocol", "Development"]);

  const box = page.locator(".md-search__input");
  const search = async (query, target) => {
    await box.fill("");
    await box.press("End");
    await page.getByText("Type to start searching").waitFor();
    await box.fill(query);
    await box.press("End"); // the theme searches when a key is released
    await page.locator(`.md-search-result a[href*="${target}"]`).first().waitFor();
  };
  await box.click();

  // Everyday words lead to the task's page, ahead of any notes in the source folders.
  for (const [query, target] of [
    ["admit member", "start/governor.html"],
    ["publish offer", "start/provider.html"],
    ["update offer", "start/provider.html"],
    ["packet loss", "simulate/scenarios.html"],
  ]) {
    await search(query, ".html");
    const best = await page.locator(".md-search-result__item > a:first-child")
      .evaluateAll((links) => links.slice(0, 3).map((link) => link.pathname).join(" "));
    const ahead = best.split(target)[0];
    assert.ok(best.includes(target) && !ahead.includes("/source/"), `"${query}" finds ${best}`);
  }

  for (const [query, target] of [
    ["backup_within", "reference/commands-and-settings.html"],
    ["--max-delete", "publish/import-export.html"],
    ["governance.forward_to", "operate/federation.html"],
    ["jurisdiction-only:EU", "use/searching.html"],
    ["dead machine", "operate/recovery.html"],
    ["FedcatBackupOld", "#fedcatbackupold"],
  ]) {
    await search(query, target);
  }
  await page.locator('.md-search-result a[href$="#fedcatbackupold"]').click();
  await page.locator("#fedcatbackupold:target").waitFor();

  await page.setViewportSize({ width: 390, height: 844 });
  for (const name of ["index", "use/searching", "operate/federation", "reference/commands-and-settings"]) {
    await page.goto(`${base}${name}.html`);
    await page.locator(".md-typeset__scrollwrap").first().waitFor();
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${name} is too wide`);
  }
  assert.deepEqual(errors, []);
} finally {
  await browser.close();
  server.close();
}
