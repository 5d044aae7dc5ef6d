/* The rows of an upload that the review holds, by hazard, each with the box that accepts it. */
import { h } from "../../js/dom.js";
import { number, t } from "../../js/i18n.js";
import { table } from "../../js/table.js";
import { groupByHazard, hazardTitle, sizesOf, WITH_SIZES } from "./holds.js";
import { cellProblemText } from "./problem_text.js";
import { cardTitle, cellOf, omittedNote, placeOf, rowOf, ROWS_SHOWN, valueOf } from "./sheet_preview.js";
/** @import { CellProblem, Hazard } from "./types.js" */
/**
 * What the user has ticked (see holds.js), each with the findings that were shown then. The node no longer reports
 * some findings once they are accepted, and their box must not disappear.
 * @typedef {Map<string, Hazard[]>} Choices
 */

/** @type {(finding: Hazard) => boolean} */
const comparesValues = ({ hazard, code, column, published }) =>
  (hazard === "price" && code === "suspicious_price") || (code === "edit_conflict" && Boolean(column || published));

/** @type {(finding: Hazard) => string} */
function columnOf(finding) {
  if (finding.code === "suspicious_price") return t("offers.monthly_cost");
  return cellOf(finding) || (comparesValues(finding) ? t("files.title") : "");
}

/** @type {(title: string, findings: Hazard[]) => HTMLElement} */
function tableOf(title, findings) {
  /** @type {({ title: string, show: (finding: Hazard) => unknown } | false)[]} */
  const columns = [
    { title: t("offers.row"), show: (it) => cardTitle(rowOf(it)) },
    findings.some(columnOf) && { title: t("offers.column"), show: columnOf },
    findings.some(comparesValues) && {
      title: t("offers.now"),
      show: (it) => comparesValues(it) && valueOf(it.published),
    },
    findings.some(comparesValues) && {
      title: t("offers.yours"),
      show: (it) => comparesValues(it) && valueOf(it.value),
    },
    !findings.every(comparesValues) && {
      title: t("field.description"),
      show: (it) => !comparesValues(it) && h("span", { class: "reason" }, cellProblemText(it)),
    },
  ];
  return table(title, columns.filter(Boolean), findings);
}

/** @type {(findings: Hazard[]) => string} */
function withSizesLabel(findings) {
  const n = sizesOf(findings);
  const services = findings.filter((it) => it.sizes).length;
  return services > 1 ? t("offers.restrict_all_sizes", { count: n }) : t("offers.restrict_with_sizes", { n });
}

/** @type {(findings: Hazard[], choices: Choices, changed: (choice: string) => void) => HTMLElement} */
function sectionOf(findings, choices, changed) {
  const [{ hazard }] = findings;
  const hasSizes = sizesOf(findings) > 0;
  /* Beside this title, the number of rows would be taken for the number of sizes. */
  const title = hazardTitle(hazard) + (hasSizes ? "" : `: ${number(findings.length)}`);
  /* Then the two boxes are alternatives. */
  const onlyServices = findings.every((it) => it.sizes);

  /** @type {(name: string, label: string) => HTMLElement} */
  const box = (name, label) => {
    const change = () => {
      if (!choices.delete(name)) choices.set(name, findings);
      if (onlyServices) choices.delete(name === hazard ? WITH_SIZES : hazard);
      changed(name);
    };
    const input = h("input", { type: "checkbox", name, checked: choices.has(name), on: { change } });
    return h("label", { class: "tick" }, input, label);
  };

  return h("div", { class: "stack held", role: "group", "aria-label": title, "data-hazard": hazard },
    h("h3", {}, title),
    hasSizes && box(WITH_SIZES, withSizesLabel(findings)),
    box(hazard, t(onlyServices ? "offers.without_sizes" : "offers.accept")),
    tableOf(title, findings.slice(0, ROWS_SHOWN)),
    omittedNote(findings.length - ROWS_SHOWN),
  );
}

/**
 * Shows the findings of a plan's review. A box updates `choices`, and then calls `changed` with its name.
 * @type {(plan: any, choices: Choices, changed: (choice: string) => void) => unknown}
 */
export function holdsOf(plan, choices, changed) {
  /* The unedited rows of an old download are skipped, not held, but accepting `conflict` imports them too. */
  const outdated = plan.problems
    .filter((/** @type {CellProblem} */ it) => it.code === "outdated")
    .map((/** @type {CellProblem} */ it) => ({ ...it, hazard: "conflict" }));
  /** @type {Hazard[]} */
  const all = [...(plan.hazards ?? []), ...outdated, ...[...choices.values()].flat()];
  const findings = [...new Map(all.map((it) => [`${it.hazard} ${placeOf(it)}`, it])).values()];
  const groups = groupByHazard(findings);
  return (
    groups.length > 0 &&
    h("section", { class: "stack holds" },
      h("h2", {}, t("offers.held")),
      h("p", {}, t("offers.held_lead")),
      groups.map((ofHazard) => sectionOf(ofHazard, choices, changed)),
    )
  );
}
