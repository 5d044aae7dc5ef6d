/* An order is a list of key ranges (key_ranges.h). A page near either end, or a filter that
 * separates few entries from the rest, is found by walking the ranges' rows with a cursor. A walk
 * that is too long stops with FC_E_BOUND, and key_ranges.c then does the job from cached sort
 * keys. */
#include "store/search/read/key_order.h"

#include <stdlib.h>

#include "store/core/replica/news.h"
#include "store/search/read/name_order.h"
#include "store/search/read/search_run.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

enum {
    BACKWARD_COST = 8, /* a step back by key hash costs this many steps forward */
    ROWS_PER_FEW = 3,  /* a walk may visit this many times `few` rows */
};

/* An entry's position in an order. Numbers are big-endian, so positions sort with memcmp. Time and
 * version are 0 in the order by key hash. */
struct fc_key_position {
    uint8_t time[8], participant[32], version[8], key_hash[32];
};
struct fc_key_range {
    /* inclusive; only `first` has the time and the participant */
    struct fc_key_position first, last;
    uint32_t generation;
    fc_version head; /* of the feed */
    uint32_t rank;   /* among the ranges, once they are sorted */
    bool kept;       /* a filter selects it, and may have narrowed its key hashes */
};
struct fc_key_ranges {
    struct fc_search_run *run;
    const struct fc_docs *docs; /* the set that is paged or filtered */
    bool by_time;
    uint32_t few; /* see FC_KEY_ORDER_FEW */
    /* For the feeds that have any of `docs`: feed by feed, oldest first. */
    struct fc_key_range *list;
    size_t count, cap;
};

enum { BATCH = 512 };

/* A document's cached sort key. `hash` is only the start of its key hash, so keys may tie. */
struct sort_key {
    fc_version version;
    uint32_t rank; /* of its range */
    uint32_t hash, doc;
    uint32_t range; /* its range's index in the list */
};
typedef enum fc_err visit_keys(void *ctx, const struct sort_key *keys, size_t count);

static inline int compare_keys(const void *a, const void *b)
{
    const struct sort_key *left = a, *right = b;
    if (left->rank != right->rank)
        return left->rank < right->rank ? -1 : 1;
    if (left->version != right->version)
        return left->version < right->version ? -1 : 1;
    return (left->hash > right->hash) - (left->hash < right->hash);
}

/* -- reading keys ------------------------------------------------------------------------------ */

/* A pass over the sort keys of the documents, in batches. */
struct pass {
    const struct fc_key_ranges *ranges;
    struct fc_key_columns *columns;
    size_t stride; /* visits one document in this many */
    size_t next;   /* the index of the first one to visit in the next batch */
    visit_keys *visit;
    void *ctx;
};

/* Finds a version's range among those from `low` to `high`, which belong to one feed. */
static uint32_t find_range(const struct fc_key_range *list, size_t low, size_t high,
                           fc_version version)
{
    if (version <= fc_get_be64(list[low].last.version))
        return (uint32_t)low; /* the oldest has most entries */
    size_t older = fc_lower_bound(i, high - low, fc_get_be64(list[low + i].last.version) < version);
    return (uint32_t)(low + older);
}

static enum fc_err visit_feed(struct pass *pass, size_t first, size_t last)
{
    const struct fc_key_ranges *ranges = pass->ranges;
    const struct fc_key_range *feed = &ranges->list[first];
    uint32_t docs[BATCH], from = 0;
    struct sort_key keys[BATCH];
    struct fc_docs *feed_docs = fc_docs_create();
    if (!feed_docs)
        return FC_E_NOMEM;
    enum fc_err err = fc_run_generation(ranges->run, feed->generation, feed_docs);
    if (err == FC_OK) {
        fc_docs_and(feed_docs, ranges->docs);
        fc_docs_and(feed_docs, ranges->run->seen);
        err = fc_key_columns_fill(pass->columns, ranges->run, feed->generation, feed->head,
                                  ranges->by_time, ranges->few);
    }

