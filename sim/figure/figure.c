/* A figure has one panel for each unit among its measures. Each panel reads the runs as "samples",
 * which are groups of runs that differ only in their seeds. One varied key becomes the x axis. Each
 * sample then gives a point for each measure, and points that agree in their measure and in all
 * other keys form a line. For example, a sweep over loss and protocol has loss on the x axis, and a
 * line per protocol.
 *
 * Despite its name, a struct fc_figure is not a drawing. It holds the statistics of one point: the
 * count, mean, minimum and maximum, and `half` the width of the confidence interval. */
#include "sim/figure/figure.h"

#include <math.h>
#include <stdlib.h>

#include "sim/figure/plot.h"
#include "sim/figure/samples.h"
#include "sim/figure/units.h"
#include "sim/output/rule.h"
#include "sim/report/join.h"
#include "sim/report/labels.h"
#include "sim/results/csv.h"
#include "sim/scenario/text.h"
#include "sim/sweep/errors.h"
#include "store/util/list.h"
#include "store/util/text/nearest.h"

/* An axis becomes logarithmic if its largest value is at least LOG_*_RATIO times its smallest. */
enum { TEXT_SIZE = 512, LOG_X_RATIO = 16, LOG_Y_RATIO = 50 };

struct data_point { /* a point, in the base unit of its measure */
    /* Indices into the panel's `lines` and `spec.measures`. */
    uint32_t line, measure;
    double x;
    const struct fc_sample *sample;
    struct fc_figure stats;
};

/* One panel of the figure: the measures that have the same unit. */
struct panel {
    struct fc_figure_spec spec;
    struct fc_samples samples;
    const char *x_key;
    /* the distinct values of `x_key`, and the names of the lines */
    struct fc_strings x_texts, lines;
    uint32_t styles[FC_FIGURE_LINES_MAX]; /* each line's index in the legend */
    double *x_values;                     /* the position of each of `x_texts` */
    bool numeric;                         /* the x values are numbers, not categories */
    struct fc_axis_unit x_unit, y_unit;
    struct data_point *entries;
    uint32_t entry_count;
    char x_label[TEXT_SIZE], y_label[TEXT_SIZE];
    char measure_names[FC_FIGURE_OPTIONS_MAX][TEXT_SIZE]; /* empty if there is only one */
};

/* Appends as much of `more` as fits, after the separator unless the text is empty. */
static void append(char text[TEXT_SIZE], const char *separator, const char *more)
{
    char joined[3 * TEXT_SIZE];
    snprintf(joined, sizeof joined, "%s%s%s", text, text[0] ? separator : "", more);
    fc_text_fit(joined, text, TEXT_SIZE);
}

/* Leaves `*scale` unchanged if `text` is NULL. */
static bool read_scale(const char *text, enum fc_plot_scale *scale)
{
    static const char *const names[] = {"linear", "fit", "log"}; /* as in enum fc_plot_scale */
    if (!text)
        return true;
    for (int i = 0; i < 3; i++)
        if (strcmp(text, names[i]) == 0) {
            *scale = (enum fc_plot_scale)i;
            return true;
        }
    return fc_fail("a scale is linear, fit or log, not '%s'", text);
}

static const char *measure_at(const void *ctx, uint32_t index)
{
    (void)ctx;
    return index < FC_MEASURE_COUNT ? fc_measure_info((enum fc_measure)index)->name : nullptr;
}

/* A name with a dot is a measure of a protocol module or of a class of nodes, so only the runs can
 * tell whether it exists. */
static bool check_measure(const char *name)
{
    if (strchr(name, '.'))
        return true;
    for (uint32_t i = 0; i < FC_MEASURE_COUNT; i++)
        if (strcmp(measure_at(nullptr, i), name) == 0)
            return true;
    const char *suggestion = fc_nearest(name, measure_at, nullptr);
    if (suggestion)
        return fc_fail("unknown measure '%s'; did you mean '%s'?", name, suggestion);
    return fc_fail("unknown measure '%s'; `fedcat-sim figure FILE --list` shows them", name);
}

