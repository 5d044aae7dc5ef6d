#include "net/exchange/catchup.h"

#include <stdlib.h>
#include <string.h>

#include "net/exchange/catchup_budget.h"
#include "store/util/list.h"

enum { CHILDREN_MAX = 256 };

/* False: more differs than is worth walking to. */
static bool enqueue(struct fc_core *core, struct fc_catchup *load, const struct fc_prefix *prefixes,
                    uint32_t count)
{
    uint64_t needed = (uint64_t)load->queue_count + count;
    if (needed > FC_WALK_QUEUE_MAX)
        return false;
    if (!fc_reserve(load->queue, load->queue_cap, needed, CHILDREN_MAX)) {
        core->err = FC_E_NOMEM;
        return true;
    }
    if (count != 0)
        memcpy(load->queue + load->queue_count, prefixes, count * sizeof *prefixes);
    load->queue_count += count;
    return true;
}

void fc_walk_ask(struct fc_core *core, struct fc_catchup *load)
{
    struct fc_wire message = {.kind = FC_WIRE_WALK,
                              .walk = {.id = load->id, .participant = load->participant}};
    struct fc_buf prefixes = {0};
    load->asked = load->queue_count < FC_PREFIXES_MAX ? load->queue_count : FC_PREFIXES_MAX;
    for (uint32_t i = 0; i < load->asked; i++)
        fc_wire_put_prefix(&prefixes, &load->queue[i]);
    if (prefixes.failed)
        core->err = FC_E_NOMEM;
    message.walk.prefixes = (struct fc_wire_list){load->asked, fc_buf_span(&prefixes)};
    fc_catchup_await_block(core, load);
    fc_session_send(core, load->session, &message);
    fc_buf_finish(&prefixes);
}

enum fc_err fc_walk_begin(struct fc_core *core, struct fc_catchup *load)
{
    const struct fc_prefix root = {0};
    fc_load_abort(load->load);
    load->load = NULL;
    load->walked = true;
    load->stage = FC_STAGE_WALK;
    load->id = core->next_id++;
    load->queue_count = load->asked = 0;
    load->whole = load->rest = load->sound = false;
    load->head_hash = (struct fc_hash){{0}};
    fc_budget_update(core, load);
    enum fc_err err =
        fc_load_begin(core->config.replica, &load->participant, FC_LOAD_WALK, &load->load);
    if (err == FC_OK && enqueue(core, load, &root, 1) && core->err == FC_OK)
        fc_walk_ask(core, load);
    return err;
}

/* Places come in the order they were asked for, as many as fitted. */
enum fc_err fc_walk_take(struct fc_core *core, struct fc_catchup *load,
                         const struct fc_wire_list *places)
{
    struct fc_unpack at;
    uint32_t done = 0;
    if (places->count == 0 || places->count > load->asked)
        return FC_E_FORMAT;
    fc_wire_items(&at, places);
    while (fc_wire_more_items(&at)) {
        struct fc_wire_place place;
        struct fc_prefix next[CHILDREN_MAX];
        uint32_t count = 0;
        fc_wire_get_place(&at, &place);
        const struct fc_prefix *asked = &load->queue[done];
        if (place.prefix.depth != asked->depth ||
            memcmp(place.prefix.bits.b, asked->bits.b, sizeof asked->bits.b) != 0)
            return FC_E_FORMAT;
        enum fc_err err = fc_load_walk(load->load, &place.prefix, place.nodes, place.items,
                                       place.frames, next, CHILDREN_MAX, &count);
        if (err != FC_OK)
            return err;
        if (!enqueue(core, load, next, count))
            return FC_E_BOUND;
        done++;
    }
    memmove(load->queue, load->queue + done, (load->queue_count - done) * sizeof *load->queue);
    load->queue_count -= done;
    load->asked = 0;
    return FC_OK;
}
