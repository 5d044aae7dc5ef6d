#include "store/core/replica/priv.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "store/core/replica/load_saved.h"
#include "store/util/thread.h"

static const char key_format[] = "format";
static const char key_federation[] = "federation";

/* -- transactions ------------------------------------------------------------------------------ */

static bool observer_has_changes(const struct fc_replica *replica)
{
    return replica->observer && replica->observer->has_changes(replica);
}

enum fc_err fc_observer_invalidate(struct fc_txn *txn)
{
    static const uint8_t key[] = {0x80, 'I'};
    enum fc_err err = fc_kv_del(txn, FC_TABLE_INDEX, fc_span(key + 1, 1));
    if (err == FC_OK || err == FC_E_MISSING)
        err = fc_kv_del(txn, FC_TABLE_INDEX, fc_span(key, 2));
    return err == FC_E_MISSING ? FC_OK : err;
}

/* Brings what is kept in memory back to what the store holds, where it may have changed. */
static enum fc_err reload(struct fc_replica *replica)
{
    struct fc_txn *txn = NULL;
    enum fc_err err = fc_kv_begin(replica->kv, false, &txn);
    if (err != FC_OK)
        return err;
    if (replica->state_changed)
        err = fc_replica_state_read(replica, txn);
    replica->state_changed = err != FC_OK;
    if (err == FC_OK && replica->ledger_changed)
        err = fc_replica_ledger_reload(replica, txn);
    if (err == FC_OK && replica->local_changed) {
        err = fc_replica_local_load(replica, txn);
        replica->local_changed = err != FC_OK;
    }
    if (err == FC_OK && observer_has_changes(replica))
        err = FC_OBSERVE(replica, load, txn);
    fc_kv_abort(txn);
    return err;
}

static bool stale(const struct fc_replica *replica)
{
    return replica->state_changed || replica->ledger_changed || replica->local_changed ||
           observer_has_changes(replica);
}

enum fc_err fc_replica_begin(struct fc_replica *replica)
{
    assert(fc_thread_role() == FC_THREAD_LOOP); /* the only writer */
    if (replica->txn)
        return FC_E_LOCKED;
    enum fc_err err = stale(replica) ? reload(replica) : FC_OK;
    if (err != FC_OK)
        return err;
    err = fc_kv_undo_begin(replica->kv, &replica->txn);
    if (replica->observer)
        replica->observer->begun(replica);
    return err;
}

static void ended(struct fc_replica *replica, bool committed)
{
    replica->txn = NULL;
    if (replica->observer)
        replica->observer->ended(replica, committed);
    fc_load_transaction_ended(replica, committed);
    if (committed) {
        replica->side_changes += replica->ledger_changed || replica->local_changed;
        replica->state_changed = replica->ledger_changed = replica->local_changed = false;
        replica->index_forget = false;
        replica->removals.marked = fc_removals_none(&replica->removals);
        return;
    }
    replica->heads_known = replica->row_known = false;
    /* A reload that fails now is tried again by the next begin, which reports it. */
    if (stale(replica))
        (void)!reload(replica);
}

enum fc_err fc_replica_commit(struct fc_replica *replica)
{
    assert(replica->txn);
    enum fc_err err = replica->index_forget ? fc_observer_invalidate(replica->txn)
                                            : FC_OBSERVE(replica, committing);
    if (err == FC_OK)
        err = fc_load_write_saved(replica);
    if (err == FC_OK && replica->state_changed)
        err = fc_replica_state_write(replica);
    if (err == FC_OK)
        err = fc_removals_write(replica);
    bool noting = replica->ledger_changed || (replica->shared && !replica->ledger_noted);
    if (err == FC_OK && noting)
        err = fc_replica_ledger_note(replica);
    if (err == FC_OK && replica->readers)
        err = fc_readers_offer(replica->readers);
    if (err == FC_OK)
        err = fc_kv_commit(replica->txn);
    else
        fc_kv_abort(replica->txn);
    if (err == FC_OK && noting)
        replica->ledger_noted = replica->shared != NULL;
    ended(replica, err == FC_OK);
    return err;
}

void fc_replica_abort(struct fc_replica *replica)
{
    if (!replica->txn)
        return;
    fc_kv_abort(replica->txn);
    ended(replica, false);
}

/* -- open and close ---------------------------------------------------------------------------- */

