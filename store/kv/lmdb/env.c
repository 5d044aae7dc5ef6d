/* Opening and closing the LMDB environment, including recovery after a crash.
 *
 * A commit that is in the write-ahead journal is written to the data file without a sync, so a
 * crash can leave that file inconsistent. The journal therefore names a "base": an earlier commit
 * that is complete on disk, and whose pages are protected from reuse. It also keeps the base's
 * `head`, which is the contents of LMDB's meta page for that commit. Recovery writes the head back
 * into the file (recovery.h), and this file then replays the journal's commits.
 *
 * While a journal exists, the data file carries a "mark" in its format version field. */
#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <unistd.h>

#include "store/kv/journal/changes.h"
#include "store/kv/journal/records.h"
#include "store/kv/lmdb/files.h"
#include "store/kv/lmdb/internal.h"
#include "store/kv/lmdb/pages.h"
#include "store/kv/lmdb/read_only.h"
#include "store/kv/lmdb/spare.h"
#include "store/util/os/path.h"

static constexpr uint64_t map_bytes_min = (uint64_t)256 << 10;

/* Enough map space for a full journal, even if each change takes a page. */
static constexpr uint64_t replay_map_bytes = (uint64_t)2 << 30;

static enum fc_err open_env(struct lmdb *lmdb, const char *path, unsigned flags)
{
    enum { LOCKS_BYTES = 4096 + 64 * READERS_MAX }; /* a header, and a cache line for each reader */
    flags |= lmdb->flags;
    enum fc_err err = flags & MDB_NOLOCK ? FC_OK : fc_lmdb_reserve_locks(lmdb->dir, LOCKS_BYTES);
    if (err)
        return err;

    int rc = mdb_env_create(&lmdb->env);
    if (!rc)
        rc = mdb_env_set_maxdbs(lmdb->env, FC_TABLE_COUNT);
    if (!rc)
        rc = mdb_env_set_maxreaders(lmdb->env, READERS_MAX);
    if (!rc)
        rc = mdb_env_set_mapsize(lmdb->env, lmdb->map_bytes);
    if (!rc)
        rc = mdb_env_open(lmdb->env, path, flags, 0600);
    if (!rc)
        return FC_OK;
    mdb_env_close(lmdb->env);
    lmdb->env = nullptr;
    return fc_lmdb_translate(rc);
}

static enum fc_err open_tables(struct lmdb *lmdb, MDB_txn *txn, unsigned flags)
{
    int rc = mdb_dbi_open(txn, nullptr, 0, &lmdb->names);
    for (unsigned i = 0; i < FC_TABLE_COUNT && !rc; i++)
        rc = mdb_dbi_open(txn, table_names[i], flags, &lmdb->tables[i]);
    if (rc == MDB_NOTFOUND)
        return FC_E_CORRUPT;
    return fc_lmdb_translate(rc);
}

static enum fc_err check_format(MDB_txn *txn)
{
    MDB_dbi dbi;
    MDB_val value, key = val(fc_span_str(format_name));
    int rc = mdb_dbi_open(txn, nullptr, 0, &dbi);
    if (!rc)
        rc = mdb_get(txn, dbi, &key, &value);
    if (rc)
        return rc == MDB_NOTFOUND ? FC_E_VERSION : fc_lmdb_translate(rc);
    return value.mv_size == 4 && fc_get_be32(value.mv_data) == FORMAT ? FC_OK : FC_E_VERSION;
}

int fc_lmdb_put_format(MDB_txn *txn)
{
    MDB_dbi dbi;
    uint8_t bytes[4];
    fc_put_be32(bytes, FORMAT);
    MDB_val key = val(fc_span_str(format_name)), value = val(fc_span(bytes, sizeof bytes));
    int rc = mdb_dbi_open(txn, nullptr, 0, &dbi);
    return rc ? rc : mdb_put(txn, dbi, &key, &value, 0);
}

/* Checks the format of an environment that was just opened, and opens its tables. With `create`,
 * writes the format and creates the tables. */
