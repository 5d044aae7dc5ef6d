/* Read snapshots of private views (see private_views.h), which any thread may take. A snapshot
 * first acquires its views under the pool's mutex, so that they stay open, and then begins a read
 * transaction on each. */
#include "node/state/restricted/view_pool.h"
#include "node/state/restricted/view_update.h"
#include "store/derived/views/derived.h"
#include "store/index/postings/observer.h"

static bool contains_view(const struct fc_private_snapshot *snapshot,
                          const struct fc_private_view *view)
{
    for (size_t i = 0; i < snapshot->count; i++)
        if (snapshot->held[i] == view)
            return true;
    return false;
}

/* Adds a view to the snapshot, unless it is there already or its key is gone. The caller holds the
 * mutex. */
static enum fc_err acquire_view(struct fc_private_snapshot *snapshot, struct fc_private_view *view)
{
    struct fc_private_views *views = snapshot->owner;
    if (view->gone || contains_view(snapshot, view) ||
        !fc_view_pool_has_key_file(views->home, view->key.name))
        return FC_OK;
    if (snapshot->count == FC_PRIVATE_SNAPSHOT_VIEWS_MAX)
        return FC_E_BOUND;

    /* The final `false` means that a missing store is not created. A damaged view is flagged for
     * the writing thread to rebuild. */
    enum fc_err err = view->ready ? fc_view_pool_acquire_locked(views, view, false) : FC_E_AGAIN;
    if (fc_view_error_is_damage(err)) {
        view->damaged = true;
        err = FC_E_AGAIN;
    }
    if (err != FC_OK) {
        view->reader_waiting = true; /* this view is then updated before the others */
        return err;
    }

    view->last_read = ++views->reads; /* the least recently read view is closed first */
    /* Reuse a spare reader if there is one; otherwise begin_reading opens one. */
    snapshot->readers[snapshot->count] =
        view->spare_count > 0 ? view->spare[--view->spare_count] : nullptr;
    snapshot->held[snapshot->count++] = view;
    return FC_OK;
}

static enum fc_err acquire_views(struct fc_private_snapshot *snapshot,
                                 const struct fc_hash *participants, size_t count)
{
    struct fc_private_views *views = snapshot->owner;
    enum fc_err err = FC_OK;
    pthread_mutex_lock(&views->mutex);
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        size_t view_count, first = fc_view_pool_range(views, &participants[i], &view_count);
        for (size_t j = first; j < first + view_count && err == FC_OK; j++)
            err = acquire_view(snapshot, views->list[j]);
    }
    pthread_mutex_unlock(&views->mutex);
    return err;
}

static enum fc_err begin_reading(struct fc_private_snapshot *snapshot, size_t index,
                                 struct fc_replica *source)
{
    struct fc_reader **reader = &snapshot->readers[index];
    enum fc_err err = FC_OK;
    if (!*reader)
        err = fc_reader_open(snapshot->held[index]->readers, reader);
    if (err == FC_OK)
        err = fc_reader_begin(*reader, &snapshot->views[index]);
    if (err == FC_E_CORRUPT) {
        fc_private_snapshot_report_damage(snapshot, index);
        return FC_E_AGAIN;
    }
    if (err != FC_OK)
        return err;

    /* A view has no ledger or thesaurus of its own, and borrows those of the public replica. */
    fc_derived_attach(snapshot->views[index], source);
    return fc_replica_index_state(snapshot->views[index]) == FC_INDEX_READY ? FC_OK : FC_E_AGAIN;
}

enum fc_err fc_private_snapshot_begin(struct fc_private_views *views, struct fc_replica *source,
                                      const struct fc_hash *participants, size_t count,
                                      struct fc_private_snapshot *out)
{
    *out = (struct fc_private_snapshot){.owner = views};
    if (!views || count == 0)
        return FC_OK;
    enum fc_err err = acquire_views(out, participants, count);
    for (size_t i = 0; i < out->count && err == FC_OK; i++)
        err = begin_reading(out, i, source);
    if (err != FC_OK)
        fc_private_snapshot_end(out);
    return err;
}

void fc_private_snapshot_end(struct fc_private_snapshot *snapshot)
{
    if (snapshot->count == 0)
        return;
    for (size_t i = 0; i < snapshot->count; i++)
        if (snapshot->views[i])
            fc_reader_end(snapshot->readers[i]);

    pthread_mutex_lock(&snapshot->owner->mutex);
    for (size_t i = 0; i < snapshot->count; i++) {
        struct fc_private_view *view = snapshot->held[i];
        if (snapshot->readers[i] && view->spare_count < FC_PRIVATE_VIEW_SPARE_READERS)
            view->spare[view->spare_count++] = snapshot->readers[i];
        else
            fc_reader_close(snapshot->readers[i]);
        view->users--;
    }
    pthread_mutex_unlock(&snapshot->owner->mutex);
    *snapshot = (struct fc_private_snapshot){};
}

void fc_private_snapshot_report_damage(struct fc_private_snapshot *snapshot, size_t index)
{
    snapshot->held[index]->damaged = true;
}
