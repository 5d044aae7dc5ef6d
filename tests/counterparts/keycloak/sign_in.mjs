/* The manual's "Signing in with OpenID Connect", with Keycloak. Each test builds on those before it.
 *   EXAMPLE: the manual's settings, as JSON    HARVESTER: the home of a node of another federation */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { after, test } from "node:test";
import { eventually, fixture } from "../../page/account_fixture.mjs";
import { addMapper, admin, createClient, createProgram, createRealm, issuer, password, requestTokens, secret, tokenUrl } from "./realm.mjs";

await createRealm();
const f = await fixture({ signIn: { read: true } }), [node] = f.nodes;
after(() => f.close());

const client = await createClient("fedcat", { redirectUris: [`${node.url}/v1/session/oidc/callback`] });
const secretFile = path.join(f.scratch, "oidc.secret");
writeFileSync(secretFile, `${secret}\n`, { mode: 0o600 });
const example = JSON.parse(process.env.EXAMPLE.replaceAll('"ID"', `"${node.participant}"`));
const oidc = node.settings.http.sign_in.oidc = { ...example, issuer, client_secret_file: secretFile };
await node.reload();

const addGroupMapper = (to) => addMapper(to, "Group Membership", { "claim.name": "groups" });
const addAudienceMapper = (to, more) => addMapper(to, "Audience", { "included.client.audience": "fedcat", ...more });
const tokensOf = (client_id, more) => requestTokens({ grant_type: "client_credentials", client_id, client_secret: secret, ...more });
const accessToken = async (clientId) => (await tokensOf(clientId)).access_token;
const [headerOf, claimsOf] = [0, 1].map((part) => (jwt) => JSON.parse(Buffer.from(jwt.split(".")[part], "base64url")));
const sessionOf = (page) => page.evaluate(async () => (await fetch("/v1/session")).json());

const entries = `/v1/participants/${node.participant}/entries`;
const dataset = (name) => JSON.stringify({
  "@context": { dcat: "http://www.w3.org/ns/dcat#", dct: "http://purl.org/dc/terms/" },
  "@id": `https://town.example/${name}`, "@type": "dcat:Dataset", "dct:title": name, "dct:description": `Published by ${name}`,
});

async function logIn(page, user) {
  await page.locator("#username").fill(user);
  await page.locator("#password").fill(password);
  await page.locator("#kc-login").click();
  await page.locator(".account-bar nav, .notice.bad").waitFor();
  assert.equal((await sessionOf(page)).name, `${user} Tester`, node.log());
}

/** Signs in with a new browser profile, and returns what `use` makes of the page. */
async function signedIn(user, use) {
  const page = await f.newPage();
  try {
    await page.goto(`${node.url}/account`);
    await page.locator("a[href*='/v1/session/oidc']").click();
    await logIn(page, user);
    return await use(page);
  } finally {
    await page.context().close();
  }
}

/** The roles that a user gets. Only a publisher must be able to publish. */
function rolesOf(user) {
  return signedIn(user, async (page) => {
    const { governor, reader, participants, csrf } = await sessionOf(page);
    const publisher = participants.some((it) => it.participant === node.participant);
    const status = await page.evaluate(async ([url, request]) => (await fetch(url, request)).status,
      [entries, { method: "POST", body: dataset(user), headers: { "Content-Type": "application/json", "Fedcat-CSRF": csrf } }]);
    assert.equal(status, publisher ? 200 : 403, user);
    return Object.entries({ governor, publisher, reader }).filter(([, has]) => has).map(([role]) => role);
  });
}

/** Publishes with a bearer token, and returns the status and the body as one line. */
async function publishWith(token) {
  const response = await fetch(node.url + entries, {
    method: "POST", body: dataset("program"), headers: { Authorization: `Bearer ${token}`, "Content-Type": "application/json" },
  });
  return `${response.status} ${await response.text()}`;
}

test("a realm role and a verified e-mail address give roles without any mapper", async () => {
  assert.deepEqual(await rolesOf("governor"), ["governor"]);
  assert.deepEqual(await rolesOf("verified"), ["publisher"]);
  assert.deepEqual(await rolesOf("unverified"), []);
  assert.match(node.log(), /gets no role.*the e-mail address is not verified/);
  assert.deepEqual(await rolesOf("nobody"), []);
  assert.match(node.run("audit"), /200 {2}POST .* by oidc \w+ "verified Tester"/);
});

test("groups need a mapper, and are named by their paths", async () => {
  const logged = node.log().length;
  assert.deepEqual(await rolesOf("editor"), []);
  assert.match(node.log().slice(logged), /gets no role.*the provider sent no claim "groups"/);
  await addGroupMapper(client);
  assert.deepEqual(await rolesOf("editor"), ["publisher"]);
  assert.deepEqual(await rolesOf("buyer"), ["reader"]);
  assert.deepEqual(await rolesOf("guest"), []);
  assert.doesNotMatch(node.log(), /UserInfo was ignored|sign-in failed/);
});

test("signing out ends the session, and Keycloak then asks for a password", () => signedIn("editor", async (page) => {
  const cookie = (await page.context().cookies(node.url)).map((it) => `${it.name}=${it.value}`).join("; ");
  const cookieWorks = async () => (await (await fetch(`${node.url}/v1/session`, { headers: { cookie } })).json()).signed_in;
  assert.equal(await cookieWorks(), true);
  await page.getByRole("button", { name: "Sign out" }).click();
  await page.locator("a[href*='/v1/session/oidc']").click();
  await page.locator("#password").waitFor();
  assert.equal(await cookieWorks(), false);
  await page.locator("#reset-login").click(); /* Keycloak has filled in the last user */
  await logIn(page, "governor");
}));

