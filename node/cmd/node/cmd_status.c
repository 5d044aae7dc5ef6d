/* `status`, `peers`, `digest`: is this node in sync, with whom, how far behind, how old? */
#include <inttypes.h>
#include <string.h>

#include "node/cmd/catalogue/groups/group_report.h"
#include "node/cmd/catalogue/groups/missing_keys.h"
#include "node/cmd/governance/block_list.h"
#include "node/cmd/governance/privacy_report.h"
#include "node/cmd/node/control_report.h"
#include "node/cmd/node/status_bootstrap.h"
#include "node/cmd/node/status_governance.h"
#include "node/cmd/node/status_labels.h"
#include "node/cmd/node/status_signing.h"
#include "node/cmd/node/status_sources.h"
#include "node/cmd/node/status_submissions.h"
#include "node/control/cli/cli.h"
#include "node/control/cli/client.h"
#include "node/control/cli/key_report.h"
#include "node/control/cli/verdict_text.h"
#include "node/control/render/record_text.h"
#include "node/control/render/show.h"
#include "node/os/clock.h"
#include "node/os/terminal.h"
#include "node/state/erasure/erasure.h"
#include "node/state/home/certificate_expiry.h"
#include "node/state/home/home.h"
#include "node/state/home/restored.h"
#include "node/state/home/revocation.h"
#include "node/state/pending/summary.h"
#include "node/state/sparql/status.h"
#include "store/util/date.h"
#include "store/util/json/json.h"
#include "node/cmd/node/status_conditions.h"

static uint64_t age(uint64_t now_ms, uint64_t then_ms)
{
    return now_ms > then_ms ? now_ms - then_ms : 0;
}

/* Whom a line is about: the operator's name, else the begin of the node's key. */
static void put_node(struct fc_span name, const struct fc_key *key)
{
    if (name.len)
        fc_terminal_put(stdout, name, 40, false);
    else
        printf("node %.12s", fc_hex_of(key));
}

static void audit_text(const struct fc_message_status *status)
{
    const struct fc_core_audit *audit = &status->core.audit;
    char text[FC_CLOCK_TEXT_BYTES];
    if (!status->running)
        return;
    if (audit->last_ms == 0) {
        printf("compared    with no peer yet\n");
        return;
    }
    printf("compared    %s ago with ", fc_clock_age(age(status->now_ms, audit->last_ms), text));
    put_node(status->audit_name, &audit->peer);
    if (audit->lacking)
        printf(": %u records were missing here and have been requested\n", audit->lacking);
    else if (audit->ahead)
        printf(": nothing is missing here, the peer lacks %u records\n", audit->ahead);
    else
        printf(": nothing is missing here\n");
}

static void witness_line(const struct fc_message_status *status,
                         const struct fc_message_witness *witness)
{
    const struct fc_core_witness *about = &witness->about;
    char text[FC_CLOCK_TEXT_BYTES];
    printf("            ");
    put_node(witness->name, &about->node_key);
    switch (about->view) {
    case FC_WITNESS_BEHIND:
        printf(" is behind: it signed the catalogue that this node had until %s",
               fc_date_text(about->as_of_ms, text));
        break;
    case FC_WITNESS_OTHER:
        printf(" has had a different catalogue since %s", fc_date_text(about->since_ms, text));
        break;
    case FC_WITNESS_WITHHELD:
        printf(" has had a different catalogue since %s", fc_date_text(about->since_ms, text));
        printf(", with %" PRIu64 " feeds where this node has %" PRIu64, about->feeds,
               about->own_feeds);
        break;
    }
    printf(", last signed %s ago\n", fc_clock_age(age(status->now_ms, about->time_ms), text));
}

static void witnesses_text(const struct fc_message_status *status)
{
    char text[FC_CLOCK_TEXT_BYTES];
    if (status->core.witnessed_ms) {
        printf("checkpoints the latest that matches this node was signed %s ago\n",
               fc_clock_age(age(status->now_ms, status->core.witnessed_ms), text));
    } else if (status->witness_count) {
        printf("checkpoints no other node's checkpoint matches this node: it may be cut off\n");
    }
    for (uint32_t i = 0; i < status->witness_count; i++)
        witness_line(status, &status->witnesses[i]);
    if (status->witness_count && status->contested)
        printf("            (contested feeds can differ even if no node withholds anything)\n");
}

