/* Lays out an entry's rows. A row is one labelled piece of information, such as the price, and its items are its
 * values. The node decides which rows there are, and their words (node/control/rows). A Fact is a row that has been
 * laid out: a pair of its name and its content.
 *
 * In this file a certificate is a certification of an offer, such as ISO 27001. Only such items have a `standing`,
 * which says, for example, whether an issuer attested it or the offer merely claims it. */
import { h, icon, rooted, say } from "./dom.js";
import { isLink, link, shortUrl } from "./facts_text.js";
import { t } from "./i18n.js";
/** @import { Content, Fact, Row, RowItem } from "../types.js" */

/** Rows with more characters are folded. */
const FOLD_LENGTH = 240;

/** These rows decide a purchase, so they are never folded. */
const NEVER_FOLDED = [
  "price",
  "monthly",
  "labels",
  "provider_attested",
  "not_counted",
  "locations",
  "jurisdiction",
  "exit",
  "conditions",
  "contact",
];

/**
 * A value with a copy button; with `asLink`, it is also a link.
 * @param {string} text
 * @param {boolean} [asLink]
 * @returns {HTMLElement}
 */
export function copied(text, asLink = false) {
  const shown = h("span", { class: "hash" }, asLink ? link(text) : text);
  const words = h("span", { class: "unseen" }, `${t("copy")}: ${text}`);
  const button = h("button",
    {
      class: "button quiet small",
      type: "button",
      title: t("copy"),
      on: {
        click: async () => {
          try {
            await navigator.clipboard.writeText(text);
            say(t("copied"));
            button.replaceChildren(icon("check"), h("span", { class: "unseen" }, t("copied")));
            setTimeout(() => button.replaceChildren(icon("copy"), words), 2000);
          } catch {
            /* There is no clipboard without TLS. Select the text, so that the user can copy it. */
            getSelection()?.selectAllChildren(shown);
          }
        },
      },
    },
    icon("copy"),
    words,
  );
  return h("span", { class: "copied" }, shown, button);
}

/** @type {(item: RowItem) => Content} */
function textOf({ text, href, heading }) {
  if (!text || !href) return heading ? h("em", {}, text) : text;
  return isLink(href) ? link(href, shortUrl(text)) : h("a", { href }, text);
}

/** @type {(item: RowItem) => Content} */
const warningOf = ({ text, warning }) => warning && [text && " ", h("span", { class: "badge warn" }, warning)];

/** @type {(item: RowItem) => Content[]} */
const itemOf = (item) => [
  textOf(item),
  warningOf(item),
  item.note && [(item.text || item.warning) && " ", h("span", { class: "small muted" }, item.note)],
];

/**
 * Who attested a certificate and until when, and the link to the evidence.
 * @type {(item: RowItem) => Content}
 */
const sourceOf = ({ note, evidence }) =>
  (note || evidence) &&
  h("div", { class: "source small muted" }, note, evidence && [" ", h("a", { href: evidence.href }, evidence.text)]);

/** @type {(item: RowItem) => HTMLElement} */
const certificateOf = (item) =>
  h("div", { class: "certificate", "data-standing": item.standing },
    h("span", { class: "standing" }, item.standing_text),
    " ",
    h("bdi", {}, textOf(item)),
    warningOf(item),
    sourceOf(item),
  );

/**
 * A certificate on a card. One click on an attestation shows its source.
 * @param {RowItem} item
 * @returns {HTMLElement}
 */
export function cardCertificate(item) {
  let standing = h("span", { class: "standing" }, item.text);
  if (item.brief) {
    const unseen = h("span", { class: "unseen" }, `${item.standing_text}: `);
    standing = h("span", { class: "standing", title: item.text }, unseen, item.brief);
  }
  const summary = [standing, warningOf(item)];
  return h("li", { "data-standing": item.standing },
    item.evidence ? h("details", {}, h("summary", {}, summary), sourceOf(item)) : summary,
  );
}

/**
 * A row with one item per line. A long row is folded behind its first words.
 * @type {(row: Row) => HTMLElement}
 */
