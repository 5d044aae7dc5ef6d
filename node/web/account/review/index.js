/* "Review": the decisions that wait for governors, and signing or declining one with a passphrase. */
import { h, replace } from "../../js/dom.js";
import { known, rich, t } from "../../js/i18n.js";
import { empty, notice } from "../../js/states.js";
import { field, problemText } from "../form.js";
import { send } from "../session.js";
import { describe, isReadable, progress, titleOf } from "./item.js";

/**
 * @typedef {import("./item.js").Item} Item
 * @typedef {{name: string, governor: string, key: string, sealed: boolean}} Key
 * @typedef {{confidential: boolean, keys: Key[], charter: Item, review: {items: Item[]}, notes: string[]}} Pending
 * @typedef {(tone: string, message: string) => Promise<void>} Done
 */

const PATH = "/v1/account/review";
const REASON_LENGTH = 170; /* UTF-16 units that always fit into the 512 bytes of a reason */

const said = (/** @type {string} */ text) => rich("fault.said", { said: h("span", { lang: "en" }, text) });

/** @param {any} problem */
function failureText(problem) {
  if (["REFUSED", "REVIEW"].includes(problem.code)) return said(problem.detail);
  return known(`review.${problem.code}`) && problem.code !== "UNSEALED" ? t(`review.${problem.code}`) : problemText(problem);
}

/**
 * The dialog that repeats the decision and asks for the passphrase.
 * @param {"sign" | "decline"} verb @param {Item} item @param {Item} charter @param {Key[]} keys @param {Done} done
 */
function decisionDialog(verb, item, charter, keys, done) {
  const key = h("select", { name: "key" }, keys.map((it) => h("option", { value: it.name }, it.governor)));
  const reason = h("input", { name: "reason", required: true, maxlength: REASON_LENGTH, autocomplete: "off" });
  const passphrase = h("input", { name: "passphrase", type: "password", required: true, autocomplete: "off" });
  const reasonField = field({ label: t("review.reason"), hint: t("review.reason_hint"), control: reason });
  const passphraseField = field({ label: t("review.passphrase"), hint: keys.length === 1 ? keys[0].governor : undefined, control: passphrase });
  const failure = h("p", { class: "error", role: "alert" }), button = h("button", { class: "button main" }, t(`review.${verb}`));
  /** @param {Event} event */
  async function submit(event) {
    event.preventDefault();
    const why = reason.value.replace(/\s+/g, " ").trim(), lacksReason = verb === "decline" && !why;
    if (button.getAttribute("aria-disabled")) return;
    reasonField.setError(lacksReason ? t("review.required") : "");
    passphraseField.setError(passphrase.value ? "" : t("review.required"));
    if (lacksReason || !passphrase.value) return (lacksReason ? reason : passphrase).focus();
    const body = verb === "sign" ? passphrase.value : `${passphrase.value}\n${why}`;
    passphrase.value = "";
    button.setAttribute("aria-disabled", "true");
    replace(failure, h("span", { class: "hint" }, t("busy")));
    try {
      /** @type {Pending} */
      const after = await send("POST", `${PATH}/${item.record.hash}/${verb}`, { query: { key: key.value }, body, type: "text/plain; charset=utf-8" });
      const complete = after.review.items.some((it) => it.record.hash === item.record.hash && it.complete);
      dialog.close();
      await done("good", `${titleOf(item)}: ${t(verb === "decline" ? "review.declined" : complete ? "review.complete" : "review.signed")}`);
    } catch (/** @type {any} */ problem) {
      button.removeAttribute("aria-disabled");
      replace(failure, failureText(problem));
      passphrase.focus();
      if (problem.code !== "CHANGED") return;
      dialog.close();
      await done("warn", t("review.CHANGED"));
    }
  }
  const dialog = h("dialog", { class: "review-dialog", "aria-labelledby": "review-decision", on: { close: () => dialog.remove() } },
    h("form", { class: "form", method: "post", novalidate: true, on: { submit } }, h("h2", { id: "review-decision" }, titleOf(item)), verb === "sign" && describe(item, charter),
      keys.length > 1 && field({ label: t("charter.governors"), control: key }), verb === "decline" && reasonField, passphraseField, failure,
      h("div", { class: "actions" }, button, h("button", { class: "button", type: "button", on: { click: () => dialog.close() } }, t("account.cancel")))));
  (verb === "decline" ? reason : passphrase).autofocus = true;
  return dialog;
}

