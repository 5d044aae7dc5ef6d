/* Carry lists that were submitted before their charter, as a file of a rotation has them. Anyone
 * can write a list, so it waits in memory for a minute, and is neither stored nor served meanwhile.
 */
#ifndef FC_NODE_CONTROL_RPC_EARLY_LISTS_H
#define FC_NODE_CONTROL_RPC_EARLY_LISTS_H

#include "store/core/replica/replica.h"

enum { FC_EARLY_LISTS_MAX = 4, FC_EARLY_LIST_MS = 60 * 1000 };

struct fc_early_lists { /* all zero is empty */
    struct fc_early_list {
        struct fc_buf bytes;
        uint64_t since_ms;
    } lists[FC_EARLY_LISTS_MAX];
    unsigned next; /* the oldest, which the next one replaces */
};
void fc_early_lists_finish(struct fc_early_lists *early);

/* FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_early_lists_add(struct fc_early_lists *early, struct fc_span list,
                                           uint64_t now_ms);
void fc_early_lists_expire(struct fc_early_lists *early, uint64_t now_ms);
/* Stores those that a held charter commits to, in the write transaction. They stay here too, in
 * case it has to be repeated. Errors of the store. */
FC_MUST_USE enum fc_err fc_early_lists_store(const struct fc_early_lists *early,
                                             struct fc_replica *replica);

#endif
