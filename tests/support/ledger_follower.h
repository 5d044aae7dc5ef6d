/* Follows a ledger as a running node does: it keeps snapshots, and asks what has changed. After
 * each change it compares all that the ledger keeps incrementally with a full recomputation. */
#ifndef FC_TESTS_SUPPORT_LEDGER_FOLLOWER_H
#define FC_TESTS_SUPPORT_LEDGER_FOLLOWER_H

#include "store/core/ledger/recent.h"

struct fc_test_snapshot {
    struct fc_ledger *ledger; /* or NULL */
    struct fc_buf answers;    /* as it gave them at first */
};
struct fc_test_follower { /* set `rng`; the rest starts as zero */
    uint64_t rng;
    struct fc_test_snapshot latest, slow;
};
/* Call after each change. */
void fc_test_follow(struct fc_test_follower *follower, const struct fc_ledger *ledger);
void fc_test_follower_finish(struct fc_test_follower *follower);

#endif
