/* Offer facts: the rows of the entry page and of the comparison table. */
import { h, icon, say } from "./dom.js";
import { formatsOf, inLanguage, inWords, languagesOf, licenceOf, link, placesOf, priceOf, providerLink, ruleOf } from "./facts_text.js";
import { country, date, list, t } from "./i18n.js";
import { isSaid, valueName } from "./search_facets.js";
/** @import { About, Content, Negotiation, Row } from "../types.js" */

/* The entry kinds that are offers, and so can be compared. */
export const offers = ["service", "dataset", "data service", "resource"];

/** @type {(text: string) => string} */
const day = (text) => Number.isNaN(Date.parse(text)) ? text : date(text);
/** @type {(words: string[]) => HTMLElement} */
const badges = (words) => h("span", { class: "row" }, words.map((it) => h("span", { class: "badge" }, it)));
/** @type {<Item>(words: Item[] | undefined, show: (words: Item[]) => Content) => Content} */
const some = (words, show) => !!words?.length && show(words);

/**
 * A country, with its source if it is not from the document itself.
 * @type {(about: About) => Content[]}
 */
const located = (about) => [country(about.country), about.country_from && h("div", { class: "small muted" }, t(`country.by_${about.country_from}`))];

/** @type {(about: About) => Content} */
const priced = (about) => {
  const price = priceOf(about), where = about.pricing && link(about.pricing, t("offer.pricing"));
  return (price || where) && [price, price && where && " · ", where];
};

/**
 * The rows in display order. The first ones are shown even if the offer has no value.
 * @type {[name: string, show: (about: About) => Content][]}
 */
const rows = [
  ["price", priced],
  ["labels", (about) => some(about.labels, badges)],
  ["locations", (about) => some(about.locations, placesOf)],
  ["audience", (about) => some(about.audience, list)],
  ["terms", (about) => about.terms && link(about.terms)],
  ["conditions", (about) => some(about.conditions?.map(ruleOf).filter(Boolean), (all) => all.map((it) => h("div", {}, it)))],
  ["license", (about) => about.license && link(about.license, licenceOf(about.license))],
  ["access_rights", (about) => about.access_rights && inWords("access", about.access_rights)],
  ["data_protection", (about) => some(about.data_protection, (all) => list(all.map((it) => inWords("regime", it))))],
  ["personal_data", (about) => about.personal_data !== undefined && t(about.personal_data ? "offer.personal_yes" : "offer.personal_no")],
  ["formats", (about) => some(about.formats, formatsOf)],
  ["frequency", (about) => about.frequency && inWords("frequency", about.frequency)],
  ["coverage", (about) => some(about.coverage, placesOf)],
  ["standards", (about) => some(about.standards, (all) => all.map((it) => h("div", {}, link(it))))],
  ["issued", (about) => about.issued ? day(about.issued) : about.valid_from && day(about.valid_from)],
  ["modified", (about) => about.modified && day(about.modified)],
  ["valid_until", (about) => about.valid_until && day(about.valid_until)],
  ["languages", (about) => some(about.languages, languagesOf)],
];
const always = ["price", "labels", "locations"];
/** @type {() => HTMLElement} */
const unsaid = () => h("span", { class: "muted" }, t("offer.unsaid"));

/**
 * [name, value or undefined] of all rows.
 * @type {(about: About) => Row[]}
 */
export const answers = (about) => rows.map(([name, show]) => [name, show(about) || undefined]);

