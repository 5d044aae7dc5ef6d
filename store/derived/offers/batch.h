/* Brings supplements and attestations up to date, in batches (README.md). Any thread computes a
 * batch from one commit, and the store's writer stores it; the catalogue may change in between.
 * Only one batch of a replica may be under way. */
#ifndef FC_STORE_DERIVED_OFFERS_BATCH_H
#define FC_STORE_DERIVED_OFFERS_BATCH_H

#include "store/derived/offers/checks.h"
#include "store/derived/offers/rows.h"

/* The results of one batch. Zero it before its first use; it can be reused until it is finished. */
struct fc_offer_batch {
    bool more;             /* another batch is due */
    bool settled;          /* all that was due when it began is done */
    bool has_dependencies; /* the catalogue has links or evidence */
    bool changed_nothing;  /* it had work, but that changed no offer and no evidence */
    /* Once no batch is due, this may hold a status list that no feed carries any more, for the node
     * to publish. */
    struct fc_buf uncarried_list;
    /* Private: */
    bool needs_storing, facts_changed;
    uint64_t epoch;
    struct fc_offer_sets before, after;
    struct fc_buf facts;
    struct fc_offer_job *jobs;
    size_t count;
    struct fc_desc_cache *description_cache;
};

void fc_offer_batch_finish(struct fc_offer_batch *batch);

/* Counters that change whenever a replica may need another batch, except when a charter is pinned.
 * They identify the build of the index, and count the accepted records, the indexed documents, and
 * the changes of records and contents that came without a head. */
struct fc_offer_mark {
    uint64_t epoch, arrivals, documents, side_changes;
};

/* Reads the counters, from memory only. Returns false if the index is not ready, so that no batch
 * can be computed. */
bool fc_offer_mark(const struct fc_replica *replica, struct fc_offer_mark *mark);

static inline bool fc_offer_mark_eq(const struct fc_offer_mark *a, const struct fc_offer_mark *b)
{
    return a->epoch == b->epoch && a->arrivals == b->arrivals && a->documents == b->documents &&
           a->side_changes == b->side_changes;
}

/* Returns a number that changes whenever a public replica changes in a way that may concern any
 * offer of a private view. */
uint64_t fc_offer_public_changes(const struct fc_replica *replica);

/* Runs due jobs. `should_stop`, which may be NULL, is called between jobs and can end the batch.
 * `replica` is a public replica or an attached view, and may be a reader's. Returns FC_E_NOMEM or a
 * store error on failure. */
FC_MUST_USE enum fc_err fc_offer_batch_compute(struct fc_offer_batch *batch,
                                               struct fc_replica *replica,
                                               const struct fc_issuer_checks *checks,
                                               bool (*should_stop)(void *ctx), void *ctx);

/* Stores the results in a transaction of its own, so none may be open. After a store error, compute
 * the batch again. */
FC_MUST_USE enum fc_err fc_offer_batch_store(struct fc_offer_batch *batch,
                                             struct fc_replica *replica);

/* Computes and stores batches until none is due, on the writer's thread. Does nothing while the
 * index is not ready. */
FC_MUST_USE enum fc_err fc_offers_catch_up(struct fc_replica *replica,
                                           const struct fc_issuer_checks *checks);

#endif
