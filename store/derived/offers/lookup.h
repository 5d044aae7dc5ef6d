/* Queries on the data that is derived for each offer: its attestations, and its supplement, which
 * holds the statements that it takes from the entries that it links. Background batches compute and
 * store both (batch.h).
 *
 * `replica` is the public replica or a private view, which is a replica of decrypted restricted
 * offers. It may be a reading thread's snapshot. While its search index is not ready, all results
 * are empty. */
#ifndef FC_STORE_DERIVED_OFFERS_LOOKUP_H
#define FC_STORE_DERIVED_OFFERS_LOOKUP_H

#include "store/derived/offers/issuers/identities.h"
#include "store/derived/offers/issuers/issuers.h"
#include "store/model/description/attestation.h"
#include "store/model/description/supplement.h"

/* An entry's supplement and attestations, in packed form. Both quote other entries. If such an
 * entry has changed, gone or been hidden since the last batch, the functions below leave out what
 * came from it. */
struct fc_offer_extras { /* all zero is empty */
    struct fc_buf supplement, attestations;
    struct fc_buf provenance; /* only fc_offer_provenance_get sets it */
    bool is_assembled;        /* as in struct fc_document_extras */
};

/* Replaces the contents of `out`, which the caller finishes. The result is empty if there is no
 * such entry. */
enum fc_err fc_offer_extras_get(struct fc_replica *replica, const struct fc_hash *participant,
                                const struct fc_hash *key_hash, struct fc_offer_extras *out);

/* Like fc_offer_extras_get, for a caller that already knows the entry's document number in the
 * index and its feed's generation. `txn` comes from fc_index_view. */
enum fc_err fc_offer_extras_of_doc(struct fc_replica *replica, struct fc_txn *txn, uint32_t doc,
                                   uint32_t generation, const struct fc_hash *key_hash,
                                   struct fc_offer_extras *out);

/* Sets `out->provenance` for an entry of the participant that has this content. */
enum fc_err fc_offer_provenance_get(struct fc_replica *replica, const struct fc_hash *participant,
                                    struct fc_span content, struct fc_offer_extras *out);

/* Appends the content of a participant's list entry (list_entry.h), or nothing if it has no active
 * one with this key. A private view also finds the public ones. */
enum fc_err fc_offer_list_entry(struct fc_replica *replica, const struct fc_hash *participant,
                                const char *key, struct fc_buf *out);
void fc_offer_extras_finish(struct fc_offer_extras *extras);

static inline struct fc_document_extras fc_offer_extras_view(const struct fc_offer_extras *extras)
{
    return (struct fc_document_extras){.supplement = fc_buf_span(&extras->supplement),
                                       .attestations = fc_buf_span(&extras->attestations),
                                       .provenance = fc_buf_span(&extras->provenance),
                                       .is_assembled = extras->is_assembled};
}

/* Appends to `out` the packed attestations that registers make about a participant itself. */
enum fc_err fc_offer_holder_attestations(struct fc_replica *replica,
                                         const struct fc_hash *participant, struct fc_buf *out);

/* Computes the digest of the entries that an offer links now (linked_digest.h). It is zero if there
 * is no such offer, or the index is not ready. */
enum fc_err fc_offers_linked_digest(struct fc_replica *replica, const struct fc_hash *participant,
                                    const struct fc_hash *key_hash, struct fc_hash *out);

struct fc_offers_state {
    /* Roughly how many entries still wait for a batch. It is 0 only if none does. */
    uint64_t pending;
    enum fc_issuers_state issuers; /* whether there are trusted issuers or mirrors */
};

enum fc_err fc_offers_state(struct fc_replica *replica, struct fc_offers_state *out);

/* Sets `*pending` if this entry is new, and still to be assembled or checked. */
enum fc_err fc_offer_is_pending(struct fc_replica *replica, const struct fc_hash *participant,
                                const struct fc_hash *key_hash, bool *pending);

struct fc_attested_offer { /* valid during the callback */
    struct fc_hash participant, key_hash;
    const char *key;
    struct fc_attestations attestations;
    struct fc_span supplement;
};

/* Any result but FC_OK stops the iteration and is returned. */
typedef enum fc_err fc_attested_offer_each(void *ctx, const struct fc_attested_offer *offer);

/* Calls `each` for the offers whose label depends on one of the `count` entries in `key_hashes`. A
 * label depends on the offer's own entry, and on the entries that the offer links. Only labels that
 * passed all checks are considered, including those that have expired or are not valid yet. */
enum fc_err fc_offers_each_with_dependent_label(struct fc_replica *replica,
                                                const struct fc_hash *participant,
                                                const struct fc_hash *key_hashes, size_t count,
                                                fc_attested_offer_each *each, void *ctx);

/* A position in the log of offers whose supplement or attestations changed without a change to
 * their own entry. A position that is zeroed, or belongs to another build of the index, jumps to
 * the end of the log. */
struct fc_offer_changes_position {
    uint64_t epoch; /* identifies the build of the search index */
    /* The next change to read: `serial` is the number of a batch in the log, and `index` is a
     * position among that batch's offers. */
    uint32_t serial, index;
};

/* Appends the participant and key hash of up to `max` changed offers, and advances the position.
 * Sets `*more` if others remain. */
enum fc_err fc_offer_read_changes(struct fc_replica *replica,
                                  struct fc_offer_changes_position *position, size_t max,
                                  struct fc_buf *out, bool *more);

#endif
