/* The rows of the search index that store the offers' attestations, and the state of the work on
 * them.
 *
 * A job computes the results for one document, and jobs run in batches. Evidence is a label, a
 * status list or a register row. A name (names.h) is a hash of something that a job looks up. The
 * rows refer to documents by number, so a rebuilt index starts without them. Each key starts with
 * 'E', and continues as follows:
 *
 * 'k' set, chunk -> the members of an enum fc_offer_set among 65,536 document numbers
 * 'f' -> hashes of the issuers and member names that the last batch saw (facts.h)
 * 'w' page -> for a group of documents (pages.h), the names that their jobs looked up
 * 'x' document -> the list of evidence that it contains
 * 'e' name, digest, document -> one piece of that evidence (evidence.h)
 * 'r' document -> its attestations
 * 'a' list, scheme, 0, page -> for a group of documents, when they are attested (periods.h)
 * 'd' page -> for a group of documents, their claims that are withdrawn (withdrawn_claims.h)
 * 'n' serial -> the documents whose linked statements or attestations one batch changed
 * 's' -> struct fc_offer_counters */
#ifndef FC_STORE_DERIVED_OFFERS_TABLES_ROWS_H
#define FC_STORE_DERIVED_OFFERS_TABLES_ROWS_H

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
    FC_OFFER_ROW_WITHDRAWN = 'd',
    FC_OFFER_ROW_CHANGES = 'n',
    FC_OFFER_ROW_COUNTERS = 's',
};

/* These three build a row's key: 'E' and the kind, then optionally a 32-bit number or other
 * bytes. */
struct fc_index_key fc_offer_key(enum fc_offer_row kind);
struct fc_index_key fc_offer_key_numbered(enum fc_offer_row kind, uint32_t number);
void fc_offer_key_append(struct fc_index_key *key, const void *bytes, size_t len);

/* The row is borrowed from the store, and empty if there is none. */
enum fc_err fc_offer_row_get(struct fc_txn *txn, struct fc_index_key key, struct fc_span *row);

/* Stores a row, or deletes it if `row` is empty. Needs the write transaction. */
enum fc_err fc_offer_row_put(struct fc_index *index, struct fc_index_key key, struct fc_span row);
enum fc_err fc_offer_rows_exist(struct fc_txn *txn, struct fc_index_key prefix, bool *exist);

struct fc_offer_counters {
    uint32_t evidence; /* the number of batches that changed evidence */
    uint32_t changes;  /* the serial number of the last 'n' row */
    uint32_t batches;  /* the number of batches that ran a job, and so wrote watch lists */
};

enum fc_err fc_offer_counters_get(struct fc_txn *txn, struct fc_offer_counters *out);
enum fc_err fc_offer_counters_put(struct fc_index *index, const struct fc_offer_counters *counters);

/* -- sets of documents ------------------------------------------------------------------------- */

enum fc_offer_set {
    FC_OFFERS_VISIBLE, /* visible at the last batch */
    FC_OFFERS_ACTIVE,  /* visible and active at the last batch */
    FC_OFFERS_ENDED,   /* the same for these two statuses; the other visible ones were deprecated */
    FC_OFFERS_REVOKED,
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
enum fc_err fc_offer_sets_read(struct fc_txn *txn, struct fc_offer_sets *out);
enum fc_err fc_offer_sets_copy(const struct fc_offer_sets *sets, struct fc_offer_sets *out);
void fc_offer_sets_finish(struct fc_offer_sets *sets);

/* Changes the stored sets from `before` to `after`, writing only the difference. */
enum fc_err fc_offer_sets_write(struct fc_index *index, const struct fc_offer_sets *before,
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
