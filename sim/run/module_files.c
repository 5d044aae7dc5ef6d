/* Copies a run's modules into its results folder, so that the folder repeats the run. */
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "sim/run/priv.h"
#include "sim/scenario/module_load.h"

static bool copy_stream(FILE *in, FILE *out)
{
    char block[16384];
    size_t len = sizeof block;
    while (len == sizeof block) {
        len = fread(block, 1, sizeof block, in);
        if (fwrite(block, 1, len, out) != len)
            return false;
    }
    return ferror(in) == 0;
}

/* The copy is renamed into place, because the file it replaces may be the loaded module itself. */
static enum fc_err copy_file(const char *from, const char *dir, const char *name)
{
    char to[PATH_MAX], partial[PATH_MAX + 8];
    snprintf(to, sizeof to, "%s/%s", dir, name);
    snprintf(partial, sizeof partial, "%s.new", to);
    FILE *in = fopen(from, "re"), *out = in ? fopen(partial, "we") : NULL;
    bool copied = out && copy_stream(in, out);
    if (out && fclose(out) != 0)
        copied = false;
    copied = copied && rename(partial, to) == 0;
    int error = errno;
    if (in)
        (void)fclose(in);
    if (!copied)
        (void)remove(partial);
    errno = error;
    return copied ? FC_OK : fc_results_failure(error);
}

enum fc_err fc_run_modules_keep(const struct fc_run *run, struct fc_scenario *kept)
{
    struct fc_module_files files;
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; err == FC_OK && fc_scenario_module_files(run->scenario, i, &files); i++) {
        char name[64];
        snprintf(name, sizeof name, "module-%s.so", files.name);
        err = copy_file(files.object, run->config.out_dir, name);
        if (err == FC_OK)
            err = fc_scenario_move_module(kept, files.name, name);
        if (err == FC_OK && files.source[0]) {
            snprintf(name, sizeof name, "module-%s%s", files.name, strrchr(files.source, '.'));
            err = copy_file(files.source, run->config.out_dir, name);
        }
    }
    return err;
}
