/* Reads the attestations of whole feeds in slices, so that an event loop can do it between other
 * work. The functions accept the public replica, or a private replica of decrypted restricted
 * offers. They find nothing while its search index is not ready. */
#ifndef FC_STORE_DERIVED_OFFERS_ATTESTED_SCAN_H
#define FC_STORE_DERIVED_OFFERS_ATTESTED_SCAN_H

#include "store/derived/offers/lookup.h"

/* A participant or an offer that the scan visits. It is valid during the callback. */
struct fc_attested_item {
    const struct fc_hash *participant;
    struct fc_attestations attestations;
    bool is_offer;  /* if false, it is the participant, which may have no attestations */
    bool is_active; /* always true for a participant */
    /* Private: */
    struct fc_offer_layer *layer;
    struct fc_arena *arena;
    uint32_t doc;
};

/* Reads an offer's key, or "" for a participant. It is read on demand because it costs more than
 * all the rest. Returns the store's errors. */
enum fc_err fc_attested_item_key(const struct fc_attested_item *scanned, const char **key);

struct fc_attested_scan {
    const struct fc_hash *participants; /* those still to be scanned; borrowed */
    size_t count;                       /* their number, which is 0 once the scan is complete */
    uint32_t position;                  /* where to resume in the first one's feed; start with 0 */
    /* Called for each participant, and then for each of its visible offers with attestations.
     * FC_E_AGAIN ends the slice after this one; any other error is returned. */
    enum fc_err (*each)(void *ctx, const struct fc_attested_item *scanned);
    void *ctx;
};

/* Runs one slice, and advances `scan` so that the next call resumes there. */
enum fc_err fc_attested_scan_run(struct fc_attested_scan *scan, struct fc_replica *replica);

/* Sets `*needed` if a scan could find anything, because some label, status list or register row has
 * been processed. This is cheap. */
enum fc_err fc_attested_scan_is_needed(struct fc_replica *replica, bool *needed);

#endif
