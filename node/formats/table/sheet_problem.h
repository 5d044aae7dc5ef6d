/* Errors and warnings about a spreadsheet, each with its cell and a code for translation. */
#ifndef FC_NODE_FORMATS_TABLE_SHEET_PROBLEM_H
#define FC_NODE_FORMATS_TABLE_SHEET_PROBLEM_H

#include <stdint.h>

/* An error or a warning. Its strings are valid only during the call that it is passed to. The codes
 * are, by what they concern:
 * - The file: unreadable (damaged, encrypted or not a table), old_excel, too_large, encoding,
 *   no_headings, rows_above.
 * - Rows: skipped_row.
 * - A column: unknown_column, duplicate_column, site_column (it says where the data is stored).
 * - A cell: missing_value, invalid_date, ambiguous_date, invalid_number, ambiguous_number,
 *   invalid_url, invalid_email, unknown_value (not in its code list), conflict (rows of one offer
 *   differ), cell_error (#REF!, or a formula without a result), not_editable, invalid_offer,
 *   reformatted (by a spreadsheet program).
 * - An exported row whose entry may have changed since: outdated, damaged_token.
 * - Hazards: suspicious_price, fact_lost, label_lost, unclear_value, unread_amounts, duplicate,
 *   title_replaced, from_source, other_sheet, other_list, edit_conflict, newer_offer, orphans,
 *   service_missing, service_held, audience, hidden, too_many_deletions. */
struct fc_sheet_problem {
    const char *code;
    bool warning;          /* if false, the offer or the file is not imported */
    const char *worksheet; /* "" in a CSV file */
    uint32_t row;          /* from 1, as a spreadsheet shows it, or 0 for the whole file */
    const char *column;    /* such as "A" or "AB", or "" for the whole row */
    const char *heading;   /* of the column, as written; or "" */
    const char *value;     /* the text at fault, possibly shortened; or "" */
    const char *message;   /* in English: the cause and the remedy, without the place */
    const char *published; /* the published entry's value that the cell was compared with; or "" */
    uint32_t more_rows;    /* later rows that a warning also applies to; the message counts them */
    bool note;             /* a warning that needs no remedy, such as one about a title row */
    const char *property;  /* the IRI of what the column holds, or would hold; may be NULL */
    const char *hazard;    /* the name of the hazard, if the review has found it; else NULL */
};

struct fc_json;

/* Writes the problem's members into an open JSON object. */
void fc_sheet_problem_json(struct fc_json *json, const struct fc_sheet_problem *problem);

#endif