static bool same_unit(const struct fc_figure_spec *spec, uint32_t a, uint32_t b)
{
    return strcmp(fc_label_of_measure(spec->measures[a]).unit,
                  fc_label_of_measure(spec->measures[b]).unit) == 0;
}

bool fc_figure_check(const struct fc_figure_spec *spec)
{
    enum fc_plot_scale scale;
    const char *ending = strrchr(spec->path, '.');
    if (!ending || strcmp(ending, ".svg") != 0)
        return fc_fail("%s: the name of a figure must end in .svg", spec->path);
    for (uint32_t i = 0; i < spec->where_count; i++)
        if (!strchr(spec->where[i], '='))
            return fc_fail("--where takes KEY=VALUE, not '%s'", spec->where[i]);
    for (uint32_t i = 0; i < spec->measure_count; i++)
        if (!check_measure(spec->measures[i]))
            return false;
    for (uint32_t i = 1; i < spec->measure_count; i++)
        if (spec->y_label && !same_unit(spec, 0, i))
            return fc_fail("--y-label names one axis, but %s and %s have different units",
                           spec->measures[0], spec->measures[i]);
    return read_scale(spec->x_scale, &scale) && read_scale(spec->y_scale, &scale);
}

/* -- which key goes where --------------------------------------------------------------------- */

static bool is_series(const struct fc_figure_spec *spec, const char *key)
{
    for (uint32_t i = 0; i < spec->series_count; i++)
        if (strcmp(spec->series[i], key) == 0)
            return true;
    return false;
}

static bool check_varied(const struct panel *panel, const char *option, const char *key)
{
    const struct fc_strings *keys = &panel->samples.keys;
    char list[TEXT_SIZE] = "";
    for (uint32_t i = 0; i < keys->count; i++)
        append(list, ", ", keys->list[i]);
    if (fc_strings_find(keys, key) < keys->count)
        return true;
    return fc_fail("%s %s: the runs do not vary this key; they vary %s", option, key,
                   list[0] ? list : "none");
}

/* Makes `key` the x axis, replacing any earlier choice. Values that are not numbers become
 * categories at the positions 0, 1, 2 and so on. */
static bool use_as_x(struct panel *panel, const char *key)
{
    fc_strings_finish(&panel->x_texts);
    free(panel->x_values);
    panel->x_texts = (struct fc_strings){};
    panel->x_key = key;
    panel->x_values = calloc(panel->samples.count, sizeof *panel->x_values);
    bool ok = panel->x_values != nullptr;
    for (uint32_t i = 0; ok && i < panel->samples.count; i++)
        ok = fc_strings_add(&panel->x_texts, fc_sample_value(&panel->samples.list[i], key)) !=
             UINT32_MAX;
    if (!ok)
        return fc_fail_memory();

    panel->numeric = fc_unit_read_values(key, (const char *const *)panel->x_texts.list,
                                         panel->x_texts.count, panel->x_values, &panel->x_unit);
    for (uint32_t i = 0; !panel->numeric && i < panel->x_texts.count; i++)
        panel->x_values[i] = i;
    return true;
}

/* By default, x is the key with the most values, preferring numbers. */
static bool choose_x(struct panel *panel)
{
    const struct fc_strings *keys = &panel->samples.keys;
    const char *best = "scenario"; /* if nothing varies, the scenario's name is the only category */
    uint64_t best_score = 0;
    if (panel->spec.x)
        return check_varied(panel, "--x", panel->spec.x) && use_as_x(panel, panel->spec.x);
    for (uint32_t i = 0; i < keys->count; i++) {
        if (!use_as_x(panel, keys->list[i]))
            return false;
        uint64_t score = panel->x_texts.count;
        if (panel->numeric)
            score += UINT64_C(1) << 32; /* more than any count */
        if (score > best_score && !is_series(&panel->spec, keys->list[i])) {
            best = keys->list[i];
            best_score = score;
        }
    }
    return use_as_x(panel, best);
}

/* Runs with different settings are never averaged. So if --series is given, each varied key must be
 * either the x axis or one of the series. */
