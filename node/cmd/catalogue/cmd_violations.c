/* `fedcat violations`: prints the node's report on which validation rules the entries of a
 * participant or source break. */
#include <inttypes.h>

#include "node/cmd/node/reindex.h"
#include "node/control/cli/answer.h"
#include "node/control/cli/default_participant.h"
#include "node/control/cli/verdict_text.h"
#include "node/os/terminal.h"
#include "store/derived/rules/verdict_report.h"

enum { INDENT = 10 };

struct input {
    const char *participant, *source;
    uint64_t limit;
};

static const struct fc_option options[] = {
    {"source", 's', "NAME", "Report on the entries of this source", FC_TEXT(source)},
    {"limit", 'n', "COUNT", "Maximum number of kinds of violation (default: 20)",
     FC_NUMBER(limit, FC_VERDICT_REPORT_ROWS_MAX)},
    FC_ARGUMENT(participant, nullptr),
    {0}};

static void check(struct argp_state *state)
{
    const struct input *input = state->input;
    if (input->participant && input->source)
        argp_error(state, "specify a participant or --source, not both");
}

static void print_row(const struct fc_json_value *row)
{
    const struct fc_json_value *examples = fc_json_get(row, "examples");
    printf("\n%*" PRId64 "  ", INDENT - 2, fc_json_as_int(fc_json_get(row, "count")));
    fc_verdict_print_violation(fc_json_get(row, "violation"), INDENT);
    for (size_t i = 0; i < fc_json_count(examples); i++) {
        const char *key = fc_json_get_text(fc_json_at(examples, i), "key");
        printf("%*sexample: ", INDENT, "");
        fc_terminal_put_unwrapped(stdout, fc_span_str(key ? key : ""));
        putchar('\n');
    }
}

static void print_report(const struct fc_json_value *report)
{
    const struct fc_json_value *rows = fc_json_get(report, "violations");
    int64_t others = fc_json_as_int(fc_json_get(report, "others"));
    const uint64_t pending = fc_verdict_count_of(report, FC_VERDICT_PENDING);
    if (!fc_json_get_text(report, "rules")) {
        puts("the federation has no validation rules; see fedcat rules --help");
        return;
    }

    fc_verdict_print_counts(report);
    if (pending > 0)
        printf("incomplete: %" PRIu64 " %s not checked against the rules in force yet\n", pending,
               fc_cli_entries(pending));

    if (fc_json_count(rows) > 0)
        printf("\n%*s  violation, as in the first example", INDENT - 2, "entries");
    for (size_t i = 0; i < fc_json_count(rows); i++)
        print_row(fc_json_at(rows, i));
    if (others > 0)
        printf("\nand %" PRId64 " more; see --limit\n", others);
}

static enum fc_exit report(struct fc_cli *cli, struct fc_client *client, void *parsed_input)
{
    const struct input *input = parsed_input;
    struct fc_buf arguments = {};
    struct fc_json_value *answer;
    struct fc_hash id;
    if (!input->source) {
        enum fc_exit status = fc_client_participant_or_operator(cli, client, input->participant,
                                                                "a participant", &id);
        if (status != FC_EXIT_OK)
            return status;
    }

    enum fc_err err = fc_reindex_if_outdated(cli, client);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "cannot rebuild the search index");

    fc_pack_array(&arguments, 3);
    fc_message_put_hash_or_nil(&arguments, input->source ? nullptr : &id);
    fc_pack_str(&arguments, fc_span_str(input->source ? input->source : ""));
    fc_pack_uint(&arguments, input->limit);
    err = fc_client_answer(client, FC_VERB_VIOLATIONS, &arguments, &answer);
    if (err != FC_OK)
        return fc_client_fail(cli, client, err, input->source ? input->source : "violations");
    enum fc_exit status = FC_EXIT_OK;
    if (cli->json)
        status = fc_cli_print_value(cli, answer);
    else
        print_report(answer);
    fc_json_free(answer);
    return status;
}

const struct fc_command fc_command_violations = {
    .name = "violations",
    .args = "[PARTICIPANT]",
    .summary = "Show how entries break the federation's rules",
    .help = "Reports on the entries of a participant or of a source. PARTICIPANT is an id, an id "
            "prefix or a name, and the default is this node's operator.\n\n"
            "The most frequent violations come first, followed by the warnings. Each is shown with "
            "the number of entries that have it, examples and a remedy. To see the violations of "
            "one entry, run fedcat get KEY --about.",
    .example = "fedcat violations --source data.example",
    .options = options,
    .check = check,
    .input = &(struct input){.limit = FC_VERDICT_REPORT_ROWS},
    .work = report,
    .run = fc_client_run_command,
};
