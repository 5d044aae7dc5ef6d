/* Runs the steps of `fedcat submit --to` in order: exchange records with the hubs, check their
 * heads, send the versions that they lack, sign and send a heartbeat if one is due, and ask each
 * hub what it now has. The check for `fedcat repair` takes only the first two steps. */
#include "node/cmd/catalogue/hubs/submit_to_hubs.h"

#include <stdio.h>

#include "node/cmd/catalogue/hubs/internal.h"
#include "node/control/rpc/write_request.h"
#include "node/os/clock.h"
#include "node/state/config/config.h"
#include "node/state/home/heartbeat_due.h"
#include "node/state/home/keyfile.h"
#include "node/state/home/submissions.h"

/* -- the steps that involve no hub ------------------------------------------------------------- */

/* Notes in HOME/submitted.json that all hubs have this version, unless a later one is noted. */
static enum fc_exit record_confirmed(struct fc_submission *submission, fc_version confirmed)
{
    const struct fc_home *home = &submission->cli->home;
    struct fc_submissions known;
    if (fc_submissions_read(home, &known) &&
        fc_hash_eq(&known.participant, &submission->participant) && known.confirmed >= confirmed)
        return FC_EXIT_OK;
    const enum fc_err err =
        fc_submissions_write(home, &(struct fc_submissions){.participant = submission->participant,
                                                            .confirmed = confirmed});
    if (err != FC_OK)
        return fc_cli_fail(submission->cli, err, "%s/submitted.json", home->path);
    return FC_EXIT_OK;
}

/* Like a node, this skips a key that needs a passphrase: the command usually runs unattended. */
static bool needs_heartbeat(const struct fc_submission *submission)
{
    struct fc_participant own;
    struct fc_keyfile key;
    return fc_ledger_participant(fc_replica_ledger(submission->replica), &submission->participant,
                                 &own) == FC_OK &&
           !own.revocation &&
           fc_home_key_read(&submission->cli->home, "feed", submission->key_name, &key) == FC_OK &&
           !key.sealed && fc_key_eq(&key.public_key, &own.certificate->certificate.feed_key) &&
           fc_heartbeat_is_due(submission->replica, &own, fc_clock_wall_ms());
}

static enum fc_exit sign_heartbeat(struct fc_submission *submission)
{
    const struct fc_write write = {.asker = FC_ASKER_OWNER, .participant = submission->participant};
    struct fc_buf arguments = {};
    const enum fc_verb verb = fc_write_pack(&write, &arguments);
    const enum fc_err err = fc_client_call(submission->client, verb, &arguments, nullptr);
    if (err != FC_OK)
        return fc_client_fail(submission->cli, submission->client, err, "heartbeat");
    return FC_EXIT_OK;
}

/* -- the result -------------------------------------------------------------------------------- */

static void warn_not_current(struct fc_cli *cli, const struct fc_hub *hub, fc_version last)
{
    char version[FC_VERSION_TEXT_BYTES];
    const char *remedy = "try again later, name another hub, or let it fetch the feed from a node "
                         "that you start with fedcat run";
    if (hub->is_far_behind)
        remedy = "it lacks versions that this home no longer keeps, and must get them from another "
                 "hub";
    else if (hub->feed.is_contested)
        remedy = "the feed is contested there, because its key has signed a version twice; run "
                 "fedcat repair with that URL";
    fc_cli_warn(cli, "%s does not show version %s: %s", hub->url, fc_version_text(last, version),
                remedy);
}

static bool is_current(const struct fc_hub *hub, const struct fc_feed *feed)
{
    return fc_hash_eq(&hub->feed.head, &feed->head_hash) && !hub->feed.is_contested;
}

static enum fc_exit print_json(const struct fc_submission *submission, const struct fc_feed *feed)
{
    char version[FC_VERSION_TEXT_BYTES];
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_hash(json, "participant", &submission->participant);
    fc_json_text(json, "version",
                 feed->version ? fc_version_text(feed->version, version) : nullptr);
    fc_json_array(json, "hubs");
    for (uint32_t i = 0; i < submission->hub_count; i++) {
        fc_json_object(json, nullptr);
        fc_json_text(json, "url", submission->hubs[i].url);
        fc_json_uint(json, "sent", submission->hubs[i].versions_sent);
        fc_json_bool(json, "current", is_current(&submission->hubs[i], feed));
        fc_json_end(json);
    }
    fc_json_end(json);
    fc_json_end(json);
    return fc_cli_print_json(submission->cli, json);
}

/* A hub's reply that it accepted a version is not relied on: each is asked for its head again. */
static enum fc_exit confirm_and_print(struct fc_submission *submission)
{
    struct fc_cli *cli = submission->cli;
    struct fc_feed feed = {};
    char version[FC_VERSION_TEXT_BYTES];
    enum fc_exit status = FC_EXIT_OK;
    const enum fc_err err =
        fc_replica_feed_kept(submission->replica, &submission->participant, &feed);
    if (err != FC_OK && err != FC_E_MISSING)
        return fc_cli_fail(cli, err, "cannot read the feed");

