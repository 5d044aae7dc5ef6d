/* Types that the JSDoc comments of the page's scripts share. Only tsc reads this file
 * (tests/check-new); it is not served. */
import type { components } from "fedcat-openapi";
import type { Feed, Shown } from "../packaging/npm/index.js";

/* -- the API's objects, generated from node/http/v1/openapi.json ------------------------------------- */

type Schemas = components["schemas"];
export type Change = Schemas["Change"];
export type Decision = Schemas["Decision"];
export type Text = Schemas["Text"];
export type Entry = Schemas["Entry"];
export type Hit = Schemas["Hit"];
export type Participant = Schemas["Participant"];
export type Problem = Schemas["Problem"];
export type Violation = Schemas["Violation"];
export type ViolationReport = Schemas["ViolationReport"];

/* -- the page ------------------------------------------------------------------------------------ */

/** What `h` and `replace` take as children. They leave out false, null and undefined. */
export type Content = Node | string | false | null | undefined | Content[];

/* -- signed records, with the fields that the follower reads (js/proof/record.js) ---------------- */

export interface SignedRecord<Fields> {
  bytes: Uint8Array;
  hash: Uint8Array;
  signatures: { signer: Uint8Array; signature: Uint8Array }[];
  fields: Fields;
}

export interface Records {
  charter: SignedRecord<{
    federation: Uint8Array;
    version: number;
    name: string;
    governors: { key: Uint8Array }[];
    quorum: number;
    admit: number;
    previous: Uint8Array;
  }>;
  certificate: SignedRecord<{
    participant: Uint8Array;
    g: number;
    feedKey: Uint8Array;
    incarnation: number;
    floor: number;
    quotaEntries: number;
    quotaBytes: number;
    heartbeatMs: number;
  }>;
  head: SignedRecord<{
    federation: Uint8Array;
    certificate: Uint8Array;
    participant: Uint8Array;
    version: bigint;
    timeMs: number;
    previous: Uint8Array;
    ops: Uint8Array;
    entries: number;
    bytes: number;
  }>;
  revocation: SignedRecord<{
    charter: Uint8Array;
    participant: Uint8Array;
    g: number;
    lastValid: bigint;
    mode: number;
    reason: string;
  }>;
}

/** All that `check` returns: what the npm package documents, and the records that were checked. */
export interface Proven extends Shown {
  head: Records["head"];
  certificate: Records["certificate"];
  charters: Records["charter"][];
}

/* -- the follower's state (js/proof/held.js) ----------------------------------------------------- */

export interface HeldFeed {
  participant: Uint8Array;
  certificate: Uint8Array;
  key: Uint8Array;
  head: Uint8Array;
  version: bigint;
  since: bigint;
  timeMs: number;
  heartbeatMs: number;
  g: number;
  /** One of `standings`. */
  standing: number;
}

export type Standing = Feed["standing"];

/** A place in a node's log of changes. */
export type Cursor = [epoch: bigint, index: bigint];

export interface HeldState {
  federation: Uint8Array;
  cursor: Cursor;
  /** The record of the charter in force; empty if none is known. */
  charter: Uint8Array;
  /** By participant id, in hexadecimal. */
  feeds: Map<string, HeldFeed>;
}
