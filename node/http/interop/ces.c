/* The arrival log as a feed of credentials events, v1 and v2. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/formats/input/ces_event.h"
#include "node/formats/input/documents.h"
#include "node/http/interop/interop_publish.h"
#include "node/http/server/keyless_members.h"
#include "node/http/server/rules.h"
#include "node/os/clock.h"
#include "store/core/record/part.h"
#include "store/core/record/restricted.h"
#include "store/core/replica/arrival_tags.h"
#include "store/core/replica/news.h"
#include "store/model/description/compose/one_offer.h"
#include "store/search/read/key_order.h"
#include "store/search/run/identifiers.h"
#include "store/search/run/query.h"

enum {
    PAGE_DEFAULT = 20,
    PAGE_MAX = 100,
    PAGE_BYTES_MAX = 4 * 1024 * 1024, /* of contents in one answer */
    SKIP_MAX = 100000,                /* events that `page` may count past */
    NEAR_EVENTS = 500,                /* to pass over more, the search index is asked */
    BODY_BYTES_MAX = 2 * FC_CONTENT_BYTES_MAX,
};

/* -- a page ------------------------------------------------------------------------------------ */

struct page {
    struct fc_replica *replica;
    struct fc_json *json;
    enum fc_ces_form form;
    struct fc_span type; /* empty: any */
    uint64_t skip, max;
    size_t count, bytes;
    bool full;
    uint64_t read;             /* entries so far */
    bool unindexed;            /* the search index could not help */
    struct fc_news_mark after; /* how far it came */
    uint64_t until_us;
    struct fc_buf content;
};

static void page_destroy(void *kept)
{
    struct page *page = kept;
    fc_json_destroy(page->json);
    fc_buf_finish(&page->content);
    free(page);
}

static struct fc_span source_of(struct fc_replica *replica, const struct fc_hash *participant,
                                char own[96])
{
    struct fc_participant about;
    if (fc_ledger_participant(fc_replica_ledger(replica), participant, &about) == FC_OK &&
        about.certificate->certificate.url.len > 0) {
        return about.certificate->certificate.url;
    }
    snprintf(own, 96, "urn:fedcat:participant:");
    fc_hex(participant->b, 32, own + strlen(own));
    return fc_span_str(own);
}

/* FC_E_AGAIN: the page is full. */
static enum fc_err write_one(struct page *page, const struct fc_news *news)
{
    char own[96];
    if (page->skip > 0 && page->type.len == 0) { /* no need to read the content */
        page->skip--;
        return FC_OK;
    }
    struct fc_ces_arrival arrival = {
        .id = {.mark = {news->index, news->entry.version, news->entry.key_hash},
               .participant = news->participant},
        .source = source_of(page->replica, &news->participant, own),
        .accepted_ms = news->accepted_ms,
        .time_ms = news->time_ms,
        .key = news->entry.key,
        .media_type = news->entry.media_type,
        .commitment = news->entry.commitment,
    };
    fc_buf_clear(&page->content);
    enum fc_err err = fc_replica_content(page->replica, &news->participant, &news->entry.key_hash,
                                         &page->content);
    if (err == FC_E_MISSING || err == FC_E_WITHHELD || err == FC_E_CORRUPT) {
        return FC_OK;
    }
    arrival.content = fc_buf_span(&page->content);
    if (err == FC_OK) {
        err = fc_arrival_tagged_epoch(page->replica, news->index, &arrival.id.epoch);
    }
    if (err != FC_OK) {
        return err;
    }
    struct fc_ces_kind kind = fc_ces_kind(arrival.content);
    if (page->type.len > 0 && !fc_span_eq(page->type, fc_span_str(kind.type))) {
        return FC_OK;
    }
    if (page->skip > 0) {
        page->skip--;
        return FC_OK;
    }
    if (page->bytes > 0 && page->bytes + page->content.len > PAGE_BYTES_MAX) {
        page->full = true;
        return FC_E_AGAIN;
    }
    fc_ces_event_write(page->json, &arrival, page->form, &kind);
    page->bytes += page->content.len;
    page->full = ++page->count == page->max;
    return page->full ? FC_E_AGAIN : FC_OK;
}

