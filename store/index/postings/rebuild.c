/* The search index made again from the entries, a part at a time
 * (store/index/postings/rebuild_batches.c). */
#include "store/index/postings/rebuild.h"

#include <assert.h>

#include "store/core/replica/state.h"
#include "store/core/replica/tables.h"
#include "store/index/postings/internal.h"
#include "store/index/postings/index_pair.h"
#include "store/index/postings/observer.h"
#include "store/index/postings/priv.h"

enum {
    ENTRIES_MAX = FC_DOCS_CHUNK,   /* with so many at once each row is written once */
    TIMED_ENTRIES = 16384,         /* of a step that has time for more */
    ROOM_BYTES = 32 * 1024 * 1024, /* that a transaction may need, and for each entry */
    ROOM_BYTES_PER_ENTRY = 4096,
};

/* The one that is being made, or cleared; NULL: there is nothing to do. */
static struct fc_index *unfinished(const struct fc_replica *replica)
{
    return fc_replica_index_state(replica) == FC_INDEX_READY ? replica->second : replica->index;
}

static enum fc_err fill_feed(void *ctx, const struct fc_replica_row *row)
{
    const struct fc_replica *replica = ctx;
    return fc_index_fill_feed(unfinished(replica), row->feed.generation, &row->feed.participant,
                              replica->ledger, row->feed.aside);
}

static enum fc_err begin_filling(struct fc_replica *replica, struct fc_index *index)
{
    struct fc_hash draw = fc_replica_draw(replica, "fedcat.index.1");
    enum fc_err err = fc_index_fill_begin(index, fc_get_be64(draw.b));
    if (err == FC_OK)
        err = fc_replica_rows_each(replica, fill_feed, replica);
    struct fc_load *cursor = replica->loads;
    while (err == FC_OK) {
        const struct fc_feed *feed = fc_load_next_staged(&cursor);
        if (!feed)
            break;
        err = fc_index_fill_load(index, feed->generation, &feed->participant, feed->entries);
    }
    return err;
}

static enum fc_err do_part(struct fc_replica *replica, struct fc_fill_step step)
{
    struct fc_index *index = unfinished(replica);
    bool more = false;
    if (!index)
        return FC_OK;
    if (index->filling) {
        enum fc_err err = fc_index_fill(index, &step);
        if (err == FC_OK && !index->filling && index->role == FC_INDEX_NEXT)
            fc_indexes_change_places(replica);
        return err;
    }
    enum fc_err err = fc_index_clear(index, &step, &more);
    if (err != FC_OK || more)
        return err;
    return index->role == FC_INDEX_RETIRED ? fc_indexes_end_second(replica)
                                           : begin_filling(replica, index);
}

static enum fc_err discard(struct fc_replica *replica, struct fc_fill_step step)
{
    (void)step;
    return fc_indexes_reset(replica, false);
}

static enum fc_err renew(struct fc_replica *replica, struct fc_fill_step step)
{
    (void)step;
    bool under_way = fc_replica_index_state(replica) != FC_INDEX_READY ||
                     fc_replica_index_renewal(replica) == FC_RENEWAL_FILLING;
    return under_way ? FC_OK : fc_indexes_begin_next(replica);
}

/* In a transaction of its own, with room for the step's entries. */
static enum fc_err transact(struct fc_replica *replica, struct fc_fill_step step,
                            enum fc_err (*work)(struct fc_replica *replica,
                                                struct fc_fill_step step))
{
    const uint32_t entries = step.entries;
    enum fc_err err = FC_E_MAP_FULL;
    assert(!replica->txn);
    if (!replica->index)
        return FC_E_ARG;
    while (err == FC_E_MAP_FULL) { /* then it has been grown */
        err = entries > 0 ? fc_kv_reserve(replica->kv,
                                          ROOM_BYTES + (uint64_t)entries * ROOM_BYTES_PER_ENTRY)
                          : FC_OK;
        if (err == FC_OK)
            err = fc_replica_begin(replica);
        if (err != FC_OK)
            return err;
        err = work(replica, step);
        if (err == FC_OK)
            err = fc_replica_commit(replica);
        else
            fc_replica_abort(replica);
    }
    return err;
}

