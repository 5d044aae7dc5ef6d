/* Online rewrite: copies a store's rows into a new file, in steps between the writer's
 * transactions, and switches to it. The new file has never held anything but rows that existed
 * after the rewrite began. Until the switch it is disposable, so a crash or an error loses nothing.
 *
 * Only for the store's writer, while it has no transaction open. One rewrite at a time. */
#ifndef FC_STORE_KV_LMDB_REWRITE_H
#define FC_STORE_KV_LMDB_REWRITE_H

#include "store/kv/core/kv.h"

struct fc_rewrite;

/* Starts a rewrite of `kv`, which must outlive it. Returns FC_E_ARG if that is not an LMDB store or
 * its data file is a symbolic link, and FC_E_LOCKED if another rewrite is running. Also fails with
 * FC_E_FULL, FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_rewrite_create(struct fc_kv *kv, struct fc_rewrite **rewrite);
void fc_rewrite_destroy(struct fc_rewrite *rewrite); /* at any stage; NULL is fine */

/* Copies the rows that changed since the last step, and about `bytes` of the others. If `*more` is
 * false, the copy is complete until the next write.
 *
 * Returns FC_E_AGAIN if too much has changed or a table was cleared; the caller must then start a
 * new rewrite. Returns FC_E_FULL if the disk is about to fill. Also fails with FC_E_CORRUPT,
 * FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_rewrite_copy(struct fc_rewrite *rewrite, size_t bytes, bool *more);

/* Waits for the readers and switches to the copy, which must be complete. Fails like
 * fc_rewrite_copy. */
enum fc_err fc_rewrite_switch(struct fc_rewrite *rewrite);

/* After the switch, frees `bytes` of the old file, because freeing it all at once is slow. Returns
 * whether there is more to free. */
bool fc_rewrite_release(struct fc_rewrite *rewrite, size_t bytes);

#endif
