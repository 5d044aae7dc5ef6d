// What a connector offers is offered again as it was: ids, policies, endpoints, and all else that was
// said of each dataset.
//   node dsp-source.mjs ROOT PUBLISHED OFFERED
// OFFERED: what the connector said, from e2e/serve_connector.py; PUBLISHED as for dsp-statements.mjs.
import assert from "node:assert/strict";
import fs from "node:fs";
import { reader } from "./dsp-contexts.mjs";
import { dspCheck } from "./schemas.mjs";

const [root, published, offered] = process.argv.slice(2);
const { expand: expandAll } = reader(published);
const expand = async (dataset, context) =>
    (await expandAll({ "@context": context, ...dataset }))[0];

const DCAT = "http://www.w3.org/ns/dcat#",
    POLICY = "http://www.w3.org/ns/odrl/2/hasPolicy";
// EDC ends a negotiation if the agreement has these in another order than the offer.
const ORDERED = /\/odrl\/2\/(permission|prohibition|obligation|duty|constraint|and|or|xone)$/;
// The rest in one order, without empty lists, and without the ids that the connector makes up for
// services.
const settle = (value, key) => {
    if (Array.isArray(value)) {
        const items = value.map((v) => settle(v, key));
        return ORDERED.test(key) ? items : items.sort(byText);
    }
    if (typeof value !== "object") return value;
    const members = Object.entries(value)
        .filter(([, v]) => !(Array.isArray(v) && v.length === 0))
        .filter(([name]) => !(name === "@id" && key === `${DCAT}accessService`))
        .map(([name, v]) => [name, settle(v, name)]);
    return Object.fromEntries(members.sort());
};
const byText = (a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1);

const datasets = new Map();
let next = `${root}/dsp/2025-1/catalog/request`;
while (next) {
    const answer = await fetch(next, {
        method: "POST",
        headers: { "Content-Type": "application/json" },
        body: JSON.stringify({
            "@context": ["https://w3id.org/dspace/2025/1/context.jsonld"],
            "@type": "CatalogRequestMessage",
        }),
    });
    const catalogue = await answer.json();
    dspCheck("catalog", catalogue);
    for (const dataset of catalogue.dataset ?? []) {
        const where = dataset.distribution[0].accessService.endpointURL;
        datasets.set(`${where} ${dataset["@id"]}`, await expand(dataset, catalogue["@context"]));
    }
    next = /<([^>]*)>; rel="next"/.exec(answer.headers.get("Link") ?? "")?.[1];
}

let statements = 0;
const said = Object.entries(JSON.parse(fs.readFileSync(offered, "utf8")));
for (const [where, dataset] of said) {
    const ours = datasets.get(where);
    assert.ok(ours, `${where} is not offered`);
    const theirs = await expand(dataset, [
        "https://w3id.org/catenax/2025/9/policy/context.jsonld",
        "https://w3id.org/dspace/2025/1/context.jsonld",
        "https://w3id.org/edc/dspace/v0.0.1",
    ]);
    assert.equal(theirs[POLICY].length, 2);
    for (const [name, values] of Object.entries(theirs)) {
        assert.deepEqual(settle(ours[name], name), settle(values, name), `${where}: ${name}`);
        statements++;
    }
}
assert.equal(datasets.size, said.length);
console.log(JSON.stringify({ datasets: said.length, statements }));
