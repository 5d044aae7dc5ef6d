/* The catalogue as DCAT, page by page, for harvesters: each page is a whole document that names
 * the next (Hydra, and Link). A page is asked for by where the one before ended, so that entries
 * which come or go in between neither hide nor repeat others. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/control/rpc/feed_times.h"
#include "node/formats/dcat_export/export.h"
#include "node/formats/dcat_import/origins.h"
#include "node/http/interop/dcat_lookup.h"
#include "node/http/interop/dcat_selection.h"
#include "node/http/interop/entry_count.h"
#include "node/http/interop/interop.h"
#include "node/http/server/http.h"
#include "node/http/syntax/text.h"
#include "node/os/clock.h"
#include "store/core/record/part.h"
#include "store/util/date.h"
#include "store/util/url.h"

enum {
    PAGE_CONTENT_BYTES = 512 * 1024, /* about 50 ms to convert; the page ends after so many */
    ENTRY_OVERHEAD_BYTES = 256,      /* what an entry counts beyond its content */
    INDEX_WAIT_MS = 10 * 1000,       /* then a page goes out without the agents not yet indexed */
    LOG_WAIT_MS = 5 * 1000,          /* for the changelog to catch up */
    LOG_LOOK_MS = 50,
    COUNTED_ROWS = 50 * 1000, /* a larger catalogue has no total unless the index knows it */
    ADDRESS_BYTES = FC_HTTP_BASE_BYTES + 256,
};

struct format {
    const char *extension;
    enum fc_dcat_syntax syntax;
    const char *media_type; /* NULL: that of the syntax */
};

/* The parameters of a request for a page of /dcat, and the URLs of the pages that go with it. */

struct fc_dcat_request {
    uint64_t limit; /* entries on a page, at least 1 */
    bool profile;   /* no more than the shapes of DCAT-AP allow */
    struct fc_dcat_selection selection;
    struct fc_dcat_position after;
    struct fc_buf parameters; /* all but `page`, encoded, each after an "&" */
};

enum { PAGE_ENTRIES_DEFAULT = 100, PAGE_ENTRIES_MAX = 1000 };

#define PROFILE "dcat-ap"

static bool refuse(struct fc_http_call *call, const char *why)
{
    fc_http_fail(call, 400, "QUERY", "%s", why);
    return false;
}

static void keep(struct fc_dcat_request *request, const char *name, struct fc_span value)
{
    fc_buf_format(&request->parameters, "&%s=", name);
    fc_percent_encode(value, &request->parameters);
}

/* A filter's value without the spaces around it; empty if it is absent. False: it was refused. */
static bool read_filter(struct fc_http_call *call, const char *name, struct fc_span *value)
{
    if (fc_http_query_at(call, name, 1, value)) {
        fc_http_fail(call, 400, "QUERY", "\"%s\" may be given only once.", name);
        return false;
    }
    if (!fc_http_query(call, name, value))
        *value = fc_span_str("");
    while (value->len > 0 && value->data[0] == ' ')
        *value = fc_span(value->data + 1, value->len - 1);
    while (value->len > 0 && value->data[value->len - 1] == ' ')
        value->len--;
    return true;
}

static bool read_time(struct fc_dcat_request *request, struct fc_http_call *call)
{
    struct fc_span value;
    struct fc_date date;
    char text[64];
    if (!read_filter(call, "modified_since", &value))
        return false;
    if (value.len == 0)
        return true;
    size_t len = value.len < sizeof text ? value.len : 0;
    memcpy(text, value.data, len);
    for (size_t i = sizeof "2026-03-31T"; i < len; i++)
        if (text[i] == ' ') /* the "+" of a zone that was not percent-encoded */
            text[i] = '+';
    if (!fc_date_parse(fc_span(text, len), FC_DATE_ISO8601, &date))
        return refuse(call, "\"modified_since\" must be a date or time in ISO 8601, such as "
                            "2026-03-31 or 2026-03-31T10:00:00Z.");
    const int64_t since_ms = fc_date_ms(&date);
    request->selection.by_time = true;
    request->selection.since_ms = since_ms > 0 ? (uint64_t)since_ms : 0;
    keep(request, "modified_since", fc_span(text, len));
    return true;
}

