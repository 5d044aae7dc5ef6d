/* `status`: is this node in sync, with whom, how far behind, how old? */
#include <inttypes.h>

#include "node/cmd/catalogue/groups/group_report.h"
#include "node/cmd/catalogue/groups/missing_keys.h"
#include "node/cmd/governance/block_list.h"
#include "node/cmd/governance/privacy_report.h"
#include "node/cmd/node/control_report.h"
#include "node/cmd/node/status/bootstrap.h"
#include "node/cmd/node/status/conditions.h"
#include "node/cmd/node/status/governance.h"
#include "node/cmd/node/status/labels.h"
#include "node/cmd/node/status/signing.h"
#include "node/cmd/node/status/sources.h"
#include "node/cmd/node/status/submissions.h"
#include "node/cmd/node/status/summary.h"
#include "node/control/cli/client_status.h"
#include "node/control/cli/key_report.h"
#include "node/os/clock.h"
#include "node/os/terminal.h"
#include "node/state/conditions/last_backup.h"
#include "node/state/erasure/erasure.h"
#include "node/state/pending/summary.h"
#include "node/state/sparql/status.h"

struct input {
    bool check;
};

static const struct fc_option status_options[] = {
    {"check", 'c', NULL,
     "Print no text; exit with 1 if the node is not ready, 6 if it is stopped or does not answer",
     FC_FLAG(check)},
    {0}};

/* Prints nothing if there is neither work nor a destination. */
static void status_pending_print(const struct fc_home *home, bool running, uint64_t now_ms)
{
    struct fc_pending_summary summary;
    char age[FC_CLOCK_TEXT_BYTES];
    (void)fc_pending_summary_read(home, &summary);
    if (summary.decisions > 0)
        printf("pending     %" PRIu64 " for governors%s, the oldest for %s: run fedcat review\n",
               summary.decisions, running ? "" : " when the node stopped",
               fc_clock_age(now_ms > summary.oldest_ms ? now_ms - summary.oldest_ms : 0, age));
    if (summary.decisions > summary.renewals && summary.destination_count == 0)
        puts("            not forwarded: set governance.forward_to if other governors have nodes");
    for (uint32_t i = 0; i < summary.destination_count; i++) {
        const struct fc_pending_destination *one = &summary.destinations[i];
        printf("%-12s%s: ", i == 0 ? "forwarding" : "", one->name);
        if (one->undelivered == 0)
            puts(running ? "nothing to deliver" : "paused while the node is stopped");
        else
            printf("%" PRIu64 " undelivered%s%s\n", one->undelivered, one->error[0] ? "; " : "",
                   one->error);
    }
}

/* Adds the member "pending" to an open object. */
static void status_pending_json(struct fc_json *json, const struct fc_home *home)
{
    struct fc_pending_summary summary;
    (void)fc_pending_summary_read(home, &summary);
    fc_json_object(json, "pending");
    fc_json_uint(json, "count", summary.decisions);
    fc_json_uint(json, "renewals", summary.renewals);
    fc_json_time(json, "oldest", summary.oldest_ms);
    fc_json_uint(json, "failing", fc_pending_summary_failing(&summary));
    fc_json_array(json, "destinations");
    for (uint32_t i = 0; i < summary.destination_count; i++) {
        const struct fc_pending_destination *one = &summary.destinations[i];
        fc_json_object(json, NULL);
        fc_json_text(json, "destination", one->name);
        fc_json_uint(json, "undelivered", one->undelivered);
        fc_json_text(json, "error", one->error[0] ? one->error : NULL);
        fc_json_end(json);
    }
    fc_json_end(json);
    fc_json_end(json);
}

static void print_hubs(struct fc_client *client)
{
    struct fc_json_value *answer = fc_client_report(client, FC_VERB_HUBS);
    const struct fc_json_value *hubs = fc_json_get(answer, "hubs");
    for (size_t i = 0; i < fc_json_count(hubs); i++) {
        const struct fc_json_value *hub = fc_json_at(hubs, i);
        printf("%-12s", i == 0 ? "hubs" : "");
        fc_terminal_put(stdout, fc_json_span_of(hub, "name"), 64, false);
        if (fc_json_has(hub, "key"))
            printf(" (node %.12s)", fc_json_text_of(hub, "key"));
        printf(": %s\n", fc_json_text_of(hub, "message"));
    }
    fc_json_free(answer);
}

static void print_view(const struct fc_json_value *view)
{
    const char *key_name = fc_json_text_of(view, "name"), *dash = strchr(key_name, '-');
    const struct fc_span reader = fc_json_span_of(view, "participant_name");
    const uint64_t entries = fc_json_uint_of(view, "entries");
    const uint64_t backlog = fc_json_uint_of(view, "backlog_feeds");
    fc_terminal_put(stdout, reader.len > 0 ? reader : fc_span_str(key_name), 60, false);
    printf(" reads %" PRIu64 " %s", entries, fc_cli_entries(entries));
    if (dash && reader.len > 0)
        printf(" with key %s", dash + 1);
    if (fc_json_uint_of(view, "waiting") > 0)
        printf(", %" PRIu64 " not received yet", fc_json_uint_of(view, "waiting"));
    if (fc_json_uint_of(view, "damaged") > 0)
        printf(", %" PRIu64 " damaged", fc_json_uint_of(view, "damaged"));
    if (fc_json_has(view, "problem"))
        printf("; not available: %s", fc_json_text_of(view, "problem"));
    else if (backlog > 0)
        printf("; %" PRIu64 " %s behind", backlog, backlog == 1 ? "feed" : "feeds");
    putchar('\n');
}

