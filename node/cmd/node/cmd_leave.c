/* `fedcat leave`: withdraws a participant from the federation. It pauses the participant's sources,
 * deletes its entries, retires its nodes, and writes an unsigned revocation (the "removal") for the
 * governors.
 *
 * The order matters: peers refuse a retired node, so this node is retired last, once a peer has all
 * the earlier changes. Every step can be repeated after an interruption. */
#include <inttypes.h>
#include <stdlib.h>

#include "node/cmd/catalogue/ingest/publisher_setup.h"
#include "node/cmd/node/dependants.h"
#include "node/cmd/node/peer_wait.h"
#include "node/cmd/node/withdraw.h"
#include "node/control/cli/cli.h"
#include "node/control/cli/output_files.h"
#include "node/control/cli/prompt.h"
#include "node/governance/governance.h"
#include "node/governance/identity.h"
#include "store/core/ledger/decisions/numbers.h"
#include "store/core/ledger/ledger.h"

enum { DEFAULT_WAIT_MS = 60 * 1000 };

struct input {
    struct fc_publisher_options key;
    const char *out, *reason;
    uint64_t wait_ms;
    bool yes;
    struct fc_force force;
};

static const struct fc_option options[] = {
    {"yes", 'y', nullptr, "Do not ask for confirmation", FC_FLAG(yes)},
    FC_FORCE_OPTION("Accept the hazard unconfirmed. Without names: leave even if this cuts off "
                    "hosted participants or other nodes"),
    {"reason", 0, "TEXT", "Reason for the removal, visible to everyone", FC_TEXT(reason)},
    {"wait", 0, "TIME", "How long to wait for a peer at each step (default: 1m)",
     FC_DURATION(wait_ms)},
    {"out", 'o', "FILE",
     "Output file for the removal (default: removal-ID.fcr in the node's "
     "directory)",
     FC_TEXT(out)},
    FC_PUBLISHER_OPTIONS,
    {0}};

struct departure {
    struct fc_cli *cli;
    const struct input *input;
    struct fc_publisher publisher;
    struct fc_peer_wait wait;
    struct fc_ledger *ledger;
    struct fc_participant member; /* the participant that is leaving */
    struct fc_key this_node;
    /* Whether a peer must confirm each step. It is set by check_peer_reachable. */
    bool needs_peer;
    /* How many sources were paused, entries deleted and nodes retired. */
    uint64_t paused, deleted, retired;
};

/* Whether another participant runs a node other than this one. */
static bool has_other_nodes(const struct departure *departure)
{
    for (size_t i = 0; i < fc_ledger_node_count(departure->ledger); i++) {
        struct fc_node node;
        fc_ledger_node_at(departure->ledger, i, &node);
        if (!fc_hash_eq(&node.participant, &departure->member.id) &&
            !fc_key_eq(&node.key, &departure->this_node))
            return true;
    }
    return false;
}

/* Sets `needs_peer`, and fails if a peer is needed but none is connected. `entries` is the number
 * of entries left to delete. A peer is needed except in two cases:
 *
 * - no other participant runs a node;
 * - an earlier run has deleted all entries and retired all nodes, including this one, so that only
 *   the removal is left to write. */
static enum fc_exit check_peer_reachable(struct departure *departure, uint64_t entries)
{
    struct fc_participant owner;
    /* `is_members_node` is false once this node is retired. `is_withdrawn` means that the
     * participant has no entries and no nodes left. */
    bool is_members_node = fc_identity_by_node(departure->ledger, &departure->cli->home,
                                               &departure->this_node, &owner);
    bool is_withdrawn = entries == 0 && fc_ledger_participant_node_count(
                                            departure->ledger, &departure->member.id) == 0;
    departure->needs_peer = has_other_nodes(departure) && (is_members_node || !is_withdrawn);
    if (!departure->needs_peer)
        return FC_EXIT_OK;
    if (is_members_node && fc_client_running(departure->wait.client) &&
        fc_peer_wait_connection(&departure->wait, true) == FC_OK)
        return FC_EXIT_OK;

