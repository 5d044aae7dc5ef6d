/* Crash recovery for a store with a write-ahead journal (journal.h).
 *
 * After a crash, the newest commits in LMDB's data file may be only partly written. The journal
 * names a "base", an earlier commit that is known to be complete, and has a record for each commit
 * since. A "mark" in the data file's first page says whether the file depends on the journal. If it
 * does, recovery rolls the file back to the base, and the records are replayed.
 *
 * The caller (env.c) calls fc_lmdb_recovery_begin, replays the records with LMDB, calls
 * fc_lmdb_recovery_end if all went well, and always calls fc_lmdb_recovery_finish. Every step may
 * be interrupted by another crash. */
#ifndef FC_STORE_KV_LMDB_RECOVERY_H
#define FC_STORE_KV_LMDB_RECOVERY_H

#include "store/kv/core/kv.h"
#include "store/kv/journal/journal.h"

/* A journal is damaged when it lacks a record that the data file needs. Without `repair`, opening
 * such a store fails with FC_E_CORRUPT. With it, the store is rolled back to its last good commit;
 * if there is none, the error is the same and nothing is changed. */
struct fc_lmdb_damage {
    bool repair;
    /* NULL, or called for each change of the lost commits that can still be read. */
    void (*lost_change)(void *ctx, enum fc_table table, struct fc_span key);
    void *ctx;

    /* Results. */
    bool shared;    /* recovery has to wait (FC_E_LOCKED): another process has the data file open */
    int shared_pid; /* that process, or 0 */
    bool uncopied;  /* the store is read-only, and no copy could be made in which to recover it */
    bool found;     /* the journal is damaged, or a repair is unfinished */
    bool resumed;   /* an earlier repair was interrupted; what that one dropped is not counted */
    bool counted;   /* `lost` is exact; otherwise more commits may have been lost */
    uint64_t kept;  /* number of the last good commit */
    uint64_t lost;  /* commits after it */
};

/* Ends a repair. Until then the store opens only with `repair`, so that a crash cannot make the
 * caller skip whatever else a rollback requires. Fails with FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_lmdb_repair_end(const char *dir);

struct fc_lmdb_recovery {
    const char *dir;
    int fd; /* of the data file */
    enum fc_journal_mark mark;
    struct fc_journal_left journal; /* the parsed journal */
    uint32_t replay_count;          /* how many of its records the caller has to replay */
};

/* Sets `*is_needed` unless LMDB can open the file `data` as it is, and finds all commits in it.
 * Changes nothing. Fails with FC_E_CORRUPT, FC_E_VERSION, FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_lmdb_recovery_is_needed(const char *dir, const char *data, bool *is_needed);

/* Rolls the data file back to the commit from which the replay starts. `data` is the path of that
 * file, or of a copy. `damage` may be NULL. Finish `recovery` even on failure. Fails with
 * FC_E_CORRUPT, FC_E_VERSION, FC_E_LOCKED, FC_E_FULL, FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_lmdb_recovery_begin(struct fc_lmdb_recovery *recovery, const char *dir,
                                   const char *data, struct fc_lmdb_damage *damage);

/* LMDB refuses a marked file. So remove the mark before it opens the file for the replay, and set
 * it again afterwards. */
enum fc_err fc_lmdb_recovery_unmark(const struct fc_lmdb_recovery *recovery);
enum fc_err fc_lmdb_recovery_mark(const struct fc_lmdb_recovery *recovery);

/* Syncs the data file, then removes the journal and the mark. */
enum fc_err fc_lmdb_recovery_end(struct fc_lmdb_recovery *recovery);
/* Closes the data file and frees the parsed journal. */
void fc_lmdb_recovery_finish(struct fc_lmdb_recovery *recovery);

#endif
