/* The signed-in user's name in the header. What a reader sees depends on the session, so the name
 * goes away when the session does. */
import { get } from "./api.js";
import { h } from "./dom.js";

/** The name, for the link to the account. Empty if nobody is signed in. */
export const userName = h("bdi", { class: "user" }, document.querySelector("#top .user")?.textContent ?? "");

/** @param {{ signed_in: boolean, name: string | null }} session */
export function showUser(session) {
  userName.textContent = session.signed_in ? session.name : "";
}

/** Asks the node. Call it only when the user acts: every request keeps the session alive. */
export const checkUser = () => get("/v1/session").then(showUser, () => {});

/* After signing out, the back button must not bring back a page with restricted offers. */
addEventListener("pageshow", (event) => { if (event.persisted && userName.textContent) location.reload(); });
