/* Signing in with a real OpenID provider (npm's oidc-provider) and with tokens, in a browser. */
import assert from "node:assert/strict";
import { constants, generateKeyPairSync, sign } from "node:crypto";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { after, test } from "node:test";
import { fixture, phone } from "./account_fixture.mjs";
import { startIdentityProvider } from "./identity_provider.mjs";

const f = await fixture(), [node] = f.nodes;
const secret = "s3cret: +/%&";
const keyTypes = { RS256: ["rsa", { modulusLength: 2048 }], ES256: ["ec", { namedCurve: "P-256" }], EdDSA: ["ed25519"] };
const newKey = (kid, alg) => ({ kid, key: generateKeyPairSync(...keyTypes[alg]).privateKey });
const keys = { RS256: newKey("r1", "RS256"), ES256: newKey("e1", "ES256"), EdDSA: newKey("d1", "EdDSA") };
const users = {
  anna: { name: "Anna Nowak", email: "Anna@Town.example", email_verified: true },
  bruno: { name: "Bruno\nRossi", realm_access: { roles: ["board"] } },
  carla: { name: "Carla", email: "anna@town.example", email_verified: false },
};

const provider = await startIdentityProvider({
  secret, users, redirects: [`${node.url}/v1/session/oidc/callback`, `${node.url}/below/v1/session/oidc/callback`],
  keys: () => Object.values(keys).map(({ kid, key }) => ({ kid, ...key.export({ format: "jwk" }) })),
});
const { issuer } = provider;
after(async () => {
  provider.stop();
  await f.close();
});

writeFileSync(path.join(node.home, "oidc.secret"), `\ufeff${secret}\r\n`);
node.settings.http.sign_in.oidc = {
  issuer, client_id: "fedcat", client_secret_file: "oidc.secret", audience: "catalogue", participants_claim: "https://id.example/feeds",
  roles: [{ claim: "realm_access.roles", value: "board", role: "governor" },
    { claim: "email", value: "anna@town.example", role: "publisher", participant: node.participant }],
};
await node.reload();

async function logIn(page, user) {
  await page.locator("input[name=user]").fill(user);
  await page.keyboard.press("Enter");
}
async function signIn(user, { base = node.url, ...options } = {}) {
  const page = await f.newPage(options);
  await page.goto(`${base}/account`);
  await page.locator("a[href*='/v1/session/oidc']").click();
  await logIn(page, user);
  await page.locator(".account-bar nav, main .notice.bad").waitFor();
  return page;
}
const offered = (page) => page.locator(".account-bar nav a").allInnerTexts();
const entries = `/v1/participants/${node.participant}/entries`, offer = { id: "https://town.example/1", type: "x" };
const publish = (page) => page.evaluate(async ([at, json]) => {
  const { send } = await import(new URL("../account/session.js", document.querySelector("script[type=module]").src));
  return send("POST", at, { json }).then(() => 200, (problem) => problem.status);
}, [entries, offer]);

test("the public page links to the sign-in, and loads none of its code", async () => {
  const page = await f.newPage({ viewport: phone }), requested = [];
  page.on("request", (request) => requested.push(request.url()));
  await page.goto(node.url);
  await page.locator("#query").waitFor();
  await page.locator("#top nav a[href$='/account']").waitFor();
  assert.deepEqual(requested.filter((it) => it.includes("/account/")), []);
  await page.locator("#top nav a[href$='/account']").click();
  await page.getByText("Use a token instead").click();
  await page.locator("input[name=token]").fill("fedcat_wrong");
  await page.keyboard.press("Enter");
  await page.locator(".error", { hasText: "not valid" }).waitFor();
  await f.axe(page, "sign-in");
  await page.goto(`${node.url}/v1/session/oidc/callback?code=x&state=y`);
  await page.locator(".notice", { hasText: "no longer valid" }).waitFor();
});

