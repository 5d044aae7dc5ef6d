// A client of the XFSC Federated Catalogue: every answer is held against its OpenAPI document.
//   node xfsc.mjs ROOT TOKEN OTHER_ROOT OTHER_TOKEN VECTORS
// Two nodes of one federation; TOKEN is good for the first one's operator, OTHER_TOKEN for the other's.
import crypto from "node:crypto";
import fs from "node:fs";
import { xfscCheck } from "./schemas.mjs";

const [root, token, otherRoot, otherToken, vectors] = process.argv.slice(2);
const assert = (good, text) => {
    if (!good) throw new Error(text);
};
const sha256 = (text) => crypto.createHash("sha256").update(text).digest("hex");
const plain = (path) => path.split("?")[0];

async function call(method, path, { as, status = 200, under = plain(path), body, type, from = root } = {}) {
    const headers = {};
    if (as) headers.authorization = `Bearer ${as}`;
    if (body !== undefined) headers["content-type"] = type ?? "application/json";
    const answer = await fetch(`${from}/xfsc${path}`, { method, headers, body });
    const text = await answer.text();
    const media = (answer.headers.get("content-type") ?? "").split(";")[0];
    assert(answer.status === status, `${method} ${path}: ${answer.status} instead of ${status}: ${text}`);
    const value = text === "" ? undefined : JSON.parse(text);
    xfscCheck(under, method.toLowerCase(), String(status), media, value);
    return { value, headers: answer.headers };
}
const offer = (name, more = {}) => JSON.stringify({
    "@context": ["https://www.w3.org/ns/credentials/v2"], id: `https://x.example/${name}`,
    type: ["VerifiableCredential"], issuer: "did:web:x.example", validFrom: "2026-01-01T00:00:00Z",
    credentialSubject: { id: `https://x.example/${name}#s`, type: "gx:ServiceOffering", "gx:name": name, ...more } });
const encode = encodeURIComponent;
const list = async (query, more) => (await call("GET", `/assets?${query}`, { under: "/assets", ...more })).value;

// what clients wait for first
const health = await fetch(`${root}/xfsc/actuator/health`);
assert(health.status === 200 && (await health.json()).status === "UP", "it is not up");

// a new node refuses readers until it has been in sync
for (let i = 0; (await fetch(`${otherRoot}/xfsc/assets`, { method: "HEAD" })).status !== 200; i++) {
    assert(i < 600, "the other node serves no readers");
    await new Promise((done) => setTimeout(done, 100));
}

// nothing yet
assert((await list("")).totalCount === 0, "assets in an empty feed");

// add
const one = offer("one"), two = offer("two");
const added = await call("POST", "/assets", { as: token, body: one, status: 201 });
assert(added.value.assetHash === sha256(one) && added.value.id === "https://x.example/one", "another asset");
assert(added.value.status === "active" && added.value.issuer === "did:web:x.example", "status or issuer");
assert(added.headers.get("location") === `/xfsc/assets/${encodeURIComponent("https://x.example/one")}`, "another location");
await call("POST", "/assets", { as: token, body: one, status: 409 });
await call("POST", "/assets", { body: two, status: 401 });
await call("POST", "/assets", { as: "fedcat_" + "0".repeat(64), body: two, status: 401 });
await call("POST", "/assets", { as: token, body: "{", status: 400 });
await call("POST", "/assets", { as: token, body: '{"a":1}', status: 400 });
await call("POST", "/assets", { as: token, body: two, type: "application/ld+json", status: 201 });


// as a file in a form
const form = new FormData();
form.append("note", "x");
form.append("file", new Blob([offer("file")], { type: "application/ld+json" }), "file.jsonld");
const send = async (body, headers = {}) => fetch(`${root}/xfsc/assets`, { method: "POST", body,
    headers: { authorization: `Bearer ${token}`, ...headers } });
assert((await send(form)).status === 201, "a form is not taken");
assert((await call("GET", `/assets/${encode("https://x.example/file")}`, { under: "/assets/{id}" })).value.assetHash === sha256(offer("file")), "not the file that was sent");
assert((await send("--x--", { "content-type": "multipart/form-data; boundary=x" })).status === 400, "a form without a file");
await call("DELETE", `/assets/by-id/${encode("https://x.example/file")}`, { as: token, under: "/assets/by-id/{id}", status: 204 });

