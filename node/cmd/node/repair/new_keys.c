/* The step of `repair` that gives feeds new keys, with their recovery keys: after a theft, for a
 * feed that cannot go on with its key, and on a standby. */
#include "node/cmd/node/repair/internal.h"

#include <stdlib.h>
#include <string.h>

#include "node/cmd/node/recovery/recovery_losses.h"
#include "node/governance/governance.h"
#include "node/governance/identity.h"
#include "node/state/home/key_problems.h"
#include "node/state/home/node_operator.h"

extern const struct fc_command fc_command_recover;

struct replacement {
    struct fc_repair *repair;
    struct fc_own_feeds feeds;
    struct fc_ledger *ledger;
    struct fc_owners owners;
    struct fc_hash operator_id; /* zero if the node has never had one */
    bool is_refused;            /* peers no longer count this node as its operator's */
};

static const struct fc_own_feed *find_feed(const struct fc_own_feeds *feeds,
                                           const struct fc_hash *id)
{
    for (size_t i = 0; i < feeds->count; i++)
        if (fc_hash_eq(&feeds->list[i].participant, id))
            return &feeds->list[i];
    return nullptr;
}

static void find_operator(struct replacement *replacement)
{
    const struct fc_home *home = &replacement->repair->cli->home;
    const struct fc_key node_key = fc_identity_key(home, "node", "");
    struct fc_participant owner;
    struct fc_node node;
    if (!fc_node_operator(home, replacement->ledger, &node_key, &owner) || owner.revocation)
        return;
    replacement->operator_id = owner.id;
    replacement->is_refused = fc_ledger_node(replacement->ledger, &node_key, &node) != FC_OK;
}

/* -- choosing the feeds ------------------------------------------------------------------------ */

/* Signing on top of an imposed key's versions vouches for them, which takes --stolen. */
static bool needs_new_key(const struct fc_repair *repair, const struct fc_own_feed *feed)
{
    if (repair->options->stolen)
        return true;
    return feed->need == FC_FEED_NEEDS_NEW_KEY && !feed->is_imposed;
}

/* The path of this recovery key in keys/, on the heap; or NULL. */
static char *find_recovery_key(const struct fc_home *home, const struct fc_key *wanted)
{
    char **names = nullptr, *path = nullptr;
    size_t count = 0;
    if (fc_home_keys(home, "recovery", &names, &count) != FC_OK)
        return nullptr;
    for (size_t i = 0; i < count && !path; i++) {
        struct fc_keyfile key;
        if (fc_home_key_read(home, "recovery", names[i], &key) == FC_OK &&
            fc_key_eq(&key.public_key, wanted))
            (void)!fc_home_key_path(home, "recovery", names[i], &path);
    }
    fc_home_names_free(names, count);
    return path;
}

/* Without --recovery, uses the recovery keys that were never moved off this machine. */
static enum fc_exit open_keys_in_home(struct replacement *replacement)
{
    const struct fc_repair *repair = replacement->repair;
    char **paths = (char **)calloc(replacement->feeds.count + 1, sizeof *paths);
    uint32_t count = 0;
    if (!paths)
        return fc_cli_fail(repair->cli, FC_E_NOMEM, "cannot list the recovery keys");
    for (size_t i = 0; i < replacement->feeds.count; i++) {
        const struct fc_own_feed *feed = &replacement->feeds.list[i];
        if (needs_new_key(repair, feed))
            paths[count] = find_recovery_key(&repair->cli->home, &feed->recovery_key);
        count += paths[count] != nullptr;
    }
    enum fc_exit status = FC_EXIT_OK;
    if (count > 0)
        status =
            fc_owners_open(repair->cli, (const char *const *)paths, count, &replacement->owners);
    fc_home_names_free(paths, count);
    return status;
}

static bool was_named_by_file(const struct fc_restore *options, const struct fc_owner *owner)
{
    for (uint32_t i = 0; i < options->recovery_count; i++)
        if (strcmp(options->recovery[i], owner->path) == 0)
            return true;
    return false;
}

/* A folder of saved keys may hold more than this repair needs. */
static bool keeps_its_key(void *ctx, const struct fc_owner *owner)
{
    const struct replacement *replacement = ctx;
    const struct fc_repair *repair = replacement->repair;
    const struct fc_own_feed *feed = find_feed(&replacement->feeds, &owner->id);
    if (repair->options->stolen)
        return false;
    if (replacement->is_refused && fc_hash_eq(&owner->id, &replacement->operator_id))
        return false;
    /* A feed that is still out of step was not confirmed, and a new key needs no confirmation. */
    if (feed)
        return !needs_new_key(repair, feed) &&
               (feed->need != FC_FEED_NEEDS_SKIP || repair->keeps_key);
    /* On a node that publishes, a participant without a key here has probably moved away. A file
     * that cannot be read may be anybody's key. */
    const bool is_standby = !find_feed(&replacement->feeds, &replacement->operator_id);
    return !is_standby && !was_named_by_file(repair->options, owner);
}

