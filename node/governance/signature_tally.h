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

/* Counts the record's valid signatures by governors, and finds how many it needs.
 *
 * A charter is counted against its own governors, and against those of its predecessor in `ledger`.
 * Any other record is counted against the current charter in `ledger`. If there is none, the
 * charter that the record names is looked for in `file`. `ledger` and `file` may each be NULL. */
struct fc_signature_tally fc_tally_of(const struct fc_record *record,
                                      const struct fc_ledger *ledger,
                                      const struct fc_record_file *file);
/* Returns whether the record is known to have all the signatures that it needs, and is not on
 * hold. */
bool fc_tally_complete(const struct fc_signature_tally *tally);

/* How many more signatures are known to be needed. */
uint32_t fc_tally_missing(const struct fc_signature_tally *tally);
enum { FC_TALLY_SIGNERS_MAX = 2 * FC_GOVERNORS_MAX };

/* Lists the names of the governors who have signed: those in office, and for a charter also the new
 * ones. Returns their number. The names borrow from `ledger` and `record`. */
uint32_t fc_tally_signers(const struct fc_record *record, const struct fc_ledger *ledger,
                          struct fc_span names[FC_TALLY_SIGNERS_MAX]);

#endif
