/* "Colleagues": an applicant becomes her organisation's administrator, and manages its access without the operator. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import path from "node:path";
import { after, test } from "node:test";
import { fixture, phone } from "./account_fixture.mjs";
import { useIdentityProvider } from "./identity_provider.mjs";

const f = await fixture(), [node] = f.nodes;
let stopProvider, anna, participant;
after(async () => {
  stopProvider?.();
  await f.close();
});

async function call(method, route, token, { json, headers } = {}) {
  const response = await fetch(node.url + route, { method, body: json && JSON.stringify(json), headers: { ...headers, Authorization: `Bearer ${token}` } });
  return { status: response.status, ...response.status !== 204 && await response.json() };
}
const sessionOf = (token) => call("GET", "/v1/session", token);
const colleagues = (id = participant) => `/v1/account/participants/${id}/colleagues`;
const objects = (...args) => node.run(...args, "--json").split("\n").filter(Boolean).map((it) => JSON.parse(it));

/** The token that the page shows, once it is another than `before`. */
const shownToken = (page, before) => f.eventually(async () => {
  const token = await page.locator(".new-token").innerText();
  return token !== before && token;
});

async function change(page, name, verb) {
  await page.locator(".colleague", { hasText: name }).getByRole("button", { name: verb }).click();
  await page.locator("dialog .button.main").click();
  await page.locator("dialog").waitFor({ state: "detached" });
}

test("after admission the applicant is shown by name, and is the administrator", async () => {
  anna = await f.newPage({ viewport: phone });
  await anna.goto(`${node.url}/account/apply`);
  for (const [name, value] of Object.entries({ name: "Stadt Beispiel", url: "beispiel.example", person: "Anna Müller", email: "anna@beispiel.example" })) await anna.locator(`input[name=${name}]`).fill(value);
  await anna.locator("select[name=country]").selectOption("DE");
  await anna.locator("input[name=consent]").check();
  await f.axe(anna, "apply-contact");
  await anna.getByRole("button", { name: "Send application" }).click();
  await anna.locator("[data-state=waiting]").waitFor();
  node.run("review", "--yes", "--passphrase-file", f.passphraseFile);
  await anna.getByText("Signed in as Anna Müller").waitFor();
  await anna.locator(".account-bar").getByRole("link", { name: "Colleagues" }).click();
  await anna.locator(".colleague", { hasText: /Anna Müller.*Publisher, Reader and Administrator/s }).waitFor();
  await anna.getByText("Nobody else can replace your token").waitFor();
  assert.equal(await anna.getByRole("button", { name: "Remove" }).count(), 0);
  ({ participant } = objects("participants").flat().find((it) => it.name === "Stadt Beispiel"));
});

test("she adds a colleague, replaces his lost token and her own, and removes him", async () => {
  await anna.getByRole("button", { name: "Add colleague" }).click();
  await anna.getByText("This field is required.").waitFor();
  await anna.locator("input[name=name]").fill("Jörg <b>Weiß</b>");
  await anna.keyboard.press("Enter");
  const first = await shownToken(anna), joerg = await f.signIn(node, first);
  await f.axe(anna, "colleagues");
  await joerg.getByText("Signed in as Jörg <b>Weiß</b>").waitFor();
  await joerg.locator(".account-bar").getByRole("link", { name: "Colleagues" }).click();
  await joerg.getByText("Only your organisation's administrator").waitFor();
  assert.equal((await call("POST", `/v1/participants/${participant}/entries`, first, { json: { id: "https://beispiel.example/1", name: "One" } })).status, 200);
  assert.equal((await sessionOf(first)).reader, false);

  await anna.locator(".colleague", { hasText: "Jörg" }).getByRole("button", { name: "Replace token" }).click();
  await f.axe(anna, "colleagues-dialog");
  await anna.locator("dialog .button.main").click();
  await anna.locator("dialog").waitFor({ state: "detached" });
  const second = await shownToken(anna, first);
  assert.deepEqual([(await sessionOf(first)).signed_in, (await sessionOf(second)).participants], [false, [{ participant, name: "Stadt Beispiel" }]]);
  await joerg.reload();
  await joerg.locator("input[name=token]").waitFor();

  await change(anna, "Anna Müller", "Replace token");
  assert.equal((await sessionOf(await shownToken(anna, second))).administers.length, 1);
  await change(anna, "Jörg", "Remove");
  await anna.locator("main").getByText("The colleague has been removed.").waitFor();
  assert.equal((await sessionOf(second)).signed_in, false);
  assert.deepEqual(objects("grant", "list").map((it) => it.name), Array(3).fill("Anna Müller"));

  const changes = objects("audit").filter((it) => it.access).map((it) => [it.name, it.method, it.status, it.access.name, it.access.publisher, it.access.admin].join());
  assert.deepEqual(changes, ["Anna Müller,POST,201,Jörg <b>Weiß</b>,true,false", "Anna Müller,POST,201,Jörg <b>Weiß</b>,true,false",
    "Anna Müller,POST,201,Anna Müller,true,true", "Anna Müller,DELETE,204,Jörg <b>Weiß</b>,true,false"]);
  assert.match(node.run("audit"), /DELETE .*"Anna Müller" {2}for \w{12} "Jörg <b>Weiß<\/b>": publisher {2}participant \(Stadt Beispiel\)\n/);
});

