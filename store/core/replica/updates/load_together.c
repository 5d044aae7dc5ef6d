/* Finishes several catch-ups (loads) at once, so that the search index receives their changes as
 * one batch. Either all are applied or none. FC_E_AGAIN tells the caller to finish them one by one
 * instead. */
#include <assert.h>

#include "store/core/replica/load_priv.h"

/* Whether a load can be part of the batch. `end` pairs the load with the head that it leads to. The
 * load must hold its changes in memory, unlike a full sync, whose rows are `staged` in the store.
 * It must not have `lost` changes in an aborted transaction, and its head must still be
 * acceptable. */
static bool is_acceptable(const struct fc_load_end *end, uint64_t now_ms)
{
    const struct fc_load *load = end->load;
    struct fc_head head;
    struct fc_key key;
    if (load->lost || load->staged || end->head.type != FC_RECORD_HEAD ||
        fc_head_parse(&end->head, &head) != FC_OK ||
        !fc_hash_eq(&head.participant, &load->row.feed.participant))
        return false;
    enum fc_err err = fc_replica_judge(load->replica, &end->head, &head, now_ms, &key);
    /* FC_E_GAP only says that the head needs a catch-up, which is what this load is. */
    return err == FC_OK || err == FC_E_GAP;
}

static enum fc_err apply_load(const struct fc_load_end *end, uint64_t now_ms)
{
    struct fc_load *load = end->load;
    struct fc_replica_row row;
    struct fc_head head;
    enum fc_err err = fc_head_parse(&end->head, &head);
    if (err == FC_OK)
        err = fc_replica_row_get(load->replica, &head.participant, &row);
    if (err != FC_OK)
        return err;
    return fc_load_apply(load, &row, &end->head, &head, now_ms);
}

enum fc_err fc_load_finish_together(const struct fc_load_end *ends, size_t count, uint64_t now_ms)
{
    assert(count > 0);
    struct fc_replica *replica = ends[0].load->replica;
    size_t changes = 0;
    for (size_t i = 0; i < count; i++) {
        if (!is_acceptable(&ends[i], now_ms))
            return FC_E_AGAIN;
        changes += ends[i].load->item_count;
    }

    const struct fc_replica_state before = replica->state;
    /* Set a savepoint. fc_replica_rollback returns to it, and fc_replica_release keeps the
     * changes. */
    fc_kv_undo_mark(replica->txn);
    enum fc_err err = FC_OBSERVE(replica, batch_begin, fc_load_generation(ends[0].load), changes);
    for (size_t i = 0; i < count && err == FC_OK; i++)
        err = apply_load(&ends[i], now_ms);
    if (err != FC_OK) {
        /* These errors concern the data of a single load, so the others may succeed on their
         * own. */
        bool one_load_failed = err == FC_E_ROOT || err == FC_E_FORMAT || err == FC_E_CORRUPT ||
                               err == FC_E_MISSING || err == FC_E_BOUND;
        err = fc_replica_rollback(replica, one_load_failed ? FC_E_AGAIN : err);
        replica->state = before;
        return err;
    }

    err = fc_replica_release(replica);
    for (size_t i = 0; i < count && err == FC_OK; i++)
        fc_load_abort(ends[i].load); /* only frees it: its changes are applied */
    return err;
}
