/* Proves that a participant publishes nothing under a key. */
import { get, getBytes } from "./api.js";
import { h, icon, replace, save } from "./dom.js";
import { t } from "./i18n.js";
import { runCheck, trustedId } from "./proof_panel.js";
import { fault } from "./states.js";
/** @import { Participant, Status } from "../types.js" */

/**
 * The section with a form that fetches and checks the proof for a key.
 * @param {Participant} participant
 * @param {AbortSignal} signal
 * @returns {HTMLElement}
 */
export function absence({ participant, name }, signal) {
  /** @type {HTMLInputElement} */
  const input = h("input", {
    class: "field hash",
    id: "absent-key",
    type: "text",
    spellcheck: "false",
    autocomplete: "off",
    required: true,
  });
  const result = h("div");
  const download = h("div");

  /** @param {SubmitEvent} event */
  const submit = async (event) => {
    event.preventDefault();
    const key = input.value.trim();
    if (!key) return;
    replace(download);

    try {
      /** @type {[{ bytes: Uint8Array }, Status]} */
      const [{ bytes }, status] = await Promise.all([
        getBytes(`/v1/participants/${participant}/proof`, { signal, query: [["key", key]] }),
        get("/v1/status", { signal }),
      ]);
      /* Check the proof in the browser and show the outcome in `result`. A federation id that the reader has saved
       * takes precedence over the one that this node reports. */
      await runCheck(result, bytes, trustedId() || status.federation, { participant, key });
      replace(download,
        h("button",
          {
            class: "button",
            type: "button",
            on: { click: () => save(bytes, "absence.proof", "application/vnd.fedcat.proof") },
          },
          icon("down"),
          t("proof.download"),
        ),
      );
    } catch (problem) {
      if (/** @type {Error} */ (problem).name !== "AbortError") replace(result, fault(problem));
    }
  };

  const form = h("form", { class: "stack trust", on: { submit } },
    h("label", { for: "absent-key" }, h("strong", {}, t("absence.key"))),
    h("div", { class: "command" },
      input,
      h("button", { class: "button", type: "submit" }, icon("shield"), t("absence.prove")),
    ),
  );

  return h("section", { class: "card stack", "aria-labelledby": "absence" },
    h("h2", { id: "absence" }, t("absence.title")),
    h("p", { class: "small muted" }, t("absence.about", { name })),
    form,
    result,
    download,
  );
}
