/* The pages show keys that the governors set, and a node key that two members claim.
 * Two governors have a node each, and both must sign. The third node's operator is the victim. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { after, test } from "node:test";
import { fixture, phone } from "./account_fixture.mjs";

const f = await fixture({ nodes: 3, governors: 2, quorum: 2 }), [first, second, victim] = f.nodes;
after(f.close);
const MARK = "Keys set by the governors", EARLIER_MARK = "Keys once set by the governors";
const MEANING = /set (the keys of|keys for) Operator 3 with no proof of its consent, so entries under this name may not be its own/;
const address = `/participants/${victim.participant}`, inScratch = (name) => path.join(f.scratch, name);
const json = async (route) => (await fetch(first.url + route)).json();
const keyFile = (node, prefix) => path.join(node.home, "keys", readdirSync(path.join(node.home, "keys")).find((it) => it.startsWith(prefix)));
const reader = await f.newPage(), plain = await f.newPage({ javaScriptEnabled: false }), narrow = await f.newPage({ locale: "de", viewport: phone });

writeFileSync(inScratch("offer.json"), JSON.stringify({ "@context": { dct: "http://purl.org/dc/terms/" }, "@id": "https://node3.example/offer", "@type": "http://www.w3.org/ns/dcat#Dataset", "dct:title": "Quokka" }));
victim.run("publish", inScratch("offer.json"));
victim.run("reading-key", "new");
const hit = await f.eventually(async () => (await json(`/v1${address}`)).entries === 2 && (await json("/v1/search?q=quokka")).hits[0]);
const views = { participants: "/participants", participant: address, entry: `/entry/${victim.participant}/${hit.key_hash}` };

async function postHandSigned(route, ...args) {
  const response = await fetch(first.url + route, { method: "POST", body: execFileSync("python3", ["tests/e2e/hand_signed.py", ...args]) });
  assert.ok(response.ok, await response.text());
}

/** The text of a view once its script has drawn it. */
async function drawn(page, at) {
  await page.goto(first.url + at);
  await page.locator("main :is(table, #certificate, #provenance, .changes)").first().waitFor();
  return page.locator("main").innerText();
}

async function rendered(at) {
  await plain.goto(first.url + at);
  return plain.locator("body").innerText();
}

/** The API and every view have this mark of the victim and no other, with and without JavaScript. */
async function assertMarked(warning, mark) {
  assert.deepEqual((await json(`${hit.href}/meta`)).warnings, [warning]);
  assert.deepEqual((await json(`/v1/search?q=quokka+participant:${victim.participant}`)).hits[0].warnings, [warning]);
  for (const [name, at] of Object.entries(views)) {
    for (const text of [await drawn(reader, at), await rendered(at)]) {
      assert.deepEqual([...new Set(text.match(/Keys (once )?set by the governors/g))], [mark], name);
      assert.match(text, MEANING, name);
    }
    await f.axe(reader, `${warning}-${name}`);
    assert.match(await drawn(narrow, at), /Verwaltern gesetzt/);
    await f.axe(narrow, `${warning}-${name}-phone`);
  }
  assert.doesNotMatch(await drawn(reader, `/participants/${second.participant}`), /set by the governors/);
}

test("nothing is marked or claimed at first", async () => {
  assert.deepEqual(hit.warnings, []);
  for (const at of [...Object.values(views), "/changes", "/federation"]) assert.doesNotMatch(await drawn(reader, at) + await rendered(at), /set by the governors|Claimed by/);
});

test("the review page warns before a governor signs for another feed key", async () => {
  first.run("records", "--out", inScratch("records.fcr"));
  first.run("key", "new", "feed", "--out", inScratch("imposed.key"));
  const [, sequence] = (await json(`/v1${address}`)).version.split(".");
  await postHandSigned("/v1/applications", "certificate", "--like", inScratch("records.fcr"), "--name", victim.name, "g=+1", "incarnation=+1",
    `floor=${sequence}`, `feed_key=@${inScratch("imposed.key")}`, "--key", second.unsealedGovernorKey);
  const governor = await f.signIn(first, first.token("--role", "governor"));
  await governor.goto(`${first.url}/account/review`);
  const item = governor.locator("article", { hasText: "Renew the certificate of Operator 3" }), text = await item.innerText();
  await f.axe(governor, "imposed-review");
  await item.locator(".button.main").click();
  await governor.locator("dialog input[name=passphrase]").fill(f.passphrase);
  await governor.keyboard.press("Enter");
  await governor.locator(".review-outcome", { hasText: "The decision is complete" }).waitFor();
  await f.eventually(async () => (await json(`/v1${address}`)).imposed_keys.since);
  assert.match(text, /no proof that the participant consents to these keys.*every node will mark it: Keys set by the governors/);
});

test("the list, the participant and its entry have the mark", () => assertMarked("imposed_keys", MARK));

test("the Changes page marks that certificate alone", async () => {
  assert.match(await drawn(reader, "/changes"), MEANING);
  assert.equal(await reader.locator(".change[data-decision]", { hasText: MARK }).count(), 1);
  await f.axe(reader, "imposed-changes");
});

test("a provider is told how to confirm a member of its group", async () => {
  first.run("group", "new", "partners", victim.name);
  const provider = await f.signIn(first, first.token("--participant", first.name), { viewport: phone });
  const warningFor = async (group) => {
    await provider.goto(`${first.url}/account/offers/sheet`);
    await provider.getByLabel("Who can read this").selectOption(group);
    return provider.locator("main").innerText();
  };
  assert.doesNotMatch(await warningFor("members"), /governors set their keys/);
  assert.match(await warningFor("partners"), /because the governors set their keys: 1\.[^]*fedcat group confirm MEMBER/);
  await f.axe(provider, "unconfirmed-phone");
  const { x } = JSON.parse(first.run("get", "urn:fedcat:reading-key", "--participant", victim.name));
  first.run("group", "confirm", victim.name, "--reading-key", Buffer.from(x, "base64url").toString("hex"));
  assert.doesNotMatch(await warningFor("partners"), /governors set their keys/);
});

test("the mark stays, as an earlier one, after the owner has recovered its feed", async () => {
  await f.eventually(() => victim.run("participants").includes("set by the governors"));
  const owner = await f.signIn(victim, victim.token("--participant", victim.name));
  await f.eventually(async () => (await owner.locator("main").innerText()).includes(MARK));
  victim.run("recover", victim.name, "--stolen", "--recovery", keyFile(victim, "recovery-"), "--via", first.url);
  await f.eventually(async () => !(await json(`/v1${address}`)).imposed_keys.current);
  await assertMarked("imposed_keys_earlier", EARLIER_MARK);
});

test("the list of nodes names both claimants of a key", async () => {
  const { nodes } = await json("/v1/nodes"), { federation } = await json("/v1/charter");
  await postHandSigned("/v1/records", "descriptor", `federation=${federation}`, `participant=${second.participant}`,
    `node_key=${nodes.find((it) => it.name === victim.name).key}`, `time=${Date.now()}`, "--key", keyFile(second, "feed-"));
  const claims = (await drawn(reader, "/federation")).match(/Claimed by .*/g);
  assert.match(String(claims), /^Claimed by Operator (2 and Operator 3|3 and Operator 2)$/);
  await f.axe(reader, "claimed");
  assert.match(await drawn(narrow, "/federation"), /Beansprucht von Operator \d und Operator \d/);
  await f.axe(narrow, "claimed-phone");
});
