/* Fallback contact for an offer that has none. */
import { entryPath, get, WITH_ROWS } from "./api.js";
import { isLink } from "./facts_text.js";
import { t } from "./i18n.js";
import { offers } from "./offer_facts.js";
import { rowNamed } from "./rows.js";
/** @import { Entry, Hit, Participant, Row } from "../types.js" */

/**
 * The row "contact" from the provider's own entry, else from its certificate.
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
