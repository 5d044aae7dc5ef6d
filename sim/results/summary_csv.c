#include "sim/results/summary_csv.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "sim/results/csv.h"

/* Measures from this one on follow `warnings` and `more`, so that no older column moves. */
enum { FIRST_NEWER_MEASURE = FC_MEASURE_STORE_BYTES };

static const char *const leading_columns[] = {"name",  "seed",    "set",  "version",
                                              "trace", "failure", nullptr};

static void add_name(struct fc_summary_column_list *list, struct fc_span name)
{
    if (fc_hash_map_get(&list->numbers, name))
        return;
    if (fc_hash_map_add(&list->numbers, name, &list->count, sizeof list->count) != FC_OK)
        list->names.failed = true;
    fc_buf_append(&list->names, name.data, name.len);
    fc_buf_append(&list->names, "", 1);
    list->count++;
}

/* The name after `previous`, or the first after NULL. NULL past the last. */
static const char *next_name(const struct fc_summary_column_list *list, const char *previous)
{
    const char *first = (const char *)list->names.data;
    const size_t at = previous ? (size_t)(previous - first) + strlen(previous) + 1 : 0;
    return !list->names.failed && at < list->names.len ? first + at : nullptr;
}

void fc_summary_columns_add_key(struct fc_summary_columns *columns, struct fc_span key)
{
    add_name(&columns->keys, key);
}

void fc_summary_columns_add_measures(struct fc_summary_columns *columns,
                                     const struct fc_summary *summary)
{
    char name[FC_SUMMARY_NAME_MAX];
    double value;
    for (uint32_t i = 0; fc_summary_extra(summary, i, name, &value); i++)
        add_name(&columns->measures, fc_span_str(name));
}

void fc_summary_columns_finish(struct fc_summary_columns *columns)
{
    fc_buf_finish(&columns->keys.names);
    fc_hash_map_finish(&columns->keys.numbers);
    fc_buf_finish(&columns->measures.names);
    fc_hash_map_finish(&columns->measures.numbers);
    *columns = (struct fc_summary_columns){};
}

/* Whether another column has the key's name. The key `faults`, for example, is also a measure. */
static bool is_column_name(const struct fc_summary_columns *columns, const char *key)
{
    for (int i = 0; i < FC_MEASURE_COUNT; i++)
        if (strcmp(fc_measure_info((enum fc_measure)i)->name, key) == 0)
            return true;
    return fc_is_one_of(key, leading_columns) ||
           fc_hash_map_get(&columns->measures.numbers, fc_span_str(key));
}

void fc_summary_write_csv_header(const struct fc_summary_columns *columns, struct fc_buf *out)
{
    for (size_t i = 0; leading_columns[i]; i++)
        fc_csv_text(out, leading_columns[i]);
    for (int i = 0; i < FC_MEASURE_COUNT; i++) {
        if (i == FIRST_NEWER_MEASURE) {
            fc_csv_text(out, "warnings");
            fc_csv_text(out, "more");
        }
        fc_csv_text(out, fc_measure_info((enum fc_measure)i)->name);
    }

    for (const char *key = nullptr; (key = next_name(&columns->keys, key));) {
        char prefixed[sizeof "set." + FC_SUMMARY_NAME_MAX];
        snprintf(prefixed, sizeof prefixed, "set.%s", key);
        fc_csv_text(out, is_column_name(columns, key) ? prefixed : key);
    }
    for (const char *name = nullptr; (name = next_name(&columns->measures, name));)
        fc_csv_text(out, name);
    fc_csv_end(out);
    out->failed = out->failed || columns->keys.names.failed || columns->measures.names.failed;
}

/* Writes the column `set`: the scenario keys that were overridden for this run. */
static void put_overrides(const struct fc_summary *summary, struct fc_buf *out)
{
    struct fc_buf text = {};
    fc_summary_sets(summary->sets, summary->set_count, ";", &text);
    fc_csv_span(out, fc_buf_span(&text));
    out->failed = out->failed || text.failed;
    fc_buf_finish(&text);
}

static void add_pair(struct fc_buf *list, const char *name, double value)
{
    fc_buf_format(list, "%s%s=%.15g", list->len > 0 ? ";" : "", name, value);
}

/* Writes the columns `warnings` and `more`, each as "name=value;name=value". `more` lists the extra
 * measures, which are those of modules and classes. */
static void put_warnings_and_more(const struct fc_summary *summary, struct fc_buf *out)
{
    struct fc_buf warnings = {}, more = {};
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

/* The last value that the key was set to, or "". */
static const char *override_value(const struct fc_summary *summary, const char *key)
{
    for (uint32_t i = summary->set_count; i-- > 0;)
        if (strcmp(summary->sets[i].key, key) == 0)
            return summary->sets[i].value;
    return "";
}

static void put_extra_measures(const struct fc_summary_column_list *list,
                               const struct fc_summary *summary, struct fc_buf *out)
{
    char name[FC_SUMMARY_NAME_MAX];
    double value;
    double *values = malloc((list->count + 1u) * sizeof *values);
    if (!values) {
        out->failed = true;
        return;
    }

    for (uint32_t i = 0; i < list->count; i++)
        values[i] = NAN;
    for (uint32_t i = 0; fc_summary_extra(summary, i, name, &value); i++) {
        const uint32_t *number = fc_hash_map_get(&list->numbers, fc_span_str(name));
        if (number)
            values[*number] = value;
    }

    for (uint32_t i = 0; i < list->count; i++)
        fc_csv_real(out, values[i], values[i] == floor(values[i]) ? 0 : 6);
    free(values);
}

void fc_summary_write_csv(const struct fc_summary_columns *columns,
                          const struct fc_summary *summary, struct fc_buf *out)
{
    fc_csv_text(out, summary->name);
    fc_csv_uint(out, summary->seed);
    put_overrides(summary, out);
    fc_csv_text(out, summary->version);
    fc_csv_text(out, summary->trace);
    fc_csv_text(out, summary->failure);
    for (int i = 0; i < FC_MEASURE_COUNT; i++) {
        if (i == FIRST_NEWER_MEASURE)
            put_warnings_and_more(summary, out);
        fc_csv_real(out, summary->value[i], fc_measure_is_integer((enum fc_measure)i) ? 0 : 6);
    }
    for (const char *key = nullptr; (key = next_name(&columns->keys, key));)
        fc_csv_text(out, override_value(summary, key));
    put_extra_measures(&columns->measures, summary, out);
    fc_csv_end(out);
}
