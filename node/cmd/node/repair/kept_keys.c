/* Continues the feeds of a rolled-back node with the keys that they have, by signing a skip
 * (node/state/home/feed_skip.h) for each.
 *
 * The node never does this by itself, because its own forgotten past looks just like a thief, or
 * like the original of a snapshot that was started as a test. A mistaken yes gives a thief no new
 * power: the counter only ever stopped the owner, and the thief's next version stops it again. */
#include "node/cmd/node/repair/internal.h"

#include <stdlib.h>

#include "node/cmd/catalogue/groups/after_recovery.h"
#include "node/cmd/catalogue/groups/missing_keys.h"
#include "node/cmd/node/peer_wait.h"
#include "node/cmd/node/recovery/backup_sources.h"
#include "node/cmd/node/recovery/recovery_losses.h"
#include "node/control/cli/client_signing.h"
#include "node/control/cli/passphrase.h"
#include "node/governance/governance.h"
#include "node/os/clock.h"
#include "node/state/access/audit_log.h"
#include "node/state/home/author.h"

enum { REPLICATION_MS = 30 * 1000 };

static const char statement[] =
    "Nobody else has these keys, and no copy of this machine runs. Is that true?";

static bool is_out_of_step(const struct fc_own_feed *feed)
{
    return feed->need == FC_FEED_NEEDS_SKIP;
}

static size_t count_out_of_step(const struct fc_own_feeds *feeds)
{
    size_t count = 0;
    for (size_t i = 0; i < feeds->count; i++)
        count += is_out_of_step(&feeds->list[i]);
    return count;
}

/* -- showing and asking ------------------------------------------------------------------------ */

static enum fc_exit show_other_branch(struct fc_cli *cli, const struct fc_own_feed *feed)
{
    struct fc_recovery_losses losses;
    enum fc_exit status = fc_recovery_losses_find(cli, &feed->participant, &losses);
    if (status == FC_EXIT_OK)
        fc_recovery_losses_list(&losses);
    fc_recovery_losses_finish(&losses);
    return status;
}

static enum fc_exit show_feed(const struct fc_repair *repair, const struct fc_ledger *ledger,
                              const struct fc_own_feed *feed)
{
    struct fc_client *client = nullptr;
    fc_repair_say("feed", "%s: %s", feed->name, feed->problem);
    if (fc_client_open(repair->cli, &client) != FC_OK)
        return repair->cli->status;
    const enum fc_exit status = fc_forgotten_print_feed(repair, client, ledger, feed);
    fc_client_close(client);
    if (status != FC_EXIT_OK || !feed->is_forked)
        return status;
    return show_other_branch(repair->cli, feed);
}

static enum fc_exit show_feeds(const struct fc_repair *repair, const struct fc_own_feeds *feeds)
{
    struct fc_ledger *ledger = nullptr;
    enum fc_exit status = fc_governance_open(repair->cli, nullptr, &ledger);
    for (size_t i = 0; i < feeds->count && status == FC_EXIT_OK; i++)
        if (is_out_of_step(&feeds->list[i]))
            status = show_feed(repair, ledger, &feeds->list[i]);
    fc_ledger_destroy(ledger);
    if (status != FC_EXIT_OK)
        return status;
    fc_repair_say("check", "that you or your providers made these changes. Dates are only the "
                           "signer's claim");
    return fc_forgotten_print_access(repair);
}

/* --yes is not enough, because a script may pass it without anybody having looked. */
static bool is_confirmed(const struct fc_repair *repair)
{
    if (repair->is_dry_run)
        return false;
    if (repair->keeps_key || fc_repair_ask_person(repair, statement))
        return true;
    fc_repair_say("to do", "if nobody else has these keys and no copy of this machine runs, answer "
                           "yes at a terminal, or add --keep-key. Otherwise run fedcat repair "
                           "--stolen --recovery FOLDER");
    return false;
}

