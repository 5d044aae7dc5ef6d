/* Verdicts as sets of the index's documents, as of one transaction. */
#ifndef FC_STORE_DERIVED_RULES_VERDICT_SETS_H
#define FC_STORE_DERIVED_RULES_VERDICT_SETS_H

#include "store/core/replica/state.h"
#include "store/derived/rules/verdict.h"
#include "store/index/postings/verdict_rows.h"

_Static_assert((int)FC_VERDICT_SETS == (int)FC_VERDICT_PENDING, "every verdict has a set");

struct fc_verdict_sets { /* must not be moved */
    struct fc_replica *replica;
    bool has_rules;
    struct fc_hash rules;
    struct fc_hash stamp; /* identifies the rules, the release and the index */
    struct fc_txn *txn;   /* from fc_index_view; NULL without rules or a usable index */
    bool current;         /* the stored rows have that stamp; otherwise all is pending */
    struct fc_replica_read read;
    struct fc_kv_prefix_view side;
};

/* Opens the sets in a read transaction, unless there are no rules. End them even after a
 * failure. */
FC_MUST_USE enum fc_err fc_verdict_sets_begin(struct fc_verdict_sets *sets,
                                              struct fc_replica *replica);

/* Opens the sets in the caller's transaction, which comes from fc_index_view. Do not end them. */
FC_MUST_USE enum fc_err fc_verdict_sets_within(struct fc_verdict_sets *sets,
                                               struct fc_replica *replica, struct fc_txn *txn);
void fc_verdict_sets_end(struct fc_verdict_sets *sets);

/* Computes the current stamp, from memory only. Returns false if there are no rules, or no usable
 * index. */
bool fc_verdict_stamp(const struct fc_replica *replica, struct fc_hash *stamp);

/* Reads one document's verdict. */
FC_MUST_USE enum fc_err fc_verdict_sets_of(const struct fc_verdict_sets *sets, uint32_t doc,
                                           enum fc_verdict *out);

/* Adds the documents that searches find: those of one generation, or of all if it is 0. */
FC_MUST_USE enum fc_err fc_verdict_sets_visible(const struct fc_verdict_sets *sets,
                                                uint32_t generation, struct fc_docs *docs);

/* Keeps those of `docs` that have this verdict. */
FC_MUST_USE enum fc_err fc_verdict_sets_keep(const struct fc_verdict_sets *sets,
                                             enum fc_verdict verdict, struct fc_docs *docs);

/* Keeps those of `docs` that need validating: the pending ones, except those that wait for their
 * content. */
FC_MUST_USE enum fc_err fc_verdict_sets_keep_due(const struct fc_verdict_sets *sets,
                                                 struct fc_docs *docs);
FC_MUST_USE enum fc_err fc_verdict_sets_count(const struct fc_verdict_sets *sets,
                                              const struct fc_docs *docs,
                                              uint64_t counts[FC_VERDICTS]);

#endif