/* So that the matches are the entries that are shown. */
static enum fc_err require_shown(struct fc_query *query)
{
    static const enum fc_status shown[] = {FC_STATUS_ACTIVE, FC_STATUS_DEPRECATED};
    enum fc_err err = fc_query_clause(query, false);
    for (size_t i = 0; i < sizeof shown / sizeof shown[0] && err == FC_OK; i++)
        err = fc_query_term(query, FC_QUERY_STATE, FC_QUERY_EQUAL,
                            fc_span_str(fc_status_name(shown[i])));
    return err;
}

/* Words are not expanded: synonyms and corrections depend on what else is in the catalogue, and so
 * could change between pages. A harvester would not see a warning, so it gets an error instead. */
static bool read_words(struct fc_dcat_request *request, struct fc_http_call *call)
{
    struct fc_span value;
    struct fc_query_fault fault = {0};
    if (!read_filter(call, "q", &value))
        return false;
    if (value.len == 0 || fc_span_eq(value, fc_span_str("*:*")) ||
        fc_span_eq(value, fc_span_str("*")))
        return true; /* CKAN's ways to ask for everything */
    struct fc_query *query = request->selection.query = malloc(sizeof *query);
    if (!query) {
        fc_http_fail_err(call, FC_E_NOMEM, NULL);
        return false;
    }
    fc_query_init(query);
    query->now_ms = fc_http_now_ms(call);
    enum fc_err err = fc_query_parse(query, value, &fault);
    fc_query_demand(query);
    if (err == FC_OK)
        err = require_shown(query);
    if (err != FC_OK || (fault.text[0] && fault.note != FC_QUERY_NOTE_UNKNOWN)) {
        fc_http_fail(call, 400, "QUERY", "\"q\" cannot be used as it is written (%s).",
                     fault.text[0] ? fault.text : fc_err_text(err));
        return false;
    }
    keep(request, "q", value);
    return true;
}

static bool read_form(struct fc_dcat_request *request, struct fc_http_call *call)
{
    struct fc_span profile;
    char limit[24];
    request->profile = fc_http_query(call, "profile", &profile);
    if (request->profile && !fc_span_eq(profile, fc_span_str(PROFILE)))
        return refuse(call, "\"profile\" must be \"" PROFILE
                            "\", or be omitted to get entries with all their properties.");
    if (!fc_http_query_uint(call, "limit", PAGE_ENTRIES_MAX, &request->limit))
        return false;
    request->limit = request->limit ? request->limit : 1;
    snprintf(limit, sizeof limit, "%" PRIu64, request->limit);
    if (request->limit != PAGE_ENTRIES_DEFAULT)
        keep(request, "limit", fc_span_str(limit));
    if (request->profile)
        keep(request, "profile", profile);
    return true;
}

/* False: the call has been answered with an error. Finish the request either way. */
static bool dcat_request_read(struct fc_dcat_request *request, struct fc_http_call *call)
{
    struct fc_span text;
    *request = (struct fc_dcat_request){.limit = PAGE_ENTRIES_DEFAULT};
    if (!read_form(request, call) || !read_time(request, call) || !read_words(request, call))
        return false;
    if (fc_http_query(call, "fq", &text) && text.len > 0)
        return refuse(call, "\"fq\" is not supported here: write filters in \"q\", such as "
                            "q=format:csv.");
    if (!fc_http_query(call, "page", &text) || fc_span_eq(text, fc_span_str("1")) ||
        fc_dcat_position_read(text, &request->selection, &request->after))
        return true;
    return refuse(call, "\"page\" must be the value from the URL of the next page, or be omitted.");
}