static enum fc_err each_news(void *ctx, const struct fc_news *news)
{
    struct page *page = ctx;
    bool told = news->entry.state == FC_CONTENT_PRESENT && !fc_part_is(news->entry.key) &&
                !fc_restricted_is(news->entry.key) &&
                !fc_replica_hidden(page->replica, &news->participant, news->entry.version);
    enum fc_err err = told ? write_one(page, news) : FC_OK;
    if (err == FC_OK) {
        page->after = (struct fc_news_mark){news->index, news->entry.version, news->entry.key_hash};
        page->read++;
        err = fc_clock_mono_us() >= page->until_us ? FC_E_AGAIN : FC_OK;
    }
    return err;
}

static bool read_page(struct fc_http_call *call, struct page *page)
{
    struct fc_span text;
    struct fc_ces_id id;
    uint64_t number = 0;
    page->max = PAGE_DEFAULT;
    if (!fc_http_query_uint(call, "page", SKIP_MAX, &number) ||
        !fc_http_query_uint(call, "size", PAGE_MAX, &page->max)) {
        return false;
    }
    page->skip = number * page->max;
    if (page->max == 0 || page->skip > SKIP_MAX) {
        fc_http_fail(call, 400, "QUERY",
                     "\"size\" must be at least 1, and \"page\" times \"size\" at most 100000. Use "
                     "lastReceivedID to read further.");
        return false;
    }
    fc_http_query(call, "type", &page->type);
    if (!fc_http_query(call, "lastReceivedID", &text) || text.len == 0) {
        return true;
    }
    if (fc_ces_id_read(text, &id) != FC_OK) {
        fc_http_fail(call, 400, "LAST_RECEIVED",
                     "\"lastReceivedID\" is not the id of an event on this node.");
        return false;
    }
    enum fc_err err = fc_arrival_position_check(page->replica, id.epoch, id.mark.index);
    if (err == FC_E_UNKNOWN || err == FC_E_STALE) {
        fc_http_fail(call, 400, "EPOCH",
                     "\"lastReceivedID\" dates from before this node was restored, repaired or "
                     "rolled back. Start again without it.");
        return false;
    }
    if (err != FC_OK) {
        fc_http_fail_err(call, err, "the events cannot be read");
        return false;
    }
    page->after = id.mark;
    return true;
}

/* Events of one type, or far ahead, found through the search index instead of by reading those on
 * the way. */

struct fc_news_search {
    struct fc_span type; /* of an event; empty: any */
    struct fc_news_mark after;
    uint64_t skip;
    bool far; /* reading on would take long; otherwise only a rare type is looked up */
};

enum { RARE = 2048 }; /* documents of a type that are always looked up */

static enum fc_err find_mark(struct fc_replica *replica, const struct fc_query_document *document,
                             struct fc_news_mark *mark)
{
    struct fc_buf row = {0};
    struct fc_entry entry;
    struct fc_news news;
    enum fc_err err =
        fc_replica_entry(replica, &document->participant, &document->key_hash, &row, &entry);
    if (err == FC_OK)
        err = fc_replica_news_arrival(replica, &document->participant, entry.version, &news);
    if (err == FC_OK)
        *mark = (struct fc_news_mark){news.index, entry.version, document->key_hash};
    fc_buf_finish(&row);
    return err;
}

