/* Write-ahead journal in front of a copy-on-write store.
 *
 * Committing one entry changes about thirty pages all over the store's file and waits for the disk
 * twice. With the journal, the changes are written sequentially with one sync; the store then
 * commits without a sync, and its pages are flushed in the background (store/kv/journal/journal.c).
 *
 * A power cut may therefore leave any mixture of those pages. But each record names a base: an
 * earlier commit that is complete on disk and whose pages are pinned against reuse. The next open
 * rolls the store back to the base and replays the later commits. A cleanly closed store has no
 * journal.
 *
 * The store may also defer commits: it keeps their rows in memory (store/kv/journal/overlay.h) and
 * later writes the whole batch to its file as one commit.
 *
 * The store's file carries a mark while the journal exists. It makes older programs refuse the
 * store, and tells recovery whether missing records mean damage.
 *
 * Only for the store's writer. Errors come from errno or from the store's `hold`. */
#ifndef FC_STORE_KV_JOURNAL_JOURNAL_H
#define FC_STORE_KV_JOURNAL_JOURNAL_H

#include "store/kv/journal/records.h"

/* Changes between NONE and NEEDED always pass through IDLE. */
enum fc_journal_mark {
    FC_JOURNAL_NONE,   /* closed cleanly, or written by version 0.2, which sets no mark */
    FC_JOURNAL_IDLE,   /* the store is complete without the journal, whatever that holds */
    FC_JOURNAL_NEEDED, /* the journal holds a record for every commit after its base */
};

struct fc_journal_store {
    const char *dir; /* outlives the journal */
    int fd;          /* of the store's own file */
    void *ctx;
    /* Returns the state after the last commit, and pins the pages of that and later commits until
     * `*held` is released. */
    int (*hold)(void *ctx, struct fc_journal_state *state, void **held);
    void (*release)(void *held);
    int (*mark)(int fd, enum fc_journal_mark mark); /* writes it, without a sync */
};

struct fc_journal;
/* For a store that has none. NULL: out of memory. */
struct fc_journal *fc_journal_create(const struct fc_journal_store *store);
/* Leaves the file as it is, like a crash. NULL is fine. */
void fc_journal_destroy(struct fc_journal *journal);

/* Call before each commit that changes something. `*noted`: the changes are on disk, and the store
 * should commit without a sync; otherwise it must sync itself. After an error it must not commit.
 */
FC_MUST_USE int fc_journal_begin(struct fc_journal *journal, const struct fc_buf *changes,
                                 bool *noted);
/* Call after the commit, unless the call above failed. */
void fc_journal_end(struct fc_journal *journal, bool committed);

/* Adds a commit to the batch. `*noted`: it is on disk; otherwise there is no room for it. The next
 * fc_journal_begin, with no changes, is for the commit of the batch; if that fails, the batch stays
 * in the journal and it can be tried again. */
FC_MUST_USE int fc_journal_defer(struct fc_journal *journal, const struct fc_buf *changes,
                                 bool *noted);

/* Syncs the store, removes the journal file and the mark, and releases all pinned pages. With an
 * uncommitted batch, the journal fails instead. */
FC_MUST_USE int fc_journal_settle(struct fc_journal *journal);
/* A sync failed, so nothing more can be committed. The file holds exactly what was committed:
 * destroy the journal and reopen the store. */
bool fc_journal_failed(const struct fc_journal *journal);

/* Reads the journal of a store that was not closed; `left->last` is 0 if there is none. Always
 * finish `left`. */
FC_MUST_USE int fc_journal_read(const char *dir, struct fc_journal_left *left);
/* Removes it durably. Call once the store has all of it on disk, and before any other commit. */
FC_MUST_USE int fc_journal_remove(const char *dir);

#endif
