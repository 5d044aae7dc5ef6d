/* Encrypts and decrypts the entry that defines a group. The provider is the participant who owns
 * the group and publishes restricted offers for it.
 *
 * The entry holds the group's keys, which decrypt those offers. Every member can decrypt these keys
 * with its reading key. The group's name, its members and the naming secret are encrypted once
 * more, so that only the provider can read them.
 *
 * `place` is the feed and key under which the entry is published. restricted.h lists the errors of
 * decryption. */
#ifndef FC_NODE_FORMATS_RESTRICTED_GROUP_H
#define FC_NODE_FORMATS_RESTRICTED_GROUP_H

#include "node/formats/restricted/restricted.h"

struct fc_restricted_member {
    struct fc_hash participant;
    /* All zeros if the member cannot read at present, for example because it has no key yet or has
     * been revoked. */
    struct fc_key reading_key;
};

struct fc_restricted_group {
    struct fc_group_key *keys; /* the current key first, then older ones that are still in use */
    size_t key_count;
    /* The rest is for the provider alone. */
    char name[FC_RESTRICTED_NAME_BYTES_MAX + 1];
    struct fc_naming_secret naming_secret; /* derives the keys of the encrypted entries */
    struct fc_restricted_member *members;  /* the order is kept */
    size_t member_count;
};

/* Encrypts the group and appends the entry's document. The provider is always a reader, whether or
 * not `members` lists its key, and counts towards the limit. Returns FC_E_BOUND for too many
 * members or keys; FC_E_ARG for a missing key or name, an unusable reading key, or a place that is
 * not a group's; or FC_E_NOMEM. */
enum fc_err fc_restricted_group_seal(const struct fc_restricted_group *group,
                                     const struct fc_restricted_place *place,
                                     const struct fc_box_key *provider,
                                     const struct fc_restricted_seed *seed, struct fc_buf *out,
                                     struct fc_error *error);

/* Decrypts the entry with a member's secret reading key, and fills in only `keys` and `key_count`.
 * `group` is zeroed after an error. */
enum fc_err fc_restricted_group_open(struct fc_span document,
                                     const struct fc_restricted_place *place,
                                     const struct fc_box_key *reader,
                                     struct fc_restricted_group *group, struct fc_error *error);

/* Decrypts the entry with the provider's secret reading key, and fills in all of `group`. Returns
 * FC_E_DENIED for any key but the one that sealed the entry. */
enum fc_err fc_restricted_group_recover(struct fc_span document,
                                        const struct fc_restricted_place *place,
                                        const struct fc_box_key *provider,
                                        struct fc_restricted_group *group, struct fc_error *error);

/* Wipes the group and frees `keys` and `members`, which are from malloc or NULL. */
void fc_restricted_group_finish(struct fc_restricted_group *group);

#endif
