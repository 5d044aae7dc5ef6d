/* Tables that map a document number of the search index to a short byte string, its "record". The
 * records of neighbouring documents share one row of the store, a "page", so that reading all of
 * them takes few rows.
 *
 * A row's key is the table's prefix and the page's number (32 bits). Its value has three fields for
 * each document with a record, in ascending order: the document's position in the page (16 bits),
 * the record's length (16 bits), and the record. */
#ifndef FC_STORE_DERIVED_OFFERS_TABLES_PAGES_H
#define FC_STORE_DERIVED_OFFERS_TABLES_PAGES_H

#include "store/derived/offers/tables/rows.h"

enum { FC_PAGE_RECORD_BYTES_MAX = UINT16_MAX };

struct fc_page_table {
    struct fc_index_key prefix;
    unsigned bits; /* a page has 2 ^ bits documents */
};

struct fc_page_reader {
    struct fc_span rest; /* unread bytes; any left at the end mean a malformed row */
    uint32_t first;      /* the number of the page's first document */
    uint32_t doc;        /* these two are set when fc_page_next returns true */
    struct fc_span record;
};

/* Starts reading a row, which stays borrowed. `key` ends in the page's number. */
static inline struct fc_page_reader fc_page_reader(struct fc_span key, struct fc_span row,
                                                   unsigned bits)
{
    return (struct fc_page_reader){.rest = row,
                                   .first = fc_get_be32(key.data + key.len - 4) << bits};
}

/* Advances to the next record. Returns false at the end. */
static inline bool fc_page_next(struct fc_page_reader *reader)
{
    if (reader->rest.len < 4)
        return false;
    const uint32_t head = fc_get_be32(reader->rest.data), len = head & UINT16_MAX;
    if (reader->rest.len - 4 < len)
        return false;
    reader->doc = reader->first + (head >> 16);
    reader->record = fc_span(reader->rest.data + 4, len);
    reader->rest = fc_span(reader->rest.data + 4 + len, reader->rest.len - 4 - len);
    return true;
}

/* One document's record, borrowed from the store; empty if it has none. */
enum fc_err fc_page_get(struct fc_txn *txn, const struct fc_page_table *table, uint32_t doc,
                        struct fc_span *record);

/* Collects changes to write each page once. All zero is empty. */
struct fc_page_writer {
    struct fc_buf changes, bytes;
};

void fc_page_writer_finish(struct fc_page_writer *writer);

/* Appends `bytes` to the document's new record, which replaces the stored one at the flush. If only
 * empty spans are added, the record is deleted. */
void fc_page_writer_add(struct fc_page_writer *writer, const struct fc_page_table *table,
                        uint32_t doc, struct fc_span bytes);

/* Writes the changed pages. Needs the write transaction. */
enum fc_err fc_page_writer_flush(struct fc_page_writer *writer, struct fc_index *index);

#endif
