/* Online rewrite: copies a store's rows into a new file, in steps between the writer's
 * transactions, and switches to it. The new file has never held anything but rows that existed
 * after the rewrite began. Until the switch it is disposable, so a crash or an error loses nothing.
 *
 * Only for the store's writer, while it has no transaction open. One rewrite at a time. */
#ifndef FC_STORE_KV_LMDB_REWRITE_H
#define FC_STORE_KV_LMDB_REWRITE_H

#include "store/kv/core/kv.h"

struct fc_rewrite;
/* FC_E_ARG: not an LMDB store, or its data file is a symbolic link. FC_E_LOCKED: another rewrite is
 * running. FC_E_FULL, FC_E_IO, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_rewrite_create(struct fc_kv *kv, struct fc_rewrite **rewrite);
void fc_rewrite_destroy(struct fc_rewrite *rewrite); /* at any stage; NULL is fine */

/* Copies the rows that changed since the last step, and about `bytes` of the others. Without
 * `*more` the copy is complete until the next write. FC_E_AGAIN: too much has changed, or a table
 * was cleared; start a new rewrite. FC_E_FULL: the disk is about to fill. FC_E_CORRUPT, FC_E_IO,
 * FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_rewrite_copy(struct fc_rewrite *rewrite, size_t bytes, bool *more);
/* Switches to the complete copy; waits for readers. The same errors. */
FC_MUST_USE enum fc_err fc_rewrite_switch(struct fc_rewrite *rewrite);
/* After the switch, frees `bytes` of the old file, because freeing all at once takes long. False:
 * nothing is left. */
bool fc_rewrite_release(struct fc_rewrite *rewrite, size_t bytes);

#endif
