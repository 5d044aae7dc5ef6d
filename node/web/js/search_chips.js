/* The parts of a search as chips, as node/http/html/search/chips.c shows them. The node has worded their labels. */
import { h, icon } from "./dom.js";
import { t } from "./i18n.js";
/** @import { Content, Interpreted, SearchPart } from "../types.js" */

/**
 * @typedef {object} Actions
 * @property {(part: SearchPart, other?: string) => void} replace removes a part, and adds the query `other`
 * @property {(typed: string, other: string) => void} accept replaces something that is not applied by a query
 * @property {() => void} asWords
 */

/** @type {(label: string | undefined, click: () => void) => HTMLElement} */
const link = (label, click) => h("button", { type: "button", class: "link", on: { click } }, h("bdi", {}, label));

/** @type {(amount: number, currency: string) => string} */
const money = (amount, currency) =>
  new Intl.NumberFormat(document.documentElement.lang, { style: "currency", currency }).format(amount);

/** @type {(items: Content[]) => Content} */
const inRow = (items) => items.map((it, i) => [i > 0 && " · ", it]);

/** @type {(interpreted: Interpreted) => SearchPart[]} */
const withChips = ({ parts, sentence }) =>
  parts.filter(({ kind }) => kind === "filter" || kind === "unstated" || (kind === "words" && sentence));

/** @type {(interpreted: Interpreted, actions: Actions) => Content} */
export const chips = (interpreted, actions) =>
  withChips(interpreted).map((part) =>
    h("li", {},
      h("button",
        {
          type: "button",
          class: "chip",
          "aria-label": t("part.drop", { label: part.label }),
          on: { click: () => actions.replace(part) },
        },
        h("bdi", {}, part.label),
        icon("cross"),
      ),
    ),
  );

/** @type {(interpreted: Interpreted, actions: Actions) => Content} */
function notApplied({ not_applied: wishes, offered }, actions) {
  const items = wishes.map((typed) => {
    const offer = offered.find((it) => it.typed === typed);
    return [h("bdi", {}, typed), offer && [" → ", link(offer.other_label, () => actions.accept(typed, offer.other))]];
  });
  return items.length > 0 && h("p", { class: "not-applied" }, h("strong", {}, t("part.not_applied")), " ", inRow(items));
}

/**
 * What follows the chips of a sentence: what is not applied, the other readings, and an entry with that title.
 * @param {Interpreted} interpreted
 * @param {string} text the sentence
 * @param {Actions} actions
 * @returns {Content}
 */
export function readings(interpreted, text, actions) {
  if (!interpreted.sentence) return undefined;
  const others = withChips(interpreted)
    .filter((part) => part.other)
    .map((part) => link(part.other_label, () => actions.replace(part, part.other)));
  const { titled } = interpreted;
  return [
    notApplied(interpreted, actions),
    h("p", { class: "small readings" },
      others.length > 0 && `${t("part.instead")} `,
      inRow([...others, link(t("part.as_words"), actions.asWords)]),
    ),
    titled &&
      h("p", { class: "titled" },
        `${t("part.titled")} `,
        h("a", { href: titled.slice(titled.lastIndexOf("/entry/")) }, h("bdi", {}, text)),
      ),
  ];
}

/**
 * The changes that would give an empty search some hits.
 * @type {(interpreted: Interpreted, actions: Actions) => Content}
 */
export function loosenings({ loosen, parts }, actions) {
  const items = loosen.map(({ query, other, total, cheapest }) => {
    const part = /** @type {SearchPart} */ (parts.find((it) => it.query === query));
    const counts = [t("search.found", { n: total })];
    if (cheapest) counts.push(t("price.from", { price: money(cheapest.amount, cheapest.currency) }));
    const label = other ? `${t("part.instead")} ${part.other_label}` : part.label;
    return h("li", {},
      h("button", { type: "button", class: "chip", on: { click: () => actions.replace(part, other) } },
        h("span", {}, h("bdi", {}, label), ` (${counts.join(", ")})`),
        !other && icon("cross"),
      ),
    );
  });
  return (
    items.length > 0 &&
    h("div", { class: "blocking" }, h("p", {}, t("search.blocking")), h("ul", { class: "chips" }, items))
  );
}
