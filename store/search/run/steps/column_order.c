/* The orders by a column: by modification date, price and monthly cost. */
#include <stdlib.h>

#include "store/search/parse/ranges.h"
#include "store/search/read/dated_prices.h"
#include "store/search/run/columns.h"
#include "store/search/run/priv.h"

/* The best documents seen so far: highest score first, then newest. Candidates are appended to the
 * list, which is sorted and cut back to `wanted` whenever it fills up. */
struct top_list {
    /* The paging cursor: the last hit that the client has seen. Only documents that rank after it
     * are listed. */
    struct fc_ranked after;
    struct fc_ranked *list; /* with capacity for twice `wanted` */
    uint32_t wanted, count;
    enum fc_column column;
    const struct fc_conversion *conversion; /* of monthly costs; NULL: values count as stored */
    /* XORed into a value to give its score. Higher scores come first, so an ascending order inverts
     * all bits. XOR needs no branch, and works on four values at a time. */
    uint32_t flip;
    /* Whether `wanted` documents have been found. If so, a new one must beat list[wanted - 1]. */
    bool is_full;
};

/* What an enum fc_query_sort asks for. */
struct order {
    enum fc_column column;
    bool is_descending;
};

enum { NO_VALUE = 0 }; /* in a column, and as the score of such a document */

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
    if (top->conversion)
        value = fc_conversion_rank(top->conversion, value);
    if (value == NO_VALUE)
        return NO_VALUE;
    return value ^ top->flip;
}

static bool is_before(struct fc_ranked a, struct fc_ranked b)
{
    if (a.score != b.score)
        return a.score > b.score;
    return a.doc > b.doc;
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
    top->is_full = top->count >= top->wanted;
    if (top->is_full)
        top->count = top->wanted;
}

/* Adds a document to the list if it ranks after the cursor and may be among the best. */
static void consider_doc(struct top_list *top, uint32_t doc, uint32_t value)
{
    const struct fc_ranked ranked = {score_of(top, value), doc};
    if (!is_before(top->after, ranked) ||
        (top->is_full && !is_before(ranked, top->list[top->wanted - 1])))
        return;
    top->list[top->count++] = ranked;
    /* The first trim comes early, because it gives the score that later documents must beat. */
    const uint32_t trim_at = top->is_full ? 2 * top->wanted : top->wanted;
    if (top->count == trim_at)
        trim_top_list(top);
}

/* Each currency has its own factor, so these values cannot be compared four at a time. But
 * conversion keeps the order within a currency, so only a value that beats the best of its own
 * currency needs to be converted. */
static uint32_t best_converted_score(const struct top_list *top, const struct fc_column_walk *walk,
                                     uint32_t limit)
{
    uint32_t best = 0;
    uint32_t best_unconverted[FC_CURRENCIES_MAX + 1] = {};
    for (uint32_t group = 0; group < FC_COLUMN_GROUPS; group++) {
        /* Each turn takes the lowest set bit, which stands for one matching document. */
        for (uint32_t mask = walk->masks[group]; mask != 0; mask &= mask - 1) {
            const uint32_t slot = (group * FC_COLUMN_GROUP) + (uint32_t)__builtin_ctz(mask);
            const uint32_t value = fc_column_walk_value(walk, slot);
            const unsigned rank = fc_currency_rank_of_column(value);
            if (value == NO_VALUE || (value ^ top->flip) <= best_unconverted[rank])
                continue;
            const uint32_t score = score_of(top, value);
            if (score > limit)
                continue;
            best_unconverted[rank] = value ^ top->flip;
            if (score > best)
                best = score;
        }
    }
    return best;
}

