/* Search feeds: Atom (RFC 4287, paged as in RFC 5005) and JSON Feed 1.1. Entries are ordered by
 * arrival at this node, newest first, and have the same id on every node. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/control/i18n/stated_by.h"
#include "node/control/i18n/title.h"
#include "node/control/rpc/entry_warnings.h"
#include "node/control/rpc/signature.h"
#include "node/http/html/entry_times.h"
#include "node/http/html/pages.h"
#include "node/http/server/request_options.h"
#include "node/http/syntax/text.h"
#include "store/core/record/restricted.h"
#include "store/core/replica/news.h"
#include "store/util/append.h"
#include "store/util/date.h"
#include "store/util/url.h"

enum {
    ITEMS_DEFAULT = 50,
    /* An HTTP date has whole seconds, so Last-Modified is sent only when it is this old: nothing
     * more can then arrive within the same second. */
    SETTLED_MS = 2000,
    ADDRESS_BYTES = FC_HTTP_BASE_BYTES + 64,
};

/* The Atom or JSON feed being built. It is unrelated to a participant's feed of entries. */
struct feed {
    struct fc_http_call *call;
    struct fc_replica *replica;
    char base[FC_HTTP_BASE_BYTES], id[192]; /* this server's base URL, and the feed's URN */
    const char *path;                       /* of the route, which depends on the format */
    struct fc_buf query;                    /* "q=storage&country=FR" */
    struct fc_buf title;
    struct fc_buf self, next; /* URLs; next is empty on the last page */
    uint64_t limit;           /* the most hits on one page */
    struct fc_query_result *result;
    uint32_t count;       /* how many of the result's hits are listed; see run_query */
    uint64_t *changed_ms; /* for each listed hit, when its entry last changed */
};

static void finish_feed(struct feed *feed)
{
    struct fc_buf *texts[] = {&feed->query, &feed->title, &feed->self, &feed->next};
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++)
        fc_buf_finish(texts[i]);
    fc_query_result_destroy(feed->result);
    free(feed->changed_ms);
}

/* -- common to both formats -------------------------------------------------------------------- */

/* Builds the feed's title and id from the federation and the query. */
static void set_title_and_id(struct feed *feed)
{
    bool disputed;
    struct fc_span text;
    const struct fc_held *charter = fc_ledger_charter(fc_replica_ledger(feed->replica), &disputed);
    struct fc_span name = charter ? charter->charter.name : fc_span_str("fedcat");
    struct fc_hash federation = fc_replica_federation(feed->replica);
    struct fc_hash query = fc_hash("fedcat.search.1", fc_buf_span(&feed->query));
    char search[33];
    fc_buf_append(&feed->title, name.data, name.len);
    if (fc_http_query(feed->call, "q", &text) && text.len > 0) {
        fc_buf_append(&feed->title, ": ", 2);
        fc_buf_append(&feed->title, text.data, text.len);
    }
    fc_hex(query.b, 16, search);
    snprintf(feed->id, sizeof feed->id, "urn:fedcat:search:%s:%s", fc_hex_of(&federation), search);
}

static void put_feed_url(struct feed *feed, struct fc_buf *out, struct fc_span cursor)
{
    fc_buf_format(out, "%s%s", feed->base, feed->path);
    const char *separator = "?";
    if (feed->query.len > 0) {
        fc_buf_format(out, "?%.*s", FC_SPAN_ARGS(feed->query));
        separator = "&";
    }
    if (feed->limit != ITEMS_DEFAULT) {
        fc_buf_format(out, "%slimit=%u", separator, (unsigned)feed->limit);
        separator = "&";
    }
    if (cursor.len > 0) {
        fc_buf_format(out, "%scursor=", separator);
        fc_percent_encode(cursor, out);
    }
}

/* When a hit last changed. If that is too long ago to be known, uses the date of its participant's
 * certificate, so that it does not reappear as new. */
