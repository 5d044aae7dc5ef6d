/* Describes a decision that waits for governors' signatures. The input is one item of `fedcat review --json`:
 * - `record` is the record to sign, and `action` says what it does. The action "section" sets a section of the
 * federation's rules, such as its rule set or its trusted issuers.
 * - `member` is the affected participant as it is now, if there is one.
 * - `preview` is the content that the record refers to. It has `bytes` if this node has that content, `key` for an
 * entry, `ruleset` or `issuers` for those sections, and `private` if the decision makes the federation private
 * (true) or public (false).
 *
 * typed() puts someone's words in quotes, escaped() makes bidirectional control characters visible, and spokenKey()
 * groups a key's digits for reading aloud. */
import { entryLink, entryPath, get } from "../../js/api.js";
import { escaped, h, plain } from "../../js/dom.js";
import { textFor } from "../../js/text_for.js";
import { bytes, country, date, known, list, rich, t, time } from "../../js/i18n.js";
import { notice, typed } from "../../js/states.js";
import { spokenKey } from "../form.js";
import { nodeMessage } from "./signing.js";

/** @typedef {Record<string, any>} Item an item of the command's output; its `record` is what is signed */

/**
 * The message keys for the details that an applicant can have in common with a member or another applicant.
 * @type {Record<string, string>}
 */
const labelOfTrait = {
  name: "review.name",
  URL: "review.url",
  DID: "review.url",
  "feed key": "review.feed_key",
  "recovery key": "review.recovery_key",
  "node key": "review.node",
};

/**
 * @param {string} label a message key
 * @param {unknown} value nothing is shown without one
 */
export const fact = (label, value) => (value ? [h("dt", {}, t(label)), h("dd", {}, value)] : []);

const warning = (/** @type {string} */ key, tone = "warn") => notice(tone, h("p", {}, t(key)));

/** @type {Record<string, string | undefined>} */
const toneOfChange = { added: "good", removed: "bad" };

const changeBadge = (/** @type {string} */ change) =>
  h("span", { class: `badge ${toneOfChange[change] ?? "warn"}` }, t(`review.${change}`));

const participantLink = (/** @type {string} */ id, /** @type {string} */ name) =>
  h("a", { href: `/participants/${id}` }, name);

/**
 * The readmission of a frozen participant ends its freeze.
 * @param {Item} item
 * @returns {string}
 */
export const actionOf = ({ action, member }) => (action === "readmit" && member?.frozen ? "unfreeze" : action);

/** @param {Item} item */
export function titleOf(item) {
  const { record, member, preview } = item;
  const action = actionOf(item);
  if (preview?.private !== undefined) return t(preview.private ? "review.do.private" : "review.do.public");
  const key = `review.do.${["section", "rule"].includes(action) ? "rules" : action}`;
  return known(key) ? t(key, { name: member?.name ?? record.name ?? record.participant?.slice(0, 16) }) : action;
}

/**
 * Returns the proposed rule set or list of issuers, if any. Its `state` is "arriving", "unusable" or "ready".
 * @param {Item} [preview]
 */
const proposalOf = (preview) => preview?.ruleset ?? preview?.issuers;

/**
 * Whether the governor can see all that the item would put in force.
 * @param {Item} item
 */
export function isReadable({ action, preview }) {
  if (action !== "section" || preview?.private !== undefined) return true;
  const proposal = proposalOf(preview);
  return proposal ? proposal.state === "ready" : preview?.bytes !== undefined;
}

/**
 * Shows "before → next" if the value changes, and otherwise just the value.
 * @param {string} next
 * @param {string} [before]
 */
const showChange = (next, before) =>
  before && before !== next ? [h("del", {}, before), " → ", h("ins", {}, next)] : next;

/** @param {Item} item */
function certificateFacts({ action, record, member }) {
  return [
    fact("review.name", showChange(record.name, member?.name)),
    fact("review.country", showChange(country(record.country), member && country(member.country))),
    fact("review.url", showChange(record.url, member?.url)),
    fact("review.feed_key", spokenKey(record.feed_key)),
    fact("review.recovery_key", spokenKey(record.recovery_key)),
    fact(
      "review.node",
      record.node_key && [
        spokenKey(record.node_key),
        record.endpoints.map((/** @type {string} */ it) => h("div", {}, it)),
      ],
    ),
    fact("review.applied", action === "admit" && time(record.not_before)),
    fact("review.until", date(record.not_after)),
  ];
}

/**
 * What an applicant and its node say besides the application. Nobody has signed it.
 * @param {Item} [contact]
 */
