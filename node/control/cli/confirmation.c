#include "node/control/cli/confirmation.h"

#include <string.h>
#include <unistd.h>

#include "node/control/cli/client_signing.h"
#include "node/control/cli/client_status.h"
#include "node/control/cli/prompt.h"
#include "node/formats/hazards/hazard.h"
#include "node/formats/table/sheet_problem.h"
#include "node/os/clock.h"
#include "node/state/home/submissions.h"
#include "store/util/config/option.h"

enum {
    POLL_US = 10 * 1000,
    EXPLAIN_AFTER_MS = 2000,
    CONFIRMATION_WAIT_MS = 10 * 1000, /* after the node's start, or the last data of a full sync */
    SETTLED_WAIT_MS = 1000,           /* if it has run for longer */
};

static bool is_confirmed(const struct fc_signing_report *report)
{
    return !report->awaits_peer;
}

static bool is_in_sync(const struct fc_signing_report *report)
{
    return report->is_in_sync;
}

/* Returns FC_E_AGAIN if the time is up. */
static enum fc_err poll_node(const struct fc_cli *cli, struct fc_client *client,
                             bool (*is_reached)(const struct fc_signing_report *report))
{
    const uint64_t began_ms = fc_clock_mono_us() / 1000;
    uint64_t until_ms = 0, bytes_in = 0;
    for (bool has_explained = false;; usleep(POLL_US)) {
        struct fc_signing_report report;
        struct fc_client_status status;
        enum fc_err err = fc_client_signing(client, false, &report);
        if (err != FC_OK || is_reached(&report))
            return err;
        err = fc_client_status(client, &status);
        if (err != FC_OK)
            return err;
        const uint64_t now_ms = fc_clock_mono_us() / 1000;
        const bool is_new = status.now_ms - status.started_ms < CONFIRMATION_WAIT_MS;
        if (until_ms == 0)
            until_ms = now_ms + (is_new ? CONFIRMATION_WAIT_MS : SETTLED_WAIT_MS);
        if (status.loading > 0 && status.bytes_in != bytes_in)
            until_ms = now_ms + CONFIRMATION_WAIT_MS;
        bytes_in = status.bytes_in;
        if (now_ms >= until_ms)
            return FC_E_AGAIN;
        if (!has_explained && now_ms - began_ms >= EXPLAIN_AFTER_MS) {
            fc_cli_note(cli, "waiting for a peer to confirm that this node is up to date");
            has_explained = true;
        }
    }
}

static enum fc_err await(struct fc_cli *cli, struct fc_client *client,
                         bool (*is_reached)(const struct fc_signing_report *report))
{
    struct fc_signing_report report;
    enum fc_err err = fc_client_signing(client, false, &report);
    if (err == FC_OK && is_reached(&report))
        return FC_OK;
    /* A home that submits to hubs never runs a node. */
    if (err == FC_OK && !fc_client_running(client) &&
        !fc_submissions_read(&cli->home, &(struct fc_submissions){}))
        err = fc_client_start_node(client);
    if (err == FC_OK)
        err = fc_client_running(client) ? poll_node(cli, client, is_reached) : FC_E_AGAIN;
    if (err != FC_OK && err != FC_E_AGAIN)
        fc_client_fail(cli, client, err, "cannot ask the peers");
    return err;
}

static bool can_force(const struct fc_command *command)
{
    for (const struct fc_option *at = command->options; at && at->kind != FC_OPTION_NONE; at++)
        if (at->kind == FC_OPTION_CALL && at->name && strcmp(at->name, "force") == 0)
            return true;
    return false;
}

static bool user_accepts(struct fc_cli *cli)
{
    struct fc_ask ask;
    fc_ask_begin(&ask, cli);
    bool accepts = false;
    if (ask.terminal) {
        fc_cli_warn(cli, FC_SIGNING_UNCONFIRMED ". If this machine was rolled back to a snapshot, "
                                                "signing would undo later changes");
        accepts = fc_ask_yes(&ask, "Go ahead anyway (unconfirmed)?", false);
    }
    fc_ask_finish(&ask);
    return accepts;
}

static void report_hold(struct fc_cli *cli)
{
    fc_cli_warn(cli,
                "nothing was changed, because " FC_SIGNING_UNCONFIRMED ". Keep the node running "
                "until it reaches one; if none is left, run fedcat repair --caught-up%s",
                can_force(cli->command) ? ". If this machine was not rolled back to a snapshot, "
                                          "you can add --force=unconfirmed"
                                        : "");
    if (cli->json) {
        struct fc_json *json = fc_json_create();
        const struct fc_sheet_problem problem = {.code = "unconfirmed",
                                                 .worksheet = "",
                                                 .column = "",
                                                 .heading = "",
                                                 .value = "",
                                                 .message = FC_SIGNING_UNCONFIRMED,
                                                 .published = "",
                                                 .hazard = fc_hazard_name(FC_HAZARD_UNCONFIRMED)};
        fc_json_object(json, nullptr);
        fc_json_array(json, "hazards");
        fc_json_object(json, nullptr);
        fc_json_text(json, "key", nullptr);
        fc_sheet_problem_json(json, &problem);
        fc_json_end(json);
        fc_json_end(json);
        fc_json_end(json);
        (void)fc_cli_print_json(cli, json);
    }
}

enum fc_err fc_confirm_feeds(struct fc_cli *cli, struct fc_client *client)
{
    if (cli->is_held_unconfirmed) /* a harvest connects several times */
        return FC_E_DENIED;
    const enum fc_err err = cli->accepts_unconfirmed ? FC_OK : await(cli, client, is_confirmed);
    if (err != FC_E_AGAIN)
        return err;
    cli->accepts_unconfirmed = user_accepts(cli);
    if (cli->accepts_unconfirmed)
        return FC_OK;
    report_hold(cli);
    cli->is_held_unconfirmed = true;
    cli->status = FC_EXIT_PARTLY;
    return FC_E_DENIED;
}

enum fc_err fc_confirm_feeds_if_possible(struct fc_cli *cli, struct fc_client *client)
{
    const enum fc_err err = cli->accepts_unconfirmed ? FC_OK : await(cli, client, is_confirmed);
    cli->accepts_unconfirmed = true;
    return err == FC_E_AGAIN ? FC_OK : err;
}

enum fc_err fc_confirm_sync(struct fc_cli *cli, struct fc_client *client)
{
    return await(cli, client, is_in_sync);
}
