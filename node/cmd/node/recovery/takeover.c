/* The "owners" are the participants whose recovery keys were given. A takeover has these steps:
 *
 * 1. Catch up from the other nodes, because a recovery voids all versions that this node lacks.
 * Most of them must answer, unless --caught-up is given.
 * 2. For each owner, create a feed key, certify it with the recovery key, and sign an empty version
 * with it. Withdraw the reading key if it may have been stolen.
 * 3. Sign for the owners' nodes with the new keys, import the saved reading keys, and check groups
 * and sources.
 * 4. Wait until a peer has received all this.
 *
 * The "inventory" is the backup's list of what the old node had (backup_inventory.c). It is NULL
 * unless a backup was restored. */
#include "node/cmd/node/recovery/takeover.h"
#include "node/control/rpc/write_request.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/cmd/catalogue/groups/after_recovery.h"
#include "node/cmd/catalogue/groups/missing_keys.h"
#include "node/cmd/catalogue/groups/provider.h"
#include "node/cmd/node/peer_wait.h"
#include "node/cmd/node/recovery/catch_up.h"
#include "node/cmd/node/recovery/internal.h"
#include "node/control/cli/key_report.h"
#include "node/governance/governance.h"
#include "node/os/terminal.h"
#include "node/state/home/foreign_heads.h"
#include "node/state/home/marks.h"
#include "node/state/home/restored.h"
#include "node/state/restricted/reading_keys.h"
#include "store/util/append.h"
#include "store/util/date.h"
#include "store/util/os/file.h"

/* HOME/taken-over has a line "NODE-KEY FEED-KEY", in hexadecimal, for each key that a takeover
 * created here. It distinguishes them from keys that were copied from another machine, which must
 * never sign. */
enum { LINE_BYTES = 2 * 65, LIST_BYTES = 64 * 1024 * 1024 };

/* Added to --wait, which may be too short for the two comparisons that confirm replication. */
enum { REPLICATION_GRACE_MS = 30 * 1000 };

struct session {
    struct fc_cli *cli;
    const struct fc_takeover *takeover;
    struct fc_client *client;
    struct fc_ledger *ledger;
    struct fc_key node_key;     /* this node's public key */
    struct fc_hash operator_id; /* the participant that runs this node */
    char *taken_path;           /* the path of HOME/taken-over */
    /* `taken_lines` is the content of that file. `key_report` is the node's list of the feed keys
     * that cannot sign, with the reasons. */
    struct fc_buf taken_lines;
    struct fc_json_value *key_report;
    struct fc_json *json; /* the report, which is printed only with --json */
};

static void format_taken_line(const struct session *session, const struct fc_key *key,
                              char line[LINE_BYTES])
{
    fc_hex(session->node_key.b, 32, line);
    fc_hex(key->b, 32, line + 65);
    line[64] = ' ';
    line[LINE_BYTES - 1] = '\n';
}

static bool was_created_here(const struct session *session, const struct fc_key *key)
{
    char line[LINE_BYTES];
    format_taken_line(session, key, line);
    return session->taken_lines.len > 0 &&
           memmem(session->taken_lines.data, session->taken_lines.len, line, sizeof line) !=
               nullptr;
}

static enum fc_exit record_created_key(struct session *session, const struct fc_key *key)
{
    char line[LINE_BYTES];
    format_taken_line(session, key, line);
    fc_buf_append(&session->taken_lines, line, sizeof line);
    enum fc_err err = fc_buf_check(&session->taken_lines);
    if (err == FC_OK)
        err = fc_file_write(session->taken_path, fc_buf_span(&session->taken_lines), 0600, false);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(session->cli, err, "%s", session->taken_path);
}

/* Has the node sign a version without changes. That proves that the new key works, and the version
 * outranks everything that the old key signs. */
static enum fc_err sign_empty_version(const struct session *session, const struct fc_hash *id)
{
    struct fc_buf arguments = {};
    const struct fc_write write = {
        .asker = FC_ASKER_OWNER, .participant = *id, .accepts_unconfirmed = true};
    const enum fc_verb verb = fc_write_pack(&write, &arguments);
    return fc_client_call(session->client, verb, &arguments, nullptr);
}

