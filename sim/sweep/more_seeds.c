#include "sim/sweep/more_seeds.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/sweep/errors.h"
#include "sim/sweep/rows.h"
#include "store/util/append.h"
#include "store/util/os/file.h"
#include "store/util/os/path.h"

struct renumbering {
    const struct fc_sweep *sweep;
    struct fc_sweep earlier; /* a shallow copy with fewer seeds */
    bool is_earlier;         /* the output belongs to `earlier` */
    FILE *old_per_node;      /* NULL: there is no per-node table */
    struct fc_file_draft rows, per_node;
    char *line; /* the next line of `old_per_node`, if `line_len` is positive */
    size_t line_capacity;
    ssize_t line_len;
};

static uint32_t new_number(const struct renumbering *job, uint32_t run)
{
    const uint32_t seeds = job->earlier.seed_count;
    return (run - 1) / seeds * job->sweep->seed_count + (run - 1) % seeds + 1;
}

/* Looks at the first row only; fc_sweep_recover checks the others. */
static bool identify(void *ctx, const struct fc_run_row *row)
{
    struct renumbering *job = ctx;
    const uint32_t settings = job->sweep->runs / job->sweep->seed_count;
    if (job->earlier.seed_count != 0 || row->runs == 0 || row->runs >= job->sweep->runs ||
        row->runs % settings != 0)
        return true;
    job->earlier = *job->sweep;
    job->earlier.seed_count = row->runs / settings;
    if (!fc_sweep_plan(&job->earlier))
        return false;
    job->is_earlier = strcmp(job->earlier.id.hex, row->sweep_id) == 0;
    return true;
}

static void read_per_node_line(struct renumbering *job)
{
    job->line_len = getline(&job->line, &job->line_capacity, job->old_per_node);
}

/* Collects a run's lines of the per-node table, with its new number in their first column. */
static void take_per_node(struct renumbering *job, uint32_t run, struct fc_buf *block)
{
    for (char *rest; job->line_len > 0 && strtoul(job->line, &rest, 10) == run;
         read_per_node_line(job)) {
        fc_buf_format(block, "%u", new_number(job, run));
        fc_buf_append(block, rest, (size_t)(job->line + job->line_len - rest));
    }
}

/* Moves `text` up to the end of the first `old` into `out`, with `replacement` in place of `old`.
 */
static bool replace_next(struct fc_span *text, const char *old, const char *replacement,
                         struct fc_buf *out)
{
    const uint8_t *found = memmem(text->data, text->len, old, strlen(old));
    if (!found)
        return false;
    const size_t before = (size_t)(found - text->data), used = before + strlen(old);
    fc_buf_append(out, text->data, before);
    fc_buf_text(out, replacement);
    *text = fc_span(text->data + used, text->len - used);
    return true;
}

static bool write_all(const struct fc_buf *bytes, FILE *file)
{
    return !bytes->failed && fwrite(bytes->data, 1, bytes->len, file) == bytes->len;
}

/* The row is edited as text, so that all else in it stays byte for byte. */
static bool renumber_row(void *ctx, const struct fc_run_row *row)
{
#define POSITION "\"sweep\":{\"id\":\"%s\",\"run\":%u,\"runs\":%u"
    struct renumbering *job = ctx;
    struct fc_buf block = {}, line = {};
    struct fc_span rest = row->text;
    char old[160], replacement[160];
    snprintf(old, sizeof old, POSITION, row->sweep_id, row->run, row->runs);
    snprintf(replacement, sizeof replacement, POSITION, job->sweep->id.hex,
             new_number(job, row->run), job->sweep->runs);
    bool is_intact = replace_next(&rest, old, replacement, &line), is_written = true;
    if (job->old_per_node) {
        take_per_node(job, row->run, &block);
        const struct fc_checksum sum = fc_checksum_of(fc_buf_span(&block));
        const char *old_sum = fc_json_get_text(row->sweep, "per_node");
        is_intact = is_intact && old_sum && replace_next(&rest, old_sum, sum.hex, &line);
        is_written = write_all(&block, job->per_node.stream);
    }
    fc_buf_put(&line, rest);
    is_written = is_written && write_all(&line, job->rows.stream);
    fc_buf_finish(&block);
    fc_buf_finish(&line);
    if (!is_intact)
        return fc_fail("%s: run %u has been edited, so no seeds can be added", row->path, row->run);
    return is_written || fc_fail_file(row->path, FC_E_IO);
}

