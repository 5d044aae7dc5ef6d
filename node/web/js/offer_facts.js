/* Offer facts: the rows of the entry page and of the comparison table. */
import { h, icon, say } from "./dom.js";
import { day, decoded, formatName, inWords, isLink, lastOf, link, linked, nameOf, placesOf, priceOf, providerLink, ruleOf, shortUrl, textFor } from "./facts_text.js";
import { country, known, list, number, t, tongue } from "./i18n.js";
import { clearName, offeredBy } from "./same_party.js";
import { placeWord, themeWord } from "./search_facets.js";
/** @import { About, Agent, Content, Description, Hit, Negotiation, Row, Text, Value } from "../types.js" */

/* The entry kinds that are offers, and so can be compared. */
export const offers = ["service", "dataset", "data service", "resource"];

/** @type {(words: string[]) => HTMLElement} */
const badges = (words) => h("span", { class: "row" }, words.map((it) => h("span", { class: "badge" }, it)));
/** @type {<Item>(words: Item[] | undefined, show: (words: Item[]) => Content) => Content} */
const some = (words, show) => !!words?.length && show(words);

/**
 * A country, with its source if it is not from the document itself.
 * @type {(about: About) => Content[]}
 */
const located = (about) => [country(about.country), about.country_from && h("div", { class: "small muted" }, t(`country.by_${about.country_from}`))];

/** @type {(items?: Content[]) => Content} */
const lines = (items) => some(items?.filter(Boolean), (all) => all.map((it) => h("div", {}, it)));
/** @type {(items?: Content[]) => Content} */
const commas = (items) => some(items, (all) => all.map((it, i) => [i > 0 && ", ", it]));
/**
 * A long value, folded behind its first words.
 * @param {Content} content
 * @returns {Content}
 */
const folded = (content) => {
  if (!content) return content;
  const all = h("div", {}, content), text = [...all.children].map((it) => it.textContent).join(" · ");
  return text.length <= 240 ? all : h("details", { class: "long" }, h("summary", {}, h("span", {}, `${[...text].slice(0, 120).join("").replace(/[.,;]*\s+\S*$/, "")}…`), " ", t("participant.more")), all);
};
/** @type {(urls?: string[]) => Content} */
const links = (urls) => lines(urls?.map((it) => link(it, shortUrl(it))));
/** @type {(values: Value[] | undefined, it: Description) => Content} */
const linkedValues = (values, it) => lines(values?.map((value) => linked(value, it.language)));
/**
 * The names of values, translated where there is a message "prefix.code". One with only an IRI is left out.
 * @type {(values: Value[] | undefined, it: Description, prefix?: string) => Content}
 */
const names = (values, it, prefix) => commas(values?.map((value) => known(`${prefix}.${value.code ?? value.name}`) ? inWords(prefix ?? "", value.code ?? value.name) : nameOf(value, it.language)).filter((name) => !isLink(name)));
/** @type {(all?: (string | undefined)[]) => string[]} */
const distinct = (all) => [...new Set(all)].flatMap((it) => it || []);
/**
 * The untagged texts, and those in the language that suits the reader best.
 * @type {(texts: Text[] | undefined, it: Description) => string[]}
 */
const textsFor = (texts, it) => {
  const { language } = textFor(texts, it.language);
  return [...new Set(texts?.filter((text) => !text.language || text.language === language).map(({ text }) => text))];
};

/** @type {(it: Description) => Content} */
const priced = ({ price = {}, free }) => {
  const amount = priceOf({ price: price.amount, currency: price.currency, price_unit: price.unit, free });
  const where = price.details && link(price.details, isLink(price.details) ? t("offer.pricing") : price.details);
  return (amount || where) && [amount, amount && where && " · ", where];
};

/**
 * Registers of places often end an IRI with the name: ".../Provincia/Alicante".
 * @type {(value: Value, it: Description) => string | undefined}
 */