/* Gives the feed a new key. The old key's versions stay valid up to `last_kept`. */
static enum fc_exit recover_feed(struct session *session, const struct fc_owner *owner,
                                 fc_version last_kept)
{
    struct fc_cli *cli = session->cli;
    struct fc_certificate next = {};
    struct fc_buf record = {};
    enum fc_exit status = fc_recovery_draft(cli, session->ledger, &owner->id, last_kept, 0, &next);
    /* If versions may be lost, the groups may be out of date, so this suspends restricted
     * publishing. */
    if (status == FC_EXIT_OK)
        status = fc_groups_before_recovery(cli, session->client, &owner->id,
                                           !session->takeover->caught_up, session->key_report);
    if (status == FC_EXIT_OK)
        status = fc_recovery_key_create(cli, owner->name, next.incarnation, false, &next.feed_key);
    if (status == FC_EXIT_OK)
        status = record_created_key(session, &next.feed_key);
    if (status == FC_EXIT_OK)
        status = fc_recovery_sign(cli, &next, &owner->recovery, &record);

    /* Install the key before submitting its certificate, because a running node signs with it as
     * soon as it is certified. */
    if (status == FC_EXIT_OK)
        status = fc_recovery_key_install(cli, owner->name, next.incarnation);
    struct fc_hash hash;
    enum fc_err err = FC_OK;
    if (status == FC_EXIT_OK)
        err = fc_client_submit_record(session->client, fc_buf_span(&record), &hash);
    if (status == FC_EXIT_OK && err == FC_OK)
        err = sign_empty_version(session, &owner->id);
    fc_buf_finish(&record);
    if (err == FC_OK)
        return status;
    return fc_client_fail(cli, session->client, err, owner->path);
}

/* `kept` is the feed's state at its recovery, or NULL if an earlier run has taken it over. */
static void report_feed(const struct session *session, const struct fc_owner *owner,
                        struct fc_span name, const struct fc_feed *kept)
{
    char version[FC_VERSION_TEXT_BYTES], date[FC_DATE_TEXT_BYTES];
    bool has_version = kept && kept->version != 0;
    fc_json_object(session->json, nullptr);
    fc_json_hash(session->json, "participant", &owner->id);
    fc_json_span(session->json, "name", name);
    fc_json_text(session->json, "key", owner->name);
    fc_json_bool(session->json, "recovered", kept != nullptr);
    fc_json_text(session->json, "kept",
                 has_version ? fc_version_text(kept->version, version) : nullptr);
    fc_json_time(session->json, "kept_signed", has_version ? kept->time_ms : 0);
    fc_json_end(session->json);

    if (session->cli->json)
        return;
    fc_terminal_put(stdout, name, FC_TEXT_BYTES_MAX, false);
    if (!kept)
        puts(": already publishes from this node");
    else if (!has_version)
        puts(": now publishes from this node. No earlier version was found");
    else
        printf(": now publishes from this node. Kept up to version %s of %s\n", version,
               fc_date_text(kept->time_ms, date));
    if (has_version && kept->missing > 0)
        printf("  %" PRIu64 " of its documents have not arrived from any peer yet\n",
               kept->missing);
}

/* Recovers the feed, unless it already has a working key that a takeover created here. */
static enum fc_exit take_over_feed(struct session *session, const struct fc_owner *owner)
{
    struct fc_participant member;
    struct fc_message_participant stored;
    enum fc_err err = fc_ledger_participant(session->ledger, &owner->id, &member);
    if (err != FC_OK)
        return fc_cli_fail(session->cli, err, "%s", owner->path);
    const struct fc_certificate *certificate = &member.certificate->certificate;
    /* Test the key by signing. One that only needs its passphrase counts as working. */
    if (!session->takeover->replaces_every_key &&
        was_created_here(session, &certificate->feed_key)) {
        err = sign_empty_version(session, &owner->id);
        if (err == FC_OK || err == FC_E_PASSPHRASE) {
            report_feed(session, owner, certificate->name, nullptr);
            return FC_EXIT_OK;
        }
    }

    err = fc_client_participant(session->client, &owner->id, &stored);
    if (err != FC_OK)
        return fc_client_fail(session->cli, session->client, err, owner->path);
    enum fc_exit status = recover_feed(session, owner, stored.feed.version);
    if (status == FC_EXIT_OK)
        report_feed(session, owner, certificate->name, &stored.feed);
    return status;
}

