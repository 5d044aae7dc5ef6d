/* A sweep writes a summary line ("row") for each run, and optionally a block of lines in the
 * per-node table and a folder of results. An interruption can leave a run with only some of these.
 * Recovery reads the rows, finds each run's per-node block by its number and by the checksum in its
 * row, and looks for its folder. It then rewrites both files with only the complete runs. */
#include "sim/sweep/resume.h"

#include <errno.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/output/rule.h"
#include "sim/results/build.h"
#include "sim/results/summary.h"
#include "sim/sweep/errors.h"
#include "sim/sweep/rows.h"
#include "store/util/list.h"
#include "store/util/os/file.h"
#include "store/util/os/path.h"

struct range { /* of bytes in a file */
    uint64_t offset, len;
};

/* Indexes for the two files that recovery rewrites: the summaries and the per-node table. */
enum { ROWS, PER_NODE, FILES };
struct record { /* a run that has a row */
    uint32_t run;
    struct range ranges[FILES];  /* its bytes in each file */
    struct fc_checksum per_node; /* what its per-node rows must hash to */
    struct fc_checksum
        command;   /* of the command that repeats it, which names its settings and seed */
    bool complete; /* the run is present in every output that was requested */
};

struct recovery {
    const struct fc_sweep *sweep;
    struct record *records;
    uint32_t count;
    struct range header;               /* of the per-node table */
    struct fc_sweep_coverage coverage; /* detects a run that occurs twice */
};

char *fc_sweep_folder(const struct fc_sweep *sweep, const char *results, uint32_t number)
{
    char *path;
    int digits = snprintf(nullptr, 0, "%u", sweep->runs);
    return asprintf(&path, "%s/run-%0*u", results, digits, number) < 0 ? nullptr : path;
}

bool fc_sweep_claim_folder(const struct fc_sweep *sweep, const char *results)
{
    if (mkdir(results, 0777) != 0 && errno != EEXIST)
        return fc_fail_file(results, FC_E_IO);

    struct fc_buf found = {};
    struct fc_span id = fc_span_str(sweep->id.hex);
    char *path = fc_path_join(results, FC_SWEEP_CLAIM_FILE);
    /* Create the file only if it does not exist yet. */
    enum fc_err err = path ? fc_file_write(path, id, 0644, true) : FC_E_NOMEM;
    if (err == FC_E_KNOWN) /* the file exists */
        err = fc_file_read(path, sizeof sweep->id, &found);
    bool ok = err == FC_OK || fc_fail_file(results, err);
    if (ok && found.len > 0 && !fc_span_begins(fc_buf_span(&found), id))
        ok = fc_fail("%s holds the results of a different sweep; choose another folder", results);
    fc_buf_finish(&found);
    free(path);
    return ok;
}

static struct fc_checksum checksum_of_command(const struct fc_json_value *summary)
{
    const char *command = fc_json_get_text(summary, "command");
    return fc_checksum_of(fc_span_str(command ? command : ""));
}

/* Checks that a row belongs to this sweep, shard and build, and remembers where it is in the
 * file. */
static bool add_record(void *ctx, const struct fc_run_row *row)
{
    struct recovery *recovery = ctx;
    const struct fc_sweep *sweep = recovery->sweep;
    const char *commit = fc_json_get_text(row->json, "commit");
    const char *per_node = fc_json_get_text(row->sweep, "per_node");
    uint32_t index;
    if (strcmp(row->sweep_id, sweep->id.hex) != 0 || row->runs != sweep->runs)
        return fc_fail("%s holds a different sweep: the scenario, an input file, the values or the "
                       "seeds differ; repeat the original command (new seeds may follow its own), "
                       "or choose another file",
                       row->path);
    if (!fc_sweep_in_shard(sweep, row->run))
        return fc_fail("%s holds run %u, which is not in shard %u/%u; repeat the original --shard",
                       row->path, row->run, sweep->shard, sweep->shards);
    if (!commit || strcmp(commit, fc_build_commit()) != 0)
        return fc_fail("%s was begun by build %s, but this is build %s; resume with that build, or "
                       "start again without --resume",
                       row->path, commit ? commit : "unknown", fc_build_commit());

    if (!fc_coverage_add(&recovery->coverage, row, &index))
        return false;
    if (!fc_list_room_of(recovery->records, recovery->count))
        return fc_fail_memory();
    struct record *record = &recovery->records[recovery->count++];
    *record = (struct record){.run = row->run, .ranges[ROWS] = {row->offset, row->text.len}};
    record->command = checksum_of_command(row->json);
    snprintf(record->per_node.hex, sizeof record->per_node.hex, "%s", per_node ? per_node : "");
    return true;
}

static int by_run(const void *a, const void *b)
{
    uint32_t left = ((const struct record *)a)->run, right = ((const struct record *)b)->run;
    return (left > right) - (left < right);
}

/* Records where a run's block of per-node rows lies, if the block has the checksum that the run's
 * summary recorded. `end` is the offset after the block. Clears `block`. */
static void match_block(struct recovery *recovery, uint32_t run, uint64_t end, struct fc_buf *block)
{
    struct record key = {.run = run}, *record = nullptr;
    if (recovery->count > 0)
        record = bsearch(&key, recovery->records, recovery->count, sizeof key, by_run);
    struct fc_checksum sum = fc_checksum_of(fc_buf_span(block));
    if (record && strcmp(sum.hex, record->per_node.hex) == 0)
        record->ranges[PER_NODE] = (struct range){end - block->len, block->len};
    fc_buf_clear(block);
}

/* Splits the per-node table into blocks of rows with the same run number. An unfinished last line
 * is ignored. */
