#include "store/kv/lmdb/lmdb.h"

#include <assert.h>
#include <errno.h>
#include <lmdb.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "store/kv/journal/journal.h"
#include "store/kv/journal/records.h"
#include "store/kv/lmdb/advice.h"
#include "store/kv/lmdb/deferred.h"
#include "store/kv/lmdb/files.h"
#include "store/kv/lmdb/gate.h"
#include "store/kv/lmdb/pages.h"
#include "store/kv/lmdb/prefetch.h"
#include "store/kv/lmdb/spare.h"
#include "store/kv/lmdb/writeback.h"
#include "store/util/os/path.h"

enum { FORMAT = 1, READERS_MAX = 1024, LARGE_COMMIT_CHANGES = 4096 };
enum {
    PASS_STEPS = 256,
    PASS_CHANGES = 1024
}; /* of a cursor, a transaction: it goes through many */
enum {
    DEFERRED_CHANGES_BYTES = 64 * 1024, /* of one transaction; a larger one is written directly */
    TICK_US = 5 * 1000 * 1000,
    OVERLAY_BYTES = 8 * 1024 * 1024,    /* only aborted writes take it so far */
    FLUSH_ROOM_BYTES = 32 * 1024 * 1024 /* of the map, which cannot grow before the flush */
};
static const char format_name[] = "fedcat.format"; /* beside the tables, not in one of them */

static const uint64_t map_bytes_default = (uint64_t)1 << 30;
static const uint64_t map_bytes_least = (uint64_t)256 << 10;
static const uint64_t map_bytes_most = (uint64_t)1 << 45;
static const uint64_t large_bytes_default = (uint64_t)2 << 30;
static const uint64_t redo_room_bytes = (uint64_t)2 << 30; /* a journal's changes, a page each */
static const uint64_t margin_bytes_max = (uint64_t)64 << 20;

static const char *const table_names[FC_TABLE_COUNT] = {
    [FC_TABLE_META] = "meta",       [FC_TABLE_RECORD] = "record", [FC_TABLE_ARRIVAL] = "arrival",
    [FC_TABLE_SUBJECT] = "subject", [FC_TABLE_FEED] = "feed",     [FC_TABLE_HEAD] = "head",
    [FC_TABLE_ENTRY] = "entry",     [FC_TABLE_BYVER] = "byver",   [FC_TABLE_DELETED] = "deleted",
    [FC_TABLE_CONTENT] = "content", [FC_TABLE_TREE] = "tree",     [FC_TABLE_LOCAL] = "local",
    [FC_TABLE_INDEX] = "index",     [FC_TABLE_STEP] = "step",
};

struct lmdb {
    struct fc_kv base;
    char *dir;
    char *data;
    int owner; /* the locked file */
    MDB_env *env;
    unsigned flags; /* that it is always opened with */
    MDB_dbi tables[FC_TABLE_COUNT];
    MDB_dbi names; /* the table of tables */
    uint64_t map_bytes;
    uint64_t map_bytes_max;
    uint64_t large_bytes;
    bool journaled;
    struct fc_journal *journal; /* while the environment is open, if it is journaled */
    struct fc_buf changes;      /* of the writer, for the journal */
    struct fc_lmdb_advice advice;
    bool advised;  /* of this map */
    unsigned open; /* transactions */
    struct lmdb_txn *writer;
    bool must_grow;           /* a transaction ran out of map */
    bool must_reopen;         /* the environment is not usable */
    struct fc_lmdb_gate gate; /* held shut while any of the above changes that a reader looks at */
    /* Held while the list changes, or its transactions end, or the map moves under them; never
     * for as long as somebody reads: a reader comes and goes while a copy leaves. */
    pthread_mutex_t readers_mutex; /* guards `readers` */
    struct lmdb_reader *readers;
    void (*written)(void *ctx, enum fc_table table,
                    struct fc_span key); /* while there is a spare */
    void *written_ctx;
    struct fc_lmdb_deferred deferred;
    bool defers;
    uint32_t direct_left, direct_commits;
    uint64_t tick_us;       /* when the next is due */
    atomic_int flush_error; /* of the last flush, while its commits are missing from the file */
    bool dir_unsynced;      /* a power cut could undo the switch: nothing may be committed */
};

struct lmdb_txn {
    struct fc_txn base;
    struct lmdb *lmdb;
    MDB_txn *txn;
    bool write;
    enum fc_err failed;
    struct lmdb_cursor *cursors;
    uint64_t changes; /* how many writes there were, for cursors to notice */
    atomic_bool cut;  /* a reader's: nothing more is to be read */
    uint64_t number;
    struct fc_overlay_view view;   /* deferred rows, which hide those of `txn`; mostly none */
    bool defers;                   /* a writer that writes to the overlay: `txn` only reads */
    int64_t added[FC_TABLE_COUNT]; /* rows, by such a writer */
    struct fc_overlay *flushed;    /* after it stops deferring: its caller may still point there */
};

struct lmdb_reader {
    struct fc_kv_reader base;
    struct lmdb_txn at; /* its transaction is kept from one begin to the next; NULL: none */
    struct lmdb_reader *prev, *next;
};

enum place { PLACE_START, PLACE_KEY };

struct lmdb_cursor {
    struct fc_kv_cursor base;
    struct lmdb_txn *txn;
    struct lmdb_cursor *prev, *next;
    MDB_cursor *cursor;
    enum fc_table table;
    struct fc_overlay_row ahead; /* while `on_row`: the first deferred row after the key */
    enum place place;
    bool on_row;      /* the library's cursor stands on the key... */
    uint64_t changes; /* ...as long as the transaction's count is this */
    uint32_t steps;   /* from row to row, up to PASS_STEPS */
    size_t key_len;
    uint8_t key[FC_KV_KEY_BYTES_MAX];
};

static const struct fc_kv_ops lmdb_ops;

static MDB_val val(struct fc_span span)
{
    MDB_val val = {.mv_size = span.len};
    const void *data = span.data ? span.data : (const uint8_t *)"";
    memcpy(&val.mv_data, &data, sizeof data); /* the library does not write there */
    return val;
}

static struct fc_span span(MDB_val val)
{
    return fc_span(val.mv_data, val.mv_size);
}

static enum fc_err translate(int rc)
{
    switch (rc) {
    case MDB_SUCCESS:
        return FC_OK;
    case MDB_NOTFOUND:
        return FC_E_MISSING;
    case MDB_MAP_FULL:
        return FC_E_MAP_FULL;
    case MDB_PAGE_NOTFOUND:
    case MDB_CORRUPTED:
    case MDB_INVALID:
    case MDB_CURSOR_FULL:
    case MDB_PAGE_FULL:
    case MDB_INCOMPATIBLE:
        return FC_E_CORRUPT;
    case MDB_VERSION_MISMATCH:
        return FC_E_VERSION;
    case MDB_TXN_FULL:
    case MDB_READERS_FULL:
    case MDB_DBS_FULL:
        return FC_E_NOMEM;
    case MDB_BAD_TXN:
    case MDB_PANIC:
        return FC_E_IO;
    default:
        return fc_lmdb_errno(rc);
    }
}

/* the map */

