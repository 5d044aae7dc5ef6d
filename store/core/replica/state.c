/* A replica's in-memory state, and reads from its tables. */
#include <assert.h>

#include "store/core/replica/priv.h"

static const char key_state[] = "state";

enum fc_err fc_replica_state_write(struct fc_replica *replica)
{
    const struct fc_replica_state *state = &replica->state;
    struct fc_buf *row = &replica->row;
    fc_buf_clear(row);
    fc_pack_array(row, 4);
    fc_pack_uint(row, state->epoch);
    fc_pack_uint(row, state->index);
    fc_pack_uint(row, state->draws);
    fc_pack_uint(row, state->generation);
    if (row->failed)
        return FC_E_NOMEM;
    return fc_kv_put(replica->txn, FC_TABLE_META, fc_span_str(key_state), fc_buf_span(row));
}

enum fc_err fc_replica_state_read(struct fc_replica *replica, struct fc_txn *txn)
{
    struct fc_span row;
    enum fc_err err = fc_kv_get(txn, FC_TABLE_META, fc_span_str(key_state), &row);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_E_CORRUPT : err;
    struct fc_unpack in;
    fc_unpack_init(&in, row);
    (void)fc_unpack_array(&in, 4, 4);
    replica->state.epoch = fc_unpack_uint(&in, UINT64_MAX);
    replica->state.index = fc_unpack_uint(&in, UINT64_MAX);
    replica->state.draws = fc_unpack_uint(&in, UINT64_MAX);
    replica->state.generation = (uint32_t)fc_unpack_uint(&in, UINT32_MAX);
    return fc_unpack_end(&in) == FC_OK ? FC_OK : FC_E_CORRUPT;
}

struct fc_hash fc_replica_draw(struct fc_replica *replica, const char *personal)
{
    uint8_t count[8];
    fc_put_be64(count, ++replica->state.draws);
    replica->state_changed = true;
    return fc_hash2(personal, fc_span(replica->seed, sizeof replica->seed),
                    fc_span(count, sizeof count));
}

/* Returns a pseudo-random, non-zero epoch. An epoch identifies one arrival log, so that positions
 * from another log are not mistaken for positions in this one. */
uint64_t fc_replica_draw_epoch(struct fc_replica *replica)
{
    struct fc_hash draw = fc_replica_draw(replica, "fedcat.epoch.1");
    uint64_t epoch = fc_get_be64(draw.b);
    return epoch ? epoch : 1;
}

enum fc_err fc_replica_new_epoch(struct fc_replica *replica)
{
    assert(replica->txn);
    replica->state.epoch = fc_replica_draw_epoch(replica);
    replica->state_changed = true;
    return FC_OK;
}

struct fc_arrival_mark fc_replica_arrival_mark(const struct fc_replica *replica)
{
    return (struct fc_arrival_mark){.epoch = replica->state.epoch, .index = replica->state.index};
}

enum fc_err fc_replica_codec(struct fc_replica *replica, struct fc_codec **codec)
{
    if (replica->shared) {
        *codec = replica->shared->codec;
        return FC_OK;
    }
    enum fc_err err = replica->codec ? FC_OK : fc_codec_create(&replica->codec);
    *codec = replica->codec;
    return err;
}

void fc_replica_guest_destroy(struct fc_replica_guest *guest)
{
    if (guest->data)
        guest->destroy(guest->data);
    *guest = (struct fc_replica_guest){};
}

void fc_replica_finish(struct fc_replica *replica)
{
    fc_codec_destroy(replica->codec);
    fc_replica_guest_destroy(&replica->searches);
    fc_replica_guest_destroy(&replica->strays);
    fc_replica_guest_destroy(&replica->kept);
    fc_replica_guest_destroy(&replica->worker_pool);
    if (replica->observer)
        replica->observer->close(replica);
    fc_buf_finish(&replica->damaged);
    fc_buf_finish(&replica->head_list);
    fc_buf_finish(&replica->row);
    fc_buf_finish(&replica->old);
    fc_buf_finish(&replica->plain);
    fc_buf_finish(&replica->frame);
}

/* Returns the number of the commit that a reader's snapshot shows, or 0 for the writer's
 * replica. */
uint64_t fc_replica_commit_number(const struct fc_replica *replica)
{
    return replica->at_commit ? fc_kv_txn_number(replica->txn) : 0;
}

void fc_replica_set_operator(struct fc_replica *replica, const struct fc_hash *operator_id)
{
    replica->operator_id = *operator_id;
}

struct fc_cache_budget *fc_replica_budget(const struct fc_replica *replica)
{
    return replica->budget;
}

/* Returns the data that was attached with fc_replica_keep, or NULL. */
void *fc_replica_kept(const struct fc_replica *replica)
{
    return replica->kept.data;
}

/* Attaches the caller's data to the replica, and destroys any that was attached before. */
void fc_replica_keep(struct fc_replica *replica, void *kept, void (*destroy)(void *kept))
{
    fc_replica_guest_destroy(&replica->kept);
    replica->kept = (struct fc_replica_guest){kept, destroy};
}

struct fc_hash fc_replica_federation(const struct fc_replica *replica)
{
    return replica->federation;
}

const struct fc_ledger *fc_replica_ledger(const struct fc_replica *replica)
{
    return replica->ledger;
}

struct fc_kv *fc_replica_kv(struct fc_replica *replica)
{
    return replica->kv;
}

/* -- transactions ------------------------------------------------------------------------------ */

bool fc_replica_writing(const struct fc_replica *replica)
{
    return replica->txn != nullptr;
}

enum fc_err fc_replica_read_begin(struct fc_replica *replica, struct fc_replica_read *read)
{
    *read = (struct fc_replica_read){.txn = replica->txn};
    if (read->txn)
        return FC_OK;
    read->own = true;
    return fc_kv_begin(replica->kv, false, &read->txn); /* read-only */
}

void fc_replica_read_end(struct fc_replica_read *read)
{
    if (read->own)
        fc_kv_abort(read->txn);
    *read = (struct fc_replica_read){};
}

/* Releases the savepoint that fc_kv_undo_mark set, and keeps the changes made since. The observer
 * (the search index) writes its batch only afterwards, so its writes need no undo information. They
 * cannot be rolled back either, so an error marks the whole transaction as failed. */
enum fc_err fc_replica_release(struct fc_replica *replica)
{
    enum fc_err err = fc_kv_undo_release(replica->txn);
    const enum fc_err observer_err = FC_OBSERVE(replica, batch_end, err == FC_OK);
    if (err == FC_OK)
        err = observer_err;
    if (err != FC_OK)
        fc_kv_undo_spoil(replica->txn, err);
    return err;
}

/* Undoes the changes since the savepoint, and invalidates the caches that may reflect them. Returns
 * `err`, unless the rollback itself fails. */
enum fc_err fc_replica_rollback(struct fc_replica *replica, enum fc_err err)
{
    (void)FC_OBSERVE(replica, batch_end, false);
    enum fc_err rollback_err = fc_kv_undo_rollback(replica->txn);
    replica->heads_known = replica->row_known = false;
    return rollback_err != FC_OK ? rollback_err : err;
}
