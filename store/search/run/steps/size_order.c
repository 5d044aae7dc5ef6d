#include "store/search/run/steps/size_order.h"

#include <stdlib.h>

#include "store/index/analyser/machine_values.h"
#include "store/search/read/dated_prices.h"
#include "store/search/run/columns.h"
#include "store/search/run/priv.h"

enum { NO_VALUE = 0 };                        /* in a column, and as the score of such a document */
static constexpr uint32_t CURRENT = 1U << 31; /* above all values of FC_COLUMN_MONTHLY */

struct ordering {
    struct fc_search_run *run;
    enum fc_attribute attribute;
    bool is_unit_cost, is_descending;
    struct fc_docs *outdated, *with_flavours;
    const struct fc_dated_prices *dated;
    const struct fc_page_start *start;
    /* The best so far. The list is sorted and cut back to `wanted` whenever it fills up. */
    struct fc_ranked *list;
    uint32_t wanted, count;
    bool is_full;
};

static bool is_before(struct fc_ranked a, struct fc_ranked b)
{
    if (a.score != b.score)
        return a.score > b.score;
    if (a.tie != b.tie)
        return a.tie > b.tie;
    return a.doc > b.doc;
}

static int compare_ranked(const void *a, const void *b)
{
    const struct fc_ranked *left = a, *right = b;
    return is_before(*right, *left) - is_before(*left, *right);
}

static void trim(struct ordering *ordering)
{
    qsort(ordering->list, ordering->count, sizeof *ordering->list, compare_ranked);
    ordering->is_full = ordering->count >= ordering->wanted;
    if (ordering->is_full)
        ordering->count = ordering->wanted;
}

/* Returns today's cost as it is ranked, given the stored one. */
static uint32_t cost_of(const struct ordering *ordering, uint32_t doc, uint32_t stored)
{
    if (fc_docs_has(ordering->dated->docs, doc)) {
        const struct fc_price_values *values = fc_dated_prices_find(ordering->dated, doc);
        stored = values ? values->columns[FC_COLUMN_MONTHLY - FC_COLUMN_PRICE] : NO_VALUE;
    }
    return fc_conversion_rank(&ordering->run->result->conversion, stored);
}

/* Scores a value that is laid out like a monthly cost. Current offers precede outdated ones in both
 * directions. */
static uint32_t cost_score(const struct ordering *ordering, uint32_t doc, uint32_t cost,
                           bool is_descending)
{
    if (cost == NO_VALUE)
        return NO_VALUE;
    const uint32_t score = is_descending ? cost : CURRENT - cost;
    return fc_docs_has(ordering->outdated, doc) ? score : score | CURRENT;
}

/* Returns the currency's rank, followed by the leading bits of the cost of one step as a float,
 * which sort as the number does. An offer with flavours has no one size to divide by. */
static uint32_t unit_cost(const struct ordering *ordering, uint32_t doc, uint32_t size,
                          uint32_t cost)
{
    enum { FLOAT_BITS = 31 }; /* without the sign */
    const uint32_t zero = fc_column_of_steps(0);
    if (cost == NO_VALUE || size <= zero || fc_docs_has(ordering->with_flavours, doc))
        return NO_VALUE;
    const float cents = (float)fc_cents_of_column(cost) / (float)(size - zero);
    uint32_t bits;
    memcpy(&bits, &cents, sizeof bits);
    return ((fc_currency_rank_of_column(cost) << FC_MONTHLY_AMOUNT_BITS) |
            (bits >> (FLOAT_BITS - FC_MONTHLY_AMOUNT_BITS))) +
           1;
}

static uint32_t score_of(const struct ordering *ordering, uint32_t doc, uint32_t size,
                         uint32_t stored_cost)
{
    if (ordering->is_unit_cost) {
        const uint32_t cost = unit_cost(ordering, doc, size, cost_of(ordering, doc, stored_cost));
        return cost_score(ordering, doc, cost, ordering->is_descending);
    }
    if (size == NO_VALUE || ordering->is_descending)
        return size;
    return ~size;
}

