// Property test: publishes seeded, mostly malformed IRIs and language tags in every position, and
// reads each RDF output with Oxigraph. Nothing may be refused or lost, and valid terms stay as they are.
//   node strict.mjs NODE_URL STORE_PORT NODE_PID, in the folder that has the node's home "one"
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import fs from "node:fs";
import http from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import oxigraph from "oxigraph";

const [site, storePort, pid] = process.argv.slice(2);
const dcat = "http://www.w3.org/ns/dcat#", dct = "http://purl.org/dc/terms/";
const odrl = "http://www.w3.org/ns/odrl/2/", rdf = "http://www.w3.org/1999/02/22-rdf-syntax-ns#";

/* -- inputs ------------------------------------------------------------------------------------ */

let state = Number(process.env.SEED ?? 1);
const below = (n) => (state = (state * 48271) % 2147483647) % n;
const pick = (list) => list[below(list.length)];
const some = (list, most) => Array.from({ length: below(most + 1) }, () => pick(list));

const hosts = ["a.example", "a.example:8080", "a.example:", "a.example:port", "a.example:80:80", "a.example:-1",
  "u:p@a.example", "u@v@a.example", "u[1]@a.example", "a[1].example", "a%zz.example", "bücher.example", "", ":",
  "[::1]", "[2001:db8::1]:443", "[::ffff:1.2.3.4]", "[v1.a:b]", "[v.a]", "[::1", "::1", "[::1]x", "[::1]:x", "[]",
  "[1::2::3]", "[::1.2.3.04]", "[fe80::1%25eth0]", "[12345::1]", "\uE000.example"];
const pieces = ["/", "/a", "?", "?q=", "#", "#", "[", "]", "%", "%4", "%zz", "%41", "%5B", ":", "@", "&", "'", "é", "😀",
  "\u0080", "\u009F", "\uE000", "\uF8FF", "\uFDD0", "\uFFFD", "\uFFFE", "\uFFFF", "\u{1FFFE}", "\u{E0001}",
  "\u{E1000}", "\u{F0000}", "\u{10FFFF}"];
const subtags = ["en", "de", "DE", "a", "x", "i", "abc", "Latn", "419", "12", "1996", "a123", "abcde", "abcdefgh"];
const iris = [
  ...hosts.map((host) => `https://${host}/f`),
  ...pieces.flatMap((piece) => ["/", "?", "#"].map((part) => `https://a.example${part}${piece}`)),
  ...Array.from({ length: 60 }, () => pick([`https://${pick(hosts)}`, "urn:x:"]) + some(pieces, 5).join("")),
];
const tags = ["e", "x", "en-a", "i-foo", "i-klingon", "en-GB-oed", "x-a", "de-DE-DE", "zh-abc-abc-abc-abc", "en-12", "de-a1"];
while (tags.length < iris.length) tags.push([pick(["en", "de", "abcd", "x"]), ...some(subtags, 4)].join("-"));

const keyOf = (n) => `https://d.example/${n}${["", "?a[b]=%20", "#a#b"][n % 3]}`;
const datasets = iris.map((iri, n) => ({
  "@context": { dcat, dct, odrl }, "@id": keyOf(n), "@type": ["dcat:Dataset", iri],
  "dct:title": [{ "@value": `Set ${n}`, "@language": tags[n] }, { "@value": "Other", "@language": "fi" }],
  "dct:description": { "@value": "No language", "@type": `${rdf}langString` },
  "dct:license": { "@id": iri }, "dcat:landingPage": { "@id": iri },
  "dct:source": { "@value": "typed", "@type": iri }, [`${iri}.p`]: "x", "http://www.w3.org/2000/xmlns/p": "x",
  "odrl:hasPolicy": { "@id": iri, "@type": "odrl:Offer", "odrl:assigner": { "@id": `${iri}.who` },
    "odrl:permission": { "odrl:action": { "@id": `${iri}.do` } } },
  "dcat:distribution": { "@id": `${keyOf(n)}#file`, "@type": "dcat:Distribution", "dct:format": { "@id": `${iri}.f` },
    "dcat:downloadURL": { "@id": iri } },
}));

/* -- checks ------------------------------------------------------------------------------------ */