static uint64_t used_bytes(const struct lmdb *lmdb)
{
    MDB_envinfo info;
    MDB_stat stat;
    int rc = mdb_env_info(lmdb->env, &info);
    if (!rc)
        rc = mdb_env_stat(lmdb->env, &stat);
    assert(!rc);
    return (info.me_last_pgno + 1) * (uint64_t)stat.ms_psize;
}

static uint64_t margin_bytes(const struct lmdb *lmdb)
{
    uint64_t quarter = lmdb->map_bytes / 4;
    return quarter < margin_bytes_max ? quarter : margin_bytes_max;
}

static uint64_t map_limit(const struct lmdb *lmdb)
{
    return lmdb->map_bytes_max ? lmdb->map_bytes_max : map_bytes_most;
}

/* The library does not say where its map is. A value that it hands out lies in a page of it, and a
 * page begins with its number. No transaction is open. */
static void advise(struct lmdb *lmdb)
{
    MDB_txn *txn;
    MDB_dbi dbi;
    MDB_stat stat;
    MDB_val value, key = val(fc_span_str(format_name));
    size_t page_bytes = (size_t)sysconf(_SC_PAGESIZE), number;
    if (lmdb->advised || used_bytes(lmdb) < lmdb->large_bytes ||
        mdb_txn_begin(lmdb->env, NULL, MDB_RDONLY, &txn))
        return;
    if (!mdb_env_stat(lmdb->env, &stat) && stat.ms_psize == page_bytes &&
        !mdb_dbi_open(txn, NULL, 0, &dbi) && !mdb_get(txn, dbi, &key, &value)) {
        uint8_t *page = (uint8_t *)value.mv_data - (uintptr_t)value.mv_data % page_bytes;
        memcpy(&number, page, sizeof number);
        if (number < used_bytes(lmdb) / page_bytes)
            fc_lmdb_advice_map(&lmdb->advice, page - number * page_bytes, lmdb->map_bytes);
    }
    mdb_txn_abort(txn);
    lmdb->advised = true;
}

/* Waits until nobody reads, for the map to be moved. */
static void shut(struct lmdb *lmdb)
{
    fc_lmdb_gate_shut(&lmdb->gate);
    fc_lmdb_advice_map(&lmdb->advice, NULL, 0);
    lmdb->advised = false;
    pthread_mutex_lock(&lmdb->readers_mutex);
}

static void open_again(struct lmdb *lmdb)
{
    pthread_mutex_unlock(&lmdb->readers_mutex);
    fc_lmdb_gate_open(&lmdb->gate);
}

static bool has_room(const struct lmdb *lmdb, uint64_t bytes)
{
    return !lmdb->must_grow && lmdb->map_bytes - used_bytes(lmdb) >= bytes + margin_bytes(lmdb);
}

static enum fc_err set_map(struct lmdb *lmdb, uint64_t bytes)
{
    uint64_t limit = map_limit(lmdb);
    bytes = bytes < limit ? bytes : limit;
    if (bytes <= lmdb->map_bytes)
        return FC_OK;
    assert(!lmdb->open);
    int rc = lmdb->journal ? fc_journal_settle(lmdb->journal) : 0; /* it holds transactions */
    if (rc)
        return translate(rc);
    shut(lmdb);
    rc = mdb_env_set_mapsize(lmdb->env, bytes);
    if (rc) /* the old map may be gone */
        lmdb->must_reopen = true;
    else
        lmdb->map_bytes = bytes;
    if (!rc)
        advise(lmdb);
    open_again(lmdb);
    return translate(rc);
}

/* Doubles the map until there is room for `bytes` and the margin. */
static enum fc_err grow_for(struct lmdb *lmdb, uint64_t bytes)
{
    uint64_t used = used_bytes(lmdb), want = lmdb->map_bytes;
    while (want < map_limit(lmdb) && want - used < bytes + margin_bytes(lmdb))
        want *= 2;
    return set_map(lmdb, want);
}

/* The map's end was met: what to say, and what to do about it later. */
static enum fc_err note_map_full(struct lmdb *lmdb)
{
    if (lmdb->map_bytes >= map_limit(lmdb))
        return FC_E_FULL;
    lmdb->must_grow = true;
    return FC_E_MAP_FULL;
}

static enum fc_err grow_when_idle(struct lmdb *lmdb)
{
    if (lmdb->open || !lmdb->must_grow)
        return FC_OK;
    enum fc_err err = set_map(lmdb, lmdb->map_bytes * 2);
    if (!err)
        lmdb->must_grow = false;
    return err;
}

/* opening the environment */

static enum fc_err open_env(struct lmdb *lmdb, const char *path, unsigned flags)
{
    int rc = mdb_env_create(&lmdb->env);
    if (!rc)
        rc = mdb_env_set_maxdbs(lmdb->env, FC_TABLE_COUNT);
    if (!rc)
        rc = mdb_env_set_maxreaders(lmdb->env, READERS_MAX);
    if (!rc)
        rc = mdb_env_set_mapsize(lmdb->env, lmdb->map_bytes);
    if (!rc)
        rc = mdb_env_open(lmdb->env, path, flags | lmdb->flags, 0600);
    if (!rc)
        return FC_OK;
    mdb_env_close(lmdb->env);
    lmdb->env = NULL;
    return translate(rc);
}

static enum fc_err open_tables(struct lmdb *lmdb, MDB_txn *txn, unsigned flags)
{
    int rc = mdb_dbi_open(txn, NULL, 0, &lmdb->names);
    for (unsigned i = 0; i < FC_TABLE_COUNT && !rc; i++)
        rc = mdb_dbi_open(txn, table_names[i], flags, &lmdb->tables[i]);
    return rc == MDB_NOTFOUND ? FC_E_CORRUPT : translate(rc);
}

static enum fc_err check_format(MDB_txn *txn)
{
    MDB_dbi dbi;
    MDB_val value, key = val(fc_span_str(format_name));
    int rc = mdb_dbi_open(txn, NULL, 0, &dbi);
    if (!rc)
        rc = mdb_get(txn, dbi, &key, &value);
    if (rc)
        return rc == MDB_NOTFOUND ? FC_E_VERSION : translate(rc);
    return value.mv_size == 4 && fc_get_be32(value.mv_data) == FORMAT ? FC_OK : FC_E_VERSION;
}

static int put_format(MDB_txn *txn)
{
    MDB_dbi dbi;
    uint8_t bytes[4];
    fc_put_be32(bytes, FORMAT);
    MDB_val key = val(fc_span_str(format_name)), value = val(fc_span(bytes, sizeof bytes));
    int rc = mdb_dbi_open(txn, NULL, 0, &dbi);
    return rc ? rc : mdb_put(txn, dbi, &key, &value, 0);
}

/* Opens the tables of an environment that was just opened, making them if asked. */
static enum fc_err enter(struct lmdb *lmdb, bool create)
{
    MDB_txn *txn;
    int rc = mdb_txn_begin(lmdb->env, NULL, create ? 0 : MDB_RDONLY, &txn);
    if (rc)
        return translate(rc);
    enum fc_err err = create ? translate(put_format(txn)) : check_format(txn);
    if (!err)
        err = open_tables(lmdb, txn, create ? MDB_CREATE : 0);
    if (!err)
        return translate(mdb_txn_commit(txn));
    mdb_txn_abort(txn);
    return err;
}

