/* A sample does not visit every copy. It gets their total by multiplying the numbers of feeds and
 * nodes in each class and country. It then finds the stale ones from the "open" deltas, which some
 * node still waits for: such a node is in the delta's bitmap `wanted`, but not in `have`. */
#include "sim/results/freshness.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "sim/results/csv.h"
#include "sim/results/priv.h"
#include "store/util/list.h"

enum { FRESHNESS_ROWS_MAX = 1000000, LETTERS = 26, CHUNK_BYTES = 1 << 16 };

/* The working memory of one sample. */
struct census {
    uint32_t classes;   /* the number of classes, at least 1 */
    uint32_t countries; /* how many have a number; number 0 stands for no country */
    uint16_t country_number[LETTERS * LETTERS]; /* by two-letter code; 0 if not seen yet */
    uint16_t *country_of;                       /* by node */
    /* The numbers of feeds and of receiving nodes in each class and country; see group_of. */
    uint32_t *feeds, *receivers;
    uint64_t *counted; /* a bitmap of the nodes already counted as stale for one feed */
    struct fc_freshness_row *cells; /* the counts for each pair of classes; see cell_of */
};

static uint32_t class_count(const struct fc_results *results)
{
    return results->class_count > 0 ? results->class_count : 1;
}

static uint32_t class_of(const struct fc_results *results, uint32_t node)
{
    const struct fc_result_class *class = results->nodes[node].class;
    return class ? class->index : 0;
}

/* A sample has a row for each pair of classes. Returns how far apart samples must be for the whole
 * run to stay near FRESHNESS_ROWS_MAX rows. */
static uint64_t intervals_per_sample(const struct fc_results *results)
{
    const uint64_t classes = class_count(results);
    const uint64_t intervals = results->config.run_us / results->config.interval_us;
    return 1 + (classes * classes * intervals / FRESHNESS_ROWS_MAX);
}

/* Numbers the countries from 1, in the order in which they appear. */
static uint16_t number_country(struct census *census, const char *code)
{
    const unsigned first = (unsigned)(code[0] - 'A'), second = (unsigned)(code[1] - 'A');
    if (first >= LETTERS || second >= LETTERS)
        return 0;
    uint16_t *number = &census->country_number[(first * LETTERS) + second];
    if (*number == 0)
        *number = (uint16_t)census->countries++;
    return *number;
}

static bool census_init(struct census *census, const struct fc_results *results)
{
    const size_t classes = class_count(results);
    *census = (struct census){.classes = (uint32_t)classes, .countries = 1};
    census->country_of = calloc(results->config.nodes, sizeof *census->country_of);
    for (uint32_t i = 0; census->country_of && i < results->config.nodes; i++)
        census->country_of[i] = number_country(census, results->nodes[i].country);
    census->feeds = calloc(classes * census->countries, sizeof *census->feeds);
    census->receivers = calloc(classes * census->countries, sizeof *census->receivers);
    census->counted = calloc(results->words, sizeof *census->counted);
    census->cells = calloc(classes * classes, sizeof *census->cells);
    return census->country_of && census->feeds && census->receivers && census->counted &&
           census->cells;
}

static void census_finish(struct census *census)
{
    free(census->country_of);
    free(census->feeds);
    free(census->receivers);
    free(census->counted);
    free(census->cells);
}

static struct fc_freshness_row *cell_of(const struct census *census, uint32_t origin,
                                        uint32_t receiver)
{
    return &census->cells[((size_t)origin * census->classes) + receiver];
}

/* Whether the feeds of this host are counted: it must be honest, must have joined, and must not
 * have left for good. */
static bool is_origin(const struct fc_results *results, uint32_t host)
{
    return host != FC_RESULTS_NONE && !results->nodes[host].dishonest &&
           !results->nodes[host].left && results->nodes[host].joined_us != UINT64_MAX;
}

/* Counts a copy for each pair of a feed in class `origin` and a node in class `receiver`. */
static void count_pairs(const struct census *census, uint32_t origin, uint32_t receiver)
{
    const uint32_t *feeds = &census->feeds[(size_t)origin * census->countries];
    const uint32_t *receivers = &census->receivers[(size_t)receiver * census->countries];
    struct fc_freshness_row *cell = cell_of(census, origin, receiver);
    uint64_t all_feeds = 0, all_receivers = 0;
    for (uint32_t country = 0; country < census->countries; country++) {
        all_feeds += feeds[country];
        all_receivers += receivers[country];
        if (country != 0)
            cell->domestic.copies += (uint64_t)feeds[country] * receivers[country];
    }
    cell->all.copies = all_feeds * all_receivers;
}

