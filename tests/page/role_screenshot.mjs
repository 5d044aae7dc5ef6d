/* Saves the picture for a role's first page, for tests/manual/screenshots.
 *   argv: FILE ROLE URL [TOKEN to sign in with] */
import { chromium } from "playwright-core";

const [path, role, url, token] = process.argv.slice(2);

/** For each role: the picture's height, and what to do or wait for on the page. */
const scenes = {
  governor: { height: 1000, prepare: (page) => page.locator("article .button.main").waitFor() },
  provider: { height: 730, prepare: (page) => page.getByText("Alpha L").waitFor() },
  issuer: {
    height: 570,
    async prepare(page) {
      await page.getByRole("link", { name: "Alpha Compute", exact: true }).first().click();
      await page.locator("h1", { hasText: "Alpha Compute" }).waitFor();
    },
  },
  researcher: {
    height: 900,
    prepare: (page) => page.getByRole("heading", { name: "What happened" }).evaluate((it) => it.scrollIntoView()),
  },
};

const browser = await chromium.launch({
  executablePath: "/usr/bin/chromium-headless-shell",
  args: ["--no-sandbox", "--disable-gpu"],
});
try {
  const page = await browser.newPage({
    viewport: { width: 1280, height: scenes[role].height },
    deviceScaleFactor: 0.75,
    colorScheme: "light",
    locale: "en-GB",
    reducedMotion: "reduce",
  });
  if (token) {
    await page.goto(new URL("/account", url).href);
    await page.locator("input[name=token]").fill(token);
    await page.keyboard.press("Enter");
    await page.locator(".account-bar nav").waitFor();
  }
  await page.goto(url);
  await scenes[role].prepare(page);
  await page.locator("[aria-busy]").first().waitFor({ state: "detached" });
  await page.screenshot({ path });
} finally {
  await browser.close();
}