/* The documents that have this type. */
static enum fc_err open_matches(struct fc_replica *replica, struct fc_span type,
                                struct fc_query *query, struct fc_query_matches *matches)
{
    static const char *const typed[] = {"did", "dataset", "data service"};
    const char *kind = NULL;
    bool gaia_x = fc_span_eq(type, fc_span_str("eu.gaia-x.credential"));
    size_t count = gaia_x                                  ? 0
                   : fc_ces_type_find(type, &kind) && kind ? 1
                                                           : sizeof typed / sizeof *typed;
    fc_query_init(query);
    if (type.len == 0)
        return fc_query_matches_open(replica, query, matches);
    enum fc_err err = count > 0 ? fc_query_clause(query, !kind) : FC_OK;
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        err = fc_query_term(query, FC_QUERY_KIND, FC_QUERY_EQUAL,
                            fc_span_str(kind ? kind : typed[i]));
    }
    err = err == FC_OK ? fc_query_matches_open(replica, query, matches) : err;
    if (err == FC_OK && (err = fc_identifiers_keep_gaia_x(matches, gaia_x)) != FC_OK)
        fc_query_matches_close(matches);
    return err;
}

static enum fc_err find_marks(struct fc_replica *replica, const struct fc_query_matches *matches,
                              const struct fc_news_search *search, size_t max,
                              struct fc_news_mark *marks, size_t *count)
{
    const struct fc_key_order order = {
        .by_time = true, .by_arrival = true, .few = FC_KEY_ORDER_FEW};
    struct fc_docs *docs = NULL;
    struct fc_query_document *page = calloc(max, sizeof *page);
    enum fc_err err = page ? fc_identifiers_with_content(matches, &docs) : FC_E_NOMEM;
    if (err == FC_OK && search->after.index > 0)
        err = fc_key_order_keep_after(matches, &search->after, order.few, docs);
    if (err == FC_OK && fc_docs_count(docs) > search->skip) {
        uint64_t rest = fc_docs_count(docs) - search->skip;
        *count = rest < max ? (size_t)rest : max;
        err = fc_key_order_page(matches, docs, order, search->skip, *count, page);
    }
    for (size_t i = 0; err == FC_OK && i < *count; i++)
        err = find_mark(replica, &page[i], &marks[i]);
    fc_docs_destroy(docs);
    free(page);
    return err;
}

/* A damaged feed has no events, but may have documents in the index. */
static enum fc_err check_feed(void *ctx, const struct fc_feed *feed)
{
    (void)ctx;
    return feed->damaged ? FC_E_CORRUPT : FC_OK;
}

/* Writes the marks of up to `max` events, in order. After any error, read the arrivals instead. */
static enum fc_err news_of_kind(struct fc_replica *replica, const struct fc_news_search *search,
                                size_t max, struct fc_news_mark *marks, size_t *count)
{
    struct fc_query query;
    struct fc_query_matches matches;
    *count = 0;
    enum fc_err err = search->far || search->type.len > 0
                          ? open_matches(replica, search->type, &query, &matches)
                          : FC_E_BOUND;
    if (err != FC_OK)
        return err;
    err = search->far || matches.count <= RARE ? fc_replica_feeds(replica, check_feed, NULL)
                                               : FC_E_BOUND;
    err = err == FC_OK ? find_marks(replica, &matches, search, max, marks, count) : err;
    fc_query_matches_close(&matches);
    return err;
}

/* The mark just before an entry's own. */
static struct fc_news_mark mark_before(struct fc_news_mark mark)
{
    size_t i = sizeof mark.key_hash.b;
    while (i > 0 && mark.key_hash.b[--i]-- == 0) {
    }
    return mark;
}

struct visit {
    struct fc_news_mark wanted;
    struct page *page;
    enum fc_err err; /* of each_news */
};

static enum fc_err visit_first(void *ctx, const struct fc_news *news)
{
    struct visit *visit = ctx;
    bool wanted = news->index == visit->wanted.index &&
                  news->entry.version == visit->wanted.version &&
                  fc_hash_eq(&news->entry.key_hash, &visit->wanted.key_hash);
    visit->err = wanted ? each_news(visit->page, news) : FC_OK;
    return FC_E_CLOSED;
}

