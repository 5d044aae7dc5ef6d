/* Copies a mover's reading key, groups and restricted offers. The offers are decrypted in memory,
 * and the new node encrypts them under new group keys.
 *
 * An audience must not widen by itself. So a group's members read only with the reading keys that
 * they had there, and the offers for "members", who are now other people, wait for
 * --new-audience. */
#include "node/cmd/node/move/internal.h"

#include <inttypes.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "node/cmd/catalogue/groups/key_export.h"
#include "node/cmd/catalogue/groups/provider.h"
#include "node/control/cli/answer.h"
#include "node/control/cli/client_restricted.h"
#include "node/control/rpc/groups/group_members.h"
#include "node/state/home/marks.h"
#include "node/state/restricted/reading_keys.h"
#include "store/core/record/restricted.h"
#include "store/util/append.h"
#include "store/util/list.h"
#include "store/util/os/file.h"

/* -- reading keys ------------------------------------------------------------------------------ */

static bool has_reading_key(const struct fc_home *home, const struct fc_hash *participant,
                            const struct fc_key *public_key)
{
    struct fc_reading_key key;
    const bool is_here = fc_reading_key_load(home, participant, public_key, &key) == FC_OK;
    fc_wipe(&key, sizeof key);
    return is_here;
}

static enum fc_exit install_if_movers(const struct fc_copy *copy, const char *path)
{
    struct fc_cli *cli = copy->move->cli;
    struct fc_hash participant;
    struct fc_key public_key;
    if (!fc_reading_key_identify(path, &participant, &public_key) ||
        !fc_hash_eq(&participant, &copy->mover->old_id) ||
        has_reading_key(&cli->home, &participant, &public_key))
        return FC_EXIT_OK;
    return fc_reading_key_install(cli, path);
}

static enum fc_exit install_exported(const struct fc_copy *copy, const char *place)
{
    struct fc_directory files;
    struct stat info;
    if (stat(place, &info) != 0 || !S_ISDIR(info.st_mode))
        return install_if_movers(copy, place);
    const enum fc_err err = fc_directory_list(place, "*.key", &files);
    if (err != FC_OK)
        return fc_cli_fail(copy->move->cli, err, "%s", place);
    enum fc_exit status = FC_EXIT_OK;
    for (size_t i = 0; i < files.count && status == FC_EXIT_OK; i++)
        status = install_if_movers(copy, files.entries[i].path);
    fc_directory_finish(&files);
    return status;
}

/* Copies the published reading key from the old home, if it is there. */
static enum fc_err copy_from_old_home(const struct fc_copy *copy)
{
    const struct fc_origin *origin = &copy->move->origin;
    const struct fc_home *home = &copy->move->cli->home;
    const struct fc_hash *id = &copy->mover->old_id;
    struct fc_key published;
    if (fc_provider_fetch_reading_key(origin->client, id, &published) != FC_OK ||
        !has_reading_key(&origin->cli.home, id, &published) ||
        has_reading_key(home, id, &published))
        return FC_OK;

    struct fc_buf text = {};
    char *from = fc_reading_key_path(&origin->cli.home, id, &published);
    char *to = fc_reading_key_path(home, id, &published);
    enum fc_err err = from && to ? fc_file_read(from, 4096, &text) : FC_E_NOMEM;
    if (err == FC_OK)
        err = fc_file_write(to, fc_buf_span(&text), 0600, false);
    fc_home_give_back(home); /* if run as root, so that the node can read it */
    fc_keyfile_wipe_buf(&text);
    free(from);
    free(to);
    return err;
}

enum fc_exit fc_copy_install_reading_keys(const struct fc_copy *copy)
{
    const struct fc_move *move = copy->move;
    enum fc_exit status = FC_EXIT_OK;
    for (uint32_t i = 0; i < move->key_place_count && status == FC_EXIT_OK; i++)
        status = install_exported(copy, move->key_places[i]);
    if (status != FC_EXIT_OK || !fc_hash_eq(&copy->mover->id, &copy->mover->old_id))
        return status;
    const enum fc_err err = copy_from_old_home(copy);
    if (err != FC_OK)
        return fc_cli_fail(move->cli, err, "cannot copy the reading key of %s", copy->mover->name);
    return FC_EXIT_OK;
}

