/* The list of a participant's offers, and the actions on them. `page.standing` is the participant as
 * /v1/participants describes it, and `page.halted` means that the node refuses all its changes. */
import { entryLink, entryPath, get, Problem } from "../../js/api.js";
import { h, icon, replace } from "../../js/dom.js";
import { t } from "../../js/i18n.js";
import {
  calledBy,
  decisionBadge,
  decisionOn,
  fault,
  kindBadge,
  restrictedBadge,
  stateBadges,
} from "../../js/states.js";
import { table } from "../../js/table.js";
import { verdictBadge } from "../../js/verdict_view.js";
import { send } from "../session.js";
import { reportOf } from "./findings.js";
import { sendReviewed } from "./holds.js";
import { optionsOf } from "./inputs.js";
import { lossNotice, renewalNotice } from "./labels.js";
import {
  accountPath,
  askToConfirm,
  loadTakedown,
  decisionNotice,
  drawPage,
  guardAction,
  HOME,
  showOutcome,
} from "./parts.js";
/** @import { Page } from "./types.js" */
/** @typedef {{ key: string, key_hash: string, version: string, status: string, content: string, kind: string, name?: { text: string, language?: string }, conforms?: string, restricted?: boolean }} Hit */

const PAGE_SIZE = 20;

const DEBOUNCE_MS = 300;
const NOTICES_MAX = 10;

/** @type {(hit: Hit) => string} */
const nameOf = (hit) => hit.name?.text || calledBy(hit.key);

/**
 * Sets an offer's status, or deletes the offer if no status is given. Throws if it changed since it was listed.
 * Returns false if the user cancels.
 * @type {(page: Page, hit: Hit, status?: string) => Promise<boolean>}
 */
async function changeOffer(page, hit, status) {
  const path = entryPath(page.participant.participant, hit.key_hash);
  const entry = await send("GET", accountPath(page, `entries/${hit.key_hash}`));
  if (entry.version !== hit.version) throw new Problem(412, "CONDITION", "");
  const headers = { "If-Match": `"${entry.etag}"` };
  const warning = entry.source ? ` ${t("offers.locked.source", { name: entry.source })}` : "";
  const losses = status ? undefined : lossNotice(entry.deleting_ends_labels);
  if (status !== "active") {
    const question = t(status ? "offers.deprecate_ask" : "offers.delete_ask", { name: nameOf(hit) }) + warning;
    if (!(await askToConfirm(question, t(status ? "offers.deprecate" : "offers.delete"), losses))) return false;
  }
  if (!status) return Boolean(await sendReviewed("DELETE", path, { headers }));
  await send("PUT", `${path}/status`, { json: { status }, headers });
  return true;
}

/**
 * The table of offers. Its buttons call `act` with the new status, or without a status to delete the offer.
 * @type {(page: Page, hits: Hit[], act: (hit: Hit, status?: string) => void) => HTMLElement}
 */