test("a backup lists the roles, but not the name of a contact person", () => {
  node.run("backup", path.join(f.scratch, "backup"));
  const inventory = readFileSync(path.join(f.scratch, "backup", "node.json"), "utf8");
  assert.deepEqual(JSON.parse(inventory).grants.map((it) => it.role), ["publisher", "reader", "admin"]);
  assert.doesNotMatch(inventory, /Anna/);
});

test("the operator appoints an administrator, who can grant only the roles that she has", async () => {
  const own = colleagues(node.participant), clerk = node.token("clerk", "--participant", node.name), buyer = node.token("buyer", "--participant", node.name, "--read");
  assert.equal((await call("GET", own, clerk)).code, "ROLE");
  assert.throws(() => node.run("grant", "add", "clerk", "--participant", node.name, "--role", "reader"), /can only be granted --role admin/);
  node.run("grant", "add", "clerk", "--participant", node.name, "--role", "admin");
  assert.match(node.run("audit"), /by operator {2}for \w{12} "clerk": admin {2}participant \(/);
  const page = await f.signIn(node, clerk, { locale: "de" });
  await page.goto(`${node.url}/account/colleagues`);
  await page.locator(".colleague", { hasText: "buyer" }).waitFor();
  assert.deepEqual(await page.locator("form [type=checkbox]").evaluateAll((all) => all.map((it) => it.name)), ["publisher", "admin"]);
  assert.equal(await page.locator(".colleague", { hasText: "buyer" }).getByRole("button").count(), 1);
  await f.axe(page, "colleagues-german");

  const [me, reader] = [(await sessionOf(clerk)).user, (await sessionOf(buyer)).user], [{ user: stranger }] = objects("grant", "list", "--participant", participant);
  const add = async (json, headers) => (await call("POST", own, clerk, { json, headers })).code;
  assert.deepEqual([await add({ name: "x", reader: true }), await add({ name: "x" }), await add({ name: "a\nb", publisher: true }), await add({ name: " ", publisher: true }),
    await add({ name: "x", publisher: true }, { "X-Forwarded-For": "192.0.2.7" })], ["ROLE", "ROLES", "NAME", "NAME", "INSECURE"]);
  const refused = [["POST", `${own}/${reader}/token`], ["DELETE", `${own}/${me}`], ["DELETE", `${own}/${stranger}`], ["POST", `${own}/${stranger}/token`], ["GET", colleagues()]];
  assert.deepEqual(await Promise.all(refused.map(async (it) => (await call(...it, clerk)).code)), ["ROLE", "SELF", "MISSING", "MISSING", "ROLE"]);
  assert.ok((await sessionOf(buyer)).reader);
  assert.ok(objects("audit").some((it) => it.status === 403 && it.access?.reader));

  /* An administrator with fewer roles cannot remove her, which would leave nobody to grant them. */
  const { token: deputy } = await call("POST", own, clerk, { json: { name: "Deputy", admin: true } });
  assert.equal((await call("DELETE", `${own}/${me}`, deputy)).code, "ROLE");
  assert.equal((await call("DELETE", `${own}/${reader}`, deputy)).status, 204);

  /* A governor who also publishes stays a governor, and the new token does not become one. */
  const governor = node.token("governor", "--role", "governor");
  for (const id of [node.participant, participant]) node.run("grant", "add", "governor", "--participant", id);
  const { token } = await call("POST", `${own}/${(await sessionOf(governor)).user}/token`, clerk);
  const roles = async (it) => sessionOf(it).then((session) => [session.governor, ...session.participants.map(({ name }) => name)]);
  assert.deepEqual([await roles(governor), await roles(token)], [[true, "Stadt Beispiel"], [false, node.name]]);

  stopProvider = await useIdentityProvider(node);
  assert.equal(await add({ name: "x", publisher: true }), "SIGN_IN");
  await page.reload();
  await page.getByText("Identitätsanbieter").waitFor();
  assert.equal(await page.locator("main form").count(), 0);
  node.run("grant", "revoke", "clerk");
  assert.equal((await call("GET", own, clerk)).code, "ROLE");
});
