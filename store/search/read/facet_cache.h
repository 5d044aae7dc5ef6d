/* A cache that speeds up counting how many hits have each value of a facet, such as each licence.
 *
 * The index numbers its documents, and a "chunk" is a range of 65,536 numbers. For chunks with many
 * hits, the cache keeps every document's facet values in memory, as a two-byte code for each facet.
 * A facet that is the same throughout a chunk needs no codes. If most of a chunk's documents are
 * hits, the others are counted instead, and subtracted from the totals.
 *
 * Only "merged" documents are cached: those that the index has moved from their temporary rows into
 * its main ones. Their values never change, except for the facet FC_FACET_STATE. The cache leaves
 * that facet out, and so stays valid across commits. */
#ifndef FC_STORE_SEARCH_READ_FACET_CACHE_H
#define FC_STORE_SEARCH_READ_FACET_CACHE_H

#include "store/search/read/search_run.h"

/* Once a search has loaded this many documents into the cache, it starts on no further chunk. So
 * the cost of caching a large catalogue is spread over several searches. */
enum { FC_FACET_CACHE_STEP_DOCS = FC_DOCS_CHUNK / 2 };

struct fc_facet_cache;

/* Returns NULL if out of memory. */
struct fc_facet_cache *fc_facet_cache_create(struct fc_cache_budget *budget);
void fc_facet_cache_destroy(struct fc_facet_cache *cache); /* NULL is fine */

struct fc_facet_counter {
    uint32_t facets; /* a bit for each facet to count, except FC_FACET_STATE */
    /* Adds to the count of a value, numbered as in store/index/postings/facet_columns.h. It may be
     * called several times for one value. */
    enum fc_err (*add)(void *ctx, unsigned facet, uint32_t number, uint32_t count);
    void *ctx;
};

/* Counts the facet values of those `docs` that are in `chunk`, and passes the counts to `counter`.
 * The documents must be merged, and visible to searches. Can fail with FC_E_CORRUPT or FC_E_NOMEM.
 *
 * FC_E_MISSING means that nothing was counted, and that the caller must count from the store. That
 * happens if:
 * - the chunk has few hits;
 * - the search reads data that may still change;
 * - documents would have to be loaded, but the cache is full or the search has reached
 *   FC_FACET_CACHE_STEP_DOCS. */
enum fc_err fc_facet_cache_count(struct fc_facet_cache *cache, struct fc_search_run *run,
                                 const struct fc_docs *docs, uint32_t chunk,
                                 const struct fc_facet_counter *counter);

#endif
