/* What arrived here, in order, from a cursor that survives restarts: as pages, as a page that is
 * waited for, or as a stream of events (WHATWG HTML, 9.2). */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/control/oversight/decision_text.h"
#include "node/control/oversight/issuer_changes.h"
#include "node/control/render/record_text.h"
#include "node/control/render/show.h"
#include "node/http/server/privacy.h"
#include "node/http/syntax/text.h"
#include "node/http/server/paging.h"
#include "node/http/v1/cursor.h"
#include "node/http/v1/v1.h"
#include "node/state/conditions/board.h"
#include "store/core/replica/news.h"
#include "store/core/rules/pieces.h"
#include "store/util/json/base64.h"

enum {
    WAIT_SECONDS_MAX = 60,
    LONGEST_WAIT_SECONDS = 55, /* proxies usually give up after 60 */
    STREAM_PAGE = 100,
    SILENCE_MS = 15000,
};
enum { SIGNED_BYTES_MAX = 1 << 20 }; /* of a page, but for its last change */
enum { PAGE_SIGNATURES_MAX = 2000 }; /* verified for its decisions, likewise */
enum { PAGE_ISSUERS_MAX = 4000 };    /* compared for its decisions, likewise */

/* One reader of the log. */
struct following {
    struct fc_arrival_mark at; /* the last that was told */
    uint64_t limit, ops_max;
    bool as_signed; /* every head, and the bytes that were signed */
    bool waited;    /* long poll: this is the second look */
    bool names_now; /* a stream from now on: its client has no id yet to come back with */
};

/* -- one change -------------------------------------------------------------------------------- */

struct page {
    struct fc_replica *replica;
    struct fc_board *board;
    struct fc_json *json;
    struct fc_buf *stream; /* each change is an event there; NULL: an item of an open array */
    uint64_t left, ops_max;
    size_t signed_bytes;
    struct fc_classifier classifier;
    uint32_t signatures_checked, issuers_compared;
    struct fc_arrival_mark at;
    bool as_signed, more;
};

static void put_event(struct fc_buf *out, const char *id, const char *name, struct fc_json *json)
{
    struct fc_buf data = {0};
    fc_buf_format(out, "id: %s\nevent: %s\ndata: ", id, name);
    enum fc_err err = fc_json_write(json, &data); /* one line: JSON has none but escaped */
    fc_buf_append(out, data.data, data.len);
    fc_buf_append(out, "\n\n", 2);
    out->failed = out->failed || err != FC_OK;
    fc_buf_finish(&data);
}

/* The newest held head's operations, if this arrival is of it and they are held. */
static enum fc_err take_ops(void *ctx, struct fc_span head_record, struct fc_span ops)
{
    struct fc_buf *out = ctx;
    (void)head_record;
    if (ops.data) {
        fc_buf_append(out, ops.data, ops.len);
    }
    return FC_E_AGAIN; /* one is enough */
}

/* The delay compares two clocks, so it is left out where it cannot be right. */
static void delivery_json(struct page *page, const struct fc_arrival *arrival, uint64_t signed_ms)
{
    struct fc_board_delivery delivery;
    struct fc_node peer;
    const struct fc_ledger *ledger = fc_replica_ledger(page->replica);
    if (!fc_board_delivery(page->board, arrival->index, &arrival->hash, &delivery))
        return;
    fc_json_object(page->json, "delivery");
    fc_json_key(page->json, "node_key", &delivery.peer);
    if (fc_ledger_node(ledger, &delivery.peer, &peer) == FC_OK)
        fc_json_span(page->json, "name", fc_record_name(ledger, &peer.participant));
    if (delivery.time_ms >= signed_ms)
        fc_json_uint(page->json, "delay_ms", delivery.time_ms - signed_ms);
    fc_json_end(page->json);
}

static void head_json(struct page *page, const struct fc_arrival *arrival, struct fc_span held)
{
    struct fc_record record;
    struct fc_head head;
    struct fc_ops ops;
    struct fc_buf bytes = {0};
    enum fc_err err = FC_OK;
    if (fc_record_parse(arrival->record, &record) != FC_OK ||
        fc_head_parse(&record, &head) != FC_OK) {
        fc_json_null(page->json, "feed");
        return;
    }
    if (page->as_signed)
        fc_buf_append(&bytes, held.data, held.len);
    else
        err = fc_replica_history(page->replica, &arrival->subject, 0, take_ops, &bytes);
    bool known = (err == FC_OK || err == FC_E_AGAIN) && bytes.len > 0 && !bytes.failed &&
                 fc_ops_init(&ops, fc_buf_span(&bytes)) == FC_OK;
    fc_json_hash(page->json, "participant", &arrival->subject);
    fc_show_head_json(page->json, "feed", &record, &head, known ? &ops : NULL, page->ops_max);
    delivery_json(page, arrival, head.time_ms);
    fc_buf_finish(&bytes);
}

