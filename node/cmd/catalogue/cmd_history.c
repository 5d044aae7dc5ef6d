#include <inttypes.h>

#include "node/control/cli/cli.h"
#include "node/control/cli/client.h"
#include "node/control/render/record_text.h"
#include "node/control/render/show.h"
#include "node/os/terminal.h"
#include "node/state/home/feed_skip.h"
#include "store/core/record/restricted.h"
#include "store/util/date.h"

struct input {
    const char *participant;
    uint64_t count;
};

static const struct fc_option options[] = {
    {"count", 'n', "N", "Maximum number of versions to show (default: 20)",
     FC_NUMBER(count, UINT16_MAX)},
    FC_ARGUMENT(participant, "missing argument: a participant's id, id prefix or name"),
    {0}};

static void check(struct argp_state *state)
{
    struct input *input = state->input;
    if (input->count == 0) {
        argp_error(state, "--count must be at least 1");
    }
}

static enum fc_err print_json(const struct fc_record *record, const struct fc_head *head,
                              struct fc_ops *ops)
{
    struct fc_json *json = fc_json_create();
    fc_show_head_json(json, NULL, record, head, ops, FC_SHOW_ALL_OPS);
    return fc_cli_print_json_line(json);
}

/* `known`: the operations are held. Those of a head that came by catch-up are not. */
static void print_text(struct fc_cli *cli, const struct fc_head *head, struct fc_ops *ops,
                       bool known, int version_width)
{
    enum { SHOWN_MAX = 5 };
    char version[FC_VERSION_TEXT_BYTES], time[FC_DATE_TEXT_BYTES];
    struct fc_op op;
    uint32_t total = ops->count;
    printf("%s%-*s%s  %s  %" PRIu64 " %s%s\n", fc_cli_bold(cli), version_width,
           fc_version_text(head->version, version), fc_cli_plain(cli),
           fc_date_text(head->time_ms, time), head->entries, fc_cli_entries(head->entries),
           !known       ? "  (received by catch-up; operations not available)"
           : total == 0 ? "  (heartbeat)"
                        : "");
    for (uint32_t i = 0; i < SHOWN_MAX && fc_ops_next(ops, &op); i++) {
        printf("    %-7s ", fc_show_op(op.kind));
        fc_terminal_put(stdout, op.key, FC_KEY_BYTES_MAX, false);
        if (op.kind == FC_OP_STATUS) {
            printf("  %s", fc_status_name(op.status));
        }
        puts(fc_restricted_is(op.key) ? "  restricted" : "");
    }
    if (total > SHOWN_MAX) {
        printf("    and %u more\n", total - SHOWN_MAX);
    }
}

struct listing {
    fc_version below; /* the last version shown, or 0 */
    int version_width;
};

static enum fc_err show_head(struct fc_cli *cli, struct fc_unpack *in, struct listing *listing)
{
    struct fc_record record;
    struct fc_head head;
    struct fc_ops ops = {0};
    fc_unpack_array(in, 2, 2);
    struct fc_span head_record = fc_unpack_bin(in, FC_RECORD_BYTES_MAX);
    struct fc_span op_bytes = fc_unpack_bin(in, FC_OPS_BYTES_MAX);
    enum fc_err err = in->err == FC_OK ? fc_record_parse(head_record, &record) : in->err;
    if (err == FC_OK) {
        err = fc_head_parse(&record, &head);
    }
    if (err == FC_OK && op_bytes.len > 0) {
        err = fc_ops_init(&ops, op_bytes);
    }
    if (err != FC_OK) {
        return err;
    }
    if (!cli->json && fc_skip_is_between(head.version, listing->below)) {
        puts("          numbers were skipped here: the feed's owner has kept its key after a rollback");
    }
    listing->below = head.version;
    listing->version_width = fc_version_column_width(listing->version_width, head.version);
    if (cli->json) {
        return print_json(&record, &head, op_bytes.len > 0 ? &ops : NULL);
    }
    print_text(cli, &head, &ops, op_bytes.len > 0, listing->version_width);
    return FC_OK;
}

static enum fc_err page(struct fc_cli *cli, struct fc_client *client, const struct fc_hash *id,
                        struct listing *listing, uint64_t *left, bool *more)
{
    struct fc_unpack in;
    enum fc_err err = fc_client_history(client, id, listing->below, *left, &in);
    if (err != FC_OK) {
        return err;
    }
    uint32_t count = fc_unpack_array(&in, 0, UINT16_MAX);
    for (uint32_t i = 0; i < count && err == FC_OK; i++) {
        err = show_head(cli, &in, listing);
    }
    *left -= count;
    *more = fc_unpack_uint(&in, 1) == 1 && *left > 0 && count > 0;
    return err == FC_OK ? fc_unpack_end(&in) : err;
}

static enum fc_exit history(struct fc_cli *cli, struct fc_client *client, void *from)
{
    struct input *input = from;
    struct fc_hash id;
    struct listing listing = {0};
    bool more = true;
    enum fc_err err = FC_OK;
    if (fc_client_find_participant(cli, client, input->participant, &id) != FC_OK) {
        return cli->status;
    }
    while (more && err == FC_OK) {
        err = page(cli, client, &id, &listing, &input->count, &more);
    }
    return err == FC_OK ? FC_EXIT_OK : fc_client_fail(cli, client, err, input->participant);
}

const struct fc_command fc_command_history = {
    .name = "history",
    .args = "PARTICIPANT",
    .summary = "List changes to a feed's entries (fedcat log lists records)",
    .help = "Lists the latest versions of the participant's feed, with what each version changed. "
            "A node keeps the last 64 versions of each feed. If the node received a version while "
            "catching up, it does not know that version's individual changes.\n\n"
            "With --json, the command prints one object per line.",
    .example = "fedcat history \"Nordlicht Cloud\" --count 5",
    .options = options,
    .check = check,
    .input = &(struct input){.count = 20},
    .work = history,
    .run = fc_client_run_command,
};
