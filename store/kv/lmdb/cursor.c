/* Cursors of the LMDB backend. A transaction sees rows from two places: LMDB's data file, and the
 * in-memory overlay with the rows of deferred commits, which have not reached the file yet. A
 * cursor merges both in key order. A deferred row hides the file's row with the same key. If a
 * lookup in the overlay finds nothing, the `node` of its result is NULL.
 *
 * A cursor keeps a copy of its key, so that it can find its place again after a write, or after
 * returning a deferred row. */
#include <stdlib.h>

#include "store/kv/lmdb/internal.h"

/* A cursor that has taken SCAN_STEPS steps has asked for read-ahead (see fc_lmdb_next). Withdraws
 * that request, and restarts the count. */
static void end_scan(struct lmdb_cursor *cursor)
{
    if (cursor->steps == SCAN_STEPS)
        fc_lmdb_advice_pass(&cursor->txn->lmdb->advice, false);
    cursor->steps = 0;
}

void fc_lmdb_cursor_close(struct fc_kv_cursor *base)
{
    struct lmdb_cursor *cursor = (struct lmdb_cursor *)base;
    LIST_REMOVE(cursor, link);
    end_scan(cursor);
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
    struct lmdb_cursor *created = malloc(sizeof *created);
    if (!created)
        return FC_E_NOMEM;
    int rc = mdb_cursor_open(txn->txn, txn->lmdb->tables[table], &created->cursor);
    if (rc) {
        free(created);
        return fc_lmdb_translate(rc);
    }

    created->base.ops = base->ops;
    created->txn = txn;
    created->table = table;
    created->key_len = 0;
    created->on_row = false;
    created->steps = 0;
    LIST_INSERT_HEAD(&txn->cursors, created, link);
    *cursor = &created->base;
    return FC_OK;
}

static void set_position(struct lmdb_cursor *cursor, struct fc_span key)
{
    cursor->on_row = false;
    cursor->key_len = key.len;
    if (key.len)
        memcpy(cursor->key, key.data, key.len);
}

/* Makes the row that LMDB's cursor has just moved to the current one, and sets `found` and
 * `value`. */
static enum fc_err return_file_row(struct lmdb_cursor *cursor, MDB_val key, MDB_val data,
                                   struct fc_span *found, struct fc_span *value)
{
    if (!key.mv_size || key.mv_size > FC_KV_KEY_BYTES_MAX)
        return FC_E_CORRUPT;
    *found = span(key);
    *value = span(data);
    set_position(cursor, *found);
    cursor->on_row = true;
    cursor->changes = cursor->txn->changes;
    return FC_OK;
}

static int seek_in_file(struct lmdb_cursor *cursor, struct fc_span key, MDB_val *found,
                        MDB_val *data)
{
    *found = val(key);
    return mdb_cursor_get(cursor->cursor, found, data, key.len ? MDB_SET_RANGE : MDB_FIRST);
}

static enum fc_err return_deferred_row(struct lmdb_cursor *cursor, const struct fc_overlay_row *row,
                                       struct fc_span *found, struct fc_span *value)
{
    *found = row->key;
    *value = row->value;
    set_position(cursor, row->key);
    return FC_OK;
}

/* Moves to whichever comes first: the next deferred row, or the file's row in `key` and `data`.
 * `rc` is the result of moving LMDB's cursor to that row. Skips rows that the overlay deletes. */
static enum fc_err merge_forward(struct lmdb_cursor *cursor, int rc, MDB_val key, MDB_val data,
                                 struct fc_span *found, struct fc_span *value)
{
    struct fc_overlay_row *row = &cursor->next_deferred;
    while (row->node && (!rc || rc == MDB_NOTFOUND)) {
        /* At the end of the file's rows, the deferred row comes first. */
        int order = rc ? 1 : fc_span_cmp(span(key), row->key);
        if (order < 0)
            break;
        if (!row->deleted)
            return return_deferred_row(cursor, row, found, value);
        if (order == 0)
            rc = mdb_cursor_get(cursor->cursor, &key, &data, MDB_NEXT);
        *row = fc_overlay_next(cursor->txn->view, row);
    }

    cursor->on_row = false;
    if (rc)
        return fc_lmdb_translate(rc);
    return return_file_row(cursor, key, data, found, value);
}

