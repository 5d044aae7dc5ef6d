/* The store already keeps each feed's entries sorted: by key hash in the index, and by version in
 * FC_TABLE_BYVER. So an order over all feeds is a sorted list of ranges of those rows
 * (key_ranges.h). By key, each feed is one range. By time, there is one range for each arrival,
 * which is a run of a feed's versions that this node received together. If versions 1-5 of feed A
 * arrived first, then 1-2 of B, then 6 of A, the order is A 1-5, B 1-2, A 6.
 *
 * There are three methods, from the cheapest on:
 * 1. For a set of at most `few` documents, the position of each is read.
 * 2. A page near either end, or a filter that separates few entries from the rest, is found by
 * walking the ranges' rows with a cursor.
 * 3. A walk that is too long stops with FC_E_BOUND, and key_ranges.c then does the job from cached
 * sort keys.
 *
 * The replica's interface calls arrivals "news". A mark is a position in them: an arrival's index,
 * a version and a key hash. */
#include "store/search/read/key_order.h"

#include <stdlib.h>

#include "store/core/replica/news.h"
#include "store/search/read/key_ranges.h"
#include "store/search/read/search_run.h"
#include "store/util/list.h"

enum {
    BACKWARD_COST = 8, /* a step back by key hash costs this many steps forward */
    ROWS_PER_FEW = 3,  /* a walk may visit this many times `few` rows */
};

/* -- walking the store ------------------------------------------------------------------------- */

/* The state of one request for a page or a filter. A walk reads the rows of some ranges, and
 * collects in `found` the documents that are in the set `ranges.docs`. A page passes over the first
 * `skip` of these documents, and stops when it has `wanted`. A filter collects all of them.
 * sort_page does not walk, but uses `skip` and `wanted` in the same way. */
struct walk {
    struct fc_key_ranges ranges;
    bool backward;
    bool by_arrival;          /* a position's time is the index of its arrival */
    struct fc_key_range next; /* the range being built by add_feed_ranges */
    uint64_t skip;            /* documents still to pass before any is collected */
    uint64_t rows;            /* visited so far */
    size_t wanted;            /* documents to collect, or SIZE_MAX for all */
    uint32_t *found;
    size_t found_count, found_cap;
};

/* Also compares structs that begin with a position. */
static int compare_positions(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct fc_key_position));
}

/* Ends the range `walk->next` at version `last`, gives it the time `time_ms`, and appends it.
 * `walk->next` then starts at the following version. An empty range is skipped. */
static enum fc_err add_range(void *ctx, fc_version last, uint64_t time_ms)
{
    struct walk *walk = ctx;
    if (last < fc_get_be64(walk->next.first.version))
        return FC_OK;
    if (!fc_reserve(walk->ranges.list, walk->ranges.cap, walk->ranges.count + 1, 64))
        return FC_E_NOMEM;
    fc_put_be64(walk->next.first.time, time_ms);
    fc_put_be64(walk->next.last.version, last);
    walk->ranges.list[walk->ranges.count++] = walk->next;
    fc_put_be64(walk->next.first.version, last + 1);
    return FC_OK;
}

/* Called for each arrival of a feed, oldest first. `last` is the version of the head that
 * arrived. */
static enum fc_err add_arrival_range(void *ctx, fc_version last, const struct fc_news *step)
{
    const struct walk *walk = ctx;
    return add_range(ctx, last, walk->by_arrival ? step->index : step->accepted_ms);
}

/* Appends a feed's ranges, unless it has none of the documents. */
static enum fc_err add_feed_ranges(void *ctx, const struct fc_replica_row *row)
{
    struct walk *walk = ctx;
    const struct fc_feed *feed = &row->feed;
    struct fc_docs *feed_docs = fc_docs_create();
    if (!feed_docs)
        return FC_E_NOMEM;
    enum fc_err err = fc_run_generation(walk->ranges.run, feed->generation, feed_docs);
    bool has_docs = err == FC_OK && fc_docs_count_and(feed_docs, walk->ranges.docs) > 0;
    fc_docs_destroy(feed_docs);
    if (!has_docs)
        return err;

    walk->next = (struct fc_key_range){.generation = feed->generation, .head = feed->version};
    memcpy(walk->next.first.participant, feed->participant.b, sizeof feed->participant);
    memset(walk->next.last.key_hash, 0xff, sizeof walk->next.last.key_hash);
    /* In the order by key, one range covers all versions, and its time is 0. */
    if (!walk->ranges.by_time)
        return add_range(walk, UINT64_MAX, 0);

