/* A response that arrives late does not undo what the user did while waiting for it. */
import assert from "node:assert/strict";
import { loaded, ok, reader } from "./reader.mjs";

/* Holds back the searches. `asked` resolves at the first of them, and `release` lets them through. */
async function holdSearches(page) {
  const [asked, released] = [Promise.withResolvers(), Promise.withResolvers()];
  await page.route(/\/search\?/, async (route) => {
    asked.resolve();
    await released.promise;
    await route.fallback();
  });
  return { asked: asked.promise, release: released.resolve };
}

async function typingGoesOn() {
  const { page, open, close } = await reader();
  const box = page.locator("#query");
  await open("/search?q=ly");
  const { asked, release } = await holdSearches(page);
  await box.press("End");
  await page.keyboard.type("o");
  await asked;
  await page.keyboard.type("n");
  await page.keyboard.press("Home");
  await page.keyboard.type("gp");
  release();
  await page.waitForURL(/q=gplyon/);
  await loaded(page);
  await page.keyboard.type("u ");
  assert.equal(await box.inputValue(), "gpu lyon");
  await page.waitForURL(/q=gpu\+lyon/);
  await close();
}

async function hitKeepsFocus() {
  const { page, open, close } = await reader();
  await open("/search?q=lyo");
  const { asked, release } = await holdSearches(page);
  await page.locator("#query").fill("lyon");
  await asked;
  await page.keyboard.press("ArrowDown");
  release();
  await loaded(page);
  ok(await page.locator(".hit h2 a:focus").count() === 1, "new results take the focus from a hit that is still among them");
  await close();
}

export async function slowResponses() {
  await typingGoesOn();
  await hitKeepsFocus();
}
