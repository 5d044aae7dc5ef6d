/* Links and forms with "data-swap" lead to the same page with other results. This fetches that page and changes the
 * open one into it, so that the focus, what is typed and what is unfolded all stay. */
import { move, parse, say, unrooted, withLanguage } from "./dom.js";

const TYPING_MS = 160; /* of silence before a letter is searched with */
const QUIET_MS = 600; /* without a new result until it is read out */
const SETTLED_MS = 2500; /* after which the next letter is a step to come back from */
const TEXT_BYTES = 1500; /* an address has no room for whole pages that are pasted */

const main = /** @type {HTMLElement} */ (document.getElementById("main"));
const unreachable = /** @type {HTMLElement} */ (document.getElementById("unreachable"));

/** @type {() => HTMLInputElement | null} */
export const searchField = () => document.querySelector("#searching [name=q]");

/** The search page has two paths. @type {(url: URL | Location) => string} */
const pageOf = ({ pathname }) => unrooted(pathname).replace(/^\/search$/, "/");

/** @type {Set<EventTarget | null>} fields with text that the coming page does not know of */
const edited = new Set();
/** @type {WeakSet<Element>} */
const closedByReader = new WeakSet();
/** @type {AbortController | undefined} */
let running;
let finished = Promise.resolve();
let shown = location.search;
let typedAt = 0;
/** @type {Record<"typing" | "telling" | "refreshing", ReturnType<typeof setTimeout> | undefined>} */
const timers = { typing: undefined, telling: undefined, refreshing: undefined };

/* -- swapping ------------------------------------------------------------------------------------ */

/** @type {(name: string, element: Element, change: "update" | "remove") => boolean} */
function mayChange(name, element, change) {
  if (name === "open") return change === "update" && !closedByReader.has(element);
  return name !== "value" || !edited.has(element);
}

/**
 * Fetches a page. `morph` changes the children of an element into those of its twin there.
 * @param {string | URL} address
 * @param {AbortSignal} [signal]
 * @returns {Promise<{ url: URL, page: Document, morph: (element: Element) => void }>}
 */
export async function fetchPage(address, signal) {
  const [response, { Idiomorph }] = await Promise.all([
    fetch(address, { signal, headers: { Accept: "text/html" } }),
    import("../vendor/idiomorph/idiomorph.esm.js"),
  ]);
  const page = parse(await response.text());
  if (!page.getElementById("main")) throw new Error(`status ${response.status}`);
  const options = { morphStyle: "innerHTML", callbacks: { beforeAttributeUpdated: mayChange } };
  return {
    url: new URL(response.url),
    page,
    morph: (element) => Idiomorph.morph(element, page.getElementById(element.id)?.childNodes, options),
  };
}

/** @param {Document} page */
function replaceHead(page) {
  document.title = page.title;
  for (const element of document.head.querySelectorAll("[data-here]")) element.remove();
  document.head.append(...page.head.querySelectorAll("[data-here]"));
}

/**
 * Says what was found. If the control that had the focus is gone, the count gets it.
 * @param {string} hash names the first of the rows that were added, if any were
 */
function settle(hash) {
  const added = hash ? main.querySelector(`${hash} :is(h2, th) > a`) : null;
  const heading = main.querySelector(".count") ?? main;
  if (added instanceof HTMLElement) added.focus({ preventScroll: true });
  else if (document.activeElement === document.body && heading instanceof HTMLElement) heading.focus();
  const words = [...main.querySelectorAll("[data-said]")].map((it) => it.textContent);
  timers.telling = setTimeout(() => say(words.join(". ")), QUIET_MS);
  refreshLater();
  dispatchEvent(new Event("fedcat-swapped"));
}

/**
 * @param {URL} address
 * @param {{ instead?: boolean, isTyped?: boolean }} options `instead`: without a step to go back to
 */