static bool scan_per_node(struct recovery *recovery, const char *path)
{
    FILE *file = fopen(path, "re");
    if (!file)
        return errno == ENOENT || fc_fail_file(path, FC_E_IO);

    struct fc_buf block = {};
    char *line = nullptr;
    size_t capacity = 0;
    uint64_t offset = 0;
    uint32_t run = 0;
    while (!block.failed) {
        ssize_t len = getline(&line, &capacity, file);
        if (len <= 0 || line[len - 1] != '\n')
            break;
        uint32_t number = (uint32_t)strtoul(line, nullptr, 10);
        if (offset == 0 && strncmp(line, "run,", 4) == 0)
            recovery->header.len = (uint64_t)len;
        if (number != run)
            match_block(recovery, run, offset, &block);
        run = number;
        fc_buf_append(&block, line, (size_t)len);
        offset += (uint64_t)len;
    }

    bool ok = true;
    if (block.failed)
        ok = fc_fail_memory();
    else if (ferror(file))
        ok = fc_fail_file(path, FC_E_IO);
    match_block(recovery, run, offset, &block);
    fc_buf_finish(&block);
    free(line);
    (void)fclose(file);
    return ok;
}

/* The folder may hold another run, if adding seeds was interrupted. */
static bool has_folder(const struct fc_sweep *sweep, const char *results,
                       const struct record *record)
{
    struct fc_buf text = {};
    struct fc_json_value *json = nullptr;
    char *folder = fc_sweep_folder(sweep, results, record->run);
    char *summary = folder ? fc_path_join(folder, "summary.json") : nullptr;
    bool found = summary && fc_file_read(summary, FC_SUMMARY_LINE_MAX, &text) == FC_OK &&
                 fc_json_parse(fc_buf_span(&text), &json, nullptr) == FC_OK &&
                 strcmp(checksum_of_command(json).hex, record->command.hex) == 0;
    fc_json_free(json);
    fc_buf_finish(&text);
    free(summary);
    free(folder);
    return found;
}

static bool copy_range(FILE *from, struct range range, FILE *to)
{
    char chunk[1 << 14];
    bool ok = fseeko(from, (off_t)range.offset, SEEK_SET) == 0;
    while (ok && range.len > 0) {
        size_t len = range.len < sizeof chunk ? (size_t)range.len : sizeof chunk;
        ok = fread(chunk, 1, len, from) == len && fwrite(chunk, 1, len, to) == len;
        range.len -= len;
    }
    return ok;
}

static bool has_complete_run(const struct recovery *recovery)
{
    for (uint32_t i = 0; i < recovery->count; i++)
        if (recovery->records[i].complete)
            return true;
    return false;
}

/* Keeps only the complete runs in the file ROWS or PER_NODE. Replaces it atomically, so that a
 * second interruption loses nothing. */
static bool rewrite_file(const struct recovery *recovery, const char *path, int which)
{
    struct fc_file_draft draft;
    struct stat info;
    if (stat(path, &info) != 0)
        return errno == ENOENT || fc_fail_file(path, FC_E_IO);

    /* Without a complete run, nothing shows that the file is this sweep's. */
    const struct fc_output_rule rule = fc_sim_output_rule("sweep");
    if (!has_complete_run(recovery)) {
        const enum fc_err err = fc_output_file_remove(path, rule);
        return err == FC_OK || fc_fail_file(path, err);
    }

    FILE *from = fopen(path, "re");
    enum fc_err err = from ? fc_file_draft_open(path, &draft) : FC_E_IO;
    if (err == FC_OK) {
        bool ok = true;
        if (which == PER_NODE)
            ok = copy_range(from, recovery->header, draft.stream);
        for (uint32_t i = 0; ok && i < recovery->count; i++)
            if (recovery->records[i].complete)
                ok = copy_range(from, recovery->records[i].ranges[which], draft.stream);
        err = fc_file_draft_close(&draft, info.st_mode & 0777, ok);
        if (!ok)
            err = FC_E_IO;
    }
    bool ok = err == FC_OK || fc_fail_file(path, err);
    if (ok)
        fc_output_file_mark(path, rule);
    if (from)
        (void)fclose(from);
    return ok;
}

static bool is_regular_or_absent(const char *path)
{
    struct stat info;
    if (path && stat(path, &info) == 0 && !S_ISREG(info.st_mode))
        return fc_fail("%s: --resume needs a regular file", path);
    return true;
}

bool fc_sweep_recover(const struct fc_sweep *sweep, const struct fc_sweep_paths *paths)
{
    struct recovery recovery = {.sweep = sweep};
    bool ok = is_regular_or_absent(paths->rows) && is_regular_or_absent(paths->per_node);
    if (ok && access(paths->rows, F_OK) == 0)
        /* The flag ignores a last row that the interruption cut short. */
        ok = fc_rows_read(paths->rows, true, add_record, &recovery);
    if (ok && recovery.count > 0)
        qsort(recovery.records, recovery.count, sizeof *recovery.records, by_run);
    if (ok && paths->per_node)
        ok = scan_per_node(&recovery, paths->per_node);

    for (uint32_t i = 0; ok && i < recovery.count; i++) {
        struct record *record = &recovery.records[i];
        record->complete = (!paths->per_node || record->ranges[PER_NODE].len > 0) &&
                           (!paths->results || has_folder(sweep, paths->results, record));
    }

    if (ok)
        ok = rewrite_file(&recovery, paths->rows, ROWS);
    if (ok && paths->per_node)
        ok = rewrite_file(&recovery, paths->per_node, PER_NODE);
    fc_coverage_finish(&recovery.coverage);
    free(recovery.records);
    return ok;
}