static uint64_t changed_ms(struct feed *feed, struct fc_entry_times *times,
                           const struct fc_query_hit *hit)
{
    struct fc_participant participant;
    uint64_t time_ms =
        fc_entry_times_changed_ms(times, feed->replica, &hit->participant, hit->version);
    if (time_ms == 0 && fc_ledger_participant(fc_replica_ledger(feed->replica), &hit->participant,
                                              &participant) == FC_OK) {
        time_ms = participant.certificate->certificate.not_before_ms;
    }
    return time_ms;
}

static void entry_id(const struct fc_query_hit *hit, char out[192])
{
    snprintf(out, 192, "urn:fedcat:entry:%s:%s", fc_hex_of(&hit->participant),
             fc_hex_of(&hit->key_hash));
}

static char *entry_url(const struct feed *feed, const struct fc_query_hit *hit,
                       char out[FC_HTTP_BASE_BYTES + FC_API_PAGE_PATH_BYTES])
{
    char path[FC_API_PAGE_PATH_BYTES];
    snprintf(out, FC_HTTP_BASE_BYTES + FC_API_PAGE_PATH_BYTES, "%s%s", feed->base,
             fc_api_page_path(&hit->participant, &hit->key_hash, path));
    return out;
}

static struct fc_span title_of(const struct fc_query_hit *hit)
{
    return hit->name.text.len ? hit->name.text : hit->key;
}

static struct fc_span author_of(const struct fc_query_hit *hit)
{
    return fc_title_provider(hit->provider, hit->member);
}

/* Whether a member has copied the offer from its author. As on the page, datasets are not marked,
 * because nearly all of them are copies. */
static bool is_copy(const struct fc_query_hit *hit)
{
    return hit->origin == FC_OFFER_COPY &&
           (hit->list.len > 0 || fc_span_eq(hit->kind, fc_span_str("service")));
}

/* Feed readers show the provider as the author, and seldom a contributor or a tag. So the text of a
 * copy says whose words it is. */
static void append_summary(const struct fc_query_hit *hit, struct fc_buf *out)
{
    fc_buf_append(out, hit->snippet.text.data, hit->snippet.text.len);
    if (!is_copy(hit))
        return;
    if (hit->snippet.text.len > 0)
        fc_buf_text(out, " – ");
    fc_stated_by_append(fc_words_choose("en"), hit->origin, hit->member, out);
}

/* Atom's categories, which JSON Feed calls tags: the kind, then "copy" and the hit's warnings. */
struct tags {
    struct fc_span items[2 + FC_WARNINGS];
    size_t count;
};

static struct tags tags_of(const struct feed *feed, const struct fc_query_hit *hit)
{
    const uint32_t warnings = fc_warnings_of_hit(feed->replica, hit, fc_http_now_ms(feed->call));
    struct tags tags = {};
    if (hit->kind.len > 0)
        tags.items[tags.count++] = hit->kind;
    if (is_copy(hit))
        tags.items[tags.count++] = fc_span_str("copy");
    for (unsigned i = 0; i < FC_WARNINGS; i++)
        if (warnings & (1U << i))
            tags.items[tags.count++] = fc_span_str(fc_warnings[i].name);
    return tags;
}

/* -- Atom -------------------------------------------------------------------------------------- */

