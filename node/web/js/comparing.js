/* Keeps the offers that are ticked for the comparison, from page to page for the life of the browser tab. Without this
 * script, the form has only the ticks of the open page. */
import { say, withLanguage } from "./dom.js";

const STORAGE_KEY = "fedcat.compare";
const bar = /** @type {HTMLFormElement | null} */ (document.getElementById("comparing"));

/** @returns {string[]} */
function loadSelection() {
  try {
    const list = JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? "[]");
    return list.filter((/** @type {string} */ it) => /^[0-9a-f]{64}\.[0-9a-f]{64}$/.test(it));
  } catch {
    return [];
  }
}

/** The ids of the selected offers, each of the form "PARTICIPANT.KEY_HASH". */
let chosen = loadSelection();
/** @type {Set<string>} restricted offers, which are never stored */
const unstored = new Set();

/** The bar has a text for each possible count. @type {() => HTMLElement[]} */
const counts = () => [...(bar?.querySelectorAll("span.chosen") ?? [])].map((it) => /** @type {HTMLElement} */ (it));

/** @param {boolean} [isFull] adds the warning that no more can be selected */
function draw(isFull = false) {
  for (const box of document.querySelectorAll("input[name=e][type=checkbox]"))
    if (box instanceof HTMLInputElement) box.checked = chosen.includes(box.value);
  counts().forEach((count, n) => (count.hidden = n !== chosen.length));
  bar?.classList.toggle("shown", chosen.length > 0);
  bar?.querySelector(".badge")?.toggleAttribute("hidden", !isFull);
  bar?.querySelector(".main")?.toggleAttribute("hidden", chosen.length < 2);
  bar?.querySelector(".one-more")?.toggleAttribute("hidden", chosen.length > 1);
}

/** @param {string[]} list */
function select(list) {
  chosen = list;
  try {
    sessionStorage.setItem(STORAGE_KEY, JSON.stringify(list.filter((it) => !unstored.has(it))));
  } catch {
    /* Storage is unavailable, so the selection lasts only as long as the page. */
  }
  draw();
}

document.addEventListener("change", ({ target: box }) => {
  if (!(box instanceof HTMLInputElement) || !bar || box.form !== bar) return;
  if (box.hasAttribute("data-restricted")) unstored.add(box.value);
  const isFull = box.checked && chosen.length === counts().length - 1;
  if (isFull) draw(true);
  else select(box.checked ? [...chosen, box.value] : chosen.filter((it) => it !== box.value));
  say((isFull ? bar.querySelector(".badge") : counts()[chosen.length])?.textContent);
});

document.addEventListener("click", ({ target }) => {
  const id = target instanceof Element && target.closest("[data-deselect]")?.getAttribute("data-deselect");
  if (id) select(chosen.filter((it) => it !== id));
});

bar?.addEventListener("reset", () => {
  select([]);
  document.getElementById("main")?.focus({ preventScroll: true });
});

bar?.addEventListener("submit", (event) => {
  const query = new URLSearchParams(chosen.map((id) => ["e", id]));
  for (const [name, value] of new FormData(bar)) if (name !== "e") query.append(name, String(value));
  event.preventDefault();
  location.assign(withLanguage(`${bar.action}?${query}`));
});

addEventListener("fedcat-swapped", () => draw());
addEventListener("pageshow", () => {
  chosen = [...new Set([...loadSelection(), ...chosen.filter((it) => unstored.has(it))])];
  draw();
});
draw();
