/* `fedcat leave`: withdraws a participant from the federation. */
#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include "node/cmd/catalogue/ingest/publisher_setup.h"
#include "node/cmd/node/descriptor.h"
#include "node/cmd/node/peer_wait.h"
#include "node/control/cli/cli.h"
#include "node/control/cli/output_files.h"
#include "node/control/cli/prompt.h"
#include "node/governance/governance.h"
#include "node/governance/identity.h"
#include "node/state/sources/source.h"
#include "store/core/ledger/ledger.h"
#include "store/core/ledger/numbers.h"
#include "store/core/proof/proof.h"
#include "store/core/rules/section.h"

enum { DEFAULT_WAIT_MS = 60 * 1000 };

struct input {
    struct fc_publisher_options key;
    const char *out, *reason;
    uint64_t wait_ms;
    bool yes, force;
};

static const struct fc_option options[] = {
    {"yes", 'y', NULL, "Do not ask for confirmation", FC_FLAG(yes)},
    {"force", 0, NULL, "Leave even if this cuts off hosted participants or other nodes",
     FC_FLAG(force)},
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
    struct fc_participant member;
    struct fc_key this_node;
    /* A peer must confirm each step: other members run nodes, and this one may still reach them. */
    bool needs_peer;
    uint64_t paused, deleted, retired;
};

/* -- before anything changes ------------------------------------------------------------------- */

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

/* Sets `needs_peer`, and fails if a peer is needed but none is connected. A node that an earlier
 * run has retired needs none, because only the removal is left to write. */
static enum fc_exit check_peer_reachable(struct departure *departure, uint64_t entries)
{
    struct fc_participant owner;
    bool listed = fc_identity_by_node(departure->ledger, &departure->cli->home,
                                      &departure->this_node, &owner);
    bool done = entries == 0 &&
                fc_ledger_participant_node_count(departure->ledger, &departure->member.id) == 0;
    departure->needs_peer = has_other_nodes(departure) && (listed || !done);
    if (!departure->needs_peer)
        return FC_EXIT_OK;
    if (listed && fc_client_running(departure->wait.client) &&
        fc_peer_wait_connection(&departure->wait, true) == FC_OK)
        return FC_EXIT_OK;