static void put_atom_entry(const struct feed *feed, uint32_t i, struct fc_buf *out)
{
    const struct fc_query_hit *hit = &feed->result->hits[i];
    char id[192], time[FC_DATE_TEXT_BYTES], url[FC_HTTP_BASE_BYTES + FC_API_PAGE_PATH_BYTES];
    entry_id(hit, id);
    fc_markup(out, nullptr,
              "<entry>\n<id>%s</id>\n<title>%.*s</title>\n<updated>%s</updated>\n"
              "<link rel=\"alternate\" type=\"text/html\" href=\"%s\"/>\n"
              "<author><name>%.*s</name></author>\n",
              id, FC_SPAN_ARGS(title_of(hit)), fc_date_text(feed->changed_ms[i], time),
              entry_url(feed, hit, url), FC_SPAN_ARGS(author_of(hit)));
    const struct tags tags = tags_of(feed, hit);
    for (size_t k = 0; k < tags.count; k++)
        fc_markup(out, nullptr, "<category term=\"%.*s\"/>\n", FC_SPAN_ARGS(tags.items[k]));
    if (is_copy(hit))
        fc_markup(out, nullptr, "<contributor><name>%.*s</name></contributor>\n",
                  FC_SPAN_ARGS(hit->member));
    struct fc_buf summary = {};
    append_summary(hit, &summary);
    if (summary.len > 0)
        fc_markup(out, nullptr, "<summary>%.*s</summary>\n", FC_SPAN_ARGS(summary));
    out->failed |= summary.failed;
    fc_buf_finish(&summary);
    fc_markup(out, nullptr, "</entry>\n");
}

static void put_atom(const struct feed *feed, struct fc_buf *out)
{
    uint64_t newest_ms = 0;
    char time[FC_DATE_TEXT_BYTES];
    for (uint32_t i = 0; i < feed->count; i++)
        newest_ms = feed->changed_ms[i] > newest_ms ? feed->changed_ms[i] : newest_ms;
    fc_markup(out, nullptr,
              "<?xml version=\"1.0\" encoding=\"utf-8\"?>\n"
              "<feed xmlns=\"http://www.w3.org/2005/Atom\">\n<id>%s</id>\n<title>%.*s</title>\n"
              "<updated>%s</updated>\n<author><name>fedcat</name></author>\n"
              "<generator version=\"" FEDCAT_VERSION "\">fedcat</generator>\n"
              "<link rel=\"self\" type=\"application/atom+xml\" href=\"%.*s\"/>\n"
              "<link rel=\"alternate\" type=\"text/html\" href=\"%s/search%s%.*s\"/>\n",
              feed->id, FC_SPAN_ARGS(feed->title), fc_date_text(newest_ms, time),
              FC_SPAN_ARGS(feed->self), feed->base, feed->query.len ? "?" : "",
              FC_SPAN_ARGS(feed->query));
    if (feed->next.len > 0) {
        fc_markup(out, nullptr,
                  "<link rel=\"next\" type=\"application/atom+xml\" href=\"%.*s\"/>\n",
                  FC_SPAN_ARGS(feed->next));
    }
    for (uint32_t i = 0; i < feed->count; i++)
        put_atom_entry(feed, i, out);
    fc_markup(out, nullptr, "</feed>\n");
}

/* -- JSON Feed --------------------------------------------------------------------------------- */

static void put_json_item(struct fc_json *json, const struct feed *feed, uint32_t i)
{
    const struct fc_query_hit *hit = &feed->result->hits[i];
    char id[192], url[FC_HTTP_BASE_BYTES + FC_API_PAGE_PATH_BYTES];
    entry_id(hit, id);
    fc_json_object(json, nullptr);
    fc_json_text(json, "id", id);
    fc_json_text(json, "url", entry_url(feed, hit, url));
    fc_json_span(json, "title", title_of(hit));
    struct fc_buf summary = {};
    append_summary(hit, &summary);
    fc_json_span(json, "content_text", fc_buf_span(&summary));
    fc_buf_finish(&summary);
    fc_json_time(json, "date_modified", feed->changed_ms[i]);
    fc_json_array(json, "authors");
    fc_json_object(json, nullptr);
    fc_json_span(json, "name", author_of(hit));
    fc_json_end(json);
    fc_json_end(json);
    const struct tags tags = tags_of(feed, hit);
    if (tags.count > 0) {
        fc_json_array(json, "tags");
        for (size_t k = 0; k < tags.count; k++)
            fc_json_span(json, nullptr, tags.items[k]);
        fc_json_end(json);
    }
    fc_json_end(json);
}

