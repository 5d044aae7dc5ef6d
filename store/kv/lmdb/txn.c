/* Transactions of the LMDB backend, and reading and writing single rows.
 *
 * A write transaction is of one of two kinds. A direct one wraps an LMDB write transaction. A
 * deferring one wraps only an LMDB read transaction, and writes its rows to the in-memory overlay,
 * which is flushed to the data file later (deferred.h).
 *
 * If the store has a write-ahead journal, both kinds also encode their writes into the buffer
 * `lmdb->changes`, which the commit passes to the journal. A deferring transaction that grows too
 * large becomes a direct one, by repeating the writes from that buffer. `txn->changes`, by
 * contrast, only counts the writes. */
#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <unistd.h>

#include "store/kv/journal/changes.h"
#include "store/kv/journal/records.h"
#include "store/kv/lmdb/internal.h"
#include "store/kv/lmdb/prefetch.h"

enum fc_err fc_lmdb_prepare(struct lmdb *lmdb, bool write)
{
    enum fc_err err = FC_OK;
    if (write && lmdb->writer)
        return FC_E_LOCKED;
    if (write && (lmdb->flags & MDB_RDONLY)) {
        errno = EROFS;
        return FC_E_IO;
    }
    /* Reopening the store and growing its map are possible only while `open`, the number of open
     * transactions, is 0. */
    if (fc_lmdb_is_unusable(lmdb))
        err = lmdb->open ? FC_E_IO : fc_lmdb_reopen(lmdb);
    /* A direct write must come after all deferred commits in the file. */
    if (!err && write && !fc_lmdb_can_defer(lmdb))
        err = fc_lmdb_flush_or_replay(lmdb);
    if (err || !write)
        return err;

    if (lmdb->must_grow && lmdb->open)
        return FC_E_MAP_FULL;
    err = fc_lmdb_grow_when_idle(lmdb);
    if (!err && !lmdb->open)
        err = fc_lmdb_grow_for(lmdb, 0); /* restores the margin of free space */
    if (!err && !lmdb->open)
        fc_lmdb_advise(lmdb);
    return err;
}

/* LMDB gives up an environment (MDB_PANIC) when a meta page could not be written. It is then
 * reopened, unless a transaction is open. */
static enum fc_err begin_txn(struct lmdb *lmdb, bool write, MDB_txn **txn)
{
    unsigned flags = write ? 0 : MDB_RDONLY;
    int rc = mdb_txn_begin(lmdb->env, nullptr, flags, txn);
    if (rc != MDB_PANIC || lmdb->open)
        return fc_lmdb_translate(rc);
    enum fc_err err = fc_lmdb_reopen(lmdb);
    if (err)
        return err;
    return fc_lmdb_translate(mdb_txn_begin(lmdb->env, nullptr, flags, txn));
}

enum fc_err fc_lmdb_begin(struct fc_kv *kv, bool write, struct fc_txn **txn)
{
    struct lmdb *lmdb = (struct lmdb *)kv;
    enum fc_err err = fc_lmdb_prepare(lmdb, write);
    if (err)
        return err;

    struct lmdb_txn *created = calloc(1, sizeof *created);
    if (!created)
        return FC_E_NOMEM;
    created->defers = write && fc_lmdb_can_defer(lmdb);
    err = begin_txn(lmdb, write && !created->defers, &created->txn);
    if (err) {
        free(created);
        return err;
    }

    /* An LMDB write transaction has the id of the commit that it will make. */
    uint64_t last_commit = mdb_txn_id(created->txn);
    if (write && !created->defers)
        last_commit--;
    /* Get the overlay that belongs on top of this snapshot of the file, and the store's commit
     * number. */
    bool current =
        fc_lmdb_deferred_view(&lmdb->deferred, last_commit, &created->view, &created->number);
    assert(current); /* only this thread flushes */
    /* A writer takes the next commit number, and a deferring one sees its own writes. */
    if (write)
        created->number++;
    if (created->defers)
        created->view.commit++;

    created->base.ops = lmdb->base.ops;
    created->lmdb = lmdb;
    created->write = write;
    lmdb->open++;
    if (write) {
        lmdb->writer = created;
        fc_buf_clear(&lmdb->changes);
    }
    *txn = &created->base;
    return FC_OK;
}

/* Frees a transaction whose LMDB transaction has ended, and discards its uncommitted overlay
 * rows. */
