/* The filters `price:`, `monthly:` and `min-term:`. Each finds its matches among the stored values,
 * and then corrects them for the prices that are different today. Only monthly costs are ever
 * converted between currencies, and a free offer costs nothing in each. */
#include "store/model/price/currency.h"
#include "store/search/parse/ranges.h"
#include "store/search/read/dated_prices.h"
#include "store/search/run/priv.h"

typedef bool price_test(const struct fc_price_values *values, const void *ctx);

static uint32_t value_in(const struct fc_price_values *values, enum fc_column column)
{
    return values->columns[column - FC_COLUMN_PRICE];
}

/* Corrects `matches` and adds them to `docs`, unless `err` is an error. Destroys them. */
static enum fc_err add_corrected(struct fc_search_run *run, enum fc_err err,
                                 struct fc_docs *matches, price_test *test, const void *ctx,
                                 struct fc_docs *docs)
{
    if (err == FC_OK)
        err = fc_dated_prices_correct(run, test, ctx, matches);
    if (err == FC_OK)
        fc_docs_or(docs, matches);
    fc_docs_destroy(matches);
    return err;
}

/* -- price: ------------------------------------------------------------------------------------ */

static bool has_class(const struct fc_price_values *values, const void *number)
{
    return values->classes >> *(const int *)number & 1;
}

enum fc_err fc_run_price_class(struct fc_search_run *run, struct fc_span name, struct fc_docs *docs)
{
    if (!fc_query_value(FC_QUERY_PRICE, name, &name))
        return FC_OK;
    const int number = fc_span_index(name, fc_price_class_names);
    if (number < 0)
        return FC_OK;
    struct fc_docs *matches = fc_docs_create();
    const enum fc_err err =
        matches ? fc_run_named_value(run, FC_FACET_PRICE, name, matches) : FC_E_NOMEM;
    return add_corrected(run, err, matches, has_class, &number, docs);
}

enum fc_err fc_run_recount_prices(struct fc_search_run *run, struct fc_tally *tally)
{
    const struct fc_dated_prices *dated;
    enum fc_err err = fc_dated_prices_get(run, &dated);
    if (err != FC_OK || fc_docs_count_and(dated->docs, run->found) == 0)
        return err;
    fc_tally_finish(tally);
    *tally = (struct fc_tally){};
    for (unsigned i = 0; i < FC_PRICE_CLASSES && err == FC_OK; i++) {
        const struct fc_span name = fc_span_str(fc_price_class_names[i]);
        struct fc_docs *docs = fc_docs_create();
        err = docs ? fc_run_price_class(run, name, docs) : FC_E_NOMEM;
        if (err == FC_OK)
            err = fc_tally_text(tally, name, fc_docs_count_and(docs, run->found));
        fc_docs_destroy(docs);
    }
    return err;
}

/* A range without a currency is in euros, and also matches prices that name none. The list ends
 * with NULL. */
static void list_currencies(const struct fc_price_range *range, const char *out[4])
{
    out[0] = FC_ANY_CURRENCY;
    out[1] = range->currency[0] ? range->currency : "EUR";
    out[2] = range->currency[0] ? nullptr : "";
    out[3] = nullptr;
}

static bool is_in_price_range(const struct fc_price_values *values, const void *ctx)
{
    const struct fc_price_range *range = ctx;
    const uint32_t value = value_in(values, fc_column_of_unit(range->unit));
    const char *currencies[4];
    list_currencies(range, currencies);
    return value >= range->low && value <= range->high &&
           fc_span_is_one_of(fc_span_str(values->currency), currencies);
}

static enum fc_err add_price_range(struct fc_search_run *run, const struct fc_price_range *range,
                                   struct fc_docs *docs)
{
    struct fc_docs *matches = fc_docs_create();
    enum fc_err err = matches ? FC_OK : FC_E_NOMEM;
    const char *currencies[4];
    list_currencies(range, currencies);
    for (size_t i = 0; currencies[i] && err == FC_OK; i++)
        err = fc_run_filter_term(run, FC_FILTER_CURRENCY, fc_span_str(currencies[i]), matches);
    if (err == FC_OK)
        err = fc_run_narrow(run, fc_column_of_unit(range->unit), range->low, range->high, matches);
    return add_corrected(run, err, matches, is_in_price_range, range, docs);
}

