/* Write-ahead journal in front of a copy-on-write store.
 *
 * Committing one entry changes about thirty pages all over the store's file and waits for the disk
 * twice. With the journal, the changes are written sequentially with one sync; the store then
 * commits without a sync, and its pages are flushed in the background (syncer.h).
 *
 * A power cut may therefore leave any mixture of those pages. But each record names a base: an
 * earlier commit that is complete on disk and whose pages are pinned against reuse. The next open
 * rolls the store back to the base and replays the later commits. A cleanly closed store has no
 * journal.
 *
 * The store may also defer commits: it keeps their rows in memory (overlay.h) and later writes the
 * whole batch to its file as one commit.
 *
 * The store's file carries a mark while the journal exists. It makes LMDB's own tools refuse the
 * store, and tells recovery whether missing records mean damage.
 *
 * Only the store's writer may use the journal. Functions that return an int return 0, an errno
 * value, or an error from one of the store's callbacks. */
#ifndef FC_STORE_KV_JOURNAL_JOURNAL_H
#define FC_STORE_KV_JOURNAL_JOURNAL_H

#include "store/kv/journal/records.h"

/* The mark in the store's file. It never changes directly between NONE and NEEDED, but always
 * passes through IDLE. */
enum fc_journal_mark {
    FC_JOURNAL_NONE,   /* closed cleanly, or written by version 0.2, which sets no mark */
    FC_JOURNAL_IDLE,   /* the store is complete without the journal, whatever that holds */
    FC_JOURNAL_NEEDED, /* the journal holds a record for every commit after its base */
};

/* What the journal needs from its store. */
struct fc_journal_store {
    const char *dir; /* outlives the journal */
    int fd;          /* of the store's own file */
    void *ctx;
    /* Returns the state after the last commit, and pins the pages of that and later commits until
     * `*held` is released. */
    int (*pin)(void *ctx, struct fc_journal_state *state, void **held);
    void (*unpin)(void *held);
    /* Writes the mark into the store's file, without a sync. */
    int (*mark)(int fd, enum fc_journal_mark mark);
};

struct fc_journal;

/* Creates the journal of a store that has no journal file. Returns NULL when out of memory. */
struct fc_journal *fc_journal_create(const struct fc_journal_store *store);

/* Frees the journal and leaves its file as it is, like a crash. Accepts NULL. */
void fc_journal_destroy(struct fc_journal *journal);

/* Call before each commit that changes something. If `*journalled` is set, the changes are on disk,
 * and the store should commit without a sync; otherwise it must sync itself. After an error it must
 * not commit. */
[[nodiscard]] int fc_journal_begin(struct fc_journal *journal, const struct fc_buf *changes,
                                   bool *journalled);

/* Call after the store has tried to commit, unless fc_journal_begin failed. */
void fc_journal_end(struct fc_journal *journal, bool committed);

/* Journals a commit that the store keeps in memory, as the next part of the batch. Sets
 * `*journalled` once the changes are on disk. If there is no space for them, returns 0 with
 * `*journalled` false.
 *
 * To write the batch to its own file, the store calls fc_journal_begin with no changes, commits,
 * and calls fc_journal_end. If that commit fails, the batch stays in the journal and the store may
 * try again. */
[[nodiscard]] int fc_journal_defer(struct fc_journal *journal, const struct fc_buf *changes,
                                   bool *journalled);

/* Makes the store complete without the journal: syncs it, removes the journal file and the mark,
 * and releases all pinned pages. If a batch has not been committed yet, returns EIO and puts the
 * journal into the failed state instead. */
[[nodiscard]] int fc_journal_settle(struct fc_journal *journal);

/* Whether a sync has failed, so that nothing more can be committed. The file then holds exactly
 * what was committed: destroy the journal and reopen the store. */
bool fc_journal_failed(const struct fc_journal *journal);

/* Reads the journal of a store that was not closed; `contents->last` is 0 if there is none. Finish
 * `contents` even on failure. */
[[nodiscard]] int fc_journal_read(const char *dir, struct fc_journal_left *contents);

/* Removes the journal file durably. Call once the store has all its commits on disk, and before any
 * other commit. */
[[nodiscard]] int fc_journal_remove(const char *dir);

#endif
