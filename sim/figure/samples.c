#include "sim/figure/samples.h"

#include <inttypes.h>
#include <math.h>

#include "sim/figure/string_set.h"
#include "sim/figure/units.h"
#include "sim/results/repeats.h"
#include "sim/sweep/errors.h"
#include "sim/sweep/rows.h"
#include "store/util/append.h"
#include "store/util/list.h"

struct reader {
    const struct fc_figure_spec *spec;
    struct fc_samples *samples;
    /* The text that identifies each sample, at the sample's index: see find_or_add_sample. */
    struct fc_strings settings;
    /* which runs of each sweep were read, to detect gaps and duplicates */
    struct fc_sweep_coverage coverage;
    struct fc_repeats repeats;
    struct fc_warnings warnings;
    /* For each measure, whether any run's summary has it, even with the value null. */
    bool known[FC_FIGURE_OPTIONS_MAX];
    uint32_t failures; /* runs that violated an invariant */
};

static const char *value_of(const struct fc_json_value *set, const char *scenario, const char *key)
{
    const char *value = strcmp(key, "scenario") == 0 ? scenario : fc_json_get_text(set, key);
    return value ? value : "default";
}

const char *fc_sample_value(const struct fc_sample *sample, const char *key)
{
    return value_of(sample->set, sample->scenario, key);
}

/* Whether a run matches "key=value". Values match as text or as quantities: 5% is 0.05. */
static bool matches_where(const struct fc_run_row *row, const char *where)
{
    char key[FC_SUMMARY_NAME_MAX];
    size_t len = strcspn(where, "=");
    snprintf(key, sizeof key, "%.*s", (int)len, where);
    const char *texts[] = {where + len + 1, value_of(fc_json_get(row->json, "set"),
                                                     fc_json_get_text(row->json, "name"), key)};
    double numbers[2];
    struct fc_axis_unit unit;
    return strcmp(texts[0], texts[1]) == 0 ||
           (fc_unit_read_values(key, texts, 2, numbers, &unit) && numbers[0] == numbers[1]);
}

/* Finds a measure in a run's summary. A name such as "classes.hub.delivery" is looked up under that
 * class of nodes. Any other, such as "delivery" or "gossipsub.iwant", is a member of "measures". */
static const struct fc_json_value *find_measure(const struct fc_json_value *summary,
                                                const char *name)
{
    char class[FC_SUMMARY_NAME_MAX];
    int end = 0;
    if (sscanf(name, "classes.%127[^.].%n", class, &end) == 1 && end > 0)
        return fc_json_get(fc_json_get(fc_json_get(summary, "classes"), class), name + end);
    return fc_json_get(fc_json_get(summary, "measures"), name);
}

/* A sample is identified by the JSON text of its overrides, followed by its scenario's name.
 * Returns NULL when out of memory. */
static struct fc_sample *find_or_add_sample(struct reader *reader, const struct fc_run_row *row)
{
    struct fc_samples *samples = reader->samples;
    const struct fc_json_value *set = fc_json_get(row->json, "set");
    const char *name = fc_json_get_text(row->json, "name");
    struct fc_buf text = {};
    bool ok = !set || fc_json_dump(set, &text) == FC_OK;
    size_t set_len = text.len;
    fc_buf_text(&text, name ? name : "");
    fc_buf_append(&text, "", 1);

    uint32_t at = UINT32_MAX;
    if (ok && !text.failed)
        at = fc_strings_add(&reader->settings, (char *)text.data);
    /* A new setting gets the next index, and needs a new sample. */
    if (at == samples->count && fc_list_room_of(samples->list, samples->count)) {
        struct fc_sample *added = &samples->list[samples->count++];
        *added = (struct fc_sample){.scenario = strdup(name ? name : ""), .order = UINT64_MAX};
        ok = added->scenario &&
             (!set || fc_json_parse(fc_span(text.data, set_len), &added->set, nullptr) == FC_OK);
    }
    fc_buf_finish(&text);
    return ok && at < samples->count ? &samples->list[at] : nullptr;
}

static void read_warnings_and_classes(struct reader *reader, const struct fc_summary *run)
{
    if (run->failure[0] != 0)
        reader->failures++;
    for (uint32_t i = 0; i < run->warnings.count; i++)
        fc_warn(&reader->warnings, run->warnings.list[i].code, 1, "%s", run->warnings.list[i].text);
    fc_class_names_add(&reader->samples->classes, run);
    if (!reader->samples->traffic_note)
        reader->samples->traffic_note = fc_label_traffic_note(run);
}

/* Adds one run's values to its sample, unless --where excludes the run. `row->sweep` is NULL for a
 * run that was not part of a sweep. */