/* Writes the event at one mark, if there is one. */
static enum fc_err news_at(struct page *page, const struct fc_news_mark *mark)
{
    struct visit visit = {*mark, page, FC_OK};
    const struct fc_news_mark before = mark_before(*mark);
    enum fc_err err = fc_replica_news(page->replica, &before, visit_first, &visit);
    return err == FC_E_CLOSED ? visit.err : err;
}

/* Writes the events that the search index finds, or else reads on for one slice. */
static enum fc_err add_events(struct page *page)
{
    const struct fc_news_search search = {page->type, page->after, page->skip,
                                          page->skip + page->read > NEAR_EVENTS};
    struct fc_news_mark marks[PAGE_MAX];
    size_t wanted = page->max - page->count, count;
    if (page->unindexed || news_of_kind(page->replica, &search, wanted, marks, &count) != FC_OK) {
        page->unindexed = search.far;
        page->until_us = fc_clock_mono_us() + FC_HTTP_SLICE_US;
        return fc_replica_news(page->replica, &search.after, each_news, page);
    }
    page->skip = 0;
    page->until_us = UINT64_MAX;
    for (size_t i = 0; i < count; i++) {
        enum fc_err err = news_at(page, &marks[i]);
        if (err != FC_OK) {
            return err;
        }
        page->after = marks[i];
    }
    return count < wanted ? FC_OK : FC_E_AGAIN;
}

/* One slice; then the answer, or a moment for others. */
static void go_on(struct fc_http_call *call)
{
    struct page *page = fc_http_kept(call);
    page->replica = fc_http_replica(call);
    if (!page->replica) {
        return;
    }
    const char *kind = NULL;
    enum fc_err err = FC_OK;
    if (page->type.len == 0 || fc_ces_type_find(page->type, &kind)) {
        err = add_events(page);
    }
    if (err == FC_E_AGAIN && !page->full && !fc_http_stopping(call)) {
        fc_http_pause(call, go_on);
    } else if (err == FC_OK || page->full) {
        fc_json_end(page->json);
        fc_http_reply_json(call, 200, page->json);
        page->json = NULL;
    } else {
        fc_http_fail_err(call, err, "the events cannot be read");
    }
}

static void list(struct fc_http_call *call, enum fc_ces_form form)
{
    struct fc_replica *replica = fc_http_replica(call);
    struct page *page = replica ? fc_http_keep_new(call, sizeof *page, page_destroy) : NULL;
    if (!page) {
        return;
    }
    page->form = form;
    page->replica = replica;
    page->json = fc_json_create();
    fc_json_array(page->json, NULL);
    if (read_page(call, page)) {
        go_on(call);
    }
}

static void list_v1(struct fc_http_call *call)
{
    list(call, FC_CES_V1);
}

static void list_v2(struct fc_http_call *call)
{
    list(call, FC_CES_V2);
}

/* -- one event --------------------------------------------------------------------------------- */

static void get(struct fc_http_call *call, enum fc_ces_form form)
{
    struct page page = {
        .form = form, .max = UINT64_MAX, .until_us = UINT64_MAX, .replica = fc_http_replica(call)};
    struct fc_buf hold = {0};
    struct fc_news news;
    struct fc_ces_id id;
    if (!page.replica) {
        return;
    }
    enum fc_err err = fc_ces_id_read(fc_http_param(call, "id"), &id);
    if (err == FC_OK) {
        err = fc_arrival_position_check(page.replica, id.epoch, id.mark.index);
        err = err == FC_E_UNKNOWN || err == FC_E_STALE ? FC_E_MISSING : err;
    }
    if (err == FC_OK) {
        err = fc_replica_news_arrival(page.replica, &id.participant, id.mark.version, &news);
    }
    if (err == FC_OK) {
        err =
            fc_replica_entry(page.replica, &id.participant, &id.mark.key_hash, &hold, &news.entry);
    }
    if (err == FC_OK && news.entry.version == id.mark.version) {
        news.index = id.mark.index;
        page.json = fc_json_create();
        err = each_news(&page, &news);
    }
    if (err == FC_OK && page.count == 1) {
        fc_http_reply_json(call, 200, page.json);
        page.json = NULL;
    } else if (err == FC_OK || err == FC_E_MISSING || err == FC_E_FORMAT) {
        fc_http_fail(call, 404, "MISSING", "The event does not exist, or no longer exists.");
    } else {
        fc_http_fail_err(call, err, "the event cannot be read");
    }
    fc_json_destroy(page.json);
    fc_buf_finish(&page.content);
    fc_buf_finish(&hold);
}