/* The data file appears under its name with its tables in it, or not at all. */
static enum fc_err create_data(struct lmdb *lmdb)
{
    char *draft = fc_path_join(lmdb->dir, FC_LMDB_DRAFT);
    enum fc_err err = draft ? FC_OK : FC_E_NOMEM;
    if (!err && unlink(draft) && errno != ENOENT)
        err = fc_lmdb_errno(errno);
    if (!err)
        err = open_env(lmdb, draft, MDB_NOLOCK);
    if (err)
        goto out;
    err = enter(lmdb, true);
    mdb_env_close(lmdb->env);
    lmdb->env = NULL;
    if (!err)
        err = fc_lmdb_publish(lmdb->dir);
    if (err == FC_E_IO && fc_lmdb_is_full(lmdb->dir))
        err = FC_E_FULL;
    if (err)
        unlink(draft);
out:
    free(draft);
    return err;
}

/* the journal */

_Static_assert((int)FC_JOURNAL_HEAD_BYTES == (int)FC_LMDB_HEAD_BYTES, "it keeps one");

/* The library uses no page again that a reader might still come to. */
static int hold(void *ctx, struct fc_journal_state *state, void **held)
{
    const struct lmdb *lmdb = ctx;
    MDB_txn *txn = NULL;
    int fd, rc = mdb_env_get_fd(lmdb->env, &fd);
    if (!rc && fc_lmdb_pages_head(fd, &state->number, state->head))
        rc = EIO;
    if (!rc)
        rc = mdb_txn_begin(lmdb->env, NULL, MDB_RDONLY, &txn);
    *held = txn;
    return rc;
}

static void release(void *held)
{
    mdb_txn_abort(held);
}

static enum fc_err start_journal(struct lmdb *lmdb)
{
    struct fc_journal_store store = {.dir = lmdb->dir,
                                     .ctx = lmdb,
                                     .hold = hold,
                                     .release = release,
                                     .mark = fc_lmdb_pages_mark};
    int rc = mdb_env_get_fd(lmdb->env, &store.fd);
    assert(!rc);
    lmdb->journal = fc_journal_create(&store);
    return lmdb->journal ? FC_OK : FC_E_NOMEM;
}

static int apply(const struct lmdb *lmdb, MDB_txn *txn, struct fc_span changes)
{
    struct fc_journal_change change;
    int rc = 0;
    while (!rc && changes.len > 0) {
        if (!fc_journal_change_take(&changes, &change) || change.table >= FC_TABLE_COUNT) {
            rc = MDB_CORRUPTED;
            break;
        }
        MDB_dbi table = lmdb->tables[change.table];
        MDB_val key = val(change.key), value = val(change.value);
        rc =
            change.deletes ? mdb_del(txn, table, &key, NULL) : mdb_put(txn, table, &key, &value, 0);
    }
    return rc == MDB_NOTFOUND ? MDB_CORRUPTED : rc;
}

static int redo(const struct lmdb *lmdb, struct fc_span changes)
{
    MDB_txn *txn;
    int rc = mdb_txn_begin(lmdb->env, NULL, 0, &txn);
    if (rc)
        return rc;
    rc = apply(lmdb, txn, changes);
    if (!rc)
        return mdb_txn_commit(txn);
    mdb_txn_abort(txn);
    return rc;
}

/* Each commit gets its number again, and the base stays whole: this can be cut off at any time. */
static enum fc_err redo_all(struct lmdb *lmdb, const struct fc_lmdb_recovery *recovery)
{
    MDB_txn *base = NULL;
    enum fc_err err = fc_lmdb_recovery_unmark(recovery);
    if (!err)
        err = open_env(lmdb, lmdb->data, MDB_NOSYNC);
    enum fc_err marked = fc_lmdb_recovery_mark(recovery);
    if (err)
        return err;
    err = marked ? marked : enter(lmdb, false);
    if (!err) /* the library takes no less than what is used */
        err = translate(mdb_env_set_mapsize(lmdb->env, used_bytes(lmdb) + redo_room_bytes));
    if (!err)
        err = translate(mdb_txn_begin(lmdb->env, NULL, MDB_RDONLY, &base));
    for (uint32_t i = 0; i < recovery->redo && !err; i++)
        err = translate(redo(lmdb, fc_buf_span(&recovery->left.changes[i])));
    mdb_txn_abort(base);
    mdb_env_close(lmdb->env);
    lmdb->env = NULL;
    return err == FC_E_IO && fc_lmdb_is_full(lmdb->dir) ? FC_E_FULL : err;
}

/* Of a store that was not closed. */
static enum fc_err recover(struct lmdb *lmdb, struct fc_lmdb_damage *damage)
{
    struct fc_lmdb_recovery recovery;
    enum fc_err err = fc_lmdb_recovery_begin(&recovery, lmdb->dir, damage);
    if (!err && recovery.redo > 0)
        err = redo_all(lmdb, &recovery);
    if (!err)
        err = fc_lmdb_recovery_end(&recovery);
    fc_lmdb_recovery_finish(&recovery);
    return err;
}

static void close_env(struct lmdb *lmdb)
{
    fc_journal_destroy(lmdb->journal);
    lmdb->journal = NULL;
    if (lmdb->env)
        mdb_env_close(lmdb->env);
    lmdb->env = NULL;
}

static enum fc_err open_data(struct lmdb *lmdb, struct fc_lmdb_damage *damage)
{
    enum fc_err err = lmdb->dir_unsynced ? fc_lmdb_sync_dir(lmdb->dir) : FC_OK;
    lmdb->dir_unsynced = err != FC_OK;
    if (!err)
        err = recover(lmdb, damage);
    if (!err)
        err = fc_lmdb_pages_check(lmdb->data, FC_LMDB_PAGES_HEAD);
    if (!err)
        err = open_env(lmdb, lmdb->data, 0);
    if (!err)
        err = enter(lmdb, false);
    if (!err && lmdb->journaled)
        err = start_journal(lmdb);
    if (err)
        return err;
    MDB_envinfo info;
    int rc = mdb_env_info(lmdb->env, &info);
    assert(!rc);
    lmdb->map_bytes = info.me_mapsize; /* at least what is used */
    lmdb->must_grow = lmdb->must_reopen = false;
    advise(lmdb);
    return FC_OK;
}

static void suspend(struct lmdb *lmdb)
{
    shut(lmdb);
    for (struct lmdb_reader *reader = lmdb->readers; reader; reader = reader->next) {
        mdb_txn_abort(reader->at.txn);
        reader->at.txn = NULL;
    }
    close_env(lmdb);
}

static enum fc_err resume(struct lmdb *lmdb)
{
    enum fc_err err = open_data(lmdb, NULL);
    if (err)
        close_env(lmdb);
    else /* the journal was replayed */
        fc_lmdb_deferred_flushed(&lmdb->deferred);
    lmdb->flush_error = 0;
    lmdb->must_reopen = err != FC_OK;
    open_again(lmdb);
    return err;
}

static enum fc_err reopen(struct lmdb *lmdb)
{
    int rc = lmdb->journal ? fc_journal_settle(lmdb->journal) : 0;
    if (rc && !fc_journal_failed(lmdb->journal))
        return translate(rc);
    suspend(lmdb);
    return resume(lmdb);
}

