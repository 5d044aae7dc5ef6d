/* `fedcat erase`: removes the remains of deleted and taken-down text from the node's files. One
 * such run is an "erasure pass" (node/erasure/pass.h). It returns a list of items, each a path that
 * was erased or could not be, and this file prints them. */
#include <stdio.h>

#include "node/control/cli/client.h"
#include "node/control/cli/client_status.h"
#include "node/erasure/pass.h"
#include "node/governance/governance.h"
#include "node/os/clock.h"
#include "node/os/terminal.h"
#include "store/util/date.h"

struct input {
    bool scheduled;
};

static const struct fc_option options[] = {
    {"scheduled", 0, nullptr,
     "Like the automatic erasure, keep an old database that fedcat repair or fedcat restore has "
     "recently replaced. Recently means within half the time set by erase_within",
     FC_FLAG(scheduled)},
    {0}};

/* Adds an array called `key`, with the items that were erased, or with the others if `erased` is
 * false. */
static void put_items(struct fc_json *json, const char *key, const struct fc_erasure_pass *pass,
                      bool erased)
{
    fc_json_array(json, key);
    for (size_t i = 0; i < pass->count; i++) {
        if (pass->items[i].erased != erased)
            continue;
        fc_json_object(json, nullptr);
        fc_json_text(json, "path", pass->items[i].path);
        fc_json_text(json, erased ? "action" : "reason", pass->items[i].text);
        fc_json_end(json);
    }
    fc_json_end(json);
}

static void print_items(const struct fc_erasure_pass *pass)
{
    enum { PATH_COLUMNS = 512 };
    for (size_t i = 0; i < pass->count; i++) {
        const struct fc_erasure_item *item = &pass->items[i];
        FILE *out = item->erased ? stdout : stderr;
        if (item->erased && pass->cli->quiet)
            continue;
        (void)fputs(item->erased ? "" : "fedcat erase: not erased: ", out);
        fc_terminal_put(out, fc_span_str(item->path), PATH_COLUMNS, false);
        (void)fprintf(out, ": %s\n", item->text);
    }
}

/* A node erases only the deletions that it has received. Warns, and returns false, unless it is in
 * sync or is the federation's only node. */
static bool check_caught_up(const struct fc_erasure_pass *pass)
{
    struct fc_client_status status;
    struct fc_ledger *ledger = nullptr;
    struct fc_node self;
    char date[FC_DATE_TEXT_BYTES], age[FC_CLOCK_TEXT_BYTES];
    if (fc_client_status(pass->client, &status) != FC_OK)
        return false; /* the pass reports that the node is gone */
    /* Caught up means: in sync with a peer, no full sync under way, and no restore pending. */
    if (status.running && status.in_sync_with > 0 && status.loading == 0 && !status.restored)
        return true;

    bool alone = false;
    if (fc_governance_from(pass->cli, pass->client, &ledger) == FC_EXIT_OK) {
        const bool is_listed = fc_ledger_node(ledger, &status.node_key, &self) == FC_OK;
        alone = fc_ledger_node_count(ledger) == (is_listed ? 1u : 0u);
    }
    fc_ledger_destroy(ledger);
    /* `newest_ms` is 0 if the node holds no feed at all. */
    if (alone || status.newest_ms == 0)
        return true;

    fc_cli_warn(
        pass->cli,
        "this node is %s, and its newest data is of %s (%s old). Text that was deleted or "
        "taken down elsewhere in the meantime is not erased. The node must catch up first: "
        "%swait until fedcat status says \"in sync\", then erase again",
        status.running ? "not in sync" : "stopped", fc_date_text(status.newest_ms, date),
        fc_clock_age(pass->now_ms > status.newest_ms ? pass->now_ms - status.newest_ms : 0, age),
        status.running ? "" : "start it, ");
    return false;
}

static enum fc_exit report(const struct fc_erasure_pass *pass, bool caught_up)
{
    bool complete = true;
    for (size_t i = 0; i < pass->count; i++)
        complete = complete && pass->items[i].erased;
    if (pass->out_of_memory)
        return fc_cli_fail(pass->cli, FC_E_NOMEM, "erasure is incomplete");

    enum fc_exit status = FC_EXIT_OK;
    if (pass->cli->json) {
        struct fc_json *json = fc_json_create();
        fc_json_object(json, nullptr);
        fc_json_bool(json, "complete", complete);
        fc_json_bool(json, "caught_up", caught_up);
        fc_json_time(json, "started", pass->now_ms);
        put_items(json, "erased", pass, true);
        put_items(json, "not_erased", pass, false);
        fc_json_end(json);
        status = fc_cli_print_json(pass->cli, json);
    } else {
        print_items(pass);
    }
    return status == FC_EXIT_OK && !complete ? FC_EXIT_PARTLY : status;
}

static enum fc_exit erase(struct fc_cli *cli, struct fc_client *client, void *ctx)
{
    const struct input *input = ctx;
    struct fc_erasure_pass pass;
    enum fc_exit status;
    enum fc_err err = fc_erasure_pass_init(&pass, cli, client);
    if (err == FC_OK) {
        bool caught_up = check_caught_up(&pass);
        fc_erasure_pass_run(&pass, input->scheduled);
        status = report(&pass, caught_up);
    } else {
        status = fc_cli_fail(cli, err, "%s/erasure.lock", cli->home.path);
    }
    fc_erasure_pass_finish(&pass);
    return status;
}

const struct fc_command fc_command_erase = {
    .name = "erase",
    .summary = "Erase deleted and taken-down text from the node's files now",
    .help = "Text that was deleted or taken down can linger in the node's files. This command "
            "erases it from the database, the search index, the journal and the signing counters. "
            "It also deletes old stores that were set aside, harvested pages that may hold such "
            "text, the details of harvest reports, expired applications and temporary files. It "
            "does not change current entries, backups or exports.\n\n"
            "The node may be running. The command returns when it is done. If anything could not "
            "be erased, the command lists it and exits with status 3.\n\n"
            "A running node also erases such text by itself, within the time set by erase_within "
            "(24 hours by default).",
    .example = "fedcat erase",
    .options = options,
    .input = &(struct input){},
    .work = erase,
    .run = fc_client_run_command,
};
