/* What needs the operator's attention, on the account's overview. The node gives the list only to
 * those who may see it. Its texts are in English, like the commands and the runbooks that they name. */
import { get } from "../js/api.js";
import { h } from "../js/dom.js";
import { t } from "../js/i18n.js";
import { notice } from "../js/states.js";

/** @typedef {{name: string, severity: string, text: string, remedy: string, runbook: string, count: number, details: string[]}} Condition */

/** @type {Record<string, string>} */
const tones = { critical: "bad", warning: "warn" };

/** @param {Condition} condition */
function conditionNotice({ severity, text, remedy, runbook, count, details }) {
  const unlisted = details.length > 0 && count > details.length;
  return notice(
    tones[severity] ?? "",
    h("p", {}, h("strong", {}, t(`account.node.${severity}`), ": "), h("span", { lang: "en" }, text)),
    details.length > 0 &&
      h("ul", { lang: "en" },
        details.map((it) => h("li", {}, it)),
        unlisted && h("li", {}, "…"),
      ),
    h("p", { lang: "en" }, remedy),
    h("p", { class: "hint" }, `${t("account.node.runbook")}: `, h("code", {}, runbook)),
  );
}

/**
 * @param {AbortSignal} signal
 * @returns {Promise<HTMLElement | undefined>} nothing for a user who may not see the list
 */
export async function conditionsSection(signal) {
  /** @type {Condition[] | undefined} */
  const conditions = await get("/v1/status", { signal }).then(
    (status) => status.conditions,
    () => undefined,
  );
  return (
    conditions &&
    h("section", { class: "stack account-card", id: "conditions", "aria-labelledby": "conditions-title" },
      h("h2", { id: "conditions-title" }, t("account.node.title")),
      conditions.length > 0 ? conditions.map(conditionNotice) : h("p", {}, t("account.node.fine")),
    )
  );
}
