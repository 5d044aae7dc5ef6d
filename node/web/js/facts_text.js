/* Formatting of an offer's facts from /v1, such as price, licence and policy. */
import { h } from "./dom.js";
import { country, currency, date, known, list, primary, readerLanguages, t } from "./i18n.js";
/** @import { Content, Hit, Text, Value } from "../types.js" */

/** @typedef {Hit["facts"]} Facts */

/* -- texts in several languages ------------------------------------------------------------------ */

/**
 * The text in the first of the reader's languages that has one, else in English, else in the document's own,
 * else an untagged one, else the first. The server's fc_desc_text_for does the same.
 * @param {Text[]} [texts]
 * @param {string} [own] the document's language
 * @returns {{ text?: string, language?: string }}
 */
export function textFor(texts = [], own = undefined) {
  /** @type {(tag: string) => Text | undefined} */
  const written = (tag) => texts.find((it) => (it.language ?? own)?.toLowerCase() === tag.toLowerCase()) ?? texts.find((it) => primary(it.language ?? own ?? "") === primary(tag));
  const best = [...readerLanguages(), "en"].map(written).find(Boolean) ?? texts.find((it) => own && primary(it.language ?? "") === primary(own))
    ?? texts.find((it) => !it.language) ?? texts[0];
  return best ? { text: best.text, language: best.language ?? own } : {};
}

/**
 * The same for an entry's summary, which has its main text and the translations by language.
 * @param {Record<string, string>} [texts]
 * @param {string} [plain]
 * @param {string} [language]
 * @returns {{ text?: string, language?: string }}
 */
export function inLanguage(texts, plain, language) {
  const all = Object.entries(texts ?? {}).map(([tag, text]) => ({ text, language: tag })), own = all.find((it) => it.text === plain);
  return textFor(plain === undefined || own ? all : [{ text: plain }, ...all], own?.language ?? language);
}

/**
 * A date as precise as the document gives it, and the same day in every time zone.
 * @type {(text: string) => string}
 */
export const day = (text) => {
  const noon = `${text.slice(0, 10)}T12:00:00`;
  return /^\d{4}-\d\d-\d\d/.test(text) && !Number.isNaN(Date.parse(noon)) ? date(noon) : text;
};

/* -- money --------------------------------------------------------------------------------------- */

/**
 * UN/CEFACT's codes, and what people write in their place.
 * @type {[RegExp, string][]}
 */
const units = [[/^(MON|month(ly)?|p1m|monat(lich)?|mois|mensuel)$/i, "month"], [/^(ANN|year(ly)?|p1y|jahr|jährlich|an|annuel)$/i, "year"],
  [/^(HUR|hour(ly)?|pt1h|stunde|heure)$/i, "hour"], [/^(DAY|day|daily|p1d|tag|jour)$/i, "day"], [/^(C62|H87|EA|each|unit|call|request)$/i, "use"], [/^(E34|GB|gigabyte)$/i, "gigabyte"]];

/**
 * @param {Facts} facts
 * @returns {string | undefined}
 */
export function priceOf({ price, currency: code, price_unit: unit, free }) {
  if (price === undefined) return free ? t("price.free") : undefined;
  const amount = /^\d+(?:[.,]\d+)?$/.test(price.trim()) ? Number(price.replace(",", ".")) : undefined;
  if (amount === 0) return t("price.free");
  const told = amount === undefined ? price : currency(amount, code), known_unit = unit && units.find(([pattern]) => pattern.test(unit.trim()));
  if (!unit) return told;
  return known_unit ? t(`price.per.${known_unit[1]}`, { price: told }) : t("price.per.other", { price: told, unit });
}

/* -- codes --------------------------------------------------------------------------------------- */

