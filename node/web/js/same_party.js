/* What to call the provider that a document names, and whether it is the participant that published it. */

/** @type {(text?: string | null) => string} */
const nameKey = (text) =>
  (text ?? "")
    .normalize("NFKC")
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, "");

/**
 * Folds only ASCII: toLowerCase() alone would turn the Kelvin sign in a host name into "k".
 * @type {(text?: string | null) => string}
 */
const urlKey = (text) =>
  (text ?? "")
    .trim()
    .replace(/[A-Z]/g, (letter) => letter.toLowerCase())
    .replace(/#.*$/, "")
    .replace(/^(?:https?:\/\/|did:web:)(?:www\.)?/, "")
    .replace(/\/+$/, "");

/**
 * Compares with the URL or DID and the legal name in the participant's certificate.
 * @param {{ name?: string | null, url?: string | null }} participant
 * @param {{ id?: string, name?: string }} provider
 * @returns {boolean}
 */
export const isProvider = (participant, { id, name }) =>
  (urlKey(id) !== "" && urlKey(id) === urlKey(participant.url)) ||
  (nameKey(name) !== "" && nameKey(name) === nameKey(participant.name));

/**
 * A provider's name, unless it is only an IRI, a DID or a host name. The server's fc_title_provider does the same.
 * @type {(provider?: string | null) => string | undefined}
 */
export const clearName = (provider) =>
  !provider || /^(?:[a-z]\S*:\S*|[a-z\d.-]*\.[a-z\d-]{2,})$/.test(provider) ? undefined : provider;

/**
 * Who offers a hit: the provider that it names, else the participant, by the name in its certificate.
 * @type {(hit: { provider?: string | null, participant_name?: string | null }) => string | undefined}
 */
export function offeredBy({ provider, participant_name: member }) {
  if (!provider) return undefined;
  return clearName(provider) ?? member ?? undefined;
}
