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

/* Lists the updates since the ledger had the id `*seen`, the newest first, and sets that to its
 * current id. Nothing has changed for any other participant or its nodes.
 *
 * Returns false, with an empty list, if anything may have changed: after a charter or a pin, after
 * more updates than are kept, or if the ledger never had that id. */
bool fc_ledger_updates_since(const struct fc_ledger *ledger, struct fc_ledger_id *seen,
                             struct fc_ledger_updates *out);

#endif