/* Whether a hosted participant may have moved to another node, and so should not be taken over.
 * That is assumed if its feed key has been replaced, and the current key was neither on the
 * backed-up node nor created here.
 *
 * After a theft, such a key may be the thief's. With --stolen, a move therefore counts only if it
 * happened before the backup. The restore has recorded those moves as FC_MARK_MOVED. */
static bool may_have_moved(void *ctx, const struct fc_owner *owner)
{
    const struct session *session = ctx;
    const struct fc_json_value *feed_keys = fc_json_get(session->takeover->inventory, "feed_keys");
    struct fc_participant member;
    if (!feed_keys || fc_hash_eq(&owner->id, &session->operator_id) ||
        fc_ledger_participant(session->ledger, &owner->id, &member) != FC_OK)
        return false;
    if (session->takeover->stolen &&
        fc_mark_find(&session->cli->home, FC_MARK_MOVED, owner->id.b) != FC_OK)
        return false;
    const struct fc_certificate *certificate = &member.certificate->certificate;
    return certificate->incarnation > 1 && !was_created_here(session, &certificate->feed_key) &&
           !fc_json_get(feed_keys, fc_hex_of(&certificate->feed_key));
}

static bool is_takeover_key(void *ctx, const struct fc_key *key)
{
    return was_created_here(ctx, key);
}

/* Connects to the node, loads the ledger, decides which owners are taken over, and names their new
 * keys. */
static enum fc_exit open_session(struct session *session)
{
    const struct fc_takeover *takeover = session->takeover;
    struct fc_cli *cli = session->cli;
    struct fc_keyfile key;
    struct fc_node self = {};
    char *key_path = fc_home_path(&cli->home, "keys/node.key");
    session->taken_path = fc_home_path(&cli->home, "taken-over");
    enum fc_err err = FC_E_NOMEM;
    if (key_path && session->taken_path)
        err = fc_keyfile_read(key_path, &key);
    free(key_path);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s/keys/node.key", cli->home.path);
    session->node_key = key.public_key;

    err = fc_file_read(session->taken_path, LIST_BYTES, &session->taken_lines);
    if (err != FC_OK && err != FC_E_MISSING)
        return fc_cli_fail(cli, err, "%s", session->taken_path);

    if (fc_client_open(cli, &session->client) != FC_OK)
        return cli->status;
    enum fc_exit status = fc_governance_from(cli, session->client, &session->ledger);
    if (status == FC_EXIT_OK)
        status = fc_owners_identify(cli, session->ledger, true, takeover->owners);
    if (status != FC_EXIT_OK)
        return status;

    if (fc_ledger_node(session->ledger, &session->node_key, &self) != FC_OK) {
        fc_cli_warn(cli, "this node is not a member's node, so peers refuse it: add it with fedcat "
                         "node add, or run fedcat repair MEMBER-URL --recovery KEY");
        return FC_EXIT_REFUSED;
    }

    fc_json_free(session->key_report);
    session->key_report = fc_client_report(session->client, FC_VERB_KEY_PROBLEMS);
    session->operator_id = self.participant;
    fc_owners_leave_out(cli, takeover->owners, may_have_moved, session,
                        "its participant has a feed key that the old node did not have at the time "
                        "of the backup, so it may publish from another node now");
    return fc_owners_choose_key_names(cli, session->ledger, &self.participant, takeover->inventory,
                                      is_takeover_key, session, takeover->owners);
}

/* Whether the owner's current feed key was created by a takeover on this node. */
static bool was_taken_over(const struct session *session, const struct fc_owner *owner)
{
    struct fc_participant member;
    return fc_ledger_participant(session->ledger, &owner->id, &member) == FC_OK &&
           was_created_here(session, &member.certificate->certificate.feed_key);
}

/* Signs for the owner's nodes with the new feed key, and stops the old key from adding nodes. */
static enum fc_exit reauthorise_nodes(const struct session *session, const struct fc_config *config,
                                      const struct fc_owner *owner)
{
    struct fc_buf records = {};
    char *path = nullptr;
    enum fc_exit status = fc_cli_key_path(session->cli, "feed", owner->name, &path);
    const struct fc_kept_nodes kept = {
        .client = session->client,
        .config = config,
        .participant = owner->id,
        .key_path = path,
        .key_name = owner->name,
        .self = fc_hash_eq(&owner->id, &session->operator_id) ? &session->node_key : nullptr};
    if (status == FC_EXIT_OK)
        status = fc_kept_nodes_sign(session->cli, session->ledger, &kept, &records);
    fc_buf_finish(&records);
    free(path);
    return status;
}

