/* The steps of `repair` that wait for other nodes. A rollback shows only once the node has caught
 * up with them, so a stopped node is started for as long as the command runs. */
#include "node/cmd/node/repair/internal.h"

#include <inttypes.h>
#include <unistd.h>

#include "node/cmd/node/clock_dissenters.h"
#include "node/control/cli/client_signing.h"
#include "node/control/cli/client_status.h"
#include "node/os/clock.h"
#include "node/state/home/restored.h"
#include "store/util/date.h"

enum {
    POLL_US = 50 * 1000,
    EXPLAIN_AFTER_MS = 5 * 1000,
    /* A node without peers, or one that they outvote, gains nothing by waiting longer. */
    SHORT_WAIT_MS = (FC_GATE_START_US / 1000) + 2000,
    SETTLE_WAIT_MS = (FC_GATE_SETTLE_US / 1000) + 5000,
};

struct gate_view {
    struct fc_client_status status;
    struct fc_signing_report signing;
};

static enum fc_exit look_at_gate(struct fc_cli *cli, struct fc_client *client,
                                 struct gate_view *out)
{
    enum fc_err err = fc_client_status(client, &out->status);
    if (err == FC_OK)
        err = fc_client_signing(client, false, &out->signing);
    return err == FC_OK ? FC_EXIT_OK : fc_client_fail(cli, client, err, "status");
}

/* How long a closed gate is given to open. Peers may take a minute to dial a node that has just
 * started. */
static uint64_t time_to_open_ms(const struct fc_repair *repair, const struct gate_view *view)
{
    const struct fc_client_status *status = &view->status;
    if (!status->expects_peers || repair->options->caught_up || status->doubts_clock)
        return SHORT_WAIT_MS;
    const uint64_t wait_ms = repair->options->wait_ms;
    const bool is_new = repair->node.child != 0 || status->now_ms - status->started_ms < wait_ms;
    if (is_new || status->loading > 0)
        return wait_ms;
    return status->peers_open > 0 && wait_ms > SETTLE_WAIT_MS ? SETTLE_WAIT_MS : 0;
}

static bool is_worth_waiting(const struct gate_view *view)
{
    /* A node with an empty database does not yet know that it is a member. */
    const bool may_sign =
        view->status.membership == FC_MEMBERSHIP_MEMBER || view->status.feeds == 0;
    return may_sign && view->signing.state != FC_GATE_OPEN && view->signing.state != FC_GATE_CLONED;
}

static enum fc_exit wait_for_gate(const struct fc_repair *repair, struct fc_client *client)
{
    struct gate_view view;
    uint64_t since_us = fc_clock_mono_us(), bytes_in = 0, wait_ms = 0;
    bool has_explained = false;
    enum fc_exit status = look_at_gate(repair->cli, client, &view);
    if (status == FC_EXIT_OK)
        wait_ms = time_to_open_ms(repair, &view);
    while (status == FC_EXIT_OK && is_worth_waiting(&view)) {
        /* A full sync may take any time, unless it stalls. */
        if (view.status.loading > 0 && view.status.bytes_in != bytes_in)
            since_us = fc_clock_mono_us();
        bytes_in = view.status.bytes_in;
        const uint64_t waited_ms = (fc_clock_mono_us() - since_us) / 1000;
        const bool is_outvoted = view.status.doubts_clock;
        if (waited_ms >= wait_ms || (is_outvoted && waited_ms >= SHORT_WAIT_MS))
            break;
        if (!has_explained && waited_ms >= EXPLAIN_AFTER_MS) {
            fc_repair_say("waiting", "for the other nodes, for up to %" PRIu64 " s: %s",
                          wait_ms / 1000, view.signing.reason);
            has_explained = true;
        }
        usleep(POLL_US);
        status = look_at_gate(repair->cli, client, &view);
    }
    return status;
}

enum fc_exit fc_repair_start_node(struct fc_repair *repair)
{
    struct fc_cli *cli = repair->cli;
    struct fc_client *client = nullptr;
    if (repair->is_dry_run) {
        if (!fc_client_node_runs(cli))
            fc_repair_say("note",
                          "the node is stopped, and a dry run does not start it. A rollback "
                          "to a snapshot shows only once it has run");
        return FC_EXIT_OK;
    }
    if (!fc_client_node_runs(cli))
        fc_repair_say("starting", "the node, to compare it with the others");
    enum fc_exit status = fc_child_node_start(cli, &repair->node.child);
    if (status != FC_EXIT_OK)
        return status;
    if (fc_client_open(cli, &client) != FC_OK)
        return cli->status;
    status = wait_for_gate(repair, client);
    fc_client_close(client);
    return status;
}

/* -- dropped documents ------------------------------------------------------------------------- */

