/* A "row" is the JSON summary of one run. A "setting" is one combination of the values that a sweep
 * varies.
 *
 * A sweep stores its base scenario in only one of its rows. Every row has a member `sweep`, with
 * the values that were varied (`vary`) and the files that the run read (`inputs`).
 *
 * Packing first reads all rows. It then rebuilds the scenario of each setting from the base
 * scenario, and copies that scenario's input files into the archive. The scenario is archived with
 * paths that point to the copies. The manifest names the scenario file of each row.
 *
 * The fc_fail functions print a message and return false. They also serve for warnings. */
#include "sim/pack/pack.h"

#include <limits.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "sim/figure/string_set.h"
#include "sim/module/module.h"
#include "sim/pack/archive.h"
#include "sim/scenario/fields.h"
#include "sim/scenario/scenario.h"
#include "sim/sweep/checksum.h"
#include "sim/sweep/errors.h"
#include "sim/sweep/inputs.h"
#include "sim/sweep/rows.h"
#include "store/util/append.h"
#include "store/util/list.h"
#include "store/util/os/directory.h"
#include "store/util/os/file.h"
#include "store/util/os/path.h"

struct stored_row {
    uint32_t sweep, run; /* an index into `bases`, and the run's number in that sweep */
    char *path, *text;   /* the file that the row came from, and its JSON */
};

struct pack {
    const struct fc_pack_spec *spec;
    bool is_folder; /* the results are one run's folder, not files of sweeps */
    struct stored_row *rows;
    uint32_t row_count, scenario_count;
    struct fc_sweep_coverage coverage; /* numbers the sweeps, and tracks their missing runs */
    char **bases;                      /* the base scenario of each sweep; NULL until it is found */
    uint32_t base_count;
    struct fc_archive *archive;
    struct fc_json *manifest;
    struct fc_strings builds; /* the distinct versions of the program that made the rows */
    /* The names in the archive of the input files, the protocol modules, the modules' source files,
     * the result files, and the user's extra files. */
    struct fc_strings files, modules, sources, results, extras;
    const struct fc_run_row *row; /* whose scenario is being packed */
};

/* -- a run's scenario, with copies of the files that it reads --------------------------------- */

static const char *base_name(const char *path)
{
    const char *slash = strrchr(path, '/');
    return slash ? slash + 1 : path;
}

/* Adds the buffer to the archive as a file, and frees it. */
static bool add_buffer(struct pack *pack, const char *name, struct fc_buf *bytes)
{
    bool ok;
    if (bytes->failed)
        ok = fc_fail_memory();
    else
        ok = fc_archive_add(pack->archive, name, fc_buf_span(bytes));
    fc_buf_finish(bytes);
    return ok;
}

/* Copies a file into a folder of the archive. Adds the copy's name to the set `names`, and sets
 * `*index` to its position there. */
static bool pack_file(struct fc_archive *archive, const char *folder, const char *path,
                      struct fc_strings *names, uint32_t *index)
{
    char base[100], name[200];
    struct fc_buf bytes = {};
    fc_archive_portable_name(base_name(path), base, sizeof base);
    snprintf(name, sizeof name, "%s/%s", folder, base);
    enum fc_err err = fc_file_read(path, FC_STUDY_FILE_BYTES_MAX, &bytes);
    bool ok;
    if (err == FC_OK)
        ok = fc_archive_add(archive, name, fc_buf_span(&bytes));
    else
        ok = fc_fail_file(path, err);
    fc_buf_finish(&bytes);
    if (!ok)
        return false;

    *index = fc_strings_add(names, name);
    if (*index == UINT32_MAX)
        return fc_fail_memory();
    return true;
}

/* The checksum that the sweep recorded for a path; NULL if there is none. */
static const char *recorded_checksum(const struct fc_run_row *row, const char *path)
{
    const struct fc_json_value *inputs = fc_json_get(row->sweep, "inputs");
    for (size_t i = 0; i < fc_json_count(inputs); i++) {
        const char *input_path = fc_json_get_text(fc_json_at(inputs, i), "path");
        if (input_path && strcmp(input_path, path) == 0)
            return fc_json_get_text(fc_json_at(inputs, i), "sha256");
    }
    return nullptr;
}

/* Finds the file that the run read, and sets `input->new_path` to it. The file may have moved
 * together with the results, so three places are tried. For the input "maps/a.gml" and the results
 * "out/runs.jsonl", they are "out/maps/a.gml", "maps/a.gml" and "out/a.gml". A file whose checksum
 * differs from the recorded one is skipped. */
