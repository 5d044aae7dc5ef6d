/* Collects a mapping's rows, which are JSON objects, and writes them as a CSV file for the sheet
 * reader. */
#ifndef FC_NODE_FORMATS_LISTS_ROW_TABLE_H
#define FC_NODE_FORMATS_LISTS_ROW_TABLE_H

#include "store/util/arena.h"
#include "store/util/hash_map.h"
#include "store/util/json/json.h"

enum { FC_ROW_TABLE_COLUMNS_MAX = 256 };

struct fc_table_row {
    uint64_t record; /* its number, from 1; 0 for the service's row */
    const char *id;
    const char **cells; /* by column; those that were added later are empty */
    size_t cell_count;
    bool is_repeated; /* another row has its ID */
    bool is_settled;  /* for the caller */
};

struct fc_row_table { /* all zero is empty */
    bool is_register; /* rows need no ID, and each is written at its record's number */
    struct fc_arena arena;
    const char *headings[FC_ROW_TABLE_COLUMNS_MAX];
    size_t column_count;
    struct fc_table_row *rows;
    size_t row_count;
    struct fc_hash_map ids; /* the index of the first row with each */
};

void fc_row_table_finish(struct fc_row_table *table);

/* A cell for rows that lack it. A list of them ends with a NULL heading; a NULL text is ignored. */
struct fc_default_cell {
    const char *heading, *text;
};

/* Adds a row. Numbers are rounded to 15 significant digits, and the items of an array are joined.
 * Returns FC_E_FORMAT with a message if it has no usable ID or a value that no cell can hold; or
 * FC_E_NOMEM. */
enum fc_err fc_row_table_add(struct fc_row_table *table, uint64_t record,
                             const struct fc_json_value *row,
                             const struct fc_default_cell *defaults, struct fc_error *error);

/* Appends the headings and all rows, so that row i of the table is row i + 2 of the file. For a
 * register, record N is row N + 1. */
enum fc_err fc_row_table_write(const struct fc_row_table *table, struct fc_buf *out);

#endif