static enum fc_exit choose_owners(struct replacement *replacement)
{
    const struct fc_restore *options = replacement->repair->options;
    struct fc_cli *cli = replacement->repair->cli;
    struct fc_owners *owners = &replacement->owners;
    enum fc_exit status =
        options->recovery_count > 0
            ? fc_owners_open(cli, options->recovery, options->recovery_count, owners)
            : open_keys_in_home(replacement);
    if (status != FC_EXIT_OK || owners->count == 0)
        return status;
    status = fc_owners_identify(cli, replacement->ledger, true, owners);
    if (status == FC_EXIT_OK)
        fc_owners_leave_out(cli, owners, keeps_its_key, replacement, nullptr);
    owners->left_out = 0; /* a key that this repair does not need is no failure */
    return status;
}

/* -- feeds that are left ----------------------------------------------------------------------- */

static void report_unrepairable(struct replacement *replacement, const struct fc_own_feed *feed)
{
    struct fc_repair *repair = replacement->repair;
    struct fc_finding finding;
    if (feed->need == FC_FEED_HAS_MOVED) {
        fc_repair_say("also", "%s: %s", feed->name, feed->problem);
        return;
    }
    if (feed->need < FC_FEED_NEEDS_NEW_KEY && !repair->options->stolen)
        return;
    fc_finding_begin(&finding, FC_REPAIR_NEW_KEY, "%s: %s", feed->name,
                     feed->problem[0] ? feed->problem : "the key was stolen");
    if (feed->is_imposed)
        fc_repair_say("to do", "ask the governors why. To take the feed back, run fedcat repair "
                               "--stolen --recovery FILE with its recovery key");
    else if (feed->need != FC_FEED_NEEDS_GOVERNORS)
        fc_repair_say("to do", "it needs a new key. Run this command again with its recovery key: "
                               "--recovery FILE, or a folder of saved keys");
    fc_finding_end(repair, &finding, false);
}

static void report_left(struct replacement *replacement)
{
    struct fc_repair *repair = replacement->repair;
    struct fc_finding finding;
    for (size_t i = 0; i < replacement->feeds.count; i++)
        if (!fc_owners_find(&replacement->owners, &replacement->feeds.list[i].participant))
            report_unrepairable(replacement, &replacement->feeds.list[i]);
    if (replacement->feeds.unreadable_keys > 0) {
        fc_finding_begin(&finding, FC_REPAIR_NEW_KEY, "%s",
                         fc_key_reason_text(FC_KEY_REASON_UNREADABLE));
        fc_finding_end(repair, &finding, false);
    }
    if (replacement->is_refused &&
        !fc_owners_find(&replacement->owners, &replacement->operator_id)) {
        fc_finding_begin(&finding, FC_REPAIR_NEW_KEY, "this node was retired, so peers refuse it");
        fc_repair_say("to do", "if you did not do that, the key was stolen: run fedcat repair URL "
                               "--stolen --recovery FOLDER, with another member's page");
        fc_finding_end(repair, &finding, false);
    }
}

/* -- replacing --------------------------------------------------------------------------------- */

static enum fc_exit show_owner(const struct replacement *replacement, const struct fc_owner *owner)
{
    const struct fc_own_feed *feed = find_feed(&replacement->feeds, &owner->id);
    struct fc_recovery_losses losses;
    struct fc_participant member;
    if (fc_ledger_participant(replacement->ledger, &owner->id, &member) != FC_OK)
        return FC_EXIT_OK;
    const struct fc_span name = member.certificate->certificate.name;
    const char *why = "it publishes from another node, and would move to this one";
    if (replacement->repair->options->stolen)
        why = "its key was stolen";
    else if (feed)
        why = feed->problem[0] ? feed->problem : "its key has retired this node";
    fc_repair_say("feed", "%.*s: %s", (int)name.len, (const char *)name.data, why);
    if (!member.contested && !(feed && feed->is_forked))
        return FC_EXIT_OK;

    const enum fc_exit status =
        fc_recovery_losses_find(replacement->repair->cli, &owner->id, &losses);
    if (status == FC_EXIT_OK)
        fc_recovery_losses_list(&losses);
    fc_recovery_losses_finish(&losses);
    return status;
}

static bool is_operator(void *ctx, const struct fc_owner *owner)
{
    const struct replacement *replacement = ctx;
    return fc_hash_eq(&owner->id, &replacement->operator_id);
}

/* A node that peers refuse cannot survey them, so its operator's feed is recovered first, through
 * a member's page. */
