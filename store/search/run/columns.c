#include "store/search/run/columns.h"

#include <string.h>

#include "store/search/run/priv.h"

/* This many values are tested together. Such a group never spans two pages or chunks. */
enum { MASK_VALUES = 32 };
_Static_assert(FC_COLUMN_PAGE % MASK_VALUES == 0, "a page has whole groups");

bool fc_column_next_page(const struct fc_docs *docs, uint32_t *page)
{
    uint32_t doc;
    if (*page > UINT32_MAX / FC_COLUMN_PAGE ||
        fc_docs_up(docs, *page * FC_COLUMN_PAGE, &doc, 1) == 0)
        return false;
    *page = doc / FC_COLUMN_PAGE;
    return true;
}

/* `*row` is empty if no document of the page has a value. */
static enum fc_err read_row(struct fc_search_run *run, enum fc_column column, uint32_t page,
                            struct fc_span *row)
{
    struct fc_index_key key = fc_index_key_column(column, page);
    enum fc_err err = fc_run_get(run, &key, row);
    if (err != FC_OK)
        *row = (struct fc_span){0};
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_err fc_column_read_page(struct fc_search_run *run, enum fc_column column, uint32_t page,
                                struct fc_span *row, uint8_t scratch[FC_COLUMN_PAGE_BYTES],
                                const uint8_t **values)
{
    enum fc_err err = read_row(run, column, page, row);
    *values = row->len > 0 ? fc_column_page_values(*row, scratch) : NULL;
    return row->len > 0 && !*values ? FC_E_CORRUPT : err;
}

uint32_t fc_column_pending_value(const struct fc_unmerged *pending, enum fc_column column)
{
    uint32_t values[FC_COLUMNS];
    fc_terms_columns(&pending->terms, values);
    return values[column];
}

/* -- range filters ----------------------------------------------------------------------------- */

/* Collects matches in a plain bitmap for one chunk of 65,536 documents at a time. */
struct matches {
    struct fc_docs *docs;
    uint32_t chunk;           /* the chunk that `bits` covers */
    struct fc_docs_bits bits; /* matches that are not in `docs` yet */
};

/* Adds the bitmap's documents to the set, and starts an empty bitmap for `next_chunk`. */
static enum fc_err flush_bits(struct matches *matches, uint32_t next_chunk)
{
    enum fc_err err = fc_docs_take(matches->docs, matches->chunk, &matches->bits);
    memset(&matches->bits, 0, sizeof matches->bits);
    matches->chunk = next_chunk;
    return err;
}

/* Marks the page's documents whose value is from `low` to `low + width`. A smaller value wraps
 * around in the subtraction, so one comparison tests both ends. */
static enum fc_err match_page(struct matches *matches, uint32_t page, const uint8_t *values,
                              uint32_t low, uint32_t width)
{
    enum fc_err err = FC_OK;
    for (uint32_t at = 0; at < FC_COLUMN_PAGE && err == FC_OK; at += MASK_VALUES) {
        uint32_t doc = page * FC_COLUMN_PAGE + at, mask = 0;
        for (size_t i = MASK_VALUES; i-- > 0;) {
            const bool in_range = fc_get_be32(values + 4 * (at + i)) - low <= width;
            mask = 2 * mask + in_range; /* shifts the bit in */
        }
        if (mask != 0 && doc >> FC_DOCS_CHUNK_BITS != matches->chunk)
            err = flush_bits(matches, doc >> FC_DOCS_CHUNK_BITS);
        matches->bits.words[doc % FC_DOCS_CHUNK / 64] |= (uint64_t)mask << doc % 64;
    }
    return err;
}

/* Removes from `docs` those whose value is not from `low` to `high`. */
enum fc_err fc_run_narrow(struct fc_search_run *run, enum fc_column column, uint32_t low,
                          uint32_t high, struct fc_docs *docs)
{
    struct matches matches = {.docs = fc_docs_create()};
    enum fc_err err = matches.docs ? FC_OK : FC_E_NOMEM;
    if (low == 0) /* 0 means that there is no value */
        low = 1;

    for (uint32_t page = 0; err == FC_OK && low <= high && fc_column_next_page(docs, &page);
         page++) {
        uint8_t scratch[FC_COLUMN_PAGE_BYTES];
        struct fc_span row;
        const uint8_t *values;
        err = fc_column_read_page(run, column, page, &row, scratch, &values);
        if (err == FC_OK && values)
            err = match_page(&matches, page, values, low, high - low);
    }
    if (err == FC_OK)
        err = flush_bits(&matches, 0);

    for (uint32_t i = 0; i < run->pending_count && err == FC_OK; i++) {
        uint32_t value = fc_column_pending_value(&run->pending[i], column);
        if (value >= low && value <= high)
            fc_docs_add(matches.docs, run->pending[i].doc);
    }
    if (err == FC_OK)
        fc_docs_and(docs, matches.docs);
    fc_docs_destroy(matches.docs);
    return err;
}