    err = fc_replica_news_steps(walk->ranges.run->replica, &feed->participant, add_arrival_range,
                                walk);
    if (err != FC_OK)
        return err;
    /* The last range takes the versions that no arrival covers. */
    return add_range(walk, UINT64_MAX, walk->by_arrival ? UINT64_MAX : feed->accepted_ms);
}

/* Returns the store's key for a position: in FC_TABLE_BYVER for the order by time, and otherwise in
 * the index. */
static struct fc_index_key store_key_at(const struct walk *walk, uint32_t generation,
                                        const struct fc_key_position *position)
{
    struct fc_hash key_hash;
    memcpy(key_hash.b, position->key_hash, sizeof key_hash);
    struct fc_index_key key = fc_index_key_entry(generation, &key_hash);
    if (walk->ranges.by_time) {
        const struct fc_version_key row =
            fc_version_key(generation, fc_get_be64(position->version), &key_hash);
        key.len = sizeof row.b;
        memcpy(key.b, row.b, key.len);
    }
    return key;
}

static uint64_t rows_allowed(const struct walk *walk)
{
    return (uint64_t)ROWS_PER_FEW * walk->ranges.few;
}

/* Skips or collects the row's document, if it is in the set. Returns FC_E_BOUND if the walk is too
 * long. */
static enum fc_err visit_row(struct walk *walk, uint32_t generation, struct fc_span key,
                             struct fc_span value)
{
    struct fc_hash key_hash;
    /* An index row holds the document's number. For a row by version, it has to be looked up. */
    uint32_t doc = value.len == 4 ? fc_get_be32(value.data) : UINT32_MAX;
    if (walk->rows++ >= rows_allowed(walk))
        return FC_E_BOUND;
    if (walk->ranges.by_time) {
        memcpy(key_hash.b, key.data + key.len - sizeof key_hash, sizeof key_hash);
        enum fc_err err = fc_index_doc_find(walk->ranges.run->txn, generation, &key_hash, &doc);
        if (err != FC_OK)
            return err == FC_E_MISSING ? FC_OK : err; /* not every entry is indexed */
    }
    if (!fc_docs_has(walk->ranges.docs, doc))
        return FC_OK;
    if (walk->skip > 0)
        walk->skip--;
    else if (fc_reserve(walk->found, walk->found_cap, walk->found_count + 1, 256))
        walk->found[walk->found_count++] = doc;
    else
        return FC_E_NOMEM;
    return FC_OK;
}

/* Visits a range's rows in the walk's direction, until enough documents are found. The cursor
 * cannot step backwards, so each step back is a new seek. */
static enum fc_err walk_range(struct walk *walk, const struct fc_key_range *range)
{
    const struct fc_index_key first = store_key_at(walk, range->generation, &range->first);
    const struct fc_index_key last = store_key_at(walk, range->generation, &range->last);
    struct fc_index_key upper_bound = last;
    const struct fc_search_run *run = walk->ranges.run;
    struct fc_kv_cursor *cursor = nullptr;
    struct fc_span key, value;
    enum fc_err err;
    if (walk->ranges.by_time)
        err = fc_kv_cursor_open(run->read.txn, FC_TABLE_BYVER, &cursor);
    else
        err = fc_kv_cursor_open(run->txn, FC_TABLE_INDEX, &cursor);
    if (err != FC_OK)
        return err;

    upper_bound.b[upper_bound.len++] = 0; /* the smallest key after `last` */
    if (walk->backward)
        err = fc_kv_seek_before(cursor, fc_index_span(&upper_bound), &key, &value);
    else
        err = fc_kv_seek(cursor, fc_index_span(&first), &key, &value);

    while (err == FC_OK && walk->found_count < walk->wanted && key.len == first.len) {
        const bool in_range = walk->backward ? memcmp(key.data, first.b, key.len) >= 0
                                             : memcmp(key.data, last.b, key.len) <= 0;
        if (!in_range)
            break;
        err = visit_row(walk, range->generation, key, value);
        if (err == FC_OK && walk->backward) {
            memcpy(upper_bound.b, key.data, key.len);
            err = fc_kv_seek_before(cursor, fc_span(upper_bound.b, key.len), &key, &value);
        } else if (err == FC_OK) {
            err = fc_kv_next(cursor, &key, &value);
        }
    }
    fc_kv_cursor_close(cursor);
    return err == FC_E_MISSING ? FC_OK : err;
}

