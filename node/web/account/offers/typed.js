/* Lets the node read what was typed for a price, a certificate or a company, as it reads a spreadsheet's cell. So
 * "250 € HT/mois" gives an amount, a currency, a unit and a tax flag, and every country in a company's name counts.
 *
 * The controls keep the text as it was typed. The result goes into each slot's `read`, which replaces its `values`
 * in the document. */
import { t } from "../../js/i18n.js";
import { readDraft } from "./draft.js";
import { isFilled, isUnchanged, localName, toTerm } from "./values.js";
/** @import { Draft, Finding, Group, Slot, TypedRow, Value } from "./types.js" */

/** @typedef {Record<string, string>} Cells the text under each heading */
/** @typedef {(csv: string) => Promise<TypedRow>} ReadRow */
/** @typedef {Map<Slot, Value[]>} Readings */

/** @type {(group: Group, name: string) => Slot | undefined} */
const slotOf = ({ slots }, name) => slots.find((it) => localName(it.field.property) === name);

/** @type {(group: Group, name: string) => Value[]} */
const filledIn = (group, name) => slotOf(group, name)?.values.filter((it) => isFilled(it) && !it.group) ?? [];

/** @type {(value: Value) => boolean} */
const isEdited = (value) => (value.removed ? Boolean(value.before) : isFilled(value) && !isUnchanged(value));

/** @type {(slot: Slot, value: Value) => boolean} */
const needsReading = ({ field }, value) => !value.group && isEdited(value) && Boolean(toTerm(field, value).error);

