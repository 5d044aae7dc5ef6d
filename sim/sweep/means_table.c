#include "sim/sweep/means_table.h"

#include <math.h>
#include <stdlib.h>

#include "sim/report/labels.h"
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
    {"eclipsed %", FC_MEASURE_ECLIPSED_SHARE, 100}, /* shown only if a run measured it */
};

enum {
    COLUMNS = sizeof columns / sizeof columns[0],
    CELL_SIZE = FC_LABEL_SIZE + FC_SUMMARY_SET_MAX
};

/* One row: a combination of the varied values. */
struct setting {
    struct fc_buf sets; /* "key=value" for each overridden key, each with its NUL */
    uint32_t runs;
    double *values[COLUMNS]; /* for each measure, an array with one value per run */
};

struct fc_means {
    struct setting *settings;
    uint32_t setting_count, seeds, runs, set_count; /* `set_count` counts the overridden keys */
    bool has_eclipses;           /* a run measured the share of newcomers that attackers eclipsed */
    const char *traffic_note;    /* a footnote below the table, or NULL */
    struct fc_warnings warnings; /* `count` is a number of runs */
};

struct fc_means *fc_means_create(uint32_t settings, uint32_t seeds)
{
    struct fc_means *table = calloc(1, sizeof *table);
    if (table)
        table->settings = calloc(settings, sizeof *table->settings);
    if (!table || !table->settings) {
        free(table);
        return nullptr;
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
        fc_buf_finish(&table->settings[i].sets);
        for (int column = 0; column < COLUMNS; column++)
            free(table->settings[i].values[column]);
    }
    free(table->settings);
    free(table);
}

bool fc_means_add(struct fc_means *table, uint32_t number, const struct fc_summary *summary)
{
    struct setting *setting = &table->settings[(number - 1) / table->seeds];
    struct fc_class_names classes = {};
    fc_class_names_add(&classes, summary);
    /* The setting's first run supplies the row's labels. */
    for (uint32_t i = 0; setting->runs == 0 && i < summary->set_count; i++) {
        char key[FC_LABEL_SIZE];
        fc_label_name_class(summary->sets[i].key, &classes, key);
        fc_buf_format(&setting->sets, "%s=%s", key, summary->sets[i].value);
        fc_buf_append(&setting->sets, "", 1);
    }
    table->set_count = summary->set_count;
    if (!table->traffic_note)
        table->traffic_note = fc_label_traffic_note(summary);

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
    return !setting->sets.failed;
}

/* The number of decimals, from 0 to 6, that shows `digits` significant digits of a value. */
static int decimals_for(double value, int digits)
{
    int decimals = value != 0 ? digits - 1 - (int)floor(log10(fabs(value))) : 0;
    if (decimals < 0)
        return 0;
    return decimals > 6 ? 6 : decimals;
}

/* A struct fc_figure is the mean of `count` values. Its `half` is half the width of the confidence
 * interval. An interval below 5e-7 is shown as 0, because at most six decimals are printed. */
