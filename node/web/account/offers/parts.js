/* What the pages of "My offers" share. */
import { entryPath, get } from "../../js/api.js";
import { h, kept, replace, say } from "../../js/dom.js";
import { known, t } from "../../js/i18n.js";
import { decisionBadge, decisionOn, notice, restrictedLabel, standingNotice, whyWithheld } from "../../js/states.js";
import { problemText } from "../form.js";
/** @import { Decided, Page } from "./types.js" */

export const HOME = "/account/offers";

/** @type {(page: Page, rest: string) => string} */
export const accountPath = (page, rest) => `/v1/account/participants/${page.participant.participant}/${rest}`;

/**
 * The message keys for the error codes which mean that the participant cannot publish at all.
 * @type {Record<string, string | undefined>}
 */
const HALTS = {
  REVOKED: "offers.error.REVOKED",
  FROZEN: "offers.error.REVOKED",
  CONTESTED: "flag.contested",
  DISPUTED: "charter.disputed",
};

/**
 * Whether a change was refused for a cause that only the governors can remove.
 * @type {(problem: any) => boolean}
 */
export const isHalt = (problem) => Object.hasOwn(HALTS, problem.code);

/**
 * Whether the node signs nothing until a peer has confirmed its feed. It shares its code with a busy node, so only
 * the text tells (FC_SIGNING_UNCONFIRMED).
 * @type {(problem: any) => boolean}
 */
export const isUnconfirmed = (problem) =>
  problem.status === 503 && /no other operator's node has confirmed/.test(problem.body?.detail);

/** @type {(problem: any) => string} */
export function errorText(problem) {
  if (isUnconfirmed(problem)) return t("offers.unconfirmed");
  if (isHalt(problem)) return `${t(HALTS[problem.code])}. ${t("flag.halted")}`;
  const key = `offers.error.${problem.status === 413 ? "TOO_MANY" : problem.code}`;
  if (known(key)) return t(key);
  /* For these, problemText() would blame a search. */
  if (problem.status === 400 || problem.status === 414) return t("fault.400.text");
  return problemText(problem);
}

/**
 * An entry that has no document because of a takedown, with the `decision`; otherwise undefined.
 * @type {(page: Page, keyHash: string) => Promise<Decided | undefined>}
 */
export async function loadTakedown(page, keyHash) {
  const meta = await get(`${entryPath(page.participant.participant, keyHash)}/meta`, { signal: page.signal }).catch(
    () => undefined,
  );
  const decision = meta && decisionOn(meta, page.standing);
  return decision ? { ...meta, decision } : undefined;
}

/**
 * Explains a takedown, and what the provider can do. `decision` is "taken_down" (this version was removed),
 * "blocked" (later versions are refused too) or "lifted" (the block has ended). `withheld` says who decided and
 * why.
 * @type {(page: Page, entry: Decided) => HTMLElement}
 */
export function decisionNotice(page, { key, key_hash: keyHash, decision, withheld }) {
  const lifted = decision === "lifted";
  /* restrictedLabel() returns a name only for the opaque key of a restricted entry. */
  const mayRestore = decision !== "blocked" && !page.halted && !restrictedLabel(key);
  return notice(
    lifted ? "info" : "warn",
    h("p", { class: "decided" }, decisionBadge(decision), " ", h("bdi", {}, restrictedLabel(key) ?? key)),
    !lifted && withheld?.reason ? h("p", {}, whyWithheld(withheld)) : undefined,
    h("p", {}, t(`offers.${decision}`)),
    mayRestore &&
      h("p", { class: "row" },
        lifted && h("a", { class: "button", href: `${HOME}/sheet` }, t("offers.sheet")),
        h("a", { class: "button", href: `${HOME}/new?restore=${keyHash}` }, t("offers.restore")),
      ),
  );
}

/**
 * Shows the outcome of an action and moves the focus there, which also announces it.
 * @type {(place: HTMLElement, tone: string, ...body: unknown[]) => void}
 */
export function showOutcome(place, tone, ...body) {
  replace(place, notice(tone, ...body));
  place.tabIndex = -1;
  place.focus();
}

