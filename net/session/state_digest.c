#include "net/session/state_digest.h"

void fc_state_digests(struct fc_core *core, struct fc_hash *heads, struct fc_hash *records)
{
    uint64_t index = fc_replica_arrival_mark(core->config.replica).index;
    *heads = *records = (struct fc_hash){{0}}; /* if the store fails */
    if (!core->digest_known || core->digest_index != index) {
        struct fc_digest digest;
        enum fc_err err = fc_replica_digest(core->config.replica, &digest);
        if (fc_core_store_failed(core, err) || err != FC_OK)
            return;
        core->digest_heads = digest.hash;
        err = fc_ledger_digest(fc_replica_ledger(core->config.replica), &core->digest_records);
        if (fc_core_store_failed(core, err))
            return;
        core->digest_index = index;
        core->digest_known = true;
    }
    *heads = core->digest_heads;
    *records = core->digest_records;
}

enum fc_state fc_state_of(struct fc_core *core, const struct fc_hash *heads,
                          const struct fc_hash *records, uint64_t *index)
{
    struct fc_hash own_heads, own_records;
    fc_state_digests(core, &own_heads, &own_records);
    *index = fc_replica_arrival_mark(core->config.replica).index;
    if (fc_hash_eq(heads, &own_heads) && fc_hash_eq(records, &own_records))
        return FC_STATE_PRESENT;
    const struct fc_moment *moment = fc_history_find(&core->history, heads, records);
    if (!moment)
        return FC_STATE_UNKNOWN;
    *index = moment->index;
    return FC_STATE_PAST;
}

/* Adds the current state to the history once it has lasted long enough. fc_state_watch has recorded
 * the state's index in `core->state_index`, and its start in `state_us` (monotonic) and `state_ms`
 * (wall clock). */
void fc_state_note(struct fc_core *core)
{
    struct fc_digest digest;
    struct fc_hash heads, records;
    /* Skip a state that is already in the history, has not lasted long enough, or has just
     * ended. */
    if (core->state_noted || core->now_us < core->state_us + FC_CALM_US ||
        fc_replica_arrival_mark(core->config.replica).index != core->state_index)
        return;
    core->state_noted = true;
    fc_state_digests(core, &heads, &records);
    enum fc_err err = fc_replica_digest(core->config.replica, &digest);
    if (fc_core_store_failed(core, err) || err != FC_OK)
        return;
    struct fc_moment moment = {.index = core->state_index,
                               .from_ms = core->state_ms,
                               .feeds = digest.feeds,
                               .entries = digest.entries};
    if (fc_history_add(&core->history, &moment, &heads, &records) != FC_OK)
        core->err = FC_E_NOMEM;
}

/* If the replica has accepted a record, ends the current state and starts to time the next. */
void fc_state_watch(struct fc_core *core)
{
    uint64_t index = fc_replica_arrival_mark(core->config.replica).index;
    if (index == core->state_index)
        return;
    if (core->state_noted)
        fc_history_end(&core->history, core->wall_ms);
    core->state_index = index;
    core->state_us = core->now_us;
    core->state_ms = core->wall_ms;
    core->state_noted = false;
}

void fc_state_forget(struct fc_core *core)
{
    core->digest_known = false;
    fc_history_finish(&core->history);
    core->state_noted = false;
}