function linesOf({ name, items }) {
  const all = h("div", {}, items.map((item) => (item.standing ? certificateOf(item) : h("div", {}, itemOf(item)))));
  const text = [...all.children].map((line) => line.textContent).join(" · ");
  if (text.length <= FOLD_LENGTH || NEVER_FOLDED.includes(name)) return all;
  /* Cut between code points, then drop the last word, which may be incomplete, and the punctuation before it. */
  const start = [...text]
    .slice(0, FOLD_LENGTH / 2)
    .join("")
    .replace(/[.,;]*\s+\S*$/, "");
  return h("details", { class: "long" }, h("summary", {}, h("span", {}, `${start}…`), " ", t("participant.more")), all);
}

/** @type {Record<Row["layout"], (row: Row) => Content>} */
const layouts = {
  lines: linesOf,
  list: ({ items }) => items.map((item, i) => [i > 0 && ", ", itemOf(item)]),
  tags: ({ items }) =>
    h("span", { class: "row tags" },
      items.map(({ text, href }) => h(href ? "a" : "span", { class: "badge", href }, text)),
    ),
  codes: ({ items }) => items.map(({ text = "", href }) => h("div", {}, copied(text, Boolean(href)))),
};

/**
 * What a copy cites for a row.
 * @type {(row: Row) => Content}
 */
const citedBy = ({ sources }) =>
  sources && [` ${t("field.origin")}: `, sources.map((item, i) => [i > 0 && " · ", textOf(item)])];

/**
 * Lays out a row's items. `basis` is a note on whose statement they are.
 * @type {(row: Row) => Content}
 */
export const valueOf = (row) => [
  layouts[row.layout](row),
  row.basis && h("div", { class: "small muted basis" }, row.basis, citedBy(row)),
];

/** @type {(rows: Row[] | undefined, section: Row["section"]) => Fact[]} */
export const factsIn = (rows, section) =>
  (rows ?? []).filter((row) => row.section === section).map((row) => [row.name, valueOf(row)]);

/** @type {(rows: Row[] | undefined, name: string) => Row | undefined} */
export const rowNamed = (rows, name) => rows?.find((row) => row.name === name);

/**
 * An item as plain text, in the form "standing: text (warning; note; URLs)".
 * @type {(item: RowItem) => string}
 */
function itemText({ text, href, warning, note, standing_text: standing, evidence }) {
  const source = evidence && new URL(rooted(evidence.href), location.origin).href;
  const remarks = [warning, note, href !== text && isLink(href ?? "") && href, source].filter(Boolean).join("; ");
  const fullText = text && remarks ? `${text} (${remarks})` : (text ?? remarks);
  /* A line break in a claim must not start a line that reads as attested. */
  return standing ? `${standing}: ${fullText.replace(/\s+/g, " ")}` : fullText;
}

/**
 * A row as plain text, for a cell of a spreadsheet.
 * @type {(row?: Row) => string}
 */
export function rowText(row) {
  if (!row) return "";
  return row.items.map(itemText).join(row.layout === "lines" ? "\n" : ", ");
}

/**
 * The same, followed by whose statement the row is and what it cites.
 * @type {(row?: Row) => string}
 */
export function rowTextWithBasis(row) {
  const sources = row?.sources && `${t("field.origin")}: ${row.sources.map(itemText).join(" · ")}`;
  return [rowText(row), row?.basis, sources].filter(Boolean).join("\n");
}

/**
 * The rows of a file, on one line.
 * @type {(rows?: Row[]) => Content}
 */
export const inlineRows = (rows = []) =>
  rows.map((row) =>
    row.layout === "tags"
      ? row.items.map(({ text }) => h("span", { class: "format" }, text))
      : h("span", {}, layouts.list(row)),
  );

/** @type {(fact: Fact) => HTMLElement[]} */
const pair = ([name, value]) => [h("dt", {}, t(`field.${name}`)), h("dd", { "data-row": name }, value)];

/** @type {(facts: Fact[]) => HTMLElement} */
export const factList = (facts) => h("dl", { class: "facts" }, facts.map(pair));

/** @type {(facts: Fact[]) => HTMLElement} */
export const keyFacts = (facts) =>
  h("dl", { class: "key-facts" }, facts.map((fact) => h("div", {}, pair(fact))));
