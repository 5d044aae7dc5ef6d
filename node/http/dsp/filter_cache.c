#include "node/http/dsp/filter_cache.h"

#include <stdlib.h>
#include <string.h>

#include "store/derived/views/feed_stamp.h"
#include "store/derived/views/source.h"
#include "store/util/cache.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

enum {
    BUCKET_ENTRIES = 4, /* a new tally has at most this many entries per bucket, on average */
    GROWTH_FACTOR = 4,  /* a feed that outgrows that by this factor gets a new tally */
    PREFIX_BITS = 24,   /* the longest key hash prefix that selects a bucket */
};

/* The number of entries with each enum fc_dsp_outcome, in four bytes. An entry is a dataset, or is
 * left out because it has no policy, has no endpoint, or is "foreign": the protocol cannot express
 * its policies or its id. Entries with FC_DSP_OTHER are not counted. */
struct bucket {
    uint8_t datasets, no_policy, foreign;
    unsigned no_endpoint : 5;
    unsigned counted : 1;  /* the counts are valid */
    unsigned refers : 1;   /* one of its entries depends on another */
    unsigned referred : 1; /* an entry depends on one of its keys */
};

enum { HIGHEST_COUNT = 31 }; /* what fits in `no_endpoint`, the narrowest count */

struct fc_dsp_tally {
    struct fc_hash participant;
    struct fc_feed_stamp stamp;  /* the state of the feed that the counts describe */
    unsigned bits;               /* there are 2^bits buckets */
    struct bucket *buckets;      /* NULL until the first reset_tally */
    struct fc_cache_claim claim; /* reports the buckets' memory to the cache budget */
};

/* The tallies of one filter, one for each feed that has been scanned with it. */
struct filter {
    struct fc_hash hash;
    uint64_t last_use;          /* 0 for a free slot */
    struct fc_dsp_tally *feeds; /* in order of participant */
    size_t count, cap;
};

struct fc_dsp_tallies {
    struct filter filters[FC_DSP_TALLIES_KEPT], *selected;
    uint64_t last_use;       /* a counter that orders the filters' uses */
    struct fc_buf takedowns; /* the takedowns in force, as fc_feed_stamp_read needs them */
};

/* -- buckets ----------------------------------------------------------------------------------- */

uint32_t fc_dsp_tally_size(const struct fc_dsp_tally *tally)
{
    return (uint32_t)1 << tally->bits;
}

uint32_t fc_dsp_tally_bucket(const struct fc_dsp_tally *tally, const struct fc_hash *key_hash)
{
    return (uint32_t)((uint64_t)fc_get_be32(key_hash->b) >> (32 - tally->bits));
}

struct fc_hash fc_dsp_tally_last_key(const struct fc_dsp_tally *tally, uint32_t bucket)
{
    struct fc_hash key_hash;
    memset(key_hash.b, 0xff, sizeof key_hash.b);
    /* The first four bytes are one less than those of the next bucket's first key. */
    fc_put_be32(key_hash.b, (uint32_t)((((uint64_t)bucket + 1) << (32 - tally->bits)) - 1));
    return key_hash;
}

/* Skips the counted buckets that lie wholly before the next dataset that the caller wants, and adds
 * their outcomes to `counts`. Returns the first bucket that the caller must read. */
uint32_t fc_dsp_tally_pass(const struct fc_dsp_tally *tally, uint32_t bucket,
                           uint64_t dataset_limit, uint64_t counts[FC_DSP_OUTCOMES])
{
    uint64_t skipped = 0, no_policy = 0, foreign = 0, no_endpoint = 0;
    for (uint32_t size = fc_dsp_tally_size(tally); bucket < size; bucket++) {
        const struct bucket cached = tally->buckets[bucket];
        if (!cached.counted || skipped + cached.datasets >= dataset_limit)
            break;
        skipped += cached.datasets;
        no_policy += cached.no_policy;
        foreign += cached.foreign;
        no_endpoint += cached.no_endpoint;
    }
    counts[FC_DSP_DATASET] += skipped;
    counts[FC_DSP_NO_POLICY] += no_policy;
    counts[FC_DSP_FOREIGN] += foreign;
    counts[FC_DSP_NO_ENDPOINT] += no_endpoint;
    return bucket;
}

bool fc_dsp_tally_has(const struct fc_dsp_tally *tally, uint32_t bucket)
{
    return tally->buckets[bucket].counted;
}