/* -- a document's position --------------------------------------------------------------------- */

enum fc_err fc_key_order_time(struct fc_replica *replica, const struct fc_hash *participant,
                              fc_version version, uint64_t *time_ms)
{
    struct fc_news news;
    struct fc_feed feed;
    enum fc_err err = fc_replica_news_arrival(replica, participant, version, &news);
    *time_ms = news.accepted_ms;
    if (err == FC_E_MISSING) {
        /* No arrival is known for this version, so use the time of the feed's latest head. That may
         * be too late, which is safe: a harvester may fetch the entry again, but does not miss
         * it. */
        err = fc_replica_feed(replica, participant, &feed);
        *time_ms = err == FC_OK ? feed.accepted_ms : 0;
    }
    return err;
}

/* Gets the `time` of a position: when the version arrived or, with `by_arrival`, the index of its
 * arrival. In the latter case, a version without an arrival sorts last. */
static enum fc_err find_time(const struct walk *walk, const struct fc_hash *participant,
                             fc_version version, uint64_t *time)
{
    struct fc_news news;
    if (!walk->by_arrival)
        return fc_key_order_time(walk->ranges.run->replica, participant, version, time);
    enum fc_err err =
        fc_replica_news_arrival(walk->ranges.run->replica, participant, version, &news);
    *time = err == FC_OK ? news.index : UINT64_MAX;
    return err == FC_E_MISSING ? FC_OK : err;
}

static enum fc_err read_position(const struct walk *walk, uint32_t doc, struct fc_key_position *out)
{
    struct fc_index_doc location;
    struct fc_index_generation owner;
    struct fc_entry entry = {};
    uint64_t time_ms = 0;
    enum fc_err err = fc_run_doc(walk->ranges.run, doc, &location);
    if (err == FC_OK)
        err = fc_index_generation_get(walk->ranges.run->txn, location.generation, &owner);
    if (err == FC_OK && walk->ranges.by_time)
        err = fc_run_entry(walk->ranges.run, &location, &entry);
    if (err == FC_OK && walk->ranges.by_time)
        err = find_time(walk, &owner.participant, entry.version, &time_ms);
    if (err != FC_OK)
        return err;

    fc_put_be64(out->time, time_ms);
    memcpy(out->participant, owner.participant.b, sizeof out->participant);
    fc_put_be64(out->version, entry.version);
    memcpy(out->key_hash, location.key_hash.b, sizeof out->key_hash);
    return FC_OK;
}

/* -- pages ------------------------------------------------------------------------------------- */

static void write_document(const struct fc_key_position *position, uint32_t doc,
                           struct fc_query_document *out)
{
    out->number = doc;
    memcpy(out->participant.b, position->participant, sizeof out->participant);
    memcpy(out->key_hash.b, position->key_hash, sizeof out->key_hash);
}

/* Reads the positions of all `docs` and sorts them in ascending order. Skips `walk->skip` of them,
 * and writes the next `walk->wanted` to `page`, reversed if `descending` is set. */
static enum fc_err sort_page(const struct walk *walk, const struct fc_docs *docs, bool descending,
                             struct fc_query_document *page)
{
    size_t total = (size_t)fc_docs_count(docs);
    struct sorted {
        struct fc_key_position position;
        uint32_t doc;
    } *list = calloc(total, sizeof *list);
    enum fc_err err = list ? FC_OK : FC_E_NOMEM;
    for (size_t i = 0; err == FC_OK && i < total; i++) {
        const uint32_t from = i > 0 ? list[i - 1].doc + 1 : 0;
        fc_docs_up(docs, from, &list[i].doc, 1);
        err = read_position(walk, list[i].doc, &list[i].position);
    }
    if (err == FC_OK)
        qsort(list, total, sizeof *list, compare_positions);
    for (size_t i = 0; err == FC_OK && i < walk->wanted; i++) {
        const struct sorted *item = &list[walk->skip + i];
        write_document(&item->position, item->doc, &page[descending ? walk->wanted - 1 - i : i]);
    }
    free(list);
    return err;
}

/* Returns a copy of the ranges in ascending order, which the caller frees, or NULL if out of
 * memory. It also sets the `rank` of each original range to its position in that order. */
