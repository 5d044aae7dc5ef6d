/* GET /search.csv takes the search page's parameters, but reads no sentence. */
#include "node/control/search/csv.h"
#include "node/http/html/internal.h"
#include "node/http/html/pages.h"
#include "node/http/server/views.h"

/* Returns false if it has answered that the search is invalid. */
static bool read_query(struct fc_html_page *page, struct fc_query *query)
{
    struct fc_search_filters filters = {.from_form = true, .address = &page->feed_query};
    struct fc_span sort;
    fc_query_init(query);
    if (!fc_search_params_read(page->call, query, &filters)) {
        fc_http_fail(page->call, 400, "QUERY", "%s", filters.fault);
        return false;
    }
    if (fc_http_query(page->call, "sort", &sort))
        (void)fc_query_sort_find(sort, &query->sort);
    fc_page_query_defaults(page, query);
    return true;
}

void fc_page_machine_csv(struct fc_http_call *call)
{
    struct fc_html_page page;
    struct fc_readable readable;
    struct fc_query query;
    struct fc_buf file = {};
    if (!fc_http_readable(call, &readable))
        return;
    fc_page_begin(call, &page);
    if (!read_query(&page, &query))
        goto out;
    const enum fc_err err = fc_search_csv_write(&readable, &query, page.catalogue, &file,
                                                &(struct fc_search_csv_notes){});
    if (err == FC_OK) {
        fc_http_set(call, "Content-Disposition", "attachment; filename=\"fedcat.csv\"");
        fc_http_set(call, "Vary", "Accept-Language");
        fc_http_reply(call, 200, "text/csv; charset=utf-8", &file);
    } else if (err == FC_E_MISSING) {
        fc_page_unavailable(call, readable.replica);
    } else {
        fc_http_fail_err(call, err, "search");
    }
out:
    fc_buf_finish(&file);
    fc_page_finish(&page);
}
