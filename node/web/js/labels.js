/* Names of properties and classes in the reader's language. node/control/i18n/term_label.c does the same. */
import terms from "../terms.json" with { type: "json" };
import { current, known, t } from "./i18n.js";
/** @import { Violation } from "../types.js" */

const messageByProperty = new Map(Object.entries(terms.properties));
const messageByClass = new Map(Object.entries(terms.classes));

export const XSD = "http://www.w3.org/2001/XMLSchema#";

export const prefixes = {
  dcat: "http://www.w3.org/ns/dcat#",
  dct: "http://purl.org/dc/terms/",
  dcatap: "http://data.europa.eu/r5r/",
  foaf: "http://xmlns.com/foaf/0.1/",
  vcard: "http://www.w3.org/2006/vcard/ns#",
  schema: "https://schema.org/",
  xsd: XSD,
};

/** @type {(iri: string) => string} */
export const localName = (iri) => iri.split(/[/#:]/).filter(Boolean).at(-1) ?? iri;

/** @type {(text: string) => boolean} */
export const isIri = (text) => /^[a-z][a-z0-9+.-]*:[^\s<>"{}|\\^`]+$/i.test(text);

/** @type {(text: string) => string} */
export const capitalised = (text) => text.charAt(0).toLocaleUpperCase(current()) + text.slice(1);

/**
 * "Service offering" for gx:ServiceOffering.
 * @type {(iri: string) => string}
 */
const spelledOut = (iri) =>
  capitalised(
    localName(iri)
      .replace(/([a-z])([A-Z])(?=[a-z])/g, (_, a, b) => `${a} ${b.toLowerCase()}`)
      .replaceAll("_", " "),
  );

/**
 * Returns a property's label: the page's translation if there is one, else the given `name`, else words made from
 * the property's IRI.
 * @type {(field: { property: string, name?: string | null }) => string}
 */
export function labelOf({ property, name }) {
  const local = localName(property);
  const key = messageByProperty.get(local) ?? `property.${local}`;
  /* The suffix tells adms:identifier from dct:identifier, which has the same message. */
  if (property === "http://www.w3.org/ns/adms#identifier") return `${t(key)} (ADMS)`;
  const isWellKnown = !property.includes(":") || terms.namespaces.some((it) => property === it + local);
  if (isWellKnown && known(key)) return t(key);
  return name ? capitalised(name) : spelledOut(property);
}

/** @type {(iri: string) => string} */
export function classLabel(iri) {
  const key = messageByClass.get(iri);
  return key ? t(key) : spelledOut(iri);
}

/**
 * Returns a copy of a rule violation in which the class and the property have the labels that the offer editor
 * uses.
 * @type {(violation: Violation) => Violation}
 */
export function labelled(violation) {
  const { focus_class: type, path, label } = violation;
  return {
    ...violation,
    focus_class: type && classLabel(type),
    label: path && isIri(path) ? labelOf({ property: path, name: label ?? undefined }) : label,
  };
}