// read
const got = (await call("GET", `/assets/${encode("https://x.example/one")}`, { under: "/assets/{id}" })).value;
assert(got.assetHash === sha256(one) && got.rawContent === one, "another asset by id");
await call("GET", "/assets/urn:nowhere", { under: "/assets/{id}", status: 404 });
let all = await list("withContent=true");
assert(all.totalCount === 2 && all.items.length === 2, `${all.totalCount} assets`);
assert(all.items.every((i) => sha256(i.content) === i.meta.assetHash), "a content and its hash differ");
assert((await list("limit=1&offset=1")).items.length === 1, "paging");
assert((await list("limit=1&offset=1")).totalCount === 2, "a page counts itself");
assert((await list(`hashes=${sha256(two)}`)).items[0].meta.id === "https://x.example/two", "by hash");
assert((await list(`hashes=${sha256("x")}`)).totalCount === 0, "a hash of nothing");
assert((await list(`ids=${encode("https://x.example/one,https://x.example/two,urn:x")}`)).totalCount === 2, "by ids");
assert((await list("issuers=did:web:x.example")).totalCount === 2, "by issuer");
assert((await list("issuers=did:web:y.example")).totalCount === 0, "by another issuer");
assert((await list("statuses=revoked,eol")).totalCount === 0, "by status");
assert((await list("statuses=ACTIVE,EOL")).totalCount === 2, "by the names of constants");
assert((await list("statuses=active")).totalCount === 2, "by status");
assert((await list(`uploadTimerange=${encode("2020-01-01T00:00:00Z/2099-01-01T00:00:00Z")}`)).totalCount === 2, "by time");
assert((await list(`statusTimerange=${encode("2020-01-01T00:00:00Z/2021-01-01T00:00:00Z")}`)).totalCount === 0, "by time");
const metaless = await list("withMeta=false");
assert(metaless.items.every((i) => !i.meta), "meta that was not wanted");
for (const bad of ["limit=0", "limit=1001", "limit=x", "offset=-1", "statuses=fine", "hashes=xyz", "withMeta=yes",
    "uploadTimerange=2026", "uploadTimerange=2099-01-01T00:00:00Z/2020-01-01T00:00:00Z",
    `ids=${Array(101).fill("a").join()}`])
    await call("GET", `/assets?${bad}`, { under: "/assets", status: 400 });

// update, as the caller's own
const changed = offer("one", { "gx:description": "changed" });
await call("PUT", `/assets/${encode("https://x.example/one")}`, { as: token, body: changed, under: "/assets/{id}" });
await call("PUT", `/assets/${encode("https://x.example/other")}`, { as: token, body: changed, under: "/assets/{id}", status: 400 });
assert((await list(`hashes=${sha256(one)}`)).totalCount === 0, "the old content is still found");
assert((await list(`hashes=${sha256(changed)}`)).totalCount === 1, "the new content is not found");

const never = `/assets/${encode("https://x.example/never")}`; // an id that nobody has is created
await call("PUT", never, { as: token, body: offer("never"), under: "/assets/{id}" });
await call("GET", never, { under: "/assets/{id}" });
const commented = await call("PUT", `/assets/${encode("https://x.example/one")}?changeComment=x`, { as: token, body: changed, under: "/assets/{id}" });
assert(commented.value.warnings[0].includes("changeComment"), "a comment that is gone without a word");
await call("GET", `/assets/${encode("https://x.example/one")}?version=9`, { under: "/assets/{id}", status: 404 });

// Location leads back to the asset, whatever stands in its id
for (const odd of ["odd?a=b#d", "odd", "odd%3Fa=b%23d", "odd/../odd;x+y&z=%25", "\u00e4\u{1f600}"]) {
    const { value, headers } = await call("POST", "/assets", { as: token, body: offer(odd), status: 201 });
    const found = await fetch(new URL(headers.get("location"), root));
    assert(found.status === 200 && (await found.json()).id === value.id && value.id === `https://x.example/${odd}`,
        `the location of ${value.id} leads elsewhere`);
    const put = await fetch(new URL(headers.get("location"), root), { method: "PUT",
        headers: { authorization: `Bearer ${token}` }, body: offer(odd, { "gx:description": "moved" }) });
    assert(put.status === 200 && (await put.json()).id === value.id, `a change of ${value.id} goes elsewhere`);
}

// an id that two feeds hold
const theirs = offer("one", { "gx:description": "theirs" });
await call("POST", "/assets", { as: otherToken, body: theirs, status: 201, from: otherRoot });
for (const from of [root, otherRoot])
    for (let i = 0; (await list(`ids=${encode("https://x.example/one")}`, { from })).totalCount < 2; i++) {
        assert(i < 600, `the other node's entry did not come to ${from}`);
        await new Promise((done) => setTimeout(done, 100));
    }
