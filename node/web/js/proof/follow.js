/* Follows all feeds of a federation and verifies each change. The input is the changes from `GET
 * /v1/changes?signed=1`, and the output is a verdict on each. A head signs its operations and names the previous
 * head, so a feed's last head is enough to verify that the next change is genuine and that none is missing. The
 * follower makes no requests: a feed's first head and a new certificate need a proof, which the caller supplies.
 * docs/use/api.md shows how it is used. */
import { equal, Fault, idOf, isZero, refuse, toHex } from "./bytes.js";
import { check } from "./check.js";
import { verify as verifyPlain } from "./crypto.js";
import { digestOf, newFeed, read, standings, write } from "./held.js";
import { opsHash, readOps } from "./ops.js";
import { incarnationOf, openRecord, seqOf, versionText } from "./record.js";
/** @import { Change, FederationId, Feed, Follower as Declared, Told, Verdict, Verify } from "../../../packaging/npm/index.js" */
/** @import { Cursor, HeldFeed, Proven, Records, Standing } from "../../types.js" */

/** @typedef {{ participant: string, version: string, timeMs: number }} AboutHead */

const SILENT_INTERVALS = 3; /* missed heartbeats after which nodes call a participant silent */

/** @type {Record<Verdict, string>} */
export const reasons = {
  checked: "authentic, and directly follows the previous change",
  missing: "authentic, but there are changes missing before it",
  repeated: "not newer than the last verified change",
  reordered: "out of order: one of the missing changes, or an earlier one",
  altered: "differs from what was signed",
  foreign: "belongs to another federation, or is not signed by the participant it names",
  contested: "the participant signed two different histories",
  refused: "signed, but against the federation's rules",
  unproven: "its certificate is unknown; pass the change again with a proof",
  revoked: "governors revoked the participant's right to publish",
  other: "not a change to a feed",
};

/* What no follower can know from changes alone. */
export const unknowable = {
  withheld: "Whether the node withholds updates. An overdue heartbeat is a sign of this.",
  revocation: "Whether governors revoked a participant and the node hides it.",
  root: "Whether the state that a head signs follows from its operations. A proof of an entry shows what is in it.",
};

/** @type {(verdict: Verdict, about?: Partial<Told>, why?: string) => Told} */
const tell = (verdict, about, why = reasons[verdict]) => ({ verdict, why, ...about });

/** @type {(feed: HeldFeed) => Standing} */
const standingOf = (feed) => /** @type {Standing} */ (Object.keys(standings)[feed.standing]);

/** @type {<Kind extends keyof Records>(bytes: Uint8Array, kind: Kind, federation?: Uint8Array) => Records[Kind]} */
const open = (bytes, kind, federation) => /** @type {Records[typeof kind]} */ (openRecord(bytes, kind, federation));

/**
 * @param {unknown} text
 * @returns {Uint8Array}
 */
function bytesOf(text) {
  if (typeof text !== "string") throw new Fault("FORMAT", "the signed bytes are not there: ask for changes with signed=1");
  try {
    return Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0));
  } catch {
    throw new Fault("FORMAT", "not Base64");
  }
}

/**
 * "epoch.index", 16 hexadecimal digits and a number, as two numbers.
 * @param {string} [text]
 * @returns {Cursor | undefined}
 */
function readCursor(text) {
  const parts = /^([0-9a-f]{16})\.([0-9]{1,19})$/.exec(text ?? "");
  return parts ? [BigInt(`0x${parts[1]}`), BigInt(parts[2])] : undefined;
}

/** @implements {Declared} */
export class Follower {
  /** @type {{ bytes: Uint8Array, record: Records["charter"] } | undefined} The latest that is known. */
  #charter;
  /** @type {Cursor} */
  #cursor = [0n, 0n];
  /** @type {Map<string, HeldFeed>} */
  #feeds = new Map();
  /** @type {Uint8Array} */
  #federation;
  /** @type {Verify} */
  #verify;

