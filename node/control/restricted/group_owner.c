#include "node/control/restricted/group_owner.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include "node/control/restricted/reader_roster.h"
#include "store/util/list.h"
#include "store/util/pack.h"

/* How many more groups to decrypt before trying again to open an offer. */
enum { GROUPS_PER_ATTEMPT = 16 };

struct fc_restricted_id fc_group_index_id(void)
{
    /* A secret of zeros gives the index the same key in every feed. */
    static const struct fc_naming_secret none;
    return fc_restricted_group_id(&none, fc_span_str(FC_GROUP_INDEX_NAME));
}

static struct fc_hash index_hash(void)
{
    struct fc_restricted_id id = fc_group_index_id();
    return fc_key_hash(fc_span_str(id.text));
}

bool fc_group_error_is_fatal(enum fc_err err)
{
    return err == FC_E_NOMEM || err == FC_E_IO || err == FC_E_CORRUPT || err == FC_E_FULL ||
           err == FC_E_MAP_FULL;
}

enum fc_err fc_group_owner_fail(const struct fc_group_owner *owner, enum fc_err err,
                                const char *format, ...)
{
    char *text = owner->context.text;
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(text, owner->context.text_bytes, format, arguments);
    va_end(arguments);
    /* A text that was cut inside a character would make the response malformed. */
    for (size_t len = strlen(text); !fc_utf8_valid(fc_span(text, len));)
        text[--len] = '\0';
    return err;
}

enum fc_err fc_group_owner_check_index(const struct fc_group_owner *owner)
{
    if (owner->index_err == FC_OK)
        return FC_OK;
    if (owner->index_err == FC_E_AGAIN) {
        return fc_group_owner_fail(owner, FC_E_AGAIN,
                                   "the participant's groups have not arrived from peers yet");
    }
    if (!owner->has_index) {
        return fc_group_owner_fail(owner, FC_E_DENIED,
                                   "the participant has restricted offers, but the list of its "
                                   "groups was deleted: remove them with fedcat reading-key new "
                                   "--replace --discard-groups, and publish them again");
    }
    return fc_group_owner_fail(owner, FC_E_DENIED,
                               "this node cannot open the participant's groups: add its reading "
                               "key with fedcat reading-key import, or replace a lost one with "
                               "fedcat reading-key new --replace --discard-groups");
}

enum fc_err fc_group_owner_entry(const struct fc_group_owner *owner, const struct fc_hash *key_hash,
                                 struct fc_entry *out)
{
    struct fc_buf entry_buf = {};
    enum fc_err err =
        fc_replica_entry(owner->context.replica, &owner->participant, key_hash, &entry_buf, out);
    out->key = out->media_type = fc_span(nullptr, 0);
    fc_buf_finish(&entry_buf);
    return err;
}

enum fc_err fc_group_owner_find_key(struct fc_group_owner *owner)
{
    struct fc_key published;
    enum fc_err err =
        fc_roster_published_key(owner->context.replica, &owner->participant, &published);
    owner->has_published_key = err != FC_E_MISSING;
    owner->has_secret_key = err == FC_OK && owner->context.home &&
                            fc_reading_key_load(owner->context.home, &owner->participant,
                                                &published, &owner->key) == FC_OK;
    return fc_group_error_is_fatal(err) ? err : FC_OK;
}

/* An encrypted entry as read from the store. `place` holds its participant and entry key, both of
 * which are needed to decrypt it. `place.key` points into `row`. */
struct stored_entry {
    struct fc_buf row, document;
    struct fc_restricted_place place;
};

/* Returns FC_E_MISSING if there is no such entry, and FC_E_AGAIN if its document has not arrived
 * yet. */
