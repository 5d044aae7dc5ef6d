/* An OpenID provider (npm's oidc-provider) on this machine, whose login page asks only for a name. */
import { generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import http from "node:http";
import path from "node:path";
import Provider from "oidc-provider";

/**
 * `keys` returns its private JWKs, and is called again by `restart`. `users` has the claims by
 * name; without it, every name signs in. An `accessToken` set on the result replaces the provider's.
 */
export async function startIdentityProvider({ secret, redirects, keys, users }) {
  const server = http.createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const issuer = `http://127.0.0.1:${server.address().port}`;
  let provider, callback;
  function restart() {
    provider = new Provider(issuer, {
      clients: [{ client_id: "fedcat", client_secret: secret, redirect_uris: redirects }], jwks: { keys: keys() },
      claims: { profile: ["name", "realm_access"], email: ["email", "email_verified"] },
      cookies: { keys: ["test"] }, pkce: { required: () => true }, features: { devInteractions: { enabled: false } },
      findAccount: (_, sub) => ({ accountId: sub, claims: () => ({ sub, name: sub, ...users?.[sub] }) }),
      renderError: (context, out) => { context.body = JSON.stringify(out); },
    });
    provider.use(async (context, next) => {
      await next();
      if (running.accessToken && context.body?.access_token) context.body.access_token = running.accessToken;
    });
    callback = provider.callback();
  }
  restart();
  function stop() {
    server.close();
    server.closeAllConnections();
  }
  const running = { issuer, keyFetches: 0, restart, stop };
  /* The provider's own login page loads fonts from the Internet. */
  server.on("request", async (request, response) => {
    const url = new URL(request.url, issuer), accountId = url.searchParams.get("user");
    running.keyFetches += url.pathname === "/jwks";
    if (!url.pathname.startsWith("/interaction/")) return callback(request, response);
    if (!accountId) return response.setHeader("Content-Type", "text/html").end("<form><input name=user></form>");
    if (users && !users[accountId]) return provider.interactionFinished(request, response, { error: "access_denied" });
    const grant = new provider.Grant({ accountId, clientId: "fedcat" });
    grant.addOIDCScope("openid profile email");
    return provider.interactionFinished(request, response, { login: { accountId }, consent: { grantId: await grant.save() } });
  });
  return running;
}

/** Starts one for a node of the fixture. Returns a function that stops it. */
export async function useIdentityProvider(node) {
  const secret = "test secret";
  const { issuer, stop } = await startIdentityProvider({
    secret, redirects: [`${node.url}/v1/session/oidc/callback`],
    keys: () => [generateKeyPairSync("rsa", { modulusLength: 2048 }).privateKey.export({ format: "jwk" })],
  });
  writeFileSync(path.join(node.home, "oidc.secret"), secret, { mode: 0o600 });
  node.settings.http.sign_in.oidc = { issuer, client_id: "fedcat", client_secret_file: "oidc.secret" };
  await node.reload();
  return stop;
}
