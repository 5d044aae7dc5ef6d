/* A list of the changes that reach this node, newest first, which follows them as they arrive. */
import { get, participantNames } from "./api.js";
import { h, icon, kept, replace, say, root } from "./dom.js";
import { FIRST_OPS, SHOWN, withAllOps } from "./change_ops.js";
import { changeWords } from "./change_text.js";
import { Checking } from "./checking.js";
import { decisionView } from "./decision_view.js";
import { known, number, t, time } from "./i18n.js";
import { empty } from "./states.js";
/** @import { Change } from "../types.js" */

/** @typedef {Change & { badge: ReturnType<Checking["badge"]> }} Received */

const KEPT = 300, BEFORE = 40, PAGES_AT_ONCE = 5, RETRY_MS = 4000, REFRESH_MS = 1500;

/**
 * A cursor is "epoch.number", where the number is 10^18 + index * 10^6 + a tag. The node also accepts a plain index.
 * @type {(cursor: string) => number}
 */
const indexOf = (cursor) => Number((BigInt(cursor.split(".")[1]) - 10n ** 18n) / 10n ** 6n);
/** @type {(cursor: string, count: number) => string} */
const cursorBefore = (cursor, count) => `${cursor.split(".")[0]}.${Math.max(0, indexOf(cursor) - count)}`;

/**
 * Heartbeats, checkpoints, the parts of rules and the notes that a price list was read, which readers see only on request.
 * @param {Change} change
 */
