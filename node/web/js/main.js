/* What every page has: the header's tools and menu, keys, copy buttons, and the parts that scripts draw. */
import "./comparing.js";
import { arrows, kept, root, say, withLanguage } from "./dom.js";
import { searchField } from "./swap.js";

/** @type {(id: string) => HTMLElement} */
const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** @type {(event: Event, selector: string) => HTMLElement | null} */
const closest = ({ target }, selector) => (target instanceof Element ? target.closest(selector) : null);

/* -- the header ---------------------------------------------------------------------------------- */

function offerLooks() {
  const looks = ["auto", "light", "dark"];
  const button = byId("look");
  let look = kept.get("theme") ?? "auto";
  const label = () => {
    button.title = button.dataset[look] ?? "";
    button.lastElementChild?.replaceChildren(button.title);
  };
  button.addEventListener("click", () => {
    look = looks[(looks.indexOf(look) + 1) % looks.length];
    kept.set("theme", look === "auto" ? null : look);
    dispatchEvent(new Event("fedcat-theme"));
    label();
    say(button.title);
  });
  label();
}

function offerLanguages() {
  const select = /** @type {HTMLSelectElement} */ (byId("language"));
  select.addEventListener("change", () => {
    const url = new URL(location.href);
    kept.set("language", select.value);
    url.searchParams.set("lang", select.value);
    location.replace(url);
  });
  /** @type {(event: Event) => void} */
  const keepLanguage = (event) => {
    const link = closest(event, "a[href]:not([download], [type], [href^='#'])");
    if (link instanceof HTMLAnchorElement && link.origin === location.origin && !link.pathname.startsWith(`${root}/v1/`))
      link.href = withLanguage(link.href).href;
  };
  for (const name of ["click", "auxclick"]) document.addEventListener(name, keepLanguage, { capture: true });
}

/** A menu closes on Escape, and when it is left. */
function closeMenus() {
  const open = "details[open]:is(.menu, .column-choice)";
  document.addEventListener("keydown", (event) => {
    const menu = event.key === "Escape" ? closest(event, open) : null;
    menu?.removeAttribute("open");
    menu?.querySelector("summary")?.focus();
  });
  for (const name of ["click", "focusin"])
    document.addEventListener(name, (event) => {
      for (const menu of document.querySelectorAll(open)) if (menu !== closest(event, open)) menu.removeAttribute("open");
    });
}

/* -- the session --------------------------------------------------------------------------------- */

/** A link from another site arrives without the session's cookie. A request from this page has it. */
async function findSession() {
  const session = await fetch(`${root}/v1/session`).then(
    (response) => response.json(),
    () => ({}),
  );
  /* With the hash, the browser would not load anything. */
  if (session.signed_in) location.replace(location.pathname + location.search);
}

function followSession() {
  const user = document.querySelector("#top .user");
  if (user?.hasAttribute("data-unknown") && !document.querySelector("[data-mount=account]")) findSession();
  /* After signing out, the back button must not bring back a page with restricted offers. */
  addEventListener("pageshow", (event) => {
    if (event.persisted && user?.textContent) location.reload();
  });
}

/* -- the page ------------------------------------------------------------------------------------ */

function followKeys() {
  const links = "#results h2 a, #results tbody th > a:first-child, [aria-labelledby=entries] li > a";
  arrows(byId("main"), links, searchField);
  document.addEventListener("keydown", (event) => {
    const first = document.querySelector(links);
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.key === "ArrowDown" && event.target === searchField() && first instanceof HTMLElement) {
      event.preventDefault();
      first.focus();
    } else if (event.key === "/" && !closest(event, "input, textarea, select, [contenteditable]")) {
      event.preventDefault();
      if (byId("query")) byId("query").focus();
      else location.assign(withLanguage(`${root}/`));
    }
  });
  /* The home page has its field ready, unless that would bring a keyboard up over it. */
  const isUntouched = document.activeElement === document.body && !location.hash;
  if (isUntouched && document.querySelector(".search:not(.asked)") && matchMedia("(hover: hover) and (pointer: fine)").matches)
    byId("query").focus({ preventScroll: true });
}

/** @param {Event} event */
async function copy(event) {
  const button = closest(event, "button[data-copied]");
  const original = button?.closest("[data-copying]")?.querySelector("[data-original]");
  if (!button || !original) return;
  try {
    await navigator.clipboard.writeText(original.textContent ?? "");
    say(button.dataset.copied);
    button.querySelector("use")?.setAttribute("href", "#icon-check");
    setTimeout(() => button.querySelector("use")?.setAttribute("href", "#icon-copy"), 2000);
  } catch {
    /* There is no clipboard without TLS. Select the text, so that the user can copy it. */
    getSelection()?.selectAllChildren(original);
  }
}

offerLooks();
offerLanguages();
closeMenus();
followSession();
followKeys();
document.addEventListener("click", copy);
if (document.querySelector("[data-mount]")) await (await import("./mounts.js")).mountAll(document);
document.documentElement.dataset.ready = "";