static bool locate_input(void *ctx, struct fc_input *input)
{
    const struct fc_run_row *row = ((const struct pack *)ctx)->row;
    const char *wanted = recorded_checksum(row, input->path);
    int folder_len = (int)(base_name(row->path) - row->path);
    char candidates[3][PATH_MAX];
    bool changed = false;
    snprintf(candidates[0], PATH_MAX, "%.*s%s", input->path[0] == '/' ? 0 : folder_len, row->path,
             input->path);
    snprintf(candidates[1], PATH_MAX, "%s", input->path);
    snprintf(candidates[2], PATH_MAX, "%.*s%s", folder_len, row->path, base_name(input->path));

    for (int i = 0; i < 3; i++) {
        struct fc_checksum sum;
        if (fc_checksum_file(candidates[i], &sum) != FC_OK)
            continue;
        changed = wanted && strcmp(wanted, sum.hex) != 0;
        if (changed)
            continue;
        input->new_path = strdup(candidates[i]);
        return input->new_path || fc_fail_memory();
    }

    if (changed)
        return fc_fail("%s has changed since the sweep; restore it, or run the sweep again",
                       input->path);
    return fc_fail("cannot read %s, which the runs used; run pack in the same folder as them, or "
                   "put the file beside %s",
                   input->path, row->path);
}

/* Copies an input into a folder named after its checksum, and points the scenario to the copy. */
static bool copy_input(void *ctx, struct fc_input *input)
{
    struct pack *pack = ctx;
    struct fc_strings *names = input->module ? &pack->modules : &pack->files;
    struct fc_checksum sum;
    char folder[32];
    uint32_t index, unused;
    enum fc_err err = fc_checksum_file(input->path, &sum);
    if (err != FC_OK)
        return fc_fail_file(input->path, err);

    snprintf(folder, sizeof folder, "%s/%.12s", input->module ? "modules" : "inputs", sum.hex);
    uint32_t count_before = names->count;
    if (!pack_file(pack->archive, folder, input->path, names, &index))
        return false;
    if (input->source && !pack_file(pack->archive, folder, input->source, &pack->sources, &unused))
        return false;

    bool is_new = index == count_before;
    if (input->module && !input->source && is_new)
        (void)fc_fail("warning: found no source beside %s; include it with --add", input->path);
    if (input->stale && is_new)
        (void)fc_fail("warning: %s is newer than %s, so the packed source may not be what ran; "
                      "rebuild the module and repeat the runs",
                      input->source, input->path);
    input->new_path = fc_path_join("..", names->list[index]);
    return input->new_path || fc_fail_memory();
}

/* Applies the varied values and the module paths that the row recorded. */
static bool apply_sweep(const struct fc_run_row *row, struct fc_scenario *scenario)
{
    const struct fc_json_value *vary = fc_json_get(row->sweep, "vary");
    const struct fc_json_value *inputs = fc_json_get(row->sweep, "inputs");
    struct fc_error error;
    /* Setting topology.file resets the number of nodes, unless `nodes_set` says that the command
     * line gave one. Restore that flag as it was in the sweep. */
    scenario->federation.nodes_set = scenario->federation.nodes != 0 &&
                                     fc_json_get(fc_json_get(row->json, "set"), "federation.nodes");
    for (size_t i = 0; i < fc_json_count(vary); i++) {
        const char *text = fc_json_as_text(fc_json_at(vary, i));
        if (fc_scenario_set(scenario, text ? text : "", &error) != FC_OK)
            return fc_fail("%s: %s", row->path, error.text);
    }
    for (size_t i = 0; i < fc_json_count(inputs); i++) {
        const char *module = fc_json_get_text(fc_json_at(inputs, i), "module");
        const char *path = fc_json_get_text(fc_json_at(inputs, i), "path");
        if (module && path && !fc_inputs_set_module(scenario, module, path))
            return false;
    }
    /* Drop `small`, the scenario's overrides for a quick run. If they were wanted, they are applied
     * already, and they may name files by their old paths. */
    return fc_scenario_set(scenario, "small=[]", &error) == FC_OK || fc_fail("%s", error.text);
}

/* Packs a run's scenario and its input files. `yaml` is the scenario before the values of the row's
 * sweep are applied. Its files are looked for near `row->path` and in the working directory. */