/**
 * Wraps an action: it does not run twice at once, and its failure is reported in `place`.
 * @type {(place: HTMLElement, action: (...args: any[]) => Promise<unknown>) => (...args: any[]) => Promise<void>}
 */
export function guardAction(place, action) {
  let running = false;
  return async (...args) => {
    if (args[0] instanceof Event) args[0].preventDefault();
    if (running) return;
    running = true;
    try {
      await action(...args);
    } catch (problem) {
      if (/** @type {Error} */ (problem).name !== "AbortError")
        showOutcome(place, "bad", h("p", {}, errorText(problem)));
    }
    running = false;
  };
}

/**
 * Asks `question` in a modal dialog. Each answer is a value and the label of its button, and the first is the main
 * one. Resolves to the chosen value, or to "" if the user cancels.
 * @type {(question: unknown, answers: string[][], warning?: HTMLElement) => Promise<string>}
 */
export function askToChoose(question, answers, warning) {
  const dialog = h("dialog",
    {
      class: "offers-dialog",
      role: "alertdialog",
      "aria-labelledby": "question",
      "aria-describedby": warning && "consequence",
    },
    h("form", { method: "dialog", class: "stack" },
      h("p", { id: "question" }, question),
      warning && h("div", { id: "consequence" }, warning),
      h("div", { class: "row" },
        answers.map(([value, label], i) =>
          h("button", { class: i ? "button" : "button main", type: "button", on: { click: () => dialog.close(value) } },
            label,
          ),
        ),
        h("button", { class: "button", type: "button", autofocus: true, on: { click: () => dialog.close() } },
          t("account.cancel"),
        ),
      ),
    ),
  );
  document.querySelector("main")?.append(dialog);
  dialog.showModal();
  return new Promise((resolve) =>
    dialog.addEventListener("close", () => {
      dialog.remove();
      resolve(dialog.returnValue);
    }),
  );
}

/**
 * Resolves to true if the user presses the button labelled `action`.
 * @type {(question: string, action: string, warning?: HTMLElement) => Promise<boolean>}
 */
export const askToConfirm = async (question, action, warning) =>
  Boolean(await askToChoose(question, [["yes", action]], warning));

/** @type {unknown[] | undefined} */
let flashMessage;

/**
 * Leaves a message for the next page.
 * @type {(...body: unknown[]) => void}
 */
export const setFlashMessage = (...body) => {
  flashMessage = body;
};

/**
 * Draws a page with its heading, the links between the sections, and the choice of participant. `section` is the
 * path of the current tab below HOME. It is undefined for a page that is not a tab, such as the editor; the
 * participant cannot be changed there.
 * @type {(page: Page, section: string | undefined, title: string, ...body: unknown[]) => { title: string }}
 */
export function drawPage(page, section, title, ...body) {
  const sections = [
    ["", "account.offers"],
    ["/new", "offers.new"],
    ["/sheet", "offers.sheet"],
    ["/sources", "sources.title"],
  ];

  const change = (/** @type {any} */ event) => {
    /* `kept` is local storage, from which index.js reads the choice. */
    kept.set("participant", event.target.value);
    page.go(HOME + section);
  };

  const chooser =
    section !== undefined &&
    page.participants.length > 1 &&
    h("select", { "aria-label": t("provenance.participant"), on: { change } },
      page.participants.map((it) => h("option", { value: it.participant, selected: it === page.participant }, it.name)),
    );
  const flash = flashMessage && notice("good", h("p", {}, flashMessage));
  flashMessage = undefined;

  replace(
    page.place,
    h("div", { class: "offers stack loose" },
      h("header", { class: "stack" },
        h("h1", {}, h("bdi", {}, title)),
        chooser || h("p", { class: "lead" }, page.participant.name),
        h("nav", { class: "tabs", "aria-label": t("account.offers") },
          sections.map(([path, key]) =>
            h("a", { href: HOME + path, "aria-current": path === section && "page" }, t(key)),
          ),
        ),
      ),
      page.standing && standingNotice(page.standing),
      flash,
      body,
    ),
  );
  if (flash) say(flash.textContent);
  return { title };
}
