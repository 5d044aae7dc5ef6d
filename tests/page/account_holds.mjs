/* "My offers": changes that the review holds, in uploads, the form and the list. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import http from "node:http";
import { after, test } from "node:test";
import { eventually, fixture, phone } from "./account_fixture.mjs";

const f = await fixture({ nodes: 2, signIn: { source_networks: ["127.0.0.1"] } }), [node, peer] = f.nodes;
after(() => f.close());
const token = node.token("--participant", node.name, "--read");
const own = `/v1/account/participants/${node.participant}`;
const english = await f.signIn(node, token), german = await f.signIn(node, token, { locale: "de-DE", viewport: phone });

const idOf = (name) => `https://node1.example/${name}`;
const HEADINGS = "ID;Type;Title;Description;Variant of;Price;Data stored in";
const row = (name, { service = "", price = "", site = "" } = {}) => [idOf(name), "Service", name, "Text", service && idOf(service), price && `${price} EUR/month`, site].join(";");
const sheet = (...rows) => [HEADINGS, ...rows].join("\n");

async function api(method, target, body) {
  const response = await fetch(node.url + target, { method, body, headers: { Authorization: `Bearer ${token}` } });
  const answer = await response.json();
  assert.ok(response.ok, JSON.stringify(answer));
  return answer;
}

async function publish(csv, query = "") {
  const { plan, failed, problems } = await api("POST", `${own}/sheet/preview?language=en${query}`, csv);
  assert.equal(failed, 0, JSON.stringify(problems));
  await eventually(() => api("POST", `${own}/sheet?language=en&plan=${plan}${query}`, csv));
}
const publishService = (name, sizes) => publish(sheet(row(name), ...Array.from({ length: sizes }, (_, i) => row(`${name}${i}`, { service: name, price: 5 }))));

const publicEntries = async (name) => (await (await fetch(`${node.url}/v1/participants/${node.participant}/entries?limit=100`)).json()).entries.filter((it) => it.key.startsWith(idOf(name)));
const restrictedCount = (name) => node.run("export", "--restricted").split("\n").filter((it) => it.includes(idOf(name))).length;
const textOf = async (name) => (await api("GET", `${own}/entries/${(await publicEntries(name))[0].key_hash}`)).text;

async function upload(page, bytes, group = "") {
  await page.goto(`${node.url}/account/offers/sheet`);
  await page.locator("select[name=language]").selectOption("en");
  await page.locator("select[name=for]").selectOption(group);
  await page.locator("input[type=file]").setInputFiles({ name: "offers", mimeType: "application/octet-stream", buffer: Buffer.from(bytes) });
}
const held = (page, hazard) => page.locator(`[data-hazard=${hazard}]`);
const counts = (page, text) => page.locator(".offers .notice", { hasText: text }).waitFor();
const succeeded = (page) => page.locator(".offers .notice.good").waitFor();
async function confirmUpload(page) {
  await page.locator(".offers button.main").click();
  await succeeded(page);
}

async function edit(page, name) {
  const { key_hash: keyHash } = (await publicEntries(name)).find((it) => it.key === idOf(name));
  await page.goto(`${node.url}/account/offers/edit/${node.participant}/${keyHash}`);
  await page.locator(".editor .state:not(:empty)").waitFor();
}
const submit = (page) => page.locator(".editor button[type=submit]").press("Enter");
const answer = (page, name) => page.locator("dialog").getByRole("button", { name, exact: true }).click();

async function askToDelete(page, name, verb = "Delete") {
  await eventually(async () => (await api("GET", `/v1/search?q=${name}`)).hits.some((it) => it.key === idOf(name)));
  await page.goto(`${node.url}/account/offers`);
  await page.locator(".offers input[name=q]").fill(name);
  await page.getByRole("button", { name: `${verb}: ${name}`, exact: true }).click();
  await answer(page, verb);
}

/** An ODS file of the sheet, whose last row is hidden. */
const withHiddenRow = (csv) => execFileSync("python3", ["-c", `
import io, sys, zipfile
*shown, hidden = ["".join(f'<table:table-cell office:value-type="string"><text:p>{it}</text:p></table:table-cell>' for it in line.split(";")) for line in sys.argv[1].splitlines()]
rows = "".join(f"<table:table-row>{it}</table:table-row>" for it in shown) + f'<table:table-row table:visibility="collapse">{hidden}</table:table-row>'
names = " ".join(f'xmlns:{it}="urn:oasis:names:tc:opendocument:xmlns:{it}:1.0"' for it in ("office", "table", "text"))
out = io.BytesIO()
with zipfile.ZipFile(out, "w") as book:
    book.writestr("mimetype", "application/vnd.oasis.opendocument.spreadsheet")
    book.writestr("content.xml", f'<office:document-content {names}><office:body><office:spreadsheet><table:table table:name="Offers">{rows}</table:table></office:spreadsheet></office:body></office:document-content>')
sys.stdout.buffer.write(out.getvalue())
`, csv]);

