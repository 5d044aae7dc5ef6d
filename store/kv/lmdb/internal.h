/* Types and functions shared by the files of the LMDB backend, the only ones that see LMDB's own
 * types. A function that returns an int returns 0, an LMDB error code or an errno value.
 *
 * One thread writes to the store. Other threads read it through "readers" (fc_kv_reader_open). The
 * "map" is LMDB's memory map of the data file, and the "journal" is our write-ahead log in front of
 * that file.
 *
 * A direct commit writes its rows to the data file at once. A deferred commit writes them only to
 * the journal and to the "overlay", a set of rows in memory that hide those of the file. A flush
 * later writes the whole overlay to the file as one commit. */
#ifndef FC_STORE_KV_LMDB_INTERNAL_H
#define FC_STORE_KV_LMDB_INTERNAL_H

#include <lmdb.h>
#include <stdatomic.h>
#include <string.h>
#include <sys/queue.h>

#include "store/kv/journal/journal.h"
#include "store/kv/lmdb/deferred.h"
#include "store/kv/lmdb/gate.h"
#include "store/kv/lmdb/lmdb.h"
#include "store/kv/lmdb/madvise.h"

/* FORMAT is the version of the table layout. */
enum { FORMAT = 1, READERS_MAX = 1024 };

/* After this many steps of a cursor, or writes in a transaction, the access counts as a scan, for
 * which read-ahead is turned on (madvise.h). */
enum { SCAN_STEPS = 256, SCAN_CHANGES = 1024 };

enum {
    /* A transaction with more changes than this is not deferred. */
    DEFERRED_CHANGES_BYTES = 64 * 1024,
    TICK_US = 5 * 1000 * 1000, /* the interval between flushes */
    /* The overlay is flushed at this size, which only aborted writes can make it reach. */
    OVERLAY_BYTES = 8 * 1024 * 1024,
    /* The free map space that deferring needs, because the map cannot grow before the flush. */
    FLUSH_FREE_BYTES = 32 * 1024 * 1024
};

static constexpr uint64_t map_bytes_default = (uint64_t)1 << 30;

/* The key under which FORMAT is stored. It is in LMDB's main database, beside the tables' names. */
static const char format_name[] = "fedcat.format";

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
    char *data; /* the path of the data file */
    int owner;  /* descriptor of the lock file that makes this process the owner */
    /* The files in `dir` cannot be written. `data` may then lead to a copy, which `copy_fd` keeps.
     */
    bool is_read_only;
    int copy_fd;
    MDB_env *env;
    unsigned flags; /* always passed to mdb_env_open */
    MDB_dbi tables[FC_TABLE_COUNT];
    MDB_dbi names; /* LMDB's main database, which lists the tables */

    uint64_t map_bytes;
    uint64_t map_bytes_max; /* 0 for no limit */
    uint64_t large_bytes;   /* the size from which read-ahead is turned off */

    bool journaled;             /* the store is configured to use a journal */
    struct fc_journal *journal; /* exists while a journalled environment is open */
    struct fc_buf changes;      /* the write transaction's changes, encoded for the journal */
    struct fc_lmdb_advice advice;
    /* fc_lmdb_advise has already tried to turn off read-ahead for the current map. */
    bool advised;

    unsigned open;           /* how many transactions are open, not counting readers' */
    struct lmdb_txn *writer; /* the open write transaction, or NULL */
    bool must_grow;          /* a transaction ran out of map space */
    bool must_reopen;        /* the environment is not usable */

    /* A readers-writer lock. It is held exclusively ("shut") to change any member above that
     * readers use. */
    struct fc_lmdb_gate gate;
    /* Held while the list changes, while its transactions are ended, and while the map moves. It is
     * not held during reads, so readers can come and go during a long copy. */
    pthread_mutex_t readers_mutex; /* guards `readers` */
    LIST_HEAD(, lmdb_reader) readers;

    /* Called for each write while the store is being rewritten (rewrite.h); otherwise NULL. */
    void (*written)(void *ctx, enum fc_table table, struct fc_span key);
    void *written_ctx;

    struct fc_lmdb_deferred deferred;
    bool defers; /* commits may be deferred */
    /* A commit is deferred only when `direct_left` is 0. Each journalled direct commit decrements
     * it. While there is nothing to flush, it grows again by one every TICK_US, up to
     * `direct_commits`. Occasional commits are thus direct, and only a run of them is deferred. */
    uint32_t direct_left, direct_commits;
    uint64_t tick_us; /* when the next periodic flush is due */
    /* Why the last flush failed, as an LMDB error code or errno value, or 0 if it succeeded. */
    atomic_int flush_error;
    /* The overlay holds the journal left by a crash, because the disk has no space to replay it. */
    bool unreplayed;
    /* The directory has not been synced since a rewrite replaced the data file. A power cut could
     * bring the old file back, so nothing may be committed. */
    bool dir_unsynced;
};