    while (err == FC_OK) {
        const size_t doc_count = fc_docs_up(feed_docs, from, docs, BATCH);
        if (doc_count == 0)
            break;
        size_t count = 0, at = pass->next;
        for (; at < doc_count; at += pass->stride) {
            const struct fc_key_chunk *chunk = pass->columns->chunks[docs[at] / FC_DOCS_CHUNK];
            uint32_t slot = docs[at] % FC_DOCS_CHUNK;
            fc_version version = ranges->by_time ? chunk->versions[slot] : 0;
            uint32_t range = find_range(ranges->list, first, last, version);
            keys[count++] = (struct sort_key){version, ranges->list[range].rank,
                                              chunk->hashes[slot], docs[at], range};
        }
        pass->next = at - doc_count;
        from = docs[doc_count - 1] + 1;
        err = pass->visit(pass->ctx, keys, count);
    }
    fc_docs_destroy(feed_docs);
    return err;
}

static enum fc_err run_pass(struct pass *pass, size_t stride, visit_keys *visit, void *ctx)
{
    const struct fc_key_ranges *ranges = pass->ranges;
    enum fc_err err = FC_OK;
    *pass = (struct pass){ranges, pass->columns, stride, 0, visit, ctx};
    for (size_t first = 0, i = 0; err == FC_OK && i < ranges->count; i++) {
        if (i + 1 == ranges->count ||
            ranges->list[i + 1].generation != ranges->list[i].generation) {
            err = visit_feed(pass, first, i);
            first = i + 1;
        }
    }
    return err;
}

/* -- selecting by rank ------------------------------------------------------------------------- */

/* The keys between two bounds. */
struct window {
    struct sort_key low, high; /* both included */
    uint64_t below;            /* how many keys are below `low` */
    struct sort_key *keys;
    size_t count, cap;
};
static const struct window unbounded_window = {
    .high = {.version = UINT64_MAX, .rank = UINT32_MAX, .hash = UINT32_MAX}};

static enum fc_err collect_window(void *ctx, const struct sort_key *keys, size_t count)
{
    struct window *window = ctx;
    if (!fc_reserve(window->keys, window->cap, window->count + count + 1, BATCH))
        return FC_E_NOMEM;
    for (size_t i = 0; i < count; i++) {
        bool below = compare_keys(&keys[i], &window->low) < 0;
        bool above = compare_keys(&keys[i], &window->high) > 0;
        /* To avoid branches, every key is stored, but only one inside the window is counted. */
        const bool inside = !below && !above;
        window->keys[window->count] = keys[i];
        window->count += inside;
        window->below += below;
    }
    return FC_OK;
}

static enum fc_err fill_window(struct pass *pass, size_t stride, struct window *window)
{
    enum fc_err err = run_pass(pass, stride, collect_window, window);
    if (err == FC_OK && window->count > 0)
        qsort(window->keys, window->count, sizeof *window->keys, compare_keys);
    return err;
}

/* Adds the window's `count` documents from index `at` on, and any that tie with either end. */
static void add_page_docs(const struct window *window, size_t at, size_t count, struct fc_docs *out,
                          uint64_t *before)
{
    size_t first = at, end = at + count;
    while (first > 0 && compare_keys(&window->keys[first - 1], &window->keys[at]) == 0)
        first--;
    while (end < window->count && compare_keys(&window->keys[end], &window->keys[end - 1]) == 0)
        end++;
    *before = at - first;
    while (first < end)
        fc_docs_add(out, window->keys[first++].doc);
}

/* Adds to `out` the `count` documents from rank `start` on, and any neighbours whose cached keys
 * tie with theirs. `*before` gets the number of added documents that precede `start`. */
