// Checks a node's /mcp for tests/e2e/http/test_mcp.sh. After listTools, the SDK's client validates every
// structured result against the tool's output schema.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { Client } from "@modelcontextprotocol/sdk/client/index.js";
import { StreamableHTTPClientTransport } from "@modelcontextprotocol/sdk/client/streamableHttp.js";

const { BASE, FEDCAT, HUB_TOKEN, OTHER_TOKEN, SCRATCH } = process.env;
const url = new URL(`${BASE}/mcp`);
const bearer = (token) => (token ? { Authorization: `Bearer ${token}` } : {});
const same = assert.deepEqual;
const keys = (page) => page.hits.map((hit) => hit.key.replace(/.*\//, ""));
const message = (method, params, id = 1) => ({ jsonrpc: "2.0", id, method, params });
const ping = message("ping");
const large = "https://town.example/large";

async function connect(token) {
  const client = new Client({ name: "test", version: "1" });
  const errors = [];
  client.onerror = (error) => errors.push(error);
  await client.connect(new StreamableHTTPClientTransport(url, { requestInit: { headers: bearer(token) } }));
  const { tools } = await client.listTools();
  const call = async (name, args) => {
    const result = await client.callTool({ name, arguments: args });
    assert.ok(!result.isError, result.content[0].text);
    same(JSON.parse(result.content[0].text), result.structuredContent);
    same(errors, []);
    return result.structuredContent;
  };
  return { client, tools, call };
}

async function post(body, headers = {}) {
  const response = await fetch(url, { method: "POST",
    body: typeof body === "string" ? body : JSON.stringify(body),
    headers: { "Content-Type": "application/json", Accept: "application/json, text/event-stream", ...headers } });
  const text = await response.text();
  return { status: response.status, headers: response.headers, body: text && JSON.parse(text) };
}

function verify(bytes, proof) {
  writeFileSync(`${SCRATCH}/entry.proof`, bytes);
  const args = [...proof.verify.split(" ").slice(1), "--json"];
  return JSON.parse(execFileSync(FEDCAT, args, { cwd: SCRATCH, stdio: "pipe" }).toString());
}

async function checkProtocol({ client, tools }) {
  same(tools.map((tool) => tool.name), ["search", "get_entry", "list_facet_values", "get_proof"]);
  assert.ok(tools.every((tool) => tool.annotations.readOnlyHint && tool.outputSchema));
  same(await client.ping(), {});
  await assert.rejects(client.callTool({ name: "publish" }), { code: -32602 });
  for (const [wanted, got] of [["2025-03-26", "2025-03-26"], ["2025-06-18", "2025-06-18"], ["2999-01-01", "2025-11-25"]]) {
    const answer = await post(message("initialize", { protocolVersion: wanted }), { "MCP-Protocol-Version": wanted });
    same([answer.body.result.protocolVersion, answer.headers.get("mcp-session-id")], [got, null]);
  }
  const notification = { jsonrpc: "2.0", method: "notifications/initialized" };
  for (const [body, status, code, headers] of [
    ["{", 400, -32700], ["", 400, -32700], [{}, 400, -32600], [[], 400, -32600],
    [Array(9).fill(ping), 400, -32600], [{ ...ping, id: null }, 400, -32600],
    [{ ...ping, jsonrpc: "1.0" }, 400, -32600], [message("resources/list"), 200, -32601],
    [message("initialize"), 200, -32602], [message("tools/call"), 200, -32602],
    [message("tools/call", { name: "search", arguments: [] }), 200, -32602],
    [ping, 400, -32600, { "MCP-Protocol-Version": "2999-01-01" }],
    [ping, 401, -32000, bearer("revoked")], [ping, 403, -32000, { Origin: "https://other.example" }],
    [ping, 403, -32000, { Origin: "null" }], [ping, 200, undefined, { Origin: "http://localhost:6274" }],
    [notification, 202], [[notification], 202], [{ jsonrpc: "2.0", id: 1, result: {} }, 202],
  ]) {
    const answer = await post(body, headers);
    same([body, answer.status, answer.body.error?.code], [body, status, code]);
  }
  const batch = await post([message("ping", {}, "a"), notification, 7, message("tools/list", {}, -2)]);
  same(batch.body.map((one) => [one.id, one.error?.code]), [["a", undefined], [null, -32600], [-2, undefined]]);
  for (const method of ["GET", "DELETE"]) {
    const answer = await fetch(url, { method, headers: { Accept: "text/event-stream" } });
    same([answer.status, answer.headers.get("allow")], [405, "POST, OPTIONS"]);
  }
  // What DNS rebinding looks like: the page's origin is the request's host.
  same(execFileSync("curl", ["-so", "/dev/null", "-w", "%{http_code}", "-H", "Host: other.example",
    "-H", "Origin: http://other.example", "-d", JSON.stringify(ping), url.href]).toString(), "403");
}

// Sent by hand, because most of these requests are wrong in ways that no SDK's client allows.
async function checkStatelessRevision() {
  const revision = "2026-07-28", meta = "io.modelcontextprotocol/";
  const ask = (method, params, headers, version = revision) => post(
    message(method, { ...params, _meta: { [`${meta}protocolVersion`]: version, [`${meta}clientCapabilities`]: {} } }),
    { "MCP-Protocol-Version": version, "Mcp-Method": method, ...headers });
  const search = { name: "search", arguments: { query: "trees" } };
  const [found, listed, called] = [await ask("server/discover"), await ask("tools/list"),
    await ask("tools/call", search, { "Mcp-Name": `=?base64?${btoa("search")}?=` })].map((answer) => answer.body.result);
  for (const result of [found, listed, called])
    same([result.resultType, result._meta[`${meta}serverInfo`].name], ["complete", "fedcat"]);
  same([found.supportedVersions.slice(0, 2), listed.tools.length, listed.cacheScope], [[revision, "2025-11-25"], 4, "private"]);
  assert.ok(found.ttlMs > 0 && listed.ttlMs > 0 && called.structuredContent.total > 0);
  const unsupported = await ask("tools/list", {}, {}, "2999-01-01");
  same(unsupported.body.error.data, { supported: found.supportedVersions, requested: "2999-01-01" });
  for (const [answer, status, code] of [
    [unsupported, 400, -32022], [await ask("ping"), 404, -32601],
    [await ask("tools/call", search), 400, -32020],
    [await ask("tools/call", search, { "Mcp-Name": "get_proof" }), 400, -32020],
    [await ask("tools/list", {}, { "Mcp-Method": "tools/call" }), 400, -32020],
    [await ask("tools/list", {}, { "MCP-Protocol-Version": "2025-11-25" }), 400, -32020],
    [await post(message("tools/list"), { "MCP-Protocol-Version": revision }), 400, -32602],
  ]) same([answer.status, answer.body.error.code, answer.body.id], [status, code, 1]);
  const preflight = await fetch(url, { method: "OPTIONS",
    headers: { Origin: "http://localhost:6274", "Access-Control-Request-Method": "POST" } });
  assert.match(preflight.headers.get("access-control-allow-headers"), /Mcp-Method, Mcp-Name/);
}

async function checkSearch({ call }) {
  for (let i = 0; i < 3; i++) await (await fetch(`${BASE}/v1/search`)).text(); // fills the response cache
  const found = [];
  let page = {};
  do {
    page = await call("search", { query: "trees", format: ["csv"], sort: "modified", limit: 3, cursor: page.next });
    same(page.total, 8);
    found.push(...keys(page));
  } while (page.next);
  same(found, [7, 6, 5, 4, 3, 2, 1, 0].map((n) => `district${n}`));
  same((await call("search", { format: ["csv", "json"], modified: "2017..2018" })).total, 2);
  same(keys(await call("search", { format: "json", modified: 2019, cursor: "", kind: [], theme: [""], lang: null })), ["district9"]);
  same((await call("search", { query: "bridges", lang: "de" })).hits[0].title, "Brücken");
  assert.match((await call("search", { format: ["xyz"] })).hint, /list_facet_values/);
  const partial = await call("search", { query: "street trees species bridges" });
  same([partial.total, partial.hits[0].partial], [0, true]);
  assert.match(partial.hint, /No entry matches in full/);
  const tagged = await call("search", { query: "keyword:span7" });
  same([keys(tagged), tagged.hint], [["large"], undefined]);

  const formats = await call("list_facet_values", { facet: "format", query: "trees" });
  same(formats.values.map(({ value, count }) => [value, count]), [["CSV", 8], ["JSON", 4]]);
  same(formats.truncated, undefined);
  assert.match((await call("list_facet_values", { facet: "format", limit: 1 })).truncated[0], /2 more/);
}

async function checkEntries({ call }) {
  let page = await call("get_entry", { key: large, lang: "de" });
  assert.match(page.description.descriptions[0], /^x[ü ]+…$/);
  same(page.description.keywords.length, 25);
  for (const cut of [/descriptions: cut/, /keywords: the first 25 of 40/, /translations/])
    assert.match(page.truncated.join(), cut);
  same((await (await fetch(page.document_url)).json())["@id"], large);
  same((await call("get_entry", { key: large, lang: "en" })).description.descriptions, ["Spans."]);
  const files = [...page.files];
  while (page.files_next) {
    page = await call("get_entry", { key: large, files_cursor: page.files_next });
    same(page.description, undefined);
    files.push(...page.files);
  }
  same([files.length, new Set(files.map((file) => file.url)).size], [45, 45]);
  assert.ok(files.every((file) => file.download && file.formats[0] === "PDF"));

  const gone = await call("get_entry", { key: "https://offers.example/withdrawn" });
  same([gone.withheld.reason, gone.description, gone.files], ["court order", undefined, undefined]);
  const proof = await call("get_proof", { key: gone.key });
  assert.ok(!Buffer.from(proof.proof_base64, "base64").includes("libellous"));

  const first = await call("get_entry", { key: "https://offers.example/shared" });
  const second = await call("get_entry", { key: first.key, participant: first.other_participants[0] });
  same([first, second].map((entry) => entry.description.descriptions[0]).sort(),
    ["published by hub", "published by other"]);
}

async function checkProofs({ call }) {
  const { key, participant } = (await call("search", { query: "district3" })).hits[0];
  for (const [args, present] of [[{ key }, true], [{ key: "https://town.example/a?b&c", participant }, false]]) {
    const proof = await call("get_proof", args);
    const bytes = Buffer.from(proof.proof_base64, "base64");
    const checked = verify(bytes, proof);
    same([proof.present, checked.present, checked.key], [present, present, args.key]);
    same(Buffer.from(await (await fetch(proof.proof_url)).arrayBuffer()), bytes);
    bytes[bytes.length >> 1] ^= 1;
    assert.throws(() => verify(bytes, proof));
  }
  const linked = await call("get_proof", { key: large });
  same(linked.proof_base64, undefined);
  assert.match(linked.truncated[0], /proof_url/);
  same(verify(Buffer.from(await (await fetch(linked.proof_url)).arrayBuffer()), linked).key, large);
}

async function checkMistakes({ client }) {
  const nobody = "0".repeat(64);
  for (const [name, args, remedy] of [
    ["search", { q: "trees" }, /Unknown argument "q".*takes: query, kind/],
    ["search", { limit: 51 }, /from 1 to 50.*cursor/],
    ["search", { limit: 1.5 }, /"limit" must be an integer/],
    ["search", { kind: ["tree"] }, /"kind" must be .*dataset/],
    ["search", { format: [{}] }, /a list of strings/],
    ["search", { format: Array(40).fill("csv") }, /limit of 32/],
    ["search", { sort: "date" }, /one of best, modified/],
    ["search", { modified: "last year" }, /"modified" must be/],
    ["search", { cursor: "x" }, /"next" value of the previous page/],
    ["list_facet_values", undefined, /"facet" is required.*one of kind/],
    ["get_entry", { key: "trees" }, /search tool/],
    ["get_entry", { key: large, participant: "hub" }, /64 hexadecimal/],
    ["get_entry", { key: large, participant: nobody }, /same search hit/],
    ["get_entry", { key: large, files_cursor: "x" }, /"files_cursor" must be the "files_next"/],
    ["get_proof", { key: "trees" }, /absent, add "participant"/],
    ["get_proof", { key: large, participant: nobody }, /No participant has this id/],
  ]) {
    const result = await client.callTool({ name, arguments: args });
    assert.match(result.content[0].text, remedy);
    same(result.isError, true);
  }
}

async function checkReaders(nobody) {
  const [hub, other] = [await connect(HUB_TOKEN), await connect(OTHER_TOKEN)];
  const key = "https://offers.example/hub-secret";
  for (let round = 0; round < 3; round++) { // often enough for a response cache
    for (const [who, sees] of [[hub, ["hub-secret"]], [nobody, []], [other, ["other-secret"]]]) {
      same(keys(await who.call("search", { query: "zebrafish" })), sees);
      same((await who.call("list_facet_values", { facet: "kind", query: "zebrafish" })).total, sees.length);
      for (const name of ["get_entry", "get_proof"])
        same((await who.client.callTool({ name, arguments: { key } })).isError, who !== hub);
    }
  }
  same((await hub.call("get_entry", { key })).restricted, true);
  const proof = await hub.call("get_proof", { key });
  same(verify(Buffer.from(proof.proof_base64, "base64"), proof).key, proof.encrypted_key);
  const { headers } = await post(message("tools/call", { name: "get_entry", arguments: { key } }), bearer(HUB_TOKEN));
  same([headers.get("cache-control"), headers.get("content-encoding")], ["private, no-store", null]);
  await Promise.all([hub.client.close(), other.client.close()]);
}

if (process.argv[2] === "public") {
  const nobody = await connect();
  for (const check of [checkProtocol, checkStatelessRevision, checkSearch, checkEntries, checkProofs, checkMistakes, checkReaders])
    await check(nobody);
  await nobody.client.close();
} else {
  await assert.rejects(connect(), { code: 401 });
  assert.match((await post(ping)).headers.get("www-authenticate"), /^Bearer /);
  for (const [origin, status] of [["https://app.example", 200], ["https://hub.example", 200], ["http://hub.example", 403]])
    same((await post(ping, { Origin: origin, ...bearer(HUB_TOKEN) })).status, status);
  const { call, client } = await connect(HUB_TOKEN);
  const [hit] = (await call("search", { query: "zebrafish" })).hits;
  assert.match(hit.url, /^https:\/\/hub\.example\/cat\/entry\//);
  same((await call("get_entry", { key: hit.key })).url, hit.url);
  await client.close();
}