    for (uint32_t i = 0; i < submission->hub_count; i++) {
        struct fc_hub *hub = &submission->hubs[i];
        /* A hub may have refused a version because a peer had brought a later one. */
        const enum fc_exit fetch_status =
            hub->failure == FC_EXIT_OK || hub->failure == FC_EXIT_REFUSED
                ? fc_member_fetch_feed(hub->client, &submission->participant, &hub->feed)
                : hub->failure;
        if (fetch_status != FC_EXIT_OK) {
            status = fetch_status;
        } else if (!is_current(hub, &feed)) {
            if (hub->failure == FC_EXIT_OK || hub->feed.is_contested)
                warn_not_current(cli, hub, feed.version);
            status = FC_EXIT_REFUSED;
        } else if (!cli->json && !cli->quiet) {
            printf("%s has version %s with %llu %s (%u sent)\n", hub->url,
                   fc_version_text(feed.version, version), (unsigned long long)feed.entries,
                   feed.entries == 1 ? "entry" : "entries", hub->versions_sent);
        }
    }
    if (status == FC_EXIT_OK)
        status = record_confirmed(submission, feed.version);
    if (cli->json) {
        const enum fc_exit printed = print_json(submission, &feed);
        if (status == FC_EXIT_OK)
            status = printed;
    }
    return status;
}

/* -- submitting and checking ------------------------------------------------------------------- */

static enum fc_exit submit(struct fc_submission *submission)
{
    struct fc_submissions known;
    if (fc_submissions_read(&submission->cli->home, &known) && known.is_rolled_back) {
        fc_cli_warn(submission->cli, "this home was restored from an old backup, so nothing was "
                                     "sent; " FC_ROLLED_BACK_REMEDY);
        return FC_EXIT_REFUSED;
    }
    enum fc_exit status = fc_hub_records_exchange(submission);
    /* No version is confirmed yet, but the file marks this as a home that submits to hubs. */
    if (status == FC_EXIT_OK)
        status = record_confirmed(submission, 0);
    if (status == FC_EXIT_OK)
        status = fc_hub_versions_check(submission);
    if ((status == FC_EXIT_BUSY || status == FC_EXIT_FAILED) && submission->hub_count > 1)
        fc_cli_warn(submission->cli, "no hub was sent anything; to send to the others, leave that "
                                     "one out");
    if (status == FC_EXIT_OK)
        status = fc_hub_versions_send(submission);
    if (status != FC_EXIT_OK)
        return status;

    /* If the history is full of unconfirmed versions, one more would push the oldest out. The
     * heartbeat then waits for the next run, when the hubs have confirmed them. */
    const bool may_sign = !fc_submissions_refusal(&submission->cli->home, submission->replica,
                                                  &submission->participant, nullptr);
    if (may_sign && needs_heartbeat(submission)) {
        status = sign_heartbeat(submission);
        if (status == FC_EXIT_OK)
            status = fc_hub_versions_send(submission);
    }
    const enum fc_exit confirmed = confirm_and_print(submission);
    if (status != FC_EXIT_OK)
        return status;
    return confirmed;
}

static enum fc_exit open_home(struct fc_submission *submission)
{
    struct fc_cli *cli = submission->cli;
    if (fc_client_open(cli, &submission->client) != FC_OK)
        return cli->status;
    if (fc_client_running(submission->client)) {
        fc_cli_warn(cli, "this node is running, and sends its changes to its peers by itself; --to "
                         "is for a home without a running node");
        return FC_EXIT_USAGE;
    }
    submission->replica = fc_client_service(submission->client)->replica;
    return FC_EXIT_OK;
}

/* Opens the home and the hubs, and does `work` with them. */
static enum fc_exit run_with_hubs(struct fc_cli *cli, const char *const *urls, uint32_t count,
                                  enum fc_exit (*work)(struct fc_submission *submission))
{
    struct fc_submission submission = {.cli = cli, .hub_count = count};
    struct fc_config *config = nullptr;
    if (fc_cli_config(cli, &config) != FC_OK)
        return cli->status;
    submission.key_name = config->operator_name;

    enum fc_exit status = open_home(&submission);
    for (uint32_t i = 0; i < count && status == FC_EXIT_OK; i++) {
        submission.hubs[i].url = urls[i];
        status = fc_member_open(cli, urls[i], &submission.hubs[i].client);
        if (status == FC_EXIT_OK)
            submission.hubs[i].client->expects_breaks = true;
    }
    if (status == FC_EXIT_OK)
        status = work(&submission);

    for (uint32_t i = 0; i < count; i++)
        fc_member_close(submission.hubs[i].client);
    fc_client_close(submission.client);
    fc_config_free(config);
    return status;
}

enum fc_exit fc_submit_to_hubs(struct fc_cli *cli, const char *const *urls, uint32_t count)
{
    return run_with_hubs(cli, urls, count, submit);
}

static enum fc_exit check_only(struct fc_submission *submission)
{
    submission->only_checks = true;
    enum fc_exit status = fc_hub_records_exchange(submission);
    if (status == FC_EXIT_OK)
        status = fc_hub_versions_check(submission);
    for (uint32_t i = 0; i < submission->hub_count && status == FC_EXIT_OK; i++)
        if (submission->hubs[i].feed.is_contested)
            status = FC_EXIT_PARTLY;
    return status;
}

enum fc_exit fc_submit_check_hubs(struct fc_cli *cli, const char *const *urls, uint32_t count)
{
    return run_with_hubs(cli, urls, count < FC_SUBMIT_HUBS_MAX ? count : FC_SUBMIT_HUBS_MAX,
                         check_only);
}
