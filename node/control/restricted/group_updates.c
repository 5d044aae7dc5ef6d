/* Keeps a participant's groups up to date as part of the delta that it is about to sign.
 *
 * A group's entry holds the group keys, encrypted for each member's reading key. A group that the
 * delta uses is decrypted into a draft and compared with the roster, which says who may read now.
 * If readers were only added, the entry is written again with the same keys. If a reading key lost
 * its access (FC_ROSTER_SHRANK), the group also gets a new key for future offers. A stale group,
 * one that was encrypted for a reading key that its owner has since replaced, is treated in the
 * same way.
 *
 * The group index (group_owner.h) lists all groups. Operations added here were not requested, so
 * they are counted in `out->extra_count`. */
#include <stdio.h>

#include "node/control/restricted/rewrite.h"
#include "node/formats/restricted/reading_key.h"
#include "store/util/list.h"
#include "store/util/os/entropy.h"

enum fc_err fc_rewrite_publish_key(struct fc_group_rewrite *rewrite)
{
    struct fc_buf document = {};
    enum fc_err err = fc_reading_key_entry_write(&rewrite->owner.key.public_key, &document);
    if (err == FC_OK) {
        err = fc_rewrite_put(rewrite, fc_span_str(FC_READING_KEY_ENTRY), FC_READING_KEY_MEDIA_TYPE,
                             &document);
    }
    rewrite->owner.has_published_key = err == FC_OK;
    rewrite->owner.has_secret_key = err == FC_OK;
    fc_buf_finish(&document);
    return err;
}

enum fc_err fc_rewrite_ensure_reading_key(struct fc_group_rewrite *rewrite)
{
    struct fc_group_owner *owner = &rewrite->owner;
    if (owner->has_secret_key)
        return FC_OK;
    enum fc_err err = fc_group_owner_find_key(owner);
    if (err != FC_OK || owner->has_secret_key)
        return err;
    if (owner->has_published_key) {
        return fc_group_owner_fail(owner, FC_E_DENIED,
                                   "the participant's reading key is not on this node: add it with "
                                   "fedcat reading-key import, or replace it with fedcat "
                                   "reading-key new --replace");
    }

    /* Always generate a new key: one that is already in the home may have been withdrawn because it
     * was stolen. */
    const struct fc_home *home = owner->context.home;
    struct fc_key public_key;
    err = fc_reading_key_create(home, &owner->participant, &public_key);
    if (err == FC_OK) {
        rewrite->out->made_key = public_key;
        err = fc_reading_key_load(home, &owner->participant, &public_key, &owner->key);
    }
    if (err != FC_OK) {
        return fc_group_owner_fail(owner, FC_E_DENIED, "cannot save a reading key in keys/: %s",
                                   fc_err_text(err));
    }
    rewrite->out->extra_count++;
    return fc_rewrite_publish_key(rewrite);
}

/* Generates a group key and puts it first, which makes it the current one. */
static enum fc_err prepend_new_key(struct fc_restricted_group *group)
{
    struct fc_group_key *keys = calloc(group->key_count + 1, sizeof *keys);
    if (!keys)
        return FC_E_NOMEM;
    enum fc_err err = fc_entropy_fill((uint8_t *)keys, sizeof *keys);
    if (err != FC_OK) {
        free(keys);
        return err;
    }
    if (group->key_count > 0) {
        memcpy(keys + 1, group->keys, group->key_count * sizeof *keys);
        fc_wipe(group->keys, group->key_count * sizeof *keys);
    }
    free(group->keys);
    group->keys = keys;
    group->key_count++;
    return FC_OK;
}

enum fc_err fc_rewrite_rotate_key(struct fc_group_draft *draft)
{
    draft->is_changed = true;
    if (draft->has_new_key)
        return FC_OK;
    draft->has_new_key = true;
    return prepend_new_key(&draft->group);
}

/* Moves `group`, whose members must be up to date, into a new draft. If `change` is
 * FC_ROSTER_SHRANK, the group also gets a new key. */
