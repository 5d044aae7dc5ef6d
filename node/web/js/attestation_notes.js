/* What a search result says about the attestations and linked entries that it depends on. */
import { h } from "./dom.js";
import { t } from "./i18n.js";
import { notice } from "./states.js";
/** @import { Content, SearchPage } from "../types.js" */

/**
 * An offer is pending until the node has assembled it from its linked entries and checked its attestations. A few
 * offers are pending for a moment after any change, so up to this many cause no note. node/http/html/search_notes.c
 * has the same limit.
 */
const PENDING_IGNORED = 5;

/**
 * Says why a search by attestation finds nothing, and that results may be incomplete. `issuers` is the state of the
 * governors' list of trusted issuers. Unless it is "ready", no offer counts as attested.
 * @param {SearchPage} page
 * @returns {Content}
 */
export function attestationNotes({ issuers = "ready", pending_offers: pending = 0 }) {
  const why = issuers === "none" ? "search.no_issuers" : "search.unreadable_issuers";
  return [
    issuers !== "ready" && notice("warn", h("p", {}, t(why))),
    pending > PENDING_IGNORED && h("p", { class: "small" }, t("search.pending_offers")),
  ];
}
