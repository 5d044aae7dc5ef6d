/* Names of properties, classes and choices in the reader's language. */
import { current, known, t, tongue } from "../../js/i18n.js";
import { isIri, localName, prefixes } from "./values.js";
/** @import { Choice, Field } from "./types.js" */
/** @import { Violation } from "../../types.js" */

/* By message: the properties that it names. Others have "offers.property.NAME", or none. */
const shared = {
  "field.description": "description", "field.name": "name fn", "field.keywords": "keyword keywords", "field.themes": "theme",
  "field.publisher": "publisher", "field.provider": "provider", "field.contact": "contactPoint", "files.title": "distribution",
  "field.homepage": "landingPage homepage hasURL url", "field.access_rights": "accessRights", "field.frequency": "accrualPeriodicity",
  "field.languages": "language", "field.published": "issued", "field.modified": "modified", "field.period": "temporal",
  "facet.name.place": "spatial areaServed", "field.creators": "creator", "field.identifiers": "identifier", "provenance.version": "version",
  "field.documentation": "page", "field.legislation": "applicableLegislation", "field.hvd": "hvdCategory", "field.license": "license",
  "facet.name.format": "format", "field.standards": "conformsTo", "filter.from": "startDate", "filter.to": "endDate",
  "field.price": "offers price", "field.terms": "termsOfService", "field.rights": "rights", "field.conditions": "hasPolicy",
  "field.kind": "type", "field.alternative": "alternative", "field.bbox": "bbox", "kind.data_service": "accessService",
  "kind.dataset": "servesDataset", "facet.name.state": "status", "offers.property.email": "hasEmail mbox",
};
const messages = new Map(Object.entries(shared).flatMap(([key, names]) => names.split(" ").map((name) => [name, key])));
const namespaces = [...Object.values(prefixes), "http://schema.org/", "http://www.w3.org/ns/adms#", "http://spdx.org/rdf/terms#", "http://www.w3.org/ns/odrl/2/",
  "http://www.w3.org/ns/prov#"];

/** @type {(text: string) => string} */
const capitalised = (text) => text.charAt(0).toLocaleUpperCase(current()) + text.slice(1);
/**
 * "Service offering" for gx:ServiceOffering.
 * @type {(iri: string) => string}
 */
const spelledOut = (iri) => capitalised(localName(iri).replace(/([a-z])([A-Z])(?=[a-z])/g, (_, a, b) => `${a} ${b.toLowerCase()}`).replaceAll("_", " "));

/** @type {(field: Pick<Field, "property" | "name">) => string} */
export function labelOf({ property, name }) {
  const local = localName(property), key = messages.get(local) ?? `offers.property.${local}`;
  if (property === "http://www.w3.org/ns/adms#identifier") return `${t(key)} (ADMS)`;
  const usual = !property.includes(":") || namespaces.some((it) => property === it + local);
  return usual && known(key) ? t(key) : name ? capitalised(name) : spelledOut(property);
}

/** @type {Record<string, string | undefined>} */
const classes = {
  "dcat:Dataset": "kind.dataset", "dcat:DataService": "kind.data_service", "dcat:Distribution": "files.title",
  "dcat:DatasetSeries": "offers.property.inSeries",
};
/** @type {(iri: string) => string} */
export function classLabel(iri) {
  const key = classes[iri.replace(prefixes.dcat, "dcat:")];
  return key ? t(key) : spelledOut(iri);
}

/**
 * A violation that names its class and property as the form does.
 * @type {(violation: Violation) => Violation}
 */
export function labelled(violation) {
  const { focus_class: type, path, label } = violation;
  return { ...violation, focus_class: type && classLabel(type), label: path && isIri(path) ? labelOf({ property: path, name: label ?? undefined }) : label };
}

/** @type {(field: Field, choice: Choice) => string} */
export function choiceLabel({ list }, { value, code, label, literal }) {
  if (list === "language" && code && tongue(code) !== code) return capitalised(tongue(code));
  const key = `${list}.${code}`;
  return code && known(key) ? capitalised(t(key)) : label ?? (literal ? value : localName(value));
}

/* What most providers choose from the long lists. */
/** @type {Record<string, string[] | undefined>} */
export const common = {
  license: ["CC0-1.0", "CC-BY-4.0", "CC-BY-SA-4.0", "ODbL-1.0"],
  format: ["CSV", "XLSX", "JSON", "XML", "GEOJSON", "PDF"],
};
