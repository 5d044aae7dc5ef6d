#include "sim/pack/pack_scenario.h"

#include <limits.h>
#include <stdlib.h>

#include "sim/scenario/fields.h"
#include "sim/sweep/checksum.h"
#include "sim/sweep/fail.h"
#include "sim/sweep/inputs.h"
#include "store/util/os/file.h"
#include "store/util/os/path.h"

struct packer {
    struct fc_archive *archive;
    const struct fc_run_row *row;
    struct fc_packed_inputs *packed;
};

static const char *base_name(const char *path)
{
    const char *slash = strrchr(path, '/');
    return slash ? slash + 1 : path;
}

bool fc_pack_file(struct fc_archive *archive, const char *folder, const char *path,
                  struct fc_strings *names, uint32_t *index)
{
    char base[100], name[200];
    struct fc_buf bytes = {0};
    fc_portable_name(base_name(path), base, sizeof base);
    snprintf(name, sizeof name, "%s/%s", folder, base);
    enum fc_err err = fc_file_read(path, FC_STUDY_FILE_BYTES_MAX, &bytes);
    bool ok =
        err == FC_OK ? fc_archive_add(archive, name, fc_buf_span(&bytes)) : fc_fail_file(path, err);
    fc_buf_finish(&bytes);
    *index = ok ? fc_strings_add(names, name) : 0;
    return ok && (*index != UINT32_MAX || fc_fail_memory());
}

/* The checksum that the sweep recorded for a path; NULL if there is none. */
static const char *recorded_checksum(const struct fc_run_row *row, const char *path)
{
    const struct fc_json_value *inputs = fc_json_get(row->sweep, "inputs");
    for (size_t i = 0; i < fc_json_count(inputs); i++) {
        const char *own = fc_json_get_text(fc_json_at(inputs, i), "path");
        if (own && strcmp(own, path) == 0)
            return fc_json_get_text(fc_json_at(inputs, i), "sha256");
    }
    return NULL;
}

/* Finds the file that the run read, which may have moved together with the results. */
static bool locate(void *ctx, struct fc_input *input)
{
    const struct fc_run_row *row = ((const struct packer *)ctx)->row;
    const char *wanted = recorded_checksum(row, input->path);
    int folder_len = (int)(base_name(row->path) - row->path);
    char places[3][PATH_MAX];
    bool changed = false;
    snprintf(places[0], PATH_MAX, "%.*s%s", input->path[0] == '/' ? 0 : folder_len, row->path,
             input->path);
    snprintf(places[1], PATH_MAX, "%s", input->path);
    snprintf(places[2], PATH_MAX, "%.*s%s", folder_len, row->path, base_name(input->path));
    for (int i = 0; i < 3; i++) {
        struct fc_checksum sum;
        if (fc_checksum_file(places[i], &sum) != FC_OK)
            continue;
        changed = wanted && strcmp(wanted, sum.hex) != 0;
        if (changed)
            continue;
        input->new_path = strdup(places[i]);
        return input->new_path || fc_fail_memory();
    }
    if (changed)
        return fc_fail("%s has changed since the sweep; restore it, or run the sweep again",
                       input->path);
    return fc_fail("cannot read %s, which the runs used; run pack in the same folder as them, or "
                   "put the file beside %s",
                   input->path, row->path);
}

static bool copy_input(void *ctx, struct fc_input *input)
{
    const struct packer *packer = ctx;
    struct fc_packed_inputs *packed = packer->packed;
    struct fc_strings *names = input->module ? &packed->modules : &packed->files;
    struct fc_checksum sum;
    char folder[32];
    uint32_t index, unused;
    enum fc_err err = fc_checksum_file(input->path, &sum);
    if (err != FC_OK)
        return fc_fail_file(input->path, err);
    snprintf(folder, sizeof folder, "%s/%.12s", input->module ? "modules" : "inputs", sum.hex);
    uint32_t known = names->count;
    if (!fc_pack_file(packer->archive, folder, input->path, names, &index))
        return false;
    if (input->source &&
        !fc_pack_file(packer->archive, folder, input->source, &packed->sources, &unused))
        return false;
    if (input->module && !input->source && index == known)
        (void)fc_fail("warning: found no source beside %s; include it with --add", input->path);
    if (input->stale && index == known)
        (void)fc_fail("warning: %s is newer than %s, so the packed source may not be what ran; "
                      "rebuild the module and repeat the runs",
                      input->source, input->path);
    input->new_path = fc_path_join("..", names->list[index]);
    return input->new_path || fc_fail_memory();
}

static bool apply_sweep(const struct fc_run_row *row, struct fc_scenario *scenario)
{
    const struct fc_json_value *vary = fc_json_get(row->sweep, "vary");
    const struct fc_json_value *inputs = fc_json_get(row->sweep, "inputs");
    struct fc_scenario_error error;
    /* As in the sweep, a number of nodes from the command line outlasts a varied topology.file. */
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
    /* These are applied already, and may name files by their old paths. */
    return fc_scenario_set(scenario, "small=[]", &error) == FC_OK || fc_fail("%s", error.text);
}

bool fc_pack_scenario(struct fc_archive *archive, const char *name, struct fc_span yaml,
                      const struct fc_run_row *row, struct fc_packed_inputs *packed)
{
    struct packer packer = {archive, row, packed};
    struct fc_scenario_error error = {"out of memory"};
    struct fc_scenario_source source = {row->path, false, &error};
    struct fc_scenario scenario;
    struct fc_yaml_node root;
    struct fc_buf text = {0};
    bool ok = fc_scenario_read_text(&source, "packed", yaml, &root, &scenario) == FC_OK ||
              fc_fail("%s", error.text);
    fc_yaml_finish(&root);
    ok = ok && apply_sweep(row, &scenario) && fc_inputs_each(&scenario, locate, &packer) &&
         fc_inputs_each(&scenario, copy_input, &packer);
    if (ok) {
        fc_scenario_write(&scenario, &text);
        ok = text.failed ? fc_fail_memory() : fc_archive_add(archive, name, fc_buf_span(&text));
    }
    fc_buf_finish(&text);
    fc_scenario_finish(&scenario);
    return ok;
}
