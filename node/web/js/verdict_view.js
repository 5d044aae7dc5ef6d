/* Verdicts under the federation's rules: badges and reports, for the signed-in pages. A Violation is any SHACL
 * result. One with the severity "violation" is an error; all others are shown as recommendations. */
import { entryLink } from "./api.js";
import { h } from "./dom.js";
import { number, t } from "./i18n.js";
import { labelled } from "./labels.js";
import { violationText } from "./violation_text.js";
/** @import { Content, Violation, ViolationReport } from "../types.js" */

/** @type {Record<string, string>} */
const TONES = { yes: "good", no: "bad", unchecked: "warn" };

/** @type {(state: string, ...more: string[]) => HTMLElement} */
const badge = (state, ...more) =>
  h("span", { class: `badge verdict ${TONES[state] ?? ""}` }, t(`verdict.${state}`), more);

/** @type {(key: string, count: number) => Content} */
const countNote = (key, count) => count > 0 && h("p", { class: "small" }, t(key, { count }));

/** @type {(...body: Content[]) => HTMLElement} */
const section = (...body) =>
  h("section", { class: "card stack", "aria-labelledby": "verdict" },
    h("h2", { id: "verdict" }, t("facet.name.conforms")),
    body,
  );

/**
 * Returns the badge for a verdict, or undefined if there are no rules or none applies to the entry.
 * @type {(state?: string | null) => HTMLElement | undefined}
 */
export const verdictBadge = (state) => (state && state !== "no_rule" ? badge(state) : undefined);

/** @type {(violation: Violation) => boolean} */
export const isError = ({ severity }) => severity === "violation";

/**
 * Names the class and the property that a violation is about.
 * @type {(violation: Violation) => string}
 */
export const subjectOf = (violation) => violationText(labelled(violation)).subject;

/**
 * What is wrong and how to correct it, or what is recommended.
 * @type {(violation: Violation) => string}
 */
export function adviceOf(violation) {
  const { problem, fix, detail } = violationText(violation);
  const { code, limit, value } = violation;
  if (!isError(violation) && code === "min_count" && limit === "1") return t("verdict.recommended");
  const valueNote = value ? ` (${value})` : "";
  const opening = isError(violation) ? problem : `${t("verdict.warning")}${valueNote}:`;
  return [opening, fix, detail].filter(Boolean).join(" ");
}

/**
 * Recommendations, folded away; nothing if there are none.
 * @type {(items: HTMLElement[], open?: boolean) => HTMLElement | undefined}
 */
export const recommendations = (items, open = false) =>
  items.length === 0
    ? undefined
    : h("details", { class: "recommendations", open },
        h("summary", {}, t("verdict.recommendations", { count: items.length })),
        h("ul", {}, items),
      );

/** @type {(violation: Violation, count?: number) => HTMLElement} */
const recommendationItem = (violation, count) =>
  h("li", {},
    h("strong", {}, h("bdi", {}, subjectOf(violation))),
    `: ${adviceOf(violation)}`,
    count !== undefined && [" ", h("span", { class: "muted" }, t("verdict.affected", { count }))],
  );

/** @type {(violation: Violation) => Content} */
function describeViolation(violation) {
  const { subject, problem, fix, detail } = violationText(labelled(violation));
  return [
    h("p", {}, h("strong", {}, h("bdi", {}, subject))),
    h("p", {}, problem, " ", fix, detail && [" ", h("span", { lang: "en" }, detail)]),
    violation.message && h("p", { class: "small muted" }, h("q", {}, violation.message)),
  ];
}

/**
 * The report on a participant or a source; nothing if there are no rules.
 * @param {ViolationReport | undefined} report
 * @param {(keyHash: string) => string | undefined} [nameOf] an example's name, if it is known
 * @returns {Content}
 */
export function reportView(report, nameOf) {
  if (!report?.rules) return undefined;
  /* `entries` counts the entries by verdict. `others` is the number of kinds of violation that the report omits. */
  const { participant, entries, others } = report;
  const violations = report.violations.filter((it) => isError(it.violation));
  const fold = recommendations(
    report.violations.filter((it) => !isError(it.violation)).map((it) => recommendationItem(it.violation, it.count)),
  );
  const counts = Object.entries(entries).filter(
    ([state, count]) => state === "yes" || (count > 0 && state !== "pending"),
  );

  /* The report lists errors first. If it includes a recommendation, all that it omits are recommendations too, so
   * the note about further violations is not shown. */
  return section(
    h("p", { class: "row" }, counts.map(([state, count]) => badge(state, `: ${number(count)}`))),
    countNote("verdict.incomplete", entries.pending),
    violations.length > 0 &&
      h("ol", { class: "lines violations" },
        violations.map(({ count, violation, examples }) =>
          h("li", {},
            describeViolation(violation),
            countNote("verdict.affected", count),
            h("p", { class: "small muted" },
              t("verdict.examples"),
              ": ",
              examples.map((it, i) => [
                i > 0 && ", ",
                h("a", { href: entryLink(participant, it.key_hash) }, h("bdi", {}, nameOf?.(it.key_hash) ?? it.key)),
              ]),
            ),
          ),
        ),
      ),
    fold ?? countNote("verdict.more", others),
  );
}
