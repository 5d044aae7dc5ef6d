/* The index rows that store the results of offer jobs (README.md). They are keyed by document
 * number, so a rebuilt index starts without them. After 'E', the keys are:
 *
 * 'k' set, chunk -> documents (enum fc_offer_set)
 * 'f' -> the facts that the last batch saw, sorted by name (facts.h)
 * 'w' page -> for each document, the names that its job looked up (pages.h)
 * 'x' document -> the list of evidence that it carries
 * 'e' name, digest, document -> one piece of that evidence (evidence.h)
 * 'r' document -> its attestations
 * 'a' list, scheme, 0, page -> for each document, when it is attested (periods.h)
 * 'n' serial -> the documents whose facts or attestations a batch changed
 * 's' -> struct fc_offer_counters */
#ifndef FC_STORE_DERIVED_OFFERS_ROWS_H
#define FC_STORE_DERIVED_OFFERS_ROWS_H

#include "store/index/postings/rows.h"
#include "store/index/postings/state.h"

enum fc_offer_row {
    FC_OFFER_ROW_SET = 'k',
    FC_OFFER_ROW_FACTS = 'f',
    FC_OFFER_ROW_WATCHED = 'w',
    FC_OFFER_ROW_CARRIED = 'x',
    FC_OFFER_ROW_EVIDENCE = 'e',
    FC_OFFER_ROW_ATTESTATIONS = 'r',
    FC_OFFER_ROW_PERIODS = 'a',
    FC_OFFER_ROW_CHANGES = 'n',
    FC_OFFER_ROW_COUNTERS = 's',
};

struct fc_index_key fc_offer_key(enum fc_offer_row kind);
struct fc_index_key fc_offer_key_numbered(enum fc_offer_row kind, uint32_t number);
void fc_offer_key_append(struct fc_index_key *key, const void *bytes, size_t len);

/* The row is borrowed from the store, and empty if there is none. */
FC_MUST_USE enum fc_err fc_offer_row_get(struct fc_txn *txn, struct fc_index_key key,
                                         struct fc_span *row);

/* Needs the write transaction. An empty row is deleted. */
FC_MUST_USE enum fc_err fc_offer_row_put(struct fc_index *index, struct fc_index_key key,
                                         struct fc_span row);
FC_MUST_USE enum fc_err fc_offer_rows_exist(struct fc_txn *txn, struct fc_index_key prefix,
                                            bool *exist);

struct fc_offer_counters {
    uint32_t evidence; /* the number of batches that changed evidence */
    uint32_t changes;  /* the serial of the last row of changes */
};

FC_MUST_USE enum fc_err fc_offer_counters_get(struct fc_txn *txn, struct fc_offer_counters *out);
FC_MUST_USE enum fc_err fc_offer_counters_put(struct fc_index *index,
                                              const struct fc_offer_counters *counters);

/* -- sets of documents ------------------------------------------------------------------------- */

enum fc_offer_set {
    FC_OFFERS_SEEN,    /* visible at the last batch */
    FC_OFFERS_ACTIVE,  /* visible and active at the last batch */
    FC_OFFERS_TRACKED, /* have stored results of a job */
    FC_OFFERS_DUE,     /* need a job */
    FC_OFFERS_URGENT,  /* due because an attestation began or ended */
    FC_OFFERS_FRESH,   /* due because they are new */
};

enum { FC_OFFER_SETS = FC_OFFERS_FRESH + 1 };
struct fc_offer_sets { /* all zero: not read */
    struct fc_docs *of[FC_OFFER_SETS];
};

/* Reading and copying both create sets that the caller must finish, even after a failure. */
FC_MUST_USE enum fc_err fc_offer_sets_read(struct fc_txn *txn, struct fc_offer_sets *out);
FC_MUST_USE enum fc_err fc_offer_sets_copy(const struct fc_offer_sets *sets,
                                           struct fc_offer_sets *out);
void fc_offer_sets_finish(struct fc_offer_sets *sets);

/* Changes the stored sets from `before` to `after`, writing only the difference. */
FC_MUST_USE enum fc_err fc_offer_sets_write(struct fc_index *index,
                                            const struct fc_offer_sets *before,
                                            const struct fc_offer_sets *after);

/* Iterates over a set in ascending order. Set `docs` and zero the rest. The set must not change
 * meanwhile. */
struct fc_doc_walk {
    const struct fc_docs *docs;
    uint32_t doc;                  /* set when fc_doc_walk_next returns true */
    uint32_t list[256], count, at; /* private: documents that were read ahead */
};

bool fc_doc_walk_next(struct fc_doc_walk *walk);

#endif