/* Who is hosted here and has to be renewed. */
static void endings_text(const struct fc_cli *cli, const struct fc_message_status *status)
{
    char text[FC_EXPIRY_TEXT_BYTES];
    for (uint32_t i = 0; i < status->ending_count; i++) {
        const struct fc_message_ending *ending = &status->endings[i];
        printf("%s%s", i == 0 ? fc_cli_red(cli) : "", i == 0 ? "renew       " : "            ");
        printf("%s", i == 0 ? fc_cli_plain(cli) : "");
        fc_terminal_put(stdout, ending->name, 60, false);
        printf(": the certificate %s\n", fc_expiry_text(ending->until_ms, status->now_ms, text));
    }
    if (status->ending_total > status->ending_count)
        printf("            and %" PRIu64 " others\n", status->ending_total - status->ending_count);
    if (status->ending_count > 0) {
        printf("            governors renew it with fedcat review; to request that, repeat fedcat "
               "join\n");
    }
}

/* What is signed ahead of others' clocks is not news to them. */
static void clock_text(struct fc_client *client, const struct fc_message_status *status)
{
    const struct fc_held_back *held = &status->held_back;
    char text[FC_DATE_TEXT_BYTES], version[FC_VERSION_TEXT_BYTES];
    if (status->clock.view != FC_CLOCK_GOOD) {
        printf("clock       %s: the peers' time is %s\n",
               status->clock.view == FC_CLOCK_AHEAD ? "seems to be ahead" : "is behind",
               fc_date_text(status->clock.others_ms, text));
    }
    if (held->feeds > 0) {
        printf("held back   by other nodes until %s: feed %.8s%s, whose version %s is dated in "
               "the future",
               fc_date_text(held->until_ms, text), fc_hex_of(&held->participant),
               fc_client_name(client, &held->participant).text,
               fc_version_text(held->version, version));
        printf(held->feeds > 1 ? ", and %u more\n" : "\n", held->feeds - 1);
        puts("            its owner releases it at once with fedcat repair");
    }
}

/* What somebody has to see to, outside of the node. */
static void troubles_text(const struct fc_message_status *status)
{
    if (status->store_fault.len > 0) {
        bool full = fc_span_eq(status->store_fault, fc_span_str(fc_err_text(FC_E_FULL)));
        printf("disk        cannot write to the store: %.*s; %s\n", (int)status->store_fault.len,
               (const char *)status->store_fault.data,
               full ? "free some space and the node will resume automatically"
                    : "see the node's log");
    }
    if (status->unanswered > 0) {
        printf("names       no name server responds to the lookup of ");
        fc_terminal_put(stdout, status->unanswered_host, 60, false);
        if (status->unanswered > 1)
            printf(" and %u others", status->unanswered - 1);
        printf(": see /etc/resolv.conf\n");
    }
}

/* Prints the bootstrap report, unless a revocation explains it all. Returns why the node
 * has no operator, or NULL if it has one. */
static const char *membership_text(const struct fc_message_status *status,
                                   const struct fc_status_bootstrap *bootstrap)
{
    if (status->health.left) {
        puts("left        " FC_LEFT_TEXT "\nremedy      " FC_LEFT_REMEDY);
        return "has left the federation, or its last node was dropped";
    }
    if (bootstrap->revoked)
        return "revoked";
    if (bootstrap->retired)
        return "none: this node was retired";
    if (status->health.restored && status->health.membership == FC_MEMBERSHIP_NONE)
        return "none until the restore is finished";
    bool unreachable = fc_status_bootstrap_print(fc_buf_span(&bootstrap->report));
    if (!fc_hash_is_zero(&status->operator_id))
        return NULL;
    return unreachable ? "unknown: only a peer can tell this node that it was admitted"
                       : "not admitted yet";
}

static void refusals_text(const struct fc_message_status *status)
{
    if (fc_show_refused(status))
        printf("refused     peers do not accept this node: its operator was revoked, the node was "
               "dropped, or\n"
               "            they lack its certificate; ask the governors\n");
    else if (status->core.refusing > 0 && status->health.membership == FC_MEMBERSHIP_MEMBER)
        printf("refused     by %u of the nodes that this one has reached, which may not have heard "
               "of it yet\n",
               status->core.refusing);
}

