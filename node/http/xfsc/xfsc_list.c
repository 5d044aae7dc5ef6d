/* GET /assets: filters, paging, and a count of all that match. */
#include <stdio.h>
#include <stdlib.h>

#include "node/http/interop/entry_count.h"
#include "node/http/interop/interop.h"
#include "node/http/xfsc/xfsc.h"
#include "node/os/clock.h"
#include "store/core/replica/news.h"
#include "store/index/postings/docs.h"
#include "store/search/read/key_order.h"
#include "store/search/read/matches.h"
#include "store/search/run/identifiers.h"
#include "store/search/run/query.h"

enum {
    LIMIT_MAX = 1000,
    LIST_VALUES_MAX = 100,
    PAGE_BYTES_MAX = 16 * 1024 * 1024, /* of contents in one answer */
    LISTING_US_MAX = 30 * 1000 * 1000,
    FEW_ROWS = 8000, /* are quicker to step over than to ask the index */
};

struct range {
    bool given;
    uint64_t from_ms, to_ms;
};
struct listing {
    /* what is asked for; spans are the request's */
    struct fc_span ids, hashes, issuers;
    bool by_id, by_hash, by_issuer, by_validator;
    unsigned statuses; /* a bit for each; 0: any */
    struct range uploaded, changed;
    bool with_meta, with_content;
    uint64_t offset, limit;
    struct fc_hash caller;
    bool caller_known;

    /* how far it came */
    struct fc_json *json;
    struct fc_buf hold;
    struct fc_span ids_left, id; /* the one that is looked for now */
    uint64_t total, bytes;
    uint64_t read_bytes;  /* of all documents that were read, also for filters */
    bool counted;         /* how many match is known, so that the page is all that is looked for */
    uint64_t count, rows; /* rows: scanned so far */
    struct fc_hash question; /* identifies the list when the end of a page is remembered */
    bool placed;
    bool truncated; /* an id or hash has more than FC_ASSETS_FOUND_MAX assets */
    struct fc_hash participant, key_hash;
    uint64_t until_us, give_up_us;
    struct fc_replica *replica;
};

static void listing_destroy(void *kept)
{
    struct listing *listing = kept;
    fc_json_destroy(listing->json);
    fc_buf_finish(&listing->hold);
    free(listing);
}

/* -- the question ------------------------------------------------------------------------------ */

static bool read_statuses(struct fc_http_call *call, struct listing *listing)
{
    struct fc_span list, value;
    enum fc_status status;
    if (!fc_http_query(call, "statuses", &list)) {
        listing->statuses = 1u << FC_STATUS_ACTIVE;
        return true;
    }
    while (fc_xfsc_next(&list, &value)) {
        if (!fc_xfsc_status_read(value, &status)) {
            fc_xfsc_refuse(call, 400, "client_error",
                           "statuses accepts only active, eol, deprecated and revoked.");
            return false;
        }
        listing->statuses |= 1u << status;
    }
    return true;
}

/* The catalogue's own client calls them "upload-timerange" and "status-timerange". */
static bool read_range(struct fc_http_call *call, const char *name, const char *other,
                       struct range *out)
{
    struct fc_span text;
    out->given = fc_http_query(call, name, &text) || fc_http_query(call, other, &text);
    if (out->given && !fc_xfsc_range_read(text, &out->from_ms, &out->to_ms)) {
        fc_xfsc_refuse(call, 400, "client_error",
                       "%s must be two RFC 3339 timestamps separated by a slash.", name);
        return false;
    }
    return true;
}

static bool read_list(struct fc_http_call *call, const char *name, struct fc_span *list,
                      bool *given)
{
    struct fc_span rest, value;
    size_t count = 0;
    *given = fc_http_query(call, name, list);
    rest = *given ? *list : fc_span(NULL, 0);
    while (fc_xfsc_next(&rest, &value))
        count++;
    if (count > LIST_VALUES_MAX) {
        fc_xfsc_refuse(call, 400, "client_error", "%s accepts at most %d values.", name,
                       LIST_VALUES_MAX);
        return false;
    }
    return true;
}