  /**
   * `federation` is the federation's id, as text or bytes. `state` is what `save` returned; a Fault is thrown if
   * it is damaged or from another federation. `verify` may cache its results.
   * @param {FederationId} federation
   * @param {{ state?: Uint8Array, verify?: Verify }} [options]
   */
  constructor(federation, { state, verify = verifyPlain } = {}) {
    this.#federation = idOf(federation);
    this.#verify = verify;
    if (!state) return;
    const held = read(state);
    if (!equal(held.federation, this.#federation)) refuse("FEDERATION", "this state is of another federation");
    this.#feeds = held.feeds;
    this.#cursor = held.cursor;
    if (held.charter.length > 0) this.#charter = { bytes: held.charter, record: open(held.charter, "charter") };
  }

  /** @returns {Uint8Array} */
  save() {
    return write({ federation: this.#federation, cursor: this.#cursor, charter: this.#charter?.bytes ?? new Uint8Array(), feeds: this.#feeds });
  }

  /**
   * Where to resume in the node's log, for the parameter `after`. Undefined means from the start.
   * @returns {string | undefined}
   */
  get cursor() {
    const [epoch, index] = this.#cursor;
    return epoch > 0n ? `${epoch.toString(16).padStart(16, "0")}.${index}` : undefined;
  }

  /**
   * Equal to what `fedcat digest` says at a node that has the same catalogue.
   * @returns {string}
   */
  digest() {
    return digestOf(this.#feeds);
  }

  /**
   * The stored state of each feed. `missing` is set if changes were missed since the last proof.
   * @returns {Feed[]}
   */
  feeds() {
    return Array.from(this.#feeds.values(), (feed) => ({ participant: toHex(feed.participant), version: isZero(feed.head) ? undefined : versionText(feed.version),
      timeMs: feed.timeMs, missing: feed.since > 0n, standing: standingOf(feed) }));
  }

  /**
   * Feeds whose heartbeat is overdue: the participant is silent, or the node withholds updates.
   * @param {number} nowMs
   * @returns {string[]}
   */
  overdue(nowMs) {
    return Array.from(this.#feeds.values()).filter((feed) => feed.standing === standings.good && feed.heartbeatMs > 0 &&
      nowMs - feed.timeMs > SILENT_INTERVALS * feed.heartbeatMs).map((feed) => toHex(feed.participant));
  }

  /**
   * Starts a feed at the head in a proof, or restarts it after changes were missed. Read its entries afterwards:
   * changes made in between are then reported again, and nothing is missed.
   * @param {Uint8Array} proof
   * @returns {Told}
   */
  begin(proof) {
    return this.#guard(() => {
      const shown = this.#prove(proof), head = shown.head.fields, about = this.#about(shown.head);
      const held = this.#feeds.get(about.participant);
      if (held && head.version < held.version) return tell("repeated", about, "this proof is older than the stored state");
      if (held?.version === head.version && !equal(held.head, shown.head.hash)) return this.#contest(held, about);
      const refused = this.#refusal(held, shown.certificate, shown.head);
      if (refused) return refused;
      this.#hold(shown.head, shown.certificate, 0n);
      return tell("checked", about);
    }, "unproven");
  }

  /**
   * Verifies one change, from a page of changes or from an event's data. If the verdict is `unproven`, pass the
   * change again with any proof of that participant's feed (GET /v1/participants/{id}/proof?key=...).
   * @param {Change} change
   * @param {Uint8Array} [proof]
   * @returns {Told}
   */
  take(change, proof) {
    const told = this.#guard(() => this.#judge(change, proof), "altered");
    if (told.verdict !== "unproven" || proof) this.#cursor = readCursor(change.cursor) ?? this.#cursor;
    return told;
  }

  /**
   * Returns the result of `run`, or `verdict` if it throws a Fault.
   * @template Result
   * @param {() => Result} run
   * @param {Verdict} verdict
   * @returns {Result | Told}
   */
  #guard(run, verdict) {
    try {
      return run();
    } catch (fault) {
      if (fault instanceof Fault) return tell(verdict, {}, fault.message);
      throw fault;
    }
  }