void fc_dsp_tally_set(struct fc_dsp_tally *tally, uint32_t bucket,
                      const uint64_t counts[FC_DSP_OUTCOMES])
{
    struct bucket *cached = &tally->buckets[bucket];
    cached->datasets = (uint8_t)counts[FC_DSP_DATASET];
    cached->no_policy = (uint8_t)counts[FC_DSP_NO_POLICY];
    cached->foreign = (uint8_t)counts[FC_DSP_FOREIGN];
    cached->no_endpoint = counts[FC_DSP_NO_ENDPOINT] & HIGHEST_COUNT;
    cached->counted =
        counts[FC_DSP_DATASET] <= HIGHEST_COUNT && counts[FC_DSP_NO_POLICY] <= HIGHEST_COUNT &&
        counts[FC_DSP_FOREIGN] <= HIGHEST_COUNT && counts[FC_DSP_NO_ENDPOINT] <= HIGHEST_COUNT;
}

void fc_dsp_tally_refer(struct fc_dsp_tally *tally, const struct fc_hash *from,
                        const struct fc_hash *to)
{
    tally->buckets[fc_dsp_tally_bucket(tally, from)].refers = 1;
    tally->buckets[fc_dsp_tally_bucket(tally, to)].referred = 1;
}

/* -- following a feed -------------------------------------------------------------------------- */

/* Discards all counts, and allocates buckets for a feed with this many entries. */
static enum fc_err reset_tally(struct fc_dsp_tally *tally, uint64_t entries)
{
    free(tally->buckets);
    tally->bits = 0;
    while (tally->bits < PREFIX_BITS && ((uint64_t)BUCKET_ENTRIES << tally->bits) < entries)
        tally->bits++;
    tally->buckets = calloc(fc_dsp_tally_size(tally), sizeof *tally->buckets);
    fc_cache_claim_set(&tally->claim,
                       tally->buckets ? fc_dsp_tally_size(tally) * sizeof *tally->buckets : 0);
    return tally->buckets ? FC_OK : FC_E_NOMEM;
}

/* Invalidates every bucket with an entry that depends on another entry. It cannot be more
 * selective, because the tally does not record which bucket refers to which. */
static void invalidate_referring(struct fc_dsp_tally *tally)
{
    for (uint32_t i = 0; i < fc_dsp_tally_size(tally); i++) {
        struct bucket *bucket = &tally->buckets[i];
        bucket->counted = bucket->counted && !bucket->refers;
        bucket->refers = bucket->referred = 0;
    }
}

static bool accept_any_key(struct fc_span key)
{
    (void)key;
    return true;
}

/* Invalidates the buckets of the entries that were changed after tally->stamp or, if
 * `lists_deletions` is set, of those that were deleted. Sets `*dependency_changed` if other entries
 * may depend on one of them. Returns FC_E_BOUND after reading more rows than there are buckets,
 * because resetting the tally is then cheaper. */
static enum fc_err invalidate_changed(struct fc_dsp_tally *tally, struct fc_replica *replica,
                                      bool lists_deletions, bool *dependency_changed)
{
    /* A scan without a key filter lists the deletions. */
    const struct fc_change_scan scan = {tally->participant, tally->stamp.version,
                                        lists_deletions ? nullptr : accept_any_key};
    struct fc_change_cursor cursor = {};
    uint64_t rows = 0;
    while (rows <= fc_dsp_tally_size(tally)) {
        enum fc_err err = fc_change_scan_next(replica, &scan, &cursor, &rows);
        /* FC_E_MISSING ends the scan. FC_E_AGAIN only means that the scan paused without finding a
         * change. The bucket at the cursor is then invalidated needlessly, which does no harm. */
        if (err != FC_OK && err != FC_E_AGAIN)
            return err == FC_E_MISSING ? FC_OK : err;
        struct bucket *bucket = &tally->buckets[fc_dsp_tally_bucket(tally, &cursor.key_hash)];
        bucket->counted = 0;
        *dependency_changed = *dependency_changed || bucket->referred;
    }
    return FC_E_BOUND;
}

/* Invalidates the bucket of an entry whose content is not at this node. The scan for changes may
 * not list such an entry, because content can go missing without a new version: when a takedown is
 * lifted, or damage is found. */
static enum fc_err invalidate_missing(void *ctx, const struct fc_hash *key_hash)
{
    struct fc_dsp_tally *tally = ctx;
    tally->buckets[fc_dsp_tally_bucket(tally, key_hash)].counted = 0;
    return FC_OK;
}

/* Invalidates what changed between `tally->stamp` and `now`. Returns FC_E_BOUND if the tally must
 * be reset instead. */
