/* The page is complete as it arrives, and works the same with and without JavaScript. */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { placeOf, put } from "./entries.mjs";
import { compared } from "./otherwise.mjs";
import { api, entry, fc, loaded, loire, ok, reader, scratch, sound, until } from "./reader.mjs";

const PHONE = { width: 390, height: 720 };
const search = (text) => `/search?q=${encodeURIComponent(text)}`;
const LARGE = "server with 8 cores and 32 GB in Germany";
const PROVIDER = "/provider?id=Rowan%20GmbH";
const publicPages = ["/", search(LARGE), search("kubernetes"), entry("/gpu-lyon"), entry("/imagerie-poumon"), compared, PROVIDER,
  "/participants", `/participants/${loire.participant}`, "/federation", "/changes", "/check", "/help", "/take-part"];

async function publishMachines() {
  const rows = Array.from({ length: 30 }, (_, i) => `l${i},Service,Large ${i},Rowan GmbH,DE,DE,Leipzig (DE),${8 + i},32,x86-64,${29.9 + i} EUR/month`);
  writeFileSync(`${scratch}/rowan.csv`, ["ID,Type,Title,Provider,Registered office,Headquarters,Data stored in,vCPU,RAM (GB),Architecture,Price",
    "s,Service,Small,Rowan GmbH,DE,DE,Leipzig (DE),2,4,x86-64,4.90 EUR/month", ...rows].join("\n"));
  fc("fr", "import", "--quiet", `${scratch}/rowan.csv`, "--decimal", "point", "--base", "https://rowan.example/");
  await until(async () => (await api("/v1/search?q=provider:rowan")).total === 31, "the machines do not arrive");
}

async function aSentenceIsANewQuestion(javaScriptEnabled) {
  const { page, open, close } = await reader({ javaScriptEnabled });
  const firstRow = (text) => page.locator("tbody tr:first-child", { hasText: text }).waitFor();
  const chips = () => page.getByLabel("Active filters").innerText();
  const type = async (text) => {
    await page.locator("#query").fill(text);
    await page.keyboard.press("Enter");
    await page.waitForURL((url) => url.searchParams.get("q") === text);
    await loaded(page);
  };
  await open(search(LARGE));
  await firstRow("€29.90");
  assert.equal(await page.locator("tbody tr").count(), 20);
  await page.getByRole("link", { name: "10 more", exact: true }).click();
  await page.waitForURL(/vcpu_min=8/);
  await type("large");
  assert.match(await chips(), /vCPU: ≥ 8/);
  await type("server with 2 cores and 4 GB in Germany");
  await firstRow("€4.90");
  assert.doesNotMatch(await chips(), /≥ 8|Rowan/);
  await close();
}

async function downloadsWhatItShows() {
  const { page, open, close } = await reader();
  await open(`${search(LARGE)}&column=per-vcpu`);
  await page.locator("#per").selectOption("hour");
  await page.locator("thead").getByText("Hourly cost").waitFor();
  await page.locator("thead").getByRole("link", { name: "vCPU", exact: true }).click();
  await page.waitForURL(/sort=/);
  await loaded(page);
  await page.getByRole("link", { name: /^Show more/ }).click();
  await page.locator("tbody tr").nth(29).waitFor();
  const [file] = await Promise.all([page.waitForEvent("download"), page.getByRole("link", { name: "This table" }).click()]);
  const [headings, ...rows] = readFileSync(await file.path(), "utf8").trim().split("\r\n").map((line) => line.split(","));
  assert.deepEqual(headings, ["Provider", "Name", "vCPU", "RAM (GB)", "Site", "Law", "Hourly cost (EUR)", "Per vCPU (EUR)", "Marks", "Link"]);
  assert.deepEqual(rows.map((it) => it[1]), await page.locator("tbody th > a:first-child").allInnerTexts());
  assert.deepEqual(rows.map((it) => `€${it[6]}`), await page.locator("tbody .monthly").allInnerTexts());
  await close();
}

