/* Flushing. The rows of deferred commits are in the journal and in memory (the overlay, see
 * deferred.h), but not yet in LMDB's data file. A flush writes them there as one commit. */
#include <assert.h>
#include <errno.h>

#include "store/kv/lmdb/files.h"
#include "store/kv/lmdb/internal.h"

int fc_lmdb_put_row(MDB_txn *txn, MDB_dbi table, const struct fc_overlay_row *row)
{
    MDB_val key = val(row->key), value = val(row->value);
    if (row->appended) {
        int rc = mdb_put(txn, table, &key, &value, MDB_APPEND);
        if (rc != MDB_KEYEXIST) /* which means that the key does not sort last */
            return rc;
    }
    return mdb_put(txn, table, &key, &value, 0);
}

static int write_deferred(const struct lmdb *lmdb, MDB_txn *txn)
{
    struct fc_overlay_view view = lmdb->deferred.view;
    /* Write something in any case: the journal expects a commit, even if the rows cancel out. */
    int rc = fc_lmdb_put_format(txn);
    for (enum fc_table table = 0; table < FC_TABLE_COUNT; table++) {
        struct fc_overlay_row row = fc_overlay_seek(view, table, fc_span("", 0));
        for (; row.node && !rc; row = fc_overlay_next(view, &row)) {
            MDB_val key = val(row.key);
            rc = row.deleted ? mdb_del(txn, lmdb->tables[table], &key, nullptr)
                             : fc_lmdb_put_row(txn, lmdb->tables[table], &row);
            /* A deleted row need not be in the file: it may have existed only in the overlay. */
            if (rc == MDB_NOTFOUND)
                rc = 0;
        }
    }
    return rc;
}

static int commit_deferred(const struct lmdb *lmdb)
{
    MDB_txn *txn = nullptr;
    bool journalled = false;
    int rc = mdb_txn_begin(lmdb->env, nullptr, 0, &txn);
    if (!rc)
        rc = write_deferred(lmdb, txn);
    /* The journal has these rows already. An empty list of changes tells it that this commit is the
     * flush. It then always sets `journalled`, which means that LMDB need not sync. */
    if (!rc)
        rc = fc_journal_begin(lmdb->journal, &(struct fc_buf){}, &journalled);
    if (rc) {
        mdb_txn_abort(txn);
        return rc;
    }

    rc = mdb_env_set_flags(lmdb->env, MDB_NOSYNC, journalled);
    assert(!rc && journalled);
    rc = mdb_txn_commit(txn);
    fc_journal_end(lmdb->journal, !rc);
    return rc;
}

int fc_lmdb_flush(struct lmdb *lmdb)
{
    /* `view.commit` is the number of deferred commits. They become one commit in the file. */
    int rc = lmdb->deferred.view.commit > 0 ? commit_deferred(lmdb) : 0;
    if (!rc && lmdb->deferred.view.overlay)
        fc_lmdb_deferred_flushed(&lmdb->deferred, 1);
    lmdb->flush_error = rc;
    return rc;
}

enum fc_err fc_lmdb_flush_or_replay(struct lmdb *lmdb)
{
    /* With `unreplayed`, the disk was too full to replay the journal when the store was opened.
     * Such a store cannot flush. It is reopened once there is space, which tries the replay
     * again. */
    int rc = lmdb->unreplayed ? ENOSPC : fc_lmdb_flush(lmdb);
    bool should_reopen =
        rc == MDB_PANIC || rc == MDB_MAP_FULL || (lmdb->unreplayed && !fc_lmdb_is_full(lmdb->dir));
    if (!should_reopen || lmdb->open) /* reopening is impossible while a transaction is open */
        return fc_lmdb_write_error(lmdb, rc);
    enum fc_err err = fc_lmdb_reopen(lmdb);
    return !err && lmdb->unreplayed ? FC_E_FULL : err;
}

/* Deferring starts once the allowance of direct commits is used up. It is off during a rewrite
 * (`written`), while a crash's journal awaits its replay, and when the overlay or the map is nearly
 * full. */
bool fc_lmdb_can_defer(const struct lmdb *lmdb)
{
    const struct fc_overlay *overlay = lmdb->deferred.view.overlay;
    return lmdb->defers && lmdb->direct_left == 0 && !lmdb->written && !lmdb->unreplayed &&
           (!overlay || fc_overlay_bytes(overlay) < OVERLAY_BYTES) &&
           fc_lmdb_has_room(lmdb, FLUSH_FREE_BYTES);
}