/** The keys whose signature on the item would count and is still missing. @param {Pending} pending @param {Item} item */
function usableKeys({ keys, charter, confidential }, { record, missing }) {
  /* A readmission can have all its signatures and still wait for a governor to confirm it. */
  const governors = [...charter.governors, ...record.governors ?? []], has = (/** @type {Item[]} */ all, /** @type {Key} */ key) => all.some((it) => it.key === key.key);
  return confidential && isSecureContext ? keys.filter((it) => it.sealed && has(governors, it) && (missing === 0 || !has(record.signed_by, it))) : [];
}

/** @param {Pending} pending @param {Item} item @param {Done} done */
function itemCard(pending, item, done) {
  const keys = usableKeys(pending, item), id = `item-${item.record.hash}`;
  const undeclined = keys.filter((key) => !item.declines.some((/** @type {Item} */ it) => it.key === key.key));
  /** @param {"sign" | "decline"} verb @param {Key[]} choice @param {string} look */
  const button = (verb, choice, look) => choice.length > 0 && h("button", { class: look, type: "button", "aria-describedby": id, "aria-haspopup": "dialog", on: { click: () => {
    card.appendChild(decisionDialog(verb, item, pending.charter, choice, done)).showModal();
  } } }, t(`review.${verb}`));
  const card = h("article", { class: "card stack", "data-action": item.action }, h("h2", { id }, titleOf(item)), describe(item, pending.charter), progress(item),
    h("div", { class: "actions" }, isReadable(item) && button("sign", keys, undeclined.length ? "button main" : "button"), button("decline", undeclined, "button")));
  return { card, open: undeclined.length > 0 };
}

/** What keeps this reader from signing. @param {Pending} pending */
function obstacles({ confidential, keys }) {
  return [!(confidential && isSecureContext) && notice("bad", h("p", {}, t("review.INSECURE"))), keys.length === 0 && notice("warn", h("p", {}, t("review.KEY"))),
    keys.filter((it) => !it.sealed).map((it) => notice("warn", h("p", {}, t("review.UNSEALED", { name: it.governor })), h("code", {}, `fedcat key seal keys/governor-${it.name}.key`)))];
}

/**
 * @param {{place: HTMLElement, signal: AbortSignal}} context
 * @returns {Promise<{title: string}>}
 */
export async function open({ place, signal }) {
  const title = t("account.review"), outcome = h("div", { class: "review-outcome", tabindex: "-1", role: "status" }), content = h("div", { class: "stack" });
  let loading = 0;
  async function load() {
    loading++;
    content.setAttribute("aria-busy", "true");
    /** @type {Pending} */
    const pending = await send("GET", PATH, { signal }).finally(() => { if (--loading === 0) content.removeAttribute("aria-busy"); });
    const cards = pending.review.items.filter((it) => !it.complete).map((it) => itemCard(pending, it, done));
    replace(content, obstacles(pending), pending.notes.map((it) => notice("warn", h("p", {}, said(it)))),
      cards.sort((a, b) => Number(b.open) - Number(a.open)).map((it) => it.card), cards.length === 0 && empty("check", t("review.empty")));
  }
  const reload = () => load().catch((problem) => { if (!signal.aborted) outcome.append(notice("bad", h("p", {}, failureText(problem)))); });
  /** @type {Done} */
  async function done(tone, message) {
    replace(outcome, notice(tone, h("p", {}, message)));
    outcome.focus();
    await reload();
  }
  const refresh = () => {
    replace(outcome);
    reload();
  };
  await load();
  replace(place, h("div", { class: "stack review" }, h("div", { class: "row review-head" }, h("h1", {}, title), h("button", { class: "button", type: "button", on: { click: refresh } }, t("review.refresh"))),
    h("p", { class: "lead" }, t("review.lead")), outcome, content));
  return { title };
}
