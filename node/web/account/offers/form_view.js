/* A draft as nested fieldsets, with its findings beside their fields.
 *
 * A draft is the editable form of an offer (draft.js). A group is one RDF node, and has a slot for each field. A
 * slot holds the field's values, and a value may be a nested group. A value has `before` if it came from the stored
 * document. Deleting a value only marks it `removed`; one with the input "kept" is read-only. A finding is an error
 * or a recommendation. `path` is always the labels of the enclosing groups, and is empty at the top level. */
import { h, icon, replace, say } from "../../js/dom.js";
import { current, list, t } from "../../js/i18n.js";
import { capitalised, labelOf } from "../../js/labels.js";
import { notice } from "../../js/states.js";
import { newValue, takesPlaceName } from "./draft.js";
import { controlsFor, valueLabel } from "./inputs.js";
import { errorText } from "./parts.js";
import { SECTIONS } from "./service.js";
import { isFilled, localName } from "./values.js";
/** @import { Draft, Field, Finding, Group, Slot, Value } from "./types.js" */

const OPEN_DEPTH = 2; /* required groups below this depth wait for "Add", as shapes may be recursive */

/** @type {(element: Element) => void} */
const focusIn = (element) =>
  /** @type {HTMLElement | null} */ (element.querySelector("input, select, textarea, button"))?.focus();

/** @type {(slot: Slot) => boolean} */
const isLicence = ({ field }) => localName(field.property) === "license";

/** @type {(field: Field) => string} */
const nameOf = (field) => field.label ?? labelOf(field);

/** @type {(value: Value) => string} */
const idOf = (value) => value.group?.id ?? value.text;

/** @type {(element: Element) => void} */
function unfold(element) {
  for (let fold = element.closest("details"); fold; fold = fold.parentElement?.closest("details") ?? null)
    fold.open = true;
}

/** @type {(rows: HTMLElement, id: string, required: boolean) => void} */
function setAriaAttributes(rows, id, required) {
  for (const it of rows.querySelectorAll(":scope > .value > .control:not(span)")) {
    it.setAttribute("aria-describedby", `${id}-hint ${id}-messages`);
    if (required) it.setAttribute("aria-required", "true");
  }
}

/**
 * A label that would repeat its section's title is left to screen readers (the class "unseen").
 * @type {(field: Field, label: string, required: boolean) => HTMLElement}
 */
function legendOf(field, label, required) {
  return h("legend", { class: field.section && label === t(field.section) ? "unseen" : "name" },
    label,
    required && h("span", { class: "small muted" }, ` (${t("offers.required")})`),
  );
}

/** @type {(name: string, click: () => void) => HTMLElement} */
function plusButton(name, click) {
  return h("button", { class: "button quiet add", type: "button", on: { click } },
    h("span", { "aria-hidden": "true" }, "+"),
    t("offers.add", { name }),
  );
}

/** @type {(slot: Slot) => boolean} */
const isDistribution = ({ field }) => localName(field.property) === "distribution";

export class FormView {
  /**
   * The elements of each rendered slot. `touched` says that the user has changed the slot.
   * @type {Map<Slot, { element: HTMLElement, messages: HTMLElement, path: string[], touched: boolean }>}
   */
  slots = new Map();
  serial = 0;
  /* Holds the notice about files whose licences differ from the offer's. */
  ownLicences = h("div", { class: "own-licences", "aria-live": "polite" });

  /**
   * @param {Draft} draft
   * @param {() => void} changed
   */
  constructor(draft, changed) {
    this.draft = draft;
    this.changed = changed;
  }

  /**
   * Required and recommended fields, then sections and the optional fields, folded unless they have a value.
   * @type {(group: Group, path: string[]) => Promise<HTMLElement>}
   */
  async renderGroup(group, path) {
    const isHeadline = (/** @type {Slot} */ { field }) =>
      path.length === 0 && /^(name|title|description)$/.test(localName(field.property));

    const rank = (/** @type {Slot} */ it) => {
      if (it.field.level === "required" || isHeadline(it)) return "required";
      if (it.field.level === "recommended" || isLicence(it) || it.values.some(isFilled)) return "recommended";
      return "optional";
    };

    const [required, recommended, optional] = await Promise.all(
      ["required", "recommended", "optional"].map((level) =>
        Promise.all(
          group.slots.filter((it) => !it.field.section && rank(it) === level).map((it) => this.renderSlot(it, path)),
        ),
      ),
    );
    const sections = await Promise.all(
      SECTIONS.map((key) =>
        this.renderSection(
          key,
          group.slots.filter((it) => it.field.section === key),
          path,
        ),
      ),
    );

    /* The user may give an IRI to a new node (one without a `subject`), if its form comes from the federation's
     * rules. */
    const idField =
      !group.subject &&
      !group.builtIn &&
      h("label", { class: "slot" },
        h("span", { class: "name" }, t("absence.key")),
        h("input", {
          class: "control",
          type: "text",
          inputmode: "url",
          on: {
            input: (/** @type {any} */ event) => {
              group.id = event.target.value.trim();
            },
          },
        }),
      );

    return h("div", { class: "group" },
      idField,
      required,
      recommended,
      sections,
      optional.length > 0 &&
        h("details", {}, h("summary", {}, t("offers.more")), h("div", { class: "group" }, optional)),
    );
  }

