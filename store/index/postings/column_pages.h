/* A column holds one 32-bit value, such as a date or a price, for each document of the search
 * index. 0 means no value. The column is stored in pages of FC_COLUMN_PAGE consecutive documents,
 * one row for each page. A full row is simply an array of the values.
 *
 * Document numbers are never reused, so old pages end up with few values. Such a page has a sparse
 * row, which lists pairs of a 16-bit position in the page and a value. The length of a row tells
 * the two forms apart. A page without values has no row. All numbers are big-endian. */
#ifndef FC_STORE_INDEX_POSTINGS_COLUMN_PAGES_H
#define FC_STORE_INDEX_POSTINGS_COLUMN_PAGES_H

#include "store/index/postings/priv.h"

enum { FC_COLUMN_PAGE_BYTES = 4 * FC_COLUMN_PAGE };

/* Returns all values of a row, or NULL if it is malformed. The result points into the row, or into
 * `scratch` if the row is sparse. */
const uint8_t *fc_column_page_values(struct fc_span row, uint8_t scratch[FC_COLUMN_PAGE_BYTES]);

/* Reads one document's value. Returns FC_E_CORRUPT if the row is malformed. */
enum fc_err fc_column_page_value(struct fc_span row, uint32_t doc, uint32_t *value);

/* Writes or deletes the row. Needs the write transaction. */
enum fc_err fc_column_page_put(struct fc_index *index, const struct fc_index_key *key,
                               const uint8_t values[FC_COLUMN_PAGE_BYTES]);

#endif
