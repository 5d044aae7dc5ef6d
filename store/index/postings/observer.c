/* `replica->index` is the active index. `replica->second` is NULL except during an online rebuild,
 * when it is first the replacement and then the retired index. The fc_index_* updates do nothing
 * for an index that is NULL or stale, so they are simply called for both.
 *
 * Each index has a metadata row (metadata.c), which a commit writes if `changed` is set. It records
 * `replica->state.index`, which is not a search index but the position of the arrival log.
 * fc_observer_invalidate deletes the metadata rows, so that no program trusts what is stored. */
#include "store/index/postings/observer.h"

#include <assert.h>

#include "store/core/replica/state.h"
#include "store/core/replica/tables.h"
#include "store/index/postings/checksum.h"
#include "store/index/postings/postponed.h"
#include "store/index/postings/priv.h"

static void drop_second(struct fc_replica *replica)
{
    fc_index_destroy(replica->second);
    replica->second = NULL;
}

static enum fc_err open_index(struct fc_replica *replica)
{
    return fc_index_create(&replica->index);
}

static void close_indexes(struct fc_replica *replica)
{
    fc_index_destroy(replica->index);
    fc_index_destroy(replica->second);
}

static enum fc_err load_indexes(struct fc_replica *replica, struct fc_txn *txn)
{
    enum fc_err err = fc_index_open(replica->index, txn, replica->state.index);
    if (replica->at_commit) /* a reader needs only the active one */
        return err;

    /* Passing NULL only checks whether a second index exists. */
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

/* Finishes the indexing that was left for the commit, and writes the metadata rows. */
static enum fc_err on_committing(struct fc_replica *replica)
{
    enum fc_err err = fc_index_add_postponed(replica->index);
    if (err == FC_OK)
        err = fc_replica_index_merge(replica, false);
    if (err != FC_OK)
        return err;

    /* Record the position of the arrival log up to which the indexes are current. */
    fc_index_reach(replica->index, replica->state.index);
    fc_index_reach(replica->second, replica->state.index);
    /* A stale index is not updated. Its rows may be those of another version of the program, which
     * must not trust them after this commit has changed the replica. */
    if (replica->index->stale && (replica->index->changed || replica->local_changed))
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

/* -- rebuilding -------------------------------------------------------------------------------- */

/* Starts the replacement index, under the range of keys that the active index does not use (see
 * FC_INDEX_OTHER_SIDE). */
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
    /* It starts out stale, and gets its epoch when filling begins. */
    return fc_index_reset(next, 0, false);
}

/* Swaps the two indexes. The replacement becomes the active one (FC_INDEX_ASKED). The old one is
 * marked as stale, so that it gets no more updates. */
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
    /* Both metadata rows are deleted below, and the commit then writes that of the active index
     * again. */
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

/* Sets up the index of a new store. There are no entries yet, so the empty index is already
 * complete. */
static enum fc_err initialise(struct fc_replica *replica)
{
    bind_transaction(replica);
    return fc_indexes_reset(replica, true);
}

/* -- updates to both indexes ------------------------------------------------------------------- */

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

static enum fc_err on_generation_created(struct fc_replica *replica, uint32_t generation,
                                         const struct fc_hash *participant)
{
    enum fc_err err = fc_index_generation_new(replica->index, generation, participant);
    if (err != FC_OK)
        return err;
    return fc_index_generation_new(replica->second, generation, participant);
}

/* A generation, which is one stored copy of a feed, has become the feed's current copy. */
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

static enum fc_err purge_generation(struct fc_replica *replica, uint32_t generation, uint32_t *left)
{
    enum fc_err err = fc_index_generation_tidy(replica->index, generation, left);
    if (err != FC_OK)
        return err;
    return fc_index_generation_tidy(replica->second, generation, left);
}

/* The feed's visibility may have changed. `aside` says that the whole feed is hidden. */
static enum fc_err on_standing_changed(struct fc_replica *replica, uint32_t generation, bool aside)
{
    enum fc_err err = fc_index_settle(replica->index, generation, replica->ledger, aside);
    if (err != FC_OK)
        return err;
    return fc_index_settle(replica->second, generation, replica->ledger, aside);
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

/* Advances the cursor `ctx` to the next full sync, and returns its generation, or 0 at the end. */
static uint32_t next_staged_generation(void *ctx)
{
    const struct fc_feed *feed = fc_load_next_staged(ctx);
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

/* -- state --------------------------------------------------------------------------------------
 */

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
