/* Comparison view: up to four offers side by side, selected by the URL. */
import { entryLink, entryPath, get } from "./api.js";
import { compareLink, forget, MOST } from "./comparing.js";
import { h, icon, replace } from "./dom.js";
import { textFor } from "./facts_text.js";
import { t } from "./i18n.js";
import { answers, contact, located, providerCountry, providerName, providerOf } from "./offer_facts.js";
import { providerSays } from "./provider_says.js";
import { calledBy, empty, kindBadge, restrictedBadge, stateBadges } from "./states.js";
/** @import { About, Agent, Content, Description, Entry, Hit, View, ViewContext } from "../types.js" */

/** @typedef {{ id: string, participant: string, key: string, meta?: Entry, about: About, description: Description, says?: Agent, member?: string | null }} Offer */

const asked = () => new URLSearchParams(location.search).getAll("e").filter((it, i, all) => /^[0-9a-f]{64}\.[0-9a-f]{64}$/.test(it) && all.indexOf(it) === i).slice(0, MOST);

/**
 * @param {string} id
 * @param {AbortSignal} signal
 * @returns {Promise<Offer>}
 */
async function read(id, signal) {
  const [participant, key] = id.split("."), path = entryPath(participant, key);
  /** @type {Entry | undefined} */
  const meta = await get(`${path}/meta`, { signal }).catch((problem) => { if (problem.name === "AbortError") throw problem; });
  /** @type {Hit | undefined} */
  const hit = meta && (await get("/v1/search", { signal, query: [["q", `key:"${meta.key}"`], ["participant", participant], ["limit", "1"]] }).catch(() => undefined))?.hits[0];
  const about = meta?.about ?? {}, description = meta?.description ?? { files: [] }, says = await providerSays(description, hit, signal);
  return { id, participant, key, meta, description, says, member: hit?.participant_name, about: { ...about, provider_name: about.provider_name ?? (hit?.provider_from === "provider" ? hit.provider ?? undefined : undefined), country: about.country ?? providerCountry(hit), country_from: about.country ? undefined : hit?.country_from } };
}

/**
 * @param {Offer} it
 * @param {string[]} ids
 * @param {ViewContext["go"]} go
 * @returns {HTMLElement}
 */
function heading(it, ids, go) {
  const { text, language } = textFor(it.description.titles, it.description.language), name = text ?? (it.meta ? calledBy(it.about.kind, providerName(it.about) ?? it.member, it.meta.key) : t("compare.gone"));
  return h("th", { scope: "col" }, h("div", { class: "row" }, kindBadge(it.about.kind), restrictedBadge(it.meta), stateBadges(it.meta?.status ?? "")),
    it.meta ? h("a", { href: entryLink(it.participant, it.key), lang: language }, h("bdi", {}, name)) : name,
    h("button", { class: "button quiet small", type: "button", "aria-label": t("compare.drop", { name }), on: { click: () => { forget(it.id); go(compareLink(ids.filter((id) => id !== it.id))); } } }, icon("cross")));
}

/** @type {(value: Content) => boolean} */
const said = (value) => Array.isArray(value) ? value.some(Boolean) : Boolean(value);

/**
 * Rows without any value are omitted.
 * @param {Offer[]} offers
 * @returns {[name: string, values: Content[]][]}
 */
function lines(offers) {
  /** @type {Map<string, Content>[]} */
  const columns = offers.map(({ about, description, says, participant, member }) => new Map([["provider", (providerName(about) ?? member) && providerOf(about, { participant, name: member }, description)], ["country", about.country && located(about)], ...answers(description), ["contact", contact(description, says)]]));
  return [...columns[0].keys()].filter((name) => columns.some((column) => said(column.get(name)))).map((name) => [name, columns.map((column) => column.get(name))]);
}

/**
 * @param {ViewContext} context
 * @returns {Promise<View>}
 */
export async function open({ place, signal, go }) {
  const show = async () => {
    const ids = asked(), offers = await Promise.all(ids.map((id) => read(id, signal)));
    const body = offers.length === 0 ? empty("search", t("compare.none"), h("p", {}, t("compare.none_text")), h("a", { class: "button", href: "/" }, t("nav.search")))
      : h("div", { class: "scroll", tabindex: "0", role: "region", "aria-label": t("compare.title") }, h("table", { class: "compare" }, h("caption", { class: "unseen" }, t("compare.title")),
        h("thead", {}, h("tr", {}, h("td"), offers.map((it) => heading(it, ids, go)))),
        h("tbody", {}, lines(offers).map(([name, values]) => h("tr", {}, h("th", { scope: "row" }, t(`field.${name}`)), values.map((value) => h("td", {}, said(value) ? value : h("span", { class: "muted" }, t("offer.unsaid")))))))));
    replace(place, h("div", { class: "stack" }, h("h1", {}, t("compare.title")), h("p", { class: "lead" }, t("compare.lead")), body));
  };
  await show();
  const update = async () => { /* the removed column had the focus */
    await show();
    /** @type {HTMLElement | null} */
    const first = place.querySelector("thead button") ?? place.querySelector("a");
    if (document.activeElement === document.body) first?.focus({ preventScroll: true });
  };
  return { title: t("compare.title"), update };
}
