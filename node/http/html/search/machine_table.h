/* Search results as a dense table of machines. node/control/rows/machine_line.c words each line. */
#ifndef FC_NODE_HTTP_HTML_SEARCH_MACHINE_TABLE_H
#define FC_NODE_HTTP_HTML_SEARCH_MACHINE_TABLE_H

#include "node/http/html/search/page_search.h"

struct fc_machine_table {
    const struct fc_page_search *search;
    struct fc_machine_summary summary;
    bool is_shown[FC_MACHINE_CELLS];
    bool has_marks;
};

/* Chooses the columns for the search's rows. */
void fc_machine_table_init(struct fc_machine_table *table, const struct fc_page_search *search);
void fc_machine_table_finish(struct fc_machine_table *table);

/* Appends the table, with headings that sort, and its footnotes. */
void fc_page_machine_table(const struct fc_machine_table *table);

/* Appends the same table as a CSV file, with numbers as numbers. Returns FC_E_NOMEM. */
enum fc_err fc_machine_table_csv(const struct fc_machine_table *table, struct fc_buf *out);

#endif
