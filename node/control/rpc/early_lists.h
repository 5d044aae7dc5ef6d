/* A buffer for carry lists that are submitted before their charter.
 *
 * A carry list is a record that names the earlier decisions which a new charter keeps in force. The
 * file of a new charter has the list first, so the node receives it first. Anyone can write such a
 * list, and only the charter's reference to its hash makes it valid. Until the charter arrives, the
 * list therefore waits in memory, for at most a minute, and is neither stored nor served. */
#ifndef FC_NODE_CONTROL_RPC_EARLY_LISTS_H
#define FC_NODE_CONTROL_RPC_EARLY_LISTS_H

#include "store/core/replica/replica.h"

enum { FC_EARLY_LISTS_MAX = 4, FC_EARLY_LIST_MS = 60 * 1000 };

struct fc_early_lists { /* all zero is empty */
    struct fc_early_list {
        struct fc_buf bytes;
        uint64_t since_ms;
    } lists[FC_EARLY_LISTS_MAX];
    unsigned next; /* the index of the oldest slot, which the next list replaces */
};

void fc_early_lists_finish(struct fc_early_lists *early);

/* Keeps a copy of `list`, replacing the oldest one. Fails only with FC_E_NOMEM. */
enum fc_err fc_early_lists_add(struct fc_early_lists *early, struct fc_span list, uint64_t now_ms);
/* Drops the lists that have waited for FC_EARLY_LIST_MS or longer. */
void fc_early_lists_expire(struct fc_early_lists *early, uint64_t now_ms);

/* Stores each list whose charter is now in the replica. Needs the write transaction. The lists also
 * stay in the buffer, in case the transaction is repeated. Returns the store's errors. */
enum fc_err fc_early_lists_store(const struct fc_early_lists *early, struct fc_replica *replica);

#endif