    const char *problem;
    if (!is_members_node)
        problem = "this node is not a member's node";
    else if (fc_client_running(departure->wait.client))
        problem = "this node has no peer";
    else
        problem = "this node is not running";
    fc_cli_warn(departure->cli,
                "%s, so no peer would learn of the deletion; nothing was changed. Check fedcat "
                "status, or ask the governors to run fedcat revoke --remove",
                problem);
    return FC_EXIT_BUSY;
}

/* Refuses to leave if others depend on the participant, unless --force is given. Then asks the user
 * for confirmation, unless --yes is given. */
static enum fc_exit confirm(struct departure *departure, uint64_t entries)
{
    struct fc_cli *cli = departure->cli;
    struct fc_ask ask;
    size_t nodes = fc_ledger_participant_node_count(departure->ledger, &departure->member.id);
    if (fc_dependants_warn(cli, departure->ledger, &departure->member.id, &departure->this_node) &&
        !departure->input->force.is_plain) {
        fc_cli_warn(
            cli, "others depend on this node; nothing was changed. To leave anyway, add --force");
        return FC_EXIT_REFUSED;
    }
    if (departure->input->yes)
        return FC_EXIT_OK;

    fprintf(
        stderr, "This deletes %" PRIu64 " %s of %s on every node, and retires its %zu node%s.\n",
        entries, fc_cli_entries(entries), departure->publisher.name, nodes, nodes == 1 ? "" : "s");
    fc_ask_begin(&ask, cli);
    bool agreed = fc_ask_yes(&ask, "Leave the federation", false);
    fc_ask_finish(&ask);
    if (!agreed)
        fc_cli_warn(cli, "nothing was changed%s", ask.terminal ? "" : "; to confirm, add --yes");
    return agreed ? FC_EXIT_OK : FC_EXIT_USAGE;
}

/* Waits until a peer has all changes so far, and checks that the feed is still empty. */
static enum fc_exit wait_for_peer(struct departure *departure)
{
    uint64_t entries = 0;
    enum fc_err err = FC_OK;
    if (departure->needs_peer)
        err = fc_peer_wait_replicated(&departure->wait);
    if (err == FC_OK)
        err = fc_withdraw_count_entries(&departure->publisher, &entries);
    if (err == FC_OK && entries == 0)
        return FC_EXIT_OK;

    if (err == FC_OK)
        fc_cli_warn(departure->cli,
                    "entries were published meanwhile: stop whatever publishes for %s, "
                    "and run this command again",
                    departure->publisher.name);
    else if (err == FC_E_AGAIN)
        fc_cli_warn(departure->cli,
                    "the entries are deleted here, but no peer has confirmed that yet: "
                    "keep the node running, and run this command again");
    else
        return fc_client_fail(departure->cli, departure->wait.client, err,
                              "cannot compare with a peer");
    return FC_EXIT_PARTLY;
}

/* Gets the secret feed key. The publisher has it open if this process signs (`own`); otherwise it
 * is an unprotected key in keys/. */
static enum fc_exit open_feed_key(struct departure *departure, struct fc_keyfile *key)
{
    char **names = nullptr, *path = nullptr;
    size_t count = 0;
    if (departure->publisher.own) {
        *key = departure->publisher.key.key;
        return FC_EXIT_OK;
    }

    const struct fc_home *home = &departure->cli->home;
    enum fc_err err = fc_home_keys(home, "feed", &names, &count);
    for (size_t i = 0; i < count && err == FC_OK && !path; i++) {
        struct fc_key public_key = fc_identity_key(home, "feed", names[i]);
        if (fc_key_eq(&public_key, &departure->publisher.feed_key))
            err = fc_home_key_path(home, "feed", names[i], &path);
    }
    if (err == FC_OK)
        err = path ? fc_keyfile_open(path, fc_span(nullptr, 0), key) : FC_E_MISSING;
    fc_home_names_free(names, count);
    free(path);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(departure->cli, err, "the feed key");
}

/* Retires only this node if `this_node` is true, and otherwise all the participant's other
 * nodes. */
