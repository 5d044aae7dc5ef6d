/* Column pages: rows that hold one 32-bit value for each of FC_COLUMN_PAGE documents; 0 is none.
 *
 * Document numbers are never reused, so old pages end up with few values. A sparse row lists only
 * those, each after its 16-bit place, and a page without values has no row. All big-endian. */
#ifndef FC_STORE_INDEX_POSTINGS_COLUMN_PAGES_H
#define FC_STORE_INDEX_POSTINGS_COLUMN_PAGES_H

#include "store/index/postings/priv.h"

enum { FC_COLUMN_PAGE_BYTES = 4 * FC_COLUMN_PAGE };

/* Returns all values of a row, or NULL if it is malformed. The result points into the row, or into
 * `scratch` if the row is sparse. */
const uint8_t *fc_column_page_values(struct fc_span row, uint8_t scratch[FC_COLUMN_PAGE_BYTES]);

/* Reads one document's value. Returns FC_E_CORRUPT if the row is malformed. */
FC_MUST_USE enum fc_err fc_column_page_value(struct fc_span row, uint32_t doc, uint32_t *value);

/* Writes or deletes the row. Needs the write transaction. */
FC_MUST_USE enum fc_err fc_column_page_put(struct fc_index *index, const struct fc_index_key *key,
                                           const uint8_t values[FC_COLUMN_PAGE_BYTES]);

#endif