static void print_views(struct fc_client *client)
{
    struct fc_json_value *answer = fc_client_report(client, FC_VERB_VIEWS);
    const struct fc_json_value *views = fc_json_get(answer, "private_views");
    for (size_t i = 0; i < fc_json_count(views); i++) {
        printf("%-12s", i == 0 ? "restricted" : "");
        print_view(fc_json_at(views, i));
    }
    fc_json_free(answer);
}

static void print_text(struct fc_cli *cli, struct fc_client *client,
                       const struct fc_json_value *status)
{
    const uint64_t now_ms = fc_client_status_read(status).now_ms;
    fc_status_summary_print(cli, client, status);
    fc_status_signing_print(client);
    fc_status_submissions_print(&cli->home, client);
    fc_status_governance_print(client, fc_json_uint_of(status, "charter_version"));
    fc_key_report_print(client);
    fc_status_privacy_print(&cli->home);
    print_hubs(client);
    status_pending_print(&cli->home, fc_client_running(client), now_ms);
    fc_erasure_print(&cli->home, now_ms);
    fc_sparql_status_print(&cli->home);
    fc_status_blocks_print(client);
    fc_group_report_status(client);
    fc_gap_report_status(client);
    fc_status_sources_report(&cli->home, NULL);
    print_views(client);
    fc_status_labels_report(client, NULL);
    fc_status_conditions_print(cli, client);
}

/* Copies a member of a verb's answer. If the node cannot answer, the member is `otherwise`. */
static void add_report(struct fc_json *json, struct fc_client *client, enum fc_verb verb,
                       const char *member, const char *otherwise)
{
    struct fc_json_value *answer = fc_client_report(client, verb);
    if (answer)
        fc_json_copy(json, member, fc_json_get(answer, member));
    else
        fc_json_made(json, member, fc_span_str(otherwise));
    fc_json_free(answer);
}

static enum fc_exit print_json(struct fc_cli *cli, struct fc_client *client,
                               const struct fc_json_value *status)
{
    struct fc_control_report control = {0};
    struct fc_json *json = fc_json_create();
    fc_control_report_fetch(client, &cli->home, &control);
    fc_json_object(json, NULL);
    fc_json_copy_members(json, status, FC_ANSWER_DETAILS);
    add_report(json, client, FC_VERB_TRANSFER, "transfer", "null");
    fc_status_bootstrap_json(json, client, status);
    fc_status_signing_json(client, json);
    add_report(json, client, FC_VERB_GOVERNANCE, "governance", "null");
    fc_control_report_json(json, &control);
    add_report(json, client, FC_VERB_HUBS, "hubs", "[]");
    fc_status_privacy_json(json, &cli->home);
    status_pending_json(json, &cli->home);
    fc_erasure_json(json, &cli->home, fc_client_status_read(status).now_ms);
    fc_sparql_status_json(json, &cli->home);
    fc_status_blocks_json(json, client);
    add_report(json, client, FC_VERB_STALE_GROUPS, "unattended_groups", "[]");
    add_report(json, client, FC_VERB_KEY_GAPS, "key_gaps", "[]");
    fc_status_sources_report(&cli->home, json);
    add_report(json, client, FC_VERB_VIEWS, "private_views", "[]");
    fc_status_labels_report(client, json);
    add_report(json, client, FC_VERB_KEY_PROBLEMS, "unusable_keys", "[]");
    fc_json_time(json, "last_backup", fc_last_backup_ms(&cli->home));
    add_report(json, client, FC_VERB_CONDITIONS, "conditions", "null");
    fc_json_end(json);
    return fc_cli_print_json(cli, json);
}

static enum fc_exit check_status(const struct fc_json_value *status)
{
    if (!fc_json_bool_of(status, "running"))
        return FC_EXIT_BUSY;
    return fc_json_bool_of(status, "ready") ? FC_EXIT_OK : FC_EXIT_FAILED;
}

static enum fc_exit status(struct fc_cli *cli, struct fc_client *client, void *ctx)
{
    const struct input *input = ctx;
    struct fc_json_value *answer;
    enum fc_exit result = FC_EXIT_OK;
    const enum fc_err err = fc_client_answer(client, FC_VERB_STATUS, NULL, &answer);
    if (err != FC_OK)
        return fc_client_fail(cli, client, err, "status");
    if (cli->json)
        result = print_json(cli, client, answer);
    else if (!input->check)
        print_text(cli, client, answer);
    if (input->check && result == FC_EXIT_OK)
        result = check_status(answer);
    fc_json_free(answer);
    return result;
}

static enum fc_exit run_status(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {0};
    return fc_client_probe(cli, argc, argv, &input, status);
}

const struct fc_command fc_command_status = {
    .name = "status",
    .summary = "Show whether the node is in sync, and what needs attention",
    .example = "fedcat status",
    .options = status_options,
    .run = run_status,
};
