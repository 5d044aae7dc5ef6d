/* Formatting of texts, dates and links from /v1. */
import { h } from "./dom.js";
import { date, primary, readerLanguages, t } from "./i18n.js";
/** @import { Text } from "../types.js" */

/* -- texts in several languages ------------------------------------------------------------------ */

/**
 * The text in the first of the reader's languages that has one, else in English, else in the document's own,
 * else an untagged one, else the first. The server's fc_desc_text_for does the same.
 * @param {Text[]} [texts]
 * @param {string} [documentLanguage] the document's language
 * @returns {{ text?: string, language?: string }}
 */
export function textFor(texts = [], documentLanguage = undefined) {
  /**
   * Prefers the exact tag, such as "de-AT", and then any tag with the same primary language, "de".
   * @type {(tag: string) => Text | undefined}
   */
  const findInLanguage = (tag) =>
    texts.find((it) => (it.language ?? documentLanguage)?.toLowerCase() === tag.toLowerCase()) ??
    texts.find((it) => primary(it.language ?? documentLanguage ?? "") === primary(tag));

  const best =
    [...readerLanguages(), "en"].map(findInLanguage).find(Boolean) ??
    texts.find((it) => documentLanguage && primary(it.language ?? "") === primary(documentLanguage)) ??
    texts.find((it) => !it.language) ??
    texts[0];
  return best ? { text: best.text, language: best.language ?? documentLanguage } : {};
}

/**
 * Chooses a text from an entry's summary, as textFor() does. `plain` is the main text, `texts` maps language tags
 * to translations, and `language` is the document's language.
 * @param {Record<string, string>} [texts]
 * @param {string} [plain]
 * @param {string} [language]
 * @returns {{ text?: string, language?: string }}
 */
export function inLanguage(texts, plain, language) {
  const all = Object.entries(texts ?? {}).map(([tag, text]) => ({ text, language: tag }));
  const main = all.find((it) => it.text === plain);
  /* If the main text is among the translations, that reveals its language. Otherwise it is added without a tag. */
  return textFor(plain === undefined || main ? all : [{ text: plain }, ...all], main?.language ?? language);
}

/**
 * Formats a date in the reader's language. The date is read as local noon, so that it is the same day in every time
 * zone. Text that is not a full date, such as "2024-05", is returned unchanged.
 * @type {(text: string) => string}
 */
export const day = (text) => {
  const noon = `${text.slice(0, 10)}T12:00:00`;
  return /^\d{4}-\d\d-\d\d/.test(text) && !Number.isNaN(Date.parse(noon)) ? date(noon) : text;
};

/**
 * A segment of a URL without its escapes.
 * @param {string} segment
 * @returns {string}
 */
export function decodeSegment(segment) {
  try {
    return decodeURIComponent(segment);
  } catch {
    return segment;
  }
}

/**
 * Licences keep their proper names in all languages, but the public domain has none.
 * @type {(name: string) => string}
 */
export const licenseWord = (name) => (name === "Public domain" ? t("license.public-domain") : name);

/* -- links --------------------------------------------------------------------------------------- */

/** @type {(text: string) => boolean} */
export const isLink = (text) => /^(?:https?|ftp):\/\//i.test(text);

/**
 * A URL without its scheme, and cut if it is long; other text is unchanged.
 * @type {(text: string) => string}
 */
export const shortUrl = (text) =>
  isLink(text) ? text.replace(/^\w+:\/\/(?:www\.)?|\/$/g, "").replace(/^(.{56}).{4,}$/u, "$1…") : text;

/**
 * If `text` is a URL, returns a link that is labelled `words` and opens in a new tab. Otherwise returns `text`.
 * @type {(text: string, words?: string) => HTMLElement | string}
 */
export const link = (text, words = text) =>
  isLink(text)
    ? h("a", { href: text, rel: "noreferrer noopener", target: "_blank", "data-elsewhere": words !== text }, words)
    : text;

/** @type {(id: string) => string} */
export const providerLink = (id) => `/provider?id=${encodeURIComponent(id)}`;
