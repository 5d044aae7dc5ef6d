/* Why a hit matched, and the filters that the query's words suggest. */
import { h } from "./dom.js";
import { number, t } from "./i18n.js";
import { valueName } from "./search_facets.js";
import { sliceBytes } from "./search_told.js";
/** @import { Content, Hit, SearchPage } from "../types.js" */

/** @type {Record<string, string>} */
const FIELDS = {
  name: "field.name",
  keyword: "field.keywords",
  provider: "field.provider",
  description: "field.description",
  other: "provenance.more",
  key: "field.identifiers",
};

/**
 * Explains one match, as in "Name: Feuerwehr → brandweer". `typed` is the word in the query, and `word` is what was
 * found in `field`. `via` says how the two are connected:
 * - "word": they are the same word, so only the one found is shown;
 * - "related": they are only related, and get "≈" instead of the arrow;
 * - "property": the query named a filter's value, and `field` is that filter.
 * Other kinds, such as translations, are shown as in the example.
 * @param {NonNullable<Hit["matched"]>[number]} reason
 * @returns {Content[]}
 */
function explain({ typed, field, word, via }) {
  const property = via === "property";
  const found = word && (property ? valueName(field, word, undefined) : word);
  const route = via !== "word" && [h("bdi", {}, typed), found && (via === "related" ? " ≈ " : " → ")];
  return [t(property ? `facet.name.${field}` : FIELDS[field]), ": ", ...(route || []), found && h("bdi", {}, found)];
}

/** @type {(excerpt: Hit["name"] | undefined) => string[]} */
const markedWords = (excerpt) =>
  (excerpt?.marks ?? []).map(({ at, length }) => sliceBytes(excerpt?.text ?? "", at, length).toLowerCase());

/**
 * Explains the matches that the card does not already highlight.
 * @param {Hit} hit
 * @returns {Content}
 */
export function reasons({ matched: all = [], name, snippet }) {
  const highlighted = [...markedWords(name), ...markedWords(snippet)];
  const matched = all.filter(({ via, word }) => via !== "word" || !highlighted.includes(word?.toLowerCase() ?? ""));
  return (
    matched.length > 0 &&
    h("p", { class: "small muted matched" },
      t("hit.matched"),
      " – ",
      matched.flatMap((it, i) => [i > 0 && " · ", ...explain(it)]),
    )
  );
}

/**
 * @param {SearchPage} page
 * @param {(field: string, value: string) => void} choose
 * @returns {Content}
 */
export function suggestedFilters({ suggested_filters: filters = [] }, choose) {
  return (
    filters.length > 0 &&
    h("div", { class: "small suggested" },
      h("span", {}, t("search.suggested")),
      h("ul", { class: "chips" },
        filters.map(({ field, value, count }) =>
          h("li", {},
            h("button", { type: "button", class: "chip", on: { click: () => choose(field, value) } },
              h("bdi", {}, `${t(`facet.name.${field}`)}: ${valueName(field, value, undefined)} (${number(count)})`),
            ),
          ),
        ),
      ),
    )
  );
}
