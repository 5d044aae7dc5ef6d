/* Reviews each offer that an import or a harvest changes, before it is published. */
#ifndef FC_NODE_INGEST_PUBLISH_REVIEW_H
#define FC_NODE_INGEST_PUBLISH_REVIEW_H

#include "store/util/bytes.h"
#include "store/util/err.h"

struct fc_publisher;

/* What becomes of an offer with a suspicious price (node/formats/prices/price_change.h). If all is
 * zero, it is published with a warning. */
struct fc_review {
    /* If this is set, the offer is held, which means that it keeps its old entry. */
    bool holds;
    /* Otherwise this decides, unless it is NULL or the run is dry. Returns whether to publish. */
    bool (*confirm)(void *ctx, const char *key, const char *text);
    void *ctx;
    const char *source; /* the name of the source that is harvested, or NULL in an import */
    uint64_t held;      /* the offers that were held so far */
};

struct fc_reviewed_offer {
    const char *key;
    struct fc_span before, after; /* its documents */
    bool dry_run;
};

/* Warns about the change as `publisher->review` says. A dry run also reports the old and new cost,
 * and the plans, conditions and labels that would be lost.
 *
 * Returns FC_E_DENIED if the offer is held. `reason` then names both costs and the remedy, and the
 * caller must count the offer as failed and must not cache it. May fail with FC_E_NOMEM. */
enum fc_err fc_review_offer(struct fc_publisher *publisher, const struct fc_reviewed_offer *offer,
                            struct fc_error *reason);

#endif
