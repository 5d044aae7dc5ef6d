/* Requests that create, change and delete groups, or publish a reading key.
 *
 * An action changes a draft, which is the decrypted copy of a group; group_updates.c later encrypts
 * the drafts into the delta. "The index" is the encrypted entry that lists all of the participant's
 * groups (group_owner.h). */
#include <stdlib.h>

#include "node/control/restricted/group_check_cache.h"
#include "node/control/restricted/restricted_rule.h"
#include "node/control/restricted/rewrite.h"

/* Adds the request's members to the draft. Skips those that are listed already, and the group's
 * owner, who can always read it. */
static enum fc_err add_members(struct fc_group_rewrite *rewrite, struct fc_group_draft *draft)
{
    const struct fc_audience *audience = &rewrite->request->audience;
    struct fc_restricted_group *group = &draft->group;
    size_t old_count = group->member_count, count = old_count;
    struct fc_restricted_member *members =
        realloc(group->members, (old_count + audience->member_count + 1) * sizeof *members);
    if (!members)
        return FC_E_NOMEM;
    group->members = members;

    for (uint32_t i = 0; i < audience->member_count; i++) {
        const struct fc_hash *id = &audience->members[i];
        if (!fc_hash_eq(id, &rewrite->owner.participant) && !fc_roster_find_group_member(group, id))
            members[count++] = (struct fc_restricted_member){.participant = *id};
    }

    /* Sort the list, and drop members that the request named twice. */
    group->member_count = count;
    fc_roster_sort_group_members(group);
    group->member_count = 0;
    for (size_t i = 0; i < count; i++)
        if (i == 0 || !fc_hash_eq(&members[i].participant, &members[i - 1].participant))
            members[group->member_count++] = members[i];

    if (group->member_count >= FC_RESTRICTED_MEMBERS_MAX) {
        return fc_group_owner_fail(&rewrite->owner, FC_E_BOUND,
                                   "the group would have %zu members, and the limit is 4,096 "
                                   "including its provider",
                                   group->member_count + 1);
    }
    draft->is_changed = draft->is_changed || group->member_count > old_count;
    /* Look up the members' current reading keys. */
    enum fc_roster_change change;
    return fc_roster_update(&rewrite->roster, &rewrite->owner.participant, group, &change);
}

static enum fc_err check_members_exist(struct fc_group_rewrite *rewrite)
{
    const struct fc_audience *audience = &rewrite->request->audience;
    for (uint32_t i = 0; i < audience->member_count; i++) {
        struct fc_participant member;
        if (fc_ledger_participant(fc_replica_ledger(rewrite->roster.replica), &audience->members[i],
                                  &member) != FC_OK) {
            return fc_group_owner_fail(&rewrite->owner, FC_E_ARG, "there is no participant %s",
                                       fc_hex_of(&audience->members[i]));
        }
    }
    return FC_OK;
}

static bool is_valid_group_name(const char *name)
{
    const size_t len = strlen(name);
    if (len == 0 || len > FC_RESTRICTED_NAME_BYTES_MAX)
        return false;
    for (size_t i = 0; i < len; i++)
        if ((unsigned char)name[i] < ' ' || name[i] == '\x7f')
            return false;
    /* A name must not start with a space, a dot or a hyphen, or end with a space. */
    return !strchr(" .-", name[0]) && name[len - 1] != ' ';
}

/* Checks that the name is valid and unused, and that the federation allows restricted offers. */
static enum fc_err check_new_name(struct fc_group_rewrite *rewrite, const char *name)
{
    struct fc_group_owner *owner = &rewrite->owner;
    struct fc_hash key_hash = fc_group_owner_group_hash(owner, name);
    struct fc_entry entry;
    if (!is_valid_group_name(name)) {
        return fc_group_owner_fail(
            owner, FC_E_ARG,
            "a group's name has 1 to 128 bytes, no control characters, and "
            "does not start with a dot, a hyphen or a space, or end with a space");
    }
    if (strcmp(name, "public") == 0)
        return fc_group_owner_fail(owner, FC_E_ARG, "a group cannot be named \"public\"");