static bool is_unusable(const struct lmdb *lmdb)
{
    return lmdb->must_reopen || (lmdb->journal && fc_journal_failed(lmdb->journal));
}

/* deferred commits */

static enum fc_err write_error(struct lmdb *lmdb, int rc)
{
    if (rc == MDB_MAP_FULL)
        return note_map_full(lmdb);
    if (rc == EIO && fc_lmdb_is_full(lmdb->dir)) /* the library's name for a short write */
        return FC_E_FULL;
    return translate(rc);
}

static int put_row(MDB_txn *txn, MDB_dbi table, const struct fc_overlay_row *row)
{
    MDB_val key = val(row->key), value = val(row->value);
    int rc = row->appended ? mdb_put(txn, table, &key, &value, MDB_APPEND) : MDB_KEYEXIST;
    return rc == MDB_KEYEXIST ? mdb_put(txn, table, &key, &value, 0) : rc;
}

static int write_deferred(const struct lmdb *lmdb, MDB_txn *txn)
{
    struct fc_overlay_view view = lmdb->deferred.view;
    int rc = put_format(txn); /* the journal counts on a commit, even if the rows cancel out */
    for (enum fc_table table = 0; table < FC_TABLE_COUNT; table++) {
        struct fc_overlay_row row = fc_overlay_seek(view, table, fc_span("", 0));
        for (; row.node && !rc; row = fc_overlay_next(view, &row)) {
            MDB_val key = val(row.key);
            rc = row.deleted ? mdb_del(txn, lmdb->tables[table], &key, NULL)
                             : put_row(txn, lmdb->tables[table], &row);
            rc = rc == MDB_NOTFOUND ? 0 : rc;
        }
    }
    return rc;
}

static int commit_deferred(const struct lmdb *lmdb)
{
    MDB_txn *txn = NULL;
    bool noted = false;
    int rc = mdb_txn_begin(lmdb->env, NULL, 0, &txn);
    if (!rc)
        rc = write_deferred(lmdb, txn);
    if (!rc)
        rc = fc_journal_begin(lmdb->journal, &(struct fc_buf){0}, &noted);
    if (rc) {
        mdb_txn_abort(txn);
        return rc;
    }
    rc = mdb_env_set_flags(lmdb->env, MDB_NOSYNC, noted);
    assert(!rc && noted);
    rc = mdb_txn_commit(txn);
    fc_journal_end(lmdb->journal, !rc);
    return rc;
}

static int flush(struct lmdb *lmdb)
{
    int rc = lmdb->deferred.view.commit > 0 ? commit_deferred(lmdb) : 0;
    if (!rc && lmdb->deferred.view.overlay)
        fc_lmdb_deferred_flushed(&lmdb->deferred);
    lmdb->flush_error = rc;
    return rc;
}

/* If the library has given up or the map is too small, reopening replays the journal instead. */
static enum fc_err flush_or_replay(struct lmdb *lmdb)
{
    int rc = flush(lmdb);
    if ((rc == MDB_PANIC || rc == MDB_MAP_FULL) && !lmdb->open)
        return reopen(lmdb);
    return write_error(lmdb, rc);
}

static bool can_defer(const struct lmdb *lmdb)
{
    const struct fc_overlay *overlay = lmdb->deferred.view.overlay;
    return lmdb->defers && lmdb->direct_left == 0 && !lmdb->written &&
           (!overlay || fc_overlay_bytes(overlay) < OVERLAY_BYTES) &&
           has_room(lmdb, FLUSH_ROOM_BYTES);
}

/* transactions */

static enum fc_err prepare(struct lmdb *lmdb, bool write)
{
    enum fc_err err = FC_OK;
    if (write && lmdb->writer)
        return FC_E_LOCKED;
    if (is_unusable(lmdb))
        err = lmdb->open ? FC_E_IO : reopen(lmdb);
    if (!err && write && !can_defer(lmdb))
        err = flush_or_replay(lmdb);
    if (err || !write)
        return err;
    if (lmdb->must_grow && lmdb->open)
        return FC_E_MAP_FULL;
    err = grow_when_idle(lmdb);
    if (!err && !lmdb->open)
        err = grow_for(lmdb, 0);
    if (!err && !lmdb->open)
        advise(lmdb);
    return err;
}

/* The library gives an environment up when a meta page could not be written. */
static enum fc_err begin_txn(struct lmdb *lmdb, bool write, MDB_txn **txn)
{
    unsigned flags = write ? 0 : MDB_RDONLY;
    int rc = mdb_txn_begin(lmdb->env, NULL, flags, txn);
    if (rc != MDB_PANIC || lmdb->open)
        return translate(rc);
    enum fc_err err = reopen(lmdb);
    return err ? err : translate(mdb_txn_begin(lmdb->env, NULL, flags, txn));
}

static enum fc_err lmdb_begin(struct fc_kv *kv, bool write, struct fc_txn **txn)
{
    struct lmdb *lmdb = (struct lmdb *)kv;
    enum fc_err err = prepare(lmdb, write);
    if (err)
        return err;
    struct lmdb_txn *made = calloc(1, sizeof *made);
    if (!made)
        return FC_E_NOMEM;
    made->defers = write && can_defer(lmdb);
    err = begin_txn(lmdb, write && !made->defers, &made->txn);
    if (err) {
        free(made);
        return err;
    }
    uint64_t last = mdb_txn_id(made->txn) - (write && !made->defers);
    bool current = fc_lmdb_deferred_view(&lmdb->deferred, last, &made->view, &made->number);
    assert(current); /* only this thread flushes */
    made->number += write;
    made->view.commit += made->defers;
    made->base.ops = &lmdb_ops;
    made->lmdb = lmdb;
    made->write = write;
    lmdb->open++;
    if (write) {
        lmdb->writer = made;
        fc_buf_clear(&lmdb->changes);
    }
    *txn = &made->base;
    return FC_OK;
}

static void end_pass(struct lmdb_cursor *cursor)
{
    if (cursor->steps == PASS_STEPS)
        fc_lmdb_advice_pass(&cursor->txn->lmdb->advice, false);
    cursor->steps = 0;
}

static void lmdb_cursor_close(struct fc_kv_cursor *base)
{
    struct lmdb_cursor *cursor = (struct lmdb_cursor *)base;
    if (cursor->prev)
        cursor->prev->next = cursor->next;
    else
        cursor->txn->cursors = cursor->next;
    if (cursor->next)
        cursor->next->prev = cursor->prev;
    end_pass(cursor);
    mdb_cursor_close(cursor->cursor);
    free(cursor);
}

static void close_cursors(struct lmdb_txn *txn)
{
    for (struct lmdb_cursor *cursor = txn->cursors, *next; cursor; cursor = next) {
        next = cursor->next;
        lmdb_cursor_close(&cursor->base);
    }
}

/* After the library's transaction has ended. */
static void forget(struct lmdb_txn *txn)
{
    struct lmdb *lmdb = txn->lmdb;
    if (txn->changes >= PASS_CHANGES)
        fc_lmdb_advice_pass(&lmdb->advice, false);
    lmdb->open--;
    if (txn->defers && txn->view.overlay)
        fc_overlay_abort(txn->view.overlay);
    fc_overlay_release(txn->view.overlay);
    fc_overlay_release(txn->flushed);
    if (txn->write)
        lmdb->writer = NULL;
    free(txn);
    if (grow_when_idle(lmdb))
        lmdb->must_grow = true; /* the next begin tries again, and reports */
}

