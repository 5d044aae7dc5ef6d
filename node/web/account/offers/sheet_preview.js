/* The preview of a spreadsheet upload: problems, recommendations, and old and new values.
 *
 * It shows the plan that the node returns (node/http/offers/upload_plan.c). `plan.problems` are the problems found
 * while reading the cells. `plan.offers` are the offers to add or change, each with its violations of the
 * federation's rules in `results`. `plan.columns` says which RDF property each column fills. */
import { filterList, unreadList } from "../../js/buyer_filters.js";
import { h, icon } from "../../js/dom.js";
import { number, t } from "../../js/i18n.js";
import { labelOf } from "../../js/labels.js";
import { table } from "../../js/table.js";
import { adviceOf, isError, recommendations, subjectOf, verdictBadge } from "../../js/verdict_view.js";
import { groupName } from "./audience.js";
import { cellProblemText } from "./problem_text.js";
import { localName } from "./values.js";
/** @import { CellProblem, Violation } from "./types.js" */
/**
 * `via` is the property that leads from the offer to the nested node that a column describes, and `class` is that
 * node's class. `aliases` lists other local names of the property, each between spaces.
 * @typedef {{ heading: string, property: string, aliases: string | null, via: string | null,
 *   class: string | null }} Column
 */
/** @typedef {{ rows: string, column: string, text: unknown, warning: boolean }} Line */

export const ROWS_SHOWN = 200;

/** A recommendation names at most this many rows. */
const ROWS_NAMED = 10;
const SHORT_TEXT = 200;
const CONTEXT_LENGTH = 40;

/**
 * Names a row. A problem with neither a worksheet nor a row is about the whole file.
 * @type {(place: { worksheet: string, row: number }) => string}
 */
export const rowOf = ({ worksheet, row }) =>
  [worksheet, row || ""].filter(Boolean).join(", ") || t("files.file");

/**
 * On a narrow screen, table rows become cards without headings, so a row number carries its own label.
 * @type {(rows: string) => unknown}
 */
export const cardTitle = (rows) =>
  rows === t("files.file") ? rows : h("span", { class: "rows", "data-label": t("offers.row") }, rows);

/** @type {(count: number) => unknown} */
export const omittedNote = (count) => count > 0 && h("p", { class: "muted" }, t("change.rest", { n: count }));

/** @type {(problem: CellProblem) => string} */
export const cellOf = ({ column, heading }) => column && column + (heading && ` (${heading})`);

/**
 * Identifies a problem among those of one file.
 * @type {(problem: CellProblem) => string}
 */
export const placeOf = ({ code, worksheet, row, column }) => JSON.stringify([code, worksheet, row, column]);

/**
 * Returns the headings of up to two columns in which a violation can be corrected. `focus` is the node at fault,
 * which is the offer itself if it equals `key`. `path` is the property at fault.
 * @type {(columns: Column[], key: string, violation: Violation) => string}
 */
function headingsOf(columns, key, { focus, focus_class: type, path }) {
  const hasProperty = (/** @type {Column} */ it) =>
    it.property === path || Boolean(path && it.aliases?.includes(` ${localName(path)} `));
  const fitsNestedNode = (/** @type {Column} */ it) =>
    it.class && localName(it.class) === localName(type ?? "") && hasProperty(it);

  /* A column fits a violation on the offer in two cases. It describes the nested node that the property leads to,
   * and is not a licence column. Or it fills the property itself, on the offer; licence and format columns count
   * here even if they belong to a nested node. */
  const fitsOffer = (/** @type {Column} */ it) => {
    if (it.via === path && !/license$/.test(it.property)) return true;
    return hasProperty(it) && (!it.via || /(license|format)$/.test(it.property));
  };

  const found = columns.filter(focus === key ? fitsOffer : fitsNestedNode);
  return found
    .slice(0, 2)
    .map((it) => it.heading)
    .join(", ");
}

