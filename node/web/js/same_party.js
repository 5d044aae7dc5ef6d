/* Whether the provider that a document names is the participant that published it. */

/** @type {(text?: string | null) => string} */
const nameKey = (text) => (text ?? "").normalize("NFKC").toLowerCase().replace(/[^\p{L}\p{N}]/gu, "");
/**
 * Folds only ASCII: toLowerCase() alone would turn the Kelvin sign in a host name into "k".
 * @type {(text?: string | null) => string}
 */
const urlKey = (text) => (text ?? "").trim().replace(/[A-Z]/g, (letter) => letter.toLowerCase()).replace(/#.*$/, "").replace(/^(?:https?:\/\/|did:web:)(?:www\.)?/, "").replace(/\/+$/, "");

/**
 * Compares with the URL or DID and the legal name in the participant's certificate.
 * @param {{ name?: string | null, url?: string | null }} participant
 * @param {{ id?: string, name?: string }} provider
 * @returns {boolean}
 */
export const isProvider = (participant, { id, name }) => (urlKey(id) !== "" && urlKey(id) === urlKey(participant.url))
  || (nameKey(name) !== "" && nameKey(name) === nameKey(participant.name));
