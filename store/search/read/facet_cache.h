/* Facet cache: the facet columns of chunks with many hits, dictionary-encoded in memory. Counting
 * reads two bytes per hit and facet, and nothing for a facet that is constant in the chunk. If most
 * documents are hits, it reads the others instead and subtracts. A merged document never changes
 * its values, except for its state, so the cache leaves the state out and outlasts commits. */
#ifndef FC_STORE_SEARCH_READ_FACET_CACHE_H
#define FC_STORE_SEARCH_READ_FACET_CACHE_H

#include "store/search/read/search_run.h"

/* A search that has loaded so many documents begins no further chunk, so a large catalogue is
 * cached over several searches. */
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

/* Counts one chunk of `docs`, which must be visible and merged. Returns FC_E_MISSING, having
 * counted nothing, if the hits are few, the cache is full, the search has loaded enough or the
 * commit may still change. Otherwise fails with FC_E_CORRUPT or FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_facet_cache_count(struct fc_facet_cache *cache,
                                             struct fc_search_run *run, const struct fc_docs *docs,
                                             uint32_t chunk,
                                             const struct fc_facet_counter *counter);

#endif
