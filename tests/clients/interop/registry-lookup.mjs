// How Tractus-X finds the digital twin registry of a partner: it asks for the catalogue with a filter for
// the type, and takes from what comes all that a negotiation needs.
//   node registry-lookup.mjs --documents       what is published for this, one a line
//   node registry-lookup.mjs ROOT PUBLISHED    PUBLISHED as for dsp-statements.mjs
import assert from "node:assert/strict";
import { byLink, byOffset, discover, refused } from "./connector.mjs";
import { connectors, ns, protocol, reader } from "./dsp-contexts.mjs";

const taxonomy = "https://w3id.org/catenax/taxonomy#", version = "https://w3id.org/catenax/ontology/common#version";
const registry = `${taxonomy}DigitalTwinRegistry`;

// As a connector's catalogue has it, and as people write it; the type as a thing, with a prefix, as text.
const asset = (partner, name, more) => ({
    "@context": [protocol, connectors, { "cx-taxo": taxonomy }],
    "@id": `urn:x:${partner}:${name}`,
    "@type": "Dataset",
    "dct:title": `${name} of ${partner}`,
    "dct:publisher": { "@id": `did:web:${partner}.example` },
    hasPolicy: [
        {
            "@id": `${btoa("1")}:${btoa(`${partner}-${name}`)}:${btoa("3")}`,
            "@type": "Offer",
            permission: [{ action: "use" }],
        },
    ],
    distribution: [
        {
            "@type": "Distribution",
            format: "HttpData-PULL",
            accessService: {
                "@id": `urn:x:${partner}:connector`,
                "@type": "DataService",
                endpointURL: `https://${partner}.example/api/v1/dsp/2025-1`,
            },
        },
    ],
    ...more,
});
const documents = [
    asset("supplier", "registry", { "dct:type": { "@id": registry }, [version]: "3.0" }),
    asset("maker", "registry", { "dct:type": { "@id": "cx-taxo:DigitalTwinRegistry" }, [version]: "3.0" }),
    asset("carrier", "registry", { "dct:type": registry, [version]: "2.0" }),
    asset("supplier", "parts", { "dct:type": { "@id": `${taxonomy}Submodel` }, [version]: "3.0" }),
    asset("maker", "notes", { "dct:description": `See ${registry}` }),
    ...Array.from({ length: 60 }, (_, i) => asset("supplier", `part-${i}`, { [version]: "3.0" })),
];
if (process.argv[2] === "--documents") {
    for (const document of documents) console.log(JSON.stringify(document));
    process.exit();
}

const [root, folder] = process.argv.slice(2);
const read = reader(folder), base = await discover(root);
const find = async (...filter) => (await byOffset(read, base, 50, { filter })).flatMap((page) => page.datasets);
const ids = (datasets) => datasets.map((it) => it.id).sort();
const registries = ["carrier", "maker", "supplier"].map((partner) => `urn:x:${partner}:registry`);
const type = "'http://purl.org/dc/terms/type'.'@id'";

const found = await find([type, "=", registry]);
assert.deepEqual(ids(found), registries);
for (const { id, offers, distributions } of found) {
    const partner = id.split(":")[2];
    assert.deepEqual(distributions, [
        { format: "HttpData-PULL", address: `https://${partner}.example/api/v1/dsp/2025-1` },
    ]);
    assert.equal(atob(offers[0].split(":")[1]), `${partner}-registry`);
}

// a person finds the same on the entry's page, and a program in the API, ready to copy
const answer = async (path, accept) => fetch(root + path, { headers: { Accept: accept } });
const key = encodeURIComponent("urn:x:maker:registry");
const { entries } = await (await answer(`/v1/entries?key=${key}&list=1`, "application/json")).json();
const { negotiation, participant, key_hash } = await (await answer(`${entries[0].href}/meta`, "application/json")).json();
assert.deepEqual(negotiation, {
    connector: "https://maker.example/api/v1/dsp/2025-1",
    participant_id: "did:web:maker.example",
    asset_id: "urn:x:maker:registry",
    offer_ids: found.find((it) => it.id === "urn:x:maker:registry").offers,
});
const page = await (await answer(`/entry/${participant}/${key_hash}`, "text/html")).text();
for (const text of Object.values(negotiation).flat()) assert(page.includes(`data-original>${text}<`), `${text} is not on the page`);

// the same by other words, and one after the other
const linked = await byLink(read, base, 1, { filter: [[type, "=", registry]] });
assert.deepEqual(ids(linked.flatMap((page) => page.datasets)), registries);
assert.deepEqual(ids(await find([type, "in", [registry]])), registries);
assert.deepEqual(ids(await find([`${ns.dct}type`, "=", registry])), registries);

// with the version of its interface, which no index here knows
assert.deepEqual(ids(await find([type, "=", registry], [version, "=", "3.0"])), registries.slice(1));
assert.equal((await find([version, "=", "3.0"])).length, 63);
assert.deepEqual(ids(await find([type, "like", "%#Submodel"])), ["urn:x:supplier:parts"]);

// kinds go by their names as ever, and what cannot be read is refused
assert.equal((await find([`${ns.dct}type`, "=", "dataset"])).length, documents.length);
for (const left of ["'http://purl.org/dc/terms/type'.'@id", "cx-taxo:type", "type of it"]) {
    const { status, reason } = await refused(read, base, { filter: [[left, "=", registry]] });
    assert.equal(status, 400);
    assert(reason.includes(left), reason);
}
console.log(JSON.stringify({ registries: found.length }));