/* Returns once they are back, or none has arrived for the time of --wait. */
static enum fc_err wait_for_documents(const struct fc_repair *repair, struct fc_client *client,
                                      struct fc_client_status *status)
{
    uint64_t since_us = 0, fewest = UINT64_MAX;
    for (;; usleep(POLL_US)) {
        const enum fc_err err = fc_client_status(client, status);
        if (err != FC_OK || !status->expects_peers ||
            (status->missing <= repair->missing_before && status->loading == 0))
            return err;
        if (status->missing < fewest) {
            fewest = status->missing;
            since_us = fc_clock_mono_us();
        }
        if ((fc_clock_mono_us() - since_us) / 1000 >= repair->options->wait_ms)
            return FC_OK;
    }
}

enum fc_exit fc_repair_await_documents(struct fc_repair *repair)
{
    struct fc_cli *cli = repair->cli;
    struct fc_client *client = nullptr;
    struct fc_client_status status;
    struct fc_finding finding;
    if (!repair->has_dropped_data)
        return FC_EXIT_OK;
    if (fc_client_open(cli, &client) != FC_OK)
        return cli->status;
    const enum fc_err err = wait_for_documents(repair, client, &status);
    const enum fc_exit result =
        err == FC_OK ? FC_EXIT_OK : fc_client_fail(cli, client, err, "status");
    fc_client_close(client);
    if (err != FC_OK || !status.expects_peers || status.missing <= repair->missing_before)
        return result;

    fc_finding_begin(&finding, FC_REPAIR_VERIFY,
                     "no peer has sent %" PRIu64 " of the damaged documents",
                     status.missing - repair->missing_before);
    fc_repair_say("to do", "let the node run: it goes on asking, and fedcat status counts what is "
                           "missing");
    fc_finding_end(repair, &finding, false);
    return FC_EXIT_OK;
}

/* -- paused signing ---------------------------------------------------------------------------- */

/* A confirmation also vouches that the feeds are up to date, so it must say so if no peer has. */
static const char *choose_question(const struct gate_view *view)
{
    if (view->signing.state == FC_GATE_CLONED)
        return "Has the other machine been stopped for good, and is this machine's time right";
    if (view->signing.agreeing + view->signing.disagreeing == 0 && view->status.expects_peers)
        return "Is this machine's time right, and was it NOT rolled back to a snapshot or a copy";
    return "Is this machine's time right";
}

static void advise_on_pause(const struct gate_view *view)
{
    if (view->signing.state == FC_GATE_CLONED)
        fc_repair_say("to do", "stop the copy, and run fedcat repair at a terminal. If the copy is "
                               "not yours, run fedcat repair --stolen --recovery FOLDER");
    else if (view->status.doubts_clock)
        fc_repair_say("to do",
                      "set this machine's time. If it is right, tell the members above, and "
                      "confirm it with fedcat repair at a terminal");
    else if (view->status.expects_peers)
        fc_repair_say("to do",
                      "let the node reach another operator's node, and run fedcat repair "
                      "again. If none can be reached, run it at a terminal; if none is left, "
                      "add --caught-up");
    else
        fc_repair_say("to do", "wait, or confirm the time with fedcat repair at a terminal");
}

/* The operator has said that no peer is left. That holds until one connects. */
static enum fc_exit sign_without_peers(struct fc_repair *repair)
{
    struct fc_finding finding;
    fc_finding_begin(&finding, FC_REPAIR_CLOCK, FC_SIGNING_UNCONFIRMED);
    fc_finding_propose(&finding, "sign without a peer, also after restarts, until one connects",
                       "versions that only other nodes hold");
    const enum fc_err err = repair->is_dry_run ? FC_OK : fc_restored_accept(&repair->cli->home);
    fc_finding_end(repair, &finding, err == FC_OK && !repair->is_dry_run);
    return err == FC_OK ? FC_EXIT_OK
                        : fc_cli_fail(repair->cli, err, "%s/caught-up", repair->cli->home.path);
}

enum fc_exit fc_repair_paused_signing(struct fc_repair *repair)
{
    struct fc_cli *cli = repair->cli;
    struct fc_client *client = nullptr;
    struct fc_finding finding;
    struct gate_view view;
    char date[FC_DATE_TEXT_BYTES];
    /* A takeover needs no open gate, and a thief's copy would keep it closed. */
    if (!fc_client_node_runs(cli) || repair->options->stolen)
        return FC_EXIT_OK;
    if (fc_client_open(cli, &client) != FC_OK)
        return cli->status;
    enum fc_exit status = look_at_gate(cli, client, &view);
    if (status != FC_EXIT_OK || view.signing.state == FC_GATE_OPEN ||
        view.status.membership != FC_MEMBERSHIP_MEMBER) {
        fc_client_close(client);
        return status;
    }

    if (view.signing.awaits_peer && view.status.peers_open == 0 && repair->options->caught_up) {
        fc_client_close(client);
        return sign_without_peers(repair);
    }

