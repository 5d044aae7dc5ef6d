/* Verifies the changes that the page displays, one at a time and in log order, and makes a badge for each. A
 * Follower (proof/follow.js) checks the signatures and remembers each feed's last head. Its result, of type Told,
 * has a verdict and the fields that it read from the signed bytes. */
import { getBytes } from "./api.js";
import { h, icon } from "./dom.js";
import { t } from "./i18n.js";
import { toHex } from "./proof/bytes.js";
import { verify } from "./proof/crypto.js";
import { Follower } from "./proof/follow.js";
/** @import { FederationId, Told, Verdict, Verify } from "../../packaging/npm/index.js" */
/** @import { Change } from "../types.js" */

/** @typedef {"checked" | "caught_up" | "missing" | "invalid"} Mark */

const CACHE_SIZE_MAX = 1000;

/**
 * The mark to show for each of the follower's verdicts. Other verdicts get no badge.
 * @type {Partial<Record<Verdict, Mark>>}
 */
const marks = {
  checked: "checked",
  missing: "missing",
  altered: "invalid",
  foreign: "invalid",
  contested: "invalid",
  refused: "invalid",
};

const tones = { checked: "good", caught_up: "", missing: "warn", invalid: "bad" };

/**
 * Caches results, because every proof repeats the governors' signatures.
 * @returns {Verify}
 */
function cachingVerifier() {
  /** @type {Map<string, boolean>} */
  const cache = new Map();
  return (...signed) => {
    const name = signed.map(toHex).join();
    if (cache.size > CACHE_SIZE_MAX) cache.clear();
    const answer = cache.get(name) ?? verify(...signed);
    cache.set(name, answer);
    return answer;
  };
}

/**
 * The operations as a string, for comparison.
 * @type {(ops?: { op: string, key: string, status?: string }[]) => string | undefined}
 */
const summariseOps = (ops) => JSON.stringify(ops?.map(({ op, key, status }) => [op, key, status]));

/**
 * Whether the unsigned summary that the page displays matches the signed bytes. The summary gives the time in whole
 * seconds.
 * @type {(change: Change, result: Told) => boolean}
 */
const matchesSigned = ({ participant, feed }, result) =>
  participant === result.participant &&
  !!feed &&
  feed.version === result.version &&
  result.timeMs !== undefined &&
  Date.parse(feed.signed ?? "") === result.timeMs - (result.timeMs % 1000) &&
  summariseOps(feed.ops ?? undefined) === summariseOps(result.ops);

export class Checking {
  /** @param {FederationId} federation */
  constructor(federation) {
    this.follower = new Follower(federation, { verify: cachingVerifier() });
    /**
     * The most recently queued check. The next one waits for it, which keeps the checks in order.
     * @type {Promise<unknown>}
     */
    this.last = Promise.resolve();
  }

  /**
   * Passes a change to the follower, with a proof if the follower asks for one. A proof of any key will do.
   * @param {Change} change
   * @returns {Promise<Told>}
   */
  async #follow(change) {
    const result = this.follower.take(change);
    if (result.verdict !== "unproven") return result;
    const proof = await getBytes(`/v1/participants/${result.participant}/proof`, {
      query: [["key", "x"]],
    }).catch(() => undefined);
    return proof ? this.follower.take(change, proof.bytes) : result;
  }

  /**
   * @param {Change} change
   * @returns {Promise<Mark | undefined>}
   */
  async #markOf(change) {
    const result = await this.#follow(change);
    if (change.type !== "head") return undefined; /* only needed for the follower to track the governors */
    /* "missing" means that earlier changes were missed. That is expected for the first change seen of a feed, which
     * has no previous version (`after`). */
    let mark = marks[result.verdict];
    if (mark === "missing" && !result.after) mark = "checked";
    /* A node that catches up gets a feed's latest state instead of each change, and says so. */
    if (mark === "missing" && !change.feed?.ops) mark = "caught_up";
    return mark && mark !== "invalid" && !matchesSigned(change, result) ? "invalid" : mark;
  }

  /**
   * A badge for a change of a feed, or undefined if it cannot be checked.
   * @param {Change} change
   * @returns {Promise<HTMLElement | undefined>}
   */
  badge(change) {
    const mark = this.last.then(() => this.#markOf(change));
    this.last = mark.catch(() => {});
    return mark.then(
      (word) =>
        word &&
        h("span", { class: `badge ${tones[word]}` }, icon(word === "checked" || word === "caught_up" ? "check" : "warn"), t(`changes.${word}`)),
    );
  }
}