function tableOf(page, hits, act) {
  const id = page.participant.participant;

  /** @type {(hit: Hit, key: string, attributes: object) => HTMLElement} */
  const action = (hit, key, attributes) =>
    h(
      "href" in attributes ? "a" : "button",
      { class: "button quiet", "aria-label": `${t(key)}: ${nameOf(hit)}`, ...attributes },
      t(key),
    );

  const click = (/** @type {Hit} */ hit, /** @type {string | undefined} */ status) => ({
    type: "button",
    on: { click: () => act(hit, status) },
  });

  /* Returns "taken_down", "blocked" or "lifted" for an offer that a takedown has affected, and otherwise undefined. */
  const decision = (/** @type {Hit} */ hit) => decisionOn(hit, page.standing);

  /** @type {({ title: string, show: (hit: Hit) => unknown } | false)[]} */
  const columns = [
    {
      title: t("field.name"),
      show: (hit) => h("a", { href: entryLink(id, hit.key_hash), lang: hit.name?.language }, h("bdi", {}, nameOf(hit))),
    },
    { title: t("field.kind"), show: (hit) => kindBadge(hit.kind) },
    {
      title: t("facet.name.state"),
      show: (hit) => [
        decision(hit) ? decisionBadge(decision(hit)) : stateBadges([hit.status], { all: true }),
        restrictedBadge(hit),
      ],
    },
    hits.some((it) => it.conforms) && {
      title: t("facet.name.conforms"),
      show: (hit) => !decision(hit) && verdictBadge(hit.conforms),
    },
    !page.halted && {
      title: t("offers.actions"),
      show: (hit) =>
        h("span", { class: "row-actions" },
          action(hit, "offers.edit", { href: `${HOME}/edit/${id}/${hit.key_hash}` }),
          !decision(hit) && [
            action(hit, "copy", { href: `${HOME}/copy/${id}/${hit.key_hash}` }),
            hit.status === "active"
              ? action(hit, "offers.deprecate", click(hit, "deprecated"))
              : action(hit, "offers.activate", click(hit, "active")),
          ],
          action(hit, "offers.delete", click(hit, undefined)),
        ),
    },
  ];
  return table(t("account.offers"), columns.filter(Boolean), hits);
}

/**
 * The link to the restricted offers, if there are any and the user may read them.
 * @type {(page: Page) => Promise<HTMLElement | undefined>}
 */
function downloadLink(page) {
  const href = accountPath(page, "restricted");
  return send("HEAD", href, { signal: page.signal }).then(
    () => h("p", {}, h("a", { class: "button", href, download: true }, icon("down"), t("offers.download_restricted"))),
    () => undefined,
  );
}

/**
 * Notices of lifted blocks, then of the listed offers that were taken down, then of other blocks. A block is a
 * takedown that also bars later versions of the entry. `blocks` maps key hashes to the state of their block.
 * @type {(page: Page, hits: Hit[]) => Promise<unknown[]>}
 */
async function decisionNotices(page, hits) {
  const { blocks = {} } = page.standing ?? {};
  const keys = Object.keys(blocks);
  const keyHashes = new Set([
    ...keys.filter((it) => blocks[it] === "lifted"),
    ...hits.filter((it) => decisionOn(it, page.standing)).map((it) => it.key_hash),
    ...keys,
  ]);
  const entries = await Promise.all([...keyHashes].slice(0, NOTICES_MAX).map((it) => loadTakedown(page, it)));
  return entries.map((it) => it && decisionNotice(page, it));
}

/** @type {(page: Page, listed: number, total: number, isFiltered: boolean) => string} */
function countText(page, listed, total, isFiltered) {
  if (listed > 0) return t("search.found", { n: Math.max(total, listed) });
  if (isFiltered) return t("search.none");
  return page.standing?.revoked ? "" : t("offers.none");
}

/** The controls that filter the list. */
function filterControls() {
  const words = h("input", { type: "search", name: "q" });
  const states = h("select", { name: "state" },
    optionsOf(
      [["", t("offers.all")], ...["active", "deprecated", "ended", "revoked"].map((it) => [it, t(`state.${it}`)])],
      "",
    ),
  );
  const verdicts = h("select", { name: "conforms" },
    optionsOf([["", t("offers.all")], ...["yes", "no"].map((it) => [it, verdictBadge(it)?.textContent ?? it])], ""),
  );
  return { words, states, verdicts };
}

/** @type {(id: string, filters: string[][], words: string, cursor?: string) => string[][]} */
function searchQuery(id, filters, words, cursor) {
  return [
    ...filters,
    ["participant", id],
    ["limit", String(PAGE_SIZE)],
    ["sort", words.trim() ? "best" : "newest"],
    ...(cursor ? [["cursor", cursor]] : []),
  ];
}

/** @param {() => void} click */
const moreButton = (click) =>
  h("p", {}, h("button", { class: "button", type: "button", on: { click } }, t("participant.more")));