static bool check_roles(const struct panel *panel)
{
    const struct fc_figure_spec *spec = &panel->spec;
    for (uint32_t i = 0; i < spec->series_count; i++)
        if (!check_varied(panel, "--series", spec->series[i]))
            return false;
    if (is_series(spec, panel->x_key))
        return fc_fail("%s is given for both --x and --series", panel->x_key);
    for (uint32_t i = 0; spec->series_count > 0 && i < panel->samples.keys.count; i++) {
        const char *key = panel->samples.keys.list[i];
        if (strcmp(key, panel->x_key) != 0 && !is_series(spec, key))
            return fc_fail("the runs also vary %s; add --where %s=VALUE or --series %s", key, key,
                           key);
    }
    return true;
}

/* -- points ----------------------------------------------------------------------------------- */

/* Returns the label of measure number `at`. A measure of one class of nodes has a name such as
 * "classes.hub.delivery", and a label that ends in ": hub". If all measures of the panel belong to
 * that class, the ending is moved from the label to `class`. Otherwise `class` is made empty. */
static struct fc_measure_label label_without_class(const struct fc_figure_spec *spec, uint32_t at,
                                                   char class[FC_LABEL_SIZE])
{
    struct fc_measure_label label = fc_label_of_measure(spec->measures[at]);
    const char *name = spec->measures[at], *last_dot = strrchr(name, '.');
    bool shared = strncmp(name, "classes.", strlen("classes.")) == 0;
    for (uint32_t i = 0; shared && i < spec->measure_count; i++)
        shared = strncmp(spec->measures[i], name, (size_t)(last_dot + 1 - name)) == 0;
    char *suffix = shared ? strrchr(label.text, ':') : nullptr;
    snprintf(class, FC_LABEL_SIZE, "%s", suffix ? suffix : "");
    if (suffix)
        *suffix = 0;
    return label;
}

static bool ends_phrase(char c)
{
    return c == ',' || c == ':' || c == 0;
}

/* The length of the longest common prefix, up to `len`, that ends a phrase in both labels. */
static size_t common_phrase_len(const char *a, const char *b, size_t len)
{
    for (; len > 0; len--)
        if (strncmp(a, b, len) == 0 && ends_phrase(a[len]) && ends_phrase(b[len]))
            break;
    return len;
}

static const char *generic_axis_name(const char *unit)
{
    if (strcmp(unit, "us") == 0)
        return "Time";
    if (strcmp(unit, "B") == 0)
        return "Data";
    return strcmp(unit, "share") == 0 ? "Share" : "Value";
}

/* Names the y axis after what the measures' labels have in common, and each measure after the rest.
 * For example, "Latency, median" and "Latency, 99th percentile" give the axis "Latency", and the
 * names "median" and "99th percentile". A label with nothing left over is named "all nodes", in
 * contrast to those that go on to name a class. */
static void name_measures(struct panel *panel, char axis[TEXT_SIZE])
{
    char class[FC_LABEL_SIZE];
    const struct fc_figure_spec *spec = &panel->spec;
    struct fc_measure_label first = label_without_class(spec, 0, class);
    size_t len = strlen(first.text);
    for (uint32_t i = 1; i < spec->measure_count; i++) {
        struct fc_measure_label other = label_without_class(spec, i, class);
        len = common_phrase_len(first.text, other.text, len);
    }

    for (uint32_t i = 0; spec->measure_count > 1 && i < spec->measure_count; i++) {
        struct fc_measure_label label = label_without_class(spec, i, class);
        const char *rest = label.text + len;
        if (len > 0) /* skip the ", " or ": " */
            rest = *rest ? rest + 2 : "all nodes";
        append(panel->measure_names[i], "", rest);
    }

    first.text[len] = 0;
    append(axis, "", len > 0 ? first.text : generic_axis_name(first.unit));
    append(axis, "", class);
}

static int by_line_and_x(const void *a, const void *b)
{
    const struct data_point *left = a, *right = b;
    if (left->line != right->line)
        return left->line < right->line ? -1 : 1;
    return (left->x > right->x) - (left->x < right->x);
}

/* Adds the point for one sample and measure, unless no run has a value. Its line is identified by
 * name: the sample's values for the varied keys other than x, followed by the measure's name if
 * there are several measures. */