static bool read_hashes(struct fc_http_call *call, struct listing *listing)
{
    struct fc_hash hash;
    struct fc_span rest, value;
    if (!read_list(call, "hashes", &listing->hashes, &listing->by_hash))
        return false;
    rest = listing->hashes;
    while (fc_xfsc_next(&rest, &value)) {
        if (!fc_span_unhex(value, hash.b, 32)) {
            fc_xfsc_refuse(call, 400, "client_error",
                           "hashes must be SHA-256 hashes of 64 lower-case hexadecimal digits.");
            return false;
        }
    }
    return true;
}

static bool read_question(struct fc_http_call *call, struct listing *listing)
{
    struct fc_span ignored;
    listing->limit = 100;
    listing->with_meta = true;
    if (!fc_http_query_uint(call, "offset", UINT32_MAX, &listing->offset) ||
        !fc_http_query_uint(call, "limit", LIMIT_MAX, &listing->limit) || listing->limit == 0) {
        fc_xfsc_refuse(call, 400, "client_error",
                       "offset must be an integer from 0 to %u, and limit an integer from 1 to %d.",
                       UINT32_MAX, LIMIT_MAX);
        return false;
    }
    return read_statuses(call, listing) && read_hashes(call, listing) &&
           read_list(call, "ids", &listing->ids, &listing->by_id) &&
           read_list(call, "issuers", &listing->issuers, &listing->by_issuer) &&
           read_list(call, "validators", &ignored, &listing->by_validator) &&
           read_range(call, "uploadTimerange", "upload-timerange", &listing->uploaded) &&
           read_range(call, "statusTimerange", "status-timerange", &listing->changed) &&
           fc_xfsc_query_bool(call, "withMeta", &listing->with_meta) &&
           fc_xfsc_query_bool(call, "withContent", &listing->with_content);
}

/* -- the answer -------------------------------------------------------------------------------- */

static bool is_within(const struct range *range, uint64_t ms)
{
    return !range->given || (ms >= range->from_ms && ms <= range->to_ms);
}

/* What can be judged by the row alone. */
static bool row_matches(const struct listing *listing, const struct fc_hash *participant,
                        const struct fc_entry *entry)
{
    struct fc_news news = {.accepted_ms = 0};
    if ((listing->statuses && !(listing->statuses & (1u << entry->status))) ||
        listing->by_validator || fc_replica_hidden(listing->replica, participant, entry->version)) {
        return false;
    }
    if (listing->uploaded.given || listing->changed.given) {
        if (fc_replica_news_arrival(listing->replica, participant, entry->version, &news) != FC_OK)
            return false;
    }
    return is_within(&listing->uploaded, news.accepted_ms) &&
           is_within(&listing->changed, news.accepted_ms);
}

static bool is_spent(const struct listing *listing)
{
    return listing->read_bytes >= FC_ASSETS_READ_BYTES_MAX;
}

static enum fc_err add(struct listing *listing, const struct fc_hash *participant,
                       const struct fc_entry *entry)
{
    struct fc_xfsc_asset asset;
    bool in_page =
        listing->total >= listing->offset && listing->total - listing->offset < listing->limit;
    if (!row_matches(listing, participant, entry))
        return FC_OK;
    bool checks = listing->by_issuer && !listing->counted; /* else the index has chosen it */
    if (!in_page && !checks) {
        listing->total++;
        return FC_OK;
    }
    enum fc_err err = fc_xfsc_asset_load(listing->replica, participant, entry,
                                         checks || !is_spent(listing), &listing->hold, &asset);
    listing->read_bytes += asset.content.len;
    if (err != FC_OK || (checks && !fc_xfsc_is_issued_by(&asset, listing->issuers)))
        return err;
    listing->total++;
    asset.asked = listing->id;
    if (in_page) {
        listing->bytes += asset.content.len;
        fc_xfsc_item(listing->json, &asset, listing->with_meta, listing->with_content,
                     listing->bytes <= PAGE_BYTES_MAX);
    }
    return FC_OK;
}

static enum fc_err add_by_id(void *ctx, const struct fc_hash *participant,
                             const struct fc_entry *entry)
{
    struct listing *listing = ctx;
    struct fc_span rest = listing->hashes, value;
    struct fc_hash wanted, sha;
    struct fc_buf content = {0};
    bool found = !listing->by_hash;
    if (!found &&
        fc_replica_content(listing->replica, participant, &entry->key_hash, &content) == FC_OK) {
        sha = fc_sha256(fc_buf_span(&content));
        while (!found && fc_xfsc_next(&rest, &value))
            found = fc_span_unhex(value, wanted.b, 32) && fc_hash_eq(&wanted, &sha);
    }
    fc_buf_finish(&content);
    return found ? add(listing, participant, entry) : FC_OK;
}

