/* The proof on an entry's page: checking it here, and saving it with or without receipts. */
import { getBytes } from "./api.js";
import { h, icon, replace, save } from "./dom.js";
import { t } from "./i18n.js";
import { runCheck, trustedId, trustField } from "./proof_panel.js";
import { receiptsForm } from "./receipts.js";
import { fault } from "./states.js";

/**
 * The command that checks a saved proof, for the federation's id in `input`.
 * @type {(name: string, input: HTMLInputElement) => HTMLElement}
 */
function offlineCheck(name, input) {
  const command = h("code", { "data-original": true });
  const update = () => (command.textContent = `fedcat check-proof ${name} --federation ${input.value.trim() || "ID"}`);
  input.addEventListener("input", update);
  update();
  return h("details", {},
    h("summary", {}, t("proof.offline")),
    h("div", { class: "stack" },
      h("p", { class: "small muted" }, t("proof.about")),
      h("p", { class: "small muted" }, t("proof.offline_text")),
      h("div", { class: "command", "data-copying": true },
        h("pre", { class: "code" }, command),
        h("button", { class: "button", type: "button", "data-copied": t("copied") }, icon("copy"), t("copy")),
      ),
    ),
  );
}

/** @param {HTMLElement} place has the link that saves the proof */
export function mount(place) {
  const { path = "", name = "", federation, participant, key, provider, providerName } = place.dataset;
  const named = provider === undefined ? undefined : { id: provider || undefined, name: providerName || undefined };
  const trust = trustField(federation);
  const outcome = h("div");

  /** @type {(proof: Uint8Array) => Promise<unknown>} */
  const check = (proof) => runCheck(outcome, proof, trust.input.value, { participant, key, provider: named });
  const button = h("button", { class: "button", type: "button" }, icon("shield"), t("proof.check"));
  button.addEventListener("click", async () => {
    button.disabled = true;
    try {
      await check((await getBytes(path)).bytes);
    } catch (problem) {
      replace(outcome, fault(problem));
    }
    button.disabled = false;
  });
  const receipts = receiptsForm(path, async (proof) => {
    save(proof, name, "application/vnd.fedcat.proof");
    await check(proof);
  });

  replace(place,
    h("div", { class: "row" }, button, place.querySelector("a")),
    receipts,
    outcome,
    h("details", { open: Boolean(trustedId()) }, h("summary", {}, t("trust.label")), trust.element),
    offlineCheck(name, trust.input),
  );
}