static bool add_row(void *ctx, const struct fc_run_row *row)
{
    struct reader *reader = ctx;
    const struct fc_figure_spec *spec = reader->spec;
    uint32_t sweep = 0;
    if (row->sweep && !fc_coverage_add(&reader->coverage, row, &sweep))
        return false;
    for (uint32_t i = 0; i < spec->where_count; i++)
        if (!matches_where(row, spec->where[i]))
            return true;

    struct fc_summary run;
    if (fc_summary_parse(row->text, &run) == FC_OK) { /* else the measures are enough */
        enum fc_err err = fc_repeats_add(&reader->repeats, &run);
        if (err == FC_E_KNOWN)
            return true;
        if (err == FC_E_CONTESTED)
            return fc_fail("%s:%" PRIu64 ": " FC_REPEATS_CONFLICT, row->path, row->line);
        if (err != FC_OK)
            return fc_fail_memory();
        read_warnings_and_classes(reader, &run);
    }

    struct fc_sample *sample = find_or_add_sample(reader, row);
    if (!sample)
        return fc_fail_memory();
    /* Samples are ordered by sweep, then by their first run; outside sweeps, as they appear. */
    uint64_t order = (uint64_t)sweep << 32 | (row->sweep ? row->run : reader->samples->count);
    if (order < sample->order)
        sample->order = order;

    for (uint32_t i = 0; i < spec->measure_count; i++) {
        const struct fc_json_value *value = find_measure(row->json, spec->measures[i]);
        enum fc_json_kind kind = fc_json_kind(value);
        double number = kind == FC_JSON_INT || kind == FC_JSON_REAL ? fc_json_as_real(value) : NAN;
        if (!fc_list_room_of(sample->values[i], sample->runs))
            return fc_fail_memory();
        /* A value of 1e20 or more is treated as missing. */
        sample->values[i][sample->runs] = fabs(number) < 1e20 ? number : NAN;
        reader->known[i] = reader->known[i] || !isnan(number) || kind == FC_JSON_NULL;
    }
    sample->runs++;
    return true;
}

static bool add_if_varied(struct fc_samples *samples, const char *key)
{
    const char *first = fc_sample_value(&samples->list[0], key);
    for (uint32_t i = 1; i < samples->count; i++)
        if (strcmp(first, fc_sample_value(&samples->list[i], key)) != 0)
            return fc_strings_add(&samples->keys, key) != UINT32_MAX;
    return true;
}

static bool find_varied_keys(struct fc_samples *samples)
{
    struct fc_strings all = {};
    bool ok = fc_strings_add(&all, "scenario") != UINT32_MAX;
    for (uint32_t i = 0; ok && i < samples->count; i++) {
        const struct fc_json_value *value;
        const char *key;
        void *cursor = nullptr;
        while (ok && (key = fc_json_next(samples->list[i].set, &cursor, &value)))
            ok = fc_strings_add(&all, key) != UINT32_MAX;
    }
    for (uint32_t i = 0; ok && i < all.count; i++)
        ok = add_if_varied(samples, all.list[i]);
    fc_strings_finish(&all);
    return ok || fc_fail_memory();
}

static int by_order(const void *a, const void *b)
{
    uint64_t left = ((const struct fc_sample *)a)->order;
    uint64_t right = ((const struct fc_sample *)b)->order;
    return (left > right) - (left < right);
}

static bool check_and_sort(struct reader *reader)
{
    const struct fc_figure_spec *spec = reader->spec;
    struct fc_samples *samples = reader->samples;
    char missing[160];
    if (samples->count == 0)
        return fc_fail("%s",
                       spec->where_count > 0 ? "no run matches --where" : "there are no runs");
    for (uint32_t i = 0; i < spec->measure_count; i++)
        if (!reader->known[i])
            return fc_fail("the runs have no measure '%s'; `fedcat-sim figure FILE --list` shows "
                           "those they have",
                           spec->measures[i]);

    if (fc_coverage_missing(&reader->coverage, missing, sizeof missing))
        (void)fc_fail("warning: %s", missing);
    fc_repeats_warn(&reader->repeats, stderr);
    if (reader->failures > 0)
        (void)fc_fail("warning: %u of the plotted runs violated an invariant", reader->failures);
    if (!spec->after_sweep)
        fc_warnings_print(&reader->warnings, stderr);
    qsort(samples->list, samples->count, sizeof *samples->list, by_order);
    return find_varied_keys(samples);
}

bool fc_samples_read(const struct fc_figure_spec *spec, const char *const *paths, uint32_t count,
                     struct fc_samples *out)
{
    struct reader reader = {.spec = spec, .samples = out};
    bool ok = true;
    *out = (struct fc_samples){};
    for (uint32_t i = 0; ok && i < count; i++)
        ok = fc_rows_read(paths[i], false, add_row, &reader);
    ok = ok && check_and_sort(&reader);
    fc_strings_finish(&reader.settings);
    fc_coverage_finish(&reader.coverage);
    fc_repeats_finish(&reader.repeats);
    return ok;
}

void fc_samples_finish(struct fc_samples *samples)
{
    for (uint32_t i = 0; i < samples->count; i++) {
        fc_json_free(samples->list[i].set);
        free(samples->list[i].scenario);
        for (int measure = 0; measure < FC_FIGURE_OPTIONS_MAX; measure++)
            free(samples->list[i].values[measure]);
    }
    free(samples->list);
    fc_strings_finish(&samples->keys);
}