static enum fc_err read_identity(struct fc_replica *replica, struct fc_txn *txn)
{
    struct fc_span value;
    enum fc_err err = fc_kv_get(txn, FC_TABLE_META, fc_span_str(key_format), &value);
    if (err != FC_OK)
        return err;
    if (value.len != 4 || fc_get_be32(value.data) != FC_STORE_FORMAT)
        return FC_E_VERSION;
    err = fc_kv_get(txn, FC_TABLE_META, fc_span_str(key_federation), &value);
    if (err == FC_E_MISSING || (err == FC_OK && value.len != sizeof replica->federation.b))
        return FC_E_CORRUPT;
    if (err != FC_OK)
        return err;
    struct fc_hash held;
    memcpy(held.b, value.data, sizeof held.b);
    if (!fc_hash_is_zero(&replica->federation) && !fc_hash_eq(&held, &replica->federation))
        return FC_E_FEDERATION;
    replica->federation = held;
    return FC_OK;
}

static enum fc_err read_store(struct fc_replica *replica)
{
    struct fc_txn *txn = NULL;
    enum fc_err err = fc_kv_begin(replica->kv, false, &txn);
    if (err != FC_OK)
        return err;
    err = read_identity(replica, txn);
    if (err == FC_OK)
        err = fc_replica_state_read(replica, txn);
    if (err == FC_OK)
        err = FC_OBSERVE(replica, load, txn);
    fc_kv_abort(txn);
    if (err != FC_OK)
        return err;
    replica->state_changed = true;
    replica->ledger_changed = !replica->derived;
    replica->index_forget = !replica->observer;
    replica->local_changed = true;
    err = reload(replica);
    if (err == FC_OK)
        err = fc_load_restore_all(replica);
    return err == FC_OK ? fc_removals_load(replica) : err;
}

static enum fc_err initialise(struct fc_replica *replica)
{
    if (fc_hash_is_zero(&replica->federation))
        return FC_E_ARG;
    enum fc_err err = fc_kv_undo_begin(replica->kv, &replica->txn);
    if (err != FC_OK)
        return err;
    uint8_t format[4];
    fc_put_be32(format, FC_STORE_FORMAT);
    replica->state.epoch = fc_replica_draw_epoch(replica);
    err = FC_OBSERVE(replica, initialise);
    if (err == FC_OK)
        err = fc_kv_put(replica->txn, FC_TABLE_META, fc_span_str(key_format),
                        fc_span(format, sizeof format));
    if (err == FC_OK)
        err = fc_kv_put(replica->txn, FC_TABLE_META, fc_span_str(key_federation),
                        fc_span(replica->federation.b, sizeof replica->federation.b));
    if (err == FC_OK)
        err = fc_replica_state_write(replica);
    if (err == FC_OK)
        err = fc_kv_commit(replica->txn);
    else
        fc_kv_abort(replica->txn);
    replica->txn = NULL;
    if (replica->observer)
        replica->observer->ended(replica, false); /* the caller loads the store next */
    return err;
}

enum fc_err fc_replica_open(const struct fc_replica_config *config, struct fc_replica **out)
{
    *out = NULL;
    struct fc_replica *replica = calloc(1, sizeof *replica);
    if (!replica) {
        fc_kv_close(config->kv);
        return FC_E_NOMEM;
    }
    replica->kv = config->kv;
    replica->shared = config->shared;
    replica->derived = config->derived;
    replica->budget = config->budget;
    replica->alone = config->shared || !config->observer || config->derived;
    replica->verifier = config->verifier;
    replica->federation = config->federation;
    memcpy(replica->seed, config->seed, sizeof replica->seed);
    replica->observer = config->observer;
    enum fc_err err = FC_OBSERVE(replica, open);
    if (err == FC_OK)
        err = read_store(replica);
    if (err == FC_E_MISSING && config->create) {
        do
            err = initialise(replica);
        while (err == FC_E_MAP_FULL);
        if (err == FC_OK)
            err = read_store(replica);
    }
    if (err != FC_OK) {
        fc_replica_close(replica);
        return err;
    }
    *out = replica;
    return FC_OK;
}

void fc_replica_close(struct fc_replica *replica)
{
    if (!replica)
        return;
    assert(!replica->readers);
    fc_kv_abort(replica->txn);
    replica->txn = NULL;
    while (replica->loads)
        fc_load_abort(replica->loads);
    if (!replica->derived)
        fc_ledger_destroy(replica->ledger);
    fc_replica_finish(replica);
    fc_kv_close(replica->kv);
    fc_wipe(replica->seed, sizeof replica->seed);
    free(replica);
}