/* Step 3 of the takeover. Reading keys are imported only now, so that a stolen one has been
 * withdrawn first. */
static enum fc_exit finish_feeds(struct session *session)
{
    struct fc_cli *cli = session->cli;
    const struct fc_owners *owners = session->takeover->owners;
    struct fc_config *config = nullptr;
    struct fc_error error = {};

    /* Reload the ledger, which now has the recoveries. */
    fc_ledger_destroy(session->ledger);
    enum fc_exit status = fc_governance_from(cli, session->client, &session->ledger);
    if (status != FC_EXIT_OK)
        return status;
    enum fc_err err = fc_config_load(&cli->home, &config, &error);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s/fedcat.yaml: %s", cli->home.path, error.text);

    status = fc_owners_import_reading_keys(cli, owners);
    for (size_t i = 0; i < owners->count; i++) {
        const struct fc_owner *owner = &owners->list[i];
        const struct fc_publisher_options key = {.as = owner->name};
        if (was_taken_over(session, owner) &&
            (reauthorise_nodes(session, config, owner) != FC_EXIT_OK ||
             fc_groups_resume(cli, session->client, &owner->id, &key) != FC_EXIT_OK))
            status = FC_EXIT_PARTLY;
    }

    if (fc_backup_sources_pause_changed(cli, session->client, session->ledger) != FC_EXIT_OK)
        status = FC_EXIT_PARTLY;
    fc_config_free(config);
    /* Warn of what still blocks restricted offers. The last two arguments are a range of enum
     * fc_key_gap. */
    fc_gap_report_warn(cli, session->client, FC_GAP_READING_KEY_MISSING, FC_GAP_GROUPS_UNCONFIRMED);
    return status;
}

/* Whether the participant's published reading key, `key`, already existed when the backup was made.
 * That is so in two cases:
 *
 * - The inventory lists the key.
 * - No peer was asked (--caught-up), so the store has nothing newer than the backup. The exception
 *   is a key whose file is in this home: an earlier attempt of this restore created it. */
static bool is_from_backup(const struct session *session, const struct fc_hash *participant,
                           const struct fc_key *key)
{
    const struct fc_takeover *takeover = session->takeover;
    char *path = fc_reading_key_path(&session->cli->home, participant, key);
    const bool is_here = path && access(path, F_OK) == 0;
    free(path);
    return fc_inventory_had_reading_key(takeover->inventory, participant, key) ||
           (takeover->inventory && takeover->caught_up && !is_here);
}

/* Warns and returns true if the published reading key seems to have been replaced after the backup,
 * in a version that is now lost. That is assumed if the operator has supplied another reading key
 * of this owner, which the backup does not know. The key may have been replaced because it was
 * stolen, so nothing more should be encrypted to it. */
static bool is_reading_key_outdated(const struct session *session, const struct fc_owner *owner)
{
    const struct fc_json_value *inventory = session->takeover->inventory;
    const struct fc_owners *owners = session->takeover->owners;
    struct fc_key published;
    if (owners->reading_count == 0 ||
        fc_provider_fetch_reading_key(session->client, &owner->id, &published) != FC_OK ||
        !is_from_backup(session, &owner->id, &published))
        return false;
    for (size_t i = 0; i < owners->reading_count; i++) {
        const struct fc_saved_reading_key *saved = &owners->reading[i];
        if (fc_hash_eq(&saved->participant, &owner->id) &&
            !fc_key_eq(&saved->public_key, &published) &&
            !fc_inventory_had_reading_key(inventory, &owner->id, &saved->public_key)) {
            fc_cli_warn(session->cli,
                        "the backup does not know %s, so the published reading key may have been "
                        "stolen and replaced since. It is replaced again",
                        saved->path);
            return true;
        }
    }
    return false;
}