const placeName = (value, it) => {
  const first = value.labels?.[0].text ?? "", name = /^[A-Z]{2}$/.test(first) ? first : nameOf(value, it.language);
  if (!isLink(name)) return placeWord(name);
  return /^[a-z]/.test(lastOf(name)) ? undefined : placeWord(decoded(lastOf(name)))?.replaceAll("_", " ");
};
/** @type {(it: Description) => string[]} */
const placeNames = (it) => distinct(it.places?.map((value) => placeName(value, it)));
/** @type {(value: Value, it: Description) => string | undefined} */
const themeName = (value, it) => themeWord(value.data_theme ?? (value.iri ? lastOf(value.iri) : value.name), value.iri)
  ?? [nameOf(value, it.language)].find((name) => name !== value.iri && !isLink(name));

/** @type {(degrees: number, signs: string) => string} */
const angle = (degrees, signs) => `${number(Math.abs(Math.round(degrees * 100) / 100))}°\u00a0${signs[degrees < 0 ? 1 : 0]}`;
/** @type {(box: number[]) => string} */
const corners = ([west, south, east, north]) => `${distinct([angle(south, "NS"), angle(north, "NS")]).join(" – ")}, ${distinct([angle(west, "EW"), angle(east, "EW")]).join(" – ")}`;
/**
 * The covered area as text, for those who cannot see its map.
 * @type {(it: Description) => string}
 */
export const areaWords = (it) => placeNames(it).join(", ") || (it.bbox ? corners(it.bbox) : "");