async function aTypedBudgetKeepsItsMeaning() {
  const { page, open, close } = await reader();
  const budget = page.getByLabel("Highest monthly cost");
  await open("/search?vcpu_min=8&monthly_max=40");
  assert.equal(await budget.inputValue(), "40 EUR");
  await budget.fill("1.000");
  await budget.press("Enter");
  await page.locator("#filters").getByText("without a thousands separator").waitFor();
  assert.equal(await budget.getAttribute("aria-invalid"), "true");
  await close();
}

async function theComparisonKeepsTheView(javaScriptEnabled) {
  const { page, open, close } = await reader({ javaScriptEnabled, colorScheme: "dark" });
  await open(`${search(LARGE)}&per=hour&column=per-gb`);
  assert.equal(await page.locator("body").evaluate((it) => getComputedStyle(it).backgroundColor), "rgb(16, 20, 23)");
  for (const i of [0, 1]) await page.locator("tbody .compare").nth(i).click();
  await page.locator("#comparing .main").click();
  for (const name of ["Hourly cost", "Per GB of RAM"]) await page.getByRole("rowheader", { name }).waitFor();
  const [file] = await Promise.all([page.waitForEvent("download"), page.getByRole("link", { name: "This table" }).click()]);
  assert.match(readFileSync(await file.path(), "utf8"), /^RAM \(GB\),32,32\r\n[^]*^Hourly cost,0\.0410,0\.0423\r\n/m);
  await close();
}

async function theBoxStaysInItsPlace() {
  const { page, open, close } = await reader();
  const places = [];
  for (const text of [LARGE, "kubernetes", "zzzzqqq"]) {
    await open(search(text));
    places.push(await page.locator("#query").boundingBox());
  }
  assert.deepEqual(places, Array(3).fill(places[0]));
  await close();
}

async function namesStayInView() {
  const { page, open, close } = await reader({ viewport: { width: 780, height: 720 } });
  await open(`${search(LARGE)}&column=per-vcpu&column=per-gb&column=arch`);
  const table = page.locator(".scroll");
  const places = () => Promise.all([".provider", ".name", ".monthly"].map(async (it) => (await page.locator(`tbody ${it}`).first().boundingBox()).x));
  const before = await places();
  await table.evaluate((it) => it.scrollTo(it.scrollWidth, 0));
  assert.deepEqual((await places()).map((x, i) => Math.abs(x - before[i]) > 1), [false, false, true]);
  await close();
}

async function arrivesComplete() {
  for (const viewport of [{ width: 1440, height: 1200 }, PHONE]) {
    const { page, open, close } = await reader({ viewport });
    const plain = await reader({ javaScriptEnabled: false, viewport });
    const words = (it) => it.locator("main :is(h1, h2, th, .chip, .count):not([data-mount] *)").allTextContents();
    const requests = [];
    page.on("request", (request) => requests.push(request.url()));
    await open(search(LARGE));
    ok(requests.length <= 12, `a cold search takes ${requests.length} requests`);
    for (const at of publicPages) {
      await open(at);
      const moved = await page.evaluate(async () => {
        await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
        const observer = new PerformanceObserver(() => {});
        observer.observe({ type: "layout-shift", buffered: true });
        return observer.takeRecords().flatMap((it) => it.sources)
          .filter(({ node }) => !node?.parentElement?.closest(".changes")) /* a live list is meant to move */
          .map(({ node }) => node?.outerHTML?.slice(0, 80));
      });
      assert.deepEqual(moved, [], `${at} moves after its first paint`);
      await plain.open(at);
      assert.deepEqual(await words(plain.page), await words(page), at);
    }
    await close();
    await plain.close();
  }
}

async function fitsAPhone() {
  const name = `https://portal.example/${"harvested".repeat(12)}/catalog.jsonld`;
  put("fr", JSON.stringify({ "@context": "https://schema.org", "@id": `${name}#1`, "@type": "Dataset", name, description: name, publisher: { name } }));
  for (const locale of ["en", "de", "fi"]) {
    const { page, open, close } = await reader({ viewport: PHONE, locale });
    for (const at of [search(`${LARGE} under 100 euros, European provider`), PROVIDER]) {
      await open(at);
      const { y, height } = await page.locator("tbody .monthly").first().boundingBox();
      ok(y + height <= PHONE.height, `the first price of ${at} ends at ${y + height} in ${locale}`);
      await sound(page, `first-price-${locale}`);
    }
    await open("/");
    await page.locator(".hit", { hasText: name }).waitFor();
    await sound(page, `long-address-${locale}`);
    await close();
  }
}

