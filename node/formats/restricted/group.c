/* A group is the set of members who may read some of a provider's restricted offers. Its entry is a
 * JWE with one recipient per reader. A `place` is the feed and key under which an entry is
 * published.
 *
 * After the common fields (plaintext.h), a group's plaintext has two: the group's keys, and the
 * provider's part. That part holds the name, the naming secret and the members, and is encrypted
 * again under a key that only the provider can derive. The lists of keys, members and recipients
 * are padded to a rounded length, their number of slots, which hides their exact lengths. */
#include "node/formats/restricted/group.h"

#include <stdlib.h>

#include "node/formats/restricted/plaintext.h"
#include "store/util/limits.h"
#include "store/util/text.h"

enum {
    FIELDS = 2,          /* the keys and the provider's part */
    PROVIDER_FIELDS = 3, /* the name, the naming secret and the members */
    SLOTS_MIN = 16,
    KEY_BYTES = sizeof(struct fc_group_key),
    MEMBER_BYTES = sizeof(struct fc_restricted_member),
    SALT_BYTES = sizeof(struct fc_hash),
    PREFIX_BYTES = SALT_BYTES + FC_JWA_TAG_BYTES, /* before the ciphertext of the provider's part */
    /* An upper bound for everything except the list of keys or members. It is counted once for the
     * outer plaintext and once for the provider's part. */
    OVERHEAD_BYTES = 256,
    RECIPIENT_BYTES = 75, /* in JSON */
    LARGEST_BYTES = 2 * OVERHEAD_BYTES + FC_RESTRICTED_KEYS_MAX * KEY_BYTES +
                    FC_RESTRICTED_MEMBERS_MAX * MEMBER_BYTES,
};

static_assert(KEY_BYTES == 48 && MEMBER_BYTES == 64, "both are stored as they are in memory");
/* Base64 takes 4 bytes for every 3, and 1024 bytes are allowed for the rest of the JWE. */
static_assert(LARGEST_BYTES / 3 * 4 + FC_RESTRICTED_MEMBERS_MAX * RECIPIENT_BYTES + 1024 <=
                  FC_CONTENT_BYTES_MAX,
              "a group fits an entry");

/* Rounds a count up to 16, 64, 256, 1,024 or 4,096. */
static size_t slots_for(size_t count)
{
    size_t slots = SLOTS_MIN;
    while (slots < count)
        slots *= 4;
    return slots;
}

static struct fc_span keys_of(const struct fc_restricted_group *group)
{
    return fc_span(group->keys, group->key_count * KEY_BYTES);
}

/* Derives the key of the provider's part, which is stored as salt, tag, ciphertext. The salt makes
 * each key single-use, so the IV is zero. The place and the group's keys go into the derivation, so
 * nobody else can combine the part with keys of their own. */
static void derive_part_key(const struct fc_box_key *provider, const uint8_t salt[SALT_BYTES],
                            const struct fc_restricted_place *place, struct fc_span keys,
                            struct fc_jwa_key *key)
{
    struct fc_hasher hasher;
    fc_hasher_init(&hasher, "fedcat.r-owner.1");
    fc_hasher_add(&hasher, fc_span(provider->b, sizeof provider->b));
    fc_hasher_add(&hasher, fc_span(salt, SALT_BYTES));
    fc_hasher_add(&hasher, fc_span(place->participant.b, sizeof place->participant.b));
    fc_hasher_add(&hasher, place->key);
    fc_hasher_add(&hasher, keys);
    struct fc_hash hash = fc_hasher_end(&hasher);
    memcpy(key->b, hash.b, sizeof key->b);
    fc_wipe(&hash, sizeof hash);
    fc_wipe(&hasher, sizeof hasher);
}

struct sealing {
    const struct fc_restricted_group *group;
    const struct fc_restricted_place *place;
    const struct fc_box_key *provider;
    const struct fc_restricted_seed *seed;
    struct fc_key provider_key; /* the public half of `provider` */
    size_t slots;               /* the padded number of members and of recipients */
};

/* Builds the provider's part in the empty buffer `part`: a salt, a GCM tag, and the encrypted,
 * padded array [name, naming secret, members]. Space for the salt and the tag is left at the start
 * and filled in last, because both depend on the rest. */
