/* Finds the titles and prices of the entries that a change names. They come from a search at the time of asking, so an
 * entry that was deleted, erased or taken down has none. Restricted offers get none either, even for their readers. */
import { get, WITH_ROWS } from "./api.js";
/** @import { Hit } from "../types.js" */

const QUERY_BYTES_MAX = 1000;

/**
 * Splits the keys into queries that the node accepts. A key that fits into none is left out.
 * @param {string[]} keys
 * @returns {string[]}
 */
function queriesFor(keys) {
  /** @type {(text: string) => boolean} */
  const fits = (text) => new TextEncoder().encode(text).length <= QUERY_BYTES_MAX;
  /** @type {string[]} */
  const queries = [];
  for (const term of keys.filter((key) => !/["\s]/.test(key)).map((key) => `key:"${key}"`).filter(fits)) {
    const longer = `${queries.at(-1)} OR ${term}`;
    if (queries.length > 0 && fits(longer)) queries[queries.length - 1] = longer;
    else queries.push(term);
  }
  return queries;
}

/**
 * @param {string} participant
 * @param {{ op: string, key: string, restricted?: boolean }[]} ops
 * @returns {Promise<Map<string, Hit>>} by key; without those that cannot be found
 */
export async function findTitles(participant, ops) {
  const keys = ops.filter((it) => it.op !== "delete" && !it.restricted).map((it) => it.key);
  /** @type {(q: string) => Promise<Hit[]>} */
  const search = (q) =>
    get("/v1/search", { query: [["q", q], ["participant", participant], ["supporting", "true"], ["limit", "100"], WITH_ROWS] }).then(
      (page) => page.hits,
      () => [],
    );
  const hits = (await Promise.all(queriesFor(keys).map(search))).flat();
  return new Map(hits.filter((hit) => !hit.restricted && keys.includes(hit.key)).map((hit) => [hit.key, hit]));
}
