/* Words a violation of a rule in the reader's language, from its code and parameters.
 * node/control/i18n/violation.c does the same for server-rendered pages. */
import { t } from "./i18n.js";
/** @import { Violation } from "../types.js" */

/** @typedef {{ problem?: string, fix: string, sign?: string }} Remedy */
/**
 * For each SHACL constraint: the suffixes of the messages "violation.*" and "remedy.*", and the sign shown before
 * its limit.
 * @type {Record<string, Remedy>}
 */
const REMEDIES = {
  min_count: { problem: "too_few", fix: "count", sign: "≥" },
  max_count: { problem: "too_many", fix: "count", sign: "≤" },
  class: { fix: "class" },
  datatype: { fix: "datatype" },
  min_exclusive: { fix: "range", sign: ">" },
  min_inclusive: { fix: "range", sign: "≥" },
  max_exclusive: { fix: "range", sign: "<" },
  max_inclusive: { fix: "range", sign: "≤" },
  min_length: { fix: "length", sign: "≥" },
  max_length: { fix: "length", sign: "≤" },
  pattern: { fix: "pattern" },
  language_in: { fix: "language" },
  unique_lang: { problem: "too_many", fix: "unique_lang" },
  equals: { fix: "range", sign: "=" },
  disjoint: { fix: "range", sign: "≠" },
  less_than: { fix: "range", sign: "<" },
  less_than_or_equals: { fix: "range", sign: "≤" },
  closed: { fix: "closed" },
  has_value: { problem: "missing", fix: "in" },
  in: { fix: "in" },
};

/**
 * Chooses the messages for a constraint. For "node_kind", `parameter` names the allowed kinds, such as
 * "BlankNodeOrIRI": the advice is a link if IRIs but no literals are allowed, and text in the opposite case. The
 * remedy "see" is the fallback, and refers the reader to the requirement in English.
 * @type {(code: string, parameter: string) => Remedy}
 */
function remedyOf(code, parameter) {
  if (code === "min_count" && parameter === "1") return { problem: "missing", fix: "add" };
  if (code === "node_kind" && !/literal/i.test(parameter)) return { fix: parameter.includes("IRI") ? "link" : "see" };
  if (code === "node_kind" && !parameter.includes("IRI")) return { fix: "text" };
  return REMEDIES[code] ?? { fix: "see" };
}

/**
 * `subject` names the class and the property. `detail` is the requirement in English, for constraints
 * that combine other shapes; show it after `fix`.
 * @param {Violation} violation
 * @returns {{ subject: string, problem: string, fix: string, detail?: string }}
 */
export function violationText(violation) {
  const parameter =
    violation.limit || [...(violation.allowed ?? []), ...(violation.allowed_more ? ["…"] : [])].join(", ");
  const { problem, fix, sign } = remedyOf(violation.code, parameter);
  return {
    subject: [violation.focus_class, violation.label || violation.property].filter(Boolean).join(" › "),
    problem: t(`violation.${problem ?? (violation.value ? "value" : "unmet")}`, { value: violation.value }),
    fix: t(`remedy.${fix}`, { rule: sign ? `${sign} ${parameter}` : parameter }),
    detail: fix === "see" ? (violation.expected ?? undefined) : undefined,
  };
}
