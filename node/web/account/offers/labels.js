/* What a provider is told about its labels: those to renew, and those that a change would end. A label is a trusted
 * issuer's signed statement that an offer is certified. */
import { entryLink } from "../../js/api.js";
import { h } from "../../js/dom.js";
import { date, t } from "../../js/i18n.js";
import { notice } from "../../js/states.js";
import { send } from "../session.js";
import { accountPath } from "./parts.js";
/** @import { LabelAlert, LabelLosses, Page } from "./types.js" */

/**
 * Formats the last day of a period. `end` is exclusive, so this is the UTC day of the millisecond before it. That
 * day is formatted at local noon, so that no time zone shifts it.
 * @type {(end: string) => string}
 */
const lastDay = (end) => date(`${new Date(Date.parse(end) - 1).toISOString().slice(0, 10)}T12:00`);

/** @type {(page: Page, alert: LabelAlert) => HTMLElement} */
function alertItem(page, alert) {
  const what = t(`own_label.${alert.reason}`, { date: alert.valid_until && lastDay(alert.valid_until) });
  const link =
    alert.key_hash &&
    h("a", { href: entryLink(page.participant.participant, alert.key_hash) }, h("bdi", {}, alert.key));
  return h("li", {},
    h("strong", {}, alert.text),
    " (",
    h("bdi", {}, alert.issuer_name),
    "): ",
    what,
    h("p", { class: "small" },
      link || page.participant.name,
      alert.offers > 1 && ` · ${t("own_label.offers", { count: alert.offers })}`,
    ),
  );
}

/**
 * Lists the labels that need renewal. Returns undefined if there are none, or if the request fails.
 * @type {(page: Page) => Promise<HTMLElement | undefined>}
 */
export async function renewalNotice(page) {
  /** @type {{ label_alerts: LabelAlert[], more_label_alerts: number } | undefined} */
  const found = await send("GET", accountPath(page, "labels"), { signal: page.signal }).catch(() => undefined);
  if (!found?.label_alerts.length) return undefined;
  return notice("warn",
    h("p", {}, h("strong", {}, t("own_label.renew"))),
    h("ul", { class: "own-labels" },
      found.label_alerts.map((it) => alertItem(page, it)),
      found.more_label_alerts > 0 && h("li", {}, "…"),
    ),
  );
}

/**
 * Warns of the labels that a change would end. `losses.offers` counts the affected offers, and is only a lower
 * bound if `at_least` is set.
 * @type {(losses: LabelLosses | undefined) => HTMLElement | undefined}
 */
export function lossNotice(losses) {
  if (!losses) return undefined;
  const items = losses.labels.map((it) =>
    h("li", {}, h("strong", {}, it.text), " (", h("bdi", {}, it.issuer_name), "): ", h("bdi", {}, it.offer)),
  );
  return notice("warn",
    h("p", {}, t("own_label.would_end")),
    h("ul", { class: "own-labels" }, items),
    losses.offers > 1 && h("p", {}, t("own_label.offers", { count: losses.offers }), losses.at_least && "+"),
  );
}