/* All zero if the node is stopped. */
static struct fc_core_transfer transfer_fetch(struct fc_client *client)
{
    struct fc_core_transfer transfer = {0};
    struct fc_unpack in;
    if (fc_client_call(client, FC_VERB_TRANSFER, NULL, &in) == FC_OK) {
        fc_unpack_array(&in, 4, 4);
        transfer.feeds_complete = fc_unpack_uint(&in, UINT64_MAX);
        transfer.feeds_known = fc_unpack_uint(&in, UINT64_MAX);
        transfer.entries_received = fc_unpack_uint(&in, UINT64_MAX);
        transfer.entries_expected = fc_unpack_uint(&in, UINT64_MAX);
    }
    return transfer;
}

static void transfer_text(const struct fc_core_transfer *transfer)
{
    if (transfer->feeds_complete < transfer->feeds_known)
        printf("transfer    %" PRIu64 " of %" PRIu64 " feeds complete, %" PRIu64 " of %" PRIu64
               " entries received\n",
               transfer->feeds_complete, transfer->feeds_known, transfer->entries_received,
               transfer->entries_expected);
}

static void transfer_json(struct fc_json *json, const struct fc_core_transfer *transfer)
{
    if (transfer->feeds_complete == transfer->feeds_known) {
        fc_json_null(json, "transfer");
        return;
    }
    fc_json_object(json, "transfer");
    fc_json_uint(json, "feeds_complete", transfer->feeds_complete);
    fc_json_uint(json, "feeds_known", transfer->feeds_known);
    fc_json_uint(json, "entries_received", transfer->entries_received);
    fc_json_uint(json, "entries_expected", transfer->entries_expected);
    fc_json_end(json);
}

static void restore_text(const struct fc_home *home, const struct fc_message_status *status)
{
    if (status->health.restored)
        puts("restore     this node was " FC_RESTORED_TEXT ": " FC_RESTORED_REMEDY);
    else if (fc_restoring_keys(home))
        puts("restore     not finished, so the node cannot publish: stop it and repeat the fedcat "
             "restore command");
}

static void status_text(struct fc_cli *cli, struct fc_client *client,
                        const struct fc_message_status *status,
                        const struct fc_core_transfer *transfer,
                        const struct fc_status_bootstrap *bootstrap,
                        const struct fc_control_report *control)
{
    char text[FC_CLOCK_TEXT_BYTES];
    const char *word = fc_show_sync_in_full(status);
    if (!status->health.left)
        fc_status_revocation_print(bootstrap);
    printf("%s%s%s", strcmp(word, "in sync") == 0 ? fc_cli_green(cli) : fc_cli_bold(cli), word,
           fc_cli_plain(cli));
    if (strcmp(word, "behind: future date") == 0) {
        printf(": it has all else, but a peer holds a version that is dated ahead");
    } else if (status->running && status->core.open > 0 && status->core.feeds_waiting == 0 &&
        status->health.membership == FC_MEMBERSHIP_MEMBER && !fc_show_refused(status)) {
        printf(" with %u of %u peers", status->core.in_sync_with, status->core.open);
        if (status->core.synced_ms) {
            printf(", last %s ago",
                   fc_clock_age(age(status->now_ms, status->core.synced_ms), text));
        }
        if (status->core.loading)
            printf(", fetching %u feeds", status->core.loading);
    }
    if (status->running && !fc_show_ready(status))
        printf("; not ready");
    printf("\n");
    transfer_text(transfer);
    restore_text(&cli->home, status);
    refusals_text(status);
    clock_text(client, status);
    troubles_text(status);
    const char *no_operator = membership_text(status, bootstrap);
    printf("federation  ");
    fc_terminal_put(stdout, status->charter_name.len ? status->charter_name : fc_span_str("?"), 60,
                    false);
    printf("  charter %" PRIu64 "%s\n            %s\n", status->charter_version,
           status->disputed ? "  DISPUTED: two rival charters; choose one with fedcat charter pin"
                            : "",
           fc_hex_of(&status->federation));
    fc_control_report_print(control, status->charter_version);
    if (status->health.lapsed > 0)
        printf("lapsed      %" PRIu64
               " decision%s left out by a charter rotation: governors run fedcat review\n",
               status->health.lapsed, status->health.lapsed == 1 ? "" : "s");
    printf("operator    %s\n", no_operator ? no_operator : fc_hex_of(&status->operator_id));
    if (!no_operator) /* scripts take all that follows "operator" for the id */
        printf("           %s\n", fc_client_name(client, &status->operator_id).text);
    endings_text(cli, status);
    printf("catalogue   %" PRIu64 " %s of %" PRIu64 " feed%s, %" PRIu64 " bytes",
           status->digest.entries, fc_cli_entries(status->digest.entries), status->digest.feeds,
           status->digest.feeds == 1 ? "" : "s", status->digest.bytes);
    if (status->newest_ms) {
        printf(", newest signed %s ago",
               fc_clock_age(age(status->now_ms, status->newest_ms), text));
    }
    printf("\ndigest      %s\n", fc_hex_of(&status->digest.hash));
    if (!status->index_ready) {
        printf("search      the index is %s: %" PRIu64 " of %" PRIu64 " entries%s\n",
               status->running ? "being built" : "incomplete", status->indexed,
               status->digest.entries,
               status->running ? "; searches are refused until it is complete"
                               : "; it will be rebuilt when the node starts or at the next search");
    }
    fc_verdict_print_status(&status->health.verdicts, status->running);
    if (status->missing || status->contested) {
        printf("attention   %" PRIu64 " documents not received yet, %" PRIu64 " contested feeds\n",
               status->missing, status->contested);
    }
    audit_text(status);
    witnesses_text(status);
    printf("store       %.1f MB used\n", (double)status->used_bytes / 1e6);
}

