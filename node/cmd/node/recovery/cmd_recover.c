#include <stdlib.h>
#include <string.h>

#include "node/cmd/catalogue/groups/after_recovery.h"
#include "node/cmd/catalogue/groups/missing_keys.h"
#include "node/control/cli/client_status.h"
#include "node/control/cli/confirmation.h"
#include "node/cmd/node/peer_wait.h"
#include "node/cmd/node/recovery/internal.h"
#include "node/cmd/node/recovery/recovery_losses.h"
#include "node/control/cli/cli.h"
#include "node/control/cli/key_report.h"
#include "node/control/cli/output_files.h"
#include "node/control/cli/passphrase.h"
#include "node/governance/governance.h"
#include "node/governance/member_client.h"
#include "node/state/config/config.h"
#include "node/state/home/foreign_heads.h"
#include "node/state/home/key_traces.h"
#include "node/state/home/node_operator.h"
#include "node/state/home/restored.h"
#include "node/state/home/submissions.h"
#include "store/core/ledger/imposed.h"
#include "store/core/ledger/ledger.h"
#include "store/util/append.h"
#include "store/util/os/file.h"

enum { VIA_OPTIONS = 16, WAIT_MS = 30 * 1000 };

/* `recover`: the recovery key opens a new incarnation of the feed under a new feed key. */
struct input {
    const char *participant, *recovery, *name, *feed, *out;
    const char *via[VIA_OPTIONS];
    uint32_t via_count;
    uint64_t wait_ms;
    bool seal, stolen, dry_run;
};

static const struct fc_option options[] = {
    {"recovery", 0, "KEY", "The recovery key: a file, a folder that has it, or a name in keys/",
     FC_TEXT(recovery)},
    {"name", 'n', "NAME",
     "Name of the new feed key in keys/ (default: that of the key it replaces)", FC_TEXT(name)},
    {"feed", 0, "FILE", "Use this feed key instead of creating one", FC_TEXT(feed)},
    {"seal", 's', NULL, "Protect the new feed key with a passphrase", FC_FLAG(seal)},
    {"stolen", 0, NULL, "The old key was stolen: also withdraw the reading key, and replace it",
     FC_FLAG(stolen)},
    {"out", 'o', "FILE", "Also write the recovery to this file", FC_TEXT(out)},
    {"via", 0, "URL", "Also submit the recovery to the member's node at this URL (may be repeated)",
     FC_TEXTS(via, via_count)},
    {"wait", 0, "DURATION",
     "Exit with status 3 unless a peer confirms the recovery within this time",
     FC_DURATION(wait_ms)},
    {"dry-run", 0, NULL, "Only list what a recovery would discard, revert or bring back",
     FC_FLAG(dry_run)},
    FC_ARGUMENT(participant, "missing argument: a participant's id, id prefix or name"),
    {0}};

static void check(struct argp_state *state)
{
    const struct input *input = state->input;
    for (uint32_t i = 0; i < input->via_count; i++)
        if (!fc_member_is_url(input->via[i]))
            argp_error(state, "--via: expected a URL such as https://node.example");
}

/* Whether a new key may go by that name: it is free, or what lies there is the key that is
 * replaced, or no key at all. Never puts another participant's key away. */
static bool may_take(const struct fc_cli *cli, const char *name, const struct fc_key *replaced)
{
    struct fc_keyfile file;
    char *path = NULL;
    enum fc_err err = fc_home_key_path(&cli->home, "feed", name, &path);
    if (err == FC_OK)
        err = fc_keyfile_read(path, &file);
    free(path);
    return err == FC_E_MISSING || err == FC_E_FORMAT ||
           (err == FC_OK && fc_key_eq(&file.public_key, replaced));
}

/* The name the replaced key has in keys/, or NULL; on the heap. */
static char *name_of(const struct fc_cli *cli, const struct fc_key *replaced)
{
    char **names = NULL, *found = NULL;
    size_t count = 0;
    if (fc_home_keys(&cli->home, "feed", &names, &count) != FC_OK)
        count = 0;
    for (size_t i = 0; i < count && !found; i++) {
        struct fc_keyfile file;
        char *path = NULL;
        if (fc_home_key_path(&cli->home, "feed", names[i], &path) == FC_OK &&
            fc_keyfile_read(path, &file) == FC_OK && fc_key_eq(&file.public_key, replaced))
            found = strdup(names[i]);
        free(path);
    }
    fc_home_names_free(names, count);
    return found;
}