static void put_json(const struct feed *feed, struct fc_buf *out)
{
    struct fc_buf page = {};
    struct fc_json *json = fc_json_create();
    fc_markup(&page, nullptr, "%s/search", feed->base);
    if (feed->query.len > 0)
        fc_buf_append(&page, "?", 1);
    fc_buf_append(&page, feed->query.data, feed->query.len);

    fc_json_object(json, nullptr);
    fc_json_text(json, "version", "https://jsonfeed.org/version/1.1");
    fc_json_span(json, "title", fc_buf_span(&feed->title));
    fc_json_span(json, "home_page_url", fc_buf_span(&page));
    fc_json_span(json, "feed_url", fc_buf_span(&feed->self));
    if (feed->next.len > 0)
        fc_json_span(json, "next_url", fc_buf_span(&feed->next));
    fc_json_array(json, "items");
    for (uint32_t i = 0; i < feed->count; i++)
        put_json_item(json, feed, i);
    fc_json_end(json);
    fc_json_end(json);
    if (fc_json_write(json, out) != FC_OK)
        out->failed = true;
    fc_json_destroy(json);
    fc_buf_finish(&page);
}

/* -- responding -------------------------------------------------------------------------------- */

/* Returns the latest time at which one of the listed entries arrived at this node. The replica logs
 * only recent arrivals. For an entry that is no longer in that log, the time at which its
 * participant's head was accepted is used. */
static uint64_t last_arrival_ms(const struct feed *feed)
{
    uint64_t last_ms = 0;
    struct fc_news arrival;
    for (uint32_t i = 0; i < feed->count; i++) {
        const struct fc_query_hit *hit = &feed->result->hits[i];
        uint64_t at_ms = hit->accepted_ms;
        if (fc_replica_news_arrival(feed->replica, &hit->participant, hit->version, &arrival) ==
            FC_OK)
            at_ms = arrival.accepted_ms;
        if (at_ms > last_ms)
            last_ms = at_ms;
    }
    return last_ms;
}

/* Sets ETag and Last-Modified, and evaluates If-Modified-Since unless the request has
 * If-None-Match. */
static void set_validators(const struct feed *feed, struct fc_span body)
{
    struct fc_http_call *call = feed->call;
    /* A search that filters by verdict gets no date, because verdicts change without any
     * arrival. */
    uint64_t modified_ms = feed->result->by_verdict ? 0 : last_arrival_ms(feed), since_ms;
    char etag[33], date[FC_DATE_TEXT_BYTES];
    const char *since = fc_http_header(call, "If-Modified-Since");
    fc_hex(fc_hash("fedcat.asset.1", body).b, 16, etag);
    if (modified_ms > 0 && modified_ms + SETTLED_MS < fc_http_now_ms(call))
        fc_http_set(call, "Last-Modified", fc_http_date(modified_ms, date));
    else
        modified_ms = 0;
    fc_http_etag(call, etag);
    if (!fc_http_header(call, "If-None-Match") && since && modified_ms > 0 &&
        fc_http_date_read(since, &since_ms) && modified_ms / 1000 <= since_ms / 1000) {
        fc_http_held(call); /* the response becomes 304 Not Modified */
    }
}

/* Adds the request's text and filters to `query`. Returns false if one of them is invalid. */
static bool read_search(const struct fc_http_call *call, struct fc_query *query,
                        struct fc_search_filters *filters)
{
    struct fc_span text;
    struct fc_query_fault error;
    query->now_ms = fc_http_now_ms(call);
    if (fc_http_query(call, "q", &text) && text.len > 0) {
        fc_search_query_string_add(filters->address, "q", text);
        if (fc_query_parse(query, text, &error) != FC_OK) {
            (void)snprintf(filters->fault, sizeof filters->fault, "\"q\": %s.", error.text);
            return false;
        }
    }
    return fc_request_filters(call, query, filters);
}

