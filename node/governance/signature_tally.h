/* Signature tally: how many governor signatures a record has and how many it needs. */
#ifndef FC_NODE_GOVERNANCE_SIGNATURE_TALLY_H
#define FC_NODE_GOVERNANCE_SIGNATURE_TALLY_H

#include "node/state/home/record_file.h"
#include "store/core/ledger/ledger.h"

/* A charter after the first needs a quorum of both its own and the previous governors. */
struct fc_signature_tally {
    /* The signatures that it has and needs; the *_before pair counts the previous charter's
     * governors. */
    uint32_t have, need, have_before, need_before;
    bool on_hold;      /* set by `review`: not complete, however many have signed */
    bool known;        /* `need` is known */
    bool after;        /* it is a charter after the first, so the *_before fields apply */
    bool before_known; /* `need_before` is known */
};

/* Counts only valid signatures by governors. The required number comes from the current charter in
 * `ledger`, or else from the charter in `file` that the record names. Both may be NULL. */
struct fc_signature_tally fc_tally_of(const struct fc_record *record,
                                      const struct fc_ledger *ledger,
                                      const struct fc_record_file *file);
bool fc_tally_complete(const struct fc_signature_tally *tally);

/* How many more signatures are known to be needed. */
uint32_t fc_tally_missing(const struct fc_signature_tally *tally);
enum { FC_TALLY_SIGNERS_MAX = 2 * FC_GOVERNORS_MAX };

/* Lists the names of the governors who have signed: those in office, and for a charter also the new
 * ones. Returns their number. The names borrow from `ledger` and `record`. */
uint32_t fc_tally_signers(const struct fc_record *record, const struct fc_ledger *ledger,
                          struct fc_span names[FC_TALLY_SIGNERS_MAX]);

#endif
