/* Tells a provider which of the buyers' filters an offer passes, and what counted against it. */
import { h } from "./dom.js";

/** @typedef {{ fact: string, path: string, text: string }} Unread */

/** @type {(filters: string[] | undefined) => unknown} */
export const filterList = (filters) => filters?.map((it) => [h("code", {}, it), " "]);

/** @type {(list: Unread[] | undefined) => unknown} */
export const unreadList = (list) => list?.map((it) => [h("q", {}, it.text || it.path), " "]);
