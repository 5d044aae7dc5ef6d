/* Bringing the stored verdicts up to date, in batches. The store's writer plans a batch, any thread
 * judges it, and the writer stores the results; the catalogue may change between these steps. What
 * is left to do follows from the store, so the work resumes after a crash. */
#ifndef FC_STORE_DERIVED_RULES_BATCH_H
#define FC_STORE_DERIVED_RULES_BATCH_H

#include "store/derived/rules/validate_entry.h"

enum { FC_VERDICT_BATCH_ENTRIES = 2048 };

/* The state of a replica as far as judging depends on it. */
struct fc_verdict_mark {
    struct fc_hash stamp;
    uint64_t arrivals, documents, part_changes;
};
/* Reads only memory. False: there are no rules, or the index is being rebuilt. */
bool fc_verdict_mark(const struct fc_replica *replica, struct fc_verdict_mark *mark);
bool fc_verdict_mark_eq(const struct fc_verdict_mark *a, const struct fc_verdict_mark *b);

struct fc_verdict_batch {        /* all zero is empty */
    struct fc_verdict_mark mark; /* set by the writer, before the batch is judged */
    bool more;                   /* other entries are due as well */
    bool outdated;               /* the stored rows are of other rules */
    struct fc_verdict_item *items;
    size_t count, cap;
};
void fc_verdict_batch_finish(struct fc_verdict_batch *batch);

/* Judges the newest entries that are due, until `enough` (or NULL) returns true after one. Errors
 * of fc_assessor_load and fc_assess. */
FC_MUST_USE enum fc_err fc_verdict_batch_judge(struct fc_verdict_batch *batch,
                                               struct fc_assessor *assessor,
                                               bool (*enough)(void *ctx), void *ctx,
                                               struct fc_error *fault);
/* Stores the results that still hold, in a transaction of its own; none may be open. Sets
 * batch->more if some were dropped. Store errors. */
FC_MUST_USE enum fc_err fc_verdict_batch_store(struct fc_verdict_batch *batch,
                                               struct fc_replica *replica);

/* All batches at once, for a store that no node is running on. Rules that have not arrived or
 * cannot be loaded leave the entries pending. Store errors. */
FC_MUST_USE enum fc_err fc_verdict_catch_up(struct fc_replica *replica);

#endif