struct input {
    bool check;
    struct fc_buf keys; /* the report on keys that cannot sign */
};

static const struct fc_option status_options[] = {
    {"check", 'c', NULL,
     "Print nothing; exit with 1 if the node is not ready, 6 if it is stopped or does not answer",
     FC_FLAG(check)},
    {0}};

/* The named hubs in `status` and `peers`. */

struct fc_status_hubs {
    struct fc_status_hub {
        char name[260];
        struct fc_key key;
        enum fc_named_hub_state state;
        bool revoked; /* which is why the name stands for no node */
    } list[2 * FC_VIEW_NAMED_MAX];
    uint32_t count;
};

/* Asks the node for its named hubs. There are none if it is stopped. */
static void status_hubs_fetch(struct fc_client *client, struct fc_status_hubs *hubs)
{
    struct fc_unpack in;
    *hubs = (struct fc_status_hubs){0};
    if (!fc_client_running(client) || fc_client_call(client, FC_VERB_HUBS, NULL, &in) != FC_OK)
        return;
    uint32_t count = fc_unpack_array(&in, 0, 2 * FC_VIEW_NAMED_MAX);
    for (uint32_t i = 0; i < count; i++) {
        struct fc_status_hub *hub = &hubs->list[i];
        fc_unpack_array(&in, 4, 4);
        struct fc_span name = fc_unpack_bin(&in, sizeof hub->name - 1);
        if (name.len > 0)
            memcpy(hub->name, name.data, name.len);
        fc_unpack_fixed(&in, hub->key.b, sizeof hub->key.b);
        hub->state = (enum fc_named_hub_state)fc_unpack_uint(&in, FC_NAMED_HUB_TOO_MANY);
        hub->revoked = fc_unpack_uint(&in, 1) != 0;
    }
    hubs->count = fc_unpack_end(&in) == FC_OK ? count : 0;
}

static bool has_key(const struct fc_status_hub *hub)
{
    return hub->state <= FC_NAMED_HUB_SELF;
}

static void status_hubs_print(const struct fc_status_hubs *hubs)
{
    for (uint32_t i = 0; i < hubs->count; i++) {
        const struct fc_status_hub *hub = &hubs->list[i];
        printf("%-12s", i == 0 ? "hubs" : "");
        fc_terminal_put(stdout, fc_span_str(hub->name), 64, false);
        if (has_key(hub))
            printf(" (node %.12s)", fc_hex_of(&hub->key));
        printf(": %s\n", hub->revoked
                             ? "revoked by the governors; remove it from hubs in fedcat.yaml"
                             : fc_named_hub_text(hub->state));
    }
}

