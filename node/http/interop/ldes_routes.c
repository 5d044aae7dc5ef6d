/* HTTP routes of the Linked Data Event Stream (ldes_stream.h), which publishes this node's
 * changelog. The changelog has one "activity" for the last change of each entry, and each activity
 * becomes a "member" of the stream.
 *
 * The stream's pages form a tree of time ranges. The root links to long ranges, called volumes. A
 * volume links to shorter ranges, called parts, and a part contains the members. A page whose range
 * has ended can be cached for ever; a page that still grows is revalidated by its ETag. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "node/http/interop/dcat_lookup.h"
#include "node/http/interop/interop.h"
#include "node/http/interop/ldes_stream.h"
#include "node/http/server/http.h"
#include "node/http/server/paging.h"
#include "node/os/clock.h"
#include "store/core/record/part.h"
#include "store/rdf/write/write.h"

enum { PAGE_CONTENT_BYTES = 512 * 1024 }; /* beyond this, a part continues on another page */

enum format { TRIG, JSON_LD };
static const char *const extensions[] = {[TRIG] = "trig", [JSON_LD] = "jsonld"};

static const char *const media_types[] = {[TRIG] = "application/trig",
                                          [JSON_LD] = "application/ld+json"};

/* The response being built. It lives as long as the request. */
struct page {
    struct fc_http_call *call;
    struct fc_replica *replica;
    enum format format;
    enum fc_activity_level level; /* volume or part; 0 for the root */
    struct fc_activity_range range;
    char base[FC_HTTP_BASE_BYTES], url[FC_LDES_URL_BYTES];
    struct fc_ldes_stream stream;
    struct fc_contexts contexts; /* resolves the JSON-LD contexts that documents refer to */
    /* `etag_input` collects the bytes that are hashed for the ETag. `content` holds the document of
     * the member that is being added. */
    struct fc_buf etag_input, content;
    /* Members up to this time are skipped. It starts as the request's parameter "after", and
     * advances with each member, so that the next time slice or page continues from there. */
    uint64_t after_us;
    uint64_t deadline_us;   /* the end of this time slice, on the monotonic clock */
    uint64_t content_bytes; /* counted towards PAGE_CONTENT_BYTES */
};

static void page_destroy(void *kept)
{
    struct page *page = kept;
    fc_rdf_destroy(page->stream.rdf);
    fc_buf_finish(&page->etag_input);
    fc_buf_finish(&page->content);
    free(page);
}

/* -- writing ----------------------------------------------------------------------------------- */

static enum fc_err write_trig(struct fc_rdf *rdf, FILE *out)
{
    struct fc_rdf_turtle *trig = nullptr;
    enum fc_err err = fc_rdf_trig_create(out, &trig);
    if (err == FC_OK)
        err = fc_rdf_turtle_add(trig, rdf);
    if (err == FC_OK)
        err = fc_rdf_turtle_end(trig);
    fc_rdf_turtle_destroy(trig);
    return err;
}

static void send_page(struct page *page)
{
    struct fc_buf body = {};
    char *text = nullptr;
    size_t len = 0;
    FILE *out = open_memstream(&text, &len);
    enum fc_err err = out ? FC_OK : FC_E_NOMEM;
    fc_rdf_sort(page->stream.rdf);
    if (err == FC_OK) {
        if (page->format == TRIG)
            err = write_trig(page->stream.rdf, out);
        else
            err = fc_rdf_json_print(page->stream.rdf, out);
    }
    if (out && fclose(out) != 0)
        err = FC_E_NOMEM;

    if (err == FC_OK)
        fc_buf_append(&body, text, len);
    free(text);
    if (err == FC_OK)
        fc_http_reply(page->call, 200, media_types[page->format], &body);
    else
        fc_http_fail_err(page->call, err, "the stream cannot be written");
}

/* -- a part's members -------------------------------------------------------------------------- */

/* Reads the document that an activity created or updated into `page->content`, and counts it
 * towards the page's size. */
