/** A federation's id: its 64 hexadecimal digits, or the 32 bytes. */
export type FederationId = string | Uint8Array;

/** Checks one Ed25519 signature. One of your own may remember its answers. */
export type Verify = (key: Uint8Array, message: Uint8Array, signature: Uint8Array) => boolean;

/** Thrown for what does not hold; `step` says where in a proof. */
export class Fault extends Error {
  code: "FORMAT" | "FEDERATION" | "QUORUM" | "SIGNATURE" | "ROOT" | "DENIED";
  step?: Step["step"];
}

/* -- proofs -------------------------------------------------------------------------------------- */

/** What a proof shows: that the participant signed a state in which the entry was, or was not. */
export interface Shown {
  present: boolean;
  key: string;
  participant: Uint8Array;
  /** The participant's legal name, country and address, as governors certified them. */
  name: string;
  country: string;
  url: string;
  /** What is signed of the entry; undefined if it is not there. */
  leaf?: { version: bigint; status: number; mediaType: string; size: number; commitment: Uint8Array; keyHash: Uint8Array };
  /** The document, if the proof has it. */
  content?: Uint8Array;
  version: bigint;
  /** When the participant signed, in ms since 1970. */
  timeMs: number;
  /** When another node last saw these governors in force, in ms since 1970; 0: none says so. */
  checkpointMs: number;
  charterName: string;
  charterVersion: number;
}

export interface Step {
  step: "read" | "charters" | "certificate" | "head" | "state" | "content" | "checkpoints";
  [fact: string]: unknown;
}

/** Checks a proof, as `fedcat check-proof` does. Throws Fault if anything in it does not hold. */
export function check(proof: Uint8Array, federation: FederationId, verify?: Verify): Shown;

/** The same step by step, to show them as they hold. */
export function checkSteps(proof: Uint8Array, federation: FederationId, verify?: Verify): Generator<Step, Shown>;

/* -- changes ------------------------------------------------------------------------------------- */

/** One of `changes` in `GET /v1/changes?signed=1`, or the data of an event of its stream. */
export interface Change {
  type?: string;
  cursor?: string;
  as_signed?: { record: string; ops?: string | null };
}

/**
 * - `checked`: genuine, and the next after the last one
 * - `missing`: genuine, but changes are missing before it: read the feed anew
 * - `repeated`: no newer than what was checked
 * - `reordered`: older than what came before, after changes were missing
 * - `altered`: not what was signed
 * - `foreign`: of another federation, or not signed by the participant it names
 * - `contested`: the participant signed two different histories
 * - `refused`: signed, but against the federation's rules
 * - `unproven`: its certificate is new here: hand the change in again with a proof
 * - `revoked`: governors ended what the participant may say
 * - `other`: no change of a feed
 */
export type Verdict = "checked" | "missing" | "repeated" | "reordered" | "altered" | "foreign" | "contested" | "refused" | "unproven" | "revoked" | "other";

export interface Operation {
  op: "put" | "status" | "delete";
  key: string;
  /** By which the API finds the entry. */
  key_hash: string;
  status?: "active" | "deprecated" | "ended" | "revoked";
  media_type?: string;
  size?: number;
  commitment?: string;
}

/** All of it is read from the signed bytes, never from what the node says about them. */
export interface Told {
  verdict: Verdict;
  /** The verdict in words. */
  why: string;
  participant?: string;
  /** Of a feed that was frozen (`revoked`): the last that is valid. */
  version?: string;
  timeMs?: number;
  /** The governors' reason. */
  reason?: string;
  /** The version that was held before. */
  after?: string;
  /** What changed; undefined if the node does not have it. */
  ops?: Operation[];
  /** Of a charter: its version and its name. */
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

/** Follows all feeds of a federation with 176 bytes of each. It has no network and no clock of its own. */
export class Follower {
  /** `state`: what `save` returned before. Throws Fault if it was damaged or is of another federation. */
  constructor(federation: FederationId, options?: { state?: Uint8Array; verify?: Verify });
  /** Starts a feed at the head in a proof, or starts it anew after changes were missing; read its entries afterwards. */
  begin(proof: Uint8Array): Told;
  take(change: Change, proof?: Uint8Array): Told;
  save(): Uint8Array;
  /** Where to go on, for `after`; undefined: from the start. */
  readonly cursor: string | undefined;
  /** Equal to `fedcat digest` at a node with the same catalogue. */
  digest(): string;
  feeds(): Feed[];
  /** Participants that were silent for three times as long as they promised: or the node keeps their news back. */
  overdue(nowMs: number): string[];
}

/** Each verdict in words. */
export const reasons: Readonly<Record<Verdict, string>>;

/** What cannot be known from changes alone, in words. */
export const unknowable: Readonly<Record<"withheld" | "revocation" | "root", string>>;