static void dcat_request_finish(struct fc_dcat_request *request)
{
    free(request->selection.query);
    fc_buf_finish(&request->parameters);
}

/* The URL of the page after a position (NULL: of the first), such as BASE/dcat/catalog.ttl?page=...
 * The caller frees it. NULL: out of memory. */
static char *dcat_request_url(const struct fc_dcat_request *request, const char *base,
                              const char *extension, const struct fc_dcat_position *after)
{
    char page[FC_DCAT_POSITION_BYTES] = "", *url = NULL;
    struct fc_span rest =
        request->parameters.len ? fc_buf_span(&request->parameters) : fc_span_str("");
    if (after)
        fc_dcat_position_write(after, page);
    if (!page[0] && rest.len > 0)
        rest = fc_span(rest.data + 1, rest.len - 1);
    const char *start = page[0] ? "?page=" : rest.len > 0 ? "?" : "";
    if (fc_buf_check(&request->parameters) != FC_OK ||
        asprintf(&url, "%s/dcat/catalog.%s%s%s%.*s", base, extension, start, page, (int)rest.len,
                 (const char *)rest.data) < 0)
        return NULL;
    return url;
}

struct page {
    struct fc_replica *replica;
    struct format format;
    struct fc_dcat_request request;
    struct fc_dcat_walk walk;
    const char *contexts; /* the operator's folder */
    uint64_t written;
    uint64_t arrival;           /* the last one before the request */
    struct fc_dcat_entry entry; /* what is the same for a feed's entries */
    struct fc_feed_times times;
    uint64_t feed_ms, content_bytes;
    struct fc_dcat_entry *entries; /* of this page; texts in `texts` */
    struct fc_buf *texts;          /* two for each: key and content */
    bool behind;                   /* the index was needed, and was not up to date */
    bool waited;
    uint64_t items; /* of the whole catalogue, if no filter is given */
    bool counted;

    /* while they are counted */
    struct fc_hash participant;
    uint64_t rows;
};

static void page_destroy(void *kept)
{
    struct page *page = kept;
    for (uint64_t i = 0; page->texts && i < 2 * page->request.limit; i++)
        fc_buf_finish(&page->texts[i]);
    dcat_request_finish(&page->request);
    free(page->texts);
    free(page->entries);
    free(page);
}

/* What the catalogue has. */

static enum fc_err count_entry(void *ctx, const struct fc_entry *held)
{
    struct page *page = ctx;
    page->items += fc_dcat_http_shows(page->replica, &page->participant, held);
    return FC_OK;
}

/* FC_E_BOUND: there are too many. */
static enum fc_err count_feed(void *ctx, const struct fc_feed *feed)
{
    struct page *page = ctx;
    page->participant = feed->participant;
    page->rows += feed->entries;
    return page->rows > COUNTED_ROWS
               ? FC_E_BOUND
               : fc_replica_entries(page->replica, &feed->participant, NULL, count_entry, page);
}

/* Gathering a page. */

/* Notes what all entries of a feed have in common. */
static enum fc_err enter_feed(struct page *page, const struct fc_hash *id)
{
    struct fc_participant participant;
    struct fc_feed feed;
    page->entry = (struct fc_dcat_entry){.participant = *id};
    if (fc_ledger_participant(fc_replica_ledger(page->replica), id, &participant) == FC_OK) {
        page->entry.participant_name = participant.certificate->certificate.name;
        page->entry.participant_url = participant.certificate->certificate.url;
    }
    page->times.count = 0;
    enum fc_err err = fc_replica_feed(page->replica, id, &feed);
    if (err != FC_OK)
        return err;
    page->feed_ms = feed.time_ms;
    return fc_feed_times_read(&page->times, page->replica, id);
}