static bool add_point(struct panel *panel, const struct fc_sample *sample, uint32_t measure)
{
    const struct fc_strings *keys = &panel->samples.keys;
    char name[TEXT_SIZE] = "";
    const char *x = fc_sample_value(sample, panel->x_key);
    struct data_point entry = {.measure = measure,
                               .x = panel->x_values[fc_strings_find(&panel->x_texts, x)],
                               .sample = sample,
                               .stats = fc_figure_of(sample->values[measure], sample->runs)};
    for (uint32_t i = 0; i < keys->count; i++)
        if (strcmp(keys->list[i], panel->x_key) != 0)
            append(name, "; ", fc_sample_value(sample, keys->list[i]));
    if (panel->spec.measure_count > 1)
        append(name, "; ", panel->measure_names[measure]);
    if (entry.stats.count == 0)
        return true;

    entry.line = fc_strings_add(&panel->lines, name);
    if (entry.line == UINT32_MAX || !fc_list_room_of(panel->entries, panel->entry_count))
        return fc_fail_memory();
    panel->entries[panel->entry_count++] = entry;
    if (entry.line >= FC_FIGURE_LINES_MAX)
        return fc_fail("the figure has more than %d lines; select some with --where",
                       FC_FIGURE_LINES_MAX);
    return true;
}

static void label_axis(char out[TEXT_SIZE], const char *given, const char *name, const char *unit)
{
    char in_brackets[32];
    snprintf(in_brackets, sizeof in_brackets, "(%s)", unit);
    append(out, "", given ? given : name);
    if (unit[0] != 0)
        append(out, " ", in_brackets);
}

/* One warning for a measure, however many points lack it. */
static void warn_about_missing_values(const struct panel *panel, uint32_t measure)
{
    const struct fc_strings *keys = &panel->samples.keys;
    char first[TEXT_SIZE] = "";
    uint32_t runs = 0, missing = 0, points = 0;
    for (uint32_t i = 0; i < panel->samples.count; i++) {
        const struct fc_sample *sample = &panel->samples.list[i];
        uint32_t count = fc_figure_of(sample->values[measure], sample->runs).count;
        runs += sample->runs;
        missing += sample->runs - count;
        if (count == sample->runs)
            continue;
        points++;
        if (points > 1)
            continue; /* only the first point is named */
        for (uint32_t j = 0; j < keys->count; j++) {
            append(first, ", ", keys->list[j]);
            append(first, "=", fc_sample_value(sample, keys->list[j]));
        }
    }
    const char *preposition = points > 1 ? ", for example at " : " at ";
    if (missing > 0)
        (void)fc_fail("warning: %s has no value in %u of %u runs%s%s",
                      panel->spec.measures[measure], missing, runs, first[0] ? preposition : "",
                      first);
}

static bool collect_points(struct panel *panel)
{
    char y_name[TEXT_SIZE] = "";
    name_measures(panel, y_name);
    for (uint32_t measure = 0; measure < panel->spec.measure_count; measure++)
        warn_about_missing_values(panel, measure);
    for (uint32_t i = 0; i < panel->samples.count; i++)
        for (uint32_t measure = 0; measure < panel->spec.measure_count; measure++)
            if (!add_point(panel, &panel->samples.list[i], measure))
                return false;
    if (panel->entry_count == 0)
        return fc_fail("no run has a value for %s", panel->spec.measures[0]);
    qsort(panel->entries, panel->entry_count, sizeof *panel->entries, by_line_and_x);

    double *means = calloc(panel->entry_count, sizeof *means);
    if (!means)
        return fc_fail_memory();
    for (uint32_t i = 0; i < panel->entry_count; i++)
        means[i] = panel->entries[i].stats.mean;
    const char *base = fc_label_of_measure(panel->spec.measures[0]).unit;
    panel->y_unit = fc_unit_of_measure(base, means, panel->entry_count);
    free(means);

    struct fc_measure_label x = fc_label_of_key(panel->x_key, &panel->samples.classes);
    label_axis(panel->x_label, panel->spec.x_label, x.text,
               panel->numeric ? panel->x_unit.name : "");
    label_axis(panel->y_label, panel->spec.y_label, y_name, panel->y_unit.name);
    return true;
}

