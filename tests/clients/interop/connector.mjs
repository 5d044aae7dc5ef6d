// A connector that asks for a catalogue, as EDC does: what it sends, how it pages, and what it makes of
// the answer (eclipse-edc/Connector: catalog-crawler, dsp-lib, control-plane-transform).
import assert from "node:assert/strict";
import { connectors, nodes, ns, protocol } from "./dsp-contexts.mjs";
import { dspCheck } from "./schemas.mjs";

const { odrl, dct, dcat, dspace, edc } = ns;
const value = (it) => it?.[0]?.["@value"] ?? it?.[0]?.["@id"];

// The message is put together in full words and shortened under the two contexts that connectors name.
export function message(read, { filter = [], ...spec } = {}) {
    const criterion = ([left, operator, right]) => ({
        "@type": [`${edc}Criterion`],
        [`${edc}operandLeft`]: left,
        [`${edc}operator`]: operator,
        [`${edc}operandRight`]: right,
    });
    const query = {
        "@type": [`${edc}QuerySpec`],
        [`${edc}limit`]: 50,
        [`${edc}offset`]: 0,
        [`${edc}sortOrder`]: "ASC",
        ...Object.fromEntries(Object.entries(spec).map(([name, it]) => [edc + name, it])),
        [`${edc}filterExpression`]: filter.map(criterion),
    };
    return read.compact(
        { "@type": [`${dspace}CatalogRequestMessage`], [`${dspace}filter`]: query },
        [protocol, connectors],
    );
}

async function post(url, body) {
    const headers = { "Content-Type": "application/json", Authorization: "eyJhbGciOiJub25lIn0.e30." };
    const response = await fetch(url, { method: "POST", headers, body: JSON.stringify(body) });
    return { status: response.status, link: response.headers.get("link") ?? "", body: await response.json() };
}

// Where a connector's catalogue is, by its version document.
export async function discover(root) {
    const { protocolVersions } = await (await fetch(`${root}/.well-known/dspace-version`)).json();
    const { path } = protocolVersions.find((it) => it.version === "2025-1" && it.binding === "HTTPS");
    return `${root}${path}`;
}

// What a connector refuses a whole page for.
const prefixes = new Set(["dcat", "dct", "odrl", "dspace", "edc", "tx", "tx-auth", "cx-policy"]);
const operators = new Set(
    "eq gt gteq hasPart isA isAllOf isAnyOf isNoneOf isPartOf lt lteq neq".split(" ").map((it) => odrl + it),
);
function check(page) {
    for (const node of nodes(page)) {
        for (const name of [...Object.keys(node), node["@id"] ?? "", ...(node["@type"] ?? [])])
            assert(!prefixes.has(name.split(":")[0]), `${name} is left as it is`);
        for (const rule of node[`${odrl}constraint`] ?? []) checkConstraint(rule);
    }
}
function checkConstraint(constraint) {
    const joined = ["and", "or", "xone"].find((name) => odrl + name in constraint);
    if (joined) return constraint[odrl + joined].forEach(checkConstraint);
    assert(value(constraint[`${odrl}leftOperand`]), "a constraint without leftOperand");
    assert(operators.has(constraint[`${odrl}operator`]?.[0]["@id"]), "a constraint without operator");
    assert(constraint[`${odrl}rightOperand`]?.length > 0, "a constraint without rightOperand");
}

// A catalogue as a connector holds it. Of a distribution it takes the service's id alone: where that is,
// the catalogue's own list of services says.
export async function take(read, answer) {
    assert.equal(answer.status, 200, JSON.stringify(answer.body));
    const [page] = await read.expand(dspCheck("catalog", answer.body));
    check(page);
    const services = new Map(
        (page[`${dcat}service`] ?? []).map((it) => [it["@id"], value(it[`${dcat}endpointURL`])]),
    );
    assert(services.size > 0, "a catalogue has a service");
    const datasets = (page[`${dcat}dataset`] ?? []).map((node) => ({
        id: node["@id"],
        node,
        offers: node[`${odrl}hasPolicy`].map((policy) => {
            assert.deepEqual(policy["@type"], [`${odrl}Offer`]);
            return policy["@id"];
        }),
        distributions: node[`${dcat}distribution`].map((it) => {
            const service = it[`${dcat}accessService`];
            assert(value(service), `${node["@id"]}: a distribution without accessService`);
            const address = services.get(service[0]["@id"]);
            assert(address || "@value" in service[0], `${value(service)} is no service of the catalogue`);
            return { format: value(it[`${dct}format`]), address };
        }),
    }));
    return { participant: value(page[`${dspace}participantId`]), services, datasets };
}

// From offset to offset, until a page has fewer datasets than were asked for.
export async function byOffset(read, base, batch, query = {}) {
    const all = [];
    for (let offset = 0, last = batch; last === batch; offset += batch) {
        const body = await message(read, { ...query, offset, limit: batch });
        const page = await take(read, await post(`${base}/catalog/request`, body));
        last = page.datasets.length;
        all.push(page);
    }
    return all;
}

// From link to link: the same message again, to where the answer leads.
export async function byLink(read, base, batch, query = {}) {
    const all = [], body = await message(read, { ...query, limit: batch });
    for (let url = `${base}/catalog/request`; url; ) {
        const answer = await post(url, body);
        all.push(await take(read, answer));
        url = /<([^>]*)>; rel="next"/.exec(answer.link)?.[1];
    }
    return all;
}

export async function refused(read, base, query) {
    const answer = await post(`${base}/catalog/request`, await message(read, query));
    const [error] = await read.expand(dspCheck("error", answer.body));
    assert.deepEqual(error["@type"], [`${dspace}CatalogError`]);
    return { status: answer.status, reason: value(error[`${dspace}reason`]) };
}