static struct fc_key_range *sort_ranges(const struct fc_key_ranges *ranges)
{
    struct fc_key_range *sorted = calloc(ranges->count + 1, sizeof *sorted);
    if (!sorted)
        return nullptr;
    for (size_t i = 0; i < ranges->count; i++) {
        sorted[i] = ranges->list[i];
        sorted[i].rank = (uint32_t)i; /* in the copy, this is the original index */
    }
    qsort(sorted, ranges->count, sizeof *sorted, compare_positions);
    for (size_t i = 0; i < ranges->count; i++)
        ranges->list[sorted[i].rank].rank = (uint32_t)i;
    return sorted;
}

/* Finds the page by walking. Returns FC_E_BOUND if it is too far from both ends. */
static enum fc_err walk_to_page(struct walk *walk, const struct fc_key_range *sorted,
                                bool descending, struct fc_query_document *page)
{
    size_t count = walk->wanted, range_count = walk->ranges.count;
    if (walk->skip + count > rows_allowed(walk))
        return FC_E_BOUND;
    enum fc_err err = FC_OK;
    for (size_t i = 0; err == FC_OK && i < range_count && walk->found_count < count; i++)
        err = walk_range(walk, &sorted[walk->backward ? range_count - 1 - i : i]);
    if (err != FC_OK)
        return err;

    /* The page lists only participants and key hashes. Clearing `by_time` makes read_position skip
     * the lookups of version and time. */
    walk->ranges.by_time = false;
    for (size_t i = 0; err == FC_OK && i < count; i++) {
        struct fc_key_position position;
        if (i >= walk->found_count)
            return FC_E_CORRUPT;
        err = read_position(walk, walk->found[i], &position);
        /* The documents were found in the walk's direction. Reverse them if the page runs the other
         * way. */
        if (err == FC_OK)
            write_document(&position, walk->found[i],
                           &page[walk->backward == descending ? i : count - 1 - i]);
    }
    return err;
}

/* Finds the page from cached sort keys. `below` documents precede it in ascending order. The cached
 * keys are truncated and may tie, so they only yield a few candidates, which are then sorted by
 * their full positions. */
static enum fc_err select_page(struct walk *walk, uint64_t below, bool descending,
                               struct fc_query_document *page)
{
    struct fc_docs *candidates = fc_docs_create();
    if (!candidates)
        return FC_E_NOMEM;
    enum fc_err err =
        fc_key_ranges_select(&walk->ranges, below, walk->wanted, candidates, &walk->skip);
    if (err == FC_OK)
        err = sort_page(walk, candidates, descending, page);
    fc_docs_destroy(candidates);
    return err;
}

enum fc_err fc_key_order_page(const struct fc_query_matches *matches, const struct fc_docs *docs,
                              struct fc_key_order order, uint64_t start, size_t count,
                              struct fc_query_document *page)
{
    uint64_t total = fc_docs_count(docs), rest = total - start - count;
    /* The numbers of documents on either side of the page, in ascending order. */
    uint64_t below = order.descending ? rest : start, above = order.descending ? start : rest;
    struct walk walk = {
        .ranges = {.run = matches->run, .docs = docs, .by_time = order.by_time, .few = order.few},
        .by_arrival = order.by_arrival,
        .skip = below,
        .wanted = count};
    if (count == 0)
        return FC_OK;
    if (total <= order.few)
        return sort_page(&walk, docs, order.descending, page);

    /* Walk from the end that is cheaper. Steps back cost more, because each needs a seek. */
    const uint64_t backward_cost = order.by_time ? 2 : BACKWARD_COST;
    walk.backward = above * backward_cost < below;
    walk.skip = walk.backward ? above : below;
    enum fc_err err = fc_replica_rows_each(matches->run->replica, add_feed_ranges, &walk);
    struct fc_key_range *sorted = nullptr;
    if (err == FC_OK) {
        sorted = sort_ranges(&walk.ranges);
        if (!sorted)
            err = FC_E_NOMEM;
    }
    if (err == FC_OK)
        err = walk_to_page(&walk, sorted, order.descending, page);
    if (err == FC_E_BOUND)
        err = select_page(&walk, below, order.descending, page);
    free(sorted);
    free(walk.ranges.list);
    free(walk.found);
    return err;
}

/* -- filters ----------------------------------------------------------------------------------- */

/* Whether a filter has limited the range to some of its key hashes. */
static bool is_narrowed(const struct fc_key_range *range)
{
    return fc_get_be64(range->first.key_hash) > 0 || fc_get_be64(range->last.key_hash) < UINT64_MAX;
}

