/* Names of properties and classes in the reader's language. */
import { current, known, t } from "./i18n.js";
/** @import { Violation } from "../types.js" */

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

/**
 * Maps a message key to the local names of the properties that it labels. Other properties use "property.NAME", if
 * it exists.
 */
const propertiesByMessage = {
  "field.description": "description",
  "field.name": "name fn",
  "field.keywords": "keyword keywords",
  "field.themes": "theme",
  "field.publisher": "publisher",
  "field.provider": "provider",
  "field.contact": "contactPoint",
  "files.title": "distribution",
  "field.homepage": "landingPage homepage hasURL url",
  "field.access_rights": "accessRights",
  "field.frequency": "accrualPeriodicity",
  "field.languages": "language",
  "field.published": "issued",
  "field.modified": "modified",
  "field.period": "temporal",
  "facet.name.place": "spatial areaServed",
  "field.creators": "creator",
  "field.identifiers": "identifier",
  "provenance.version": "version",
  "field.documentation": "page",
  "field.legislation": "applicableLegislation",
  "field.hvd": "hvdCategory",
  "field.license": "license",
  "facet.name.format": "format",
  "field.standards": "conformsTo",
  "filter.from": "startDate",
  "filter.to": "endDate",
  "field.price": "offers price",
  "field.terms": "termsOfService",
  "field.rights": "rights",
  "field.conditions": "hasPolicy",
  "field.kind": "type",
  "field.alternative": "alternative",
  "field.bbox": "bbox",
  "kind.data_service": "accessService",
  "kind.dataset": "servesDataset",
  "facet.name.state": "status",
  "property.email": "hasEmail mbox",
};

const messageByProperty = new Map(
  Object.entries(propertiesByMessage).flatMap(([key, names]) => names.split(" ").map((name) => [name, key])),
);

/** The well-known vocabularies. Properties from other namespaces do not get the page's translations. */
const namespaces = [
  ...Object.values(prefixes),
  "http://schema.org/",
  "http://www.w3.org/ns/adms#",
  "http://spdx.org/rdf/terms#",
  "http://www.w3.org/ns/odrl/2/",
  "http://www.w3.org/ns/prov#",
];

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
  const isWellKnown = !property.includes(":") || namespaces.some((it) => property === it + local);
  if (isWellKnown && known(key)) return t(key);
  return name ? capitalised(name) : spelledOut(property);
}

/** @type {Record<string, string | undefined>} */
const classes = {
  "dcat:Dataset": "kind.dataset",
  "dcat:DataService": "kind.data_service",
  "dcat:Distribution": "files.title",
  "dcat:DatasetSeries": "property.inSeries",
  "dct:LicenseDocument": "field.license",
  "dct:Location": "facet.name.place",
};

/** @type {(iri: string) => string} */
export function classLabel(iri) {
  const key = classes[iri.replace(prefixes.dcat, "dcat:").replace(prefixes.dct, "dct:")];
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