static enum fc_err write_provider_part(const struct sealing *sealing, struct fc_buf *part)
{
    const struct fc_restricted_group *group = sealing->group;
    size_t len = OVERHEAD_BYTES + sealing->slots * MEMBER_BYTES;
    fc_plaintext_reserve(part, PREFIX_BYTES + len);
    (void)fc_buf_extend(part, PREFIX_BYTES);
    fc_pack_array(part, PROVIDER_FIELDS);
    fc_pack_str(part, fc_span_str(group->name));
    fc_pack_bin(part, fc_span(group->naming_secret.b, sizeof group->naming_secret.b));
    fc_pack_bin(part, fc_span(group->members, group->member_count * MEMBER_BYTES));
    enum fc_err err = fc_plaintext_pad(part, PREFIX_BYTES + len);
    if (err != FC_OK)
        return err;

    struct fc_jwa_key key;
    struct fc_jwa_gcm gcm = {};
    struct fc_hash salt =
        fc_hash2("fedcat.r-salt.1", fc_span(sealing->seed->b, sizeof sealing->seed->b),
                 fc_span(part->data + PREFIX_BYTES, len));
    derive_part_key(sealing->provider, salt.b, sealing->place, keys_of(group), &key);
    err = fc_jwa_encrypt(&key, &gcm, part->data + PREFIX_BYTES, len);
    fc_wipe(&key, sizeof key);
    memcpy(part->data, salt.b, SALT_BYTES);
    memcpy(part->data + SALT_BYTES, gcm.tag, sizeof gcm.tag);
    return err;
}

static enum fc_err read_provider_fields(struct fc_span plain, struct fc_restricted_group *group)
{
    struct fc_unpack in;
    fc_unpack_init(&in, plain);
    fc_unpack_array(&in, PROVIDER_FIELDS, PROVIDER_FIELDS);
    struct fc_span name = fc_unpack_str(&in, FC_RESTRICTED_NAME_BYTES_MAX);
    fc_unpack_fixed(&in, group->naming_secret.b, sizeof group->naming_secret.b);
    struct fc_span members = fc_unpack_bin(&in, (size_t)FC_RESTRICTED_MEMBERS_MAX * MEMBER_BYTES);
    if (fc_plaintext_check_end(&in) != FC_OK || members.len % MEMBER_BYTES != 0 ||
        !fc_text_valid(name, 1, FC_RESTRICTED_NAME_BYTES_MAX))
        return FC_E_FORMAT;

    memcpy(group->name, name.data, name.len);
    if (members.len == 0)
        return FC_OK;
    group->members = malloc(members.len);
    if (!group->members)
        return FC_E_NOMEM;
    memcpy(group->members, members.data, members.len);
    group->member_count = members.len / MEMBER_BYTES;
    return FC_OK;
}

static enum fc_err read_provider_part(struct fc_span part, const struct fc_restricted_place *place,
                                      const struct fc_box_key *provider,
                                      struct fc_restricted_group *group)
{
    struct fc_buf plain = {};
    struct fc_jwa_key key;
    struct fc_jwa_gcm gcm = {};
    if (part.len <= PREFIX_BYTES)
        return FC_E_FORMAT;

    memcpy(gcm.tag, part.data + SALT_BYTES, sizeof gcm.tag);
    fc_buf_append(&plain, part.data + PREFIX_BYTES, part.len - PREFIX_BYTES);
    derive_part_key(provider, part.data, place, keys_of(group), &key);
    enum fc_err err = fc_buf_check(&plain);
    if (err == FC_OK)
        err = fc_jwa_decrypt(&key, &gcm, plain.data, plain.len);
    if (err == FC_OK)
        err = read_provider_fields(fc_buf_span(&plain), group);
    fc_wipe(&key, sizeof key);
    fc_jwe_plain_finish(&plain);
    /* A wrong tag is what any reader but the provider gets. */
    return err == FC_E_SIGNATURE ? FC_E_DENIED : err;
}

