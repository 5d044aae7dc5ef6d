/* Cursors, which merge the rows in the file with those of deferred commits. */
#include <stdlib.h>

#include "store/kv/lmdb/internal.h"

static void end_pass(struct lmdb_cursor *cursor)
{
    if (cursor->steps == PASS_STEPS)
        fc_lmdb_advice_pass(&cursor->txn->lmdb->advice, false);
    cursor->steps = 0;
}

void fc_lmdb_cursor_close(struct fc_kv_cursor *base)
{
    struct lmdb_cursor *cursor = (struct lmdb_cursor *)base;
    LIST_REMOVE(cursor, link);
    end_pass(cursor);
    mdb_cursor_close(cursor->cursor);
    free(cursor);
}

void fc_lmdb_close_cursors(struct lmdb_txn *txn)
{
    for (struct lmdb_cursor *cursor = LIST_FIRST(&txn->cursors), *next; cursor; cursor = next) {
        next = LIST_NEXT(cursor, link);
        fc_lmdb_cursor_close(&cursor->base);
    }
}

enum fc_err fc_lmdb_cursor_open(struct fc_txn *base, enum fc_table table,
                                struct fc_kv_cursor **cursor)
{
    struct lmdb_txn *txn = (struct lmdb_txn *)base;
    struct lmdb_cursor *made = malloc(sizeof *made);
    if (!made)
        return FC_E_NOMEM;
    int rc = mdb_cursor_open(txn->txn, txn->lmdb->tables[table], &made->cursor);
    if (rc) {
        free(made);
        return fc_lmdb_translate(rc);
    }
    made->base.ops = base->ops;
    made->txn = txn;
    made->table = table;
    made->key_len = 0;
    made->on_row = false;
    made->steps = 0;
    LIST_INSERT_HEAD(&txn->cursors, made, link);
    *cursor = &made->base;
    return FC_OK;
}

static void stand_at(struct lmdb_cursor *cursor, struct fc_span key)
{
    cursor->on_row = false;
    cursor->key_len = key.len;
    if (key.len)
        memcpy(cursor->key, key.data, key.len);
}

/* Where the library's cursor was just moved to. */
static enum fc_err stand_on(struct lmdb_cursor *cursor, MDB_val key, MDB_val data,
                            struct fc_span *found, struct fc_span *value)
{
    if (!key.mv_size || key.mv_size > FC_KV_KEY_BYTES_MAX)
        return FC_E_CORRUPT;
    *found = span(key);
    *value = span(data);
    stand_at(cursor, *found);
    cursor->on_row = true;
    cursor->changes = cursor->txn->changes;
    return FC_OK;
}

static int move_to(struct lmdb_cursor *cursor, struct fc_span key, MDB_val *found, MDB_val *data)
{
    *found = val(key);
    return mdb_cursor_get(cursor->cursor, found, data, key.len ? MDB_SET_RANGE : MDB_FIRST);
}

static enum fc_err stand_on_deferred(struct lmdb_cursor *cursor, const struct fc_overlay_row *row,
                                     struct fc_span *found, struct fc_span *value)
{
    *found = row->key;
    *value = row->value;
    stand_at(cursor, row->key);
    return FC_OK;
}

/* Goes to the lesser of `cursor->ahead` and the row that the library's cursor was just moved to,
 * with result `rc`. Passes over deleted rows. */
static enum fc_err merge_forward(struct lmdb_cursor *cursor, int rc, MDB_val key, MDB_val data,
                                 struct fc_span *found, struct fc_span *value)
{
    struct fc_overlay_row *row = &cursor->ahead;
    while (row->node && (!rc || rc == MDB_NOTFOUND)) {
        int order = rc ? 1 : fc_span_cmp(span(key), row->key);
        if (order < 0)
            break;
        if (!row->deleted)
            return stand_on_deferred(cursor, row, found, value);
        if (order == 0)
            rc = mdb_cursor_get(cursor->cursor, &key, &data, MDB_NEXT);
        *row = fc_overlay_next(cursor->txn->view, row);
    }
    cursor->on_row = false;
    return rc ? fc_lmdb_translate(rc) : stand_on(cursor, key, data, found, value);
}