function passes(action) {
  try {
    action();
    return true;
  } catch {
    return false;
  }
}
const isIri = (text) => passes(() => oxigraph.namedNode(text));
const isTag = (tag) => passes(() => oxigraph.literal("", tag));
assert(iris.filter(isIri).length > 40 && iris.filter((iri) => !isIri(iri)).length > 80);

// JSON-LD readers drop a malformed term instead of failing, so the terms are checked one by one.
const links = ["@id", "action", "assigner", "format", "accessService", "url", "sameAs", "contentUrl", "license"];
function checkJson(name, value, key = "") {
  if (typeof value === "string") {
    assert(key !== "@language" || isTag(value), `${name}: ${value}`);
    assert(![...links, "@type"].includes(key) || !/^[a-z]+:/.test(value) || isIri(value), `${name}: ${key} ${value}`);
  } else if (value && typeof value === "object") {
    for (const [member, inner] of Object.entries(value)) {
      assert(!member.includes(":") || isIri(member), `${name}: ${member}`);
      checkJson(name, inner, Array.isArray(value) ? key : member);
    }
  }
}

function parse(name, text, format) {
  if (format === "jsonld") checkJson(name, JSON.parse(text));
  try {
    return oxigraph.parse(text, { format });
  } catch (error) {
    return assert.fail(`${name}: ${error.message}`);
  }
}

// Every dataset has its link and its title, unchanged if they were valid.
function checkAll(name, quads) {
  const objects = (predicate) => quads.filter((it) => it.predicate.value === predicate);
  const pages = new Map(objects(`${dcat}landingPage`).map((it) => [it.subject.value, it.object.value]));
  const titles = new Map(objects(`${dct}title`).map((it) => [it.object.value, it]));
  iris.forEach((iri, n) => {
    const title = titles.get(`Set ${n}`), page = pages.get(title?.subject.value), tag = tags[n].toLowerCase();
    assert(page, `${name}: dataset ${n} is missing`);
    assert(!isIri(iri) || page === iri, `${name}: ${iri} became ${page}`);
    assert(isTag(tag) ? title.object.language === tag : tag.startsWith(title.object.language), `${name}: ${tag}`);
  });
  assert(titles.get("Set 1").subject.value === "https://d.example/1?a%5Bb%5D=%20", name);
  assert(titles.get("Set 2").subject.value === "https://d.example/2#a%23b" && titles.get("Set 2").object.language === "en", name);
}

function fedcat(...words) {
  const done = spawnSync(process.env.FEDCAT, [...words, "--home", "one"], { encoding: "utf8", maxBuffer: 1 << 26 });
  assert(done.stdout, `${words.join(" ")}: ${done.stderr}`);
  return done.stdout;
}

async function get(path, options) {
  const response = await fetch(new URL(path, site), options);
  assert.equal(response.status, 200, path);
  return response.text();
}

async function eventually(what, condition) {
  for (let tries = 0; !await condition(); tries++) {
    assert(tries < 600, `never came true: ${what}`);
    await sleep(100);
  }
}

/* -- outputs ----------------------------------------------------------------------------------- */

function commands() {
  fs.writeFileSync("all.jsonld", JSON.stringify({ "@id": "urn:graph[1]", "@graph": datasets }));
  const formats = { turtle: "ttl", ntriples: "nt", nquads: "nq", trig: "trig", jsonld: "jsonld", rdfxml: "rdf" };
  for (const [to, format] of Object.entries(formats))
    checkAll(`convert to ${to}`, parse(`convert to ${to}`, fedcat("convert", "all.jsonld", "--to", to), format));
  fs.writeFileSync("one.nt", "<urn:a[1]> <urn:p> \"x\"@e .\n");
  assert.equal(fedcat("convert", "one.nt", "--to", "ntriples"), "<urn:a%5B1%5D> <urn:p> \"x\" .\n");
  assert.equal(fedcat("convert", "one.nt", "--to", "canonical"), "<urn:a[1]> <urn:p> \"x\"@e .\n");
  for (const [name, format] of [["dcat-turtle", "ttl"], ["dcat-jsonld", "jsonld"]])
    checkAll(name, parse(name, fedcat("export", "--format", name), format));

  fs.writeFileSync("shapes.ttl", `@prefix sh: <http://www.w3.org/ns/shacl#> .
    <urn:shape[1]> sh:targetClass <${dcat}Dataset> ; sh:property [ sh:nodeKind sh:BlankNode ; sh:message "No"@e ;
      sh:path [ sh:alternativePath (<${dcat}landingPage> <${dct}title> <${dct}source> <urn:p[1]>) ] ] .`);
  const report = parse("SHACL", fedcat("validate", "all.jsonld", "--shapes", "shapes.ttl", "--report", "turtle"), "ttl");
  assert(report.some((it) => it.object.value === "https://a.example/%5B"));
}

