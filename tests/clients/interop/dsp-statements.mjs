// What the Dataspace Protocol's answers state, under its own context, is what was published.
//   node dsp-statements.mjs --cases                 the documents of dsp-cases.mjs, one a line
//   node dsp-statements.mjs ROOT PUBLISHED FILE...  asks for the dataset of each document
// PUBLISHED: the folder of what others have published, the protocol's contexts among it.
import assert from "node:assert/strict";
import fs from "node:fs";
import cases from "./dsp-cases.mjs";
import { reader } from "./dsp-contexts.mjs";
import { keyOf, published } from "./dsp-published.mjs";
import { dspCheck } from "./schemas.mjs";

if (process.argv[2] === "--cases") {
    for (const { document } of cases) console.log(JSON.stringify(document));
    process.exit();
}
const [root, folder, ...files] = process.argv.slice(2);
const read = reader(folder);
const found = { datasets: 0, policies: 0, statements: 0, leftOut: 0, none: 0, strange: 0 };

async function compare(name, document, leftOut, mayBeNone) {
    const key = encodeURIComponent(keyOf(document));
    const response = await fetch(`${root}/dsp/2025-1/catalog/datasets/${key}`);
    const body = await response.json();
    if (leftOut) {
        const reasons = response.status === 404 ? body.reason : body["urn:fedcat:policyLeftOut"];
        assert.match(reasons.join(), leftOut, name);
        found.leftOut++;
        return;
    }
    if (mayBeNone && response.status === 404) return void found.none++;
    assert.equal(response.status, 200, `${name}: ${JSON.stringify(body)}`);
    assert(!body["urn:fedcat:policyLeftOut"], `${name}: ${body["urn:fedcat:policyLeftOut"]}`);
    dspCheck("dataset", body);
    const [answer] = await read.expand(body);
    const said = await published(read, document);
    if (!said) return void found.strange++;
    const compared = await said.compare(name, answer);
    found.datasets++;
    found.policies += compared.policies;
    found.statements += compared.statements;
}

for (const { name, document, leftOut } of cases) await compare(name, document, leftOut);
for (const file of files)
    await compare(
        file,
        JSON.parse(fs.readFileSync(file, "utf8")),
        undefined,
        folder !== "" && file.startsWith(folder),
    );
console.log(JSON.stringify(found));