struct lmdb_txn {
    struct fc_txn base;
    struct lmdb *lmdb;
    MDB_txn *txn;
    bool write;
    enum fc_err failed; /* the first write error; it fails later writes and the commit */
    LIST_HEAD(, lmdb_cursor) cursors;
    uint64_t changes;              /* counts writes, so that cursors notice them */
    uint64_t bytes;                /* of the rows that were written */
    atomic_bool cut;               /* the reader was cancelled: reads fail with FC_E_CLOSED */
    uint64_t number;               /* its commit number (deferred.h) */
    struct fc_overlay_view view;   /* deferred rows, if any, which hide those of `txn` */
    bool defers;                   /* a writer that writes to the overlay: `txn` only reads */
    int64_t added[FC_TABLE_COUNT]; /* such a writer's net change in each table's row count */
    /* The overlay of a writer that has stopped deferring, kept because its caller may still point
     * into it. */
    struct fc_overlay *flushed;
};

struct lmdb_reader {
    struct fc_kv_reader base;
    /* The reader's transaction. `at.txn` is reused from one read to the next, and may be NULL. */
    struct lmdb_txn at;
    LIST_ENTRY(lmdb_reader) link;
};

struct lmdb_cursor {
    struct fc_kv_cursor base;
    struct lmdb_txn *txn;
    LIST_ENTRY(lmdb_cursor) link;
    MDB_cursor *cursor;
    enum fc_table table;
    /* the first overlay row after `key`; valid while `on_row` */
    struct fc_overlay_row next_deferred;
    /* `on_row` says that LMDB's cursor was left on `key`, and `changes` is the transaction's count
     * of writes at that moment. If the count has risen since, the cursor must seek `key` again. */
    bool on_row;
    uint64_t changes;
    uint32_t steps; /* calls of fc_lmdb_next since the last seek, up to SCAN_STEPS */
    size_t key_len; /* 0 before the first row */
    uint8_t key[FC_KV_KEY_BYTES_MAX]; /* the current position */
};

/* val and span convert between our byte strings and LMDB's, without copying the bytes. */
static inline MDB_val val(struct fc_span span)
{
    MDB_val val = {.mv_size = span.len};
    const void *data = span.data ? span.data : (const uint8_t *)"";
    memcpy(&val.mv_data, &data, sizeof data); /* drops const: LMDB does not write there */
    return val;
}

static inline struct fc_span span(MDB_val val)
{
    return fc_span(val.mv_data, val.mv_size);
}

static inline bool is_cut(const struct lmdb_txn *txn)
{
    return atomic_load_explicit(&txn->cut, memory_order_relaxed);
}

/* -- errors.c ---------------------------------------------------------------------------------- */

/* Converts an LMDB error code or an errno value. */
enum fc_err fc_lmdb_translate(int rc);

/* -- map.c ------------------------------------------------------------------------------------- */

uint64_t fc_lmdb_used_bytes(const struct lmdb *lmdb);
uint64_t fc_lmdb_map_limit(const struct lmdb *lmdb);

/* Turns off read-ahead once the store is large (madvise.h). No transaction may be open. */
void fc_lmdb_advise(struct lmdb *lmdb);

/* Whether the map has `bytes` free, plus a safety margin. */
bool fc_lmdb_has_room(const struct lmdb *lmdb, uint64_t bytes);

/* Doubles the map until it has `bytes` and the margin free, or reaches its limit. */
enum fc_err fc_lmdb_grow_for(struct lmdb *lmdb, uint64_t bytes);

/* Doubles the map if a transaction ran out of space and none is open now. */
enum fc_err fc_lmdb_grow_when_idle(struct lmdb *lmdb);

/* Like fc_lmdb_translate, for a failed write. Detects a full disk, and schedules growth for a full
 * map. */
enum fc_err fc_lmdb_write_error(struct lmdb *lmdb, int rc);

/* Waits until nobody reads, and keeps readers out so that the map can be moved or closed. */
void fc_lmdb_lock_out_readers(struct lmdb *lmdb);

void fc_lmdb_admit_readers(struct lmdb *lmdb);

/* -- env.c ------------------------------------------------------------------------------------- */

/* Stores FORMAT under the key `format_name`. */
int fc_lmdb_put_format(MDB_txn *txn);

