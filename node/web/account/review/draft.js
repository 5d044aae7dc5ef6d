/* The page on which a governor proposes a decision: /account/review/ACTION/PARTICIPANT[/ENTRY]. An entry can be
 * taken down and blocked, or have its block lifted. A participant can be frozen, unfrozen or removed, and have
 * its identities recorded. */
import { entryLink, entryPath, get, Problem } from "../../js/api.js";
import { h } from "../../js/dom.js";
import { number, t, time } from "../../js/i18n.js";
import { notice, revokedNotice } from "../../js/states.js";
import { field, spokenKey } from "../form.js";
import { actionOf, consequence, entryName, fact, titleOf } from "./item.js";
import { usableKeysOf, obstacleNotices, signingForm } from "./signing.js";

/** @typedef {import("./signing.js").Pending} Pending */

/**
 * Maps the ACTION in the URL to the name that the action has in the list of pending decisions.
 * @type {Record<string, string>}
 */
const actions = { takedown: "block", lift: "lift", freeze: "freeze", unfreeze: "unfreeze", remove: "remove", identity: "identity" };

/**
 * The choice of the last valid version, at which the feed is to be frozen.
 * @param {any[]} heads newest first
 */
function versionField(heads) {
  const control = h("select", { name: "last_valid" },
    heads.map((it) => h("option", { value: it.version }, `${it.version} · ${time(it.signed)}`)),
  );
  return { control, element: field({ label: t("review.last_valid"), hint: t("review.last_valid_hint"), control }) };
}

/**
 * The inputs for a member's identities, filled with those that are recorded.
 * @param {Record<string, string[] | undefined>} recorded
 */
function identityFields(recorded = {}) {
  const inputs = [["number", "vat:FR12345678901, lei:…, siren:…, uei:…"], ["domain", "example.eu"], ["did", "did:web:wallet.example:acme"]].map(([name, hint]) => {
    const control = h("input", { name, value: recorded[`${name}s`]?.join(", ") ?? "", autocomplete: "off", spellcheck: "false" });
    return { name, control, element: field({ label: t(`review.identity.${name}s`), hint, control }) };
  });
  return {
    elements: inputs.map((it) => it.element),
    query: () => Object.fromEntries(inputs.map(({ name, control }) => [name, control.value.replaceAll(";", ",").trim()])),
  };
}

/**
 * Builds the page. `pending` has the decisions that already wait for signatures, the charter and the governor keys
 * on this node. `done` is called with the node's response once the proposal is signed.
 * @param {string[]} parts of the address
 * @param {Pending} pending
 * @param {AbortSignal} signal
 * @param {(title: string, after: Pending | undefined) => Promise<void>} done
 * @returns {Promise<{title: string, content: unknown[]}>}
 */
export async function draftPage([verb, id = "", keyHash], pending, signal, done) {
  const action = Object.hasOwn(actions, verb) && actions[verb];
  const ofEntry = action === "block" || action === "lift";
  if (!action || !(ofEntry ? [id, keyHash] : [id]).every((it) => /^[0-9a-f]{64}$/.test(it)))
    throw new Problem(404, "ADDRESS", "");
  const [member, meta, history] = await Promise.all([
    get(`/v1/participants/${id}`, { signal }),
    ofEntry && get(`${entryPath(id, keyHash)}/meta`, { signal }),
    action === "freeze" && get(`/v1/participants/${id}/history`, { signal }),
  ]);
  const title = titleOf({ action, member });
  const back = ofEntry ? entryLink(id, keyHash) : `/participants/${id}`;
  const version = history && history.heads.length > 0 && versionField(history.heads);
  const identity = action === "identity" && identityFields(member.identities);
  const keys = usableKeysOf(pending, pending.charter.governors);

  const facts = h("dl", { class: "facts" },
    fact("review.name", member.name),
    meta ? fact("review.entry", entryName(meta, meta.key)) : fact("participant.entries", number(member.entries)),
    action === "unfreeze" && fact("review.feed_key", spokenKey(member.feed_key)),
  );

  const isProposed = pending.review.items.some(
    (it) =>
      !it.complete &&
      /* A proposal replaces the identities of all members, so there can be only one. */
      (identity
        ? it.preview?.section === "identities"
        : actionOf(it) === action && it.record.participant === id && (!meta || it.preview?.key === meta.key)),
  );
  let form;

  if (isProposed) {
    /* A second record with another reason would split the signatures between the two. */
    form = notice("info",
      h("p", {}, t("review.proposed")),
      h("p", {}, h("a", { href: "/account/review" }, t("account.review"))),
    );
  } else if (keys.length > 0) {
    form = signingForm({
      path: `participants/${id}/${ofEntry ? `entries/${keyHash}/` : ""}${verb}`,
      keys,
      verb: t("review.propose"),
      reasonHint: action === "unfreeze" ? undefined : t("review.reason_public") /* a certificate has no reason */,
      above: [
        h("p", {}, t("review.quorum", { need: pending.charter.admit })),
        meta?.restricted_kind && notice("warn", h("p", {}, t("review.restricted"))),
        version && version.element,
        identity && identity.elements,
      ],
      query: () => ({ ...(version ? { last_valid: version.control.value } : {}), ...(identity ? identity.query() : {}) }),
      cancel: h("a", { class: "button", href: back }, t("account.cancel")),
      done: (after) => done(title, after),
    });
  }

  return {
    title,
    content: [
      h("h1", {}, title),
      obstacleNotices(pending),
      h("div", { class: "card stack" },
        action === "unfreeze" && member.revoked && revokedNotice(member),
        facts,
        consequence(action),
        form,
      ),
    ],
  };
}