static enum fc_err add_by_hash(void *ctx, const struct fc_hash *participant,
                               const struct fc_entry *entry)
{
    return add(ctx, participant, entry);
}

/* Of that id, or about it: then one that is listed by its own id as well was there already. */
static enum fc_err add_called(void *ctx, const struct fc_hash *participant,
                              const struct fc_entry *entry)
{
    struct listing *listing = ctx;
    struct fc_span rest = listing->ids, value;
    if (is_spent(listing))
        return FC_E_BOUND;
    if (listing->by_hash || !fc_span_eq(entry->key, listing->id)) /* read to find or check it */
        listing->read_bytes += entry->size;
    while (!fc_span_eq(entry->key, listing->id) && fc_xfsc_next(&rest, &value))
        if (fc_span_eq(value, entry->key))
            return FC_OK;
    return add_by_id(ctx, participant, entry);
}

static bool is_full(const struct listing *listing)
{
    return listing->counted && listing->total >= listing->offset + listing->limit;
}

/* FC_E_CLOSED: what is wanted is there. FC_E_BOUND: the index is quicker. */
static enum fc_err scan_entry(void *ctx, const struct fc_entry *entry)
{
    struct listing *listing = ctx;
    enum fc_err err = add(listing, &listing->participant, entry);
    listing->placed = true;
    listing->key_hash = entry->key_hash;
    if (err == FC_OK && is_full(listing))
        return FC_E_CLOSED;
    if (err == FC_OK && listing->counted && ++listing->rows >= FEW_ROWS)
        return FC_E_BOUND;
    if (err == FC_OK && fc_clock_mono_us() >= listing->until_us)
        return FC_E_AGAIN;
    return err;
}

static enum fc_err scan_feed(void *ctx, const struct fc_feed *feed)
{
    struct listing *listing = ctx;
    int order = listing->placed ? fc_hash_cmp(&feed->participant, &listing->participant) : 1;
    struct fc_hash after = listing->key_hash;
    if (order < 0)
        return FC_OK;
    listing->participant = feed->participant;
    return fc_replica_entries(listing->replica, &feed->participant, order == 0 ? &after : NULL,
                              scan_entry, listing);
}

static bool is_filtered(const struct listing *listing)
{
    return listing->uploaded.given || listing->changed.given || listing->by_issuer;
}

/* Which statuses alone is asked of the index, and the page begins where the one before ended. */
static void begin_scan(struct fc_http_call *call, struct listing *listing)
{
    struct fc_interop_place place;
    uint8_t statuses = (uint8_t)listing->statuses;
    if (listing->by_id || listing->by_hash || listing->by_issuer || listing->by_validator ||
        fc_entry_count(listing->replica, listing->statuses, &listing->count) != FC_OK) {
        return;
    }
    listing->counted = true;
    if (is_filtered(listing))
        return;
    listing->question = fc_hash("fedcat.xfsc.1", fc_span(&statuses, 1));
    listing->total = fc_interop_resume(fc_http_interop(call), &listing->question, listing->offset,
                                       &place, fc_clock_mono_us() / 1000);
    listing->placed = place.placed;
    listing->participant = place.participant;
    listing->key_hash = place.key_hash;
}

/* Both ranges are about the time of an entry's last change. */
static enum fc_err find_within_times(const struct listing *listing,
                                     const struct fc_query_matches *matches, struct fc_docs **docs)
{
    const struct range *ranges[] = {&listing->uploaded, &listing->changed};
    uint64_t from_ms = 0, to_ms = INT64_MAX;
    for (size_t i = 0; i < 2; i++) {
        if (ranges[i]->given) {
            from_ms = ranges[i]->from_ms > from_ms ? ranges[i]->from_ms : from_ms;
            to_ms = ranges[i]->to_ms < to_ms ? ranges[i]->to_ms : to_ms;
        }
    }
    return fc_key_order_matches_within(matches, (int64_t)from_ms, (int64_t)to_ms, docs);
}

/* Narrows a list of assets by `issuers`. An asset matches by its feed's participant, or by the
 * issuer that its document names. */

struct search {
    struct fc_replica *replica;
    const struct fc_query_matches *index;
    struct fc_span list;
    struct fc_docs *issued;
};