/* Steps 2 and 3 of the takeover. A failure for one owner does not stop the others. */
static enum fc_exit take_over_feeds(struct session *session)
{
    const struct fc_takeover *takeover = session->takeover;
    enum fc_exit status = FC_EXIT_OK;
    size_t taken = 0;
    fc_json_array(session->json, "participants");
    for (size_t i = 0; i < takeover->owners->count; i++) {
        const struct fc_owner *owner = &takeover->owners->list[i];
        const struct fc_publisher_options key = {.as = owner->name};
        enum fc_err err = FC_OK;
        /* The governors can give a feed a key that its owner did not choose. The node normally
         * refuses to sign on top of that key's versions, because that would vouch for their
         * entries. With --stolen, the operator accepts ("adopts") them. */
        if (takeover->stolen)
            err = fc_foreign_heads_adopt(&session->cli->home, session->ledger, &owner->id);
        enum fc_exit feed_status = err == FC_OK
                                       ? take_over_feed(session, owner)
                                       : fc_cli_fail(session->cli, err, "cannot write to marks/");
        if (feed_status == FC_EXIT_OK)
            taken++;
        if (feed_status == FC_EXIT_OK &&
            (takeover->stolen || is_reading_key_outdated(session, owner)))
            feed_status = fc_groups_withdraw_key(session->cli, session->client, &owner->id, &key);
        if (status == FC_EXIT_OK)
            status = feed_status;
    }
    fc_json_end(session->json);
    (void)fflush(stdout);

    if (taken == 0)
        return status;
    return finish_feeds(session) == FC_EXIT_OK && status == FC_EXIT_OK ? status : FC_EXIT_PARTLY;
}

static void advise_pin(struct fc_cli *cli)
{
    fc_cli_warn(cli, "this node has two rival charters, and the others may have settled on one. "
                     "Choose the same with fedcat charter pin HASH (see fedcat log --type charter "
                     "--full), then run this command again");
}

/* Step 4 of the takeover: keeps the node running until a peer has the new certificates. The
 * operator's other nodes may be a thief's, so they do not count as peers if an independent node is
 * up to date. A node is independent unless it belongs to the operator or to an owner
 * (`same_operator`). */
static enum fc_exit wait_for_replication(const struct session *session,
                                         const struct fc_catch_up *catch_up)
{
    struct fc_peer_wait wait = {.client = session->client,
                                .timeout_ms = session->takeover->wait_ms + REPLICATION_GRACE_MS};
    for (uint32_t i = 0; i < catch_up->node_count; i++)
        if (!catch_up->nodes[i].same_operator && catch_up->nodes[i].state == FC_SURVEY_CURRENT)
            wait.except = session->operator_id;
    if (fc_peer_wait_replicated(&wait) == FC_OK)
        return FC_EXIT_OK;
    fc_cli_warn(session->cli, "no peer has confirmed that it has the new keys%s",
                catch_up->disputed ? "" : "; run this command again when one is back");
    /* In a dispute, this node may keep a feed under a key that the peers have replaced. */
    if (catch_up->disputed)
        advise_pin(session->cli);
    return FC_EXIT_PARTLY;
}

/* Step 1 of the takeover. Fails unless enough nodes confirm that they have nothing newer. */
static enum fc_exit catch_up_with_peers(struct fc_cli *cli, struct fc_takeover *takeover,
                                        struct fc_catch_up *catch_up)
{
    fc_cli_note(cli, "asking the other nodes for newer versions");
    enum fc_exit status = fc_child_node_start(cli, &catch_up->child);
    if (status == FC_EXIT_OK)
        status = fc_catch_up_wait(cli, catch_up, takeover->owners, takeover->wait_ms);
    if (status != FC_EXIT_OK)
        return status;

    if (catch_up->result < FC_SURVEY_MAJORITY) {
        fc_catch_up_print_unconfirmed(cli, catch_up, "cannot go on safely without these nodes");
        if (catch_up->needs_pin) {
            advise_pin(cli);
        } else {
            takeover->no_peer = catch_up->result == FC_SURVEY_NOTHING;
            takeover->too_few = catch_up->result == FC_SURVEY_TOO_FEW;
        }
        return FC_EXIT_FAILED;
    }

    /* The node is up to date, so remove the marker that stops a restored node from serving
     * entries. */
    enum fc_err err = fc_restored_clear(&cli->home);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "%s/restored", cli->home.path);
}

