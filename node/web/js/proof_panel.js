/* Checks a proof in this browser and tells each step with its outcome. */
import { h, icon, kept, replace, say } from "./dom.js";
import { read } from "./document_view.js";
import { bytes as size, country, t, time } from "./i18n.js";
import { Fault, fromHex, toHex } from "./proof/bytes.js";
import { checkSteps } from "./proof/check.js";
import { statuses } from "./proof/ops.js";
import { isProvider } from "./same_party.js";
import { notice, restrictedLabel } from "./states.js";

const order = ["read", "charters", "certificate", "head", "state", "content", "checkpoints"];
const breath = () => new Promise((done) => setTimeout(done, matchMedia("(prefers-reduced-motion: reduce)").matches ? 0 : 90));

function words(fact) {
  switch (fact.step) {
  case "read": return t("proof.read", { bytes: size(fact.bytes), n: fact.charters });
  case "charters": return t(fact.version === 1 ? "proof.charter_first" : "proof.charter_next", { name: fact.name, version: fact.version, signatures: fact.signatures, quorum: fact.quorum, governors: fact.governors });
  case "certificate": return t(fact.recovered ? "proof.certificate_recovered" : "proof.certificate", { name: fact.name, country: country(fact.country), n: fact.signatures, admit: fact.admit, governors: fact.governors });
  case "head": return t("proof.head", { name: fact.name, time: time(fact.timeMs), n: Number(fact.entries), seq: fact.seq });
  case "state": return t(fact.present ? "proof.present" : "proof.absent", { key: fact.key, n: fact.siblings });
  case "content": return t(fact.shown ? "proof.content" : "proof.content_hidden", { bytes: size(fact.size) });
  default: return t(checkpointMessage(fact), { name: fact.name, time: time(fact.timeMs) });
  }
}

function checkpointMessage({ isReceipt, confirms }) {
  if (!isReceipt) return "proof.checkpoint";
  return confirms ? "proof.receipt" : "proof.receipt_ignored";
}

const line = (good, title, text) => h("li", { class: good ? "held" : "broken" },
  h("span", { class: "mark" }, icon(good ? "check" : "cross"), h("span", { class: "unseen" }, t(good ? "proof.held" : "proof.broken"))),
  h("div", {}, h("strong", {}, title), h("p", {}, text)));

/* -- what it comes to ---------------------------------------------------------------------------- */