static enum fc_err read_member_content(struct page *page, const struct fc_activity *activity)
{
    struct fc_buf entry_buf = {};
    struct fc_entry current;
    enum fc_err err = fc_replica_entry(page->replica, &activity->participant, &activity->key_hash,
                                       &entry_buf, &current);
    /* A member must never change. If the entry has changed since this activity, leave the member
     * out; a later member will report the new version. */
    if (err == FC_OK && current.version != activity->version)
        err = FC_E_MISSING;

    fc_buf_clear(&page->content);
    if (err == FC_OK)
        err = fc_replica_content(page->replica, &activity->participant, &activity->key_hash,
                                 &page->content);
    if (err == FC_OK) {
        /* A large dataset that is stored as several entries fills a page. */
        bool is_split = fc_part_has(activity->key, fc_buf_span(&page->content));
        page->content_bytes += is_split ? PAGE_CONTENT_BYTES : page->content.len;
    }
    fc_buf_finish(&entry_buf);
    return err;
}

/* Adds an activity to the page, unless its content is unavailable. Stops the iteration with
 * FC_E_CLOSED when the page is full, and with FC_E_AGAIN when the time slice is over. */
static enum fc_err add_member(void *ctx, const struct fc_activity *activity)
{
    struct page *page = ctx;
    struct fc_dcat_entry entry = {.key = activity->key,
                                  .key_hash = activity->key_hash,
                                  .participant = activity->participant,
                                  .version = activity->version};
    if (activity->time_us <= page->after_us)
        return FC_OK;
    if (page->content_bytes >= PAGE_CONTENT_BYTES) {
        enum fc_err err =
            fc_ldes_link_next_page(&page->stream, page->url, page->range.from_ms, page->after_us);
        return err == FC_OK ? FC_E_CLOSED : err;
    }
    if (fc_clock_mono_us() >= page->deadline_us)
        return FC_E_AGAIN;

    page->after_us = activity->time_us;
    enum fc_err err = FC_OK;
    if (activity->kind != FC_ACTIVITY_DELETE) {
        err = read_member_content(page, activity);
        entry.content = fc_buf_span(&page->content);
    }
    page->contexts.publisher = activity->participant;
    if (err == FC_OK)
        err = fc_ldes_add_member(&page->stream, activity, &entry);
    return err == FC_E_MISSING || err == FC_E_WITHHELD || err == FC_E_CORRUPT ? FC_OK : err;
}

/* Adds members for one time slice. If some remain, pauses the request so that others can run, and
 * is then called again. The page is kept with the call in between, but the replica must be obtained
 * anew each time. */
static void continue_members(struct fc_http_call *call)
{
    struct page *page = fc_http_kept(call);
    page->replica = fc_http_replica(call);
    if (!page->replica)
        return;
    page->contexts = (struct fc_contexts){
        fc_interop_contexts(fc_http_interop(call)), fc_dcat_http_context, page->replica, {{0}}};
    page->deadline_us = fc_clock_mono_us() + FC_HTTP_SLICE_US;
    enum fc_err err = fc_activity_each(page->replica, &page->range, add_member, page);
    if (err == FC_E_AGAIN && !fc_http_stopping(call))
        fc_http_pause(call, continue_members);
    else if (err == FC_OK || err == FC_E_CLOSED)
        send_page(page);
    else
        fc_http_fail_err(call, err, "the stream cannot be read");
}

/* -- index pages ------------------------------------------------------------------------------- */

static enum fc_err add_child_link(void *ctx, const struct fc_activity_range *range)
{
    struct page *page = ctx;
    return fc_ldes_link_range(
        &page->stream, page->url,
        page->level == FC_ACTIVITY_VOLUME ? FC_ACTIVITY_PART : FC_ACTIVITY_VOLUME, range);
}

/* Links a volume to its parts, or the root to its volumes. The root also gets the retention
 * policy. */
static enum fc_err add_child_links(struct page *page)
{
    uint64_t seconds;
    if (page->level == FC_ACTIVITY_VOLUME)
        return fc_activity_ranges(page->replica, FC_ACTIVITY_PART, &page->range, add_child_link,
                                  page);
    enum fc_err err =
        fc_activity_deletions_kept(page->replica, fc_http_now_ms(page->call) * 1000, &seconds);
    if (err == FC_OK)
        err = fc_ldes_describe_retention(&page->stream, seconds);
    if (err != FC_OK)
        return err;
    return fc_activity_ranges(page->replica, FC_ACTIVITY_VOLUME, nullptr, add_child_link, page);
}

