/* State of a running harvest, and publication of its entries. Deletions are in
 * node/ingest/import/import.c. */
#ifndef FC_NODE_INGEST_IMPORT_IMPORT_RUN_H
#define FC_NODE_INGEST_IMPORT_IMPORT_RUN_H

#include "node/ingest/import/compare.h"
#include "node/ingest/import/import.h"
#include "node/ingest/import/import_cache.h"
#include "node/ingest/publish/batch.h"

struct fc_harvesting {
    const struct fc_harvest *harvest;
    const struct fc_rdf *rdf;
    struct fc_harvest_counts *counts;
    uint8_t *listed;                  /* bitmap of the terms that the catalogue lists */
    struct fc_harvest_names gone;     /* entries of the feed that the catalogue no longer has */
    struct fc_harvest_names parts;    /* existing parts of datasets */
    struct fc_harvest_keys given;     /* entries and parts that the catalogue has now */
    struct fc_harvest_keys there;     /* all keys in the feed, unless only some were scanned */
    struct fc_harvest_memory *memory; /* the import cache; NULL if only some keys were scanned */
    /* Used while documents are published: */
    struct fc_batch *batch;
    struct fc_feed_comparison *compare;
    enum fc_err err; /* from a callback that could not return it */
    uint64_t done, total;
};

/* Whether a key has this catalogue's prefix, if there is one. */
bool fc_harvesting_has(const struct fc_harvest *harvest, struct fc_span key);

/* Records that this catalogue published the key. May fail with FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_harvesting_note(const struct fc_harvesting *run,
                                           const struct fc_hash *key_hash);

/* Publishes new and changed entries. Invalid ones go to the fault callback; errors from the node
 * are returned. */
FC_MUST_USE enum fc_err fc_harvesting_put(struct fc_harvesting *run);

#endif