static enum fc_err add_draft(struct fc_group_rewrite *rewrite, struct fc_restricted_group *group,
                             enum fc_roster_change change, struct fc_group_draft **out)
{
    struct fc_group_draft *draft = calloc(1, sizeof *draft);
    if (!draft)
        return FC_E_NOMEM;
    draft->group = *group;
    fc_wipe(group, sizeof *group);
    draft->is_changed = change != FC_ROSTER_SAME;
    draft->next = rewrite->drafts;
    rewrite->drafts = draft;
    *out = draft;
    if (change == FC_ROSTER_SHRANK)
        return fc_rewrite_rotate_key(draft);
    return FC_OK;
}

static struct fc_group_draft *find_draft(const struct fc_group_rewrite *rewrite, const char *name)
{
    struct fc_group_draft *draft = rewrite->drafts;
    while (draft && strcmp(draft->group.name, name) != 0)
        draft = draft->next;
    return draft;
}

/* Lists a group in the group index, which is created if this is the first group. */
static enum fc_err add_to_index(struct fc_group_rewrite *rewrite, const char *name)
{
    struct fc_group_owner *owner = &rewrite->owner;
    struct fc_restricted_group *index = &owner->index;
    enum fc_err err = FC_OK;
    if (!owner->has_index) {
        snprintf(index->name, sizeof index->name, "%s", FC_GROUP_INDEX_NAME);
        err = fc_entropy_fill(index->naming_secret.b, sizeof index->naming_secret.b);
        if (err == FC_OK)
            err = prepend_new_key(index);
        owner->has_index = true;
        /* The feed may have been found free of restricted offers earlier in this request. It has a
         * group now, so that result must not be cached. */
        rewrite->out->is_checked = false;
    }

    struct fc_hash key_hash = fc_group_owner_group_hash(owner, name);
    if (err != FC_OK || fc_roster_find_group_member(index, &key_hash))
        return err;
    if (index->member_count >= FC_PROVIDER_GROUPS_MAX) {
        return fc_group_owner_fail(owner, FC_E_BOUND,
                                   "a participant can have at most 4,095 groups");
    }

    struct fc_restricted_member *rows =
        realloc(index->members, (index->member_count + 1) * sizeof *rows);
    if (!rows)
        return FC_E_NOMEM;
    index->members = rows;
    /* In the index, a member's `participant` holds the key hash of a group's entry. */
    rows[index->member_count++] = (struct fc_restricted_member){.participant = key_hash};
    fc_roster_sort_group_members(index);
    rewrite->index_is_changed = true;
    return FC_OK;
}

enum fc_err fc_rewrite_new_group(struct fc_group_rewrite *rewrite, const char *name,
                                 struct fc_group_draft **out)
{
    struct fc_restricted_group group = {};
    enum fc_roster_change change;
    snprintf(group.name, sizeof group.name, "%s", name);
    enum fc_err err = fc_rewrite_ensure_reading_key(rewrite);
    if (err == FC_OK)
        err = add_to_index(rewrite, name);
    if (err == FC_OK) {
        group.naming_secret = rewrite->owner.index.naming_secret;
        err = fc_roster_update(&rewrite->roster, &rewrite->owner.participant, &group, &change);
    }
    /* FC_ROSTER_SHRANK makes the draft generate the group's first key. */
    if (err == FC_OK)
        err = add_draft(rewrite, &group, FC_ROSTER_SHRANK, out);
    fc_restricted_group_finish(&group);
    return err;
}

enum fc_err fc_rewrite_use_group(struct fc_group_rewrite *rewrite, const char *name,
                                 struct fc_group_draft **out)
{
    struct fc_restricted_group group;
    enum fc_roster_change change = FC_ROSTER_SAME;
    bool is_stale = false;
    *out = find_draft(rewrite, name);
    if (*out)
        return FC_OK;

