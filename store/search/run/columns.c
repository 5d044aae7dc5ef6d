/* Column scans: range filters, and the orders by modification date and by price.
 *
 * A column holds one 32-bit number for each document, or 0 if it has no value. It is stored in rows
 * of FC_COLUMN_PAGE consecutive documents; "page" in this file means such a row. Documents that are
 * not merged yet (`run->pending`) are in no page, and carry their values themselves. */
#include "store/search/run/priv.h"

#include <stdlib.h>
#include <string.h>

#include "store/index/analyser/filter_values.h"
#include "store/index/postings/column_pages.h"
#include "store/search/parse/ranges.h"

/* This many values are tested together. Such a group never spans two pages or chunks. */
enum { MASK_VALUES = 32 };
_Static_assert(FC_COLUMN_PAGE % MASK_VALUES == 0, "a page has whole groups");

/* Advances `*page` to the first page that has any of the documents. Returns false if there is none.
 * fc_docs_up lists a set's documents in ascending order, from a given number on. */
static bool next_page(const struct fc_docs *docs, uint32_t *page)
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

/* Decodes a page into four big-endian bytes per document. `*values` is NULL if the row is empty. */
static enum fc_err read_page(struct fc_search_run *run, enum fc_column column, uint32_t page,
                             struct fc_span *row, uint8_t scratch[FC_COLUMN_PAGE_BYTES],
                             const uint8_t **values)
{
    enum fc_err err = read_row(run, column, page, row);
    *values = row->len > 0 ? fc_column_page_values(*row, scratch) : NULL;
    return row->len > 0 && !*values ? FC_E_CORRUPT : err;
}

static uint32_t pending_value(const struct fc_unmerged *pending, enum fc_column column)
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

    for (uint32_t page = 0; err == FC_OK && low <= high && next_page(docs, &page); page++) {
        uint8_t scratch[FC_COLUMN_PAGE_BYTES];
        struct fc_span row;
        const uint8_t *values;
        err = read_page(run, column, page, &row, scratch, &values);
        if (err == FC_OK && values)
            err = match_page(&matches, page, values, low, high - low);
    }
    if (err == FC_OK)
        err = flush_bits(&matches, 0);

    for (uint32_t i = 0; i < run->pending_count && err == FC_OK; i++) {
        uint32_t value = pending_value(&run->pending[i], column);
        if (value >= low && value <= high)
            fc_docs_add(matches.docs, run->pending[i].doc);
    }
    if (err == FC_OK)
        fc_docs_and(docs, matches.docs);
    fc_docs_destroy(matches.docs);
    return err;
}

/* -- sorting ----------------------------------------------------------------------------------- */

/* The best documents seen so far: highest score first, then newest. Candidates are appended to the
 * list, which is sorted and cut back to `wanted` whenever it fills up. */
struct top_list {
    /* The paging cursor: the last hit that the client has seen. Only documents that rank after it
     * are listed. */
    struct fc_ranked after;
    struct fc_ranked *list; /* with capacity for twice `wanted` */
    uint32_t wanted, count;
    enum fc_column column;
    uint32_t flip; /* XORed into values; all ones for ascending order */
    /* Whether `wanted` documents have been found. If so, a new one must beat list[wanted - 1]. */
    bool full;
};

struct page {
    /* The page's best score and last document number. None of its documents ranks before this
     * pair. */
    struct fc_ranked bound;
    struct fc_span row; /* already validated; may be empty */
};

/* Maps a value to a score, of which higher ones come first. Documents without a value come last in
 * both directions. */
static uint32_t score_of(const struct top_list *top, uint32_t value)
{
    return value ? value ^ top->flip : 0;
}

static bool is_before(struct fc_ranked a, struct fc_ranked b)
{
    return a.score != b.score ? a.score > b.score : a.doc > b.doc;
}

/* A qsort comparator that puts the best first. It also sorts struct page, whose first member is a
 * struct fc_ranked. */
static int compare_ranked(const void *a, const void *b)
{
    const struct fc_ranked *left = a, *right = b;
    return is_before(*right, *left) - is_before(*left, *right);
}

static void trim_top_list(struct top_list *top)
{
    qsort(top->list, top->count, sizeof *top->list, compare_ranked);
    top->full = top->count >= top->wanted;
    if (top->full)
        top->count = top->wanted;
}

/* Adds a document to the list if it ranks after the cursor and may be among the best. */
static void consider_doc(struct top_list *top, uint32_t doc, uint32_t value)
{
    const struct fc_ranked ranked = {score_of(top, value), doc};
    if (!is_before(top->after, ranked) ||
        (top->full && !is_before(ranked, top->list[top->wanted - 1])))
        return;
    top->list[top->count++] = ranked;
    const uint32_t trim_at = top->full ? 2 * top->wanted : top->wanted;
    if (top->count == trim_at)
        trim_top_list(top);
}

/* Returns the highest score in the page that can still rank after the paging cursor. All of the
 * page's documents are examined, whether they match or not, so the result is an upper bound. */
