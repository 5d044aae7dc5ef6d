#include "sim/results/periods.h"

#include <stdlib.h>

#include "sim/results/csv.h"
#include "sim/results/priv.h"
#include "store/util/append.h"
#include "store/util/list.h"

enum {
    PERIOD_HISTOGRAMS_MAX = 10000,
    LETTERS = 26,
    NO_COUNTRY = LETTERS * LETTERS, /* follows the two-letter codes */
    CHUNK_BYTES = 1 << 16,
};

struct fc_period {
    uint64_t from_us;
    struct fc_histogram *by_country[NO_COUNTRY + 1]; /* NULL: nothing arrived there */
};

static uint32_t country_index(const char *code)
{
    const unsigned first = (unsigned)(code[0] - 'A'), second = (unsigned)(code[1] - 'A');
    if (first >= LETTERS || second >= LETTERS)
        return NO_COUNTRY;
    return (first * LETTERS) + second;
}

static bool has_duration(const struct fc_result_fault *fault)
{
    return fault->lifted_us > fault->at_us;
}

/* -- recording -------------------------------------------------------------------------------- */

void fc_periods_clear(struct fc_periods *periods)
{
    for (uint32_t i = 0; i < periods->count; i++) {
        for (uint32_t country = 0; country <= NO_COUNTRY; country++) {
            free(periods->list[i]->by_country[country]);
            periods->list[i]->by_country[country] = nullptr;
        }
    }
    periods->histogram_count = 0;
    periods->left_out = 0;
}

void fc_periods_finish(struct fc_periods *periods)
{
    fc_periods_clear(periods);
    for (uint32_t i = 0; i < periods->count; i++)
        free(periods->list[i]);
    free((void *)periods->list);
}

/* When a fault with a duration last began or ended. Faults are listed in the order of their
 * beginning, so the search stops at one that began before the last known change. */
static uint64_t last_change_us(const struct fc_results *results)
{
    const struct fc_periods *periods = &results->periods;
    uint64_t change_us = periods->last_lifted_us;
    if (periods->count > 0 && periods->list[periods->count - 1]->from_us > change_us)
        change_us = periods->list[periods->count - 1]->from_us;
    for (uint32_t i = results->fault_count; i > 0 && results->faults[i - 1].at_us > change_us; i--)
        if (has_duration(&results->faults[i - 1]))
            return results->faults[i - 1].at_us;
    return change_us;
}

uint32_t fc_periods_current(struct fc_results *results)
{
    struct fc_periods *periods = &results->periods;
    const uint64_t from_us = last_change_us(results);
    if (periods->count > 0 && periods->list[periods->count - 1]->from_us == from_us)
        return periods->count - 1;

    struct fc_period *period = calloc(1, sizeof *period);
    if (!period || !fc_list_room(periods->list, periods->count, periods->cap)) {
        free(period);
        results->failed = true;
        return FC_RESULTS_NONE;
    }
    period->from_us = from_us;
    periods->list[periods->count] = period;
    return periods->count++;
}

void fc_periods_add(struct fc_results *results, uint32_t period, uint32_t node, uint64_t after_us)
{
    struct fc_periods *periods = &results->periods;
    if (period == FC_RESULTS_NONE)
        return;
    struct fc_histogram **histogram =
        &periods->list[period]->by_country[country_index(results->nodes[node].country)];
    if (!*histogram && periods->histogram_count < PERIOD_HISTOGRAMS_MAX) {
        *histogram = calloc(1, sizeof **histogram);
        if (!*histogram)
            results->failed = true;
        periods->histogram_count++;
    }
    if (*histogram)
        fc_histogram_add(*histogram, after_us);
    else
        periods->left_out++;
}

uint64_t fc_periods_arrivals(const struct fc_periods *periods)
{
    uint64_t arrivals = periods->left_out;
    for (uint32_t i = 0; i < periods->count; i++)
        for (uint32_t country = 0; country <= NO_COUNTRY; country++)
            if (periods->list[i]->by_country[country])
                arrivals += periods->list[i]->by_country[country]->count;
    return arrivals;
}

void fc_periods_warn(const struct fc_periods *periods, struct fc_warnings *warnings)
{
    fc_warn(warnings, "period-row-limit", periods->left_out,
            "periods.csv has reached its limit of %d pairs of a period and a country; arrivals in "
            "further pairs are missing from it",
            PERIOD_HISTOGRAMS_MAX);
}

/* -- writing ---------------------------------------------------------------------------------- */

/* Appends the columns that say when the period was, and which faults were in force. */
static void put_period(const struct fc_results *results, uint64_t from_us, struct fc_buf *out)
{
    struct fc_buf in_force = {};
    uint64_t to_us = results->end_us;
    for (uint32_t i = 0; i < results->fault_count && results->faults[i].at_us < to_us; i++) {
        const struct fc_result_fault *fault = &results->faults[i];
        if (!has_duration(fault) || fault->lifted_us <= from_us)
            continue;
        if (fault->at_us > from_us) {
            to_us = fault->at_us;
            break;
        }
        if (fault->lifted_us < to_us)
            to_us = fault->lifted_us;
        if (in_force.len > 0)
            fc_buf_text(&in_force, " ");
        fc_buf_format(&in_force, "%u", i);
    }

    fc_csv_uint(out, from_us);
    fc_csv_uint(out, to_us);
    fc_csv_span(out, fc_buf_span(&in_force));
    if (in_force.failed)
        out->failed = true;
    fc_buf_finish(&in_force);
}

static void put_row(struct fc_span period_columns, const char *country,
                    const struct fc_histogram *latency, struct fc_buf *out)
{
    fc_buf_append(out, period_columns.data, period_columns.len);
    fc_csv_text(out, country);
    fc_csv_uint(out, latency->count);
    fc_csv_uint(out, latency->sum / latency->count);
    fc_csv_uint(out, fc_histogram_quantile(latency, 0.5));
    fc_csv_uint(out, fc_histogram_quantile(latency, 0.95));
    fc_csv_uint(out, fc_histogram_quantile(latency, 0.99));
    fc_csv_uint(out, latency->max);
    fc_csv_end(out);
}

/* Appends a row for each country, and then one for all nodes. Nodes without a country appear only
 * in that last row. */
static void put_rows(const struct fc_results *results, const struct fc_period *period,
                     struct fc_buf *out)
{
    struct fc_buf columns = {};
    struct fc_histogram *all = calloc(1, sizeof *all);
    put_period(results, period->from_us, &columns);
    for (uint32_t i = 0; all && i <= NO_COUNTRY; i++) {
        const char code[] = {(char)('A' + (i / LETTERS)), (char)('A' + (i % LETTERS)), 0};
        if (!period->by_country[i])
            continue;
        fc_histogram_merge(all, period->by_country[i]);
        if (i != NO_COUNTRY)
            put_row(fc_buf_span(&columns), code, period->by_country[i], out);
    }
    if (all && all->count > 0)
        put_row(fc_buf_span(&columns), "all", all, out);

    if (!all || columns.failed)
        out->failed = true;
    free(all);
    fc_buf_finish(&columns);
}

void fc_periods_write_rows(const struct fc_results *results, uint32_t *next, struct fc_buf *out)
{
    for (; *next < results->periods.count && out->len < CHUNK_BYTES; ++*next)
        put_rows(results, results->periods.list[*next], out);
}