/* The key in keys/ that a recovery replaces. If the governors have set the standing one, it is the
 * participant's latest key that is here. */
static struct fc_key replaced_key(const struct fc_cli *cli, const struct fc_ledger *ledger,
                                  const struct fc_certificate *draft)
{
    struct fc_key found = draft->feed_key;
    const struct fc_held *held;
    if (!fc_ledger_has_foreign_keys(ledger, &draft->participant))
        return found;
    for (size_t i = 0; (held = fc_ledger_certificate_at(ledger, &draft->participant, i)); i++) {
        char *name = name_of(cli, &held->certificate.feed_key);
        const bool is_here = name != NULL;
        free(name);
        if (is_here)
            found = held->certificate.feed_key;
        if (is_here && fc_key_eq(&found, &draft->feed_key))
            break;
    }
    return found;
}

static enum fc_exit adopt_foreign_heads(struct fc_cli *cli, const struct fc_ledger *ledger,
                                        const struct fc_hash *participant)
{
    enum fc_err err = fc_foreign_heads_adopt(&cli->home, ledger, participant);
    return err == FC_OK ? FC_EXIT_OK : fc_cli_fail(cli, err, "%s/marks", cli->home.path);
}

/* The name that a key had here before it was lost, on the heap; or NULL. */
static char *former_name_of(const struct fc_cli *cli, const struct fc_key *key)
{
    struct fc_key_trace *traces = NULL;
    size_t count = 0;
    char *name = NULL;
    const enum fc_err err = fc_key_traces_list(&cli->home, &traces, &count);
    for (size_t i = 0; err == FC_OK && i < count && !name; i++)
        if (fc_key_eq(&traces[i].key, key))
            name = strdup(traces[i].name);
    free(traces);
    return name;
}

/* An interrupted run may have certified its key without giving it its final name. */
static enum fc_exit install_interrupted_key(struct fc_cli *cli, const struct fc_ledger *ledger,
                                            const struct fc_hash *id)
{
    struct fc_participant owner;
    enum fc_err err = fc_ledger_participant(ledger, id, &owner);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "cannot find the participant");
    const struct fc_certificate *current = &owner.certificate->certificate;
    char *name = name_of(cli, &current->feed_key);
    enum fc_exit status = FC_EXIT_OK;
    if (name)
        status = fc_recovery_key_resume(cli, name, current->incarnation);
    free(name);
    return status;
}

static enum fc_exit choose_name(struct fc_cli *cli, struct input *input,
                                const struct fc_key *replaced, char **owned)
{
    if (input->feed)
        return FC_EXIT_OK;
    if (!input->name) {
        *owned = name_of(cli, replaced);
        if (!*owned && strchr(input->recovery, '/'))
            *owned = former_name_of(cli, replaced);
        /* Its recovery key's name says whose it is when the feed key itself is gone. */
        input->name = *owned ? *owned : strchr(input->recovery, '/') ? NULL : input->recovery;
    }
    if (input->name && may_take(cli, input->name, replaced))
        return FC_EXIT_OK;
    if (input->name)
        fc_cli_warn(cli,
                    "keys/feed-%s.key is not the key being replaced; choose a name for the new key "
                    "with --name",
                    input->name);
    else
        fc_cli_warn(cli, "the key being replaced is not on this node; choose a name for the new "
                         "key with --name");
    return FC_EXIT_USAGE;
}

/* A key made elsewhere; `key` is the one it replaces. */
static enum fc_exit given_feed_key(struct fc_cli *cli, const char *path, struct fc_key *key)
{
    struct fc_keyfile file;
    enum fc_err err = fc_keyfile_read(path, &file);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s", path);
    if (file.kind != FC_KEY_FEED) {
        fc_cli_warn(cli, "%s is a %s key, not a feed key", path, fc_key_kind_name(file.kind));
        return FC_EXIT_USAGE;
    }
    if (fc_key_eq(&file.public_key, key)) {
        fc_cli_warn(cli,
                    "%s is the feed's current key; recovery needs a new one (fedcat key new feed)",
                    path);
        return FC_EXIT_USAGE;
    }
    *key = file.public_key;
    return FC_EXIT_OK;
}