static enum fc_err load_tables(struct lmdb *lmdb, bool create)
{
    MDB_txn *txn;
    int rc = mdb_txn_begin(lmdb->env, nullptr, create ? 0 : MDB_RDONLY, &txn);
    if (rc)
        return fc_lmdb_translate(rc);
    enum fc_err err = create ? fc_lmdb_translate(fc_lmdb_put_format(txn)) : check_format(txn);
    if (!err)
        err = open_tables(lmdb, txn, create ? MDB_CREATE : 0);
    if (!err)
        return fc_lmdb_translate(mdb_txn_commit(txn));
    mdb_txn_abort(txn);
    return err;
}

/* Builds the data file under a temporary name, so that it appears with all its tables or not at
 * all. */
static enum fc_err create_data_file(struct lmdb *lmdb)
{
    char *draft = fc_path_join(lmdb->dir, FC_LMDB_DRAFT);
    enum fc_err err = draft ? FC_OK : FC_E_NOMEM;
    if (!err && unlink(draft) && errno != ENOENT)
        err = fc_lmdb_errno(errno);
    if (!err)
        err = open_env(lmdb, draft, MDB_NOLOCK);
    if (err)
        goto out;

    err = load_tables(lmdb, true);
    mdb_env_close(lmdb->env);
    lmdb->env = nullptr;
    if (!err)
        err = fc_lmdb_publish(lmdb->dir); /* renames the draft into place */
    if (err == FC_E_IO && fc_lmdb_is_full(lmdb->dir))
        err = FC_E_FULL;
    if (err)
        unlink(draft);
out:
    free(draft);
    return err;
}

static_assert((int)FC_JOURNAL_HEAD_BYTES == (int)FC_LMDB_HEAD_BYTES, "it keeps one");

/* Journal callback that describes the last commit in `state`, and protects its pages so that it can
 * serve as a base. The pin is a read transaction: LMDB does not reuse a page that a reader might
 * still need. */
static int pin_last_commit(void *ctx, struct fc_journal_state *state, void **pin)
{
    const struct lmdb *lmdb = ctx;
    MDB_txn *txn = nullptr;
    int fd, rc = mdb_env_get_fd(lmdb->env, &fd);
    if (!rc && fc_lmdb_pages_head(fd, &state->number, state->head))
        rc = EIO;
    if (!rc)
        rc = mdb_txn_begin(lmdb->env, nullptr, MDB_RDONLY, &txn);
    *pin = txn;
    return rc;
}

static void unpin_commit(void *pin)
{
    mdb_txn_abort(pin);
}

static enum fc_err start_journal(struct lmdb *lmdb)
{
    struct fc_journal_store store = {.dir = lmdb->dir,
                                     .ctx = lmdb,
                                     .pin = pin_last_commit,
                                     .unpin = unpin_commit,
                                     .mark = fc_lmdb_pages_mark};
    int rc = mdb_env_get_fd(lmdb->env, &store.fd);
    assert(!rc);
    lmdb->journal = fc_journal_create(&store);
    return lmdb->journal ? FC_OK : FC_E_NOMEM;
}

int fc_lmdb_apply_changes(const struct lmdb *lmdb, MDB_txn *txn, struct fc_span changes)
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
        rc = change.deletes ? mdb_del(txn, table, &key, nullptr)
                            : mdb_put(txn, table, &key, &value, 0);
    }
    /* Only successful deletions are journalled, so a row that is not found means damage. */
    return rc == MDB_NOTFOUND ? MDB_CORRUPTED : rc;
}

static int replay_commit(const struct lmdb *lmdb, struct fc_span changes)
{
    MDB_txn *txn;
    int rc = mdb_txn_begin(lmdb->env, nullptr, 0, &txn);
    if (rc)
        return rc;
    rc = fc_lmdb_apply_changes(lmdb, txn, changes);
    if (!rc)
        return mdb_txn_commit(txn);
    mdb_txn_abort(txn);
    return rc;
}

/* Opens the environment of a file that has been rolled back to its base. LMDB refuses a marked
 * file, so the mark is removed for the moment of opening. It is put back even if the opening fails,
 * because the file still depends on the journal. Returns the first error. */
static enum fc_err open_base(struct lmdb *lmdb, const struct fc_lmdb_recovery *recovery)
{
    enum fc_err err = fc_lmdb_recovery_unmark(recovery);
    if (!err)
        err = open_env(lmdb, lmdb->data, MDB_NOSYNC);
    enum fc_err mark_err = fc_lmdb_recovery_mark(recovery);
    if (!err)
        err = mark_err;
    if (err)
        return err;
    return load_tables(lmdb, false);
}

