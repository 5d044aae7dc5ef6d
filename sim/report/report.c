#include "sim/report/report.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/output/rule.h"
#include "sim/report/assets.h"
#include "sim/report/join.h"
#include "sim/report/labels.h"
#include "sim/results/results.h"
#include "store/util/append.h"
#include "store/util/csv.h"
#include "store/util/os/file.h"

/* What a file may take up in the page. Tables of more have every nth row shown; a list of changes
 * would say something else then, and is left out. */
enum { PART_BYTES_MAX = 4 * 1024 * 1024, LINES_BYTES_MAX = 64 * 1024 * 1024 };
struct part {
    const char *name;
    uint32_t columns; /* that every version wrote; 0: not a table */
    bool thins;
    bool optional; /* earlier versions did not write it */
    bool grouped;  /* rows with the same first field are shown or left out together */
    const char *header; /* NULL: fc_results_columns knows it */
};
static const struct part parts[] = {
    {"scenario.yaml", 0, false}, {"deltas.csv", 17, true}, {"series.csv", 14, false},
    {"latency.csv", 3, false},   {"nodes.csv", 21, true},  {"links.csv", 5, true},
    {"faults.csv", 7, false},    {"states.csv", 3, false}, {"spread.csv", 7, true},
    {"freshness.csv", 10, true, true, true},
    {"periods.csv", 10, true, true, true},
    {"edges.csv", 11, true, true, false, FC_EDGE_COLUMNS},
    {"edge_loads.csv", 7, true, true, true, FC_EDGE_LOAD_COLUMNS},
};

/* -- text for the page ------------------------------------------------------------------------ */

/* Within a JSON string that stands in a script element: nothing in it can end the element. */
static void add_escaped(struct fc_buf *out, struct fc_span text)
{
    for (size_t i = 0; i < text.len; i++)
        if (text.data[i] < ' ' || strchr("\"\\<>&", text.data[i]))
            fc_buf_format(out, "\\u%04x", text.data[i]);
        else
            fc_buf_append(out, &text.data[i], 1);
}

/* Appends `before` as it is, then `text` as a JSON string. */
static void add_span(struct fc_buf *out, const char *before, struct fc_span text)
{
    fc_buf_format(out, "%s\"", before);
    add_escaped(out, text);
    fc_buf_text(out, "\"");
}

static void add_string(struct fc_buf *out, const char *before, const char *text)
{
    add_span(out, before, fc_span_str(text));
}

static void add_measure(struct fc_buf *out, const char *name, const struct fc_measure_info *info)
{
    struct fc_measure_label label = fc_label_of_measure(name);
    bool share = strcmp(label.unit, "share") == 0;
    add_string(out, "{\"name\":", name);
    add_string(out, ",\"unit\":", share ? "1" : label.unit);
    add_string(out, ",\"label\":", label.text);
    add_string(out, ",\"text\":", info ? info->text : label.text);
    fc_buf_text(out, label.traffic ? ",\"traffic\":true" : "");
    fc_buf_text(out, share ? ",\"share\":true}" : "}");
}

/* True the first time for each name. `seen` holds the names, each between two NULs. */
static bool is_new(struct fc_buf *seen, const char *name)
{
    size_t start = seen->len;
    fc_buf_append(seen, "", 1);
    fc_buf_append(seen, name, strlen(name) + 1);
    if (seen->failed || !memmem(seen->data, start, seen->data + start, seen->len - start))
        return true;
    seen->len = start;
    return false;
}

/* A run's page shows its classes in a table of their own. */
static void add_measures(const struct fc_join *join, bool with_classes, struct fc_buf *out)
{
    struct fc_buf seen = {0};
    char name[FC_SUMMARY_NAME_MAX];
    double value;
    fc_buf_text(out, "\"measures\":[");
    for (int i = 0; i < FC_MEASURE_COUNT; i++) {
        const struct fc_measure_info *info = fc_measure_info((enum fc_measure)i);
        fc_buf_text(out, i > 0 ? "," : "");
        add_measure(out, info->name, info);
    }
    for (uint32_t at = 0; at < join->run_count; at++) {
        const struct fc_summary *run = &join->runs[at];
        for (uint32_t i = 0; fc_summary_extra(run, i, name, &value); i++) {
            if ((!with_classes && i >= run->counter_count) || !is_new(&seen, name))
                continue;
            fc_buf_text(out, ",");
            add_measure(out, name, NULL);
        }
    }
    fc_buf_text(out, "]");
    fc_buf_finish(&seen);
}