static enum fc_err add_feed(void *ctx, const struct fc_feed *feed)
{
    const struct search *search = ctx;
    struct fc_participant about;
    char own[FC_XFSC_URN_BYTES];
    struct fc_span rest = search->list, value;
    if (fc_ledger_participant(fc_replica_ledger(search->replica), &feed->participant, &about) !=
        FC_OK) {
        return FC_OK;
    }
    const struct fc_span id = fc_xfsc_participant_id(&about, own);
    while (fc_xfsc_next(&rest, &value))
        if (fc_span_eq(value, id))
            return fc_identifiers_published(search->index, feed, search->issued);
    return FC_OK;
}

/* `docs` are among the matches of `index`; `list` is the parameter's value. Store errors,
 * FC_E_NOMEM. */
static enum fc_err xfsc_issuers_keep(struct fc_replica *replica,
                                     const struct fc_query_matches *index, struct fc_span list,
                                     struct fc_docs *docs)
{
    struct search search = {replica, index, list, fc_docs_create()};
    struct fc_span value;
    enum fc_err err = search.issued ? fc_replica_feeds(replica, add_feed, &search) : FC_E_NOMEM;
    while (err == FC_OK && fc_xfsc_next(&list, &value))
        err = fc_identifiers_issued(index, value, search.issued);
    fc_docs_and(docs, search.issued);
    fc_docs_destroy(search.issued);
    return err;
}

/* Counts the list, and finds what is left of the page. */
static enum fc_err find_by_rank(struct listing *listing, struct fc_query_document *page,
                                size_t *count)
{
    struct fc_query *query = malloc(sizeof *query);
    struct fc_query_matches matches = {0};
    struct fc_docs *docs = NULL;
    enum fc_err err = query ? fc_entry_count_query(query, listing->statuses) : FC_E_NOMEM;
    err = err == FC_OK ? fc_query_matches_open(listing->replica, query, &matches) : err;
    err = err == FC_OK ? find_within_times(listing, &matches, &docs) : err;
    if (err == FC_OK && listing->by_issuer)
        err = xfsc_issuers_keep(listing->replica, &matches, listing->issuers, docs);
    listing->count = fc_docs_count(docs);
    listing->total = listing->total > listing->offset ? listing->total : listing->offset;
    uint64_t end = listing->offset + listing->limit;
    end = end < listing->count ? end : listing->count;
    *count = end > listing->total ? (size_t)(end - listing->total) : 0;
    if (err == FC_OK) {
        err = fc_key_order_page(&matches, docs, (struct fc_key_order){.few = FC_KEY_ORDER_FEW},
                                listing->total, *count, page);
    }
    fc_docs_destroy(docs);
    fc_query_matches_close(&matches);
    free(query);
    return err;
}

/* FC_E_CLOSED: the page is full. */
static enum fc_err list_by_rank(struct listing *listing)
{
    struct fc_query_document *page = calloc(listing->limit, sizeof *page);
    struct fc_buf row = {0};
    struct fc_entry entry;
    size_t count = 0;
    enum fc_err err = page ? find_by_rank(listing, page, &count) : FC_E_NOMEM;
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        listing->participant = page[i].participant;
        listing->key_hash = page[i].key_hash;
        fc_buf_clear(&row);
        err = fc_replica_entry(listing->replica, &page[i].participant, &page[i].key_hash, &row,
                               &entry);
        err = err == FC_OK ? add(listing, &page[i].participant, &entry) : err;
    }
    fc_buf_finish(&row);
    free(page);
    return err == FC_OK && count > 0 && is_full(listing) ? FC_E_CLOSED : err;
}

static enum fc_err scan(struct fc_http_call *call, struct listing *listing)
{
    if (listing->by_validator) /* no asset has one */
        return FC_OK;
    bool far = listing->counted && (is_filtered(listing) || listing->count <= FC_KEY_ORDER_FEW ||
                                    listing->offset > listing->total + FEW_ROWS);
    enum fc_err err = far ? FC_E_BOUND : fc_replica_feeds(listing->replica, scan_feed, listing);
    if (err == FC_E_BOUND && listing->counted)
        err = list_by_rank(listing);
    if (is_filtered(listing))
        return err == FC_E_CLOSED ? FC_OK : err;
    if (err != FC_E_CLOSED)
        return err;
    const struct fc_interop_place end = {true, listing->participant, listing->key_hash};
    fc_interop_remember(fc_http_interop(call), &listing->question, listing->total, &end,
                        fc_clock_mono_us() / 1000);
    return FC_OK;
}