static enum fc_err write_plaintext(const struct sealing *sealing, struct fc_buf *plain)
{
    struct fc_buf part = {};
    size_t len = 2 * (size_t)OVERHEAD_BYTES + slots_for(sealing->group->key_count) * KEY_BYTES +
                 sealing->slots * MEMBER_BYTES;
    enum fc_err err = write_provider_part(sealing, &part);
    if (err == FC_OK) {
        fc_plaintext_reserve(plain, len);
        fc_plaintext_write_header(plain, sealing->place, FIELDS);
        fc_pack_bin(plain, keys_of(sealing->group));
        fc_pack_bin(plain, fc_buf_span(&part));
        err = fc_plaintext_pad(plain, len);
    }
    fc_jwe_plain_finish(&part);
    return err;
}

/* Sets the keys; the provider's part is borrowed from `plain`. */
static enum fc_err read_plaintext(struct fc_span plain, const struct fc_restricted_place *place,
                                  struct fc_restricted_group *group, struct fc_span *part)
{
    struct fc_unpack in;
    fc_plaintext_read_header(&in, plain, place, FIELDS);
    struct fc_span keys = fc_unpack_bin(&in, (size_t)FC_RESTRICTED_KEYS_MAX * KEY_BYTES);
    *part = fc_unpack_bin(&in, LARGEST_BYTES);
    enum fc_err err = fc_plaintext_check_end(&in);
    if (err != FC_OK)
        return err;
    if (keys.len == 0 || keys.len % KEY_BYTES != 0)
        return FC_E_FORMAT;
    group->keys = malloc(keys.len);
    if (!group->keys)
        return FC_E_NOMEM;
    memcpy(group->keys, keys.data, keys.len);
    group->key_count = keys.len / KEY_BYTES;
    return FC_OK;
}

/* Whether this member is the provider, who always has a recipient. It is recognised by its reading
 * key, or by its participant id if it is listed without a key. */
static bool is_provider(const struct sealing *sealing, const struct fc_restricted_member *member)
{
    return fc_key_is_zero(&member->reading_key)
               ? fc_hash_eq(&member->participant, &sealing->place->participant)
               : fc_key_eq(&member->reading_key, &sealing->provider_key);
}

/* Counts the members, including the provider even if it is not listed. */
static size_t count_members(const struct sealing *sealing)
{
    const struct fc_restricted_group *group = sealing->group;
    for (size_t i = 0; i < group->member_count; i++)
        if (is_provider(sealing, &group->members[i]))
            return group->member_count;
    return group->member_count + 1;
}

static enum fc_err check_group(const struct fc_restricted_group *group, size_t members,
                               struct fc_error *error)
{
    if (members > FC_RESTRICTED_MEMBERS_MAX)
        return fc_error_set(error, FC_E_BOUND,
                            "the group has %zu members, including its provider; the limit is %d",
                            members, FC_RESTRICTED_MEMBERS_MAX);
    if (group->key_count > FC_RESTRICTED_KEYS_MAX)
        return fc_error_set(
            error, FC_E_BOUND,
            "the group has %zu keys in use; the limit is %d: publish its older offers again",
            group->key_count, FC_RESTRICTED_KEYS_MAX);
    if (group->key_count == 0)
        return fc_error_set(error, FC_E_ARG, "the group has no key");
    if (!fc_text_valid(fc_span(group->name, strnlen(group->name, sizeof group->name)), 1,
                       FC_RESTRICTED_NAME_BYTES_MAX))
        return fc_error_set(
            error, FC_E_ARG,
            "a group's name must be 1 to %d bytes of UTF-8 without control characters",
            FC_RESTRICTED_NAME_BYTES_MAX);
    for (size_t i = 0; i < group->member_count; i++) {
        const struct fc_key *key = &group->members[i].reading_key;
        if (!fc_key_is_zero(key) && !fc_jwa_point_valid(key))
            return fc_error_set(error, FC_E_ARG,
                                "the reading key of member %zu is not a valid X25519 key", i + 1);
    }
    return FC_OK;
}

