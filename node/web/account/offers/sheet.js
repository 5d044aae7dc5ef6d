/* Uploading a spreadsheet: its problems and a preview of the changes, then publishing.
 *
 * The file is sent twice. The first request returns a plan (node/http/offers/upload_plan.c), which lists the offers
 * that would change and the problems found. The second request publishes. It carries the plan's hash, `plan.plan`,
 * to confirm what the user has seen. */
import { h, icon, replace, say } from "../../js/dom.js";
import { current, languages, number, t } from "../../js/i18n.js";
import { busy, notice } from "../../js/states.js";
import { send } from "../session.js";
import { chooseAudience } from "./audience.js";
import { queryOfChoices } from "./holds.js";
import { optionsOf } from "./inputs.js";
import {
  accountPath,
  errorText,
  drawPage,
  guardAction,
  HOME,
  isHalt,
  isUnconfirmed,
  showOutcome,
  setFlashMessage,
} from "./parts.js";
import { cellProblemText } from "./problem_text.js";
import { holdsOf } from "./sheet_holds.js";
import { previewOf } from "./sheet_preview.js";
/** @import { CellProblem, Page } from "./types.js" */
/** @import { Choices } from "./sheet_holds.js" */

const BYTES_MAX = 8 * 1024 * 1024;

/** @type {(plan: any) => string} */
const countsOf = (plan) =>
  [
    ["source.new", plan.added],
    ["source.changed", plan.changed],
    ["offers.same", plan.unchanged],
    ["offers.failed", plan.failed - plan.held],
    ...(plan.held > 0 ? [["offers.held", plan.held]] : []),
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
  if (n === 0 && isUnconfirmed(problem)) throw problem; /* the preview stays, for another try */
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
  const language = h("select", { name: "language" }, optionsOf(Object.entries(languages()), current()));
  const { dates, decimal, formats } = formatControls();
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
    audienceElement,
  );
  return { file, selects: [language, dates, decimal], formats, card };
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
  const { file, selects, formats, card } = uploadControls(audience.element);
  /** @type {ArrayBuffer | undefined} */
  let body;
  let latestRequest = 0;
  /** @type {Choices} */
  const choices = new Map();

  /** @type {(path: string, query: string[][]) => Promise<any>} */
  const upload = (path, query) =>
    send("POST", accountPath(page, path), { body, type: "application/octet-stream", query, signal: page.signal });

  /** @param {string} [ticked] the name of the box that has asked for this preview; it keeps the focus */
  const preview = async (ticked) => {
    const thisRequest = ++latestRequest;
    const query = [...selects.map((it) => [it.name, it.value]), ...queryOfChoices(choices.keys()), ...audience.query()];
    if (!ticked) {
      replace(outcome, busy());
      replace(details);
    }
    /* Nobody may publish the previous plan while the next one is made. */
    details.inert = true;
    const plan = await upload("sheet/preview", query).catch((problem) => {
      replace(details);
      throw problem;
    });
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
    const holds = holdsOf(plan, choices, guardAction(outcome, preview));
    replace(details, holds, previewOf(plan), plan.offers.length > 0 && publishButton(plan, click));
    details.inert = false;
    const { scrollX, scrollY } = window;
    reportPlan(outcome, plan);
    if (!ticked) return;
    scrollTo(scrollX, scrollY);
    /** @type {HTMLElement | null} */ (details.querySelector(`input[name=${ticked}]`))?.focus();
    say(outcome.textContent);
  };

  /* The file is read once, so that what is published is what was previewed. */
  const change = (/** @type {Event} */ event) =>
    guardAction(outcome, async () => {
      const chosen = file.files?.[0];
      /* Another file, format or audience can hold other rows, which the user has not yet seen. */
      choices.clear();
      if (event.target === file) {
        replace(details);
        body = undefined;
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
