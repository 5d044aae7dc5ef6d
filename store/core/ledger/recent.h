/* What has changed in a ledger lately, so that whoever follows it need not read all participants
 * again. Checkpoints do not count as changes. */
#ifndef FC_STORE_CORE_LEDGER_RECENT_H
#define FC_STORE_CORE_LEDGER_RECENT_H

#include "store/core/ledger/pool.h"

enum { FC_LEDGER_UPDATES_KEPT = 64 };
struct fc_ledger_update {       /* a record that was added */
    struct fc_hash participant; /* whom it is about; for a rule set, the federation's id */
    enum fc_record_type type;
};

struct fc_ledger_updates {
    size_t count;
    struct fc_ledger_update list[FC_LEDGER_UPDATES_KEPT];
};

/* Lists the updates since the ledger had the id `*seen`, newest first, and sets `*seen` to the
 * current id. A ledger's id is a fingerprint of its contents. If the result is true, nothing has
 * changed for any participant that is not listed, nor for its nodes.
 *
 * Returns false, with an empty list, if anything may have changed. That is the case after a new
 * charter or a pin (this node's choice of a charter), after more updates than are kept, or if the
 * ledger never had that id. */
bool fc_ledger_updates_since(const struct fc_ledger *ledger, struct fc_ledger_id *seen,
                             struct fc_ledger_updates *out);

#endif