static void lmdb_abort(struct fc_txn *base)
{
    struct lmdb_txn *txn = (struct lmdb_txn *)base;
    close_cursors(txn);
    mdb_txn_abort(txn->txn);
    forget(txn);
}

static enum fc_err fail(struct lmdb_txn *txn, int rc)
{
    enum fc_err err = write_error(txn->lmdb, rc);
    if (!txn->failed)
        txn->failed = err;
    return txn->failed;
}

/* Turns a deferring writer into a direct one: flushes the commits before it and repeats its writes.
 * Its cursors find their places again by key. */
static enum fc_err stop_deferring(struct lmdb_txn *txn)
{
    struct lmdb *lmdb = txn->lmdb;
    MDB_txn *direct = NULL;
    int rc = flush(lmdb);
    if (!rc)
        rc = mdb_txn_begin(lmdb->env, NULL, 0, &direct);
    if (rc)
        return fail(txn, rc);
    rc = apply(lmdb, direct, fc_buf_span(&lmdb->changes));
    for (struct lmdb_cursor *cursor = txn->cursors; cursor; cursor = cursor->next) {
        mdb_cursor_close(cursor->cursor);
        cursor->cursor = NULL; /* which the library refuses to work on */
        cursor->on_row = false;
        if (!rc)
            rc = mdb_cursor_open(direct, lmdb->tables[cursor->table], &cursor->cursor);
    }
    mdb_txn_abort(txn->txn);
    txn->flushed = txn->view.overlay;
    txn->txn = direct;
    txn->view.overlay = NULL;
    txn->defers = false;
    return rc ? fail(txn, rc) : FC_OK;
}

/* Commits to the journal and the overlay, or stops deferring if the journal has no room. */
static enum fc_err try_deferring(struct lmdb_txn *txn)
{
    struct lmdb *lmdb = txn->lmdb;
    bool noted;
    int rc = fc_journal_defer(lmdb->journal, &lmdb->changes, &noted);
    if (rc)
        return fail(txn, rc);
    if (!noted)
        return stop_deferring(txn);
    fc_lmdb_deferred_commit(&lmdb->deferred, txn->added);
    return FC_OK;
}

static int commit_synced(const struct lmdb_txn *txn)
{
    struct fc_lmdb_writeback writeback = {0};
    int fd;
    if (txn->changes >= LARGE_COMMIT_CHANGES && !(txn->lmdb->flags & MDB_NOSYNC) &&
        mdb_env_get_fd(txn->lmdb->env, &fd) == 0)
        fc_lmdb_writeback_begin(&writeback, fd);
    int rc = mdb_txn_commit(txn->txn);
    fc_lmdb_writeback_end(&writeback);
    return rc;
}

static int commit_journaled(const struct lmdb_txn *txn)
{
    struct lmdb *lmdb = txn->lmdb;
    bool noted;
    int rc = fc_journal_begin(lmdb->journal, &lmdb->changes, &noted);
    if (rc) {
        mdb_txn_abort(txn->txn);
        return rc;
    }
    rc = mdb_env_set_flags(lmdb->env, MDB_NOSYNC, noted);
    assert(!rc);
    lmdb->direct_left -= noted && lmdb->direct_left > 0;
    rc = noted ? mdb_txn_commit(txn->txn) : commit_synced(txn);
    fc_journal_end(lmdb->journal, !rc);
    return rc;
}

static enum fc_err lmdb_commit(struct fc_txn *base)
{
    struct lmdb_txn *txn = (struct lmdb_txn *)base;
    const struct fc_buf *changes = &txn->lmdb->changes;
    enum fc_err err = txn->failed;
    if (!err && txn->defers && changes->len > 0)
        err = try_deferring(txn);
    if (err || txn->defers) {
        lmdb_abort(base);
        return err;
    }
    close_cursors(txn);
    bool noticed = txn->write && (changes->len > 0 || changes->failed);
    int rc = noticed ? commit_journaled(txn) : commit_synced(txn);
    if (rc)
        err = fail(txn, rc);
    forget(txn);
    return err;
}

static bool is_cut(const struct lmdb_txn *txn)
{
    return atomic_load_explicit(&txn->cut, memory_order_relaxed);
}

static enum fc_err lmdb_get(struct fc_txn *base, enum fc_table table, struct fc_span key,
                            struct fc_span *value)
{
    struct lmdb_txn *txn = (struct lmdb_txn *)base;
    if (is_cut(txn))
        return FC_E_CLOSED;
    if (txn->view.overlay) {
        struct fc_overlay_row row = fc_overlay_get(txn->view, table, key);
        if (row.node) {
            *value = row.value;
            return row.deleted ? FC_E_MISSING : FC_OK;
        }
    }
    MDB_val k = val(key), v;
    int rc = mdb_get(txn->txn, txn->lmdb->tables[table], &k, &v);
    if (rc)
        return translate(rc);
    *value = span(v);
    return FC_OK;
}

/* Of a writer, the rows as they were committed. */
static void lmdb_prefetch(struct fc_txn *base, enum fc_table table, const struct fc_kv_keys *keys)
{
    const struct lmdb_txn *txn = (const struct lmdb_txn *)base;
    struct fc_lmdb_map map = {.data = fc_lmdb_advice_mapped(&txn->lmdb->advice)};
    MDB_val row, name = val(fc_span_str(table_names[table]));
    if (!map.data || mdb_get(txn->txn, txn->lmdb->names, &name, &row))
        return;
    map.page_bytes = (uint32_t)sysconf(_SC_PAGESIZE);
    map.pages = used_bytes(txn->lmdb) / map.page_bytes;
    fc_lmdb_prefetch(&map, span(row), keys);
}

static void count_change(struct lmdb_txn *txn)
{
    if (++txn->changes == PASS_CHANGES)
        fc_lmdb_advice_pass(&txn->lmdb->advice, true);
}

static void note_change(const struct lmdb_txn *txn, const struct fc_journal_change *change)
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
    int rc = row->deleted ? mdb_del(txn->txn, dbi, &key, NULL) : put_row(txn->txn, dbi, row);
    if (rc == MDB_NOTFOUND && row->deleted)
        return FC_E_MISSING;
    return rc ? fail(txn, rc) : FC_OK;
}

static enum fc_err write_overlay(struct lmdb_txn *txn, enum fc_table table,
                                 const struct fc_overlay_row *row)
{
    struct fc_span old;
    enum fc_err err = lmdb_get(&txn->base, table, row->key, &old);
    if (err == FC_E_MISSING && row->deleted)
        return err;
    txn->added[table] += row->deleted ? -1 : err == FC_E_MISSING;
    if (err && err != FC_E_MISSING)
        return txn->failed = err;
    if (!txn->view.overlay)
        txn->view.overlay = fc_lmdb_deferred_begin(&txn->lmdb->deferred, mdb_txn_id(txn->txn));
    return txn->failed =
               txn->view.overlay ? fc_overlay_write(txn->view.overlay, table, row) : FC_E_NOMEM;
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
    enum fc_err err =
        txn->defers ? write_overlay(txn, table, &row) : write_direct(txn, table, &row);
    if (err)
        return err;
    note_change(txn, &(struct fc_journal_change){(uint8_t)table, row.deleted, row.key, row.value});
    return txn->defers && changes->failed ? fail(txn, ENOMEM) : FC_OK;
}