/* Applies changes in the journal's encoding to `txn`. */
int fc_lmdb_apply_changes(const struct lmdb *lmdb, MDB_txn *txn, struct fc_span changes);
void fc_lmdb_close_env(struct lmdb *lmdb);

/* Waits for the readers to leave and closes the environment. They stay locked out until
 * fc_lmdb_resume. */
void fc_lmdb_suspend(struct lmdb *lmdb);

/* Opens the environment again, with recovery, and lets the readers back in even if that fails. */
enum fc_err fc_lmdb_resume(struct lmdb *lmdb);
enum fc_err fc_lmdb_reopen(struct lmdb *lmdb);

/* Whether the environment must be reopened before it can be used. */
bool fc_lmdb_is_unusable(const struct lmdb *lmdb);

/* Locks the store's directory, creates the data file if needed and allowed, and opens it with
 * recovery. `damage` may be NULL. */
enum fc_err fc_lmdb_open_dir(struct lmdb *lmdb, bool create, struct fc_lmdb_damage *damage);

/* The same for a store that cannot be written. With `writable_copy`, it opens a copy for writing.
 */
enum fc_err fc_lmdb_open_read_only(struct lmdb *lmdb, bool writable_copy,
                                   struct fc_lmdb_damage *damage);

/* A copy of a store can have deferred changes appended after the pages of its data file. Cuts these
 * off `file` and applies them as a commit. Does not sync the file. */
enum fc_err fc_lmdb_complete_copy(const char *file);
/* Returns the size of the map with which a store is opened. */
uint64_t fc_lmdb_first_map_bytes(const struct fc_kv_lmdb_config *config);

/* -- flush.c ----------------------------------------------------------------------------------- */

/* Stores a row. An append that turns out not to be at the table's end becomes an ordinary put. */
int fc_lmdb_put_row(MDB_txn *txn, MDB_dbi table, const struct fc_overlay_row *row);

/* Writes all deferred commits to the data file as one commit. */
int fc_lmdb_flush(struct lmdb *lmdb);

/* Flushes. If LMDB has given up the environment or the map is too small, reopens the store, which
 * replays the journal instead. */
enum fc_err fc_lmdb_flush_or_replay(struct lmdb *lmdb);
bool fc_lmdb_can_defer(const struct lmdb *lmdb);

/* -- cursor.c ---------------------------------------------------------------------------------- */

void fc_lmdb_cursor_close(struct fc_kv_cursor *base);
void fc_lmdb_close_cursors(struct lmdb_txn *txn);
enum fc_err fc_lmdb_cursor_open(struct fc_txn *base, enum fc_table table,
                                struct fc_kv_cursor **cursor);
enum fc_err fc_lmdb_seek(struct fc_kv_cursor *base, struct fc_span key, struct fc_span *found,
                         struct fc_span *value);
enum fc_err fc_lmdb_next(struct fc_kv_cursor *base, struct fc_span *found, struct fc_span *value);
enum fc_err fc_lmdb_seek_before(struct fc_kv_cursor *base, struct fc_span key,
                                struct fc_span *found, struct fc_span *value);

/* -- txn.c ------------------------------------------------------------------------------------- */

/* Gets the environment ready for a new transaction: reopens, flushes or grows it as needed. */
enum fc_err fc_lmdb_prepare(struct lmdb *lmdb, bool write);
enum fc_err fc_lmdb_begin(struct fc_kv *kv, bool write, struct fc_txn **txn);
void fc_lmdb_abort(struct fc_txn *base);
enum fc_err fc_lmdb_commit(struct fc_txn *base);
enum fc_err fc_lmdb_get(struct fc_txn *base, enum fc_table table, struct fc_span key,
                        struct fc_span *value);

/* In a write transaction, this prefetches the rows as they were last committed. */
void fc_lmdb_prefetch_rows(struct fc_txn *base, enum fc_table table, const struct fc_kv_keys *keys);
enum fc_err fc_lmdb_put(struct fc_txn *base, enum fc_table table, struct fc_span key,
                        struct fc_span value, bool append);
enum fc_err fc_lmdb_del(struct fc_txn *base, enum fc_table table, struct fc_span key);
enum fc_err fc_lmdb_clear(struct fc_txn *base, enum fc_table table);

/* Sets a savepoint, or returns false. That works only before the first write, when rolling back
 * just means beginning the transaction again. */
bool fc_lmdb_mark(struct fc_txn *base);

/* Ends the savepoint, and with `undo` rolls back to it. */
enum fc_err fc_lmdb_unmark(struct fc_txn *base, bool undo);

#endif