    enum fc_err err = FC_E_MISSING;
    if (owner->has_index)
        err = fc_group_owner_entry(owner, &key_hash, &entry);
    if (err == FC_OK) {
        return fc_group_owner_fail(owner, FC_E_ARG,
                                   "the group \"%s\" exists already: use fedcat group add", name);
    }
    if (err != FC_E_MISSING)
        return err;
    return fc_restricted_check_allowed(&owner->context);
}

/* Adds the request's members to the named group. With `is_new`, creates the group first. */
static enum fc_err create_or_add(struct fc_group_rewrite *rewrite, const char *name, bool is_new)
{
    struct fc_group_draft *draft = nullptr;
    enum fc_err err;
    if (is_new) {
        err = check_new_name(rewrite, name);
        if (err == FC_OK)
            err = fc_rewrite_new_group(rewrite, name, &draft);
    } else {
        err = fc_rewrite_use_group(rewrite, name, &draft);
    }
    if (err == FC_OK)
        err = add_members(rewrite, draft);
    if (err != FC_OK)
        return err;
    return check_members_exist(rewrite);
}

/* Whether the group lists exactly these participants. */
static bool has_same_members(const struct fc_restricted_group *group,
                             const struct fc_restricted_member *members, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (!fc_roster_find_group_member(group, &members[i].participant))
            return false;
    return group->member_count == count;
}

/* A group of that name is taken for the same only if it has the same members, as after an
 * interruption. Any other would give the offers to a different audience. */
static enum fc_err move_in(struct fc_group_rewrite *rewrite, const char *name)
{
    const struct fc_audience *audience = &rewrite->request->audience;
    const struct fc_restricted_member *moved = (const void *)audience->members;
    const size_t count = audience->member_count / 2;
    struct fc_group_draft *draft = nullptr;
    if (audience->member_count % 2 != 0 || count >= FC_RESTRICTED_MEMBERS_MAX)
        return FC_E_ARG;
    if (rewrite->owner.has_index && fc_rewrite_use_group(rewrite, name, &draft) == FC_OK) {
        if (has_same_members(&draft->group, moved, count))
            return FC_OK;
        return fc_group_owner_fail(&rewrite->owner, FC_E_ARG,
                                   "a group of that name exists already, with other members");
    }

    rewrite->owner.context.text[0] = '\0'; /* it says that there is no such group */
    enum fc_err err = check_new_name(rewrite, name);
    if (err == FC_OK)
        err = fc_rewrite_new_group(rewrite, name, &draft);
    if (err != FC_OK)
        return err;
    struct fc_restricted_group *group = &draft->group;
    free(group->members);
    group->members = calloc(count + 1, sizeof *group->members);
    if (!group->members)
        return FC_E_NOMEM;
    for (size_t i = 0; i < count; i++) {
        const struct fc_hash *id = &moved[i].participant;
        if (!fc_hash_eq(id, &rewrite->owner.participant))
            group->members[group->member_count++] =
                (struct fc_restricted_member){*id, fc_roster_awaiting(id, &moved[i].reading_key)};
    }
    fc_roster_sort_group_members(group);
    enum fc_roster_change change;
    return fc_roster_update(&rewrite->roster, &rewrite->owner.participant, group, &change);
}

static enum fc_err remove_members(struct fc_group_rewrite *rewrite, const char *name)
{
    const struct fc_audience *audience = &rewrite->request->audience;
    struct fc_group_draft *draft = nullptr;
    enum fc_err err = fc_rewrite_use_group(rewrite, name, &draft);
    for (uint32_t i = 0; i < audience->member_count && err == FC_OK; i++) {
        struct fc_restricted_group *group = &draft->group;
        struct fc_restricted_member *member =
            fc_roster_find_group_member(group, &audience->members[i]);
        if (fc_hash_eq(&audience->members[i], &rewrite->owner.participant)) {
            return fc_group_owner_fail(&rewrite->owner, FC_E_ARG,
                                       "a provider is always a member of its own groups");
        }
        if (!member) {
            return fc_group_owner_fail(&rewrite->owner, FC_E_ARG,
                                       "participant %.16s is not in the group \"%s\"",
                                       fc_hex_of(&audience->members[i]), name);
        }
        group->member_count--;
        memmove(member, member + 1,
                (group->member_count - (size_t)(member - group->members)) * sizeof *member);
        /* The removed member knows the current key, so later offers need a new one. */
        err = fc_rewrite_rotate_key(draft);
    }
    return err;
}

