/* "Review": the decisions that wait for governors, and signing or declining one with a passphrase. */
import { h, replace } from "../../js/dom.js";
import { number, t } from "../../js/i18n.js";
import { empty, notice } from "../../js/states.js";
import { send } from "../session.js";
import { draftPage } from "./draft.js";
import { describe, isReadable, progress, titleOf } from "./item.js";
import { failureText, usableKeysOf, obstacleNotices, PATH, signingForm } from "./signing.js";

/**
 * Item is any object in the output of `fedcat review --json`, and Pending is the node's response that contains that
 * output. Done is called after signing or declining; `after` is undefined if the decision had changed in the
 * meantime. A trial validates the catalogue against a proposed rule set, to show how many entries would fail.
 * @typedef {import("./item.js").Item} Item
 * @typedef {import("./signing.js").Key} Key
 * @typedef {import("./signing.js").Pending} Pending
 * @typedef {(title: string, after: Pending | undefined, declined?: boolean) => Promise<void>} Done
 * @typedef {(ruleset: string) => HTMLElement} Trial
 */

const TRIAL_RETRY_MS = 2000;

const TRIAL_TRIES = 60;
const CAUSES_SHOWN = 10;

/** @param {Item} it */
const counts = (it) => ({ failing: number(it.violates), entries: number(it.entries) });

/** @param {Item} result */
const resultNotice = (result) =>
  notice(
    result.violates ? "warn" : "good",
    h("p", {}, h("strong", {}, t("review.trial", counts(result)))),
    result.unchecked > 0 && h("p", {}, t("review.trial_unchecked", { entries: number(result.unchecked) })),
    result.violates > 0 &&
      h("details", {},
        h("summary", {}, t("nav.participants")),
        h("ul", {},
          result.participants
            .filter((/** @type {Item} */ it) => it.violates > 0)
            .map((/** @type {Item} */ it) =>
              h("li", {}, h("bdi", {}, it.name), `: ${counts(it).failing} / ${counts(it).entries}`),
            ),
        ),
      ),
    result.causes.length > 0 &&
      h("details", {},
        h("summary", {}, t("review.trial_causes")),
        h("ul", {},
          result.causes
            .slice(0, CAUSES_SHOWN)
            .map((/** @type {Item} */ it) =>
              h("li", {},
                `${number(it.entries)} × `,
                h("span", { lang: "en" }, it.text),
                h("div", { class: "hash" }, it.example),
              ),
            ),
        ),
      ),
  );

/**
 * Returns a function that starts the trial of a rule set, and returns the element in which the result will appear.
 * Results are cached, because the node checks its whole catalogue. The node runs one trial at a time, so a request
 * that gets the code AGAIN is retried.
 * @param {AbortSignal} signal
 * @returns {Trial}
 */
function makeTrialRunner(signal) {
  /** @type {Map<string, Promise<any>>} */
  const resultsByRuleset = new Map();

  /** @param {string} ruleset */
  async function fetchTrial(ruleset) {
    for (let tries = 1; ; tries++) {
      try {
        return await send("GET", `${PATH}/rules/${ruleset}`, { signal });
      } catch (/** @type {any} */ problem) {
        if (problem.code !== "AGAIN" || tries === TRIAL_TRIES) throw problem;
      }
      await new Promise((resolve) => {
        setTimeout(resolve, TRIAL_RETRY_MS);
      });
    }
  }

  return (ruleset) => {
    const place = h("div", { class: "review-trial", role: "status" },
      h("p", { class: "hint" }, t("review.trial_running")),
    );
    if (!resultsByRuleset.has(ruleset)) resultsByRuleset.set(ruleset, fetchTrial(ruleset));
    resultsByRuleset.get(ruleset)?.then(
      (result) => replace(place, resultNotice(result)),
      (problem) => {
        resultsByRuleset.delete(ruleset);
        replace(place, notice("warn", h("p", {}, t("review.trial_failed")), h("p", {}, failureText(problem))));
      },
    );
    return place;
  };
}

/**
 * Returns the keys that can still sign an item. A new charter is also signed by the governors that it names.
 * `missing` is the number of signatures still needed.
 * @type {(pending: Pending, item: Item) => Key[]}
 */
function signingKeys(pending, { record, missing }) {
  /* A readmission can have all its signatures and still wait for a governor to confirm it. */
  return usableKeysOf(pending, [...pending.charter.governors, ...(record.governors ?? [])]).filter(
    (key) => missing === 0 || !record.signed_by.some((/** @type {Item} */ it) => it.key === key.key),
  );
}

/**
 * The card of a pending decision. `open` says whether the user has a key that can still sign it and has not
 * declined it.
 * @param {Pending} pending
 * @param {Item} item
 * @param {Trial} trial
 * @param {Done} done
 */
