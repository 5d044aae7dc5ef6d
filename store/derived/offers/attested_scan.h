/* Reads the attestations of whole feeds in slices, so that an event loop can do it between other
 * work. `replica` is as in lookup.h. */
#ifndef FC_STORE_DERIVED_OFFERS_ATTESTED_SCAN_H
#define FC_STORE_DERIVED_OFFERS_ATTESTED_SCAN_H

#include "store/derived/offers/lookup.h"

struct fc_scanned { /* valid during the callback */
    const struct fc_hash *participant;
    struct fc_attestations attestations;
    bool is_offer;  /* else what registers attest about the participant, which may be nothing */
    bool is_active; /* true for a participant */
    /* Private: */
    struct fc_offer_layer *layer;
    struct fc_arena *arena;
    uint32_t doc;
};
/* An offer's key, which costs more than all the rest; "" for a participant. Store errors. */
FC_MUST_USE enum fc_err fc_scanned_key(const struct fc_scanned *scanned, const char **key);

struct fc_attested_scan {
    const struct fc_hash *participants; /* those that are left; it is complete when none is */
    size_t count;
    uint32_t position; /* in the first one's feed; 0 at the start */
    /* Called for each participant, and then for each of its visible offers with attestations.
     * FC_E_AGAIN ends the slice after this one; any other error is returned. */
    enum fc_err (*each)(void *ctx, const struct fc_scanned *scanned);
    void *ctx;
};
FC_MUST_USE enum fc_err fc_attested_scan_run(struct fc_attested_scan *scan,
                                             struct fc_replica *replica);

/* Whether any feed has a label or a register row, as of the last batch. This is cheap. */
FC_MUST_USE enum fc_err fc_attested_scan_is_needed(struct fc_replica *replica, bool *needed);

#endif
