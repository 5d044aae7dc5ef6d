/* POST /v1/account/row reads one row of CSV as a new offer, and returns its document without
 * publishing it. The form sends what was typed into it, so that the same text gives the same
 * statements as in a spreadsheet. */
#include "node/http/offers/offers.h"
#include "node/http/offers/outline.h"
#include "node/http/v1/v1.h"
#include "store/util/json/json.h"

struct row {
    struct fc_json *json;
    struct fc_buf key, document; /* of the first valid offer; empty if there is none */
};

static enum fc_err keep_offer(void *ctx, const struct fc_sheet_offer *offer)
{
    struct row *row = ctx;
    if (row->document.len == 0 && offer->document.len > 0) {
        fc_buf_append(&row->key, offer->key, strlen(offer->key));
        fc_buf_append(&row->document, offer->document.data, offer->document.len);
    }
    return row->key.failed ? FC_E_NOMEM : fc_buf_check(&row->document);
}

static void add_problem(void *ctx, const struct fc_sheet_problem *problem)
{
    const struct row *row = ctx;
    fc_json_object(row->json, nullptr);
    fc_sheet_problem_json(row->json, problem);
    fc_json_end(row->json);
}

static enum fc_err entry_json(const struct row *row)
{
    struct fc_buf outline = {};
    const enum fc_err err =
        fc_outline_write(fc_buf_span(&row->document), &(struct fc_contexts){}, &outline);
    if (err == FC_OK) {
        fc_json_object(row->json, "entry");
        fc_json_span(row->json, "key", fc_buf_span(&row->key));
        fc_json_span(row->json, "text", fc_buf_span(&row->document));
        fc_json_made(row->json, "outline", fc_buf_span(&outline));
        fc_json_end(row->json);
    }
    fc_buf_finish(&outline);
    return err;
}

void fc_offers_post_row(struct fc_http_call *call)
{
    /* A small workbook may unpack to many rows. */
    if (fc_workbook_detect(fc_http_body(call))) {
        fc_http_fail(call, 400, "FORMAT", "Send the row as CSV, below its headings.");
        return;
    }
    struct row row = {.json = fc_json_create()};
    const struct fc_sheet_sink sink = {.ctx = &row, .offer = keep_offer, .problem = add_problem};
    fc_json_object(row.json, nullptr);
    fc_json_array(row.json, "problems");
    enum fc_err err = fc_sheet_read(fc_http_body(call), &(struct fc_sheet_options){}, &sink);
    fc_json_end(row.json);
    if (err == FC_E_FORMAT || err == FC_E_BOUND)
        err = FC_OK; /* a problem says why */
    else if (err == FC_OK && row.document.len > 0)
        err = entry_json(&row);
    fc_json_end(row.json);
    fc_buf_finish(&row.key);
    fc_buf_finish(&row.document);
    fc_api_reply_json(call, row.json, err, "the row cannot be read");
}