static enum fc_exit retire_selected(struct departure *departure, bool this_node)
{
    struct fc_keyfile feed = {};
    enum fc_exit status = open_feed_key(departure, &feed);
    size_t count = fc_ledger_participant_node_count(departure->ledger, &departure->member.id);
    for (size_t i = 0; i < count && status == FC_EXIT_OK; i++) {
        struct fc_node node;
        fc_ledger_participant_node_at(departure->ledger, &departure->member.id, i, &node);
        if (fc_key_eq(&node.key, &departure->this_node) != this_node)
            continue;
        status = fc_withdraw_node(departure->cli, &departure->publisher, &feed, departure->ledger,
                                  &departure->member.certificate->certificate, &node);
        if (status == FC_EXIT_OK)
            departure->retired++;
    }
    fc_keyfile_wipe(&feed);
    return status;
}

/* Retires the participant's other nodes, waits until a peer knows of that, and then retires this
 * node. This node goes last, because peers refuse it from then on. */
static enum fc_exit retire_nodes(struct departure *departure)
{
    enum fc_exit status = retire_selected(departure, false);
    uint64_t others_retired = departure->retired;
    if (status == FC_EXIT_OK && others_retired > 0)
        status = wait_for_peer(departure);
    if (status == FC_EXIT_OK)
        status = retire_selected(departure, true);
    /* If this node was just retired, wait for the peers to disconnect, which shows that they have
     * received the retirement. */
    if (status != FC_EXIT_OK || departure->retired == others_retired || !departure->needs_peer ||
        fc_peer_wait_connection(&departure->wait, false) == FC_OK)
        return status;
    fc_cli_warn(departure->cli,
                "peers are still connected and may not know that this node is retired: "
                "keep it running until the governors have signed the removal");
    return FC_EXIT_OK;
}

/* Writes the unsigned revocation. `g` numbers the participant's certificates, and the revocation
 * covers all of them so far. */
static enum fc_exit write_removal(struct departure *departure, const struct fc_held *charter,
                                  const char *path)
{
    const struct fc_revocation removal = {
        .federation = departure->member.certificate->certificate.federation,
        .charter = charter->record.hash,
        .participant = departure->member.id,
        .g = fc_ledger_last_g(departure->ledger, &departure->member.id),
        .mode = FC_REVOKE_REMOVE,
        .reason = fc_span_str(departure->input->reason)};
    struct fc_buf body = {}, record = {};
    enum fc_err err = fc_revocation_body(&removal, &body);
    if (err == FC_OK)
        err = fc_record_write(FC_RECORD_REVOCATION, fc_buf_span(&body), nullptr, 0, &record);
    if (err == FC_OK)
        err = fc_output_write(departure->cli, departure->ledger, path, fc_buf_span(&record), 0644);
    fc_buf_finish(&body);
    fc_buf_finish(&record);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(departure->cli, err, "%s", path);
}

/* `path` is NULL if the governors have removed the participant already. */
static enum fc_exit report(const struct departure *departure, const char *path)
{
    if (departure->cli->json) {
        struct fc_json *json = fc_json_create();
        fc_json_object(json, nullptr);
        fc_json_hash(json, "participant", &departure->member.id);
        fc_json_uint(json, "sources_paused", departure->paused);
        fc_json_uint(json, "deleted", departure->deleted);
        fc_json_bool(json, "confirmed_by_peer", departure->needs_peer);
        fc_json_uint(json, "nodes_retired", departure->retired);
        fc_json_text(json, "file", path);
        fc_json_end(json);
        return fc_cli_print_json(departure->cli, json);
    }
    if (!path) {
        printf("%s has already been removed by the governors.\n", departure->publisher.name);
        return FC_EXIT_OK;
    }
    printf("%s has left.\n  sources paused   %" PRIu64 "\n  entries deleted  %" PRIu64
           "%s\n  nodes retired    %" PRIu64 "\nSend %s to a governor, who signs it with fedcat "
           "review FILE.\n",
           departure->publisher.name, departure->paused, departure->deleted,
           departure->needs_peer ? ", confirmed by a peer" : "", departure->retired, path);
    return FC_EXIT_OK;
}

