#include <assert.h>

#include "store/kv/core/internal.h"
#include "store/util/list.h"

enum { SPARE_NOTES_MAX = 1024, SPARE_SLOTS_MAX = 64 * 1024 };

struct fc_btree_log *fc_btree_log_create(struct fc_pool *pool)
{
    struct fc_btree_log *log = fc_pool_borrow(pool);
    if (!log)
        log = calloc(1, sizeof *log);
    if (!log)
        return NULL;
    log->pool = pool;
    log->stamp = fc_pool_stamp(pool);
    return log;
}

void fc_btree_log_tag(struct fc_btree_log *log, uint8_t tag)
{
    log->tag = tag;
}

uint32_t fc_btree_log_mark(struct fc_btree_log *log)
{
    log->stamp = fc_pool_stamp(log->pool);
    return log->count;
}

static void destroy_spare(void *spare)
{
    struct fc_btree_log *log = spare;
    fc_buf_finish(&log->slots);
    free(log->notes);
    free(log);
}

/* Its memory serves the next one. */
static void put_away(struct fc_btree_log *log)
{
    if (log->cap > SPARE_NOTES_MAX || log->slots.cap > SPARE_SLOTS_MAX) {
        destroy_spare(log);
        return;
    }
    log->count = 0;
    fc_buf_clear(&log->slots);
    fc_pool_give_back(log->pool, log, destroy_spare);
}

/* -- noting ------------------------------------------------------------------------------------ */

enum { NOTES_A_LEVEL = 16 };

enum fc_err fc_btree_log_reserve(struct fc_btree_log *log, unsigned height)
{
    uint32_t wanted = log->count + NOTES_A_LEVEL * (height + 2);
    return fc_reserve(log->notes, log->cap, wanted, wanted) ? FC_OK : FC_E_NOMEM;
}

static struct fc_change_note *note(struct fc_btree_log *log, enum fc_change_kind kind,
                                   struct fc_btree_node *node)
{
    assert(log->count < log->cap);
    struct fc_change_note *made = &log->notes[log->count++];
    *made = (struct fc_change_note){.kind = (uint8_t)kind, .tag = log->tag, .node = node};
    return made;
}

enum fc_err fc_btree_log_touch(struct fc_btree_log *log, struct fc_btree_node *node)
{
    if (node->stamp == log->stamp)
        return FC_OK;
    size_t at = log->slots.len;
    fc_buf_append(&log->slots, fc_btree_leaves(node), node->count * fc_btree_slot_bytes(node));
    if (log->slots.failed)
        return FC_E_NOMEM;
    struct fc_change_note *made = note(log, FC_CHANGE_NODE, node);
    made->count = node->count;
    made->of.at = at;
    node->stamp = log->stamp;
    return FC_OK;
}

void fc_btree_log_made(struct fc_btree_log *log, struct fc_btree_node *node)
{
    node->stamp = log->stamp;
    (void)note(log, FC_CHANGE_MADE, node);
}

void fc_btree_log_copied(struct fc_btree_log *log, struct fc_btree_node *node,
                         struct fc_btree_node *of)
{
    note(log, FC_CHANGE_COPIED, node)->of.other = of;
}

void fc_btree_log_left(struct fc_btree_log *log, struct fc_btree_node *node)
{
    assert(node->refs == 1);
    (void)note(log, FC_CHANGE_LEFT, node);
}

void fc_btree_log_row(struct fc_btree_log *log, enum fc_change_kind kind, struct fc_row *row)
{
    if (row)
        note(log, kind, NULL)->of.row = row;
}

/* -- keeping and undoing ----------------------------------------------------------------------- */

void fc_btree_log_keep(struct fc_btree_log *log)
{
    for (uint32_t i = 0; i < log->count; i++) {
        struct fc_change_note *at = &log->notes[i];
        switch ((enum fc_change_kind)at->kind) {
        case FC_CHANGE_LEFT:
            free(at->node);
            break;
        case FC_CHANGE_OUT:
        case FC_CHANGE_NO_LIMIT:
            fc_row_release(at->of.row);
            break;
        case FC_CHANGE_NODE:
        case FC_CHANGE_COPIED:
        case FC_CHANGE_MADE:
        case FC_CHANGE_IN:
        case FC_CHANGE_LIMIT:
            break;
        }
    }
    put_away(log);
}

static void undo_note(struct fc_btree_log *log, const struct fc_change_note *at)
{
    switch ((enum fc_change_kind)at->kind) {
    case FC_CHANGE_NODE:
        at->node->count = at->count;
        if (at->count > 0)
            memcpy(fc_btree_leaves(at->node), log->slots.data + at->of.at,
                   at->count * fc_btree_slot_bytes(at->node));
        log->slots.len = at->of.at;
        break;
    case FC_CHANGE_COPIED:
        at->of.other->refs++;
        fc_btree_node_release(at->node);
        break;
    case FC_CHANGE_MADE:
        free(at->node);
        break;
    case FC_CHANGE_IN:
    case FC_CHANGE_LIMIT:
        fc_row_release(at->of.row);
        break;
    case FC_CHANGE_LEFT:
    case FC_CHANGE_OUT:
    case FC_CHANGE_NO_LIMIT:
        break;
    }
}

void fc_btree_log_undo(struct fc_btree_log *log, uint32_t mark)
{
    while (log->count > mark)
        undo_note(log, &log->notes[--log->count]);
    log->stamp = fc_pool_stamp(log->pool); /* nodes changed since must be kept anew */
    log->slots.failed = false;
}

void fc_btree_log_destroy(struct fc_btree_log *log)
{
    if (!log)
        return;
    fc_btree_log_undo(log, 0);
    put_away(log);
}