/* The index of a node's class and country in `feeds` and `receivers`. */
static uint32_t group_of(const struct census *census, const struct fc_results *results,
                         uint32_t node)
{
    return (class_of(results, node) * census->countries) + census->country_of[node];
}

static void count_copies(const struct census *census, const struct fc_results *results)
{
    for (uint32_t node = 0; node < results->config.nodes; node++)
        if (fc_results_is_running(results, node))
            census->receivers[group_of(census, results, node)]++;
    for (uint32_t feed = 0; feed < results->config.feeds; feed++) {
        const uint32_t host = results->feed_host[feed];
        if (is_origin(results, host))
            census->feeds[group_of(census, results, host)]++;
    }

    for (uint32_t i = 0; i < census->classes * census->classes; i++)
        count_pairs(census, i / census->classes, i % census->classes);

    /* A feed on its own host is the original, not a copy. */
    for (uint32_t feed = 0; feed < results->config.feeds; feed++) {
        const uint32_t host = results->feed_host[feed];
        if (!is_origin(results, host) || !fc_results_is_running(results, host))
            continue;
        const uint32_t class = class_of(results, host);
        cell_of(census, class, class)->all.copies--;
        if (census->country_of[host] != 0)
            cell_of(census, class, class)->domestic.copies--;
    }
}

static void add_counts(struct fc_freshness_counts *sum, const struct fc_freshness_counts *more)
{
    sum->copies += more->copies;
    sum->stale += more->stale;
    sum->age_sum_us += more->age_sum_us;
    if (more->age_max_us > sum->age_max_us)
        sum->age_max_us = more->age_max_us;
}

/* A node had no copy before it joined, so none can have been stale for longer than that. */
static uint64_t stale_since_us(const struct fc_results *results,
                               const struct fc_result_delta *delta, uint32_t node)
{
    if (results->nodes[node].joined_us > delta->at_us)
        return results->nodes[node].joined_us;
    return delta->at_us;
}

/* Counts the nodes that lack this delta, unless they lack an older one of its feed too. */
static void count_stale(const struct census *census, const struct fc_results *results,
                        const struct fc_result_delta *delta, uint64_t at_us)
{
    const uint32_t origin = class_of(results, delta->node);
    const uint16_t country = census->country_of[delta->node];
    for (uint32_t word = 0; word < results->words; word++) {
        uint64_t missing = delta->flight.wanted[word] & ~delta->flight.have[word] &
                           results->up_honest[word] & ~census->counted[word];
        census->counted[word] |= missing;
        for (; missing != 0; missing &= missing - 1) {
            const uint32_t node = (64 * word) + (uint32_t)__builtin_ctzll(missing);
            const uint64_t age_us = at_us - stale_since_us(results, delta, node);
            const struct fc_freshness_counts stale_copy = {
                .stale = 1, .age_sum_us = age_us, .age_max_us = age_us};
            struct fc_freshness_row *cell = cell_of(census, origin, class_of(results, node));
            add_counts(&cell->all, &stale_copy);
            if (country != 0 && census->country_of[node] == country)
                add_counts(&cell->domestic, &stale_copy);
        }
    }
}

/* Walks each feed's open deltas, which some node still waits for, from the oldest to the newest. */
static void count_stale_feeds(const struct census *census, const struct fc_results *results,
                              uint64_t at_us)
{
    for (uint32_t i = 0; i < results->open_count; i++) {
        const struct fc_result_delta *oldest = &results->deltas[results->open[i]];
        /* Start only at a delta that is the oldest open one of its feed. */
        if (oldest->open_older != FC_RESULTS_NONE ||
            !is_origin(results, results->feed_host[oldest->feed]))
            continue;
        memset(census->counted, 0, results->words * sizeof *census->counted);
        for (uint32_t at = results->open[i]; at != FC_RESULTS_NONE;
             at = results->deltas[at].open_newer)
            count_stale(census, results, &results->deltas[at], at_us);
    }
}