void fc_means_cell(const struct fc_figure *figure, char out[FC_MEANS_CELL_SIZE])
{
    if (figure->count == 0) {
        snprintf(out, FC_MEANS_CELL_SIZE, "-");
    } else if (figure->count > 1 && figure->half >= 5e-7) {
        int decimals = decimals_for(figure->half, 2);
        snprintf(out, FC_MEANS_CELL_SIZE, "%.*f +-%.*f", decimals, figure->mean, decimals,
                 figure->half);
    } else {
        /* There is no interval to show, so print five significant digits without trailing zeros. */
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

/* Returns the number of columns. They are, in order: one per overridden key, the number of runs,
 * and one per measure. The last measure is left out unless `has_eclipses` is set. */
static uint32_t column_count(const struct fc_means *table)
{
    return table->set_count + 1 + (table->has_eclipses ? COLUMNS : COLUMNS - 1);
}

/* Writes the setting's cell for this column to `out`, and returns the column's title. The column of
 * an overridden key has the title "", because its cells read "key=value". */
static const char *format_cell(const struct fc_means *table, const struct setting *setting,
                               uint32_t column, char out[CELL_SIZE])
{
    if (column < table->set_count) {
        /* Take the string number `column` from the NUL-separated list. */
        struct fc_span rest = fc_buf_span(&setting->sets), set = rest;
        for (uint32_t i = 0; i <= column; i++)
            set = fc_span_take(&rest, 0);
        snprintf(out, CELL_SIZE, "%.*s", (int)set.len, set.len ? (const char *)set.data : "");
        return "";
    }
    snprintf(out, CELL_SIZE, "%u", setting->runs);
    if (column == table->set_count)
        return "runs";
    column -= table->set_count + 1;
    struct fc_figure figure = fc_figure_of(setting->values[column], setting->runs);
    fc_means_cell(&figure, out);
    return columns[column].title;
}

/* Returns the width of a column, including a gap of two spaces. Returns 0, which hides the column,
 * if there are several rows and all have the same text in it. `first` is the first setting that has
 * runs. */
static int width_of(const struct fc_means *table, const struct setting *first, uint32_t column)
{
    char first_cell[CELL_SIZE], cell[CELL_SIZE];
    size_t width = strlen(format_cell(table, first, column, first_cell));
    bool shown = first->runs == table->runs; /* it is the only row */
    for (const struct setting *row = first; row < table->settings + table->setting_count; row++) {
        if (row->runs == 0)
            continue;
        format_cell(table, row, column, cell);
        shown = shown || strcmp(cell, first_cell) != 0;
        width = strlen(cell) > width ? strlen(cell) : width;
    }
    return shown ? (int)width + 2 : 0;
}

/* Prints the setting's cells, or the columns' titles if `is_header` is set. Skips columns of width
 * 0. */
static void print_row(const struct fc_means *table, const struct setting *setting,
                      const int *widths, bool is_header, FILE *out)
{
    char cell[CELL_SIZE];
    /* The spaces that fill up the previous cell. They are printed with the next cell, so that no
     * line ends in spaces. */
    int padding = 0;
    for (uint32_t i = 0; i < column_count(table); i++) {
        if (widths[i] == 0)
            continue;
        const char *title = format_cell(table, setting, i, cell);
        bool is_first_column = padding == 0;
        if (is_first_column && !title[0])
            title = "values";
        const char *text = is_header ? title : cell;
        fprintf(out, "%*s%s", padding, "", text);
        padding = widths[i] - (int)strlen(text);
    }
    fputc('\n', out);
}

void fc_means_print(const struct fc_means *table, FILE *out)
{
    const struct setting *first = table->settings, *end = first + table->setting_count;
    int widths[FC_SUMMARY_SETS_MAX + 1 + COLUMNS] = {}, constants = 0;
    uint32_t count = column_count(table);
    if (table->runs == 0)
        return;
    while (first->runs == 0)
        first++;
    for (uint32_t i = 0; i < count; i++)
        widths[i] = width_of(table, first, i);

    print_row(table, first, widths, true, out);
    for (const struct setting *row = first; row < end; row++)
        if (row->runs > 0)
            print_row(table, row, widths, false, out);

    /* List the columns that were left out because they are constant. */
    for (uint32_t i = 0; i < count; i++) {
        char cell[CELL_SIZE];
        const char *title = format_cell(table, first, i, cell);
        if (widths[i] == 0)
            fprintf(out, "%s%s%s%s", constants++ ? ", " : "In every row: ", title,
                    title[0] ? " = " : "", cell);
    }
    fputs(constants > 0 ? "\n" : "", out);
    if (table->traffic_note)
        fprintf(out, "%s\n", table->traffic_note);
}

void fc_means_print_warnings(const struct fc_means *table, FILE *out)
{
    for (uint32_t i = 0; i < table->warnings.count; i++) {
        const struct fc_warning *warning = &table->warnings.list[i];
        fprintf(out, "fedcat-sim: warning: %s [%s, in %u of %u runs]\n", warning->text,
                warning->code, (unsigned)warning->count, table->runs);
    }
}
