#include "store/core/local/settling.h"

#include "store/core/ledger/pins.h"
#include "store/core/replica/local_rows.h"
#include "store/core/replica/state.h"
#include "store/core/replica/tables.h"

/* Copies a row of table LOCAL to `out`. If the row is missing or does not have exactly `size`
 * bytes, leaves `out` unchanged and succeeds. */
static enum fc_err read_row(struct fc_replica *replica, struct fc_span key, void *out, size_t size)
{
    struct fc_replica_read read;
    struct fc_span value;
    enum fc_err err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    err = fc_kv_get(read.txn, FC_TABLE_LOCAL, key, &value);
    if (err == FC_OK && value.len == size)
        memcpy(out, value.data, size);
    fc_replica_read_end(&read);
    return err == FC_E_MISSING ? FC_OK : err;
}

static enum fc_err read_pin(struct fc_replica *replica, const struct fc_held *charter,
                            struct fc_pin_row *row)
{
    const struct fc_local_key key = fc_charter_key(FC_LOCAL_PIN, &charter->record.hash);
    *row = (struct fc_pin_row){};
    return read_row(replica, fc_span(key.b, key.len), row, sizeof *row);
}

static enum fc_err read_period_start(struct fc_replica *replica, const struct fc_held *charter,
                                     uint64_t *since_ms)
{
    const struct fc_local_key key = fc_charter_key(FC_LOCAL_IN_FORCE, &charter->record.hash);
    uint8_t value[8] = {};
    enum fc_err err = read_row(replica, fc_span(key.b, key.len), value, sizeof value);
    *since_ms = fc_get_be64(value);
    return err;
}

enum fc_err fc_settling_state(struct fc_replica *replica, struct fc_settlement *out)
{
    const uint64_t version = fc_ledger_settled_version(replica->ledger);
    struct fc_pin_row pin = {};
    *out = (struct fc_settlement){.settled = fc_ledger_charter_version(replica->ledger, version),
                                  .next = fc_ledger_charter_version(replica->ledger, version + 1)};
    enum fc_err err =
        read_row(replica, fc_span_str(FC_LOCAL_AWAITED_PIN), out->awaited.b, sizeof out->awaited.b);
    if (err == FC_OK && out->settled)
        err = read_pin(replica, out->settled, &pin);
    if (err == FC_OK && out->next)
        err = read_period_start(replica, out->next, &out->next_since_ms);
    out->automatic = pin.automatic;
    return err;
}

bool fc_settling_has_new_rival(struct fc_replica *replica, const struct fc_held *charter,
                               struct fc_hash *rival)
{
    struct fc_pin_row pin;
    const uint32_t rivals = fc_ledger_rival_count(replica->ledger, charter, rival);
    return rivals > 0 && (read_pin(replica, charter, &pin) != FC_OK || rivals > pin.rivals);
}

enum action { WAIT, START_PERIOD, PIN };

/* Decides what to do about an accepted charter that is not settled yet. There is no need to look
 * for rivals, because the ledger accepts a charter that has a rival only if it is pinned. */
static enum action next_action(struct fc_replica *replica, const struct fc_held *charter,
                               uint64_t now_ms, uint64_t period_ms)
{
    uint64_t since_ms;
    /* A charter can be pinned but not settled, because releases up to 0.4 did not pin its
     * predecessors. Pinning it again pins them too. */
    if (fc_ledger_is_pinned(replica->ledger, &charter->record.hash))
        return PIN;
    if (read_period_start(replica, charter, &since_ms) != FC_OK)
        return WAIT;
    if (since_ms == 0 || since_ms > now_ms) /* not started, or the clock was ahead */
        return START_PERIOD;
    return period_ms > 0 && now_ms - since_ms >= period_ms ? PIN : WAIT;
}

bool fc_settling_is_due(struct fc_replica *replica, uint64_t now_ms, uint64_t period_ms)
{
    for (uint64_t version = fc_ledger_settled_version(replica->ledger) + 1;; version++) {
        const struct fc_held *charter = fc_ledger_charter_version(replica->ledger, version);
        if (!charter)
            return false;
        if (next_action(replica, charter, now_ms, period_ms) != WAIT)
            return true;
    }
}

static enum fc_err start_period(struct fc_replica *replica, const struct fc_held *charter,
                                uint64_t now_ms)
{
    const struct fc_local_key key = fc_charter_key(FC_LOCAL_IN_FORCE, &charter->record.hash);
    uint8_t value[8];
    fc_put_be64(value, now_ms);
    return fc_kv_put(replica->txn, FC_TABLE_LOCAL, fc_span(key.b, key.len),
                     fc_span(value, sizeof value));
}

enum fc_err fc_settling_run(struct fc_replica *replica, uint64_t now_ms, uint64_t period_ms)
{
    enum fc_err err = FC_OK;
    for (uint64_t version = fc_ledger_settled_version(replica->ledger) + 1; err == FC_OK;
         version++) {
        const struct fc_held *charter = fc_ledger_charter_version(replica->ledger, version);
        if (!charter)
            break;
        const enum action action = next_action(replica, charter, now_ms, period_ms);
        if (action == START_PERIOD)
            err = start_period(replica, charter, now_ms);
        else if (action == PIN)
            err = fc_replica_pin_as(replica, &charter->record.hash, true); /* automatic */
    }
    return err;
}
