/* The built-in form for a service: the names of its fields, and the sections that keep it short. */
import { country, known, t } from "../../js/i18n.js";
import { capitalised, localName, prefixes } from "../../js/labels.js";
/** @import { Field, Form } from "./types.js" */

const GX = "https://w3id.org/gaia-x/development#";

export const SERVICE = `${GX}ServiceOffering`;
export const RESOURCE = `${prefixes.dcat}Resource`;

/* The prefixes of a new service. schema.org has "http" here, as in services that are imported from a spreadsheet. */
export const servicePrefixes = {
  ...prefixes,
  schema: "http://schema.org/",
  gx: GX,
  odrl: "http://www.w3.org/ns/odrl/2/",
};

/** Maps the message key of each section's title to the local names of its properties. */
const sections = {
  "field.price": "offers",
  "filter.size": "additionalProperty isVariantOf",
  "field.labels": "hasCertification",
  "offers.section.location": "hostedOn spatial areaServed",
  "offers.section.law": "publisher provider subContractors possiblePersonalDataTransfers legalDocuments",
  "field.exit": "dataPortability",
  "offers.section.terms": "termsOfService license hasPolicy creativeWorkStatus validFrom validThrough",
};

export const SECTIONS = Object.keys(sections);

/**
 * The message key of each field's label. It is looked up by "Class.property" first, and then by "property".
 * @type {Record<string, string | undefined>}
 */
const labels = {
  additionalType: "field.category",
  offers: "offers.plan",
  additionalProperty: "offers.attribute",
  propertyID: "field.name",
  isVariantOf: "field.variant_of",
  hasCertification: "offers.certificate",
  hostedOn: "field.locations",
  "ServiceOffering.spatial": "offers.regions",
  "Service.areaServed": "offers.regions",
  "ServiceOffering.publisher": "field.provider",
  subContractors: "jurisdiction.subcontractor",
  possiblePersonalDataTransfers: "jurisdiction.transfer",
  legalDocuments: "jurisdiction.governing_law",
  dataPortability: "field.exit",
  creativeWorkStatus: "field.lifecycle",
  validFrom: "field.valid_from",
  validThrough: "field.valid_until",
  expires: "field.valid_until",
  unitText: "offers.unit",
  priceSpecification: "offers.setup_fee",
  minPrice: "offers.min_price",
  maxPrice: "offers.max_price",
  eligibleDuration: "offers.min_term",
  eligibleRegion: "offers.price_place",
  eligibleQuantity: "offers.tier",
  minValue: "offers.tier_from",
  maxValue: "offers.tier_to",
  "QuantitativeValue.unitText": "offers.tier_unit",
  addOn: "offers.add_on",
  billingDuration: "offers.billed_for",
  billingStart: "offers.billed_after",
  priceType: "offers.price_type",
  valueAddedTaxIncluded: "offers.tax_included",
  issuedBy: "offers.auditor",
  legalName: "field.name",
  legalAddress: "jurisdiction.seat",
  headquartersAddress: "jurisdiction.headquarters",
  subOrganisationOf: "jurisdiction.parent",
  applicableJurisdiction: "field.country",
  means: "exit.means",
  formats: "exit.formats",
  pricing: "exit.charges",
  noticePeriod: "exit.notice_period",
  transitionPeriod: "exit.transition_period",
  retrievalPeriod: "exit.retrieval_period",
  deletionTimeframe: "exit.deletion_time",
  documentations: "exit.documentation",
};

/** @type {Record<string, string | undefined>} */
const hints = {
  "Certification.name": "offers.hint.scheme",
  hostedOn: "offers.hint.hosting",
  "Offer.price": "offers.hint.price",
  priceSpecification: "offers.hint.charges",
};

/** The groups that are shown without a click on "Add". */
const OPEN_GROUPS = ["contactPoint", "offers", "dataPortability"];

/**
 * Gives the fields of a built-in service form their labels, hints and sections. A field that has a `name` from the
 * federation's rules gets no label, so that this name is shown. Nested forms have no sections.
 * @type {(form: Form) => Form}
 */
export function arrangeForm(form) {
  if (!form.built_in) return form;
  const owner = localName(form.class ?? "");
  const isRoot = /^Service(Offering)?$/.test(owner);

  /** @type {(field: Field) => Field} */
  const arrange = (field) => {
    const name = localName(field.property);
    const label = labels[`${owner}.${name}`] ?? labels[name];
    const hint = hints[`${owner}.${name}`] ?? hints[name];
    const section = isRoot
      ? Object.entries(sections).find(([, names]) => names.split(" ").includes(name))?.[0]
      : undefined;

    return {
      ...field,
      label: label && !field.name ? capitalised(t(label)) : undefined,
      description: field.description ?? (hint && t(hint)),
      section,
      open: isRoot && OPEN_GROUPS.includes(name),
    };
  };

  return { ...form, fields: form.fields.map(arrange) };
}

/** @type {(code: string) => string} */
export const areaName = (code) => (code === "EEA" ? t("place.EEA") : country(code));

/** @type {(price: string, unit: string) => string} */
function perUnit(price, unit) {
  const key = unit === "once" ? "price.once" : `price.per.${unit.replace("GB", "gigabyte")}`;
  return known(key) ? t(key, { price }) : `${price} (${unit})`;
}

/**
 * "… per gigabyte per month" for "GB-month".
 * @type {(code: string) => string}
 */
export const unitName = (code) => code.split("-").reduce(perUnit, "…");