static enum fc_exit issue(struct fc_cli *cli, const struct input *input,
                          const struct fc_certificate *certificate,
                          const struct fc_keyfile *recovery, struct fc_buf *record)
{
    enum fc_exit status = fc_recovery_sign(cli, certificate, recovery, record);
    if (status == FC_EXIT_OK && input->out) {
        enum fc_err err = fc_output_write(cli, NULL, input->out, fc_buf_span(record), 0644);
        status = err == FC_OK ? FC_EXIT_OK : fc_cli_fail(cli, err, "%s", input->out);
    }
    if (status == FC_EXIT_OK)
        status = fc_governance_submit(cli, fc_buf_span(record), NULL);
    struct fc_record parsed;
    if (status == FC_EXIT_OK && fc_record_parse(fc_buf_span(record), &parsed) == FC_OK) {
        if (cli->json) {
            struct fc_json *json = fc_json_create();
            fc_record_json(json, NULL, &parsed, NULL);
            status = fc_cli_print_json(cli, json);
        } else {
            printf("incarnation %u of the feed is open: the next publish signs with the new key\n",
                   certificate->incarnation);
        }
    }
    return status;
}

/* Handover, the end of `recover`. A recovery has no effect until another node has it, and peers
 * refuse this node if a thief has retired it with the old key. So the new key signs for the
 * nodes that stay, and all these records go to a peer, to a member's page, or into a file. */

struct fc_handover {
    const struct fc_ledger *ledger; /* from before the recovery */
    const struct fc_certificate *recovery;
    struct fc_span record; /* the signed recovery, which this node has stored */
    const char *key_path;  /* of the new feed key */
    const char *key_name;  /* in keys/; NULL: it is elsewhere */
    bool withdrew;         /* the reading key, in a version that only a running node passes on */
    const char *const *via;
    uint32_t via_count;
    uint64_t wait_ms; /* for a peer's confirmation */
    bool strict; /* without one, fail even if this node is a member and will broadcast it later */
};

struct situation {
    struct fc_key node_key;
    bool running;
    bool member;     /* the ledger listed this node */
    bool operates;   /* the participant is its operator */
    bool own;        /* and is not revoked */
    size_t siblings; /* the participant's nodes, except this one */
    size_t foreign;  /* other participants' nodes, except this one */
};

static enum fc_exit assess(struct fc_cli *cli, const struct fc_handover *handover,
                           struct situation *out)
{
    const struct fc_ledger *ledger = handover->ledger;
    const struct fc_hash *id = &handover->recovery->participant;
    struct fc_client *client = NULL;
    struct fc_client_status status;
    struct fc_participant owner;
    struct fc_node node;
    if (fc_client_open(cli, &client) != FC_OK)
        return cli->status;
    enum fc_err err = fc_client_status(client, &status);
    enum fc_exit result = err == FC_OK ? FC_EXIT_OK : fc_client_fail(cli, client, err, "status");
    fc_client_close(client);
    if (err != FC_OK)
        return result;
    out->node_key = status.node_key;
    out->running = status.running;
    out->member = fc_ledger_node(ledger, &out->node_key, &node) == FC_OK;
    out->operates = fc_node_operator(&cli->home, ledger, &out->node_key, &owner) && fc_hash_eq(&owner.id, id);
    out->own = out->operates && !owner.revocation;
    out->siblings = fc_ledger_participant_node_count(ledger, id) - (out->member && out->own);
    out->foreign = fc_ledger_node_count(ledger) - out->member - out->siblings;
    return FC_EXIT_OK;
}

