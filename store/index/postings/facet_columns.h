/* Facet columns record which values each document has for each facet, such as its licences and
 * formats. A search reads them to count its hits by value. One row holds a page of
 * FC_FACET_COLUMNS_DOCS consecutive documents, so counting reads few rows. All integers are
 * little-endian.
 *
 * Values are stored as numbers. For the facet `state`, the number is the state itself, and for
 * `participant` it is the generation of the feed. For `provider` it is the key of a PROVIDER_NUMBER
 * row (rows.h), and for all other facets the key of a VALUE_NUMBER row.
 *
 * A full row has three parts:
 * 1. A 16-bit code for each document and facet. Code 0 means no value. A code below
 * FC_FACET_COLUMNS_FAR is the number of the document's only value. Any other code gives the offset
 * of a list in the tail.
 * 2. The scale, in 8 bytes. Offsets count units of (8 << scale) bytes, so a larger scale lets the
 * codes address a longer tail.
 * 3. The tail, which holds the lists. A list is a count followed by value numbers, 32 bits each.
 *
 * Document numbers are never reused, so old pages end up with few documents. These have sparse
 * rows, which are shorter than any full row: a 16-bit count, the documents' 16-bit positions in
 * order, their codes, the scale and the tail. A page without documents has no row. */
#ifndef FC_STORE_INDEX_POSTINGS_FACET_COLUMNS_H
#define FC_STORE_INDEX_POSTINGS_FACET_COLUMNS_H

#include "store/index/postings/priv.h"

enum {
    FC_FACET_COLUMNS_DOCS = 1000,
    FC_FACET_COLUMNS_DOC_BYTES = 2 * FC_FACETS_INDEXED,
    FC_FACET_COLUMNS_SCALE_AT = FC_FACET_COLUMNS_DOCS * FC_FACET_COLUMNS_DOC_BYTES,
    FC_FACET_COLUMNS_BYTES = FC_FACET_COLUMNS_SCALE_AT + 8, /* without the tail */
    FC_FACET_COLUMNS_FAR = 0x8000, /* the lowest code that refers to a list */
};

/* Returns one facet's code from `doc`, a result of fc_facet_columns_doc. */
static inline uint32_t fc_facet_columns_code(const uint8_t *doc, unsigned facet)
{
    return (uint32_t)(doc[2 * facet] | doc[2 * facet + 1] << 8);
}

/* Returns the value number at index `i` of a list from fc_facet_columns_list. */
static inline uint32_t fc_facet_columns_number(struct fc_span numbers, size_t i)
{
    const uint8_t *at = numbers.data + 4 * i;
    return (uint32_t)at[0] | (uint32_t)at[1] << 8 | (uint32_t)at[2] << 16 | (uint32_t)at[3] << 24;
}

/* Returns the key of the row whose page contains `doc`. */
struct fc_index_key fc_facet_columns_key(uint32_t doc);

/* Basic validation of a row; lists are checked as they are read. */
bool fc_facet_columns_valid(struct fc_span row);

/* The slow path of fc_facet_columns_doc. `place` is the document's position in its page. */
const uint8_t *fc_facet_columns_sparse_doc(struct fc_span row, uint32_t place);

/* Returns a document's codes in a valid row. They are all 0 if the row does not have the
 * document. */
static inline const uint8_t *fc_facet_columns_doc(struct fc_span row, uint32_t doc)
{
    const uint32_t place = doc % FC_FACET_COLUMNS_DOCS;
    return row.len >= FC_FACET_COLUMNS_BYTES
               ? row.data + ((size_t)FC_FACET_COLUMNS_DOC_BYTES * place)
               : fc_facet_columns_sparse_doc(row, place);
}

/* Finds the list for a code of FC_FACET_COLUMNS_FAR or more. `*numbers` points into the row, and
 * has 4 bytes per number. Returns FC_E_CORRUPT if the list is malformed. */
enum fc_err fc_facet_columns_list(struct fc_span row, uint32_t code, struct fc_span *numbers);

/* Resets `page` to an empty page for writing. Returns FC_E_NOMEM on failure. */
enum fc_err fc_facet_columns_clear(struct fc_buf *page, unsigned scale);

/* Sets one document's values for a facet. Returns FC_E_BOUND if the page needs a larger scale, or
 * FC_E_NOMEM. */
enum fc_err fc_facet_columns_set(struct fc_buf *page, uint32_t place, unsigned facet,
                                 const uint32_t *numbers, size_t count);

/* Makes the row of a finished page: sparse if it has few documents, and empty if it has none. */
void fc_facet_columns_pack(struct fc_buf *page);

/* Changes the `state` facet of a document that is already in the columns. Needs the write
 * transaction. */
enum fc_err fc_facet_columns_put_state(struct fc_index *index, uint32_t doc, enum fc_status status);

/* -- values' numbers ----------------------------------------------------------------------------*/

/* Returns the key of the VALUE_NUMBER row, which maps a number back to the facet's value. */
struct fc_index_key fc_value_key_number(unsigned facet, uint32_t number);

/* Finds the highest number among the facet's values, or 0 if it has none. */
enum fc_err fc_value_last_number(struct fc_txn *txn, unsigned facet, uint32_t *number);

/* Maintains the number of a facet's value, and returns it in `*number`. The documents that have a
 * value are listed in one or more FACET rows, and the value keeps its number while any of those
 * exists. Call this when such a row changes: `had` and `has` say whether the row exists before and
 * after. Needs the write transaction. */
enum fc_err fc_value_note(struct fc_index *index, unsigned facet, struct fc_span value, bool had,
                          bool has, uint32_t *number);

#endif
