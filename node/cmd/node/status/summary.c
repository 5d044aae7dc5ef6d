#include "node/cmd/node/status/summary.h"

#include <inttypes.h>

#include "node/cmd/node/control_report.h"
#include "node/cmd/node/status/bootstrap.h"
#include "node/control/cli/client_status.h"
#include "node/control/cli/verdict_text.h"
#include "node/os/clock.h"
#include "node/os/terminal.h"
#include "node/state/home/certificate_expiry.h"
#include "node/state/home/restored.h"
#include "node/state/home/revocation.h"

enum { NAME_COLUMNS = 60, NODE_NAME_COLUMNS = 40 };

struct summary {
    const struct fc_cli *cli;
    struct fc_client *client;
    const struct fc_json_value *answer, *details;
    struct fc_client_status status;
    struct fc_status_bootstrap bootstrap;
};

/* Prints how long ago the time in a member was, between two texts. */
static void print_age(const struct summary *summary, const char *before,
                      const struct fc_json_value *object, const char *name, const char *after)
{
    char text[FC_CLOCK_TEXT_BYTES];
    const uint64_t now_ms = summary->status.now_ms, then_ms = fc_json_time_of(object, name);
    printf("%s%s ago%s", before, fc_clock_age(now_ms > then_ms ? now_ms - then_ms : 0, text),
           after);
}

/* -- synchronisation --------------------------------------------------------------------------- */

static void print_sync(const struct summary *summary)
{
    const struct fc_cli *cli = summary->cli;
    const struct fc_client_status *status = &summary->status;
    const char *word = fc_json_text_of(summary->details, "sync");
    const bool has_peers =
        status->peers_open > 0 && status->membership == FC_MEMBERSHIP_MEMBER && !status->is_refused;
    printf("%s%s%s", strcmp(word, "in sync") == 0 ? fc_cli_green(cli) : fc_cli_bold(cli), word,
           fc_cli_plain(cli));
    if (strcmp(word, "behind: future date") == 0) {
        printf(": it has all else, but a peer holds a version that is dated ahead");
    } else if (has_peers && fc_json_uint_of(summary->answer, "feeds_without_room") == 0) {
        printf(" with %" PRIu64 " of %" PRIu64 " peers", status->in_sync_with, status->peers_open);
        if (fc_json_has(summary->answer, "synced"))
            print_age(summary, ", last ", summary->answer, "synced", "");
        if (status->loading > 0)
            printf(", fetching %" PRIu64 " feeds", status->loading);
    }
    puts(status->running && !fc_json_bool_of(summary->answer, "ready") ? "; not ready" : "");
}

static void print_transfer(struct fc_client *client)
{
    struct fc_json_value *answer = fc_client_report(client, FC_VERB_TRANSFER);
    const struct fc_json_value *transfer = fc_json_get(answer, "transfer");
    if (fc_json_has(answer, "transfer"))
        printf("transfer    %" PRIu64 " of %" PRIu64 " feeds complete, %" PRIu64 " of %" PRIu64
               " entries received\n",
               fc_json_uint_of(transfer, "feeds_complete"),
               fc_json_uint_of(transfer, "feeds_known"),
               fc_json_uint_of(transfer, "entries_received"),
               fc_json_uint_of(transfer, "entries_expected"));
    fc_json_free(answer);
}

static void print_restore(const struct summary *summary)
{
    if (summary->status.restored)
        puts("restore     this node was " FC_RESTORED_TEXT ": " FC_RESTORED_REMEDY);
    else if (fc_restoring_keys(&summary->cli->home))
        puts("restore     not finished, so the node cannot publish: stop it and repeat the fedcat "
             "restore command");
}

static void print_refusals(const struct summary *summary)
{
    const uint64_t refusing = fc_json_uint_of(summary->answer, "peers_refusing");
    if (summary->status.is_refused)
        printf("refused     peers do not accept this node: its operator was revoked, the node was "
               "dropped, or\n"
               "            they lack its certificate; ask the governors\n");
    else if (refusing > 0 && summary->status.membership == FC_MEMBERSHIP_MEMBER)
        printf("refused     by %" PRIu64 " of the nodes that this one has reached, which may not "
               "have heard of it yet\n",
               refusing);
}

static void print_clock(const struct summary *summary)
{
    const struct fc_json_value *answer = summary->answer, *details = summary->details;
    const uint64_t held_back = fc_json_uint_of(answer, "feeds_held_back");
    const struct fc_hash feed = fc_json_hash_of(details, "held_back_feed");
    if (summary->status.doubts_clock)
        printf("clock       %s: the peers' time is %s\n",
               fc_json_text_is(answer, "clock", "ahead") ? "seems to be ahead" : "is behind",
               fc_json_text_of(details, "peers_time"));
    if (held_back == 0)
        return;
    printf("held back   by other nodes until %s: feed %.8s%s, whose version %s is dated in "
           "the future",
           fc_json_text_of(answer, "held_back_until"), fc_hex_of(&feed),
           fc_client_name(summary->client, &feed).text,
           fc_json_text_of(details, "held_back_version"));
    if (held_back > 1)
        printf(", and %" PRIu64 " more", held_back - 1);
    puts("\n            its owner releases it at once with fedcat repair");
}