static enum fc_err list_by_id(struct listing *listing)
{
    const struct fc_hash *first = listing->caller_known ? &listing->caller : NULL;
    enum fc_err err = FC_OK;
    while (err == FC_OK && fc_xfsc_next(&listing->ids_left, &listing->id)) {
        err = is_spent(listing)
                  ? FC_E_BOUND
                  : fc_xfsc_called(listing->replica, listing->id, first, add_called, listing);
        listing->truncated = listing->truncated || err == FC_E_BOUND;
        err = err == FC_E_BOUND ? FC_OK : err;
        if (err == FC_OK && listing->ids_left.len > 0 && fc_clock_mono_us() >= listing->until_us)
            err = FC_E_AGAIN;
    }
    return err;
}

static enum fc_err list_by_hash(struct listing *listing)
{
    struct fc_hash hashes[LIST_VALUES_MAX];
    struct fc_span rest = listing->hashes, value;
    size_t count = 0;
    while (count < LIST_VALUES_MAX && fc_xfsc_next(&rest, &value))
        count += fc_span_unhex(value, hashes[count].b, 32);
    enum fc_err err =
        fc_asset_index_hashes(listing->replica, hashes, count, NULL, add_by_hash, listing);
    listing->truncated = err == FC_E_BOUND;
    return listing->truncated ? FC_OK : err;
}

/* FC_E_AGAIN: there is more to do. */
static enum fc_err work(struct fc_http_call *call, struct listing *listing)
{
    if (listing->by_id)
        return list_by_id(listing);
    if (listing->by_hash)
        return list_by_hash(listing);
    listing->counted = listing->counted || listing->by_issuer;
    return scan(call, listing);
}

static void go_on(struct fc_http_call *call)
{
    struct listing *listing = fc_http_kept(call);
    listing->replica = fc_http_replica(call);
    bool needs_index = listing->by_id || listing->by_hash || listing->by_issuer;
    if (!listing->replica || (needs_index && !fc_xfsc_ready(call, listing->replica, go_on)))
        return;
    listing->until_us = fc_clock_mono_us() + FC_HTTP_SLICE_US;
    enum fc_err err = work(call, listing);
    if (err == FC_E_AGAIN && listing->until_us < listing->give_up_us && !fc_http_stopping(call)) {
        fc_http_pause(call, go_on);
    } else if (err == FC_OK) {
        fc_json_end(listing->json);
        fc_json_uint(listing->json, "totalCount",
                     listing->counted ? listing->count : listing->total);
        if (listing->truncated) {
            char warning[160];
            snprintf(warning, sizeof warning,
                     "An id or hash matches more than %d assets, or their documents are too large: "
                     "the rest are neither listed nor counted.",
                     FC_ASSETS_FOUND_MAX);
            fc_xfsc_warnings(listing->json, warning, NULL);
        }
        fc_json_end(listing->json);
        fc_http_reply_json(call, 200, listing->json);
        listing->json = NULL;
    } else if (fc_http_stopping(call)) {
        fc_xfsc_refuse(call, 503, "server_error", "This node is shutting down.");
    } else if (err == FC_E_AGAIN) {
        fc_xfsc_refuse(call, 500, "server_error",
                       "The query has to scan too many assets; add filters to narrow it.");
    } else {
        fc_xfsc_refuse_err(call, err, "The assets cannot be read");
    }
}

void fc_xfsc_list(struct fc_http_call *call)
{
    struct fc_replica *replica = fc_http_replica(call);
    struct listing *listing = calloc(1, sizeof *listing);
    if (!replica || !listing) {
        free(listing);
        if (replica)
            fc_xfsc_refuse_err(call, FC_E_NOMEM, "The assets cannot be read");
        return;
    }
    fc_http_keep(call, listing, listing_destroy);
    if (!read_question(call, listing))
        return;
    listing->ids_left = listing->ids;
    listing->caller_known = fc_xfsc_caller(call, replica, &listing->caller);
    listing->give_up_us = fc_clock_mono_us() + LISTING_US_MAX;
    listing->json = fc_json_create();
    fc_json_object(listing->json, NULL);
    fc_json_array(listing->json, "items");
    listing->replica = replica;
    begin_scan(call, listing);
    go_on(call);
}
