/* The form controls for one value of an offer. A control writes to its value only when the user changes it. */
import { h } from "../../js/dom.js";
import { current, known, languages, t, tongue } from "../../js/i18n.js";
import { capitalised } from "../../js/labels.js";
import { countryNames } from "./places.js";
import { areaName, unitName } from "./service.js";
import { isEmail, localName, typeOf } from "./values.js";
/** @import { Choice, Field, Value } from "./types.js" */

/** The value of the option "Other", which no real choice can have. */
const OTHER = "\0other";

let datalistCount = 0;

/** @type {(options: string[][], chosen: string) => HTMLElement[]} */
export const optionsOf = (options, chosen) =>
  options.map(([value, text]) => h("option", { value, selected: value === chosen }, text));

/**
 * Names a choice in the reader's language. `list` is the name of the field's vocabulary, such as "license".
 * @type {(field: Field, choice: Choice) => string}
 */
function choiceLabel({ list }, { value, code, label, literal }) {
  if (list === "language" && code && tongue(code) !== code) return capitalised(tongue(code));
  if (list === "country") return areaName(value);
  if (list === "price-type" && known(`price.${value}`)) return t(`price.${value}`);
  if (list === "unit" || list === "tier-unit") return unitName(value);
  if (list === "attribute") return label ? `${t(`field.${value}`)} (${label})` : t(`field.${value}`);
  const key = `${list}.${code}`;
  if (code && known(key)) return capitalised(t(key));
  return label ?? (literal ? value : localName(value));
}

/** @type {(field: Field, value: Value) => string} */
export function valueLabel(field, value) {
  const text = value.group?.id ?? value.text;
  const chosen = field.choices?.find((it) => it.value === text);
  return chosen ? choiceLabel(field, chosen) : text || "…";
}

/* What most providers choose from the long lists. */
/** @type {Record<string, string[] | undefined>} */
const common = {
  license: ["CC0-1.0", "CC-BY-4.0", "CC-BY-SA-4.0", "ODbL-1.0"],
  format: ["CSV", "XLSX", "JSON", "XML", "GEOJSON", "PDF"],
  country: ["EU", "EEA"],
};

/** @type {(value: Value, tag: string, attributes: object, text?: string) => HTMLInputElement} */
function boundInput(value, tag, attributes, text = value.text) {
  const input = h(tag, {
    class: "control",
    autocomplete: "off",
    ...attributes,
    on: {
      input: () => {
        value.text = input.value;
      },
    },
  });
  input.value = text;
  return input;
}

/** @type {(value: Value, label: string, options: (HTMLElement | HTMLElement[])[]) => HTMLSelectElement} */
function boundSelect(value, label, options) {
  const select = h("select",
    {
      class: "control",
      "aria-label": label,
      on: {
        input: () => {
          value.text = select.value === OTHER ? "" : select.value;
        },
      },
    },
    h("option", { value: "" }, "–"),
    options,
  );
  return select;
}

/**
 * A list with the common choices first, and a field for a URL that appears when "Other" is chosen.
 * @type {(field: Field, value: Value, label: string) => HTMLElement[]}
 */
function choiceControls(field, value, label) {
  const choices = field.choices ?? [];
  const commonCodes = common[field.list ?? ""] ?? [];
  const pair = (/** @type {Choice} */ it) => [it.value, choiceLabel(field, it)];
  const usual = commonCodes.flatMap((code) => choices.filter((it) => it.code === code));
  const rest = choices.filter((it) => !usual.includes(it)).map(pair);
  /* Long lists are sorted by label, but frequencies keep the order in which the node lists them. */
  if (rest.length > 12 && field.list !== "frequency") rest.sort((a, b) => a[1].localeCompare(b[1], current()));
  /* A stored value that is not among the choices gets an option of its own. A `closed` list has no "Other". */
  const unlistedOption = value.text && !choices.some((it) => it.value === value.text) ? [[value.text, value.text]] : [];
  const select = boundSelect(value, label, [
    optionsOf([...unlistedOption, ...usual.map(pair)], value.text),
    usual.length > 0 ? h("hr") : [],
    optionsOf([...rest, ...(field.closed ? [] : [[OTHER, t("offers.other")]])], value.text),
  ]);

  const address = boundInput(
    value,
    "input",
    {
      type: "text",
      inputmode: "url",
      hidden: true,
      placeholder: "https://",
      "aria-label": `${label}: ${t("offers.other")}`,
    },
    "",
  );
  select.addEventListener("input", () => {
    address.hidden = select.value !== OTHER;
    address.value = "";
  });
  return [select, address];
}