static enum fc_err fetch_section(void *replica, const struct fc_hash *manifest, struct fc_buf *out)
{
    return fc_rules_section_data(replica, manifest, out);
}

static enum fc_err decision_json(struct page *page, const struct fc_arrival *arrival)
{
    const struct fc_held *held = fc_ledger_find(page->classifier.ledger, &arrival->hash);
    struct fc_decision decision;
    struct fc_decision_details details;
    struct fc_issuer_changes issuers = {0};
    struct fc_buf hold = {0};
    if (!held)
        return FC_OK;
    enum fc_err err = fc_decision_classify(&page->classifier, held, &decision);
    if (err == FC_OK)
        err = fc_decision_details_read(page->replica, held, &hold, &details);
    if (err == FC_OK && decision.kind == FC_DECISION_KIND_ISSUERS) {
        err = fc_issuer_changes_read(page->classifier.ledger, held, fetch_section, page->replica,
                                     &issuers);
        details.issuers = &issuers;
    }
    if (err == FC_OK) {
        fc_decision_apply_lift(page->classifier.ledger, held, details.key, &decision);
        fc_decision_json(page->json, &decision, &details);
    }
    page->signatures_checked += decision.signatures_checked;
    page->issuers_compared += issuers.before.count + issuers.after.count;
    fc_issuer_changes_finish(&issuers);
    fc_buf_finish(&hold);
    return err;
}

static void base64_json(struct fc_json *json, const char *key, struct fc_span bytes)
{
    struct fc_buf text = {0};
    fc_base64_encode(bytes, &text);
    fc_json_span(json, key, fc_buf_span(&text));
    fc_buf_finish(&text);
}

/* What a reader needs to check the change without trusting this node. */
static void signed_json(struct page *page, const struct fc_arrival *arrival, struct fc_span ops)
{
    fc_json_object(page->json, "as_signed");
    base64_json(page->json, "record", arrival->record);
    if (ops.data)
        base64_json(page->json, "ops", ops);
    else if (arrival->type == FC_RECORD_HEAD)
        fc_json_null(page->json, "ops");
    fc_json_end(page->json);
    page->signed_bytes += arrival->record.len + ops.len;
}

static enum fc_err add_signed(void *ctx, const struct fc_arrival *arrival, struct fc_span ops)
{
    struct page *page = ctx;
    char cursor[FC_ARRIVAL_CURSOR_BYTES];
    if (page->left == 0 || page->signed_bytes >= SIGNED_BYTES_MAX ||
        page->signatures_checked >= PAGE_SIGNATURES_MAX ||
        page->issuers_compared >= PAGE_ISSUERS_MAX) {
        page->more = true;
        return FC_E_AGAIN;
    }
    enum fc_err err = fc_arrival_cursor_write(page->replica, arrival->index, cursor);
    if (err != FC_OK)
        return err;
    page->left--;
    page->at.index = arrival->index;
    fc_json_object(page->json, NULL);
    fc_json_text(page->json, "cursor", cursor);
    fc_json_text(page->json, "type", fc_record_type_name(arrival->type));
    fc_json_hash(page->json, "record", &arrival->hash);
    if (arrival->type == FC_RECORD_HEAD)
        head_json(page, arrival, ops);
    err = fc_record_is_decision(arrival->type) ? decision_json(page, arrival) : FC_OK;
    if (err != FC_OK)
        return err;
    if (page->as_signed)
        signed_json(page, arrival, ops);
    fc_json_end(page->json);
    if (page->stream)
        put_event(page->stream, cursor, "change", page->json);
    return FC_OK;
}

static enum fc_err add_change(void *ctx, const struct fc_arrival *arrival)
{
    return add_signed(ctx, arrival, (struct fc_span){0});
}