/* Adds the member "hubs" to an open object. */
static void status_hubs_json(struct fc_json *json, const struct fc_status_hubs *hubs)
{
    fc_json_array(json, "hubs");
    for (uint32_t i = 0; i < hubs->count; i++) {
        const struct fc_status_hub *hub = &hubs->list[i];
        fc_json_object(json, NULL);
        fc_json_text(json, "name", hub->name);
        fc_show_id_json(json, "key", has_key(hub) ? hub->key.b : NULL);
        fc_json_text(json, "state", hub->revoked ? "revoked" : fc_named_hub_code(hub->state));
        fc_json_end(json);
    }
    fc_json_end(json);
}

static bool status_hubs_has(const struct fc_status_hubs *hubs, const struct fc_key *key)
{
    for (uint32_t i = 0; i < hubs->count; i++)
        if (has_key(&hubs->list[i]) && fc_key_eq(&hubs->list[i].key, key))
            return true;
    return false;
}

/* Pending governance work in `status`. */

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

/* The private views in `status`. */

struct view {
    struct fc_span key, name, failure;
    struct fc_hash participant;
    uint64_t entries, damaged, waiting, backlog;
    bool ready;
};

/* Returns the number of views. */
static uint32_t fetch(struct fc_client *client, struct fc_unpack *in)
{
    if (fc_client_call(client, FC_VERB_VIEWS, NULL, in) != FC_OK)
        return 0;
    fc_unpack_array(in, 2, 2);
    return fc_unpack_array(in, 0, UINT32_MAX);
}

static bool read_view(struct fc_unpack *in, struct view *view)
{
    fc_unpack_array(in, 9, 9);
    view->key = fc_unpack_str(in, FC_TEXT_BYTES_MAX);
    view->participant = fc_message_get_hash(in);
    view->name = fc_unpack_str(in, FC_TEXT_BYTES_MAX);
    view->entries = fc_unpack_uint(in, UINT64_MAX);
    view->damaged = fc_unpack_uint(in, UINT64_MAX);
    view->waiting = fc_unpack_uint(in, UINT64_MAX);
    view->backlog = fc_unpack_uint(in, UINT64_MAX);
    view->ready = fc_unpack_uint(in, 1) == 1;
    view->failure = fc_unpack_str(in, FC_TEXT_BYTES_MAX);
    return in->err == FC_OK;
}

static void print_view(const struct view *view, bool running)
{
    fc_terminal_put(stdout, view->name.len > 0 ? view->name : view->key, 60, false);
    printf(" reads %" PRIu64 " %s", view->entries, fc_cli_entries(view->entries));
    const uint8_t *dash = view->key.len > 0 ? memchr(view->key.data, '-', view->key.len) : NULL;
    if (dash && view->name.len > 0)
        printf(" with key %.*s", (int)(view->key.data + view->key.len - dash - 1),
               (const char *)dash + 1);
    if (view->waiting > 0)
        printf(", %" PRIu64 " not received yet", view->waiting);
    if (view->damaged > 0)
        printf(", %" PRIu64 " damaged", view->damaged);
    if (view->failure.len > 0)
        printf("; not available: %.*s", (int)view->failure.len, (const char *)view->failure.data);
    else if (running && view->backlog > 0)
        printf("; %" PRIu64 " %s behind", view->backlog, view->backlog == 1 ? "feed" : "feeds");
    putchar('\n');
}

static void status_views_print(struct fc_client *client)
{
    struct fc_unpack in;
    struct view view;
    for (uint32_t i = 0, count = fetch(client, &in); i < count && read_view(&in, &view); i++) {
        printf("%-12s", i == 0 ? "restricted" : "");
        print_view(&view, fc_client_running(client));
    }
}

/* Adds the member "private_views" to an open object. */
static void status_views_json(struct fc_json *json, struct fc_client *client)
{
    struct fc_unpack in;
    struct view view;
    fc_json_array(json, "private_views");
    for (uint32_t i = 0, count = fetch(client, &in); i < count && read_view(&in, &view); i++) {
        fc_json_object(json, NULL);
        fc_json_span(json, "name", view.key);
        fc_json_hash(json, "participant", &view.participant);
        fc_json_uint(json, "entries", view.entries);
        fc_json_uint(json, "damaged", view.damaged);
        fc_json_uint(json, "waiting", view.waiting);
        if (fc_client_running(client))
            fc_json_uint(json, "backlog_feeds", view.backlog);
        else
            fc_json_null(json, "backlog_feeds");
        fc_json_bool(json, "ready", view.ready);
        fc_show_span_json(json, "problem", view.failure);
        fc_json_end(json);
    }
    fc_json_end(json);
}

