/* What arrives at this node, as it arrives. */
import { get, participantNames } from "./api.js";
import { h, icon, kept, replace, say, root } from "./dom.js";
import { changeOps } from "./change_text.js";
import { Checking } from "./checking.js";
import { decisionView } from "./decision_view.js";
import { known, t, time } from "./i18n.js";
import { empty } from "./states.js";

const KEPT = 300, BEFORE = 40, RETRY_MS = 4000, REFRESH_MS = 1500;

/* Returns the cursor `count` arrivals earlier. A cursor is "epoch.number", where the number is 10^18 + index * 10^6 + a
 * tag. The earlier arrival's tag is unknown here, but the node also accepts a plain index. */
function cursorBefore(cursor, count) {
  const [epoch, number] = cursor.split(".");
  const index = Number((BigInt(number) - 10n ** 18n) / 10n ** 6n);
  return `${epoch}.${Math.max(0, index - count)}`;
}

const recordWords = (type) => known(`record.${type}`) ? t(`record.${type}`) : type;

/* What a record that is no decision is about, as far as it says. */
async function about(hash, names) {
  try {
    const record = await get(`/v1/records/${hash}`);
    return [names.get(record.participant)?.name, record.region].filter(Boolean).join(", ");
  } catch {
    return ""; /* superseded meanwhile */
  }
}

class Changes {
  constructor({ place, signal }) {
    Object.assign(this, { place, signal, paused: false, held: [], cursor: undefined, seen: new Set() });
    this.list = h("ol", { class: "changes", "aria-label": t("changes.title") });
    this.state = h("p", { class: "row small muted", role: "status" });
    this.nothing = h("div");
    this.pause = h("button", { class: "button", type: "button", "aria-pressed": "false", on: { click: () => this.setPaused(!this.paused) } });
    signal.addEventListener("abort", () => this.stop());
  }

  tell(word, tone) {
    replace(this.state, h("span", { class: `badge ${tone}` }, h("span", { class: "dot" }), t(`changes.${word}`)),
      this.paused && this.held.length > 0 && h("span", {}, t("changes.waiting", { n: this.held.length })));
  }

  setPaused(paused) {
    this.paused = paused;
    this.pause.setAttribute("aria-pressed", String(paused));
    replace(this.pause, icon(paused ? "play" : "pause"), t(paused ? "changes.go_on" : "changes.pause"));
    if (!paused) {
      for (const change of this.held.splice(0)) this.add(change);
    }
    this.tell(paused ? "paused" : "live", paused ? "warn" : "good");
  }

  async line(change, live) {
    if (change.decision) return h("li", { class: "card change", "data-decision": change.record, "data-cursor": change.cursor }, decisionView(change.decision, live));
    const names = await participantNames().catch(() => new Map());
    const who = names.get(change.participant), at = change.feed?.signed;
    const title = change.type === "head" ? h("a", { href: `/participants/${change.participant}` }, who?.name ?? change.participant.slice(0, 12)) : h("strong", {}, recordWords(change.type));
    const body = change.type === "head"
      ? change.feed?.ops ? changeOps(change.feed.ops, change.participant) : h("p", { class: "small muted" }, t("change.not_held"))
      : h("p", { class: "small muted" }, await about(change.record, names) || change.record.slice(0, 16));
    return h("li", { class: `card change ${change.type === "head" ? "feed" : ""}` }, h("div", { class: "row" }, title, at && h("time", { class: "small muted end", datetime: at }, time(at))), body);
  }

  /* Lines come in the order of the log, whatever their names take. */
  add(change, live = true) {
    if (this.seen.has(change.cursor)) return;
    this.seen.add(change.cursor);
    const made = this.line(change, live);
    this.mark(change.badge, made);
    this.queue = (this.queue ?? Promise.resolve()).then(async () => {
      this.list.prepend(await made);
      while (this.list.children.length > KEPT) this.list.lastChild.remove();
      this.nothing.hidden = true;
      if (live) this.announce();
      if (live && (change.decision || change.type === "carry")) this.refreshSoon();
    });
  }

  refreshSoon() {
    clearTimeout(this.refreshing);
    this.refreshing = setTimeout(() => this.refreshDecisions().catch(() => {}), REFRESH_MS);
  }

  /* A new decision may end those that are shown, or put them in force. */
  async refreshDecisions() {
    const lines = [...this.list.querySelectorAll("[data-decision]")];
    if (lines.length === 0) return;
    for (let page = { cursor: cursorBefore(lines.at(-1).dataset.cursor, 1), more: true }; page.more;) {
      page = await get("/v1/changes", { query: [["after", page.cursor]], signal: this.signal });
      for (const { record, decision } of page.changes) {
        const line = decision && lines.find((it) => it.dataset.decision === record), fresh = line && h("li", {}, decisionView(decision));
        if (line && line.textContent !== fresh.textContent) replace(line, ...fresh.childNodes);
      }
    }
  }

  /* Each is checked as it comes, also while the list is paused; no line waits for its mark. */
  received(change) {
    return { ...change, badge: this.checking.badge(change) };
  }

  async mark(badge, line) {
    const found = await badge;
    if (found) (await line).querySelector("a").after(found);
  }

  announce() {
    clearTimeout(this.announcing);
    this.announced = (this.announced ?? 0) + 1;
    this.announcing = setTimeout(() => {
      say(t("changes.new", { n: this.announced }));
      this.announced = 0;
    }, 1500);
  }

  take(event) {
    const change = this.received(JSON.parse(event.data));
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
    const stream = this.stream = new EventSource(`${root}/v1/changes?signed=1&after=${encodeURIComponent(this.cursor)}`);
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

  /* The last arrivals before now are shown first. */
  async begin() {
    const { cursor } = await get("/v1/changes", { query: [["after", "now"], ["limit", "1"]], signal: this.signal });
    this.checking ??= new Checking(kept.get("federation") ?? (await get("/v1/status", { signal: this.signal })).federation, this.signal);
    if (!this.cursor) {
      const from = cursorBefore(cursor, BEFORE);
      const before = await get("/v1/changes", { query: [["signed", "1"], ["after", from], ["limit", String(BEFORE)]], signal: this.signal });
      for (const change of before.changes) this.add(this.received(change), false);
      this.cursor = before.cursor;
    } else if (this.cursor.split(".")[0] !== cursor.split(".")[0]) this.cursor = cursor; /* another log */
    this.follow();
  }

  stop() {
    clearTimeout(this.timer);
    clearTimeout(this.announcing);
    clearTimeout(this.refreshing);
    this.stream?.close();
  }
}

export async function open(context) {
  const changes = new Changes(context);
  changes.setPaused(false);
  changes.tell("connecting", "");
  await changes.begin();
  await changes.queue;
  replace(changes.nothing, empty("dot", t("changes.none"), h("p", {}, t("changes.none_text"))));
  changes.nothing.hidden = changes.list.children.length > 0;
  replace(context.place, h("div", { class: "stack" }, h("h1", {}, t("changes.title")), h("p", { class: "lead" }, t("changes.lead")), h("p", { class: "small muted" }, t("changes.checking")),
    h("div", { class: "row" }, changes.pause, changes.state), changes.list, changes.nothing));
  return { title: t("changes.title") };
}
