/* Builds a CSV file cell by cell, for the spreadsheets of the reader's language. */
#ifndef FC_NODE_CONTROL_SEARCH_CSV_SHEET_H
#define FC_NODE_CONTROL_SEARCH_CSV_SHEET_H

#include "node/control/rows/fact_rows.h"
#include "node/formats/table/writer.h"

enum { FC_CSV_CELLS = FC_ATTRIBUTES + 32 };

struct fc_csv_sheet {
    const struct fc_words *words;
    struct fc_buf cell; /* the next cell, to which the caller may append */
    struct fc_table_writer writer;
    struct fc_arena arena;
    const char *cells[FC_CSV_CELLS];
    size_t cell_count;
    bool failed;
};

void fc_csv_sheet_init(struct fc_csv_sheet *sheet, const struct fc_words *words);
void fc_csv_sheet_finish(struct fc_csv_sheet *sheet);

/* Adds a text to the cell, after any that it has. NULL adds nothing. */
void fc_csv_sheet_add(struct fc_csv_sheet *sheet, const char *text);

/* These end the cell. `text` may be NULL, and `unit` empty. */
void fc_csv_sheet_text(struct fc_csv_sheet *sheet, const char *text);
void fc_csv_sheet_heading(struct fc_csv_sheet *sheet, const char *label, const char *unit);
void fc_csv_sheet_number(struct fc_csv_sheet *sheet, double number, int decimals);
/* An attribute's value, of which a quantity is a number. `values` may be NULL. */
void fc_csv_sheet_attribute(struct fc_csv_sheet *sheet, const struct fc_attribute_values *values,
                            enum fc_attribute attribute);
/* A machine's warnings, marks and remarks. */
void fc_csv_sheet_marks(struct fc_csv_sheet *sheet, const struct fc_fact_rows *rows,
                        uint32_t warnings, bool is_restricted);

/* These append several cells: one for each attribute, and the amount and the currency of a hit's
 * `monthly`. If `currency` is not NULL, the cost is in that one, or empty without a rate. */
void fc_csv_sheet_attribute_headings(struct fc_csv_sheet *sheet);
void fc_csv_sheet_attributes(struct fc_csv_sheet *sheet, const struct fc_attribute_values *values);
void fc_csv_sheet_cost(struct fc_csv_sheet *sheet, struct fc_span monthly, const char *currency);

void fc_csv_sheet_end_row(struct fc_csv_sheet *sheet);

/* Moves the rows that are finished to `out`. Returns FC_E_NOMEM if any part is missing. */
enum fc_err fc_csv_sheet_flush(struct fc_csv_sheet *sheet, struct fc_buf *out);

#endif