/* -- monthly: and min-term: -------------------------------------------------------------------- */

static enum fc_err add_with_currency(struct fc_search_run *run, unsigned rank, struct fc_docs *docs)
{
    const uint8_t byte = (uint8_t)rank;
    return fc_run_filter_term(run, FC_FILTER_MONTHLY, fc_span(&byte, 1), docs);
}

/* A range of monthly costs, as values of each currency that it can judge. */
struct budget {
    uint32_t ranks; /* a bit for each of those currencies */
    uint32_t bounds[FC_CURRENCIES_MAX + 1][2];
    bool has_zero;
};

/* Costs are converted to the range's own currency, so that a cost in that currency is compared
 * exactly, whichever currency the figures are shown in. */
static bool read_budget(const struct fc_search_run *run, const struct fc_query_term *term,
                        struct budget *out)
{
    struct fc_monthly_range range;
    struct fc_conversion conversion;
    if (!fc_range_monthly_read(fc_run_value(run, term), run->query->currency, &range))
        return false;
    fc_conversion_init(&conversion, &run->result->exchange, range.currency_rank);
    *out = (struct budget){.ranks = 1U << range.currency_rank, .has_zero = range.has_zero};
    out->bounds[range.currency_rank][0] = range.low;
    out->bounds[range.currency_rank][1] = range.high;
    for (unsigned rank = FC_EURO_RANK; rank <= FC_CURRENCIES_MAX; rank++) {
        if (rank == range.currency_rank || conversion.factors[rank] == 0)
            continue;
        out->ranks |= 1U << rank;
        fc_conversion_bounds(&conversion, rank, range.low, range.high, out->bounds[rank]);
    }
    return true;
}

static bool is_in_budget(const struct fc_price_values *values, const void *ctx)
{
    const struct budget *budget = ctx;
    const uint32_t value = value_in(values, FC_COLUMN_MONTHLY);
    const unsigned rank = fc_currency_rank_of_column(value);
    if (rank == 0)
        return value != 0 && budget->has_zero;
    return value >= budget->bounds[rank][0] && value <= budget->bounds[rank][1];
}

/* Reading the column is the slow part, so what earlier clauses have ruled out is not read. That is
 * known only before the typed words, after which partial hits may come from beyond `found`. */
static enum fc_err add_within_bounds(struct fc_search_run *run, unsigned rank,
                                     const uint32_t bounds[2], struct fc_docs *docs)
{
    struct fc_docs *matches = fc_docs_create();
    enum fc_err err = matches ? add_with_currency(run, rank, matches) : FC_E_NOMEM;
    if (err == FC_OK && run->joint == run && run->found && !run->base)
        fc_docs_and(matches, run->found);
    if (err == FC_OK && fc_docs_count(matches) > 0) {
        err = fc_run_narrow(run, FC_COLUMN_MONTHLY, bounds[0], bounds[1], matches);
        fc_docs_or(docs, matches);
    }
    fc_docs_destroy(matches);
    return err;
}

static enum fc_err add_within_budget(struct fc_search_run *run, const struct budget *budget,
                                     struct fc_docs *docs)
{
    struct fc_docs *matches = fc_docs_create();
    enum fc_err err = matches ? FC_OK : FC_E_NOMEM;
    for (unsigned rank = FC_EURO_RANK; rank <= FC_CURRENCIES_MAX && err == FC_OK; rank++)
        if (budget->ranks >> rank & 1)
            err = add_within_bounds(run, rank, budget->bounds[rank], matches);
    if (err == FC_OK && budget->has_zero)
        err = add_with_currency(run, 0, matches);
    return add_corrected(run, err, matches, is_in_budget, budget, docs);
}

static bool is_in_term_range(const struct fc_price_values *values, const void *ctx)
{
    const uint32_t *range = ctx, value = value_in(values, FC_COLUMN_MIN_TERM);
    return value >= range[0] && value <= range[1];
}