static void free_txn(struct lmdb_txn *txn)
{
    struct lmdb *lmdb = txn->lmdb;
    /* Withdraw the request for read-ahead that count_change made. */
    if (txn->changes >= SCAN_CHANGES)
        fc_lmdb_advice_pass(&lmdb->advice, false);
    lmdb->open--;
    if (txn->defers && txn->view.overlay)
        fc_overlay_abort(txn->view.overlay);
    fc_overlay_release(txn->view.overlay);
    fc_overlay_release(txn->flushed);
    if (txn->write)
        lmdb->writer = nullptr;
    free(txn);
    if (fc_lmdb_grow_when_idle(lmdb))
        lmdb->must_grow = true; /* the next begin tries again, and reports the error */
}

void fc_lmdb_abort(struct fc_txn *base)
{
    struct lmdb_txn *txn = (struct lmdb_txn *)base;
    fc_lmdb_close_cursors(txn);
    mdb_txn_abort(txn->txn);
    free_txn(txn);
}

/* Records a write error in the transaction, and returns its first one. */
static enum fc_err fail_txn(struct lmdb_txn *txn, int rc)
{
    enum fc_err err = fc_lmdb_write_error(txn->lmdb, rc);
    if (!txn->failed)
        txn->failed = err;
    return txn->failed;
}

/* Turns a deferring writer into a direct one: flushes the commits before it and repeats its writes.
 * Its cursors find their places again by key. */
static enum fc_err stop_deferring(struct lmdb_txn *txn)
{
    struct lmdb *lmdb = txn->lmdb;
    MDB_txn *direct = nullptr;
    int rc = fc_lmdb_flush(lmdb);
    if (!rc)
        rc = mdb_txn_begin(lmdb->env, nullptr, 0, &direct);
    if (rc)
        return fail_txn(txn, rc);

    rc = fc_lmdb_apply_changes(lmdb, direct, fc_buf_span(&lmdb->changes));
    for (struct lmdb_cursor *cursor = LIST_FIRST(&txn->cursors); cursor;
         cursor = LIST_NEXT(cursor, link)) {
        mdb_cursor_close(cursor->cursor);
        cursor->cursor = nullptr; /* if it is not reopened, LMDB rejects NULL safely */
        cursor->on_row = false;
        if (!rc)
            rc = mdb_cursor_open(direct, lmdb->tables[cursor->table], &cursor->cursor);
    }

    mdb_txn_abort(txn->txn);
    txn->flushed = txn->view.overlay;
    txn->txn = direct;
    txn->view.overlay = nullptr;
    txn->defers = false;
    if (!rc)
        return FC_OK;
    return fail_txn(txn, rc);
}

/* Commits a deferring transaction to the journal and the overlay. If the journal has no space, this
 * turns the transaction into a direct one instead, and still returns FC_OK. The caller sees that
 * `txn->defers` is now false, and must commit it directly. */
static enum fc_err try_deferred_commit(struct lmdb_txn *txn)
{
    struct lmdb *lmdb = txn->lmdb;
    bool journalled;
    int rc = fc_journal_defer(lmdb->journal, &lmdb->changes, &journalled);
    if (rc)
        return fail_txn(txn, rc);
    if (!journalled)
        return stop_deferring(txn);
    fc_lmdb_deferred_commit(&lmdb->deferred, txn->added);
    return FC_OK;
}

/* Commits a direct transaction. If the journal takes its changes, LMDB can skip its own sync. Each
 * such commit uses up one of the direct commits that must precede deferring. */
static int commit_journaled(const struct lmdb_txn *txn)
{
    struct lmdb *lmdb = txn->lmdb;
    bool journalled;
    int rc = fc_journal_begin(lmdb->journal, &lmdb->changes, &journalled);
    if (rc) {
        mdb_txn_abort(txn->txn);
        return rc;
    }

    rc = mdb_env_set_flags(lmdb->env, MDB_NOSYNC, journalled);
    assert(!rc);
    if (journalled && lmdb->direct_left > 0)
        lmdb->direct_left--;
    rc = mdb_txn_commit(txn->txn);
    fc_journal_end(lmdb->journal, !rc);
    return rc;
}