function itemCard(pending, item, trial, done) {
  const { record } = item;
  const id = `item-${record.hash}`;
  const title = titleOf(item);
  const keys = signingKeys(pending, item);
  const undeclined = keys.filter((key) => !item.declines.some((/** @type {Item} */ it) => it.key === key.key));

  /* For a rule set that has arrived, add its trial. The record identifies the rule set by its hash, `commitment`. */
  const details = () => [
    describe(item, pending.charter),
    item.preview?.ruleset?.state === "ready" && trial(record.commitment),
  ];

  /**
   * Repeats the decision in a dialog.
   * @param {"sign" | "decline"} verb
   * @param {Key[]} usableKeys
   */
  function openDialog(verb, usableKeys) {
    const dialog = h(
      "dialog",
      { class: "review-dialog", "aria-labelledby": "review-decision", on: { close: () => dialog.remove() } },
      signingForm({
        path: `${record.hash}/${verb}`,
        keys: usableKeys,
        verb: t(`review.${verb}`),
        reasonHint: verb === "decline" ? t("review.reason_hint") : undefined,
        above: [h("h2", { id: "review-decision" }, title), verb === "sign" && details()],
        cancel: h("button", { class: "button", type: "button", on: { click: () => dialog.close() } },
          t("account.cancel"),
        ),
        done: (after) => {
          dialog.close();
          return done(title, after, verb === "decline");
        },
      }),
    );
    dialog.querySelector("input")?.setAttribute("autofocus", "");
    card.appendChild(dialog).showModal();
  }

  /**
   * @param {"sign" | "decline"} verb
   * @param {Key[]} usableKeys
   * @param {string} className
   */
  const button = (verb, usableKeys, className) =>
    usableKeys.length > 0 &&
    h("button",
      {
        class: className,
        type: "button",
        "aria-describedby": id,
        "aria-haspopup": "dialog",
        on: { click: () => openDialog(verb, usableKeys) },
      },
      t(`review.${verb}`),
    );

  const card = h("article", { class: "card stack", "data-action": item.action },
    h("h2", { id }, title),
    details(),
    progress(item),
    h("div", { class: "actions" },
      isReadable(item) && button("sign", keys, undeclined.length ? "button main" : "button"),
      button("decline", undeclined, "button"),
    ),
  );
  return { card, open: undeclined.length > 0 };
}

/**
 * @param {string} title
 * @param {Pending | undefined} after
 * @param {boolean} [declined]
 */
function outcomeNotice(title, after, declined) {
  if (!after) return notice("warn", h("p", {}, t("review.CHANGED")));
  const complete = after.review.items.some((it) => it.signed && it.complete);
  let key = "review.signed";
  if (declined) key = "review.declined";
  else if (complete) key = "review.complete";
  return notice("good", h("p", {}, `${title}: ${t(key)}`));
}

/**
 * The outcome of a proposal, kept while the browser goes from the proposal's page to the list.
 * @type {HTMLElement | undefined}
 */
let proposed;

/**
 * Shows the pending decisions or, if the path goes on after /account/review, the form that proposes a new one.
 * @param {import("../shell.js").Context} context
 * @returns {Promise<{title: string}>}
 */
export async function open({ place, signal, parts, go }) {
  if (parts.length > 0) {
    const draft = await draftPage(parts, await send("GET", PATH, { signal }), signal, async (what, after) => {
      proposed = outcomeNotice(what, after);
      go("/account/review", { instead: true });
    });
    replace(place, h("div", { class: "stack review" }, draft.content));
    return { title: draft.title };
  }
  const title = t("account.review");
  const outcome = h("div", { class: "review-outcome", tabindex: "-1", role: "status" }, proposed);
  const content = h("div", { class: "stack" });
  const trial = makeTrialRunner(signal);
  let loading = 0;
  proposed = undefined;

  async function load() {
    loading++;
    content.setAttribute("aria-busy", "true");
    /** @type {Pending} */
    const pending = await send("GET", PATH, { signal }).finally(() => {
      if (--loading === 0) content.removeAttribute("aria-busy");
    });
    const cards = pending.review.items.filter((it) => !it.complete).map((it) => itemCard(pending, it, trial, done));
    replace(content,
      obstacleNotices(pending),
      cards.sort((a, b) => Number(b.open) - Number(a.open)).map((it) => it.card),
      cards.length === 0 && empty("check", t("review.empty")),
    );
  }

  const reload = () =>
    load().catch((problem) => {
      if (!signal.aborted) outcome.append(notice("bad", h("p", {}, failureText(problem))));
    });

  /** @type {Done} */
  async function done(...result) {
    replace(outcome, outcomeNotice(...result));
    outcome.focus();
    await reload();
  }

  const refresh = () => {
    replace(outcome);
    reload();
  };

  await load();

  replace(place,
    h("div", { class: "stack review" },
      h("div", { class: "row review-head" },
        h("h1", {}, title),
        h("button", { class: "button", type: "button", on: { click: refresh } }, t("review.refresh")),
      ),
      h("p", { class: "lead" }, t("review.lead")),
      outcome,
      content,
      h("p", { class: "hint" }, t("review.how_to_propose")),
    ),
  );
  return { title };
}
