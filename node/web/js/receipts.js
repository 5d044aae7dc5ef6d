/* Saves an entry's proof with receipts, which the node collects from other members' nodes. */
import { getBytes } from "./api.js";
import { h, icon, replace } from "./dom.js";
import { rich, t } from "./i18n.js";
import { fault, notice } from "./states.js";

/**
 * Splits the typed text into URLs. People type a bare host name, or paste several addresses with commas between
 * them.
 * @param {string} text
 */
const addressesIn = (text) =>
  text
    .split(/[\s,;]+/)
    .filter(Boolean)
    .map((it) => (it.includes("://") ? it : `https://${it}`));

/** @param {any} problem */
function failureNotice(problem) {
  if (problem.code === "NO_WITNESSES") return notice("warn", h("p", {}, t("receipts.no_witnesses")));
  if (!["NO_RECEIPTS", "QUERY"].includes(problem.code)) return fault(problem);
  return notice("bad",
    h("strong", {}, t("receipts.none")),
    h("p", {}, rich("fault.said", { said: h("span", { lang: "en" }, problem.detail) })),
  );
}

/**
 * A warning if some of the nodes gave no receipt.
 * @param {Headers} headers
 */
function missingReceiptsNotice(headers) {
  const [, received, asked] = /received=(\d+), asked=(\d+)/.exec(headers.get("Fedcat-Receipts") ?? "") ?? [];
  return received !== asked && notice("warn", h("p", {}, t("receipts.partly", { received, asked })));
}

/**
 * Returns a form that fetches the proof at `proofPath` with receipts. The user may name the nodes to ask.
 * @param {string} proofPath
 * @param {(proof: Uint8Array) => Promise<void>} onProof saves and checks the proof
 */
export function receiptsForm(proofPath, onProof) {
  const outcome = h("div", { role: "status" });
  const input = /** @type {HTMLInputElement} */ (
    h("input", {
      class: "field",
      id: "witnesses",
      spellcheck: "false",
      autocomplete: "off",
      placeholder: "https://node.example",
    })
  );
  const button = /** @type {HTMLButtonElement} */ (
    h("button", { class: "button", type: "submit" }, icon("down"), t("receipts.download"))
  );

  /** @param {Event} event */
  const submit = async (event) => {
    event.preventDefault();
    button.disabled = true;
    replace(outcome);
    try {
      const query = [["receipts", "true"], ...addressesIn(input.value).map((it) => ["ask", it])];
      const { bytes, headers } = await getBytes(proofPath, { query });
      replace(outcome, missingReceiptsNotice(headers));
      await onProof(bytes);
    } catch (problem) {
      replace(outcome, failureNotice(problem));
    }
    button.disabled = false;
  };

  return h("form", { class: "stack", on: { submit } },
    h("p", { class: "muted" }, t("receipts.lead")),
    h("label", { for: "witnesses", class: "small" }, t("receipts.addresses")),
    h("div", { class: "command" }, input, button),
    outcome,
  );
}