static enum fc_err lmdb_put(struct fc_txn *base, enum fc_table table, struct fc_span key,
                            struct fc_span value, bool append)
{
    return write_row((struct lmdb_txn *)base, table,
                     (struct fc_overlay_row){.key = key, .value = value, .appended = append});
}

static enum fc_err lmdb_del(struct fc_txn *base, enum fc_table table, struct fc_span key)
{
    return write_row((struct lmdb_txn *)base, table,
                     (struct fc_overlay_row){.key = key, .deleted = true});
}

static enum fc_err lmdb_clear(struct fc_txn *base, enum fc_table table)
{
    struct lmdb_txn *txn = (struct lmdb_txn *)base;
    assert(txn->write);
    if (txn->defers && !txn->failed)
        txn->failed = stop_deferring(txn);
    if (txn->failed)
        return txn->failed;
    do /* it reads the whole table, so it counts as a pass */
        count_change(txn);
    while (txn->changes < PASS_CHANGES);
    if (txn->lmdb->journal) /* as for changes that do not fit: the commit syncs the data file */
        txn->lmdb->changes.failed = true;
    if (txn->lmdb->written)
        txn->lmdb->written(txn->lmdb->written_ctx, table, fc_span("", 0));
    int rc = mdb_drop(txn->txn, txn->lmdb->tables[table], 0);
    return rc ? fail(txn, rc) : FC_OK;
}

/* Before its first write a transaction needs no mark: it can begin again. */
static bool lmdb_mark(struct fc_txn *base)
{
    const struct lmdb_txn *txn = (const struct lmdb_txn *)base;
    return txn->changes == 0 && !txn->cursors;
}

static enum fc_err lmdb_unmark(struct fc_txn *base, bool undo)
{
    struct lmdb_txn *txn = (struct lmdb_txn *)base;
    if (!undo || txn->failed || txn->changes == 0)
        return txn->failed;
    assert(!txn->cursors);
    if (txn->changes >= PASS_CHANGES)
        fc_lmdb_advice_pass(&txn->lmdb->advice, false);
    txn->changes = 0;
    fc_buf_clear(&txn->lmdb->changes);
    if (txn->defers) {
        if (txn->view.overlay)
            fc_overlay_abort(txn->view.overlay);
        memset(txn->added, 0, sizeof txn->added);
        return FC_OK;
    }
    mdb_txn_abort(txn->txn);
    txn->txn = NULL; /* which the library refuses to work on */
    int rc = mdb_txn_begin(txn->lmdb->env, NULL, 0, &txn->txn);
    return rc ? fail(txn, rc) : FC_OK;
}

/* cursors */

static enum fc_err lmdb_cursor_open(struct fc_txn *base, enum fc_table table,
                                    struct fc_kv_cursor **cursor)
{
    struct lmdb_txn *txn = (struct lmdb_txn *)base;
    struct lmdb_cursor *made = malloc(sizeof *made);
    if (!made)
        return FC_E_NOMEM;
    int rc = mdb_cursor_open(txn->txn, txn->lmdb->tables[table], &made->cursor);
    if (rc) {
        free(made);
        return translate(rc);
    }
    made->base.ops = &lmdb_ops;
    made->txn = txn;
    made->table = table;
    made->place = PLACE_START;
    made->on_row = false;
    made->steps = 0;
    made->prev = NULL;
    made->next = txn->cursors;
    if (made->next)
        made->next->prev = made;
    txn->cursors = made;
    *cursor = &made->base;
    return FC_OK;
}