  /** @type {(key: string, slots: Slot[], path: string[]) => Promise<HTMLElement | false>} */
  async renderSection(key, slots, path) {
    const open = slots.some((slot) => slot.values.some((it) => it.before));
    return (
      slots.length > 0 &&
      h("details", { class: "section", open },
        h("summary", {}, t(key)),
        h("div", { class: "group" }, await Promise.all(slots.map((it) => this.renderSlot(it, path)))),
      )
    );
  }

  /**
   * The checkbox for a word that stands in place of all values (`field.instead`): "none", or "on request" for a
   * price. Ticking it sets the other values aside, and clearing it brings them back.
   * @type {(slot: Slot, word: string, onToggle: () => void) => HTMLElement}
   */
  renderWordCheckbox(slot, word, onToggle) {
    const stored = slot.values.find((it) => it.input === "word");
    const value = stored ?? { input: "word", text: word, language: "", removed: true };
    /** @type {Value[]} */
    let suspended = [];
    if (!stored) slot.values.push(value);

    const box = h("input", {
      type: "checkbox",
      checked: !value.removed,
      on: {
        input: () => {
          if (box.checked) suspended = slot.values.filter((it) => it !== value && !it.removed);
          for (const it of suspended) it.removed = box.checked;
          value.removed = !box.checked;
          onToggle();
        },
      },
    });
    return h("label", { class: "tick" },
      box,
      capitalised(t(word === "none" ? "jurisdiction.none" : "price.on-request")),
    );
  }

  /** @type {(slot: Slot, value: Value, path: string[], onRemove: () => void) => Promise<HTMLElement>} */
  async renderValue(slot, value, path, onRemove) {
    const label = nameOf(slot.field);
    const remove = t("offers.remove", { name: label });

    const click = () => {
      value.removed = true;
      row.remove();
      onRemove();
    };

    const button =
      value.input !== "kept" &&
      h("button", { class: "button quiet remove", type: "button", "aria-label": remove, title: remove, on: { click } },
        icon("cross"),
      );
    const row = value.group
      ? h("div", { class: "value nested" }, await this.renderGroup(value.group, [...path, label]), button)
      : h("div", { class: "value" }, controlsFor(slot.field, value, label), button);
    return row;
  }

  /**
   * The fieldset of one field: its values, its messages and its "Add" buttons. `path` has the labels of the
   * enclosing groups.
   * @type {(slot: Slot, path: string[]) => Promise<HTMLElement>}
   */
  async renderSlot(slot, path) {
    const { field } = slot;
    const label = nameOf(field);
    const id = `slot-${++this.serial}`;
    const required = field.level === "required";
    const rows = h("div", { class: "values" });
    const messages = h("div", { class: "messages", id: `${id}-messages` });
    /* `takesPlace`: the user can type a place's name. `simple`: a new value is one control, not a nested group.
     * `coversFiles`: this is the licence of an offer whose files can have licences of their own. */
    const takesPlace = await takesPlaceName(this.draft, field);
    const simple = takesPlace || field.input !== "node";
    const coversFiles = isLicence(slot) && path.length === 0 && this.draft.root.slots.some(isDistribution);
    const hint = field.description || (takesPlace ? t("offers.hint.place") : coversFiles && t("offers.hint.license"));

    /* Hides the values and the "Add" buttons while the word is ticked, and the buttons when the field is full. */
    const refresh = () => {
      const isWordTicked = slot.values.some((it) => it.input === "word" && !it.removed);
      rows.hidden = isWordTicked && !slot.values.some((it) => it.input !== "word" && isFilled(it));
      for (const it of [addButton, addAreaButton])
        if (it) it.hidden = isWordTicked || rows.children.length >= (field.max ?? Infinity);
      rows.classList.toggle("single", simple && rows.children.length === 1 && slot.values.every((it) => !it.group));
      setAriaAttributes(rows, id, required);
    };

    const onRemove = () => {
      refresh();
      state.touched = true;
      (addButton.hidden ? element : addButton).focus();
      this.changed();
    };

    /* Adds an empty value. With `byName` it is a place's name; otherwise it has the field's own kind of input. */
    const append = async (byName = takesPlace) => {
      const value = await newValue(this.draft, byName ? { ...field, input: "place" } : field, current());
      const row = await this.renderValue(slot, value, path, onRemove);
      slot.values.push(value);
      rows.append(row);
      refresh();
      return row;
    };

    const showFailure = (/** @type {unknown} */ problem) =>
      replace(messages, h("p", { class: "wrong", role: "alert" }, errorText(problem)));

    /** @type {(name: string, byName: boolean) => HTMLElement} */
    const makeAddButton = (name, byName) => plusButton(name, () => append(byName).then(focusIn, showFailure));
    const addButton = makeAddButton(label, takesPlace);
    /* A place can also be added as a nested group, in which the user enters a bounding box. */
    const addAreaButton = takesPlace && field.input === "node" && makeAddButton(t("field.bbox"), false);

    const markTouched = (/** @type {any} */ event) => {
      if (event.target.closest("fieldset") === element) state.touched = true;
    };

    const element = h(
      "fieldset",
      { class: "slot", id, tabindex: "-1", "data-property": field.property, on: { input: markTouched } },
      legendOf(field, label, required),
      h("p", { class: "small muted", id: `${id}-hint`, hidden: !hint }, hint),
      rows,
      field.instead && this.renderWordCheckbox(slot, field.instead, refresh),
      coversFiles && this.ownLicences,
      messages,
      addButton,
      addAreaButton,
    );
    const state = { element, messages, path: [...path, label], touched: false };
    this.slots.set(slot, state);
    for (const value of slot.values)
      if (!value.removed && value.input !== "word") rows.append(await this.renderValue(slot, value, path, onRemove));
    /* An empty field starts with one blank value. A nested group does so only if it is marked `open` or required. */
    if (rows.children.length === 0 && (simple || field.open || (required && path.length < OPEN_DEPTH))) await append();
    refresh();
    return element;
  }