static enum fc_err add_term_range(struct fc_search_run *run, const uint32_t range[2],
                                  struct fc_docs *docs)
{
    struct fc_docs *matches = fc_docs_copy(run->seen);
    const enum fc_err err =
        matches ? fc_run_narrow(run, FC_COLUMN_MIN_TERM, range[0], range[1], matches) : FC_E_NOMEM;
    return add_corrected(run, err, matches, is_in_term_range, range, docs);
}

enum fc_err fc_run_price_filter(struct fc_search_run *run, const struct fc_query_term *term,
                                struct fc_docs *docs)
{
    const struct fc_span text = fc_run_value(run, term);
    struct fc_price_range price;
    struct budget budget;
    uint32_t months[2];
    if (term->field == FC_QUERY_MONTHLY) {
        if (!read_budget(run, term, &budget))
            return FC_OK;
        return add_within_budget(run, &budget, docs);
    }
    if (term->field == FC_QUERY_MIN_TERM) {
        if (!fc_range_months_read(text, &months[0], &months[1]))
            return FC_OK;
        return add_term_range(run, months, docs);
    }
    if (fc_range_price_read(text, &price))
        return add_price_range(run, &price, docs);
    return fc_run_price_class(run, text, docs);
}

/* -- offers that these filters cannot judge ---------------------------------------------------- */

uint32_t fc_run_judged_currencies(const struct fc_search_run *run, const struct fc_query_term *term)
{
    struct fc_monthly_range range;
    struct fc_conversion conversion;
    if (!fc_range_monthly_read(fc_run_value(run, term), run->query->currency, &range))
        return 0;
    fc_conversion_init(&conversion, &run->result->exchange, range.currency_rank);
    return fc_conversion_ranks(&conversion) | 1U << range.currency_rank;
}

static bool is_among_ranks(struct fc_span rank, const void *ranks)
{
    return rank.len == 1 && *(const uint32_t *)ranks >> (rank.data[0] % 32) & 1;
}

static bool has_monthly_in(const struct fc_price_values *values, const void *ranks)
{
    const uint32_t value = value_in(values, FC_COLUMN_MONTHLY);
    const uint8_t rank = (uint8_t)fc_currency_rank_of_column(value);
    return value != 0 && is_among_ranks(fc_span(&rank, 1), ranks);
}

static enum fc_err add_stored_monthly_in(struct fc_search_run *part, const void *ranks,
                                         struct fc_docs *docs)
{
    return fc_run_tested_terms(part, FC_FILTER_MONTHLY, is_among_ranks, ranks, docs);
}

enum fc_err fc_run_with_monthly_in(struct fc_search_run *part, const void *ranks,
                                   struct fc_docs *docs)
{
    uint8_t key[1 + sizeof(uint32_t)] = {FC_QUERY_MONTHLY};
    memcpy(key + 1, ranks, sizeof(uint32_t));
    struct fc_docs *matches = fc_docs_create();
    enum fc_err err = FC_E_NOMEM;
    if (matches)
        err = fc_run_cached_filter(part, fc_span(key, sizeof key), add_stored_monthly_in, ranks,
                                   matches);
    return add_corrected(part, err, matches, has_monthly_in, ranks, docs);
}

static bool has_price_in(const struct fc_price_values *values, const void *column)
{
    return value_in(values, *(const enum fc_column *)column) != 0;
}

enum fc_err fc_run_priced_in_other_unit(struct fc_search_run *part, const void *unit,
                                        struct fc_docs *docs)
{
    const uint32_t paid = ~1U;
    const enum fc_column column = fc_column_of_unit(*(const enum fc_price_unit *)unit);
    struct fc_docs *costed = fc_docs_create(), *in_unit = fc_docs_create();
    enum fc_err err = costed && in_unit ? fc_run_with_monthly_in(part, &paid, costed) : FC_E_NOMEM;
    if (err == FC_OK && column != FC_COLUMN_PRICE) {
        struct fc_docs *stored = fc_docs_copy(costed);
        err = stored ? fc_run_narrow(part, column, 1, UINT32_MAX, stored) : FC_E_NOMEM;
        err = add_corrected(part, err, stored, has_price_in, &column, in_unit);
    }
    if (err == FC_OK) {
        fc_docs_minus(costed, in_unit);
        fc_docs_or(docs, costed);
    }
    fc_docs_destroy(costed);
    fc_docs_destroy(in_unit);
    return err;
}