/** @type {(about: About) => Row[]} */
export const terms = (about) => /** @type {const} */ (["themes", "keywords"]).map(/** @returns {Row} */ (name) => [name, some(about[name]?.filter((it) => name !== "themes" || isSaid("theme", it)), (all) => h("span", { class: "row" }, all.map((it) =>
  name === "themes" ? h("span", { class: "badge" }, valueName("theme", it)) : h("a", { class: "badge", href: `/search?q=${encodeURIComponent(`keyword:"${it.replaceAll('"', "")}"`)}` }, it))))]).filter(([, value]) => value);

/** @type {(row: Row) => HTMLElement[]} */
const pair = ([name, value]) => [h("dt", {}, t(`field.${name}`)), h("dd", {}, value)];
/** @type {(list: Row[]) => HTMLElement} */
export const factList = (list) => h("dl", { class: "facts" }, list.map(pair));
/** @type {(list: Row[]) => HTMLElement} */
export const keyFacts = (list) => h("dl", { class: "key-facts" }, list.map((it) => h("div", {}, pair(it))));

/**
 * An offer's key facts, and the rest.
 * @param {About} about
 * @param {boolean} offered
 * @returns {{ first: Row[], rest: Row[] }}
 */
export function glance(about, offered) {
  const said = answers(about);
  /** @type {Row[]} */
  const first = offered ? said.filter(([name]) => always.includes(name)).map(([name, value]) => [name, value ?? unsaid()]) : [];
  /** @type {Row[]} */
  const rest = said.filter(([name, value]) => value && !(offered && always.includes(name))).map(([name, value]) => [name === "issued" && !offered ? "valid_from" : name, value]);
  return { first, rest: [...rest, ...terms(about)] };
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

/**
 * Contact details, one per line.
 * @type {(about: About) => HTMLElement[]}
 */
export const contactOf = (about) => [about.contact_name, about.contact_email && h("a", { href: mailto(about.contact_email) }, about.contact_email),
  about.contact_phone && h("a", { href: `tel:${about.contact_phone.replace(/[^+\d]/g, "")}` }, about.contact_phone), about.contact_url && link(about.contact_url)]
  .filter(Boolean).map((it) => h("div", {}, it));

/**
 * An offer without a contact falls back to its provider's.
 * @param {About} about
 * @returns {HTMLElement[]}
 */
export function contact(about) {
  const named = contactOf(about), { provider_says: says } = about;
  if (named.length > 0 || !says) return named;
  const general = contactOf({ ...says, contact_url: says.contact_url ?? says.homepage });
  return general.length > 0 ? [...general, h("div", { class: "small muted" }, t("country.by_provider"))] : [];
}

/** @type {(address: string, title: string) => HTMLElement} */
const mail = (address, title) => h("a", { class: "button main", href: `${mailto(address)}?subject=${encodeURIComponent(title)}` }, t("offer.write"));

/**
 * The values that a buyer's connector needs, in the order it asks for them.
 * @type {(negotiation: Negotiation) => Row[]}
 */
const connecting = ({ connector, participant_id: participant, asset_id: asset, offer_ids: offers }) => [["connector", [copied(connector), h("div", { class: "small muted" }, t("offer.negotiate"))]],
  ["participant_id", participant && copied(participant)], ["dataset_id", copied(asset)], ["offer_id", offers.map((it) => h("div", {}, copied(it)))]];

/**
 * @param {About} about
 * @param {string} title
 * @param {Negotiation} [negotiation]
 * @returns {{ facts: Row[], action: Content }}
 */
export function ways(about, title, negotiation) {
  const connector = negotiation?.connector ?? about.connector, people = contact(about);
  /** @type {Row[]} */
  const connected = negotiation ? connecting(negotiation) : [["connector", connector && copied(connector)]];
  /** @type {Row[]} */
  const facts = [
    ["contact", people.length > 0 && people],
    ["endpoint", about.endpoint && about.endpoint !== connector && copied(about.endpoint, about.kind === "dataset")], ...connected,
    ["documentation", about.documentation && link(about.documentation)], ["homepage", about.homepage && about.homepage !== about.endpoint && link(about.homepage)],
  ];
  return { facts: facts.filter(([, value]) => value), action: about.contact_email && mail(about.contact_email, title) };
}

/* -- who ----------------------------------------------------------------------------------------- */

/** @type {(about: About) => string | undefined} */
export const providerName = (about) => about.provider_name ?? about.provider;
/** @type {(about: About) => HTMLElement | undefined} */
export const providerOf = (about) => about.provider || about.provider_name
  ? h("a", { href: providerLink(about.provider ?? about.provider_name ?? "") }, h("bdi", {}, providerName(about))) : undefined;
export { inLanguage, located };
