/* The callbacks by which a replica keeps its search indexes (index_pair.h) up to date. An update
 * does nothing to an index that is NULL or stale, so most callbacks simply update both. */
#include "store/index/postings/observer.h"

#include <assert.h>

#include "store/core/replica/state.h"
#include "store/core/replica/tables.h"
#include "store/index/postings/checksum.h"
#include "store/index/postings/index_pair.h"
#include "store/index/postings/postponed.h"
#include "store/index/postings/priv.h"

/* The position in the replica's arrival log. An index stores the position that it has reached, and
 * is stale if that differs when it is opened. */
static uint64_t arrival_position(const struct fc_replica *replica)
{
    return replica->state.index;
}

static enum fc_err open_index(struct fc_replica *replica)
{
    return fc_indexes_create(replica, &replica->index);
}

static void close_indexes(struct fc_replica *replica)
{
    fc_index_destroy(replica->index);
    fc_index_destroy(replica->second);
}

static enum fc_err load_indexes(struct fc_replica *replica, struct fc_txn *txn)
{
    const bool is_reader = replica->at_commit;
    enum fc_err err = fc_index_open(replica->index, txn, arrival_position(replica));
    if (is_reader) /* it needs only the active index */
        return err;

    /* Passing NULL only checks whether a second index exists. */
    if (err == FC_OK)
        err = fc_index_open_second(nullptr, replica->index, txn);
    if (err == FC_E_MISSING) {
        fc_indexes_drop_second(replica);
        return FC_OK;
    }
    if (err == FC_OK && !replica->second)
        err = fc_indexes_create(replica, &replica->second);
    if (err == FC_OK)
        err = fc_index_open_second(replica->second, replica->index, txn);
    /* After a failure, `changed` makes the replica load the indexes again before it writes
     * anything. */
    replica->index->changed = err != FC_OK;
    return err;
}

static void bind_transaction(struct fc_replica *replica)
{
    fc_index_enter(replica->index, replica->txn);
    fc_index_enter(replica->second, replica->txn);
}

static bool has_changes(const struct fc_replica *replica)
{
    return fc_index_changed(replica->index) || fc_index_changed(replica->second);
}

void fc_replica_postpone_indexing(struct fc_replica *replica)
{
    assert(replica->txn);
    if (replica->index)
        replica->index->postpones = true;
}

/* Finishes the indexing that was left for the commit, and writes the metadata row (metadata.c) of
 * each index that has changed. */
static enum fc_err on_committing(struct fc_replica *replica)
{
    enum fc_err err = fc_index_add_postponed(replica->index);
    if (err == FC_OK)
        err = fc_replica_index_merge(replica, false);
    if (err != FC_OK)
        return err;

    fc_index_reach(replica->index, arrival_position(replica));
    fc_index_reach(replica->second, arrival_position(replica));
    /* A stale index is not updated, but it may belong to another version of the program. Deleting
     * the metadata rows keeps that version from trusting it. */
    const bool replica_has_changed = replica->index->changed || replica->local_changed;
    if (replica->index->stale && replica_has_changed)
        err = fc_observer_invalidate(replica->txn);
    if (err == FC_OK && replica->index->changed)
        err = fc_index_write(replica->index);
    if (err == FC_OK && fc_index_changed(replica->second))
        return fc_index_write(replica->second);
    return err;
}

static void on_transaction_ended(struct fc_replica *replica, bool committed)
{
    bind_transaction(replica);
    if (!committed)
        return;
    fc_index_committed(replica->index);
    fc_index_committed(replica->second);
}

/* Sets up the index of a new store. There are no entries yet, so the empty index is already
 * complete. */
static enum fc_err initialise(struct fc_replica *replica)
{
    bind_transaction(replica);
    return fc_indexes_reset(replica, true);
}

/* -- updates ----------------------------------------------------------------------------------- */

static enum fc_err put_entry(struct fc_replica *replica, uint32_t generation,
                             const struct fc_entry *old, const struct fc_entry *entry,
                             struct fc_observed_content content)
{
    enum fc_err err = fc_index_put(replica->index, generation, old, entry, content);
    if (err != FC_OK)
        return err;
    return fc_index_put(replica->second, generation, old, entry, content);
}

static enum fc_err remove_entry(struct fc_replica *replica, uint32_t generation,
                                const struct fc_entry *old)
{
    enum fc_err err = fc_index_remove(replica->index, generation, old);
    if (err != FC_OK)
        return err;
    return fc_index_remove(replica->second, generation, old);
}

/* A generation is one stored copy of a feed. A full sync creates a new one. */
static enum fc_err on_generation_created(struct fc_replica *replica, uint32_t generation,
                                         const struct fc_hash *participant)
{
    enum fc_err err = fc_index_generation_new(replica->index, generation, participant);
    if (err != FC_OK)
        return err;
    return fc_index_generation_new(replica->second, generation, participant);
}

/* The generation has become its feed's current copy. */
static enum fc_err on_generation_kept(struct fc_replica *replica, uint32_t generation)
{
    enum fc_err err = fc_index_generation_keep(replica->index, generation, replica->ledger);
    if (err != FC_OK)
        return err;
    return fc_index_generation_keep(replica->second, generation, replica->ledger);
}

