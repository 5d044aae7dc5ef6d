/* Reads columns, for range filters and orders.
 *
 * A column holds one 32-bit number for each document, or 0 if it has no value. It is stored in rows
 * of FC_COLUMN_PAGE consecutive documents, called pages. Documents that are not merged yet
 * (`run->pending`) are in no page, and carry their values themselves. */
#ifndef FC_STORE_SEARCH_RUN_COLUMNS_H
#define FC_STORE_SEARCH_RUN_COLUMNS_H

#include "store/index/postings/column_pages.h"
#include "store/search/read/search_run.h"

/* This many documents are tested together. Such a group never spans two pages or chunks. */
enum { FC_COLUMN_GROUP = 32, FC_COLUMN_GROUPS = FC_COLUMN_PAGE / FC_COLUMN_GROUP };
static_assert(FC_COLUMN_PAGE % FC_COLUMN_GROUP == 0, "a page has whole groups");

/* Visits the pages that have any of `docs`, in order. Set the first three members, and zero the
 * rest. */
struct fc_column_walk {
    struct fc_search_run *run;
    enum fc_column column;
    const struct fc_docs *docs;
    uint32_t page;
    uint32_t masks[FC_COLUMN_GROUPS]; /* a bit for each of the page's documents that is in `docs` */
    struct fc_span row;
    const uint8_t *values; /* four big-endian bytes per document; NULL if the row is empty */
    /* Private: */
    enum fc_err err;
    struct fc_kv_cursor *cursor;
    uint32_t next_page, cursor_page, chunk_end;
    struct fc_span cursor_row;
    struct fc_docs_bits bits; /* of the chunk that ends at `chunk_end` */
    uint8_t scratch[FC_COLUMN_PAGE_BYTES];
};

bool fc_column_walk_next(struct fc_column_walk *walk);
enum fc_err fc_column_walk_end(struct fc_column_walk *walk);

static inline uint32_t fc_column_walk_value(const struct fc_column_walk *walk, uint32_t slot)
{
    return walk->values ? fc_get_be32(walk->values + (sizeof(uint32_t) * slot)) : 0;
}

/* Four values, which the processor compares at once. A comparison gives all ones or 0 for each. */
typedef uint32_t fc_column_lanes __attribute__((vector_size(16)));

static inline fc_column_lanes fc_column_load(const uint8_t *values)
{
    fc_column_lanes lanes;
    memcpy(&lanes, values, sizeof lanes);
#if __BYTE_ORDER__ == __ORDER_LITTLE_ENDIAN__
    lanes = lanes << 16 | lanes >> 16;
    lanes = (lanes & 0x00ff00ff) << 8 | (lanes >> 8 & 0x00ff00ff);
#endif
    return lanes;
}

uint32_t fc_column_pending_value(const struct fc_unmerged *pending, enum fc_column column);

#endif