static enum fc_err key_ranges_select(const struct fc_key_ranges *ranges, uint64_t start,
                                     size_t count, struct fc_docs *out, uint64_t *before)
{
    struct pass pass = {.ranges = ranges};
    struct window sample = unbounded_window;
    size_t samples = 2 * (size_t)ranges->few + 16;
    size_t stride = (size_t)fc_docs_count(ranges->docs) / samples + 1;
    enum fc_err err = fc_run_key_columns(ranges->run, &pass.columns);
    err = err == FC_OK ? fill_window(&pass, stride, &sample) : err;

    bool found = false;
    /* A sorted sample gives two keys that enclose the page, and only what lies between them is
     * sorted (Floyd and Rivest, "Expected time bounds for selection", 1975). If they miss the page,
     * the margin grows. */
    for (size_t margin = samples / 64 + 1; err == FC_OK && !found; margin *= 4) {
        struct window window = unbounded_window;
        size_t low = start / stride, high = (start + count) / stride + margin;
        bool has_low = low >= margin && low - margin < sample.count, has_high = high < sample.count;
        window.low = has_low ? sample.keys[low - margin] : window.low;
        window.high = has_high ? sample.keys[high] : window.high;

        err = fill_window(&pass, 1, &window);
        found = err == FC_OK && window.keys && window.below <= start &&
                start + count <= window.below + window.count;
        if (found)
            add_page_docs(&window, start - window.below, count, out, before);
        else if (err == FC_OK && !has_low && !has_high)
            err = FC_E_CORRUPT;
        free(window.keys);
    }
    free(sample.keys);
    return err;
}

/* -- filtering --------------------------------------------------------------------------------- */

struct filter {
    const struct fc_key_ranges *ranges;
    struct fc_docs *out;
};

static enum fc_err add_kept(void *ctx, const struct sort_key *keys, size_t count)
{
    const struct filter *filter = ctx;
    uint32_t docs[BATCH];
    size_t kept = 0;
    for (size_t i = 0; i < count; i++) {
        const struct fc_key_range *range = &filter->ranges->list[keys[i].range];
        uint32_t low = fc_get_be32(range->first.key_hash), high = fc_get_be32(range->last.key_hash);
        bool inside = keys[i].hash >= low && keys[i].hash <= high;
        /* On a boundary, only the full key hash can decide. */
        if (keys[i].hash == low || keys[i].hash == high) {
            struct fc_index_doc location;
            enum fc_err err = fc_run_doc(filter->ranges->run, keys[i].doc, &location);
            if (err != FC_OK)
                return err;
            inside =
                memcmp(location.key_hash.b, range->first.key_hash, sizeof location.key_hash) >= 0 &&
                memcmp(location.key_hash.b, range->last.key_hash, sizeof location.key_hash) <= 0;
        }
        docs[kept] = keys[i].doc;
        kept += inside && range->kept; /* avoids a branch */
    }
    fc_docs_add_many(filter->out, docs, kept);
    return FC_OK;
}

/* Adds to `out` the documents in the kept ranges. */
static enum fc_err key_ranges_filter(const struct fc_key_ranges *ranges, struct fc_docs *out)
{
    struct pass pass = {.ranges = ranges};
    enum fc_err err = fc_run_key_columns(ranges->run, &pass.columns);
    return err == FC_OK ? run_pass(&pass, 1, add_kept, &(struct filter){ranges, out}) : err;
}

/* -- walking the store ------------------------------------------------------------------------- */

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

/* Ends the range `walk->next` at version `last`, appends it, and starts the following one. */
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
    if (!walk->ranges.by_time)
        return add_range(walk, UINT64_MAX, 0);

    err = fc_replica_news_steps(walk->ranges.run->replica, &feed->participant, add_arrival_range,
                                walk);
    if (err != FC_OK)
        return err;
    /* The last range takes the versions that no arrival covers. */
    return add_range(walk, UINT64_MAX, walk->by_arrival ? UINT64_MAX : feed->accepted_ms);
}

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

static enum fc_err walk_range(struct walk *walk, const struct fc_key_range *range)
{
    const struct fc_index_key first = store_key_at(walk, range->generation, &range->first);
    struct fc_index_key last = store_key_at(walk, range->generation, &range->last),
                        upper_bound = last;
    const struct fc_search_run *run = walk->ranges.run;
    struct fc_kv_cursor *cursor = NULL;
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
        /* The feed's latest time may be too late, which is safe for harvesters. */
        err = fc_replica_feed(replica, participant, &feed);
        *time_ms = err == FC_OK ? feed.accepted_ms : 0;
    }
    return err;
}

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
    struct fc_entry entry = {0};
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