  /* The offer's licence does not replace those of its files, so the form names those that differ. */
  showLicences() {
    const { slots } = this.draft.root;
    const offerLicences = slots.find(isLicence)?.values.filter(isFilled) ?? [];
    const files = slots.filter(isDistribution).flatMap((it) => it.values.filter(isFilled));
    const differing = (/** @type {Slot} */ slot) =>
      slot.values.filter((it) => isFilled(it) && !offerLicences.some((one) => idOf(one) === idOf(it)));
    const differingSlots = files
      .flatMap((it) => it.group?.slots.filter(isLicence) ?? [])
      .filter((it) => differing(it).length > 0);
    const names = new Set(differingSlots.flatMap((slot) => differing(slot).map((it) => valueLabel(slot.field, it))));

    /* Gives the offer's licences to all files that have different ones. */
    const click = async () => {
      for (const slot of differingSlots) {
        const old = this.slots.get(slot);
        for (const value of slot.values) value.removed = true;
        slot.values.push(...offerLicences.map(({ input, text, language }) => ({ input, text, language })));
        old?.element.replaceWith(await this.renderSlot(slot, old.path.slice(0, -1)));
      }
      focusIn(/** @type {HTMLElement} */ (this.ownLicences.parentElement));
      this.showLicences();
      this.changed();
    };

    const button =
      offerLicences.length > 0 &&
      offerLicences.every((it) => !it.group && it.input !== "kept") &&
      h("p", {}, h("button", { class: "button", type: "button", on: { click } }, t("offers.license_all")));
    const state = JSON.stringify([[...names], differingSlots.length, offerLicences.map(idOf)]);
    /* Redraw only after a change, because redrawing takes the focus from the button. */
    if (state === this.ownLicences.dataset.state) return;
    this.ownLicences.dataset.state = state;

    replace(
      this.ownLicences,
      names.size > 0 &&
        notice(
          offerLicences.length > 0 ? "warn" : "info",
          h("p", {}, t("offers.license_own", { names: list([...names]) })),
          button,
        ),
    );
  }

  /**
   * Shows the errors of the fields that were changed, or of `all`, and announces a new one for
   * the field that has the focus.
   * @type {(findings: Finding[], all: boolean) => void}
   */
  showErrors(findings, all) {
    for (const [slot, { element, messages, touched }] of this.slots) {
      const errors = all || touched ? findings.filter((it) => it.slot === slot) : [];
      const before = messages.textContent;
      replace(messages, errors.map((it) => h("p", { class: "wrong" }, icon("warn"), h("span", {}, it.text))));
      for (const it of element.querySelectorAll(":scope > .values > .value > .control:not(span)"))
        it.setAttribute("aria-invalid", String(errors.length > 0));
      if (
        errors.length > 0 &&
        messages.textContent !== before &&
        document.activeElement?.closest("fieldset") === element
      )
        say(messages.textContent);
    }
  }

  /**
   * A finding as an item of the summary, with a link to its field.
   * @type {(finding: Finding) => HTMLElement}
   */
  renderFinding({ slot, text, warning }) {
    const state = slot && this.slots.get(slot);
    if (!state) return h("li", {}, text);
    const { element, path } = state;
    if (!warning) unfold(element);

    const click = (/** @type {Event} */ event) => {
      event.preventDefault();
      event.stopPropagation();
      unfold(element);
      element.scrollIntoView({ block: "center" });
      focusIn(element);
    };

    return h("li", {}, h("a", { href: `#${element.id}`, on: { click } }, path.join(" › ")), `: ${text}`);
  }
}
