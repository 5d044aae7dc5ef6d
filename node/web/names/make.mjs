/* Writes LANGUAGE.json: the names of countries and languages, and the formats of dates and money. They serve the
 * server-rendered pages, and browsers that have no such names (Chromium knows neither Irish nor Maltese). Run
 * `node node/web/names/make.mjs` with a Node.js that has full ICU data, as the standard build does. */
import { writeFileSync } from "node:fs";

const official = "bg cs da de el en es et fi fr ga hr hu it lt lv mt nl pl pt ro sk sl sv".split(" ");

const spoken = [
  ...official,
  ..."ar be bs ca cy eu fa fy gl he hi is ja ko ku lb mk mo nb nn no oc pl rm ru se sq sr tr uk ur vi zh".split(" "),
];

const letters = [..."ABCDEFGHIJKLMNOPQRSTUVWXYZ"];
const codes = letters.flatMap((a) => letters.map((b) => a + b));

/* Region codes that are retired or are not countries. */
const excludedRegions =
  "AN BU CS DD DY FX HV NH NT QU RH SU TP UK VD YD YU ZR EZ QO UN XA XB ZZ EA IC AC CP CQ DG TA".split(" ");

/**
 * @param {string} language
 * @param {Intl.DisplayNamesType} type
 * @param {string[]} list
 * @returns {Record<string, string>}
 */
function names(language, type, list) {
  const display = new Intl.DisplayNames(language, { type, fallback: "none" });
  return Object.fromEntries(list.map((code) => [code, display.of(code)]).filter(([, name]) => name));
}

/**
 * The date pattern, such as "{day}. {month} {year}", and the months' names in the form that it needs.
 * @param {string} language
 * @returns {{ date: string, months: (string | undefined)[] }}
 */
function dateFormatOf(language) {
  const format = new Intl.DateTimeFormat(language, { dateStyle: "long", timeZone: "UTC" });
  /** @type {(month: number) => Intl.DateTimeFormatPart[]} */
  const parts = (month) => format.formatToParts(Date.UTC(2026, month, 5));
  return {
    date: parts(0)
      .map(({ type, value }) => (type === "literal" ? value : `{${type}}`))
      .join(""),
    months: Array.from({ length: 12 }, (_, month) => parts(month).find(({ type }) => type === "month")?.value),
  };
}

/**
 * The regions that write dates differently, such as "GB IE" for English, grouped by their format.
 * @param {string} language
 * @returns {{ regions: string, date: string }[]}
 */
function regionalDateFormats(language) {
  /** @type {Map<string, string[]>} */
  const groups = new Map();
  for (const region of codes.filter((it) => !excludedRegions.includes(it))) {
    const format = JSON.stringify(dateFormatOf(`${language}-${region}`));
    groups.set(format, [...(groups.get(format) ?? []), region]);
  }
  groups.delete(JSON.stringify(dateFormatOf(language)));
  return [...groups].map(([format, regions]) => ({ regions: regions.join(" "), ...JSON.parse(format) }));
}

/**
 * @param {string} language
 * @returns {string}
 */
function conjunctionOf(language) {
  return new Intl.ListFormat(language, { type: "conjunction" }).formatToParts(["a", "b"])[1].value;
}

/**
 * The money pattern, such as "{amount} {currency}", the euro's sign (Hungarian has none), and the separators.
 * `from` is the least number of digits that are grouped.
 * @param {string} language
 * @returns {{ form: string, euro: string, decimal: string, group: string, from: number }}
 */
function moneyFormatOf(language) {
  const format = new Intl.NumberFormat(language, { style: "currency", currency: "EUR" });
  const parts = format.formatToParts(12345.5);
  /** @type {(type: Intl.NumberFormatPartTypes) => string} */
  const part = (type) => parts.find((it) => it.type === type)?.value ?? "";
  /** @type {Partial<Record<Intl.NumberFormatPartTypes, string>>} */
  const placeholders = { currency: "{currency}", decimal: "{amount}" };
  const form = parts.map(({ type, value }) => (type === "literal" ? value : (placeholders[type] ?? ""))).join("");

  return {
    form,
    euro: part("currency"),
    decimal: part("decimal"),
    group: part("group"),
    from: format.formatToParts(1234.5).some(({ type }) => type === "group") ? 4 : 5,
  };
}

/**
 * By the letters of ISO 8601 durations: "# months" for 1, 2, 3, 5 and 30 of them.
 * @param {string} language
 * @returns {Record<string, string[]>}
 */
function durationsOf(language) {
  /** @type {(unit: string) => string[]} */
  const forms = (unit) =>
    [1, 2, 3, 5, 30].map((n) =>
      new Intl.NumberFormat(language, { style: "unit", unit, unitDisplay: "long" }).format(n).replace(String(n), "#"),
    );

  return { H: forms("hour"), D: forms("day"), W: forms("week"), M: forms("month"), Y: forms("year") };
}

/**
 * The first letter of the plural category of each number from 0 to 199, with "x" for "other". Larger numbers have the
 * category of 100 plus their last two digits.
 * @param {string} language
 * @returns {string}
 */
function pluralsOf(language) {
  const rules = new Intl.PluralRules(language);
  return Array.from({ length: 200 }, (_, n) => rules.select(n).replace("other", "x")[0]).join("");
}

/**
 * By unit and by the letter of a plural category: "# days ago".
 * @param {string} language
 * @returns {Record<string, Record<string, string>>}
 */
function agesOf(language) {
  const format = new Intl.RelativeTimeFormat(language);
  const plurals = pluralsOf(language);
  /** @type {Intl.RelativeTimeFormatUnit[]} */
  const units = ["second", "minute", "hour", "day", "week", "month", "year"];
  /** @type {(unit: Intl.RelativeTimeFormatUnit, letter: string) => string} */
  const form = (unit, letter) => {
    const n = plurals.indexOf(letter, 1);
    return format.format(-n, unit).replace(String(n), "#");
  };
  /** @type {(unit: Intl.RelativeTimeFormatUnit) => Record<string, string>} */
  const forms = (unit) => Object.fromEntries([...new Set(plurals)].map((letter) => [letter, form(unit, letter)]));
  return Object.fromEntries(units.map((unit) => [unit, forms(unit)]));
}

/**
 * What a language calls itself, as the first word of a sentence.
 * @param {string} language
 * @returns {string}
 */
const ownNameOf = (language) => names(language, "language", [language])[language].replace(/^./u, (it) => it.toUpperCase());

for (const language of official) {
  if (!Intl.DisplayNames.supportedLocalesOf([language]).length)
    throw new Error(`no names in ${language}: Node.js was built without them`);
  const parts = {
    ...dateFormatOf(language),
    regional: regionalDateFormats(language),
    and: conjunctionOf(language),
    money: moneyFormatOf(language),
    durations: durationsOf(language),
    plurals: pluralsOf(language),
    ages: agesOf(language),
    own_name: ownNameOf(language),
    countries: names(
      language,
      "region",
      codes.filter((it) => !excludedRegions.includes(it)),
    ),
    languages: names(language, "language", spoken),
  };
  const lines = Object.entries(parts).map(([key, value]) => `  ${JSON.stringify(key)}: ${JSON.stringify(value)}`);
  writeFileSync(new URL(`${language}.json`, import.meta.url), `{\n${lines.join(",\n")}\n}\n`);
}
