/* Spreadsheet reader: CSV in its usual dialects and encodings, XLSX and ODS, as rows of non-empty
 * cells. */
#ifndef FC_NODE_FORMATS_TABLE_WORKBOOK_H
#define FC_NODE_FORMATS_TABLE_WORKBOOK_H

#include "node/formats/table/cells.h"

/* Errors and warnings about a spreadsheet, each with its cell and a code for translation. */

/* The codes. Of the file: unreadable (damaged, encrypted, not a table), old_excel, too_large,
 * encoding, no_headings, rows_above. Of rows: skipped_row. Of a column: unknown_column,
 * duplicate_column. Of a cell: missing_value, invalid_date, ambiguous_date, invalid_number,
 * ambiguous_number, invalid_url, invalid_email, unknown_value (not in its code list), conflict
 * (rows of one offer differ), cell_error (#REF!, or a formula without a result), not_editable,
 * invalid_offer, title_replaced, reformatted (by a spreadsheet program), similar_offer (under
 * another ID). Of an exported row whose entry may have changed since: outdated, edit_conflict,
 * damaged_token. Of an entry that an export lacks: newer_offer. */
struct fc_sheet_problem { /* borrowed for the call */
    const char *code;
    bool warning;          /* otherwise the offer or the file is not imported */
    const char *worksheet; /* "" in a CSV file */
    uint32_t row;          /* from 1, as a spreadsheet shows it; 0: the whole file */
    const char *column;    /* "A", "AB"; "": the whole row */
    const char *heading;   /* of the column, as written; or "" */
    const char *value;     /* the text at fault, possibly shortened; or "" */
    const char *message;   /* in English: the cause and the remedy, without the place */
    const char *published; /* the entry's value that it is compared with; or "" */
    uint32_t more_rows;    /* later rows that a warning also applies to; the message counts them */
    bool note;             /* a warning that needs no remedy, such as one about a title row */
    const char *property;  /* the IRI of what the column holds, or would hold; may be NULL */
};
/* Writes the problem's members into an open object. */
struct fc_json;
void fc_sheet_problem_json(struct fc_json *json, const struct fc_sheet_problem *problem);

/* Call fc_workbook_finish even after a failure. FC_E_FORMAT and FC_E_BOUND with `error`;
 * FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_workbook_read(struct fc_span bytes,
                                         const struct fc_workbook_options *options,
                                         struct fc_workbook *book);
/* Whether a whole file is XLSX, ODS or the binary format of old versions of Excel. */
bool fc_workbook_is(struct fc_span bytes);
/* Whether a file's name ends like a spreadsheet's. */
bool fc_workbook_is_named(const char *path);

#endif