static enum fc_err grow_for_replay(const struct lmdb *lmdb)
{
    return fc_lmdb_translate(
        mdb_env_set_mapsize(lmdb->env, fc_lmdb_used_bytes(lmdb) + replay_map_bytes));
}

/* Replays the commits one by one, so that each gets its old number. A read transaction keeps the
 * base intact, so the replay may be interrupted at any time. */
static enum fc_err replay_journal(struct lmdb *lmdb, const struct fc_lmdb_recovery *recovery)
{
    MDB_txn *base = nullptr;
    enum fc_err err = open_base(lmdb, recovery);
    if (!err)
        err = grow_for_replay(lmdb);
    if (!err)
        err = fc_lmdb_translate(mdb_txn_begin(lmdb->env, nullptr, MDB_RDONLY, &base));
    for (uint32_t i = 0; i < recovery->replay_count && !err; i++)
        err = fc_lmdb_translate(replay_commit(lmdb, fc_buf_span(&recovery->journal.changes[i])));
    mdb_txn_abort(base);
    fc_lmdb_close_env(lmdb);
    return err == FC_E_IO && fc_lmdb_is_full(lmdb->dir) ? FC_E_FULL : err;
}

/* Applies one commit from the journal to the in-memory overlay instead of the file. `base` reads
 * the file, to find out how each change affects its table's row count. */
static enum fc_err replay_into_overlay(struct lmdb *lmdb, MDB_txn *base, struct fc_span changes)
{
    const struct fc_overlay_view next = {lmdb->deferred.view.overlay,
                                         lmdb->deferred.view.commit + 1};
    int64_t added[FC_TABLE_COUNT] = {};
    while (changes.len > 0) {
        struct fc_journal_change change;
        if (!fc_journal_change_take(&changes, &change) || change.table >= FC_TABLE_COUNT)
            return FC_E_CORRUPT;

        struct fc_overlay_row row = fc_overlay_get(next, change.table, change.key);
        MDB_val key = val(change.key), value;
        bool existed =
            row.node ? !row.deleted : !mdb_get(base, lmdb->tables[change.table], &key, &value);
        if (change.deletes && existed)
            added[change.table]--;
        else if (!change.deletes && !existed)
            added[change.table]++;
        row = (struct fc_overlay_row){change.key, change.value, .deleted = change.deletes};
        if (fc_overlay_write(next.overlay, change.table, &row))
            return FC_E_NOMEM;
    }
    fc_lmdb_deferred_commit(&lmdb->deferred, added);
    return FC_OK;
}

/* The fallback for a disk that has no space for the replay. Opens the base for reading, and loads
 * the journal's commits into the overlay. The files stay as a crash leaves them, and the first
 * write that finds free space reopens the store. */
static enum fc_err open_unreplayed(struct lmdb *lmdb, const struct fc_lmdb_recovery *recovery)
{
    MDB_txn *base = nullptr;
    /* Undo the partial replay, by rolling the file back to its base again. */
    enum fc_err err = fc_lmdb_pages_return(recovery->fd, recovery->journal.base.head);
    if (!err)
        err = open_base(lmdb, recovery);
    if (!err)
        err = fc_lmdb_translate(mdb_txn_begin(lmdb->env, nullptr, MDB_RDONLY, &base));
    if (err)
        return err;

    struct fc_overlay *overlay = fc_lmdb_deferred_begin(&lmdb->deferred, mdb_txn_id(base));
    lmdb->unreplayed = true;
    lmdb->flush_error = ENOSPC;
    err = overlay ? FC_OK : FC_E_NOMEM;
    for (uint32_t i = 0; i < recovery->replay_count && !err; i++)
        err = replay_into_overlay(lmdb, base, fc_buf_span(&recovery->journal.changes[i]));
    fc_overlay_release(overlay);
    mdb_txn_abort(base);
    return err;
}

