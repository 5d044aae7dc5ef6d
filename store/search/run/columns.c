#include "store/search/run/columns.h"

#include <string.h>

#include "store/search/run/priv.h"

enum { CACHE_LINE_BYTES = 64 };

uint32_t fc_column_pending_value(const struct fc_unmerged *pending, enum fc_column column)
{
    uint32_t values[FC_COLUMNS];
    fc_terms_columns(&pending->terms, values);
    return values[column];
}

/* -- walking ----------------------------------------------------------------------------------- */

/* Moves the cursor to the first row from `walk->page` on. A step costs far less than a search. */
static enum fc_err advance_cursor(struct fc_column_walk *walk)
{
    const struct fc_index_key wanted = fc_index_key_column(walk->column, walk->page);
    const size_t prefix_len = wanted.len - sizeof walk->page;
    const bool is_next = walk->cursor && walk->cursor_page + 1 == walk->page;
    struct fc_span key = {};
    enum fc_err err =
        walk->cursor ? FC_OK : fc_kv_cursor_open(walk->run->txn, FC_TABLE_INDEX, &walk->cursor);
    if (err == FC_OK)
        err = is_next ? fc_kv_next(walk->cursor, &key, &walk->cursor_row)
                      : fc_kv_seek(walk->cursor, fc_index_span(&wanted), &key, &walk->cursor_row);
    const bool is_of_column =
        err == FC_OK && key.len == wanted.len && fc_span_begins(key, fc_span(wanted.b, prefix_len));
    walk->cursor_page = is_of_column ? fc_get_be32(key.data + prefix_len) : UINT32_MAX;
    return err == FC_E_MISSING ? FC_OK : err;
}

/* Returns whether the page has any of the documents. */
static bool read_masks(struct fc_column_walk *walk)
{
    uint32_t any = 0;
    for (uint32_t group = 0; group < FC_COLUMN_GROUPS; group++) {
        const uint32_t doc = (walk->page * FC_COLUMN_PAGE) + (group * FC_COLUMN_GROUP);
        if (doc >> FC_DOCS_CHUNK_BITS >= walk->chunk_end) {
            walk->chunk_end = (doc >> FC_DOCS_CHUNK_BITS) + 1;
            fc_docs_open(walk->docs, walk->chunk_end - 1, &walk->bits);
        }
        walk->masks[group] = (uint32_t)(walk->bits.words[doc % FC_DOCS_CHUNK / 64] >> doc % 64);
        any |= walk->masks[group];
    }
    return any != 0;
}

/* Advances to the first page from `next_page` on that has any of the documents. That is usually
 * `next_page` itself, which is quicker to test than to search for. */
static bool find_page(struct fc_column_walk *walk)
{
    uint32_t doc;
    walk->page = walk->next_page;
    if (walk->page >= UINT32_MAX / FC_COLUMN_PAGE)
        return false;
    if (walk->page > 0 && read_masks(walk))
        return true;
    if (fc_docs_up(walk->docs, walk->page * FC_COLUMN_PAGE, &doc, 1) == 0)
        return false;
    walk->page = doc / FC_COLUMN_PAGE;
    return read_masks(walk);
}

bool fc_column_walk_next(struct fc_column_walk *walk)
{
    if (walk->err != FC_OK || !find_page(walk))
        return false;
    walk->next_page = walk->page + 1;
    if (!walk->cursor || walk->cursor_page < walk->page)
        walk->err = advance_cursor(walk);
    walk->row = walk->cursor_page == walk->page ? walk->cursor_row : (struct fc_span){};
    walk->values = walk->row.len > 0 ? fc_column_page_values(walk->row, walk->scratch) : nullptr;
    if (walk->row.len > 0 && !walk->values)
        walk->err = FC_E_CORRUPT;
    for (size_t at = 0; at < walk->row.len; at += CACHE_LINE_BYTES)
        __builtin_prefetch(walk->row.data + at);
    return walk->err == FC_OK;
}

enum fc_err fc_column_walk_end(struct fc_column_walk *walk)
{
    if (walk->cursor)
        fc_kv_cursor_close(walk->cursor);
    return walk->err;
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

/* Returns a bit for each value of a group that is from `low` to `low + width`. A smaller value
 * wraps around in the subtraction, so one comparison tests both ends. */
static uint32_t match_group(const uint8_t *values, uint32_t low, uint32_t width)
{
    fc_column_lanes bits = {1, 2, 4, 8}, found = {};
    for (size_t i = 0; i < FC_COLUMN_GROUP; i += 4, bits <<= 4)
        found |= bits & (fc_column_lanes)(fc_column_load(values + (4 * i)) - low <= width);
    return found[0] | found[1] | found[2] | found[3];
}

static enum fc_err match_page(struct matches *matches, const struct fc_column_walk *walk,
                              uint32_t low, uint32_t width)
{
    enum fc_err err = FC_OK;
    for (size_t group = 0; group < FC_COLUMN_GROUPS && err == FC_OK; group++) {
        const uint32_t at = (uint32_t)group * FC_COLUMN_GROUP;
        const uint32_t doc = (walk->page * FC_COLUMN_PAGE) + at;
        if (walk->masks[group] == 0)
            continue;
        if (doc >> FC_DOCS_CHUNK_BITS != matches->chunk)
            err = flush_bits(matches, doc >> FC_DOCS_CHUNK_BITS);
        const uint64_t mask = match_group(walk->values + (4 * (size_t)at), low, width);
        matches->bits.words[doc % FC_DOCS_CHUNK / 64] |= mask << doc % 64;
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

    struct fc_column_walk walk = {.run = run, .column = column, .docs = docs};
    while (err == FC_OK && low <= high && fc_column_walk_next(&walk))
        if (walk.values)
            err = match_page(&matches, &walk, low, high - low);
    const enum fc_err walk_err = fc_column_walk_end(&walk);
    err = err == FC_OK ? walk_err : err;
    if (err == FC_OK)
        err = flush_bits(&matches, 0);

    for (uint32_t i = 0; i < run->pending_count && err == FC_OK; i++) {
        if (!fc_docs_has(docs, run->pending[i].doc))
            continue;
        uint32_t value = fc_column_pending_value(&run->pending[i], column);
        if (value >= low && value <= high)
            fc_docs_add(matches.docs, run->pending[i].doc);
    }
    if (err == FC_OK)
        fc_docs_and(docs, matches.docs);
    fc_docs_destroy(matches.docs);
    return err;
}