static enum fc_exit print_status(struct fc_cli *cli, struct fc_client *client,
                                 const struct input *input,
                                 const struct fc_status_bootstrap *bootstrap)
{
    struct fc_status_hubs hubs;
    status_hubs_fetch(client, &hubs);
    const struct fc_core_transfer transfer = transfer_fetch(client);
    struct fc_control_report control = {0};
    if (!input->check)
        fc_control_report_fetch(client, &cli->home, &control);
    struct fc_message_status status;
    enum fc_err err = fc_client_status(client, &status);
    if (err != FC_OK)
        return fc_client_fail(cli, client, err, "status");
    if (input->check) {
        return !status.running          ? FC_EXIT_BUSY
               : fc_show_ready(&status) ? FC_EXIT_OK
                                        : FC_EXIT_FAILED;
    }
    if (cli->json) {
        struct fc_json *json = fc_json_create();
        fc_json_object(json, NULL);
        fc_show_status_members(json, &status);
        fc_json_uint(json, "peers_refusing", status.core.refusing);
        transfer_json(json, &transfer);
        fc_status_bootstrap_json(json, bootstrap);
        fc_status_signing_json(client, json);
        fc_status_governance_json(client, json);
        fc_control_report_json(json, &control);
        status_hubs_json(json, &hubs);
        fc_status_privacy_json(json, &cli->home);
        status_pending_json(json, &cli->home);
        fc_erasure_json(json, &cli->home, status.now_ms);
        fc_sparql_status_json(json, &cli->home);
        fc_status_blocks_json(json, client);
        fc_group_report_status(client, json);
        fc_gap_report_status(client, json);
        fc_status_sources_report(&cli->home, json);
        status_views_json(json, client);
        fc_status_labels_report(client, json);
        fc_key_report_json(json, fc_buf_span(&input->keys));
        fc_status_conditions_json(cli, client, json);
        fc_json_end(json);
        return fc_cli_print_json(cli, json);
    }
    status_text(cli, client, &status, &transfer, bootstrap, &control);
    fc_status_signing_print(client);
    fc_status_submissions_print(&cli->home, client);
    fc_status_governance_print(client, status.charter_version);
    fc_key_report_print(fc_buf_span(&input->keys));
    fc_status_privacy_print(&cli->home);
    status_hubs_print(&hubs);
    status_pending_print(&cli->home, status.running, status.now_ms);
    fc_erasure_print(&cli->home, status.now_ms);
    fc_sparql_status_print(&cli->home);
    fc_status_blocks_print(client);
    fc_group_report_status(client, NULL);
    fc_gap_report_status(client, NULL);
    fc_status_sources_report(&cli->home, NULL);
    status_views_print(client);
    fc_status_labels_report(client, NULL);
    fc_status_conditions_print(cli, client);
    return FC_EXIT_OK;
}

