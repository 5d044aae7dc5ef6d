#include "sim/results/summary.h"

#include <math.h>
#include <string.h>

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
