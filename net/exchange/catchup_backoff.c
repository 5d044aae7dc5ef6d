/* Exponential backoff for feeds whose catch-up has failed. */
#include "net/exchange/catchup.h"

#include <stdlib.h>

#include "store/util/list.h"

static struct fc_backoff *find_backoff(const struct fc_core *core,
                                       const struct fc_hash *participant)
{
    for (uint32_t i = 0; i < core->backoff_count; i++)
        if (fc_hash_eq(&core->backoffs[i].participant, participant))
            return &core->backoffs[i];
    return nullptr;
}

uint64_t fc_backoff_until_us(const struct fc_core *core, const struct fc_hash *participant)
{
    const struct fc_backoff *backoff = find_backoff(core, participant);
    return backoff ? backoff->until_us : 0;
}

uint32_t fc_backoff_doublings(const struct fc_core *core, const struct fc_hash *participant)
{
    const struct fc_backoff *backoff = find_backoff(core, participant);
    uint32_t attempts = backoff ? backoff->attempts : 0;
    return attempts < FC_BACKOFF_DOUBLINGS_MAX ? attempts : FC_BACKOFF_DOUBLINGS_MAX;
}

/* When the list is full, reuses the entry that expires first. Sets core->err and returns NULL if
 * out of memory. */
static struct fc_backoff *allocate_backoff(struct fc_core *core)
{
    uint32_t at = 0;
    if (core->backoff_count == FC_BACKOFFS_MAX) {
        for (uint32_t i = 1; i < FC_BACKOFFS_MAX; i++)
            if (core->backoffs[i].until_us < core->backoffs[at].until_us)
                at = i;
        return &core->backoffs[at];
    }
    if (!fc_list_room(core->backoffs, core->backoff_count, core->backoff_cap)) {
        core->err = FC_E_NOMEM;
        return nullptr;
    }
    return &core->backoffs[core->backoff_count++];
}

static struct fc_backoff *ensure_backoff(struct fc_core *core, const struct fc_hash *participant)
{
    struct fc_backoff *backoff = find_backoff(core, participant);
    if (backoff)
        return backoff;
    backoff = allocate_backoff(core);
    if (backoff)
        *backoff = (struct fc_backoff){.participant = *participant};
    return backoff;
}

uint32_t fc_backoff_moves(const struct fc_core *core, const struct fc_hash *participant)
{
    const struct fc_backoff *backoff = find_backoff(core, participant);
    if (!backoff)
        return 0;
    return backoff->moves;
}

void fc_backoff_add_move(struct fc_core *core, const struct fc_hash *participant)
{
    struct fc_backoff *backoff = ensure_backoff(core, participant);
    if (!backoff)
        return;
    if (backoff->moves < FC_STALL_HALVINGS)
        backoff->moves++;
    backoff->moved_us = core->now_us;
    if (backoff->until_us < core->now_us)
        backoff->until_us = core->now_us; /* or it would be the first entry to be reused */
}

uint64_t fc_backoff_moved_until_us(const struct fc_core *core, const struct fc_hash *participant)
{
    const struct fc_backoff *backoff = find_backoff(core, participant);
    return backoff && backoff->moves != 0 ? backoff->moved_us + FC_STALL_US : 0;
}

void fc_backoff_add(struct fc_core *core, const struct fc_hash *participant)
{
    struct fc_backoff *backoff = ensure_backoff(core, participant);
    if (!backoff)
        return;
    uint64_t wait_us = (uint64_t)FC_BACKOFF_US << fc_backoff_doublings(core, participant);
    backoff->attempts++;
    backoff->is_for_silence = false;
    backoff->until_us = core->now_us + fc_rng_jitter(&core->rng, wait_us);
}

void fc_backoff_note_silence(struct fc_core *core, const struct fc_hash *participant)
{
    struct fc_backoff *backoff = find_backoff(core, participant);
    if (backoff)
        backoff->is_for_silence = true;
}

bool fc_backoff_is_for_silence(const struct fc_core *core, const struct fc_hash *participant)
{
    const struct fc_backoff *backoff = find_backoff(core, participant);
    return backoff && backoff->is_for_silence;
}

void fc_backoff_forget(struct fc_core *core, const struct fc_hash *participant)
{
    struct fc_backoff *backoff = find_backoff(core, participant);
    if (backoff)
        *backoff = core->backoffs[--core->backoff_count];
}