static enum fc_err read_stored(const struct fc_group_owner *owner, const struct fc_hash *key_hash,
                               struct stored_entry *out)
{
    struct fc_replica *replica = owner->context.replica;
    struct fc_entry entry;
    enum fc_err err = fc_replica_entry(replica, &owner->participant, key_hash, &out->row, &entry);
    if (err != FC_OK)
        return err;
    out->place = (struct fc_restricted_place){owner->participant, entry.key};
    err = fc_replica_content(replica, &owner->participant, key_hash, &out->document);
    return err == FC_E_MISSING ? FC_E_AGAIN : err;
}

static void stored_finish(struct stored_entry *stored)
{
    fc_buf_finish(&stored->row);
    fc_buf_finish(&stored->document);
}

/* Tries all of the participant's reading keys that are in the home, including replaced ones. */
static enum fc_err decrypt_with_home_keys(struct fc_group_owner *owner,
                                          const struct stored_entry *stored,
                                          struct fc_restricted_group *out)
{
    const struct fc_home *home = owner->context.home;
    if (!owner->has_home_keys && home) {
        owner->has_home_keys = true;
        if (fc_reading_keys_load(home, &owner->participant, &owner->home_keys) == FC_E_NOMEM)
            return FC_E_NOMEM;
    }
    enum fc_err err = FC_E_DENIED;
    for (size_t i = 0; i < owner->home_keys.count && err == FC_E_DENIED; i++) {
        err = fc_restricted_group_recover(fc_buf_span(&stored->document), &stored->place,
                                          &owner->home_keys.list[i].secret, out, nullptr);
    }
    return err;
}

enum fc_err fc_group_owner_load(struct fc_group_owner *owner, const struct fc_hash *key_hash,
                                struct fc_restricted_group *out, bool *is_stale)
{
    struct stored_entry stored = {};
    *out = (struct fc_restricted_group){};
    *is_stale = false;
    enum fc_err err = read_stored(owner, key_hash, &stored);
    if (err == FC_OK && !owner->has_secret_key)
        err = FC_E_DENIED;
    if (err == FC_OK)
        err = fc_restricted_group_recover(fc_buf_span(&stored.document), &stored.place,
                                          &owner->key.secret, out, nullptr);
    /* The published reading key is not here or does not open the group, so try the earlier ones. */
    if (err == FC_E_DENIED) {
        *is_stale = true;
        err = decrypt_with_home_keys(owner, &stored, out);
    }
    stored_finish(&stored);
    return err;
}

static const char *load_error_text(enum fc_err err)
{
    if (err == FC_E_DENIED)
        return "its reading key is not on this node";
    if (err == FC_E_AGAIN)
        return "it has not arrived from peers yet";
    return fc_err_text(err);
}

enum fc_err fc_group_owner_load_named(struct fc_group_owner *owner, const char *name,
                                      struct fc_restricted_group *out, bool *is_stale)
{
    *out = (struct fc_restricted_group){};
    enum fc_err err = fc_group_owner_check_index(owner);
    if (err != FC_OK)
        return err;
    struct fc_hash key_hash = fc_group_owner_group_hash(owner, name);
    err = FC_E_MISSING;
    if (owner->has_index)
        err = fc_group_owner_load(owner, &key_hash, out, is_stale);
    if (err == FC_E_MISSING) {
        return fc_group_owner_fail(owner, FC_E_ARG,
                                   "there is no group \"%.128s\": see fedcat group list", name);
    }
    if (err == FC_OK || fc_group_error_is_fatal(err))
        return err;
    return fc_group_owner_fail(owner, err == FC_E_AGAIN ? err : FC_E_DENIED,
                               "cannot open the group \"%.128s\": %s", name, load_error_text(err));
}

enum fc_err fc_group_owner_open(const struct fc_group_context *context,
                                const struct fc_hash *participant, struct fc_group_owner *out)
{
    struct fc_hash key_hash = index_hash();
    struct fc_entry entry;
    *out = (struct fc_group_owner){.context = *context, .participant = *participant};
    enum fc_err err = fc_group_owner_entry(out, &key_hash, &entry);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;

    out->has_index = true;
    err = fc_group_owner_find_key(out);
    if (err == FC_OK)
        err = fc_group_owner_load(out, &key_hash, &out->index, &out->index_is_stale);
    out->index_err = err;
    return fc_group_error_is_fatal(err) ? err : FC_OK;
}

