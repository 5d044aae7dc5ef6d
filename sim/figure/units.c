#include "sim/figure/units.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#include "sim/scenario/fields.h"

/* Each list is in descending order. Sizes are in the unit that fc_quantity_parse returns:
 * microseconds for durations, signed milliseconds for offsets, events per hour for rates,
 * millionths for shares, and millionths per hour for turnovers. */
static const struct fc_axis_unit durations[] = {
    {3.6e9, "h"}, {1e6, "s"}, {1e3, "ms"}, {1, "µs"}, {0}};
static const struct fc_axis_unit offsets[] = {{3.6e6, "h"}, {1e3, "s"}, {1, "ms"}, {0}};

static const struct fc_axis_unit sizes[] = {
    {1e9, "GB"}, {1e6, "MB"}, {1e3, "kB"}, {1, "bytes"}, {0}};
static const struct fc_axis_unit binary_sizes[] = {{1 << 20, "MiB"}, {1 << 10, "KiB"}, {0}};
static const struct fc_axis_unit rates[] = {{3600, "1/s"}, {60, "1/min"}, {1, "1/h"}, {0}};

static const struct fc_axis_unit speeds[] = {
    {1e9, "Gbit/s"}, {1e6, "Mbit/s"}, {1e3, "kbit/s"}, {0}};
static const struct fc_axis_unit shares[] = {{1e4, "%"}, {0}};
static const struct fc_axis_unit turnovers[] = {{1e4, "%/h"}, {0}};

static const struct {
    enum fc_quantity_kind kind;
    const struct fc_axis_unit *units;
} kinds[] = {
    {FC_QUANTITY_SHARE, shares},     {FC_QUANTITY_DURATION, durations},
    {FC_QUANTITY_OFFSET, offsets},   {FC_QUANTITY_SIZE, sizes},
    {FC_QUANTITY_RATE, rates},       {FC_QUANTITY_TURNOVER, turnovers},
    {FC_QUANTITY_BANDWIDTH, speeds},
};

/* The largest unit that most values reach, zeros aside. An outlier thus changes nothing. */
static struct fc_axis_unit unit_for(const struct fc_axis_unit *units, const double *values,
                                    uint32_t count)
{
    for (; units[1].name; units++) {
        uint32_t reaching = 0, below = 0;
        for (uint32_t i = 0; i < count; i++)
            if (fabs(values[i]) >= units->size)
                reaching++;
            else if (values[i] != 0)
                below++;
        if (reaching > below)
            break;
    }
    return *units;
}

struct fc_axis_unit fc_unit_of_measure(const char *base, const double *values, uint32_t count)
{
    if (strcmp(base, "us") == 0)
        return unit_for(durations, values, count);
    if (strcmp(base, "B") == 0)
        return unit_for(sizes, values, count);
    return strcmp(base, "share") == 0 ? (struct fc_axis_unit){0.01, "%"}
                                      : (struct fc_axis_unit){1, ""};
}

/* Whether the scenario format defines the key as a quantity of this kind. Its values then have a
 * unit even if they show none: for links.loss, 0.05 is 5 %. The first part of a key names a section
 * of the scenario, and the last part a field. */
static bool is_of_kind(const char *key, enum fc_quantity_kind kind)
{
    char name[64];
    snprintf(name, sizeof name, "%.*s", (int)strcspn(key, "."), key);
    const struct fc_section *section = fc_section_find(name);
    const char *last = strrchr(key, '.');
    for (uint32_t i = 0; section && last && i < section->field_count; i++)
        if (strcmp(section->fields[i].name, last + 1) == 0 && section->fields[i].quantity == kind)
            return true;
    return false;
}

static bool read_plain(const char *const *texts, uint32_t count, double *out)
{
    for (uint32_t i = 0; i < count; i++) {
        char *end;
        out[i] = strtod(texts[i], &end);
        if (end == texts[i] || *end != 0 || !(fabs(out[i]) < 1e20))
            return false;
    }
    return true;
}

/* Reads all values as quantities of `kinds[at]`, and scales them to a common unit. */
static bool read_kind(size_t at, const char *const *texts, uint32_t count, double *out,
                      struct fc_axis_unit *unit)
{
    /* Sizes are shown in KiB or MiB if all are multiples of 1024. */
    bool binary = kinds[at].kind == FC_QUANTITY_SIZE;
    for (uint32_t i = 0; i < count; i++) {
        uint64_t value;
        if (fc_quantity_parse(kinds[at].kind, texts[i], &value, nullptr) != FC_OK)
            return false;
        out[i] = kinds[at].kind == FC_QUANTITY_OFFSET ? (double)(int64_t)value : (double)value;
        binary = binary && value % 1024 == 0;
    }
    *unit = unit_for(binary ? binary_sizes : kinds[at].units, out, count);
    for (uint32_t i = 0; i < count; i++)
        out[i] /= unit->size;
    return true;
}

/* Tries the key's own kind first, then plain numbers, and then every kind. */
bool fc_unit_read_values(const char *key, const char *const *texts, uint32_t count, double *out,
                         struct fc_axis_unit *unit)
{
    enum { KINDS = sizeof kinds / sizeof kinds[0] };
    for (size_t i = 0; i < KINDS; i++)
        if (is_of_kind(key, kinds[i].kind) && read_kind(i, texts, count, out, unit))
            return true;
    *unit = (struct fc_axis_unit){1, ""};
    if (read_plain(texts, count, out))
        return true;
    for (size_t i = 0; i < KINDS; i++)
        if (read_kind(i, texts, count, out, unit))
            return true;
    return false;
}
