/* Elements from values: text is only ever text. */

/* Without what turns the direction of the text behind it (U+202A to U+202E, U+2066 to U+2069): a name
 * that a stranger chose is shown among others' words. Documents show them as escapes. */
const turns = /[\u202a-\u202e\u2066-\u2069]/g;
export const plain = (text) => text.replace(turns, "");
export const escaped = (text) => text.replace(turns, (it) => `\\u${it.charCodeAt(0).toString(16)}`);
const shown = (it) => typeof it === "string" ? plain(it) : it;

/* The path that this server is below, for others ("/catalogue", or ""): what the node calls "/search" is
 * at root + "/search". Elements made here need not know of it. */
export const root = new URL("../../..", import.meta.url).pathname.replace(/\/$/, "");
export const rooted = (address) => /^\/(?!\/)/.test(address) ? root + address : address;
export const unrooted = (path) => root && `${path}/`.startsWith(`${root}/`) ? path.slice(root.length) || "/" : path;

/* To another address without a load. */
export function move(address, { instead = false } = {}) {
  history[instead ? "replaceState" : "pushState"]({}, "", withLanguage(rooted(address)));
}

/* The node learns the reader's choice of language only from the address. */
export function withLanguage(address) {
  const url = new URL(address, location.href), chosen = new URLSearchParams(location.search).get("lang");
  if (chosen && !url.searchParams.has("lang")) url.searchParams.set("lang", chosen);
  return url;
}

const SVG = "http://www.w3.org/2000/svg";

function fill(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes ?? {})) {
    if (value === undefined || value === null || value === false) continue;
    if (name === "on") for (const [event, run] of Object.entries(value)) element.addEventListener(event, run);
    else element.setAttribute(name, value === true ? "" : name === "href" ? rooted(String(value)) : String(value));
  }
  element.append(...children.flat(Infinity).filter((it) => it !== undefined && it !== null && it !== false).map(shown));
  return element;
}

export const h = (tag, attributes, ...children) => fill(document.createElement(tag), attributes, children);
export const s = (tag, attributes, ...children) => fill(document.createElementNS(SVG, tag), attributes, children);

/* The symbols are in index.html. */
export const icon = (name) => s("svg", { class: "icon", "aria-hidden": "true" }, s("use", { href: `#icon-${name}` }));

/* Only for markup that the node has written, in which it has escaped every text. */
const served = globalThis.trustedTypes?.createPolicy("served", { createHTML: (markup) => markup });
export const parse = (markup) => new DOMParser().parseFromString(served?.createHTML(markup) ?? markup, "text/html");

export function replace(parent, ...children) {
  parent.replaceChildren(...children.flat(Infinity).filter((it) => it !== undefined && it !== null && it !== false).map(shown));
}

/* Says something to a screen reader. */
export function say(text) {
  const place = document.getElementById("said");
  place.textContent = "";
  setTimeout(() => { place.textContent = text; }, 50);
}

/* Arrow keys, Home and End go from one to the next of what `selector` finds in `list`, and up to `before()`. */
export function arrows(list, selector, before) {
  list.addEventListener("keydown", (event) => {
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    const all = [...list.querySelectorAll(selector)], at = all.indexOf(event.target.closest(selector));
    if (at < 0) return;
    const to = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: all.length - 1 }[event.key];
    if (to === undefined) return;
    event.preventDefault();
    (to < 0 ? before() : all[Math.min(to, all.length - 1)])?.focus();
  });
}

export function save(bytes, name, type) {
  const url = URL.createObjectURL(new Blob([bytes], { type }));
  h("a", { href: url, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(url), 10000);
}

/* Storage may be forbidden. */
export const kept = {
  get(name) {
    try { return localStorage.getItem(`fedcat.${name}`); } catch { return null; }
  },
  set(name, value) {
    try {
      if (value === null) localStorage.removeItem(`fedcat.${name}`);
      else localStorage.setItem(`fedcat.${name}`, value);
    } catch { /* it lasts as long as the page */ }
  },
};