/* -- signing ----------------------------------------------------------------------------------- */

/* Stores the last version in the counter, which has no documents. */
static enum fc_err submit_skip(struct fc_client *client, const struct fc_counter *counter)
{
    const struct fc_counter_state *last = fc_counter_state(counter);
    struct fc_buf delta = {}, arguments = {};
    enum fc_err err = fc_delta_write(last->head_record, last->ops, &delta);
    if (err == FC_OK) {
        fc_pack_array(&arguments, 2);
        fc_pack_bin(&arguments, fc_buf_span(&delta));
        fc_message_put_contents(&arguments, nullptr, 0);
        err = fc_client_call(client, FC_VERB_SUBMIT_DELTA, &arguments, nullptr);
    }
    fc_buf_finish(&delta);
    return err;
}

static enum fc_err record_in_audit_log(const struct fc_home *home, const struct fc_own_feed *feed)
{
    const struct fc_audit_event event = {.time_ms = fc_clock_wall_ms(),
                                         .method = "KEEP-KEY",
                                         .path = "repair",
                                         .participant = feed->participant,
                                         .status = 200};
    return fc_audit_append(home, &event);
}

static enum fc_err sign_skip(const struct fc_home *home, struct fc_client *client,
                             const struct fc_own_feed *feed, struct fc_author_key *key)
{
    struct fc_buf arguments = {}, record = {};
    struct fc_unpack in;
    fc_pack_array(&arguments, 3);
    fc_message_put_hash(&arguments, &feed->participant);
    fc_message_put_hash(&arguments, &feed->held.head_hash);
    fc_pack_uint(&arguments, fc_counter_state(key->counter)->version);
    enum fc_err err = fc_client_call(client, FC_VERB_PREPARE_SKIP, &arguments, &in);
    if (err != FC_OK)
        return err;
    fc_unpack_array(&in, 2, 2);
    const struct fc_span head_body = fc_unpack_bin(&in, FC_RECORD_BYTES_MAX);
    const struct fc_span ops = fc_unpack_bin(&in, FC_OPS_BYTES_MAX);
    err = fc_unpack_end(&in);
    if (err == FC_OK)
        err = record_in_audit_log(home, feed);
    if (err == FC_OK) {
        fc_counter_allow_skip(key->counter);
        err = fc_author_sign_head(key, head_body, ops, nullptr, 0, &record);
    }
    fc_buf_finish(&record);
    return err;
}

/* Once the skip is stored, the node may harvest and publish at once. So whatever must hold that
 * back is written first. */
static enum fc_exit prepare_checks(const struct fc_repair *repair, struct fc_client *client,
                                   const struct fc_ledger *ledger, const struct fc_own_feed *feed)
{
    /* A lost version may have removed a member from a group. */
    const bool holds_all_versions =
        !repair->options->caught_up && !feed->is_forked && feed->last_signed <= feed->held.version;
    enum fc_exit status = fc_groups_before_recovery(repair->cli, client, &feed->participant,
                                                    holds_all_versions, nullptr);
    if (status == FC_EXIT_OK)
        status = fc_backup_sources_after_rollback(repair->cli, client, ledger, &feed->participant,
                                                  feed->last_signed);
    if (status == FC_EXIT_OK && repair->options->caught_up)
        status = fc_backup_sources_pause_unconfirmed(repair->cli);
    return status;
}

static enum fc_exit continue_with_key(const struct fc_repair *repair,
                                      const struct fc_ledger *ledger,
                                      const struct fc_own_feed *feed, const char *path,
                                      struct fc_author_key *key)
{
    struct fc_cli *cli = repair->cli;
    struct fc_client *client = nullptr;
    char version[FC_VERSION_TEXT_BYTES];
    if (fc_client_open(cli, &client) != FC_OK)
        return cli->status;
    enum fc_exit status = FC_EXIT_OK;
    enum fc_err err = FC_OK;
    if (!feed->has_unstored_skip)
        status = prepare_checks(repair, client, ledger, feed);
    if (status == FC_EXIT_OK && !feed->has_counter)
        err = fc_counter_replace(path, &feed->feed_key);
    if (status == FC_EXIT_OK && err == FC_OK)
        err = fc_counter_open(path, &feed->feed_key, &key->counter);
    if (err != FC_OK)
        status = fc_cli_fail(cli, err, "the counter of %s", path);

