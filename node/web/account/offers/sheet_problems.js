/* The page's messages for the problems in a spreadsheet. tests/page/account_offers.mjs compares
 * the codes with those in the C sources. */

/**
 * For each problem code, the key of its message (without the prefix "offers.") as an error and, if it differs, as a
 * warning. `several` means that the code has several causes, so the node's own message is added in English.
 * `advises` means that only the page's message has the remedy, so English readers get it too.
 * @type {Record<string, { error: string, warning?: string, several?: boolean, advises?: boolean } | undefined>}
 */
export const SHEET_PROBLEMS = {
  ambiguous_date: { error: "cell.ambiguous" },
  ambiguous_number: { error: "cell.ambiguous" },
  audience: { error: "cell.audience", several: true, advises: true },
  blocked: { error: "blocked" },
  cell_error: { error: "cell.cell_error" },
  conflict: { error: "cell.conflict", several: true },
  damaged_token: { error: "cell.damaged_token" },
  duplicate: { error: "cell.duplicate" },
  duplicate_column: { error: "cell.duplicate_column" },
  edit_conflict: { error: "cell.gone" } /* if it has values, sheet_holds.js compares them */,
  encoding: { error: "cell.unreadable", warning: "cell.encoding", several: true },
  fact_lost: { error: "cell.fact_lost" },
  from_source: { error: "locked.source" },
  hidden: { error: "cell.hidden" },
  invalid_date: { error: "error.date" },
  invalid_email: { error: "error.email" },
  invalid_number: { error: "error.number" },
  invalid_offer: { error: "cell.invalid_offer", several: true },
  invalid_url: { error: "error.url" },
  label_lost: { error: "cell.label_lost" },
  missing_value: { error: "error.required" },
  no_headings: { error: "cell.no_headings", warning: "cell.skipped_worksheet" },
  not_editable: { error: "cell.not_editable", several: true },
  old_excel: { error: "cell.unreadable" },
  orphans: { error: "cell.orphans" },
  other_sheet: { error: "cell.other_sheet" },
  outdated: { error: "cell.outdated" },
  reformatted: { error: "cell.reformatted" },
  rows_above: { error: "cell.rows_above" },
  service_held: { error: "cell.service_held" },
  service_missing: { error: "cell.service_missing", several: true },
  service_only: { error: "cell.service_only" },
  site_column: { error: "cell.site_column", several: true },
  skipped_row: { error: "cell.skipped_row" },
  suspicious_price: { error: "cell.suspicious_price" },
  taken_down: { error: "taken_down" },
  title_replaced: { error: "cell.title_replaced" },
  too_large: { error: "cell.too_large", several: true },
  unclear_value: { error: "cell.unclear_value", several: true },
  unknown_column: { error: "cell.unknown_column" },
  unknown_value: { error: "cell.unknown_value" },
  unread_amounts: { error: "cell.unread_amounts" },
  unreadable: { error: "cell.unreadable", several: true },
};