const both = await list(`ids=${encode("https://x.example/one")}`, { as: token });
assert(both.items[0].meta.assetHash === sha256(changed), "the caller's own is not the first");
const there = await list(`ids=${encode("https://x.example/one")}`, { as: otherToken, from: otherRoot });
assert(there.totalCount === 2 && there.items[0].meta.assetHash === sha256(theirs), "the caller's own is not the first there");
const single = (await call("GET", `/assets/${encode("https://x.example/one")}`, { as: token, under: "/assets/{id}" })).value;
assert(single.assetHash === sha256(changed) && single.alternatives[0].assetHash === sha256(theirs) && single.warnings.length === 1, "not both");

// revoke and delete: one's own, by hash
const hash = "/assets/{asset_hash}";
await call("POST", `/assets/${sha256(theirs)}/revoke`, { as: token, body: "", under: `${hash}/revoke`, status: 403 });
await call("DELETE", `/assets/${sha256(theirs)}`, { as: token, under: hash, status: 403 });
await call("DELETE", `/assets/${sha256("x")}`, { as: token, under: hash, status: 404 });
await call("DELETE", "/assets/xyz", { as: token, under: hash, status: 400 });
await call("DELETE", `/assets/${sha256(two)}`, { under: hash, status: 401 });
const revoked = (await call("POST", `/assets/${sha256(two)}/revoke`, { as: token, body: "", under: `${hash}/revoke` })).value;
assert(revoked.status === "revoked", "not revoked");
await call("POST", `/assets/${sha256(two)}/revoke`, { as: token, body: "", under: `${hash}/revoke`, status: 409 });
assert(!(await list("")).items.some((i) => i.meta.status !== "active"), "a list has more than what is active");
assert((await list("statuses=revoked")).items[0].meta.assetHash === sha256(two), "the revoked one");
await call("DELETE", `/assets/${sha256(two)}`, { as: token, under: hash });
await call("DELETE", `/assets/${sha256(two)}`, { as: token, under: hash, status: 404 });
const byId = `/assets/by-id/${encode("https://x.example/one")}`;
await call("DELETE", byId, { as: token, under: "/assets/by-id/{id}", status: 204 });
await call("DELETE", byId, { as: token, under: "/assets/by-id/{id}", status: 403 }); // the other's is there
await call("DELETE", `/assets/by-id/${encode("urn:nowhere")}`, { as: token, under: "/assets/by-id/{id}", status: 204 });
assert((await list(`ids=${encode("https://x.example/one")}`)).totalCount === 1, "the other participant's went as well");
await call("PUT", `/assets/${encode("https://x.example/one")}`, { as: token, body: changed, under: "/assets/{id}", status: 403 });
await call("POST", "/assets", { as: token, body: changed, status: 201 });
await call("DELETE", byId, { as: token, under: "/assets/by-id/{id}", status: 204 });

// the id of what a credential is about is its asset's as well
const about = (name, more) => JSON.stringify({ ...JSON.parse(offer(name)), ...more,
    credentialSubject: { id: "https://x.example/thing", type: "gx:ServiceOffering", "gx:name": name } });
const thing = encode("https://x.example/thing"), ofThing = `/assets/${thing}`, deleteThing = `/assets/by-id/${thing}`;
const ids = async () => (await list(`ids=${thing}`)).items.map((i) => i.meta.key.split("/").pop()).sort().join();
await call("GET", ofThing, { under: "/assets/{id}", status: 404 });
await call("POST", "/assets", { as: token, body: about("first"), status: 201 });
assert((await call("GET", ofThing, { under: "/assets/{id}" })).value.key === "https://x.example/first", "another asset by its subject");
assert(await ids() === "first", "the list by its subject");
assert((await list(`ids=${thing},${encode("https://x.example/first")}`)).totalCount === 1, "one asset is counted by both its ids");
await call("PUT", ofThing, { as: token, body: about("second"), under: "/assets/{id}" });
assert(await ids() === "second", "a renewed credential does not take the place of the old one");
await call("PUT", ofThing, { as: token, body: offer("second"), under: "/assets/{id}", status: 400 });
await call("POST", "/assets", { as: token, body: about("third"), status: 201 });
const two3 = (await call("GET", ofThing, { under: "/assets/{id}" })).value;
assert(two3.alternatives.length === 1 && two3.warnings[0].startsWith("2 assets have this subject"), "not both");
await call("PUT", ofThing, { as: token, body: about("fourth"), under: "/assets/{id}", status: 409 });
await call("PUT", ofThing, { as: token, body: about("third", { issuer: "did:web:y.example" }), under: "/assets/{id}" });
assert(await ids() === "second,third", "more than the one was changed");
await call("POST", "/assets", { as: otherToken, body: about("theirs"), status: 201, from: otherRoot });
for (let i = 0; await ids() !== "second,theirs,third"; i++) {
    assert(i < 600, `the other node's entry did not come: ${await ids()}`);
    await new Promise((done) => setTimeout(done, 100));
}
await call("DELETE", deleteThing, { as: token, under: "/assets/by-id/{id}", status: 204 });
assert(await ids() === "theirs", `${await ids()} is left`);
await call("DELETE", deleteThing, { as: token, under: "/assets/by-id/{id}", status: 403 });
await call("PUT", ofThing, { as: token, body: about("fifth"), under: "/assets/{id}", status: 403 });