static void get_v1(struct fc_http_call *call)
{
    get(call, FC_CES_V1);
}

static void get_v2(struct fc_http_call *call)
{
    get(call, FC_CES_V2);
}

/* -- publishing -------------------------------------------------------------------------------- */

struct posting {
    struct fc_hash participant, key_hash;
    bool v2;
};

static void refuse_known(struct fc_http_call *call)
{
    fc_http_fail(call, 409, "KNOWN", "The feed already contains this exact document.");
}

static void posted(struct fc_http_call *call, enum fc_err code, struct fc_span text,
                   struct fc_span body)
{
    const struct posting *posting = fc_http_kept(call);
    struct fc_replica *replica = code == FC_OK ? fc_http_replica(call) : NULL;
    struct fc_buf hold = {0}, none = {0};
    struct fc_entry entry;
    struct fc_news news;
    char id[FC_CES_ID_BYTES], location[FC_CES_ID_BYTES + 32];
    if (code != FC_OK) {
        fc_http_fail(call, fc_http_status_of(code), fc_err_name(code), "%.*s.",
                     (int)(text.len ? text.len : strlen(fc_err_text(code))),
                     text.len ? (const char *)text.data : fc_err_text(code));
        return;
    }
    if (!replica) {
        return;
    }
    if (fc_write_changed(body) == 0) {
        refuse_known(call);
        return;
    }
    enum fc_err err =
        fc_replica_entry(replica, &posting->participant, &posting->key_hash, &hold, &entry);
    if (err == FC_OK) {
        err = fc_replica_news_arrival(replica, &posting->participant, entry.version, &news);
    }
    uint64_t epoch = 0;
    if (err == FC_OK) {
        err = fc_arrival_tagged_epoch(replica, news.index, &epoch);
    }
    if (err == FC_OK) {
        struct fc_ces_id made = {
            epoch, {news.index, entry.version, entry.key_hash}, posting->participant};
        snprintf(location, sizeof location, "%s/credentials-events/%s", posting->v2 ? "/v2" : "",
                 fc_ces_id_write(&made, id));
        fc_http_set(call, "Location", location);
    }
    fc_buf_finish(&hold);
    (void)fc_http_warn_of_keyless(call, &posting->participant, fc_http_audience(call)->group);
    fc_http_reply(call, 201, "application/json", &none);
}

static void publish(struct fc_http_call *call, struct fc_replica *replica, struct posting *posting,
                    const struct fc_ces_event *event)
{
    struct fc_document document = {.key = NULL};
    struct fc_error fault;
    struct fc_buf hold = {0};
    struct fc_span content;
    enum fc_err err = fc_documents_single(fc_buf_span(&event->content), &hold, &content, &fault);
    if (err == FC_OK) {
        err = fc_document_read(content, &document, &fault);
    }
    if (err == FC_OK) {
        err = fc_one_offer_check(NULL, content, &document, &fault);
    }
    if (err != FC_OK) {
        fc_http_fail(call, 400, fc_err_name(err), "Invalid document in the event: %s.",
                     fault.text[0] ? fault.text : fc_err_text(err));
    } else {
        struct fc_op op = {.kind = FC_OP_PUT,
                           .key = fc_span_str(document.key),
                           .media_type = fc_span_str(document.media_type),
                           .size = content.len,
                           .status = FC_STATUS_ACTIVE};
        posting->key_hash = fc_key_hash(op.key);
        if (fc_interop_holds(call, replica, &posting->participant, &posting->key_hash, content)) {
            refuse_known(call);
        } else if (fc_http_conforms_if_strict(call, content)) {
            const struct fc_write write = {.participant = posting->participant,
                                           .audience.otherwise = FC_AUDIENCE_PUBLIC_IF_NEW,
                                           .ops = &op,
                                           .op_count = 1};
            fc_interop_put(call, write, content, posted);
        }
    }
    fc_document_finish(&document);
    fc_buf_finish(&hold);
}

