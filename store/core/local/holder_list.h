/* Keeps track of the feeds that have an entry under one key. It gives the same participants as
 * fc_replica_holders, but after the first time reads only the feeds that have changed. */
#ifndef FC_STORE_CORE_LOCAL_HOLDER_LIST_H
#define FC_STORE_CORE_LOCAL_HOLDER_LIST_H

#include "store/core/ledger/recent.h"
#include "store/core/replica/replica.h"

struct fc_holder_list {         /* all zero is empty */
    struct fc_buf participants; /* their ids, ascending */
    /* The position in the replica's log of accepted records at the last update. */
    struct fc_arrival_mark mark;
    struct fc_ledger_id ledger; /* the ledger's fingerprint at the last update */
};

void fc_holder_list_finish(struct fc_holder_list *list);

/* Brings the list up to date. Call it with the same key each time, and with no transaction open.
 * After an error of the store or FC_E_NOMEM, the list is empty. */
enum fc_err fc_holder_list_update(struct fc_holder_list *list, struct fc_replica *replica,
                                  const struct fc_hash *key_hash);

#endif