/* Replaces the names of the panel's lines with those of --line-label. `all` has the original names
 * of the lines in all panels. If the user gave one label for each name in `all`, a line takes the
 * label at its position there. Otherwise the user must give one label for each line of a panel, and
 * every panel uses the same labels. */
static bool label_lines(struct panel *panel, const struct fc_strings *all)
{
    const struct fc_figure_spec *spec = &panel->spec;
    bool by_legend = spec->line_label_count == all->count;
    if (spec->line_label_count != 0 && !by_legend && spec->line_label_count != panel->lines.count)
        return fc_fail("the figure has %u lines; give --line-label once for each, not %u times",
                       all->count, spec->line_label_count);
    for (uint32_t i = 0; spec->line_label_count != 0 && i < panel->lines.count; i++) {
        char text[TEXT_SIZE] = "";
        append(text, "",
               spec->line_labels[by_legend ? fc_strings_find(all, panel->lines.list[i]) : i]);
        char *copy = strdup(text);
        if (!copy)
            return fc_fail_memory();
        free(panel->lines.list[i]);
        panel->lines.list[i] = copy;
    }
    return true;
}

/* Converts an entry to the unit of the axis. The confidence interval, the mean plus or minus
 * `half`, is clamped: to 100 % for a share, and to 0 if no run had a negative value. */
static struct fc_plot_point point_of(const struct panel *panel, const struct data_point *entry)
{
    const struct fc_figure *stats = &entry->stats;
    double size = panel->y_unit.size, low = stats->mean - stats->half,
           high = stats->mean + stats->half;
    if (low < 0 && stats->min >= 0)
        low = 0;
    if (high > 1 && stats->max <= 1 && strcmp(panel->y_unit.name, "%") == 0)
        high = 1;
    return (struct fc_plot_point){entry->line, entry->x, stats->mean / size, low / size,
                                  high / size};
}

/* -- the two files ---------------------------------------------------------------------------- */

static bool choose_scales(const struct panel *panel, struct fc_plot *plot)
{
    double x_min = INFINITY, x_max = 0, y_min = INFINITY, y_max = 0;
    for (uint32_t i = 0; i < plot->point_count; i++) {
        x_min = fmin(x_min, plot->points[i].x);
        x_max = fmax(x_max, plot->points[i].x);
        y_min = fmin(y_min, plot->points[i].y);
        y_max = fmax(y_max, plot->points[i].y);
    }

    uint32_t count = panel->x_texts.count;
    double mean = 0;
    for (uint32_t i = 0; i < count; i++)
        mean += panel->x_values[i] / count;
    /* Evenly spread values suit a linear axis, however wide their range: 10, 20, ..., 200, but not
     * 1, 2, 3, 200. They count as even if their mean is near the middle, within 5 % of the
     * range. */
    bool even = count > 2 && fabs(mean - (x_min + x_max) / 2) <= (x_max - x_min) / 20;
    bool wide = x_min > 0 && x_max >= LOG_X_RATIO * x_min && !even;
    plot->x_scale = wide ? FC_PLOT_LOG : FC_PLOT_FIT;
    plot->y_scale = y_min > 0 && y_max >= LOG_Y_RATIO * y_min ? FC_PLOT_LOG : FC_PLOT_LINEAR;

    if (!read_scale(panel->spec.x_scale, &plot->x_scale) ||
        !read_scale(panel->spec.y_scale, &plot->y_scale))
        return false;
    if ((plot->x_scale == FC_PLOT_LOG && x_min <= 0) ||
        (plot->y_scale == FC_PLOT_LOG && y_min <= 0))
        return fc_fail("a log scale needs positive numbers; use a linear one");
    return true;
}

/* Adds the panel's lines to a legend, so that a name has one style in all panels. */
static bool add_lines(struct panel *panel, struct fc_strings *legend)
{
    for (uint32_t i = 0; i < panel->lines.count; i++) {
        panel->styles[i] = fc_strings_add(legend, panel->lines.list[i]);
        if (panel->styles[i] == UINT32_MAX)
            return fc_fail_memory();
    }
    return true;
}

