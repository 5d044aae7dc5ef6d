/* What a change says, in words. */
import { entryLink } from "./api.js";
import { fetchOps, opCounts, opTotal, SHOWN } from "./change_ops.js";
import { findTitles } from "./change_titles.js";
import { h } from "./dom.js";
import { list, rich, t } from "./i18n.js";
import { toHex } from "./proof/bytes.js";
import { hash } from "./proof/crypto.js";
import { fault, restrictedLabel, stateBadges } from "./states.js";

const MORE = 20;

const keyHash = (key) => toHex(hash("fedcat.key.1", new TextEncoder().encode(key)));

const cardCost = ({ rows = [] }) => rows.filter(({ name }) => name === "price" || name === "monthly")
  .flatMap((row) => row.card ?? []).map((text) => h("p", { class: "cost" }, text));

/* "3 put, 1 deleted". */
function changeSummary(head) {
  const kinds = opCounts(head).filter(([, n]) => n > 0);
  if (kinds.length === 0) return t("change.heartbeat");
  return list(kinds.map(([kind, n]) => t(`change.${kind}`, { n })));
}

/* The title and the warnings are those of today. A price is shown only if it is still that of this change. */
function entry(op, { participant, hits }, title = hits.get(op.key)?.name?.text) {
  const hit = hits.get(op.key), href = entryLink(participant, keyHash(op.key));
  return title ? h("a", { href }, h("bdi", { lang: hit.name.language }, title)) : h("a", { class: "hash", href }, op.key);
}

function facts(op, { version, hits }) {
  const hit = hits.get(op.key);
  return [op.restricted && h("span", { class: "badge" }, restrictedLabel(op.key)),
    op.op === "status" ? stateBadges(op.status, { all: true }) : hit && stateBadges(hit.warnings),
    hit && hit.version === version && cardCost(hit)];
}

function line(op, context) {
  return h("li", {}, h("span", { class: `op ${op.op}`, "aria-hidden": "true" }, { put: "+", status: "~", delete: "−" }[op.op]), h("span", { class: "unseen" }, t(`op.${op.op}`)),
    op.op === "delete" ? h("s", { class: "hash muted" }, op.key) : entry(op, context), facts(op, context));
}

/* Fills a list with the operations after the first few, which the head may lack. */
async function showRest(place, head, context) {
  const ops = !head.ops || head.ops.length < opTotal(head) ? await fetchOps(context.participant, head.version) : head.ops;
  if (!ops) {
    place.replaceChildren(h("li", { class: "muted" }, t("change.not_held")));
    return;
  }
  const rest = ops.slice(SHOWN);
  const show = (hits) => place.replaceChildren(...rest.map((op) => line(op, { ...context, hits })));
  show(new Map());
  show(await findTitles(context.participant, rest.slice(0, MORE)));
}

/* The same on a participant's page, where the node has drawn the first few. */
export function mount(place) {
  const { participant, version } = place.dataset;
  return showRest(place, { version }, { participant });
}

/* A head's first few operations, and the others on request. `hits` has the titles of the first few. */
function changeOps(head, participant, version, hits = new Map()) {
  const first = head.ops.slice(0, SHOWN), restCount = opTotal(head) - first.length;
  const place = h("ul", { class: "ops" });
  const load = () => showRest(place, head, { participant, version })
    .catch((problem) => place.replaceChildren(h("li", {}, fault(problem, load))));
  const unfold = () => place.firstChild || load();
  return h("div", { class: "small stack" }, h("p", {}, changeSummary(head)),
    first.length > 0 && h("ul", { class: "ops" }, first.map((op) => line(op, { participant, version, hits }))),
    restCount > 0 && h("details", { on: { toggle: unfold } }, h("summary", {}, t("change.rest", { n: restCount })), place));
}

/* A row of a register is named "SCHEME: SERVICE". */
function withdrawal(op, { version, hits }) {
  const hit = hits.get(op.key);
  if (!op.key.startsWith("urn:fedcat:register:") || hit?.version !== version || !hit.warnings?.includes("withdrawn")) return undefined;
  return /^(?<scheme>.+?): (?<name>.+)$/.exec(hit.name?.text ?? "")?.groups;
}

/* A head of a feed: a sentence for one publication, and otherwise the participant's name and a list. */
export async function changeWords({ participant, feed }, name) {
  const who = h("a", { href: `/participants/${participant}` }, h("bdi", {}, name)), ops = feed?.ops;
  if (!ops) return { title: [who], body: h("p", { class: "small muted" }, t("change.not_held")) };
  const context = { participant, version: feed.version, hits: await findTitles(participant, ops.slice(0, SHOWN)) }, [op] = ops;
  if (ops.length !== 1 || op.op !== "put") return { title: [who], body: changeOps(feed, participant, feed.version, context.hits) };
  const withdrawn = withdrawal(op, context);
  if (withdrawn) return { title: rich("change.withdrew", { who, name: entry(op, context, withdrawn.name), scheme: h("bdi", {}, withdrawn.scheme) }), tone: "ended" };
  return { title: rich("change.published", { who, name: entry(op, context) }), body: h("div", { class: "row small" }, facts(op, context)) };
}
