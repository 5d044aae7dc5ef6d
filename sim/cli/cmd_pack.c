/* The command `fedcat-sim pack`. */
#include <fnmatch.h>
#include <stdlib.h>

#include "sim/cli/cli.h"
#include "sim/pack/pack.h"
#include "sim/sweep/errors.h"

struct input {
    char **paths;
    int count;
    const char *output, *extras[64];
    uint32_t extra_count;
    bool partial;
};

static const char doc[] =
    "Packs a results folder, or the output of sweeps, into one archive with the scenario, all "
    "input files and modules, the seeds, the build's commit and checksums. `fedcat-sim reproduce` "
    "repeats it anywhere.\v"
    "Examples:\n"
    "  fedcat-sim run first-run --output first/\n"
    "  fedcat-sim pack first/ -o first.tar.gz\n"
    "  fedcat-sim sweep first-run --vary links.loss=0%,5% -o a.jsonl --figure a.svg\n"
    "  fedcat-sim pack a.jsonl --add a.svg --add a.csv -o a.tar.gz\n";

static const struct fc_option table[] = {
    {"output", 'o', "FILE", "Write the archive to FILE (default: results.tar.gz)", FC_TEXT(output)},
    {"add", 0, "FILE", "Include another file, such as a figure; may be repeated",
     FC_TEXTS(extras, extra_count)},
    {"partial", 0, nullptr, "Pack a sweep even if some of its runs are missing", FC_FLAG(partial)},
    FC_ARGUMENTS(paths, count, "missing argument: a results folder or the output of a sweep"),
    {0}};

int fc_cmd_pack(int argc, char **argv)
{
    struct input input = {.output = "results.tar.gz"};
    struct fc_options syntax = {"DIR|SUMMARIES...", doc, table, .input = &input};
    if (fc_options_read(&syntax, argc, argv) != 0)
        return FC_EXIT_USAGE;
    if (fnmatch("*.tar.gz", input.output, 0) != 0 && fnmatch("*.tgz", input.output, 0) != 0) {
        (void)fc_fail("%s: the name of an archive must end in .tar.gz or .tgz", input.output);
        return FC_EXIT_USAGE;
    }
    struct fc_pack_spec spec = {.output = input.output,
                                .results = (const char *const *)input.paths,
                                .result_count = (uint32_t)input.count,
                                .extras = input.extras,
                                .extra_count = input.extra_count,
                                .partial = input.partial};
    return fc_pack(&spec) ? EXIT_SUCCESS : FC_EXIT_FAILED;
}