    const char *problem;
    if (!listed)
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

/* Warns of each other participant that is hosted on this node. Returns true if there may be any. */
static bool warn_hosted(struct fc_cli *cli, const struct fc_ledger *ledger,
                        const struct fc_hash *leaver)
{
    char **names = NULL;
    size_t count = 0;
    bool found = false;
    if (fc_home_keys(&cli->home, "feed", &names, &count) != FC_OK) {
        fc_cli_warn(cli, "warning: cannot read keys/ to check for hosted participants");
        return true;
    }
    for (size_t i = 0; i < count; i++) {
        struct fc_participant hosted;
        if (!fc_identity_by_name(ledger, &cli->home, names[i], &hosted) || hosted.revocation ||
            fc_hash_eq(&hosted.id, leaver))
            continue;
        struct fc_span name = hosted.certificate->certificate.name;
        fc_cli_warn(
            cli,
            "warning: \"%.*s\" is hosted on this node and could no longer publish: move it "
            "to another node, or first run fedcat leave --as %s and have its removal signed",
            (int)name.len, (const char *)name.data, names[i]);
        found = true;
    }
    fc_home_names_free(names, count);
    return found;
}

static void warn_governors(struct fc_cli *cli, const struct fc_ledger *ledger)
{
    const struct fc_held *charter = fc_ledger_charter(ledger, NULL);
    char **names = NULL;
    size_t count = 0;
    if (!charter || fc_home_keys(&cli->home, "governor", &names, &count) != FC_OK)
        return;
    for (size_t i = 0; i < count; i++) {
        struct fc_key key = fc_identity_key(&cli->home, "governor", names[i]);
        if (fc_proof_governs(&charter->charter, &key))
            fc_cli_warn(cli,
                        "warning: keys/governor-%s.key is a current governor's key: keep it until "
                        "that governor is replaced (fedcat charter rotate)",
                        names[i]);
    }
    fc_home_names_free(names, count);
}

/* Warns and returns true if the leaver runs all the hubs that other nodes rely on. */
static bool warn_hubs(struct fc_cli *cli, const struct fc_ledger *ledger,
                      const struct fc_hash *leaver)
{
    size_t own_hubs = 0, other_hubs = 0, other_nodes = 0;
    for (size_t i = 0; i < fc_ledger_node_count(ledger); i++) {
        struct fc_node node;
        fc_ledger_node_at(ledger, i, &node);
        bool own = fc_hash_eq(&node.participant, leaver);
        bool is_hub = node.endpoint_count > 0;
        if (own && is_hub)
            own_hubs++;
        if (!own && is_hub)
            other_hubs++;
        if (!own)
            other_nodes++;
    }
    if (own_hubs == 0 || other_hubs > 0 || other_nodes == 0)
        return false;
    fc_cli_warn(cli, "warning: this participant runs the last hub, so the other nodes could no "
                     "longer connect: first have another member announce a public address");
    return true;
}

/* Warns of participants hosted on this node, of governors' keys in its home, and of the loss of the
 * last hub. Returns whether other participants would be cut off. */
static bool dependants_warn(struct fc_cli *cli, const struct fc_ledger *ledger,
                            const struct fc_hash *leaver, const struct fc_key *this_node)
{
    struct fc_participant owner;
    bool cut_off = warn_hubs(cli, ledger, leaver);
    if (!fc_identity_by_node(ledger, &cli->home, this_node, &owner) ||
        !fc_hash_eq(&owner.id, leaver))
        return cut_off;
    warn_governors(cli, ledger);
    return warn_hosted(cli, ledger, leaver) || cut_off;
}

static enum fc_exit confirm(struct departure *departure, uint64_t entries)
{
    struct fc_cli *cli = departure->cli;
    struct fc_ask ask;
    size_t nodes = fc_ledger_participant_node_count(departure->ledger, &departure->member.id);
    if (dependants_warn(cli, departure->ledger, &departure->member.id, &departure->this_node) &&
        !departure->input->force) {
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

/* -- the steps --------------------------------------------------------------------------------- */

enum { POLL_MS = 200, DELETES_PER_DELTA = 512 /* with the longest keys, these fit one delta */ };

static bool publishes_to(struct fc_cli *cli, const struct fc_publisher *publisher,
                         const struct fc_source *source)
{
    const struct fc_publisher_options as = {.as = source->as[0] ? source->as : NULL};
    struct fc_keyfile key;
    struct fc_hash id;
    char *path = NULL;
    bool has_key_file =
        fc_publisher_key_path(cli, &as, &path) == FC_OK && fc_keyfile_read(path, &key) == FC_OK;
    free(path);
    if (has_key_file)
        return fc_key_eq(&key.public_key, &publisher->feed_key);
    return as.as && fc_client_find_participant(cli, publisher->client, as.as, &id) == FC_OK &&
           fc_hash_eq(&id, &publisher->participant);
}

/* Waits until no harvest holds the source's lock. Returns false on a timeout. */
static bool wait_until_idle(const struct fc_home *home, const char *name, uint64_t timeout_ms)
{
    char *path = fc_source_path(home, name, "lock");
    int fd = path ? open(path, O_RDONLY | O_CLOEXEC) : -1;
    free(path);
    if (fd < 0)
        return true;
    bool idle = flock(fd, LOCK_EX | LOCK_NB) == 0;
    for (uint64_t waited_ms = 0; !idle && waited_ms < timeout_ms; waited_ms += POLL_MS) {
        usleep(POLL_MS * 1000);
        idle = flock(fd, LOCK_EX | LOCK_NB) == 0;
    }
    close(fd);
    return idle;
}

/* Pauses the sources that publish to the feed, and waits for their running harvests. */
static enum fc_exit withdraw_sources(struct fc_cli *cli, const struct fc_publisher *publisher,
                                     uint64_t timeout_ms, uint64_t *paused)
{
    struct fc_source *sources = NULL;
    size_t count = 0;
    enum fc_err err = fc_source_list(&cli->home, &sources, &count);
    enum fc_exit status = err == FC_OK ? FC_EXIT_OK : fc_cli_fail(cli, err, "sources");
    for (size_t i = 0; i < count && status == FC_EXIT_OK; i++) {
        struct fc_source *source = &sources[i];
        if (!publishes_to(cli, publisher, source))
            continue;
        if (!source->paused)
            (*paused)++;
        fc_source_pause(source);
        err = fc_source_write(&cli->home, source, false);
        if (err != FC_OK) {
            status = fc_cli_fail(cli, err, "cannot pause the source %s", source->name);
        } else if (!wait_until_idle(&cli->home, source->name, timeout_ms)) {
            fc_cli_warn(cli, "the source %s is still being harvested: run this command again later",
                        source->name);
            status = FC_EXIT_BUSY;
        }
    }
    free(sources);
    return status;
}

struct key_list {
    struct fc_buf bytes; /* packed strings */
    uint64_t count;
};

/* The node would publish a part of the federation's rules again if it were deleted. */
static bool carries_rules(const struct fc_message_entry *entry)
{
    struct fc_hash piece;
    return fc_carrier_piece(entry->entry.key, &piece);
}

static enum fc_err count_entry(void *ctx, const struct fc_message_entry *entry)
{
    uint64_t *count = ctx;
    if (!carries_rules(entry))
        (*count)++;
    return FC_OK;
}

/* Counts the feed's entries, except those that carry the federation's rules. Prints nothing. */
static enum fc_err withdraw_count(const struct fc_publisher *publisher, uint64_t *count)
{
    *count = 0;
    return fc_client_entries_all(publisher->client, &publisher->participant, count_entry, count);
}

static enum fc_err collect_key(void *ctx, const struct fc_message_entry *entry)
{
    struct key_list *keys = ctx;
    if (carries_rules(entry))
        return FC_OK;
    fc_pack_bin(&keys->bytes, entry->entry.key);
    keys->count++;
    return fc_buf_check(&keys->bytes);
}

static enum fc_err delete_keys(struct fc_publisher *publisher, const struct key_list *keys,
                               uint64_t *deleted)
{
    struct fc_op *ops = calloc(DELETES_PER_DELTA, sizeof *ops);
    struct fc_unpack in;
    uint32_t count = 0;
    enum fc_err err = ops ? FC_OK : FC_E_NOMEM;
    fc_unpack_init(&in, fc_buf_span(&keys->bytes));
    for (uint64_t i = 0; i < keys->count && err == FC_OK; i++) {
        struct fc_span key = fc_unpack_bin(&in, FC_KEY_BYTES_MAX);
        ops[count++] =
            (struct fc_op){.kind = FC_OP_DELETE, .key = key, .key_hash = fc_key_hash(key)};
        if (count < DELETES_PER_DELTA && count < publisher->ops_max && i + 1 < keys->count)
            continue;
        err = fc_publisher_send_all(publisher, ops, count, deleted);
        count = 0;
    }
    free(ops);
    return err;
}

/* Deletes the feed's entries, except those that carry the federation's rules, and adds their number
 * to `*deleted`. */
static enum fc_exit withdraw_entries(struct fc_cli *cli, struct fc_publisher *publisher,
                                     uint64_t *deleted)
{
    struct key_list keys = {0};
    publisher->forces = true;
    enum fc_err err =
        fc_client_entries_all(publisher->client, &publisher->participant, collect_key, &keys);
    if (err == FC_OK)
        err = delete_keys(publisher, &keys, deleted);
    fc_buf_finish(&keys.bytes);
    return err == FC_OK ? FC_EXIT_OK
                        : fc_client_fail(cli, publisher->client, err, "cannot delete the entries");
}

/* Retires a node of the participant; `feed` is its open feed key. */
static enum fc_exit withdraw_node(struct fc_cli *cli, const struct fc_publisher *publisher,
                                  const struct fc_keyfile *feed, const struct fc_ledger *ledger,
                                  const struct fc_certificate *certificate,
                                  const struct fc_node *node)
{
    const struct fc_descriptor descriptor = {
        .node_key = node->key, .region = fc_span_str(""), .retired = true};
    struct fc_buf record = {0};
    struct fc_hash hash;
    enum fc_err err = fc_descriptor_sign(ledger, certificate, &descriptor, &feed->sign, &record);
    if (err == FC_OK)
        err = fc_client_submit_record(publisher->client, fc_buf_span(&record), &hash);
    fc_buf_finish(&record);
    return err == FC_OK ? FC_EXIT_OK
                        : fc_client_fail(cli, publisher->client, err, "cannot retire a node");
}

/* Waits until a peer has all changes so far, and checks that the feed is still empty. */
static enum fc_exit wait_for_peer(struct departure *departure)
{
    uint64_t entries = 0;
    enum fc_err err = departure->needs_peer ? fc_peer_wait_replicated(&departure->wait) : FC_OK;
    if (err == FC_OK)
        err = withdraw_count(&departure->publisher, &entries);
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
    else if (err == FC_E_FORMAT)
        fc_cli_warn(departure->cli,
                    "the node runs an older release: restart it, and run this command again");
    else
        return fc_client_fail(departure->cli, departure->wait.client, err,
                              "cannot compare with a peer");
    return FC_EXIT_PARTLY;
}

/* The publisher has opened the key already, unless the node signs with it. */
static enum fc_exit open_feed_key(struct departure *departure, struct fc_keyfile *key)
{
    char **names = NULL, *path = NULL;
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
        err = path ? fc_keyfile_open(path, fc_span(NULL, 0), key) : FC_E_MISSING;
    fc_home_names_free(names, count);
    free(path);
    return err == FC_OK ? FC_EXIT_OK : fc_cli_fail(departure->cli, err, "the feed key");
}

/* Retires either this node or the participant's others. */
static enum fc_exit retire_selected(struct departure *departure, bool this_node)
{
    struct fc_keyfile feed = {0};
    enum fc_exit status = open_feed_key(departure, &feed);
    size_t count = fc_ledger_participant_node_count(departure->ledger, &departure->member.id);
    for (size_t i = 0; i < count && status == FC_EXIT_OK; i++) {
        struct fc_node node;
        fc_ledger_participant_node_at(departure->ledger, &departure->member.id, i, &node);
        if (fc_key_eq(&node.key, &departure->this_node) != this_node)
            continue;
        status = withdraw_node(departure->cli, &departure->publisher, &feed, departure->ledger,
                               &departure->member.certificate->certificate, &node);
        if (status == FC_EXIT_OK)
            departure->retired++;
    }
    fc_keyfile_wipe(&feed);
    return status;
}

/* This node goes last, because the peers then refuse it. */
static enum fc_exit retire_nodes(struct departure *departure)
{
    enum fc_exit status = retire_selected(departure, false);
    uint64_t others = departure->retired;
    if (status == FC_EXIT_OK && others > 0)
        status = wait_for_peer(departure);
    if (status == FC_EXIT_OK)
        status = retire_selected(departure, true);
    if (status != FC_EXIT_OK || departure->retired == others || !departure->needs_peer ||
        fc_peer_wait_connection(&departure->wait, false) == FC_OK)
        return status;
    fc_cli_warn(departure->cli,
                "peers are still connected and may not know that this node is retired: "
                "keep it running until the governors have signed the removal");
    return FC_EXIT_OK;
}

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
    struct fc_buf body = {0}, record = {0};
    enum fc_err err = fc_revocation_body(&removal, &body);
    if (err == FC_OK)
        err = fc_record_write(FC_RECORD_REVOCATION, fc_buf_span(&body), NULL, 0, &record);
    if (err == FC_OK)
        err = fc_output_write(departure->cli, departure->ledger, path, fc_buf_span(&record), 0644);
    fc_buf_finish(&body);
    fc_buf_finish(&record);
    return err == FC_OK ? FC_EXIT_OK : fc_cli_fail(departure->cli, err, "%s", path);
}

/* -- the command ------------------------------------------------------------------------------- */

/* `path` is NULL if the governors have removed the participant already. */
static enum fc_exit report(const struct departure *departure, const char *path)
{
    if (departure->cli->json) {
        struct fc_json *json = fc_json_create();
        fc_json_object(json, NULL);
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
    enum fc_err err = withdraw_count(&departure->publisher, &entries);
    if (err != FC_OK)
        return fc_client_fail(departure->cli, departure->wait.client, err,
                              departure->publisher.name);

    status = confirm(departure, entries);
    if (status == FC_EXIT_OK)
        status = check_peer_reachable(departure, entries);
    if (status == FC_EXIT_OK)
        status = withdraw_sources(departure->cli, &departure->publisher, departure->input->wait_ms,
                                  &departure->paused);
    if (status == FC_EXIT_OK)
        status = withdraw_entries(departure->cli, &departure->publisher, &departure->deleted);
    if (status == FC_EXIT_OK)
        status = wait_for_peer(departure);
    if (status == FC_EXIT_OK)
        status = retire_nodes(departure);
    if (status == FC_EXIT_OK)
        status = write_removal(departure, charter, path);
    return status == FC_EXIT_OK ? report(departure, path) : status;
}

static enum fc_exit leave_if_member(struct departure *departure)
{
    char name[32];
    const struct fc_held *revocation = departure->member.revocation;
    if (revocation && revocation->revocation.mode == FC_REVOKE_REMOVE)
        return report(departure, NULL);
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
    .help =
        "After confirmation, pauses the participant's sources, deletes its entries, waits until "
        "a peer has the deletion, retires its nodes and writes a removal for the governors to "
        "sign. The node must be running. If the command is interrupted, run it again. With "
        "--as, a hosted participant leaves and the node stays.",
    .example = "fedcat leave --as alpha.example",
    .options = options,
    .input = &(struct input){.reason = "left at its own request", .wait_ms = DEFAULT_WAIT_MS},
    .work = run,
    .run = fc_client_run_command,
};
