/* The home page, the filters and the help follow the catalogue, with and without JavaScript. */
import assert from "node:assert/strict";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { api, fc, reader, scratch, sound, until } from "./reader.mjs";

const languages = readdirSync("node/web/i18n").map((name) => name.slice(0, 2));
const ask = (text, lang) => api(`/v1/search?${new URLSearchParams({ q: text, lang, interpret: "true" })}`);

async function questionsFindSomething() {
  for (const language of languages) {
    const { sections } = await api(`/v1/overview?lang=${language}`);
    assert.deepEqual(sections.map((it) => it.name), ["machines", "services", "data"]);
    assert.equal(sections[0].questions.length, 3, language);
    for (const question of sections.flatMap((it) => it.questions)) {
      const { total, interpreted } = await ask(question, language);
      assert.ok(total > 0 && interpreted.not_applied.length === 0, `${language}: ${question}`);
    }
  }
}

/* A question that is misread in one language would silently be left out there. */
async function translationsMeanTheSame() {
  const filtersOf = async (language, key) => {
    const question = JSON.parse(readFileSync(`node/web/i18n/${language}.json`, "utf8"))[`home.ask.${key}`];
    const { interpreted } = await ask(question, language);
    return [...interpreted.query.split(" "), ...interpreted.not_applied].sort().join(" ");
  };
  const misread = [];
  for (const key of ["place", "budget", "gpu", "size", "small"]) {
    const meant = await filtersOf("en", key);
    for (const language of languages) {
      const read = await filtersOf(language, key);
      if (read !== meant) misread.push(`${language} ${key}: ${read}`);
    }
  }
  assert.deepEqual(misread, []);
}

async function visitor(javaScriptEnabled) {
  const { page, open, close } = await reader({ javaScriptEnabled });
  const groups = (where) => page.locator(`${where} > .facet > summary`).allTextContents();
  const mainGroups = () => groups(".facets");

  await open("/");
  assert.deepEqual(await page.locator(".home-sections h2 a").allInnerTexts(), ["Machines", "Other services", "Data"]);
  await page.getByRole("link", { name: "8 vCPU and 32 GB RAM in Germany" }).click();
  await page.locator("table.machines").getByText("Heron").waitFor();
  assert.equal(await page.locator(".home-sections .card").count(), 0);

  await open("/");
  await page.getByRole("link", { name: "Machines", exact: true }).click();
  await page.locator("table.machines").waitFor();
  assert.ok((await mainGroups()).includes("Size"));
  assert.equal(await page.locator(".facets").getByText(/^(Area covered|Period.*|Format)$/).count(), 0);

  await open("/search?kind=dataset");
  assert.ok((await mainGroups()).includes("Format"));
  assert.equal(await page.getByLabel("Near this town").count(), 0);
  assert.ok((await groups(".more-filters > div")).length > 0);

  /* A filter that is in use stays in sight, even if it is rare and does not apply. */
  await open("/search?kind=dataset&exit=stated");
  assert.ok(await page.locator("input[name=exit]").isVisible());

  await open("/");
  await page.getByRole("link", { name: "How to search" }).click();
  await page.waitForURL("**/help");
  const first = page.locator("main section").first();
  await first.getByRole("link", { name: "8 vCPU and 32 GB RAM in Germany" }).waitFor();
  const forBuyers = await page.locator("section", { hasText: "Filters for buyers" }).innerText();
  for (const filter of ["vcpu:", "monthly:", "hosting-only:", "jurisdiction-only:", "attested:"])
    assert.ok(forBuyers.includes(filter), `the help lacks ${filter}`);
  await first.getByRole("link").first().click();
  await page.locator("table.machines").waitFor();
  await page.goBack();
  await page.getByRole("heading", { name: "Filters for buyers" }).waitFor({ timeout: 20_000 });
  await close();
}

/* The samples have more data than machines, until a long price list arrives. */
async function themesFollowTheCatalogue() {
  const { page, open, close } = await reader();
  const hasThemes = async () => {
    await open("/");
    return (await page.locator(".themes").count()) > 0;
  };
  assert.ok(await hasThemes());
  const rows = Array.from({ length: 300 }, (_, i) => `size-${i},Service,Size ${i},${i + 1},${4 * i + 4},${i + 3} EUR/month`);
  const sheet = path.join(scratch, "sizes.csv");
  writeFileSync(sheet, ["ID,Type,Title,vCPU,RAM (GB),Price", ...rows].join("\n"));
  fc("fr", "import", sheet, "--base", "https://sizes.example/");
  await until(async () => (await api("/v1/overview")).sections[0].total > 300, "the sizes do not arrive");
  assert.ok(!await hasThemes());
  assert.equal(await page.locator(".more-filters [data-facet=theme]").count(), 1);
  await sound(page, "home-machines");
  await close();
}

async function looks() {
  const readers = {
    light: {},
    dark: { colorScheme: "dark" },
    de: { locale: "de" },
    fi: { locale: "fi", colorScheme: "dark" },
    phone: { size: "phone" },
    "phone-fi": { size: "phone", locale: "fi" },
  };
  for (const [name, options] of Object.entries(readers)) {
    const { page, open, close } = await reader(options);
    await open("/");
    await sound(page, `home-${name}`);
    await open("/help");
    await sound(page, `help-${name}`);
    await close();
  }
}

export async function home() {
  fc("fr", "import", "tests/e2e/sentences.csv", "--decimal", "point", "--base", "https://cloud.example/");
  await until(async () => (await api("/v1/search?q=Heron+category:compute")).total === 1, "the sizes do not arrive");
  await visitor(true);
  await visitor(false);
  await looks();
  await questionsFindSomething();
  await translationsMeanTheSame();
  await themesFollowTheCatalogue();
}