/**
 * Turns the offers' violations into lines, and merges those with the same column and text. A recommendation is left
 * out if the sheet has no column in which to act on it.
 * @type {(plan: any) => Line[]}
 */
function violationsOf({ offers, columns }) {
  /** @type {Map<string, Omit<Line, "rows"> & { places: Set<string> }>} */
  const lines = new Map();
  for (const offer of offers) {
    for (const violation of offer.results ?? []) {
      const headings = headingsOf(columns, offer.key, violation);
      const warning = !isError(violation);
      if (warning && !headings) continue;
      const column = headings || subjectOf(violation);
      const text = adviceOf(violation) + (headings ? "" : ` ${t("offers.cell.no_column")}`);
      const id = `${column} ${text}`;
      const line = lines.get(id) ?? { column, text, warning, places: new Set() };
      line.places.add(rowOf(offer));
      lines.set(id, line);
    }
  }
  return [...lines.values()].map(({ places, ...line }) => {
    let rows = [...places];
    if (line.warning && rows.length > ROWS_NAMED) rows = [...rows.slice(0, ROWS_NAMED), "…"];
    return { ...line, rows: rows.join("; ") };
  });
}

/** @type {(plan: any, problem: CellProblem) => Line} */
function lineOf({ columns }, problem) {
  const { property, more_rows: more, warning } = problem;
  /* A problem without a cell, such as a missing value, is located by its property. */
  const missing =
    property &&
    (columns.find((/** @type {Column} */ it) => it.property === property)?.heading ?? labelOf({ property }));
  return {
    rows: rowOf(problem) + (more > 0 ? ` (+${number(more)})` : ""),
    column: cellOf(problem) || (missing ?? ""),
    text: cellProblemText(problem),
    warning,
  };
}

/**
 * Whether the rules report the same missing value as an error.
 * @type {(plan: any, problem: CellProblem) => boolean}
 */
const isRepeated = ({ offers }, { code, worksheet, row, property }) =>
  code === "missing_value" &&
  offers.some(
    (/** @type {any} */ offer) =>
      offer.row === row &&
      offer.worksheet === worksheet &&
      offer.results?.some((/** @type {Violation} */ it) => isError(it) && it.path === property),
  );

/** @type {(plan: any) => unknown} */
function problemsOf(plan) {
  /* sheet_holds.js shows the review's findings, which may be more than fit into `plan.problems`. */
  const findings = new Set(plan.hazards?.map(placeOf));
  /** @type {CellProblem[]} */
  const others = plan.problems.filter((/** @type {CellProblem} */ it) => !findings.has(placeOf(it)));
  const problems = others.filter((it) => it.code !== "outdated" && !isRepeated(plan, it));
  const violations = violationsOf(plan);
  const unlisted = Math.max(0, plan.problem_count - others.length - (plan.hazards?.length ?? 0));
  const lines = [...problems.map((it) => lineOf(plan, it)), ...violations.filter((it) => !it.warning)].sort(
    (a, b) => Number(a.warning) - Number(b.warning),
  );

  /** @type {{ title: string, show: (line: Line) => unknown }[]} */
  const columns = [
    { title: t("offers.row"), show: (it) => cardTitle(it.rows) },
    { title: t("offers.column"), show: (it) => it.column },
    {
      title: t("field.description"),
      show: (it) =>
        h("span", { class: it.warning ? "advice" : "wrong" },
          icon(it.warning ? "info" : "warn"),
          h("span", {}, it.text),
        ),
    },
  ];
  const title = t("offers.problems", { count: lines.length + unlisted });

  return [
    lines.length > 0 && h("section", { class: "stack problems" }, h("h2", {}, title), table(title, columns, lines)),
    omittedNote(unlisted),
    recommendations(
      violations
        .filter((it) => it.warning)
        .map((it) => h("li", {}, h("strong", {}, it.column), ` (${t("offers.row")} ${it.rows}): `, it.text)),
    ),
  ];
}

