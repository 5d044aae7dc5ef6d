/* The filters `price:`, `monthly:` and `min-term:`. Each finds its matches among the stored values,
 * and then corrects them for the prices that are different today. Amounts are never converted
 * between currencies, and a free offer costs nothing in each. */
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
    *tally = (struct fc_tally){0};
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
    out[2] = range->currency[0] ? NULL : "";
    out[3] = NULL;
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

static bool is_in_monthly_range(const struct fc_price_values *values, const void *ctx)
{
    const struct fc_monthly_range *range = ctx;
    const uint32_t value = value_in(values, FC_COLUMN_MONTHLY);
    return (value >= range->low && value <= range->high) ||
           (range->has_zero && value == fc_column_of_monthly(0, 0));
}

static enum fc_err add_monthly_range(struct fc_search_run *run,
                                     const struct fc_monthly_range *range, struct fc_docs *docs)
{
    struct fc_docs *matches = fc_docs_create();
    enum fc_err err = matches ? add_with_currency(run, range->currency_rank, matches) : FC_E_NOMEM;
    if (err == FC_OK)
        err = fc_run_narrow(run, FC_COLUMN_MONTHLY, range->low, range->high, matches);
    if (err == FC_OK && range->has_zero)
        err = add_with_currency(run, 0, matches);
    return add_corrected(run, err, matches, is_in_monthly_range, range, docs);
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
    struct fc_monthly_range monthly;
    uint32_t months[2];
    if (term->field == FC_QUERY_MONTHLY)
        return fc_range_monthly_read(text, &monthly) ? add_monthly_range(run, &monthly, docs)
                                                     : FC_OK;
    if (term->field == FC_QUERY_MIN_TERM)
        return fc_range_months_read(text, &months[0], &months[1])
                   ? add_term_range(run, months, docs)
                   : FC_OK;
    return fc_range_price_read(text, &price) ? add_price_range(run, &price, docs)
                                             : fc_run_price_class(run, text, docs);
}

/* -- offers in other currencies ---------------------------------------------------------------- */

/* `ctx` has a bit for the rank of each currency that the filter can judge. */
static bool is_other_currency(struct fc_span rank, const void *ctx)
{
    return rank.len == 1 && !(*(const uint32_t *)ctx >> (rank.data[0] % 32) & 1);
}

static bool has_other_currency(const struct fc_price_values *values, const void *ctx)
{
    const uint8_t rank = (uint8_t)fc_currency_rank_of_column(value_in(values, FC_COLUMN_MONTHLY));
    return is_other_currency(fc_span(&rank, 1), ctx);
}

static enum fc_err add_other_currencies(struct fc_search_run *part, const void *ranks,
                                        struct fc_docs *docs)
{
    struct fc_docs *matches = fc_docs_create();
    const enum fc_err err =
        matches ? fc_run_tested_terms(part, FC_FILTER_MONTHLY, is_other_currency, ranks, matches)
                : FC_E_NOMEM;
    return add_corrected(part, err, matches, has_other_currency, ranks, docs);
}

enum fc_err fc_run_admit_other_currencies(struct fc_search_run *run,
                                          const struct fc_query_clause *clause,
                                          struct fc_docs *docs)
{
    uint32_t ranks = 1; /* that of free offers */
    if (clause->negated || clause->count == 0)
        return FC_OK;
    for (uint16_t i = 0; i < clause->count; i++) {
        const struct fc_query_term *term = &run->query->terms[clause->first + i];
        struct fc_monthly_range range;
        if (term->field != FC_QUERY_MONTHLY ||
            !fc_range_monthly_read(fc_run_value(run, term), &range))
            return FC_OK;
        ranks |= 1U << range.currency_rank;
    }
    if (!run->other_currencies)
        run->other_currencies = fc_docs_create();
    const enum fc_err err = run->other_currencies ? fc_run_gather(run, add_other_currencies, &ranks,
                                                                  run->other_currencies)
                                                  : FC_E_NOMEM;
    fc_docs_or(docs, run->other_currencies);
    return err;
}

void fc_run_drop_other_currencies(struct fc_search_run *run)
{
    struct fc_docs *const sets[] = {run->found, run->base, run->open};
    if (!run->other_currencies)
        return;
    run->result->other_currencies = fc_docs_count_and(run->found, run->other_currencies);
    for (size_t i = 0; i < sizeof sets / sizeof sets[0]; i++)
        if (sets[i])
            fc_docs_minus(sets[i], run->other_currencies);
}
