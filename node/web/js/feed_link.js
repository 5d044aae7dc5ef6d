/* Links to the Atom and JSON feeds of the current search: a visible link, and autodiscovery links in the document
 * head. */
import { h, rooted } from "./dom.js";
import { t } from "./i18n.js";

const FEED_FORMATS = [
  ["application/atom+xml", "/v1/search.atom"],
  ["application/feed+json", "/v1/search.json-feed"],
];

/**
 * Updates the autodiscovery links and returns the visible one. `address` is the page's, such as
 * "/search?q=storage&sort=name".
 * @param {string} address
 * @returns {HTMLElement}
 */
export function feedLink(address) {
  const query = new URLSearchParams(address.split("?")[1] ?? "");
  query.delete("sort");
  /** @type {(path: string) => string} */
  const withQuery = (path) => (query.size ? `${path}?${query}` : path);
  for (const [type, path] of FEED_FORMATS) {
    /* Reuse the link if the head has one. "data-here" makes dom.js remove a new link on the next navigation. */
    const served = document.head.querySelector(`link[type="${type}"]`);
    const link = served ?? document.head.appendChild(h("link", { rel: "alternate", type, "data-here": true }));
    link.setAttribute("href", rooted(withQuery(path)));
  }
  return h("a", { href: withQuery(FEED_FORMATS[0][1]), type: FEED_FORMATS[0][0] }, t("search.feed"));
}
