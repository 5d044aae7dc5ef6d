/* Change verification: checks the displayed changes one at a time, in log order. */
import { getBytes } from "./api.js";
import { h, icon } from "./dom.js";
import { t } from "./i18n.js";
import { toHex } from "./proof/bytes.js";
import { verify } from "./proof/crypto.js";
import { Follower } from "./proof/follow.js";
/** @import { FederationId, Told, Verdict, Verify } from "../../packaging/npm/index.js" */
/** @import { Change } from "../types.js" */

/** @typedef {"checked" | "missing" | "invalid"} Mark */

const REMEMBERED = 1000;
/** @type {Partial<Record<Verdict, Mark>>} */
const marks = { checked: "checked", missing: "missing", altered: "invalid", foreign: "invalid", contested: "invalid", refused: "invalid" };
const tones = { checked: "good", missing: "warn", invalid: "bad" };

/**
 * Caches results, because every proof repeats the governors' signatures.
 * @returns {Verify}
 */
function verifyOnce() {
  /** @type {Map<string, boolean>} */
  const answers = new Map();
  return (...signed) => {
    const name = signed.map(toHex).join();
    if (answers.size > REMEMBERED) answers.clear();
    const answer = answers.get(name) ?? verify(...signed);
    answers.set(name, answer);
    return answer;
  };
}

/**
 * The operations as a string, for comparison.
 * @type {(ops?: { op: string, key: string, status?: string }[]) => string | undefined}
 */
const brief = (ops) => JSON.stringify(ops?.map(({ op, key, status }) => [op, key, status]));
/**
 * Whether the unsigned summary that the page displays matches the signed bytes. It gives the time in whole
 * seconds.
 * @type {(change: Change, told: Told) => boolean}
 */
const isShown = ({ participant, feed }, told) => participant === told.participant && !!feed && feed.version === told.version && told.timeMs !== undefined &&
  Date.parse(feed.signed ?? "") === told.timeMs - told.timeMs % 1000 && brief(feed.ops ?? undefined) === brief(told.ops);

export class Checking {
  /**
   * @param {FederationId} federation
   * @param {AbortSignal} signal
   */
  constructor(federation, signal) {
    this.follower = new Follower(federation, { verify: verifyOnce() });
    this.signal = signal;
    /** @type {Promise<unknown>} */
    this.last = Promise.resolve();
  }

  /**
   * Passes a change to the follower, with a proof if the follower asks for one. A proof of any key will do.
   * @param {Change} change
   * @returns {Promise<Told>}
   */
  async #take(change) {
    const told = this.follower.take(change);
    if (told.verdict !== "unproven") return told;
    const proof = await getBytes(`/v1/participants/${told.participant}/proof`, { signal: this.signal, query: [["key", "x"]] }).catch(() => undefined);
    return proof ? this.follower.take(change, proof.bytes) : told;
  }

  /**
   * @param {Change} change
   * @returns {Promise<Mark | undefined>}
   */
  async #mark(change) {
    const told = await this.#take(change);
    if (change.type !== "head") return undefined; /* only needed for the follower to track the governors */
    /* Earlier changes are not expected for the first change seen of a feed. */
    const mark = told.verdict === "missing" && !told.after ? "checked" : marks[told.verdict];
    return mark && mark !== "invalid" && !isShown(change, told) ? "invalid" : mark;
  }

  /**
   * A badge for a change of a feed, or undefined if it cannot be checked.
   * @param {Change} change
   * @returns {Promise<HTMLElement | undefined>}
   */
  badge(change) {
    const mark = this.last.then(() => this.#mark(change));
    this.last = mark.catch(() => {});
    return mark.then((word) => word && h("span", { class: `badge ${tones[word]}` }, icon(word === "checked" ? "check" : "warn"), t(`changes.${word}`)));
  }
}