static void consider(struct ordering *ordering, uint32_t doc, uint32_t size, uint32_t stored_cost)
{
    const struct fc_page_start *start = ordering->start;
    const struct fc_ranked *worst = &ordering->list[ordering->wanted - 1];
    struct fc_ranked ranked = {.score = score_of(ordering, doc, size, stored_cost), .doc = doc};
    if (ordering->is_full && ranked.score < worst->score)
        return;
    ranked.tie = cost_score(ordering, doc, cost_of(ordering, doc, stored_cost), false);
    const struct fc_ranked after = {.score = start->score, .doc = start->doc, .tie = start->tie};
    if ((start->given && !is_before(after, ranked)) ||
        (ordering->is_full && !is_before(ranked, *worst)))
        return;
    ordering->list[ordering->count++] = ranked;
    if (ordering->count == (ordering->is_full ? 2 : 1) * ordering->wanted)
        trim(ordering);
}

/* Both walks stand on the same page. */
static void consider_page(struct ordering *ordering, const struct fc_column_walk *sizes,
                          const struct fc_column_walk *costs)
{
    for (uint32_t group = 0; group < FC_COLUMN_GROUPS; group++) {
        for (uint32_t mask = sizes->masks[group]; mask != 0; mask &= mask - 1) {
            const uint32_t slot = (group * FC_COLUMN_GROUP) + (uint32_t)__builtin_ctz(mask);
            consider(ordering, (sizes->page * FC_COLUMN_PAGE) + slot,
                     fc_column_walk_value(sizes, slot), fc_column_walk_value(costs, slot));
        }
    }
}

/* Considers all of `docs`, and changes that set. */
static enum fc_err consider_all(struct ordering *ordering, struct fc_docs *docs)
{
    struct fc_search_run *run = ordering->run;
    const enum fc_column column = fc_column_of_attribute(ordering->attribute);
    for (uint32_t i = 0; i < run->pending_count; i++) {
        const struct fc_unmerged *pending = &run->pending[i];
        if (fc_docs_has(docs, pending->doc))
            consider(ordering, pending->doc, fc_column_pending_value(pending, column),
                     fc_column_pending_value(pending, FC_COLUMN_MONTHLY));
        fc_docs_remove(docs, pending->doc);
    }
    struct fc_column_walk sizes = {.run = run, .column = column, .docs = docs};
    struct fc_column_walk costs = {.run = run, .column = FC_COLUMN_MONTHLY, .docs = docs};
    while (fc_column_walk_next(&sizes) && fc_column_walk_next(&costs))
        consider_page(ordering, &sizes, &costs);
    trim(ordering);
    const enum fc_err sizes_err = fc_column_walk_end(&sizes);
    const enum fc_err costs_err = fc_column_walk_end(&costs);
    return sizes_err != FC_OK ? sizes_err : costs_err;
}

/* These sorts come in pairs: ascending, then descending. */
static void read_sort(struct ordering *ordering, enum fc_query_sort sort)
{
    ordering->is_descending = (sort - FC_QUERY_PER_VCPU_UP) % 2 == 1;
    ordering->is_unit_cost = sort < FC_QUERY_BY_ATTRIBUTE;
    if (!ordering->is_unit_cost)
        ordering->attribute = (enum fc_attribute)((sort - FC_QUERY_BY_ATTRIBUTE) / 2);
    else if (sort < FC_QUERY_PER_GB_UP)
        ordering->attribute = FC_ATTRIBUTE_VCPU;
    else
        ordering->attribute = FC_ATTRIBUTE_RAM;
}

enum fc_err fc_run_by_size(struct fc_search_run *run, const struct fc_page_start *start,
                           uint32_t wanted, struct fc_ranked *list, uint32_t *count)
{
    struct ordering ordering = {.run = run,
                                .outdated = fc_docs_create(),
                                .with_flavours = fc_docs_create(),
                                .start = start,
                                .list = list,
                                .wanted = wanted};
    struct fc_docs *docs = fc_docs_copy(run->found);
    enum fc_err err = docs && ordering.outdated && ordering.with_flavours ? FC_OK : FC_E_NOMEM;
    read_sort(&ordering, run->query->sort);
    if (err == FC_OK)
        err = fc_run_outdated(run, docs, ordering.outdated);
    if (err == FC_OK && ordering.is_unit_cost)
        err =
            fc_run_filter_term(run, FC_FILTER_FLAVOUR, (struct fc_span){}, ordering.with_flavours);
    if (err == FC_OK)
        err = fc_dated_prices_get(run, &ordering.dated);
    if (err == FC_OK) {
        fc_dated_prices_sort(run->dated_prices);
        err = consider_all(&ordering, docs);
    }
    *count = ordering.count;
    fc_docs_destroy(docs);
    fc_docs_destroy(ordering.with_flavours);
    fc_docs_destroy(ordering.outdated);
    return err;
}