// participants
const members = (await call("GET", "/participants")).value;
assert(members.totalCount === 2 && members.items.length === 2, "participants");
const self = members.items.find((item) => item.name === "Operator of a"); // whose token publishes
assert((await call("GET", `/participants/${encode(self.id)}`, { under: "/participants/{participantId}" })).value.publicKey === self.publicKey, "participant");
await call("GET", "/participants/urn:nobody", { under: "/participants/{participantId}", status: 404 });
await call("GET", "/participants?limit=0", { under: "/participants", status: 400 });
const person = JSON.stringify({ "@context": [], id: self.id, type: ["VerifiableCredential", "gx:LegalPerson"], issuer: self.id,
    credentialSubject: { id: `${self.id}#me`, type: "gx:LegalPerson", "gx:legalName": "X" } });
await call("POST", "/participants", { as: token, body: person, status: 201 });
await call("POST", "/participants", { as: token, body: person, status: 409 });
await call("POST", "/participants", { as: token, body: offer("three"), status: 400 });
const own = async () => (await call("GET", `/participants/${encode(self.id)}`, { under: "/participants/{participantId}" })).value.asset;
assert(await own() === person, "a credential that was published is not shown");
await call("DELETE", `/assets/by-id/${encode(self.id)}`, { as: token, under: "/assets/by-id/{id}", status: 204 });
assert(await own() === "", "a credential that was deleted is shown");
const named = JSON.stringify({ ...JSON.parse(person), id: "https://x.example/person",
    credentialSubject: { id: self.id, type: "gx:LegalPerson", "gx:legalName": "X" } });
await call("POST", "/participants", { as: token, body: named, status: 201 });
assert(await own() === named, "a credential with an id of its own is not shown");
assert((await call("GET", "/participants")).value.items.some((one) => one.asset === named), "nor in the list");

// verification
const cases = JSON.parse(fs.readFileSync(vectors));
const signed = cases.cases.find((c) => c.name === "PS256, did:web, with a certificate").document;
const refused = (await call("POST", "/verification", { body: signed, type: "application/vc+jwt", status: 422 })).value;
assert(refused.message.includes("not verifiable here"), refused.message);
await call("POST", "/assets", { as: token, body: cases.documents["did:web:alpha.example"], status: 201 });
const verified = (await call("POST", "/verification", { body: signed, type: "application/vc+jwt" })).value;
assert(verified.issuer === "did:web:alpha.example", "another issuer");
const listed = (name) => cases.revocations.find((c) => c.name === name).document;
const unknown = (await call("POST", "/verification", { body: listed("revoked"), type: "application/vc+jwt" })).value;
assert(unknown.warnings.some((w) => w.includes("status is unknown")), "whether it was revoked is not known, which is not said");
await call("POST", "/assets", { as: token, body: cases.lists["https://alpha.example/status/1"][0], status: 201 });
const takenBack = (await call("POST", "/verification", { body: listed("revoked"), type: "application/vc+jwt", status: 422 })).value;
assert(takenBack.message.includes("revoked"), takenBack.message);
await call("POST", "/verification", { body: listed("another place"), type: "application/vc+jwt" });
const proofs = JSON.parse(fs.readFileSync(vectors.replace("credentials.json", "integrity.json"))).cases;
const graph = proofs.find((c) => c.name === "statements, Ed25519");
assert((await call("POST", "/verification", { body: graph.document })).value.issuer === graph.issuer, "a proof in it");
const forged = (await call("POST", "/verification", { body: graph.document.replace("Gent", "Genf"), status: 422 })).value;
assert(forged.message.includes("not that key's signature"), forged.message);
await call("POST", "/verification", { body: one, status: 422 });
await call("POST", "/verification", { body: "{", status: 400 });