async function load(address, { instead = false, isTyped = false }) {
  cancel();
  const own = (running = new AbortController());
  edited.clear();
  if (isTyped) edited.add(searchField());
  main.setAttribute("aria-busy", "true");
  try {
    const { url, page, morph } = await fetchPage(address, own.signal);
    own.signal.throwIfAborted();
    /* A private node leads to its sign-in, and a session that has ended changes the whole page. */
    const userOf = (/** @type {Document} */ it) => it.querySelector("#top .user")?.textContent;
    if (pageOf(url) !== pageOf(location) || userOf(page) !== userOf(document)) return location.assign(url);
    move(url.href, { instead: instead || url.href === location.href });
    shown = location.search;
    unreachable.hidden = true;
    replaceHead(page);
    const focused = document.activeElement;
    const words = focused?.textContent;
    for (const part of document.querySelectorAll("#main, #comparing")) morph(part);
    /* The morph may have turned a link into another one. */
    if (focused instanceof HTMLAnchorElement && focused.textContent !== words) focused.blur();
    settle(address.hash);
  } catch {
    if (own.signal.aborted) return;
    unreachable.hidden = false;
    unreachable.onclick = (event) => event.target instanceof HTMLButtonElement && swap(address, { instead, isTyped });
  } finally {
    if (running === own) main.removeAttribute("aria-busy");
  }
}

/** @type {(address: string | URL, options?: { instead?: boolean, isTyped?: boolean }) => Promise<void>} */
const swap = (address, options = {}) => (finished = load(withLanguage(address), options));

function cancel() {
  running?.abort();
  running = undefined;
  for (const timer of Object.values(timers)) clearTimeout(timer);
}

/** While the node makes its index, the page asks again. */
function refreshLater() {
  const seconds = main.querySelector("[data-refresh]")?.getAttribute("data-refresh");
  const refresh = () => (searchField() ? swap(location.href, { instead: true, isTyped: true }) : location.reload());
  if (seconds) timers.refreshing = setTimeout(refresh, 1000 * Math.max(Number(seconds), 1));
}

/* -- what leads to a swap ------------------------------------------------------------------------ */

/** @type {(text: string) => string} */
const fitting = (text) =>
  new TextDecoder().decode(new TextEncoder().encode(text.trim()).subarray(0, TEXT_BYTES)).replace(/\ufffd$/, "");

/** @type {(form: HTMLFormElement) => URL} */
function addressOf(form) {
  const url = new URL(form.action);
  for (const [name, value] of new FormData(form)) {
    const text = name === "q" ? fitting(String(value)) : String(value);
    if (text.trim()) url.searchParams.append(name, text);
  }
  return url;
}

/** @param {HTMLFormElement} form */
function submit(form) {
  const address = addressOf(form);
  const field = searchField();
  if (form !== field?.form) {
    /* A filter that is ticked before the page has caught up with the typing must not undo that. */
    if (field && edited.has(field) && main.hasAttribute("aria-busy")) address.searchParams.set("q", fitting(field.value));
    swap(address);
    return;
  }
  swap(address, { instead: Date.now() - typedAt < SETTLED_MS, isTyped: true });
  typedAt = Date.now();
}

/** @param {HTMLAnchorElement} link */
async function follow(link) {
  /* The link is from before the swap that is under way, and would bring back what that removes. */
  const label = link.ariaLabel;
  if (label && main.hasAttribute("aria-busy")) {
    await finished;
    link = [...main.querySelectorAll("a")].find((it) => it.ariaLabel === label) ?? link;
  }
  swap(link.href);
}

main.addEventListener("input", ({ target }) => {
  const field = searchField();
  if (target instanceof HTMLInputElement && target.type !== "checkbox") edited.add(target);
  if (!field?.form || target !== field) return;
  cancel();
  main.setAttribute("aria-busy", "true");
  timers.typing = setTimeout(submit, TYPING_MS, field.form);
});

main.addEventListener("change", ({ target }) => {
  const isChoice = target instanceof HTMLSelectElement || (target instanceof HTMLInputElement && target.type === "checkbox");
  if (isChoice && target.form?.hasAttribute("data-swap")) submit(target.form);
});

main.addEventListener("submit", (event) => {
  if (!(event.target instanceof HTMLFormElement) || !event.target.hasAttribute("data-swap")) return;
  event.preventDefault();
  submit(event.target);
});

main.addEventListener("click", (event) => {
  const target = /** @type {Element} */ (event.target);
  const details = target.closest("summary")?.parentElement;
  if (details?.hasAttribute("open")) closedByReader.add(details);
  const link = target.closest("a[data-swap]");
  const isPlain = event.button === 0 && !(event.metaKey || event.ctrlKey || event.shiftKey || event.altKey);
  if (!(link instanceof HTMLAnchorElement) || !isPlain || pageOf(new URL(link.href)) !== pageOf(location)) return;
  event.preventDefault();
  follow(link);
});

addEventListener("popstate", () => {
  if (location.search !== shown && !main.querySelector("[data-mount=account]")) swap(location.href, { instead: true });
});

refreshLater();