void fc_group_owner_finish(struct fc_group_owner *owner)
{
    fc_restricted_group_finish(&owner->index);
    fc_reading_keys_finish(&owner->home_keys);
    if (owner->keyring)
        fc_wipe(owner->keyring, owner->keyring_count * sizeof *owner->keyring);
    free(owner->keyring);
    fc_home_names_free(owner->keyring_names, owner->keyring_count);
    fc_wipe(owner, sizeof *owner);
}

struct fc_hash fc_group_owner_group_hash(const struct fc_group_owner *owner, const char *name)
{
    struct fc_restricted_id id =
        fc_restricted_group_id(&owner->index.naming_secret, fc_span_str(name));
    return fc_key_hash(fc_span_str(id.text));
}

struct fc_restricted_id fc_group_owner_offer_id(const struct fc_group_owner *owner,
                                                const struct fc_hash *real_key_hash)
{
    return fc_restricted_offer_id(&owner->index.naming_secret,
                                  fc_span(real_key_hash->b, sizeof real_key_hash->b));
}

enum fc_err fc_group_owner_add_to_keyring(struct fc_group_owner *owner,
                                          const struct fc_restricted_group *group)
{
    for (size_t i = 0; i < group->key_count; i++) {
        char *name = strdup(group->name);
        if (!name || !fc_list_room_of(owner->keyring, owner->keyring_count) ||
            !fc_list_room_of(owner->keyring_names, owner->keyring_count)) {
            free(name);
            return FC_E_NOMEM;
        }
        owner->keyring[owner->keyring_count] = group->keys[i];
        owner->keyring_names[owner->keyring_count++] = name;
    }
    return FC_OK;
}

/* Adds the keys of the next few groups of the index to the keyring. */
static enum fc_err load_more_group_keys(struct fc_group_owner *owner)
{
    for (int i = 0; i < GROUPS_PER_ATTEMPT && owner->groups_loaded < owner->index.member_count;
         i++) {
        struct fc_restricted_group group;
        bool is_stale;
        /* In the index, a member's `participant` holds the key hash of a group's entry. */
        const struct fc_hash *key_hash = &owner->index.members[owner->groups_loaded++].participant;
        enum fc_err err = fc_group_owner_load(owner, key_hash, &group, &is_stale);
        if (err == FC_OK)
            err = fc_group_owner_add_to_keyring(owner, &group);
        fc_restricted_group_finish(&group);
        if (fc_group_error_is_fatal(err) || err == FC_E_AGAIN)
            return err;
    }
    return FC_OK;
}

enum fc_err fc_group_owner_open_offer(struct fc_group_owner *owner, const struct fc_hash *key_hash,
                                      struct fc_restricted_opened *out, const char **group)
{
    struct stored_entry stored = {};
    *out = (struct fc_restricted_opened){};
    enum fc_err err = read_stored(owner, key_hash, &stored);

    /* An offer does not name its group. Try the keys not tried yet; if none fits (FC_E_DENIED),
     * load more groups and repeat. */
    for (size_t tried = 0; err == FC_OK;) {
        err = FC_E_DENIED;
        if (tried < owner->keyring_count)
            err = fc_restricted_offer_open(fc_buf_span(&stored.document), &stored.place,
                                           owner->keyring + tried, owner->keyring_count - tried,
                                           out, nullptr);
        if (err == FC_OK)
            *group = owner->keyring_names[tried + out->key_index];
        if (err != FC_E_DENIED || owner->groups_loaded >= owner->index.member_count)
            break;
        tried = owner->keyring_count;
        err = load_more_group_keys(owner);
    }
    stored_finish(&stored);
    return err;
}