static bool open_draft(const char *path, struct fc_file_draft *draft)
{
    enum fc_err err = fc_file_draft_open(path, draft);
    return err == FC_OK || fc_fail_file(path, err);
}

static bool close_draft(const char *path, struct fc_file_draft *draft, bool keep)
{
    struct stat info;
    const mode_t mode = stat(path, &info) == 0 ? info.st_mode & 0777 : 0644;
    enum fc_err err = fc_file_draft_close(draft, mode, keep);
    return keep && (err == FC_OK || fc_fail_file(path, err));
}

static bool renumber_rows_and_table(struct renumbering *job, const struct fc_sweep_paths *paths)
{
    if (!open_draft(paths->per_node, &job->per_node))
        return false;
    read_per_node_line(job); /* the header */
    bool ok = job->line_len <= 0 || fputs(job->line, job->per_node.stream) >= 0 ||
              fc_fail_file(paths->per_node, FC_E_IO);
    read_per_node_line(job);
    ok = ok && fc_rows_read(paths->rows, false, renumber_row, job);
    return close_draft(paths->per_node, &job->per_node, ok);
}

/* Both files are in the order of the runs, which renumbering keeps. */
static bool renumber_files(struct renumbering *job, const struct fc_sweep_paths *paths)
{
    if (!open_draft(paths->rows, &job->rows))
        return false;
    job->old_per_node = paths->per_node ? fopen(paths->per_node, "re") : nullptr;
    const bool ok = job->old_per_node ? renumber_rows_and_table(job, paths)
                                      : fc_rows_read(paths->rows, false, renumber_row, job);
    if (job->old_per_node)
        (void)fclose(job->old_per_node);
    free(job->line);
    return close_draft(paths->rows, &job->rows, ok);
}

/* Numbers only grow, so the last folder moves first. One that cannot move is left where it is, and
 * its run is repeated. */
static bool renumber_folders(const struct renumbering *job, const char *results)
{
    char *claim = fc_path_join(results, FC_SWEEP_CLAIM_FILE);
    bool ok = claim ? unlink(claim) == 0 || fc_fail_file(claim, FC_E_IO) : fc_fail_memory();
    free(claim);
    for (uint32_t run = job->earlier.runs; ok && run > 0; run--) {
        char *from = fc_sweep_folder(&job->earlier, results, run);
        char *to = fc_sweep_folder(job->sweep, results, new_number(job, run));
        if (!from || !to)
            ok = fc_fail_memory();
        else if (rename(from, to) != 0 && errno != ENOENT && errno != ENOTEMPTY && errno != EEXIST)
            ok = fc_fail_file(from, FC_E_IO);
        free(from);
        free(to);
    }
    return ok;
}

static bool renumber(struct renumbering *job, const struct fc_sweep_paths *paths)
{
    if (job->sweep->shards > 1)
        return fc_fail("%s: seeds cannot be added to a shard, because runs would move between "
                       "shards; sweep the new seeds into other files, and give all files to "
                       "`figure` or `report`",
                       paths->rows);
    if (paths->results && !fc_sweep_claim_folder(&job->earlier, paths->results))
        return false;
    return fc_sweep_recover(&job->earlier, paths) &&
           (!paths->results || renumber_folders(job, paths->results)) && renumber_files(job, paths);
}

bool fc_sweep_add_seeds(const struct fc_sweep *sweep, const struct fc_sweep_paths *paths)
{
    struct stat info;
    if (stat(paths->rows, &info) != 0 || !S_ISREG(info.st_mode))
        return true;
    struct renumbering *job = calloc(1, sizeof *job);
    if (!job)
        return fc_fail_memory();
    job->sweep = sweep;
    bool ok = fc_rows_read(paths->rows, true, identify, job);
    if (ok && job->is_earlier)
        ok = renumber(job, paths);
    free(job);
    return ok;
}
