/* Uploading a spreadsheet: its problems and a preview of the changes, then publishing.
 *
 * The file is sent twice. The first request returns a plan (node/http/offers/upload_plan.c), which lists the offers
 * that would change and the problems found. The second request publishes. It carries the plan's hash, `plan.plan`,
 * to confirm what the user has seen. */
import { h, icon, replace } from "../../js/dom.js";
import { current, languages, number, t } from "../../js/i18n.js";
import { busy, notice } from "../../js/states.js";
import { send } from "../session.js";
import { chooseAudience } from "./audience.js";
import { optionsOf } from "./inputs.js";
import { accountPath, errorText, drawPage, guardAction, HOME, isHalt, showOutcome, setFlashMessage } from "./parts.js";
import { previewOf, cellProblemText } from "./sheet_preview.js";
/** @import { Page } from "./types.js" */
/** @import { CellProblem } from "./sheet_preview.js" */

const BYTES_MAX = 8 * 1024 * 1024;

/** @type {(plan: any) => string} */
const countsOf = (plan) =>
  [
    ["source.new", plan.added],
    ["source.changed", plan.changed],
    ["offers.same", plan.unchanged],
    ["offers.failed", plan.failed],
    ...(plan.skipped > 0 ? [["offers.skipped", plan.skipped]] : []),
  ]
    .map(([key, count]) => `${t(key)}: ${number(count)}`)
    .join(" · ");

/** @type {(title: string, path: string) => HTMLElement} */
const downloads = (title, path) =>
  h("div", { class: "row" },
    h("span", { class: "name" }, title),
    ["xlsx", "csv"].map((format) =>
      h("a",
        {
          class: "button",
          href: `${path}?format=${format}&language=${current()}`,
          download: true,
          "aria-label": `${title}: ${format.toUpperCase()}`,
        },
        icon("down"),
        format.toUpperCase(),
      ),
    ),
  );

/**
 * Summarises a plan. `refused` means that the whole file was rejected, and `violating` counts the offers that break
 * the federation's rules.
 * @type {(outcome: HTMLElement, plan: any) => void}
 */
function reportPlan(outcome, plan) {
  if (plan.refused) {
    const cause = plan.problems.find((/** @type {CellProblem} */ it) => !it.warning) ?? plan.problems[0];
    showOutcome(outcome, "bad", h("p", {}, cellProblemText(cause)));
  } else {
    const hasProblems = plan.failed + plan.skipped + plan.violating > 0;
    showOutcome(outcome, hasProblems ? "warn" : "info", h("p", {}, countsOf(plan)));
  }
}

/**
 * Reports that publishing stopped part-way, and rethrows any other problem. Without a response from
 * the node, it is not known how many offers were published.
 * @type {(outcome: HTMLElement, details: HTMLElement, problem: any) => void}
 */
function reportInterruption(outcome, details, problem) {
  const n = problem.body?.published;
  const nodeFailed = problem.status === 0 || problem.status >= 500;
  if (n === undefined && !nodeFailed) throw problem;
  /* A halt, such as a revocation, stops all publishing until the governors act, so retrying is not suggested. */
  const showsCount = isHalt(problem) ? n > 0 : n !== undefined;
  replace(details);

  showOutcome(
    outcome,
    "bad",
    showsCount && h("p", {}, h("strong", {}, t("change.put", { n }))),
    h("p", {}, errorText(problem)),
    !isHalt(problem) && h("p", {}, t("offers.stopped")),
  );
}

/** The choice of date and number formats, which is hidden until a cell turns out to be ambiguous. */
function formatControls() {
  const dates = h("select", { name: "dates" },
    optionsOf(
      [
        ["", "–"],
        ["day-first", "31/12/2030"],
        ["month-first", "12/31/2030"],
      ],
      "",
    ),
  );
  const decimal = h("select", { name: "decimal" },
    optionsOf(
      [
        ["", "–"],
        ["point", "1,234.5"],
        ["comma", "1.234,5"],
      ],
      "",
    ),
  );
  const formats = h("div", { class: "filters", hidden: true },
    h("label", {}, t("offers.dates"), dates),
    h("label", {}, t("offers.numbers"), decimal),
  );
  return { dates, decimal, formats };
}

/**
 * The file chooser and the options of an upload, and the card that holds them.
 * @param {HTMLElement} audienceElement
 */
