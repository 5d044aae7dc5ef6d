/* The index rows of this folder (README.md). They are keyed by document number, so a rebuilt index
 * starts without them.
 *
 * 'E' 'k' set, chunk -> documents
 * 'E' 'f' -> the facts that the last batch saw: a name and a value each, by name
 * 'E' 'w' page -> for each document, the names that its job looked up
 * 'E' 'x' document -> the evidence that it has
 * 'E' 'e' scope, identifier, digest, document -> the rest of that evidence
 * 'E' 'r' document -> its attestations
 * 'E' 'a' list, scheme, 0, page -> for each document, the periods in which it is attested
 * 'E' 'n' serial -> the documents whose facts or attestations a batch changed
 * 'E' 's' -> struct fc_offer_counters */
#ifndef FC_STORE_DERIVED_OFFERS_ROWS_H
#define FC_STORE_DERIVED_OFFERS_ROWS_H

#include "store/index/postings/priv.h"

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
    uint32_t evidence; /* batches that changed any */
    uint32_t changes;  /* the serial of the last row of changes */
};
FC_MUST_USE enum fc_err fc_offer_counters_get(struct fc_txn *txn, struct fc_offer_counters *out);
FC_MUST_USE enum fc_err fc_offer_counters_put(struct fc_index *index,
                                              const struct fc_offer_counters *counters);

/* -- sets of documents ------------------------------------------------------------------------- */

enum fc_offer_set {
    FC_OFFERS_SEEN,    /* visible when the last batch looked */
    FC_OFFERS_ACTIVE,  /* of those, with that status */
    FC_OFFERS_TRACKED, /* have rows here */
    FC_OFFERS_DUE,     /* need a job */
    FC_OFFERS_URGENT,  /* of those, because an attestation came or ended */
    FC_OFFERS_FRESH,   /* of those, because they are new */
};
enum { FC_OFFER_SETS = FC_OFFERS_FRESH + 1 };
struct fc_offer_sets { /* all zero: not read */
    struct fc_docs *of[FC_OFFER_SETS];
};
/* After an error, finish them all the same. */
FC_MUST_USE enum fc_err fc_offer_sets_read(struct fc_txn *txn, struct fc_offer_sets *out);
FC_MUST_USE enum fc_err fc_offer_sets_copy(const struct fc_offer_sets *sets,
                                           struct fc_offer_sets *out);
void fc_offer_sets_finish(struct fc_offer_sets *sets);
/* Writes the difference to the stored sets, which are `before`. */
FC_MUST_USE enum fc_err fc_offer_sets_write(struct fc_index *index,
                                            const struct fc_offer_sets *before,
                                            const struct fc_offer_sets *after);

/* Iterates over a set that does not change meanwhile, in ascending order. */
struct fc_doc_walk {
    const struct fc_docs *docs;
    uint32_t doc; /* set when fc_doc_walk_next returns true */
    uint32_t list[256], count, at;
};
bool fc_doc_walk_next(struct fc_doc_walk *walk);

#endif
