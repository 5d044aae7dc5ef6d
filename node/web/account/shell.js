/* The frame of the pages below /account: sign-in, navigation by role, and loading of each page's
 * folder (index.js, style.css, i18n/). */
import { get, Problem } from "../js/api.js";
import { h, kept, move, replace, rooted, say, unrooted } from "../js/dom.js";
import { addMessages, t } from "../js/i18n.js";
import { notice, standingNotice } from "../js/states.js";
import { conditionsSection } from "./conditions.js";
import { problemText } from "./form.js";
import { currentSession, refresh, request, sessionEvents } from "./request.js";
import "./session.js";
import { signInForm, signInChannel } from "./sign_in.js";

/**
 * @typedef {import("./request.js").Session} Session
 * @typedef {{place: HTMLElement, signal: AbortSignal, parts: string[], go: (address: string, options?: {instead?: boolean}) => void}} Context
 */

/**
 * Who is offered each page. The server checks every request itself.
 * @type {Record<string, (session: Session) => boolean>}
 */
const pages = {
  offers: (session) => session.pages.offers && session.participants.length > 0,
  colleagues: (session) => session.administers.length > 0 || (session.pages.offers && session.participants.length > 0),
  review: (session) => session.pages.review && session.governor,
  apply: (session) => session.pages.apply && session.may_apply,
};

const offeredPages = (/** @type {Session} */ session) => Object.keys(pages).filter((name) => pages[name](session));

/** @type {Map<string, Promise<unknown>>} */
const styles = new Map();

/** @param {string} file */
function loadStyle(file) {
  if (!styles.has(file)) {
    styles.set(
      file,
      new Promise((resolve) => {
        const link = h("link", { rel: "stylesheet", on: { load: resolve, error: resolve } });
        link.setAttribute("href", new URL(file, import.meta.url).href);
        document.head.append(link);
      }),
    );
  }
  return styles.get(file);
}

/**
 * Loads a page's script, messages and styles, and returns the script's module. The error code "PART" means that a
 * part of the web page failed to load.
 * @param {string} name
 */
async function loadPage(name) {
  const parts = [import(`./${name}/index.js`), addMessages(`account/${name}/i18n`), loadStyle(`./${name}/style.css`)];
  return (
    await Promise.all(parts).catch(() => {
      throw new Problem(0, "PART", "");
    })
  )[0];
}

/**
 * Stores `address` as the page to return to after a visit to the identity provider. Without an argument, clears the
 * stored address. Returns the address that was stored before, if it is an account page.
 * @param {string} [address]
 */
function swapReturnAddress(address) {
  try {
    const before = sessionStorage.getItem("fedcat.return");
    sessionStorage.setItem("fedcat.return", address ?? "");
    return before && /^\/account(?:\/|\?next=)/.test(before) ? before : undefined;
  } catch {
    return undefined; /* storage is forbidden: the overview will do */
  }
}

/**
 * Returns the URL in the "next" parameter: the page that a private node refused to show before the sign-in. Only a
 * path on this node is accepted; "//host" and "/\host" are not.
 */
function nextAddress() {
  const next = new URLSearchParams(location.search).get("next") ?? "";
  const address = location.origin + rooted(next);
  return /^\/(?![/\\])/.test(next) && new URL(address).origin === location.origin ? address + location.hash : undefined;
}

/** @param {Event} event */
async function signOut(event) {
  const button = /** @type {HTMLElement} */ (event.currentTarget);
  try {
    await refresh(); /* another tab may have started a new session */
    if (currentSession()?.signed_in) await request("DELETE", "/v1/session");
    /* `kept` is local storage. This flag makes the next sign-in at the identity provider ask for a password. */
    kept.set("signed-out", "1");
    location.assign(rooted("/account"));
  } catch (/** @type {any} */ problem) {
    button.parentElement?.querySelector(".error")?.remove();
    button.after(h("span", { class: "error", role: "alert" }, problemText(problem)));
  }
}

/**
 * Returns the navigation bar, which redraws itself when the user's name or pages change. `section` is the name of
 * the current page, or "" for the overview.
 * @param {string} section
 * @param {AbortSignal} signal
 */
function navigation(section, signal) {
  const bar = h("div", { class: "account-bar" });
  let drawn = "";

  const draw = () => {
    const session = currentSession();
    if (!session?.signed_in) return;
    const names = offeredPages(session);
    const state = JSON.stringify([names, session.name]);
    if (state === drawn) return;
    drawn = state;

    const item = (/** @type {string} */ name) =>
      h("li", {},
        h("a", { href: name ? `/account/${name}` : "/account", "aria-current": name === section && "page" },
          t(name ? `account.${name}` : "account.overview"),
        ),
      );

    replace(bar,
      h("nav", { "aria-label": t("nav.account") }, h("ul", {}, ["", ...names].map(item))),
      h("div", { class: "row" },
        h("span", { class: "hint" }, t("account.signed_in_as", { name: session.name })),
        h("button", { class: "button", type: "button", on: { click: signOut } }, t("account.sign_out")),
      ),
    );
  };

  draw();
  sessionEvents.addEventListener("change", draw, { signal });
  return bar;
}