static bool draw_panel(const struct panel *panel, struct fc_plot_sheet *sheet)
{
    char description[TEXT_SIZE] = "";
    struct fc_plot_point *points = calloc(panel->entry_count, sizeof *points);
    if (!points)
        return fc_fail_memory();
    for (uint32_t i = 0; i < panel->entry_count; i++)
        points[i] = point_of(panel, &panel->entries[i]);
    for (uint32_t i = 0; i < panel->spec.measure_count; i++)
        if (fc_label_of_measure(panel->spec.measures[i]).traffic)
            sheet->note = panel->samples.traffic_note;

    append(description, "", panel->y_label);
    append(description, " by ", panel->x_label);
    append(description, ": ", "means over seeds with 95 % confidence intervals (Student's t)");
    struct fc_plot plot = {.description = description,
                           .x_label = panel->x_label,
                           .y_label = panel->y_label,
                           .categories =
                               panel->numeric ? nullptr : (const char *const *)panel->x_texts.list,
                           .category_count = panel->numeric ? 0 : panel->x_texts.count,
                           .styles = panel->styles,
                           .line_count = panel->lines.count,
                           .points = points,
                           .point_count = panel->entry_count};
    bool ok = choose_scales(panel, &plot);
    if (ok)
        fc_plot_add(sheet, &plot);
    free(points);
    return ok;
}

static void put_number(struct fc_buf *csv, double value)
{
    char text[32] = "";
    if (!isnan(value))
        snprintf(text, sizeof text, "%.10g", value);
    fc_csv_text(csv, text);
}

static void put_header(const struct fc_strings *keys, struct fc_buf *csv)
{
    fc_buf_text(csv, "series,x,x_unit,measure,unit,runs,mean,ci95_low,ci95_high,min,max");
    for (uint32_t i = 0; i < keys->count; i++)
        fc_csv_text(csv, keys->list[i]);
    fc_csv_end(csv);
}

static void put_rows(const struct panel *panel, struct fc_buf *csv)
{
    const struct fc_strings *keys = &panel->samples.keys;
    if (csv->len == 0)
        put_header(keys, csv);
    for (uint32_t at = 0; at < panel->entry_count; at++) {
        const struct data_point *entry = &panel->entries[at];
        struct fc_plot_point point = point_of(panel, entry);
        fc_csv_text(csv, panel->lines.list[entry->line]);
        if (panel->numeric)
            put_number(csv, entry->x);
        else
            fc_csv_text(csv, fc_sample_value(entry->sample, panel->x_key));
        fc_csv_text(csv, panel->numeric ? panel->x_unit.name : "");
        fc_csv_text(csv, panel->spec.measures[entry->measure]);
        fc_csv_text(csv, panel->y_unit.name);
        fc_csv_uint(csv, entry->stats.count);
        put_number(csv, point.y);
        put_number(csv, point.low);
        put_number(csv, point.high);
        put_number(csv, entry->stats.min / panel->y_unit.size);
        put_number(csv, entry->stats.max / panel->y_unit.size);
        for (uint32_t i = 0; i < keys->count; i++)
            fc_csv_text(csv, fc_sample_value(entry->sample, keys->list[i]));
        fc_csv_end(csv);
    }
}

static bool save(const char *path, const struct fc_buf *bytes)
{
    enum fc_err err = fc_buf_check(bytes);
    if (err == FC_OK)
        err = fc_output_file_write(path, fc_sim_output_rule("figure"), fc_buf_span(bytes));
    return err == FC_OK || fc_fail_file(path, err);
}

/* The user does not choose the CSV file's name, so it may replace only the data of an earlier
 * figure. */
static bool may_replace(const char *path)
{
    static const char header[] = "series,x,x_unit,";
    char start[sizeof header - 1];
    FILE *file = fopen(path, "re");
    if (!file)
        return true;
    size_t len = fread(start, 1, sizeof start, file);
    (void)fclose(file);
    if (memcmp(start, header, len) != 0)
        return fc_fail("the figure's data would replace %s; choose another name for the figure",
                       path);
    return true;
}

static bool save_both(const char *path, const struct fc_plot_sheet *sheet, const struct fc_buf *csv)
{
    struct fc_buf svg = {};
    char *data_path = strdup(path);
    if (!data_path)
        return fc_fail_memory();
    memcpy(data_path + strlen(data_path) - 3, "csv", sizeof "csv");
    fc_plot_write_svg(sheet, &svg);
    bool ok = may_replace(data_path) && save(path, &svg) && save(data_path, csv);
    fc_buf_finish(&svg);
    free(data_path);
    return ok;
}

