/* The facts on a search result's card. */
import { h } from "./dom.js";
import { isLink, licenseWord } from "./facts_text.js";
import { known, number, t } from "./i18n.js";
import { cardCertificate } from "./rows.js";
/** @import { Content, Hit, Row } from "../types.js" */

const NAME_LENGTH_MAX = 40;

/** @type {(text: string) => string} */
const truncate = (text) => (text.length > NAME_LENGTH_MAX ? `${text.slice(0, NAME_LENGTH_MAX - 1)}…` : text);

/**
 * Up to `n` of the names. If there are more, the last one says how many were left out.
 * @type {(names: string[], n: number) => string[]}
 */
const firstNames = (names, n) => {
  const named = names.filter((it) => !isLink(it)).map(truncate); /* a URL alone tells the reader nothing */
  return named.length > n
    ? [...named.slice(0, n - 1), t("card.labels", { label: named[n - 1], n: named.length - n })]
    : named;
};

/** @type {(row: Row) => boolean} */
const isCost = ({ name }) => name === "price" || name === "monthly";

/** @type {(hit: Hit) => Content} */
export const cardCost = ({ rows = [] }) =>
  rows.filter(isCost).flatMap((row) => row.card ?? []).map((text) => h("p", { class: "cost" }, text));

/**
 * Returns two lists: the hit's certificates, and its other facts (formats, rows, licences and access rights). A row
 * is one labelled fact, such as the site. The node puts a row's short texts for the card in `card`, and its
 * certificates in `card_items`.
 * @param {Hit} hit
 * @returns {Content}
 */
export function cardFacts({ rows = [], facts = {}, formats = [], licenses = [], distance_km: km }) {
  const access = facts.access_rights;
  const words = [
    ...rows.filter((row) => !isCost(row)).flatMap((row) => row.card ?? []),
    km !== undefined && t("hit.distance", { distance: `${number(km)} km` }),
    ...firstNames(licenses.map(licenseWord), 2),
    access && access !== "PUBLIC" && known(`access.${access}`) && t(`access.${access}`),
  ].filter(Boolean);
  const items = [
    ...firstNames(formats, 5).map((it) => h("li", { class: "format" }, it)),
    ...words.map((it) => h("li", {}, it)),
  ];
  const certificates = rows.flatMap((row) => row.card_items ?? []).map(cardCertificate);
  return [
    certificates.length > 0 && h("ul", { class: "certificates" }, certificates),
    items.length > 0 && h("ul", { class: "deciding" }, items),
  ];
}
