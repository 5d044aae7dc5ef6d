/* A digest summarises one offer as a short hash for each column of a sheet. (It is unrelated to a
 * node's digest over all feeds.) An export stores it in each row's token. A later import can then
 * tell which columns have changed since, in the sheet or in the published entry.
 *
 * A hash depends neither on the order of rows and list items, nor on how a spreadsheet program
 * formats them. */
#ifndef FC_NODE_FORMATS_SHEET_ROWS_DIGEST_H
#define FC_NODE_FORMATS_SHEET_ROWS_DIGEST_H

#include "node/formats/sheet/reading.h"

enum {
    FC_SHEET_HASH_MASK = 0xffffff,
    FC_SHEET_FIELD_NUMBERS = 64, /* a column's number modulo this is its field */
    /* The number of an extra column that exists only in digests. An offer has one row for each of
     * its files (distributions). If two files exchange a value, no real column's hash changes, so
     * this column hashes each file as a whole. It borrows the number of the ID column, which is
     * never hashed. */
    FC_SHEET_FILES_COLUMN = FC_COL_ID,
};

static_assert((int)FC_COLS <= (int)FC_SHEET_FIELD_NUMBERS, "a token has no number for every field");

/* A zeroed digest is empty. */
struct fc_sheet_digest {
    struct {
        uint16_t column; /* from fc_sheet_column_number */
        uint32_t hash;   /* the sum of its items' hashes */
    } columns[FC_SHEET_SLOTS_MAX];
    size_t count;
};

/* Returns a 24-bit hash. */
uint32_t fc_sheet_short_hash(struct fc_span bytes);

/* Returns the number that identifies a column: its field in the low 6 bits, and above them a hash
 * of its language, or 0 if that is "". */
uint16_t fc_sheet_column_number(enum fc_sheet_field_id field, const char *language);

/* Returns a column's index, or `digest->count` if it is absent. */
size_t fc_sheet_digest_find(const struct fc_sheet_digest *digest, uint16_t column);

/* Adds `hash` to a column's sum. A new column is appended, unless the digest is full. */
void fc_sheet_digest_add(struct fc_sheet_digest *digest, uint16_t column, uint32_t hash);

/* Whether a column's hashes differ. An absent column has the hash 0. */
bool fc_sheet_digests_differ(const struct fc_sheet_digest *a, const struct fc_sheet_digest *b,
                             uint16_t column);

/* Adds the list of an entry's rendered cells to `digest`. */
void fc_sheet_digest_entry(struct fc_sheet_model *model, const struct fc_sheet_text *cell,
                           struct fc_sheet_digest *digest);

/* Computes the digest of the sheet's rows for the offer that is being imported. `exported` is the
 * digest from their token. A column takes its hash from `exported`, and so counts as unedited, in
 * two cases: it was deleted from the sheet, or its cells are a translation of the exported
 * values. */
void fc_sheet_digest_rows(struct fc_sheet_reading *reading, const struct fc_sheet_digest *exported,
                          struct fc_sheet_digest *digest);

/* Returns the text of one column for display. It takes that column's cells from the list that
 * starts at `cell`, translates them, and joins them with semicolons. FC_SHEET_FILES_COLUMN selects
 * all columns that describe files. The model owns the result. */
const char *fc_sheet_column_text(struct fc_sheet_model *model, const struct fc_sheet_locale *locale,
                                 const struct fc_sheet_text *cell, uint16_t column);

#endif