function contactSection(contact) {
  if (!contact) return h("p", { class: "hint" }, t("review.no_contact"));
  const text = (/** @type {string | null} */ value) => value && h("bdi", { class: "as-typed" }, value);
  return h("div", { class: "stack review-contact" },
    h("div", { class: "row" },
      h("h3", {}, t("contact.title")),
      h("span", { class: "badge warn" }, t("review.not_verified")),
    ),
    h("dl", { class: "facts" },
      ["person", "email", "register", "message"].map((name) => fact(`contact.${name}`, text(contact[name]))),
      fact("review.host", [text(contact.operator) || t("review.unknown_host"), spokenKey(contact.node.slice(0, 12))]),
    ),
    h("p", { class: "hint" }, t("review.contact_hint")),
  );
}

/**
 * What the decision does once it is complete.
 * @param {string} action
 */
export const consequence = (action) =>
  known(`review.effect.${action}`) &&
  notice(
    action === "lift" ? "info" : "warn",
    h("p", {}, t(`review.effect.${action}`)),
    action === "freeze" && h("p", {}, t("review.rollback")),
  );

/**
 * @param {Item} item
 * @param {Item} charter the one in force
 */
function charterFacts({ record }, charter) {
  /** @type {(one: Item, others: Item[]) => boolean} */
  const isAmong = (one, others) => others.some((it) => it.key === one.key);

  /** @type {(governor: Item, change?: string | false) => HTMLElement} */
  const line = (governor, change) =>
    h("li", {},
      `${governor.name}, ${country(governor.country)} `,
      change && [changeBadge(change), h("div", {}, spokenKey(governor.key))],
    );

  const rules = (/** @type {Item} */ it) =>
    t("charter.rules_text", { admit: it.admit, quorum: it.quorum, n: it.governors.length });
  return [
    fact("charter.title", t("charter.version", record)),
    fact("charter.rules", showChange(rules(record), rules(charter))),
    fact(
      "charter.governors",
      h("ul", {},
        record.governors.map((/** @type {Item} */ it) => line(it, !isAmong(it, charter.governors) && "added")),
        charter.governors
          .filter((/** @type {Item} */ it) => !isAmong(it, record.governors))
          .map((/** @type {Item} */ it) => line(it, "removed")),
      ),
    ),
  ];
}

/**
 * Shows how one file of a rule set changes. For SHACL shapes, it adds their number and the kinds of entry they
 * cover.
 * @param {Item} file
 */
function ruleFile(file) {
  const kindName = (/** @type {string} */ kind) => {
    const key = `kind.${kind.replaceAll(" ", "_")}`;
    return known(key) ? t(key) : kind;
  };

  const kindNames = (/** @type {string[]} */ kinds) =>
    kinds.length ? list(kinds.map(kindName)) : t("review.all_kinds");
  const replaced = file.change === "replaced";
  const shapes = file.role === "shapes";

  return h("li", {},
    h("code", {}, file.name),
    " ",
    changeBadge(file.change),
    file.change !== "removed" &&
      h("div", { class: "hint" },
        bytes(file.bytes),
        shapes && [
          " · ",
          rich("review.shapes", {
            count: h("span", {}, showChange(String(file.shapes), replaced ? String(file.shapes_before) : undefined)),
          }),
          " · ",
          rich("review.applies", {
            kinds: h("span", {},
              showChange(kindNames(file.kinds), replaced ? kindNames(file.kinds_before) : undefined),
            ),
          }),
        ],
      ),
  );
}

/**
 * Lists an issuer's certification schemes or key fingerprints, with a badge on those that are added or removed.
 * @param {string[]} next
 * @param {string[]} [before]
 */
function grantList(next, before = next) {
  /** @type {(text: string, change: string | false) => HTMLElement} */
  const line = (text, change) => h("div", {}, h("code", {}, escaped(text)), change && [" ", changeBadge(change)]);
  return [
    next.map((it) => line(it, !before.includes(it) && "added")),
    before.filter((it) => !next.includes(it)).map((it) => line(it, "removed")),
  ];
}

/** @param {Item} issuer one that is added, replaced or removed */
function issuerChange({ change, name, id, participant, schemes, keys, before }) {
  return h("li", {},
    h("bdi", {}, showChange(escaped(name), before && escaped(before.name))),
    " ",
    changeBadge(change),
    h("div", { class: "hash" }, participant ? participantLink(participant, participant) : escaped(id)),
    grantList(schemes, before?.schemes),
    grantList(keys, before?.keys),
  );
}

/**
 * An entry's key, and its title once that has arrived.
 * @param {Item} record
 * @param {string} key
 */
export function entryName({ participant, key_hash: hash }, key) {
  const title = h("bdi", {});
  get(`${entryPath(participant, hash)}/meta`).then(
    (meta) => {
      title.textContent = plain(textFor(meta.description?.titles).text ?? "");
    },
    () => {},
  );
  return h("a", { href: entryLink(participant, hash) }, h("div", {}, title), h("div", { class: "hash" }, key));
}

