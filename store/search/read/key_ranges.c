#include "store/search/read/key_ranges.h"

#include <stdlib.h>

#include "store/search/read/key_columns.h"
#include "store/search/read/search_run.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

enum { BATCH = 512 };

/* A document's cached sort key. Keys are compared by `rank`, then `version`, then `hash`. `hash` is
 * only the first four bytes of the entry's key hash, so keys may tie. */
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

/* Returns the index of the range that contains `version`. The ranges from index `low` to `high`
 * belong to one feed. The oldest is tried first, and then a binary search. */
static uint32_t find_range(const struct fc_key_range *list, size_t low, size_t high,
                           fc_version version)
{
    if (version <= fc_get_be64(list[low].last.version))
        return (uint32_t)low; /* the oldest has most entries */
    size_t older = fc_lower_bound(i, high - low, fc_get_be64(list[low + i].last.version) < version);
    return (uint32_t)(low + older);
}

/* Passes the sort keys of one feed's visible documents to the visitor. The feed's ranges are those
 * from index `first` to `last`. */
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

/* Visits the keys of every `stride`th document, feed by feed. Consecutive ranges with the same
 * generation belong to one feed. */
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

/* Collects the keys within the window's bounds, from every `stride`th document, and sorts them. */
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

/* Finds the page without sorting all keys (Floyd and Rivest, "Expected time bounds for selection",
 * 1975). It first sorts an evenly spaced sample. From that it picks two keys that should enclose
 * the page, with a safety margin on each side. It then collects and sorts only the keys between
 * those two. The sizes of the sample and the margin affect speed, but not the result. */
enum fc_err fc_key_ranges_select(const struct fc_key_ranges *ranges, uint64_t start, size_t count,
                                 struct fc_docs *out, uint64_t *before)
{
    struct pass pass = {.ranges = ranges};
    struct window sample = unbounded_window;
    size_t samples = 2 * (size_t)ranges->few + 16;
    size_t stride = (size_t)fc_docs_count(ranges->docs) / samples + 1;
    enum fc_err err = fc_key_columns_open(ranges->run, &pass.columns);
    if (err == FC_OK)
        err = fill_window(&pass, stride, &sample);

    bool found = false;
    /* If the window misses part of the page, try again with a wider margin. If even an unbounded
     * window lacks the page, documents are missing from the index. */
    for (size_t margin = samples / 64 + 1; err == FC_OK && !found; margin *= 4) {
        struct window window = unbounded_window;
        /* Sample number n has about rank n * stride in the whole set. Where the margin reaches
         * beyond the sample, that side of the window stays open. */
        size_t low = start / stride, high = (start + count) / stride + margin;
        bool has_low = low >= margin && low - margin < sample.count, has_high = high < sample.count;
        if (has_low)
            window.low = sample.keys[low - margin];
        if (has_high)
            window.high = sample.keys[high];

        err = fill_window(&pass, 1, &window);
        /* The window has the ranks from `below` up to `below + count`. Check that the whole page
         * lies among them. */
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

/* Adds to the filter's output each document whose range is kept, and whose key hash is within that
 * range's bounds. */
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

enum fc_err fc_key_ranges_filter(const struct fc_key_ranges *ranges, struct fc_docs *out)
{
    struct pass pass = {.ranges = ranges};
    enum fc_err err = fc_key_columns_open(ranges->run, &pass.columns);
    if (err != FC_OK)
        return err;
    return run_pass(&pass, 1, add_kept, &(struct filter){ranges, out});
}
