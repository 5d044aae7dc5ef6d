/* Fallback contact for an offer that has none. */
import { entryPath, get, WITH_ROWS } from "./api.js";
import { isLink } from "./facts_text.js";
import { t } from "./i18n.js";
import { offers } from "./offer_facts.js";
import { rowNamed } from "./rows.js";
/** @import { Entry, Hit, Participant, Row } from "../types.js" */

/**
 * Builds a "contact" row for an offer from what its provider says about itself. If the hit has `provider_key_hash`,
 * the provider has an entry that describes it, and that entry is used. Otherwise the URL in the provider's
 * certificate is used.
 *
 * Returns undefined if the entry is not an offer, if it has a contact of its own, or if nothing is found.
 * @param {Partial<Entry>} offer
 * @param {Partial<Hit>} [hit] the offer's search hit
 * @param {AbortSignal} [signal]
 * @returns {Promise<Row | undefined>}
 */
export async function providerContact(
  { about, rows },
  { provider_participant: participant, provider_key_hash: key } = {},
  signal,
) {
  if (!participant || !offers.includes(about?.kind ?? "") || rowNamed(rows, "contact")) return undefined;
  /** @type {Partial<Entry & Participant> | undefined} */
  const provider = await (
    key
      ? get(`${entryPath(participant, key)}/meta`, { signal, query: [WITH_ROWS] })
      : get(`/v1/participants/${participant}`, { signal })
  ).catch(() => undefined);

  const items = [...(rowNamed(provider?.rows, "contact")?.items ?? [])];
  /* Add the provider's home page, unless the contact already has a web link. */
  const page = key ? rowNamed(provider?.rows, "homepage")?.items[0].text : provider?.url;
  if (page && !items.some(({ href }) => isLink(href ?? "")))
    items.push({ text: page, href: isLink(page) ? page : undefined });
  if (items.length === 0) return undefined;

  return {
    name: "contact",
    label: t("field.contact"),
    section: "access",
    layout: "lines",
    compared: true,
    items,
    basis: t("country.by_provider"),
  };
}
