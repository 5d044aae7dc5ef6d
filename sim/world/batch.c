/* Messages that wait for a node's next transaction, where nodes handle them in batches. */
#include <stdlib.h>

#include "sim/world/priv.h"
#include "store/util/list.h"

void fc_world_batch_add(struct fc_world_batch *batch, const struct fc_event *event)
{
    if (!fc_list_room(batch->messages, batch->count, batch->cap))
        abort();
    struct fc_world_queued *queued = &batch->messages[batch->count++];
    *queued = (struct fc_world_queued){.link = event->link};
    fc_buf_append(&queued->bytes, event->bytes.data, event->bytes.len);
    if (queued->bytes.failed)
        abort();
}

/* Steps the core as a daemon does in one transaction: first the queued messages, then `last`, the
 * event that ended the batch, and finally one tick. All of them happen at the time of `last`. */
enum fc_err fc_world_batch_step(const struct fc_world_batch *batch, struct fc_core *core,
                                const struct fc_event *last, struct fc_effects *effects)
{
    struct fc_event event = {.now_us = last->now_us, .wall_ms = last->wall_ms};
    enum fc_err err = FC_OK;
    event.kind = FC_EVENT_MESSAGE;

    for (uint32_t i = 0; i < batch->count && err == FC_OK; i++) {
        event.link = batch->messages[i].link;
        event.bytes = fc_buf_span(&batch->messages[i].bytes);
        err = fc_core_step(core, &event, effects);
    }
    if (err == FC_OK && last->kind != FC_EVENT_TICK)
        err = fc_core_step(core, last, effects);

    event =
        (struct fc_event){.kind = FC_EVENT_TICK, .now_us = last->now_us, .wall_ms = last->wall_ms};
    if (err != FC_OK)
        return err;
    return fc_core_step(core, &event, effects);
}

void fc_world_batch_finish(struct fc_world_batch *batch)
{
    for (uint32_t i = 0; i < batch->count; i++)
        fc_buf_finish(&batch->messages[i].bytes);
    free(batch->messages);
    *batch = (struct fc_world_batch){};
}
