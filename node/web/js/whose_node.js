/* What the home page says about this node and its place in the federation. */
import { h, replace } from "./dom.js";
import { t } from "./i18n.js";

/* Empty until the node's status is known. */
export const whoseNode = h("p", { class: "small muted whose-node" });

const size = h("strong");
/** @type {{ found: number, held?: number }} */
const counts = { found: 0 };

/**
 * The size of the catalogue, as the other pages count it. An empty search finds less, because it leaves out supporting
 * documents such as addresses, and merges copies. It finds more for a reader of restricted offers.
 * @param {number} found by an empty search
 */
export function catalogueSize(found) {
  counts.found = found;
  size.textContent = t("search.all", { n: Math.max(found, counts.held ?? 0) });
  return size;
}

/**
 * @param {{ operator_name?: string | null, federation_nodes?: number, public_entries: number | null, peers_open: number,
 *   peers_in_sync: number }} status
 */
export function showWhoseNode({ operator_name: name, federation_nodes: nodes, public_entries: held, peers_open: linked, peers_in_sync: sync }) {
  const isFirst = counts.held === undefined; /* screen readers announce each change of the size */
  counts.held = held ?? 0;
  if (isFirst) catalogueSize(counts.found);
  if (!name || !nodes) return;
  const text = t("home.node", { name, nodes, linked, sync });
  if (whoseNode.textContent !== text) replace(whoseNode, h("a", { href: "/federation" }, text));
}
