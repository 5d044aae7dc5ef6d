/* The form that asks a governor for her passphrase, and for a reason if the request needs one. */
import { h, replace } from "../../js/dom.js";
import { known, rich, t } from "../../js/i18n.js";
import { notice } from "../../js/states.js";
import { field, problemText } from "../form.js";
import { send } from "../session.js";

/**
 * A Key is a governor's key that is stored on the node; it is `sealed` if a passphrase protects it. Pending is the
 * response to GET PATH. `confidential` says that the node considers the connection safe for a passphrase.
 * @typedef {import("./item.js").Item} Item
 * @typedef {{name: string, governor: string, key: string, sealed: boolean}} Key
 * @typedef {{confidential: boolean, keys: Key[], charter: Item, review: {items: Item[]}, notes: string[]}} Pending
 */

export const PATH = "/v1/account/review";

/** In UTF-16 units of at most 3 bytes each. This leaves space in a record's 512 bytes for the tag that marks a rule. */
const REASON_LENGTH = 150;

/**
 * A message of the node's own, which is in English.
 * @param {string} text
 */
export const nodeMessage = (text) => rich("fault.said", { said: h("span", { lang: "en" }, text) });

/** @param {any} problem */
export function failureText(problem) {
  if (["REFUSED", "REVIEW"].includes(problem.code)) return nodeMessage(problem.detail);
  /* The message for UNSEALED needs a governor's name, which only obstacleNotices() has. */
  return known(`review.${problem.code}`) && problem.code !== "UNSEALED"
    ? t(`review.${problem.code}`)
    : problemText(problem);
}

/**
 * The keys of these governors that can be used in this browser.
 * @param {Pending} pending
 * @param {Item[]} governors
 */
export const usableKeysOf = ({ keys, confidential }, governors) =>
  confidential && isSecureContext ? keys.filter((key) => key.sealed && governors.some((it) => it.key === key.key)) : [];

/**
 * What keeps this reader from signing, and the node's warnings.
 * @param {Pending} pending
 */
export function obstacleNotices({ confidential, keys, notes }) {
  return [
    !(confidential && isSecureContext) && notice("bad", h("p", {}, t("review.INSECURE"))),
    keys.length === 0 && notice("warn", h("p", {}, t("review.KEY"))),
    keys
      .filter((it) => !it.sealed)
      .map((it) =>
        notice("warn",
          h("p", {}, t("review.UNSEALED", { name: it.governor })),
          h("code", {}, `fedcat key seal keys/governor-${it.name}.key`),
        ),
      ),
    notes.map((it) => notice("warn", h("p", {}, nodeMessage(it)))),
  ];
}

/**
 * @param {object} parts
 * @param {string} parts.path of the request, below PATH
 * @param {Key[]} parts.keys
 * @param {string} parts.verb the button's label
 * @param {unknown[]} parts.above what is being decided
 * @param {HTMLElement} parts.cancel
 * @param {string} [parts.reasonHint] without one, no reason is asked for
 * @param {() => Record<string, string>} [parts.query]
 * @param {(after: Pending | undefined) => Promise<void>} parts.done gets nothing if the decision has changed or is settled
 * @returns {HTMLElement}
 */
export function signingForm({ path, keys, verb, above, cancel, reasonHint, query, done }) {
  const key = h("select", { name: "key" }, keys.map((it) => h("option", { value: it.name }, it.governor)));
  const reason = h("input", { name: "reason", required: true, maxlength: REASON_LENGTH, autocomplete: "off" });
  const passphrase = h("input", { name: "passphrase", type: "password", required: true, autocomplete: "off" });
  const reasonField = field({ label: t("review.reason"), hint: reasonHint, control: reason });
  const passphraseField = field({
    label: t("review.passphrase"),
    hint: keys.length === 1 ? keys[0].governor : undefined,
    control: passphrase,
  });
  const failure = h("p", { class: "error", role: "alert" });
  const button = h("button", { class: "button main" }, verb);

  /** @param {Event} event */
  async function submit(event) {
    event.preventDefault();
    const reasonText = reason.value.replace(/\s+/g, " ").trim();
    const lacksReason = reasonHint && !reasonText;
    if (button.getAttribute("aria-disabled")) return;
    reasonField.setError(lacksReason ? t("account.required") : "");
    passphraseField.setError(passphrase.value ? "" : t("account.required"));
    if (lacksReason) return reason.focus();
    if (!passphrase.value) return passphrase.focus();
    /* The body has the passphrase on its first line, and the reason, if any, on the second. */
    const body = reasonHint ? `${passphrase.value}\n${reasonText}` : passphrase.value;
    passphrase.value = "";
    button.setAttribute("aria-disabled", "true");
    replace(failure, h("span", { class: "hint" }, t("busy")));

    try {
      await done(
        await send("POST", `${PATH}/${path}`, {
          query: { key: key.value, ...query?.() },
          body,
          type: "text/plain; charset=utf-8",
        }),
      );
    } catch (/** @type {any} */ problem) {
      button.removeAttribute("aria-disabled");
      replace(failure, failureText(problem));
      passphrase.focus();
      if (problem.code === "CHANGED") await done(undefined);
    }
  }

  return h("form", { class: "form", method: "post", novalidate: true, on: { submit } },
    above,
    keys.length > 1 && field({ label: t("charter.governors"), control: key }),
    reasonHint && reasonField,
    passphraseField,
    failure,
    h("div", { class: "actions" }, button, cancel),
  );
}
