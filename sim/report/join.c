#include "sim/report/join.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "sim/report/labels.h"
#include "sim/results/csv.h"
#include "store/util/list.h"

/* -- Student's t ------------------------------------------------------------------------------ */

/* P(|T| <= t), where tan(angle) = t / sqrt(freedom): Abramowitz and Stegun, Handbook of
 * Mathematical Functions, 26.7.3 and 26.7.4. */
static double probability_within(double angle, uint32_t freedom)
{
    bool odd = freedom % 2 == 1;
    double cosine = cos(angle), term = odd ? cosine : 1, sum = 0;
    for (uint32_t power = odd; power + 2 <= freedom && term > 1e-20; power += 2) {
        sum += term;
        term *= cosine * cosine * (power + 1) / (power + 2);
    }
    return odd ? (angle + sin(angle) * sum) / M_PI_2 : sin(angle) * sum;
}

double fc_student_t(double confidence, uint32_t freedom)
{
    double low = 0, high = M_PI_2;
    for (int i = 0; i < 52; i++) {
        double angle = (low + high) / 2;
        *(probability_within(angle, freedom) < confidence ? &low : &high) = angle;
    }
    return sqrt(freedom) * tan(high);
}

struct fc_figure fc_figure_of(const double *values, uint32_t count)
{
    struct fc_figure figure = {0, NAN, NAN, NAN, NAN, NAN};
    double squares = 0, mean = 0;
    for (uint32_t i = 0; i < count; i++) { /* Welford's recurrence */
        if (!isfinite(values[i]))
            continue;
        double off = values[i] - mean;
        figure.count++;
        mean += off / figure.count;
        squares += off * (values[i] - mean);
        figure.min = figure.count == 1 || values[i] < figure.min ? values[i] : figure.min;
        figure.max = figure.count == 1 || values[i] > figure.max ? values[i] : figure.max;
    }
    if (figure.count > 0)
        figure.mean = mean;
    if (figure.count > 1) {
        figure.deviation = sqrt(squares / (figure.count - 1));
        figure.half = fc_student_t(0.95, figure.count - 1) * figure.deviation / sqrt(figure.count);
    }
    return figure;
}

/* -- runs ------------------------------------------------------------------------------------- */

enum fc_err fc_join_add(struct fc_join *join, struct fc_span text, uint32_t *line)
{
    *line = 0;
    while (text.len > 0) {
        struct fc_span row = fc_span_take(&text, '\n');
        ++*line;
        if (fc_span_is_made_of(row, " \t\r"))
            continue;
        if (join->run_count == FC_JOIN_RUNS_MAX)
            return FC_E_BOUND;
        if (!fc_list_room_of(join->runs, join->run_count))
            return FC_E_NOMEM;
        enum fc_err err = fc_summary_parse(row, &join->runs[join->run_count]);
        if (err == FC_OK)
            err = fc_repeats_add(&join->repeats, &join->runs[join->run_count]);
        if (err != FC_OK && err != FC_E_KNOWN)
            return err;
        join->run_count += err == FC_OK;
    }
    return FC_OK;
}

static bool same_setting(const struct fc_join_group *group, const struct fc_summary *run)
{
    bool same = strcmp(group->name, run->name) == 0 && group->set_count == run->set_count;
    for (uint32_t i = 0; same && i < run->set_count; i++)
        same = strcmp(group->sets[i].key, run->sets[i].key) == 0 &&
               strcmp(group->sets[i].value, run->sets[i].value) == 0;
    return same;
}

static uint32_t group_of(struct fc_join *join, const struct fc_summary *run)
{
    for (uint32_t i = join->group_count; i-- > 0;) /* runs of one setting often follow each other */
        if (same_setting(&join->groups[i], run))
            return i;
    struct fc_join_group *group = &join->groups[join->group_count];
    memset(group, 0, sizeof *group);
    memcpy(group->name, run->name, sizeof group->name);
    memcpy(group->sets, run->sets, sizeof group->sets);
    group->set_count = run->set_count;
    return join->group_count++;
}

static void reckon(struct fc_join *join, const uint32_t *member, double *values)
{
    for (uint32_t g = 0; g < join->group_count; g++) {
        for (int measure = 0; measure < FC_MEASURE_COUNT; measure++) {
            uint32_t count = 0;
            for (uint32_t i = 0; i < join->run_count; i++)
                if (member[i] == g)
                    values[count++] = join->runs[i].value[measure];
            join->groups[g].measure[measure] = fc_figure_of(values, count);
        }
    }
}

