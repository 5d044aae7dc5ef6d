/* Keeps two kinds of derived data up to date for each offer: its attestations, and its supplement,
 * which holds the statements that it takes from the entries that it links. Attestations rest on
 * evidence, that is, on labels, status lists and register rows.
 *
 * A job recomputes this data for one entry, and a batch is a group of jobs. Any thread may compute
 * a batch from a snapshot of the store. The thread that writes to the store then stores the
 * results. The catalogue may change in between. Only one batch of a replica may be under way.
 *
 * The replica is either the public one or a private view, which is a replica of the restricted
 * offers that a participant can decrypt. */
#ifndef FC_STORE_DERIVED_OFFERS_BATCH_H
#define FC_STORE_DERIVED_OFFERS_BATCH_H

#include "store/derived/offers/checks.h"
#include "store/derived/offers/tables/rows.h"
#include "store/derived/offers/tables/watch_filters.h"

/* The results of one batch. Zero it before its first use; it can be reused until it is finished. */
struct fc_offer_batch {
    bool more;             /* another batch is due */
    bool settled;          /* no job remains due, as far as this batch's snapshot shows */
    uint32_t oldest_due;   /* the lowest document whose job remains due, unless it is `settled` */
    bool has_dependencies; /* the catalogue has links or evidence */
    bool changed_nothing;  /* it had work, but that changed no offer and no evidence */
    /* Once no batch is due, this may hold a status list that no feed carries any more, for the node
     * to publish. */
    struct fc_buf uncarried_list;
    /* `needs_storing` says that fc_offer_batch_store has something to write, and `facts_changed`
     * that `facts` differs from the stored row. These members and all below are private. */
    bool needs_storing, facts_changed;
    uint64_t epoch; /* identifies the build of the index that the jobs read */
    /* The sets of documents that track the work (rows.h), as stored and as they are to be
     * stored. */
    struct fc_offer_sets before, after;
    /* Hashes of the inputs other than documents, such as the trusted issuers and the members' names
     * (facts.h). */
    struct fc_buf facts;
    struct fc_offer_job *jobs;
    size_t count; /* of `jobs` */
    /* These two caches are kept between batches. */
    struct fc_desc_cache *description_cache;
    struct fc_watch_filters watch_filters;
};

void fc_offer_batch_finish(struct fc_offer_batch *batch);

/* Counters that tell a caller when to compute another batch: one may be needed if any counter has
 * changed. Pinning a charter may also call for a batch, but changes none of them.
 *
 * - `epoch` identifies the build of the search index.
 * - `arrivals` counts the accepted records.
 * - `documents` counts the indexed documents.
 * - `side_changes` counts the changes of records and contents that came without a new head. */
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
uint64_t fc_offer_public_change_count(const struct fc_replica *replica);

/* Runs the jobs that are due. `should_stop`, which may be NULL, is called between jobs and can end
 * the batch. `replica` may be a reading thread's snapshot. Returns FC_E_NOMEM or a store error on
 * failure. */
enum fc_err fc_offer_batch_compute(struct fc_offer_batch *batch, struct fc_replica *replica,
                                   const struct fc_issuer_checks *checks,
                                   bool (*should_stop)(void *ctx), void *ctx);

/* Stores the results in a transaction of its own, so none may be open. After a store error, compute
 * the batch again. */
enum fc_err fc_offer_batch_store(struct fc_offer_batch *batch, struct fc_replica *replica);

/* Computes and stores batches until none is due, on the writer's thread. Does nothing while the
 * index is not ready. */
enum fc_err fc_offers_catch_up(struct fc_replica *replica, const struct fc_issuer_checks *checks);

#endif
