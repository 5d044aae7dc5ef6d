/* Fallback contact for an offer that has none. */
import { entryPath, get } from "./api.js";
import { contactOf, offers } from "./offer_facts.js";
/** @import { About, Entry, Hit, Participant } from "../types.js" */

/**
 * The provider's details from its own entry, else from its certificate. `hit` is the offer's search hit.
 * @param {About} about
 * @param {Partial<Hit>} [hit]
 * @param {AbortSignal} [signal]
 * @returns {Promise<About | undefined>}
 */
export async function providerSays(about, { provider_participant: participant, provider_key_hash: key } = {}, signal) {
  if (!participant || !offers.includes(about.kind ?? "") || contactOf(about).length > 0) return undefined;
  /** @type {Partial<Entry & Participant> | undefined} */
  const said = await get(key ? `${entryPath(participant, key)}/meta` : `/v1/participants/${participant}`, { signal }).catch(() => undefined);
  return key ? said?.about ?? undefined : said && { homepage: said.url };
}