static void stand_at(struct lmdb_cursor *cursor, struct fc_span key)
{
    cursor->place = PLACE_KEY;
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
    return rc ? translate(rc) : stand_on(cursor, key, data, found, value);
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

static enum fc_err lmdb_seek(struct fc_kv_cursor *base, struct fc_span key, struct fc_span *found,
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

static enum fc_err lmdb_next(struct fc_kv_cursor *base, struct fc_span *found,
                             struct fc_span *value)
{
    struct lmdb_cursor *cursor = (struct lmdb_cursor *)base;
    struct fc_span at = fc_span(cursor->key, cursor->key_len);
    if (is_cut(cursor->txn))
        return FC_E_CLOSED;
    MDB_val k = {0}, v = {0};
    int rc;
    if (cursor->steps < PASS_STEPS && ++cursor->steps == PASS_STEPS)
        fc_lmdb_advice_pass(&cursor->txn->lmdb->advice, true);
    if (cursor->place == PLACE_START) {
        look_ahead(cursor, fc_span("", 0), false);
        rc = mdb_cursor_get(cursor->cursor, &k, &v, MDB_FIRST);
    } else if (cursor->on_row && cursor->changes == cursor->txn->changes) {
        rc = mdb_cursor_get(cursor->cursor, &k, &v, MDB_NEXT);
    } else {
        look_ahead(cursor, at, true);
        rc = move_to(cursor, at, &k, &v);
        if (!rc && fc_span_eq(span(k), at))
            rc = mdb_cursor_get(cursor->cursor, &k, &v, MDB_NEXT);
    }
    return merge_forward(cursor, rc, k, v, found, value);
}

static enum fc_err lmdb_seek_before(struct fc_kv_cursor *base, struct fc_span key,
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
    cursor->place = PLACE_START;
    cursor->on_row = false;
    return translate(rc);
}

/* readers on other threads */

static enum fc_err lmdb_reader_open(struct fc_kv *kv, struct fc_kv_reader **out)
{
    struct lmdb *lmdb = (struct lmdb *)kv;
    struct lmdb_reader *reader = calloc(1, sizeof *reader);
    if (!reader)
        return FC_E_NOMEM;
    reader->base.ops = reader->at.base.ops = &lmdb_ops;
    reader->at.lmdb = lmdb;
    pthread_mutex_lock(&lmdb->readers_mutex);
    reader->next = lmdb->readers;
    if (reader->next)
        reader->next->prev = reader;
    lmdb->readers = reader;
    pthread_mutex_unlock(&lmdb->readers_mutex);
    *out = &reader->base;
    return FC_OK;
}

static void lmdb_reader_close(struct fc_kv_reader *base)
{
    struct lmdb_reader *reader = (struct lmdb_reader *)base;
    struct lmdb *lmdb = reader->at.lmdb;
    pthread_mutex_lock(&lmdb->readers_mutex);
    if (reader->prev)
        reader->prev->next = reader->next;
    else
        lmdb->readers = reader->next;
    if (reader->next)
        reader->next->prev = reader->prev;
    mdb_txn_abort(reader->at.txn);
    pthread_mutex_unlock(&lmdb->readers_mutex);
    free(reader);
}

/* A flush may come between the library's snapshot and the overlay's: then both are taken again. */
static int take_snapshot(struct lmdb_txn *at)
{
    struct lmdb *lmdb = at->lmdb;
    int rc =
        at->txn ? mdb_txn_renew(at->txn) : mdb_txn_begin(lmdb->env, NULL, MDB_RDONLY, &at->txn);
    while (!rc &&
           !fc_lmdb_deferred_view(&lmdb->deferred, mdb_txn_id(at->txn), &at->view, &at->number)) {
        mdb_txn_reset(at->txn);
        rc = mdb_txn_renew(at->txn);
    }
    return rc;
}

static enum fc_err lmdb_reader_begin(struct fc_kv_reader *base, struct fc_txn **txn)
{
    struct lmdb_reader *reader = (struct lmdb_reader *)base;
    struct lmdb *lmdb = reader->at.lmdb;
    fc_lmdb_gate_enter(&lmdb->gate);
    int rc = lmdb->env && !lmdb->must_reopen ? take_snapshot(&reader->at) : EIO;
    if (rc) {
        fc_lmdb_gate_leave(&lmdb->gate);
        return translate(rc);
    }
    reader->at.cut = false;
    *txn = &reader->at.base;
    return FC_OK;
}

static void lmdb_reader_cut(struct fc_kv_reader *base)
{
    ((struct lmdb_reader *)base)->at.cut = true;
}

static void lmdb_reader_end(struct fc_kv_reader *base)
{
    struct lmdb_reader *reader = (struct lmdb_reader *)base;
    close_cursors(&reader->at);
    mdb_txn_reset(reader->at.txn);
    fc_overlay_release(reader->at.view.overlay);
    reader->at.view.overlay = NULL;
    fc_lmdb_gate_leave(&reader->at.lmdb->gate);
}

static uint64_t lmdb_number(const struct fc_txn *base)
{
    return ((const struct lmdb_txn *)base)->number;
}

/* the whole store */

static enum fc_err lmdb_stat(struct fc_kv *kv, struct fc_kv_stat *stat)
{
    struct lmdb *lmdb = (struct lmdb *)kv;
    struct fc_txn *txn;
    enum fc_err err = lmdb_begin(kv, false, &txn);
    if (err)
        return err;
    for (unsigned i = 0; i < FC_TABLE_COUNT && !err; i++) {
        MDB_stat table;
        err = translate(mdb_stat(((struct lmdb_txn *)txn)->txn, lmdb->tables[i], &table));
        if (!err)
            stat->rows[i] = table.ms_entries + (uint64_t)lmdb->deferred.added[i];
    }
    lmdb_abort(txn);
    stat->used_bytes = used_bytes(lmdb);
    stat->map_bytes = lmdb->map_bytes;
    return err;
}

static enum fc_err lmdb_reserve(struct fc_kv *kv, uint64_t bytes)
{
    struct lmdb *lmdb = (struct lmdb *)kv;
    assert(!lmdb->open);
    if (bytes > map_limit(lmdb) / 4)
        return FC_E_FULL;
    enum fc_err err = is_unusable(lmdb) ? reopen(lmdb) : FC_OK;
    if (!err && !has_room(lmdb, bytes * 2))
        err = flush_or_replay(lmdb);
    if (!err)
        err = grow_when_idle(lmdb);
    if (!err) /* twice: a changed row takes a whole page, and splits leave pages half empty */
        err = grow_for(lmdb, bytes * 2);
    return !err && lmdb->map_bytes - used_bytes(lmdb) < bytes ? FC_E_FULL : err;
}

/* No page of the last commit is written anew while a reader holds that one or an earlier; only its
 * head may be half written when it is read. */
static enum fc_err lmdb_check(struct fc_kv *kv)
{
    const struct lmdb *lmdb = (const struct lmdb *)kv;
    enum fc_err err = fc_lmdb_pages_check(lmdb->data, FC_LMDB_PAGES_ALL);
    return err == FC_E_CORRUPT ? fc_lmdb_pages_check(lmdb->data, FC_LMDB_PAGES_ALL) : err;
}

/* Damage is not copied: the library would follow it. */
static enum fc_err lmdb_copy(struct fc_kv *kv, int fd)
{
    struct lmdb *lmdb = (struct lmdb *)kv;
    MDB_txn *held = NULL;
    int unflushed = lmdb->flush_error;
    if (unflushed)
        return unflushed == ENOSPC ? FC_E_FULL : FC_E_IO;
    fc_lmdb_gate_enter(&lmdb->gate);
    int rc =
        lmdb->env && !lmdb->must_reopen ? mdb_txn_begin(lmdb->env, NULL, MDB_RDONLY, &held) : EIO;
    enum fc_err err = rc ? translate(rc) : lmdb_check(kv);
    fc_lmdb_advice_pass(&lmdb->advice, true);
    if (!err)
        err = translate(mdb_env_copyfd2(lmdb->env, fd, MDB_CP_COMPACT));
    fc_lmdb_advice_pass(&lmdb->advice, false);
    mdb_txn_abort(held);
    fc_lmdb_gate_leave(&lmdb->gate);
    return err;
}

static enum fc_err lmdb_backup(struct fc_kv *kv, const char *path)
{
    int fd;
    enum fc_err err = fc_lmdb_draft_open(path, &fd);
    return err ? err : fc_lmdb_draft_close(path, fd, lmdb_copy(kv, fd));
}

static void lmdb_close(struct fc_kv *kv)
{
    struct lmdb *lmdb = (struct lmdb *)kv;
    assert(!lmdb->open && !lmdb->readers);
    fc_lmdb_gate_finish(&lmdb->gate);
    fc_lmdb_advice_finish(&lmdb->advice);
    pthread_mutex_destroy(&lmdb->readers_mutex);
    if (lmdb->journal && !is_unusable(lmdb))
        (void)flush(lmdb);
    if (lmdb->journal)
        (void)!fc_journal_settle(lmdb->journal); /* else whoever opens the store next does */
    fc_lmdb_deferred_finish(&lmdb->deferred);
    close_env(lmdb);
    fc_buf_finish(&lmdb->changes);
    if (lmdb->owner >= 0)
        close(lmdb->owner);
    free(lmdb->dir);
    free(lmdb->data);
    free(lmdb);
}

static const struct fc_kv_ops lmdb_ops = {
    .begin = lmdb_begin,
    .commit = lmdb_commit,
    .abort = lmdb_abort,
    .get = lmdb_get,
    .put = lmdb_put,
    .del = lmdb_del,
    .clear = lmdb_clear,
    .prefetch = lmdb_prefetch,
    .cursor_open = lmdb_cursor_open,
    .cursor_close = lmdb_cursor_close,
    .seek = lmdb_seek,
    .next = lmdb_next,
    .seek_before = lmdb_seek_before,
    .stat = lmdb_stat,
    .reserve = lmdb_reserve,
    .backup = lmdb_backup,
    .copy = lmdb_copy,
    .check = lmdb_check,
    .close = lmdb_close,
    .number = lmdb_number,
    .reader_open = lmdb_reader_open,
    .reader_close = lmdb_reader_close,
    .reader_begin = lmdb_reader_begin,
    .reader_end = lmdb_reader_end,
    .reader_cut = lmdb_reader_cut,
    .mark = lmdb_mark,
    .unmark = lmdb_unmark,
};

static enum fc_err open_dir(struct lmdb *lmdb, bool create, struct fc_lmdb_damage *damage)
{
    enum fc_err err = FC_OK;
    if (create) {
        err = fc_lmdb_make_dir(lmdb->dir);
        err = err == FC_E_KNOWN ? FC_OK : err;
    } else if (access(lmdb->data, F_OK)) {
        err = fc_lmdb_errno(errno);
    }
    if (!err)
        err = fc_lmdb_lock(lmdb->dir, &lmdb->owner);
    bool interrupted = false; /* a rewrite was, perhaps during its switch */
    if (!err)
        err = fc_lmdb_flag_get(lmdb->dir, FC_LMDB_SPARE, &interrupted);
    if (interrupted) /* if it stays, the next rewrite reports why */
        (void)!fc_lmdb_spare_remove(lmdb->dir);
    if (!err && access(lmdb->data, F_OK))
        err = errno == ENOENT && create ? create_data(lmdb) : fc_lmdb_errno(errno);
    lmdb->dir_unsynced = interrupted;
    return err ? err : open_data(lmdb, damage);
}

static uint64_t first_map_bytes(const struct fc_kv_lmdb_config *config)
{
    uint64_t bytes = config->map_bytes ? config->map_bytes : map_bytes_default;
    if (config->map_bytes_max && bytes > config->map_bytes_max)
        bytes = config->map_bytes_max;
    return bytes < map_bytes_least ? map_bytes_least : bytes;
}

enum fc_err fc_kv_lmdb_open(const struct fc_kv_lmdb_config *config, struct fc_kv **kv)
{
    *kv = NULL;
    struct lmdb *lmdb = calloc(1, sizeof *lmdb);
    if (!lmdb)
        return FC_E_NOMEM;
    lmdb->base.ops = &lmdb_ops;
    fc_lmdb_gate_init(&lmdb->gate);
    fc_lmdb_advice_init(&lmdb->advice);
    lmdb->large_bytes = config->large_bytes ? config->large_bytes : large_bytes_default;
    (void)pthread_mutex_init(&lmdb->readers_mutex, NULL); /* has nothing to fail at */
    lmdb->owner = -1;
    lmdb->flags = MDB_NOSUBDIR | MDB_NOTLS | (config->unsynced ? MDB_NOSYNC : 0);
    lmdb->journaled = config->journal && !config->unsynced;
    lmdb->defers = lmdb->journaled && config->defers;
    lmdb->direct_left = lmdb->direct_commits = config->direct_commits;
    fc_lmdb_deferred_init(&lmdb->deferred);
    lmdb->map_bytes = first_map_bytes(config);
    lmdb->map_bytes_max = config->map_bytes_max;
    lmdb->dir = strdup(config->path);
    lmdb->data = fc_path_join(config->path, FC_LMDB_DATA);
    enum fc_err err =
        lmdb->dir && lmdb->data ? open_dir(lmdb, config->create, config->damage) : FC_E_NOMEM;
    if (err) {
        lmdb_close(&lmdb->base);
        return err;
    }
    *kv = &lmdb->base;
    return FC_OK;
}

enum fc_err fc_kv_lmdb_flush(struct fc_kv *kv)
{
    struct lmdb *lmdb = (struct lmdb *)kv;
    if (kv->ops != &lmdb_ops || !lmdb->deferred.view.overlay)
        return FC_OK;
    assert(!lmdb->writer);
    enum fc_err err = prepare(lmdb, false);
    lmdb->flush_error = err ? EIO : 0;
    return err ? err : flush_or_replay(lmdb);
}

enum fc_err fc_kv_lmdb_tick(struct fc_kv *kv, uint64_t now_us)
{
    struct lmdb *lmdb = (struct lmdb *)kv;
    assert(kv->ops == &lmdb_ops);
    if (now_us < lmdb->tick_us)
        return FC_OK;
    lmdb->tick_us = now_us + TICK_US;
    lmdb->direct_left +=
        lmdb->deferred.view.commit == 0 && lmdb->direct_left < lmdb->direct_commits;
    return fc_kv_lmdb_flush(kv);
}

/* the spare store */

const char *fc_kv_lmdb_directory(const struct fc_kv *kv)
{
    assert(kv->ops == &lmdb_ops);
    return ((const struct lmdb *)kv)->dir;
}

enum fc_err fc_kv_lmdb_spare_open(struct fc_kv *kv,
                                  void (*written)(void *ctx, enum fc_table table,
                                                  struct fc_span key),
                                  void *ctx, struct fc_kv **spare)
{
    *spare = NULL;
    if (kv->ops != &lmdb_ops)
        return FC_E_ARG;
    struct lmdb *lmdb = (struct lmdb *)kv;
    if (lmdb->written)
        return FC_E_LOCKED;
    enum fc_err err = fc_kv_lmdb_flush(kv); /* and nothing is deferred while there is a spare */
    if (err)
        return err;
    char *path = fc_path_join(lmdb->dir, FC_LMDB_SPARE);
    const struct fc_kv_lmdb_config config = {
        .path = path,
        .create = true,
        .map_bytes = lmdb->map_bytes < map_bytes_default ? lmdb->map_bytes : 0,
        .map_bytes_max = lmdb->map_bytes_max,
        .unsynced = (lmdb->flags & MDB_NOSYNC) != 0};
    err = path ? fc_lmdb_spare_remove(lmdb->dir) : FC_E_NOMEM;
    if (!err)
        err = fc_kv_lmdb_open(&config, spare);
    free(path);
    if (err) {
        (void)!fc_lmdb_spare_remove(lmdb->dir);
        return err;
    }
    lmdb->written = written;
    lmdb->written_ctx = ctx;
    return FC_OK;
}

void fc_kv_lmdb_spare_discard(struct fc_kv *kv, struct fc_kv *spare)
{
    struct lmdb *lmdb = (struct lmdb *)kv;
    lmdb->written = NULL;
    fc_kv_close(spare);
    (void)!fc_lmdb_spare_remove(lmdb->dir); /* else the next open or rewrite does */
}

static enum fc_err last_number(struct fc_kv *kv, uint64_t *number)
{
    struct fc_txn *txn;
    enum fc_err err = lmdb_begin(kv, false, &txn);
    if (err)
        return err;
    *number = lmdb_number(txn);
    lmdb_abort(txn);
    return FC_OK;
}

/* The journal goes first: its records hold removed rows, and name pages of the old file. */
enum fc_err fc_kv_lmdb_spare_switch(struct fc_kv *kv, struct fc_kv *spare)
{
    struct lmdb *lmdb = (struct lmdb *)kv;
    uint64_t number = 0, spare_number = 0;
    assert(!lmdb->open);
    enum fc_err err = last_number(kv, &number);
    if (!err)
        err = last_number(spare, &spare_number);
    if (!err && lmdb->journal)
        err = translate(fc_journal_settle(lmdb->journal));
    fc_kv_close(spare);
    if (!err) {
        suspend(lmdb);
        err = fc_lmdb_spare_move(lmdb->dir);
        lmdb->dir_unsynced = !err;
        if (!err)
            fc_lmdb_deferred_renumber(&lmdb->deferred, number - spare_number);
        enum fc_err resumed = resume(lmdb);
        err = err ? err : resumed;
    }
    fc_kv_lmdb_spare_discard(kv, NULL);
    return err;
}
