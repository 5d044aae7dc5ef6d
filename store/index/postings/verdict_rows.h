/* The index rows that record whether entries conform to the rule set. The validator
 * (store/derived/rules) adds documents, which are numbered entries, to these rows; the index only
 * removes them. An updated entry gets a new document number, which is in no row, so its old verdict
 * needs no invalidation.
 *
 * A key starts with FC_INDEX_VERDICTS and an enum fc_verdict_row. A chunk is a range of 65,536
 * document numbers. The rest of the key, and the value, are:
 *
 * - STAMP: (nothing) -> a hash of the rules and the program that made the other rows
 * - SET: verdict, chunk -> the documents that have this verdict
 * - VIOLATION: generation, id of a kind of violation, chunk -> that feed's documents that have
 *   it */
#ifndef FC_STORE_INDEX_POSTINGS_VERDICT_ROWS_H
#define FC_STORE_INDEX_POSTINGS_VERDICT_ROWS_H

#include "store/index/postings/priv.h"

enum fc_verdict_row { FC_VERDICT_ROW_STAMP, FC_VERDICT_ROW_SET, FC_VERDICT_ROW_VIOLATION };

enum {
    FC_VERDICT_SETS = 5, /* one set for each verdict, numbered from 1 */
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
enum fc_err fc_verdict_rows_forget(struct fc_index *index, uint32_t generation,
                                   struct fc_span part_key);

/* Takes purged documents of one generation and chunk out of all rows. They are in ascending order.
 * Needs the write transaction. */
enum fc_err fc_verdict_rows_purge(struct fc_index *index, uint32_t generation, const uint32_t *docs,
                                  size_t count);

/* Deletes up to `*left` rows with this prefix, in key order, and subtracts their number. Needs the
 * write transaction. */
enum fc_err fc_verdict_rows_delete(struct fc_index *index, struct fc_span prefix, uint32_t *left);

/* Verifies all rows. Returns FC_E_CORRUPT if one is malformed, or a document has two verdicts. */
enum fc_err fc_verdict_rows_check(struct fc_txn *txn);

#endif
