/* The offers that state nothing about a filter's fact, as node/http/html/search/unjudged.c shows them. */
import { h } from "./dom.js";
import { known, t } from "./i18n.js";
/** @import { Content, SearchPage } from "../types.js" */

/**
 * The label of the fact that a filter asks about.
 * @type {(filter: string) => string}
 */
function labelOf(filter) {
  if (filter === "near") return t("machines.site");
  const key = [`unstated.${filter.replace(/-only$/, "")}`, `field.${filter}`].find((it) => known(it));
  return key ? t(key) : filter;
}

/**
 * English has the label within a sentence, and the other languages after a colon. An abbreviation keeps its capitals.
 * @type {(filter: string) => string}
 */
function inSentence(filter) {
  if (!document.documentElement.lang.startsWith("en")) return labelOf(filter);
  return labelOf(filter).replace(/^[A-Z](?=[a-z])/, (letter) => letter.toLowerCase());
}

/** @type {(filter: string) => Content} */
const stricterFilter = (filter) =>
  ["hosting", "jurisdiction"].includes(filter) && [
    ` · ${t("unstated.stricter")} ${t(`facet.name.${filter}-only`)} (`,
    h("code", {}, `${filter}-only:`),
    ")",
  ];

/**
 * A sentence for each count, as a link to the address that lists those offers.
 * @type {(page: SearchPage, addressOf: (filter: string) => string) => Content}
 */
export const unstatedCounts = ({ unstated = [] }, addressOf) =>
  unstated.map(({ filter, left_out: leftOut, included }) =>
    h("p", { class: "small" },
      h("a", { class: "unstated", href: addressOf(filter) },
        t(included ? "unstated.included" : "unstated.left_out", { n: included ?? leftOut, what: inSentence(filter) }),
      ),
      Boolean(included) && stricterFilter(filter),
    ),
  );

/** @type {(filter: string) => Content} */
export const unstatedNotice = (filter) =>
  filter !== "" && h("p", {}, h("strong", {}, t("unstated.shown", { what: inSentence(filter) })));
