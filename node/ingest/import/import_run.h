/* The state of a running import of a catalogue. import.c first scans the feed, to learn which
 * entries it has. fc_harvesting_put then publishes the catalogue's new and changed entries,
 * and deletes those that it no longer has. import.c last deletes the parts that no dataset needs
 * any more. */
#ifndef FC_NODE_INGEST_IMPORT_IMPORT_RUN_H
#define FC_NODE_INGEST_IMPORT_IMPORT_RUN_H

#include "node/ingest/import/compare.h"
#include "node/ingest/import/import.h"
#include "node/ingest/import/import_cache.h"
#include "node/ingest/publish/batch.h"

struct fc_harvesting {
    const struct fc_harvest *harvest; /* the import's options */
    const struct fc_rdf *rdf;         /* the catalogue */
    struct fc_harvest_counts *counts;
    /* A bitmap by term id in `rdf`, which marks the entries that the catalogue lists. A listed
     * entry is not deleted, even if the catalogue does not describe it. */
    uint8_t *listed;
    struct fc_harvest_keys unlisted; /* entries of the feed that the catalogue does not list */
    struct fc_harvest_names gone;    /* those of them that it had before */
    /* The keys of the parts that the feed has. A part is an extra entry that holds a piece of a
     * large dataset. */
    struct fc_harvest_names parts;
    /* The keys of the entries and parts that the catalogue has produced in this run. They are
     * compared with `parts` to find the parts that are left over. */
    struct fc_harvest_keys given;
    /* The keys that the feed had before the import. The list is incomplete if `harvest->part` is
     * set, which says that `rdf` is only an excerpt of the catalogue. */
    struct fc_harvest_keys there;
    struct fc_harvest_memory *memory; /* the import cache, or NULL for such an excerpt */
    /* Used while documents are published: */
    struct fc_batch *batch;
    struct fc_feed_comparison *compare;
    enum fc_err err;      /* from a callback that could not return it */
    uint64_t done, total; /* entries, for the progress report */
};

/* Whether the key begins with `harvest->prefix`. Always true if there is no prefix. */
bool fc_harvesting_has(const struct fc_harvest *harvest, struct fc_span key);

/* Adds the key to `harvest->now`, if the caller has asked for that list of this catalogue's
 * published keys. May fail with FC_E_NOMEM. */
enum fc_err fc_harvesting_note(const struct fc_harvesting *run, const struct fc_hash *key_hash);

/* Publishes new and changed entries, and deletes those in `gone` unless they are kept. Invalid ones
 * go to the fault callback; errors from the node are returned. */
enum fc_err fc_harvesting_put(struct fc_harvesting *run);

#endif
