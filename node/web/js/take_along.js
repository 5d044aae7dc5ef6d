/* Download of search results, as CSV or as the JSON of /v1. */
import { entryLink } from "./api.js";
import { h, icon, replace, rooted, save, say } from "./dom.js";
import { placesOf, priceOf } from "./facts_text.js";
import { country, number, t } from "./i18n.js";
import { offeredBy } from "./same_party.js";
import { calledBy, isDecrypted, told } from "./states.js";
/** @import { Hit, Problem, SearchPage } from "../types.js" */

const MOST = 10000;

/**
 * Escapes values that a spreadsheet would run as formulas (OWASP, CSV injection), including full-width forms.
 * @type {(text: string) => string}
 */
const safe = (text) => /^[\s]*[=+\-@\t\r\uff1d\uff0b\uff0d\uff20]/.test(text) ? `'${text}` : text;
/** @type {(value: unknown) => string} */
const cell = (value) => `"${safe(String(value ?? "")).replaceAll('"', '""')}"`;

/** @type {() => [title: string, show: (hit: Hit) => string | null | undefined][]} */
const columns = () => [
  ["field.name", (it) => it.name?.text || calledBy(it.kind, offeredBy(it), it.key)], ["field.kind", (it) => it.kind && t(`kind.${it.kind.replaceAll(" ", "_")}`)], ["field.provider", offeredBy], ["field.country", (it) => it.country && country(it.country)],
  ["field.price", (it) => priceOf(it.facts ?? {})], ["field.labels", (it) => it.facts?.labels?.join(", ")], ["field.locations", (it) => it.facts?.locations && placesOf(it.facts.locations)],
  ["field.license", (it) => it.licenses?.join(", ")], ["field.formats", (it) => it.formats?.join(", ")],
  ["participant.state", (it) => t(`state.${it.status}`) + (isDecrypted(it) ? `, ${t("state.restricted")}` : "")], ["provenance.participant", (it) => it.participant_name], ["provenance.key", (it) => it.key], ["export.address", (it) => new URL(rooted(entryLink(it.participant, it.key_hash)), location.origin).href],
];

/**
 * In locales with a decimal comma, spreadsheets separate columns with semicolons.
 * @param {Hit[]} hits
 * @returns {string}
 */
export function asTable(hits) {
  const comma = number(1.5).includes(","), line = (/** @type {unknown[]} */ cells) => cells.map(cell).join(comma ? ";" : ",");
  const all = columns();
  return `\ufeff${[line(all.map(([title]) => t(title))), ...hits.map((hit) => line(all.map(([, show]) => show(hit))))].join("\r\n")}\r\n`;
}

/**
 * `ask({ cursor, limit })` gives a page of the result.
 * @param {(how: { cursor?: string | null, limit: number }) => Promise<SearchPage>} ask
 * @returns {HTMLElement}
 */
export function takeAlong(ask) {
  const progress = h("span", { class: "small muted", role: "status" });
  const read = async () => {
    /** @type {Hit[]} */
    const hits = [];
    /** @type {string | null | undefined} */
    let cursor;
    do {
      const page = await ask({ cursor, limit: 200 });
      hits.push(...page.hits.filter((it) => !it.partial || page.total === 0));
      cursor = page.next;
      replace(progress, t("export.busy", { done: hits.length, all: page.total }));
    } while (cursor && hits.length < MOST);
    replace(progress, cursor && t("export.cut", { n: MOST }));
    return hits;
  };
  /** @type {(name: string, write: (hits: Hit[]) => void) => HTMLElement} */
  const button = (name, write) => h("button", { class: "button quiet small", type: "button", on: { click: async (/** @type {MouseEvent} */ event) => {
    const it = /** @type {HTMLButtonElement} */ (event.currentTarget);
    it.disabled = true;
    try {
      write(await read());
    } catch (problem) {
      const { title } = told(/** @type {Problem} */ (problem));
      replace(progress, title);
      say(title);
    }
    it.disabled = false;
  } } }, icon("down"), t(`export.${name}`));
  return h("div", { class: "row taking", role: "group", "aria-label": t("export.label") },
    button("csv", (hits) => save(asTable(hits), "fedcat.csv", "text/csv;charset=utf-8")),
    button("json", (hits) => save(JSON.stringify({ address: location.href, hits }, null, 2), "fedcat.json", "application/json")), progress);
}