static enum fc_err delete_group(struct fc_group_rewrite *rewrite, const char *name)
{
    struct fc_group_owner *owner = &rewrite->owner;
    struct fc_restricted_group group, *index = &owner->index;
    bool is_stale, has_offers = false;
    enum fc_err err = fc_group_owner_load_named(owner, name, &group, &is_stale);
    if (err == FC_OK) {
        err = fc_rewrite_group_has_offers(rewrite, &group, &has_offers);
    } else if (err == FC_E_DENIED) {
        /* A group that cannot be decrypted is of no use, so discard the error message and delete
         * it. */
        owner->context.text[0] = '\0';
        err = FC_OK;
    }
    fc_restricted_group_finish(&group);
    if (err != FC_OK)
        return err;
    if (has_offers) {
        return fc_group_owner_fail(owner, FC_E_DENIED,
                                   "the group still has offers: delete them, or publish them for "
                                   "another group; fedcat group show lists them");
    }

    /* Remove the group from the index. The index is stored like a group, but its list of members
     * holds the key hashes of the groups' entries. */
    struct fc_restricted_id id = fc_restricted_group_id(&index->naming_secret, fc_span_str(name));
    struct fc_hash key_hash = fc_key_hash(fc_span_str(id.text));
    struct fc_restricted_member *row = fc_roster_find_group_member(index, &key_hash);
    if (row) {
        *row = index->members[--index->member_count];
        fc_roster_sort_group_members(index);
        rewrite->index_is_changed = true;
    }
    return fc_rewrite_delete(rewrite, fc_span_str(id.text));
}

/* Publishes the reading key that the request names, unless it is the published one already. The
 * key's secret half must be in the home. */
static enum fc_err publish_reading_key(struct fc_group_rewrite *rewrite)
{
    struct fc_group_owner *owner = &rewrite->owner;
    const struct fc_key *wanted = &rewrite->request->audience.reading_key;
    if (owner->has_secret_key && fc_key_eq(&owner->key.public_key, wanted))
        return FC_OK;
    enum fc_err err =
        fc_reading_key_load(owner->context.home, &owner->participant, wanted, &owner->key);
    if (err != FC_OK) {
        return fc_group_owner_fail(owner, FC_E_DENIED, "the node cannot load the reading key: %s",
                                   fc_err_text(err));
    }
    /* The index, if there is one, must be encrypted again for the new key. */
    owner->index_is_stale = owner->has_index;
    return fc_rewrite_publish_key(rewrite);
}

/* Deletes an encrypted offer or group. Stops the scan with FC_E_CLOSED when the delta is full. */
static enum fc_err discard_entry(void *ctx, const struct fc_entry *entry)
{
    struct fc_group_rewrite *rewrite = ctx;
    enum fc_restricted_kind kind = fc_restricted_kind(entry->key);
    struct fc_restricted_id index = fc_group_index_id();
    if ((kind != FC_RESTRICTED_OFFER && kind != FC_RESTRICTED_GROUP) ||
        fc_span_eq(entry->key, fc_span_str(index.text))) {
        return FC_OK;
    }
    enum fc_err err = fc_rewrite_delete(rewrite, entry->key);
    return err == FC_OK && rewrite->out->op_count >= rewrite->ops_max ? FC_E_CLOSED : err;
}

/* Deletes as many groups and restricted offers as fit into a delta. The index is deleted last,
 * because it is what lets the node recognise a restricted offer and refuse to publish it
 * unencrypted. */
