/* Words, numbers and dates in the reader's language. */

export const base = new URL("..", import.meta.url); /* of this version's files */

/** The languages of the header's menu: each one's own name, by its tag. */
export const languages = () => Object.fromEntries([...document.querySelectorAll("#language option")].map((it) => [it.lang, it.text]));

/* `names`: how the language calls things, where the browser does not know it; numbers are then written as
 * where English is spoken beside it (Chromium has neither Irish nor Maltese). */
let language = "en", messages = {}, fallback = {}, plural, names, locale = "en";

/** @type {string[]} the reader's language tags: the one chosen here, then all of the browser's */
let wanted = [];

function preferred() {
  const asked = new URLSearchParams(location.search).get("lang");
  const tags = [asked, ...(navigator.languages ?? [])].filter((it) => /^[a-z]{2,3}(-[a-z\d]{1,8})*$/i.test(it ?? ""));
  wanted = [...new Set(tags)].slice(0, 20);
  return document.documentElement.lang;
}

/** @type {(tag: string) => string} */
export const primary = (tag) => tag.split("-")[0].toLowerCase();

/* The page's language in the reader's region: that of a tag in this language, else of any. */
function regional() {
  const placed = wanted.filter((it) => /-[a-z]{2}$/i.test(it)), tag = placed.find((it) => primary(it) === language) ?? placed[0];
  return tag ? `${language}-${tag.slice(-2)}` : language;
}

async function load(name) {
  const answer = await fetch(new URL(`${name}.json`, base));
  if (!answer.ok) throw new Error(`there is no ${name}`);
  return answer.json();
}

export async function start() {
  language = preferred();
  const spoken = Intl.DateTimeFormat.supportedLocalesOf(language).length > 0;
  locale = spoken ? regional() : "en-GB";
  [messages, fallback, names] = await Promise.all([load(`i18n/${language}`), language === "en" ? {} : load("i18n/en"), spoken ? undefined : load(`names/${language}`)]);
  plural = new Intl.PluralRules(language);
}

/** @type {Map<string, Promise<void>>} */
const added = new Map();
/**
 * Adds the messages of a folder that only some pages need.
 * @param {string} folder such as "account/i18n"
 */
export function addMessages(folder) {
  if (!added.has(folder)) {
    added.set(folder, load(`${folder}/${language}`).then((more) => { Object.assign(messages, more); }, (error) => {
      added.delete(folder);
      throw error;
    }));
  }
  return added.get(folder);
}

export const current = () => language;
export const readerLanguages = () => wanted;
export const acceptLanguage = () => wanted.map((it, i) => i > 0 ? `${it};q=${(1 - i / 20).toFixed(2)}` : it).join(",") || language;

export const known = (key) => key in messages || key in fallback;

function template(key, values) {
  const counted = values?.n === undefined ? key : `${key}.${plural.select(values.n)}`;
  const keys = [counted, `${key}.other`, key]; /* a language may have one form where English has two */
  return [messages, fallback].flatMap((all) => keys.map((name) => all[name])).find((text) => text !== undefined) ?? key;
}

const shown = (value) => typeof value === "number" ? number(value) : String(value ?? "");

/* A message with {names} filled in; of two forms, the one that fits the number `n`. */
export function t(key, values) {
  return template(key, values).replace(/\{(\w+)\}/g, (whole, name) => values && name in values ? shown(values[name]) : whole);
}

/* The same with elements in place of some names: a list for h(). */
export function rich(key, values) {
  return template(key, values).split(/(\{\w+\})/).map((part) => {
    const name = /^\{(\w+)\}$/.exec(part)?.[1];
    if (name === undefined || !(name in values)) return part;
    return values[name] instanceof Node ? values[name] : shown(values[name]);
  });
}

export const number = (value) => new Intl.NumberFormat(locale).format(value);
const clock = (value, timeStyle) => new Intl.DateTimeFormat(locale, { timeStyle }).format(new Date(value));
export function date(value) {
  const day = new Date(value);
  if (!names) return new Intl.DateTimeFormat(locale, { dateStyle: "long" }).format(day);
  return names.date.replace("{day}", day.getDate()).replace("{month}", names.months[day.getMonth()]).replace("{year}", day.getFullYear());
}
export const time = (value) => names ? `${date(value)}, ${clock(value, "medium")}` : new Intl.DateTimeFormat(locale, { dateStyle: "medium", timeStyle: "medium" }).format(new Date(value));

const spans = [["year", 31557600], ["month", 2629800], ["week", 604800], ["day", 86400], ["hour", 3600], ["minute", 60], ["second", 1]];
export function ago(value, now = Date.now()) {
  const seconds = (new Date(value).getTime() - now) / 1000;
  if (names) return Math.abs(seconds) < 86400 ? `${date(value)}, ${clock(value, "short")}` : date(value);
  const [unit, span] = spans.find(([, length]) => Math.abs(seconds) >= length) ?? ["second", 1];
  return new Intl.RelativeTimeFormat(locale, { numeric: "auto" }).format(Math.round(seconds / span), unit);
}

export function bytes(value) {
  const units = ["byte", "kilobyte", "megabyte", "gigabyte", "terabyte"];
  let step = 0, left = value;
  while (left >= 1000 && step < units.length - 1) { left /= 1000; step++; }
  return new Intl.NumberFormat(locale, { style: "unit", unit: units[step], unitDisplay: step ? "short" : "long", maximumFractionDigits: left < 10 && step ? 1 : 0 }).format(left);
}

function named(type, code) {
  try {
    return new Intl.DisplayNames(locale, { type, fallback: "code" }).of(code);
  } catch {
    return code; /* no code at all, but what someone wrote */
  }
}
export const country = (code) => /^[A-Za-z]{2}$/.test(code ?? "") ? names?.countries[code.toUpperCase()] ?? named("region", code.toUpperCase()) : code;
export const tongue = (code) => names?.languages[code] ?? named("language", code);
export const list = (items) => names && items.length > 1 ? [items.slice(0, -1).join(", "), items.at(-1)].join(names.and) : new Intl.ListFormat(locale, { type: "conjunction" }).format(items);
