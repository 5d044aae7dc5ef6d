/* Whether the provider that a document names is the participant that published it. */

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
