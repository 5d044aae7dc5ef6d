/* Serialised follower state: 176 bytes per feed, after the charter in force and the
 * place in the log of changes.
 *
 *     federation (32) ‖ epoch (8) ‖ index (8) ‖ length of the charter's record (8) ‖ that record ‖
 *     feeds, ascending by participant ‖ hash of all that (32)
 *
 * Of a feed: participant, certificate, feed key, head (32 each), then the numbers below (8 each). */
import { equal, isZero, refuse, toHex, zero } from "./bytes.js";
import { hash } from "./crypto.js";
/** @import { HeldFeed, HeldState, Standing } from "../../types.js" */

export const FEED_BYTES = 176;

/** The 32-byte fields of a feed, in stored order. `certificate` and `head` are the hashes of those records. */
const HASHES = /** @type {const} */ (["participant", "certificate", "key", "head"]);

const NUMBERS = /** @type {const} */ (["version", "since", "timeMs", "heartbeatMs", "g", "standing"]);

/** The federation's id is at offset 0, the cursor's epoch and index at 32 and 40, and the charter's length at 48. */
const HEADER_BYTES = 56;

const CHECKSUM_BYTES = 32;

/**
 * The states of a feed. In any but `good`, its heads are refused until another certificate is proven.
 * @type {Record<Standing, number>}
 */
export const standings = { good: 0, contested: 1, frozen: 2, removed: 3 };

/**
 * A feed without a head. `version` and `since` are BigInt, as in heads. `since` is the first version after the
 * last gap, or 0 if there is no gap. `g` rises with each certificate that governors sign for the participant.
 * @type {(participant: Uint8Array) => HeldFeed}
 */
export const newFeed = (participant) => ({
  participant,
  certificate: zero(),
  key: zero(),
  head: zero(),
  version: 0n,
  since: 0n,
  timeMs: 0,
  heartbeatMs: 0,
  g: 0,
  standing: standings.good,
});

/** @type {(feeds: HeldState["feeds"]) => HeldFeed[]} */
const inOrder = (feeds) => [...feeds].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, feed]) => feed);

/**
 * The digest that nodes compare (docs/reference/protocol.md, section 12).
 * @param {HeldState["feeds"]} feeds
 * @returns {string}
 */
export function digestOf(feeds) {
  const parts = inOrder(feeds)
    .filter((feed) => !isZero(feed.head) && feed.standing !== standings.removed)
    .flatMap((feed) => {
      const version = new DataView(new ArrayBuffer(8));
      version.setBigUint64(0, feed.version);
      return [feed.participant, new Uint8Array(version.buffer), feed.head];
    });
  return toHex(hash("fedcat.digest.1", ...parts));
}

/**
 * @param {HeldState} state
 * @returns {Uint8Array}
 */
export function encodeState({ federation, cursor, charter, feeds }) {
  const bytes = new Uint8Array(HEADER_BYTES + charter.length + feeds.size * FEED_BYTES + CHECKSUM_BYTES);
  const view = new DataView(bytes.buffer);
  let at = HEADER_BYTES + charter.length;
  bytes.set(federation);
  cursor.forEach((number, i) => view.setBigUint64(32 + 8 * i, number));
  view.setBigUint64(48, BigInt(charter.length));
  bytes.set(charter, HEADER_BYTES);

  for (const feed of inOrder(feeds)) {
    for (const name of HASHES) {
      bytes.set(feed[name], at);
      at += 32;
    }
    for (const name of NUMBERS) {
      view.setBigUint64(at, BigInt(feed[name]));
      at += 8;
    }
  }
  bytes.set(hash("fedcat.follow.1", bytes.subarray(0, at)), at);
  return bytes;
}

/**
 * @param {Uint8Array} bytes
 * @param {DataView} view
 * @param {number} at
 * @returns {HeldFeed}
 */
function readFeed(bytes, view, at) {
  const feed = newFeed(zero());
  for (const name of HASHES) {
    feed[name] = bytes.slice(at, at + 32);
    at += 32;
  }
  for (const name of NUMBERS) {
    const number = view.getBigUint64(at);
    at += 8;
    if (name === "version" || name === "since") feed[name] = number;
    else feed[name] = Number(number);
  }
  return feed;
}

/**
 * Throws FORMAT for anything but what `encodeState` made.
 * @param {Uint8Array} bytes
 * @returns {HeldState}
 */
export function decodeState(bytes) {
  const end = bytes.length - CHECKSUM_BYTES;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  if (end < HEADER_BYTES || !equal(hash("fedcat.follow.1", bytes.subarray(0, end)), bytes.subarray(end)))
    refuse("FORMAT", "this is not a state that was saved, or it was damaged since");
  const feedsStart = HEADER_BYTES + Number(view.getBigUint64(48));
  const feeds = new Map();
  for (let at = feedsStart; at < end; at += FEED_BYTES) {
    const feed = readFeed(bytes, view, at);
    feeds.set(toHex(feed.participant), feed);
  }
  return {
    federation: bytes.slice(0, 32),
    cursor: [view.getBigUint64(32), view.getBigUint64(40)],
    charter: bytes.slice(HEADER_BYTES, feedsStart),
    feeds,
  };
}
