/* "Colleagues": a participant's administrator adds and removes the people who can sign in for it, and replaces
 * their tokens. */
import { h, replace, say } from "../../js/dom.js";
import { date, list, t } from "../../js/i18n.js";
import { notice } from "../../js/states.js";
import { field, problemText, tokenNotice } from "../form.js";
import { currentSession, send, signInWithToken } from "../session.js";

/**
 * A colleague is `shared` if the token also has roles outside this participant; `used` is when it was last used. A
 * Change sends a request to a path below the participant's colleagues, and redraws the list.
 * @typedef {"publisher" | "reader" | "admin"} Role
 * @typedef {Record<Role, boolean> & {user: string, name: string, shared: boolean, used: string | null}} Colleague
 * @typedef {(method: string, path: string, json?: unknown) => Promise<void>} Change
 */

/** @type {Role[]} */
const roles = ["publisher", "reader", "admin"];

const NAME_LENGTH = 85; /* UTF-16 units that always fit into the 255 bytes of a name */

const failureText = (/** @type {any} */ problem) =>
  problem.code === "COLLEAGUES" ? t("colleagues.too_many") : problemText(problem);

/**
 * Runs `action` on submit, once at a time, and shows its failure.
 * @param {() => Promise<void>} action
 * @param {unknown[]} children
 * @param {unknown[]} buttons
 */
function form(action, children, buttons) {
  const failure = h("p", { class: "error", role: "alert" });
  let sending = false;

  /** @param {Event} event */
  async function submit(event) {
    event.preventDefault();
    if (sending) return;
    sending = true;
    replace(failure);
    await action().catch((problem) => replace(failure, failureText(problem)));
    sending = false;
  }

  return h("form", { class: "form", novalidate: true, on: { submit } },
    children,
    h("div", { class: "actions" }, buttons, failure),
  );
}

/**
 * @param {Colleague} colleague
 * @param {Record<Role, boolean>} grantable
 * @param {Change} change
 */
function colleagueItem(colleague, grantable, change) {
  const isMe = colleague.user === currentSession()?.user;
  const id = `colleague-${colleague.user}`;
  /* Replacing a token reveals the new one, so the user must be able to grant every role that the colleague has. */
  const mayManage = roles.every((role) => grantable[role] || !colleague[role]);

  /** @param {"replace" | "remove"} verb */
  function confirm(verb) {
    const action = async () => {
      if (verb === "replace") await change("POST", `/${colleague.user}/token`);
      else await change("DELETE", `/${colleague.user}`);
      dialog.close();
    };

    const dialog = h("dialog", { "aria-labelledby": "colleague-change", on: { close: () => dialog.remove() } },
      form(
        action,
        [
          h("h2", { id: "colleague-change" }, `${t(`colleagues.${verb}`)}: `, h("bdi", {}, colleague.name)),
          h("p", {}, t(`colleagues.${verb}_text`)),
          colleague.shared && notice("warn", h("p", {}, t("colleagues.shared"))),
        ],
        [
          h("button", { class: "button main" }, t(`colleagues.${verb}`)),
          h("button", { class: "button", type: "button", autofocus: true, on: { click: () => dialog.close() } },
            t("account.cancel"),
          ),
        ],
      ),
    );
    item.appendChild(dialog).showModal();
  }

  const button = (/** @type {"replace" | "remove"} */ verb) =>
    h("button",
      {
        class: "button",
        type: "button",
        "aria-describedby": id,
        "aria-haspopup": "dialog",
        on: { click: () => confirm(verb) },
      },
      t(`colleagues.${verb}`),
    );

  const item = h("li", { class: "colleague" },
    h("div", {},
      h("strong", { id }, h("bdi", {}, colleague.name)),
      isMe && [" ", h("span", { class: "badge kind" }, t("colleagues.you"))],
      h("div", { class: "hint" },
        list(roles.filter((role) => colleague[role]).map((role) => t(`colleagues.${role}`))),
        " · ",
        t("colleagues.used", { date: colleague.used ? date(colleague.used) : t("never") }),
      ),
      !mayManage && h("div", { class: "hint" }, t("colleagues.beyond")),
    ),
    h("div", { class: "actions" },
      mayManage && button("replace"),
      /* Users cannot remove themselves, or an administrator who has a role that they cannot grant. */
      !isMe && (mayManage || !colleague.admin) && button("remove"),
    ),
  );
  return item;
}

