// Datasets as providers write them, for dsp-statements.mjs: each with the ways of JSON-LD that its
// name says. `leftOut`: words of the reason for which a policy of it is no offer.
const ns = {
    dcat: "http://www.w3.org/ns/dcat#",
    dct: "http://purl.org/dc/terms/",
    odrl: "http://www.w3.org/ns/odrl/2/",
    xsd: "http://www.w3.org/2001/XMLSchema#",
    edc: "https://w3id.org/edc/v0.0.1/ns/",
};
const w3c = "http://www.w3.org/ns/odrl.jsonld";
const use = { "odrl:action": { "@id": "odrl:use" } };
const offer = (more) => ({ "@type": "odrl:Offer", "odrl:permission": use, ...more });
const limited = (constraint, more) =>
    offer({ "odrl:permission": { ...use, "odrl:constraint": constraint }, ...more });
const bare = (constraint, context = w3c) => ({
    "@context": context,
    "@type": "Offer",
    permission: [{ action: "use", constraint }],
});
const atom = (left, operator, right) => ({
    "odrl:leftOperand": { "@id": left },
    "odrl:operator": { "@id": `odrl:${operator}` },
    "odrl:rightOperand": right,
});
const dataset = (policy, more, context = {}) => ({
    "@context": { ...ns, ...context },
    "@type": "dcat:Dataset",
    "dct:title": "A dataset",
    "odrl:hasPolicy": policy,
    "dcat:distribution": {
        "@type": "dcat:Distribution",
        "dct:format": "HttpData-PULL",
        "dcat:accessService": {
            "@id": "urn:x:connector",
            "dcat:endpointURL": "https://edc.example/api/dsp",
        },
    },
    ...more,
});
const graph = (...nodes) => ({ "@context": ns, "@graph": nodes });
const cx2024 = { "cx-policy": "https://w3id.org/catenax/policy/" };

