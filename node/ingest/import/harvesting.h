/* A harvest while it runs: node/ingest/import/harvest.c sees to what is gone, this to what is
 * there. */
#ifndef FC_NODE_INGEST_IMPORT_HARVESTING_H
#define FC_NODE_INGEST_IMPORT_HARVESTING_H

#include "node/ingest/import/compare.h"
#include "node/ingest/import/harvest.h"
#include "node/ingest/import/harvest_memory.h"
#include "node/ingest/publish/batch.h"

struct fc_harvesting {
    const struct fc_harvest *harvest;
    const struct fc_rdf *rdf;
    struct fc_harvest_counts *counts;
    uint8_t *listed; /* a bit for each term that the catalogue lists */
    struct fc_harvest_names gone;
    struct fc_harvest_names parts;    /* of datasets, that were there before */
    struct fc_harvest_keys given;     /* entries and parts that the catalogue has now */
    struct fc_harvest_keys there;     /* all that the feed had, unless only a part was looked at; */
    struct fc_harvest_memory *memory; /* NULL then */
    /* While documents are put: */
    struct fc_batch *batch;
    struct fc_compare *compare;
    enum fc_err err; /* of a call that could not return it */
    uint64_t done, total;
};

/* Whether a key belongs to this catalogue. */
bool fc_harvesting_has(const struct fc_harvest *harvest, struct fc_span key);
/* This catalogue has brought it. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_harvesting_note(const struct fc_harvesting *run,
                                           const struct fc_hash *key_hash);
/* Puts what is new or changed. What cannot be put is a fault; errors of the calls to the node. */
FC_MUST_USE enum fc_err fc_harvesting_put(struct fc_harvesting *run);

#endif
