#include "net/exchange/catchup.h"

#include <stdlib.h>

/* Keeps them in arrival order. */
static void take_out(struct fc_core *core, uint32_t place)
{
    core->paused_count--;
    memmove(core->paused + place, core->paused + place + 1,
            (core->paused_count - place) * sizeof *core->paused);
}

static void drop_first(struct fc_core *core)
{
    fc_load_abort(core->paused->load);
    take_out(core, 0);
    core->tidy_due = true;
}

void fc_paused_keep(struct fc_core *core, struct fc_catchup *load)
{
    if (!load->sound || (!load->rest && load->bytes_in < FC_PAUSED_BYTES_MIN))
        return;
    if (!core->paused)
        core->paused = calloc(FC_LOADS_MAX, sizeof *core->paused);
    if (!core->paused)
        return; /* it will be fetched again */
    if (core->paused_count == FC_LOADS_MAX)
        drop_first(core);
    fc_load_pause(load->load);
    core->paused[core->paused_count++] =
        (struct fc_paused){.participant = load->participant,
                           .load = load->load,
                           .since = load->since,
                           .until_us = core->now_us + (uint64_t)FC_PAUSED_S * FC_SECOND_US};
    load->load = NULL;
}

void fc_paused_take(struct fc_core *core, struct fc_catchup *load)
{
    for (uint32_t i = 0; i < core->paused_count; i++)
        if (fc_hash_eq(&core->paused[i].participant, &load->participant)) {
            load->load = core->paused[i].load;
            load->since = core->paused[i].since;
            take_out(core, i);
            return;
        }
}

void fc_paused_expire(struct fc_core *core, uint64_t now_us)
{
    while (core->paused_count > 0 && core->paused->until_us <= now_us)
        drop_first(core);
}

uint64_t fc_paused_deadline_us(const struct fc_core *core)
{
    return core->paused_count > 0 ? core->paused->until_us : FC_NEVER;
}
