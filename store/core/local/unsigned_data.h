/* Cleans up data that releases up to 0.4 stored although no signature covers it. There are two
 * kinds:
 * - Carry lists that no charter commits to. A carry list is an unsigned record that names the
 * decisions which a new charter keeps in force. Such lists are deleted.
 * - Invalid or unauthorised signatures attached to a valid record. These are trimmed off. */
#ifndef FC_STORE_CORE_LOCAL_UNSIGNED_DATA_H
#define FC_STORE_CORE_LOCAL_UNSIGNED_DATA_H

#include "store/core/replica/replica.h"

/* Sets `*count` to the number of records that were dropped or trimmed. Needs the write transaction,
 * and returns the store's errors. */
enum fc_err fc_unsigned_data_drop(struct fc_replica *replica, uint32_t *count);

#endif
