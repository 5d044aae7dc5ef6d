/* Converts between the names of countries and their IRIs in the EU's vocabulary, as the spreadsheet import does. A
 * field's `countries` maps two-letter ISO codes to the three-letter codes with which those IRIs end. */
import { country, current, languages } from "../../js/i18n.js";
/** @import { Field } from "./types.js" */

const COUNTRIES = "http://publications.europa.eu/resource/authority/country/";

/** @type {(text: string) => string} */
const foldName = (text) =>
  text
    .normalize("NFD")
    .replace(/[^\p{L}]/gu, "")
    .toLowerCase();

/** @type {Map<string, string> | undefined} */
let codeOfName;

/**
 * Maps each country's folded name, in every language of the page, to its two-letter code.
 * @type {(codes: string[]) => Map<string, string>}
 */
function indexByName(codes) {
  const all = Object.keys(languages()).map((tag) => new Intl.DisplayNames(tag, { type: "region" }));
  /** @type {((code: string) => string | undefined)[]} */
  const namers = [...all.map((it) => it.of.bind(it)), country]; /* the reader's language wins */
  return new Map(
    namers.flatMap((nameOf) =>
      codes.map((code) => /** @type {[string, string]} */ ([foldName(nameOf(code) ?? code), code])),
    ),
  );
}

/**
 * The IRI for a country's code, or for its name in one of the EU's languages. Three-letter codes must be in
 * capitals, since "Bra" is a town.
 * @type {(field: Field, text: string) => string | undefined}
 */
export function countryIri({ countries = {} }, text) {
  codeOfName ??= indexByName(Object.keys(countries));
  let code = "";
  if (/^[a-z]{2}$/i.test(text)) code = text.toUpperCase();
  else if (!/\d/.test(text)) code = codeOfName.get(foldName(text)) ?? "";
  const alpha3 = countries[code] ?? Object.values(countries).find((it) => it === text);
  return alpha3 && COUNTRIES + alpha3;
}

/**
 * The name of the country that has this IRI; any other IRI as it is.
 * @type {(field: Field, iri: string) => string}
 */
export function placeName({ countries = {} }, iri) {
  const code = Object.keys(countries).find((it) => COUNTRIES + countries[it] === iri);
  return code ? country(code) : iri;
}

/** @type {(field: Field) => string[]} */
export const countryNames = ({ countries = {} }) =>
  Object.keys(countries)
    .map(country)
    .sort((a, b) => a.localeCompare(b, current()));
