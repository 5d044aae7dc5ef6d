/* "My offers": which page a path opens. */
import { get, Problem } from "../../js/api.js";
import { kept } from "../../js/dom.js";
import { isHalted } from "../../js/states.js";
/** @import { Page, Participant } from "./types.js" */

/**
 * @param {Omit<Page, "participant" | "participants" | "halted"> & { parts: string[], session: { participants: Participant[] } }} options
 * @returns {Promise<{ title: string }>}
 */
export async function open({ place, signal, go, parts: [section = "", ...rest], session: { participants } }) {
  /* To edit or copy, the path is SECTION/PARTICIPANT/KEY_HASH. The other pages use the participant that the user
   * chose last, which is in local storage (`kept`). */
  const ofEntry = section === "edit" || section === "copy";
  const id = ofEntry ? rest[0] : kept.get("participant");
  const participant = participants.find((it) => it.participant === id) ?? (ofEntry ? undefined : participants[0]);
  if (!participant) throw new Problem(404, "ADDRESS", "");
  /* The participant's state in the federation. It is halted if the node refuses to sign its changes. */
  const standing = await get(`/v1/participants/${participant.participant}`, { signal }).catch(() => undefined);

  const page = {
    place,
    signal,
    go,
    participant,
    participants,
    standing,
    halted: Boolean(standing && isHalted(standing)),
  };
  if (ofEntry) return (await import("./editor.js")).openEntry(page, rest[1], section === "copy");
  if (section === "new")
    return (await import("./editor.js")).openNew(page, rest[0], new URLSearchParams(location.search));
  if (section === "credential") return (await import("./credential.js")).openCredential(page);
  if (section === "sheet") return (await import("./sheet.js")).openSheet(page);
  if (section === "sources") return (await import("./sources.js")).openSources(page, rest[0]);
  if (section === "") return (await import("./list.js")).openList(page);
  throw new Problem(404, "ADDRESS", "");
}
