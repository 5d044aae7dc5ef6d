/* Removes what releases up to 0.4 stored although no signature commits to it: carry lists without a
 * charter, and signatures that were attached to others' records. */
#ifndef FC_STORE_CORE_LOCAL_UNSIGNED_DATA_H
#define FC_STORE_CORE_LOCAL_UNSIGNED_DATA_H

#include "store/core/replica/replica.h"

/* Sets `*count` to the number of records that were dropped or trimmed. Needs the write transaction,
 * and returns the store's errors. */
FC_MUST_USE enum fc_err fc_unsigned_data_drop(struct fc_replica *replica, uint32_t *count);

#endif
