#include "node/cmd/governance/block_list.h"

#include "node/control/cli/rules/rules_client.h"
#include "node/os/terminal.h"

static enum fc_err write_block_json(void *json, const struct fc_json_value *block)
{
    if (!fc_json_bool_of(block, "lifted"))
        fc_json_copy(json, nullptr, block);
    return FC_OK;
}

static void print_block(const struct fc_json_value *block)
{
    const struct fc_span reason = fc_json_span_of(block, "reason");
    if (fc_json_has(block, "key"))
        fc_terminal_put(stdout, fc_json_span_of(block, "key"), FC_KEY_BYTES_MAX, false);
    else
        printf("%s (hash of a deleted key)", fc_json_text_of(block, "key_hash"));
    fputs(" of ", stdout);
    fc_terminal_put(stdout, fc_json_span_of(block, "name"), FC_TEXT_BYTES_MAX, false);
    if (fc_json_bool_of(block, "lifted")) {
        puts(": the block was lifted; publish the document again");
        return;
    }
    fputs(": taken down by the governors: ", stdout);
    fc_terminal_put(stdout, reason.len > 0 ? reason : fc_span_str("no reason given"),
                    FC_TEXT_BYTES_MAX, false);
    putchar('\n');
}

static enum fc_err print_status_line(void *ctx, const struct fc_json_value *block)
{
    (void)ctx;
    printf("%-12s", fc_json_bool_of(block, "lifted") ? "unblocked" : "blocked");
    print_block(block);
    return FC_OK;
}

void fc_status_blocks_print(struct fc_client *client)
{
    /* The argument `true` selects only the participants whose feed keys are on this node. */
    enum fc_err err = fc_client_blocks(client, nullptr, true, print_status_line, nullptr);
    if (err != FC_OK)
        printf("%-12sunknown: %s\n", "blocked", fc_client_explain(client, err));
}

void fc_status_blocks_json(struct fc_json *json, struct fc_client *client)
{
    fc_json_array(json, "blocked");
    enum fc_err err = fc_client_blocks(client, nullptr, true, write_block_json, json);
    fc_json_end(json);
    if (err != FC_OK)
        fc_json_text(json, "blocked_error", fc_client_explain(client, err));
}

static enum fc_err print_active_block(void *ctx, const struct fc_json_value *block)
{
    size_t *count = ctx;
    if (!fc_json_bool_of(block, "lifted")) {
        print_block(block);
        ++*count;
    }
    return FC_OK;
}

static enum fc_exit list_blocks(struct fc_cli *cli, struct fc_client *client, void *input)
{
    struct fc_json *json = cli->json ? fc_json_create() : nullptr;
    size_t count = 0;
    (void)input;
    fc_json_array(json, nullptr);
    enum fc_err err;
    if (cli->json)
        err = fc_client_blocks(client, nullptr, false, write_block_json, json);
    else
        err = fc_client_blocks(client, nullptr, false, print_active_block, &count);
    fc_json_end(json);
    if (err != FC_OK) {
        fc_json_destroy(json);
        return fc_client_fail(cli, client, err, "cannot list the blocks");
    }
    if (cli->json)
        return fc_cli_print_json(cli, json);
    if (count == 0)
        fc_cli_note(cli, "no key is blocked");
    return FC_EXIT_OK;
}

const struct fc_command fc_command_blocks = {
    .name = "blocks",
    .summary = "List the keys that the governors have blocked",
    .help = "While an entry's key is blocked, nodes withhold every version of that entry. fedcat "
            "takedown blocks a key, and fedcat takedown --lift ends the block.",
    .example = "fedcat blocks --json",
    .work = list_blocks,
    .run = fc_client_run_command,
};