/* Recovers a store that was not closed, or that could not flush when it was. */
static enum fc_err recover(struct lmdb *lmdb, struct fc_lmdb_damage *damage)
{
    struct fc_lmdb_recovery recovery;
    /* When the store is reopened, it may still have an overlay. Drop it, because the replay brings
     * back all its rows. To keep the commit numbers continuous, say how many LMDB commits those
     * rows will become: one for a batch of deferred commits, or one each for the commits that
     * open_unreplayed loaded. */
    fc_lmdb_deferred_flushed(&lmdb->deferred, lmdb->unreplayed ? lmdb->deferred.view.commit : 1);
    lmdb->unreplayed = false;
    lmdb->flush_error = 0;

    enum fc_err err = fc_lmdb_recovery_begin(&recovery, lmdb->dir, lmdb->data, damage);
    bool replays = !err && recovery.replay_count > 0;
    if (replays)
        err = replay_journal(lmdb, &recovery);
    /* If the replay ran out of disk space, open the store without it, except during the repair of a
     * damaged journal. */
    if (!err)
        err = fc_lmdb_recovery_end(&recovery);
    else if (replays && err == FC_E_FULL && !(damage && damage->found))
        err = open_unreplayed(lmdb, &recovery);
    fc_lmdb_recovery_finish(&recovery);
    return err;
}

void fc_lmdb_close_env(struct lmdb *lmdb)
{
    fc_journal_destroy(lmdb->journal);
    lmdb->journal = nullptr;
    if (lmdb->env)
        mdb_env_close(lmdb->env);
    lmdb->env = nullptr;
}

static enum fc_err open_recovered(struct lmdb *lmdb)
{
    enum fc_err err = fc_lmdb_pages_check(lmdb->data, FC_LMDB_PAGES_HEAD);
    if (!err)
        err = open_env(lmdb, lmdb->data, 0);
    if (!err)
        err = load_tables(lmdb, false);
    if (!err && lmdb->journaled)
        return start_journal(lmdb);
    return err;
}

/* Recovers the data file if necessary, and opens it. */
static enum fc_err open_data(struct lmdb *lmdb, struct fc_lmdb_damage *damage)
{
    enum fc_err err = lmdb->dir_unsynced ? fc_lmdb_sync(lmdb->dir) : FC_OK;
    lmdb->dir_unsynced = err != FC_OK;
    if (!err && !lmdb->is_read_only)
        err = recover(lmdb, damage);
    if (!err && !lmdb->unreplayed)
        err = open_recovered(lmdb);
    if (err)
        return err;

    (void)mdb_reader_check(lmdb->env, nullptr); /* clears the slots of dead readers */
    MDB_envinfo info;
    int rc = mdb_env_info(lmdb->env, &info);
    assert(!rc);
    lmdb->map_bytes = info.me_mapsize; /* at least what is used */
    lmdb->must_grow = lmdb->must_reopen = false;
    fc_lmdb_advise(lmdb);
    return FC_OK;
}

void fc_lmdb_suspend(struct lmdb *lmdb)
{
    fc_lmdb_lock_out_readers(lmdb);
    for (struct lmdb_reader *reader = LIST_FIRST(&lmdb->readers); reader;
         reader = LIST_NEXT(reader, link)) {
        mdb_txn_abort(reader->at.txn);
        reader->at.txn = nullptr;
    }
    fc_lmdb_close_env(lmdb);
}

enum fc_err fc_lmdb_resume(struct lmdb *lmdb)
{
    enum fc_err err = open_data(lmdb, nullptr);
    if (err)
        fc_lmdb_close_env(lmdb);
    lmdb->must_reopen = err != FC_OK;
    fc_lmdb_admit_readers(lmdb);
    return err;
}

enum fc_err fc_lmdb_reopen(struct lmdb *lmdb)
{
    /* Sync the data file and remove the journal. If the journal has failed for good, go on
     * regardless: reopening will replay it. */
    int rc = lmdb->journal ? fc_journal_settle(lmdb->journal) : 0;
    if (rc && !fc_journal_failed(lmdb->journal))
        return fc_lmdb_translate(rc);
    fc_lmdb_suspend(lmdb);
    return fc_lmdb_resume(lmdb);
}

bool fc_lmdb_is_unusable(const struct lmdb *lmdb)
{
    return lmdb->must_reopen || (lmdb->journal && fc_journal_failed(lmdb->journal));
}