static void add_key_labels(const struct fc_join *join, struct fc_buf *out)
{
    struct fc_buf seen = {0};
    struct fc_class_names classes = {0};
    const char *note = NULL;
    for (uint32_t at = 0; at < join->run_count; at++) {
        fc_class_names_add(&classes, &join->runs[at]);
        note = note ? note : fc_label_traffic_note(&join->runs[at]);
    }
    add_string(out, ",\"traffic_note\":", note ? note : "");
    fc_buf_text(out, ",\"keys\":{\"scenario\":\"Scenario\"");
    for (uint32_t at = 0; at < join->run_count; at++) {
        for (uint32_t i = 0; i < join->runs[at].set_count; i++) {
            const char *key = join->runs[at].sets[i].key;
            if (!is_new(&seen, key))
                continue;
            struct fc_measure_label label = fc_label_of_key(key, &classes);
            add_string(out, ",", key);
            add_string(out, ":", label.text);
        }
    }
    fc_buf_text(out, "}");
    fc_buf_finish(&seen);
}

/* -- a run's directory ------------------------------------------------------------------------ */

/* Earlier versions wrote fewer columns, and later ones may write more. */
static enum fc_err check_header(const char *path, const char *line, const struct part *part,
                                struct fc_error *error)
{
    const char *columns = part->header ? part->header : fc_results_columns(part->name);
    size_t len = strcspn(columns, ",");
    for (uint32_t i = 1; i < part->columns; i++)
        len += 1 + strcspn(columns + len + 1, ",");
    if (strncmp(line, columns, len) == 0 && (line[len] == '\n' || line[len] == ','))
        return FC_OK;
    return fc_error_set(
        error, FC_E_FORMAT,
        "%s: the columns differ from those that fedcat-sim writes (docs/simulate/results.md)",
        path);
}

static uint32_t fields_of(const char *line)
{
    struct fc_span rest = fc_span_str(line);
    uint32_t fields = 0;
    do {
        (void)fc_csv_take_field(&rest, ",");
        fields++;
    } while (fc_csv_take_separator(&rest, ","));
    return fields;
}

static enum fc_err check_row(const char *path, const char *line, size_t len, uint64_t number,
                             uint32_t fields, struct fc_error *error)
{
    if (line[len - 1] == '\n' && fields_of(line) == fields)
        return FC_OK;
    return fc_error_set(error, FC_E_FORMAT,
                        "%s:%llu: the row is truncated, or its columns differ from the first row's",
                        path, (unsigned long long)number + 1);
}

/* The header and every `step`th row. */
static enum fc_err add_lines(FILE *file, const char *path, const struct part *part, uint64_t step,
                             struct fc_buf *out, struct fc_error *error)
{
    char *line = NULL;
    size_t cap = 0;
    ssize_t got;
    uint32_t fields = 0;
    uint64_t group = 0, first_field = 0;
    enum fc_err err = FC_OK;
    for (uint64_t number = 0; err == FC_OK && (got = getline(&line, &cap, file)) > 0; number++) {
        if (number == 0 && part->columns > 0) {
            err = check_header(path, line, part, error);
            fields = fields_of(line);
        }
        if (err == FC_OK && part->columns > 0)
            err = check_row(path, line, (size_t)got, number, fields, error);
        const uint64_t field = strtoull(line, NULL, 10);
        group += number > 1 && (!part->grouped || field != first_field);
        first_field = field;
        if (group % step == 0)
            add_escaped(out, fc_span(line, (size_t)got));
    }
    free(line);
    if (err == FC_OK && ferror(file))
        err = fc_error_set(error, FC_E_IO, "%s: %s", path, strerror(errno));
    return err;
}

