/* Finishes several catch-ups at once, so that their changes are analysed on all cores and each
 * index row is written once. */
#ifndef FC_STORE_CORE_REPLICA_LOAD_TOGETHER_H
#define FC_STORE_CORE_REPLICA_LOAD_TOGETHER_H

#include "store/core/replica/replica.h"

struct fc_load_end {
    struct fc_load *load; /* of changes to a held feed */
    struct fc_record head;
};
/* [w] As fc_load_finish for each of them, all or none. FC_E_AGAIN: none, because one of them cannot
 * be finished; they are unchanged, to be finished one by one. Other errors are the store's. */
FC_MUST_USE enum fc_err fc_load_finish_together(const struct fc_load_end *ends, size_t count,
                                                uint64_t now_ms);

#endif
