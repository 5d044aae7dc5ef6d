/* How the reader wants to see machines: which columns are added, and whether costs are by the hour.
 * The table and the comparison have the same controls for it. */
#ifndef FC_NODE_HTTP_HTML_TABLE_VIEW_H
#define FC_NODE_HTTP_HTML_TABLE_VIEW_H

#include "node/control/rows/machine_summary.h"
#include "node/http/html/page_facts.h"

struct fc_table_view {
    bool is_added[FC_MACHINE_CELLS]; /* each is a parameter "column" */
    bool is_hourly;                  /* "per=hour" */
};

void fc_table_view_read(const struct fc_http_call *call, struct fc_table_view *view);
void fc_table_view_to_query_string(const struct fc_table_view *view, struct fc_buf *out);
void fc_table_view_apply(const struct fc_table_view *view, struct fc_row_reader *reader);
const char *fc_table_view_label(const struct fc_table_view *view, unsigned column,
                                const struct fc_words *words);

struct fc_view_controls {
    const char *form; /* the id of the form that they belong to */
    const struct fc_table_view *view;
    const bool *has_cells;              /* for each column, whether it has values */
    const struct fc_exchange *exchange; /* NULL if there are no costs */
    bool is_currency_chosen;            /* and does not follow a budget */
};

/* Appends the controls for the currency, the period and the columns, as far as they apply. */
void fc_page_view_controls(struct fc_html_page *page, const struct fc_view_controls *controls);

/* These enclose the controls in the form "view", for a page that has no other. The query string has
 * the parameters that it keeps. */
void fc_page_view_form_begin(struct fc_html_page *page, const char *path, const char *query_string);
void fc_page_view_form_end(struct fc_html_page *page);

/* Appends the remarks of a table's lines. */
void fc_page_footnotes(struct fc_html_page *page, const struct fc_machine_summary *summary);
/* Appends the numbers by which a line refers to them. */
void fc_page_footnote_numbers(struct fc_html_page *page, const struct fc_machine_summary *summary,
                              const struct fc_fact_rows *rows);

/* Appends a query string's parameters as the hidden fields of a form. */
void fc_page_hidden_fields(struct fc_html_page *page, struct fc_span query_string);

/* Appends a link that downloads a file in the page's language. `label` is a message key. */
void fc_page_download_link(struct fc_html_page *page, const char *path, const char *query_string,
                           const char *label);

/* Sends a file, and takes over its bytes. */
void fc_page_reply_csv(struct fc_http_call *call, const char *name, struct fc_buf *file);
void fc_page_set_attachment(struct fc_http_call *call, const char *name);

#endif
