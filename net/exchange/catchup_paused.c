/* Interrupted full syncs. They are kept for a while, oldest first, so that any peer can send the
 * rest. */
#include "net/exchange/catchup.h"

#include <stdlib.h>

#include "net/session/pending.h"
#include "store/core/replica/load_saved.h"

/* Removes a paused sync from the list, and keeps the others in order. */
static void remove_at(struct fc_core *core, uint32_t index)
{
    core->paused_count--;
    memmove(core->paused + index, core->paused + index + 1,
            (core->paused_count - index) * sizeof *core->paused);
}

static void drop_oldest(struct fc_core *core)
{
    fc_load_abort(core->paused->load);
    remove_at(core, 0);
    core->tidy_due = true; /* its rows must be purged */
}

static bool ensure_list(struct fc_core *core)
{
    if (!core->paused)
        core->paused = calloc(FC_PAUSED_MAX, sizeof *core->paused);
    return core->paused != nullptr;
}

static void append(struct fc_core *core, const struct fc_hash *participant, struct fc_load *load,
                   fc_version since)
{
    core->paused[core->paused_count++] =
        (struct fc_paused){.participant = *participant,
                           .load = load,
                           .since = since,
                           .paused_us = core->now_us,
                           .until_us = core->now_us + (uint64_t)FC_PAUSED_S * FC_SECOND_US};
}

bool fc_paused_is_worthwhile(const struct fc_catchup *load)
{
    /* A transfer that has been resumed before (`rest`) was already large enough then. */
    return load->rest || load->bytes_in >= FC_PAUSED_BYTES_MIN;
}

void fc_paused_keep(struct fc_core *core, struct fc_catchup *load)
{
    /* Only a full sync that is in its first pass and has had nothing rejected (`sound`) can be
     * resumed. */
    if (!load->sound || !fc_paused_is_worthwhile(load) || !ensure_list(core))
        return; /* it will be fetched again */
    if (core->paused_count == FC_PAUSED_MAX)
        drop_oldest(core);
    fc_load_pause(load->load);
    append(core, &load->participant, load->load, load->since);
    load->load = nullptr;
}

void fc_paused_restore(struct fc_core *core)
{
    struct fc_restored_load restored;
    enum fc_err err = fc_load_take_restored(core->config.replica, &restored);
    for (; err == FC_OK; err = fc_load_take_restored(core->config.replica, &restored)) {
        if (core->paused_count < FC_PAUSED_MAX && ensure_list(core)) {
            append(core, &restored.participant, restored.load, restored.since);
        } else {
            fc_load_abort(restored.load);
            core->tidy_due = true;
        }
    }
    /* The loop always ends with an error code. This passes it to the core only if the store has
     * failed. */
    (void)fc_core_store_failed(core, err);
}

/* A peer cannot resume a sync if its head is older than the one that the sync began with. Asking it
 * would discard the progress, so other peers get some time first. */
uint64_t fc_paused_ask_at_us(const struct fc_core *core, const struct fc_pending *pending)
{
    for (uint32_t i = 0; i < core->paused_count; i++) {
        const struct fc_paused *paused = &core->paused[i];
        if (fc_hash_eq(&paused->participant, &pending->participant) &&
            pending->version < paused->since)
            return paused->paused_us + (uint64_t)FC_PAUSED_WAIT_S * FC_SECOND_US;
    }
    return 0;
}

void fc_paused_take(struct fc_core *core, struct fc_catchup *load)
{
    for (uint32_t i = 0; i < core->paused_count; i++)
        if (fc_hash_eq(&core->paused[i].participant, &load->participant)) {
            load->load = core->paused[i].load;
            load->since = core->paused[i].since;
            remove_at(core, i);
            return;
        }
}

void fc_paused_expire(struct fc_core *core, uint64_t now_us)
{
    while (core->paused_count > 0 && core->paused->until_us <= now_us)
        drop_oldest(core);
}

uint64_t fc_paused_deadline_us(const struct fc_core *core)
{
    return core->paused_count > 0 ? core->paused->until_us : FC_NEVER;
}
