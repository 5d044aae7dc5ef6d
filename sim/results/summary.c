#include "sim/results/summary.h"

#include <math.h>
#include <string.h>

#include "sim/results/csv.h"

static const struct fc_measure_info measures[FC_MEASURE_COUNT] = {
#define FC_MEASURE_INFO(id, name, unit, text) {name, unit, text},
    FC_MEASURE_TABLE(FC_MEASURE_INFO)
#undef FC_MEASURE_INFO
};

const struct fc_measure_info *fc_measure_info(enum fc_measure measure)
{
    return &measures[measure];
}

bool fc_measure_is_integer(enum fc_measure measure)
{
    return strcmp(measures[measure].unit, "1") != 0;
}

void fc_summary_init(struct fc_summary *summary)
{
    memset(summary, 0, sizeof *summary);
    for (int i = 0; i < FC_MEASURE_COUNT; i++)
        summary->value[i] = NAN;
}

void fc_summary_sets(const struct fc_summary_set *sets, uint32_t count, const char *between,
                     struct fc_buf *out)
{
    for (uint32_t i = 0; i < count; i++)
        fc_buf_format(out, "%s%s=%s", i > 0 ? between : "", sets[i].key, sets[i].value);
}

static void add_sets(const struct fc_summary *summary, struct fc_buf *out)
{
    struct fc_buf text = {0};
    fc_summary_sets(summary->sets, summary->set_count, ";", &text);
    fc_csv_span(out, fc_buf_span(&text));
    out->failed = out->failed || text.failed;
    fc_buf_finish(&text);
}

bool fc_summary_extra(const struct fc_summary *summary, uint32_t index,
                      char name[FC_SUMMARY_NAME_MAX], double *value)
{
    if (index < summary->counter_count) {
        snprintf(name, FC_SUMMARY_NAME_MAX, "%s", summary->counters[index].name);
        *value = summary->counters[index].value;
        return true;
    }
    uint32_t class = (index - summary->counter_count) / FC_CLASS_MEASURE_COUNT;
    uint32_t measure = (index - summary->counter_count) % FC_CLASS_MEASURE_COUNT;
    if (class >= summary->class_count)
        return false;
    snprintf(name, FC_SUMMARY_NAME_MAX, "classes.%s.%s", summary->classes[class].name,
             fc_class_measure_info((enum fc_class_measure)measure)->name);
    *value = summary->classes[class].value[measure];
    return true;
}

static void add_pair(struct fc_buf *list, const char *name, double value)
{
    fc_buf_format(list, "%s%s=%.15g", list->len > 0 ? ";" : "", name, value);
}

/* What differs from run to run is in lists, so that all shards of a sweep have one header. */
static void add_lists(const struct fc_summary *summary, struct fc_buf *out)
{
    struct fc_buf warnings = {0}, more = {0};
    char name[FC_SUMMARY_NAME_MAX];
    double value;
    for (uint32_t i = 0; i < summary->warnings.count; i++)
        add_pair(&warnings, summary->warnings.list[i].code,
                 (double)summary->warnings.list[i].count);
    for (uint32_t i = 0; fc_summary_extra(summary, i, name, &value); i++)
        if (isfinite(value))
            add_pair(&more, name, value);
    fc_csv_span(out, fc_buf_span(&warnings));
    fc_csv_span(out, fc_buf_span(&more));
    out->failed = out->failed || warnings.failed || more.failed;
    fc_buf_finish(&warnings);
    fc_buf_finish(&more);
}

void fc_summary_write_csv_header(struct fc_buf *out)
{
    static const char *const names[] = {"name", "seed", "set", "version", "trace", "failure"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        fc_csv_text(out, names[i]);
    for (int i = 0; i < FC_MEASURE_COUNT; i++)
        fc_csv_text(out, measures[i].name);
    fc_csv_text(out, "warnings");
    fc_csv_text(out, "more");
    fc_csv_end(out);
}

void fc_summary_write_csv(const struct fc_summary *summary, struct fc_buf *out)
{
    fc_csv_text(out, summary->name);
    fc_csv_uint(out, summary->seed);
    add_sets(summary, out);
    fc_csv_text(out, summary->version);
    fc_csv_text(out, summary->trace);
    fc_csv_text(out, summary->failure);
    for (int i = 0; i < FC_MEASURE_COUNT; i++)
        fc_csv_real(out, summary->value[i], fc_measure_is_integer((enum fc_measure)i) ? 0 : 6);
    add_lists(summary, out);
    fc_csv_end(out);
}