/** @type {(text: string) => unknown} */
export const valueOf = (text) => (text ? h("bdi", {}, text) : h("span", { class: "muted" }, t("offers.empty")));

/**
 * Shortens two long texts to the part in which they differ, with CONTEXT_LENGTH characters on either side.
 * @type {(before: string, after: string) => string[]}
 */
function excerpts(before, after) {
  const texts = [[...before], [...after]];
  const [a, b] = texts;
  const shorter = Math.min(a.length, b.length);
  if (Math.max(a.length, b.length) <= SHORT_TEXT) return [before, after];
  let start = 0;
  let end = 0;
  while (start < shorter && a[start] === b[start]) start++;
  while (end < shorter - start && a.at(-1 - end) === b.at(-1 - end)) end++;
  [start, end] = [start, end].map((it) => Math.max(0, it - CONTEXT_LENGTH));
  return texts.map((it) => `${start > 0 ? "…" : ""}${it.slice(start, it.length - end).join("")}${end > 0 ? "…" : ""}`);
}

/**
 * Shows the old and new values of a changed offer. If its audience changes, `moves_from` is the old one: "public"
 * or "restricted". If there are no values to show, the changed `fields` are named.
 * @type {(offer: any) => unknown}
 */
function differencesOf({ differences, moves_from: from, fields, group }) {
  const everyone = t("offers.audience.everyone");
  const all = [...differences];
  if (from)
    all.unshift({
      heading: t("offers.audience"),
      before: from === "public" ? everyone : t("state.restricted"),
      after: group ? groupName(group) : everyone,
    });
  if (all.length === 0) return `${t("source.changed")}: ${fields}`;

  return h("dl", { class: "differences" },
    all.map(({ heading, before, after }) => {
      const [old, now] = excerpts(before, after);
      return [
        h("dt", {}, heading),
        h("dd", {}, h("span", { class: "unseen" }, `${t("offers.now")}: `), h("del", {}, valueOf(old))),
        h("dd", {}, h("span", { class: "unseen" }, `${t("offers.yours")}: `), h("ins", {}, valueOf(now))),
      ];
    }),
  );
}

/** The names that verdictBadge() has for a plan's verdicts, where they differ. */
const BADGE_STATES = new Map([
  ["conforms", "yes"],
  ["violates", "no"],
]);

/** @type {(plan: any) => unknown} */
function changesOf({ offers }) {
  /* Offers that violate the rules come first, and changed offers before new ones. */
  const rank = (/** @type {any} */ it) => (it.verdict === "violates" ? 2 : 0) + (it.change === "changed" ? 1 : 0);
  const shown = [...offers].sort((a, b) => rank(b) - rank(a)).slice(0, ROWS_SHOWN);
  /** @type {({ title: string, show: (offer: any) => unknown } | false)[]} */
  const columns = [
    { title: t("field.name"), show: (it) => h("bdi", {}, it.title || it.key) },
    { title: t("offers.row"), show: (it) => it.row > 0 && rowOf(it) } /* a size that follows its service has none */,
    { title: t("nav.changes"), show: (it) => (it.change === "added" ? t("source.new") : differencesOf(it)) },
    shown.some((it) => it.passes) && { title: t("field.passes"), show: (it) => filterList(it.passes) },
    shown.some((it) => it.not_understood) && {
      title: t("field.not_understood"),
      show: (it) => unreadList(it.not_understood),
    },
    shown.some((it) => it.verdict) && {
      title: t("facet.name.conforms"),
      show: (it) => verdictBadge(BADGE_STATES.get(it.verdict) ?? it.verdict),
    },
  ];
  return (
    shown.length > 0 && [
      h("h2", {}, t("offers.preview")),
      table(t("offers.preview"), columns.filter(Boolean), shown),
      omittedNote(offers.length - shown.length),
    ]
  );
}

/** @type {(plan: any) => unknown} */
export const previewOf = (plan) => [problemsOf(plan), changesOf(plan)];
