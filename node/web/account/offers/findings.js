/* Errors and recommendations: the page's own checks of a draft, and the violations of the rules.
 *
 * Both become findings, which are attached to the form's fields where possible. In a draft, a group is one RDF
 * node, and a slot holds the values of one of its fields. A violation is a SHACL result: `focus` is the node at
 * fault, and `path` is the property. */
import { t } from "../../js/i18n.js";
import { adviceOf, isError, reportView, subjectOf } from "../../js/verdict_view.js";
import { isDescribed, isFilled, isIri, isUnchanged, itemsOf, localName, toTerm, valuesOf } from "./values.js";
/** @import { Draft, Finding, Group, Slot, Value, Violation } from "./types.js" */
/** @import { ViolationReport } from "../../types.js" */

/* Classes whose instances a provider only picks or names. The form has no fields for their properties. */
const CHOSEN_CLASSES =
  /^(Concept|ConceptScheme|Document|Frequency|LegalResource|LicenseDocument|LinguisticSystem|Location|MediaType|MediaTypeOrExtent|RightsStatement|Standard)$/;

/**
 * Whether the form can have a field for the property that a violation is about.
 * @type {(violation: Violation) => boolean}
 */
const hasField = ({ focus_class: type, path }) => isIri(path ?? "") && !CHOSEN_CLASSES.test(localName(type ?? ""));

/**
 * Shows the report on a participant's offers. Recommendations that the user cannot act on in the form are left out,
 * and in that case so is the count of unlisted violations (`others`). Returns false if nothing is left.
 * @type {(report: ViolationReport, nameOf: (keyHash: string) => string | undefined) => unknown}
 */
export function reportOf(report, nameOf) {
  const violations = report.violations.filter((it) => isError(it.violation) || hasField(it.violation));
  return (
    violations.length > 0 &&
    reportView(
      { ...report, violations, others: violations.length < report.violations.length ? 0 : report.others },
      nameOf,
    )
  );
}

/**
 * Lists the slots of a group and of its nested groups. It skips nested groups that are empty or only a link.
 * @type {(group: Group) => { group: Group, slot: Slot }[]}
 */
const slotsOf = (group) =>
  group.slots.flatMap((slot) => [
    { group, slot },
    ...slot.values.flatMap((it) => (it.group && isFilled(it) && isDescribed(it.group) ? slotsOf(it.group) : [])),
  ]);

/** @type {(slot: Slot, value: Value) => boolean} */
const isKeptAsText = ({ field }, value) =>
  value.term ? /[^\d.]/.test(value.text) : isUnchanged(value) && Boolean(toTerm(field, value).error);

/**
 * Whether a price plan needs a currency, which "on request", "0" and a price that was kept as text do not.
 * @type {(group: Group) => boolean}
 */
const hasAmount = ({ slots }) =>
  slots.some(
    (slot) =>
      slot.field.datatype?.endsWith("#decimal") &&
      valuesOf(slot).some((it) => isFilled(it) && /[1-9]/.test(it.text) && !isKeptAsText(slot, it)),
  );

/** @type {(group: Group) => boolean} */
const hasLowestPrice = ({ slots }) =>
  slots.some((it) => localName(it.field.property) === "minPrice" && valuesOf(it).some(isFilled));

/**
 * Finds an invalid value or a missing required one. A finding with `blocks` cannot be overridden by "publish
 * anyway".
 * @type {(draft: Draft, group: Group, slot: Slot) => Finding | undefined}
 */
function checkSlot(draft, group, slot) {
  const filled = valuesOf(slot).filter(isFilled);
  for (const value of filled) {
    /* Only what the user entered is checked. A value has `before` if it came from the stored document. */
    let error;
    if (value.group) {
      if (!value.before && value.group.id && !isIri(value.group.id)) error = "url";
    } else if (!isUnchanged(value)) {
      error = toTerm(slot.field, value).error;
    }
    if (error) return { slot, text: t(`offers.error.${error}`), blocks: true };
  }
  if (slot.field.level !== "required" || filled.length > 0) return undefined;
  if (localName(slot.field.property) === "priceCurrency" && !hasAmount(group)) return undefined;
  if (localName(slot.field.property) === "price" && hasLowestPrice(group)) return undefined;
  /* A missing value blocks publishing only at the top level of a new entry, which has no ETag yet. */
  return { slot, text: t("offers.error.required"), blocks: group === draft.root && !draft.entry.etag };
}

/**
 * Whether a violation is about this slot. A blank node has no name in a violation, so it is recognised by its
 * class and its values.
 * @type {(draft: Draft, violation: Violation, group: Group, slot: Slot) => boolean}
 */
function concernsSlot(draft, { code, focus, focus_class: type, path, value }, group, slot) {
  const filled = slot.values.flatMap((it) => itemsOf(slot.field, it)).filter(isFilled);
  /* The id that the group has in the validated document. In a copy, that is its new id. */
  const id = draft.renamed.get(group.id) ?? (group.id || group.fallbackId);
  const hasValue = (/** @type {string} */ text) =>
    filled.some((it) => !it.group && toTerm(slot.field, it).text === text);
  const isSameProperty = path === slot.field.property;
  if (focus && !focus.startsWith("_:")) {
    if (focus === id) return isSameProperty;
    return hasValue(focus) && Boolean(slot.field.class); /* the slot links to the node in question */
  }

  /* The violation is about a blank node. The group must have no id either, and agree in property and class. The
   * slot must then be empty if a value is missing, and otherwise hold a value that could be the offending one. */
  const isOtherClass = type && group.class && localName(type) !== localName(group.class);
  if (id || !isSameProperty || isOtherClass) return false;
  if (code === "min_count") return filled.length === 0;
  return filled.length > 0 && (!value || hasValue(value) || filled.some((it) => it.group));
}

/**
 * The page's own findings and the violations, in the order of the form. Those without a slot come last.
 * @type {(draft: Draft, violations: Violation[]) => Finding[]}
 */
export function findingsOf(draft, violations) {
  const slots = slotsOf(draft.root);
  const pageFindings = slots.flatMap(({ group, slot }) => checkSlot(draft, group, slot) ?? []);
  const flagged = new Set(pageFindings.map((it) => it.slot));
  const findings = [...pageFindings];

  for (const violation of violations) {
    const subject = subjectOf(violation);
    const advice = adviceOf(violation);
    const warning = !isError(violation);
    const concernedSlots = slots
      .filter(({ group, slot }) => concernsSlot(draft, violation, group, slot))
      .map((it) => it.slot);

    for (const slot of concernedSlots.length > 0 ? concernedSlots : [undefined]) {
      const isSlotProperty = slot?.field.property === violation.path;
      const text = isSlotProperty || !subject ? advice : `${subject}: ${advice}`;
      /* Skip a recommendation that has no field of its own, a slot that checkSlot() has flagged, and duplicates. */
      if (
        (warning && !isSlotProperty) ||
        flagged.has(slot) ||
        findings.some((it) => it.slot === slot && it.text === text)
      )
        continue;
      findings.push({ slot, text, warning });
    }
  }
  const order = new Map(slots.map((it, i) => [it.slot, i]));
  const rank = (/** @type {Finding} */ it) => (it.slot ? (order.get(it.slot) ?? 0) : slots.length);
  return findings.sort((a, b) => rank(a) - rank(b));
}
