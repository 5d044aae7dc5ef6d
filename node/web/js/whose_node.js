/* The home page's line about this node and its place in the federation. */
import { h, replace } from "./dom.js";
import { t } from "./i18n.js";

/* Empty until the node's status is known. */
export const whoseNode = h("p", { class: "small muted whose-node" });

/**
 * @param {{ operator_name?: string | null, federation_nodes?: number, peers_open: number, peers_in_sync: number }} status
 */
export function showWhoseNode({ operator_name: name, federation_nodes: nodes, peers_open: linked, peers_in_sync: sync }) {
  if (!name || !nodes) return;
  const text = t("home.node", { name, nodes, linked, sync });
  if (whoseNode.textContent !== text) replace(whoseNode, h("a", { href: "/federation" }, text));
}