// its flags: what is waived is waived, and what cannot be done is refused
const verify = async (flags, body, more) => (await call("POST", `/verification?${flags}`, { body, ...more })).value;
const waived = await verify("verifySemantics=false&verifyVCSignature=false&verifyVPSignature=false", one);
assert(waived.issuer === "did:web:x.example" && waived.validatorDids.length === 0, "validators of what was not checked");
assert(waived.warnings[0].startsWith("Signatures were not checked"), waived.warnings.join());
assert((await verify("verifySemantics=false", one, { status: 422 })).message.includes("unsigned"), "not checked");
assert((await verify("verifyVCSignature=true&verifyVPSignature=false", one, { status: 422 })).message.includes("unsigned"), "not checked");
await verify("verifyVCSignature=false&verifyVPSignature=true", one);
const broken = signed.slice(0, -8) + (signed.endsWith("AAAAAAAA") ? "BBBBBBBB" : "AAAAAAAA");
assert((await verify("", broken, { status: 422 })).message.includes("wrong"), "a broken signature");
await verify("verifyVCSignature=false", broken);
const presented = JSON.stringify({ "@context": ["https://www.w3.org/ns/credentials/v2"], type: ["VerifiablePresentation"],
    id: "urn:x:presentation", verifiableCredential: [JSON.parse(one)] });
await verify("verifyVCSignature=false", presented, { status: 400 });
await verify("verifyVPSignature=false", presented, { status: 400 });
assert((await verify("verifyVCSignature=false&verifyVPSignature=false", presented)).issuer === "did:web:x.example", "of a presentation");
await verify("", presented, { status: 422 });
for (const bad of ["verifySemantics=true", "requireBaseClass=true", "framework=gaia-x-2511", "verifyVCSignature=yes"])
    await verify(bad, signed, { status: 400 });
const dateless = JSON.parse(one);
delete dateless.validFrom;
const undated = await verify("verifyVCSignature=false", JSON.stringify(dateless));
assert(undated.warnings.some((w) => w.includes("no issuance date")), "it is not said that no date was");
const nameless = JSON.parse(one);
delete nameless.id;
delete nameless.credentialSubject.id;
await verify("verifyVCSignature=false", JSON.stringify(nameless)); // only what is kept needs a name
await call("POST", "/assets", { as: token, body: JSON.stringify(nameless), status: 400 });

// what its presenter was asked to sign
const answering = cases.cases.find((c) => c.name === "domain and challenge").document;
const asked = `domain=${encode("https://me.example")}&challenge=`;
const jwtType = { type: "application/vp+jwt" };
await verify(`${asked}n1`, answering, jwtType);
assert((await verify(`${asked}n2`, answering, { ...jwtType, status: 422 })).message.includes("nonce"), "another challenge");
await verify(`verifyVCSignature=false&verifyVPSignature=false&${asked}n1`, answering, { ...jwtType, status: 400 });

// what has expired, or is not valid yet, is not right, however and wherever in a document it says so
const pair = crypto.generateKeyPairSync("ed25519");
const base58 = (bytes) => {
    let [number, text] = [BigInt(`0x${bytes.toString("hex")}`), ""];
    for (; number > 0n; number /= 58n)
        text = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz"[Number(number % 58n)] + text;
    return text;
};
const raw = Buffer.from(pair.publicKey.export({ format: "jwk" }).x, "base64url");
const did = `did:key:z${base58(Buffer.concat([Buffer.from([0xed, 0x01]), raw]))}`;
const sign = (payload, typ = "vc+jwt") => {
    const input = [{ alg: "EdDSA", typ, kid: `${did}#${did.slice(8)}` }, payload]
        .map((part) => Buffer.from(JSON.stringify(part)).toString("base64url")).join(".");
    return `${input}.${crypto.sign(null, Buffer.from(input), pair.privateKey).toString("base64url")}`;
};
const credential = (dates) => sign({ ...JSON.parse(offer("dated")), issuer: did, ...dates });
const holding = (...jwts) => sign({ "@context": ["https://www.w3.org/ns/credentials/v2"], type: ["VerifiablePresentation"],
    holder: did, verifiableCredential: jwts.map((jwt) => ({ type: "EnvelopedVerifiableCredential", id: `data:application/vc+jwt,${jwt}` })) }, "vp+jwt");