/* Returns a copy of `spec` with only the measures that have the same unit as measure number
 * `first`. If an earlier measure has that unit, its panel exists already, and the copy has no
 * measures. */
static struct fc_figure_spec panel_spec(const struct fc_figure_spec *spec, uint32_t first)
{
    struct fc_figure_spec panel = *spec;
    panel.measure_count = 0;
    /* only the first panel prints the runs' warnings */
    panel.after_sweep = spec->after_sweep || first > 0;
    for (uint32_t i = 0; i < spec->measure_count; i++) {
        if (!same_unit(spec, first, i))
            continue;
        if (i < first)
            break;
        panel.measures[panel.measure_count++] = spec->measures[i];
    }
    return panel;
}

/* Draws the panels, and saves the SVG and CSV files. This takes two passes. The first collects the
 * original names of all panels' lines in `lines`, against which the labels of --line-label are
 * matched. The second renames each panel's lines, collects their final names in `legend`, and draws
 * the panel. Both passes set the panels' `styles`, but only those of the second are used. */
static bool write_panels(const struct fc_figure_spec *spec, struct panel *panels, uint32_t count)
{
    char keys[TEXT_SIZE] = "", title[TEXT_SIZE] = "";
    struct fc_strings lines = {}, legend = {};
    struct fc_plot_sheet sheet = {};
    struct fc_buf csv = {};
    bool ok = true;

    for (uint32_t i = 0; ok && i < count; i++)
        ok = add_lines(&panels[i], &lines);
    for (uint32_t i = 0; ok && i < count; i++) {
        ok = label_lines(&panels[i], &lines) && add_lines(&panels[i], &legend) &&
             draw_panel(&panels[i], &sheet);
        put_rows(&panels[i], &csv);
    }

    /* The legend's title names the keys that distinguish the lines. */
    const struct fc_samples *samples = &panels[0].samples;
    for (uint32_t i = 0; i < samples->keys.count; i++) {
        struct fc_measure_label label = fc_label_of_key(samples->keys.list[i], &samples->classes);
        if (strcmp(samples->keys.list[i], panels[0].x_key) != 0)
            append(keys, "; ", label.text);
    }
    append(keys, "", keys[0] ? ":" : "");
    append(title, "", spec->title ? spec->title : "");
    sheet.title = title[0] ? title : nullptr;
    sheet.legend_title = keys[0] && spec->line_label_count == 0 ? keys : nullptr;
    sheet.legend = (const char *const *)legend.list;
    sheet.legend_count = legend.count;
    ok = ok && save_both(spec->path, &sheet, &csv);

    fc_strings_finish(&lines);
    fc_strings_finish(&legend);
    fc_plot_sheet_finish(&sheet);
    fc_buf_finish(&csv);
    return ok;
}

bool fc_figure_write(const struct fc_figure_spec *spec, const char *const *paths, uint32_t count)
{
    struct fc_figure_spec with_default = *spec;
    struct panel panels[FC_FIGURE_OPTIONS_MAX], *end = panels;
    bool ok = true;
    if (with_default.measure_count == 0)
        with_default.measures[with_default.measure_count++] = "last_p99_us";
    for (uint32_t i = 0; ok && i < with_default.measure_count; i++) {
        *end = (struct panel){.spec = panel_spec(&with_default, i)};
        if (end->spec.measure_count == 0)
            continue;
        struct panel *panel = end++;
        ok = fc_samples_read(&panel->spec, paths, count, &panel->samples) && choose_x(panel) &&
             check_roles(panel) && collect_points(panel);
    }
    ok = ok && write_panels(spec, panels, (uint32_t)(end - panels));

    for (struct panel *panel = panels; panel < end; panel++) {
        free(panel->entries);
        free(panel->x_values);
        fc_strings_finish(&panel->x_texts);
        fc_strings_finish(&panel->lines);
        fc_samples_finish(&panel->samples);
    }
    return ok;
}
