/* The session's state, and single requests with its CSRF token. Pages use session.js. */
import { Problem } from "../js/api.js";
import { root } from "../js/dom.js";
import { current } from "../js/i18n.js";

/**
 * `oidc` says that users sign in through an identity provider. `pages` says which account pages this node has
 * enabled. `participants` are those for which the user may publish, and `administers` those whose users she
 * manages.
 * @typedef {object} Session The response of GET /v1/session.
 * @property {boolean} signed_in
 * @property {boolean} oidc
 * @property {boolean} secure
 * @property {{offers: boolean, apply: boolean, review: boolean}} pages
 * @property {string | null} user
 * @property {string | null} name
 * @property {string | null} email
 * @property {string | null} csrf
 * @property {boolean} private
 * @property {boolean} may_read
 * @property {boolean} reader
 * @property {boolean} governor
 * @property {boolean} may_apply
 * @property {{participant: string, name: string | null}[]} participants
 * @property {{participant: string, name: string | null}[]} administers
 *
 * @typedef {object} RequestOptions
 * @property {unknown} [json] the body, as a value
 * @property {BodyInit} [body] the body as it is, of the media type `type`
 * @property {string} [type]
 * @property {Iterable<string[]> | Record<string, string>} [query]
 * @property {Record<string, string>} [headers]
 * @property {AbortSignal} [signal]
 */

/** @type {Session | undefined} */
let session;

export const currentSession = () => session;

/** Dispatches "change" whenever the session has been read. */
export const sessionEvents = new EventTarget();

/** @param {Session} next */
function setSession(next) {
  session = next;
  document.querySelector("#top .user")?.replaceChildren((next.signed_in && next.name) || "");
  sessionEvents.dispatchEvent(new Event("change"));
  return next;
}

/** @param {string} text */
function parseOrUndefined(text) {
  try {
    return JSON.parse(text);
  } catch {
    return undefined; /* no body, or a proxy's error page */
  }
}

/**
 * @param {string} method
 * @param {string} path
 * @param {RequestOptions} [options]
 * @returns {Promise<any>} the parsed response, or the headers for HEAD; rejects with a Problem that has it as `body`
 */
export async function request(method, path, { json, body, type, query, headers, signal } = {}) {
  const url = new URL(root + path, location.origin);
  /* `query` is absent, a list of [name, value] pairs, or an object. Turn each into pairs. */
  const fields = !query || Symbol.iterator in query ? (query ?? []) : Object.entries(query);
  for (const [name, value] of /** @type {Iterable<string[]>} */ (fields)) url.searchParams.append(name, value);
  const mediaType = json === undefined ? type : (type ?? "application/json");
  let response;
  let text;

  try {
    response = await fetch(url, {
      method,
      signal,
      body: json === undefined ? body : JSON.stringify(json),
      headers: {
        Accept: "application/json",
        "Accept-Language": current(),
        "Fedcat-CSRF": session?.csrf ?? "none",
        ...(mediaType && { "Content-Type": mediaType }),
        ...headers,
      },
    });
    text = await response.text();
  } catch (error) {
    throw signal?.aborted ? error : new Problem(0, "UNREACHABLE", "");
  }
  const value = parseOrUndefined(text);
  if (response.ok) return method === "HEAD" ? response.headers : value;
  throw Object.assign(new Problem(response.status, value?.code ?? "", value?.detail ?? ""), { body: value });
}

/** Reads the session again, as after a grant. */
export const refresh = async () => setSession(await request("GET", "/v1/session"));

/** @param {string} token */
export const signInWithToken = async (token) =>
  setSession(await request("POST", "/v1/session", { json: { token: token.trim() } }));
