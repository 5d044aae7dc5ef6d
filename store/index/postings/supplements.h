/* The index rows that hold supplements (store/model/description/supplement.h). A supplement belongs
 * to a document as its content does: it is written with the document, never changes, and goes with
 * it. So purging and verifying give the terms that were indexed, whatever became of the linked
 * entries.
 *
 * 'O' generation, H(key) -> supplement */
#ifndef FC_STORE_INDEX_POSTINGS_SUPPLEMENTS_H
#define FC_STORE_INDEX_POSTINGS_SUPPLEMENTS_H

#include "store/index/postings/priv.h"

/* It is borrowed from the store, and empty if there is none. */
FC_MUST_USE enum fc_err fc_supplement_get(struct fc_txn *txn, uint32_t generation,
                                          const struct fc_hash *key_hash, struct fc_span *out);
/* Needs the write transaction. An empty one deletes the row. */
FC_MUST_USE enum fc_err fc_supplement_put(struct fc_index *index, uint32_t generation,
                                          const struct fc_hash *key_hash,
                                          struct fc_span supplement);
/* FC_E_CORRUPT: a row is malformed, or has no document. */
FC_MUST_USE enum fc_err fc_supplements_check(struct fc_txn *txn);

#endif
