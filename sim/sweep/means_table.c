#include "sim/sweep/means_table.h"

#include <math.h>
#include <stdlib.h>

#include "store/util/list.h"

static const struct column {
    const char *title;
    enum fc_measure measure;
    double scale;
} columns[] = {
    {"delivered %", FC_MEASURE_DELIVERY, 100},
    {"p50 ms", FC_MEASURE_LATENCY_P50_US, 1e-3},
    {"last p99 ms", FC_MEASURE_LAST_P99_US, 1e-3},
    {"redundancy", FC_MEASURE_RMR, 1},
    {"bytes ratio", FC_MEASURE_BYTES_RATIO, 1},
    {"eclipsed %", FC_MEASURE_ECLIPSED_SHARE, 100}, /* only where newcomers were judged */
};
enum { COLUMNS = sizeof columns / sizeof columns[0] };

struct setting {
    struct fc_buf name;
    uint32_t runs;
    double *values[COLUMNS];
};
struct fc_means {
    struct setting *settings;
    uint32_t setting_count, seeds, runs;
    bool has_eclipses;
    struct fc_warnings warnings; /* `count` is a number of runs */
};

struct fc_means *fc_means_create(uint32_t settings, uint32_t seeds)
{
    struct fc_means *table = calloc(1, sizeof *table);
    if (table)
        table->settings = calloc(settings, sizeof *table->settings);
    if (!table || !table->settings) {
        free(table);
        return NULL;
    }
    table->setting_count = settings;
    table->seeds = seeds;
    return table;
}

void fc_means_destroy(struct fc_means *table)
{
    if (!table)
        return;
    for (uint32_t i = 0; i < table->setting_count; i++) {
        fc_buf_finish(&table->settings[i].name);
        for (int column = 0; column < COLUMNS; column++)
            free(table->settings[i].values[column]);
    }
    free(table->settings);
    free(table);
}

bool fc_means_add(struct fc_means *table, uint32_t number, const struct fc_summary *summary)
{
    struct setting *setting = &table->settings[(number - 1) / table->seeds];
    if (setting->runs == 0) {
        fc_summary_sets(summary->sets, summary->set_count, " ", &setting->name);
        fc_buf_append(&setting->name, "-", summary->set_count == 0);
    }
    for (int i = 0; i < COLUMNS; i++) {
        if (!fc_list_room_of(setting->values[i], setting->runs))
            return false;
        setting->values[i][setting->runs] = summary->value[columns[i].measure] * columns[i].scale;
    }
    setting->runs++;
    table->runs++;
    table->has_eclipses |= !isnan(summary->value[FC_MEASURE_ECLIPSED_SHARE]);
    for (uint32_t i = 0; i < summary->warnings.count; i++) {
        const struct fc_warning *warning = &summary->warnings.list[i];
        fc_warn(&table->warnings, warning->code, 1, "%s", warning->text);
    }
    return !setting->name.failed;
}

/* Decimals that show so many significant digits of a value. */
static int decimals_for(double value, int digits)
{
    int decimals = value != 0 ? digits - 1 - (int)floor(log10(fabs(value))) : 0;
    return decimals < 0 ? 0 : decimals > 6 ? 6 : decimals;
}

void fc_means_cell(const struct fc_figure *figure, char out[FC_MEANS_CELL_SIZE])
{
    if (figure->count == 0) {
        snprintf(out, FC_MEANS_CELL_SIZE, "-");
    } else if (figure->count > 1 && figure->half >= 5e-7) {
        int decimals = decimals_for(figure->half, 2);
        snprintf(out, FC_MEANS_CELL_SIZE, "%.*f +-%.*f", decimals, figure->mean, decimals,
                 figure->half);
    } else {
        char mean[FC_MEANS_CELL_SIZE - 8];
        int decimals = decimals_for(figure->mean, 5);
        snprintf(mean, sizeof mean, "%.*f", decimals, figure->mean);
        size_t len = strlen(mean);
        while (decimals > 0 && mean[len - 1] == '0')
            mean[--len] = 0;
        if (mean[len - 1] == '.')
            mean[len - 1] = 0;
        snprintf(out, FC_MEANS_CELL_SIZE, "%s%s", mean, figure->count > 1 ? " +-0" : "");
    }
}

void fc_means_print(const struct fc_means *table, FILE *out)
{
    int width = 6, shown = table->has_eclipses ? COLUMNS : COLUMNS - 1;
    for (uint32_t i = 0; i < table->setting_count; i++)
        if ((int)table->settings[i].name.len > width)
            width = (int)table->settings[i].name.len;
    fprintf(out, "%-*s %-5s", width, "values", "runs");
    for (int i = 0; i < shown; i++)
        fprintf(out, " %-*s", i + 1 < shown ? 18 : 0, columns[i].title);
    fputc('\n', out);
    for (uint32_t at = 0; at < table->setting_count; at++) {
        const struct setting *setting = &table->settings[at];
        if (setting->runs == 0)
            continue;
        fprintf(out, "%-*.*s %-5u", width, (int)setting->name.len, (const char *)setting->name.data,
                setting->runs);
        for (int i = 0; i < shown; i++) {
            char cell[FC_MEANS_CELL_SIZE];
            struct fc_figure figure = fc_figure_of(setting->values[i], setting->runs);
            fc_means_cell(&figure, cell);
            fprintf(out, " %-*s", i + 1 < shown ? 18 : 0, cell);
        }
        fputc('\n', out);
    }
}

void fc_means_print_warnings(const struct fc_means *table, FILE *out)
{
    for (uint32_t i = 0; i < table->warnings.count; i++) {
        const struct fc_warning *warning = &table->warnings.list[i];
        fprintf(out, "fedcat-sim: warning: %s [%s, in %u of %u runs]\n", warning->text,
                warning->code, (unsigned)warning->count, table->runs);
    }
}