const names = ["providedBy", "provider", "publisher", "offeredBy", "producedBy"];
const local = (key) => key.split(/[#/:]/).at(-1);

/* Whom a document names as its provider, { id, name }; undefined: nobody. */
function providerIn(value, depth = 6) {
  if (!value || typeof value !== "object" || depth === 0) return undefined;
  for (const [key, it] of Object.entries(value)) {
    if (!names.includes(local(key))) continue;
    const one = Array.isArray(it) ? it[0] : it, name = Object.entries(one ?? {}).find(([field, text]) => /name$/i.test(local(field)) && typeof text === "string")?.[1];
    return typeof one === "string" ? { id: one, name: one } : { id: one?.["@id"] ?? one?.id, name };
  }
  for (const it of Object.values(value)) {
    const found = providerIn(it, depth - 1);
    if (found) return found;
  }
  return undefined;
}

function aboutProvider(shown, expected) {
  if (restrictedLabel(shown.key)) return undefined; /* the proof does not show whom it names */
  const named = expected?.provider ?? (shown.content && providerIn(read(shown.content, shown.leaf?.mediaType).value));
  if (!named?.id && !named?.name) return shown.content || expected?.provider ? t("proof.no_provider") : undefined;
  return isProvider(shown, named) ? t("proof.by_provider", { name: shown.name }) : t("proof.by_other", { name: shown.name, provider: named.name ?? named.id });
}

function witnesses({ receipts }) {
  const counted = receipts.filter((it) => it.ownersKey);
  if (counted.length === 0) return h("p", {}, t("proof.unconfirmed"));
  return counted.map((it) => h("p", {}, t("proof.receipt", { name: `${it.name} (${it.country})`, time: time(it.timeMs) }), " ",
    h("span", { class: "small hash" }, toHex(it.witness))));
}

function verdict(shown, expected, tone = "good") {
  /* An encrypted entry is always active, whatever its offer's status. */
  const state = shown.leaf && t(`state.${shown.key.startsWith("urn:fedcat:restricted:") ? "restricted" : statuses[shown.leaf.status]}`);
  return notice(tone, h("strong", {}, t(shown.present ? "proof.unchanged" : "proof.is_absent", { name: shown.name })),
    shown.present && h("p", {}, aboutProvider(shown, expected)),
    h("p", {}, t(shown.present ? "proof.unchanged_text" : "proof.is_absent_text", { name: shown.name, key: shown.key, time: time(shown.timeMs), state, charter: shown.charterName })),
    witnesses(shown),
    shown.present && h("p", { class: "small" }, t("proof.not_true")),
    h("p", { class: "small" }, t("proof.keys_unchecked"), " ", t("proof.not_seen")));
}

/* The proof's verdict and what the node knows now, each under its heading. An objection comes first, and takes the green away. */
function withStanding(shown, expected, { notices, isAgainst }) {
  const parts = [[h("h2", {}, t("check.shows")), verdict(shown, expected, isAgainst ? "info" : "good")], [h("h2", {}, t("check.now")), notices]];
  return h("div", { class: "stack" }, isAgainst ? parts.reverse() : parts);
}

/* A file that is no proof says nothing, neither that something is right nor that it is wrong. */
const refusal = (error) => error.step === "read" && error.code === "FORMAT" ? "proof.none" : "proof.wrong";

/* Fills `place`; resolves with what the proof shows, or undefined. `expected` may name the participant
 * and key the reader asked about, and the provider that the document names: a proof of something else is a good answer to another question.
 * `standingOf`, if given, asks the node about the signer (proof_standing.js). */
export async function runCheck(place, proof, federationText, expected, standingOf) {
  const list = h("ol", { class: "steps" }), outcome = h("div", { role: "status" });
  replace(place, outcome, list); /* what it comes to, then how */
  const federation = fromHex(federationText.trim());
  if (!federation || federation.length !== 32) {
    replace(outcome, notice("bad", h("strong", {}, t("proof.no_id")), h("p", {}, t("proof.no_id_text"))));
    return undefined;
  }
  const walk = checkSteps(proof, federation);
  try {
    for (;;) {
      const { value, done } = walk.next();
      if (done) return conclude(outcome, value, expected, await standingOf?.(value));
      list.append(line(true, t(value.isReceipt ? "proof.step.receipt" : `proof.step.${value.step}`), words(value)));
      await breath();
    }
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    const at = order.includes(error.step) ? error.step : "read";
    list.append(line(false, t(`proof.step.${at}`), t(`proof.fault.${error.code}`)));
    const key = refusal(error);
    if (key === "proof.none") replace(list);
    replace(outcome, notice("bad", h("strong", {}, t(key)), h("p", {}, t(`${key}_text`))));
    say(t(key));
    return undefined;
  }
}

function conclude(outcome, shown, expected, standing) {
  const other = expected && (shown.key !== expected.key || [...shown.participant].some((byte, i) => byte !== fromHex(expected.participant)[i]));
  if (other) {
    replace(outcome, notice("bad", h("strong", {}, t("proof.other")), h("p", {}, t("proof.other_text", { key: shown.key }))));
    return undefined;
  }
  replace(outcome, standing ? withStanding(shown, expected, standing) : verdict(shown, expected));
  say(standing?.isAgainst ? standing.notices[0].textContent : t(shown.present ? "proof.unchanged" : "proof.is_absent", { name: shown.name }));
  return shown;
}

/* -- the id that is trusted ---------------------------------------------------------------------- */

export const trustedId = () => kept.get("federation") ?? "";

/* A field for the federation's id: what the reader noted before, else what this node says, and it is
 * told which of the two it is. */
export function trustField(nodeSays) {
  const noted = trustedId();
  const input = h("input", { class: "field hash", id: "trust", spellcheck: "false", autocomplete: "off", value: noted || nodeSays || "", "aria-describedby": "trust-about" });
  const about = h("p", { class: "small muted", id: "trust-about" });
  const differs = h("div");
  const tell = () => {
    const value = input.value.trim().toLowerCase(), saved = trustedId();
    about.textContent = t(saved && value === saved ? "trust.noted" : value === nodeSays ? "trust.node" : "trust.typed");
    replace(differs, nodeSays && value && value !== nodeSays && notice("warn", h("p", {}, t("trust.differs"))));
  };
  const keep = h("button", { class: "button", type: "button", on: { click: () => {
    const value = input.value.trim().toLowerCase();
    kept.set("federation", /^[0-9a-f]{64}$/.test(value) ? value : null);
    tell();
    say(about.textContent);
  } } }, t("trust.keep"));
  input.addEventListener("input", tell);
  tell();
  return { input, element: h("div", { class: "stack trust" }, h("label", { for: "trust" }, h("strong", {}, t("trust.label"))), h("div", { class: "command" }, input, keep), about, differs) };
}