    enum fc_err err = fc_group_owner_load_named(&rewrite->owner, name, &group, &is_stale);
    /* The built-in group does not exist yet: discard the error message and create it. */
    if (err == FC_E_ARG && strcmp(name, FC_GROUP_OF_MEMBERS) == 0) {
        rewrite->owner.context.text[0] = '\0';
        return fc_rewrite_new_group(rewrite, name, out);
    }

    if (err == FC_OK)
        err = fc_rewrite_ensure_reading_key(rewrite);
    if (err == FC_OK)
        err = fc_group_owner_add_to_keyring(&rewrite->owner, &group);
    if (err == FC_OK)
        err = fc_roster_update(&rewrite->roster, &rewrite->owner.participant, &group, &change);
    if (err == FC_OK)
        err = add_draft(rewrite, &group, is_stale ? FC_ROSTER_SHRANK : change, out);
    fc_restricted_group_finish(&group);
    return err;
}

/* An upper bound on the size of the group's entry. Lists are padded to up to four times their
 * length. */
static size_t entry_bytes_max(const struct fc_restricted_group *group)
{
    enum { BASE_BYTES = 8192, MEMBER_BYTES = 4 * 200, KEY_BYTES = 4 * 100 };
    size_t bytes = BASE_BYTES + group->member_count * MEMBER_BYTES + group->key_count * KEY_BYTES;
    return bytes < FC_CONTENT_BYTES_MAX ? bytes : FC_CONTENT_BYTES_MAX;
}

/* How much of the delta's capacity is used. */
struct delta_usage {
    size_t ops, bytes;
    bool is_complete; /* no group had to be left for a later delta */
};

/* Adds a draft for the group if it is out of date and still fits into the delta. */
static enum fc_err refresh_group(struct fc_group_rewrite *rewrite, const struct fc_hash *key_hash,
                                 struct delta_usage *usage)
{
    struct fc_restricted_group group;
    struct fc_group_draft *draft;
    enum fc_roster_change change = FC_ROSTER_SAME;
    bool is_stale;
    enum fc_err err = fc_group_owner_load(&rewrite->owner, key_hash, &group, &is_stale);
    /* Skip a group that cannot be opened. If it just has not arrived yet, it must be checked again
     * later. */
    if (err != FC_OK) {
        if (err == FC_E_AGAIN)
            usage->is_complete = false;
        return fc_group_error_is_fatal(err) ? err : FC_OK;
    }

    err = fc_roster_update(&rewrite->roster, &rewrite->owner.participant, &group, &change);
    if (is_stale)
        change = FC_ROSTER_SHRANK;
    /* A group beyond its limits is refused when it is used; it must not stop other changes. */
    bool is_writable =
        group.member_count < FC_RESTRICTED_MEMBERS_MAX && group.key_count < FC_RESTRICTED_KEYS_MAX;
    if (err == FC_OK && change != FC_ROSTER_SAME && is_writable &&
        !find_draft(rewrite, group.name)) {
        usage->ops++;
        usage->bytes += entry_bytes_max(&group);
        if (usage->ops <= rewrite->ops_max && usage->bytes <= FC_REWRITE_BYTES_MAX)
            err = add_draft(rewrite, &group, change, &draft);
        else
            usage->is_complete = false;
    }
    fc_restricted_group_finish(&group);
    return err;
}

/* Uses the space that is left in the delta to update groups that the request itself did not touch.
 * Checking a group means decrypting it, so the checks are skipped if the cache shows that neither
 * the feed nor the roster has changed since all groups were last found up to date.
 *
 * This also fills in `out->check` and `out->is_checked`, from which the cache is updated once the
 * delta is stored. */
enum fc_err fc_rewrite_refresh_groups(struct fc_group_rewrite *rewrite)
{
    struct fc_group_owner *owner = &rewrite->owner;
    const struct fc_group_context *context = &owner->context;
    struct fc_group_check *check = &rewrite->out->check;
    struct fc_feed feed;
    /* Nothing can be refreshed unless the participant has groups and this node can decrypt them. */
    if (!owner->has_index || owner->index_err != FC_OK || !owner->has_secret_key)
        return FC_OK;

