/* Any proof file, checked here. */
import { get } from "./api.js";
import { h, icon, replace, save } from "./dom.js";
import { read, documentView } from "./document_view.js";
import { t } from "./i18n.js";
import { PROOF_BYTES_MAX } from "./proof/check.js";
import { runCheck, trustField } from "./proof_panel.js";
import { standingOf } from "./proof_standing.js";
import { notice } from "./states.js";

export async function mount(place) {
  const status = await get("/v1/status").catch(() => undefined);
  const trust = trustField(status?.federation), outcome = h("div", { class: "stack" }), content = h("div");
  let chosen, latest;
  /* Removes the result. A check that is still under way sees from `latest` that it has been superseded. */
  const clear = () => {
    replace(outcome);
    replace(content);
    latest = Symbol();
    return latest;
  };
  const run = async () => {
    const own = clear();
    if (chosen.size > PROOF_BYTES_MAX) return replace(outcome, notice("bad", h("p", {}, t("check.large"))));
    /* A browser may refuse to read a file that has changed since it was chosen. */
    const bytes = await chosen.arrayBuffer().catch(() => undefined);
    if (own !== latest) return;
    if (!bytes) return replace(outcome, h("div", { role: "alert" }, notice("bad", h("p", {}, t("check.changed")))));
    const isOurs = trust.input.value.trim().toLowerCase() === status?.federation;
    const shown = await runCheck(outcome, new Uint8Array(bytes), trust.input.value, undefined, (it) => standingOf(it, { isOurs }));
    if (own !== latest || !shown?.content) return;
    replace(content, h("section", { class: "card stack", "aria-labelledby": "shown" }, h("div", { class: "row" }, h("h2", { id: "shown" }, t("check.content")),
      h("button", { class: "button end", type: "button", on: { click: () => save(shown.content, "document", "application/octet-stream") } }, icon("down"), t("document.download"))), documentView(read(shown.content, shown.leaf.mediaType))));
  };
  const take = async (file) => {
    if (!file) return;
    chosen = file;
    input.value = ""; /* otherwise choosing the same file again is no change, and fires no event */
    name.textContent = file.name;
    again.hidden = false;
    await run();
  };
  trust.input.addEventListener("input", clear);
  const input = h("input", { type: "file", id: "proof-file", class: "unseen", on: { change: (event) => take(event.target.files[0]) } });
  const name = h("span", { class: "muted" }), again = h("button", { class: "button", type: "button", hidden: true, on: { click: run } }, t("check.again"));
  const drop = h("div", { class: "drop" }, icon("shield"), h("p", {}, t("check.drop")), input, h("label", { class: "button main", for: "proof-file" }, t("check.choose")), name, again);
  drop.addEventListener("dragover", (event) => { event.preventDefault(); drop.classList.add("over"); });
  drop.addEventListener("dragleave", () => drop.classList.remove("over"));
  drop.addEventListener("drop", (event) => { event.preventDefault(); drop.classList.remove("over"); take(event.dataTransfer.files[0]); });
  replace(place, h("section", { class: "card stack" }, trust.element, drop, outcome), content, notice("info", h("p", {}, t("proof.about"))));
}