static void look_ahead(struct lmdb_cursor *cursor, struct fc_span key, bool after)
{
    struct fc_overlay_view view = cursor->txn->view;
    cursor->ahead.node = NULL;
    if (view.overlay)
        cursor->ahead = fc_overlay_seek(view, cursor->table, key);
    if (after && cursor->ahead.node && fc_span_eq(cursor->ahead.key, key))
        cursor->ahead = fc_overlay_next(view, &cursor->ahead);
}

enum fc_err fc_lmdb_seek(struct fc_kv_cursor *base, struct fc_span key, struct fc_span *found,
                         struct fc_span *value)
{
    struct lmdb_cursor *cursor = (struct lmdb_cursor *)base;
    if (is_cut(cursor->txn))
        return FC_E_CLOSED;
    MDB_val k, v = {0};
    end_pass(cursor);
    look_ahead(cursor, key, false);
    int rc = move_to(cursor, key, &k, &v);
    enum fc_err err = merge_forward(cursor, rc, k, v, found, value);
    if (err)
        stand_at(cursor, key);
    return err;
}

enum fc_err fc_lmdb_next(struct fc_kv_cursor *base, struct fc_span *found, struct fc_span *value)
{
    struct lmdb_cursor *cursor = (struct lmdb_cursor *)base;
    struct fc_span at = fc_span(cursor->key, cursor->key_len);
    if (is_cut(cursor->txn))
        return FC_E_CLOSED;
    MDB_val k = {0}, v = {0};
    int rc;
    if (cursor->steps < PASS_STEPS && ++cursor->steps == PASS_STEPS)
        fc_lmdb_advice_pass(&cursor->txn->lmdb->advice, true);
    if (cursor->on_row && cursor->changes == cursor->txn->changes) {
        rc = mdb_cursor_get(cursor->cursor, &k, &v, MDB_NEXT);
    } else {
        look_ahead(cursor, at, true);
        rc = move_to(cursor, at, &k, &v);
        if (!rc && fc_span_eq(span(k), at))
            rc = mdb_cursor_get(cursor->cursor, &k, &v, MDB_NEXT);
    }
    return merge_forward(cursor, rc, k, v, found, value);
}

enum fc_err fc_lmdb_seek_before(struct fc_kv_cursor *base, struct fc_span key,
                                struct fc_span *found, struct fc_span *value)
{
    struct lmdb_cursor *cursor = (struct lmdb_cursor *)base;
    struct fc_overlay_view view = cursor->txn->view;
    struct fc_overlay_row row = {.node = NULL};
    MDB_val k = {0}, v = {0};
    if (view.overlay)
        row = fc_overlay_before(view, cursor->table, key);
    int rc = key.len ? move_to(cursor, key, &k, &v) : MDB_NOTFOUND;
    if (!rc)
        rc = mdb_cursor_get(cursor->cursor, &k, &v, MDB_PREV);
    else if (rc == MDB_NOTFOUND)
        rc = mdb_cursor_get(cursor->cursor, &k, &v, MDB_LAST);
    while (row.node && (!rc || rc == MDB_NOTFOUND)) {
        int order = rc ? -1 : fc_span_cmp(span(k), row.key);
        if (order > 0)
            break;
        if (!row.deleted)
            return stand_on_deferred(cursor, &row, found, value);
        if (order == 0)
            rc = mdb_cursor_get(cursor->cursor, &k, &v, MDB_PREV);
        row = fc_overlay_before(view, cursor->table, row.key);
    }
    if (!rc) {
        look_ahead(cursor, span(k), true);
        return stand_on(cursor, k, v, found, value);
    }
    stand_at(cursor, fc_span(NULL, 0));
    return fc_lmdb_translate(rc);
}
