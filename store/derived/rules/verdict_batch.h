/* Brings the stored verdicts up to date, in batches. The store's writer starts a batch, any thread
 * validates its entries, and the writer stores the results; the catalogue may change between these
 * steps. What is left to do follows from the store, so the work resumes after a crash. */
#ifndef FC_STORE_DERIVED_RULES_VERDICT_BATCH_H
#define FC_STORE_DERIVED_RULES_VERDICT_BATCH_H

#include "store/derived/rules/entry_validator.h"

enum { FC_VERDICT_BATCH_ENTRIES = 2048 };

/* Tells a caller when to run another batch: one may be needed if any of these values has
 * changed. */
struct fc_verdict_mark {
    struct fc_hash stamp; /* a hash of the rules, the release and the build of the index */
    /* These count the accepted records, the indexed documents, and the changes to entries that are
     * parts of a large dataset. */
    uint64_t arrivals, documents, part_changes;
};

/* Reads the mark, from memory only. Returns false if there are no rules, or the index is being
 * rebuilt. */
bool fc_verdict_mark(const struct fc_replica *replica, struct fc_verdict_mark *mark);
bool fc_verdict_mark_eq(const struct fc_verdict_mark *a, const struct fc_verdict_mark *b);

struct fc_verdict_batch {        /* all zero is empty */
    struct fc_verdict_mark mark; /* set by the writer, before the batch is validated */
    bool more;                   /* other entries are due as well */
    /* The stored verdicts have another stamp, so this batch deletes some of them instead of
     * validating entries. */
    bool outdated;
    struct fc_verdict_item *items; /* the results; private */
    size_t count, cap;
};

void fc_verdict_batch_finish(struct fc_verdict_batch *batch);

/* Validates the newest entries that have no verdict yet. `should_stop`, which may be NULL, is
 * called after each entry and can end the batch. Fails if the rules or an entry cannot be loaded
 * (entry_validator.h). */
enum fc_err fc_verdict_batch_validate(struct fc_verdict_batch *batch,
                                      struct fc_entry_validator *validator,
                                      bool (*should_stop)(void *ctx), void *ctx,
                                      struct fc_error *error);

/* Stores the results that still hold, in a transaction of its own, so none may be open. Sets
 * `batch->more` if some were dropped. Returns the store's errors. */
enum fc_err fc_verdict_batch_store(struct fc_verdict_batch *batch, struct fc_replica *replica);

/* Runs batches until none is due, for a store that no node is running on. If the rules have not
 * arrived or cannot be loaded, the entries stay pending. Returns the store's errors. */
enum fc_err fc_verdict_catch_up(struct fc_replica *replica);

#endif