    if (status == FC_EXIT_OK && !feed->has_unstored_skip)
        err = sign_skip(&cli->home, client, feed, key);
    if (status == FC_EXIT_OK && err == FC_OK)
        err = submit_skip(client, key->counter);
    if (status == FC_EXIT_OK && err != FC_OK)
        status = fc_client_fail(cli, client, err, path);
    if (status == FC_EXIT_OK)
        fc_repair_say(
            "done",
            "%s keeps its key, and skips ahead to version %s so that no number is used twice",
            feed->name, fc_version_text(fc_counter_state(key->counter)->version, version));
    fc_client_close(client);
    return status;
}

static enum fc_exit continue_feed(const struct fc_repair *repair, const struct fc_ledger *ledger,
                                  const struct fc_own_feed *feed)
{
    struct fc_author_key key = {};
    char *path = nullptr;
    enum fc_exit status = fc_cli_key_path(repair->cli, "feed", feed->key_name, &path);
    if (status == FC_EXIT_OK &&
        fc_passphrase_open_key(repair->cli, path, &key.key, &status) == FC_OK)
        status = continue_with_key(repair, ledger, feed, path, &key);
    fc_author_key_finish(&key);
    free(path);
    if (status == FC_EXIT_OK && repair->is_nodeless)
        status = fc_repair_end_rollback(repair, feed->held.version);
    return status;
}

/* Shows who is in the groups and which sources are paused, as after a restore. A node that this
 * command has started must pass the skips on before it is stopped. */
static enum fc_exit finish(const struct fc_repair *repair, const struct fc_own_feeds *feeds)
{
    struct fc_cli *cli = repair->cli;
    struct fc_peer_wait wait = {.timeout_ms = REPLICATION_MS};
    enum fc_exit status = FC_EXIT_OK;
    if (fc_client_open(cli, &wait.client) != FC_OK)
        return cli->status;
    for (size_t i = 0; i < feeds->count && status == FC_EXIT_OK; i++)
        if (is_out_of_step(&feeds->list[i]))
            status = fc_groups_resume(cli, wait.client, &feeds->list[i].participant, nullptr);
    fc_gap_report_warn(cli, wait.client, FC_GAP_READING_KEY_MISSING, FC_GAP_GROUPS_UNCONFIRMED);
    fc_backup_sources_report(cli, true);
    if (repair->node.current_peers > 0 && fc_peer_wait_replicated(&wait) != FC_OK)
        fc_cli_warn(cli, "no peer has confirmed the new versions yet; keep the node running");
    fc_client_close(wait.client);
    return status;
}

/* A failure for one feed does not stop the others. */
static enum fc_exit continue_feeds(const struct fc_repair *repair, const struct fc_own_feeds *feeds)
{
    struct fc_ledger *ledger = nullptr;
    enum fc_exit status = fc_governance_open(repair->cli, nullptr, &ledger);
    for (size_t i = 0; ledger && i < feeds->count; i++)
        if (is_out_of_step(&feeds->list[i]) &&
            continue_feed(repair, ledger, &feeds->list[i]) != FC_EXIT_OK)
            status = FC_EXIT_PARTLY;
    fc_ledger_destroy(ledger);
    const enum fc_exit finished = finish(repair, feeds);
    return status == FC_EXIT_OK ? finished : status;
}

/* -- the step ---------------------------------------------------------------------------------- */

