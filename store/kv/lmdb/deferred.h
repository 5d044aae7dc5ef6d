/* Tracks deferred commits, so that each reader gets a consistent state of the store.
 *
 * A deferred commit is not written to LMDB's data file at once. Its rows stay in memory, in the
 * overlay (overlay.h), until a flush writes all of them to the file as one commit. A reader
 * therefore needs both a snapshot of the file and the overlay that belongs on top of that snapshot.
 *
 * Commits are numbered in two ways. LMDB numbers the commits of the file; such a number is called
 * `in_file` here. The store's own number counts every commit, deferred or not, and does not count
 * flushes. Five deferred commits and a flush thus add five to the store's number, and one to
 * LMDB's.
 *
 * Only the writer's thread changes anything, and it may read the members without the mutex. */
#ifndef FC_STORE_KV_LMDB_DEFERRED_H
#define FC_STORE_KV_LMDB_DEFERRED_H

#include <pthread.h>

#include "store/kv/journal/overlay.h"

struct fc_lmdb_deferred {
    pthread_mutex_t mutex; /* guards the members below */
    /* The overlay, or NULL, and in `view.commit` the number of deferred commits that it holds. */
    struct fc_overlay_view view;
    /* LMDB's number of the commit on top of which the overlay lies. Without an overlay, it is the
     * number of the commit that the last flush made. */
    uint64_t in_file;
    uint64_t offset; /* the store's commit number minus LMDB's, not counting the overlay */
    int64_t added[FC_TABLE_COUNT]; /* the overlay's net change in each table's row count */
};

void fc_lmdb_deferred_init(struct fc_lmdb_deferred *deferred);
void fc_lmdb_deferred_finish(struct fc_lmdb_deferred *deferred);

/* Finds the overlay view and the commit number that go with a snapshot of the file's commit
 * `in_file`. Any thread may call it. The caller releases `view->overlay`, which may be NULL.
 * Returns false if the snapshot is from before a flush; the caller must then take a new one. */
bool fc_lmdb_deferred_view(struct fc_lmdb_deferred *deferred, uint64_t in_file,
                           struct fc_overlay_view *view, uint64_t *number);

/* Starts an overlay over the file's last commit, and returns a reference that the caller releases.
 * Returns NULL when out of memory. */
struct fc_overlay *fc_lmdb_deferred_begin(struct fc_lmdb_deferred *deferred, uint64_t in_file);

/* Makes the writes to the overlay visible to readers. `added` is their net change in each table's
 * row count. */
void fc_lmdb_deferred_commit(struct fc_lmdb_deferred *deferred,
                             const int64_t added[FC_TABLE_COUNT]);

/* Drops the overlay after its rows were written to the file, where they took `commits` commits. */
void fc_lmdb_deferred_flushed(struct fc_lmdb_deferred *deferred, uint32_t commits);

/* Continues the numbering after a switch to a new file. There must be no overlay. */
void fc_lmdb_deferred_renumber(struct fc_lmdb_deferred *deferred, uint64_t offset);

#endif
