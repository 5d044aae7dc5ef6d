/* Chooses among the translations of a text. */
import { primary, readerLanguages } from "./i18n.js";
/** @import { Text } from "../types.js" */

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