enum fc_err fc_lmdb_commit(struct fc_txn *base)
{
    struct lmdb_txn *txn = (struct lmdb_txn *)base;
    const struct fc_buf *changes = &txn->lmdb->changes;
    enum fc_err err = txn->failed;
    if (!err && txn->defers && changes->len > 0)
        err = try_deferred_commit(txn);
    /* After a deferred commit, only the LMDB read transaction is left to end. */
    if (err || txn->defers) {
        fc_lmdb_abort(base);
        return err;
    }

    fc_lmdb_close_cursors(txn);
    /* `changes` stays empty without a journal. If it has overflowed (`failed`), the journal must
     * still be told, to prepare for a commit that bypasses it. */
    bool uses_journal = txn->write && (changes->len > 0 || changes->failed);
    int rc = uses_journal ? commit_journaled(txn) : mdb_txn_commit(txn->txn);
    if (rc)
        err = fail_txn(txn, rc);
    free_txn(txn);
    return err;
}

enum fc_err fc_lmdb_get(struct fc_txn *base, enum fc_table table, struct fc_span key,
                        struct fc_span *value)
{
    struct lmdb_txn *txn = (struct lmdb_txn *)base;
    if (is_cut(txn))
        return FC_E_CLOSED;
    if (txn->view.overlay) {
        struct fc_overlay_row row = fc_overlay_get(txn->view, table, key);
        if (row.node) { /* the overlay has this key */
            *value = row.value;
            return row.deleted ? FC_E_MISSING : FC_OK;
        }
    }

    MDB_val file_key = val(key), file_value;
    int rc = mdb_get(txn->txn, txn->lmdb->tables[table], &file_key, &file_value);
    if (rc)
        return fc_lmdb_translate(rc);
    *value = span(file_value);
    return FC_OK;
}

void fc_lmdb_prefetch_rows(struct fc_txn *base, enum fc_table table, const struct fc_kv_keys *keys)
{
    const struct lmdb_txn *txn = (const struct lmdb_txn *)base;
    /* The map's address is known only for a large store, so a small one is not prefetched. */
    struct fc_lmdb_map map = {.data = fc_lmdb_advice_get_map(&txn->lmdb->advice)};
    MDB_val row, name = val(fc_span_str(table_names[table]));
    if (!map.data || mdb_get(txn->txn, txn->lmdb->names, &name, &row))
        return;
    map.page_bytes = (uint32_t)sysconf(_SC_PAGESIZE);
    map.pages = fc_lmdb_used_bytes(txn->lmdb) / map.page_bytes;
    fc_lmdb_prefetch(&map, span(row), keys);
}

/* Counts a write, and asks for read-ahead once the transaction has made SCAN_CHANGES of them. */
static void count_change(struct lmdb_txn *txn)
{
    if (++txn->changes == SCAN_CHANGES)
        fc_lmdb_advice_pass(&txn->lmdb->advice, true);
}

/* Passes a change to the journal's buffer, and to a running rewrite. */
static void record_change(const struct lmdb_txn *txn, const struct fc_journal_change *change)
{
    if (txn->lmdb->journal)
        fc_journal_change_add(&txn->lmdb->changes, change);
    if (txn->lmdb->written)
        txn->lmdb->written(txn->lmdb->written_ctx, (enum fc_table)change->table, change->key);
}

static enum fc_err write_direct(struct lmdb_txn *txn, enum fc_table table,
                                const struct fc_overlay_row *row)
{
    MDB_dbi dbi = txn->lmdb->tables[table];
    MDB_val key = val(row->key);
    int rc =
        row->deleted ? mdb_del(txn->txn, dbi, &key, nullptr) : fc_lmdb_put_row(txn->txn, dbi, row);
    if (rc == MDB_NOTFOUND && row->deleted)
        return FC_E_MISSING;
    if (!rc)
        return FC_OK;
    return fail_txn(txn, rc);
}

/* Writes a row of a deferring transaction. The old row is looked up first, to keep the table's row
 * count right and to report the deletion of a missing row. */
static enum fc_err write_overlay(struct lmdb_txn *txn, enum fc_table table,
                                 const struct fc_overlay_row *row)
{
    struct fc_span old;
    enum fc_err err = fc_lmdb_get(&txn->base, table, row->key, &old);
    if (err == FC_E_MISSING && row->deleted)
        return err;
    if (row->deleted)
        txn->added[table]--;
    else if (err == FC_E_MISSING)
        txn->added[table]++;
    if (err && err != FC_E_MISSING)
        return txn->failed = err;

    if (!txn->view.overlay)
        txn->view.overlay = fc_lmdb_deferred_begin(&txn->lmdb->deferred, mdb_txn_id(txn->txn));
    txn->failed = txn->view.overlay ? fc_overlay_write(txn->view.overlay, table, row) : FC_E_NOMEM;
    return txn->failed;
}

