/** A federation's id: its 64 hexadecimal digits, or the 32 bytes. */
export type FederationId = string | Uint8Array;

/** Verifies one Ed25519 signature. A custom implementation may cache its results. */
export type Verify = (key: Uint8Array, message: Uint8Array, signature: Uint8Array) => boolean;

/** Thrown when verification fails. For a proof, `step` is the step that failed. */
export class Fault extends Error {
  code: "FORMAT" | "FEDERATION" | "QUORUM" | "SIGNATURE" | "ROOT" | "DENIED";
  step?: Step["step"];
}

/* -- proofs -------------------------------------------------------------------------------------- */

/** Another member's word that its node held the proof's version. */
export interface Receipt {
  /** The member's id. Compare this, and not the name, with the witness that you trust. */
  witness: Uint8Array;
  name: string;
  country: string;
  /** By the witness's clock, in ms since 1970. */
  timeMs: number;
  /** Whether the proof shows that the signing key is the witness's own. If not, do not count the receipt. */
  ownersKey: boolean;
}

/** Result of a valid proof: the participant signed a state in which the entry was present, or absent. */
export interface Shown {
  present: boolean;
  key: string;
  participant: Uint8Array;
  /** The participant's legal name, country and URL, as governors certified them. */
  name: string;
  country: string;
  url: string;
  /** The entry's signed fields; undefined if the entry is absent. */
  leaf?: { version: bigint; status: number; mediaType: string; size: number; commitment: Uint8Array; keyHash: Uint8Array };
  /** The document, if the proof includes it. */
  content?: Uint8Array;
  version: bigint;
  /** When the participant signed, in ms since 1970. */
  timeMs: number;
  /** When another node last saw these governors in force, in ms since 1970; 0 if the proof has no checkpoint.
   * It does not confirm the entry. */
  checkpointMs: number;
  /** Without a receipt from a member that you trust, the entry may never have been published. */
  receipts: Receipt[];
  /** Whether the proof shows that the participant chose the signing key, and not the governors. */
  ownersKey: boolean;
  charterName: string;
  charterVersion: number;
}

export interface Step {
  step: "read" | "charters" | "certificate" | "head" | "state" | "content" | "checkpoints";
  [fact: string]: unknown;
}

/** Checks a proof, as `fedcat check-proof` does. Throws Fault if it is invalid. */
export function check(proof: Uint8Array, federation: FederationId, verify?: Verify): Shown;

/** Like `check`, but yields each step as it succeeds, to show progress. */
export function checkSteps(proof: Uint8Array, federation: FederationId, verify?: Verify): Generator<Step, Shown>;

/* -- changes ------------------------------------------------------------------------------------- */

/** One of `changes` in `GET /v1/changes?signed=1`, or the data of an event of its stream. */
export interface Change {
  type?: string;
  cursor?: string;
  as_signed?: { record: string; ops?: string | null };
}

/**
 * - `checked`: authentic, and directly follows the previous change
 * - `missing`: authentic, but earlier changes are missing; read the feed again
 * - `repeated`: not newer than the last verified change
 * - `reordered`: arrived out of order, after a gap
 * - `altered`: differs from what was signed
 * - `foreign`: belongs to another federation, or is not signed by the participant it names
 * - `contested`: the participant signed two different histories
 * - `refused`: signed, but against the federation's rules
 * - `unproven`: its certificate is unknown; pass the change again with a proof
 * - `revoked`: governors revoked the participant's right to publish
 * - `other`: not a change to a feed
 */
export type Verdict = "checked" | "missing" | "repeated" | "reordered" | "altered" | "foreign" | "contested" | "refused" | "unproven" | "revoked" | "other";

export interface Operation {
  op: "put" | "status" | "delete";
  key: string;
  /** The hash that identifies the entry in API paths. */
  key_hash: string;
  status?: "active" | "deprecated" | "ended" | "revoked";
  media_type?: string;
  size?: number;
  commitment?: string;
}

/** Result of verifying a change. All fields come from the signed bytes, never from the node's description. */
export interface Told {
  verdict: Verdict;
  /** A human-readable explanation of the verdict. */
  why: string;
  participant?: string;
  /** The feed's version. For a frozen feed (`revoked`), the last valid version. */
  version?: string;
  timeMs?: number;
  /** The governors' reason. */
  reason?: string;
  /** The previously stored version. */
  after?: string;
  /** The operations; undefined if the node does not have them. */
  ops?: Operation[];
  /** For a charter: its version and name. */
  charter?: number;
  name?: string;
}

export interface Feed {
  participant: string;
  version?: string;
  timeMs: number;
  /** Changes were missed since the last proof. */
  missing: boolean;
  standing: "good" | "contested" | "frozen" | "removed";
}

/** Follows all feeds of a federation with 176 bytes of state per feed. It uses no network and no clock. */
export class Follower {
  /** `state`: a result of `save`. Throws Fault if it is damaged or belongs to another federation. */
  constructor(federation: FederationId, options?: { state?: Uint8Array; verify?: Verify });
  /** Starts a feed at the head in a proof, or restarts it after a gap. Read the feed's entries afterwards. */
  begin(proof: Uint8Array): Told;
  take(change: Change, proof?: Uint8Array): Told;
  save(): Uint8Array;
  /** The value for `after` in the next request; undefined means from the beginning. */
  readonly cursor: string | undefined;
  /** Equal to `fedcat digest` on a node with the same catalogue. */
  digest(): string;
  feeds(): Feed[];
  /** Participants not heard from for three heartbeat intervals. The node may be withholding their updates. */
  overdue(nowMs: number): string[];
}

/** A human-readable explanation of each verdict. */
export const reasons: Readonly<Record<Verdict, string>>;

/** Explanations of what cannot be verified from changes alone. */
export const unknowable: Readonly<Record<"withheld" | "revocation" | "root", string>>;
