/* Parts of the forms on the signed-in pages. */
import { h, icon, replace, say } from "../js/dom.js";
import { t } from "../js/i18n.js";
import { notice, told } from "../js/states.js";

let fieldCount = 0;

/**
 * A control with its label, its hint and a place for an error. `setError("")` clears the error.
 * @param {{label: string | Node, hint?: string | Node, control: HTMLElement}} parts
 * @returns {HTMLElement & {setError: (text?: string) => void}}
 */
export function field({ label, hint, control }) {
  control.id ||= `field-${++fieldCount}`;
  const hintId = `${control.id}-hint`;
  const errorId = `${control.id}-error`;
  const error = h("p", { class: "error", id: errorId, hidden: true });

  /** @param {string} [text] */
  const setError = (text) => {
    error.textContent = text ?? "";
    error.hidden = !text;
    control.setAttribute("aria-invalid", String(Boolean(text)));
    const described = [hint && hintId, text && errorId].filter(Boolean).join(" ");
    if (described) control.setAttribute("aria-describedby", described);
    else control.removeAttribute("aria-describedby");
  };

  setError();

  const element = h("div", { class: control.getAttribute("type") === "checkbox" ? "field ticked" : "field" },
    h("label", { for: control.id }, label),
    hint && h("p", { class: "hint", id: hintId }, hint),
    control,
    error,
  );
  return Object.assign(element, { setError });
}

/**
 * Shows a new access token below `text`, with a copy button. The user gets to see the token only this once.
 * @param {string} text
 * @param {string} token
 */
export function tokenNotice(text, token) {
  const label = h("span", {}, t("copy"));

  const copy = () =>
    navigator.clipboard.writeText(token).then(() => {
      replace(label, t("copied"));
      say(t("copied"));
    });

  return notice("warn",
    h("p", {}, h("strong", {}, text)),
    h("div", { class: "command" },
      h("pre", { class: "code new-token" }, token),
      navigator.clipboard && h("button", { class: "button", type: "button", on: { click: copy } }, icon("copy"), label),
    ),
  );
}

/**
 * A key in groups of four digits, which two people can compare on the phone.
 * @param {string} key
 */
export const spokenKey = (key) => h("span", { class: "spoken-key" }, key.replace(/.{4}(?=.)/g, "$& "));

/** @type {Record<string, string>} */
const messageOfCode = {
  CSRF: "account.error.retry",
  DENIED: "account.error.role",
  INSECURE: "account.error.insecure",
  PROVIDER: "account.error.provider",
  REFUSED: "account.error.retry",
  ROLE: "account.error.role",
  STATE: "account.error.retry",
  TOKEN: "account.expired.text",
};

/**
 * Words an error that any request can meet, in the reader's language.
 * @param {{status?: number, code?: string}} problem
 * @returns {string}
 */
export function problemText({ status, code = "" }) {
  if (Object.hasOwn(messageOfCode, code)) return t(messageOfCode[code]);
  /* told() has the general wording of errors, which the public pages use too. */
  const { title, text } = told({ status, code });
  return `${title}. ${text}`;
}