enum fc_err fc_join_finish_groups(struct fc_join *join)
{
    uint32_t *member = malloc((join->run_count + 1) * sizeof *member);
    double *values = malloc((join->run_count + 1) * sizeof *values);
    free(join->groups);
    join->group_count = 0;
    join->groups = calloc(join->run_count + 1, sizeof *join->groups);
    enum fc_err err = member && values && join->groups ? FC_OK : FC_E_NOMEM;
    for (uint32_t i = 0; err == FC_OK && i < join->run_count; i++) {
        member[i] = group_of(join, &join->runs[i]);
        join->groups[member[i]].runs++;
        join->groups[member[i]].failures += join->runs[i].failure[0] != 0;
    }
    if (err == FC_OK)
        reckon(join, member, values);
    free(member);
    free(values);
    return err;
}

static void write_figure(const struct fc_join_group *group, const struct fc_measure_info *measure,
                         const struct fc_figure *figure, struct fc_buf *out)
{
    struct fc_buf sets = {0};
    fc_summary_sets(group->sets, group->set_count, ";", &sets);
    fc_csv_text(out, group->name);
    fc_csv_span(out, fc_buf_span(&sets));
    fc_csv_text(out, measure->name);
    fc_csv_text(out, measure->unit);
    fc_csv_uint(out, figure->count);
    fc_csv_real(out, figure->mean, 6);
    fc_csv_real(out, figure->deviation, 6);
    fc_csv_real(out, figure->mean - figure->half, 6);
    fc_csv_real(out, figure->mean + figure->half, 6);
    fc_csv_real(out, figure->min, 6);
    fc_csv_real(out, figure->max, 6);
    fc_csv_end(out);
    out->failed = out->failed || sets.failed;
    fc_buf_finish(&sets);
}

/* Runs of one setting have the same modules and classes, so the first one gives the names. */
static void write_extras(const struct fc_join *join, const struct fc_join_group *group,
                         struct fc_buf *out)
{
    uint32_t *members = calloc(group->runs, sizeof *members), count = 0;
    double *values = calloc(group->runs, sizeof *values), value;
    char name[FC_SUMMARY_NAME_MAX], own[FC_SUMMARY_NAME_MAX];
    out->failed = out->failed || !members || !values;
    for (uint32_t i = 0; !out->failed && i < join->run_count && count < group->runs; i++)
        if (same_setting(group, &join->runs[i]))
            members[count++] = i;
    for (uint32_t at = 0; count > 0 && fc_summary_extra(&join->runs[members[0]], at, name, &value);
         at++) {
        for (uint32_t i = 0; i < count; i++)
            if (!fc_summary_extra(&join->runs[members[i]], at, own, &values[i]) ||
                strcmp(own, name) != 0)
                values[i] = NAN;
        struct fc_figure figure = fc_figure_of(values, count);
        const char *unit = fc_label_of_measure(name).unit;
        struct fc_measure_info info = {.name = name,
                                       .unit = strcmp(unit, "share") == 0 ? "1" : unit};
        if (figure.count > 0)
            write_figure(group, &info, &figure, out);
    }
    free(members);
    free(values);
}

void fc_join_write_csv(const struct fc_join *join, struct fc_buf *out)
{
    static const char *const names[] = {"name",      "set",  "measure",   "unit",
                                        "runs",      "mean", "deviation", "ci95_low",
                                        "ci95_high", "min",  "max"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        fc_csv_text(out, names[i]);
    fc_csv_end(out);
    for (uint32_t g = 0; g < join->group_count; g++) {
        const struct fc_join_group *group = &join->groups[g];
        for (int i = 0; i < FC_MEASURE_COUNT; i++)
            if (group->measure[i].count > 0)
                write_figure(group, fc_measure_info((enum fc_measure)i), &group->measure[i], out);
        write_extras(join, group, out);
    }
}

void fc_join_finish(struct fc_join *join)
{
    fc_repeats_finish(&join->repeats);
    free(join->runs);
    free(join->groups);
    memset(join, 0, sizeof *join);
}
