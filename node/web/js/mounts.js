/* Starts the parts of a page that scripts draw. The node marks the place of each with "data-mount". */
import { Problem } from "./api.js";
import { replace } from "./dom.js";
import { start } from "./i18n.js";
import { fault } from "./states.js";

/** @type {Record<string, () => Promise<{ mount: (place: any) => unknown }>>} */
const modules = {
  absence: () => import("./absence.js"),
  account: () => import("../account/router.js"),
  "area-map": () => import("./area_map.js"),
  changes: () => import("./view_changes.js"),
  check: () => import("./view_check.js"),
  document: () => import("./document_view.js"),
  federation: () => import("./federation.js"),
  operations: () => import("./change_text.js"),
  proof: () => import("./entry_proof.js"),
};

/** @type {Promise<void> | undefined} */
let started;

/** @param {HTMLElement} place */
async function mount(place) {
  const load = () => modules[place.dataset.mount ?? ""]().catch(() => Promise.reject(new Problem(0, "PART", "")));
  place.setAttribute("aria-busy", "true");
  try {
    const [module] = await Promise.all([load(), (started ??= start())]);
    await module.mount(place);
  } catch (problem) {
    replace(place, fault(problem, () => location.reload()));
  }
  place.removeAttribute("aria-busy");
}

/**
 * A part that is folded away starts when it is unfolded.
 * @param {ParentNode} parent
 */
export async function mountAll(parent) {
  const places = [...parent.querySelectorAll("[data-mount]")].map((it) => /** @type {HTMLElement} */ (it));
  await Promise.all(
    places.map((place) => {
      const folded = place.closest("details:not([open])");
      return folded ? folded.addEventListener("toggle", () => mount(place), { once: true }) : mount(place);
    }),
  );
}