static enum fc_exit rejoin(struct replacement *replacement)
{
    const struct fc_restore *options = replacement->repair->options;
    const struct fc_owner *owner = fc_owners_find(&replacement->owners, &replacement->operator_id);
    char id[sizeof owner->id.b * 2 + 1];
    fc_hex(owner->id.b, sizeof owner->id.b, id);
    const char *arguments[(2 * FC_RESTORE_VIA_OPTIONS) + 5] = {id, "--recovery", owner->path};
    size_t count = 3;
    if (options->stolen)
        arguments[count++] = "--stolen";
    for (uint32_t i = 0; i < options->via_count && i < FC_RESTORE_VIA_OPTIONS; i++) {
        arguments[count++] = "--via";
        arguments[count++] = options->via[i];
    }
    const enum fc_exit status =
        fc_repair_run_command(replacement->repair, &fc_command_recover, arguments);
    fc_owners_leave_out(replacement->repair->cli, &replacement->owners, is_operator, replacement,
                        nullptr);
    return status;
}

static enum fc_exit take_over(struct replacement *replacement)
{
    struct fc_repair *repair = replacement->repair;
    const struct fc_restore *options = repair->options;
    struct fc_takeover takeover = {.owners = &replacement->owners,
                                   .wait_ms = options->wait_ms,
                                   .caught_up = options->caught_up,
                                   .stolen = options->stolen,
                                   .replaces_every_key = true};
    enum fc_exit status = FC_EXIT_OK;
    takeover.stays_on_this_node = true;
    for (size_t i = 0; i < replacement->owners.count; i++)
        if (!find_feed(&replacement->feeds, &replacement->owners.list[i].id))
            takeover.stays_on_this_node = false;
    if (repair->is_nodeless) {
        /* The home has dropped its copy of the feed, and must not sign before it has the hubs'. */
        bool has_caught_up = false;
        status = fc_repair_survey(repair, &has_caught_up);
        if (status == FC_EXIT_OK)
            status = has_caught_up ? fc_repair_end_rollback(repair, 0) : FC_EXIT_PARTLY;
    }
    if (status == FC_EXIT_OK && replacement->is_refused &&
        fc_owners_find(&replacement->owners, &replacement->operator_id))
        status = rejoin(replacement);
    if (status != FC_EXIT_OK || replacement->owners.count == 0)
        return status;
    if (fc_ledger_node_count(replacement->ledger) <= 1 && !repair->is_nodeless)
        takeover.has_no_peers = true;
    return fc_takeover_on_existing_node(repair->cli, &takeover);
}

static void replace_chosen_keys(struct replacement *replacement)
{
    struct fc_repair *repair = replacement->repair;
    const struct fc_owners *owners = &replacement->owners;
    struct fc_finding finding;
    enum fc_exit status = FC_EXIT_OK;
    bool covers_all_out_of_step = true;
    size_t out_of_step = 0;
    for (size_t i = 0; i < replacement->feeds.count; i++) {
        const struct fc_own_feed *feed = &replacement->feeds.list[i];
        if (feed->need != FC_FEED_NEEDS_SKIP)
            continue;
        out_of_step++;
        covers_all_out_of_step =
            covers_all_out_of_step && fc_owners_find(owners, &feed->participant);
    }

    fc_finding_begin(&finding, FC_REPAIR_NEW_KEY, "%zu %s a new key", owners->count,
                     owners->count == 1 ? "feed needs" : "feeds need");
    for (size_t i = 0; i < owners->count && status == FC_EXIT_OK; i++)
        status = show_owner(replacement, &owners->list[i]);
    fc_finding_propose(&finding,
                       "ask the other nodes for newer versions, and replace the keys with the "
                       "recovery keys. The old keys stop working everywhere",
                       "what is listed above, and changes that no node that is heard has");
    const bool is_repaired =
        status == FC_EXIT_OK && fc_repair_agrees(repair) && take_over(replacement) == FC_EXIT_OK;
    fc_finding_end(repair, &finding, is_repaired);
    /* The new keys have settled the finding that the previous step had to leave. */
    if (is_repaired && out_of_step > 0 && covers_all_out_of_step && !repair->options->stolen)
        repair->left--;
}

enum fc_exit fc_repair_replace_keys(struct fc_repair *repair)
{
    struct replacement replacement = {.repair = repair};
    enum fc_exit status = fc_own_feeds_examine(repair, &replacement.feeds);
    if (status == FC_EXIT_OK)
        status = fc_governance_open(repair->cli, nullptr, &replacement.ledger);
    if (status == FC_EXIT_OK) {
        find_operator(&replacement);
        status = choose_owners(&replacement);
    }
    if (status == FC_EXIT_OK)
        report_left(&replacement);
    if (status == FC_EXIT_OK && replacement.owners.count > 0)
        replace_chosen_keys(&replacement);
    fc_owners_finish(&replacement.owners);
    fc_ledger_destroy(replacement.ledger);
    free(replacement.feeds.list);
    return status;
}
