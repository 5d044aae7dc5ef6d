/* Whose statement a fact is, for what only the script shows. It is the twin of node/control/i18n/stated_by.c. */
import { t } from "./i18n.js";
/** @import { Hit } from "../types.js" */

/**
 * `copier` is the name of the member that speaks in the provider's place, or undefined if the provider speaks.
 * @type {(copier?: string) => string}
 */
export const statedBy = (copier) =>
  copier === undefined ? t("stated.by_provider") : t("stated.by_copier", { name: copier });

/** @type {(hit?: Partial<Hit>) => string | undefined} */
export const copierOf = (hit) => (hit?.origin === "copy" ? (hit.participant_name ?? "?") : undefined);
