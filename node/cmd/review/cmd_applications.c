/* `applications`: requests for admission that came over HTTP. */
#include <string.h>

#include "node/cmd/review/internal.h"
#include "node/control/cli/output_files.h"
#include "node/control/render/record_text.h"
#include "node/os/clock.h"
#include "node/state/home/applications.h"
#include "node/state/pending/dropping.h"
#include "store/util/date.h"

struct input {
    const char *verb, *out;
    char **which;
    int count;
    bool all;
    uint64_t older_ms;
};
#define NOT_GIVEN UINT64_MAX

static const struct fc_option options[] = {
    {"out", 'o', "FILE", "With save: output file (default: standard output)", FC_TEXT(out)},
    {"all", 0, NULL, "With drop: all pending applications", FC_FLAG(all)},
    {"older-than", 0, "TIME", "With drop: applications older than this, such as 7d or 12h",
     FC_DURATION(older_ms)},
    FC_ARGUMENT(verb, NULL),
    FC_ARGUMENTS(which, count, NULL),
    {0}};

static void check(struct argp_state *state)
{
    struct input *input = state->input;
    const char *verb = input->verb = input->verb ? input->verb : "list";
    fc_cli_check_subcommand(state, verb, (const char *const[]){"list", "save", "drop", NULL});
    bool dropping = strcmp(verb, "drop") == 0, saving = strcmp(verb, "save") == 0;
    bool by_age = input->older_ms != NOT_GIVEN;
    int ways = (input->count > 0) + input->all + by_age;
    if (!dropping && (input->all || by_age))
        argp_error(state, "--all and --older-than are only valid with drop");
    if (dropping && ways != 1) {
        argp_error(state,
                   "drop requires exactly one of: ids or id prefixes, --all, --older-than TIME");
    }
    if (!dropping && input->count != saving)
        argp_error(state, "save requires one id or id prefix; list takes no argument");
}

static enum fc_err show(void *ctx, const struct fc_record *record, uint64_t came_ms)
{
    struct fc_cli *cli = ctx;
    char came[FC_DATE_TEXT_BYTES], line[FC_RECORD_LINE_BYTES];
    if (!cli->json) {
        printf("%.12s  %s  %s\n", fc_hex_of(&record->hash), fc_date_text(came_ms, came),
               fc_record_line(record, line));
        return FC_OK;
    }
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_time(json, "came", came_ms);
    fc_record_json(json, "application", record, NULL);
    fc_json_end(json);
    return fc_cli_print_json_line(json);
}

static enum fc_exit fail(struct fc_cli *cli, enum fc_err err, const char *which)
{
    switch ((int)err) {
    case FC_E_ARG:
        fc_cli_warn(cli, "%s: invalid or ambiguous application id; see fedcat review", which);
        return FC_EXIT_USAGE;
    case FC_E_MISSING:
        fc_cli_warn(cli, "%s: no pending application has this id", which);
        return FC_EXIT_MISSING;
    }
    return fc_cli_fail(cli, err, "%s", which ? which : "applications");
}

static enum fc_exit save(struct fc_cli *cli, const struct input *input)
{
    struct fc_buf bytes = {0};
    const char *out = input->out ? input->out : "-";
    enum fc_exit status = fc_cli_check_data_output(cli, out);
    if (status != FC_EXIT_OK)
        return status;
    enum fc_err err = fc_applications_read(&cli->home, input->which[0], &bytes);
    if (err != FC_OK)
        status = fail(cli, err, input->which[0]);
    else if ((err = fc_output_write(cli, NULL, out, fc_buf_span(&bytes), 0644)) != FC_OK)
        status = fc_cli_fail(cli, err, "%s", out);
    fc_buf_finish(&bytes);
    return status;
}

enum fc_exit fc_applications_drop(struct fc_cli *cli, const char *const *ids, size_t count)
{
    size_t bad = 0;
    enum fc_err err = fc_dropping_by_id(&cli->home, ids, count, &bad);
    if (err != FC_OK)
        return fail(cli, err, ids[bad]);
    fc_cli_note(cli, "%zu dropped", count);
    return FC_EXIT_OK;
}

static enum fc_exit drop(struct fc_cli *cli, const struct input *input)
{
    unsigned dropped = (unsigned)input->count;
    if (input->count > 0) {
        const enum fc_exit status =
            fc_applications_drop(cli, (const char *const *)input->which, (size_t)input->count);
        if (status != FC_EXIT_OK)
            return status;
    } else {
        const uint64_t now_ms = fc_clock_wall_ms();
        const uint64_t older_ms = input->older_ms < now_ms ? input->older_ms : now_ms;
        const enum fc_err err =
            fc_dropping_by_age(&cli->home, input->all ? UINT64_MAX : now_ms - older_ms, &dropped);
        if (err != FC_OK)
            return fail(cli, err, NULL);
        fc_cli_note(cli, "%u dropped", dropped);
    }

    if (!cli->json)
        return FC_EXIT_OK;
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_uint(json, "dropped", dropped);
    fc_json_end(json);
    return fc_cli_print_json(cli, json);
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {.older_ms = NOT_GIVEN};
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status != FC_EXIT_OK)
        return status;
    if (strcmp(input.verb, "save") == 0)
        return fc_cli_wrote(cli, save(cli, &input), input.out);
    if (strcmp(input.verb, "drop") == 0)
        return drop(cli, &input);
    enum fc_err err = fc_applications_each(&cli->home, cli, show);
    return err == FC_OK ? FC_EXIT_OK : fail(cli, err, NULL);
}

static const struct fc_subcommand subcommands[] = {
    {"list", "List the pending applications, which is the default", ""},
    {"save ID", "Write an application to a file", "out"},
    {"drop [ID...]", "Delete applications", "all older-than"},
    {0}};

const struct fc_command fc_command_applications = {
    .name = "applications",
    .subcommands = subcommands,
    .summary = "List, save and drop applications received over HTTP",
    .help = "The node keeps up to 256 applications in applications/, each for 30 days. When that "
            "folder is full, a new application replaces the oldest one, if the oldest is at least "
            "a day old. Governors sign applications with fedcat review.",
    .example = "fedcat applications save 3fa9 -o acme.app",
    .options = options,
    .check = check,
    .run = run,
};