static enum fc_err write_row(struct lmdb_txn *txn, enum fc_table table, struct fc_overlay_row row)
{
    const struct fc_buf *changes = &txn->lmdb->changes;
    assert(txn->write);
    if (txn->defers && !txn->failed && changes->len + row.value.len > DEFERRED_CHANGES_BYTES)
        txn->failed = stop_deferring(txn);
    if (txn->failed)
        return txn->failed;

    count_change(txn);
    txn->bytes += row.key.len + row.value.len;
    enum fc_err err =
        txn->defers ? write_overlay(txn, table, &row) : write_direct(txn, table, &row);
    if (err)
        return err;
    record_change(txn,
                  &(struct fc_journal_change){(uint8_t)table, row.deleted, row.key, row.value});
    /* A deferring transaction cannot do without the encoded changes, whereas a direct one can
     * bypass the journal. */
    if (txn->defers && changes->failed)
        return fail_txn(txn, ENOMEM);
    return FC_OK;
}

enum fc_err fc_lmdb_put(struct fc_txn *base, enum fc_table table, struct fc_span key,
                        struct fc_span value, bool append)
{
    return write_row((struct lmdb_txn *)base, table,
                     (struct fc_overlay_row){.key = key, .value = value, .appended = append});
}

enum fc_err fc_lmdb_del(struct fc_txn *base, enum fc_table table, struct fc_span key)
{
    return write_row((struct lmdb_txn *)base, table,
                     (struct fc_overlay_row){.key = key, .deleted = true});
}

enum fc_err fc_lmdb_clear(struct fc_txn *base, enum fc_table table)
{
    struct lmdb_txn *txn = (struct lmdb_txn *)base;
    assert(txn->write);
    if (txn->defers && !txn->failed)
        txn->failed = stop_deferring(txn);
    if (txn->failed)
        return txn->failed;

    /* Dropping reads the whole table, so count enough changes to turn on read-ahead. */
    do
        count_change(txn);
    while (txn->changes < SCAN_CHANGES);
    /* The journal cannot express this. Treat it as too many changes, so that the commit syncs the
     * data file. */
    if (txn->lmdb->journal)
        txn->lmdb->changes.failed = true;
    /* Tell a running rewrite. The empty key stands for the whole table. */
    if (txn->lmdb->written)
        txn->lmdb->written(txn->lmdb->written_ctx, table, fc_span("", 0));

    int rc = mdb_drop(txn->txn, txn->lmdb->tables[table], 0);
    if (!rc)
        return FC_OK;
    return fail_txn(txn, rc);
}

/* Sets a savepoint, and returns whether it could. That is possible only before the first write and
 * without open cursors, so no state needs saving. */
bool fc_lmdb_mark(struct fc_txn *base)
{
    const struct lmdb_txn *txn = (const struct lmdb_txn *)base;
    return txn->changes == 0 && LIST_EMPTY(&txn->cursors);
}

/* Ends the savepoint. With `undo`, rolls back to it by discarding all of the transaction's
 * writes. */
enum fc_err fc_lmdb_unmark(struct fc_txn *base, bool undo)
{
    struct lmdb_txn *txn = (struct lmdb_txn *)base;
    if (!undo || txn->failed || txn->changes == 0)
        return txn->failed;
    assert(LIST_EMPTY(&txn->cursors));

    if (txn->changes >= SCAN_CHANGES)
        fc_lmdb_advice_pass(&txn->lmdb->advice, false); /* ends count_change's read-ahead */
    txn->changes = 0;
    fc_buf_clear(&txn->lmdb->changes);
    if (txn->defers) {
        if (txn->view.overlay)
            fc_overlay_abort(txn->view.overlay);
        memset(txn->added, 0, sizeof txn->added);
        return FC_OK;
    }

    mdb_txn_abort(txn->txn);
    txn->txn = nullptr; /* if the begin fails, LMDB rejects NULL safely */
    int rc = mdb_txn_begin(txn->lmdb->env, nullptr, 0, &txn->txn);
    if (!rc)
        return FC_OK;
    return fail_txn(txn, rc);
}