static enum fc_err gather_entry(void *ctx, const struct fc_hash *participant,
                                const struct fc_entry *held)
{
    struct page *page = ctx;
    if (page->written == page->request.limit || page->content_bytes >= PAGE_CONTENT_BYTES)
        return FC_E_AGAIN;
    struct fc_buf *key = &page->texts[2 * page->written], *content = key + 1;
    bool same_feed = page->written > 0 && fc_hash_eq(participant, &page->entry.participant);
    enum fc_err err = same_feed ? FC_OK : enter_feed(page, participant);
    if (err == FC_OK)
        err = fc_replica_content(page->replica, participant, &held->key_hash, content);
    if (err != FC_OK)
        return err == FC_E_MISSING || err == FC_E_WITHHELD ? FC_OK : err;
    fc_buf_append(key, held->key.data, held->key.len);
    uint64_t signed_ms = fc_feed_times_of(&page->times, held->version);
    struct fc_dcat_entry *entry = &page->entries[page->written++];
    *entry = page->entry;
    entry->key = fc_buf_span(key);
    entry->content = fc_buf_span(content);
    entry->key_hash = held->key_hash;
    entry->version = held->version;
    entry->signed_ms = signed_ms ? signed_ms : page->feed_ms;
    if (fc_part_has(held->key, entry->content)) /* parts come with it: that is enough for a page */
        page->content_bytes = PAGE_CONTENT_BYTES;
    page->content_bytes += content->len + ENTRY_OVERHEAD_BYTES;
    return fc_buf_check(key);
}

static enum fc_err gather(struct page *page)
{
    for (uint64_t i = 0; i < 2 * page->request.limit; i++)
        fc_buf_clear(&page->texts[i]);
    page->written = page->content_bytes = 0;
    page->walk =
        (struct fc_dcat_walk){.take = gather_entry, .ctx = page, .at = page->request.after};
    return fc_dcat_selection_walk(&page->request.selection, page->replica, &page->walk);
}

static bool is_filtered(const struct page *page)
{
    return page->request.selection.by_time || page->request.selection.query;
}

/* Writing it. */

static enum fc_err write_page(const struct page *page, const struct fc_dcat_catalog *catalog,
                              const struct fc_dcat_page *frame, FILE *out)
{
    struct fc_dcat_export *dcat = NULL;
    enum fc_err err = fc_dcat_export_create(page->format.syntax, out, catalog, frame, &dcat);
    for (uint64_t i = 0; i < page->written && err == FC_OK; i++)
        err = fc_dcat_export_add(dcat, &page->entries[i]);
    if (err == FC_OK)
        err = fc_dcat_export_end(dcat);
    fc_dcat_export_destroy(dcat);
    return err;
}

/* The catalogue is the federation's. */
static enum fc_err describe(struct page *page, const char *base, const struct fc_dcat_page *frame,
                            FILE *out)
{
    char iri[ADDRESS_BYTES], records[ADDRESS_BYTES], node[ADDRESS_BYTES];
    char federation[FC_DCAT_ORIGIN_BYTES];
    struct fc_hash id = fc_replica_federation(page->replica);
    char title[FC_TEXT_BYTES_MAX + 1] = "Catalogue", text[FC_TEXT_BYTES_MAX + 64];
    bool disputed;
    const struct fc_held *charter = fc_ledger_charter(fc_replica_ledger(page->replica), &disputed);
    if (charter && charter->charter.name.len)
        snprintf(title, sizeof title, "%.*s", (int)charter->charter.name.len,
                 (const char *)charter->charter.name.data);
    snprintf(text, sizeof text, "The catalogue of the federation %s", title);
    snprintf(iri, sizeof iri, "%s/dcat/catalog", base);
    snprintf(records, sizeof records, "%s/v1/participants/", base);
    snprintf(node, sizeof node, "%s/", base);
    struct fc_dcat_http_others others;
    enum fc_err err = fc_dcat_http_others_init(&others, page->replica);
    const struct fc_dcat_catalog catalog = {
        .iri = iri,
        .title = title,
        .description = text,
        .publisher_iri = node,
        .publisher_name = title,
        .record_base = records,
        .separator = "/entries/",
        .record_suffix = "/meta",
        .proof_suffix = "/proof",
        .federation = fc_dcat_origin(&id, federation),
        .contexts = {page->contexts, fc_dcat_http_context, page->replica, {{0}}},
        .others = fc_dcat_http_others(&others),
        .strict = page->request.profile,
    };
    if (err == FC_OK)
        err = write_page(page, &catalog, frame, out);
    page->behind = others.behind;
    fc_dcat_http_others_finish(&others);
    return err;
}

