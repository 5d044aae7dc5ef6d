/* Moves between the signed-in pages without a load. Every other address is left to the browser. */
import { Problem } from "../js/api.js";
import { h, move, plain, replace, rooted, say, unrooted, withLanguage } from "../js/dom.js";
import { t } from "../js/i18n.js";
import { busy, fault } from "../js/states.js";
import { open } from "./shell.js";

const WAITING_MS = 250; /* before the old page gives way to a sign that the new one is loading */

/** @type {(url: URL | Location) => RegExpExecArray | null} */
const accountPath = ({ pathname }) => /^\/account(?:\/(.*))?$/.exec(unrooted(pathname));

/** @type {HTMLElement} */
let frame;
/** @type {{ path: string, controller: AbortController, view?: { update?: () => void } } | undefined} */
let shown;

/** @type {(title: string, movesFocus: boolean) => void} */
function settle(title, movesFocus) {
  document.title = `${plain(title)} · ${document.querySelector("#top .brand")?.textContent}`;
  /* A user who has opened the menu while the page was loading keeps the focus there. */
  if (!movesFocus || document.querySelector("#top .menu[open]:focus-within")) return;
  const heading = frame.querySelector("h1");
  say(title);
  heading?.setAttribute("tabindex", "-1");
  heading?.focus({ preventScroll: true });
}

/** @param {boolean} movesFocus */
async function show(movesFocus) {
  if (shown?.path === location.pathname && shown.view?.update) return shown.view.update();
  shown?.controller.abort();
  /** @type {NonNullable<typeof shown>} */
  const own = (shown = { path: location.pathname, controller: new AbortController() });
  const place = h("div");
  const waiting = setTimeout(() => shown === own && replace(frame, busy()), WAITING_MS);
  frame.setAttribute("aria-busy", "true");
  try {
    const view = await open({ place, signal: own.controller.signal, parts: accountPath(location)?.slice(1) ?? [], go });
    if (shown !== own) return;
    own.view = /** @type {{ update?: () => void }} */ (view);
    replace(frame, place);
    settle(view.title, movesFocus);
  } catch (error) {
    if (shown !== own || (!(error instanceof Problem) && /** @type {Error} */ (error).name === "AbortError")) return;
    replace(frame, h("h1", { class: "unseen" }, t("fault.heading")), fault(error, () => show(true)));
    settle(t("fault.heading"), movesFocus);
  } finally {
    clearTimeout(waiting);
    if (shown === own) frame.removeAttribute("aria-busy");
  }
}

/** @type {(address: string, options?: { instead?: boolean }) => void} `instead`: without a step to go back to */
function go(address, { instead = false } = {}) {
  const url = withLanguage(rooted(address));
  const hasMoved = url.pathname !== location.pathname;
  if (!accountPath(url)) return location[instead ? "replace" : "assign"](url);
  if (url.href !== location.href) move(url.href, { instead });
  if (hasMoved) scrollTo(0, 0);
  show(hasMoved);
}

/** @param {MouseEvent} event */
function follow(event) {
  const link = /** @type {Element} */ (event.target).closest("a[href]:not([target], [download])");
  const isPlain = event.button === 0 && !(event.metaKey || event.ctrlKey || event.shiftKey || event.altKey);
  if (!(link instanceof HTMLAnchorElement) || event.defaultPrevented || !isPlain) return;
  const url = new URL(link.href);
  if (url.origin !== location.origin || !accountPath(url) || (url.hash && url.pathname === location.pathname)) return;
  event.preventDefault();
  go(url.href);
}

/** @param {HTMLElement} place */
export function mount(place) {
  frame = place;
  document.addEventListener("click", follow);
  addEventListener("popstate", () => show(true));
  return show(false);
}
