/* Reads the stored verdicts, as of one transaction. The search index gives each entry a document
 * number, and stores one set of such numbers for each verdict. A document that is in no set is
 * pending.
 *
 * The sets are stored with a stamp, which is a hash of the rule set, the program's version and the
 * build of the index. If any of these changes, the stamp no longer matches, and all documents count
 * as pending. */
#ifndef FC_STORE_DERIVED_RULES_VERDICT_SETS_H
#define FC_STORE_DERIVED_RULES_VERDICT_SETS_H

#include "store/core/replica/state.h"
#include "store/derived/rules/verdict.h"
#include "store/index/postings/verdict_rows.h"

static_assert((int)FC_VERDICT_SETS == (int)FC_VERDICT_PENDING, "every verdict has a set");

struct fc_verdict_sets { /* must not be moved */
    struct fc_replica *replica;
    bool has_rules;
    struct fc_hash rules; /* the hash of the rule set in force */
    struct fc_hash stamp; /* identifies the rules, the release and the index */
    struct fc_txn *txn;   /* from fc_index_view; NULL without rules or a usable index */
    bool current;         /* the stored rows have that stamp; otherwise all is pending */
    /* These two are private. `txn` may point into them, which is why the struct must not be
     * moved. */
    struct fc_replica_read read;
    struct fc_kv_prefix_view side;
};

/* Opens the sets in a read transaction, unless there are no rules. End them even after a
 * failure. */
enum fc_err fc_verdict_sets_begin(struct fc_verdict_sets *sets, struct fc_replica *replica);

/* Opens the sets in the caller's transaction, which comes from fc_index_view. Do not end them. */
enum fc_err fc_verdict_sets_open_in_txn(struct fc_verdict_sets *sets, struct fc_replica *replica,
                                        struct fc_txn *txn);
void fc_verdict_sets_end(struct fc_verdict_sets *sets);

/* Computes the current stamp, from memory only. Returns false if there are no rules, or no usable
 * index. */
bool fc_verdict_stamp(const struct fc_replica *replica, struct fc_hash *stamp);

/* Reads one document's verdict. */
enum fc_err fc_verdict_sets_get(const struct fc_verdict_sets *sets, uint32_t doc,
                                enum fc_verdict *out);

/* Adds the documents that searches can find to `docs`. `generation` selects the feed with that
 * generation number, and 0 selects all feeds. */
enum fc_err fc_verdict_sets_add_visible(const struct fc_verdict_sets *sets, uint32_t generation,
                                        struct fc_docs *docs);

/* Keeps those of `docs` that have this verdict. */
enum fc_err fc_verdict_sets_keep(const struct fc_verdict_sets *sets, enum fc_verdict verdict,
                                 struct fc_docs *docs);

/* Keeps those of `docs` that need validating: the pending ones, except those that wait for their
 * content. */
enum fc_err fc_verdict_sets_keep_due(const struct fc_verdict_sets *sets, struct fc_docs *docs);
/* Counts how many of `docs` have each verdict. */
enum fc_err fc_verdict_sets_count(const struct fc_verdict_sets *sets, const struct fc_docs *docs,
                                  uint64_t counts[FC_VERDICTS]);

#endif
