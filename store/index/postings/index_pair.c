#include "store/index/postings/index_pair.h"

#include <assert.h>

#include "store/core/replica/state.h"
#include "store/index/postings/observer.h"
#include "store/index/postings/priv.h"

enum fc_err fc_indexes_create(const struct fc_replica *replica, struct fc_index **out)
{
    const enum fc_err err = fc_index_create(out);
    if (err == FC_OK)
        (*out)->is_private = replica->derived;
    return err;
}

void fc_indexes_drop_second(struct fc_replica *replica)
{
    fc_index_destroy(replica->second);
    replica->second = nullptr;
}

enum fc_err fc_indexes_begin_next(struct fc_replica *replica)
{
    assert(!replica->index->stale && !replica->index->filling);
    enum fc_err err = replica->second ? FC_OK : fc_indexes_create(replica, &replica->second);
    if (err != FC_OK)
        return err;
    struct fc_index *next = replica->second;
    /* The table has two ranges of keys (FC_INDEX_OTHER_SIDE). Take the free one. */
    next->other_side = !replica->index->other_side;
    next->role = FC_INDEX_NEXT;
    fc_index_enter(next, replica->txn);
    /* It starts out stale, and gets its epoch when filling begins. */
    return fc_index_reset(next, 0, false);
}

void fc_indexes_change_places(struct fc_replica *replica)
{
    struct fc_index *retired = replica->index;
    replica->index = replica->second;
    replica->index->role = FC_INDEX_ACTIVE;
    replica->second = retired;
    retired->role = FC_INDEX_RETIRED;
    retired->stale = true; /* so that it gets no more updates */
    retired->changed = true;
    replica->index->changed = true;
}

enum fc_err fc_indexes_end_second(struct fc_replica *replica)
{
    fc_indexes_drop_second(replica);
    /* Invalidating deletes both metadata rows, so make the commit write the active index's again.
     */
    replica->index->changed = true;
    return fc_observer_invalidate(replica->txn);
}

enum fc_err fc_indexes_reset(struct fc_replica *replica, bool complete)
{
    /* The epoch is a random number that tells this build of the index from all others. */
    struct fc_hash random_epoch = fc_replica_draw(replica, "fedcat.index.1");
    enum fc_err err = fc_indexes_end_second(replica);
    replica->index->other_side = false;
    fc_index_enter(replica->index, replica->txn);
    if (err != FC_OK)
        return err;
    return fc_index_reset(replica->index, fc_get_be64(random_epoch.b), complete);
}

enum fc_index_state fc_replica_index_state(const struct fc_replica *replica)
{
    if (!replica->index)
        return FC_INDEX_NONE;
    if (replica->index->stale)
        return FC_INDEX_STALE;
    return replica->index->filling ? FC_INDEX_FILLING : FC_INDEX_READY;
}

uint32_t fc_replica_index_waiting(const struct fc_replica *replica)
{
    return replica->index ? replica->index->pending : 0;
}

enum fc_index_renewal fc_replica_index_renewal(const struct fc_replica *replica)
{
    if (!replica->second)
        return FC_RENEWAL_NONE;
    return replica->second->role == FC_INDEX_NEXT ? FC_RENEWAL_FILLING : FC_RENEWAL_CLEARING;
}

uint32_t fc_replica_unmerged(const struct fc_replica *replica)
{
    return fc_index_idle(replica->index) ? 0 : replica->index->pending;
}