test("a program's access token needs the audience and its groups", async () => {
  const program = await createProgram("uploader", "open-data");
  assert.match(await publishWith(await accessToken("uploader")), /^401 .*another audience/);
  await addAudienceMapper(program);
  assert.match(await publishWith(await accessToken("uploader")), /^403 /);
  await addGroupMapper(program);
  assert.match(await publishWith(await accessToken("uploader")), /^200 /);
  assert.match(node.run("audit"), /200 {2}POST .*"service-account-uploader"/);
});

test("ID tokens and refresh tokens are refused, also with the right audience and group", async () => {
  const script = await createClient("script", { directAccessGrantsEnabled: true });
  await addAudienceMapper(script, { "id.token.claim": "true" });
  await addGroupMapper(script);
  const tokens = await tokensOf("script", { grant_type: "password", username: "editor", password, scope: "openid" });
  assert.match(await publishWith(tokens.access_token), /^200 /);
  assert.match(await publishWith(tokens.id_token), /^401 .*it is an ID token/);
  assert.match(await publishWith(tokens.refresh_token), /^401 /);
});

test("a token is refused a minute after it has expired", async () => {
  const program = await createProgram("brief", "open-data", { attributes: { "access.token.lifespan": "1" } });
  await addAudienceMapper(program);
  await addGroupMapper(program);
  const token = await accessToken("brief");
  assert.match(await publishWith(token), /^200 /);
  await eventually(() => Date.now() / 1000 > claimsOf(token).exp + 60);
  assert.match(await publishWith(token), /^401 .*it has expired/);
});

const addKey = (providerId, name) => admin("POST", "/main/components",
  { name, providerId, providerType: "org.keycloak.keys.KeyProvider", config: { priority: ["200"] } });
const eventuallyPublishes = (token) => eventually(async () => (await publishWith(token)).startsWith("200 "), headerOf(token).alg);

test("a new signing key works without a restart", async () => {
  const old = await accessToken("uploader");
  await addKey("rsa-generated", "rotated");
  const token = await accessToken("uploader");
  assert.notEqual(headerOf(token).kid, headerOf(old).kid);
  await eventuallyPublishes(token);
  assert.match(await publishWith(old), /^200 /);
  assert.deepEqual(await rolesOf("governor"), ["governor"]);

  /* The next unknown key makes the node fetch the keys, and so forget the withdrawn one. */
  const { keys } = await admin("GET", "/main/keys");
  await admin("DELETE", `/main/components/${keys.find((it) => it.kid === headerOf(old).kid).providerId}`);
  await admin("PUT", "/main", { defaultSignatureAlgorithm: "ES256" });
  await eventuallyPublishes(await accessToken("uploader"));
  assert.match(await publishWith(old), /^401 .*no key of the identity provider/);
});

test("users and programs can use each kind of signature", async () => {
  for (const algorithm of ["PS256", "ES512", "EdDSA", "RS256"]) {
    await admin("PUT", "/main", { defaultSignatureAlgorithm: algorithm });
    /* Keycloak makes the key for the first token, which can take longer than the node waits. */
    const token = await accessToken("uploader");
    assert.equal(headerOf(token).alg, algorithm);
    assert.deepEqual(await rolesOf("governor"), ["governor"], algorithm);
    await eventuallyPublishes(token);
  }
});

test("a public client that requires PKCE needs no secret", async () => {
  await admin("PUT", client, { publicClient: true, attributes: { "pkce.code.challenge.method": "S256" } });
  delete oidc.client_secret_file;
  await node.reload();
  assert.deepEqual(await rolesOf("editor"), ["publisher"]);
});

test("another node harvests this one, once it is private, with client credentials", async () => {
  node.settings.http.private = true;
  await node.reload();
  const program = await createProgram("harvester", "buyers");
  await addAudienceMapper(program);
  await addGroupMapper(program);
  const run = (...args) => execFileSync(process.env.FEDCAT, [...args, "--home", process.env.HARVESTER], { encoding: "utf8", stdio: "pipe" });
  const failsWith = (words) => ({ stdout, stderr }) => words.test(stdout + stderr) || assert.fail(stdout + stderr);
  const source = [`${node.url}/dcat`, "--any-address"];
  const credentials = (file) => ["--token-url", tokenUrl, "--client-id", "harvester", "--client-secret-file", file];
  const wrongFile = path.join(f.scratch, "wrong.secret");
  writeFileSync(wrongFile, "wrong", { mode: 0o600 });

  assert.throws(() => run("source", "check", ...source), failsWith(/401/));
  assert.throws(() => run("source", "check", ...source, ...credentials(wrongFile)), failsWith(/unauthorized_client.*check the secret/));
  run("source", "add", ...source, ...credentials(secretFile), "--name", "town", "--public");
  run("source", "run", "town");
  const keys = run("list", "--json").match(/(?<="key":")[^"]*/g);
  assert.deepEqual(keys.sort(), ["editor", "program", "verified"].map((name) => `https://town.example/${name}`));
});
