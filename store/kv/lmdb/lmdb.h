/* The LMDB backend: one environment, one owning process, every commit on the disk. For one
 * thread, but for its readers (fc_kv_reader_open). Transactions are kept in memory until they end:
 * bound what one of them writes.
 *
 * The map grows by itself, when a write transaction begins or after one met its end, but only while
 * no other transaction is open: readers are waited for. A process that limits the size of its files
 * ignores SIGXFSZ. */
#ifndef FC_STORE_KV_LMDB_LMDB_H
#define FC_STORE_KV_LMDB_LMDB_H

#include "store/kv/core/kv.h"
#include "store/kv/lmdb/recovery.h"

/* What opening does if this process cannot write to the store's files. A copy is an unnamed
 * temporary file (store/util/os/temporary_file.h), so the store itself never changes. */
enum fc_lmdb_if_read_only {
    FC_LMDB_FAIL,
    /* Opens it for reading, and write transactions fail with FC_E_IO. A store that was not closed
     * is recovered in a copy. */
    FC_LMDB_READ,
    FC_LMDB_COPY, /* works in a copy, whose changes are lost on closing; for derived data */
};

struct fc_kv_lmdb_config {
    const char *path;       /* a directory; made with mode 0700 when absent */
    bool create;            /* else FC_E_MISSING when there is no store */
    uint64_t map_bytes;     /* first size of the map, 0 for the default; it grows by itself */
    uint64_t map_bytes_max; /* 0: none */
    bool unsynced;          /* for simulations: commits outlive this process, not the machine */
    bool journal; /* small commits are quicker, for one who makes many (store/kv/journal) */
    /* With a journal: after `direct_commits` small commits, further ones stay in the journal and in
     * memory until their pages are written together. The caller calls fc_kv_lmdb_tick. */
    bool defers;
    uint32_t direct_commits;
    uint64_t
        large_bytes; /* from here on it may not fit memory (store/kv/lmdb/madvise.h); 0: 2 GiB */
    enum fc_lmdb_if_read_only if_read_only; /* only FC_LMDB_FAIL with `journal` */
    bool never_writes; /* `if_read_only` applies even if the files could be written */
    /* NULL, or where to report a damaged journal, and whether to repair it */
    struct fc_lmdb_damage *damage;
};
/* FC_E_LOCKED when another process owns the store or keeps it from recovering; FC_E_VERSION when it
 * was written in a format this program does not read; FC_E_CORRUPT; FC_E_FULL; FC_E_IO; FC_E_NOMEM.
 * A store that has no room to replay its journal opens all the same, and refuses writes until there
 * is. */
enum fc_err fc_kv_lmdb_open(const struct fc_kv_lmdb_config *config, struct fc_kv **kv);

/* Whether the store was opened as `if_read_only` allows. False for another backend. */
bool fc_kv_lmdb_is_read_only(const struct fc_kv *kv);

/* Writes deferred commits to the data file. Not while a writer is open. The errors of fc_kv_commit,
 * which lose nothing here.
 *
 * Call this before fc_kv_copy and fc_kv_backup, which copy the file. If it fails they append the
 * deferred rows, and end with FC_E_AGAIN if a later flush overtakes them. */
enum fc_err fc_kv_lmdb_flush(struct fc_kv *kv);
/* Makes a store of what fc_kv_copy wrote to a draft (store/kv/lmdb/files.h), and closes that. */
enum fc_err fc_kv_lmdb_copy_end(const char *path, int fd, enum fc_err err);
/* Call about once a second, with a monotonic time. Every five seconds it forgets the readers of
 * dead processes, and flushes or else allows one more direct commit, up to `direct_commits`. */
enum fc_err fc_kv_lmdb_tick(struct fc_kv *kv, uint64_t now_us);

const char *fc_kv_lmdb_directory(const struct fc_kv *kv); /* of a store that was opened above */

/* For store/kv/lmdb/rewrite.h, while no transaction is open. Opens an empty spare store, and calls
 * `written` for each later write to `kv`; an empty key stands for a whole table. FC_E_ARG: `kv` is
 * of another backend. FC_E_LOCKED: it has a spare already. */
enum fc_err fc_kv_lmdb_spare_open(struct fc_kv *kv,
                                  void (*written)(void *ctx, enum fc_table table,
                                                  struct fc_span key),
                                  void *ctx, struct fc_kv **spare);
/* Both of these close the spare. The switch makes its data file that of `kv`, durably, once all
 * readers have left; commit numbers go on as before. After an error `kv` has either file. */
void fc_kv_lmdb_spare_discard(struct fc_kv *kv, struct fc_kv *spare);
enum fc_err fc_kv_lmdb_spare_switch(struct fc_kv *kv, struct fc_kv *spare);

#endif
