/* Queries on the stored supplements and attestations. `replica` is a public replica or an attached
 * view, and may be a reader's. While its index is not ready, all results are empty. */
#ifndef FC_STORE_DERIVED_OFFERS_LOOKUP_H
#define FC_STORE_DERIVED_OFFERS_LOOKUP_H

#include "store/derived/offers/issuers.h"
#include "store/model/description/attestation.h"
#include "store/model/description/supplement.h"

/* An entry's supplement and attestations. They copy text of other entries, so whatever comes from
 * one that has changed, gone or been hidden is left out at once, before any batch has run. */
struct fc_offer_extras { /* all zero is empty */
    struct fc_buf supplement, attestations;
};

/* Replaces the contents of `out`, which the caller finishes. The result is empty if there is no
 * such entry. */
FC_MUST_USE enum fc_err fc_offer_extras_get(struct fc_replica *replica,
                                            const struct fc_hash *participant,
                                            const struct fc_hash *key_hash,
                                            struct fc_offer_extras *out);

/* Like fc_offer_extras_get, for a known document. `txn` comes from fc_index_view. */
FC_MUST_USE enum fc_err fc_offer_extras_of_doc(struct fc_replica *replica, struct fc_txn *txn,
                                               uint32_t doc, uint32_t generation,
                                               const struct fc_hash *key_hash,
                                               struct fc_offer_extras *out);
void fc_offer_extras_finish(struct fc_offer_extras *extras);

static inline struct fc_document_extras fc_offer_extras_view(const struct fc_offer_extras *extras)
{
    return (struct fc_document_extras){.supplement = fc_buf_span(&extras->supplement),
                                       .attestations = fc_buf_span(&extras->attestations)};
}

/* Appends to `out` the packed attestations that registers make about a participant itself. */
FC_MUST_USE enum fc_err fc_offer_holder_attestations(struct fc_replica *replica,
                                                     const struct fc_hash *participant,
                                                     struct fc_buf *out);

struct fc_offers_state {
    uint64_t pending; /* about how many entries are yet to be assembled or checked; 0 is exact */
    enum fc_issuers_state issuers;
};

FC_MUST_USE enum fc_err fc_offers_state(struct fc_replica *replica, struct fc_offers_state *out);

/* Sets `*pending` if this entry is new, and still to be assembled or checked. */
FC_MUST_USE enum fc_err fc_offer_is_pending(struct fc_replica *replica,
                                            const struct fc_hash *participant,
                                            const struct fc_hash *key_hash, bool *pending);

struct fc_attested_offer { /* valid during the callback */
    struct fc_hash participant, key_hash;
    const char *key;
    struct fc_attestations attestations;
    struct fc_span supplement;
};

/* Any result but FC_OK stops the iteration and is returned. */
typedef enum fc_err fc_attested_offer_each(void *ctx, const struct fc_attested_offer *offer);

/* Calls `each` for a participant's visible offers that have attestations, valid or not. */
FC_MUST_USE enum fc_err fc_attested_offers(struct fc_replica *replica,
                                           const struct fc_hash *participant,
                                           fc_attested_offer_each *each, void *ctx);

/* Calls `each` for the offers whose label depends on one of these entries of the feed: the offer's
 * own entry, or one that it links. Only valid labels are considered, but their dates are
 * ignored. */
FC_MUST_USE enum fc_err fc_offers_bound_to(struct fc_replica *replica,
                                           const struct fc_hash *participant,
                                           const struct fc_hash *key_hashes, size_t count,
                                           fc_attested_offer_each *each, void *ctx);

/* A position in the log of offers whose supplement or attestations changed without a change to
 * their own entry. A position that is zeroed, or belongs to another build of the index, jumps to
 * the end of the log. */
struct fc_offer_changes_position {
    uint64_t epoch;
    uint32_t serial, index; /* of the next change */
};

/* Appends the participant and key hash of up to `max` changed offers, and advances the position.
 * Sets `*more` if others remain. */
FC_MUST_USE enum fc_err fc_offer_changes(struct fc_replica *replica,
                                         struct fc_offer_changes_position *position, size_t max,
                                         struct fc_buf *out, bool *more);

#endif
