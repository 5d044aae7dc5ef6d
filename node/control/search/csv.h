/* A search's matches as a CSV file, for /search.csv and `fedcat search --csv`. It has the facts of
 * the table of machines, with sizes and costs as numbers. */
#ifndef FC_NODE_CONTROL_SEARCH_CSV_H
#define FC_NODE_CONTROL_SEARCH_CSV_H

#include "node/state/restricted/readable.h"

/* Each row reads a document, and anyone may ask. */
enum { FC_SEARCH_CSV_ROWS_MAX = 5 * FC_QUERY_LIMIT_MAX };

/* What the file cannot say. */
struct fc_search_csv_notes {
    bool is_cut;           /* there are more matches than rows */
    uint32_t partial_rows; /* that have only some of the words */
};

/* Appends the file, in the first of the query's languages. The query must have been through
 * fc_search_page_defaults, and its limit and cursor are overwritten. Links begin with
 * `catalogue_url`. Returns the errors of fc_query_run_with. */
enum fc_err fc_search_csv_write(const struct fc_readable *readable, struct fc_query *query,
                                const char *catalogue_url, struct fc_buf *out,
                                struct fc_search_csv_notes *notes);

#endif