static enum fc_exit leave(struct departure *departure, const char *path)
{
    enum fc_exit status = FC_EXIT_OK;
    uint64_t entries = 0;
    const struct fc_held *charter =
        fc_governance_charter(departure->cli, departure->ledger, &status);
    if (!charter)
        return status;
    enum fc_err err = fc_withdraw_count_entries(&departure->publisher, &entries);
    if (err != FC_OK)
        return fc_client_fail(departure->cli, departure->wait.client, err,
                              departure->publisher.name);

    status = confirm(departure, entries);
    if (status == FC_EXIT_OK)
        status = check_peer_reachable(departure, entries);
    if (status == FC_EXIT_OK)
        status = fc_withdraw_sources(departure->cli, &departure->publisher,
                                     departure->input->wait_ms, &departure->paused);
    if (status == FC_EXIT_OK)
        status = fc_withdraw_entries(departure->cli, &departure->publisher, &departure->deleted);
    if (status == FC_EXIT_OK)
        status = wait_for_peer(departure);
    if (status == FC_EXIT_OK)
        status = retire_nodes(departure);
    if (status == FC_EXIT_OK)
        status = write_removal(departure, charter, path);
    if (status != FC_EXIT_OK)
        return status;
    return report(departure, path);
}

static enum fc_exit leave_if_member(struct departure *departure)
{
    char name[32];
    const struct fc_held *revocation = departure->member.revocation;
    if (revocation && revocation->revocation.mode == FC_REVOKE_REMOVE)
        return report(departure, nullptr);
    if (revocation) {
        fc_cli_warn(departure->cli,
                    "the feed of %s is frozen and cannot be changed: ask the governors to "
                    "run fedcat revoke --remove",
                    departure->publisher.name);
        return FC_EXIT_REFUSED;
    }

    if (departure->input->out)
        return leave(departure, departure->input->out);
    snprintf(name, sizeof name, "removal-%.12s.fcr", fc_hex_of(&departure->member.id));
    char *path = fc_home_path(&departure->cli->home, name);
    enum fc_exit status =
        path ? leave(departure, path) : fc_cli_fail(departure->cli, FC_E_NOMEM, "%s", name);
    free(path);
    return status;
}

static enum fc_exit run(struct fc_cli *cli, struct fc_client *client, void *ctx)
{
    const struct input *input = ctx;
    struct departure departure = {
        .cli = cli, .input = input, .this_node = fc_identity_key(&cli->home, "node", "")};
    enum fc_exit status = fc_governance_text(cli, "--reason", input->reason);
    if (status != FC_EXIT_OK)
        return status;
    cli->accepts_unconfirmed = fc_force_has_unconfirmed(&input->force);
    if (fc_publisher_open(cli, client, &input->key, &departure.publisher) != FC_OK)
        return cli->status;

    departure.wait = (struct fc_peer_wait){client, departure.publisher.participant, input->wait_ms};
    status = fc_governance_from(cli, client, &departure.ledger);
    if (status == FC_EXIT_OK) {
        enum fc_err err = fc_ledger_participant(departure.ledger, &departure.publisher.participant,
                                                &departure.member);
        if (err == FC_OK)
            status = leave_if_member(&departure);
        else
            status = fc_cli_fail(cli, err, "%s", departure.publisher.name);
    }
    fc_ledger_destroy(departure.ledger);
    fc_publisher_close(&departure.publisher);
    return status;
}

const struct fc_command fc_command_leave = {
    .name = "leave",
    .summary = "Leave the federation: delete your entries, retire your nodes",
    .help = "The command asks for confirmation. It then pauses the participant's sources, deletes "
            "its entries, waits until a peer has received the deletion, and retires the "
            "participant's nodes. Finally, it writes a removal for the governors to sign.\n\n"
            "The node must be running. If the command is interrupted, run it again. If --as names "
            "a hosted participant, only that participant leaves, and the node stays in the "
            "federation.",
    .example = "fedcat leave --as alpha.example",
    .options = options,
    .input = &(struct input){.reason = "left at its own request", .wait_ms = DEFAULT_WAIT_MS},
    .work = run,
    .run = fc_client_run_command,
};
