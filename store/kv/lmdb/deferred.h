/* Deferred commits as readers see them: pairs a snapshot of the data file with the overlay that
 * belongs on top of it, and numbers the commits.
 *
 * Each commit takes the next number, deferred or not, and a flush takes none. So these numbers
 * differ from the data file's own, which are called `in_file` here. Only the writer's thread
 * changes anything, and it may read the members without the mutex. */
#ifndef FC_STORE_KV_LMDB_DEFERRED_H
#define FC_STORE_KV_LMDB_DEFERRED_H

#include <pthread.h>

#include "store/kv/journal/overlay.h"

struct fc_lmdb_deferred {
    pthread_mutex_t mutex;         /* guards the members below */
    struct fc_overlay_view view;   /* as of the last commit; there may be no overlay */
    uint64_t in_file;              /* the commit under the overlay, else that of the last flush */
    uint64_t offset;               /* from the file's numbers to ours, without the overlay */
    int64_t added[FC_TABLE_COUNT]; /* rows, by the overlay */
};
void fc_lmdb_deferred_init(struct fc_lmdb_deferred *deferred);
void fc_lmdb_deferred_finish(struct fc_lmdb_deferred *deferred);

/* From any thread: completes a snapshot of the file. The caller releases `view->overlay`, which may
 * be NULL. False: the snapshot is from before a flush; take a new one. */
bool fc_lmdb_deferred_view(struct fc_lmdb_deferred *deferred, uint64_t in_file,
                           struct fc_overlay_view *view, uint64_t *number);

/* Starts an overlay over the file's last commit. The caller releases it. NULL: out of memory. */
struct fc_overlay *fc_lmdb_deferred_begin(struct fc_lmdb_deferred *deferred, uint64_t in_file);
/* Shows what was written to the overlay, which added so many rows to each table. */
void fc_lmdb_deferred_commit(struct fc_lmdb_deferred *deferred,
                             const int64_t added[FC_TABLE_COUNT]);
/* Drops the overlay, whose commits have become so many commits of the file. */
void fc_lmdb_deferred_flushed(struct fc_lmdb_deferred *deferred, uint32_t commits);
/* For a new file, while there is no overlay. */
void fc_lmdb_deferred_renumber(struct fc_lmdb_deferred *deferred, uint64_t offset);

#endif
