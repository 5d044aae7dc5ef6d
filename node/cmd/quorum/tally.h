/* How many signatures of governors a record has, of how many it needs. */
#ifndef FC_NODE_CMD_QUORUM_TALLY_H
#define FC_NODE_CMD_QUORUM_TALLY_H

#include "node/state/home/record_file.h"
#include "store/ledger/ledger.h"

/* A charter after the first needs a quorum of its own governors and one of those before it. */
struct fc_tally {
    uint32_t have, need, have_before, need_before;
    bool known;        /* `need` is */
    bool after;        /* the second pair matters */
    bool before_known; /* and `need_before` is */
};
/* Only signatures that are valid and count. What a record needs is said by the charter in force in
 * `ledger` (NULL: none), else by the charter in `file` (or NULL) that it names. */
struct fc_tally fc_tally_of(const struct fc_record *record, const struct fc_ledger *ledger,
                            const struct fc_record_file *file);
bool fc_tally_complete(const struct fc_tally *tally);
/* How many more are needed, as far as that is known. */
uint32_t fc_tally_missing(const struct fc_tally *tally);

#endif
