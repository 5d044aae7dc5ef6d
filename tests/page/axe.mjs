/* Accessibility checks with axe-core, including the target size of WCAG 2.2, which is off by default. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";

const source = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** One line for each rule that the page violates. */
export async function violationsOf(page) {
  if (!await page.evaluate(() => "axe" in globalThis)) await page.evaluate(source);
  const { violations } = await page.evaluate(async () => {
    /* A sticky bar covers whatever has scrolled under it, which would count as a small target. */
    const bars = [...document.querySelectorAll("#top, #comparing")];
    for (const bar of bars) bar.style.position = "relative";
    const result = await globalThis.axe.run({ resultTypes: ["violations"], rules: { "target-size": { enabled: true } } });
    for (const bar of bars) bar.style.position = "";
    return result;
  });
  return violations.map((it) => `${it.id}: ${it.nodes.map((node) => node.html.slice(0, 160)).join(" | ")}`);
}