/* -- ETags ------------------------------------------------------------------------------------- */

static enum fc_err add_activity_to_etag(void *ctx, const struct fc_activity *activity)
{
    struct page *page = ctx;
    fc_buf_append(&page->etag_input, &activity->time_us, sizeof activity->time_us);
    return fc_buf_check(&page->etag_input);
}

static enum fc_err add_range_to_etag(void *ctx, const struct fc_activity_range *range)
{
    struct page *page = ctx;
    fc_buf_append(&page->etag_input, &range->from_ms, sizeof range->from_ms);
    fc_buf_append(&page->etag_input, &range->to_ms, sizeof range->to_ms);
    return fc_buf_check(&page->etag_input);
}

/* Computes the ETag from all of the page's inputs. Returns true if a response has been sent, either
 * 304 or an error. */
static bool reply_if_not_modified(struct page *page)
{
    char digits[65];
    enum fc_err err;
    fc_buf_append(&page->etag_input, page->url, strlen(page->url));
    fc_buf_append(&page->etag_input, FEDCAT_VERSION, sizeof FEDCAT_VERSION);
    if (page->level == FC_ACTIVITY_PART)
        err = fc_activity_each(page->replica, &page->range, add_activity_to_etag, page);
    else if (page->level == FC_ACTIVITY_VOLUME)
        err = fc_activity_ranges(page->replica, FC_ACTIVITY_PART, &page->range, add_range_to_etag,
                                 page);
    else
        err =
            fc_activity_ranges(page->replica, FC_ACTIVITY_VOLUME, nullptr, add_range_to_etag, page);
    if (err == FC_OK)
        err = fc_buf_check(&page->etag_input);
    if (err != FC_OK) {
        fc_http_fail_err(page->call, err, "the stream cannot be read");
        return true;
    }

    struct fc_hash hash = fc_hash("fedcat.ldes.1", fc_buf_span(&page->etag_input));
    fc_hex(hash.b, 16, digits);
    fc_http_etag(page->call, digits);
    /* This sends 304 and returns true if the client already has that ETag. */
    return fc_http_spared(page->call);
}

/* -- routes ------------------------------------------------------------------------------------ */

/* Returns a page that the call owns, or NULL after sending an error response. */
static struct page *page_create(struct fc_http_call *call, enum format format)
{
    struct fc_replica *replica = fc_http_replica(call);
    struct page *page = replica ? fc_http_keep_new(call, sizeof *page, page_destroy) : nullptr;
    if (!page)
        return nullptr;
    enum fc_err err = fc_rdf_create(&page->stream.rdf);
    if (err != FC_OK) {
        fc_http_fail_err(call, err, nullptr);
        return nullptr;
    }
    page->call = call;
    page->replica = replica;
    page->format = format;
    page->stream.base = fc_http_base(call, page->base);
    page->stream.extension = extensions[format];
    page->stream.contexts = &page->contexts;
    page->stream.federation = fc_replica_federation(replica);
    return page;
}

static void serve_page(struct page *page)
{
    bool disputed;
    bool is_root = page->level == 0;
    /* The newest range has no end yet, so its page still grows. */
    bool grows = is_root || page->range.to_ms == UINT64_MAX;
    const struct fc_held *charter = fc_ledger_charter(fc_replica_ledger(page->replica), &disputed);
    fc_http_set(page->call, "Cache-Control",
                grows ? "public, no-cache" : "public, max-age=31536000, immutable");
    if (reply_if_not_modified(page))
        return;

    enum fc_err err = fc_ldes_describe_stream(&page->stream,
                                              charter ? charter->charter.name : (struct fc_span){});
    if (err == FC_OK && page->level != FC_ACTIVITY_PART)
        err = add_child_links(page);
    if (err != FC_OK)
        fc_http_fail_err(page->call, err, "the stream cannot be read");
    else if (page->level == FC_ACTIVITY_PART)
        continue_members(page->call);
    else
        send_page(page);
}