/* FC_E_AGAIN: there is more. */
static enum fc_err add_changes(const struct fc_http_call *call, struct page *page)
{
    uint64_t after = page->at.index;
    page->board = fc_http_board(call);
    page->classifier = (struct fc_classifier){.ledger = fc_replica_ledger(page->replica), .privacy = fc_http_privacy_memory(call)};
    enum fc_err err = page->as_signed
                          ? fc_replica_arrivals_every(page->replica, after, add_signed, page)
                          : fc_replica_arrivals(page->replica, after, add_change, page);
    fc_classifier_finish(&page->classifier);
    return err;
}

/* -- where to begin ---------------------------------------------------------------------------- */

/* "after", or Last-Event-ID: a cursor; "now"; or none: from the first. False: answered. A stream
 * itself says of a cursor that it is of another log. */
static bool begin(struct fc_http_call *call, struct fc_replica *replica, bool stream,
                  struct following *out)
{
    struct fc_arrival_mark now = fc_replica_arrival_mark(replica);
    struct fc_span text;
    const char *last = fc_http_header(call, "Last-Event-ID");
    bool given = fc_http_query(call, fc_paging_parameter(call), &text);
    if (last) {
        text = fc_span_str(last); /* a stream that was cut goes on behind what it was sent */
        given = true;
    }
    enum fc_err err = FC_OK;
    out->at = (struct fc_arrival_mark){.epoch = now.epoch};
    if (given && fc_span_eq(text, fc_span_str("now"))) {
        out->at = now;
        out->names_now = stream;
    } else if (given) {
        err = fc_arrival_cursor_read(replica, text, &out->at.index);
    }
    if (err == FC_E_FORMAT) {
        fc_http_fail(call, 400, "CURSOR",
                     "\"after\" must be a cursor from an earlier response, or \"now\".");
        return false;
    }
    bool other = err == FC_E_STALE;
    if (err != FC_OK && !other) {
        fc_http_fail_err(call, err, "the arrival log cannot be read");
        return false;
    }
    if (other && stream) {
        out->at.epoch = ~now.epoch;
    } else if (other) {
        fc_http_fail(
            call, 410, "CURSOR",
            "The cursor belongs to another arrival log (the node was restored, repaired or rolled "
            "back, or this is another node). Read everything again without \"after\", then "
            "continue from there.");
    }
    return stream || !other;
}

/* -- pages ------------------------------------------------------------------------------------- */

static void reply_page(struct fc_http_call *call, struct fc_replica *replica,
                       const struct following *following)
{
    char cursor[FC_ARRIVAL_CURSOR_BYTES] = "";
    struct page page = {.replica = replica,
                        .json = fc_json_create(),
                        .left = following->limit,
                        .ops_max = following->ops_max,
                        .at = following->at,
                        .as_signed = following->as_signed};
    fc_json_object(page.json, NULL);
    fc_json_array(page.json, "changes");
    enum fc_err err = add_changes(call, &page);
    fc_json_end(page.json);
    if (err == FC_OK || err == FC_E_AGAIN)
        err = fc_arrival_cursor_write(replica, page.at.index, cursor);
    fc_json_text(page.json, "cursor", cursor);
    fc_json_bool(page.json, "more", page.more);
    fc_json_end(page.json);
    fc_http_set(call, "Cache-Control", "no-store");
    fc_api_reply_json(call, page.json, err, "the arrival log cannot be read");
}

static void look_again(struct fc_http_call *call)
{
    struct following *following = fc_http_kept(call);
    struct fc_replica *replica = fc_http_replica(call);
    if (!replica) {
        return;
    }
    if (fc_replica_arrival_mark(replica).epoch != following->at.epoch) {
        fc_http_fail(call, 410, "CURSOR", "The arrival log was reset. Read everything again.");
        return;
    }
    reply_page(call, replica, following);
}

/* -- streams ----------------------------------------------------------------------------------- */

/* The log was begun anew: the client is told, with an id it can go on from. */
static void put_reset(struct fc_buf *out, struct following *following, struct fc_replica *replica)
{
    char cursor[FC_ARRIVAL_CURSOR_BYTES];
    struct fc_json *json = fc_json_create();
    following->at = (struct fc_arrival_mark){.epoch = fc_replica_arrival_mark(replica).epoch};
    if (fc_arrival_cursor_write(replica, 0, cursor) != FC_OK)
        out->failed = true;
    fc_json_object(json, NULL);
    fc_json_text(json, "cursor", cursor);
    fc_json_text(json, "detail", "the arrival log was reset: everything is sent again");
    fc_json_end(json);
    put_event(out, cursor, "reset", json);
    fc_json_destroy(json);
}

