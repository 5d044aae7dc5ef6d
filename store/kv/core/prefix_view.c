#include "store/kv/core/prefix_view.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

struct cursor {
    struct fc_kv_cursor base;
    struct fc_kv_cursor *inner;
    uint8_t prefix;
    bool is_positioned; /* otherwise it is before the view's first row */
};

/* Space for any key with its prefix. If the result is too long, the inner transaction refuses
 * it. */
struct key_buf {
    uint8_t b[FC_KV_KEY_BYTES_MAX + 1];
};

static const struct fc_kv_ops view_ops;

static struct fc_span add_prefix(uint8_t prefix, struct fc_span key, struct key_buf *buf)
{
    buf->b[0] = prefix;
    if (key.len > 0)
        memcpy(buf->b + 1, key.data, key.len);
    return fc_span(buf->b, key.len + 1);
}

static struct fc_span inner_key(const struct fc_kv_prefix_view *view, enum fc_table table,
                                struct fc_span key, struct key_buf *buf)
{
    return table == view->table ? add_prefix(view->prefix, key, buf) : key;
}

static enum fc_err view_get(struct fc_txn *txn, enum fc_table table, struct fc_span key,
                            struct fc_span *value)
{
    const struct fc_kv_prefix_view *view = (const struct fc_kv_prefix_view *)txn;
    struct key_buf buf;
    return fc_kv_get(view->whole, table, inner_key(view, table, key, &buf), value);
}

static enum fc_err view_put(struct fc_txn *txn, enum fc_table table, struct fc_span key,
                            struct fc_span value, bool append)
{
    const struct fc_kv_prefix_view *view = (const struct fc_kv_prefix_view *)txn;
    struct key_buf buf;
    key = inner_key(view, table, key, &buf);
    if (append)
        return fc_kv_append(view->whole, table, key, value);
    return fc_kv_put(view->whole, table, key, value);
}

static enum fc_err view_del(struct fc_txn *txn, enum fc_table table, struct fc_span key)
{
    const struct fc_kv_prefix_view *view = (const struct fc_kv_prefix_view *)txn;
    struct key_buf buf;
    return fc_kv_del(view->whole, table, inner_key(view, table, key, &buf));
}

struct prefetch_keys {
    const struct fc_kv_keys *plain;
    uint8_t prefix;
};

/* Supplies one of the keys to prefetch, with its prefix. The caller's key may already lie in `buf`.
 * A key that is empty or too long becomes an empty one. */
static struct fc_span prefixed_key_at(const void *ctx, size_t index,
                                      uint8_t buf[FC_KV_KEY_BYTES_MAX])
{
    const struct prefetch_keys *keys = ctx;
    struct fc_span key = keys->plain->key(keys->plain->ctx, index, buf);
    if (key.len == 0 || key.len >= FC_KV_KEY_BYTES_MAX)
        return (struct fc_span){};
    memmove(buf + 1, key.data, key.len);
    buf[0] = keys->prefix;
    return fc_span(buf, key.len + 1);
}

static void view_prefetch(struct fc_txn *txn, enum fc_table table, const struct fc_kv_keys *plain)
{
    const struct fc_kv_prefix_view *view = (const struct fc_kv_prefix_view *)txn;
    const struct prefetch_keys keys = {plain, view->prefix};
    const struct fc_kv_keys prefixed = {plain->count, &keys, prefixed_key_at};
    fc_kv_prefetch(view->whole, table, table == view->table ? &prefixed : plain);
}

static uint64_t view_number(const struct fc_txn *txn)
{
    return fc_kv_txn_number(((const struct fc_kv_prefix_view *)txn)->whole);
}

/* -- cursors ----------------------------------------------------------------------------------- */

static enum fc_err view_cursor_open(struct fc_txn *txn, enum fc_table table,
                                    struct fc_kv_cursor **out)
{
    const struct fc_kv_prefix_view *view = (const struct fc_kv_prefix_view *)txn;
    if (table != view->table)
        return fc_kv_cursor_open(view->whole, table, out);
    struct cursor *cursor = malloc(sizeof *cursor);
    if (!cursor)
        return FC_E_NOMEM;
    *cursor = (struct cursor){.base.ops = &view_ops, .prefix = view->prefix};
    enum fc_err err = fc_kv_cursor_open(view->whole, table, &cursor->inner);
    if (err == FC_OK)
        *out = &cursor->base;
    else
        free(cursor);
    return err;
}

static void view_cursor_close(struct fc_kv_cursor *base)
{
    struct cursor *cursor = (struct cursor *)base;
    fc_kv_cursor_close(cursor->inner);
    free(cursor);
}

/* Takes the result of moving the inner cursor, and strips the prefix from `*found`. Returns
 * FC_E_MISSING if the cursor has left the view. */
static enum fc_err strip_prefix(const struct cursor *cursor, enum fc_err err, struct fc_span *found)
{
    if (err != FC_OK)
        return err;
    if (found->len < 2 || found->data[0] != cursor->prefix)
        return FC_E_MISSING;
    *found = fc_span(found->data + 1, found->len - 1);
    return FC_OK;
}

static enum fc_err view_seek(struct fc_kv_cursor *base, struct fc_span key, struct fc_span *found,
                             struct fc_span *value)
{
    struct cursor *cursor = (struct cursor *)base;
    struct key_buf buf;
    cursor->is_positioned = true;
    key = add_prefix(cursor->prefix, key, &buf);
    return strip_prefix(cursor, fc_kv_seek(cursor->inner, key, found, value), found);
}

static enum fc_err view_next(struct fc_kv_cursor *base, struct fc_span *found,
                             struct fc_span *value)
{
    const struct cursor *cursor = (const struct cursor *)base;
    if (!cursor->is_positioned)
        return view_seek(base, (struct fc_span){}, found, value);
    return strip_prefix(cursor, fc_kv_next(cursor->inner, found, value), found);
}

static enum fc_err view_seek_before(struct fc_kv_cursor *base, struct fc_span key,
                                    struct fc_span *found, struct fc_span *value)
{
    struct cursor *cursor = (struct cursor *)base;
    struct key_buf buf;
    /* An empty key asks for the view's last row, which lies just before the next prefix. */
    const uint8_t prefix = key.len == 0 ? (uint8_t)(cursor->prefix + 1) : cursor->prefix;
    key = add_prefix(prefix, key, &buf);
    enum fc_err err =
        strip_prefix(cursor, fc_kv_seek_before(cursor->inner, key, found, value), found);
    cursor->is_positioned = err == FC_OK;
    return err;
}

static const struct fc_kv_ops view_ops = {.get = view_get,
                                          .put = view_put,
                                          .del = view_del,
                                          .prefetch = view_prefetch,
                                          .number = view_number,
                                          .cursor_open = view_cursor_open,
                                          .cursor_close = view_cursor_close,
                                          .seek = view_seek,
                                          .next = view_next,
                                          .seek_before = view_seek_before};

struct fc_txn *fc_kv_prefix_view(struct fc_kv_prefix_view *view, struct fc_txn *inner,
                                 enum fc_table table, uint8_t prefix)
{
    assert(prefix < UINT8_MAX);
    *view = (struct fc_kv_prefix_view){{&view_ops}, inner, table, prefix};
    return &view->base;
}
