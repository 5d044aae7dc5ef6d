/* A journal in front of a store that copies pages to change them.
 *
 * A commit of one entry changes some thirty pages all over the store's file, and waits for the disk
 * twice. With the journal it writes its changes side by side and waits once; then the store commits
 * without a sync, and its pages follow when the disk has a moment (store/kv/journal/syncer.h).
 *
 * So a power cut may leave any mixture of those pages. But each record names a base: an earlier
 * commit that is whole on the disk, and whose pages the store is kept from using again. Whoever
 * opens the store next takes it back to the base, and does the commits after it again. A store that
 * was closed has no journal.
 *
 * The store's own file carries a mark for as long as the journal exists. It makes older programs
 * refuse the store, and tells recovery whether missing records mean damage.
 *
 * For the store's writer alone. Errors are those of errno, or of the store's `hold`. */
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
    /* Says what the last commit left, and keeps all pages of that and of later ones as they are
     * until `*held` is released. */
    int (*hold)(void *ctx, struct fc_journal_state *state, void **held);
    void (*release)(void *held);
    int (*mark)(int fd, enum fc_journal_mark mark); /* writes it, without a sync */
};

struct fc_journal;
/* For a store that has none. NULL: out of memory. */
struct fc_journal *fc_journal_create(const struct fc_journal_store *store);
/* Leaves the file as it is, which a crash might have done. NULL is fine. */
void fc_journal_destroy(struct fc_journal *journal);

/* Before each commit that changes something. `*noted`: the changes are on the disk, and the store
 * is to commit without a sync; else it is to sync by itself. After an error it must not commit. */
FC_MUST_USE int fc_journal_begin(struct fc_journal *journal, const struct fc_buf *changes,
                                 bool *noted);
/* After it, unless that failed. */
void fc_journal_end(struct fc_journal *journal, bool committed);

/* Makes the store whole on the disk, removes the file and the mark, and holds nothing of the store
 * any more. */
FC_MUST_USE int fc_journal_settle(struct fc_journal *journal);
/* A sync failed, and nothing can be committed any more. The file holds just what was: destroy the
 * journal, and open the store anew. */
bool fc_journal_failed(const struct fc_journal *journal);

/* What the journal of a store that was not closed holds; `left->last` is 0 where there is none.
 * `left` is to be finished in either case. */
FC_MUST_USE int fc_journal_read(const char *dir, struct fc_journal_left *left);
/* For good, when the store has all of it on the disk, and before it commits anything else. */
FC_MUST_USE int fc_journal_remove(const char *dir);

#endif
