/* Brings supplements and attestations up to date, in batches (README.md). Any thread computes a
 * batch from one commit, and the store's writer stores it; the catalogue may change in between.
 * Only one batch of a replica may be under way. */
#ifndef FC_STORE_DERIVED_OFFERS_BATCH_H
#define FC_STORE_DERIVED_OFFERS_BATCH_H

#include "store/derived/offers/checks.h"
#include "store/derived/offers/rows.h"

struct fc_offer_batch { /* all zero is empty */
    bool more;          /* another batch is due */
    bool settled;       /* all that was due when it began is done */
    bool watchful;      /* the catalogue has links or evidence */
    bool fruitless;     /* it had work, but that changed no offer and no evidence */
    /* Once no batch is due: a status list that no feed carries any more, for the node to publish.
     */
    struct fc_buf uncarried_list;
    /* Private: */
    bool writes, facts_changed;
    uint64_t epoch;
    struct fc_offer_sets before, after;
    struct fc_buf facts;
    struct fc_offer_job *jobs;
    size_t count;
    struct fc_desc_cache *meanings;
};
void fc_offer_batch_finish(struct fc_offer_batch *batch);

/* The state of a replica as far as batches depend on it. Reads only memory. A pinned charter leaves
 * no mark. */
struct fc_offer_mark {
    uint64_t epoch, arrivals, documents, side_changes;
};
/* False: the index is not ready, so no batch can be computed. */
bool fc_offer_mark(const struct fc_replica *replica, struct fc_offer_mark *mark);

static inline bool fc_offer_mark_eq(const struct fc_offer_mark *a, const struct fc_offer_mark *b)
{
    return a->epoch == b->epoch && a->arrivals == b->arrivals && a->documents == b->documents &&
           a->side_changes == b->side_changes;
}
/* Differs after a public replica has changed in a way that may concern any offer of a private view.
 */
uint64_t fc_offer_public_changes(const struct fc_replica *replica);

/* Runs due jobs until `enough` (or NULL) returns true after one. `replica` is a public one or an
 * attached view, and may be a reader's. Store errors, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_offer_batch_compute(struct fc_offer_batch *batch,
                                               struct fc_replica *replica,
                                               const struct fc_issuer_checks *checks,
                                               bool (*enough)(void *ctx), void *ctx);
/* Stores it in a transaction of its own; none may be open. Store errors, after which the batch is
 * computed again. */
FC_MUST_USE enum fc_err fc_offer_batch_store(struct fc_offer_batch *batch,
                                             struct fc_replica *replica);

/* All batches at once, on the writer's thread. Nothing is done while the index is not ready. */
FC_MUST_USE enum fc_err fc_offers_catch_up(struct fc_replica *replica,
                                           const struct fc_issuer_checks *checks);

#endif
