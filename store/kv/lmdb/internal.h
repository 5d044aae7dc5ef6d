/* What the files of the LMDB backend share. Only they see the library's types. */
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

enum { FORMAT = 1, READERS_MAX = 1024 };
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

static const uint64_t map_bytes_default = (uint64_t)1 << 30;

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
    bool advised; /* of this map */
    unsigned open;
    struct lmdb_txn *writer;
    bool must_grow;           /* a transaction ran out of map */
    bool must_reopen;         /* the environment is not usable */
    struct fc_lmdb_gate gate; /* held shut while any of the above changes that a reader looks at */
    /* Held while the list changes, or its transactions end, or the map moves under them; never
     * for as long as somebody reads: a reader comes and goes while a copy leaves. */
    pthread_mutex_t readers_mutex; /* guards `readers` */
    LIST_HEAD(, lmdb_reader) readers;
    void (*written)(void *ctx, enum fc_table table,
                    struct fc_span key); /* while there is a spare */
    void *written_ctx;
    struct fc_lmdb_deferred deferred;
    bool defers;
    uint32_t direct_left, direct_commits;
    uint64_t tick_us;       /* when the next is due */
    atomic_int flush_error; /* of the last flush, while its commits are missing from the file */
    bool unreplayed; /* the overlay holds the journal of a crash: the disk has no room to replay it
                      */
    bool dir_unsynced; /* a power cut could undo the switch: nothing may be committed */
};

struct lmdb_txn {
    struct fc_txn base;
    struct lmdb *lmdb;
    MDB_txn *txn;
    bool write;
    enum fc_err failed;
    LIST_HEAD(, lmdb_cursor) cursors;
    uint64_t changes; /* how many writes there were, for cursors to notice */
    uint64_t bytes;   /* of the rows that were written */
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
    LIST_ENTRY(lmdb_reader) link;
};

struct lmdb_cursor {
    struct fc_kv_cursor base;
    struct lmdb_txn *txn;
    LIST_ENTRY(lmdb_cursor) link;
    MDB_cursor *cursor;
    enum fc_table table;
    struct fc_overlay_row ahead; /* while `on_row`: the first deferred row after the key */
    bool on_row;                 /* the library's cursor stands on the key... */
    uint64_t changes;            /* ...as long as the transaction's count is this */
    uint32_t steps;              /* from row to row, up to PASS_STEPS */
    size_t key_len;              /* 0: it is before the first row */
    uint8_t key[FC_KV_KEY_BYTES_MAX];
};

static inline MDB_val val(struct fc_span span)
{
    MDB_val val = {.mv_size = span.len};
    const void *data = span.data ? span.data : (const uint8_t *)"";
    memcpy(&val.mv_data, &data, sizeof data); /* the library does not write there */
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

/* -- env.c ------------------------------------------------------------------------------------- */

enum fc_err fc_lmdb_translate(int rc);
uint64_t fc_lmdb_used_bytes(const struct lmdb *lmdb);
uint64_t fc_lmdb_map_limit(const struct lmdb *lmdb);
/* The library does not say where its map is. A value that it hands out lies in a page of it, and a
 * page begins with its number. No transaction is open. */
void fc_lmdb_advise(struct lmdb *lmdb);
bool fc_lmdb_has_room(const struct lmdb *lmdb, uint64_t bytes);
/* Doubles the map until there is room for `bytes` and the margin. */
enum fc_err fc_lmdb_grow_for(struct lmdb *lmdb, uint64_t bytes);
enum fc_err fc_lmdb_grow_when_idle(struct lmdb *lmdb);
int fc_lmdb_apply(const struct lmdb *lmdb, MDB_txn *txn, struct fc_span changes);
void fc_lmdb_close_env(struct lmdb *lmdb);
void fc_lmdb_suspend(struct lmdb *lmdb);
enum fc_err fc_lmdb_resume(struct lmdb *lmdb);
enum fc_err fc_lmdb_reopen(struct lmdb *lmdb);
bool fc_lmdb_is_unusable(const struct lmdb *lmdb);
enum fc_err fc_lmdb_write_error(struct lmdb *lmdb, int rc);
int fc_lmdb_put_row(MDB_txn *txn, MDB_dbi table, const struct fc_overlay_row *row);
int fc_lmdb_flush(struct lmdb *lmdb);
/* If the library has given up or the map is too small, reopening replays the journal instead. */
enum fc_err fc_lmdb_flush_or_replay(struct lmdb *lmdb);
bool fc_lmdb_can_defer(const struct lmdb *lmdb);
enum fc_err fc_lmdb_open_dir(struct lmdb *lmdb, bool create, struct fc_lmdb_damage *damage);
/* Applies and removes the changes that follow the pages of a copy, if there are any. Not synced. */
enum fc_err fc_lmdb_complete_copy(const char *file);
uint64_t fc_lmdb_first_map_bytes(const struct fc_kv_lmdb_config *config);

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

enum fc_err fc_lmdb_prepare(struct lmdb *lmdb, bool write);
enum fc_err fc_lmdb_begin(struct fc_kv *kv, bool write, struct fc_txn **txn);
void fc_lmdb_abort(struct fc_txn *base);
enum fc_err fc_lmdb_commit(struct fc_txn *base);
enum fc_err fc_lmdb_get(struct fc_txn *base, enum fc_table table, struct fc_span key,
                        struct fc_span *value);
/* Of a writer, the rows as they were committed. */
void fc_lmdb_prefetch_rows(struct fc_txn *base, enum fc_table table, const struct fc_kv_keys *keys);
enum fc_err fc_lmdb_put(struct fc_txn *base, enum fc_table table, struct fc_span key,
                        struct fc_span value, bool append);
enum fc_err fc_lmdb_del(struct fc_txn *base, enum fc_table table, struct fc_span key);
enum fc_err fc_lmdb_clear(struct fc_txn *base, enum fc_table table);
/* Before its first write a transaction needs no mark: it can begin again. */
bool fc_lmdb_mark(struct fc_txn *base);
enum fc_err fc_lmdb_unmark(struct fc_txn *base, bool undo);

#endif
