/* The page below a path: of its public address, and of a proxy that takes the path away and says so. */
import http from "node:http";
import { base, browser, fc, loaded, ok, until } from "./reader.mjs";

/* Every link and every question of a page below a path stays there. */
async function stays(at, canonical) {
  const context = await browser.newContext(), page = await context.newPage(), faults = [];
  page.on("response", (answer) => { if (answer.status() >= 400 || !answer.url().startsWith(`${at}/`)) faults.push(`${answer.status()} ${answer.url()}`); });
  page.on("console", (message) => { if (message.type() === "error") faults.push(message.text()); });
  await page.goto(`${at}/`);
  await page.locator("main .hit a").first().click();
  await page.waitForURL(`${at}/entry/**`);
  await loaded(page);
  ok((await page.locator("link[rel=canonical]").getAttribute("href")).startsWith(`${canonical}/entry/`), "no canonical link");
  await page.locator("main .lead a[href*='/participants/']").click();
  await page.waitForURL(`${at}/participants/**`);
  await page.locator("#top nav a").first().click();
  await page.waitForURL(`${at}/`);
  await loaded(page);
  await page.locator("#query").fill("gpu");
  await page.waitForURL(`${at}/search?q=gpu`);
  const feed = page.locator("a[type='application/atom+xml']");
  await page.locator(`a[href='${new URL(at).pathname}/v1/search.atom?q=gpu']`).waitFor();
  ok((await (await fetch(new URL(await feed.getAttribute("href"), at))).text()).includes("<entry>"), "no feed of the search");
  await page.goto(`${at}/changes`);
  await loaded(page);
  await page.goBack();
  await page.locator("main :is(.hit, table.machines)").first().waitFor();
  for (const link of await page.locator("#top nav a:not([href$='/take-part']), #foot a:not([href*='/v1/'], [href$='/api'], [href$='/help'])").all()) {
    if (!await link.isVisible()) await page.locator(".menu summary").click();
    await link.click();
    await loaded(page);
    ok(page.url().startsWith(`${at}/`), `${page.url()} is elsewhere`);
  }
  await page.locator("#top nav a[href$='/take-part']").click();
  await page.waitForURL(`${at}/take-part`);
  await page.goto(`${at}/help`);
  await page.locator("main .questions a").first().click();
  await page.waitForURL(`${at}/search?q=*`);
  await loaded(page);
  ok(faults.length === 0, faults.join("; "));
  await context.close();
}

export async function below() {
  await stays(process.env.BELOW, "https://data.example/below");
}

/* A proxy that has `to` below a path, and hands on what comes as it comes. */
async function proxy(prefix, to) {
  const server = http.createServer((request, answer) => {
    if (!`${request.url}/`.startsWith(`${prefix}/`)) return answer.writeHead(404).end();
    const headers = { ...request.headers, "x-forwarded-prefix": prefix, "x-forwarded-host": request.headers.host, "x-forwarded-proto": "http" };
    const onward = http.request(to + (request.url.slice(prefix.length) || "/"), { method: request.method, headers }, (came) => {
      answer.writeHead(came.statusCode, came.headers);
      came.pipe(answer);
    });
    onward.on("error", () => answer.destroy());
    answer.on("close", () => onward.destroy());
    request.pipe(onward);
  });
  await new Promise((done) => server.listen(0, "127.0.0.1", done));
  return { at: `http://127.0.0.1:${server.address().port}${prefix}`, close: () => { server.close(); server.closeAllConnections(); } };
}

export async function proxied() {
  const { at, close } = await proxy("/data/catalogue", base);
  try {
    await stays(at, at);
    const context = await browser.newContext(), page = await context.newPage();
    await page.goto(`${at}/changes`); // its stream of news passes the proxy
    await page.getByText("Live", { exact: true }).waitFor();
    const before = await page.locator("main").innerText();
    fc("fr", "set-status", "deprecated", "https://nimbus-cloud.example/credentials/gpu-lyon");
    fc("fr", "set-status", "active", "https://nimbus-cloud.example/credentials/gpu-lyon");
    await until(async () => await page.locator("main").innerText() !== before, "no change arrives through the proxy");
    await context.close();
  } finally {
    close();
  }
}