static void store_rows(const struct census *census, struct fc_results *results, uint64_t at_us)
{
    struct fc_freshness *table = &results->freshness;
    for (uint32_t i = 0; i < census->classes * census->classes; i++) {
        struct fc_freshness_row row = census->cells[i];
        if (row.all.copies == 0)
            continue;
        if (!fc_list_room(table->rows, table->row_count, table->row_cap)) {
            results->failed = true;
            return;
        }
        row.at_us = at_us;
        row.origin = i / census->classes;
        row.receiver = i % census->classes;
        table->rows[table->row_count++] = row;
    }
}

void fc_freshness_sample(struct fc_results *results, uint64_t at_us)
{
    const struct fc_freshness *table = &results->freshness;
    struct census census;
    bool is_due = (results->interval_now + 1) % intervals_per_sample(results) == 0;
    bool is_repeat = table->row_count > 0 && table->rows[table->row_count - 1].at_us == at_us;
    if (!is_due || is_repeat)
        return;
    if (census_init(&census, results)) {
        count_copies(&census, results);
        count_stale_feeds(&census, results, at_us);
        store_rows(&census, results, at_us);
    } else {
        results->failed = true;
    }
    census_finish(&census);
}

static double freshness_of(const struct fc_freshness_counts *counts)
{
    return counts->copies > 0 ? 1 - ((double)counts->stale / (double)counts->copies) : NAN;
}

static double age_max_of(const struct fc_freshness_counts *counts)
{
    return counts->copies > 0 ? (double)counts->age_max_us : NAN;
}

void fc_freshness_summarize(const struct fc_results *results, struct fc_summary *summary)
{
    struct fc_freshness_counts all = {}, domestic = {}, by_class[FC_SUMMARY_CLASSES_MAX] = {};
    for (uint32_t i = 0; i < results->freshness.row_count; i++) {
        const struct fc_freshness_row *row = &results->freshness.rows[i];
        /* Only samples between the end of the warm-up and the planned end of the run count. */
        if (row->at_us <= results->config.measure_us || row->at_us > results->config.run_us)
            continue;
        add_counts(&all, &row->all);
        add_counts(&domestic, &row->domestic);
        add_counts(&by_class[row->receiver], &row->all);
    }

    summary->value[FC_MEASURE_FRESHNESS] = freshness_of(&all);
    summary->value[FC_MEASURE_AGE_MAX_US] = age_max_of(&all);
    summary->value[FC_MEASURE_FRESHNESS_DOMESTIC] = freshness_of(&domestic);
    summary->value[FC_MEASURE_AGE_DOMESTIC_MAX_US] = age_max_of(&domestic);
    for (uint32_t i = 0; i < results->class_count; i++) {
        double *value = results->classes[i]->summary.value;
        value[FC_CLASS_MEASURE_FRESHNESS] = freshness_of(&by_class[i]);
        value[FC_CLASS_MEASURE_AGE_MAX_US] = age_max_of(&by_class[i]);
        summary->classes[i] = results->classes[i]->summary;
    }

    fc_warn(&summary->warnings, "freshness-row-limit", intervals_per_sample(results) > 1,
            "with %u classes, freshness is sampled only once in %u intervals, to keep "
            "freshness.csv near its limit of %d rows",
            results->class_count, (unsigned)intervals_per_sample(results), FRESHNESS_ROWS_MAX);
}

static const char *class_name(const struct fc_results *results, uint32_t class)
{
    return results->class_count > 0 ? results->classes[class]->summary.name : "all";
}

void fc_freshness_write_rows(const struct fc_results *results, uint32_t *next, struct fc_buf *out)
{
    for (; *next < results->freshness.row_count && out->len < CHUNK_BYTES; ++*next) {
        const struct fc_freshness_row *row = &results->freshness.rows[*next];
        fc_csv_uint(out, row->at_us);
        fc_csv_text(out, class_name(results, row->origin));
        fc_csv_text(out, class_name(results, row->receiver));
        fc_csv_uint(out, row->all.copies);
        fc_csv_real(out, freshness_of(&row->all), 6);
        fc_csv_uint(out, row->all.age_sum_us / row->all.copies);
        fc_csv_uint(out, row->all.age_max_us);
        fc_csv_uint(out, row->domestic.copies);
        fc_csv_real(out, freshness_of(&row->domestic), 6);
        fc_csv_real(out, age_max_of(&row->domestic), 0);
        fc_csv_end(out);
    }
}
