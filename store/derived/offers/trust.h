/* Checks whether a credential was signed by a trusted issuer, and finds the newest version of a
 * status list. A status list is a credential with one bit for each label, which the issuer sets to
 * revoke or suspend that label.
 *
 * A list is "carried" if it is in an entry of some feed, and "kept" if the replica has its own copy
 * (kept_lists.h). `run` supplies the replicas and the trusted issuers. */
#ifndef FC_STORE_DERIVED_OFFERS_TRUST_H
#define FC_STORE_DERIVED_OFFERS_TRUST_H

#include "store/derived/offers/label.h"
#include "store/derived/offers/run.h"

struct fc_trust {
    enum fc_attestation_problem problem; /* none, or that of the issuer or the signature */
    uint64_t from_ms, until_ms;          /* valid if there is no problem; 0 means unbounded */
};

/* Checks that the credential is signed with a key that the governors list for its issuer. The
 * verdict is in `out`; the call fails only with FC_E_NOMEM. */
enum fc_err fc_trust_check(const struct fc_offer_run *run,
                           const struct fc_signed_credential *credential, struct fc_trust *out);

struct fc_newest_list {
    /* Bit strings. Each is empty if the list does not have that purpose, or was not found. */
    struct fc_span revoked, suspended;
    uint64_t from_ms, until_ms; /* the list's date, and its expiry or 0 */
};

/* Finds the newest version of a status list, among those that feeds carry and those kept locally.
 * Versions with the same date are combined, so that a revocation in any of them counts. The result
 * lives as long as the run. */
enum fc_err fc_trust_find_newest_list(struct fc_offer_run *run, struct fc_offer_name name,
                                      struct fc_newest_list *out);

/* Tests a bit of a status list, most significant first. `index` must be in range. */
static inline bool fc_trust_list_bit(struct fc_span bits, size_t index)
{
    return bits.data[index / 8] >> (7 - (index % 8)) & 1;
}

/* Appends the credential of one kept list for which no feed carries the same or a later version.
 * Appends nothing if there is none. */
enum fc_err fc_trust_find_uncarried_list(struct fc_offer_run *run, struct fc_buf *out);

#endif