/**
 * The facts of revocations, takedowns and rules.
 * @param {Item} item
 */
function decisionFacts({ action, record, member, preview }) {
  const ruleset = preview?.ruleset;
  return [
    fact("review.name", member && participantLink(record.participant, member.name)),
    fact("review.entry", preview?.key && entryName(record, preview.key)),
    fact("review.last_valid", action === "freeze" && record.last_valid),
    fact(
      "charter.rules",
      ruleset
        ? ruleset.files?.length > 0 && h("ul", {}, ruleset.files.map(ruleFile))
        : (preview?.section ?? (action === "rule" && record.rule)),
    ),
    fact(
      "field.issuer",
      preview?.issuers?.changes.length > 0 && h("ul", {}, preview.issuers.changes.map(issuerChange)),
    ),
    fact("review.reason", record.reason && typed(record.reason)),
  ];
}

/**
 * Returns the notices that a governor should read before signing.
 * @param {Item} item
 */
function warnings(item) {
  const { action, member, preview } = item;
  const proposal = proposalOf(preview);
  const quoted = (/** @type {string} */ text) => notice("warn", h("p", {}, nodeMessage(text)));
  /* Whether this node lacks the content to be decided on. A change of privacy and the actions "lift" and "rule"
   * need no content. */
  const isUnavailable = proposal
    ? proposal.state === "arriving"
    : preview && preview.bytes === undefined && preview.private === undefined && action !== "lift" && action !== "rule";

  return [
    item.conflicts.map((/** @type {Item} */ it) =>
      notice("warn",
        h("p", {},
          rich("review.duplicate", {
            name: it.role === "applicant" ? typed(it.name) : participantLink(it.participant, it.name),
            what: list(it.same.map((/** @type {string} */ trait) => t(labelOfTrait[trait]))),
          }),
        ),
      ),
    ),
    item.readmission &&
      notice("bad",
        h("p", {}, member?.frozen ? t("flag.frozen", member) : t("review.readmission")),
        member?.revoked_because && h("p", {}, rich("withheld.governors", { reason: typed(member.revoked_because) })),
      ),
    /* Keys are imposed if there is no proof that the participant consents to them. */
    item.imposed_keys &&
      notice("bad", h("p", {}, rich("review.imposed_keys", { mark: h("strong", {}, t("state.imposed_keys")) }))),
    /* A decision that lapsed when the charter changed must be signed again. It is `unverified` if no current
     * governor signed the original. */
    item.what === "lapsed" && warning("review.lapsed"),
    item.overtaken && warning("review.overtaken"),
    item.unverified && warning("review.unverified", "bad"),
    preview?.private && warning("review.private_nodes"),
    preview?.other_version && warning("review.other_version"),
    isUnavailable && warning("review.unavailable"),
    proposal?.state === "unusable" && quoted(proposal.problem),
    proposal?.warnings?.map(quoted),
    item.declines.map((/** @type {Item} */ it) =>
      notice("warn", h("p", {}, rich("review.declined_by", { name: it.governor, reason: typed(it.reason) }))),
    ),
  ];
}

/** @param {string} text */
const code = (text) => h("pre", { class: "code" }, escaped(text));

/**
 * @param {Item} item
 * @param {Item} charter the one in force
 * @returns {unknown[]} children for h()
 */
export function describe(item, charter) {
  const { record, preview } = item;
  let facts;
  if (record.type === "certificate") facts = certificateFacts(item);
  else if (record.type === "charter") facts = charterFacts(item, charter);
  else facts = decisionFacts(item);
  const text = !preview?.ruleset && preview?.text && code(preview.text + (preview.cut ? " …" : ""));

  return [
    warnings(item),
    h("dl", { class: "facts" }, facts),
    /* An entry's document is folded away. Any other text is shown at once. */
    text && preview.key ? h("details", {}, h("summary", {}, t("document.title")), text) : text,
    consequence(actionOf(item)),
    item.action === "admit" && contactSection(item.contact),
    ["admit", "readmit"].includes(item.action) && h("p", { class: "hint" }, t("review.verify")),
  ];
}

/**
 * Who has signed, and every field of the record.
 * @param {Item} item
 */
export function progress({ record, signatures, needed, missing }) {
  const names = record.signed_by
    .filter((/** @type {Item} */ it) => it.valid && it.governor)
    .map((/** @type {Item} */ it) => it.governor);
  return [
    h("p", { class: "row" },
      h("span", { class: "badge kind" }, t("review.signatures", { have: signatures, need: needed })),
      h("span", {}, t("review.missing", { missing })),
      names.length > 0 && h("span", {}, t("review.signed_by", { names: list(names) })),
    ),
    h("details", {}, h("summary", {}, t("review.details")), code(JSON.stringify(record, null, 2))),
  ];
}
