/* A participant's sources: adding, running and removing them, and their reports. */
import { h, replace } from "../../js/dom.js";
import { number, t, time } from "../../js/i18n.js";
import { notice } from "../../js/states.js";
import { table } from "../../js/table.js";
import { reportView } from "../../js/verdict_view.js";
import { send } from "../session.js";
import { chooseAudience, groupName } from "./audience.js";
import { accountPath, askToConfirm, errorText, drawPage, guardAction, HOME, setFlashMessage } from "./parts.js";
/** @import { Page } from "./types.js" */
/** @typedef {Record<string, any>} Source as in GET /v1/sources */

const POLL_MS = 2000;

/** @type {Record<string, string | undefined>} */
const tones = { good: "good", unchanged: "good", partly: "warn", failed: "bad" };

/**
 * Whether a harvest is running or due. `reading_since` is the start of the running one, and `next` the time of the
 * next.
 * @type {(source: Source) => boolean}
 */
const isPending = (source) =>
  !source.paused && Boolean(source.reading_since || !source.next || Date.parse(source.next) <= Date.now());

/** @type {(source: Source) => HTMLElement} */
function badge(source) {
  if (isPending(source)) return h("span", { class: "badge" }, t("source.reading"));
  return h("span", { class: `badge ${tones[source.result] ?? ""}` },
    t(source.paused ? "changes.paused" : `source.${source.result}`),
  );
}

/**
 * Returns a function that draws the answer from `path`, and again while a harvest is pending.
 * @type {(page: Page, path: string, draw: (answer: any) => unknown) => () => Promise<void>}
 */
function makePoller({ signal }, path, draw) {
  let timer = 0;
  let shown = "";
  signal.addEventListener("abort", () => clearTimeout(timer));

  /* A request that fails while the node reloads or restarts does not end the watching. */
  const schedulePoll = () => {
    clearTimeout(timer);
    timer = window.setTimeout(
      () =>
        poll().catch((problem) => {
          if (problem.status === 0 || problem.status >= 500) schedulePoll();
        }),
      POLL_MS,
    );
  };

  const poll = async () => {
    const answer = await send("GET", path, { signal });
    const text = JSON.stringify(answer);
    if (text !== shown) await draw(answer);
    shown = text;
    clearTimeout(timer);
    if ((answer.sources ?? [answer.source]).some(isPending)) schedulePoll();
  };

  return poll;
}

/** @type {(page: Page) => Promise<{ title: string }>} */
async function openSourceList(page) {
  const path = accountPath(page, "sources");
  const list = h("div");
  const error = h("p", { class: "wrong", id: "source-error", role: "alert" });
  const audience = await chooseAudience(page);
  const url = h("input", {
    type: "text",
    inputmode: "url",
    placeholder: "https://",
    "aria-describedby": "source-error",
  });
  /** @type {{ title: string, number?: boolean, show: (source: Source) => unknown }[]} */
  const columns = [
    { title: t("field.endpoint"), show: (it) => h("a", { href: `${HOME}/sources/${it.name}` }, it.url || it.name) },
    { title: t("facet.name.state"), show: badge },
    { title: t("source.last"), show: (it) => (it.last ? time(it.last) : t("never")) },
    { title: t("participant.entries"), number: true, show: (it) => number(it.entries) },
  ];

  /* "Everyone" is preselected, so it is no decision about what an API key in the address shows. */
  const add = async () => {
    const json = { url: url.value };
    try {
      return await send("POST", path, { json, query: audience.query() });
    } catch (problem) {
      if (/** @type {any} */ (problem).code !== "SOURCE_AUDIENCE") throw problem;
      if (!(await askToConfirm(t("offers.error.SOURCE_AUDIENCE"), t("offers.source_add")))) return {};
      return send("POST", path, { json, query: [["public", "true"]] });
    }
  };

  const submit = async (/** @type {Event} */ event) => {
    event.preventDefault();
    error.textContent = "";
    try {
      const { source } = await add();
      if (source) page.go(`${HOME}/sources/${source.name}`);
    } catch (problem) {
      error.textContent = errorText(problem);
      url.setAttribute("aria-invalid", "true");
      url.focus();
    }
  };

  await makePoller(page, path, ({ sources }) =>
    replace(list, sources.length > 0 && table(t("sources.title"), columns, sources)),
  )();

  return drawPage(page, "/sources", t("sources.title"),
    h("p", { class: "lead" }, t("offers.sources_lead")),
    list,
    !page.halted &&
      h("form", { class: "card stack", on: { submit } },
        h("div", { class: "filters" }, h("label", {}, t("offers.source_url"), url)),
        error,
        audience.element,
        h("div", { class: "row" }, h("button", { class: "button main", type: "submit" }, t("offers.source_add"))),
      ),
  );
}

