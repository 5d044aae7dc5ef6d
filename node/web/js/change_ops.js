/* A change may have thousands of operations, of which the page shows a few. So it asks the node for only those. */
import { get } from "./api.js";
import { readOps } from "./proof/ops.js";
import { restrictedLabel } from "./states.js";

export const SHOWN = 3;

/** @type {[string, string]} */
export const FIRST_OPS = ["ops", String(SHOWN)];

/**
 * The number of operations of each kind, also of those that the node left out.
 * @param {{ ops: { op: string }[], op_counts?: Record<string, number> }} head
 * @returns {[string, number][]}
 */
export const opCounts = ({ ops, op_counts }) =>
  ["put", "status", "delete"].map((kind) => [kind, op_counts?.[kind] ?? ops.filter((it) => it.op === kind).length]);

/** @param {Parameters<typeof opCounts>[0]} head */
export const opTotal = (head) => opCounts(head).reduce((sum, [, count]) => sum + count, 0);

/**
 * Completes a change's operations from its signed bytes. Those that the node named stay as they are, so that the
 * check still compares them with what was signed.
 * @template {import("../types.js").Change} T
 * @param {T} change
 * @returns {T}
 */
export function withAllOps(change) {
  const { feed, as_signed: signed } = change;
  if (!feed?.ops || !signed?.ops || feed.ops.length < SHOWN) return change;
  try {
    const all = readOps(Uint8Array.from(atob(signed.ops), (letter) => letter.charCodeAt(0)));
    const rest = all.slice(feed.ops.length).map((op) => ({ ...op, restricted: !!restrictedLabel(op.key) }));
    return { ...change, feed: { ...feed, ops: [...feed.ops, ...rest], op_counts: undefined } };
  } catch {
    return change; /* the check reports malformed bytes */
  }
}

/**
 * Fetches all operations of one version. Returns undefined if the node no longer has them.
 * @param {string} participant
 * @param {string} version
 */
export async function fetchOps(participant, version) {
  const [incarnation, sequence] = version.split(".");
  const below = `${incarnation}.${Number(sequence) + 1}`;
  const { heads } = await get(`/v1/participants/${participant}/history`, { query: [["below", below], ["limit", "1"]] });
  return heads[0]?.version === version ? heads[0].ops : undefined;
}