static void serve_root(struct fc_http_call *call, enum format format)
{
    struct page *page = page_create(call, format);
    if (page) {
        fc_ldes_root_url(&page->stream, page->url);
        serve_page(page);
    }
}

static void get_trig(struct fc_http_call *call)
{
    serve_root(call, TRIG);
}

static void get_json_ld(struct fc_http_call *call)
{
    serve_root(call, JSON_LD);
}

/* Parses a name such as "1766553600000.trig". Only the canonical spelling is accepted. */
static bool parse_page_name(struct fc_span name, uint64_t *from_ms, enum format *format)
{
    char text[32] = "", canonical[32];
    if (name.len >= sizeof text)
        return false;
    memcpy(text, name.data, name.len);
    *from_ms = strtoull(text, nullptr, 10);
    for (unsigned i = 0; i < sizeof extensions / sizeof extensions[0]; i++) {
        snprintf(canonical, sizeof canonical, "%" PRIu64 ".%s", *from_ms, extensions[i]);
        *format = (enum format)i;
        if (strcmp(text, canonical) == 0)
            return true;
    }
    return false;
}

static void serve_range(struct fc_http_call *call, enum fc_activity_level level)
{
    uint64_t from_ms = 0;
    enum format format;
    if (!parse_page_name(fc_http_param(call, "name"), &from_ms, &format)) {
        fc_http_fail(call, 404, "MISSING",
                     "The stream has no such page. Start at /ldes and follow its relations.");
        return;
    }

    struct page *page = page_create(call, format);
    if (!page)
        return;
    if (level == FC_ACTIVITY_PART &&
        !fc_http_query_uint(call, fc_paging_parameter(call), INT64_MAX, &page->after_us))
        return;

    enum fc_err err = fc_activity_range_at(page->replica, level, from_ms, &page->range);
    /* If no range starts at `from_ms`, `range.from_ms` is the start of the next one, or UINT64_MAX.
     * A missing page before an existing one is taken to have lost all its members. It is served
     * empty, because earlier readers know its URL. */
    if (err == FC_E_MISSING && from_ms < page->range.from_ms && page->range.from_ms != UINT64_MAX) {
        page->range = (struct fc_activity_range){from_ms, from_ms};
        err = FC_OK;
    }

    page->level = level;
    fc_ldes_range_url(&page->stream, level, from_ms, page->after_us, page->url);
    if (err == FC_OK)
        serve_page(page);
    else if (err == FC_E_MISSING)
        fc_http_fail(call, 404, "MISSING",
                     "The stream has no such page. Start at /ldes and follow its relations.");
    else
        fc_http_fail_err(call, err, "the stream cannot be read");
}

static void get_volume(struct fc_http_call *call)
{
    serve_range(call, FC_ACTIVITY_VOLUME);
}

static void get_part(struct fc_http_call *call)
{
    serve_range(call, FC_ACTIVITY_PART);
}

/* Redirects to the requested format: JSON-LD if the client accepts it and does not list TriG first.
 */
static void redirect_to_root(struct fc_http_call *call)
{
    const char *accept = fc_http_header(call, "Accept");
    const char *json = accept ? strstr(accept, "json") : nullptr;
    const char *trig = accept ? strstr(accept, "trig") : nullptr;
    bool prefers_json = json && (!trig || json < trig);
    fc_http_set(call, "Location", prefers_json ? "/ldes/feed.jsonld" : "/ldes/feed.trig");
    fc_http_set(call, "Vary", "Accept");
    fc_http_reply_empty(call, 303);
}

static const struct fc_http_route routes[] = {
    {FC_HTTP_GET, "/ldes", redirect_to_root, 0, 0},
    {FC_HTTP_GET, "/ldes/feed.trig", get_trig, 0, 0},
    {FC_HTTP_GET, "/ldes/feed.jsonld", get_json_ld, 0, 0},
    {FC_HTTP_GET, "/ldes/volumes/{name}", get_volume, 0, 0},
    {FC_HTTP_GET, "/ldes/parts/{name}", get_part, 0, 0},
};

const struct fc_http_group fc_ldes_group = {"ldes", routes, sizeof routes / sizeof routes[0]};