  /**
   * @param {Change} change
   * @param {Uint8Array} [proof]
   * @returns {Told}
   */
  #judge({ type, as_signed: signed }, proof) {
    if (type === "head") return this.#head(bytesOf(signed?.record), signed?.ops ? bytesOf(signed.ops) : undefined, proof);
    if (type === "charter") return this.#nextCharter(bytesOf(signed?.record));
    if (type === "revocation") return this.#revocation(bytesOf(signed?.record));
    return tell("other");
  }

  /* -- heads ------------------------------------------------------------------------------------- */

  /**
   * @param {Records["head"]} record
   * @returns {AboutHead}
   */
  #about({ fields: { participant, version, timeMs } }) {
    return { participant: toHex(participant), version: versionText(version), timeMs };
  }

  /**
   * Checks a head's signature and operations, and that its certificate is the stored one or the one in `proof`.
   * @param {Uint8Array} bytes
   * @param {Uint8Array | undefined} opsBytes
   * @param {Uint8Array} [proof]
   * @returns {Told}
   */
  #head(bytes, opsBytes, proof) {
    const record = open(bytes, "head"), head = record.fields, about = this.#about(record);
    const held = this.#feeds.get(about.participant), [only] = record.signatures;
    if (held && equal(record.hash, held.head)) return tell("repeated", about);
    if (record.signatures.length !== 1 || !this.#verify(only.signer, record.hash, only.signature)) return tell("altered", about);
    if (!equal(head.federation, this.#federation)) return tell("foreign", about);
    if (opsBytes && !equal(opsHash(opsBytes), head.ops)) return tell("altered", about);
    const known = held && equal(head.certificate, held.certificate);
    if (known && !equal(only.signer, held.key)) return tell("foreign", about);
    if (known && held.standing === standings.frozen) return this.#settle(record, about);
    if (held && head.version < held.version) return tell(held.since > head.version ? "reordered" : "repeated", about);
    if (known) return this.#follow(held, undefined, record, opsBytes, about);
    if (!proof) return tell("unproven", about);
    const proven = this.#guard(() => this.#prove(proof), "unproven");
    if ("why" in proven) return tell("unproven", about, proven.why);
    const { certificate } = proven;
    if (!equal(certificate.hash, head.certificate)) return tell("unproven", about, "the proof is for a different certificate");
    if (!equal(only.signer, certificate.fields.feedKey) || !equal(head.participant, certificate.fields.participant)) return tell("foreign", about);
    return this.#follow(held, certificate, record, opsBytes, about);
  }

  /**
   * Advances a feed to a head that has the right signer and is no older than the stored one. `certificate` is
   * given only if it is new.
   * @param {HeldFeed | undefined} held
   * @param {Records["certificate"] | undefined} certificate
   * @param {Records["head"]} record
   * @param {Uint8Array | undefined} opsBytes
   * @param {AboutHead} about
   * @returns {Told}
   */
  #follow(held, certificate, record, opsBytes, about) {
    const head = record.fields, refused = this.#refusal(held, certificate, record);
    if (refused) return refused;
    const same = held && incarnationOf(held.version) === incarnationOf(head.version), next = same && head.version === held.version + 1n;
    if (held?.version === head.version || (next && !equal(head.previous, held.head))) return this.#contest(held, about);
    if (same && head.timeMs < held.timeMs) return tell("refused", about, "it is dated earlier than the previous change");
    /* Only a participant's very first head starts from an empty feed; a new incarnation's first head also has no predecessor. */
    const first = !held && certificate && incarnationOf(head.version) === 1 && seqOf(head.version) === certificate.fields.floor + 1;
    const whole = Boolean((next || first) && opsBytes), ops = opsBytes && readOps(opsBytes);
    const after = held && versionText(held.version);
    this.#hold(record, certificate, whole ? held?.since ?? 0n : head.version);
    return tell(whole ? "checked" : "missing", { ...about, after, ops }, !whole && !held ? "genuine, and the first that was seen of this feed: read its entries" : undefined);
  }

  /**
   * Why the certificate does not allow this head, or undefined if it does.
   * @param {HeldFeed | undefined} held
   * @param {Records["certificate"] | undefined} certificate
   * @param {Records["head"]} record
   * @returns {Told | undefined}
   */
  #refusal(held, certificate, record) {
    const head = record.fields, about = this.#about(record), admitted = certificate?.fields;
    /* A contested feed resumes with a new incarnation; a revoked one with a later certificate from the governors
     * (a higher `g`). */
    const renewed = admitted && held && (held.standing === standings.contested ? admitted.incarnation > incarnationOf(held.version) : admitted.g > held.g);
    if (held && held.standing !== standings.good && !renewed) return tell("refused", about, `the feed is ${standingOf(held)}`);
    const incarnation = admitted?.incarnation ?? (held && incarnationOf(held.version));
    if (incarnationOf(head.version) !== incarnation || (admitted && (seqOf(head.version) <= admitted.floor ||
        isZero(head.previous) !== (seqOf(head.version) === admitted.floor + 1) || head.entries > admitted.quotaEntries || head.bytes > admitted.quotaBytes)))
      return tell("refused", about, "the certificate does not allow this head");
    return undefined;
  }

  /**
   * For a frozen feed, nodes converge on the best head that any of them has, which may be an older one.
   * @param {Records["head"]} record
   * @param {AboutHead} about
   * @returns {Told}
   */
  #settle(record, about) {
    this.#hold(record, undefined, record.fields.version);
    return tell("refused", about, "the feed is frozen: nodes only agree on which of its versions is final");
  }

  /**
   * @param {HeldFeed} held
   * @param {AboutHead} about
   * @returns {Told}
   */
  #contest(held, about) {
    held.standing = standings.contested;
    return tell("contested", about);
  }

  /**
   * Stores a feed's new head, and its certificate if one is given. `since` is the first version after the last
   * gap, or 0.
   * @param {Records["head"]} record
   * @param {Records["certificate"] | undefined} certificate
   * @param {bigint} since
   */
  #hold(record, certificate, since) {
    const { participant, version, timeMs } = record.fields, id = toHex(participant), feed = this.#feeds.get(id) ?? newFeed(participant.slice());
    if (certificate) {
      const { feedKey, heartbeatMs, g } = certificate.fields;
      Object.assign(feed, { certificate: certificate.hash, key: feedKey.slice(), heartbeatMs, g, standing: standings.good });
    }
    this.#feeds.set(id, Object.assign(feed, { head: record.hash, version, timeMs, since }));
  }

  /* -- governance -------------------------------------------------------------------------------- */

  /**
   * Checks a proof, and rejects it if its charters do not include the known one.
   * @param {Uint8Array} proof
   * @returns {Proven}
   */
  #prove(proof) {
    const shown = /** @type {Proven} */ (/** @type {unknown} */ (check(proof, this.#federation, this.#verify))), held = this.#charter?.record;
    const same = held && shown.charters[held.fields.version - 1];
    if (held && !(same && equal(same.hash, held.hash)))
      refuse("DENIED", "the proof does not have the charter that is held here: it is older, or of a rival one");
    const last = shown.charters[shown.charters.length - 1];
    if (!held || last.fields.version > held.fields.version) this.#charter = { bytes: last.bytes.slice(), record: last };
    return shown;
  }

  /**
   * Counts the record's valid signatures by governors of `charter`.
   * @param {Records["charter" | "revocation"]} record
   * @param {Records["charter"]["fields"]} charter
   * @returns {number}
   */
  #votes(record, charter) {
    return record.signatures.filter(({ signer, signature }) => charter.governors.some((it) => equal(it.key, signer)) && this.#verify(signer, record.hash, signature)).length;
  }

  /**
   * Adopts a charter that follows the stored one and has a quorum of both the old and the new governors.
   * @param {Uint8Array} bytes
   * @returns {Told}
   */
  #nextCharter(bytes) {
    const record = open(bytes, "charter"), charter = record.fields, before = this.#charter?.record;
    const about = { charter: charter.version, name: charter.name };
    if (before && charter.version <= before.fields.version) return tell("repeated", about);
    if (charter.version === 1 ? !equal(record.hash, this.#federation) : !equal(charter.federation, this.#federation)) return tell("foreign", about);
    if (charter.version > 1 && !(before && equal(charter.previous, before.hash))) return tell("missing", about, "earlier charters are missing; the next proof contains them");
    if (this.#votes(record, charter) < charter.quorum || (before && this.#votes(record, before.fields) < before.fields.quorum))
      return tell("refused", about, "too few governors signed it");
    this.#charter = { bytes, record };
    return tell("checked", about);
  }

  /**
   * @param {Uint8Array} bytes
   * @returns {Told}
   */
  #revocation(bytes) {
    const record = open(bytes, "revocation", this.#federation), { participant, charter, g, mode, lastValid, reason } = record.fields;
    const id = toHex(participant), about = { participant: id, reason, version: lastValid > 0n ? versionText(lastValid) : undefined }, held = this.#feeds.get(id) ?? newFeed(participant.slice());
    if (!this.#charter || !equal(charter, this.#charter.record.hash)) return tell("other", about, "it was signed under a different charter from the stored one");
    if (this.#votes(record, this.#charter.record.fields) < this.#charter.record.fields.admit) return tell("refused", about, "too few governors signed it");
    if (g < held.g || held.standing === standings.removed) return tell("repeated", about);
    /* Mode 1 is a freeze. */
    this.#feeds.set(id, Object.assign(held, { g, standing: mode === 1 ? standings.frozen : standings.removed }));
    return tell("revoked", about);
  }
}
