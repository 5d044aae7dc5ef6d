/* The signed-in user's name in the header. What a reader sees depends on the session, so the name
 * goes away when the session does. */
import { get } from "./api.js";
import { h } from "./dom.js";
import { t } from "./i18n.js";

/** The name, for the link to the account. Empty if nobody is signed in. */
export const userName = h("bdi", { class: "user" }, document.querySelector("#top .user")?.textContent ?? "");

/** Whether the user is a governor who can propose decisions on this node. */
let mayPropose = false;

/** @param {{ signed_in: boolean, name: string | null, governor: boolean, pages: { review: boolean } }} session */
export function showUser(session) {
  userName.textContent = session.signed_in ? session.name : "";
  mayPropose = session.governor && session.pages.review;
  for (const it of document.querySelectorAll(".governing")) it.toggleAttribute("hidden", !mayPropose);
}

/**
 * The links with which a governor proposes a decision. They are hidden from everyone else.
 * @param {string[]} actions
 * @param {string} subject the participant's id, and perhaps "/" and the hash of an entry's key
 */
export const governorCard = (actions, subject) =>
  h("section", { class: "card stack governing", "aria-labelledby": "governing", hidden: !mayPropose },
    h("h2", { id: "governing" }, t("govern.title")),
    h("div", { class: "row" },
      actions.map((it) => h("a", { class: "button", href: `/account/review/${it}/${subject}` }, t(`govern.${it}`))),
    ),
  );

/** Asks the node who is signed in. Call it only when the user acts: every request keeps the session alive. */
export const checkUser = () => get("/v1/session").then(showUser, () => {});

/* After signing out, the back button must not bring back a page with restricted offers. */
addEventListener("pageshow", (event) => {
  if (event.persisted && userName.textContent) location.reload();
});