static enum fc_exit status(struct fc_cli *cli, struct fc_client *client, void *ctx)
{
    struct fc_status_bootstrap bootstrap;
    struct input *input = ctx;
    if (!input->check)
        fc_key_report_fetch(client, &input->keys);
    fc_status_bootstrap_fetch(client, &bootstrap);
    enum fc_exit result = print_status(cli, client, ctx, &bootstrap);
    fc_status_bootstrap_finish(&bootstrap);
    fc_buf_finish(&input->keys);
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

static void peer_text(const struct fc_message_peer *peer, bool named)
{
    const struct fc_peer_info *info = &peer->info;
    printf("%.12s  ", fc_hex_of(&info->key));
    fc_terminal_put(stdout, peer->name.len ? peer->name : fc_span_str("-"), 28, true);
    printf("  %-8s  %-3s  %-8s  %6.1f  %8" PRIu64 "  %8" PRIu64 "  ",
           fc_show_peer_state(info->state), info->inbound ? "in" : "out",
           info->state != FC_PEER_OPEN ? "-"
           : info->in_sync             ? "in sync"
                                       : "behind",
           (double)info->round_trip_us / 1000, info->bytes_in / 1024, info->bytes_out / 1024);
    fc_terminal_put(stdout, peer->endpoint, 60, false);
    puts(named ? "  (named hub)" : "");
}

static enum fc_exit print_peers(struct fc_cli *cli, struct fc_unpack *in,
                                const struct fc_status_hubs *hubs)
{
    struct fc_json *json = cli->json ? fc_json_create() : NULL;
    uint32_t count = fc_unpack_array(in, 0, UINT16_MAX);
    if (!json) {
        printf("%s%-12s  %-28s  %-8s  %-3s  %-8s  %6s  %8s  %8s  %s%s\n", fc_cli_bold(cli), "KEY",
               "OPERATOR", "STATE", "DIR", "SYNC", "RTT ms", "KiB in", "KiB out", "ENDPOINT",
               fc_cli_plain(cli));
    }
    fc_json_array(json, NULL);
    for (uint32_t i = 0; i < count && in->err == FC_OK; i++) {
        struct fc_message_peer peer;
        fc_message_get_peer(in, &peer);
        bool named = status_hubs_has(hubs, &peer.info.key);
        if (json) {
            fc_json_object(json, NULL);
            fc_show_peer_members(json, &peer);
            fc_json_bool(json, "named", named);
            fc_json_end(json);
        } else if (in->err == FC_OK) {
            peer_text(&peer, named);
        }
    }
    fc_json_end(json);
    enum fc_err err = fc_unpack_end(in);
    if (err != FC_OK) {
        fc_json_destroy(json);
        return fc_cli_fail(cli, err, "answer");
    }
    return json ? fc_cli_print_json(cli, json) : FC_EXIT_OK;
}

static enum fc_exit peers(struct fc_cli *cli, struct fc_client *client, void *input)
{
    struct fc_unpack in;
    (void)input;
    if (!fc_client_running(client)) {
        fc_cli_warn(cli, "the node is not running, so it has no peers");
        return FC_EXIT_BUSY;
    }
    struct fc_status_hubs hubs;
    status_hubs_fetch(client, &hubs);
    enum fc_err err = fc_client_call(client, FC_VERB_PEERS, NULL, &in);
    return err == FC_OK ? print_peers(cli, &in, &hubs) : fc_client_fail(cli, client, err, "peers");
}

static enum fc_exit run_peers(struct fc_cli *cli, int argc, char **argv)
{
    return fc_client_probe(cli, argc, argv, NULL, peers);
}

const struct fc_command fc_command_peers = {
    .name = "peers",
    .summary = "List this node's connections (fedcat nodes lists all nodes)",
    .example = "fedcat peers --json",
    .run = run_peers,
};

static enum fc_exit digest(struct fc_cli *cli, struct fc_client *client, void *input)
{
    struct fc_unpack in;
    (void)input;
    enum fc_err err = fc_client_call(client, FC_VERB_DIGEST, NULL, &in);
    fc_unpack_array(&in, 4, 4);
    struct fc_hash hash = fc_message_get_hash(&in);
    uint64_t feeds = fc_unpack_uint(&in, UINT64_MAX);
    uint64_t entries = fc_unpack_uint(&in, UINT64_MAX);
    uint64_t bytes = fc_unpack_uint(&in, UINT64_MAX);
    err = err == FC_OK ? fc_unpack_end(&in) : err;
    if (err != FC_OK)
        return fc_client_fail(cli, client, err, "digest");
    if (!cli->json) {
        printf("%s  %" PRIu64 " feeds  %" PRIu64 " entries  %" PRIu64 " bytes\n", fc_hex_of(&hash),
               feeds, entries, bytes);
        return FC_EXIT_OK;
    }
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_hash(json, "digest", &hash);
    fc_json_uint(json, "feeds", feeds);
    fc_json_uint(json, "entries", entries);
    fc_json_uint(json, "bytes", bytes);
    fc_json_end(json);
    return fc_cli_print_json(cli, json);
}

const struct fc_command fc_command_digest = {
    .name = "digest",
    .summary = "Print a hash that is equal on nodes with equal catalogues",
    .example = "fedcat digest",
    .work = digest,
    .run = fc_client_run_command,
};