/* Faults of the machine, which the node cannot repair. */
static void print_machine_faults(const struct summary *summary)
{
    const struct fc_json_value *answer = summary->answer;
    const uint64_t unanswered = fc_json_uint_of(answer, "hosts_unanswered");
    if (fc_json_has(answer, "store_fault"))
        printf("disk        cannot write to the store: %s; %s\n",
               fc_json_text_of(answer, "store_fault"),
               fc_json_text_is(answer, "store_fault", fc_err_text(FC_E_FULL))
                   ? "free some space and the node will resume automatically"
                   : "see the node's log");
    if (unanswered == 0)
        return;
    printf("names       no name server responds to the lookup of ");
    fc_terminal_put(stdout, fc_json_span_of(summary->details, "unanswered_host"), NAME_COLUMNS,
                    false);
    if (unanswered > 1)
        printf(" and %" PRIu64 " others", unanswered - 1);
    puts(": see /etc/resolv.conf");
}

/* -- membership -------------------------------------------------------------------------------- */

/* Prints the bootstrap report, unless a revocation explains it all. Returns why the node has no
 * operator, or NULL if it has one. */
static const char *print_membership(const struct summary *summary)
{
    const struct fc_client_status *status = &summary->status;
    if (fc_json_bool_of(summary->details, "left")) {
        puts("left        " FC_LEFT_TEXT "\nremedy      " FC_LEFT_REMEDY);
        return "has left the federation, or its last node was dropped";
    }
    if (fc_json_has(summary->bootstrap.answer, "revocation"))
        return "revoked";
    if (summary->bootstrap.retired)
        return "none: this node was retired";
    if (status->restored && status->membership == FC_MEMBERSHIP_NONE)
        return "none until the restore is finished";
    const bool is_unreachable = fc_status_bootstrap_print(&summary->bootstrap);
    if (!fc_hash_is_zero(&status->operator_id))
        return nullptr;
    return is_unreachable ? "unknown: only a peer can tell this node that it was admitted"
                          : "not admitted yet";
}

static void print_federation(const struct summary *summary)
{
    const struct fc_client_status *status = &summary->status;
    const uint64_t version = fc_json_uint_of(summary->answer, "charter_version");
    const uint64_t lapsed = fc_json_uint_of(summary->answer, "lapsed");
    struct fc_control_report control = {};
    fc_control_report_fetch(summary->client, &summary->cli->home, &control);
    printf("federation  ");
    fc_terminal_put(stdout, fc_span_str(status->charter_name[0] ? status->charter_name : "?"),
                    NAME_COLUMNS, false);
    printf("  charter %" PRIu64 "%s\n            %s\n", version,
           status->disputed ? "  DISPUTED: two rival charters; choose one with fedcat charter pin"
                            : "",
           fc_hex_of(&status->federation));
    fc_control_report_print(&control, version);
    if (lapsed > 0)
        printf("lapsed      %" PRIu64
               " decision%s left out by a charter rotation: governors run fedcat review\n",
               lapsed, lapsed == 1 ? "" : "s");
}

/* The participants that are hosted here and must be renewed. */
static void print_ending_certificates(const struct summary *summary)
{
    const struct fc_json_value *endings = fc_json_get(summary->answer, "certificates_ending");
    const uint64_t total = fc_json_uint_of(summary->answer, "certificates_ending_count");
    char text[FC_EXPIRY_TEXT_BYTES];
    if (fc_json_count(endings) == 0)
        return;
    printf("%srenew       %s", fc_cli_red(summary->cli), fc_cli_plain(summary->cli));
    for (size_t i = 0; i < fc_json_count(endings); i++) {
        const struct fc_json_value *ending = fc_json_at(endings, i);
        fc_terminal_put(stdout, fc_json_span_of(ending, "name"), NAME_COLUMNS, false);
        printf(": the certificate %s\n            ",
               fc_expiry_text(fc_json_time_of(ending, "until"), summary->status.now_ms, text));
    }
    if (total > fc_json_count(endings))
        printf("and %" PRIu64 " others\n            ", total - fc_json_count(endings));
    puts("governors renew it with fedcat review; to request that, repeat fedcat join");
}

/* -- the catalogue ----------------------------------------------------------------------------- */

