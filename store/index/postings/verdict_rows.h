/* The index rows that hold verdicts (store/derived/rules), as sets of documents, with one row for
 * each chunk of 65,536 document numbers. An updated entry needs no invalidation: it gets a new
 * document number, which is in no set. The validator adds documents to these rows; the index only
 * removes them. The keys and values are:
 *
 * 'J' 0 -> the stamp: a hash of the rules and the program that made the other rows
 * 'J' 1 verdict chunk -> documents
 * 'J' 2 generation, kind of violation, chunk -> documents */
#ifndef FC_STORE_INDEX_POSTINGS_VERDICT_ROWS_H
#define FC_STORE_INDEX_POSTINGS_VERDICT_ROWS_H

#include "store/index/postings/priv.h"

enum fc_verdict_row { FC_VERDICT_ROW_STAMP, FC_VERDICT_ROW_SET, FC_VERDICT_ROW_VIOLATION };

enum {
    FC_VERDICT_SETS = 5, /* numbered from 1 */
    FC_VIOLATION_ID_BYTES = 16,
};

/* Returns the key of the stamp's row. */
struct fc_index_key fc_verdict_key_stamp(void);

/* Returns the key prefix of a verdict's set. fc_verdict_key_chunk completes it. */
struct fc_index_key fc_verdict_key_set(unsigned verdict);

/* Returns the key prefix for one kind of violation, or for all kinds if `id` is NULL. */
struct fc_index_key fc_verdict_key_violation(uint32_t generation, const uint8_t *id);
struct fc_index_key fc_verdict_key_chunk(struct fc_index_key prefix, uint32_t chunk);

/* Drops the verdict on a main entry, because one of its parts (store/core/record/part.h) changes.
 * Needs the write transaction. */
FC_MUST_USE enum fc_err fc_verdict_rows_forget(struct fc_index *index, uint32_t generation,
                                               struct fc_span part_key);

/* Takes purged documents of one generation and chunk out of all rows. They are in ascending order.
 * Needs the write transaction. */
FC_MUST_USE enum fc_err fc_verdict_rows_purge(struct fc_index *index, uint32_t generation,
                                              const uint32_t *docs, size_t count);

/* Deletes up to `*left` rows with this prefix, in key order, and subtracts their number. Needs the
 * write transaction. */
FC_MUST_USE enum fc_err fc_verdict_rows_delete(struct fc_index *index, struct fc_span prefix,
                                               uint32_t *left);

/* Verifies all rows. Returns FC_E_CORRUPT if one is malformed, or a document has two verdicts. */
FC_MUST_USE enum fc_err fc_verdict_rows_check(struct fc_txn *txn);

#endif
