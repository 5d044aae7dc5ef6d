/* The currency in which monthly costs are shown. The node converts and words them (node/control/rows/price_rows.c). */
import { h } from "./dom.js";
import { t } from "./i18n.js";
/** @import { Content, Hit, SearchPage } from "../types.js" */

const EURO = "EUR";

/** The latest search. Only its answer tells the currency of a budget. */
let searched = { address: "", currency: EURO };

/** @type {(page: SearchPage) => void} */
export const noteCurrency = (page) => {
  searched = { address: location.href, currency: page.conversion?.currency ?? EURO };
};

/**
 * The reader's choice in a query string, or "".
 * @type {(search: string) => string}
 */
export function chosenCurrency(search) {
  const code = new URLSearchParams(search).get("currency")?.toUpperCase() ?? "";
  return /^[A-Z]{3}$/.test(code) ? code : "";
}

/** The currency of the page that is open. */
export function shownCurrency() {
  if (searched.address === location.href) return searched.currency;
  return chosenCurrency(location.search) || EURO;
}

/**
 * Makes a link to another page keep the currency.
 * @type {(address: string) => string}
 */
export function withCurrency(address) {
  if (shownCurrency() === EURO) return address;
  return `${address}${address.includes("?") ? "&" : "?"}currency=${shownCurrency()}`;
}

/**
 * A hit's monthly cost in `currency`, if it has one and the node has the rate.
 * @type {(hit: Hit | undefined, currency: string) => number | undefined}
 */
export function costIn(hit, currency) {
  const monthly = hit?.monthly;
  if (monthly?.amount === 0 || monthly?.currency === currency) return monthly.amount;
  return monthly?.converted?.amount;
}

/**
 * The control that chooses the currency, if there is anything to convert.
 * @type {(page: SearchPage, choose: (currency: string) => void) => Content}
 */
export function currencyChoice({ conversion, hits }, choose) {
  if (conversion?.rates !== "current" || !hits.some((hit) => hit.monthly)) return undefined;
  const codes = [...new Set([...conversion.currencies, conversion.currency])];
  const change = (/** @type {Event} */ event) => choose(/** @type {HTMLSelectElement} */ (event.target).value);
  return [
    h("label", { class: "small muted", for: "currency" }, t("search.currency")),
    h("select", { class: "field", id: "currency", on: { change } },
      codes.map((code) => h("option", { selected: code === conversion.currency }, code)),
    ),
  ];
}
