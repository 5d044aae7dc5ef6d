/* A problem in a spreadsheet, or a finding of the node's review, in the reader's language. */
import { h } from "../../js/dom.js";
import { current, known, list, t } from "../../js/i18n.js";
import { SHEET_PROBLEMS } from "./sheet_problems.js";
import { localName } from "./values.js";
/** @import { CellProblem } from "./types.js" */

/**
 * The form's name for the fact that a filter such as "hosting-only" or "vcpu" asks for.
 * @type {(filter: string) => string}
 */
function factName(filter) {
  if (filter.startsWith("hosting")) return t("offers.section.location");
  if (filter.startsWith("jurisdiction")) return t("offers.section.law");
  return known(`field.${filter}`) ? t(`field.${filter}`) : filter;
}

/**
 * Words the problems whose `value` is not the text of a cell. Returns undefined for any other.
 * @type {(key: string, problem: CellProblem) => unknown}
 */
function specialText(key, { code, value, published, hazard }) {
  if (code === "from_source") return t(key, { name: value });
  if (code === "orphans") return t(key, { count: Number(value) });
  if (code === "label_lost") return [t(key), value && [" ", h("q", {}, value)]];
  if (code === "fact_lost") return t(key, { names: list(value.split(", ").map(factName)) });
  if (code === "suspicious_price" && hazard === "loses")
    return t("offers.cell.fact_lost", { names: `${t("offers.monthly_cost")} (${published})` });
  return undefined;
}

/**
 * Returns the page's own words, or the node's English message if that serves better.
 * @type {(problem: CellProblem) => unknown}
 */
export function cellProblemText(problem) {
  const { code, warning, value, published, message, property = "" } = problem;
  const keys = SHEET_PROBLEMS[code];
  const english = h("span", { lang: "en" }, message);
  /* A message that names a command-line option is of no use in the browser. */
  const suitsPage = !/ --[a-z]/.test(message);
  if (!keys || (current() === "en" && suitsPage && !keys.advises)) return english;
  const key = `offers.${(warning && keys.warning) || keys.error}`;
  const special = specialText(key, problem);
  if (special) return special;
  const examples =
    code === "unknown_value" &&
    { type: `${t("kind.dataset")}, API, ${t("kind.service")}`, priceCurrency: "EUR, CHF, PLN, …" }[localName(property)];
  const publishedKey = code === "reformatted" ? "offers.cell.kept" : "offers.now";
  return [
    value && [h("q", {}, value), ": "],
    examples ? t("remedy.in", { rule: examples }) : t(key),
    published && [` ${t(publishedKey)}: `, h("q", {}, published)],
    /* If the code has several causes, only the node's message says which one applies. */
    keys.several && suitsPage && h("span", { class: "small muted detail" }, english),
  ];
}
