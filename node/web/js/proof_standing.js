/* What this node knows now about the signer of a proof. A proof stays valid after its signer has
 * been removed, so it cannot tell that itself. */
import { get } from "./api.js";
import { h } from "./dom.js";
import { t } from "./i18n.js";
import { toHex } from "./proof/bytes.js";
import { hash } from "./proof/crypto.js";
import { contestedNotice, imposedMark, isHalted, notice, revokedNotice, stateBadges } from "./states.js";

/** @typedef {{ participant: Uint8Array, name: string, key: string, present: boolean }} Shown */
/** @typedef {{ notices: HTMLElement[], isAgainst: boolean }} Standing */

/** @type {(tone: string, key: string, name: string) => HTMLElement} */
const sentence = (tone, key, name) => notice(tone, h("p", {}, t(key, { name })));

/**
 * A notice for each reason not to rely on the proof.
 * @param {Shown} shown
 * @param {any} member the node's answer about the participant
 * @returns {HTMLElement[]}
 */
function objections(shown, member) {
  const block = member.blocks?.[toHex(hash("fedcat.key.1", new TextEncoder().encode(shown.key)))];
  const isOtherwiseHalted = isHalted(member) && !member.revoked && !member.contested;
  return [
    member.revoked && revokedNotice(member),
    member.contested && contestedNotice(member),
    isOtherwiseHalted && notice("bad", h("p", {}, h("bdi", {}, member.name), " ", stateBadges(member.state))),
    member.state.includes("expired") && sentence("warn", "flag.expired", member.name),
    imposedMark(member)?.notice,
    shown.present && block && block !== "lifted" && notice("bad", h("p", {}, t("withheld.text"))),
  ].filter(Boolean);
}

/**
 * Asks the node about the signer. It does not tell the node which entry the proof is about.
 * @param {Shown} shown
 * @param {{ isOurs: boolean }} options `isOurs`: the proof is of the node's federation
 * @returns {Promise<Standing>}
 */
export async function standingOf(shown, { isOurs }) {
  const path = `/v1/participants/${toHex(shown.participant)}`;
  const member = isOurs && (await get(path).catch(() => undefined));
  if (!member) return { notices: [sentence("warn", "check.not_known", shown.name)], isAgainst: isOurs };
  const notices = objections(shown, member);
  if (notices.length > 0) return { notices, isAgainst: true };
  return { notices: [sentence("info", "check.still_member", member.name)], isAgainst: false };
}