/* Fills `kept` with the documents of the ranges that the filter keeps. A feed's oldest range holds
 * most of its entries, so walking it is avoided where possible:
 * - If the oldest range is kept in full, the whole feed is added at once. The ranges that are not
 *   kept are walked, and their documents are removed again.
 * - Otherwise the kept ranges are walked, and their documents are added.
 * Returns FC_E_BOUND if the walk is too long. */
static enum fc_err walk_kept(struct walk *walk, struct fc_docs *kept)
{
    enum fc_err err = FC_OK;
    bool feed_added = false;
    for (size_t i = 0; err == FC_OK && i < walk->ranges.count; i++) {
        const struct fc_key_range *range = &walk->ranges.list[i];
        if (i == 0 || range->generation != range[-1].generation) {
            feed_added = range->kept && !is_narrowed(range);
            if (feed_added)
                err = fc_run_generation(walk->ranges.run, range->generation, kept);
        }
        /* Walk the exceptions: a dropped range of a feed that was added, or a kept range of one
         * that was not. */
        if (range->kept != feed_added)
            err = walk_range(walk, range);
    }

    /* The walk found only exceptions, so each one's membership is inverted. */
    for (size_t i = 0; err == FC_OK && i < walk->found_count; i++)
        if (fc_docs_has(kept, walk->found[i]))
            fc_docs_remove(kept, walk->found[i]);
        else
            fc_docs_add(kept, walk->found[i]);
    return err;
}

/* Narrows `docs` to the ranges that are marked `kept`, and frees the walk. `err` is the caller's
 * result so far; if it is an error, it is returned without any walking. */
static enum fc_err apply_kept_ranges(struct walk *walk, struct fc_docs *docs, enum fc_err err)
{
    struct fc_docs *kept = fc_docs_create();
    if (err == FC_OK && !kept)
        err = FC_E_NOMEM;
    if (err == FC_OK)
        err = walk_kept(walk, kept);
    if (err == FC_E_BOUND) {
        fc_docs_and(kept, nullptr); /* empties it */
        err = fc_key_ranges_filter(&walk->ranges, kept);
    }
    fc_docs_and(docs, kept);
    fc_docs_destroy(kept);
    free(walk->ranges.list);
    free(walk->found);
    return err;
}

enum fc_err fc_key_order_keep_times(const struct fc_query_matches *matches, int64_t low_ms,
                                    int64_t high_ms, uint32_t few, struct fc_docs *docs)
{
    struct walk walk = {.ranges = {.run = matches->run, .docs = docs, .by_time = true, .few = few},
                        .wanted = SIZE_MAX};
    enum fc_err err = fc_replica_rows_each(matches->run->replica, add_feed_ranges, &walk);
    for (size_t i = 0; i < walk.ranges.count; i++) {
        int64_t time_ms = (int64_t)fc_get_be64(walk.ranges.list[i].first.time);
        walk.ranges.list[i].kept = time_ms >= low_ms && time_ms <= high_ms;
    }
    return apply_kept_ranges(&walk, docs, err);
}

/* Adds 1 to a big-endian number. Returns false if it wraps around. */
static bool increment_bytes(uint8_t *bytes, size_t len)
{
    for (size_t i = len; i > 0; i--) {
        bytes[i - 1]++;
        if (bytes[i - 1] != 0)
            return true;
    }
    return false;
}

/* Splits range `at`, which contains the mark `after`, so that each piece can be kept or dropped as
 * a whole. For example, a mark in version 5 splits versions 3-8 into three ranges:
 * - versions 3-4, which are dropped;
 * - the key hashes of version 5 that follow the mark's, which are kept;
 * - versions 6-8, which are kept. */
static enum fc_err split_range(struct fc_key_ranges *ranges, size_t at,
                               const struct fc_news_mark *after)
{
    if (!fc_reserve(ranges->list, ranges->cap, ranges->count + 2, 64))
        return FC_E_NOMEM;
    struct fc_key_range *range = &ranges->list[at];
    memmove(range + 2, range, (ranges->count - at) * sizeof *range);
    ranges->count += 2;
    range[1] = range[0];

    fc_put_be64(range[0].last.version, after->version - 1);
    fc_put_be64(range[1].first.version, after->version);
    fc_put_be64(range[1].last.version, after->version);
    fc_put_be64(range[2].first.version, after->version + 1);

    /* Start the middle range at the mark's key hash plus 1. If the addition overflows, no hash
     * follows the mark's, and that range is dropped. */
    memcpy(range[1].first.key_hash, after->key_hash.b, sizeof after->key_hash);
    range[0].kept = false;
    range[1].kept = increment_bytes(range[1].first.key_hash, sizeof after->key_hash);
    range[2].kept = true;
    return FC_OK;
}

