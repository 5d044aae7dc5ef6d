/* Facet columns: the facets of documents side by side. A row has a page of them, so that to count
 * what some documents have takes few rows and, of these, the bytes of those documents alone.
 *
 * A row is FC_FACET_COLUMNS_DOCS times a code of 16 bits for each facet, and a tail. A code is 0:
 * none; below FC_FACET_COLUMNS_FAR: a number; else the place in the tail, in units of 8 bytes, of a
 * list: how many numbers and the numbers, 32 bits each. All little-endian. A number is of a state
 * its own, of a provider that of row PROVIDER_NUMBER, of a participant its generation, else that of
 * row VALUE_NUMBER. */
#ifndef FC_STORE_INDEX_POSTINGS_FACET_COLUMNS_H
#define FC_STORE_INDEX_POSTINGS_FACET_COLUMNS_H

#include "store/index/postings/priv.h"

enum {
    FC_FACET_COLUMNS_DOCS = 1000, /* what fits four pages of the store, with a tail */
    FC_FACET_COLUMNS_DOC_BYTES = 2 * FC_FACETS,
    FC_FACET_COLUMNS_BYTES = FC_FACET_COLUMNS_DOCS * FC_FACET_COLUMNS_DOC_BYTES,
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
/* Whether a row can be one at all; lists are checked as they are read. */
bool fc_facet_columns_valid(struct fc_span row);
/* What a code from FC_FACET_COLUMNS_FAR on stands for, 4 bytes a number. FC_E_CORRUPT. */
FC_MUST_USE enum fc_err fc_facet_columns_list(struct fc_span row, uint32_t code,
                                              struct fc_span *numbers);

/* For writing: a page without facets, and what one document has of one. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_facet_columns_clear(struct fc_buf *page);
FC_MUST_USE enum fc_err fc_facet_columns_set(struct fc_buf *page, uint32_t place, unsigned facet,
                                             const uint32_t *numbers, size_t count);

/* [w] A merged document's state alone. */
FC_MUST_USE enum fc_err fc_facet_columns_put_state(struct fc_index *index, uint32_t doc,
                                                   enum fc_status status);

/* -- values' numbers ----------------------------------------------------------------------------*/

struct fc_index_key fc_value_key_number(unsigned facet, uint32_t number);
/* [w] A row FACET was there or not, and is now: a value has its number from the first to the last.
 */
FC_MUST_USE enum fc_err fc_value_note(struct fc_index *index, unsigned facet, struct fc_span value,
                                      bool had, bool has, uint32_t *number);

#endif