async function buttonLeadsToAFile() {
  const { page, open, close } = await reader();
  const id = "https://hub-fr.example/undescribed";
  const dataset = { "@context": { dcat: "http://www.w3.org/ns/dcat#", dct: "http://purl.org/dc/terms/" }, "@id": id, "@type": "dcat:Dataset", "dct:title": "Wells" };
  const file = { "dcat:downloadURL": { "@id": `${id}.csv` } };
  for (const [files, wanted] of [[[], []], [[file], [`${id}.csv`]]]) {
    put("fr", JSON.stringify({ ...dataset, "dcat:distribution": [{ "@id": `${id}/distribution/1` }, ...files] }));
    await open(await placeOf(id));
    assert.deepEqual(await page.locator("main .button.main").evaluateAll((all) => all.map((it) => it.href)), wanted);
  }
  await close();
}

async function markupStaysText() {
  const text = (field) => `"'></a><x-${field} onload=x>&amp;{copy}%s`;
  const [id, link] = ["https://hub-fr.example/tansy'&amp;", `https://hub-fr.example/${text("link")}`];
  put("fr", JSON.stringify({
    "@context": { "@vocab": "https://schema.org/", dcat: "http://www.w3.org/ns/dcat#", dct: "http://purl.org/dc/terms/" },
    "@id": id, "@type": "Service", name: `Tansy ${text("name")}`, description: text("description"), keywords: text("keyword"),
    provider: { name: text("provider"), url: link, email: `${text("mail")}@a.example` }, url: link, termsOfService: "javascript:go()",
    category: text("category"), areaServed: text("place"), license: text("licence"), audience: text("audience"), "dcat:theme": text("theme"),
    hasCertification: { name: text("certificate") }, contactPoint: { name: text("contact") },
    "dcat:distribution": { "dct:title": text("file"), "dct:format": text("format"), "dcat:downloadURL": { "@id": link } },
    additionalProperty: [{ propertyID: "vcpu", value: 333 }, { propertyID: "gpu", value: text("gpu") }],
    offers: { name: text("plan"), price: 1, priceCurrency: "EUR", description: text("price") },
  }));
  const [hit] = (await api("/v1/search?q=tansy")).hits;
  const { page, open, close } = await reader();
  const check = async () => {
    ok(await page.locator("*").evaluateAll((all) => !all.some((it) => it.tagName.startsWith("X-") || it.hasAttribute("onload") || it.matches("[href^=javascript]"))), `markup at ${page.url()}`);
    ok((await page.locator("main").textContent()).includes("onload=x>"), `the text is missing at ${page.url()}`);
  };
  for (const at of ["/", hit.page, search("vcpu:333"), `/compare?e=${hit.participant}.${hit.key_hash}`, `/provider?id=${encodeURIComponent(hit.provider)}`,
    `/participants/${loire.participant}`, `${search(text("query"))}&theme=${encodeURIComponent(text("filter"))}`]) {
    await open(at);
    await check();
  }
  await open("/");
  await page.locator("#query").fill("tansy onload");
  await page.waitForURL(/tansy/);
  await loaded(page);
  await check();
  await close();
}

export async function oneRenderer() {
  await publishMachines();
  for (const javaScriptEnabled of [true, false]) {
    await aSentenceIsANewQuestion(javaScriptEnabled);
    await theComparisonKeepsTheView(javaScriptEnabled);
  }
  await aTypedBudgetKeepsItsMeaning();
  await theBoxStaysInItsPlace();
  await downloadsWhatItShows();
  await namesStayInView();
  await fitsAPhone();
  await buttonLeadsToAFile();
  await markupStaysText();
  await arrivesComplete();
}