/* Compares four values at a time, and keeps the best score up to `limit` in each lane. */
static uint32_t best_stored_score(const struct top_list *top, const struct fc_column_walk *walk,
                                  uint32_t limit)
{
    enum { LANES = sizeof(fc_column_lanes) / sizeof(uint32_t) };
    fc_column_lanes best = {};
    for (size_t group = 0; walk->values && group < FC_COLUMN_GROUPS; group++) {
        const uint8_t *values = walk->values + (sizeof(uint32_t) * group * FC_COLUMN_GROUP);
        const uint32_t mask = walk->masks[group];
        fc_column_lanes bits = {1, 2, 4, 8}; /* each lane's document in `mask` */
        for (size_t i = 0; mask != 0 && i < FC_COLUMN_GROUP; i += LANES, bits <<= LANES) {
            const fc_column_lanes value = fc_column_load(values + (sizeof(uint32_t) * i));
            const fc_column_lanes score = value ^ top->flip;
            const fc_column_lanes wins =
                (fc_column_lanes)((value != NO_VALUE) & ((bits & mask) != 0) & (score <= limit) &
                                  (score > best));
            best = (score & wins) | (best & ~wins);
        }
    }
    uint32_t highest = 0;
    for (int lane = 0; lane < LANES; lane++)
        if (best[lane] > highest)
            highest = best[lane];
    return highest;
}

/* Returns the highest score among the page's matches that can still rank after the paging cursor.
 */
static uint32_t best_score(const struct top_list *top, const struct fc_column_walk *walk)
{
    uint32_t limit = top->after.score;
    /* Among documents with the cursor's score, only those with lower numbers follow it. A page that
     * has no lower numbers can therefore only contribute lower scores. */
    if (limit > 0 && walk->page * FC_COLUMN_PAGE >= top->after.doc)
        limit--;
    if (top->conversion)
        return best_converted_score(top, walk, limit);
    return best_stored_score(top, walk, limit);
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
        const uint32_t value = values ? fc_get_be32(values + (sizeof(uint32_t) * slot)) : NO_VALUE;
        consider_doc(top, list[i], value);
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
    if (!pages)
        return FC_E_NOMEM;
    struct fc_column_walk walk = {.run = run, .column = top->column, .docs = docs};
    while (count < cap && fc_column_walk_next(&walk)) {
        if (top->after.score == NO_VALUE && walk.page * FC_COLUMN_PAGE >= top->after.doc)
            break; /* all remaining documents precede the cursor */
        pages[count++] = (struct page){
            {best_score(top, &walk), ((walk.page + 1) * FC_COLUMN_PAGE) - 1}, walk.row};
    }
    const enum fc_err err = fc_column_walk_end(&walk);

    if (err == FC_OK)
        qsort(pages, count, sizeof *pages, compare_ranked);
    for (size_t i = 0; err == FC_OK && i < count; i++) {
        if (top->is_full && is_before(top->list[top->wanted - 1], pages[i].bound))
            break;
        consider_page(top, docs, &pages[i]);
    }
    free(pages);
    return err;
}

/* After a filter such as "<10EUR/month", all hits have a price in that currency and unit, so that
 * unit's column is used. */
static enum fc_column price_column(struct fc_search_run *run)
{
    const struct fc_query *query = run->query;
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

static struct order order_of(struct fc_search_run *run)
{
    const enum fc_query_sort sort = run->query->sort;
    if (sort == FC_QUERY_MODIFIED_UP || sort == FC_QUERY_MODIFIED_DOWN)
        return (struct order){.column = FC_COLUMN_MODIFIED_AT,
                              .is_descending = sort == FC_QUERY_MODIFIED_DOWN};
    if (sort == FC_QUERY_MONTHLY_UP || sort == FC_QUERY_MONTHLY_DOWN)
        return (struct order){.column = FC_COLUMN_MONTHLY,
                              .is_descending = sort == FC_QUERY_MONTHLY_DOWN};
    return (struct order){.column = price_column(run),
                          .is_descending = sort == FC_QUERY_PRICE_DOWN};
}

/* Considers the documents whose price today is not the stored one, and removes them from `docs`. */
static enum fc_err consider_dated(struct fc_search_run *run, struct top_list *top,
                                  struct fc_docs *docs)
{
    const struct fc_dated_prices *dated;
    const enum fc_err err = fc_dated_prices_get(run, &dated);
    if (err != FC_OK)
        return err;
    for (size_t i = 0; i < dated->count; i++) {
        const struct fc_dated_price *price = &dated->items[i];
        if (fc_docs_has(docs, price->doc))
            consider_doc(top, price->doc, price->values.columns[top->column - FC_COLUMN_PRICE]);
        fc_docs_remove(docs, price->doc);
    }