static bool pack_scenario(struct pack *pack, const char *name, struct fc_span yaml,
                          const struct fc_run_row *row)
{
    struct fc_error error = {.text = "out of memory"};
    struct fc_scenario_source source = {row->path, false, &error};
    struct fc_scenario scenario;
    struct fc_yaml_node root;
    struct fc_buf text = {};
    bool ok = fc_scenario_read_text(&source, "packed", yaml, &root, &scenario) == FC_OK ||
              fc_fail("%s", error.text);
    fc_yaml_finish(&root);

    /* The first pass points each of the scenario's paths to the file on disk. The second pass
     * copies that file into the archive, and points the path to the copy. */
    pack->row = row;
    ok = ok && apply_sweep(row, &scenario) && fc_inputs_each(&scenario, locate_input, pack) &&
         fc_inputs_each(&scenario, copy_input, pack);
    if (ok)
        fc_scenario_write(&scenario, &text);
    ok = ok && add_buffer(pack, name, &text);
    pack->row = nullptr;
    fc_scenario_finish(&scenario);
    return ok;
}

/* -- reading the results ---------------------------------------------------------------------- */

/* Stores a sweep's base scenario from the first row that has it; `yaml` may be NULL. Returns false
 * when out of memory. */
static bool store_base_scenario(struct pack *pack, uint32_t sweep, const char *yaml)
{
    /* Sweeps are numbered as they appear, so this is the first row of a new one. */
    if (sweep == pack->base_count) {
        if (!fc_list_room_of(pack->bases, pack->base_count))
            return false;
        pack->bases[pack->base_count++] = nullptr;
    }
    if (yaml && !pack->bases[sweep])
        pack->bases[sweep] = strdup(yaml);
    return !yaml || pack->bases[sweep];
}

static bool store_row(void *ctx, const struct fc_run_row *row)
{
    struct pack *pack = ctx;
    const char *version = fc_json_get_text(row->json, "version");
    const char *commit = fc_json_get_text(row->json, "commit");
    char build[160];
    uint32_t sweep = 0;
    if (!pack->is_folder && !row->sweep)
        return fc_fail("%s does not record its input files; pack one results folder, or sweeps "
                       "made by this release",
                       row->path);
    if (row->sweep && !fc_coverage_add(&pack->coverage, row, &sweep))
        return false;

    snprintf(build, sizeof build, "fedcat-sim %s, commit %s", version ? version : "unknown",
             commit && commit[0] ? commit : "unknown");
    if (!store_base_scenario(pack, sweep, fc_json_get_text(row->json, "scenario")) ||
        fc_strings_add(&pack->builds, build) == UINT32_MAX ||
        !fc_list_room_of(pack->rows, pack->row_count))
        return fc_fail_memory();
    struct stored_row *stored = &pack->rows[pack->row_count++];
    *stored = (struct stored_row){sweep, row->run, strdup(row->path),
                                  strndup((const char *)row->text.data, row->text.len)};
    if (!stored->path || !stored->text)
        return fc_fail_memory();
    stored->text[strcspn(stored->text, "\r\n")] = 0;
    return true;
}

static int by_sweep_and_run(const void *a, const void *b)
{
    const struct stored_row *left = a, *right = b;
    if (left->sweep != right->sweep)
        return left->sweep < right->sweep ? -1 : 1;
    return (left->run > right->run) - (left->run < right->run);
}

static bool read_folder_scenario(struct pack *pack)
{
    struct fc_buf yaml = {};
    char *path = fc_path_join(pack->spec->results[0], "scenario.yaml");
    enum fc_err err = path ? fc_file_read(path, FC_SCENARIO_BYTES_MAX, &yaml) : FC_E_NOMEM;
    fc_buf_append(&yaml, "", 1);
    bool ok = true;
    if (err != FC_OK)
        ok = fc_fail_file(path ? path : "scenario.yaml", err);
    else if (yaml.failed || !store_base_scenario(pack, 0, (char *)yaml.data))
        ok = fc_fail_memory();
    fc_buf_finish(&yaml);
    free(path);
    return ok;
}

static bool read_results(struct pack *pack)
{
    const struct fc_pack_spec *spec = pack->spec;
    struct stat info;
    char missing[160];
    pack->is_folder =
        spec->result_count == 1 && stat(spec->results[0], &info) == 0 && S_ISDIR(info.st_mode);
    for (uint32_t i = 0; i < spec->result_count; i++)
        if (!fc_rows_read(spec->results[i], false, store_row, pack))
            return false;

    if (pack->row_count == 0 || (pack->is_folder && pack->row_count > 1))
        return fc_fail("%s contains %s", spec->results[0],
                       pack->row_count == 0 ? "no runs" : "more than one summary");
    if (!spec->partial && fc_coverage_missing(&pack->coverage, missing, sizeof missing))
        return fc_fail("%s; give all shards, complete the sweep with --resume, or use --partial",
                       missing);
    if (pack->is_folder && !read_folder_scenario(pack))
        return false;
    for (uint32_t i = 0; i < pack->base_count; i++)
        if (!pack->bases[i])
            return fc_fail("no line has the sweep's scenario: the first line is missing, or the "
                           "scenario was too long to be stored");
    qsort(pack->rows, pack->row_count, sizeof *pack->rows, by_sweep_and_run);
    return true;
}