/* A key that was made elsewhere may not open here, which matters only if this node needs it. */
static enum fc_exit announce(struct fc_cli *cli, const struct fc_handover *handover,
                             const struct fc_config *config, const struct situation *now,
                             struct fc_buf *records)
{
    struct fc_kept_nodes kept = {.config = config,
                                 .participant = handover->recovery->participant,
                                 .key_path = handover->key_path,
                                 .key_name = handover->key_name,
                                 .self = now->operates ? &now->node_key : NULL};
    if (fc_client_open(cli, &kept.client) != FC_OK)
        return cli->status;
    struct fc_ledger *ledger = NULL;
    enum fc_exit status = fc_governance_from(cli, kept.client, &ledger);
    if (status == FC_EXIT_OK)
        status = fc_kept_nodes_sign(cli, ledger, &kept, records);
    fc_ledger_destroy(ledger);
    fc_client_close(kept.client);
    return handover->key_name || (now->own && !now->member) ? status : FC_EXIT_OK;
}

/* One page at a time, so that a bad one does not keep the records from the others. */
static bool post(struct fc_cli *cli, const char *const *urls, uint32_t count,
                 struct fc_span records)
{
    bool accepted = false;
    for (uint32_t i = 0; i < count; i++) {
        struct fc_recovery_members members = {0};
        if (fc_members_open(&members, cli, &urls[i], 1, NULL) == FC_EXIT_OK &&
            fc_members_submit(&members, records))
            accepted = true;
        fc_members_close(&members);
    }
    return accepted;
}

/* The participant's other nodes may be a thief's, so they count only if there are no others. */
static bool peer_confirms(struct fc_cli *cli, const struct fc_handover *handover,
                          const struct situation *now)
{
    struct fc_peer_wait wait = {.timeout_ms = handover->wait_ms};
    if (!now->running || !now->member || fc_client_open(cli, &wait.client) != FC_OK)
        return false;
    if (now->foreign > 0)
        wait.except = handover->recovery->participant;
    bool confirmed = fc_peer_wait_replicated(&wait) == FC_OK;
    fc_client_close(wait.client);
    return confirmed;
}

static enum fc_exit leave_file(struct fc_cli *cli, const struct situation *now, bool strict,
                               struct fc_span records)
{
    char *path = fc_home_path(&cli->home, "recovery.fcr");
    enum fc_err err = path ? fc_output_write(cli, NULL, path, records, 0644) : FC_E_NOMEM;
    enum fc_exit status = strict || (now->own && !now->member) ? FC_EXIT_PARTLY : FC_EXIT_OK;
    fc_cli_warn(
        cli, "no other node is known to have the recovery, so the old key may still work there: %s",
        !now->member   ? "peers refuse this node"
        : now->running ? "no peer has confirmed it"
                       : "this node is stopped; start it");
    if (err == FC_OK)
        fc_cli_warn(cli,
                    "give %s to the operator of a running hub, who runs: fedcat review "
                    "recovery.fcr. Or run this "
                    "command again with --via URL, a member's page",
                    path);
    else
        status = fc_cli_fail(cli, err, "%s/recovery.fcr", cli->home.path);
    free(path);
    return status;
}

static enum fc_exit deliver(struct fc_cli *cli, const struct fc_handover *handover,
                            const struct fc_config *config, const struct situation *now,
                            struct fc_span records)
{
    const struct fc_config_governance *known = &config->governance;
    if (post(cli, handover->via, handover->via_count, records) ||
        now->siblings + now->foreign == 0 || peer_confirms(cli, handover, now) ||
        post(cli, (const char *const *)known->forward_to, known->forward_to_count, records))
        return FC_EXIT_OK;
    return leave_file(cli, now, handover->strict, records);
}

/* Nodes that a thief added can fill the certificate's quota. */
static enum fc_exit check_place(struct fc_cli *cli, const struct fc_key *node_key)
{
    struct fc_ledger *ledger = NULL;
    struct fc_node node;
    enum fc_exit status = fc_governance_open(cli, NULL, &ledger);
    if (status == FC_EXIT_OK && fc_ledger_node(ledger, node_key, &node) == FC_OK) {
        fc_cli_note(cli, "this node was retired, and is now announced again with the new key");
    } else if (status == FC_EXIT_OK) {
        fc_cli_warn(cli, "peers still refuse this node, because other nodes fill the operator's "
                         "quota. Drop those that are not yours (fedcat node drop), run fedcat "
                         "records -o FILE, and have a hub's operator run fedcat review FILE");
        status = FC_EXIT_PARTLY;
    }
    fc_ledger_destroy(ledger);
    return status;
}