    fc_finding_begin(&finding, FC_REPAIR_CLOCK, "signing is paused: %s", view.signing.reason);
    fc_repair_say("time", "%s here; %" PRIu32 " operators agree, %" PRIu32 " disagree",
                  fc_date_text(view.status.now_ms, date), view.signing.agreeing,
                  view.signing.disagreeing);
    struct fc_json_value *signing;
    if (fc_client_signing_answer(client, false, &signing) == FC_OK)
        fc_clock_dissenters_print(signing);
    fc_json_free(signing);
    fc_client_close(client); /* the node would not wait for the answer */
    fc_finding_propose(&finding, "resume signing on your word",
                       "nothing if you are right. Otherwise the feeds stop spreading, and need "
                       "their recovery keys");
    const bool agrees = fc_repair_ask_person(repair, choose_question(&view));
    const bool is_alone =
        agrees && view.signing.awaits_peer && view.status.peers_open == 0 &&
        fc_repair_ask_person(repair, "Are all other operators' nodes gone for good");
    if (!agrees) {
        advise_on_pause(&view);
    } else if (fc_client_open(cli, &client) != FC_OK) {
        status = cli->status;
    } else {
        const enum fc_err err = fc_client_signing(client, true, &view.signing);
        if (err != FC_OK)
            status = fc_client_fail(cli, client, err, "clock");
        fc_client_close(client);
    }
    fc_finding_end(repair, &finding, agrees && status == FC_EXIT_OK);
    return is_alone && status == FC_EXIT_OK ? sign_without_peers(repair) : status;
}

/* -- the survey -------------------------------------------------------------------------------- */

static enum fc_exit is_only_node(struct fc_cli *cli, bool *out)
{
    struct fc_client *client = nullptr;
    struct fc_client_status status;
    if (fc_client_open(cli, &client) != FC_OK)
        return cli->status;
    const enum fc_err err = fc_client_status(client, &status);
    const enum fc_exit result =
        err == FC_OK ? FC_EXIT_OK : fc_client_fail(cli, client, err, "status");
    *out = err == FC_OK && !status.expects_peers;
    fc_client_close(client);
    return result;
}

enum fc_exit fc_repair_survey(struct fc_repair *repair, bool *has_caught_up)
{
    const struct fc_owners nobody = {};
    struct fc_cli *cli = repair->cli;
    *has_caught_up = repair->options->caught_up;
    enum fc_exit status = *has_caught_up ? FC_EXIT_OK : is_only_node(cli, has_caught_up);
    if (status != FC_EXIT_OK || *has_caught_up)
        return status;
    if (!repair->has_surveyed)
        status = fc_catch_up_wait(cli, &repair->node, &nobody, repair->options->wait_ms);
    repair->has_surveyed = true;
    repair->node.names_own_nodes = true; /* a standby may well hold the newest version */
    if (status != FC_EXIT_OK)
        return status;

    *has_caught_up = repair->node.result >= FC_SURVEY_MAJORITY;
    fc_catch_up_print_unconfirmed(cli, &repair->node,
                                  "versions that only these nodes hold would be lost, and they "
                                  "would raise no alert");
    if (repair->node.needs_pin && !*has_caught_up)
        fc_repair_say("to do", "this node has two rival charters. Pin the one that the others have "
                               "chosen (fedcat charter pin HASH), and run this command again");
    else if (!*has_caught_up)
        fc_repair_say("to do", "%s", FC_TAKEOVER_TOO_FEW);
    return FC_EXIT_OK;
}

enum fc_exit fc_repair_unfinished_catch_up(struct fc_repair *repair)
{
    struct fc_cli *cli = repair->cli;
    const struct fc_restore accept = {.caught_up = true};
    struct fc_finding finding;
    bool has_caught_up = false;
    if (!fc_restored_pending(&cli->home))
        return FC_EXIT_OK;

    fc_finding_begin(&finding, FC_REPAIR_RESTORE, "the node was " FC_RESTORED_TEXT);
    enum fc_exit status = FC_EXIT_OK;
    if (!repair->is_dry_run)
        status = fc_repair_survey(repair, &has_caught_up);
    if (has_caught_up && repair->has_surveyed) {
        const enum fc_err err = fc_restored_clear(&cli->home);
        if (err != FC_OK)
            status = fc_cli_fail(cli, err, "%s/restored", cli->home.path);
    } else if (has_caught_up) {
        fc_finding_propose(&finding, "serve the backup's entries without asking any other node",
                           "all changes after the backup, including deletions and takedowns");
        has_caught_up = fc_repair_agrees(repair);
        if (has_caught_up)
            status = fc_restore_run(cli, &accept);
    }
    fc_finding_end(repair, &finding, has_caught_up && status == FC_EXIT_OK);
    /* Until then, the feeds only seem to be out of step. */
    return status == FC_EXIT_OK && !has_caught_up ? FC_EXIT_PARTLY : status;
}