/* -- writing the archive ---------------------------------------------------------------------- */

/* Appends what identifies a run's setting: its sweep, its varied values and its inputs. Returns
 * false when out of memory. */
static bool identify_setting(uint32_t sweep, const struct fc_run_row *row, struct fc_buf *out)
{
    const struct fc_json_value *vary = fc_json_get(row->sweep, "vary");
    const struct fc_json_value *inputs = fc_json_get(row->sweep, "inputs");
    fc_buf_append(out, &sweep, sizeof sweep);
    if (vary && fc_json_dump(vary, out) != FC_OK)
        return false;
    if (inputs && fc_json_dump(inputs, out) != FC_OK)
        return false;
    return !out->failed;
}

/* Enters a run's scenario file into the manifest, and packs it if it is new. Runs that differ only
 * in their seed follow each other, and share that file. */
static bool add_run(struct pack *pack, const struct stored_row *stored,
                    struct fc_buf *previous_setting)
{
    struct fc_json_value *json = nullptr;
    struct fc_buf setting = {};
    char name[48];
    bool ok = fc_json_parse(fc_span_str(stored->text), &json, nullptr) == FC_OK;
    struct fc_run_row row = {
        .path = stored->path, .json = json, .sweep = fc_json_get(json, "sweep")};
    if (!ok || !identify_setting(stored->sweep, &row, &setting))
        ok = fc_fail_memory();

    bool is_new = ok && !fc_span_eq(fc_buf_span(&setting), fc_buf_span(previous_setting));
    if (is_new)
        pack->scenario_count++;
    snprintf(name, sizeof name, "scenarios/%u.yaml", pack->scenario_count);
    fc_json_text(pack->manifest, nullptr, name);
    if (is_new)
        ok = pack_scenario(pack, name, fc_span_str(pack->bases[stored->sweep]), &row);

    fc_buf_finish(previous_setting);
    *previous_setting = setting;
    fc_json_free(json);
    return ok;
}

static bool add_runs(struct pack *pack)
{
    struct fc_buf setting = {}, lines = {};
    bool ok = true;
    fc_json_array(pack->manifest, "scenarios");
    for (uint32_t i = 0; ok && i < pack->row_count; i++) {
        ok = add_run(pack, &pack->rows[i], &setting);
        fc_buf_format(&lines, "%s\n", pack->rows[i].text);
    }
    fc_json_end(pack->manifest);
    ok = ok && add_buffer(pack, "runs.jsonl", &lines);
    fc_buf_finish(&setting);
    fc_buf_finish(&lines);
    return ok;
}

static bool is_result_file(const char *name)
{
    return fc_span_ends(fc_span_str(name), ".csv") || strcmp(name, "summary.json") == 0 ||
           strcmp(name, "scenario.yaml") == 0;
}

static bool add_folder(struct pack *pack)
{
    const char *folder = pack->spec->results[0];
    struct fc_directory files;
    if (fc_directory_list(folder, "*", &files) != FC_OK)
        return fc_fail_file(folder, FC_E_IO);
    bool ok = true;
    uint32_t index;
    for (size_t i = 0; i < files.count && ok; i++)
        if (is_result_file(files.entries[i].name))
            ok = pack_file(pack->archive, "results", files.entries[i].path, &pack->results, &index);
    fc_directory_finish(&files);
    return ok;
}

static void list_names(struct fc_buf *out, const char *heading, const struct fc_strings *names)
{
    fc_buf_text(out, names->count > 0 ? heading : "");
    for (uint32_t i = 0; i < names->count; i++)
        fc_buf_format(out, "- `%s`\n", names->list[i]);
}

