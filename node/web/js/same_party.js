/* What to call the provider that a document names, and whether it is the participant that published it. */

/**
 * Normalises a name for comparison: only its letters and digits remain, in lower case.
 * @type {(text?: string | null) => string}
 */
const nameKey = (text) =>
  (text ?? "")
    .normalize("NFKC")
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, "");

/**
 * Normalises a URL or a DID for comparison: "https://www.Example.org/" and "did:web:example.org" both become
 * "example.org". Only ASCII is folded, because toLowerCase() alone would turn the Kelvin sign into "k".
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
 * Whether the participant is this provider. Either the provider's id matches the URL or DID in the participant's
 * certificate, or its name matches the legal name there.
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
 * Returns the name to show as a hit's provider. If the provider has no readable name, the publishing participant's
 * name is used. Returns undefined if the hit has no provider at all.
 * @type {(hit: { provider?: string | null, participant_name?: string | null }) => string | undefined}
 */
export function offeredBy({ provider, participant_name: member }) {
  if (!provider) return undefined;
  return clearName(provider) ?? member ?? undefined;
}