bool fc_replica_index_build_waits(const struct fc_replica *replica)
{
    const struct fc_index *index = unfinished(replica);
    return index && fc_index_fill_waits(index);
}

static enum fc_err build(struct fc_replica *replica, struct fc_fill_step step)
{
    if (replica->index && (!unfinished(replica) || fc_replica_index_build_waits(replica)))
        return FC_OK;
    return transact(replica, step, do_part);
}

enum fc_err fc_replica_index_build(struct fc_replica *replica, uint32_t entries_max)
{
    assert(entries_max > 0);
    uint32_t entries = entries_max < ENTRIES_MAX ? entries_max : ENTRIES_MAX;
    return build(replica, (struct fc_fill_step){.entries = entries});
}

enum fc_err fc_replica_index_build_while(struct fc_replica *replica, bool (*has_time)(void *ctx),
                                         void *ctx)
{
    return build(replica,
                 (struct fc_fill_step){.entries = TIMED_ENTRIES, .has_time = has_time, .ctx = ctx});
}

enum fc_err fc_replica_index_discard(struct fc_replica *replica)
{
    return transact(replica, (struct fc_fill_step){0}, discard);
}

enum fc_err fc_replica_index_renew(struct fc_replica *replica)
{
    return transact(replica, (struct fc_fill_step){0}, renew);
}

bool fc_replica_index_has_numbered(struct fc_replica *replica, uint32_t count)
{
    struct fc_digest digest;
    const struct fc_index *index = replica->index;
    return index && index->next_doc >= count && fc_replica_index_state(replica) == FC_INDEX_READY &&
           fc_replica_digest(replica, &digest) == FC_OK && digest.entries < index->next_doc / 2;
}

static enum fc_err progress_of(struct fc_replica *replica, const struct fc_index *index,
                               struct fc_index_progress *at)
{
    enum { USUAL_RATE = 10000 }; /* until one is measured */
    struct fc_digest digest;
    enum fc_err err = fc_replica_digest(replica, &digest);
    *at = (struct fc_index_progress){.seconds_left = 1};
    if (err != FC_OK || !index)
        return err;
    uint64_t numbered = index->stale ? 0 : index->next_doc;
    at->total = digest.entries;
    at->done = (!index->stale && !index->filling) || numbered > at->total ? at->total : numbered;
    at->seconds_left =
        1 + (at->total - at->done) / (replica->index_rate ? replica->index_rate : USUAL_RATE);
    return err;
}

void fc_replica_note_index_rate(struct fc_replica *replica, uint32_t entries_per_s)
{
    replica->index_rate = entries_per_s;
}

enum fc_err fc_replica_index_progress(struct fc_replica *replica, struct fc_index_progress *at)
{
    return progress_of(replica, replica->index, at);
}

enum fc_err fc_replica_renewal_progress(struct fc_replica *replica, struct fc_index_progress *at)
{
    bool filled = fc_replica_index_renewal(replica) == FC_RENEWAL_FILLING;
    return progress_of(replica, filled ? replica->second : replica->index, at);
}

enum fc_err fc_replica_reindex(struct fc_replica *replica,
                               void (*progress)(void *ctx, const struct fc_index_progress *at),
                               void *ctx)
{
    struct fc_index_progress at;
    enum fc_err err = fc_replica_index_discard(replica);
    while (err == FC_OK && fc_replica_index_state(replica) != FC_INDEX_READY) {
        err = fc_replica_index_build(replica, ENTRIES_MAX);
        if (err == FC_OK && progress)
            err = fc_replica_index_progress(replica, &at);
        if (err == FC_OK && progress)
            progress(ctx, &at);
    }
    return err;
}