static enum fc_err write_jwe(const struct sealing *sealing, struct fc_buf *plain,
                             struct fc_buf *out)
{
    const struct fc_restricted_group *group = sealing->group;
    struct fc_jwe_secrets secrets;
    struct fc_key *readers = calloc(sealing->slots, sizeof *readers);
    size_t count = 0;
    if (!readers)
        return FC_E_NOMEM;
    readers[count++] = sealing->provider_key;
    for (size_t i = 0; i < group->member_count; i++) {
        const struct fc_restricted_member *member = &group->members[i];
        if (!fc_key_is_zero(&member->reading_key) && !is_provider(sealing, member))
            readers[count++] = member->reading_key;
    }

    fc_jwe_secrets_derive(sealing->seed->b, fc_buf_span(plain), &secrets);
    const struct fc_jwe_message message = {sealing->place->key, &secrets, plain};
    enum fc_err err = fc_jwe_write_ecdh(&message, readers, count, sealing->slots, out);
    fc_wipe(&secrets, sizeof secrets);
    free(readers);
    return err;
}

enum fc_err fc_restricted_group_seal(const struct fc_restricted_group *group,
                                     const struct fc_restricted_place *place,
                                     const struct fc_box_key *provider,
                                     const struct fc_restricted_seed *seed, struct fc_buf *out,
                                     struct fc_error *error)
{
    struct sealing sealing = {group, place, provider, seed, fc_box_key_public(provider), 0};
    struct fc_buf plain = {};
    if (fc_restricted_kind(place->key) != FC_RESTRICTED_GROUP)
        return fc_error_set(error, FC_E_ARG, "the entry's key is not a group's");
    size_t members = count_members(&sealing);
    enum fc_err err = check_group(group, members, error);
    if (err != FC_OK)
        return err;

    sealing.slots = slots_for(members);
    err = write_plaintext(&sealing, &plain);
    if (err == FC_OK)
        err = write_jwe(&sealing, &plain, out);
    fc_jwe_plain_finish(&plain);
    return fc_plaintext_set_error(error, err);
}

/* Decrypts a group's entry and reads its keys. With `as_provider`, it also decrypts the provider's
 * part. */
static enum fc_err open_group(struct fc_span document, const struct fc_restricted_place *place,
                              const struct fc_box_key *reader, bool as_provider,
                              struct fc_restricted_group *group)
{
    struct fc_jwe jwe;
    struct fc_jwa_key kek;
    struct fc_buf plain = {};
    struct fc_span part = {};
    *group = (struct fc_restricted_group){};
    enum fc_err err = fc_plaintext_parse_jwe(document, place, FC_RESTRICTED_GROUP, &jwe);
    /* Agree on the key-encryption key (`kek`) with the sender's ephemeral public key (`epk`). */
    if (err == FC_OK && fc_jwe_agree(reader, &jwe.epk, &kek) != FC_OK)
        err = FC_E_FORMAT;
    if (err == FC_OK)
        err = fc_jwe_decrypt(&jwe, kek.b, &plain);
    if (err == FC_OK)
        err = read_plaintext(fc_buf_span(&plain), place, group, &part);
    if (err == FC_OK && as_provider)
        err = read_provider_part(part, place, reader, group);
    if (err != FC_OK)
        fc_restricted_group_finish(group);

    fc_jwe_plain_finish(&plain);
    fc_wipe(&kek, sizeof kek);
    fc_jwe_finish(&jwe);
    return err;
}

enum fc_err fc_restricted_group_open(struct fc_span document,
                                     const struct fc_restricted_place *place,
                                     const struct fc_box_key *reader,
                                     struct fc_restricted_group *group, struct fc_error *error)
{
    return fc_plaintext_set_error(error, open_group(document, place, reader, false, group));
}

enum fc_err fc_restricted_group_recover(struct fc_span document,
                                        const struct fc_restricted_place *place,
                                        const struct fc_box_key *provider,
                                        struct fc_restricted_group *group, struct fc_error *error)
{
    return fc_plaintext_set_error(error, open_group(document, place, provider, true, group));
}

void fc_restricted_group_finish(struct fc_restricted_group *group)
{
    if (group->keys)
        fc_wipe(group->keys, group->key_count * KEY_BYTES);
    if (group->members)
        fc_wipe(group->members, group->member_count * MEMBER_BYTES);
    free(group->keys);
    free(group->members);
    fc_wipe(group, sizeof *group);
}
