/* Whether a credential is a trusted issuer's, and what its newest status list says. */
#ifndef FC_STORE_DERIVED_OFFERS_TRUST_H
#define FC_STORE_DERIVED_OFFERS_TRUST_H

#include "store/derived/offers/label.h"
#include "store/derived/offers/run.h"

struct fc_trust {
    enum fc_attestation_problem problem; /* none, or that of the issuer or the signature */
    uint64_t from_ms, until_ms;          /* without a problem; 0 is open */
};
/* Only keys that the governors list count. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_trust_check(const struct fc_offer_run *run,
                                       const struct fc_signed_credential *credential,
                                       struct fc_trust *out);

struct fc_newest_list {
    struct fc_span revoked, suspended; /* bits; empty: it has no such purpose, or there is none */
    uint64_t from_ms, until_ms;
};
/* The newest of the versions that are carried or kept. Those of one date are combined, so that a
 * revocation in any of them counts. It lives as long as the run. */
FC_MUST_USE enum fc_err fc_newest_list_find(struct fc_offer_run *run, struct fc_offer_name name,
                                            struct fc_newest_list *out);
static inline bool fc_list_bit(struct fc_span bits, size_t index)
{
    return bits.data[index / 8] >> (7 - (index % 8)) & 1;
}

/* Appends a kept list that is the newest, and that no feed carries; nothing if there is none. */
FC_MUST_USE enum fc_err fc_uncarried_list_find(struct fc_offer_run *run, struct fc_buf *out);

#endif
