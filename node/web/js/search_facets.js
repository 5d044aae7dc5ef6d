/* Facets: each a list of values to tick, the most frequent first. */
import { h, icon } from "./dom.js";
import { country, known, number, t, tongue } from "./i18n.js";
import { dateForm, placeForm, rangeChip, rangeNames } from "./search_ranges.js";

const SHOWN = 6;
/* The order on the page. A facet that is not named here comes last. */
const ORDER = ["kind", "restricted", "theme", "format", "open", "license", "place", "date", "language", "access", "hvd", "legislation", "price", "label", "hosting", "country", "conforms"];
const open = new Set(); /* lists that were unfolded */

const inWords = (prefix) => (value) => {
  const key = `${prefix}.${value.replaceAll(" ", "_")}`;
  return known(key) ? t(key) : undefined;
};
/* "did:web:acme.example" and "https://acme.example/participant" are both acme.example's. */
export function hostOf(iri) {
  return /^(?:https?:\/\/|did:web:)([^/:#?]+)/.exec(iri)?.[1] ?? iri;
}

const themeWord = (value) => inWords("theme")(value.split("/").at(-1).toUpperCase());
/* Those that everybody calls the same stand for the whole; a catalogue without them has its own. */
export function mainThemes(values) {
  const common = values.filter((it) => themeWord(it.value));
  return common.length > 3 ? common : values;
}

const placeWord = (value) => /^[A-Z]{2}$/.test(value) ? country(value) : undefined;
const orOther = (prefix) => (value) => value === "other" ? t("kind.other") : inWords(prefix)(value);

const sayers = {
  open: inWords("open"), price: inWords("price"), access: orOther("access"), hvd: orOther("hvd"), place: placeWord, hosting: placeWord,
  restricted: (value) => t(value === "yes" ? "access.RESTRICTED" : "access.PUBLIC"),
  license: (value) => value === "open" ? t("open.yes") : undefined,
  country: country, kind: inWords("kind"), state: inWords("state"), conforms: inWords("verdict"),
  language: (value) => /^[a-z]{2,3}(-|$)/i.test(value) ? tongue(value) : undefined,
  provider: (value, name) => name && name !== value ? name : hostOf(value),
  theme: (value) => themeWord(value) ?? (/^https?:/.test(value) ? value.split(/[/#]/).filter(Boolean).at(-1) : undefined),
};

const titleOf = (facet) => t(`facet.name.${facet}`);
export const valueName = (facet, value, name) => sayers[facet]?.(value, name) || name || value;

/* Vocabularies number their concepts: "c_b7f6a4f3" says nothing to anybody. */
const numbered = { theme: /^(?:c_[0-9a-f]+|\d+)$/, place: /\/\d+$/ };
export const isSaid = (facet, value, name) => !numbered[facet]?.test(valueName(facet, value, name));

function item(facet, { value, name, count }, on, toggle) {
  const id = `f-${facet}-${value}`;
  return h("li", {}, h("label", {},
    h("input", { type: "checkbox", checked: on, "data-id": id, on: { change: (event) => toggle(facet, value, event.target.checked) } }),
    h("bdi", { class: "name" }, valueName(facet, value, name)),
    count !== undefined && h("span", { class: "number muted" }, number(count))));
}

function group(facet, { values, others }, chosen, toggle) {
  const ticked = chosen.get(facet) ?? [];
  const union = (facet === "country" || facet === "hosting") && values.length > 1 ? ["EU"] : []; /* any member state */
  const missing = [...new Set([...union, ...ticked])].filter((value) => !values.some((it) => it.value === value)).map((value) => ({ value }));
  const all = [...missing, ...values].filter((it) => ticked.includes(it.value) || isSaid(facet, it.value, it.name)), unfolded = open.has(facet);
  const visible = unfolded ? all : all.filter((it, i) => i < SHOWN || ticked.includes(it.value));
  if (all.length === 0) return undefined;
  const list = h("ul", {}, visible.map((it) => item(facet, it, ticked.includes(it.value), toggle)));
  const fieldset = h("fieldset", { "data-facet": facet }, h("legend", {}, titleOf(facet)),
    facet === "country" && h("p", { class: "small muted" }, t("facet.country_note")), list);
  if (all.length > visible.length) fieldset.append(h("button", { type: "button", class: "button quiet small", on: { click: (event) => {
    open.add(facet);
    list.append(...all.filter((it) => !visible.includes(it)).map((it) => item(facet, it, ticked.includes(it.value), toggle)));
    list.children[visible.length]?.querySelector("input").focus();
    event.currentTarget.remove();
  } } }, t("facet.more", { n: all.length - visible.length })));
  else if (others > 0) fieldset.append(h("p", { class: "small muted" }, t("facet.others", { n: others })));
  return fieldset;
}

/* A single value that all have narrows nothing down. */
function parts(facet, { values }, total, chosen) {
  return chosen.has(facet) || values.length > 1 || (values.length === 1 && values[0].count < total);
}

/* What is ticked, to take away one by one. */
export function chips(chosen, facets, toggle) {
  return [...chosen].flatMap(([facet, values]) => values.map((value) => {
    const [title, name] = rangeNames.includes(facet) ? rangeChip(facet, value)
      : [titleOf(facet), valueName(facet, value, facets[facet]?.values.find((it) => it.value === value)?.name)];
    return h("li", {}, h("button", { type: "button", class: "chip", "aria-label": t("facet.drop", { facet: title, value: name }), on: { click: () => toggle(facet, value, false) } }, name, icon("cross")));
  }));
}

/* The forms of the filters that are typed; `apply` gets their parameters. */
export const typedFilters = (apply) => ({ place: placeForm(apply), date: dateForm(apply) });

const rankOf = (fieldset) => (ORDER.indexOf(fieldset.dataset.facet) + 1) || ORDER.length + 1;
const titled = (facet, title) => h("fieldset", { "data-facet": facet }, h("legend", {}, title));

/* The element with the focus comes back after counts have changed. */
export function facetList({ facets, total }, chosen, toggle, typed) {
  const focus = document.activeElement?.dataset?.id;
  const elements = Object.entries(facets).map(([name, counts]) => parts(name, counts, total, chosen) && group(name, counts, chosen, toggle)).filter(Boolean);
  const forms = { place: typed.place(chosen), date: typed.date(chosen) };
  const ranged = rangeNames.some((name) => chosen.has(name));
  const add = (facet, title) => {
    if (!elements.some((it) => it.dataset.facet === facet)) elements.push(titled(facet, title));
    elements.find((it) => it.dataset.facet === facet).append(forms[facet]);
  };
  if (chosen.has("place_name") || (total > 1 && facets.place?.values.length > 0)) add("place", titleOf("place"));
  if (ranged || (total > 1 && facets.kind?.values.some((it) => it.value.startsWith("data")))) add("date", t("filter.date"));
  if (focus) queueMicrotask(() => document.querySelector(`[data-id="${CSS.escape(focus)}"]`)?.focus());
  return elements.sort((a, b) => rankOf(a) - rankOf(b));
}
