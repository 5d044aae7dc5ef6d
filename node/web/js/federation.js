/* The live parts of the page Federation: the map, the latest changes, and the refresh of what the node has drawn. */
import { Changes } from "./change_list.js";
import { h } from "./dom.js";
import { ago, t } from "./i18n.js";
import { map } from "./map.js";
import { notice } from "./states.js";
import { fetchPage } from "./swap.js";

const CHANGES_SHOWN = 4;

/**
 * Keeps the map true to the table of nodes, and to the width that it has.
 * @param {HTMLElement} place
 * @returns {{ draw: () => Promise<void>, pulse: (key?: string) => void }}
 */
function keepMap(place) {
  /** @type {HTMLElement & { pulse?: (key?: string) => void }} */
  let figure = /** @type {HTMLElement} */ (place.querySelector("figure"));
  let drawn = "";
  const draw = async () => {
    const summary = /** @type {HTMLElement} */ (document.getElementById("nodes"));
    const nodes = JSON.parse(summary.dataset.nodes ?? "[]");
    const width = figure.clientWidth;
    const picture = JSON.stringify([width, nodes.map((/** @type {any} */ it) => [it.key, it.tone, it.linked])]);
    if (width === 0 || picture === drawn) return;
    drawn = picture;
    const next = await map(nodes, summary.textContent, width);
    if (picture !== drawn) return;
    figure.replaceWith(next);
    figure = next;
  };
  new ResizeObserver(draw).observe(place);
  return { draw, pulse: (key) => figure.pulse?.(key) };
}

/** @type {(seconds: number, then: () => void) => void} */
function refreshEvery(seconds, then) {
  const stale = h("div");
  let refreshedAt = Date.now();
  setInterval(async () => {
    if (document.visibilityState !== "visible" || document.querySelector("[data-live]:focus-within")) return;
    try {
      const { morph } = await fetchPage(location.href);
      stale.remove();
      for (const part of document.querySelectorAll("[data-live]")) morph(part);
      refreshedAt = Date.now();
      then();
    } catch {
      stale.replaceChildren(notice("warn", h("p", {}, t("federation.stale", { ago: ago(refreshedAt) }))));
      document.getElementById("notices")?.prepend(stale);
    }
  }, 1000 * seconds);
}

/** @param {HTMLElement} place */
export async function mount(place) {
  const { draw, pulse } = keepMap(place);
  const changes = new Changes({ most: CHANGES_SHOWN, onLive: (change) => change.type === "head" && pulse(change.delivery?.node_key) });
  refreshEvery(Number(place.dataset.seconds), draw);
  await Promise.all([draw(), changes.start()]);
  place.querySelector("section > .row")?.append(changes.state, h("span", { class: "end" }, changes.pause));
  place.querySelector("section")?.append(changes.list, changes.nothing);
}