static enum fc_err add_part(const char *dir, const struct part *part, struct fc_buf *out,
                            struct fc_error *error)
{
    char *path;
    struct stat about;
    if (asprintf(&path, "%s/%s", dir, part->name) < 0)
        return fc_error_set(error, FC_E_NOMEM, "out of memory");
    FILE *file = fopen(path, "re");
    enum fc_err err = FC_OK;
    if (!file && errno == ENOENT && part->optional)
        goto out;
    if (!file || fstat(fileno(file), &about) != 0) {
        err = fc_error_set(error, FC_E_IO, "%s: %s", path, strerror(errno));
        goto out;
    }
    uint64_t step = (uint64_t)about.st_size / PART_BYTES_MAX + 1;
    bool whole = step == 1, shown = whole || part->thins;
    add_string(out, ",", part->name);
    fc_buf_format(out, ":{\"step\":%lu,", shown ? (unsigned long)step : 0ul);
    fc_buf_text(out, "\"text\":\"");
    if (shown)
        err = add_lines(file, path, part, step, out, error);
    fc_buf_text(out, "\"}");
out:
    if (file)
        (void)fclose(file);
    free(path);
    return err;
}

static enum fc_err read_lines(const char *path, struct fc_buf *out, struct fc_error *error)
{
    enum fc_err err = fc_file_read(path, LINES_BYTES_MAX, out);
    if (err == FC_OK)
        return FC_OK;
    bool system = err == FC_E_IO || err == FC_E_MISSING;
    return fc_error_set(error, err, "%s: %s", path,
                        system ? strerror(errno) : fc_file_err_text(err));
}

/* What a sweep varies, of the line that has it. */
static void find_scenario(struct fc_span lines, struct fc_buf *scenario)
{
    while (lines.len > 0 && scenario->len == 0) {
        struct fc_span line = fc_span_take(&lines, '\n');
        if (fc_span_contains(line, "\"scenario\""))
            (void)fc_summary_read_scenario(line, scenario);
    }
}

static enum fc_err add_summaries(const char *path, bool is_dir, struct fc_join *join,
                                 struct fc_buf *scenario, struct fc_error *error)
{
    struct fc_buf text = {0};
    char *inside = NULL;
    uint32_t line = 0;
    if (is_dir && asprintf(&inside, "%s/summary.json", path) < 0)
        return fc_error_set(error, FC_E_NOMEM, "out of memory");
    const char *from = is_dir ? inside : path;
    enum fc_err err = read_lines(from, &text, error);
    if (err == FC_E_MISSING && is_dir)
        (void)fc_error_set(
            error, err, "%s: summary.json is missing; `fedcat-sim run ... --output %s` writes it",
            path, path);
    if (err == FC_OK) {
        err = fc_join_add(join, fc_buf_span(&text), &line);
        if (err == FC_E_CONTESTED)
            (void)fc_error_set(error, err, "%s:%u: " FC_REPEATS_CONFLICT, from, (unsigned)line);
        else if (err != FC_OK)
            (void)fc_error_set(error, err, "%s:%u: not a run summary: %s", from, (unsigned)line,
                               fc_err_text(err));
        find_scenario(fc_buf_span(&text), scenario);
    }
    free(inside);
    fc_buf_finish(&text);
    return err;
}

/* -- the whole page --------------------------------------------------------------------------- */

static void add_runs(struct fc_join *join, bool with_means, struct fc_buf *out)
{
    struct fc_buf runs = {0}, means = {0};
    for (uint32_t i = 0; i < join->run_count; i++)
        fc_summary_write_json(&join->runs[i], &runs);
    add_span(out, ",\"runs\":", fc_buf_span(&runs));
    if (with_means) {
        means.failed = fc_join_finish_groups(join) != FC_OK;
        fc_join_write_csv(join, &means);
        add_span(out, ",\"joined\":", fc_buf_span(&means));
    }
    out->failed = out->failed || runs.failed || means.failed;
    fc_buf_finish(&runs);
    fc_buf_finish(&means);
}

