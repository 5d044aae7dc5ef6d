/* A buyer types a sentence. Chips, controls, the order and the address show what the node has read, with and without
 * JavaScript. */
import assert from "node:assert/strict";
import { api, fc, loaded, reader, sound, until } from "./reader.mjs";

const SENTENCE = "8 vCPU and 32 GB RAM in Germany under 100 euros, GDPR";
const CHIPS = ["vCPU: ≥ 8", "RAM: ≥ 32 GB", "Data stored only in: Germany", "Monthly cost: ≤ 100 EUR"];
const WITHOUT_PLACE = CHIPS.filter((it) => !it.includes("Germany"));

const parameter = (page, name) => new URL(page.url()).searchParams.get(name);
const chipsOf = async (page) => (await page.getByLabel("Active filters").locator("bdi").allInnerTexts()).sort().join("; ");
const hasChips = (page, labels) =>
  until(async () => (await chipsOf(page)) === [...labels].sort().join("; "), `the chips are not ${labels}`);
const says = (page, text) => page.locator("main").getByText(text).first().waitFor();

async function buyer(javaScriptEnabled, size) {
  const { page, open, close } = await reader({ javaScriptEnabled, size });
  const click = (name) => page.getByRole("link", { name }).click();
  const box = page.getByRole("searchbox");
  const type = async (text) => {
    await box.fill(text);
    await box.press("Enter");
  };
  const shows = async (labels) => {
    await hasChips(page, labels);
    assert.equal(await page.locator(".not-applied").innerText(), "Not applied: GDPR");
    await says(page, /\d+ match(es)? the rest/);
  };
  const openFilters = async () => {
    const closed = page.locator(".narrow:not([open]) > summary");
    if (await closed.isVisible()) await closed.click();
  };
  const ram = page.getByLabel("RAM (GB)");

  await open("/");
  await type(SENTENCE);
  await shows(CHIPS);
  assert.equal(parameter(page, "q"), SENTENCE);
  assert.equal(await page.locator("#sort :checked").textContent(), "lowest monthly cost");
  if (javaScriptEnabled) await sound(page, `sentence-${size}`);
  await openFilters();
  assert.equal(await ram.inputValue(), "32");
  assert.ok(await page.getByRole("checkbox", { name: /^Germany/, checked: true }).count());

  await click("Remove Data stored only in: Germany");
  await shows(WITHOUT_PLACE);
  assert.deepEqual(["q", "vcpu_min", "monthly_max"].map((it) => parameter(page, it)), ["⟦GDPR⟧", "8", "100 EUR"]);
  assert.equal(await box.inputValue(), "⟦GDPR⟧");

  await openFilters();
  await ram.fill("64");
  await ram.press("Enter");
  await shows(["vCPU: ≥ 8", "RAM: ≥ 64 GB", "Monthly cost: ≤ 100 EUR"]);

  await page.goBack();
  await shows(WITHOUT_PLACE);
  await page.goBack();
  await shows(CHIPS);
  assert.equal(await box.inputValue(), SENTENCE);

  await click("Some data stored in: Germany");
  await shows([...CHIPS.slice(0, 2), "Some data stored in: Germany", ...CHIPS.slice(3)]);

  await open(`/search?q=${encodeURIComponent("8 vCPU in Germany, GDPR")}`);
  await click("Remove vCPU: ≥ 8");
  await shows(["Data stored only in: Germany"]);

  await open(`/search?q=${encodeURIComponent(SENTENCE)}`);
  await click("Search for these words instead");
  await hasChips(page, []);
  assert.equal(parameter(page, "interpret"), "false");

  await type("8 vCPU and 32 GB RAM near Leipzig under 5 euros");
  await says(page, /≤ 5 EUR \(.*from €48/);
  if (javaScriptEnabled) await sound(page, `loosen-${size}`);
  await page.locator(".blocking .chip", { hasText: "Monthly cost" }).click();
  await hasChips(page, ["vCPU: ≥ 8", "RAM: ≥ 32 GB", "Near this town: Leipzig (within 50 km, in any country)"]);

  await open(`/search?q=${encodeURIComponent("arch:arm64 unstated:arch")}`);
  await says(page, "These offers are not known to meet your filter");
  await click("Remove Architecture: not stated");
  await hasChips(page, ["Architecture: arm64"]);
  await close();
}

async function invalidValues() {
  const { page, open, close } = await reader();
  for (const [query, isText] of [["monthly:cheap", false], ["hosting-only:Atlantis", false], ["state:asleep", true]]) {
    await open(`/search?q=${query}`);
    await loaded(page);
    await says(page, "is not a valid value");
    assert.equal((await page.locator("main").innerText()).includes("It was searched for as text"), isText, query);
  }
  await close();
}

export async function sentences() {
  fc("fr", "import", "tests/e2e/sentences.csv", "--decimal", "point", "--base", "https://cloud.example/");
  await until(async () => (await api("/v1/search?q=Heron+category:compute")).total === 1, "the sizes do not arrive");
  await buyer(true, "wide");
  await buyer(true, "phone");
  await buyer(false, "wide");
  await invalidValues();
}
