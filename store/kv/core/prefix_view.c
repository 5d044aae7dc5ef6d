#include "store/kv/core/prefix_view.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

struct cursor {
    struct fc_kv_cursor base;
    struct fc_kv_cursor *whole;
    uint8_t byte;
    bool moved; /* otherwise it is before the view's first row */
};
struct key {
    uint8_t
        b[FC_KV_KEY_BYTES_MAX + 1]; /* a key that uses the last byte is too long, and is refused */
};

static const struct fc_kv_ops side_ops;

static struct fc_span behind(uint8_t byte, struct fc_span key, struct key *room)
{
    room->b[0] = byte;
    if (key.len > 0)
        memcpy(room->b + 1, key.data, key.len);
    return fc_span(room->b, key.len + 1);
}

static struct fc_span key_in(const struct fc_kv_prefix_view *side, enum fc_table table,
                             struct fc_span key, struct key *room)
{
    return table == side->table ? behind(side->byte, key, room) : key;
}

static enum fc_err side_get(struct fc_txn *txn, enum fc_table table, struct fc_span key,
                            struct fc_span *value)
{
    const struct fc_kv_prefix_view *side = (const struct fc_kv_prefix_view *)txn;
    struct key room;
    return fc_kv_get(side->whole, table, key_in(side, table, key, &room), value);
}

static enum fc_err side_put(struct fc_txn *txn, enum fc_table table, struct fc_span key,
                            struct fc_span value, bool append)
{
    const struct fc_kv_prefix_view *side = (const struct fc_kv_prefix_view *)txn;
    struct key room;
    key = key_in(side, table, key, &room);
    return append ? fc_kv_append(side->whole, table, key, value)
                  : fc_kv_put(side->whole, table, key, value);
}

static enum fc_err side_del(struct fc_txn *txn, enum fc_table table, struct fc_span key)
{
    const struct fc_kv_prefix_view *side = (const struct fc_kv_prefix_view *)txn;
    struct key room;
    return fc_kv_del(side->whole, table, key_in(side, table, key, &room));
}

struct keys {
    const struct fc_kv_keys *plain;
    uint8_t byte;
};

static struct fc_span key_behind(const void *ctx, size_t index, uint8_t room[FC_KV_KEY_BYTES_MAX])
{
    const struct keys *keys = ctx;
    struct fc_span key = keys->plain->key(keys->plain->ctx, index, room);
    if (key.len == 0 || key.len >= FC_KV_KEY_BYTES_MAX)
        return (struct fc_span){0};
    memmove(room + 1, key.data, key.len);
    room[0] = keys->byte;
    return fc_span(room, key.len + 1);
}

static void side_prefetch(struct fc_txn *txn, enum fc_table table, const struct fc_kv_keys *plain)
{
    const struct fc_kv_prefix_view *side = (const struct fc_kv_prefix_view *)txn;
    const struct keys keys = {plain, side->byte};
    const struct fc_kv_keys moved = {plain->count, &keys, key_behind};
    fc_kv_prefetch(side->whole, table, table == side->table ? &moved : plain);
}

static uint64_t side_number(const struct fc_txn *txn)
{
    return fc_kv_txn_number(((const struct fc_kv_prefix_view *)txn)->whole);
}

/* -- cursors ----------------------------------------------------------------------------------- */

static enum fc_err side_cursor_open(struct fc_txn *txn, enum fc_table table,
                                    struct fc_kv_cursor **out)
{
    const struct fc_kv_prefix_view *side = (const struct fc_kv_prefix_view *)txn;
    if (table != side->table)
        return fc_kv_cursor_open(side->whole, table, out);
    struct cursor *cursor = malloc(sizeof *cursor);
    if (!cursor)
        return FC_E_NOMEM;
    *cursor = (struct cursor){.base.ops = &side_ops, .byte = side->byte};
    enum fc_err err = fc_kv_cursor_open(side->whole, table, &cursor->whole);
    if (err == FC_OK)
        *out = &cursor->base;
    else
        free(cursor);
    return err;
}

static void side_cursor_close(struct fc_kv_cursor *base)
{
    struct cursor *cursor = (struct cursor *)base;
    fc_kv_cursor_close(cursor->whole);
    free(cursor);
}

/* Maps the underlying cursor's position into the view. */
static enum fc_err within(const struct cursor *cursor, enum fc_err err, struct fc_span *found)
{
    if (err != FC_OK)
        return err;
    if (found->len < 2 || found->data[0] != cursor->byte)
        return FC_E_MISSING;
    *found = fc_span(found->data + 1, found->len - 1);
    return FC_OK;
}

static enum fc_err side_seek(struct fc_kv_cursor *base, struct fc_span key, struct fc_span *found,
                             struct fc_span *value)
{
    struct cursor *cursor = (struct cursor *)base;
    struct key room;
    cursor->moved = true;
    return within(cursor, fc_kv_seek(cursor->whole, behind(cursor->byte, key, &room), found, value),
                  found);
}

static enum fc_err side_next(struct fc_kv_cursor *base, struct fc_span *found,
                             struct fc_span *value)
{
    const struct cursor *cursor = (const struct cursor *)base;
    if (!cursor->moved)
        return side_seek(base, (struct fc_span){0}, found, value);
    return within(cursor, fc_kv_next(cursor->whole, found, value), found);
}

static enum fc_err side_seek_before(struct fc_kv_cursor *base, struct fc_span key,
                                    struct fc_span *found, struct fc_span *value)
{
    struct cursor *cursor = (struct cursor *)base;
    struct key room;
    key = behind((uint8_t)(cursor->byte + (key.len == 0)), key, &room);
    enum fc_err err = within(cursor, fc_kv_seek_before(cursor->whole, key, found, value), found);
    cursor->moved = err == FC_OK;
    return err;
}

static const struct fc_kv_ops side_ops = {.get = side_get,
                                          .put = side_put,
                                          .del = side_del,
                                          .prefetch = side_prefetch,
                                          .number = side_number,
                                          .cursor_open = side_cursor_open,
                                          .cursor_close = side_cursor_close,
                                          .seek = side_seek,
                                          .next = side_next,
                                          .seek_before = side_seek_before};

struct fc_txn *fc_kv_prefix_view(struct fc_kv_prefix_view *side, struct fc_txn *whole,
                                 enum fc_table table, uint8_t byte)
{
    assert(byte < UINT8_MAX);
    *side = (struct fc_kv_prefix_view){{&side_ops}, whole, table, byte};
    return &side->base;
}