static void print_catalogue(const struct summary *summary)
{
    const struct fc_json_value *answer = summary->answer;
    const struct fc_client_status *status = &summary->status;
    const uint64_t contested = fc_json_uint_of(answer, "contested");
    printf("catalogue   %" PRIu64 " %s of %" PRIu64 " feed%s, %" PRIu64 " bytes", status->entries,
           fc_cli_entries(status->entries), status->feeds, status->feeds == 1 ? "" : "s",
           fc_json_uint_of(answer, "bytes"));
    if (fc_json_has(answer, "newest_signed"))
        print_age(summary, ", newest signed ", answer, "newest_signed", "");
    printf("\ndigest      %s\n", fc_json_text_of(answer, "digest"));
    if (!status->index_ready)
        printf("search      the index is %s: %" PRIu64 " of %" PRIu64 " entries%s\n",
               status->running ? "being built" : "incomplete", status->indexed, status->entries,
               status->running ? "; searches are refused until it is complete"
                               : "; it will be rebuilt when the node starts or at the next search");
    fc_verdict_print_status(fc_json_get(answer, "validation"), status->running);
    if (status->missing > 0 || contested > 0)
        printf("attention   %" PRIu64 " documents not received yet, %" PRIu64 " contested feeds\n",
               status->missing, contested);
}

/* Prints the operator's name, or else the start of the node's key. */
static void print_node(struct fc_span name, const char *key)
{
    if (name.len > 0)
        fc_terminal_put(stdout, name, NODE_NAME_COLUMNS, false);
    else
        printf("node %.12s", key);
}

static void print_audit(const struct summary *summary)
{
    const struct fc_json_value *answer = summary->answer;
    const uint64_t lacking = fc_json_uint_of(answer, "audit_lacking");
    const uint64_t ahead = fc_json_uint_of(answer, "audit_ahead");
    if (!fc_json_has(answer, "audited")) {
        puts("compared    with no peer yet");
        return;
    }
    print_age(summary, "compared    ", answer, "audited", " with ");
    print_node(fc_json_span_of(summary->details, "audited_with"),
               fc_json_text_of(answer, "audited_with"));
    if (lacking > 0)
        printf(": %" PRIu64 " records were missing here and have been requested\n", lacking);
    else if (ahead > 0)
        printf(": nothing is missing here, the peer lacks %" PRIu64 " records\n", ahead);
    else
        puts(": nothing is missing here");
}

static void print_checkpoint(const struct summary *summary, const struct fc_json_value *other,
                             int64_t own_feeds)
{
    printf("            ");
    print_node(fc_json_span_of(other, "name"), fc_json_text_of(other, "node_key"));
    if (fc_json_text_is(other, "view", "behind"))
        printf(" is behind: it signed the catalogue that this node had until %s",
               fc_json_text_of(other, "as_of"));
    else
        printf(" has had a different catalogue since %s", fc_json_text_of(other, "since"));
    if (fc_json_text_is(other, "view", "fewer feeds"))
        printf(", with %" PRIu64 " feeds where this node has %" PRId64,
               fc_json_uint_of(other, "feeds"), own_feeds);
    print_age(summary, ", last signed ", other, "time", "\n");
}

static void print_checkpoints(const struct summary *summary)
{
    const struct fc_json_value *answer = summary->answer;
    const struct fc_json_value *differing = fc_json_get(answer, "checkpoints_differing");
    const struct fc_json_value *own_feeds = fc_json_get(summary->details, "own_feeds");
    if (fc_json_has(answer, "checkpoint_agreed"))
        print_age(summary, "checkpoints the latest that matches this node was signed ", answer,
                  "checkpoint_agreed", "\n");
    else if (fc_json_count(differing) > 0)
        puts("checkpoints no other node's checkpoint matches this node: it may be cut off");
    for (size_t i = 0; i < fc_json_count(differing); i++)
        print_checkpoint(summary, fc_json_at(differing, i),
                         fc_json_as_int(fc_json_at(own_feeds, i)));
    if (fc_json_count(differing) > 0 && fc_json_uint_of(answer, "contested") > 0)
        puts("            (contested feeds can differ even if no node withholds anything)");
}

void fc_status_summary_print(struct fc_cli *cli, struct fc_client *client,
                             const struct fc_json_value *answer)
{
    const struct summary summary = {.cli = cli,
                                    .client = client,
                                    .answer = answer,
                                    .details = fc_json_get(answer, FC_ANSWER_DETAILS),
                                    .status = fc_client_status_read(answer),
                                    .bootstrap = fc_status_bootstrap_fetch(client, answer)};
    const struct fc_hash *operator_id = &summary.status.operator_id;
    if (!fc_json_bool_of(summary.details, "left"))
        fc_status_revocation_print(&summary.bootstrap);
    print_sync(&summary);
    print_transfer(client);
    print_restore(&summary);
    print_refusals(&summary);
    print_clock(&summary);
    print_machine_faults(&summary);
    const char *why_no_operator = print_membership(&summary);
    print_federation(&summary);
    printf("operator    %s\n", why_no_operator ? why_no_operator : fc_hex_of(operator_id));
    if (!why_no_operator) /* scripts take all that follows "operator" for the id */
        printf("           %s\n", fc_client_name(client, operator_id).text);
    print_ending_certificates(&summary);
    print_catalogue(&summary);
    if (summary.status.running)
        print_audit(&summary);
    print_checkpoints(&summary);
    printf("store       %.1f MB used\n", (double)summary.status.used_bytes / 1e6);
    fc_json_free(summary.bootstrap.answer);
}
