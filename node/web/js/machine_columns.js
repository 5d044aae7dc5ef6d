/* The columns of the table of machines, and the control that adds some. node/control/rows/machine_columns.c has the same. */
import { h } from "./dom.js";
import { attributes, machineColumns } from "./facets.js";
import { t } from "./i18n.js";
/** @import { Hit } from "../types.js" */

/** @typedef {{ name: string, label: string, sort: string, isOptional?: boolean, isNumber?: boolean }} Column */

/** @type {Column[]} */
const allColumns = [
  ...machineColumns.map((it) => ({ ...it, isNumber: !["gpu", "site"].includes(it.name) })),
  ...attributes
    .filter(({ name }) => !machineColumns.some((it) => it.name === name))
    .map(({ name, isQuantity }) => ({
      name,
      label: `field.${name}`,
      sort: isQuantity ? name : "",
      isOptional: true,
      isNumber: isQuantity,
    })),
];

/** @type {(hits: Hit[], column: Column) => boolean} */
const hasCells = (hits, { name }) => hits.some(({ cells }) => cells?.[name]?.brief ?? cells?.[name]?.text);

/**
 * The columns that are not empty. `added` has the names of those that the reader has added.
 * @type {(hits: Hit[], added: string[]) => Column[]}
 */
export const shownColumns = (hits, added) =>
  allColumns.filter((it) => hasCells(hits, it) && (!it.isOptional || added.includes(it.name)));

/**
 * The checkboxes of the columns for which the hits have values.
 * @type {(hits: Hit[], added: string[], choose: (added: string[]) => void) => HTMLElement}
 */
export function columnChoice(hits, added, choose) {
  const offered = allColumns.filter((it) => it.isOptional && (added.includes(it.name) || hasCells(hits, it)));
  const form = h("form", {},
    offered.map(({ name, label }) =>
      h("label", {}, h("input", { type: "checkbox", name: "column", value: name, checked: added.includes(name) }), " ", t(label)),
    ),
  );
  form.addEventListener("change", () =>
    choose([...form.querySelectorAll("input")].filter((it) => it.checked).map((it) => it.value)),
  );
  return h("details", { class: "column-choice" }, h("summary", {}, t("machines.columns")), form);
}
