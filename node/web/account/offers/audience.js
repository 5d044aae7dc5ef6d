/* "Who can read this": the choice between everyone and the participant's groups. */
import { h, replace } from "../../js/dom.js";
import { number, t } from "../../js/i18n.js";
import { notice } from "../../js/states.js";
import { send } from "../session.js";
import { optionsOf } from "./inputs.js";
import { accountPath } from "./parts.js";
/** @import { Audience, Page } from "./types.js" */

/** @type {(group: string) => string} */
export const groupName = (group) => (group === "members" ? t("offers.audience.members") : group);

/**
 * Warns of members whose reading keys are yet to be confirmed, and shows the commands that confirm them.
 * @param {number} count of the members whose keys the governors have set
 */
const unconfirmedNotice = (count) =>
  notice("warn",
    h("p", {}, t("offers.audience.unconfirmed", { count: number(count) })),
    ["fedcat group show GROUP", "fedcat group confirm MEMBER --reading-key KEY"].map((command) =>
      h("p", {}, h("code", {}, command)),
    ),
  );

/**
 * Builds the selector. `group` is preselected, and is offered even if the node no longer lists it. The empty string
 * stands for everyone.
 * @type {(page: Page, group?: string) => Promise<Audience>}
 */
export async function chooseAudience(page, group = "") {
  /**
   * The two arrays of numbers run parallel to `groups`: each holds one count of members per group.
   * @type {{ groups: string[], members_without_reading_key: number[], members_unconfirmed: number[] }}
   */
  const {
    groups,
    members_without_reading_key: keyless,
    members_unconfirmed: unconfirmed,
  } = await send("GET", accountPath(page, "groups"), { signal: page.signal });
  const names = [...new Set([...groups, group])].filter(Boolean);
  const note = h("p", { class: "small muted", id: "audience-note" }, t("offers.audience.note"));
  const warning = h("div", { class: "stack", role: "alert" });

  const showNotes = () => {
    const index = groups.indexOf(select.value);
    const count = keyless[index] ?? 0;
    const waiting = unconfirmed[index] ?? 0;
    note.hidden = !select.value;
    warning.hidden = count + waiting === 0;
    replace(warning,
      count > 0 && notice("warn", h("p", {}, t("offers.audience.keyless", { count: number(count) }))),
      waiting > 0 && unconfirmedNotice(waiting),
    );
  };

  const select = h("select", { name: "for", "aria-describedby": "audience-note", on: { change: showNotes } },
    optionsOf([["", t("offers.audience.everyone")], ...names.map((it) => [it, groupName(it)])], group),
  );
  showNotes();

  return {
    element: h("div", { class: "stack" },
      h("div", { class: "filters" }, h("label", {}, t("offers.audience"), select)),
      note,
      warning,
    ),
    group: () => select.value,
    query: () => (select.value ? [["for", select.value]] : []),
  };
}