async function crawl(path, format, link) {
  const quads = [];
  for (const pages = new Set([new URL(path, site).href]), queue = pages.values(); ;) {
    const { value: page } = queue.next();
    if (!page) return quads;
    for (const quad of parse(page, await get(page), format)) {
      quads.push(quad);
      if (quad.predicate.value.endsWith(link)) pages.add(quad.object.value);
    }
  }
}

async function routes() {
  await eventually("the changelog has all", async () =>
    (await get("/oai?verb=ListIdentifiers&metadataPrefix=oai_dc")).split("<header>").length > iris.length);
  for (const format of ["ttl", "jsonld", "rdf"])
    checkAll(`/dcat ${format}`, await crawl(`/dcat/catalog.${format}`, format, "#next"));
  for (const format of ["trig", "jsonld"])
    checkAll(`/ldes ${format}`, await crawl(`/ldes/feed.${format}`, format, "tree#node"));

  const records = [];
  for (let query = "metadataPrefix=dcat_ap"; query;) {
    const page = await get(`/oai?verb=ListRecords&${query}`), token = page.match(/>([^<>]+)<\/resumptionToken>/);
    records.push(...page.match(/<rdf:RDF.*?<\/rdf:RDF>/gs).flatMap((text) => parse("/oai", text, "rdf")));
    query = token && `resumptionToken=${encodeURIComponent(token[1])}`;
  }
  checkAll("/oai", records);
  for (const [, tag] of (await get("/oai?verb=ListRecords&metadataPrefix=oai_dc")).matchAll(/xml:lang="(.*?)"/g))
    assert(isTag(tag), `/oai: ${tag}`);
}

async function dataspace() {
  const catalog = async (...filterExpression) => JSON.parse(await get("/dsp/2025-1/catalog/request", {
    method: "POST", headers: { "Content-Type": "application/json" },
    body: JSON.stringify({ "@context": ["https://w3id.org/dspace/2025/1/context.jsonld"],
      "@type": "CatalogRequestMessage", filter: [{ offset: 0, limit: 500, filterExpression }] }),
  }));
  const all = await catalog();
  checkJson("/dsp", all);
  assert.equal(all.dataset.length, iris.length);
  // A client asks for a dataset by the id that it was shown.
  for (const id of ["https://d.example/1?a%5Bb%5D=%20", "https://d.example/2#a%23b"]) {
    assert.equal(JSON.parse(await get(`/dsp/2025-1/catalog/datasets/${encodeURIComponent(id)}`))["@id"], id);
    assert.equal((await catalog({ operandLeft: "id", operator: "=", operandRight: id })).dataset[0]["@id"], id);
  }
}

async function pages() {
  const { hits } = JSON.parse(await get("/v1/search?limit=200&sort=oldest"));
  assert(hits.some((hit) => hit.key === keyOf(1)), "a key has changed");
  for (const hit of hits)
    checkJson(hit.key, JSON.parse((await get(hit.page)).match(/ld\+json" data-here>(.*?)<\/script>/s)[1]));
}

async function mirror() {
  const store = new oxigraph.Store();
  const server = http.createServer(async (request, response) => {
    let body = "";
    for await (const chunk of request.setEncoding("utf8")) body += chunk;
    const query = body.startsWith("query=") && new URLSearchParams(body).get("query");
    response.end(query ? store.query(query, { results_format: "json" }) : store.update(body));
  });
  await new Promise((resolve) => server.listen(Number(storePort), "127.0.0.1", resolve));
  process.kill(Number(pid), "SIGHUP");
  await eventually("the store has all", () => store.match(null, oxigraph.namedNode(`${dcat}landingPage`)).length === iris.length);
  checkAll("the mirror", store.match());
  server.closeAllConnections();
  server.close();
}

fs.writeFileSync("all.ndjson", datasets.map((it) => `${JSON.stringify(it)}\n`).join(""));
fedcat("publish", "all.ndjson");
for (const part of [commands, routes, dataspace, pages, mirror]) await part();
