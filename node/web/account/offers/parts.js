/* What the pages of "My offers" share. */
import { h, kept, replace, say } from "../../js/dom.js";
import { known, t } from "../../js/i18n.js";
import { notice } from "../../js/states.js";
import { problemText } from "../form.js";
/** @import { Page } from "./types.js" */

export const HOME = "/account/offers";
/** @type {(page: Page, rest: string) => string} */
export const accountPath = (page, rest) => `/v1/account/participants/${page.participant.participant}/${rest}`;

/** @type {(problem: any) => string} */
export function errorText(problem) {
  const key = `offers.error.${problem.status === 413 ? "TOO_MANY" : problem.code}`;
  if (known(key)) return t(key);
  return problem.status === 400 || problem.status === 414 ? t("fault.400.text") : problemText(problem); /* which would blame a search */
}

/**
 * Recommendations, folded away; nothing if there are none.
 * @type {(items: HTMLElement[], open?: boolean) => HTMLElement | undefined}
 */
export const recommendations = (items, open = false) => items.length === 0 ? undefined
  : h("details", { class: "recommendations", open }, h("summary", {}, t("offers.recommendations", { count: items.length })), h("ul", {}, items));

/**
 * Shows the outcome of an action and moves the focus there, which also announces it.
 * @type {(place: HTMLElement, tone: string, ...body: unknown[]) => void}
 */
export function report(place, tone, ...body) {
  replace(place, notice(tone, ...body));
  place.tabIndex = -1;
  place.focus();
}

/**
 * Wraps an action: it does not run twice at once, and its failure is reported in `place`.
 * @type {(place: HTMLElement, action: (...args: any[]) => Promise<unknown>) => (...args: any[]) => Promise<void>}
 */
export function guarded(place, action) {
  let running = false;
  return async (...args) => {
    if (args[0] instanceof Event) args[0].preventDefault();
    if (running) return;
    running = true;
    try {
      await action(...args);
    } catch (problem) {
      if (/** @type {Error} */ (problem).name !== "AbortError") report(place, "bad", h("p", {}, errorText(problem)));
    }
    running = false;
  };
}

/** @type {(question: string, action: string) => Promise<boolean>} */
export function confirmed(question, action) {
  const dialog = h("dialog", { class: "offers-dialog", role: "alertdialog", "aria-labelledby": "question" },
    h("form", { method: "dialog", class: "stack" }, h("p", { id: "question" }, question), h("div", { class: "row" },
      h("button", { class: "button main", type: "button", on: { click: () => dialog.close("yes") } }, action),
      h("button", { class: "button", type: "button", autofocus: true, on: { click: () => dialog.close() } }, t("account.cancel")))));
  document.querySelector("main")?.append(dialog);
  dialog.showModal();
  return new Promise((resolve) => dialog.addEventListener("close", () => {
    dialog.remove();
    resolve(dialog.returnValue === "yes");
  }));
}

/** @type {unknown[] | undefined} */
let message;
/**
 * Leaves a message for the next page.
 * @type {(...body: unknown[]) => void}
 */
export const tellNext = (...body) => { message = body; };

/**
 * Draws a page with its heading, the links between the sections, and the choice of participant.
 * @type {(page: Page, section: string | undefined, title: string, ...body: unknown[]) => { title: string }}
 */
export function frame(page, section, title, ...body) {
  const sections = [["", "account.offers"], ["/new", "offers.new"], ["/sheet", "offers.sheet"], ["/sources", "sources.title"]];
  const change = (/** @type {any} */ event) => {
    kept.set("participant", event.target.value);
    page.go(HOME + section);
  };
  const chooser = section !== undefined && page.participants.length > 1 && h("select", { "aria-label": t("provenance.participant"), on: { change } },
    page.participants.map((it) => h("option", { value: it.participant, selected: it === page.participant }, it.name)));
  const told = message && notice("good", h("p", {}, message));
  message = undefined;
  replace(page.place, h("div", { class: "offers stack loose" },
    h("header", { class: "stack" }, h("h1", {}, h("bdi", {}, title)), chooser || h("p", { class: "lead" }, page.participant.name),
      h("nav", { class: "tabs", "aria-label": t("account.offers") }, sections.map(([path, key]) => h("a", { href: HOME + path, "aria-current": path === section && "page" }, t(key))))),
    told, body));
  if (told) say(told.textContent);
  return { title };
}
