/* The sign-in form, on its page and in a dialog over a page whose session has ended. */
import { h, kept, say } from "../js/dom.js";
import { t } from "../js/i18n.js";
import { notice } from "../js/states.js";
import { field, problemText } from "./form.js";
import { currentSession, refresh, signInWithToken } from "./request.js";

/** Tells other tabs of a sign-in. */
export const signInChannel = new BroadcastChannel("fedcat-session");

/** @param {() => void} done */
function tokenForm(done) {
  const control = /** @type {HTMLInputElement} */ (
    h("input", {
      type: "password",
      name: "token",
      autocomplete: "current-password",
      spellcheck: "false",
      required: true,
    })
  );
  const token = field({ label: t("account.token"), hint: t("account.token_hint"), control });

  /** @param {Event} event */
  const submit = async (event) => {
    event.preventDefault();
    try {
      await signInWithToken(control.value);
      done();
    } catch (/** @type {any} */ problem) {
      const text = [400, 401, 413].includes(problem.status) ? t("account.error.token") : problemText(problem);
      token.setError(text);
      say(text);
      control.focus();
    }
  };

  return h("form", { class: "form", method: "post", novalidate: true, on: { submit } },
    token,
    h("div", { class: "actions" }, h("button", { class: "button main", type: "submit" }, t("account.sign_in"))),
  );
}

/**
 * Returns the ways to sign in: a link to the OpenID Connect provider if the node has one, and a form for a token.
 * @param {() => void} done called after a sign-in with a token
 * @param {{newTab?: boolean}} [options] `newTab`: the identity provider must not replace this page
 * @returns {HTMLElement}
 */
export function signInForm(done, { newTab = false } = {}) {
  const session = currentSession();
  if (!session?.secure) return notice("bad", h("p", {}, t("account.error.insecure")));
  if (!session.oidc) return tokenForm(done);
  /* After a sign-out, the next person at this computer must not get in without a password. */
  const href = `/v1/session/oidc${kept.get("signed-out") ? "?prompt=login" : ""}`;

  return h("div", { class: "stack" },
    h("div", { class: "actions" },
      h("a", { class: "button main", href, target: newTab && "_blank", rel: newTab && "noopener" },
        t("account.with_provider"),
      ),
      newTab && h("span", { class: "hint" }, t("account.new_tab")),
    ),
    h("details", {}, h("summary", {}, t("account.use_token")), tokenForm(done)),
  );
}

/** @type {Promise<void> | undefined} */
let dialogClosed;

/** Shows one dialog for all waiting requests. Resolves when it closes, with or without a sign-in. */
export function askToSignIn() {
  dialogClosed ??= new Promise((resolve) => {
    const dialog = /** @type {HTMLDialogElement} */ (
      h("dialog", { class: "account", "aria-labelledby": "expired-title" })
    );
    const close = () => dialog.close();
    const listening = new AbortController();

    /* The user may sign in in another tab. Check when a tab announces that, and when this one regains the focus. */
    const check = () =>
      refresh().then(
        (session) => {
          if (session.signed_in) close();
        },
        () => {},
      );

    dialog.append(
      h("div", { class: "stack" },
        h("h2", { id: "expired-title" }, t("account.expired.title")),
        h("p", {}, t("account.expired.text")),
        signInForm(close, { newTab: true }),
        h("div", { class: "actions" },
          h("button", { class: "button", type: "button", on: { click: close } }, t("account.cancel")),
        ),
      ),
    );
    signInChannel.addEventListener("message", check, { signal: listening.signal });
    addEventListener("focus", check, { signal: listening.signal });
    addEventListener("popstate", close, { signal: listening.signal });
    dialog.addEventListener("close", () => {
      listening.abort();
      dialog.remove();
      dialogClosed = undefined;
      resolve();
    });
    document.body.append(dialog);
    dialog.showModal();
  });
  return dialogClosed;
}