/* Parses and runs the query. Returns false if it has answered the call with an error. */
static bool run_query(struct feed *feed)
{
    static const char *const names[] = {FC_SEARCH_FILTER_NAMES "q", "limit", "cursor", "lang",
                                        nullptr};
    struct fc_http_call *call = feed->call;
    struct fc_query query;
    fc_query_init(&query);
    query.sort = FC_QUERY_NEWEST;
    if (!fc_http_query_only(call, names) ||
        !fc_http_query_count(call, "limit", FC_QUERY_LIMIT_MAX, &feed->limit)) {
        return false;
    }
    /* Reading the parameters also writes them, as a query string, to `feed->query`. */
    struct fc_search_filters filters = {.address = &feed->query};
    if (!read_search(call, &query, &filters)) {
        fc_http_fail(call, 400, "QUERY", "%s", filters.fault);
        return false;
    }

    query.sort = FC_QUERY_NEWEST; /* overrides any sort in the query text */
    query.is_for_feed = true;
    query.limit = (uint32_t)feed->limit;
    query.now_ms = fc_http_now_ms(call);
    (void)fc_http_query(call, "cursor", &query.cursor);
    enum fc_err err = fc_query_run(feed->replica, &query, &feed->result);
    if (err == FC_E_STALE || err == FC_E_FORMAT) {
        fc_http_fail(call, err == FC_E_STALE ? 410 : 400, "CURSOR",
                     "The cursor is invalid or has expired. Start again from the first page.");
    } else if (err == FC_E_MISSING) {
        fc_http_fail_index(call, feed->replica);
    } else if (err != FC_OK) {
        fc_http_fail_err(call, err, "the search failed");
    }

    /* The feed ends before the first hit that matches only some of the words, or that is an
     * encrypted entry. */
    while (err == FC_OK && feed->count < feed->result->hit_count &&
           !feed->result->hits[feed->count].partial &&
           !fc_restricted_is(feed->result->hits[feed->count].key)) {
        feed->count++;
    }
    put_feed_url(feed, &feed->self, query.cursor);
    return err == FC_OK;
}

static void reply_with_feed(struct feed *feed, const char *media_type,
                            void (*render)(const struct feed *feed, struct fc_buf *out))
{
    struct fc_entry_times times = {.known = false};
    struct fc_buf body = {};
    feed->changed_ms = calloc(feed->count + 1, sizeof *feed->changed_ms);
    if (!feed->changed_ms) {
        fc_http_fail_err(feed->call, FC_E_NOMEM, nullptr);
        return;
    }
    for (uint32_t i = 0; i < feed->count; i++)
        feed->changed_ms[i] = changed_ms(feed, &times, &feed->result->hits[i]);

    if (feed->result->next.len > 0)
        put_feed_url(feed, &feed->next, feed->result->next);
    set_title_and_id(feed);
    render(feed, &body);
    fc_http_set(feed->call, "Cache-Control", "no-cache");
    set_validators(feed, fc_buf_span(&body));
    fc_http_reply(feed->call, 200, media_type, &body);
}

static void serve_feed(struct fc_http_call *call, const char *path, const char *media_type,
                       void (*render)(const struct feed *feed, struct fc_buf *out))
{
    struct feed feed = {.call = call, .path = path, .limit = ITEMS_DEFAULT};
    feed.replica = fc_http_replica(call);
    fc_http_base(call, feed.base);
    if (feed.replica && run_query(&feed))
        reply_with_feed(&feed, media_type, render);
    finish_feed(&feed);
}

static void get_atom(struct fc_http_call *call)
{
    serve_feed(call, "/v1/search.atom", "application/atom+xml; charset=utf-8", put_atom);
}

static void get_json(struct fc_http_call *call)
{
    serve_feed(call, "/v1/search.json-feed", "application/feed+json; charset=utf-8", put_json);
}

static const struct fc_http_route routes[] = {
    {FC_HTTP_GET, "/v1/search.atom", get_atom, 0, 0},
    {FC_HTTP_GET, "/v1/search.json-feed", get_json, 0, 0},
};

const struct fc_http_group fc_page_feeds = {"feeds", routes, sizeof routes / sizeof routes[0]};
