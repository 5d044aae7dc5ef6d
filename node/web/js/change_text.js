/* What a change says, in words. */
import { entryLink } from "./api.js";
import { cardCost } from "./card_facts.js";
import { findTitles } from "./change_titles.js";
import { h } from "./dom.js";
import { list, rich, t } from "./i18n.js";
import { toHex } from "./proof/bytes.js";
import { hash } from "./proof/crypto.js";
import { restrictedLabel, stateBadges } from "./states.js";

const SHOWN = 3, MORE = 20;

const keyHash = (key) => toHex(hash("fedcat.key.1", new TextEncoder().encode(key)));

/* "3 put, 1 deleted". */
export function changeSummary(ops) {
  if (ops.length === 0) return t("change.heartbeat");
  const kinds = ["put", "status", "delete"].map((kind) => [kind, ops.filter((it) => it.op === kind).length]).filter(([, n]) => n > 0);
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

/* The first few operations, and the others on request. `hits` has the titles of the first few. */
export function changeOps(ops, participant, version, hits = new Map()) {
  const first = ops.slice(0, SHOWN), rest = ops.slice(SHOWN);
  const unfold = async ({ currentTarget }) => {
    const place = currentTarget.querySelector("ul");
    if (place.firstChild) return;
    const show = (found) => place.replaceChildren(...rest.map((op) => line(op, { participant, version, hits: found })));
    show(new Map());
    show(await findTitles(participant, rest.slice(0, MORE)));
  };
  return h("div", { class: "small stack" }, h("p", {}, changeSummary(ops)),
    first.length > 0 && h("ul", { class: "ops" }, first.map((op) => line(op, { participant, version, hits }))),
    rest.length > 0 && h("details", { on: { toggle: unfold } }, h("summary", {}, t("change.rest", { n: rest.length })), h("ul", { class: "ops" })));
}

/* A row of a register is named "SCHEME: SERVICE". */
function withdrawal(op, { version, hits }) {
  const hit = hits.get(op.key);
  if (!op.key.startsWith("urn:fedcat:register:") || hit?.version !== version || !hit.warnings?.includes("withdrawn")) return undefined;
  return /^(?<scheme>.+?): (?<name>.+)$/.exec(hit.name?.text ?? "")?.groups;
}

/* A head of a feed: a sentence for one publication, and otherwise the participant's name and a list. */
export async function changeWords({ participant, feed }, name, signal) {
  const who = h("a", { href: `/participants/${participant}` }, h("bdi", {}, name)), ops = feed?.ops;
  if (!ops) return { title: [who], body: h("p", { class: "small muted" }, t("change.not_held")) };
  const context = { participant, version: feed.version, hits: await findTitles(participant, ops.slice(0, SHOWN), signal) }, [op] = ops;
  if (ops.length !== 1 || op.op !== "put") return { title: [who], body: changeOps(ops, participant, feed.version, context.hits) };
  const withdrawn = withdrawal(op, context);
  if (withdrawn) return { title: rich("change.withdrew", { who, name: entry(op, context, withdrawn.name), scheme: h("bdi", {}, withdrawn.scheme) }), tone: "ended" };
  return { title: rich("change.published", { who, name: entry(op, context) }), body: h("div", { class: "row small" }, facts(op, context)) };
}
