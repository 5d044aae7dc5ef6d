/* A governance record on the Changes page, as the node has classified it (node/control/oversight/decision.h). */
import { entryLink } from "./api.js";
import { h } from "./dom.js";
import { known, list, rich, t, time } from "./i18n.js";
import { imposedMark, restrictedLabel, whyWithheld } from "./states.js";
/** @import { Decision } from "../types.js" */

/** @param {Decision} decision */
function statusBadge({ status }) {
  if (!status || status === "in_force") return undefined;
  return status === "superseded"
    ? h("span", { class: "badge" }, t("decision.superseded"))
    : h("span", { class: "badge warn" }, t("decision.not_in_force"));
}

/**
 * Shows when the node received the record. Unless `received_exact` is set, the record may have arrived at any time
 * before `received`. The node stores the time just after announcing the record, so a live record may have none yet;
 * the current time is then used.
 * @param {Decision} decision
 * @param {boolean} isLive whether it has just been announced
 */
function receivedTime({ received, received_exact: noted }, isLive) {
  const when = received ?? new Date().toISOString();
  const isExact = received ? noted : isLive;
  return h("span", { class: "small muted end" },
    rich(isExact ? "decision.received" : "decision.received_before", {
      time: h("time", { datetime: when }, time(when)),
    }),
  );
}

/**
 * Names the participant, charter or section that the decision is about. `listed` means that the node lists the
 * participant, so there is a page to link to.
 * @param {Decision} decision
 */
function subject({ name, participant, listed, charter_version: version }) {
  if (version) return t("charter.version", { name, version });
  const shown = name ?? participant?.slice(0, 16);
  return listed ? h("a", { href: `/participants/${participant}` }, shown) : shown;
}

/**
 * An entry that the node does not have is shown by the hash of its key.
 * @param {Decision} decision
 */
function entry({ participant, key, key_hash: keyHash }) {
  if (!key) return h("span", { class: "hash muted" }, keyHash);
  const label = restrictedLabel(key);
  /* A large dataset is split into parts, whose keys end like this. A part is shown without a link. */
  const isPart = /[#/]fedcat-part-[01]+$/.test(key);
  return [
    isPart ? h("span", { class: "hash" }, key) : h("a", { class: "hash", href: entryLink(participant, keyHash) }, key),
    label && [" ", h("span", { class: "badge" }, label)],
  ];
}

/**
 * Names the issuers that a new list adds, removes and changes.
 * @param {Decision} decision
 */
function issuerChanges({ issuers }) {
  return ["added", "removed", "changed"].map((change) => {
    const names = (issuers ?? []).filter((it) => it.change === change).map((it) => it.name);
    return names.length > 0 && h("p", {}, t(`decision.issuers_${change}`, { list: list(names) }));
  });
}

/**
 * @param {Decision} decision
 * @param {boolean} [isLive]
 * @returns {unknown[]} children for h()
 */
export function decisionView(decision, isLive = false) {
  const { kind, status, reason, signers } = decision;
  const about = subject(decision);
  /* The warning for imposed keys: keys that the governors set without proof of the participant's consent. */
  const mark =
    decision.imposed_keys && imposedMark({ name: decision.name, imposed_keys: { current: status === "in_force" } });
  return [
    h("div", { class: "row" },
      h("strong", {}, known(`decision.${kind}`) ? t(`decision.${kind}`) : kind),
      statusBadge(decision),
      receivedTime(decision, isLive),
    ),
    about && h("p", {}, about),
    decision.key_hash && h("p", { class: "small" }, entry(decision)),
    ...issuerChanges(decision),
    mark?.notice,
    decision.changes &&
      h("p", { class: "small" },
        t("decision.changes", {
          list: list(
            decision.changes.map((change) => t(`decision.change_${change}`, { name: decision.previous_name })),
          ),
        }),
      ),
    (status === "lapsed" || status === "disputed") &&
      h("p", { class: "small" }, h("strong", {}, t(`decision.${status}`))),
    reason && h("p", { class: "small muted" }, whyWithheld({ by: "governors", reason })),
    signers.length > 0 && h("p", { class: "small muted" }, t("decision.signed_by", { names: list(signers) })),
  ];
}