/* An interrupted run may have signed skips, with the person's consent, and not stored them. */
static enum fc_exit store_signed_skips(struct fc_repair *repair, const struct fc_own_feeds *feeds)
{
    enum fc_exit status = FC_EXIT_OK;
    for (size_t i = 0; i < feeds->count && status == FC_EXIT_OK && !repair->is_dry_run; i++) {
        struct fc_finding finding;
        if (!is_out_of_step(&feeds->list[i]) || !feeds->list[i].has_unstored_skip)
            continue;
        fc_finding_begin(&finding, FC_REPAIR_KEEP_KEY, "the repair of %s was interrupted",
                         feeds->list[i].name);
        status = continue_feed(repair, nullptr, &feeds->list[i]);
        fc_finding_end(repair, &finding, status == FC_EXIT_OK);
    }
    return status;
}

static bool is_gate_open(struct fc_cli *cli)
{
    struct fc_client *client = nullptr;
    struct fc_signing_report report;
    const bool is_open = fc_client_open(cli, &client) == FC_OK &&
                         fc_client_signing(client, false, &report) == FC_OK &&
                         report.state == FC_GATE_OPEN;
    fc_client_close(client);
    return is_open;
}

/* Lets the node catch up, because that may bring more versions, or the ones that it lacks. Sets
 * `*is_ready` if the feeds may be continued. */
static enum fc_exit examine_after_survey(struct fc_repair *repair, struct fc_own_feeds *feeds,
                                         bool *is_ready)
{
    *is_ready = false;
    if (!fc_client_node_runs(repair->cli))
        return FC_EXIT_OK; /* a dry run */
    if (!is_gate_open(repair->cli)) {
        fc_repair_say("note", "the feeds cannot be continued while signing is paused");
        return FC_EXIT_OK;
    }
    enum fc_exit status = fc_repair_survey(repair, is_ready);
    if (status == FC_EXIT_OK) {
        free(feeds->list);
        status = fc_own_feeds_examine(repair, feeds);
    }
    return status;
}

static enum fc_exit propose(struct fc_repair *repair, const struct fc_own_feeds *feeds,
                            bool is_ready)
{
    const size_t count = count_out_of_step(feeds);
    struct fc_finding finding;
    fc_finding_begin(&finding, FC_REPAIR_KEEP_KEY,
                     "%zu %s out of step with what this node remembers signing. That is normal "
                     "after a rollback to a snapshot, but a stolen key looks the same",
                     count, count == 1 ? "feed is" : "feeds are");
    enum fc_exit status = show_feeds(repair, feeds);
    fc_finding_propose(&finding, "keep the keys, and continue from the entries as they are now",
                       "none of the changes above, unless marked as lost; and any change that only "
                       "an unheard node holds");
    const bool goes_ahead = status == FC_EXIT_OK && is_ready && is_confirmed(repair);
    if (goes_ahead)
        status = continue_feeds(repair, feeds);
    fc_finding_end(repair, &finding, goes_ahead && status == FC_EXIT_OK);
    return status == FC_EXIT_PARTLY ? FC_EXIT_OK : status;
}

enum fc_exit fc_repair_keep_keys(struct fc_repair *repair)
{
    struct fc_own_feeds feeds;
    bool is_ready = false;
    if (repair->options->stolen)
        return FC_EXIT_OK;
    enum fc_exit status = fc_own_feeds_examine(repair, &feeds);
    const uint32_t repaired_before = repair->repaired;
    if (status == FC_EXIT_OK)
        status = store_signed_skips(repair, &feeds);
    if (status == FC_EXIT_OK && repair->repaired > repaired_before) {
        free(feeds.list);
        status = fc_own_feeds_examine(repair, &feeds);
    }
    if (status == FC_EXIT_OK && count_out_of_step(&feeds) > 0)
        status = examine_after_survey(repair, &feeds, &is_ready);
    if (status == FC_EXIT_OK && count_out_of_step(&feeds) > 0)
        status = propose(repair, &feeds, is_ready);
    free(feeds.list);
    return status;
}