/**
 * Lists a harvest's errors, if any. `locationField` names the member of each item that says where the error is.
 * @type {(title: string, items: any, locationField: string) => unknown}
 */
const errorSection = (title, items, locationField) =>
  items?.length > 0 &&
  h("section", { class: "card stack" },
    h("h2", {}, t(title)),
    h("ul", { lang: "en" },
      items.map((/** @type {any} */ it) =>
        h("li", {}, h("span", { class: "hash" }, it[locationField]), it.line ? `:${it.line}` : "", ": ", it.error),
      ),
    ),
  );

/**
 * Shows a source's schedule and counts, and the errors in the report of a harvest.
 * @type {(source: Source, harvest: any) => unknown[]}
 */
function harvestOf(source, harvest) {
  const facts = [
    ["field.endpoint", source.catalogue],
    ["offers.audience", source.access === "restricted" && groupName(source.group)],
    ["source.last", source.last ? time(source.last) : t("never")],
    ["source.next", source.next && time(source.next)],
    ["participant.entries", number(source.entries)],
    ["source.new", number(source.new)],
    ["source.changed", number(source.changed)],
    ["source.deleted", number(source.deleted)],
    ["offers.held", source.held > 0 && number(source.held)],
    ["source.kept", source.missing > 0 && number(source.missing)],
  ].filter(([, value]) => value);
  return [
    source.held > 0 && notice("warn", h("p", {}, t("offers.source_held"))),
    source.problem && notice(tones[source.result] ?? "warn", h("p", { lang: "en" }, source.problem)),
    h("dl", { class: "facts card" }, facts.map(([key, value]) => [h("dt", {}, t(key)), h("dd", {}, value)])),
    errorSection("source.left_out", harvest?.failed, "entry"),
    errorSection("source.values", harvest?.values, "file"),
  ];
}

/** @type {(page: Page, name: string) => Promise<{ title: string }>} */
async function openSource(page, name) {
  const path = accountPath(page, `sources/${encodeURIComponent(name)}`);
  const outcome = h("div");
  const state = h("p", { role: "status" });
  const body = h("div", { class: "stack" });
  const run = guardAction(outcome, async () => {
    replace(outcome);
    await send("POST", `${path}/run`);
    await poll();
  });

  const remove = h("button",
    {
      class: "button",
      type: "button",
      on: {
        click: guardAction(outcome, async () => {
          if (!(await askToConfirm(t("offers.source_ask", { name }), t("offers.delete")))) return;
          await send("DELETE", path);
          setFlashMessage(`${name}: ${t("source.deleted")}`);
          page.go(`${HOME}/sources`);
        }),
      },
    },
    t("offers.delete"),
  );
  const poll = makePoller(page, path, async ({ source, report: harvests }) => {
    const violations = await send("GET", `${path}/violations`, { signal: page.signal }).catch(() => undefined);
    /* A source that the node's operator added cannot be removed here. */
    remove.hidden = !source.provider_added;
    replace(state, badge(source));
    replace(body, harvestOf(source, harvests?.harvests?.[0]), reportView(violations));
  });
  await poll();

  return drawPage(page, undefined, name,
    outcome,
    h("div", { class: "row" },
      state,
      !page.halted && h("button", { class: "button", type: "button", on: { click: run } }, t("offers.source_run")),
      remove,
    ),
    body,
  );
}

/** @type {(page: Page, name?: string) => Promise<{ title: string }>} */
export const openSources = (page, name) => (name ? openSource(page, name) : openSourceList(page));