static enum fc_err discard_all(struct fc_group_rewrite *rewrite)
{
    struct fc_restricted_id index = fc_group_index_id();
    enum fc_err err = fc_replica_entries_all(rewrite->roster.replica, &rewrite->owner.participant,
                                             nullptr, discard_entry, rewrite);
    if (err == FC_OK && rewrite->owner.has_index)
        err = fc_rewrite_delete(rewrite, fc_span_str(index.text));
    /* Neither a full delta (FC_E_CLOSED) nor a missing feed is an error. */
    return err == FC_E_CLOSED || err == FC_E_MISSING ? FC_OK : err;
}

static bool is_awaited_anywhere(struct fc_group_owner *owner, const struct fc_hash *participant)
{
    bool is_awaited = false;
    for (size_t i = 0; i < owner->index.member_count && !is_awaited; i++) {
        struct fc_restricted_group group;
        bool is_stale;
        if (fc_group_owner_load(owner, &owner->index.members[i].participant, &group, &is_stale) ==
            FC_OK) {
            const struct fc_restricted_member *listed =
                fc_roster_find_group_member(&group, participant);
            is_awaited = listed && fc_roster_is_awaited(listed);
        }
        fc_restricted_group_finish(&group);
    }
    return is_awaited;
}

/* Accepts the keys that the governors have set for one member, or the new reading key of a member
 * who has moved here. The request names the reading key that the groups' owner has checked, which
 * must still be the one that the member has published. */
static enum fc_err confirm_member(struct fc_group_rewrite *rewrite)
{
    const struct fc_audience *audience = &rewrite->request->audience;
    struct fc_group_owner *owner = &rewrite->owner;
    struct fc_key published;
    if (audience->member_count != 1 || !rewrite->roster.home)
        return FC_E_ARG;
    if (fc_roster_published_key(rewrite->roster.replica, audience->members, &published) != FC_OK ||
        !fc_key_eq(&published, &audience->reading_key)) {
        return fc_group_owner_fail(owner, FC_E_DENIED,
                                   "that is not the reading key that the member has published, as "
                                   "far as this node knows; nothing was confirmed");
    }

    bool had_imposed;
    const enum fc_err err = fc_roster_confirm(&rewrite->roster, &owner->participant,
                                              audience->members, &published, &had_imposed);
    owner->context.checks = nullptr; /* the cached checks do not reflect confirmations */
    if (err == FC_OK && !had_imposed && !is_awaited_anywhere(owner, audience->members))
        return fc_group_owner_fail(owner, FC_E_ARG,
                                   "the governors have not set this member's keys, so there is "
                                   "nothing to confirm");
    return err;
}

enum fc_err fc_rewrite_action(struct fc_group_rewrite *rewrite)
{
    const struct fc_audience *audience = &rewrite->request->audience;
    const char *name = audience->group ? audience->group : "";
    /* A request with a group action cannot also change entries. */
    if (rewrite->request->author->op_count > 0)
        return FC_E_ARG;
    if (audience->action == FC_GROUP_DISCARD)
        return discard_all(rewrite);

    enum fc_err err = fc_group_owner_check_index(&rewrite->owner);
    if (err != FC_OK || audience->action == FC_GROUP_REFRESH)
        return err;
    if (audience->action == FC_GROUP_CONFIRM)
        return confirm_member(rewrite);
    if (audience->action == FC_GROUP_READING_KEY)
        return publish_reading_key(rewrite);
    if (audience->action == FC_GROUP_DELETE)
        return delete_group(rewrite, name);
    if (strcmp(name, FC_GROUP_OF_MEMBERS) == 0) {
        return fc_group_owner_fail(&rewrite->owner, FC_E_ARG,
                                   "\"members\" is built in, and always holds all current members "
                                   "of the federation");
    }
    if (audience->action == FC_GROUP_REMOVE)
        return remove_members(rewrite, name);
    if (audience->action == FC_GROUP_MOVE_IN)
        return move_in(rewrite, name);
    return create_or_add(rewrite, name, audience->action == FC_GROUP_NEW);
}
