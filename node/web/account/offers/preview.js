/* A document that is not published yet, as the node would draw its page. */
import { parse } from "../../js/dom.js";
import { mountAll } from "../../js/mounts.js";

/**
 * Its links to other pages of the catalogue lead nowhere.
 * @type {(described: { html: string }) => Element}
 */
export function previewOf({ html }) {
  const preview = document.adoptNode(parse(html).body.children[0]);
  for (const link of preview.querySelectorAll("a:not([target])")) link.removeAttribute("href");
  mountAll(preview);
  return preview;
}
