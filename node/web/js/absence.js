/* Proves that a participant publishes nothing under a key. */
import { getBytes } from "./api.js";
import { h, icon, replace, save } from "./dom.js";
import { t } from "./i18n.js";
import { runCheck, trustedId } from "./proof_panel.js";
import { fault } from "./states.js";

/** @type {(proof: Uint8Array) => HTMLElement} */
const downloadButton = (proof) =>
  h("button",
    { class: "button", type: "button", on: { click: () => save(proof, "absence.proof", "application/vnd.fedcat.proof") } },
    icon("down"),
    t("proof.download"),
  );

/** @param {HTMLFormElement} form asks for the key */
export function mount(form) {
  const { participant, federation } = form.dataset;
  const result = h("div");
  const download = h("div");
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    const key = String(new FormData(form).get("key")).trim();
    if (!key) return;
    form.after(result, download);
    replace(download);
    try {
      const { bytes } = await getBytes(`/v1/participants/${participant}/proof`, { query: [["key", key]] });
      /* A federation id that the reader has saved takes precedence over the one that this node reports. */
      await runCheck(result, bytes, trustedId() || federation, { participant, key });
      replace(download, downloadButton(bytes));
    } catch (problem) {
      replace(result, fault(problem));
    }
  });
}