function isRoutine({ type, feed }) {
  if (type !== "head") return type === "checkpoint";
  return feed?.ops ? feed.ops.every((it) => it.op !== "status" && /^urn:fedcat:(?:rules:[0-9a-f]{64}#fedcat-part-[01]+|list:[0-9a-f]{32})$/.test(it.key)) : feed?.version.endsWith(".1") && feed.entries === 0;
}

/** @param {number} ms */
function duration(ms) {
  const [value, unit] = ms < 1000 ? [ms, "ms"] : ms < 120000 ? [ms / 1000, "s"] : ms < 7200000 ? [ms / 60000, "min"] : [ms / 3600000, "h"];
  return `${number(Math.round(value))}\u00a0${unit}`;
}

/** @type {(delivery: NonNullable<Change["delivery"]>) => string} */
const route = (delivery) => [t("change.from", { name: delivery.name ?? delivery.node_key.slice(0, 12) }),
  delivery.delay_ms !== undefined && t("change.delay", { time: duration(delivery.delay_ms) })].filter(Boolean).join(" · ");

/** @type {() => Promise<Map<string, { name: string }>>} */
const namesIfKnown = () => Promise.resolve(participantNames()).then((names) => names ?? new Map(), () => new Map());

/** @type {(type: string) => string} */
const recordWords = (type) => known(`record.${type}`) ? t(`record.${type}`) : type;

/**
 * What a record that is no decision is about, as far as it says.
 * @param {string} hash
 * @param {Map<string, { name: string }>} names
 */
async function about(hash, names) {
  try {
    const record = await get(`/v1/records/${hash}`);
    return [names.get(record.participant)?.name, record.region].filter(Boolean).join(", ");
  } catch {
    return ""; /* superseded meanwhile */
  }
}

export class Changes {
  /**
   * `onLive` is called for each change that arrives while the list is shown and not paused. A list with `most` keeps
   * only so many lines, and no routine ones.
   * @param {{ most?: number, onLive?: (change: Change) => void }} [options]
   */
  constructor({ most, onLive } = {}) {
    this.most = most;
    this.onLive = onLive;
    this.room = most ?? KEPT;
    this.paused = false;
    /** @type {Received[]} */
    this.held = [];
    /** @type {Map<HTMLElement, Change>} */
    this.heads = new Map();
    /** @type {Set<string>} */
    this.seen = new Set();
    this.cursor = "";
    this.federation = "";
    /** @type {Checking | undefined} */
    this.checking = undefined;
    this.oldest = 0;
    this.announced = 0;
    this.queue = Promise.resolve();
    this.list = h("ol", { class: "changes", "aria-label": t("changes.title") });
    this.state = h("p", { class: "row small muted", role: "status" });
    this.nothing = h("div");
    this.pause = h("button", { class: "button", type: "button", "aria-pressed": "false", on: { click: () => this.setPaused(!this.paused) } });
  }

  /**
   * @param {string} word
   * @param {string} tone
   */
  tell(word, tone) {
    replace(this.state, h("span", { class: `badge ${tone}` }, h("span", { class: "dot" }), t(`changes.${word}`)),
      this.paused && this.held.length > 0 && h("span", {}, t("changes.waiting", { n: this.held.length })));
  }

  /** @param {boolean} paused */
  setPaused(paused) {
    this.paused = paused;
    this.pause.setAttribute("aria-pressed", String(paused));
    replace(this.pause, icon(paused ? "play" : "pause"), t(paused ? "changes.go_on" : "changes.pause"));
    if (!paused) {
      for (const change of this.held.splice(0)) this.add(change);
    }
    this.tell(paused ? "paused" : "live", paused ? "warn" : "good");
  }

  /**
   * Fills a head's line, or fills it again with what may be shown now.
   * @param {HTMLElement} line
   * @param {Change} change
   */
  async describe(line, change) {
    const names = await namesIfKnown(), { participant = "", feed } = change, at = feed?.signed;
    const { title, body, tone } = await changeWords({ participant, feed }, names.get(participant)?.name ?? participant.slice(0, 12));
    line.classList.toggle("ended", tone === "ended");
    replace(line, h("p", { class: "what" }, title), body?.firstChild && body, h("div", { class: "row small muted" }, line.querySelector(".check") ?? h("span", { class: "check" }),
      change.delivery && h("span", { class: "route" }, route(change.delivery)), at && h("time", { class: "end", datetime: at }, time(at))));
  }

  /**
   * @param {Change} change
   * @param {boolean} live
   */
  async line(change, live) {
    if (change.decision) return h("li", { class: "card change", "data-decision": change.record, "data-cursor": change.cursor }, decisionView(change.decision, live));
    const line = h("li", { class: `card change ${change.type === "head" ? "feed" : ""} ${isRoutine(change) ? "routine" : ""}`, "data-cursor": change.cursor });
    if (change.type === "head") {
      this.heads.set(line, change);
      await this.describe(line, change);
      return line;
    }
    const names = await namesIfKnown();
    replace(line, h("div", { class: "row" }, h("strong", {}, recordWords(change.type))), h("p", { class: "small muted" }, await about(change.record, names) || change.record.slice(0, 16)));
    return line;
  }

  /**
   * Lines come in the order of the log, whatever their names take. Earlier ones go to the end.
   * @param {Received} change
   */
  add(change, live = true) {
    if (this.seen.has(change.cursor) || (this.most && isRoutine(change))) return;
    this.seen.add(change.cursor);
    const made = this.line(change, live);
    this.mark(change.badge, made);
    this.queue = this.queue.then(async () => {
      this.list[live ? "prepend" : "append"](await made);
      this.nothing.hidden = true;
      if (!live) return;
      this.trim();
      if (!isRoutine(change)) this.announce();
      this.onLive?.(change);
      if (change.decision || change.type === "carry") this.refreshSoon();
      if (change.decision || change.feed?.ops?.some((it) => it.op === "delete") !== false) this.forget(change.decision ? undefined : change);
    });
  }

  trim() {
    while (this.list.children.length > this.room) {
      const line = /** @type {HTMLElement} */ (this.list.lastChild), cursor = line.dataset.cursor ?? "";
      this.oldest = Math.max(this.oldest, indexOf(cursor));
      this.seen.delete(cursor);
      this.heads.delete(line);
      line.remove();
    }
  }

  /**
   * After a deletion in a feed, or any decision, titles that are shown may no longer be allowed.
   * @param {Change} [cause]
   */
  forget(cause) {
    for (const [line, change] of this.heads)
      if (change !== cause && (!cause || cause.participant === change.participant) && !isRoutine(change)) this.describe(line, change);
  }

  refreshSoon() {
    clearTimeout(this.refreshing);
    this.refreshing = setTimeout(() => this.refreshDecisions().catch(() => {}), REFRESH_MS);
  }

  /* A new decision may end those that are shown, or put them in force. */
  async refreshDecisions() {
    const lines = /** @type {HTMLElement[]} */ ([...this.list.querySelectorAll("[data-decision]")]), last = lines.at(-1)?.dataset.cursor;
    if (!last) return;
    /** @type {{ changes: Change[], cursor: string, more: boolean }} */
    let page = { changes: [], cursor: cursorBefore(last, 1), more: true };
    while (page.more) {
      page = await get("/v1/changes", { query: [["after", page.cursor], ["ops", "0"]] });
      for (const { record, decision } of page.changes) {
        const line = lines.find((it) => it.dataset.decision === record);
        if (!line || !decision) continue;
        const fresh = h("li", {}, decisionView(decision));
        if (line.textContent !== fresh.textContent) replace(line, ...fresh.childNodes);
      }
    }
  }

  /**
   * Each is checked as it comes, also while the list is paused; no line waits for its mark.
   * @param {Change} change
   * @param {Checking} checking
   */
  received(change, checking) {
    return { ...change, badge: checking.badge(change) };
  }

  /**
   * @param {Received["badge"]} badge
   * @param {Promise<HTMLElement>} line
   */
  async mark(badge, line) {
    const found = await badge;
    if (!found) return;
    replace((await line).querySelector(".check"), found);
    if (found.matches(".bad, .warn")) (await line).classList.remove("routine");
  }

  announce() {
    if (this.most) return; /* the list is not the page's main content */
    clearTimeout(this.announcing);
    this.announced++;
    this.announcing = setTimeout(() => {
      say(t("changes.new", { n: this.announced }));
      this.announced = 0;
    }, 1500);
  }

  /** @param {MessageEvent} event */
  take(event) {
    const change = this.received(withAllOps(JSON.parse(event.data)), /** @type {Checking} */ (this.checking));
    this.cursor = change.cursor;
    if (!this.paused) {
      this.add(change);
      return;
    }
    this.held.push(change);
    if (this.held.length > KEPT) this.held.shift();
    this.tell("paused", "warn");
  }

  follow() {
    const stream = this.stream = new EventSource(`${root}/v1/changes?signed=1&after=${encodeURIComponent(this.cursor)}&ops=${SHOWN}`);
    stream.addEventListener("open", () => this.tell(this.paused ? "paused" : "live", this.paused ? "warn" : "good"));
    stream.addEventListener("change", (event) => this.take(event));
    stream.addEventListener("reset", (event) => { this.cursor = JSON.parse(event.data).cursor; });
    stream.addEventListener("error", () => {
      this.tell("cut", "bad");
      if (stream.readyState !== EventSource.CLOSED) return; /* else it tries again by itself */
      this.timer = setTimeout(() => this.begin().catch(() => this.retry()), RETRY_MS);
    });
  }

  retry() {
    this.tell("cut", "bad");
    this.timer = setTimeout(() => this.begin().catch(() => this.retry()), RETRY_MS);
  }

  get hasEarlier() {
    return this.oldest > 0;
  }

  /**
   * The changes above one index of the log, up to another, oldest first.
   * @param {number} from
   * @param {number} to
   */
  async between(from, to) {
    /** @type {Change[]} */
    const changes = [];
    for (let after = `${this.cursor.split(".")[0]}.${from}`; ;) {
      /** @type {{ changes: Change[], cursor: string, more: boolean }} */
      const page = await get("/v1/changes", { query: [["signed", "1"], ["after", after], ["limit", String(to - from)], FIRST_OPS] });
      changes.push(...page.changes.filter((it) => indexOf(it.cursor) <= to).map(withAllOps));
      if (!page.more || indexOf(page.cursor) >= to) return changes;
      after = page.cursor;
    }
  }

  /* Appends the changes before the oldest one shown. It reads further back if they are all routine. */
  async showEarlier(checking = new Checking(this.federation)) {
    if (this.loading) return;
    this.loading = true;
    try {
      /** @type {Change[]} */
      let changes = [];
      let from = this.oldest;
      for (let page = 0; page < PAGES_AT_ONCE && from > 0 && changes.filter((it) => !isRoutine(it)).length < (this.most ?? BEFORE / 4); page++) {
        const to = from;
        from = Math.max(0, to - BEFORE);
        changes = [...await this.between(from, to), ...changes];
      }
      this.oldest = from;
      const first = this.most && changes.filter((it) => !isRoutine(it)).at(-this.most);
      if (first) changes = changes.slice(changes.indexOf(first));
      for (const change of changes.map((it) => this.received(it, checking)).reverse()) this.add(change, false);
      await this.queue;
      if (!this.most) this.room = Math.max(this.room, this.list.children.length + KEPT / 2);
    } finally {
      this.loading = false;
    }
  }

  /* The last arrivals before now are shown first. */
  async begin() {
    const { cursor } = await get("/v1/changes", { query: [["after", "now"], ["limit", "1"]] });
    this.federation ||= kept.get("federation") ?? (await get("/v1/status")).federation;
    this.checking ??= new Checking(this.federation);
    if (!this.cursor) {
      this.cursor = cursor;
      this.oldest = indexOf(cursor);
      await this.showEarlier(this.checking);
    } else if (this.cursor.split(".")[0] !== cursor.split(".")[0]) { /* another log */
      this.cursor = cursor;
      this.oldest = 0;
    }
    this.follow();
  }

  async start() {
    this.setPaused(false);
    this.tell("connecting", "");
    await this.begin();
    replace(this.nothing, empty("dot", t("changes.none"), h("p", {}, t("changes.none_text"))));
    this.nothing.hidden = this.list.children.length > 0;
  }
}