/**
 * @param {HTMLElement} place
 * @param {Session} session
 * @param {AbortSignal} signal
 */
async function showOverview(place, session, signal) {
  const { participants, governor } = session;
  /* A participant has no name until it is admitted. For the admitted ones, standingNotice() warns of trouble such
   * as a revocation. */
  const ids = new Set([...participants, ...session.administers].filter((it) => it.name).map((it) => it.participant));
  const [conditions, ...notices] = await Promise.all([
    conditionsSection(signal),
    ...[...ids].map((id) => get(`/v1/participants/${id}`, { signal }).then(standingNotice, () => undefined)),
  ]);

  const participantItem = (/** @type {Session["participants"][0]} */ { participant, name }) =>
    h("li", {},
      name
        ? h("a", { href: `/participants/${participant}` }, name)
        : [h("code", {}, participant.slice(0, 12)), ` (${t("account.not_admitted")})`],
    );

  replace(place,
    h("div", { class: "stack" },
      h("h1", {}, t("nav.account")),
      notices,
      h("div", { class: "card stack account-card" },
        participants.length > 0 && [
          h("h2", {}, t("account.publishes")),
          h("ul", {}, participants.map(participantItem)),
        ],
        governor && h("p", {}, t("account.governor")),
        !session.may_read && notice("warn", h("p", {}, t("account.private_refused"))),
        !governor &&
          !session.reader &&
          participants.length + session.administers.length === 0 &&
          h("p", {}, t("account.no_role")),
        h("div", { class: "actions" },
          session.reader && session.may_read && h("a", { class: "button", href: "/" }, t("nav.search")),
          offeredPages(session).map((name, i) =>
            h("a", { class: i ? "button" : "button main", href: `/account/${name}` }, t(`account.${name}`)),
          ),
        ),
        session.may_apply && h("p", { class: "hint" }, `${t("account.user_id")}: `, h("code", {}, session.user)),
      ),
      conditions,
    ),
  );
  return { title: t("nav.account") };
}

/**
 * Shows the sign-in page. After a failed sign-in at the identity provider, the URL has an "error" parameter, which
 * is shown once and removed. `instead` replaces the current history entry rather than adding one.
 * @param {Context} context
 * @param {Session} session
 */
function showSignIn({ place, go }, session) {
  const here = unrooted(location.pathname) + location.search + location.hash;
  const code = new URLSearchParams(location.search).get("error");
  const error = code && problemText({ status: 400, code });
  if (code) {
    move("/account", { instead: true });
    say(error);
  } else {
    swapReturnAddress(here);
  }

  replace(place,
    h("div", { class: "stack account-sign-in" },
      h("h1", {}, t("account.sign_in")),
      h("p", { class: "lead" }, t(session.private ? "account.private" : "account.lead")),
      error && notice("bad", h("p", {}, error)),
      h("div", { class: "card" }, signInForm(() => go(code ? "/account" : here, { instead: true }))),
      session.pages.apply && !session.oidc && h("p", {}, h("a", { href: "/account/apply" }, t("account.apply"))),
    ),
  );
  return { title: t("account.sign_in") };
}

/**
 * @param {Context} context `parts[0]` is the path below /account/
 * @returns {Promise<{title: string}>}
 */
export async function open(context) {
  const [session] = await Promise.all([refresh(), addMessages("account/i18n"), loadStyle("./account.css")]);
  const { place, signal, go } = context;
  const [name = "", ...parts] = (context.parts[0] ?? "").split("/").filter(Boolean).map(decodeURIComponent);
  /* A page is not found if it is unknown, or if this node has switched it off. */
  const switches = /** @type {Record<string, boolean>} */ (session.pages);
  if (name && !(Object.hasOwn(pages, name) && switches[name] !== false)) throw new Problem(404, "ADDRESS", "");
  place.classList.add("account");
  /* Without an identity provider, applying is how one gets a token. */
  const openToAll = name === "apply" && !session.oidc;
  const next = nextAddress();
  if (next && session.may_read) {
    swapReturnAddress();
    location.replace(next);
    return { title: t("nav.account") };
  }
  if (!session.signed_in && !openToAll) return showSignIn(context, session);
  if (session.signed_in) {
    /* Complete a sign-in: notify other tabs that wait for it, and return to the page on which it began. */
    kept.set("signed-out", null);
    signInChannel.postMessage("signed in");
    const before = swapReturnAddress();
    if (before && !name) go(before, { instead: true });
  }
  const content = h("div", {});
  replace(place, navigation(name, signal), content);
  if (!name) return showOverview(content, session, signal);

  if (session.signed_in && !pages[name](session)) {
    replace(content,
      h("div", { class: "stack" },
        h("h1", {}, t(`account.${name}`)),
        notice("warn", h("p", {}, t("account.error.role"))),
      ),
    );
    return { title: t(`account.${name}`) };
  }

  return (await loadPage(name)).open({
    place: content,
    signal,
    parts,
    go,
    session: session.signed_in ? session : undefined,
  });
}
