/* Signature tally: how many governor signatures a record has and how many it needs. */
#ifndef FC_NODE_GOVERNANCE_SIGNATURE_TALLY_H
#define FC_NODE_GOVERNANCE_SIGNATURE_TALLY_H

#include "node/state/home/record_file.h"
#include "store/core/ledger/ledger.h"

/* `have` and `need` are the numbers of governors who have signed and who must sign. A charter after
 * the first needs two quorums: `have` and `need` then count its own governors, and `have_before`
 * and `need_before` count those of the previous charter. */
struct fc_signature_tally {
    uint32_t have, need, have_before, need_before;
    bool on_hold;      /* set by `review`: not complete, however many have signed */
    bool known;        /* the relevant charter was found, so `need` is set */
    bool after;        /* it is a charter after the first, so the *_before fields apply */
    bool before_known; /* the previous charter was found, so `need_before` is set */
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
