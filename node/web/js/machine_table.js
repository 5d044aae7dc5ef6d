/* Search results as a dense table of machines. The node words each line (node/control/rows/machine_line.c). */
import { entryLink } from "./api.js";
import { compareButton } from "./comparing.js";
import { withCurrency } from "./currency.js";
import { h } from "./dom.js";
import { number, t } from "./i18n.js";
import { shownColumns } from "./machine_columns.js";
import { cardCertificate } from "./rows.js";
import { offeredBy } from "./same_party.js";
import { calledBy, restrictedBadge, stateBadges } from "./states.js";
import { verdictBadge } from "./verdict_view.js";
/** @import { Content, Hit, RowItem } from "../types.js" */
/** @import { Column } from "./machine_columns.js" */

/** @typedef {(group: string) => void} Narrow  `group` is a query string with a further filter */

/** @type {(hit: Hit) => boolean} */
const isMachine = ({ cells }) => Boolean(cells?.vcpu ?? cells?.ram ?? cells?.gpu);

/** @type {(hits: Hit[]) => boolean} */
export const areMachines = (hits) => 2 * hits.filter(isMachine).length > hits.length;

/**
 * The button that shows the other matches of a hit's service or provider.
 * @type {(hit: Hit, narrow?: Narrow) => Content}
 */
export const moreButton = ({ more, group_filter: group }, narrow) =>
  more !== undefined &&
  group !== undefined &&
  narrow &&
  h("button", { type: "button", class: "siblings", on: { click: () => narrow(group) } },
    t("hit.more", { count: number(more) }),
  );

/**
 * Sorts the hits' remarks into those of all rows, and those that get a number.
 * @type {(hits: Hit[]) => { shared: string[], numbered: string[] }}
 */
function remarksOf(hits) {
  const all = [...new Set(hits.flatMap((hit) => hit.remarks ?? []))];
  const shared = all.filter((text) => hits.every((hit) => hit.remarks?.includes(text)));
  return { shared, numbered: all.filter((text) => !shared.includes(text)) };
}

/** @type {(column: Column) => string} */
const classOf = ({ name, isNumber, isOptional }) => [name, isNumber && "figure", isOptional && "added"].filter(Boolean).join(" ");

/** @type {(column: Column, cell?: RowItem) => HTMLElement} */
function cellOf(column, cell) {
  const title = cell?.brief && [cell.text, cell.note].filter(Boolean).join(" · ");
  return h("td", { class: classOf(column), "data-label": t(column.label), title }, cell?.brief ?? cell?.text);
}

/** @type {(mark: RowItem) => HTMLElement} */
function markOf(mark) {
  if (mark.standing) return cardCertificate(mark);
  if (mark.warning) return h("li", { class: "badge warn" }, mark.warning);
  return h("li", { class: "badge", title: mark.note }, mark.text, mark.note && h("span", { class: "unseen" }, `: ${mark.note}`));
}

/** @type {(hit: Hit) => HTMLElement} */
const marksCell = (hit) =>
  h("td", { class: "marks" },
    restrictedBadge(hit),
    stateBadges(hit.warnings),
    verdictBadge(hit.conforms),
    hit.marks && h("ul", { class: "certificates" }, hit.marks.map(markOf)),
  );

/**
 * @param {Hit} hit
 * @param {{ columns: Column[], marks?: HTMLElement, numbered: string[], narrow: Narrow }} line
 * @returns {HTMLElement}
 */
function machineRow(hit, { columns, marks, numbered, narrow }) {
  const name = hit.name?.text || calledBy(hit.kind, offeredBy(hit), hit.key);
  const numbers = numbered.flatMap((text, i) => (hit.remarks?.includes(text) ? i + 1 : []));
  return h("tr", {},
    h("td", { class: "provider", title: offeredBy(hit) }, h("bdi", {}, offeredBy(hit))),
    h("th", { scope: "row", class: "name", title: name },
      h("a", { href: withCurrency(entryLink(hit.participant, hit.key_hash)) }, h("bdi", { lang: hit.name?.language }, name)),
      numbers.length > 0 && [" ", h("sup", { title: numbers.map((it) => numbered[it - 1]).join("\n") }, numbers.join(","))],
      " ",
      moreButton(hit, narrow),
    ),
    columns.map((column) => cellOf(column, hit.cells?.[column.name])),
    marks,
    h("td", { class: "choose" }, compareButton(hit, name)),
  );
}

/**
 * What stands under the table.
 * @type {(hits: Hit[]) => Content}
 */
export function footnotes(hits) {
  const { shared, numbered } = remarksOf(hits);
  return [
    shared.length > 0 && h("p", { class: "small muted footnote" }, `${t("machines.all_rows")} ${shared.join(" · ")}`),
    numbered.length > 0 && h("ol", { class: "small muted footnote" }, numbered.map((text) => h("li", {}, text))),
  ];
}

/**
 * A heading that sorts by its column. A second click reverses the order.
 * @type {(column: Column, current: string, sortBy: (sort: string) => void) => HTMLElement}
 */
function heading(column, current, sortBy) {
  const { name, label, sort } = column;
  const up = sort.replace(/^-/, "");
  /** @type {Record<string, [direction: string, next: string] | undefined>} */
  const states = sort ? { [up]: ["ascending", `-${up}`], [`-${up}`]: ["descending", up] } : {};
  const [direction, next] = states[current] ?? [undefined, sort];
  return h("th", { scope: "col", class: classOf(column), "aria-sort": direction },
    sort
      ? h("button", { type: "button", "data-id": `sort-${name}`, on: { click: () => sortBy(next) } }, t(label))
      : t(label),
  );
}

/**
 * @param {Hit[]} hits
 * @param {{ added: string[], sort: string, sortBy: (sort: string) => void, narrow: Narrow }} view
 * @returns {HTMLElement}
 */
export function machineTable(hits, { added, sort, sortBy, narrow }) {
  const columns = shownColumns(hits, added);
  const { numbered } = remarksOf(hits);
  let marks = hits.map(marksCell);
  if (!marks.some((cell) => cell.textContent)) marks = [];
  const headings = [
    { name: "provider", label: "field.provider", sort: "" },
    { name: "name", label: "field.name", sort: "name" },
    ...columns,
  ];
  if (marks.length > 0) headings.push({ name: "marks", label: "machines.marks", sort: "" });
  return h("div", { class: "scroll", tabindex: "0", role: "region", "aria-label": t("filter.size") },
    h("table", { class: "machines" },
      h("thead", {},
        h("tr", {},
          headings.map((column) => heading(column, sort, sortBy)),
          h("th", { scope: "col", class: "choose" }, h("span", { class: "unseen" }, t("compare.button"))),
        ),
      ),
      h("tbody", {}, hits.map((hit, i) => machineRow(hit, { columns, marks: marks[i], numbered, narrow }))),
    ),
  );
}
