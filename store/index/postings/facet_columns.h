/* Facet columns: columnar storage of document facets. Each row holds a page of documents, so that
 * counting facets reads few rows, and only the bytes of the matching documents.
 *
 * A row has a 16-bit code per facet for each of FC_FACET_COLUMNS_DOCS documents, the scale of the
 * tail, and the tail. Code 0 is no value; a code below FC_FACET_COLUMNS_FAR is a value number; any
 * other is the offset in the tail of a list: a count and the numbers, 32 bits each. Offsets are in
 * units of 8 << scale bytes, so that lists of any length have a place. All little-endian. The
 * number is the state itself for a state, that of row PROVIDER_NUMBER for a provider, the
 * generation for a participant, and otherwise that of row VALUE_NUMBER.
 *
 * Document numbers are never reused, so old pages end up with few documents. Their rows are sparse,
 * and shorter than any other: a 16-bit count, the documents' 16-bit places in order, only their
 * codes, the scale and the tail. A page without documents has no row. */
#ifndef FC_STORE_INDEX_POSTINGS_FACET_COLUMNS_H
#define FC_STORE_INDEX_POSTINGS_FACET_COLUMNS_H

#include "store/index/postings/priv.h"

enum {
    FC_FACET_COLUMNS_DOCS = 1000,
    FC_FACET_COLUMNS_DOC_BYTES = 2 * FC_FACETS_INDEXED,
    FC_FACET_COLUMNS_SCALE_AT = FC_FACET_COLUMNS_DOCS * FC_FACET_COLUMNS_DOC_BYTES,
    FC_FACET_COLUMNS_BYTES = FC_FACET_COLUMNS_SCALE_AT + 8, /* without the tail */
    FC_FACET_COLUMNS_FAR = 0x8000,
};

static inline uint32_t fc_facet_columns_code(const uint8_t *doc, unsigned facet)
{
    return (uint32_t)(doc[2 * facet] | doc[2 * facet + 1] << 8);
}
static inline uint32_t fc_facet_columns_number(struct fc_span numbers, size_t i)
{
    const uint8_t *at = numbers.data + 4 * i;
    return (uint32_t)at[0] | (uint32_t)at[1] << 8 | (uint32_t)at[2] << 16 | (uint32_t)at[3] << 24;
}
struct fc_index_key fc_facet_columns_key(uint32_t doc);
/* Basic validation of a row; lists are checked as they are read. */
bool fc_facet_columns_valid(struct fc_span row);
/* A document's codes in a valid row; all 0 if the row does not have it. */
const uint8_t *fc_facet_columns_sparse_doc(struct fc_span row, uint32_t place);
static inline const uint8_t *fc_facet_columns_doc(struct fc_span row, uint32_t doc)
{
    const uint32_t place = doc % FC_FACET_COLUMNS_DOCS;
    return row.len >= FC_FACET_COLUMNS_BYTES
               ? row.data + ((size_t)FC_FACET_COLUMNS_DOC_BYTES * place)
               : fc_facet_columns_sparse_doc(row, place);
}
/* The list for a code of FC_FACET_COLUMNS_FAR or more, 4 bytes per number. FC_E_CORRUPT. */
FC_MUST_USE enum fc_err fc_facet_columns_list(struct fc_span row, uint32_t code,
                                              struct fc_span *numbers);

/* For writing: creates an empty page, and sets one document's values for a facet. FC_E_NOMEM;
 * FC_E_BOUND: the page needs a larger scale. */
FC_MUST_USE enum fc_err fc_facet_columns_clear(struct fc_buf *page, unsigned scale);
FC_MUST_USE enum fc_err fc_facet_columns_set(struct fc_buf *page, uint32_t place, unsigned facet,
                                             const uint32_t *numbers, size_t count);

/* Makes the row of a finished page: sparse if it has few documents, and empty if it has none. */
void fc_facet_columns_pack(struct fc_buf *page);

/* [w] Updates only the state of a merged document. */
FC_MUST_USE enum fc_err fc_facet_columns_put_state(struct fc_index *index, uint32_t doc,
                                                   enum fc_status status);

/* -- values' numbers ----------------------------------------------------------------------------*/

struct fc_index_key fc_value_key_number(unsigned facet, uint32_t number);
/* The highest number that a value of the facet has; 0: it has no values. */
FC_MUST_USE enum fc_err fc_value_last_number(struct fc_txn *txn, unsigned facet, uint32_t *number);
/* [w] Records that a FACET row was created or deleted: a value keeps its number while it has any
 * row. */
FC_MUST_USE enum fc_err fc_value_note(struct fc_index *index, unsigned facet, struct fc_span value,
                                      bool had, bool has, uint32_t *number);

#endif