/** @type {(word: string) => HTMLElement} */
const keyword = (word) => h("a", { class: "badge", href: `/search?q=${encodeURIComponent(`keyword:"${word.replaceAll('"', "")}"`)}` }, word);

/**
 * The publishers that the heading does not name: all of them if there are several.
 * @type {(it: Description) => string[]}
 */
const publishers = (it) => {
  const agents = it.providers && it.providers[0].name !== it.creators?.[0].name ? it.providers : it.publisher?.name === it.provider?.name ? [] : [it.publisher];
  return distinct(agents.flatMap((agent) => textsFor(agent?.names, it)).map(clearName));
};

/**
 * The rows in display order.
 * @type {[name: string, show: (it: Description) => Content][]}
 */
const rows = [
  ["price", priced],
  ["labels", (it) => some(it.certifications?.map((value) => nameOf(value, it.language)), badges)],
  ["locations", (it) => some(it.hosting, placesOf)],
  ["audience", (it) => some(it.audiences?.map((value) => nameOf(value, it.language)).filter((name) => !isLink(name)), list)],
  ["terms", (it) => folded(links(it.terms))],
  ["conditions", (it) => lines(it.conditions?.map(ruleOf))],
  ["license", (it) => linkedValues(it.licenses, it) || (it.kind === "dataset" && h("span", { class: "no-license" }, t(it.rights?.length || it.terms?.length ? "license.see_terms" : "license.none")))],
  ["access_rights", (it) => names(it.access_rights, it, "access")],
  ["rights", (it) => folded(linkedValues(it.rights, it))],
  ["data_protection", (it) => names(it.data_protection, it, "regime")],
  ["personal_data", (it) => it.personal_data !== undefined && t(it.personal_data ? "offer.personal_yes" : "offer.personal_no")],
  ["modified", (it) => it.modified && day(it.modified)],
  ["published", (it) => it.kind === "dataset" && it.issued && day(it.issued)],
  ["issued", (it) => it.kind !== "dataset" && it.issued && day(it.issued)],
  ["valid_from", (it) => !it.issued && it.valid_from && day(it.valid_from)],
  ["valid_until", (it) => it.valid_until && day(it.valid_until)],
  ["frequency", (it) => names(it.frequencies?.filter(({ code }) => code !== "UNKNOWN"), it, "frequency")],
  ["period", (it) => lines(it.periods?.map(({ start = "…", end = "…" }) => start === end ? day(start) : `${day(start)} – ${day(end)}`))],
  ["coverage", (it) => commas(placeNames(it))],
  ["bbox", (it) => it.bbox && folded(lines(distinct((it.areas ?? [it.bbox]).map(corners))))],
  ["formats", (it) => commas(distinct(it.formats?.map((value) => formatName(value, it.language))))],
  ["languages", (it) => some(it.languages?.map((value) => value.code ? tongue(value.code) : nameOf(value, it.language)).filter((name) => !isLink(name)), list)],
  ["standards", (it) => folded(linkedValues(it.standards, it))],
  ["legislation", (it) => linkedValues(it.legislation, it)],
  ["hvd", (it) => names(it.hvd_categories, it, "hvd")],
];
/**
 * Rows of the entry's page that a comparison does without.
 * @type {typeof rows}
 */
const furtherRows = [
  ["publisher", (it) => commas(publishers(it))],
  ["creators", (it) => commas(it.creators?.map((agent) => textFor(agent.names, it.language).text).filter(Boolean))],
  ["version", (it) => it.version],
  ["alternative", (it) => lines(textsFor(it.alternative_titles, it))],
  ["identifiers", (it) => lines(it.identifiers?.map((id) => link(id)))],
  ["themes", (it) => some(distinct(it.themes?.map((value) => themeName(value, it))), badges)],
  ["keywords", (it) => some(textsFor(it.keywords, it), (all) => h("span", { class: "row tags" }, all.map(keyword)))],
];
const keyRows = { dataset: ["license", "access_rights", "modified", "published", "frequency", "period", "coverage", "price"], service: ["price", "labels", "locations"] };

/**
 * [name, value or undefined] of all rows that are compared.
 * @type {(description: Description) => Row[]}
 */
export const answers = (description) => rows.map(([name, show]) => [name, show(description) || undefined]);

/** @type {(row: Row) => HTMLElement[]} */
const pair = ([name, value]) => [h("dt", {}, t(name === "version" ? "provenance.version" : `field.${name}`)), h("dd", {}, value)];
/** @type {(list: Row[]) => HTMLElement} */
export const factList = (list) => h("dl", { class: "facts" }, list.map(pair));
/** @type {(list: Row[]) => HTMLElement} */
export const keyFacts = (list) => h("dl", { class: "key-facts" }, list.map((it) => h("div", {}, pair(it))));

/**
 * An entry's key facts, and the rest; neither has empty rows.
 * @param {Description} description
 * @returns {{ first: Row[], rest: Row[] }}
 */
export function glance(description) {
  const keys = keyRows[description.kind === "dataset" ? "dataset" : "service"]
    .flatMap((key) => key === "license" && !description.licenses?.length ? [key, "terms", "rights"] : key);
  const said = [...rows, ...furtherRows].map(/** @returns {Row} */ ([name, show]) => [name, show(description)]).filter(([, value]) => value);
  return { first: keys.flatMap((key) => said.filter(([name]) => name === key)), rest: said.filter(([name]) => !keys.includes(name)) };
}

/* -- how to get it ------------------------------------------------------------------------------- */

/**
 * A value with a copy button; with `followed`, it is also a link.
 * @param {string} text
 * @param {boolean} [followed]
 * @returns {HTMLElement}
 */
export function copied(text, followed = false) {
  const shown = h("span", { class: "hash" }, followed ? link(text) : text), words = h("span", { class: "unseen" }, `${t("copy")}: ${text}`);
  const button = h("button", { class: "button quiet small", type: "button", title: t("copy"), on: { click: async () => {
    try {
      await navigator.clipboard.writeText(text);
      say(t("copied"));
      button.replaceChildren(icon("check"), h("span", { class: "unseen" }, t("copied")));
      setTimeout(() => button.replaceChildren(icon("copy"), words), 2000);
    } catch {
      getSelection()?.selectAllChildren(shown); /* no clipboard without TLS: it is marked instead */
    }
  } } }, icon("copy"), words);
  return h("span", { class: "copied" }, shown, button);
}

/**
 * A mailto: URI for one recipient, whatever characters the address has.
 * @param {string} address
 * @returns {string}
 */
export const mailto = (address) => `mailto:${address.replace(/[%?#&=,;\s]/g, encodeURIComponent)}`;

/** @type {(agent: Agent, own?: string) => HTMLElement[]} */
const contactLines = ({ names: all, email, phone, url }, own) => [textFor(all, own).text, email && h("a", { href: mailto(email) }, email),
  phone && h("a", { href: `tel:${phone.replace(/[^+\d]/g, "")}` }, phone), url && link(url)].filter(Boolean).map((it) => h("div", {}, it));

/**
 * Contact details, one per line. An offer without any falls back to its provider's.
 * @param {Description} description
 * @param {Agent} [provider]
 * @returns {Content[]}
 */
export function contact({ contacts = [], language }, provider) {
  /* Records repeat a contact for each of its roles, with more or fewer details. */
  const named = [...new Map(contacts.flatMap((it) => contactLines(it, language)).map((line) => [line.textContent, line])).values()];
  if (named.length > 0 || !provider) return named;
  const general = contactLines(provider);
  return general.length > 0 ? [...general, h("div", { class: "small muted" }, t("country.by_provider"))] : [];
}

/**
 * The values that a buyer's connector needs, in the order it asks for them.
 * @type {(negotiation: Negotiation) => Row[]}
 */
const connecting = ({ connector, participant_id: participant, asset_id: asset, offer_ids: offers }) => [["connector", [copied(connector), h("div", { class: "small muted" }, t("offer.negotiate"))]],
  ["participant_id", participant && copied(participant)], ["dataset_id", copied(asset)], ["offer_id", offers.map((it) => h("div", {}, copied(it)))]];

/**
 * How to get an offer or reach its provider. URLs that the list of files has are left out.
 * @param {Description} description
 * @param {Agent} [provider] its contact details, for an offer without any
 * @param {Negotiation} [negotiation]
 * @returns {{ facts: Row[], action: Content }}
 */
export function ways(description, provider, negotiation) {
  const connector = negotiation?.connector ?? description.connector, people = contact(description, provider);
  const listed = new Set([connector, ...description.files.flatMap((it) => [it.url, ...it.download_urls ?? [], ...it.access_urls ?? []])]);
  const endpoints = description.endpoints?.filter((it) => !listed.has(it) && !description.homepages?.includes(it)), email = description.contacts?.find((it) => it.email)?.email;
  /** @type {Row[]} */
  const connected = negotiation ? connecting(negotiation) : [["connector", connector && copied(connector)]];
  /** @type {Row[]} */
  const facts = [
    ["contact", people.length > 0 && people], ["endpoint", lines(endpoints?.map((it) => copied(it, description.kind === "dataset")))], ...connected,
    ["documentation", links(description.documentation)], ["homepage", links(description.homepages)],
  ];
  return { facts: facts.filter(([, value]) => value), action: email && description.kind !== "dataset" && h("a", { class: "button main", href: mailto(email) }, t("offer.write")) };
}

/* -- who ----------------------------------------------------------------------------------------- */

/**
 * A hit's country, unless that is only the country of a participant that published another's offer.
 * @type {(hit?: Hit) => string | undefined}
 */
export const providerCountry = (hit) => hit?.country_from === "certificate" && offeredBy(hit) !== hit.participant_name ? undefined : hit?.country ?? undefined;

/** @type {(about: About) => string | undefined} */
export const providerName = (about) => clearName(about.provider_name);
/**
 * A link to the provider, or to the participant if the document gives no clear name.
 * @type {(about: About, participant: { participant?: string, name?: string | null }, description?: Description) => HTMLElement}
 */
export const providerOf = (about, { participant, name }, description) => providerName(about)
  ? h("a", { href: providerLink(about.provider ?? about.provider_name ?? "") }, h("bdi", {}, clearName(textFor(description?.provider?.names, description?.language).text) ?? providerName(about)))
  : h("a", { href: `/participants/${participant}` }, h("bdi", {}, name));
export { located };
