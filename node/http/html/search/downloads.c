/* The downloads of a search. They take the search page's parameters. */
#include <stdlib.h>

#include "node/control/search/csv.h"
#include "node/http/html/pages.h"
#include "node/http/html/search/export.h"
#include "node/http/html/search/listing.h"
#include "node/http/html/search/machine_table.h"
#include "node/http/server/views.h"

static void refuse(const struct fc_page_search *search, enum fc_err err)
{
    struct fc_http_call *call = search->page->call;
    if (search->fault[0])
        fc_http_fail(call, 400, "QUERY", "%s", search->fault);
    else if (err == FC_E_MISSING)
        fc_page_unavailable(call, search->readable.replica);
    else
        fc_http_fail_err(call, err, "search");
}

/* Answers with the file that `write` makes of the search in the query string. */
static void reply_csv(struct fc_http_call *call, enum fc_page_search_text manner,
                      enum fc_err (*write)(struct fc_page_search *search, struct fc_buf *file))
{
    struct fc_html_page page;
    struct fc_readable readable;
    struct fc_page_search search;
    struct fc_buf file = {};
    if (!fc_http_readable(call, &readable))
        return;
    fc_page_begin(call, &page);
    enum fc_err err =
        fc_page_search_read(&search, &page, &readable, fc_http_query_string(call), manner);
    if (err == FC_OK)
        err = write(&search, &file);
    if (err == FC_OK)
        fc_page_reply_csv(call, "fedcat-table.csv", &file);
    else
        refuse(&search, err);
    fc_buf_finish(&file);
    fc_page_search_finish(&search);
    fc_page_finish(&page);
}

static enum fc_err write_matches(struct fc_page_search *search, struct fc_buf *file)
{
    search->query.collapse = FC_COLLAPSE_NONE;
    search->query.cursor = fc_span(nullptr, 0);
    return fc_search_csv_write(&search->readable, &search->query, search->page->catalogue, file,
                               &(struct fc_search_csv_notes){});
}

/* /search.csv is for programs, whose text is neither a sentence nor unfinished. */
void fc_page_machine_csv(struct fc_http_call *call)
{
    reply_csv(call, FC_PAGE_SEARCH_LITERAL, write_matches);
}

static enum fc_err write_table(struct fc_page_search *search, struct fc_buf *file)
{
    struct fc_machine_table table;
    enum fc_err err = fc_page_search_run(search);
    if (err != FC_OK)
        return err;
    fc_machine_table_init(&table, search);
    err = fc_machine_table_csv(&table, file);
    fc_machine_table_finish(&table);
    return err;
}

void fc_page_table_csv(struct fc_http_call *call)
{
    reply_csv(call, FC_PAGE_SEARCH_TYPED, write_table);
}

/* -- all matches ------------------------------------------------------------------------------- */

struct download {
    struct fc_export export;
    struct fc_buf first_part;
};

static void destroy_download(void *kept)
{
    struct download *download = kept;
    fc_export_finish(&download->export);
    fc_buf_finish(&download->first_part);
    free(download);
}

/* After an error it appends nothing, so the client sees a failed download. */
static void produce(struct fc_http_call *call, struct fc_buf *out)
{
    struct download *download = fc_http_kept(call);
    struct fc_html_page page;
    struct fc_readable readable;
    const size_t start = out->len;
    enum fc_err err = FC_OK;
    fc_buf_put(out, fc_buf_span(&download->first_part));
    fc_buf_finish(&download->first_part);
    if (out->len == start && !fc_http_readable(call, &readable))
        return;
    /* A page of hits may be empty, if checking their phrases takes long. */
    while (out->len == start && err == FC_OK && !download->export.is_done) {
        fc_page_begin(call, &page);
        err = fc_export_continue(&download->export, &page, &readable, out);
        fc_page_finish(&page);
    }
    if (err != FC_OK)
        out->len = start;
    else if (download->export.is_done)
        fc_http_stream_end(call);
}

/* The first part is written here, while an error can still be sent as a status. */
static void begin_export(struct fc_http_call *call, bool is_json)
{
    struct fc_html_page page;
    struct fc_readable readable;
    struct fc_page_search search;
    if (!fc_http_readable(call, &readable))
        return;
    struct download *download = fc_http_keep_new(call, sizeof *download, destroy_download);
    if (!download)
        return;
    fc_page_begin(call, &page);
    enum fc_err err = fc_page_search_read(&search, &page, &readable, fc_http_query_string(call),
                                          FC_PAGE_SEARCH_TYPED);
    if (err == FC_OK) {
        const char *address = fc_page_format(&page, "%s/search?%.*s", page.catalogue,
                                             FC_SPAN_ARGS(fc_http_query_string(call)));
        fc_export_begin(&download->export, &search, is_json, address, &download->first_part);
        err = fc_export_continue(&download->export, &page, &readable, &download->first_part);
    }
    if (err == FC_OK) {
        fc_page_set_attachment(call, is_json ? "fedcat.json" : "fedcat.csv");
        fc_http_stream_download(call, is_json ? "application/json" : "text/csv; charset=utf-8",
                                produce);
    } else {
        refuse(&search, err);
    }
    fc_page_search_finish(&search);
    fc_page_finish(&page);
}

void fc_page_export_csv(struct fc_http_call *call)
{
    begin_export(call, false);
}

void fc_page_export_json(struct fc_http_call *call)
{
    begin_export(call, true);
}