/* How many entries all pages have together. False: finding out would mean reading them all. */
static bool count_items(const struct page *page, uint64_t *items)
{
    bool whole = page->request.after.order == FC_DCAT_AT_START && !page->walk.more;
    *items = page->counted ? page->items : whole ? page->written : page->walk.count;
    return page->counted || whole || page->walk.counted;
}

/* `next`: NULL on the last page. */
static enum fc_err render(struct page *page, const char *base, const char *next,
                          struct fc_buf *body)
{
    const struct fc_dcat_request *request = &page->request;
    char *self = dcat_request_url(request, base, page->format.extension, &request->after);
    char *first = dcat_request_url(request, base, page->format.extension, NULL);
    char *text = NULL;
    size_t len = 0;
    struct fc_dcat_page frame = {
        .collection = first,
        .self = self,
        .first = first,
        .next = next,
        .items_per_page = request->limit,
    };
    frame.uncounted = !count_items(page, &frame.items);
    FILE *out = self && first ? open_memstream(&text, &len) : NULL;
    enum fc_err err = out ? describe(page, base, &frame, out) : FC_E_NOMEM;
    if (out && fclose(out) != 0)
        err = FC_E_NOMEM;
    if (err == FC_OK)
        fc_buf_append(body, text, len);
    free(text);
    free(first);
    free(self);
    return err;
}

static void await_index(struct fc_http_call *call);

static void reply(struct fc_http_call *call, struct page *page)
{
    char base[FC_HTTP_BASE_BYTES], *next = NULL, *link = NULL;
    const struct format *format = &page->format;
    struct fc_buf body = {0};
    fc_http_base(call, base);
    if (page->walk.more)
        next = dcat_request_url(&page->request, base, format->extension, &page->walk.at);
    if (next && asprintf(&link, "<%s>; rel=\"next\"", next) < 0)
        link = NULL;
    enum fc_err err = page->walk.more && !link ? FC_E_NOMEM : render(page, base, next, &body);
    if (err != FC_OK) {
        fc_http_fail_err(call, err, "the catalogue cannot be written");
    } else if (page->behind && !page->waited) {
        fc_http_pause(call, await_index);
    } else {
        if (link)
            fc_http_set(call, "Link", link);
        fc_http_reply(call, 200,
                      format->media_type ? format->media_type : fc_dcat_media_type(format->syntax),
                      &body);
    }
    fc_buf_finish(&body);
    free(link);
    free(next);
}

/* Asking. */

/* Later pages repeat the total of the first. */
static enum fc_err count_catalogue(struct page *page, struct fc_interop *interop)
{
    const unsigned shown = 1u << FC_STATUS_ACTIVE | 1u << FC_STATUS_DEPRECATED;
    page->counted = page->request.after.order != FC_DCAT_AT_START &&
                    fc_interop_dcat_items(interop, &page->items) && page->items != UINT64_MAX;
    if (page->counted)
        return FC_OK;
    enum fc_err err = fc_entry_count_whole(page->replica, shown, &page->items);
    if (err != FC_OK) {
        page->items = page->rows = 0;
        err = fc_replica_feeds(page->replica, count_feed, page);
    }
    page->counted = err == FC_OK;
    fc_interop_set_dcat_items(interop, page->counted ? page->items : UINT64_MAX);
    return err == FC_E_BOUND ? FC_OK : err;
}