const cases = {
    "a connector's policy with prefixes": dataset(
        {
            "@id": "Y2QtMQ==:cGVnZWw=:ZTM3NzYz",
            "@type": "odrl:Offer",
            "odrl:prohibition": [],
            "odrl:obligation": [],
            "odrl:profile": "https://w3id.org/catenax/policy/profile2405",
            "odrl:permission": {
                ...use,
                "odrl:constraint": {
                    "odrl:and": [
                        atom("cx-policy:FrameworkAgreement", "eq", "DataExchangeGovernance:1.0"),
                        atom("cx-policy:UsagePurpose", "eq", "cx.core.industrycore:1"),
                    ],
                },
            },
        },
        {},
        cx2024,
    ),
    "words of contexts known by address": dataset(
        bare(
            [
                { leftOperand: "Membership", operator: "eq", rightOperand: "active" },
                {
                    leftOperand: "inForceDate",
                    operator: "gteq",
                    rightOperand: "contractAgreement+0s",
                },
                { leftOperand: "spatial", operator: "isPartOf", rightOperand: "EU" },
            ],
            [w3c, "https://w3id.org/catenax/2025/9/policy/context.jsonld", { "@vocab": ns.edc }],
        ),
    ),
    "the same words in the year before": dataset(
        bare({ leftOperand: "FrameworkAgreement.pcf", operator: "eq", rightOperand: "active" }, [
            "https://w3id.org/tractusx/policy/v1.0.0",
            w3c,
        ]),
    ),
    "values of every kind": dataset(
        limited([
            atom("odrl:dateTime", "lt", { "@value": "2030-01-01", "@type": "xsd:date" }),
            atom("odrl:purpose", "eq", { "@value": "Forschung", "@language": "de" }),
            atom("odrl:product", "eq", { "@id": "urn:x:product" }),
            atom("odrl:count", "lteq", 5),
            atom("odrl:percentage", "lt", 12.5),
            atom("odrl:version", "eq", true),
            atom("odrl:media", "isAnyOf", ["print"]),
            atom("odrl:media", "isAnyOf", ["print", "online"]),
            atom("odrl:event", "isAllOf", { "@list": ["one"] }),
            atom("odrl:industry", "isNoneOf", [{ "@id": "urn:x:a" }, "b", 3]),
            atom("odrl:recipient", "eq", { "@type": "@json", "@value": { a: [1, null] } }),
        ]),
    ),
    "terms that the document defines": dataset(
        bare(
            [
                { left: "ex:Level", operator: "eq", rightOperand: "gold", until: "2030-01-01" },
                {
                    left: "Seal",
                    operator: "neq",
                    rightOperand: "none",
                    said: { de: "Siegel", en: ["seal", "stamp"] },
                },
            ],
            [
                w3c,
                {
                    ex: "https://policies.example/ns#",
                    left: { "@id": "odrl:leftOperand", "@type": "@vocab" },
                    Seal: "ex:Seal",
                    until: { "@id": "ex:until", "@type": "xsd:date" },
                    said: { "@id": "ex:said", "@container": "@language" },
                },
            ],
        ),
    ),
    "a language for all texts": {
        ...dataset(
            bare({ leftOperand: "purpose", operator: "eq", rightOperand: "Forschung" }, [
                w3c,
                { "@language": "de" },
            ]),
        ),
    },
    "an identifier that is no IRI": dataset({ "@id": "offer-1", ...offer() }),
    "identifiers below a base": dataset(
        { "@context": { "@base": "https://offers.example/a/" }, "@id": "../1", ...offer() },
        { "dct:relation": { "@id": "other" } },
    ),
    "an identifier with a prefix": dataset(
        { "@id": "ex:1", ...offer() },
        {},
        { ex: "https://offers.example/#" },
    ),
    "rules of every kind": dataset({
        "@context": w3c,
        uid: "urn:x:rules",
        type: "Set",
        profile: ["https://profiles.example/a"],
        conflict: "prohibit",
        assigner: "did:web:provider.example",
        permission: [
            {
                uid: "urn:x:rule",
                type: "Permission",
                action: "distribute",
                assignee: "urn:x:partner",
                duty: [
                    {
                        action: "attribute",
                        constraint: [
                            {
                                leftOperand: "event",
                                operator: "lt",
                                rightOperand: { "@id": "odrl:policyUsage" },
                            },
                        ],
                        consequence: [{ action: "compensate" }],
                    },
                ],
            },
            { action: "https://actions.example/train" },
        ],
        prohibition: { action: "sell", remedy: [{ action: "delete" }] },
        obligation: [{ action: "inform" }],
    }),
    "constraints in one another": dataset(
        bare({
            or: {
                "@list": [
                    {
                        xone: [
                            { leftOperand: "count", operator: "gt", rightOperand: "1" },
                            { leftOperand: "industry", operator: "neq", rightOperand: "x" },
                        ],
                    },
                    {
                        leftOperand: "unitOfCount",
                        operator: "eq",
                        rightOperand: "y",
                        unit: "urn:x:u",
                        dataType: "xsd:string",
                    },
                ],
            },
        }),
    ),
    "more than the protocol has words for": dataset(
        offer({
            "dct:issued": { "@value": "2025-01-01", "@type": "xsd:date" },
            "ex:level": 3,
            "odrl:assigner": {
                "@id": "urn:x:provider",
                "@type": "odrl:Party",
                "ex:name": "Provider",
            },
            "ex:contact": { "ex:mail": ["a@example.org"] },
        }),
        {},
        { ex: "https://policies.example/ns#" },
    ),
    "policies and rules by reference": graph(
        {
            "@id": "urn:case",
            "@type": "dcat:Dataset",
            "dct:title": "A dataset",
            "odrl:hasPolicy": [{ "@id": "_:p" }, { "@id": "urn:x:p2" }],
            "dcat:distribution": { "@id": "_:d" },
        },
        { "@id": "_:d", "dcat:accessURL": { "@id": "https://files.example/1" } },
        { "@id": "urn:x:p2", "@type": "odrl:Set", "odrl:permission": { "@id": "_:r" } },
        { "@id": "_:r", ...use, "odrl:constraint": { "@id": "urn:x:c" } },
        { "@id": "urn:x:c", ...atom("odrl:spatial", "eq", "EU") },
        { "@id": "_:p", "@type": "odrl:Offer", "odrl:permission": { "@id": "_:q" } },
        { "@id": "_:q", "odrl:action": { "@id": "odrl:read" } },
    ),
    "as a connector's catalogue has it": {
        "@context": [
            "https://w3id.org/dspace/2025/1/context.jsonld",
            "https://w3id.org/edc/dspace/v0.0.1",
        ],
        "@type": "Dataset",
        description: "as EDC writes it",
        "dct:title": "A dataset",
        hasPolicy: [
            {
                "@id": "MQ==:Mg==:Mw==",
                "@type": "Offer",
                permission: [
                    {
                        action: "use",
                        constraint: [
                            {
                                leftOperand: "https://w3id.org/catenax/2025/9/policy/Membership",
                                operator: "eq",
                                rightOperand: "active",
                            },
                        ],
                    },
                ],
            },
        ],
        distribution: [
            {
                "@type": "Distribution",
                format: "HttpData-PULL",
                accessService: {
                    "@id": "urn:x:connector",
                    "@type": "DataService",
                    endpointURL: "https://edc.example/api/dsp",
                },
            },
        ],
    },
    "what a dataset is beside its policy": dataset(
        offer(),
        {
            "dct:type": { "@id": "https://w3id.org/catenax/taxonomy#DigitalTwinRegistry" },
            "dct:conformsTo": [{ "@id": "urn:x:standard" }],
            "edc:contenttype": "application/json",
            "aas:semanticId": { "@id": "urn:samm:io.catenax.pcf:7.0.0#Pcf" },
            "cx:version": "3.0",
            "edc:private": false,
            "dct:issued": { "@value": "2025-01-01", "@type": "xsd:date" },
            "dct:temporal": {
                "@type": "dct:PeriodOfTime",
                "dcat:startDate": { "@value": "2020", "@type": "xsd:gYear" },
            },
        },
        {
            aas: "https://admin-shell.io/aas/3.0/HasSemantics/",
            cx: "https://w3id.org/catenax/ontology/common#",
        },
    ),
    "words of Gaia-X without a prefix": {
        "@context": [
            "https://www.w3.org/ns/credentials/v2",
            "https://w3id.org/gaia-x/2511#",
            "http://www.w3.org/ns/odrl.jsonld",
        ],
        type: ["VerifiableCredential"],
        issuer: "did:web:provider.example",
        credentialSubject: {
            id: "urn:case#offering",
            type: "ServiceOffering",
            name: "An offering",
            providedBy: "https://provider.example/participant",
            serviceOfferingTermsAndConditions: { url: "https://provider.example/terms" },
            endpoint: { endpointURL: "https://provider.example/api" },
            hasPolicy: {
                "@type": "Offer",
                permission: [
                    {
                        action: "use",
                        constraint: [
                            { leftOperand: "spatial", operator: "eq", rightOperand: "EU" },
                        ],
                    },
                ],
            },
        },
    },
    "an offer beside what is none": {
        ...dataset([
            offer({ "@id": "urn:x:good" }),
            limited(atom("cx-policy:Membership", "eq", "a"), { "@id": "urn:x:bad" }),
        ]),
        leftOut:
            /urn:x:bad: "cx-policy:Membership" begins with a prefix that the document does not define/,
    },
    "a word that only another place explains": {
        ...dataset(
            bare({ leftOperand: "Level", operator: "eq", rightOperand: "gold" }, [
                w3c,
                "https://elsewhere.example/policy.jsonld",
            ]),
        ),
        leftOut: /"Level" is a term from https:\/\/elsewhere.example\/policy.jsonld/,
    },
    "constraints that connectors cannot read": {
        ...dataset(limited({ "odrl:andSequence": { "@list": [atom("odrl:count", "eq", 1)] } })),
        leftOut: /andSequence/,
    },
    "a refined action": {
        ...dataset(
            offer({
                "odrl:permission": {
                    "odrl:action": {
                        "rdf:value": { "@id": "odrl:print" },
                        "odrl:refinement": atom("odrl:resolution", "lteq", 1200),
                    },
                },
            }),
        ),
        leftOut: /its action has more than one term/,
    },
    // one policy, as people have it in all that they offer
    "a policy of several datasets": dataset(offer({ "@id": "https://policies.example/ns#open" })),
    "the same by a prefix": dataset(
        offer({ "@id": "ex:open" }),
        {},
        { ex: "https://policies.example/ns#" },
    ),
    "the same below a base": dataset({
        "@context": { "@base": "https://policies.example/a" },
        "@id": "ns#open",
        ...offer(),
    }),
    "a connector's offer": dataset(offer({ "@id": "Y2QtMg==:cGVnZWw=:ZTM3NzY0" })),
    "the same in another document": dataset(offer({ "@id": "Y2QtMg==:cGVnZWw=:ZTM3NzY0" })),
    "a policy elsewhere": {
        ...dataset({ "@id": "https://policies.example/7" }),
        leftOut: /contains only its IRI/,
    },
};

export default Object.entries(cases).map(([name, { leftOut, ...document }], i) => {
    const id = `urn:x:case:${i}`;
    const text = JSON.stringify(
        document["@graph"] ? document : { "@id": id, ...document },
    ).replaceAll("urn:case", id);
    return { name, id, leftOut, document: JSON.parse(text) };
});
