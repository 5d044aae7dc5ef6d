/* States, empty places and faults, in words. */
import { h, icon } from "./dom.js";
import { date, known, number, rich, t } from "./i18n.js";

const tones = {
  active: "good", ok: "good", deprecated: "warn", ended: "warn", revoked: "bad", contested: "bad", frozen: "warn",
  hidden: "warn", expired: "warn", silent: "warn", unsettled: "warn", missing: "warn", refused: "bad", "not yet valid": "warn", suspended: "bad",
  retired: "warn", withdrawn: "warn", obsolete: "warn", discontinued: "warn", not_yet_valid: "warn", invalid_signature: "bad", credential_revoked: "bad",
  imposed_keys: "bad", imposed_keys_earlier: "warn", unavailable: "warn", lifted: "warn", service_missing: "warn",
};

/* "frozen, contested" as badges; what all is well with says nothing unless `all`. */
export function stateBadges(words, { all = false } = {}) {
  const list = (Array.isArray(words) ? words : String(words ?? "").split(", ")).filter(Boolean);
  return list.filter((word) => all || !["active", "ok", "present"].includes(word)).map((word) => {
    const key = `state.${word.replaceAll(" ", "_")}`;
    return h("span", { class: `badge ${tones[word] ?? ""}` }, known(key) ? t(key) : word);
  });
}

function kindName(kind) {
  const key = `kind.${kind.replaceAll(" ", "_")}`;
  return known(key) ? t(key) : kind;
}
export const kindBadge = (kind) => kind ? h("span", { class: "badge kind" }, kindName(kind)) : undefined;

/**
 * The label of an encrypted offer, a group or a reading key; undefined for all other keys.
 * @param {string} key
 * @returns {string | undefined}
 */
export function restrictedLabel(key) {
  if (/^urn:fedcat:restricted:[\w-]{22}$/.test(key)) return t("restricted.offer");
  if (/^urn:fedcat:group:[\w-]{22}$/.test(key)) return t("restricted.group");
  return key === "urn:fedcat:reading-key" ? t("restricted.reading_key") : undefined;
}

/** @typedef {{ restricted?: boolean, restricted_kind?: string }} Marked an entry or a hit */
/**
 * Whether it is a restricted offer that the node has decrypted for this reader.
 * @param {Marked} [it]
 */
const isDecrypted = (it) => Boolean(it?.restricted && !it.restricted_kind);
/** @param {Marked} [it] */
export const restrictedBadge = (it) => isDecrypted(it) ? h("span", { class: "badge restricted" }, icon("lock"), t("state.restricted")) : undefined;

/* What an entry without a name is called. */
export const calledBy = (key) => restrictedLabel(key) ?? key;

const marks = { good: "check", warn: "warn", bad: "cross", info: "info" };
export const notice = (tone, ...body) => h("div", { class: `notice ${tone}` }, icon(marks[tone] ?? "info"), h("div", { class: "body" }, body));

/* Of a certificate that ends within a month, as its operator's node warns of it, or has ended. */
const SOON_MS = 30 * 24 * 3600 * 1000;
const endNotice = (name, until) => Date.parse(until) < Date.now() + SOON_MS && notice("warn", h("p", {},
  Date.parse(until) > Date.now() ? t("flag.ending", { name, date: date(until) }) : t("flag.expired", { name })));

/* What governors did to a participant: a freeze keeps what was there, a removal does not. */
export const revokedNotice = ({ state, name, revoked_because: reason = "" }, ...more) => notice("bad",
  h("p", {}, t(state.includes("frozen") ? "flag.frozen" : "flag.member_revoked", { name })), reason ? h("p", {}, whyWithheld({ by: "governors", reason })) : undefined, more);

export const contestedNotice = ({ name }, ...more) => notice("bad", h("strong", {}, t("flag.contested")), h("p", {}, t("flag.contested_text", { name })), more);

/**
 * The mark "keys set by the governors" as a badge and a sentence, and as a notice of both.
 * @param {{ name?: string, imposed_keys?: { current: boolean } | null }} participant
 */
