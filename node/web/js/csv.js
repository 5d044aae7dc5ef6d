/* Tables for spreadsheets. */
import { save } from "./dom.js";
import { number } from "./i18n.js";

/**
 * Escapes values that a spreadsheet would run as formulas (OWASP, CSV injection), including full-width forms.
 * @type {(text: string) => string}
 */
const escapeFormula = (text) => (/^[\s]*[=+\-@\t\r\uff1d\uff0b\uff0d\uff20]/.test(text) ? `'${text}` : text);

/**
 * Only text is quoted, so that a spreadsheet can calculate with numbers.
 * @type {(value: unknown, decimalMark: string) => string}
 */
const cellText = (value, decimalMark) =>
  typeof value === "number"
    ? String(value).replace(".", decimalMark)
    : `"${escapeFormula(String(value ?? "")).replaceAll('"', '""')}"`;

/**
 * Returns the lines as CSV, after a byte order mark that identifies it as UTF-8. In locales with a decimal comma,
 * spreadsheets expect semicolons between the columns.
 * @param {unknown[][]} lines
 * @returns {string}
 */
export function csvOf(lines) {
  const [separator, decimalMark] = number(1.5).includes(",") ? [";", ","] : [",", "."];
  const lineOf = (/** @type {unknown[]} */ cells) => cells.map((it) => cellText(it, decimalMark)).join(separator);
  return `\ufeff${lines.map((cells) => `${lineOf(cells)}\r\n`).join("")}`;
}

/** @type {(text: string, name: string) => void} */
export const saveCsv = (text, name) => save(text, name, "text/csv;charset=utf-8");