    /* Describe the state in which the groups are checked, for the cache (group_check_cache.h). */
    check->participant = owner->participant;
    bool has_feed = fc_replica_feed_kept(context->replica, &owner->participant, &feed) == FC_OK;
    check->version = has_feed ? feed.version : 0;
    enum fc_err err = fc_roster_fingerprint(context->replica, context->home, context->board,
                                            context->now_ms, &check->roster);

    /* Add up what the delta must hold in any case. */
    struct delta_usage usage = {
        .ops = rewrite->out->op_count, .bytes = rewrite->bytes, .is_complete = true};
    if (rewrite->index_is_changed)
        usage.ops++;
    for (const struct fc_group_draft *draft = rewrite->drafts; draft; draft = draft->next) {
        if (draft->is_changed) {
            usage.ops++;
            usage.bytes += entry_bytes_max(&draft->group);
        }
    }

    /* Encrypt a stale index again, if it fits. */
    if (owner->index_is_stale && !rewrite->index_is_changed) {
        usage.ops++;
        usage.bytes += entry_bytes_max(&owner->index);
        const bool index_fits = usage.ops <= rewrite->ops_max;
        rewrite->index_is_changed = index_fits;
        usage.is_complete = index_fits;
    }

    /* Unless an earlier check still holds, check every group. The index lists their key hashes as
     * its members. */
    bool is_cached = !owner->index_is_stale && fc_group_checks_has(context->checks, check);
    for (size_t i = 0; i < owner->index.member_count && !is_cached && err == FC_OK; i++)
        err = refresh_group(rewrite, &owner->index.members[i].participant, &usage);
    /* The result may be cached only if this delta brings every group up to date. */
    rewrite->out->is_checked = usage.is_complete;
    return err;
}

/* Encrypts a group, or the index, and adds it to the delta under the entry key `id`. */
static enum fc_err write_group(struct fc_group_rewrite *rewrite,
                               const struct fc_restricted_group *group,
                               const struct fc_restricted_id *id)
{
    struct fc_restricted_place place = {rewrite->owner.participant, fc_span_str(id->text)};
    struct fc_error error = {};
    struct fc_restricted_seed seed;
    struct fc_buf document = {};
    enum fc_err err = fc_rewrite_ensure_reading_key(rewrite);
    if (err != FC_OK)
        return err;

    err = fc_entropy_fill(seed.b, sizeof seed.b);
    if (err == FC_OK) {
        err = fc_restricted_group_seal(group, &place, &rewrite->owner.key.secret, &seed, &document,
                                       &error);
    }
    if (err == FC_OK) {
        rewrite->out->extra_count++;
        err = fc_rewrite_put(rewrite, place.key, FC_RESTRICTED_MEDIA_TYPE, &document);
    } else if (error.text[0]) {
        err =
            fc_group_owner_fail(&rewrite->owner, err, "group \"%s\": %s", group->name, error.text);
    }
    fc_wipe(&seed, sizeof seed);
    fc_buf_finish(&document);
    return err;
}

enum fc_err fc_rewrite_write_groups(struct fc_group_rewrite *rewrite)
{
    const struct fc_restricted_group *index = &rewrite->owner.index;
    enum fc_err err = fc_rewrite_drop_unused_keys(rewrite);
    for (struct fc_group_draft *draft = rewrite->drafts; draft && err == FC_OK;
         draft = draft->next) {
        if (draft->is_changed) {
            struct fc_restricted_id id =
                fc_restricted_group_id(&index->naming_secret, fc_span_str(draft->group.name));
            err = write_group(rewrite, &draft->group, &id);
        }
    }

    if (err != FC_OK || !rewrite->index_is_changed)
        return err;
    struct fc_restricted_id id = fc_group_index_id();
    /* The index is deleted together with the last group. */
    if (index->member_count == 0)
        return fc_rewrite_delete(rewrite, fc_span_str(id.text));
    return write_group(rewrite, index, &id);
}