export function imposedMark({ name, imposed_keys: mark }) {
  if (!mark) return undefined;
  const state = mark.current ? "imposed_keys" : "imposed_keys_earlier", text = t(`flag.${state}`, { name });
  return { badge: stateBadges([state]), text, notice: notice(tones[state], h("strong", {}, t(`state.${state}`)), h("p", {}, text)) };
}

/* Whether the node refuses to sign this participant's changes. An expired certificate does not stop them. */
export const isHalted = ({ state }) => /revoked|frozen|contested|unsettled/.test(state);

/* What a participant's own people need to know of its standing; nothing if all is well. */
export function standingNotice(participant) {
  const halted = h("p", {}, h("strong", {}, t("flag.halted")));
  if (!isHalted(participant)) return participant.imposed_keys?.current ? imposedMark(participant).notice : endNotice(participant.name, participant.not_after);
  if (participant.revoked) return revokedNotice(participant, halted);
  if (participant.contested) return contestedNotice(participant, halted);
  return notice("bad", h("p", {}, h("bdi", {}, participant.name), " ", stateBadges(participant.state)), halted);
}

/**
 * Why an entry has no document, if someone decided so. "taken_down" covers one version; "blocked" covers later ones too.
 * @param {{ key_hash: string, content: string, lifted?: boolean, withheld?: { by: string } | null }} entry
 * @param {{ blocks?: Record<string, string> }} [participant]
 * @returns {string | undefined} one of those, or "lifted"
 */
export function decisionOn({ key_hash: keyHash, content, lifted, withheld }, participant) {
  if (lifted) return "lifted";
  if (withheld?.by === "node") return "blocked";
  return participant?.blocks?.[keyHash] ?? (content === "refused" ? "taken_down" : undefined);
}

export const decisionBadge = (decision) => h("span", { class: `badge ${decision === "lifted" ? "warn" : "bad"}` }, t(decision === "lifted" ? "state.lifted" : "withheld.title"));

export const busy = (key = "busy") => h("p", { class: "busy" }, t(key));

export const empty = (shape, title, ...body) => h("div", { class: "empty" }, icon(shape), h("h2", {}, title), body);

/* What went wrong and what can be done: { title, text }; `strange`: the page has no words of its own for it. */
const unclear = [400, 413, 414]; /* with a code of what was asked, not of what was found */
export function told({ status = -1, code }) {
  if (unclear.includes(status) && code !== "CURSOR") return { title: t("search.unclear"), text: t("search.unclear_text") };
  const names = code === "CURSOR" ? [410] : status === 504 ? [503] : [code, status];
  const exact = names.map((it) => `fault.${it}`).find((key) => known(`${key}.title`));
  const key = exact ?? (status >= 500 ? "fault.500" : status > 0 ? "fault.400" : "fault.page");
  return { title: t(`${key}.title`), text: t(`${key}.text`), strange: !exact };
}

/* Who took a document down in the reader's language, and the reason as it was typed. */
export const typed = (text) => h("q", {}, text);
export const whyWithheld = ({ by, reason }) => reason && rich(`withheld.${by}`, { reason: typed(reason) });

/* How far the node has rebuilt its search index. */
function made({ progress }, title) {
  if (!(progress?.total > 0)) return false;
  const { done, total, seconds_left: left } = progress;
  return [h("progress", { value: done, max: total, "aria-label": title }),
    h("p", {}, `${t("fault.INDEX.done")} ${number(done)} / ${number(total)}. ${t("fault.INDEX.left")} ${left < 120 ? `${left} s` : `${Math.round(left / 60)} min`}`)];
}

/* The same as a part of the page; what the node said stands below where the page has no words for it. */
export function fault(problem, again) {
  const { title, text, strange } = told(problem), status = problem.status ?? -1;
  const said = strange && (problem.detail || String(problem.message ?? problem));
  return h("div", { class: "empty", role: "alert" }, icon(status === 0 ? "unplug" : status === 451 ? "shield" : "warn"),
    h("h2", {}, title), h("p", {}, text), made(problem, title),
    said && h("p", { class: "small" }, rich("fault.said", { said: h("span", { lang: "en" }, said) })),
    again && h("button", { class: "button", type: "button", on: { click: again } }, t("again")));
}