/* Prints the outcome. FC_EXIT_PARTLY: there are other nodes, and none is known to have it. */
static enum fc_exit handover_run(struct fc_cli *cli, const struct fc_handover *handover)
{
    struct situation now = {0};
    struct fc_config *config = NULL;
    struct fc_buf records = {0};
    struct fc_error fault = {0};
    enum fc_exit status = assess(cli, handover, &now);
    if (status != FC_EXIT_OK)
        return status;
    enum fc_err err = fc_config_load(&cli->home, &config, &fault);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s/fedcat.yaml: %s", cli->home.path, fault.text);
    fc_buf_put(&records, handover->record);
    status = announce(cli, handover, config, &now, &records);
    if (status == FC_EXIT_OK && now.own && !now.member)
        status = check_place(cli, &now.node_key);
    /* The recovery goes out even if the announcement failed. */
    err = fc_buf_check(&records);
    enum fc_exit sent = err == FC_OK ? deliver(cli, handover, config, &now, fc_buf_span(&records))
                                     : fc_cli_fail(cli, err, "cannot collect the records");
    if (handover->withdrew && !now.running)
        fc_cli_warn(cli, "start the node now: until then, providers encrypt to the stolen key");
    fc_buf_finish(&records);
    fc_config_free(config);
    return status == FC_EXIT_OK ? sent : FC_EXIT_PARTLY;
}

static enum fc_exit hand_over(struct fc_cli *cli, const struct input *input,
                              const struct fc_ledger *ledger,
                              const struct fc_certificate *certificate, struct fc_span record)
{
    char *path = NULL;
    enum fc_exit status =
        input->feed ? FC_EXIT_OK : fc_cli_key_path(cli, "feed", input->name, &path);
    bool waits = input->wait_ms != UINT64_MAX;
    const struct fc_handover handover = {.ledger = ledger,
                                         .recovery = certificate,
                                         .record = record,
                                         .key_path = input->feed ? input->feed : path,
                                         .key_name = input->feed ? NULL : input->name,
                                         .withdrew = input->stolen,
                                         .via = input->via,
                                         .via_count = input->via_count,
                                         .wait_ms = waits ? input->wait_ms : WAIT_MS,
                                         .strict = waits || input->via_count > 0};
    if (status == FC_EXIT_OK)
        status = handover_run(cli, &handover);
    free(path);
    return status;
}

/* The floor would roll back every version that was published after the backup. */
static enum fc_exit check_current(struct fc_cli *cli, const struct fc_ledger *ledger)
{
    if (!fc_restored_pending(&cli->home) || fc_ledger_node_count(ledger) <= 1)
        return FC_EXIT_OK;
    fc_cli_warn(cli, "refused: this node was " FC_RESTORED_TEXT ", so recovering would roll back "
                     "newer versions. Run fedcat repair MEMBER-URL --recovery KEY, which "
                     "has peers accept the node and catches up first");
    return FC_EXIT_REFUSED;
}

/* Whether this node is known to hold every version: it signed them, is in sync, or is alone. */
static bool holds_all(struct fc_cli *cli, struct fc_client *client, const struct fc_ledger *ledger,
                      const struct fc_key *replaced)
{
    struct fc_client_status status;
    char *name = name_of(cli, replaced);
    bool signed_here = name != NULL;
    free(name);
    return !fc_restored_pending(&cli->home) && !fc_restored_accepted(&cli->home) &&
           (signed_here || fc_ledger_node_count(ledger) <= 1 ||
            (fc_client_status(client, &status) == FC_OK && status.in_sync_with > 0));
}

static enum fc_exit hold_groups(struct fc_cli *cli, const struct fc_ledger *ledger,
                                const struct fc_certificate *draft)
{
    struct fc_client *client = NULL;
    if (fc_client_open(cli, &client) != FC_OK)
        return cli->status;
    struct fc_json_value *keys = fc_client_report(client, FC_VERB_KEY_PROBLEMS);
    enum fc_exit status = fc_groups_before_recovery(
        cli, client, &draft->participant, holds_all(cli, client, ledger, &draft->feed_key), keys);
    fc_json_free(keys);
    fc_client_close(client);
    return status;
}