static enum fc_err send_action(struct fc_publisher *publisher, const struct fc_audience *action)
{
    uint32_t changed;
    publisher->audience = *action;
    return fc_publisher_send(publisher, nullptr, 0, nullptr, 0, &changed);
}

/* The key is kept because other providers' groups list it. One that has joined anew is in none. */
static enum fc_err publish_reading_key(struct fc_copy *copy)
{
    const struct fc_mover *mover = copy->mover;
    const struct fc_hash entry = fc_key_hash(fc_span_str(FC_READING_KEY_ENTRY));
    struct fc_audience action = {.action = FC_GROUP_READING_KEY};
    if (!fc_hash_eq(&mover->id, &mover->old_id) || fc_harvest_keys_have(&copy->used_keys, &entry) ||
        fc_provider_fetch_reading_key(copy->move->origin.client, &mover->old_id,
                                      &action.reading_key) != FC_OK)
        return FC_OK;
    if (!has_reading_key(&copy->move->cli->home, &mover->id, &action.reading_key)) {
        fc_copy_leave(copy, FC_MOVE_WAITS,
                      "its reading key: give the folder from fedcat key export with --recovery. If "
                      "the key is lost, run fedcat reading-key new");
        return FC_OK;
    }
    if (!copy->publisher)
        return FC_OK;
    return send_action(copy->publisher, &action);
}

/* -- what the old feed has --------------------------------------------------------------------- */

struct old_group {
    char name[FC_RESTRICTED_NAME_BYTES_MAX + 1];
    struct fc_harvest_keys offers; /* the hashes of their real keys */
    bool exists_here;              /* it has been created in the new feed, now or earlier */
};

struct old_groups {
    struct old_group *list;
    size_t count;
    uint64_t stored_offers, opened_offers;
};

static enum fc_err list_groups(const struct fc_copy *copy, struct old_groups *groups)
{
    struct fc_buf arguments = {};
    struct fc_json_value *answer;
    fc_pack_array(&arguments, 1);
    fc_message_put_hash(&arguments, &copy->mover->old_id);
    enum fc_err err =
        fc_client_answer(copy->move->origin.client, FC_VERB_GROUPS, &arguments, &answer);
    const struct fc_json_value *names = fc_json_get(answer, "groups");
    for (size_t i = 0; i < fc_json_count(names); i++) {
        if (!fc_list_room_of(groups->list, groups->count)) {
            err = FC_E_NOMEM;
            break;
        }
        struct old_group *group = &groups->list[groups->count++];
        *group = (struct old_group){};
        (void)snprintf(group->name, sizeof group->name, "%s",
                       fc_json_as_text(fc_json_at(names, i)));
    }
    fc_json_free(answer);
    return err;
}

static enum fc_err count_stored(void *ctx, const struct fc_message_entry *entry)
{
    struct old_groups *groups = ctx;
    groups->stored_offers += fc_restricted_kind(entry->entry.key) == FC_RESTRICTED_OFFER;
    return FC_OK;
}

static enum fc_err list_offer(void *ctx, const struct fc_own_offer *offer)
{
    struct old_groups *groups = ctx;
    for (size_t i = 0; i < groups->count; i++) {
        if (fc_span_eq(offer->group, fc_span_str(groups->list[i].name))) {
            groups->opened_offers++;
            return fc_harvest_keys_add(&groups->list[i].offers, &offer->entry.entry.key_hash);
        }
    }
    return FC_OK;
}

static enum fc_err read_old_groups(struct fc_copy *copy, struct old_groups *groups)
{
    struct fc_client *client = copy->move->origin.client;
    const struct fc_hash *id = &copy->mover->old_id;
    enum fc_err err = fc_client_entries_all(client, id, count_stored, groups);
    if (err == FC_OK)
        err = list_groups(copy, groups);
    if (err == FC_OK)
        err = fc_client_own_offers(client, id, list_offer, groups);

    if (err == FC_E_DENIED) {
        fc_copy_leave(
            copy, FC_MOVE_WAITS,
            "its groups and restricted offers: they need its reading key. Give the folder "
            "from fedcat key export with --recovery");
        copy->has_unknown_offers = true;
        return FC_OK;
    }
    if (err == FC_OK && groups->opened_offers < groups->stored_offers) {
        fc_copy_leave(copy, FC_MOVE_STAYS,
                      "%" PRIu64
                      " of its restricted offers: they were taken down, or cannot be opened. "
                      "fedcat export --restricted on the old node lists them",
                      groups->stored_offers - groups->opened_offers);
        copy->has_uncopied_offers = true;
    }
    return err;
}