/** A charge with a unit or with conditions, unlike the fee "100 € HT". */
const FURTHER_CHARGE = /[/(:]|\s(per|pro|par|por|je|al)\s/i;

/**
 * A plan needs reading if its price or a further charge is not a plain number.
 * @type {(group: Group) => Cells | undefined}
 */
function planCells(group) {
  const typed = (/** @type {string} */ name) => {
    const slot = slotOf(group, name);
    return filledIn(group, name).filter((it) => slot && needsReading(slot, it)).map((it) => it.text);
  };
  const charges = typed("priceSpecification");
  if (typed("price").length + charges.length === 0) return undefined;
  const lowest = filledIn(group, "minPrice")[0]?.text;
  const price = filledIn(group, "price")[0]?.text ?? (lowest && `from ${lowest}`);
  const fee = charges.find((it) => !price || !FURTHER_CHARGE.test(it));
  const further = charges.filter((it) => it !== fee);
  return {
    Price: typed("price").length + further.length > 0 ? [price, ...further].join(" + ") : "",
    "Set-up fee": fee ?? "",
    Currency: filledIn(group, "priceCurrency")[0]?.text ?? "",
    "Price unit": filledIn(group, "unitText")[0]?.text ?? "",
  };
}

/** @type {(group: Group) => Cells | undefined} */
function certificateCells(group) {
  const name = filledIn(group, "name").find(isEdited);
  return name && { Certifications: name.text };
}

/**
 * A company needs reading if its name has brackets or may be a list.
 * @type {(heading: string, countryField: string) => (group: Group) => Cells | undefined}
 */
const companyCells = (heading, countryField) => (group) => {
  const name = filledIn(group, "legalName")[0]?.text.trim() ?? "";
  const edited = ["legalName", countryField].some((it) => slotOf(group, it)?.values.some(isEdited));
  if (!edited || !/[([,;|]/.test(name)) return undefined;
  const codes = filledIn(group, countryField)
    .map((it) => it.text)
    .filter((it) => /^[A-Z]{2,3}$/.test(it));
  return { [heading]: codes.length > 0 ? `${name} (${codes.join(", ")})` : name };
};

/**
 * By the property that leads to a group: its cells, and the fields whose text they hold.
 * @type {Record<string, { cellsOf: (group: Group) => Cells | undefined, fields: string[] } | undefined>}
 */
const READERS = {
  offers: { cellsOf: planCells, fields: ["price", "priceSpecification"] },
  hasCertification: { cellsOf: certificateCells, fields: ["name"] },
  subContractors: { cellsOf: companyCells("Subcontractors", "applicableJurisdiction"), fields: ["legalName"] },
  subOrganisationOf: { cellsOf: companyCells("Parent companies", "legalAddress"), fields: ["legalName"] },
};

/** @type {(cells: Cells) => string} */
function csvOf(cells) {
  const all = { ID: "urn:fedcat:typed", Type: "Service", Title: "Typed", ...cells };
  const line = (/** @type {string[]} */ texts) => texts.map((it) => `"${it.replaceAll('"', '""')}"`).join(",");
  return `${line(Object.keys(all))}\n${line(Object.values(all))}\n`;
}

/**
 * Finds the groups behind a property, at any depth.
 * @type {(group: Group, name: string) => Group[]}
 */
const groupsBehind = ({ slots }, name) =>
  slots.flatMap(({ field, values }) =>
    values.flatMap(({ group }) => {
      if (!group) return [];
      return localName(field.property) === name ? [group] : groupsBehind(group, name);
    }),
  );

/**
 * Copies a value of another document, or of another group, as a new one. A literal that the node has accepted is
 * not checked again.
 * @type {(slot: Slot, value: Value) => Value}
 */
function asNew({ field }, { input, text, language, group, before }) {
  if (group) {
    const slots = group.slots.map((it) => ({ field: it.field, values: newValuesOf(it) }));
    return { input, text, language, group: { id: "", class: group.class, builtIn: group.builtIn, slots } };
  }
  const value = { input, text, language };
  if (!before) return value;
  if (before.stored.node === undefined) return { ...value, term: { text, datatype: before.stored.datatype } };
  return toTerm(field, value).error ? { ...value, term: { text } } : value;
}

/** @type {(slot: Slot) => Value[]} */
const newValuesOf = (slot) => slot.values.filter(isFilled).map((it) => asNew(slot, it));

/**
 * The values that a reading gives a slot; none if it does not mention the slot.
 * @type {(reading: Group, slot: Slot) => Value[]}
 */
function valuesFor(reading, { field }) {
  const slot = slotOf(reading, localName(field.property));
  return slot ? newValuesOf(slot) : [];
}

/**
 * A plan's charges add up, so those that were not typed as text stay.
 * @type {(slot: Slot, values: Value[]) => Value[]}
 */
function replaced(slot, values) {
  const addsUp = ["priceSpecification", "addOn"].includes(localName(slot.field.property));
  return [...slot.values.map((it) => (addsUp && !needsReading(slot, it) ? it : { ...it, removed: true })), ...values];
}

/**
 * Records the first item of a text in its group. Each further one, as in "ISO 27001; C5", becomes another group
 * with the same other fields.
 * @type {(readings: Readings, parent: Slot, group: Group, items: Group[]) => void}
 */
function record(readings, parent, group, [first, ...further]) {
  for (const slot of group.slots) {
    const values = valuesFor(first, slot);
    const isLowestPrice = localName(slot.field.property) === "price" && filledIn(first, "minPrice").length > 0;
    const wasRead = localName(slot.field.property) === "priceSpecification" && slot.values.some((it) => needsReading(slot, it));
    if (values.length > 0 || isLowestPrice || wasRead) readings.set(slot, replaced(slot, values));
  }
  for (const item of further) {
    const slots = group.slots.map((slot) => {
      const values = valuesFor(item, slot);
      const isShared = values.length === 0 && parent.field.class?.endsWith("Certification");
      return { field: slot.field, values: isShared ? newValuesOf(slot) : values };
    });
    /** @type {Value} */
    const value = { input: "node", text: "", language: "", group: { id: "", class: item.class, builtIn: true, slots } };
    readings.set(parent, [...(readings.get(parent) ?? parent.values), value]);
  }
}

/**
 * The form has its own message for a text that is no number. The node's other messages are in English.
 * @type {(row: TypedRow, slot: Slot | undefined) => Finding[]}
 */
const findingsIn = ({ problems }, slot) =>
  problems
    .filter((it) => !it.code.endsWith("_number"))
    .map(({ code, message, warning }) => ({
      slot,
      text: `${t(code === "conflict" ? "offers.cell.conflict" : "offers.cell.unclear_value")} ${message}`,
      warning,
      blocks: !warning,
    }));

/** @type {(group: Group) => Slot[]} */
const allSlots = ({ slots }) =>
  slots.flatMap((slot) => [slot, ...slot.values.flatMap((it) => (it.group && !it.removed ? allSlots(it.group) : []))]);

/**
 * Reads the texts of a draft that need it. Returns the findings, and a function that stores the readings in the
 * slots, which the caller leaves uncalled if the draft has changed in the meantime.
 * @type {(draft: Draft, readRow: ReadRow) => Promise<{ findings: Finding[], store: () => void }>}
 */
export async function readTyped(draft, readRow) {
  /** @type {Readings} */
  const readings = new Map();
  /** @type {Finding[]} */
  const findings = [];
  const slots = allSlots(draft.root);
  for (const parent of slots) {
    const name = localName(parent.field.property);
    const reader = READERS[name];
    for (const { group } of parent.values.filter(isFilled)) {
      const cells = group?.builtIn && reader?.cellsOf(group);
      if (!group || !reader || !cells) continue;
      const slot = reader.fields.map((it) => slotOf(group, it)).find((it) => it?.values.some(isFilled));
      const row = await readRow(csvOf(cells)).catch(() => undefined);
      findings.push(...(row ? findingsIn(row, slot) : [{ slot, text: t("offers.unchecked"), blocks: true }]));
      const items = row?.entry ? groupsBehind((await readDraft(row.entry, draft.loadForm)).root, name) : [];
      if (items.length > 0) record(readings, parent, group, items);
    }
  }
  const store = () => {
    for (const slot of slots) slot.read = readings.get(slot);
  };
  return { findings, store };
}