static enum fc_err apply_feed_changes(struct fc_dsp_tally *tally, struct fc_replica *replica,
                                      const struct fc_feed_stamp *now)
{
    const struct fc_feed_stamp *before = &tally->stamp;
    /* `missing` counts the feed's entries whose content is not at this node. Such content can
     * arrive without a new version, so no scan for changes would show it. The buckets of those
     * entries are never counted, but other entries may depend on them. So while any content is or
     * was missing, assume that a dependency has changed. */
    bool dependency_changed = before->missing > 0 || now->missing > 0;

    /* Start again if the changes cannot be listed, if hidden versions or takedowns have changed, or
     * if more contents are missing than there are buckets. */
    if (!fc_feed_stamp_continues(before, now) || before->visible_to != now->visible_to ||
        !fc_hash_eq(&before->takedowns, &now->takedowns) ||
        now->missing > fc_dsp_tally_size(tally)) {
        return FC_E_BOUND;
    }

    /* First the changed entries, then the deleted ones. */
    enum fc_err err = invalidate_changed(tally, replica, false, &dependency_changed);
    if (err == FC_OK)
        err = invalidate_changed(tally, replica, true, &dependency_changed);
    if (err == FC_OK && now->missing > 0)
        err = fc_derived_source_each_missing(replica, (uint32_t)now->generation, invalidate_missing,
                                             tally);
    if (dependency_changed)
        invalidate_referring(tally);
    return err;
}

/* -- filters ----------------------------------------------------------------------------------- */

static void clear_filter(struct filter *filter)
{
    for (size_t i = 0; i < filter->count; i++) {
        free(filter->feeds[i].buckets);
        fc_cache_claim_set(&filter->feeds[i].claim, 0);
    }
    free(filter->feeds);
    *filter = (struct filter){};
}

struct fc_dsp_tallies *fc_dsp_tallies_create(void)
{
    return calloc(1, sizeof(struct fc_dsp_tallies));
}

void fc_dsp_tallies_destroy(struct fc_dsp_tallies *tallies)
{
    if (tallies) {
        for (size_t i = 0; i < FC_DSP_TALLIES_KEPT; i++)
            clear_filter(&tallies->filters[i]);
        fc_buf_finish(&tallies->takedowns);
        free(tallies);
    }
}

enum fc_err fc_dsp_tallies_use(struct fc_dsp_tallies *tallies, struct fc_replica *replica,
                               const struct fc_hash *filter)
{
    /* Find the filter's slot, or else the least recently used one. */
    struct filter *slot = tallies->filters;
    for (size_t i = 0; i < FC_DSP_TALLIES_KEPT; i++) {
        struct filter *candidate = &tallies->filters[i];
        if (fc_hash_eq(&candidate->hash, filter)) {
            slot = candidate;
            break;
        }
        if (candidate->last_use < slot->last_use)
            slot = candidate;
    }

    if (!fc_hash_eq(&slot->hash, filter)) {
        clear_filter(slot);
        slot->hash = *filter;
    }
    slot->last_use = ++tallies->last_use;
    tallies->selected = slot;
    fc_buf_finish(&tallies->takedowns);
    return fc_feed_stamp_takedowns(replica, &tallies->takedowns);
}

/* Returns NULL if out of memory. */
static struct fc_dsp_tally *find_or_add_tally(struct filter *filter,
                                              const struct fc_hash *participant)
{
    size_t at = fc_lower_bound(i, filter->count,
                               fc_hash_cmp(&filter->feeds[i].participant, participant) < 0);
    if (at < filter->count && fc_hash_eq(&filter->feeds[at].participant, participant))
        return &filter->feeds[at];
    if (!fc_list_room(filter->feeds, filter->count, filter->cap))
        return nullptr;
    struct fc_dsp_tally *tally = &filter->feeds[at];
    memmove(tally + 1, tally, (filter->count - at) * sizeof *tally);
    filter->count++;
    *tally = (struct fc_dsp_tally){.participant = *participant};
    return tally;
}

enum fc_err fc_dsp_tallies_open(struct fc_dsp_tallies *tallies, struct fc_replica *replica,
                                const struct fc_feed *feed, struct fc_dsp_tally **out)
{
    struct fc_feed_stamp now;
    struct fc_dsp_tally *tally = find_or_add_tally(tallies->selected, &feed->participant);
    *out = tally;
    if (!tally)
        return FC_E_NOMEM;
    enum fc_err err =
        fc_feed_stamp_read(replica, fc_buf_span(&tallies->takedowns), &feed->participant, &now);
    if (err != FC_OK || (tally->buckets && fc_feed_stamp_eq(&tally->stamp, &now)))
        return err;

    tally->claim.budget = fc_replica_budget(replica);
    /* Update the tally in place, unless it is new or the feed has outgrown its buckets. */
    bool fits = tally->buckets && feed->entries <= (uint64_t)GROWTH_FACTOR * BUCKET_ENTRIES *
                                                       fc_dsp_tally_size(tally);
    if (fits)
        err = apply_feed_changes(tally, replica, &now);
    if (!fits || err == FC_E_BOUND)
        err = reset_tally(tally, feed->entries);
    tally->stamp = err == FC_OK ? now : (struct fc_feed_stamp){};
    return err;
}
