#include "store/replica/indexes.h"

#include <assert.h>

static void drop_second(struct fc_replica *replica)
{
    fc_index_destroy(replica->second);
    replica->second = NULL;
}

enum fc_err fc_indexes_open(struct fc_replica *replica, struct fc_txn *txn)
{
    if (!replica->index)
        return FC_OK;
    enum fc_err err = fc_index_open(replica->index, txn, replica->state.index);
    if (err == FC_OK)
        err = fc_index_open_second(NULL, replica->index, txn);
    if (err == FC_E_MISSING) {
        drop_second(replica);
        return FC_OK;
    }
    if (err == FC_OK && !replica->second)
        err = fc_index_create(&replica->second);
    if (err == FC_OK)
        err = fc_index_open_second(replica->second, replica->index, txn);
    replica->index->changed = err != FC_OK; /* to be read again before anything is written */
    return err;
}

void fc_indexes_enter(struct fc_replica *replica)
{
    fc_index_enter(replica->index, replica->txn);
    fc_index_enter(replica->second, replica->txn);
}

bool fc_indexes_changed(const struct fc_replica *replica)
{
    return fc_index_changed(replica->index) || fc_index_changed(replica->second);
}

enum fc_err fc_indexes_write(struct fc_replica *replica)
{
    enum fc_err err = FC_OK;
    fc_index_reach(replica->index, replica->state.index);
    fc_index_reach(replica->second, replica->state.index);
    /* The store may hold an index of another version, which falls behind with this commit. */
    if (replica->index->stale && (replica->index->changed || replica->local_changed))
        err = fc_index_forget(replica->txn);
    if (err == FC_OK && replica->index->changed)
        err = fc_index_write(replica->index);
    return err == FC_OK && fc_index_changed(replica->second) ? fc_index_write(replica->second)
                                                             : err;
}

void fc_indexes_committed(struct fc_replica *replica)
{
    fc_index_committed(replica->index);
    fc_index_committed(replica->second);
}

/* -- rebuilding -------------------------------------------------------------------------------- */

enum fc_err fc_indexes_begin_next(struct fc_replica *replica)
{
    assert(!replica->index->stale && !replica->index->filling);
    enum fc_err err = replica->second ? FC_OK : fc_index_create(&replica->second);
    if (err != FC_OK)
        return err;
    struct fc_index *next = replica->second;
    next->other_side = !replica->index->other_side;
    next->role = FC_INDEX_NEXT;
    fc_index_enter(next, replica->txn);
    return fc_index_reset(next, 0, false);
}

void fc_indexes_change_places(struct fc_replica *replica)
{
    struct fc_index *retired = replica->index;
    replica->index = replica->second;
    replica->index->role = FC_INDEX_ASKED;
    replica->second = retired;
    retired->role = FC_INDEX_RETIRED;
    retired->stale = retired->changed = replica->index->changed = true;
}

enum fc_err fc_indexes_end_second(struct fc_replica *replica)
{
    drop_second(replica);
    replica->index->changed = true; /* so its own row is written again */
    return fc_index_forget(replica->txn);
}

enum fc_err fc_indexes_reset(struct fc_replica *replica, bool complete)
{
    struct fc_hash draw = fc_replica_draw(replica, "fedcat.index.1");
    enum fc_err err = fc_indexes_end_second(replica);
    replica->index->other_side = false;
    fc_index_enter(replica->index, replica->txn);
    return err == FC_OK ? fc_index_reset(replica->index, fc_get_be64(draw.b), complete) : err;
}

/* -- updates to both indexes ------------------------------------------------------------------- */

enum fc_err fc_indexes_put(struct fc_replica *replica, uint32_t generation,
                           const struct fc_entry *old, const struct fc_entry *entry,
                           struct fc_index_content content)
{
    enum fc_err err = fc_index_put(replica->index, generation, old, entry, content);
    return err == FC_OK ? fc_index_put(replica->second, generation, old, entry, content) : err;
}

enum fc_err fc_indexes_remove(struct fc_replica *replica, uint32_t generation,
                              const struct fc_entry *old)
{
    enum fc_err err = fc_index_remove(replica->index, generation, old);
    return err == FC_OK ? fc_index_remove(replica->second, generation, old) : err;
}

enum fc_err fc_indexes_generation_new(struct fc_replica *replica, uint32_t generation,
                                      const struct fc_hash *participant)
{
    enum fc_err err = fc_index_generation_new(replica->index, generation, participant);
    return err == FC_OK ? fc_index_generation_new(replica->second, generation, participant) : err;
}

enum fc_err fc_indexes_generation_keep(struct fc_replica *replica, uint32_t generation)
{
    enum fc_err err = fc_index_generation_keep(replica->index, generation, replica->ledger);
    return err == FC_OK ? fc_index_generation_keep(replica->second, generation, replica->ledger)
                        : err;
}

enum fc_err fc_indexes_generation_drop(struct fc_replica *replica, uint32_t generation)
{
    enum fc_err err = fc_index_generation_drop(replica->index, generation);
    return err == FC_OK ? fc_index_generation_drop(replica->second, generation) : err;
}

enum fc_err fc_indexes_generation_tidy(struct fc_replica *replica, uint32_t generation,
                                       uint32_t *left)
{
    enum fc_err err = fc_index_generation_tidy(replica->index, generation, left);
    return err == FC_OK ? fc_index_generation_tidy(replica->second, generation, left) : err;
}

enum fc_err fc_indexes_settle(struct fc_replica *replica, uint32_t generation, bool aside)
{
    enum fc_err err = fc_index_settle(replica->index, generation, replica->ledger, aside);
    return err == FC_OK ? fc_index_settle(replica->second, generation, replica->ledger, aside)
                        : err;
}

/* A second index defers its purging until it is complete. */
enum fc_err fc_indexes_tidy(struct fc_replica *replica, uint32_t rows_max, bool *more)
{
    enum fc_err err = fc_index_tidy(replica->index, rows_max, more);
    return err == FC_OK ? fc_index_merge(replica->second, true) : err;
}