test("a publisher's session survives a reload, and its end loses no typed text", async () => {
  const page = await signIn("anna");
  assert.deepEqual(await offered(page), ["Overview", "My offers", "Colleagues", "Take part"]);
  await f.axe(page, "overview");
  await node.reload();
  assert.equal(await publish(page), 200);
  assert.match(node.run("audit", "--user", "anna"), /200 {2}POST \/v1\/participants\/\w{12}\/entries .* by oidc \w+ "Anna Nowak"/);

  await page.evaluate(() => document.querySelector("main").append(Object.assign(document.createElement("input"), { id: "typed", title: "Text", value: "kept" })));
  await page.context().clearCookies();
  const pending = publish(page);
  await page.locator("dialog").waitFor();
  await f.axe(page, "expired");
  const opened = page.context().waitForEvent("page");
  await page.locator("dialog a").click();
  await logIn(await opened, "anna");
  await (await opened).locator(".account-bar nav").waitFor();
  assert.equal(await pending, 200);
  assert.equal(await page.locator("#typed").inputValue(), "kept");

  await page.getByRole("button", { name: "Sign out" }).click();
  await page.locator("a[href*='/v1/session/oidc']").click();
  await logIn(page, "nobody"); /* asked again, although the provider still knows Anna */
  await page.locator(".notice", { hasText: "cancelled" }).waitFor();
});

test("bearer JWTs", async () => {
  const encode = (value) => Buffer.from(JSON.stringify(value)).toString("base64url");
  const good = { iss: issuer, aud: ["catalogue"], sub: "robot", exp: Date.now() / 1000 + 600, "https://id.example/feeds": [node.participant] };
  async function post(claims, header = {}, { kid, key } = keys[header.alg] ?? keys.RS256) {
    const { alg = "RS256" } = header, text = `${encode({ alg, kid, typ: "at+jwt", ...header })}.${encode({ ...good, ...claims })}`;
    const padding = alg === "PS256" ? { padding: constants.RSA_PKCS1_PSS_PADDING, saltLength: 32 } : {};
    const signature = sign(alg === "EdDSA" ? null : "sha256", Buffer.from(text), { key, dsaEncoding: "ieee-p1363", ...padding });
    return (await fetch(node.url + entries, { method: "POST", body: JSON.stringify(offer),
      headers: { Authorization: `Bearer ${text}.${signature.toString("base64url")}`, "Content-Type": "application/json" } })).status;
  }
  await node.reload(); /* the first request has to wait for the keys */
  for (const alg of ["RS256", "PS256", "ES256", "EdDSA"]) assert.equal(await post({}, { alg }), 200, alg);
  for (const claims of [{ iss: `${issuer}/` }, { aud: "fedcat" }, { exp: 1 }, { exp: undefined }, { nbf: good.exp }, { sub: "" }]) assert.equal(await post(claims), 401, JSON.stringify(claims));
  for (const header of [{ alg: "none" }, { alg: "HS256" }, { typ: "logout+jwt" }, { crit: ["x"] }]) assert.equal(await post({}, header), 401, JSON.stringify(header));
  const [keycloak, entra] = [{ typ: "Bearer", nonce: "n", azp: "shop" }, { scp: "publish", azp: "shop", ver: "2.0" }];
  const dex = { at_hash: "h", nonce: "n", aud: ["catalogue", "shop"], azp: "shop" };
  const ownIdTokens = [{ ...dex, azp: "fedcat" }, { ...dex, aud: ["catalogue", "fedcat"] }];
  for (const claims of [keycloak, entra, dex, { roles: ["app"], appid: "shop" }, { nonce: "n", scope: "openid" }]) assert.equal(await post(claims, { typ: "JWT" }), 200, JSON.stringify(claims));
  for (const idToken of [{ typ: "ID" }, { token_use: "id" }, { nonce: "n" }, { c_hash: "h" }, ...ownIdTokens]) assert.equal(await post(idToken, { typ: "JWT" }), 401, JSON.stringify(idToken));
  assert.equal(await post({ "https://id.example/feeds": "0".repeat(64) }), 403);
  assert.equal(await post({ "https://id.example/feeds": undefined, realm_access: { roles: ["board"] } }), 403);
  const stranger = newKey("other", "ES256"), before = provider.keyFetches, began = Date.now();
  for (let i = 0; i < 20; i++) assert.equal(await post({}, { alg: "ES256" }, { ...stranger, kid: i % 2 ? "e1" : `k${i}` }), 401);
  assert.ok(provider.keyFetches - before <= 1 + (Date.now() - began) / 10_000, "unknown keys cause a fetch each");
});