/**
 * @param {Record<Role, boolean>} grantable
 * @param {Change} change
 */
function addForm(grantable, change) {
  const name = h("input", { name: "name", required: true, maxlength: NAME_LENGTH, autocomplete: "off" });
  const nameField = field({ label: t("colleagues.name"), control: name });
  const boxes = roles
    .filter((role) => grantable[role])
    .map((role) => h("input", { type: "checkbox", name: role, checked: role === "publisher" }));
  const roleFields = boxes.map((control) =>
    field({ label: t(`colleagues.${control.name}`), hint: t(`colleagues.${control.name}_hint`), control }),
  );

  async function action() {
    const text = name.value.replace(/\s+/g, " ").trim();
    const hasRole = boxes.some((it) => it.checked);
    nameField.setError(text ? "" : t("account.required"));
    roleFields[0].setError(hasRole ? "" : t("colleagues.no_role"));
    if (!text) return name.focus();
    if (!hasRole) return boxes[0].focus();
    await change("POST", "", { name: text, ...Object.fromEntries(boxes.map((it) => [it.name, it.checked])) });
  }

  return form(
    action,
    [h("h3", {}, t("colleagues.add")), nameField, roleFields],
    [h("button", { class: "button main" }, t("colleagues.add"))],
  );
}

/**
 * @param {{participant: string, name: string | null}} participant
 * @param {AbortSignal} signal
 */
async function section({ participant, name }, signal) {
  const path = `/v1/account/participants/${participant}/colleagues`;
  const outcome = h("div", { class: "colleagues-outcome", tabindex: "-1" });
  const content = h("div", { class: "stack" });

  async function load() {
    /** @type {{colleagues: Colleague[], may_grant: Record<Role, boolean>}} */
    const { colleagues, may_grant: grantable } = await send("GET", path, { signal });
    /* A deputy is another user with all the roles that this one may grant. */
    const hasDeputy = colleagues.some(
      (it) => it.user !== currentSession()?.user && roles.every((role) => it[role] || !grantable[role]),
    );
    replace(content,
      h("ul", { class: "lines" },
        colleagues.sort((a, b) => a.name.localeCompare(b.name)).map((it) => colleagueItem(it, grantable, change)),
      ),
      !hasDeputy && notice("info", h("p", {}, t("colleagues.only_admin"))),
      addForm(grantable, change),
    );
  }

  /** @type {Change} */
  async function change(method, subpath, json) {
    /* A user who replaces her own token must sign in again with the new one. */
    const isOwn = subpath.startsWith(`/${currentSession()?.user}/`);
    const response = await send(method, path + subpath, { json });
    const text = response ? t("colleagues.token", { name: response.colleague.name }) : t("colleagues.removed");
    /* Adding and replacing return a token; removing returns nothing. Show the token first, so that it is not lost
     * if the steps below fail. */
    replace(outcome,
      response ? tokenNotice(text, response.token) : notice("good", h("p", {}, text)),
    );
    say(text);
    try {
      if (isOwn) await signInWithToken(response.token);
      await load();
    } catch (/** @type {any} */ problem) {
      replace(content, notice("bad", h("p", {}, failureText(problem))));
    }
    outcome.focus();
  }

  await load();

  return h("section", { class: "card stack" },
    h("h2", {}, h("bdi", {}, name ?? participant.slice(0, 12))),
    outcome,
    content,
  );
}

/**
 * @param {{place: HTMLElement, signal: AbortSignal, session: import("../request.js").Session}} context
 * @returns {Promise<{title: string}>}
 */
export async function open({ place, signal, session }) {
  const title = t("account.colleagues");
  const unavailableKey = session.oidc
    ? "colleagues.provider"
    : session.administers.length === 0 && "colleagues.not_admin";
  const content = unavailableKey
    ? notice("info", h("p", {}, t(unavailableKey)))
    : await Promise.all(session.administers.map((it) => section(it, signal)));
  replace(place,
    h("div", { class: "stack colleagues" },
      h("h1", {}, title),
      h("p", { class: "lead" }, t("colleagues.lead")),
      content,
    ),
  );
  return { title };
}
