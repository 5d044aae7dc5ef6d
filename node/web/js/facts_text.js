/* Formatting of an offer's facts from /v1, such as price, licence and policy. */
import { h } from "./dom.js";
import { country, currency, current, date, known, list, t, tongue } from "./i18n.js";
import { hostOf } from "./search_facets.js";
/** @import { Content, Hit } from "../types.js" */

/** @typedef {Hit["facts"]} Facts */

/* -- texts in several languages ------------------------------------------------------------------ */

/** @type {(a: string, b: string) => boolean} */
const same = (a, b) => a.slice(0, 2).toLowerCase() === b.slice(0, 2).toLowerCase();

/**
 * { text, language } in the reader's language if available, else the document's first.
 * @param {Record<string, string>} [texts]
 * @param {string} [plain]
 * @param {string} [language]
 * @returns {{ text?: string, language?: string }}
 */
export function inLanguage(texts, plain, language) {
  const all = Object.entries(texts ?? {}), mine = all.find(([tag]) => same(tag, current()));
  if (mine) return { text: mine[1], language: mine[0] };
  const shown = all.find(([, text]) => text === plain);
  return { text: plain ?? all[0]?.[1], language: shown?.[0] ?? (plain === undefined ? all[0]?.[0] : all.length ? undefined : language) };
}
/** @type {(texts?: Record<string, string>, shown?: string) => string[]} */
export const others = (texts, shown) => Object.keys(texts ?? {}).filter((tag) => tag !== shown);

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
const lastOf = (iri) => iri.replace(/[/#]+$/, "").split(/[/#]/).at(-1) ?? "";
/** @type {(prefix: string, code: string) => string} */
export const inWords = (prefix, code) => known(`${prefix}.${code}`) ? t(`${prefix}.${code}`) : code.replaceAll("_", " ");

/**
 * "http://…/licence/CC_BY_4_0" and "https://creativecommons.org/licenses/by/4.0/" are both CC BY 4.0.
 * @param {string} text
 * @returns {string}
 */
export function licenceOf(text) {
  const commons = /creativecommons\.org\/licenses\/([a-z-]+)\/(\d\.\d)/i.exec(text);
  if (commons) return `CC ${commons[1].toUpperCase()} ${commons[2]}`;
  if (/creativecommons\.org\/publicdomain\/zero/i.test(text)) return "CC0";
  if (/authority\/licence\//.test(text)) return lastOf(text).replace(/^CC_BY/, "CC BY").replace(/_(\d+)_(\d+)$/, " $1.$2").replace("BYSA", "BY-SA").replace("BYNC", "BY-NC").replaceAll("_", " ");
  if (/^https?:\/\/(?:www\.)?(?:spdx\.org|opensource\.org)\//.test(text)) return lastOf(text).replace(/\.html$/, "");
  return /^https?:/.test(text) ? hostOf(text) : text;
}

/** @type {(codes: string[]) => string} */
export const placesOf = (codes) => list(codes.map((it) => /^https?:/.test(it) ? lastOf(it) : country(it)));
/** @type {(tags: string[]) => string} */
export const languagesOf = (tags) => list(tags.map(tongue));

/**
 * "JSON_LD" of the EU's list of file types.
 * @type {(codes: string[]) => string}
 */
export const formatsOf = (codes) => codes.map((it) => it.replaceAll("_", " ")).join(", ");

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

/**
 * The two or three most important facts, in that order.
 * @param {Facts} [facts]
 * @returns {string[]}
 */
export function deciding(facts = {}) {
  const { labels = [], locations = [], formats = [], access_rights: access, license = "" } = facts, licence = licenceOf(license);
  return [
    priceOf(facts),
    labels.length > 0 && (labels.length > 1 ? t("card.labels", { label: short(labels[0]), n: labels.length - 1 }) : short(labels[0])),
    locations.length > 0 && t("card.locations", { places: placesOf(locations) }),
    (licence === license || licence !== hostOf(license)) && short(licence), /* an address alone says nothing */
    access && known(`access.${access}`) && t(`access.${access}`),
    formats.length > 0 && short(formatsOf(formats.slice(0, 3))),
  ].filter(Boolean).slice(0, 3);
}

/**
 * @param {Facts} [facts]
 * @returns {Content}
 */
export function decidingList(facts) {
  const words = deciding(facts);
  return words.length > 0 && h("ul", { class: "deciding" }, words.map((it) => h("li", {}, it)));
}

/* -- links --------------------------------------------------------------------------------------- */

/** @type {(text: string) => boolean} */
const isLink = (text) => /^https?:\/\//.test(text);
/** @type {(text: string, words?: string) => HTMLElement | string} */
export const link = (text, words = text) => isLink(text) ? h("a", { href: text, rel: "noreferrer noopener", target: "_blank", "data-elsewhere": words !== text }, words) : text;
/** @type {(id: string) => string} */
export const providerLink = (id) => `/provider?id=${encodeURIComponent(id)}`;