const seconds = Date.now() / 1000;
const good = credential({ validUntil: "2999-01-01T00:00:00Z", exp: Math.floor(seconds) + 3600 });
await verify("", good);
await verify("", holding(good, good));
await verify("", credential({ validFrom: new Date(Date.now() + 5000).toISOString() })); // clocks differ a little
await verify("", credential({ validUntil: "2020-01-01" }), { status: 422 }); // the data model needs a time
for (const dates of [{ validFrom: "2019-01-01T00:00:00Z", validUntil: "2020-01-01T00:00:00Z" }, { expirationDate: "2020-01-01T00:00:00+02:00" },
    { exp: Math.floor(seconds) - 10 }, { exp: seconds - 10.5 }, { validUntil: "2999-01-01T00:00:00Z", exp: 1577836800 }])
    for (const jwt of [credential(dates), holding(good, credential(dates))])
        for (const flags of ["", "verifyVCSignature=false&verifyVPSignature=false"])
            assert((await verify(flags, jwt, { status: 422 })).message.includes("expired"), JSON.stringify(dates));
for (const dates of [{ validFrom: "2999-01-01T00:00:00Z" }, { issuanceDate: "2999-01-01T00:00:00Z" }, { nbf: Math.floor(seconds) + 3600 }])
    for (const jwt of [credential(dates), holding(good, credential(dates))])
        assert((await verify("", jwt, { status: 422 })).message.includes("not valid before"), JSON.stringify(dates));

// 400 for what cannot be checked, 422 for what fails the check
const part = (value) => Buffer.from(JSON.stringify(value)).toString("base64url");
for (const body of ['{"some":"thing"}', `${part({ alg: "none" })}.${part({ iss: did })}.`, `${part({})}.${part({ iss: did })}.AAAA`,
    `${part({ alg: "EdDSA" })}.${part({ sub: did })}.AAAA`, credential({ issuer: undefined }), sign(JSON.parse(offer("login")), "at+jwt")])
    await verify("", body, { status: 400 });
for (const path of ["/assets", "/verification"])
    for (const [body, type] of [[good, "application/vc+ld+json"], [good, "application/vp+ld+json; charset=utf-8"], [one, "application/vc+jwt"]])
        assert((await call("POST", path, { as: token, body, type, status: 400 })).value.message.includes("Content-Type"), type);
for (const dates of [{ validUntil: "2020-01-01T00:00:00Z" }, { validFrom: "2999-01-01T00:00:00Z" }])
    for (const body of [credential(dates), holding(credential(dates)), JSON.stringify({ ...JSON.parse(offer("dated")), ...dates })])
        await call("POST", "/assets", { as: token, body, status: 422 });
const untyped = JSON.stringify({ ...JSON.parse(offer("untyped")), credentialSubject: { id: "urn:example:untyped", name: "x" } });
await call("POST", "/participants", { as: token, body: untyped, status: 201 });

// envelopes under each name that drafts gave them, and presentations without a holder
const v2 = { "@context": ["https://www.w3.org/ns/credentials/v2"] };
const enveloped = (type, rest) => JSON.stringify({ ...v2, type: `EnvelopedVerifiable${type}`, id: `data:application/${rest}` });
for (const suffix of ["jwt", "ld+jwt", "ld+json+jwt", "LD+JWT;charset=utf-8"]) {
    await verify("", enveloped("Presentation", `vp+${suffix},${holding(good)}`));
    await verify("", enveloped("Credential", `vc+${suffix},${good}`));
    await verify("", enveloped("Credential", `vc+${suffix},${broken}`), { status: 422 });
}
const sealed = await verify("", enveloped("Credential", `vc+cose;base64,${"A".repeat(2000)}`), { status: 422 });
assert(sealed.message.includes("vc+cose"), "a long envelope of an unknown kind is not named");
const holderless = sign({ ...v2, type: ["VerifiablePresentation"] }, "vp+jwt");
assert((await verify("", holderless)).validatorDids[0] === did, "the signer of a presentation without a holder");
await verify("verifyVCSignature=0&verifyVPSignature=0", holderless);

// queries, honestly
const info = (await call("GET", "/query/info")).value;
assert(info.enabled === false && !info.queryLanguage, "a language that is none");
await call("POST", "/query", { body: "SELECT ?s WHERE { ?s ?p ?o }", type: "application/sparql-query", status: 415 });
await call("POST", "/query/search", { body: '{"statement":"x"}', status: 422 });
console.log("xfsc: as its document says");