/** @type {(field: Field, value: Value, label: string) => HTMLElement[]} */
function textControls(field, value, label) {
  const long = /description|notes/i.test(localName(field.property)) || /[\r\n]/.test(value.text);
  const input = boundInput(value, long ? "textarea" : "input", {
    "aria-label": label,
    lang: value.language || undefined,
    ...(long ? { rows: 5 } : { type: "text" }),
  });
  const unlistedOption = value.language && !(value.language in languages()) ? [[value.language, value.language]] : [];

  const choose = () => {
    input.lang = value.language = language.value;
  };

  const language = h("select", { class: "language", "aria-label": `${label}: ${t("language")}`, on: { input: choose } },
    optionsOf([["", "–"], ...unlistedOption, ...Object.entries(languages())], value.language),
  );
  /* Offer a choice of language if the field takes language tags, if the value has one, or if the field comes from
   * the federation's rules, which is what a `name` indicates. */
  return field.tagged || value.language || field.name !== undefined ? [input, language] : [input];
}

/** @type {(value: Value, label: string) => HTMLElement} */
function townControl(value, label) {
  const input = h("input", {
    class: "control town",
    type: "text",
    autocomplete: "off",
    placeholder: t("offers.town"),
    "aria-label": `${label}: ${t("offers.town")}`,
    value: value.town ?? "",
    on: {
      input: () => {
        value.town = input.value;
      },
    },
  });
  return input;
}

/**
 * Returns the controls that suit `value.input`: "kept" is read-only, "choice" is picked from a list, "place" is a
 * place's name, "text" may have a language, and "literal" has a datatype. Anything else is an IRI.
 * @type {(field: Field, value: Value, label: string) => HTMLElement[]}
 */
export function controlsFor(field, value, label) {
  if (value.input === "kept") return [h("span", { class: "control muted" }, value.text || t("offers.kept"))];
  if (value.input === "choice" && field.takes_town)
    return [...choiceControls(field, value, label), townControl(value, label)];
  if (value.input === "choice") return choiceControls(field, value, label);
  if (value.input === "place") {
    const list = `countries-${++datalistCount}`;
    return [
      boundInput(value, "input", { type: "text", list, "aria-label": label }),
      h("datalist", { id: list }, countryNames(field).map((it) => h("option", { value: it }))),
    ];
  }
  if (value.input === "literal" && field.choices) {
    const list = `suggestions-${++datalistCount}`;
    return [
      boundInput(value, "input", { type: "text", list, "aria-label": label }),
      h("datalist", { id: list }, field.choices.map((it) => h("option", { value: it.value }))),
    ];
  }
  if (value.input === "text") return textControls(field, value, label);

  if (value.input !== "literal" && isEmail(field))
    return [
      boundInput(
        value,
        "input",
        { type: "text", inputmode: "email", "aria-label": label },
        value.text.replace(/^mailto:/, ""),
      ),
    ];
  const type = value.input === "literal" ? typeOf(field) : "url";

  if (type === "boolean")
    return [
      boundSelect(
        value,
        label,
        optionsOf(
          [
            ["true", t("answer.yes")],
            ["false", t("answer.no")],
          ],
          value.text,
        ),
      ),
    ];
  /* A date picker cannot show a value such as "2024" or a time of day, so those get a text field. */
  const picker = type === "date" && /^(\d{4}-\d\d-\d\d)?$/.test(value.text);
  const inputmode = type && { url: "url", integer: "numeric", decimal: "decimal", date: undefined }[type];
  const placeholder =
    type === "url"
      ? "https://"
      : { duration: "P1D", dateTime: "2030-12-31T12:00:00Z" }[localName(field.datatype ?? "")];
  return [boundInput(value, "input", { type: picker ? "date" : "text", inputmode, placeholder, "aria-label": label })];
}
