#include "store/kv/lmdb/deferred.h"

#include <assert.h>
#include <string.h>

void fc_lmdb_deferred_init(struct fc_lmdb_deferred *deferred)
{
    *deferred = (struct fc_lmdb_deferred){.mutex = PTHREAD_MUTEX_INITIALIZER};
}

void fc_lmdb_deferred_finish(struct fc_lmdb_deferred *deferred)
{
    fc_overlay_release(deferred->view.overlay);
    pthread_mutex_destroy(&deferred->mutex);
}

bool fc_lmdb_deferred_view(struct fc_lmdb_deferred *deferred, uint64_t in_file,
                           struct fc_overlay_view *view, uint64_t *number)
{
    *view = (struct fc_overlay_view){.overlay = nullptr};
    pthread_mutex_lock(&deferred->mutex);
    bool current = in_file >= deferred->in_file;
    if (deferred->view.overlay && in_file == deferred->in_file) {
        *view = deferred->view;
        fc_overlay_retain(view->overlay);
    }
    /* Compute the store's commit number. With deferred commits, count from `deferred->in_file`, not
     * from the snapshot's `in_file`. A snapshot taken just after a flush, before the overlay is
     * dropped, has a higher `in_file` but the same rows, and must get the same number. */
    uint32_t commits = deferred->view.commit;
    *number = deferred->offset + (commits > 0 ? deferred->in_file + commits : in_file);
    pthread_mutex_unlock(&deferred->mutex);
    return current;
}

struct fc_overlay *fc_lmdb_deferred_begin(struct fc_lmdb_deferred *deferred, uint64_t in_file)
{
    assert(!deferred->view.overlay);
    struct fc_overlay *overlay = fc_overlay_create();
    if (!overlay)
        return nullptr;
    pthread_mutex_lock(&deferred->mutex);
    deferred->view.overlay = overlay;
    deferred->in_file = in_file;
    pthread_mutex_unlock(&deferred->mutex);
    return fc_overlay_retain(overlay);
}

void fc_lmdb_deferred_commit(struct fc_lmdb_deferred *deferred, const int64_t added[FC_TABLE_COUNT])
{
    fc_overlay_commit(deferred->view.overlay);
    for (unsigned table = 0; table < FC_TABLE_COUNT; table++)
        deferred->added[table] += added[table];
    pthread_mutex_lock(&deferred->mutex);
    deferred->view.commit++;
    pthread_mutex_unlock(&deferred->mutex);
}

void fc_lmdb_deferred_flushed(struct fc_lmdb_deferred *deferred, uint32_t commits)
{
    struct fc_overlay_view view = deferred->view;
    pthread_mutex_lock(&deferred->mutex);
    /* Keep our numbering continuous. For example, if five deferred commits became one in the file,
     * the offset grows by four. */
    if (view.commit > 0) {
        deferred->in_file += commits;
        deferred->offset += view.commit - commits;
    }
    deferred->view = (struct fc_overlay_view){.overlay = nullptr};
    pthread_mutex_unlock(&deferred->mutex);
    memset(deferred->added, 0, sizeof deferred->added);
    fc_overlay_release(view.overlay);
}

void fc_lmdb_deferred_renumber(struct fc_lmdb_deferred *deferred, uint64_t offset)
{
    assert(!deferred->view.overlay);
    pthread_mutex_lock(&deferred->mutex);
    deferred->in_file = 0;
    deferred->offset = offset;
    pthread_mutex_unlock(&deferred->mutex);
}