test("after a key rotation, a governor signs in and cannot publish", async () => {
  keys.RS256 = newKey("r2", "RS256");
  provider.restart();
  const page = await signIn("bruno", { viewport: phone, locale: "pl" });
  assert.deepEqual(await offered(page), ["Przegląd", "Rozpatrywanie", "Dołącz"]);
  await f.axe(page, "governor");
  assert.equal(await publish(page), 403);
  assert.match(node.run("audit"), /403 {2}POST .*"Bruno Rossi"/);
});

test("below a path, an unverified e-mail address gives no role", async () => {
  node.settings.http.public_url = `${node.url}/below`;
  await node.reload();
  const page = await signIn("carla", { base: `${node.url}/below` });
  assert.equal(page.url(), `${node.url}/below/account`);
  assert.deepEqual(await offered(page), ["Overview", "Take part"]);
  assert.equal(await publish(page), 403);
  assert.ok(!node.log().includes(secret));
  assert.match(node.log(), /user carla gets no role from the provider: the provider sent no claim "realm_access.roles"; the e-mail address is not verified/);
});

test("a role counts if it is only in this sign-in's access token, as in Keycloak's default realm", async () => {
  const base = node.settings.http.public_url, foreignKey = newKey(keys.ES256.kid, "ES256");
  const encode = (value) => Buffer.from(JSON.stringify(value)).toString("base64url");
  async function isGovernor(claims, { kid, key } = keys.ES256) {
    const text = `${encode({ alg: "ES256", kid, typ: "JWT" })}.${encode({ iss: issuer, aud: "account", azp: "fedcat",
      sub: "carla", typ: "Bearer", exp: Date.now() / 1000 + 600, realm_access: { roles: ["board"] }, ...claims })}`;
    provider.accessToken = `${text}.${sign("sha256", Buffer.from(text), { key, dsaEncoding: "ieee-p1363" }).toString("base64url")}`;
    const page = await signIn("carla", { base });
    delete provider.accessToken;
    return (await offered(page)).includes("Review");
  }
  assert.equal(await isGovernor({}), true);
  for (const claims of [{ sub: "bruno" }, { azp: "shop" }, { iss: "https://other.example" }]) assert.equal(await isGovernor(claims), false, JSON.stringify(claims));
  assert.equal(await isGovernor({}, foreignKey), false);
});

test("the operator sees what needs attention, as text, and a reader does not", async () => {
  const setting = "no_proxy", base = node.settings.http.public_url?.replace(/\/$/, "") ?? node.url;
  node.settings[setting] = "<b>bold</b>";
  await node.reload();
  const page = await signIn("anna", { base, locale: "de", viewport: phone });
  const list = page.locator("#conditions");
  await list.getByText("Zustand dieses Knotens").waitFor();
  assert.match(await list.innerText(), /Warnung: A setting does not work.*no_proxy: "<b>bold<\/b>".*#fedcatsettingunusable.*no recent backup/s);
  await f.axe(page, "conditions");
  const other = await signIn("carla", { base });
  await other.getByText("You have no role yet").waitFor();
  assert.equal(await other.locator("#conditions").count(), 0);
  delete node.settings[setting];
});

test("a private node leads a reader to the sign-in and back, and refuses a user without a role", async () => {
  const base = `${node.url}/below`, wanted = `${base}/participants?x=a%26b`, { oidc } = node.settings.http.sign_in;
  oidc.roles.push({ claim: "email", value: "@town.example", role: "reader" });
  Object.assign(node.settings.http, { private: true, sign_in: { oidc } });
  await node.reload();
  const arrive = async (user) => {
    const page = await f.newPage();
    await page.goto(wanted);
    await page.locator("main").getByText("This catalogue is private. Sign in").waitFor();
    await page.locator("a[href*='/v1/session/oidc']").click();
    await logIn(page, user);
    return page;
  };
  await (await arrive("carla")).getByText("your account may not read it").waitFor();
  const page = await arrive("anna");
  await page.locator("main").getByRole("link", { name: "Operator 1" }).waitFor();
  assert.equal(page.url(), wanted);
  await page.goto(`${base}/account?next=//127.0.0.1:1/`);
  await page.locator(".account-bar nav").waitFor();
  await page.context().clearCookies();
  await page.locator("#top nav a[href$='/']").click();
  await page.locator("main").getByText("This catalogue is private. Sign in").waitFor();
});