static void produce(struct fc_http_call *call, struct fc_buf *out)
{
    struct following *following = fc_http_kept(call);
    struct fc_replica *replica = fc_http_replica(call);
    if (!replica) {
        fc_http_stream_end(call);
        return;
    }
    struct fc_arrival_mark now = fc_replica_arrival_mark(replica);
    if (now.epoch != following->at.epoch) {
        put_reset(out, following, replica);
        return;
    }
    if (following->names_now) { /* an event without data: the id is kept, and nothing happens */
        char cursor[FC_ARRIVAL_CURSOR_BYTES];
        if (fc_arrival_cursor_write(replica, following->at.index, cursor) != FC_OK)
            out->failed = true;
        fc_buf_format(out, "id: %s\n\n", cursor);
        following->names_now = false;
    }
    struct page page = {.replica = replica,
                        .json = fc_json_create(),
                        .stream = out,
                        .left = STREAM_PAGE,
                        .ops_max = following->ops_max,
                        .at = following->at,
                        .as_signed = following->as_signed};
    enum fc_err err = add_changes(call, &page);
    fc_json_destroy(page.json);
    if (err != FC_OK && err != FC_E_AGAIN) {
        fc_http_stream_end(call);
        return;
    }
    /* What is damaged is stepped over, so the end of the log is where the next look begins. */
    following->at.index = page.more ? page.at.index : now.index;
    if (out->len > 0) {
        following->waited = false;
    } else if (following->waited) {
        following->waited = false;
        fc_buf_append(out, ": still here\n\n", 14); /* so that an end that left is noticed */
    } else {
        following->waited = true;
        fc_http_stream_wait(call, following->at, SILENCE_MS);
    }
}

static void start_stream(struct fc_http_call *call)
{
    fc_http_set(call, "Cache-Control", "no-store");
    fc_http_set(call, "X-Accel-Buffering", "no"); /* proxies that hold answers back */
    fc_http_stream(call, "text/event-stream", produce);
}

static bool accepts_stream(struct fc_http_call *call)
{
    const char *accept = fc_http_header(call, "Accept");
    return fc_accept_weight(accept, "text/event-stream") >
           fc_accept_weight(accept, "application/json");
}

static void get_changes(struct fc_http_call *call)
{
    uint64_t wait_s = 0;
    struct following *following = fc_http_keep_new(call, sizeof *following, free);
    if (!following) {
        return;
    }
    following->limit = FC_API_PAGE_DEFAULT;
    following->ops_max = FC_SHOW_ALL_OPS;
    struct fc_replica *replica = fc_http_replica(call);
    bool stream = !fc_http_is_head(call) && accepts_stream(call);
    if (!replica || !fc_http_query_uint(call, "wait", WAIT_SECONDS_MAX, &wait_s) ||
        !fc_http_query_bool(call, "signed", &following->as_signed) ||
        !fc_http_query_uint(call, "ops", FC_OPS_MAX, &following->ops_max) ||
        !fc_http_query_count(call, "limit", FC_API_PAGE_MAX, &following->limit) ||
        !begin(call, replica, stream, following)) {
        return;
    }
    bool nothing_new = following->at.index == fc_replica_arrival_mark(replica).index;
    if (stream) {
        start_stream(call);
    } else if (wait_s > 0 && nothing_new) {
        wait_s = wait_s < LONGEST_WAIT_SECONDS ? wait_s : LONGEST_WAIT_SECONDS;
        fc_http_wait(call, following->at, wait_s * 1000, look_again);
    } else {
        reply_page(call, replica, following);
    }
}

/* The stream also has a route of its own, because generated clients cannot select the type of a
 * response by the Accept header. Crawlers, which do not ask for it, must not be held forever. */
static void get_stream(struct fc_http_call *call)
{
    bool as_signed = false;
    if (accepts_stream(call)) {
        get_changes(call);
    } else if (fc_http_query_bool(call, "signed", &as_signed)) {
        fc_http_fail(call, 406, "ACCEPT",
                     "This is an event stream. Send \"Accept: text/event-stream\", or use "
                     "/v1/changes for JSON.");
    }
}

static const struct fc_http_route routes[] = {
    {FC_HTTP_GET, "/v1/changes", get_changes, 0, 0},
    {FC_HTTP_GET, "/v1/changes/stream", get_stream, 0, 0},
};
const struct fc_http_group fc_api_v1_changes = {"changes", routes,
                                                sizeof routes / sizeof routes[0]};
