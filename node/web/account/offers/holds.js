/* Changes that the node's review holds (docs/publish/review.md): the user's choices, and asking for them. */
import { h } from "../../js/dom.js";
import { known, t } from "../../js/i18n.js";
import { notice } from "../../js/states.js";
import { send } from "../session.js";
import { askToChoose } from "./parts.js";
import { cellProblemText } from "./problem_text.js";
/** @import { RequestOptions } from "../request.js" */
/** @import { Hazard } from "./types.js" */

/** The choice that takes a service's sizes along. Every other choice is the name of a hazard to accept. */
export const WITH_SIZES = "with_sizes";

/** @type {(choices: Iterable<string>) => string[][]} */
export const queryOfChoices = (choices) =>
  [...choices].map((it) => (it === WITH_SIZES ? [WITH_SIZES, "true"] : ["force", it]));

/** @type {(hazard: string) => string} */
export const hazardTitle = (hazard) => (known(`offers.hazard.${hazard}`) ? t(`offers.hazard.${hazard}`) : hazard);

/** @type {(findings: Hazard[]) => number} */
export const sizesOf = (findings) => findings.reduce((sum, it) => sum + (it.sizes ?? 0), 0);

/**
 * The groups are sorted by name, so that each keeps its place when another is accepted.
 * @type {(findings: Hazard[]) => Hazard[][]}
 */
export const groupByHazard = (findings) =>
  [...new Set(findings.map((it) => it.hazard))].sort().map((hazard) => findings.filter((it) => it.hazard === hazard));

/**
 * Asks about the findings of one hazard. Resolves to the choice, or to "" if the user cancels.
 * @param {Hazard[]} findings
 * @param {boolean} deletes whether the held request is a deletion
 * @param {HTMLElement} [labelNotice] says more about lost labels than their findings do
 * @returns {Promise<string>}
 */
function askAbout(findings, deletes, labelNotice) {
  const [{ hazard }] = findings;
  const n = sizesOf(findings);
  const others = findings.filter((it) => !labelNotice || it.code !== "label_lost");
  const reasons = h("div", { class: "stack" },
    others.length < findings.length && labelNotice,
    others.length > 0 && notice("warn", others.map((it) => h("p", { class: "reason" }, cellProblemText(it)))),
  );
  const answers =
    n > 0
      ? [
          [WITH_SIZES, t(deletes ? "offers.delete_with_sizes" : "offers.restrict_with_sizes", { n })],
          [hazard, t("offers.without_sizes")],
        ]
      : [[hazard, t(deletes ? "offers.delete" : "offers.anyway")]];
  return askToChoose(h("strong", {}, hazardTitle(hazard)), answers, reasons);
}

/**
 * Sends a write for a full review. If it is held, asks once for each hazard, and sends it again with the choices.
 * @param {string} method
 * @param {string} path
 * @param {RequestOptions & { query?: string[][] }} options
 * @param {{ accepted?: string[], labelNotice?: HTMLElement }} [review] `accepted` names hazards not to ask about
 * @returns {Promise<any>} the response, or undefined if the user cancels
 */
export async function sendReviewed(method, path, options, { accepted = [], labelNotice } = {}) {
  const choices = new Set(accepted);
  /* A choice can reveal another hazard, so there may be several rounds. */
  for (;;) {
    const query = [...(options.query ?? []), ["review", "true"], ...queryOfChoices(choices)];
    try {
      return await send(method, path, { ...options, query });
    } catch (/** @type {any} */ problem) {
      /** @type {Hazard[]} */
      const findings = problem.body?.hazards ?? [];
      const holds = findings.filter((it) => !it.warning && !choices.has(it.hazard));
      if (holds.length === 0) throw problem;
      for (const ofHazard of groupByHazard(holds)) {
        const choice = await askAbout(ofHazard, method === "DELETE", labelNotice);
        if (!choice) return undefined;
        choices.add(choice);
      }
    }
  }
}
