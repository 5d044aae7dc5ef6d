/* The files around an LMDB environment: its directory, its owner's lock, names that appear only
 * when what they name is whole. */
#ifndef FC_STORE_KV_LMDB_FILES_H
#define FC_STORE_KV_LMDB_FILES_H

#include "store/util/bytes.h"

/* What is in a store's directory. */
#define FC_LMDB_DATA   "data.mdb"
#define FC_LMDB_LOCKS  "data.mdb-lock" /* the library's table of readers */
#define FC_LMDB_DRAFT  "data.mdb.new"  /* becomes data.mdb when complete */
#define FC_LMDB_OWNER  "owner.lock"
#define FC_LMDB_REPAIR "repair.unfinished" /* exists while a damaged journal is being repaired */

/* What an errno of ours or of the library says: FC_E_FULL, FC_E_NOMEM, FC_E_MISSING or FC_E_IO. */
enum fc_err fc_lmdb_errno(int number);
enum fc_err fc_lmdb_sync(const char *path); /* a file or a directory */
/* Makes the directory, 0700, and syncs its parent; an existing one is FC_E_KNOWN. */
enum fc_err fc_lmdb_make_dir(const char *path);
/* FC_E_LOCKED when someone holds it. The lock ends with close(*fd). */
enum fc_err fc_lmdb_lock(const char *dir, int *fd);
/* Allocates the blocks of the library's lock file, which it maps: on a full disk, its first write
 * would raise SIGBUS. Not while this process has the environment open. FC_E_FULL. */
enum fc_err fc_lmdb_reserve_locks(const char *dir, size_t bytes);
/* Whether another process has the environment open; this one must not. `*pid` is 0 if that process
 * is in another container. */
bool fc_lmdb_is_shared(const char *dir, int *pid);
/* Creates an empty file in `dir`, or removes it, and syncs the directory. */
enum fc_err fc_lmdb_flag_set(const char *dir, const char *name, bool set);
enum fc_err fc_lmdb_flag_get(const char *dir, const char *name, bool *set);
/* Syncs the draft, gives it the data file's name, syncs the directory. */
enum fc_err fc_lmdb_publish(const char *dir);
/* A store that is copied to `path` comes into being: its directory, and the draft to write to.
 * FC_E_KNOWN when there is something already. */
enum fc_err fc_lmdb_draft_open(const char *path, int *fd);
/* Publishes what was written, or takes all of it away when `err` says that it is not whole. Returns
 * `err`, or what went wrong here. */
enum fc_err fc_lmdb_draft_close(const char *path, int fd, enum fc_err err);
/* Truncates a file to `len` bytes, and appends what followed to `tail`. */
enum fc_err fc_lmdb_cut_tail(int fd, uint64_t len, struct fc_buf *tail);
/* Whether the disk takes so many more bytes. Quick, unless it is nearly full. */
bool fc_lmdb_has_space(const char *dir, uint64_t bytes);
/* Whether a write that came out short did so for want of room. */
bool fc_lmdb_is_full(const char *dir);

#endif
