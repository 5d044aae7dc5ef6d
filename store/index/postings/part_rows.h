/* A dataset that is too large for one entry has a main entry and further entries called parts
 * (store/core/record/part.h). The index has a row for each part, so that a feed's parts can be
 * found without reading its other entries.
 *
 * A row's key is FC_INDEX_PARTS, the feed's generation, the main entry's key hash and the part's
 * key hash. The row has no value. The main entry need not exist. */
#ifndef FC_STORE_INDEX_POSTINGS_PART_ROWS_H
#define FC_STORE_INDEX_POSTINGS_PART_ROWS_H

#include "store/index/postings/priv.h"

struct fc_part_row {
    struct fc_hash whole, part; /* the key hashes of the main entry and of the part */
};

struct fc_part_row fc_part_row_of(const struct fc_entry *part);

/* Decodes a row's key. Returns FC_E_CORRUPT if it is not that of a part row. */
enum fc_err fc_part_row_parse(struct fc_span key, uint32_t *generation, struct fc_part_row *out);

/* These need the write transaction. The row may exist already, or be gone. */
enum fc_err fc_part_row_put(struct fc_index *index, uint32_t generation,
                            const struct fc_entry *part);
enum fc_err fc_part_row_delete(struct fc_index *index, uint32_t generation,
                               const struct fc_entry *part);

/* Deletes at most `*left` rows of a generation, and subtracts their number. */
enum fc_err fc_part_rows_purge(struct fc_index *index, uint32_t generation, uint32_t *left);

/* Appends a `struct fc_part_row` to `rows` for up to `max` parts of the generation, in order.
 * Starts behind `after`, or at the first part if that is NULL. `txn` comes from fc_index_view. */
enum fc_err fc_part_rows_read(struct fc_txn *txn, uint32_t generation,
                              const struct fc_part_row *after, size_t max, struct fc_buf *rows);

#endif