static void go_on(struct fc_http_call *call);

/* The changelog is written a moment after the catalogue. A list that depends on it must not end
 * before it has what arrived before the request. True: the call waits, or has been answered. */
static bool awaits_log(struct fc_http_call *call, struct page *page)
{
    bool lags = false;
    if (!page->request.selection.by_time ||
        (page->walk.more && page->walk.at.order == FC_DCAT_BY_TIME))
        return false;
    enum fc_err err = fc_dcat_selection_lags(page->replica, page->arrival, &lags);
    if (err != FC_OK) {
        fc_http_fail_err(call, err, "the catalogue cannot be read");
        return true;
    }
    if (!lags)
        return false;
    if (fc_clock_wall_ms() < fc_http_now_ms(call) + LOG_WAIT_MS && !fc_http_stopping(call)) {
        fc_http_wait(call, fc_replica_arrival_mark(page->replica), LOG_LOOK_MS, go_on);
        return true;
    }
    if (page->written > 0 && page->walk.at.order == FC_DCAT_BY_TIME) {
        page->walk.more = true; /* the rest will follow in the log */
        return false;
    }
    fc_http_set(call, "Retry-After", "30");
    fc_http_fail(call, 503, "AGAIN",
                 "The node is still recording recent changes, which \"modified_since\" needs. "
                 "Try again shortly.");
    return true;
}

static void go_on(struct fc_http_call *call)
{
    struct page *page = fc_http_kept(call);
    struct fc_interop *interop = fc_http_interop(call);
    enum fc_err err = FC_OK;
    page->replica = fc_http_replica(call);
    page->contexts = fc_interop_contexts(interop);
    if (!page->replica)
        return;
    if (!page->waited && !is_filtered(page))
        err = count_catalogue(page, interop);
    if (err == FC_OK)
        err = gather(page);
    if (err == FC_E_MISSING && page->request.selection.query)
        fc_http_fail_index(call, page->replica);
    else if (err == FC_E_STALE)
        fc_http_fail(call, 410, "CURSOR",
                     "The search index was rebuilt since this link was made. Start again from the "
                     "first page.");
    else if (err != FC_OK)
        fc_http_fail_err(call, err, "the catalogue cannot be read");
    else if (!awaits_log(call, page))
        reply(call, page);
}

/* Waits for the search index, and then writes the page once more. */
static void await_index(struct fc_http_call *call)
{
    struct page *page = fc_http_kept(call);
    struct fc_replica *replica = fc_http_replica(call);
    if (!replica || fc_asset_index_waits(call, replica, INDEX_WAIT_MS, await_index))
        return;
    page->waited = true;
    go_on(call);
}

static void give(struct fc_http_call *call, struct format format)
{
    struct page *page = fc_http_keep_new(call, sizeof *page, page_destroy);
    if (!page)
        return;
    page->format = format;
    struct fc_replica *replica =
        dcat_request_read(&page->request, call) ? fc_http_replica(call) : NULL;
    if (!replica)
        return;
    page->arrival = fc_replica_arrival_mark(replica).index;
    page->entries = calloc(page->request.limit, sizeof *page->entries);
    page->texts = calloc(2 * page->request.limit, sizeof *page->texts);
    if (page->entries && page->texts)
        go_on(call);
    else
        fc_http_fail_err(call, FC_E_NOMEM, NULL);
}

static void get_turtle(struct fc_http_call *call)
{
    give(call, (struct format){"ttl", FC_DCAT_TURTLE, NULL});
}

static void get_n3(struct fc_http_call *call)
{
    give(call, (struct format){"n3", FC_DCAT_TURTLE, "text/n3"}); /* Turtle is a subset of N3 */
}

static void get_rdf(struct fc_http_call *call)
{
    give(call, (struct format){"rdf", FC_DCAT_RDF_XML, NULL});
}

