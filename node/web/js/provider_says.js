/* Fallback contact for an offer that has none. */
import { entryPath, get } from "./api.js";
import { offers } from "./offer_facts.js";
/** @import { Agent, Description, Entry, Hit, Participant } from "../types.js" */

/**
 * The provider's details from its own entry, else from its certificate. `hit` is the offer's search hit.
 * @param {Description} description of the offer
 * @param {Partial<Hit>} [hit]
 * @param {AbortSignal} [signal]
 * @returns {Promise<Agent | undefined>}
 */
export async function providerSays({ kind, contacts }, { provider_participant: participant, provider_key_hash: key } = {}, signal) {
  if (!participant || !offers.includes(kind ?? "") || contacts) return undefined;
  /** @type {Partial<Entry & Participant> | undefined} */
  const said = await get(key ? `${entryPath(participant, key)}/meta` : `/v1/participants/${participant}`, { signal }).catch(() => undefined);
  return key ? { url: said?.description?.homepages?.[0], ...said?.description?.contacts?.[0] } : { url: said?.url };
}
