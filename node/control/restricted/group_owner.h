/* Decrypts a participant's own groups and restricted offers from its feed, using its reading key.
 * The feed is the only state, so a restored node, or one that took the feed over, needs only that
 * key.
 *
 * Groups and restricted offers are stored under entry keys that reveal nothing. Each such key is a
 * hash of two things (protocol.md, section 15). One is the participant's naming secret, a random
 * value. The other is the group's name, or the offer's real key, which is the key that its
 * publisher chose.
 *
 * The group index is an encrypted entry that holds the naming secret and lists the participant's
 * groups. It is stored like a group that only its owner can read, but its list of members holds the
 * key hashes of the groups' entries. The index has the same key in every feed. One look-up
 * therefore tells whether a feed has groups, and none of them has to be searched for.
 *
 * To open an entry means to decrypt it. */
#ifndef FC_NODE_CONTROL_RESTRICTED_GROUP_OWNER_H
#define FC_NODE_CONTROL_RESTRICTED_GROUP_OWNER_H

#include "node/control/restricted/context.h"
#include "node/formats/restricted/group.h"
#include "node/formats/restricted/offer.h"
#include "node/state/restricted/reading_keys.h"

#define FC_GROUP_INDEX_NAME ".index"

/* What has been decrypted so far for one participant. There are two kinds of key: the participant's
 * reading key decrypts the index and the groups, and each group contains the group keys that
 * decrypt its offers. Groups are decrypted only when they are needed. */
struct fc_group_owner {
    struct fc_group_context context;
    struct fc_hash participant;
    bool has_index; /* the feed has a group index */
    /* Why the index cannot be opened. It is FC_OK if the index is open or the feed has none. If a
     * feed has restricted offers but has lost its index, write_decision.c sets this to
     * FC_E_MISSING. */
    enum fc_err index_err;
    struct fc_restricted_group index; /* the decrypted group index */
    bool index_is_stale;    /* the index was encrypted with a reading key that has been replaced */
    bool has_published_key; /* the feed has a reading key */
    bool has_secret_key;    /* the home has the secret half of that key */
    struct fc_reading_key key; /* the published reading key, if the home has its secret half */
    /* All of the participant's reading keys in the home, including replaced ones. They are loaded
     * when `key` first fails to open a group. */
    struct fc_reading_keys home_keys;
    bool has_home_keys; /* `home_keys` has been loaded */
    /* The keys that encrypt offers, from the groups opened so far. `keyring[i]` belongs to the
     * group named `keyring_names[i]`. */
    struct fc_group_key *keyring;
    char **keyring_names;
    size_t keyring_count;
    size_t groups_loaded; /* how many of the index's groups have been searched for keys */
};

/* The key of the group index's entry. */
struct fc_restricted_id fc_group_index_id(void);

/* Whether the error means that the store failed or memory ran out. Other errors concern only the
 * entry at hand. */
bool fc_group_error_is_fatal(enum fc_err err);

/* Opens the participant's group index, if it has one. Fails only with fatal errors; any other
 * failure is left in `index_err`. The caller finishes `out` in any case. */
enum fc_err fc_group_owner_open(const struct fc_group_context *context,
                                const struct fc_hash *participant, struct fc_group_owner *out);
void fc_group_owner_finish(struct fc_group_owner *owner);

/* Formats an error message for the requester into `owner->context.text`, and returns `err`. */
__attribute__((format(printf, 3, 4))) enum fc_err fc_group_owner_fail(
    const struct fc_group_owner *owner, enum fc_err err, const char *format, ...);

/* Returns FC_OK if the index is open or there is none. Otherwise returns FC_E_AGAIN or FC_E_DENIED,
 * with a message in the context. */
enum fc_err fc_group_owner_check_index(const struct fc_group_owner *owner);

/* Loads the published reading key into `key`, if it is in the home. Returns the store's errors. */
enum fc_err fc_group_owner_find_key(struct fc_group_owner *owner);

/* Reads the entry with this key hash, leaving its key and media type empty. Returns FC_E_MISSING if
 * there is none. */
enum fc_err fc_group_owner_entry(const struct fc_group_owner *owner, const struct fc_hash *key_hash,
                                 struct fc_entry *out);

/* Returns the key hash of a group's entry. The index must be open. */
struct fc_hash fc_group_owner_group_hash(const struct fc_group_owner *owner, const char *name);

/* Returns the key of the encrypted entry that holds an offer. The index must be open. */
struct fc_restricted_id fc_group_owner_offer_id(const struct fc_group_owner *owner,
                                                const struct fc_hash *real_key_hash);

/* Decrypts the group with this key hash. Sets `*is_stale` if it was encrypted with a reading key
 * that has been replaced. Returns FC_E_MISSING if there is no such entry, FC_E_AGAIN if its
 * document has not arrived, FC_E_WITHHELD, or an error of fc_restricted_group_recover. */
enum fc_err fc_group_owner_load(struct fc_group_owner *owner, const struct fc_hash *key_hash,
                                struct fc_restricted_group *out, bool *is_stale);

/* Like fc_group_owner_load, but by name, and with an error message in the context. Returns FC_E_ARG
 * if there is no such group. */
enum fc_err fc_group_owner_load_named(struct fc_group_owner *owner, const char *name,
                                      struct fc_restricted_group *out, bool *is_stale);

/* Makes fc_group_owner_open_offer try this group's keys before it opens other groups. */
enum fc_err fc_group_owner_add_to_keyring(struct fc_group_owner *owner,
                                          const struct fc_restricted_group *group);

/* Decrypts the offer whose encrypted entry has this key hash. `*group` is its group's name, valid
 * until the owner is finished. Returns the same errors as fc_group_owner_load. */
enum fc_err fc_group_owner_open_offer(struct fc_group_owner *owner, const struct fc_hash *key_hash,
                                      struct fc_restricted_opened *out, const char **group);

#endif
