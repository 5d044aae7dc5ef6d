/* Decides where each group of filters is shown, as node/http/html/search/filter_groups.c does. */
import { attributes, filterGroups } from "./facets.js";
/** @import { SearchPage } from "../types.js" */

const SMALLEST_SHARE = 20; /* a scope with under a twentieth of the matches is left out */
const order = [...filterGroups.keys()];

/** @param {string} name */
function groupNamed(name) {
  const isAttribute = attributes.some((it) => it.name === name);
  return filterGroups.get(name) ?? { scope: isAttribute ? "service" : "any", isRare: true };
}

/** @param {string} name */
export function rankOf(name) {
  if (order.includes(name)) return order.indexOf(name);
  return order.length;
}

/** @type {(values: { count: number }[]) => number} */
const sum = (values) => values.reduce((total, it) => total + it.count, 0);

/** @type {(page: SearchPage, name: string) => "main" | "more" | "left out"} */
export function placeOf({ facets, total, hits }, name) {
  const { scope, isRare } = groupNamed(name);
  const usual = isRare ? "more" : "main";
  if (scope === "any") return usual;

  const isInScope = (/** @type {unknown} */ kind) => (kind === "service") === (scope === "service");
  const kinds = facets.kind?.values ?? [];
  const hitsInScope = hits.filter((it) => isInScope(it.kind)).length;
  let all = sum(kinds);
  let inScope = sum(kinds.filter((it) => isInScope(it.value)));
  /* The counts by kind ignore a ticked kind, and are then of more than the matches. */
  if (all > total || all === 0) {
    all = hits.length;
    inScope = hitsInScope;
  }

  if (hitsInScope === 0 && (inScope === 0 || SMALLEST_SHARE * inScope < all)) return "left out";
  if (3 * inScope < all) return "more";
  return usual;
}