/** @type {(controls: ReturnType<typeof filterControls>, hasRules: boolean, load: () => void) => HTMLElement} */
function filterForm({ words, states, verdicts }, hasRules, load) {
  let timer = 0;
  const scheduleLoad = (/** @type {Event} */ event) => {
    event.preventDefault();
    clearTimeout(timer);
    timer = window.setTimeout(load, DEBOUNCE_MS);
  };

  return h("form", { class: "filters", role: "search", on: { input: scheduleLoad, submit: scheduleLoad } },
    h("label", {}, t("nav.search"), words),
    h("label", {}, t("facet.name.state"), states),
    hasRules && h("label", {}, t("facet.name.conforms"), verdicts),
  );
}

/** @type {(page: Page) => Promise<{ title: string }>} */
export async function openList(page) {
  const { signal } = page;
  const id = page.participant.participant;
  const outcome = h("div");
  const count = h("p", { class: "muted", role: "status" });
  const results = h("div", { class: "stack" });
  const getViolations = () => get(`/v1/participants/${id}/violations`, { signal }).catch(() => undefined);
  const problems = h("div");
  let [violations, download] = await Promise.all([getViolations(), downloadLink(page)]);
  const renewals = h("div");
  const showRenewals = async () => replace(renewals, await renewalNotice(page));
  const decisions = h("div", { class: "stack" });
  const { words, states, verdicts } = filterControls();
  /** @type {Hit[]} */
  let hits = [];
  let latestRequest = 0;

  /**
   * Loads and shows the first page of offers or, with `cursor`, appends the next page.
   * @type {(cursor?: string) => Promise<void>}
   */
  const load = async (cursor) => {
    const thisRequest = ++latestRequest;
    const filters = [words, states, verdicts].map((it) => [it.name, it.value.trim()]).filter(([, value]) => value);
    const query = searchQuery(id, filters, words.value, cursor);
    try {
      const found = await get("/v1/search", { query, signal });
      /* The notices are above the search field. Update them only for the unfiltered list, so that the field does
       * not move while someone types. */
      if (filters.length === 0 && !cursor) replace(decisions, await decisionNotices(page, found.hits));
      if (thisRequest !== latestRequest) return;
      /* After "More", the first added row gets the focus. The index -1 leaves the focus where it is. */
      const firstNewRow = cursor ? hits.length : -1;
      hits = [...(cursor ? hits : []), ...found.hits];
      count.textContent = countText(page, hits.length, found.total, filters.length > 0);

      const more = found.next && moreButton(() => load(found.next));
      replace(results, hits.length > 0 && tableOf(page, hits, act), more, download);
      const nameByKeyHash = (/** @type {string} */ keyHash) => hits.find((it) => it.key_hash === keyHash)?.name?.text;
      replace(problems, violations?.violations?.length > 0 && reportOf(violations, nameByKeyHash));
      results.querySelectorAll("tbody th a")[firstNewRow]?.focus();
    } catch (problem) {
      if (!signal.aborted && thisRequest === latestRequest)
        replace(results, fault(problem, () => load()));
    }
  };

  const act = guardAction(outcome, async (hit, status) => {
    const done = await changeOffer(page, hit, status).catch(async (problem) => {
      await load();
      throw problem;
    });
    if (!done) return;
    [violations, download] = await Promise.all([getViolations(), downloadLink(page)]);
    await Promise.all([load(), showRenewals()]);
    showOutcome(outcome, "good", h("p", {}, `${nameOf(hit)}: ${t(status ? `state.${status}` : "source.deleted")}`));
  });

  await Promise.all([load(), showRenewals()]);

  return drawPage(page, "", t("account.offers"),
    outcome,
    decisions,
    renewals,
    filterForm({ words, states, verdicts }, Boolean(violations?.rules), load),
    h("div", { class: "stack" }, count, results),
    problems,
  );
}
