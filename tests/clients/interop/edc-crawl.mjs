// A crawl of EDC's: every dataset by both ways of paging, and each says what was published.
//   node edc-crawl.mjs ROOT PUBLISHED FILE...
// FILE: documents of the catalogue, one each or one a line; PUBLISHED as for dsp-statements.mjs.
import assert from "node:assert/strict";
import fs from "node:fs";
import { byLink, byOffset, discover, message, refused } from "./connector.mjs";
import { ns, reader } from "./dsp-contexts.mjs";
import { described, keyOf, published } from "./dsp-published.mjs";

const [root, folder, ...files] = process.argv.slice(2);
const read = reader(folder), base = await discover(root);

// what goes over the wire: lists of one are values, types are words of the connectors' own context
const one = await message(read, { filter: [[`${ns.edc}id`, "in", ["urn:x"]]] });
assert.equal(one["@type"], "CatalogRequestMessage");
assert.equal(one.filter[0].filterExpression[0].operandRight, "urn:x");

const pages = { counted: await byOffset(read, base, 20), linked: await byLink(read, base, 20) };
const [counted, linked] = Object.values(pages).map((list) => list.flatMap((page) => page.datasets));
assert(pages.linked.length > 3, "few pages");
assert.deepEqual(counted, linked);
assert.deepEqual(counted, (await byOffset(read, base, 100)).flatMap((page) => page.datasets));

// a dataset is there once, and an offer belongs to one
const owners = new Map();
for (const { id, offers } of linked)
    for (const offer of offers) {
        assert(!owners.has(offer), `${offer} is an offer of ${owners.get(offer)} and of ${id}`);
        owners.set(offer, id);
    }
assert.equal(new Set(linked.map((it) => it.id)).size, linked.length);

// all that was published, statement by statement
const documents = files.flatMap((file) => {
    const text = fs.readFileSync(file, "utf8");
    return file.endsWith(".ndjson") ? text.trim().split("\n").map((line) => JSON.parse(line)) : [JSON.parse(text)];
});
const bare = documents.map((document) => document.credential ?? document); // one is wrapped
const entries = new Map(bare.map((document) => [keyOf(document), document]));
for (const document of bare)
    for (const id of await described(read, document)) if (!entries.has(id)) entries.set(id, document);
const found = { datasets: linked.length, offers: owners.size, policies: 0, statements: 0, strange: 0 };
for (const { id, node } of linked) {
    const alone = await fetch(`${base}/catalog/datasets/${encodeURIComponent(id)}`);
    assert.deepEqual(await read.expand(await alone.json()), [node]);
    const said = await published(read, entries.get(id), id);
    if (!said) {
        found.strange++;
        continue;
    }
    const compared = await said.compare(id, node);
    found.policies += compared.policies;
    found.statements += compared.statements;
}

// what connectors' users filter by
const ids = async (query) => (await byLink(read, base, 50, query)).flatMap((page) => page.datasets.map((it) => it.id));
const { id } = linked.at(-1);
assert.deepEqual(await ids({ filter: [[`${ns.edc}id`, "=", id]] }), [id]);
assert.deepEqual(await ids({ filter: [[`${ns.edc}id`, "in", [id]]] }), [id]);
assert.deepEqual(await ids({ sortField: `${ns.dct}type` }), linked.map((it) => it.id));
assert.deepEqual(await ids({ filter: [["https://nowhere.example/colour", "=", "red"]] }), []);
assert.equal((await refused(read, base, { filter: [["colour of", "=", "red"]] })).status, 400);
console.log(JSON.stringify(found));