enum fc_err fc_lmdb_open_dir(struct lmdb *lmdb, bool create, struct fc_lmdb_damage *damage)
{
    enum fc_err err = FC_OK;
    if (create) {
        err = fc_lmdb_make_dir(lmdb->dir);
        if (err == FC_E_KNOWN) /* the directory exists already */
            err = FC_OK;
    } else if (access(lmdb->data, F_OK)) {
        err = fc_lmdb_errno(errno);
    }
    if (!err)
        err = fc_lmdb_lock(lmdb->dir, &lmdb->owner);

    /* A rewrite (rewrite.h) builds a new data file in the subdirectory FC_LMDB_SPARE. If that still
     * exists, the rewrite was interrupted, perhaps between renaming the new file and syncing the
     * directory. */
    bool interrupted = false;
    if (!err)
        err = fc_lmdb_flag_get(lmdb->dir, FC_LMDB_SPARE, &interrupted);
    if (interrupted) /* if this fails, the next rewrite reports why */
        (void)!fc_lmdb_spare_remove(lmdb->dir);

    if (!err && access(lmdb->data, F_OK))
        err = errno == ENOENT && create ? create_data_file(lmdb) : fc_lmdb_errno(errno);
    lmdb->dir_unsynced = interrupted;
    if (err)
        return err;
    return open_data(lmdb, damage);
}

/* Recovers the copy that `lmdb->data` leads to. The journal stays, because the store needs it. */
static enum fc_err recover_copy(struct lmdb *lmdb, struct fc_lmdb_damage *damage)
{
    struct fc_lmdb_recovery recovery;
    enum fc_err err = fc_lmdb_recovery_begin(&recovery, lmdb->dir, lmdb->data, damage);
    if (!err && recovery.replay_count > 0)
        err = replay_journal(lmdb, &recovery);
    if (!err)
        err = fc_lmdb_recovery_unmark(&recovery);
    if (err == FC_E_FULL && damage)
        damage->uncopied = true;
    fc_lmdb_recovery_finish(&recovery);
    return err;
}

/* LMDB's lock file cannot be written either. It is not needed, because the owner's lock keeps other
 * writers out. */
enum fc_err fc_lmdb_open_read_only(struct lmdb *lmdb, bool writable_copy,
                                   struct fc_lmdb_damage *damage)
{
    bool needs_recovery = false;
    lmdb->is_read_only = true;
    lmdb->flags |= MDB_NOLOCK | MDB_NOSYNC;
    enum fc_err err = fc_lmdb_read_only_lock(lmdb->dir, &lmdb->owner);
    if (!err)
        err = fc_lmdb_recovery_is_needed(lmdb->dir, lmdb->data, &needs_recovery);
    if (!err && (needs_recovery || writable_copy)) {
        err = fc_lmdb_read_only_copy(&lmdb->data, &lmdb->copy_fd);
        if (damage)
            damage->uncopied = err != FC_OK;
    }
    if (!err && needs_recovery)
        err = recover_copy(lmdb, damage);
    if (err)
        return err;
    if (!writable_copy)
        lmdb->flags |= MDB_RDONLY;
    return open_data(lmdb, damage);
}

enum fc_err fc_lmdb_complete_copy(const char *file)
{
    struct lmdb copy = {.flags = MDB_NOSUBDIR | MDB_NOLOCK, .map_bytes = map_bytes_min};
    struct fc_buf changes = {};
    int fd = -1;
    enum fc_err err = open_env(&copy, file, MDB_NOSYNC);
    if (!err)
        err = fc_lmdb_translate(mdb_env_get_fd(copy.env, &fd));
    if (!err)
        err = fc_lmdb_cut_tail(fd, fc_lmdb_used_bytes(&copy), &changes);
    if (!err && changes.len > 0) {
        err = load_tables(&copy, false);
        if (!err)
            err = grow_for_replay(&copy);
        if (!err)
            err = fc_lmdb_translate(replay_commit(&copy, fc_buf_span(&changes)));
    }
    fc_lmdb_close_env(&copy);
    fc_buf_finish(&changes);
    return err;
}

uint64_t fc_lmdb_first_map_bytes(const struct fc_kv_lmdb_config *config)
{
    uint64_t bytes = config->map_bytes ? config->map_bytes : map_bytes_default;
    if (config->map_bytes_max && bytes > config->map_bytes_max)
        bytes = config->map_bytes_max;
    return bytes < map_bytes_min ? map_bytes_min : bytes;
}