static bool authorize(struct fc_http_call *call, struct fc_replica *replica,
                      struct fc_hash *participant)
{
    enum fc_err err = fc_interop_caller(call, replica, participant);
    if (err == FC_OK) {
        return true;
    }
    if (err == FC_E_DENIED) {
        fc_http_set(call, "WWW-Authenticate", "Bearer realm=\"fedcat\"");
        fc_http_fail(call, 401, "TOKEN", "A valid bearer token is required.");
    } else if (err == FC_E_PERMISSION) {
        fc_http_fail(call, 403, "TOKEN",
                     "The token is not valid for the feed that \"participant\" specifies.");
    } else {
        fc_http_fail(call, 400, "QUERY", "\"participant\" must be 64 hexadecimal digits.");
    }
    return false;
}

static void post(struct fc_http_call *call)
{
    struct fc_json_value *value = NULL;
    struct fc_error at = {0};
    struct fc_ces_event event = {.id = NULL};
    struct fc_replica *replica = fc_http_replica(call);
    struct posting *posting = replica ? fc_http_keep_new(call, sizeof *posting, free) : NULL;
    struct fc_error fault;
    if (!posting) {
        return;
    }
    struct fc_span path = fc_http_path(call);
    posting->v2 = path.len > 3 && memcmp(path.data, "/v2", 3) == 0;
    if (!authorize(call, replica, &posting->participant)) {
        return;
    }
    enum fc_err err = fc_json_parse(fc_http_body(call), &value, &at);
    if (err != FC_OK) {
        fc_http_fail(call, 400, fc_err_name(err),
                     "The body is not valid JSON: line %u, column %u: %s.", at.line, at.column,
                     at.text);
    } else if (fc_json_get(value, "for")) {
        fc_http_fail(call, 400, "EVENT", "\"for\" belongs in the URL, not in the event.");
    } else if (fc_ces_event_read(value, &event, &fault) != FC_OK) {
        fc_http_fail(call, 400, "EVENT", "%s.", fault.text[0] ? fault.text : "out of memory");
    } else if (event.content.len == 0) {
        fc_http_fail(
            call, 400, "POINTER",
            "The event only references a credential. Send the credential itself in data_base64.");
    } else {
        publish(call, replica, posting, &event);
    }
    fc_ces_event_finish(&event);
    fc_json_free(value);
}

static const char *const post_parameters[] = {"participant", "strict", "for", "public", NULL};

static const struct fc_http_route routes[] = {
    {FC_HTTP_GET, "/credentials-events", list_v1, 0, 0},
    {FC_HTTP_POST, "/credentials-events", post, BODY_BYTES_MAX, FC_HTTP_PUBLISHER, post_parameters},
    {FC_HTTP_GET, "/credentials-events/{id}", get_v1, 0, 0},
    {FC_HTTP_GET, "/v2/credentials-events", list_v2, 0, 0},
    {FC_HTTP_POST, "/v2/credentials-events", post, BODY_BYTES_MAX, FC_HTTP_PUBLISHER,
     post_parameters},
    {FC_HTTP_GET, "/v2/credentials-events/{id}", get_v2, 0, 0},
};
const struct fc_http_group fc_ces_group = {"ces", routes, sizeof routes / sizeof routes[0]};