/* -- groups ------------------------------------------------------------------------------------ */

/* Appends each member's id and the reading key with which it could read there. That key is zero for
 * a member who could not, and who must therefore be confirmed here. */
static enum fc_err list_members(const struct fc_copy *copy, const char *group, struct fc_buf *out)
{
    struct fc_client *client = copy->move->origin.client;
    struct fc_buf arguments = {};
    struct fc_json_value *answer;
    fc_group_members_pack_request(&copy->mover->old_id, fc_span_str(group), &arguments);
    enum fc_err err = fc_client_answer(client, FC_VERB_GROUP, &arguments, &answer);
    const struct fc_json_value *members = fc_json_get(answer, "members");
    for (size_t i = 0; i < fc_json_count(members) && err == FC_OK; i++) {
        const struct fc_json_value *member = fc_json_at(members, i);
        struct fc_restricted_member listed = {.participant =
                                                  fc_json_hash_of(member, "participant")};
        if (fc_group_member_is(member, FC_READER_READS))
            err = fc_provider_fetch_reading_key(client, &listed.participant, &listed.reading_key);
        fc_buf_append(out, &listed, sizeof listed);
    }
    fc_json_free(answer);
    if (err != FC_OK)
        return err;
    return fc_buf_check(out);
}

static void name_absent_members(struct fc_copy *copy, const char *group, struct fc_span members)
{
    const struct fc_restricted_member *list = (const void *)members.data;
    struct fc_message_participant here;
    for (size_t i = 0; i < members.len / sizeof *list; i++)
        if (fc_client_participant(copy->publisher->client, &list[i].participant, &here) != FC_OK)
            fc_copy_name_absent_reader(copy, group, &list[i].participant);
}

/* A backup may list a member who was removed afterwards, so its groups wait for `group confirm`, as
 * after a restore. That mark is set first, in case of an interruption. */
static enum fc_err create_group(struct fc_copy *copy, const char *name)
{
    struct fc_buf members = {};
    enum fc_err err = list_members(copy, name, &members);
    if (err == FC_OK && copy->publisher && copy->move->origin.is_backup)
        err = fc_mark_set(&copy->move->cli->home, FC_MARK_UNCONFIRMED, copy->mover->id.b);
    if (err == FC_OK && copy->publisher) {
        const struct fc_audience action = {.action = FC_GROUP_MOVE_IN,
                                           .group = name,
                                           .members = (const void *)members.data,
                                           .member_count =
                                               (uint32_t)(members.len / sizeof(struct fc_hash))};
        err = send_action(copy->publisher, &action);
    }
    if (err == FC_OK && copy->publisher)
        name_absent_members(copy, name, fc_buf_span(&members));
    fc_buf_finish(&members);
    return err;
}

static bool is_built_in(const struct old_group *group)
{
    return strcmp(group->name, FC_GROUP_OF_MEMBERS) == 0;
}

/* FC_E_ARG and FC_E_DENIED are the node's refusals, for example by a rule of the new governors. */
static enum fc_err leave_if_refused(struct fc_copy *copy, const char *group, enum fc_err err)
{
    if (!copy->publisher || (err != FC_E_ARG && err != FC_E_DENIED && err != FC_E_QUOTA))
        return err;
    fc_copy_leave(copy, FC_MOVE_STAYS, "the group %s: %s", group,
                  fc_publisher_explain(copy->publisher, err));
    return FC_OK;
}

static enum fc_err copy_group(struct fc_copy *copy, struct old_group *group)
{
    group->exists_here = is_built_in(group) || fc_copy_is_done(copy, "group", group->name);
    if (group->exists_here)
        return FC_OK;
    const enum fc_err err = create_group(copy, group->name);
    if (err != FC_OK)
        return leave_if_refused(copy, group->name, err);
    group->exists_here = true;
    copy->mover->counts.groups++;
    return fc_copy_set_done(copy, "group", group->name);
}