/* Compares each document with the mark, which is fastest for a small set. */
static enum fc_err keep_few_after(const struct walk *walk, const struct fc_news_mark *after,
                                  struct fc_docs *docs)
{
    for (uint32_t doc, from = 0; fc_docs_up(docs, from, &doc, 1) > 0; from = doc + 1) {
        struct fc_key_position position;
        enum fc_err err = read_position(walk, doc, &position);
        if (err != FC_OK)
            return err;
        /* A mark has no participant, so it gets the document's, which then does not affect the
         * comparison. */
        struct fc_key_position mark = position;
        fc_put_be64(mark.time, after->index);
        fc_put_be64(mark.version, after->version);
        memcpy(mark.key_hash, after->key_hash.b, sizeof mark.key_hash);
        if (compare_positions(&position, &mark) <= 0)
            fc_docs_remove(docs, doc);
    }
    return FC_OK;
}

enum fc_err fc_key_order_keep_after(const struct fc_query_matches *matches,
                                    const struct fc_news_mark *after, uint32_t few,
                                    struct fc_docs *docs)
{
    struct walk walk = {.ranges = {.run = matches->run, .docs = docs, .by_time = true, .few = few},
                        .by_arrival = true,
                        .wanted = SIZE_MAX};
    if (fc_docs_count(docs) <= few)
        return keep_few_after(&walk, after, docs);

    enum fc_err err = fc_replica_rows_each(matches->run->replica, add_feed_ranges, &walk);
    size_t split_at = SIZE_MAX;
    /* Keep the ranges of later arrivals, and that of the mark's own arrival if it starts after the
     * mark. If the mark lies inside that range, it is split. A mark with version 0 precedes all of
     * its arrival, and one with UINT64_MAX follows it. */
    for (size_t i = 0; i < walk.ranges.count; i++) {
        struct fc_key_range *range = &walk.ranges.list[i];
        uint64_t arrival = fc_get_be64(range->first.time);
        bool starts_after_mark =
            after->version == 0 || after->version < fc_get_be64(range->first.version);
        range->kept = arrival > after->index || (arrival == after->index && starts_after_mark);
        if (arrival == after->index && !starts_after_mark && after->version < UINT64_MAX &&
            after->version <= fc_get_be64(range->last.version))
            split_at = i;
    }
    if (err == FC_OK && split_at != SIZE_MAX)
        err = split_range(&walk.ranges, split_at, after);
    return apply_kept_ranges(&walk, docs, err);
}

enum fc_err fc_key_order_keep_keys(const struct fc_query_matches *matches, struct fc_short_key low,
                                   struct fc_short_key high, uint32_t few, struct fc_docs *docs)
{
    struct walk walk = {.ranges = {.run = matches->run, .docs = docs, .few = few},
                        .wanted = SIZE_MAX};
    enum fc_err err = fc_replica_rows_each(matches->run->replica, add_feed_ranges, &walk);
    /* Keep the feeds from the participant of `low` to that of `high`. The key hashes limit only
     * those two feeds. */
    for (size_t i = 0; i < walk.ranges.count; i++) {
        struct fc_key_range *range = &walk.ranges.list[i];
        int versus_low = memcmp(range->first.participant, low.participant, sizeof low.participant);
        int versus_high =
            memcmp(range->first.participant, high.participant, sizeof high.participant);
        if (versus_low == 0)
            memcpy(range->first.key_hash, low.key_hash, sizeof low.key_hash);
        if (versus_high == 0)
            memcpy(range->last.key_hash, high.key_hash, sizeof high.key_hash);
        range->kept = versus_low >= 0 && versus_high <= 0;
    }
    return apply_kept_ranges(&walk, docs, err);
}

enum fc_err fc_key_order_matches_within(const struct fc_query_matches *matches, int64_t low_ms,
                                        int64_t high_ms, struct fc_docs **docs)
{
    *docs = matches->run->found ? fc_docs_copy(matches->run->found) : fc_docs_create();
    if (!*docs)
        return FC_E_NOMEM;
    return fc_key_order_keep_times(matches, low_ms, high_ms, FC_KEY_ORDER_FEW, *docs);
}