static enum fc_exit settle_groups(struct fc_cli *cli, const struct input *input,
                                  const struct fc_hash *id)
{
    const struct fc_publisher_options key = {.as = input->name, .key_file = input->feed};
    struct fc_client *client = NULL;
    if (fc_client_open(cli, &client) != FC_OK)
        return cli->status;
    enum fc_exit status =
        input->stolen ? fc_groups_withdraw_key(cli, client, id, &key) : FC_EXIT_OK;
    if (status == FC_EXIT_OK)
        status = fc_groups_resume(cli, client, id, &key);
    fc_gap_report_warn(cli, client, FC_GAP_READING_KEY_MISSING, FC_GAP_GROUPS_UNCONFIRMED);
    fc_client_close(client);
    return status;
}

/* The path of this key in a folder from `key export`, on the heap; or NULL. */
static char *find_in_folder(const char *folder, const struct fc_key *wanted)
{
    struct fc_directory files;
    char *path = NULL;
    if (fc_directory_list_if_any(folder, "*.key", &files) != FC_OK)
        return NULL;
    for (size_t i = 0; i < files.count && !path; i++) {
        struct fc_keyfile key;
        if (fc_keyfile_read(files.entries[i].path, &key) == FC_OK && fc_key_eq(&key.public_key, wanted))
            path = strdup(files.entries[i].path);
    }
    fc_directory_finish(&files);
    return path;
}

/* If --recovery names a folder that has the key, `input` then points to `*saved`, which the caller frees. */
static enum fc_exit open_recovery_key(struct fc_cli *cli, struct input *input,
                                      const struct fc_key *wanted, char **saved, struct fc_keyfile *key)
{
    *saved = find_in_folder(input->recovery, wanted);
    if (*saved)
        input->recovery = *saved;
    const enum fc_exit status = fc_governance_key(cli, "recovery", input->recovery, key);
    if (status == FC_EXIT_MISSING)
        fc_cli_warn(cli, "name the participant's saved recovery key with --recovery FILE");
    return status;
}

static enum fc_exit recover(struct fc_cli *cli, struct input *input, const struct fc_ledger *ledger,
                            const struct fc_hash *id, fc_version held,
                            const struct fc_recovery_losses *losses)
{
    struct fc_certificate next = {0};
    struct fc_keyfile recovery = {0};
    struct fc_buf record = {0}, passphrase = {0};
    char *name = NULL, *saved = NULL;
    enum fc_exit status = fc_recovery_draft(cli, ledger, id, held, 0, &next);
    if (status == FC_EXIT_OK)
        status = open_recovery_key(cli, input, &next.recovery_key, &saved, &recovery);
    if (status == FC_EXIT_OK && !fc_key_eq(&recovery.public_key, &next.recovery_key)) {
        fc_cli_warn(cli, "%s is not the recovery key in the certificate", input->recovery);
        status = FC_EXIT_REFUSED;
    }
    if (status == FC_EXIT_OK)
        status = install_interrupted_key(cli, ledger, id);
    if (status == FC_EXIT_OK) {
        const struct fc_key replaced = replaced_key(cli, ledger, &next);
        status = choose_name(cli, input, &replaced, &name);
    }
    if (status == FC_EXIT_OK)
        status = fc_recovery_losses_confirm(cli, losses);
    if (status == FC_EXIT_OK)
        status = hold_groups(cli, ledger, &next);
    fc_passphrase_keep(cli, &passphrase); /* of the new key, which signs several times */
    if (status == FC_EXIT_OK)
        status = input->feed ? given_feed_key(cli, input->feed, &next.feed_key)
                             : fc_recovery_key_create(cli, input->name, next.incarnation,
                                                      input->seal, &next.feed_key);
    if (status == FC_EXIT_OK)
        status = issue(cli, input, &next, &recovery, &record);
    if (status == FC_EXIT_OK && !input->feed)
        status = fc_recovery_key_install(cli, input->name, next.incarnation);
    fc_keyfile_wipe(&recovery);
    if (status == FC_EXIT_OK && input->stolen)
        status = adopt_foreign_heads(cli, ledger, id);
    if (status == FC_EXIT_OK) {
        bool settled = settle_groups(cli, input, id) == FC_EXIT_OK;
        status = hand_over(cli, input, ledger, &next, fc_buf_span(&record));
        status = status == FC_EXIT_OK && !settled ? FC_EXIT_PARTLY : status;
    }
    fc_passphrase_forget(cli);
    fc_buf_finish(&record);
    free(name);
    free(saved);
    return status;
}