static enum fc_err add_data(const char *const *paths, uint32_t count, struct fc_buf *out,
                            struct fc_error *error)
{
    struct fc_join join = {0};
    struct fc_buf scenario = {0};
    bool one = false;
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; err == FC_OK && i < count; i++) {
        struct stat about;
        bool is_dir = stat(paths[i], &about) == 0 && S_ISDIR(about.st_mode);
        one = count == 1 && is_dir;
        err = add_summaries(paths[i], is_dir, &join, &scenario, error);
    }
    if (err == FC_OK && join.run_count == 0)
        err = fc_error_set(error, FC_E_MISSING, "%s: contains no runs", paths[0]);
    if (err == FC_OK) {
        fc_repeats_warn(&join.repeats, stderr);
        add_string(out, "{\"version\":", FEDCAT_VERSION);
        fc_buf_text(out, one ? ",\"kind\":\"run\"," : ",\"kind\":\"sweep\",");
        add_measures(&join, !one, out);
        add_key_labels(&join, out);
        add_runs(&join, !one, out);
        if (!one && scenario.len > 0)
            add_span(out, ",\"scenario\":", fc_buf_span(&scenario));
        fc_buf_text(out, ",\"files\":{\"\":0");
        for (size_t i = 0; one && err == FC_OK && i < sizeof parts / sizeof parts[0]; i++)
            err = add_part(paths[0], &parts[i], out, error);
        fc_buf_text(out, "}}");
    }
    if (err == FC_OK && fc_buf_check(out) != FC_OK)
        err = fc_error_set(error, FC_E_NOMEM, "out of memory");
    fc_join_finish(&join);
    fc_buf_finish(&scenario);
    return err;
}

static bool put_page(FILE *file, struct fc_span data)
{
    static const char head[] =
        "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
        "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
        "<meta name=\"color-scheme\" content=\"light dark\">\n"
        "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; script-src "
        "'unsafe-inline'; style-src 'unsafe-inline'; img-src data: blob:\">\n"
        "<title>fedcat-sim report</title>\n<style>\n";
    const struct fc_span pieces[] = {
        fc_span_str(head),
        fc_asset_page_css(),
        fc_span_str("</style>\n</head>\n<body>\n"),
        fc_asset_page_html(),
        fc_span_str("<script type=\"application/json\" id=\"data\">"),
        data,
        fc_span_str("</script>\n<script type=\"application/json\" id=\"europe\">"),
        fc_asset_europe(),
        fc_span_str("</script>\n<script>"),
        fc_asset_echarts(),
        fc_span_str("</script>\n<script>\n"),
        fc_asset_scripts(),
        fc_span_str("</script>\n</body>\n</html>\n"),
    };
    for (size_t i = 0; i < sizeof pieces / sizeof pieces[0]; i++)
        if (fwrite(pieces[i].data, 1, pieces[i].len, file) != pieces[i].len)
            return false;
    return true;
}

static enum fc_err save_page(const char *path, struct fc_span data)
{
    struct fc_output_file file;
    const enum fc_err err = fc_output_file_open(path, fc_sim_output_rule("report"), &file);
    if (err != FC_OK)
        return err;
    const bool is_complete = put_page(file.draft.stream, data);
    const enum fc_err closed = fc_output_file_close(&file, is_complete);
    return is_complete ? closed : FC_E_IO;
}

enum fc_err fc_report_write(const char *const *paths, uint32_t count, const char *out,
                            struct fc_error *error)
{
    struct fc_buf data = {0};
    enum fc_err err = add_data(paths, count, &data, error);
    if (err == FC_OK && save_page(out, fc_buf_span(&data)) != FC_OK)
        err = fc_error_set(error, errno == ENOSPC ? FC_E_FULL : FC_E_IO, "%s: %s", out,
                           strerror(errno));
    fc_buf_finish(&data);
    return err;
}
