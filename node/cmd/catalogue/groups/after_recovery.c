/* A recovery leaves up to three tasks for a participant with groups or a reading key. Each is
 * recorded by a mark, an empty file in the home:
 *
 * FC_MARK_STOLEN: the reading key was stolen and has been withdrawn; a new one must be published.
 *
 * FC_MARK_UNLISTED: the operator has yet to be shown who is in the groups.
 *
 * FC_MARK_UNCONFIRMED: a thief may have added a member, or the removal of one may be lost with the
 * feed's last versions. Restricted publishing waits for `fedcat group confirm`.
 *
 * The "group index" is the entry that lists a participant's groups; without it there are none. */
#include "node/cmd/catalogue/groups/after_recovery.h"

#include "node/cmd/catalogue/groups/group_report.h"
#include "node/cmd/catalogue/groups/provider.h"
#include "node/control/cli/key_report.h"
#include "node/control/restricted/group_owner.h"
#include "node/state/home/marks.h"

static enum fc_err ignore_entry(void *ctx, const struct fc_message_entry *entry)
{
    (void)ctx;
    (void)entry;
    return FC_OK;
}

/* Whether the participant has an entry with this key. A failed lookup counts as true. */
static bool has_entry(struct fc_client *client, const struct fc_hash *participant, const char *key)
{
    return fc_client_find(client, participant, fc_span_str(key), ignore_entry, nullptr) !=
           FC_E_MISSING;
}

static enum fc_exit update_mark(struct fc_cli *cli, enum fc_mark which,
                                const struct fc_hash *participant, bool on)
{
    enum fc_err err;
    if (on)
        err = fc_mark_set(&cli->home, which, participant->b);
    else
        err = fc_mark_clear(&cli->home, which, participant->b);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "%s/marks", cli->home.path);
}

enum fc_exit fc_groups_before_recovery(struct fc_cli *cli, struct fc_client *client,
                                       const struct fc_hash *participant, bool peers_answered,
                                       const struct fc_json_value *key_report)
{
    const struct fc_restricted_id index = fc_group_index_id();
    if (!has_entry(client, participant, index.text))
        return FC_EXIT_OK;
    enum fc_exit status = update_mark(cli, FC_MARK_UNLISTED, participant, true);
    if (status == FC_EXIT_OK &&
        (!peers_answered || fc_key_report_has(key_report, participant, FC_KEY_REASON_FEED_BEHIND)))
        status = update_mark(cli, FC_MARK_UNCONFIRMED, participant, true);
    return status;
}

enum fc_exit fc_groups_withdraw_key(struct fc_cli *cli, struct fc_client *client,
                                    const struct fc_hash *participant,
                                    const struct fc_publisher_options *key)
{
    const struct fc_restricted_id index = fc_group_index_id();
    const struct fc_span entry = fc_span_str(FC_READING_KEY_ENTRY);
    const struct fc_op op = {.kind = FC_OP_DELETE, .key = entry, .key_hash = fc_key_hash(entry)};
    struct fc_publisher publisher;
    uint32_t changed;
    bool is_published = has_entry(client, participant, FC_READING_KEY_ENTRY);
    /* A participant with neither a published reading key nor groups has nothing to withdraw or
     * replace. */
    const bool has_groups = has_entry(client, participant, index.text);
    if (!is_published && !has_groups)
        return FC_EXIT_OK;

    enum fc_exit status = update_mark(cli, FC_MARK_STOLEN, participant, true);
    if (status == FC_EXIT_OK && has_groups) {
        status = update_mark(cli, FC_MARK_UNCONFIRMED, participant, true);
        fc_cli_warn(cli,
                    "the thief may have added readers. Restricted offers are refused until you "
                    "have checked them, and run fedcat group confirm --as %.12s",
                    fc_hex_of(participant));
    }
    if (status != FC_EXIT_OK || !is_published)
        return status;

    if (fc_publisher_open(cli, client, key, &publisher) != FC_OK)
        return cli->status;
    publisher.forces = true; /* allows deleting the reading key's entry */
    enum fc_err err = fc_publisher_send(&publisher, &op, 1, nullptr, 0, &changed);
    if (err != FC_OK)
        status = fc_client_fail(cli, client, err, "cannot withdraw the reading key");
    fc_publisher_close(&publisher);
    return status;
}

/* Publishes a successor to a withdrawn reading key. Does nothing until the old key is on this node,
 * because only that opens the groups. */
static enum fc_exit replace_reading_key(struct fc_cli *cli, struct fc_client *client,
                                        const struct fc_hash *participant,
                                        const struct fc_publisher_options *key)
{
    struct fc_reading_keys held = {};
    struct fc_publisher publisher;
    struct fc_key new_key;
    bool is_held = fc_reading_keys_load(&cli->home, participant, &held) == FC_OK && held.count > 0;
    fc_reading_keys_finish(&held);
    if (!is_held || has_entry(client, participant, FC_READING_KEY_ENTRY))
        return FC_EXIT_OK;

    if (fc_publisher_open(cli, client, key, &publisher) != FC_OK)
        return cli->status;
    enum fc_exit status = fc_provider_new_reading_key(cli, &publisher, &new_key);
    if (status == FC_EXIT_OK)
        fc_cli_warn(cli,
                    "%s has a new reading key, and its groups have new keys. Your saved copy is "
                    "outdated: run fedcat key export DIR",
                    publisher.name);
    fc_publisher_close(&publisher);
    return status;
}

enum fc_exit fc_groups_resume(struct fc_cli *cli, struct fc_client *client,
                              const struct fc_hash *participant,
                              const struct fc_publisher_options *key)
{
    const char *id = fc_hex_of(participant);
    const struct fc_publisher_options home_key = {.as = id};
    enum fc_exit status = FC_EXIT_OK;
    if (fc_mark_find(&cli->home, FC_MARK_STOLEN, participant->b) == FC_OK)
        status = replace_reading_key(cli, client, participant, key ? key : &home_key);
    if (status != FC_EXIT_OK || fc_mark_find(&cli->home, FC_MARK_UNLISTED, participant->b) != FC_OK)
        return status;

    /* Show the operator who is in the groups. That fails while the reading key is not on this node.
     * The mark then stays, so that a later import of the key shows them. */
    if (fc_group_report_members(cli, client, participant) != FC_OK) {
        fc_cli_warn(cli,
                    "check who is in the groups of participant %.12s%s: they are listed when "
                    "its reading key is imported",
                    id, fc_client_name(client, participant).text);
        return FC_EXIT_OK;
    }
    fc_cli_warn(cli,
                "check who is in the groups of participant %.12s, and remove anyone who should not "
                "be: fedcat group remove NAME MEMBER --as %.12s",
                id, id);
    /* With --json the members were not printed, so the mark stays. */
    if (cli->json)
        return FC_EXIT_OK;
    return update_mark(cli, FC_MARK_UNLISTED, participant, false);
}
