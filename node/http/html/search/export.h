/* The export of all matches of a search, as CSV or as the hits of the API. */
#ifndef FC_NODE_HTTP_HTML_SEARCH_EXPORT_H
#define FC_NODE_HTTP_HTML_SEARCH_EXPORT_H

#include "node/control/search/csv_sheet.h"
#include "node/http/html/search/page_search.h"

enum { FC_EXPORT_HITS_MAX = 10000 };

/* An export is written a part at a time, each from the replica as it is then. */
struct fc_export {
    struct fc_query query;
    char cursor[FC_QUERY_CURSOR_BYTES_MAX];
    bool is_json, is_done;
    uint32_t count; /* of the hits that are written */
    struct fc_csv_sheet sheet;
};

/* Appends the beginning of the file. `address` is that of the search's page. */
void fc_export_begin(struct fc_export *export, const struct fc_page_search *search, bool is_json,
                     const char *address, struct fc_buf *out);

/* Appends the next hits, and the end of the file after the last. Returns the errors of a search. */
enum fc_err fc_export_continue(struct fc_export *export, struct fc_html_page *page,
                               const struct fc_readable *readable, struct fc_buf *out);

void fc_export_finish(struct fc_export *export);

#endif
