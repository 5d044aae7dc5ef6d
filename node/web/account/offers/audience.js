/* "Who can read this": the choice between everyone and the participant's groups. */
import { h } from "../../js/dom.js";
import { t } from "../../js/i18n.js";
import { send } from "../session.js";
import { optionsOf } from "./inputs.js";
import { accountPath } from "./parts.js";
/** @import { Audience, Page } from "./types.js" */

/** @type {(group: string) => string} */
export const groupName = (group) => group === "members" ? t("offers.audience.members") : group;

/**
 * `group` is preselected, and is offered even if the node no longer lists it.
 * @type {(page: Page, group?: string) => Promise<Audience>}
 */
export async function chooseAudience(page, group = "") {
  /** @type {{ groups: string[] }} */
  const { groups } = await send("GET", accountPath(page, "groups"), { signal: page.signal });
  const names = [...new Set([...groups, group])].filter(Boolean);
  const note = h("p", { class: "small muted", id: "audience-note", hidden: !group }, t("offers.audience.note"));
  const select = h("select", { name: "for", "aria-describedby": "audience-note", on: { change: () => { note.hidden = !select.value; } } },
    optionsOf([["", t("offers.audience.everyone")], ...names.map((it) => [it, groupName(it)])], group));
  return {
    element: h("div", { class: "stack" }, h("div", { class: "filters" }, h("label", {}, t("offers.audience"), select)), note),
    group: () => select.value,
    query: () => select.value ? [["for", select.value]] : [],
  };
}
