/* Sets up the realm "main" through Keycloak's administration API.
 *   KEYCLOAK: the server's URL */
import assert from "node:assert/strict";

const server = process.env.KEYCLOAK;
export const issuer = `${server}/realms/main`;
export const tokenUrl = `${issuer}/protocol/openid-connect/token`;
export const password = "a user's password";
export const secret = "s3cret: +/%&"; /* of every client; HTTP Basic needs it encoded */

/** The response of a token endpoint. */
export async function requestTokens(form, url = tokenUrl) {
  const response = await fetch(url, { method: "POST", body: new URLSearchParams(form) });
  const body = await response.json();
  assert.equal(response.status, 200, JSON.stringify(body));
  return body;
}

/** Calls the API below /admin/realms. Its tokens last only a minute, so each call gets its own. */
export async function admin(method, path, json) {
  const { access_token } = await requestTokens(
    { grant_type: "password", client_id: "admin-cli", username: "admin", password: "admin" },
    `${server}/realms/master/protocol/openid-connect/token`);
  const response = await fetch(`${server}/admin/realms${path}`, {
    method, body: json && JSON.stringify(json),
    headers: { Authorization: `Bearer ${access_token}`, "Content-Type": "application/json" },
  });
  const text = await response.text();
  assert.ok(response.ok, `${method} ${path}: ${response.status} ${text}`);
  return text && JSON.parse(text);
}

function user(username, more) {
  return {
    username, firstName: username, lastName: "Tester", enabled: true,
    email: `${username}@elsewhere.example`, emailVerified: true,
    credentials: [{ type: "password", value: password }], ...more,
    realmRoles: ["default-roles-main", ...(more?.realmRoles ?? [])], /* as the console gives them */
  };
}

export function createRealm() {
  return admin("POST", "", {
    realm: "main", enabled: true,
    roles: { realm: [{ name: "fedcat-governor" }] },
    groups: [{ name: "open-data" }, { name: "buyers" }, { name: "guests", subGroups: [{ name: "open-data" }] }],
    users: [
      user("governor", { realmRoles: ["fedcat-governor"] }),
      user("editor", { groups: ["/open-data"] }),
      user("buyer", { groups: ["/buyers"] }),
      user("guest", { groups: ["/guests/open-data"] }),
      user("verified", { email: "verified@town.example" }),
      user("unverified", { email: "unverified@town.example", emailVerified: false }),
      user("nobody"),
    ],
  });
}

/** Creates a confidential client, and returns its path in the API. */
export async function createClient(clientId, settings) {
  await admin("POST", "/main/clients", { clientId, secret, publicClient: false, ...settings });
  const [{ id }] = await admin("GET", `/main/clients?clientId=${clientId}`);
  return `/main/clients/${id}`;
}

/** Creates a client for a program, whose service account is a member of `group`. */
export async function createProgram(clientId, group, settings) {
  const client = await createClient(clientId, { serviceAccountsEnabled: true, standardFlowEnabled: false, ...settings });
  const account = await admin("GET", `${client}/service-account-user`);
  const { id } = await admin("GET", `/main/group-by-path/${group}`);
  await admin("PUT", `/main/users/${account.id}/groups/${id}`);
  return client;
}

/** Adds a mapper as the console does: by its type's name, and with the defaults of its form. */
export async function addMapper(client, typeName, config) {
  const { protocolMapperTypes } = await admin("GET", "/../serverinfo");
  const type = protocolMapperTypes["openid-connect"].find((it) => it.name === typeName);
  const defaults = type.properties.filter((it) => it.defaultValue).map((it) => [it.name, String(it.defaultValue)]);
  await admin("POST", `${client}/protocol-mappers/models`, {
    name: typeName, protocol: "openid-connect", protocolMapper: type.id,
    config: { ...Object.fromEntries(defaults), ...config },
  });
}