static void report_losses(const struct session *session, const struct fc_catch_up *catch_up)
{
    const struct fc_cli *cli = session->cli;
    if (session->takeover->stolen)
        fc_cli_warn(cli, "whatever the thief has published or deleted stays so until you undo it: "
                         "see fedcat list and fedcat group show");
    if (session->takeover->caught_up)
        fc_cli_warn(cli, "no other node was asked, so all changes after these versions are lost");
    else if (!session->takeover->stays_on_this_node)
        fc_cli_note(cli, "changes that never left the old machine are lost");
    fc_catch_up_print_unconfirmed(cli, catch_up,
                                  "warning: any newer version that only these nodes hold is lost");
}

enum fc_exit fc_takeover_run(struct fc_cli *cli, struct fc_takeover *takeover)
{
    struct fc_catch_up catch_up = {};
    struct session session = {.cli = cli, .takeover = takeover, .json = fc_json_create()};
    enum fc_exit status = FC_EXIT_OK;
    cli->accepts_unconfirmed = true; /* it asks the peers in its own way */
    if (!takeover->caught_up && !takeover->has_no_peers)
        status = catch_up_with_peers(cli, takeover, &catch_up);
    fc_json_object(session.json, nullptr);
    fc_json_uint(session.json, "peers", catch_up.current_peers);
    fc_catch_up_json(&catch_up, session.json);
    if (status == FC_EXIT_OK)
        status = open_session(&session);
    if (status == FC_EXIT_OK)
        status = take_over_feeds(&session);
    fc_json_end(session.json);

    bool taken = status == FC_EXIT_OK || status == FC_EXIT_PARTLY;
    if (taken && catch_up.current_peers > 0 &&
        wait_for_replication(&session, &catch_up) != FC_EXIT_OK)
        status = FC_EXIT_PARTLY;

    fc_ledger_destroy(session.ledger);
    fc_client_close(session.client);
    fc_buf_finish(&session.taken_lines);
    fc_json_free(session.key_report);
    free(session.taken_path);
    fc_child_node_stop(&catch_up.child);

    /* If this takeover was the last step of a restore, that restore is now finished. */
    enum fc_err err = status == FC_EXIT_OK ? fc_restoring_end(&cli->home) : FC_OK;
    if (err != FC_OK)
        status = fc_cli_fail(cli, err, "%s/restoring", cli->home.path);
    if (taken && !takeover->stays_on_this_node)
        fc_inventory_warn_unrestored(cli, takeover->inventory, takeover->owners, takeover->stolen);
    if (taken)
        report_losses(&session, &catch_up);

    if (status == FC_EXIT_OK)
        fc_cli_note(cli, "%s. %s the recovery keys off this machine again",
                    catch_up.current_peers > 0 ? "the node is in sync, and peers accept it"
                                               : "no peer has confirmed this",
                    fc_client_node_runs(cli) ? "Take" : "Start the node now, and take");
    if (status == FC_EXIT_OK && takeover->owners->left_out > 0) {
        fc_cli_warn(cli, "if a participant whose key was left out should publish from this node, "
                         "run fedcat repair --recovery FILE with that key");
        status = FC_EXIT_PARTLY;
    }

    if (taken && cli->json)
        return fc_cli_print_json(cli, session.json) == FC_EXIT_OK ? status : FC_EXIT_FAILED;
    fc_json_destroy(session.json);
    return status;
}

enum fc_exit fc_takeover_on_existing_node(struct fc_cli *cli, struct fc_takeover *takeover)
{
    enum fc_exit status = FC_EXIT_OK;
    /* With --caught-up, no peer will confirm this node's data. Pause any restored sources for which
     * that is unsafe. fc_restored_accept then lets the node serve its entries without waiting for a
     * peer. */
    if (takeover->caught_up)
        status = fc_backup_sources_pause_unconfirmed(cli);
    if (status == FC_EXIT_OK && takeover->caught_up) {
        enum fc_err err = fc_restored_accept(&cli->home);
        if (err != FC_OK)
            status = fc_cli_fail(cli, err, "%s/restored", cli->home.path);
    }
    if (status == FC_EXIT_OK)
        status = fc_takeover_run(cli, takeover);

    if (takeover->no_peer)
        fc_cli_warn(cli, "nothing was taken over: this node is not in sync with any peer (see "
                         "fedcat status). If no other node is left, add --caught-up; versions "
                         "that this node lacks are then lost");
    else if (takeover->too_few)
        fc_cli_warn(cli, "nothing was taken over: " FC_TAKEOVER_TOO_FEW);
    return status;
}