test("an upload publishes the rest without its held rows, and each hazard is accepted alone", async () => {
  await publish(sheet(row("ant", { price: 70 }), row("bee", { price: 70, site: "DE" }), row("cat", { price: 70 })));
  const csv = sheet(row("ant", { price: "0.70" }), row("bee", { price: 70 }), row("cat", { price: 80 }));
  await upload(german, csv);
  assert.match(await held(german, "price").innerText(), /Ungewöhnlicher Preis: 1.*EUR 70\.00.*EUR 0\.70/s);
  assert.match(await held(german, "loses").innerText(), /fände das Angebot nicht: Standorte/);
  await f.axe(german, "holds-upload-phone");

  await upload(english, csv);
  await counts(english, "Changed: 1 · Unchanged: 0 · Left out: 0 · Held back: 2");
  assert.equal(await english.locator(".problems").count(), 0, "a hold is not listed twice");
  await f.axe(english, "holds-upload");
  await confirmUpload(english);
  assert.match(await textOf("cat"), /"80/);
  assert.match(await textOf("ant"), /"70/);

  await upload(english, csv);
  const accept = held(english, "price").getByLabel("Accept these changes");
  await accept.check();
  await counts(english, /Changed: 1 .* Held back: 1/);
  assert.ok(await accept.evaluate((it) => it.checked && it === document.activeElement));
  await accept.uncheck();
  await counts(english, /Changed: 0 .* Held back: 2/);
  await accept.check();
  await confirmUpload(english);
  assert.match(await textOf("ant"), /"0\.7/);
  assert.match(await textOf("bee"), /DE/);
});

test("a hidden row is held for any audience, and another audience needs a new acceptance", async () => {
  await upload(english, withHiddenRow(sheet(row("dog"), row("eel"))), "members");
  assert.match(await held(english, "exposes").innerText(), /Offers, 3.*hidden/s);
  await counts(english, /New: 1 .* Held back: 1/);
  await f.axe(english, "holds-hidden");
  await held(english, "exposes").getByRole("checkbox").check();
  await counts(english, "New: 2");
  await english.getByLabel("Who can read this").selectOption("");
  await counts(english, /New: 1 .* Held back: 1/);
  await confirmUpload(english);
  assert.deepEqual([(await publicEntries("dog")).length, (await publicEntries("eel")).length], [1, 0]);
});

test("accepting the new row of a mixed sheet leaves its restricted offers restricted", async () => {
  await publish(sheet(row("fox", { price: 10 })), "&for=members");
  await upload(english, sheet(row("fox", { price: 12 }), row("gnu")));
  await held(english, "exposes").getByRole("checkbox").check();
  await counts(english, "New: 1 · Changed: 1");
  await confirmUpload(english);
  assert.deepEqual([(await publicEntries("gnu")).length, (await publicEntries("fox")).length, restrictedCount("fox")], [1, 0, 1]);
});

test("the form asks once about a price, and saves nothing if the user cancels", async () => {
  await publish(sheet(row("hen", { price: 70 })));
  for (const [page, reason, name] of [[german, /Ungewöhnlicher Preis.*EUR 700\.00.*monatlichen Kosten.*EUR 70\.00/s, "holds-form-phone"], [english, /Unusual price.*rises tenfold/s, "holds-form"]]) {
    await edit(page, "hen");
    await page.locator("[data-property$='/price'] input.control").first().fill("700");
    await submit(page);
    assert.match(await page.locator("dialog").innerText(), reason);
    await f.axe(page, name);
    await page.keyboard.press("Escape");
    await page.locator("dialog").waitFor({ state: "detached" });
    assert.doesNotMatch(await textOf("hen"), /"700/);
  }
  await submit(english);
  await answer(english, "Publish anyway");
  await succeeded(english);
  assert.match(await textOf("hen"), /"700/);
  german.once("dialog", (dialog) => dialog.accept()); /* it has unsaved changes */
});

test("a service is deleted with its sizes, or alone", async () => {
  await publishService("ibis", 12);
  await askToDelete(german, "ibis", "Löschen");
  await german.getByRole("button", { name: "Samt Größen löschen (12)" }).waitFor();
  await f.axe(german, "holds-delete-phone");
  await german.keyboard.press("Escape");
  assert.equal((await publicEntries("ibis")).length, 13);
  await askToDelete(english, "ibis");
  await answer(english, "Delete with its 12 sizes");
  await succeeded(english);
  assert.deepEqual(await publicEntries("ibis"), []);

  await publishService("jay", 1);
  await askToDelete(english, "jay");
  await english.getByRole("button", { name: "Delete with its size" }).waitFor();
  await answer(english, "Only the service");
  await succeeded(english);
  assert.deepEqual((await publicEntries("jay")).map((it) => it.key), [idOf("jay0")]);
});

test("the form restricts a service with its sizes", async () => {
  await publishService("koi", 3);
  await edit(english, "koi");
  await english.getByLabel("Who can read this").selectOption("members");
  await submit(english);
  await english.locator("dialog").waitFor();
  await f.axe(english, "holds-restrict");
  await answer(english, "Restrict with its 3 sizes");
  await succeeded(english);
  assert.deepEqual([await publicEntries("koi"), restrictedCount("koi")], [[], 4]);
});

test("an upload restricts a service with its sizes", async () => {
  await publishService("lynx", 2);
  await upload(english, sheet(row("lynx")), "members");
  await english.getByLabel("Only the service").check();
  await counts(english, "Changed: 1");
  await english.getByLabel("Restrict with its 2 sizes").check();
  await counts(english, "Changed: 3");
  assert.deepEqual(await held(english, "orphans").getByRole("checkbox").evaluateAll((all) => all.map((it) => it.checked)), [true, false]);
  await f.axe(english, "holds-upload-sizes");
  await confirmUpload(english);
  assert.deepEqual([await publicEntries("lynx"), restrictedCount("lynx")], [[], 3]);
});

test("a source's page counts its held changes", async (t) => {
  let price = 70;
  const server = http.createServer((_, response) => response.setHeader("Content-Type", "text/csv").end(sheet(row("mole", { price })))).listen(0, "127.0.0.1");
  t.after(() => server.close());
  await once(server, "listening");
  const { source: { name } } = await api("POST", `${own}/sources`, JSON.stringify({ url: `http://127.0.0.1:${server.address().port}/offers.csv` }));
  await eventually(async () => (await api("GET", `${own}/sources/${name}`)).source.result === "good");
  price = 7000;
  await assert.rejects(node.runInBackground("source", "run", name), { code: 3 });
  await english.goto(`${node.url}/account/offers/sources/${name}`);
  assert.match(await english.locator(".offers .facts").innerText(), /Held back\s+1/);
  await f.axe(english, "holds-source");
  await api("DELETE", `${own}/sources/${name}`);
});

test("a node that no peer has confirmed says so, and the upload can be tried again", async () => {
  await peer.stop();
  await node.stop();
  await node.start();
  const page = await f.signIn(node, token);
  /* For its first seconds the node still looks for peers, and says only that it is busy. */
  await eventually(async () => {
    await upload(page, sheet(row("newt")));
    await page.locator(".offers button.main").click();
    const notice = await page.locator(".offers .notice.bad").innerText();
    return /^This node cannot publish yet\. After a restart, another node/.test(notice);
  });
  await f.axe(page, "holds-unconfirmed");
  await peer.start();
  await eventually(async () => {
    if (await page.locator(".offers button.main").count()) await page.locator(".offers button.main").click({ timeout: 1000 });
    return (await publicEntries("newt")).length === 1;
  });
});