function uploadControls(audienceElement) {
  const file = h("input", { type: "file", accept: ".csv,.xlsx,.ods,.tsv,.txt" });
  const language = h("select", { name: "language" }, optionsOf(Object.entries(languages), current()));
  const { dates, decimal, formats } = formatControls();
  /* `force` also imports rows whose offer was changed or deleted after the sheet was downloaded. */
  const force = h("input", { name: "force", type: "checkbox" });
  /* `confirmPublic` publishes rows to everyone although a cell marks them as restricted. It is offered only after a
   * preview has refused such rows, because it would also make existing restricted offers public. */
  const confirmPublic = h("input", { name: "public", type: "checkbox" });
  const markedRows = h("label", { class: "tick", hidden: true }, confirmPublic, t("offers.publish_marked"));
  /* Clear the selection, or choosing a corrected file with the same name would fire no "change" event. */
  file.addEventListener("click", () => {
    file.value = "";
  });

  const card = h("div", { class: "card stack" },
    h("div", { class: "filters" },
      h("label", {}, t("check.choose"), file),
      h("label", {}, t("offers.text_language"), language),
    ),
    formats,
    h("label", { class: "tick" }, force, t("offers.force")),
    audienceElement,
    markedRows,
  );
  return { file, selects: [language, dates, decimal], formats, force, confirmPublic, markedRows, card };
}

/** @type {(plan: any, click: () => void) => HTMLElement} */
function publishButton(plan, click) {
  const label = t(plan.violating > 0 ? "offers.anyway" : "offers.publish");
  return h("p", {}, h("button", { class: "button main", type: "button", on: { click } }, label));
}

/**
 * Says how many restricted sizes and services the download omits. The node must build the sheet to count them, so it
 * is asked only if there are restricted offers that the user may read.
 * @type {(page: Page, card: HTMLElement) => Promise<void>}
 */
async function showOmissions(page, card) {
  await send("HEAD", accountPath(page, "restricted"), { signal: page.signal });
  const headers = await send("HEAD", accountPath(page, "sheet"), { query: { format: "csv" }, signal: page.signal });
  const lines = [
    ["offers.omitted_sizes", headers.get("Fedcat-Omitted-Sizes")],
    ["offers.omitted_services", headers.get("Fedcat-Omitted-Services")],
  ].flatMap(([key, count]) => (count ? [h("p", {}, t(key, { count: number(Number(count)) }))] : []));
  if (lines.length > 0) card.append(notice("info", lines));
}

/** @param {Page} page */
function downloadsCard(page) {
  const card = h("div", { class: "card stack" },
    downloads(t("offers.template"), "/v1/account/template"),
    downloads(t("account.offers"), accountPath(page, "sheet")),
  );
  showOmissions(page, card).catch(() => {}); /* the downloads work without it */
  return card;
}

/** @type {(page: Page) => Promise<{ title: string }>} */
export async function openSheet(page) {
  const audience = await chooseAudience(page);
  const outcome = h("div");
  const details = h("div", { class: "stack" });
  const { file, selects, formats, force, confirmPublic, markedRows, card } = uploadControls(audience.element);
  /** @type {ArrayBuffer | undefined} */
  let body;
  let latestRequest = 0;

  /** @type {(path: string, query: string[][]) => Promise<any>} */
  const upload = (path, query) =>
    send("POST", accountPath(page, path), { body, type: "application/octet-stream", query, signal: page.signal });

  const preview = async () => {
    if (audience.group()) confirmPublic.checked = false;
    const thisRequest = ++latestRequest;
    const query = [
      ...selects.map((it) => [it.name, it.value]),
      ["force", String(force.checked)],
      ...audience.query(),
    ];
    if (confirmPublic.checked) query.push(["public", "true"]);
    markedRows.hidden = !confirmPublic.checked;
    replace(outcome, busy());
    replace(details);
    const plan = await upload("sheet/preview", query);
    if (thisRequest !== latestRequest) return;

    const click = guardAction(outcome, async () => {
      try {
        const { published } = await upload("sheet", [...query, ["plan", plan.plan]]);
        setFlashMessage(t("change.put", { n: published }));
        page.go(HOME);
      } catch (problem) {
        reportInterruption(outcome, details, problem);
      }
    });
    if (plan.problems.some((/** @type {CellProblem} */ it) => it.code.startsWith("ambiguous"))) formats.hidden = false;
    if (plan.problems.some((/** @type {CellProblem} */ it) => it.code === "audience")) markedRows.hidden = false;
    reportPlan(outcome, plan);

    replace(details, previewOf(plan, audience.group()), plan.offers.length > 0 && publishButton(plan, click));
  };

  /* The file is read once, so that what is published is what was previewed. */
  const change = (/** @type {Event} */ event) =>
    guardAction(outcome, async () => {
      const chosen = file.files?.[0];
      if (event.target === file) {
        replace(details);
        body = undefined;
        force.checked = false;
        confirmPublic.checked = false;
        if (chosen?.size > BYTES_MAX) throw Object.assign(new Error(), { status: 413 });
        body = await chosen?.arrayBuffer();
      }
      if (body) await preview();
    })();

  card.addEventListener("change", change);

  return drawPage(page, "/sheet", t("offers.sheet"),
    !page.halted && h("p", { class: "lead" }, t("offers.sheet_lead")),
    downloadsCard(page),
    !page.halted && card,
    outcome,
    details,
  );
}