    /* The others have no price, so only the newest can be listed. */
    struct fc_docs *unpriced = fc_docs_and_of(docs, dated->docs);
    uint32_t *list = malloc(top->wanted * sizeof *list);
    const uint32_t below = top->after.score == NO_VALUE ? top->after.doc : UINT32_MAX;
    const bool has_memory = unpriced && list;
    const size_t count = has_memory ? fc_docs_down(unpriced, below, list, top->wanted) : 0;
    for (size_t i = 0; i < count; i++)
        consider_doc(top, list[i], NO_VALUE);
    fc_docs_minus(docs, dated->docs);
    fc_docs_destroy(unpriced);
    free(list);
    return has_memory ? FC_OK : FC_E_NOMEM;
}

/* Considers all of `docs`, and changes that set. */
static enum fc_err consider_all(struct fc_search_run *run, struct top_list *top,
                                struct fc_docs *docs)
{
    enum fc_err err = FC_OK;
    if (fc_is_price_column(top->column))
        err = consider_dated(run, top, docs);
    /* Documents that are not merged yet are in no page. */
    for (uint32_t i = 0; i < run->pending_count; i++) {
        const struct fc_unmerged *pending = &run->pending[i];
        if (fc_docs_has(docs, pending->doc))
            consider_doc(top, pending->doc, fc_column_pending_value(pending, top->column));
        fc_docs_remove(docs, pending->doc);
    }
    if (err == FC_OK)
        err = consider_merged(run, top, docs);
    trim_top_list(top);
    return err;
}

/* Ranks current offers before outdated ones, in both directions. Monthly costs have only 31 bits,
 * so `flip` alone decides the highest bit of a score: it is set for the first pass, over the
 * current offers, and clear for the second. */
static enum fc_err consider_current_first(struct fc_search_run *run, struct top_list *top,
                                          struct fc_docs *docs)
{
    const uint32_t current = 1U << 31;
    struct fc_docs *outdated = fc_docs_create();
    if (!outdated)
        return FC_E_NOMEM;
    enum fc_err err = fc_run_outdated(run, docs, outdated);
    if (err == FC_OK) {
        fc_docs_minus(docs, outdated);
        top->flip |= current;
        err = consider_all(run, top, docs);
    }
    top->flip &= ~current;
    const bool is_full_of_current = top->is_full && top->list[top->wanted - 1].score >= current;
    if (err == FC_OK && !is_full_of_current)
        err = consider_all(run, top, outdated);
    fc_docs_destroy(outdated);
    return err;
}

/* Lists the first `wanted` matches that follow the cursor `after`. `list` must have capacity for
 * twice as many. */
enum fc_err fc_run_by_column(struct fc_search_run *run, struct fc_ranked after, uint32_t wanted,
                             struct fc_ranked *list, uint32_t *count)
{
    const struct order order = order_of(run);
    struct top_list top = {.after = after,
                           .list = list,
                           .wanted = wanted,
                           .column = order.column,
                           .flip = order.is_descending ? 0 : UINT32_MAX};
    if (top.column == FC_COLUMN_MONTHLY && run->result->conversion.target != 0)
        top.conversion = &run->result->conversion;
    struct fc_docs *docs = fc_docs_copy(run->found);
    if (!docs)
        return FC_E_NOMEM;
    enum fc_err err;
    if (top.column == FC_COLUMN_MONTHLY)
        err = consider_current_first(run, &top, docs);
    else
        err = consider_all(run, &top, docs);
    *count = top.count;
    fc_docs_destroy(docs);
    return err;
}