static enum fc_err on_generation_dropped(struct fc_replica *replica, uint32_t generation)
{
    enum fc_err err = fc_index_generation_drop(replica->index, generation);
    if (err != FC_OK)
        return err;
    return fc_index_generation_drop(replica->second, generation);
}

/* Deletes some of a dropped generation's rows. `*left` is the number that this step may still
 * delete. */
static enum fc_err purge_generation(struct fc_replica *replica, uint32_t generation, uint32_t *left)
{
    enum fc_err err = fc_index_generation_tidy(replica->index, generation, left);
    if (err != FC_OK)
        return err;
    return fc_index_generation_tidy(replica->second, generation, left);
}

/* Updates which of the feed's entries are visible, after the ledger has changed its standing or
 * the whole feed has been hidden or shown. */
static enum fc_err on_standing_changed(struct fc_replica *replica, uint32_t generation,
                                       bool is_hidden)
{
    enum fc_err err = fc_index_settle(replica->index, generation, replica->ledger, is_hidden);
    if (err != FC_OK)
        return err;
    return fc_index_settle(replica->second, generation, replica->ledger, is_hidden);
}

/* Does one step of background work. The active index merges its new documents and purges deleted
 * ones. The second index only merges all its new documents, and puts off purging until it is
 * complete. */
static enum fc_err on_idle(struct fc_replica *replica, uint32_t rows_max, bool *more)
{
    enum fc_err err = fc_index_tidy(replica->index, rows_max, more);
    if (err != FC_OK)
        return err;
    return fc_index_merge(replica->second, true);
}

/* Announces a batch of `count` changes. If the batch is large, the active index buffers it, and
 * batch_end then writes or discards the buffer. */
static enum fc_err batch_begin(struct fc_replica *replica, uint32_t generation, size_t count)
{
    return fc_index_changes_begin(replica->index, generation, count);
}

static enum fc_err batch_end(struct fc_replica *replica, bool keep)
{
    const enum fc_err err = keep ? fc_index_changes_write(replica->index) : FC_OK;
    fc_index_changes_forget(replica->index);
    return err;
}

/* -- full syncs -------------------------------------------------------------------------------- */

/* A full sync has stored an entry. Starts to analyse it in the background. */
static enum fc_err on_entry_staged(struct fc_replica *replica, uint32_t generation,
                                   const struct fc_entry *entry, struct fc_span plain)
{
    return fc_index_look_ahead(replica->index, generation, entry, plain);
}

static void on_sync_paused(struct fc_replica *replica, uint32_t generation)
{
    fc_index_forget_ahead(replica->index, generation);
}

/* Iterates over the generations that running full syncs are filling; 0 ends the iteration. `ctx`
 * points to a cursor that starts as `replica->loads`. */
static uint32_t next_staged_generation(void *ctx)
{
    struct fc_load **cursor = ctx;
    const struct fc_feed *feed = fc_load_next_staged(cursor);
    return feed ? feed->generation : 0;
}

/* A full sync has received its last entry. Indexes what all running full syncs (`replica->loads`)
 * have stored so far. */
static enum fc_err on_sync_received(struct fc_replica *replica)
{
    struct fc_index *const both[] = {replica->index, replica->second};
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < 2 && err == FC_OK; i++) {
        struct fc_load *cursor = replica->loads;
        err = fc_index_generation_through(both[i], next_staged_generation, &cursor);
    }
    return err;
}

enum fc_err fc_replica_index_merge(struct fc_replica *replica, bool all)
{
    struct fc_index *const both[] = {replica->index, replica->second};
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < 2 && err == FC_OK; i++) {
        struct fc_load *cursor = replica->loads;
        err = fc_index_merge(both[i], all);
        /* Also index the entries that full syncs have stored, if there are enough for a batch. */
        if (err == FC_OK)
            err = fc_index_follow(both[i], next_staged_generation, &cursor);
    }
    return err;
}

static enum fc_err verify_index(struct fc_replica *replica)
{
    struct fc_index_sums actual, expected;
    if (fc_replica_index_state(replica) != FC_INDEX_READY)
        return FC_OK;
    enum fc_err err = fc_index_sum_expected(replica, &expected);
    if (err == FC_OK)
        err = fc_index_sum_actual(replica, &actual);
    return err == FC_OK && memcmp(&actual, &expected, sizeof actual) != 0 ? FC_E_CORRUPT : err;
}

/* Marks the index as stale, so that it is rebuilt, and abandons any second index. */
static enum fc_err discard_indexes(struct fc_replica *replica)
{
    return fc_indexes_reset(replica, false);
}

const struct fc_replica_observer fc_search_index = {
    .open = open_index,
    .close = close_indexes,
    .load = load_indexes,
    .initialise = initialise,
    .begun = bind_transaction,
    .committing = on_committing,
    .ended = on_transaction_ended,
    .has_changes = has_changes,
    .put = put_entry,
    .remove = remove_entry,
    .batch_begin = batch_begin,
    .batch_end = batch_end,
    .created = on_generation_created,
    .kept = on_generation_kept,
    .dropped = on_generation_dropped,
    .purging = purge_generation,
    .standing_changed = on_standing_changed,
    .staged = on_entry_staged,
    .sync_paused = on_sync_paused,
    .sync_received = on_sync_received,
    .idle = on_idle,
    .check = verify_index,
    .discard = discard_indexes,
};
