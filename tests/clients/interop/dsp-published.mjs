// What a dataset of the Dataspace Protocol has to state, from the document that was published: exactly
// that, but for the differences in the one table below.
import assert from "node:assert/strict";
import { nodes, ns, odrlWords, statements } from "./dsp-contexts.mjs";

const { odrl, dct, dcat, rdf } = ns;
const local = (iri) => iri.split(/[#/:]/).pop();
const policyNames = ["hasPolicy", "servicePolicy", "policy"];
export const isPolicy = (name) => policyNames.includes(local(name));
const parts = new Set([
    ...policyNames,
    "distribution",
    "accessService",
    "permission",
    "prohibition",
    "obligation",
    "duty",
    "constraint",
    "remedy",
    "consequence",
]);

const each = (node, name, change) => {
    if (node[name]) node[name] = change(node[name]);
};
const terms = (values) => values.map((v) => ("@value" in v ? { "@id": v["@value"] } : v));
const typed = (node, type) => {
    const others = [node["@type"] ?? []].flat().filter((one) => one !== type);
    if (others.length) node[`${rdf}type`] = others.map((one) => ({ "@id": one }));
    node["@type"] = [type];
};
const made = /^urn:fedcat:offer:[0-9a-f]{32}(?::(.+))?$/;

// Whether an offer is called after a policy that is not its dataset's alone. EDC knows its own by the first
// two parts.
function isCalledAfter(offer, policy) {
    const [whole, of] = made.exec(offer) ?? [], ofTwo = (id) => id.split(":").slice(0, 2).join(":");
    return whole ? decodeURIComponent(of ?? "") === (policy ?? "") : !!policy && ofTwo(offer) === ofTwo(policy);
}

// Where an answer differs from what was published, and must: which node, why, and the change to what was
// published. `answer` is the same node in the answer.
export const differences = [
    // what the protocol's schema asks for
    [
        "policy",
        "an Offer has an @id, and belongs to one dataset: a policy that others have as well is none",
        (policy, answer) => {
            if (answer["@id"] && isCalledAfter(answer["@id"], policy["@id"])) policy["@id"] = answer["@id"];
        },
    ],
    ["policy", "every policy of a dataset is an Offer", (policy) => (policy["@type"] = [`${odrl}Offer`])],
    ["policy", "an Offer has no target: it is about the dataset", (policy) => delete policy[`${odrl}target`]],
    [
        "policy",
        "duties of a policy are its obligations",
        (policy) => {
            const duties = ["obligation", "duty"].flatMap((name) => policy[odrl + name] ?? []);
            delete policy[`${odrl}duty`];
            if (duties.length) policy[`${odrl}obligation`] = duties;
        },
    ],
    [
        "rules",
        "and, or, xone hold constraints, no list of them",
        (node) =>
            ["and", "or", "xone"].forEach((name) =>
                each(node, odrl + name, (values) => values.flatMap((v) => v["@list"] ?? v)),
            ),
    ],
    [
        "rules",
        "actions, operands and profiles are texts, which its context reads as terms",
        (node) =>
            ["action", "leftOperand", "operator", "profile"].forEach((name) => each(node, odrl + name, terms)),
    ],
    [
        "rules",
        "a word of ODRL's that its own context lacks is an IRI, not a relative one",
        (node) =>
            ["action", "leftOperand"].forEach((name) =>
                each(node, odrl + name, (values) =>
                    values.map((v) => (v["@id"] in odrlWords ? { "@id": odrl + v["@id"] } : v)),
                ),
            ),
    ],
    [
        "rules",
        "an operator is one of ODRL's, whose context misprints neq, and industry",
        (node) =>
            ["operator", "leftOperand"].forEach((name) =>
                each(node, odrl + name, (values) =>
                    values.map((v) => ({
                        "@id": { [`${odrl}neg`]: `${odrl}neq`, [`${odrl}industry:`]: `${odrl}industry` }[v["@id"]] ?? v["@id"],
                    })),
                ),
            ),
    ],
    ["dataset", "a dataset is a Dataset, known by its entry's key", (node, answer) => {
        node["@id"] = answer["@id"];
        typed(node, `${dcat}Dataset`);
    }],
    ["distribution", "a distribution is a Distribution", (node) => typed(node, `${dcat}Distribution`)],
    [
        "distribution",
        "it has a format, which its context reads as a term",
        (node, answer) => {
            const word = node[`${dct}format`]?.length === 1 && terms(node[`${dct}format`]);
            const whole = word && Object.keys(word[0]).join() === "@id" && !word[0]["@id"].startsWith("_:");
            node[`${dct}format`] = whole ? word : [...(node[`${dct}format`] ?? []), answer[`${dct}format`].at(-1)];
        },
    ],
    [
        "distribution",
        "it has an accessService: of a file no more than a name",
        (node, answer) => {
            const given = answer[`${dcat}accessService`];
            if ("@value" in given[0]) node[`${dcat}accessService`] = given;
        },
    ],
    ["service", "a service is a DataService and has an @id", (node, answer) => {
        node["@id"] = answer["@id"];
        typed(node, `${dcat}DataService`);
    }],
    [
        "service",
        "its endpointURL is a text",
        (node, answer) => (node[`${dcat}endpointURL`] = answer[`${dcat}endpointURL`]),
    ],
    // what this catalogue says
    [
        "dataset",
        "title, description, publisher, license, language and keywords of whatever vocabulary",
        (node, answer) => {
            for (const name of [
                ...["title", "description", "publisher", "license", "language"].map((n) => dct + n),
                `${dcat}keyword`,
            ])
                if (!node[name] && answer[name]) node[name] = answer[name];
        },
    ],
    [
        "dataset",
        "whose feed it is from",
        (node, answer) => {
            const [from] = answer[`${dct}provenance`];
            assert.match(from["@id"], /^urn:fedcat:participant:[0-9a-f]{64}$/);
            node[`${dct}provenance`] = [from, ...(node[`${dct}provenance`] ?? [])];
        },
    ],
];

// The node as a tree: what is only named, with what the document says of it. A policy says no more of
// others than stands within it.
function tell(id, { described, inside }, told, inPolicy, path = []) {
    const node = described.get(id);
    told.add(id);
    const value = (one, part, within) => {
        if ("@list" in one) return { "@list": one["@list"].map((v) => value(v, part, within)) };
        const named = one["@id"];
        const known = named && described.has(named) && !path.includes(named) && named !== id;
        const blank = named?.startsWith("_:");
        const wanted = blank || part || (within ? inside.has(named) : !told.has(named));
        if (!known || !wanted) return blank ? {} : one;
        return tell(named, { described, inside }, told, within, [...path, id]);
    };
    return Object.fromEntries(
        Object.entries(node)
            .filter(([name]) => !(name === "@id" && id.startsWith("_:")))
            .map(([name, values]) => {
                const within = inPolicy || isPolicy(name);
                return [name, name[0] === "@" ? values : values.map((v) => value(v, parts.has(local(name)), within))];
            }),
    );
}

const change = (where, node, answer) => {
    for (const [kind, , edit] of differences) if (kind === where) edit(node, answer);
};

function asOffers(values, answers, apart) {
    return values
        .filter((policy) => !("@value" in policy && !String(policy["@value"]).trim()))
        .map((policy, i) => {
            policy.apart = apart.has(policy["@id"]);
            change("policy", policy, answers[i] ?? {});
            delete policy.apart;
            for (const node of nodes(policy)) change("rules", node);
            return policy;
        });
}

function takePolicies(node, answer, apart) {
    const names = Object.keys(node).filter(isPolicy);
    const leftOut = (answer["urn:fedcat:policyLeftOut"] ?? []).map((it) => it["@value"]);
    const values = names
        .flatMap((name) => node[name])
        .filter((policy) => !leftOut.some((text) => text.startsWith(`${policy["@id"]}: `)));
    names.forEach((name) => delete node[name]);
    const offers = asOffers(values, answer[`${odrl}hasPolicy`] ?? [], apart);
    if (offers.length) node[`${odrl}hasPolicy`] = offers;
    return offers.length;
}

export const keyOf = (document) =>
    document["@id"] ??
    document.id ??
    document["@graph"]?.[0]["@id"] ??
    document.credentialSubject?.id;

// The node that a document is about: of a credential, its subject that has an offer or the first.
function subjectOf(flattened, key) {
    const named = flattened.find((node) => node["@id"] === key);
    const subjects = named?.["https://www.w3.org/2018/credentials#credentialSubject"];
    if (!subjects) return named ?? flattened.find((node) => Object.keys(node).some(isPolicy));
    const all = subjects.map((it) => flattened.find((node) => node["@id"] === it["@id"]));
    return all.find((node) => Object.keys(node).some(isPolicy)) ?? all[0];
}

// Of what a document says something; nothing: its words are of a context that is not here.
export async function described(read, document) {
    try {
        return (await read.flatten(document)).map((node) => node["@id"]);
    } catch (error) {
        if (read.isStrange(error)) return [];
        throw error;
    }
}

// What a document publishes, as the entry `key`; undefined: in words of a context that is not here.
export async function published(read, document, key = keyOf(document)) {
    let expanded;
    try {
        expanded = await read.expand(document);
    } catch (error) {
        if (read.isStrange(error)) return undefined;
        throw error;
    }
    const flattened = await read.flatten(document);
    const inside = new Set( // of policies, and those themselves
        [...nodes(expanded)]
            .flatMap((node) => Object.keys(node).filter(isPolicy).flatMap((name) => node[name]))
            .flatMap((policy) => [...nodes(policy)])
            .filter((node) => Object.keys(node).length > 1)
            .map((node) => node["@id"]),
    );
    assert(subjectOf(flattened, key), `${key} is not in its document`);
    const subject = subjectOf(flattened, key)["@id"];
    return { compare: (name, answer) => compare(name, flattened, subject, answer, inside) };
}

const without = (list, other) =>
    list
        .filter((one) => !other.includes(one))
        .slice(0, 12)
        .join("\n  ");

// How many policies an expanded answer has of what was published, and how many statements in all.
async function compare(name, flattened, subject, answer, inside) {
    const described = new Map(
        flattened.filter((n) => Object.keys(n).length > 1).map((n) => [n["@id"], n]),
    );
    const apart = new Set([...described.keys()].filter((id) => !inside.has(id)));
    const expected = structuredClone(tell(subject, { described, inside }, new Set(), false));
    const given = structuredClone(answer);
    let policies = takePolicies(expected, given, apart);
    if (policies === 0) expected[`${odrl}hasPolicy`] = given[`${odrl}hasPolicy`]; // the operator's own
    change("dataset", expected, given);
    const distributions = given[`${dcat}distribution`];
    expected[`${dcat}distribution`] ??= distributions; // of a service: its address
    expected[`${dcat}distribution`].forEach((distribution, i) => {
        if (distribution === distributions[i]) return;
        policies += takePolicies(distribution, distributions[i], apart);
        change("distribution", distribution, distributions[i]);
        const [service] = distribution[`${dcat}accessService`] ?? [];
        assert(service, `${name}: ${JSON.stringify(distributions[i])} has a service of nobody's`);
        if (!("@value" in service))
            change("service", service, distributions[i][`${dcat}accessService`][0]);
    });
    for (const { "@value": text } of given["urn:fedcat:propertyLeftOut"] ?? [])
        for (const node of nodes(expected)) delete node[text.split(": ")[0]];
    for (const node of nodes(given))
        for (const key of Object.keys(node)) if (key.startsWith("urn:fedcat:")) delete node[key];
    const [theirs, ours] = [await statements([expected]), await statements([given])];
    assert(
        theirs.join() === ours.join(),
        `${name}:\n published and not stated\n  ${without(theirs, ours)}\n stated and not published\n  ${without(ours, theirs)}`,
    );
    return { policies, statements: ours.length };
}