/* Reads and sorts all of `docs`, and writes the `walk->wanted` that follow the first
 * `walk->skip`. */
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

/* Sets the ranges' ranks, and returns a sorted copy for the caller to free, or NULL if out of
 * memory. */
static struct fc_key_range *sort_ranges(const struct fc_key_ranges *ranges)
{
    struct fc_key_range *sorted = calloc(ranges->count + 1, sizeof *sorted);
    if (!sorted)
        return NULL;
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
    enum fc_err err = walk->skip + count > rows_allowed(walk) ? FC_E_BOUND : FC_OK;
    for (size_t i = 0; err == FC_OK && i < range_count && walk->found_count < count; i++)
        err = walk_range(walk, &sorted[walk->backward ? range_count - 1 - i : i]);
    if (err != FC_OK)
        return err;

    walk->ranges.by_time = false; /* the page needs no times */
    for (size_t i = 0; err == FC_OK && i < count; i++) {
        struct fc_key_position position;
        if (i >= walk->found_count)
            return FC_E_CORRUPT;
        err = read_position(walk, walk->found[i], &position);
        if (err == FC_OK)
            write_document(&position, walk->found[i],
                           &page[walk->backward == descending ? i : count - 1 - i]);
    }
    return err;
}

/* Finds the page, which has `below` documents before it in ascending order, from cached keys. */
static enum fc_err select_page(struct walk *walk, uint64_t below, bool descending,
                               struct fc_query_document *page)
{
    struct fc_docs *candidates = fc_docs_create();
    if (!candidates)
        return FC_E_NOMEM;
    enum fc_err err =
        key_ranges_select(&walk->ranges, below, walk->wanted, candidates, &walk->skip);
    err = err == FC_OK ? sort_page(walk, candidates, descending, page) : err;
    fc_docs_destroy(candidates);
    return err;
}

enum fc_err fc_key_order_page(const struct fc_query_matches *matches, const struct fc_docs *docs,
                              struct fc_key_order order, uint64_t start, size_t count,
                              struct fc_query_document *page)
{
    uint64_t total = fc_docs_count(docs), rest = total - start - count;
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

    const uint64_t backward_cost = order.by_time ? 2 : BACKWARD_COST;
    walk.backward = above * backward_cost < below;
    walk.skip = walk.backward ? above : below;
    enum fc_err err = fc_replica_rows_each(matches->run->replica, add_feed_ranges, &walk);
    struct fc_key_range *sorted = NULL;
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

static bool is_narrowed(const struct fc_key_range *range)
{
    return fc_get_be64(range->first.key_hash) > 0 || fc_get_be64(range->last.key_hash) < UINT64_MAX;
}

/* Adds the documents of the kept ranges. A feed's oldest range holds most of its entries, so the
 * feed is first added or left out as that range is. Only the ranges that differ are walked, and
 * their documents are toggled. Returns FC_E_BOUND if they are too long. */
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
        if (range->kept != feed_added)
            err = walk_range(walk, range);
    }

    for (size_t i = 0; err == FC_OK && i < walk->found_count; i++)
        if (fc_docs_has(kept, walk->found[i]))
            fc_docs_remove(kept, walk->found[i]);
        else
            fc_docs_add(kept, walk->found[i]);
    return err;
}

/* Narrows `docs` to the kept ranges, unless `err` is an error. Frees the walk. */
static enum fc_err apply_kept_ranges(struct walk *walk, struct fc_docs *docs, enum fc_err err)
{
    struct fc_docs *kept = fc_docs_create();
    if (err == FC_OK)
        err = kept ? walk_kept(walk, kept) : FC_E_NOMEM;
    if (err == FC_E_BOUND) {
        fc_docs_and(kept, NULL); /* empties it */
        err = key_ranges_filter(&walk->ranges, kept);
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

/* Splits a range that contains the mark into the versions before, at and after the mark's. */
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

    /* In the mark's version, only the key hashes after the mark's are kept. */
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