static void get_xml(struct fc_http_call *call)
{
    give(call, (struct format){"xml", FC_DCAT_RDF_XML, NULL});
}

static void get_json_ld(struct fc_http_call *call)
{
    give(call, (struct format){"jsonld", FC_DCAT_JSON_LD, NULL});
}

/* Whether JSON-LD is wanted more than Turtle, or as much and named before it. */
static bool wants_json_ld(const char *accept)
{
    const char *json = accept ? strstr(accept, "json") : NULL;
    const char *turtle = accept ? strstr(accept, "turtle") : NULL;
    unsigned plain = fc_accept_weight(accept, "application/json");
    unsigned linked = fc_accept_weight(accept, "application/ld+json");
    unsigned other = fc_accept_weight(accept, "text/turtle");
    unsigned wanted = linked > plain ? linked : plain;
    return wanted > other || (wanted == other && json && (!turtle || json < turtle));
}

/* RDF/XML cannot express every statement, so it loses a tie. Browsers prefer application/xml to
 * anything they do not name: that counts only if nothing else is acceptable. */
static const char *negotiate(const char *accept)
{
    bool json = wants_json_ld(accept);
    unsigned best = fc_accept_weight(accept, json ? "application/ld+json" : "text/turtle");
    unsigned plain = json ? fc_accept_weight(accept, "application/json") : 0;
    best = plain > best ? plain : best;
    unsigned xml = fc_accept_weight(accept, "application/rdf+xml");
    unsigned n3 = fc_accept_weight(accept, "text/n3");
    if (n3 > best && n3 >= xml)
        return "n3";
    if (xml > best ||
        (best == 0 && (fc_accepts(accept, "application/xml") || fc_accepts(accept, "text/xml"))))
        return "rdf";
    return json ? "jsonld" : "ttl";
}

/* On to the one that is asked for. A copy on the way then holds one form under one address. */
static void get_either(struct fc_http_call *call)
{
    struct fc_dcat_request request;
    char base[FC_HTTP_BASE_BYTES];
    if (!dcat_request_read(&request, call)) {
        dcat_request_finish(&request);
        return;
    }
    char *url = dcat_request_url(&request, fc_http_base(call, base),
                                 negotiate(fc_http_header(call, "Accept")), &request.after);
    if (url) {
        fc_http_set(call, "Location", url);
        fc_http_set(call, "Vary", "Accept");
        fc_http_reply_empty(call, 303);
    } else {
        fc_http_fail_err(call, FC_E_NOMEM, NULL);
    }
    free(url);
    dcat_request_finish(&request);
}

static const struct fc_http_route routes[] = {
    {FC_HTTP_GET, "/dcat/catalog.ttl", get_turtle, 0, 0},
    {FC_HTTP_GET, "/dcat/catalog.jsonld", get_json_ld, 0, 0},
    {FC_HTTP_GET, "/dcat/catalog.rdf", get_rdf, 0, 0},
    {FC_HTTP_GET, "/dcat/catalog.xml", get_xml, 0, 0},
    {FC_HTTP_GET, "/dcat/catalog.n3", get_n3, 0, 0},
    {FC_HTTP_GET, "/dcat/catalog", get_either, 0, 0},
    {FC_HTTP_GET, "/dcat", get_either, 0, 0},
};

/* ckanext-dcat checks the status only of the HEAD before each GET. It would read a problem document
 * as JSON-LD without datasets or a next page, and delete all that it has not seen yet. */
static bool misreads(const struct fc_http_call *call, unsigned status)
{
    return (status == 429 || status >= 500) &&
           fc_span_eq(fc_http_path(call), fc_span_str("/dcat/catalog.jsonld"));
}

const struct fc_http_group fc_api_dcat = {"dcat", routes, sizeof routes / sizeof routes[0],
                                          .harvested = true, .misreads = misreads};