static uint32_t best_score(const struct top_list *top, uint32_t page, const uint8_t *values)
{
    uint32_t best = 0, limit = top->after.score;
    /* Among documents with the cursor's score, only those with lower numbers follow it. A page that
     * has no lower numbers can therefore only contribute lower scores. */
    if (limit > 0 && page * FC_COLUMN_PAGE >= top->after.doc)
        limit--;
    for (size_t i = 0; values && i < FC_COLUMN_PAGE; i++) {
        uint32_t score = score_of(top, fc_get_be32(values + 4 * i));
        if (__builtin_expect(score > best && score <= limit, 0))
            best = score;
    }
    return best;
}

/* Considers those of `docs` that lie in the page, newest first. */
static void consider_page(struct top_list *top, const struct fc_docs *docs, const struct page *page)
{
    /* `bound.doc` is the page's last document number, so `first` is its first. */
    uint32_t list[FC_COLUMN_PAGE], first = page->bound.doc + 1 - FC_COLUMN_PAGE;
    uint8_t scratch[FC_COLUMN_PAGE_BYTES];
    const uint8_t *values = fc_column_page_values(page->row, scratch);
    for (size_t i = fc_docs_up(docs, first, list, FC_COLUMN_PAGE); i-- > 0;) {
        if (list[i] > page->bound.doc)
            continue;
        const size_t slot = list[i] - first;
        consider_doc(top, list[i], values ? fc_get_be32(values + 4 * slot) : 0);
    }
}

/* Considers the documents whose values are stored in pages. The first loop computes each page's
 * bound. The second visits the pages best first, until none can improve the list.
 * `run->merged_count` is the number of chunks in the index. */
static enum fc_err consider_merged(struct fc_search_run *run, struct top_list *top,
                                   const struct fc_docs *docs)
{
    const size_t pages_per_chunk =
        FC_DOCS_CHUNK / FC_COLUMN_PAGE + 2; /* partial ones at both ends */
    size_t count = 0, cap = run->merged_count * pages_per_chunk + 1;
    struct page *pages = malloc(cap * sizeof *pages);
    enum fc_err err = pages ? FC_OK : FC_E_NOMEM;
    for (uint32_t page = 0; err == FC_OK && count < cap && next_page(docs, &page); page++) {
        uint8_t scratch[FC_COLUMN_PAGE_BYTES];
        struct fc_span row;
        const uint8_t *values;
        if (top->after.score == 0 && page * FC_COLUMN_PAGE >= top->after.doc)
            break; /* all remaining documents precede the cursor */
        err = read_page(run, top->column, page, &row, scratch, &values);
        if (err == FC_OK)
            pages[count++] = (struct page){
                {best_score(top, page, values), (page + 1) * FC_COLUMN_PAGE - 1}, row};
    }

    if (err == FC_OK)
        qsort(pages, count, sizeof *pages, compare_ranked);
    for (size_t i = 0; err == FC_OK && i < count; i++) {
        if (top->full && is_before(top->list[top->wanted - 1], pages[i].bound))
            break;
        consider_page(top, docs, &pages[i]);
    }
    free(pages);
    return err;
}

/* Chooses the column to sort by. After a filter such as "<10EUR/month", all hits have a price in
 * that currency and unit, so that unit's column is used. */
static enum fc_column sort_column(struct fc_search_run *run)
{
    const struct fc_query *query = run->query;
    if (query->sort == FC_QUERY_MODIFIED_UP || query->sort == FC_QUERY_MODIFIED_DOWN)
        return FC_COLUMN_MODIFIED_AT;
    for (uint16_t i = 0; i < query->clause_count; i++) {
        const struct fc_query_clause *clause = &query->clauses[i];
        const struct fc_query_term *term = &query->terms[clause->first];
        struct fc_price_range range;
        if (clause->count == 1 && !clause->negated && term->field == FC_QUERY_PRICE &&
            fc_range_price_read(fc_run_value(run, term), &range) && range.unit != FC_PER_NOTHING)
            return fc_column_of_unit(range.unit);
    }
    return FC_COLUMN_PRICE_ORDER;
}

/* Lists the first `wanted` matches that follow the cursor `after`. `list` must have capacity for
 * twice as many. */
enum fc_err fc_run_by_column(struct fc_search_run *run, struct fc_ranked after, uint32_t wanted,
                             struct fc_ranked *list, uint32_t *count)
{
    const bool ascends =
        run->query->sort == FC_QUERY_MODIFIED_UP || run->query->sort == FC_QUERY_PRICE_UP;
    struct top_list top = {.after = after,
                           .list = list,
                           .wanted = wanted,
                           .column = sort_column(run),
                           .flip = ascends ? UINT32_MAX : 0};
    struct fc_docs *merged = fc_docs_copy(run->found);
    if (!merged)
        return FC_E_NOMEM;

    for (uint32_t i = 0; i < run->pending_count; i++) {
        const struct fc_unmerged *pending = &run->pending[i];
        if (fc_docs_has(merged, pending->doc))
            consider_doc(&top, pending->doc, pending_value(pending, top.column));
        fc_docs_remove(merged, pending->doc);
    }
    enum fc_err err = consider_merged(run, &top, merged);
    trim_top_list(&top);
    *count = top.count;
    fc_docs_destroy(merged);
    return err;
}