/* -- restricted offers ------------------------------------------------------------------------- */

static enum fc_err copy_offer(void *ctx, const struct fc_own_offer *offer)
{
    struct fc_copy *copy = ctx;
    if (offer->entry.hidden)
        return fc_copy_leave_entry(copy, &offer->entry, FC_E_WITHHELD);
    return fc_copy_add(copy, &offer->entry.entry, offer->document,
                       &copy->mover->counts.restricted_offers);
}

/* The new feed's history names a deleted offer by the key of its encrypted entry. */
static enum fc_err add_offers(struct fc_copy *copy, const struct fc_harvest_keys *offers)
{
    struct fc_buf encrypted = {};
    enum fc_err err = FC_OK;
    if (copy->publisher)
        err = fc_client_encrypted_keys(copy->publisher->client, &copy->mover->id, offers->list,
                                       offers->count, &encrypted);
    const struct fc_hash *encrypted_keys = (const void *)encrypted.data;
    for (size_t i = 0; i < offers->count && err == FC_OK; i++) {
        if (fc_harvest_keys_have(&copy->used_keys, &offers->list[i]) ||
            (encrypted.len > 0 && fc_harvest_keys_have(&copy->used_keys, &encrypted_keys[i])))
            continue;
        err = fc_client_own_offer(copy->move->origin.client, &copy->mover->old_id, &offers->list[i],
                                  copy_offer, copy);
    }
    fc_buf_finish(&encrypted);
    return err;
}

static bool awaits_confirmation(const struct fc_copy *copy)
{
    if (!copy->publisher)
        return copy->move->origin.is_backup && copy->mover->counts.groups > 0;
    return fc_mark_find(&copy->move->cli->home, FC_MARK_UNCONFIRMED, copy->mover->id.b) !=
           FC_E_MISSING;
}

static enum fc_err publish_offers(struct fc_copy *copy, const struct old_group *group)
{
    const size_t count = group->offers.count;
    const char *noun = count == 1 ? "offer" : "offers";
    if (is_built_in(group) && !copy->move->accepts_new_audience) {
        fc_copy_leave(copy, FC_MOVE_WAITS,
                      "%zu %s for all members: the new federation has other members. If they may "
                      "read, add --new-audience",
                      count, noun);
        return FC_OK;
    }
    if (awaits_confirmation(copy)) {
        fc_copy_leave(copy, FC_MOVE_WAITS,
                      "%zu %s for the group %s: a backup may list members who were removed since. "
                      "In the new home, check them with fedcat group show, then run fedcat group "
                      "confirm --as %s",
                      count, noun, group->name, copy->mover->key_name);
        return FC_OK;
    }
    enum fc_err err = fc_copy_begin(copy, group->name);
    if (err == FC_OK)
        err = add_offers(copy, &group->offers);
    err = fc_copy_end(copy, err, &copy->mover->counts.restricted_offers);
    return leave_if_refused(copy, group->name, err);
}

static enum fc_err copy_offers(struct fc_copy *copy, const struct old_group *group)
{
    const size_t left_before = copy->left_count;
    enum fc_err err = FC_OK;
    if (group->offers.count == 0 || fc_copy_is_done(copy, "offers", group->name))
        return FC_OK;
    if (group->exists_here)
        err = publish_offers(copy, group);
    if (err != FC_OK)
        return err;
    if (group->exists_here && copy->left_count == left_before)
        return fc_copy_set_done(copy, "offers", group->name);
    copy->has_uncopied_offers = true;
    return fc_harvest_keys_merge(&copy->kept_back, &group->offers);
}

enum fc_err fc_copy_groups(struct fc_copy *copy)
{
    struct old_groups groups = {};
    enum fc_err err = publish_reading_key(copy);
    if (err == FC_OK)
        err = read_old_groups(copy, &groups);
    /* All groups are created first, so that one confirmation covers them all. */
    for (size_t i = 0; i < groups.count && err == FC_OK; i++)
        err = copy_group(copy, &groups.list[i]);
    for (size_t i = 0; i < groups.count && err == FC_OK; i++)
        err = copy_offers(copy, &groups.list[i]);
    for (size_t i = 0; i < groups.count; i++)
        free(groups.list[i].offers.list);
    free(groups.list);
    return err;
}
