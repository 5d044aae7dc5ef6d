#include "sim/sweep/rows.h"

#include <inttypes.h>
#include <sys/stat.h>

#include "sim/sweep/errors.h"
#include "store/util/list.h"
#include "store/util/os/path.h"

/* Reads the row's position in its sweep, if it has one. Returns false if that is invalid. */
static bool read_position(struct fc_run_row *row)
{
    uint64_t run = 0, runs = 0;
    row->sweep = fc_json_get(row->json, "sweep");
    row->sweep_id = row->sweep ? fc_json_get_text(row->sweep, "id") : "";
    if (row->sweep) {
        if (!row->sweep_id || strlen(row->sweep_id) > 64)
            return false;
        if (fc_json_get_uint(row->sweep, "run", &run) != FC_OK ||
            fc_json_get_uint(row->sweep, "runs", &runs) != FC_OK)
            return false;
        if (run < 1 || run > runs || runs > FC_SWEEP_RUNS_MAX)
            return false;
    }
    row->run = (uint32_t)run;
    row->runs = (uint32_t)runs;
    return true;
}

static bool report_invalid_row(const struct fc_run_row *row)
{
    if (row->line == 1 && fc_span_begins(row->text, fc_span_str("name,seed,")))
        return fc_fail("%s is CSV, but JSON lines are needed; run the sweep without --csv",
                       row->path);
    return fc_fail("%s:%" PRIu64 ": not a run summary; if a sweep was interrupted here, complete "
                   "it with --resume",
                   row->path, row->line);
}

static bool visit_row(struct fc_run_row *row, bool (*visit)(void *, const struct fc_run_row *),
                      void *ctx)
{
    struct fc_json_value *json = nullptr;
    enum fc_err err = fc_json_parse(row->text, &json, nullptr);
    row->json = json;
    bool valid = err == FC_OK && fc_json_kind(fc_json_get(json, "measures")) == FC_JSON_OBJECT &&
                 read_position(row);
    bool ok;
    if (valid)
        ok = visit(ctx, row);
    else if (err == FC_E_NOMEM)
        ok = fc_fail_memory();
    else
        ok = report_invalid_row(row);
    fc_json_free(json);
    return ok;
}

static bool read_file(const char *path, bool skip_torn,
                      bool (*visit)(void *, const struct fc_run_row *), void *ctx)
{
    FILE *file = fopen(path, "re");
    if (!file)
        return fc_fail_file(path, FC_E_IO);

    struct fc_run_row row = {.path = path};
    char *line = nullptr;
    size_t capacity = 0;
    ssize_t len;
    bool ok = true;
    while (ok && (len = getline(&line, &capacity, file)) > 0) {
        /* A "torn" row is one that an interruption cut short. It must start like a row, or with a
         * NUL; other text means that this is some other file, which is reported. */
        bool torn = skip_torn && line[len - 1] != '\n' && (line[0] == '{' || line[0] == 0);
        row.line++;
        row.text = fc_span(line, (size_t)len);
        if (!torn && strspn(line, " \t\r\n") != (size_t)len)
            ok = visit_row(&row, visit, ctx);
        row.offset += (uint64_t)len;
    }
    if (ok && ferror(file))
        ok = fc_fail_file(path, FC_E_IO);
    free(line);
    (void)fclose(file);
    return ok;
}

bool fc_rows_read(const char *path, bool skip_torn,
                  bool (*visit)(void *ctx, const struct fc_run_row *row), void *ctx)
{
    struct stat info;
    if (stat(path, &info) != 0 || !S_ISDIR(info.st_mode))
        return read_file(path, skip_torn, visit, ctx);
    char *summary = fc_path_join(path, "summary.json");
    if (!summary)
        return fc_fail_memory();
    bool ok = read_file(summary, skip_torn, visit, ctx);
    free(summary);
    return ok;
}

bool fc_coverage_add(struct fc_sweep_coverage *coverage, const struct fc_run_row *row,
                     uint32_t *index)
{
    uint32_t at = 0;
    while (at < coverage->count && strcmp(coverage->sweeps[at].id, row->sweep_id) != 0)
        at++;
    if (at == coverage->count) {
        if (!fc_list_room_of(coverage->sweeps, coverage->count))
            return fc_fail_memory();
        struct fc_coverage_sweep *added = &coverage->sweeps[coverage->count++];
        *added = (struct fc_coverage_sweep){.runs = row->runs, .has = calloc(row->runs + 1u, 1)};
        snprintf(added->id, sizeof added->id, "%s", row->sweep_id);
        if (!added->has)
            return fc_fail_memory();
    }

    struct fc_coverage_sweep *sweep = &coverage->sweeps[at];
    if (row->runs != sweep->runs)
        return report_invalid_row(row);
    if (sweep->has[row->run])
        return fc_fail("%s:%" PRIu64 ": run %u of the sweep occurs twice; give each shard once",
                       row->path, row->line, row->run);
    sweep->has[row->run] = true;
    sweep->found++;
    *index = at;
    return true;
}

bool fc_coverage_missing(const struct fc_sweep_coverage *coverage, char *out, size_t size)
{
    enum { LISTED = 6, ITEM_BYTES = 12 };
    for (uint32_t i = 0; i < coverage->count; i++) {
        const struct fc_coverage_sweep *sweep = &coverage->sweeps[i];
        uint32_t missing = sweep->runs - sweep->found, listed = 0;
        char list[LISTED * ITEM_BYTES] = "";
        for (uint32_t run = 1; run <= sweep->runs && listed < LISTED; run++) {
            if (sweep->has[run])
                continue;
            snprintf(list + strlen(list), ITEM_BYTES, "%s%u", listed > 0 ? ", " : "", run);
            listed++;
        }
        if (missing == 0)
            continue;
        snprintf(out, size, "%u of the sweep's %u runs %s missing (%s%s)", missing, sweep->runs,
                 missing == 1 ? "is" : "are", list, missing > LISTED ? ", ..." : "");
        return true;
    }
    return false;
}

void fc_coverage_finish(struct fc_sweep_coverage *coverage)
{
    for (uint32_t i = 0; i < coverage->count; i++)
        free(coverage->sweeps[i].has);
    free(coverage->sweeps);
}