/** @type {(iri: string) => string} */
export const lastOf = (iri) => iri.replace(/[/#]+$/, "").split(/[/#]/).at(-1) ?? "";
/**
 * A segment of a URL without its escapes.
 * @param {string} segment
 * @returns {string}
 */
export function decoded(segment) {
  try {
    return decodeURIComponent(segment);
  } catch {
    return segment;
  }
}
/** @type {(prefix: string, code: string) => string} */
export const inWords = (prefix, code) => known(`${prefix}.${code}`) ? t(`${prefix}.${code}`) : code.replaceAll("_", " ");

/**
 * Licences keep their proper names in all languages, but the public domain has none.
 * @type {(name: string) => string}
 */
export const licenseWord = (name) => name === "Public domain" ? t("license.public-domain") : name;
/** @type {(value: Value, own?: string) => string} */
export const nameOf = (value, own) => (!value.code && textFor(value.labels, own).text) || licenseWord(value.name);
/** @type {(value: Value, own?: string) => string} */
export const formatName = (value, own) => isLink(nameOf(value, own)) ? lastOf(nameOf(value, own)) : nameOf(value, own);
/**
 * Its name, as a link if it has a web address.
 * @type {(value: Value, own?: string) => Content}
 */
export const linked = (value, own) => value.iri && isLink(value.iri) ? link(value.iri, shortUrl(nameOf(value, own))) : nameOf(value, own);

/** @type {(codes: string[]) => string} */
export const placesOf = (codes) => list(codes.map((it) => country(/^https?:/.test(it) ? lastOf(it) : it)));

/**
 * A rule of a policy as a sentence; undefined if it is trivial or unknown.
 * @param {string} rule
 * @returns {string | undefined}
 */
export function ruleOf(rule) {
  const [kind, action, operand, operator, ...rest] = rule.split(" "), value = rest.join(" ");
  if (operand === undefined) return kind !== "permission" && known(`rule.${kind}.${action}`) ? t(`rule.${kind}.${action}`) : undefined;
  if (kind !== "permission") return undefined;
  if (operand === "spatial") return t("rule.spatial", { places: placesOf(value.split(",")) });
  if (operand === "purpose") return t("rule.purpose", { purposes: list(value.split(",").map((it) => inWords("purpose", it))) });
  return operand === "dateTime" && operator.startsWith("lt") && !Number.isNaN(Date.parse(value)) ? t("rule.until", { date: date(value) }) : undefined;
}

const LONG = 40;
/** @type {(text: string) => string} */
const short = (text) => text.length > LONG ? `${text.slice(0, LONG - 1)}…` : text;

/** @type {(names: string[], n: number) => string[]} */
const firstOf = (names, n) => {
  const named = names.filter((it) => !isLink(it)).map(short); /* a URL alone tells the reader nothing */
  return named.length > n ? [...named.slice(0, n - 1), t("card.labels", { label: named[n - 1], n: named.length - n })] : named;
};

/**
 * The facts that a card shows: price, certification and location, or formats and licences.
 * @param {Hit} hit
 * @returns {Content}
 */
export function decidingList({ facts = {}, formats = [], licenses = [] }) {
  const { labels = [], locations = [], access_rights: access } = facts;
  const words = [priceOf(facts), ...firstOf(labels, 1), locations.length > 0 && t("card.locations", { places: placesOf(locations) }), ...firstOf(licenses.map(licenseWord), 2),
    access && access !== "PUBLIC" && known(`access.${access}`) && t(`access.${access}`)].filter(Boolean);
  const items = [...firstOf(formats, 5).map((it) => h("li", { class: "format" }, it)), ...words.map((it) => h("li", {}, it))];
  return items.length > 0 && h("ul", { class: "deciding" }, items);
}

/* -- links --------------------------------------------------------------------------------------- */

/** @type {(text: string) => boolean} */
export const isLink = (text) => /^(?:https?|ftp):\/\//i.test(text);
/**
 * A URL without its scheme, and cut if it is long; other text is unchanged.
 * @type {(text: string) => string}
 */
export const shortUrl = (text) => isLink(text) ? text.replace(/^\w+:\/\/(?:www\.)?|\/$/g, "").replace(/^(.{56}).{4,}$/u, "$1…") : text;
/** @type {(text: string, words?: string) => HTMLElement | string} */
export const link = (text, words = text) => isLink(text) ? h("a", { href: text, rel: "noreferrer noopener", target: "_blank", "data-elsewhere": words !== text }, words) : text;
/** @type {(id: string) => string} */
export const providerLink = (id) => `/provider?id=${encodeURIComponent(id)}`;
