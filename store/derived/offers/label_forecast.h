/* Predicts which labels a change to a feed would invalidate, before the change is made. A label
 * lists the digests of an offer's credential and of the credentials that the offer links, so
 * editing any of them invalidates it. An offer also loses a label that is removed from the entry
 * that contains it, its "carrier". */
#ifndef FC_STORE_DERIVED_OFFERS_LABEL_FORECAST_H
#define FC_STORE_DERIVED_OFFERS_LABEL_FORECAST_H

#include "store/core/record/delta.h"
#include "store/derived/offers/lookup.h"

struct fc_planned_change {
    enum fc_op_kind kind;
    struct fc_hash key_hash;
    struct fc_span document; /* the new content, for FC_OP_PUT */
};

enum fc_loss_cause {
    FC_LOSS_OFFER,   /* the offer is edited or deleted */
    FC_LOSS_LINKED,  /* an entry that it uses is edited */
    FC_LOSS_CARRIER, /* the label is removed; it still counts if another feed has a copy */
};

struct fc_forecast_loss { /* valid during the callback */
    const struct fc_attested_offer *offer;
    const struct fc_attestation *label;
    enum fc_loss_cause cause;
    struct fc_span entry; /* the key of the entry that changes */
};

struct fc_label_forecast {
    struct fc_hash participant;
    const struct fc_planned_change *changes;
    size_t count;
    uint64_t now_ms; /* labels that have expired are left out */
    /* Called for each label that would be lost. Any result but FC_OK stops the run and is
     * returned. */
    enum fc_err (*each)(void *ctx, const struct fc_forecast_loss *loss);
    void *ctx;
};

/* Reports the losses. Merely reformatting a document invalidates nothing. Returns FC_E_NOMEM or a
 * store error on failure. */
enum fc_err fc_label_forecast_run(const struct fc_label_forecast *forecast,
                                  struct fc_replica *replica);

#endif