/* Finds the first deferred row from `key` on, or with `after` strictly after it. */
static void seek_in_overlay(struct lmdb_cursor *cursor, struct fc_span key, bool after)
{
    struct fc_overlay_view view = cursor->txn->view;
    cursor->next_deferred.node = nullptr;
    if (view.overlay)
        cursor->next_deferred = fc_overlay_seek(view, cursor->table, key);
    if (after && cursor->next_deferred.node && fc_span_eq(cursor->next_deferred.key, key))
        cursor->next_deferred = fc_overlay_next(view, &cursor->next_deferred);
}

enum fc_err fc_lmdb_seek(struct fc_kv_cursor *base, struct fc_span key, struct fc_span *found,
                         struct fc_span *value)
{
    struct lmdb_cursor *cursor = (struct lmdb_cursor *)base;
    if (is_cut(cursor->txn))
        return FC_E_CLOSED;

    MDB_val file_key, file_value = {};
    end_scan(cursor);
    seek_in_overlay(cursor, key, false);
    int rc = seek_in_file(cursor, key, &file_key, &file_value);
    enum fc_err err = merge_forward(cursor, rc, file_key, file_value, found, value);
    if (err)
        set_position(cursor, key);
    return err;
}

enum fc_err fc_lmdb_next(struct fc_kv_cursor *base, struct fc_span *found, struct fc_span *value)
{
    struct lmdb_cursor *cursor = (struct lmdb_cursor *)base;
    struct fc_span position = fc_span(cursor->key, cursor->key_len);
    if (is_cut(cursor->txn))
        return FC_E_CLOSED;

    MDB_val file_key = {}, file_value = {};
    int rc;
    if (cursor->steps < SCAN_STEPS) {
        cursor->steps++;
        if (cursor->steps == SCAN_STEPS)
            fc_lmdb_advice_pass(&cursor->txn->lmdb->advice, true); /* a scan begins */
    }

    /* If LMDB's cursor is still on the current row and nothing has been written since, it can
     * simply step on. Otherwise search both the overlay and the file for the first key after the
     * saved one. */
    if (cursor->on_row && cursor->changes == cursor->txn->changes) {
        rc = mdb_cursor_get(cursor->cursor, &file_key, &file_value, MDB_NEXT);
    } else {
        seek_in_overlay(cursor, position, true);
        rc = seek_in_file(cursor, position, &file_key, &file_value);
        if (!rc && fc_span_eq(span(file_key), position))
            rc = mdb_cursor_get(cursor->cursor, &file_key, &file_value, MDB_NEXT);
    }
    return merge_forward(cursor, rc, file_key, file_value, found, value);
}

enum fc_err fc_lmdb_seek_before(struct fc_kv_cursor *base, struct fc_span key,
                                struct fc_span *found, struct fc_span *value)
{
    struct lmdb_cursor *cursor = (struct lmdb_cursor *)base;
    struct fc_overlay_view view = cursor->txn->view;
    struct fc_overlay_row row = {.node = nullptr};
    MDB_val file_key = {}, file_value = {};

    /* Find the preceding row in the overlay and in the file. An empty key asks for the last row. */
    if (view.overlay)
        row = fc_overlay_before(view, cursor->table, key);
    int rc = MDB_NOTFOUND;
    if (key.len)
        rc = seek_in_file(cursor, key, &file_key, &file_value);
    if (!rc)
        rc = mdb_cursor_get(cursor->cursor, &file_key, &file_value, MDB_PREV);
    else if (rc == MDB_NOTFOUND)
        rc = mdb_cursor_get(cursor->cursor, &file_key, &file_value, MDB_LAST);

    /* Take the greater of the two, as merge_forward takes the lesser. */
    while (row.node && (!rc || rc == MDB_NOTFOUND)) {
        int order = rc ? -1 : fc_span_cmp(span(file_key), row.key);
        if (order > 0)
            break;
        if (!row.deleted)
            return return_deferred_row(cursor, &row, found, value);
        if (order == 0)
            rc = mdb_cursor_get(cursor->cursor, &file_key, &file_value, MDB_PREV);
        row = fc_overlay_before(view, cursor->table, row.key);
    }

    if (!rc) {
        seek_in_overlay(cursor, span(file_key), true);
        return return_file_row(cursor, file_key, file_value, found, value);
    }
    set_position(cursor, fc_span(nullptr, 0));
    return fc_lmdb_translate(rc);
}