/* Reads the records and the feed's version, which the survey may have advanced. */
static enum fc_exit read_feed(struct fc_cli *cli, const struct input *input,
                              const struct fc_hash *id, struct fc_ledger **ledger, fc_version *held)
{
    struct fc_client *client = NULL;
    struct fc_message_participant participant = {0};
    if (fc_client_open(cli, &client) != FC_OK)
        return cli->status;
    enum fc_exit status = fc_governance_from(cli, client, ledger);
    enum fc_err err = status == FC_EXIT_OK ? fc_client_participant(client, id, &participant) : FC_OK;
    if (err != FC_OK)
        status = fc_client_fail(cli, client, err, input->participant);
    fc_client_close(client);
    *held = participant.feed.version;
    return status;
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {.recovery = "operator", .wait_ms = UINT64_MAX};
    struct fc_client *client = NULL;
    struct fc_ledger *ledger = NULL;
    struct fc_hash id = {{0}};
    struct fc_recovery_losses losses = {0};
    fc_version held = 0;
    struct fc_submissions submissions;
    enum fc_exit status = fc_client_begin(cli, argc, argv, &input, &client);
    if (status != FC_EXIT_OK)
        return status;
    const bool submits_to_hubs = fc_submissions_read(&cli->home, &submissions);
    if (submits_to_hubs && submissions.is_rolled_back) {
        fc_cli_warn(cli, "hubs have versions that this home lacks, and would drop the feed; run "
                         "fedcat repair");
        fc_client_close(client);
        return FC_EXIT_REFUSED;
    }
    if (fc_client_find_participant(cli, client, input.participant, &id) != FC_OK ||
        (!input.dry_run && fc_confirm_feeds_if_possible(cli, client) != FC_OK))
        status = cli->status;
    fc_client_close(client);
    if (status == FC_EXIT_OK)
        status = fc_recovery_losses_find(cli, &id, &losses);
    if (status == FC_EXIT_OK)
        status = read_feed(cli, &input, &id, &ledger, &held);
    if (status == FC_EXIT_OK)
        status = check_current(cli, ledger);
    if (status == FC_EXIT_OK && fc_ledger_node_count(ledger) <= 1 && !submits_to_hubs)
        losses.is_stopped = false; /* there is nobody to ask */
    if (status == FC_EXIT_OK)
        status = input.dry_run ? fc_recovery_losses_print(cli, &losses)
                               : recover(cli, &input, ledger, &id, held, &losses);
    fc_recovery_losses_finish(&losses);
    fc_ledger_destroy(ledger);
    return status;
}

const struct fc_command fc_command_recover = {
    .name = "recover",
    .args = "PARTICIPANT",
    .summary = "Feed key lost or stolen: replace it on this node",
    .help = "Use this command if a feed key was lost, was stolen, or was restored without its "
            "counter. Also use it if the key has signed two heads with the same version, or a head "
            "that is dated in the future.\n\n"
            "The new key replaces the old one in keys/, and the old key can publish nothing more. "
            "The participant keeps its nodes, and the entries that this node holds. Changes that "
            "only other nodes hold are lost. If the node is running, the command lists those "
            "changes first, and at a terminal it asks before it goes on.\n\n"
            "If no other node confirms that it has received the recovery, the command writes the "
            "recovery to a file, for you to pass to another operator. It then exits with status 3 "
            "if you gave --via or --wait, or if peers refuse this node.",
    .example = "fedcat recover \"Nimbus Cloud SAS\" --recovery operator",
    .options = options,
    .check = check,
    .run = run,
};