static bool add_readme(struct pack *pack)
{
    struct fc_buf text = {};
    char line[256];
    fc_buf_format(&text, "# Simulation results\n\nRuns: %u. Settings: %u.\n", pack->row_count,
                  pack->scenario_count);
    if (fc_coverage_missing(&pack->coverage, line, sizeof line))
        fc_buf_format(&text, "This archive is partial: %s.\n", line);
    list_names(&text, "\nThey were made with fedcat's simulator:\n\n", &pack->builds);
    fc_buf_text(&text, "\nTo repeat all runs and compare the results, run this here:\n\n"
                       "    fedcat-sim reproduce .");
    fc_buf_text(&text, pack->modules.count > 0 ? " --run-modules\n" : "\n");
    fc_buf_text(&text,
                "\n| file | content |\n|---|---|\n"
                "| `runs.jsonl` | a line for each run: settings, seed, trace hash and measures |\n"
                "| `scenarios/` | the complete scenario of each setting |\n"
                "| `manifest.json` | the scenario file for each line of `runs.jsonl` |\n"
                "| `SHA256SUMS` | checksums, for `sha256sum -c SHA256SUMS` |\n");
    list_names(&text, "\n## Input files\n\n", &pack->files);
    list_names(&text,
               "\n## Modules\n\nThese are native code, and run with your privileges. Use "
               "`--run-modules` only if you trust them.\n\n",
               &pack->modules);
    list_names(&text, "\nTheir sources, as they were at the time of packing:\n\n", &pack->sources);
    list_names(&text, "\n## Result files\n\n", &pack->results);
    list_names(&text, "\n## Other files\n\n", &pack->extras);
    return add_buffer(pack, "README.md", &text);
}

static void put_names(struct fc_json *json, const char *key, const struct fc_strings *names)
{
    fc_json_array(json, key);
    for (uint32_t i = 0; i < names->count; i++)
        fc_json_text(json, nullptr, names->list[i]);
    fc_json_end(json);
}

static bool write_contents(struct pack *pack)
{
    struct fc_buf text = {};
    uint32_t index;
    fc_json_object(pack->manifest, nullptr);
    fc_json_uint(pack->manifest, "format", FC_ARCHIVE_FORMAT);
    put_names(pack->manifest, "builds", &pack->builds);
    if (!add_runs(pack) || (pack->is_folder && !add_folder(pack)))
        return false;
    for (uint32_t i = 0; i < pack->spec->extra_count; i++)
        if (!pack_file(pack->archive, "extra", pack->spec->extras[i], &pack->extras, &index))
            return false;

    put_names(pack->manifest, "modules", &pack->modules);
    put_names(pack->manifest, "results", &pack->results);
    fc_json_end(pack->manifest);
    if (fc_json_write(pack->manifest, &text) != FC_OK)
        text.failed = true;
    fc_buf_text(&text, "\n");
    return add_buffer(pack, "manifest.json", &text) && add_readme(pack);
}

static void print_outcome(const struct pack *pack)
{
    printf("%s: runs: %u, input files: %u, modules: %u\n", pack->spec->output, pack->row_count,
           pack->files.count, pack->modules.count);
    for (uint32_t i = 0; i < pack->builds.count; i++)
        if (strstr(pack->builds.list[i], "-dirty") || strstr(pack->builds.list[i], "unknown"))
            (void)fc_fail("warning: others cannot rebuild the program that made these results (%s);"
                          " for a publication, build from a clean commit",
                          pack->builds.list[i]);
    if (pack->builds.count > 1)
        (void)fc_fail("warning: the runs were made by %u different builds", pack->builds.count);
}

static void pack_finish(struct pack *pack)
{
    struct fc_strings *lists[] = {&pack->files,  &pack->modules, &pack->sources,
                                  &pack->builds, &pack->results, &pack->extras};
    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++)
        fc_strings_finish(lists[i]);
    for (uint32_t i = 0; i < pack->row_count; i++) {
        free(pack->rows[i].path);
        free(pack->rows[i].text);
    }
    for (uint32_t i = 0; i < pack->base_count; i++)
        free(pack->bases[i]);
    free(pack->rows);
    free(pack->bases);
    fc_coverage_finish(&pack->coverage);
    fc_json_destroy(pack->manifest);
}

bool fc_pack(const struct fc_pack_spec *spec)
{
    struct pack pack = {.spec = spec, .manifest = fc_json_create()};
    fc_module_confine(""); /* packing copies modules, and never runs them */
    if (read_results(&pack))
        pack.archive = fc_archive_create(spec->output);
    bool ok = false;
    if (pack.archive) {
        bool complete = write_contents(&pack);
        ok = fc_archive_close(pack.archive, complete);
    }
    fc_module_confine(nullptr);
    if (ok)
        print_outcome(&pack);
    pack_finish(&pack);
    return ok;
}
