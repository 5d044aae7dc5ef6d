/* Whom to ask about an offer that names nobody. */
import { entryPath, get } from "./api.js";
import { contactOf, offers } from "./offer_facts.js";
/** @import { About, Entry, Hit, Participant } from "../types.js" */

/**
 * What the provider's own entry says of it, else its certificate; `hit`: the offer, as a search knows it.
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
