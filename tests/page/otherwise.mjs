/* The page for those who do not look at its own colours on a screen: on paper, in colours that the system
 * forces, and read aloud. */
import assert from "node:assert/strict";
import { entry, loaded, ok, reader } from "./reader.mjs";

export const compared = `/compare?${["/gpu-lyon", "/traduction"].map((it) => `e=${entry(it).slice(7).replace("/", ".")}`).join("&")}`;
const provider = "/provider?id=https%3A%2F%2Fnimbus-cloud.example%2Fparticipant";
const views = ["/search?q=kubernetes&country=FR", entry("/gpu-lyon"), compared, provider];

/* -- on paper ------------------------------------------------------------------------------------ */

/* Of the page as it is printed: what can only be operated, what is cut off, what is dark. */
function printed() {
  const visible = [...document.querySelectorAll("body *")].filter((it) => it.checkVisibility({ visibilityProperty: true }) && !it.closest(".unseen, svg"));
  const name = (it) => `${it.tagName}.${it.className} ${it.textContent.slice(0, 40)}`;
  const light = (colour) => Math.min(...colour.match(/[\d.]+/g).slice(0, 3).map(Number)) > 200;
  return {
    operated: visible.filter((it) => it.matches("button, select, nav, input:not(#query)")).map(name),
    cut: visible.filter((it) => it.clientWidth > 1 && getComputedStyle(it).overflowX !== "visible" && !it.matches("input") && (it.scrollWidth > it.clientWidth + 1 || it.scrollHeight > it.clientHeight + 1)).map(name),
    dark: visible.filter((it) => !/, 0\)$/.test(getComputedStyle(it).backgroundColor) && !light(getComputedStyle(it).backgroundColor) && !it.matches("mark")).map(name),
    pale: visible.filter((it) => [...it.childNodes].some((node) => node.nodeType === 3 && node.data.trim()) && light(getComputedStyle(it).color)).map(name),
  };
}

export async function onPaper() {
  const { page, open, close } = await reader({ colorScheme: "dark" });
  for (const at of views) {
    await page.emulateMedia({ media: "screen" });
    await open(at);
    await page.emulateMedia({ media: "print" });
    await page.setViewportSize({ width: 680, height: 1000 }); /* A4 without its margins */
    assert.deepEqual(await page.evaluate(printed), { operated: [], cut: [], dark: [], pale: [] }, `${at} on paper`);
    ok((await page.pdf({ format: "A4" })).length > 5000, `${at} is not printed`);
  }
  await open(entry("/imagerie-poumon"));
  ok(/^"? ?\(https:/.test(await page.locator("[data-elsewhere]").first().evaluate((it) => getComputedStyle(it, "::after").content.replace(/^" /, ""))), "where a link leads is not printed");
  await close();
}

/* -- in colours that the system forces ------------------------------------------------------------ */

export async function inForcedColours() {
  const { page, open, close } = await reader({ forcedColors: "active" });
  const edge = (it, side = "borderTop") => it.evaluate((element, name) => { const style = getComputedStyle(element); return style[`${name}Style`] === "none" ? 0 : parseFloat(style[`${name}Width`]); }, side);
  await open(views[0]);
  const current = page.locator("#top nav a[aria-current]"), other = page.locator("#top nav a:not([aria-current])").first();
  ok(await edge(current) > 0 && await edge(other) === 0, "the section that one is in looks like the others");
  for (const name of [".card", ".chip", ".badge", "#query"]) ok(await edge(page.locator(name).first()) > 0, `${name} has no border`);
  await page.locator("#query").focus();
  await page.keyboard.press("ArrowDown");
  ok(await edge(page.locator(".hit").first(), "outline") >= 2, "one does not see where the focus is");
  await close();
}

/* -- read aloud ---------------------------------------------------------------------------------- */

export async function heard() {
  const { page, open, close } = await reader();
  for (const at of ["/", ...views, "/participants", "/federation", "/changes", "/check", "/help"]) {
    await open(at);
    const levels = await page.locator("h1, h2, h3").evaluateAll((all) => all.filter((it) => it.checkVisibility()).map((it) => Number(it.tagName[1])));
    ok(levels.filter((it) => it === 1).length === 1 && levels.every((it, i) => it <= (levels[i - 1] ?? 0) + 1), `headings of ${at} are out of order: ${levels}`);
  }
  const said = page.locator("#said"), focused = (selector) => page.locator(`${selector}:focus`).waitFor({ state: "attached" });
  await open("/");
  await page.keyboard.type("krankenhuas");
  await page.waitForURL(/q=krankenhuas/);
  await loaded(page);
  await said.filter({ hasText: /^\d+ entries found\. .*Searched for krankenhaus\..*Also searched for: / }).waitFor({ state: "attached" });
  await page.locator("[data-facet=kind] input").first().press("Space");
  const chosen = page.locator(".chip[aria-label*=Kind]");
  await chosen.waitFor();
  await focused("[data-facet=kind] input:checked");
  await chosen.press("Enter");
  await loaded(page);
  await focused(".count"); /* what had the focus is gone: on with what came of it */
  await close();
}
