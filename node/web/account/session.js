/* Requests of the signed-in pages. When the session has ended, the user signs in again over the
 * page and the request is repeated, so nothing that was typed is lost. */
import { currentSession, refresh, request, sessionEvents } from "./request.js";
import { askToSignIn } from "./sign_in.js";

export { currentSession, refresh, signInWithToken } from "./request.js";

/**
 * The user who was last signed in. It keeps its value when the session ends.
 * @type {string | null | undefined}
 */
let lastUser;

sessionEvents.addEventListener("change", () => {
  lastUser = currentSession()?.user ?? lastUser;
});

/**
 * Sends a request. If the session or its CSRF token is no longer valid, renews it and tries once more.
 * @param {string} method
 * @param {string} path
 * @param {import("./request.js").RequestOptions} [options]
 * @returns {Promise<any>} the parsed response; rejects with a Problem that has it as `body`
 */
export async function send(method, path, options) {
  const user = lastUser;
  try {
    return await request(method, path, options);
  } catch (/** @type {any} */ problem) {
    if (problem.status !== 401 && problem.code !== "CSRF") throw problem;
    if (!(await refresh()).signed_in) await askToSignIn();
    /* Never repeat one person's change in the name of another. */
    if (!user || currentSession()?.user !== user) throw problem;
    return request(method, path, options);
  }
}
