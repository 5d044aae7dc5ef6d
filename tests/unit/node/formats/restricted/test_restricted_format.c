/* Restricted offers, groups and reading keys: who opens what, and what is refused. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <jansson.h>
#include <stdlib.h>

#include "store/util/limits.h"
#include "tests/unit/node/formats/restricted/example.h"

static struct example e;
static struct fc_buf group_text, offer_text, out;
static struct fc_error fault;

static int set_up(void **state)
{
    (void)state;
    example_init(&e);
    return example_seal_group(&e, &group_text, nullptr) ||
           example_seal_offer(&e, &offer_text, nullptr);
}

static int tear_down(void **state)
{
    (void)state;
    fc_buf_finish(&group_text);
    fc_buf_finish(&offer_text);
    fc_buf_finish(&out);
    return 0;
}

static enum fc_err seal_group(void)
{
    fc_buf_clear(&out);
    return example_seal_group(&e, &out, &fault);
}

static enum fc_err seal_offer(void)
{
    fc_buf_clear(&out);
    return example_seal_offer(&e, &out, &fault);
}

static enum fc_err open_group_as(const struct fc_box_key *reader, struct fc_span text)
{
    struct fc_restricted_group group;
    enum fc_err err = fc_restricted_group_open(text, &e.group_place, reader, &group, &fault);
    assert_int_equal(group.key_count, err == FC_OK ? e.group.key_count : 0);
    if (err == FC_OK)
        assert_memory_equal(group.keys, e.group.keys, group.key_count * sizeof *group.keys);
    assert_true(!group.members && !group.name[0]);
    fc_restricted_group_finish(&group);
    return err;
}

static enum fc_err open_group(struct fc_span text)
{
    return open_group_as(&e.readers[0], text);
}

static enum fc_err open_offer(struct fc_span text)
{
    struct fc_restricted_opened opened;
    enum fc_err err = fc_restricted_offer_open(text, &e.offer_place, e.keys, 2, &opened, &fault);
    if (err == FC_OK)
        assert_true(fc_span_eq(opened.offer.key, e.offer.key) &&
                    fc_span_eq(opened.offer.media_type, e.offer.media_type) &&
                    fc_span_eq(opened.offer.document, e.offer.document) &&
                    opened.offer.status == e.offer.status);
    else
        assert_true(!opened.plain.data && !opened.offer.document.data);
    fc_restricted_opened_finish(&opened);
    return err;
}

static enum fc_err recover_as(const struct fc_box_key *key, struct fc_span text)
{
    struct fc_restricted_group group;
    enum fc_err err = fc_restricted_group_recover(text, &e.group_place, key, &group, &fault);
    if (err == FC_OK) {
        assert_string_equal(group.name, e.group.name);
        assert_memory_equal(&group.naming_secret, &e.group.naming_secret,
                            sizeof group.naming_secret);
        assert_int_equal(group.member_count, e.group.member_count);
        assert_memory_equal(group.members, e.group.members,
                            group.member_count * sizeof *group.members);
    }
    assert_int_equal(group.key_count, err == FC_OK ? e.group.key_count : 0);
    fc_restricted_group_finish(&group);
    return err;
}

static json_t *load(const struct fc_buf *text)
{
    json_t *json = json_loadb((const char *)text->data, text->len, 0, nullptr);
    assert_non_null(json);
    return json;
}

/* Takes the reference; the result lasts until `out` changes. */
static struct fc_span dump(json_t *json)
{
    char *text = json_dumps(json, JSON_COMPACT);
    fc_buf_clear(&out);
    fc_buf_append(&out, text, strlen(text));
    free(text);
    json_decref(json);
    return fc_buf_span(&out);
}

static struct fc_span with_member(const struct fc_buf *text, const char *name, json_t *value)
{
    json_t *json = load(text);
    assert_int_equal(value ? json_object_set_new(json, name, value) : json_object_del(json, name),
                     0);
    return dump(json);
}

static void keys_tell_their_kind(void **state)
{
    (void)state;
    static const char *const ordinary[] = {"",
                                           "urn:fedcat:restricted:",
                                           "urn:fedcat:restricted:AAAAAAAAAAAAAAAAAAAAA",
                                           "urn:fedcat:restricted:AAAAAAAAAAAAAAAAAAAAAAA",
                                           "urn:fedcat:group:AAAAAAAAAAAAAAAAAAAAA=",
                                           "urn:fedcat:reading-keys"};
    assert_int_equal(fc_restricted_kind(e.offer_place.key), FC_RESTRICTED_OFFER);
    assert_int_equal(fc_restricted_kind(e.group_place.key), FC_RESTRICTED_GROUP);
    assert_int_equal(fc_restricted_kind(fc_span_str(FC_READING_KEY_ENTRY)),
                     FC_RESTRICTED_READING_KEY);
    for (size_t i = 0; i < sizeof ordinary / sizeof *ordinary; i++)
        assert_false(fc_restricted_is(fc_span_str(ordinary[i])));
    struct fc_restricted_id other =
        fc_restricted_offer_id(&e.group.naming_secret, fc_span_str("urn:x"));
    assert_string_not_equal(other.text, e.offer_id.text);
    struct fc_restricted_id foreign =
        fc_restricted_offer_id(&(struct fc_naming_secret){{1}}, fc_span_str("urn:x"));
    assert_string_not_equal(foreign.text, other.text);
}

static void unusable_reading_keys_are_refused(void **state)
{
    (void)state;
    static const char *const changes[][2] = {
        {"id", "urn:x"}, {"kty", "EC"}, {"crv", "Ed25519"},
        {"x", "AQ"},     {"d", "AQ"},   {"x", "AQAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"}};
    struct fc_buf text = {};
    struct fc_key key;
    assert_int_equal(fc_reading_key_entry_write(&e.members[0].reading_key, &text), FC_OK);
    assert_int_equal(fc_reading_key_entry_parse(fc_buf_span(&text), &key, nullptr), FC_OK);
    assert_true(fc_key_eq(&key, &e.members[0].reading_key));
    for (size_t i = 0; i < sizeof changes / sizeof *changes; i++) {
        struct fc_span changed = with_member(&text, changes[i][0], json_string(changes[i][1]));
        assert_int_equal(fc_reading_key_entry_parse(changed, &key, &fault), FC_E_FORMAT);
        assert_true(fc_key_is_zero(&key));
    }
    fc_buf_finish(&text);
    e.members[1].reading_key = (struct fc_key){{1}};
    assert_int_equal(seal_group(), FC_E_ARG);
    assert_non_null(strstr(fault.text, "member 2"));
}

static void members_get_the_keys_and_the_provider_gets_everything(void **state)
{
    (void)state;
    struct fc_span text = fc_buf_span(&group_text);
    assert_int_equal(open_group_as(&e.readers[0], text), FC_OK);
    assert_int_equal(open_group_as(&e.readers[1], text), FC_OK);
    assert_int_equal(open_group_as(&e.provider, text), FC_OK);
    assert_int_equal(open_group_as(&e.outsider, text), FC_E_DENIED);
    assert_int_equal(recover_as(&e.provider, text), FC_OK);
    assert_int_equal(recover_as(&e.readers[0], text), FC_E_DENIED);

    e.members[1].reading_key = (struct fc_key){};
    assert_int_equal(seal_group(), FC_OK);
    assert_int_equal(open_group_as(&e.readers[1], fc_buf_span(&out)), FC_E_DENIED);
    e.group.member_count = 0;
    assert_int_equal(seal_group(), FC_OK);
    assert_int_equal(recover_as(&e.provider, fc_buf_span(&out)), FC_OK);
}

static void decrypt_group(struct fc_buf *plain)
{
    struct fc_jwe jwe;
    struct fc_jwa_key kek;
    assert_int_equal(fc_jwe_parse(fc_buf_span(&group_text), FC_JWE_ECDH_ES_A256KW, 16, &jwe),
                     FC_OK);
    assert_int_equal(fc_jwe_agree(&e.readers[0], &jwe.epk, &kek), FC_OK);
    assert_int_equal(fc_jwe_decrypt(&jwe, kek.b, plain), FC_OK);
    fc_jwe_finish(&jwe);
}

static void a_reader_sees_no_name_member_or_naming_secret(void **state)
{
    (void)state;
    struct fc_buf plain = {};
    decrypt_group(&plain);
    assert_non_null(memmem(plain.data, plain.len, e.keys, sizeof e.keys));
    assert_null(memmem(plain.data, plain.len, e.group.name, strlen(e.group.name)));
    assert_null(memmem(plain.data, plain.len, &e.group.naming_secret, 32));
    assert_null(memmem(plain.data, plain.len, &e.members[1].participant, 32));
    assert_null(memmem(plain.data, plain.len, &e.members[1].reading_key, 32));
    fc_buf_finish(&plain);
}

static void the_provider_does_not_recover_keys_that_a_reader_put_in(void **state)
{
    (void)state;
    struct fc_buf plain = {};
    struct fc_jwe_secrets secrets;
    struct fc_key provider = fc_box_key_public(&e.provider);
    decrypt_group(&plain);
    *(uint8_t *)memmem(plain.data, plain.len, e.keys, sizeof e.keys) ^= 1;
    e.keys[0].wrap[0] ^= 1;
    fc_jwe_secrets_derive(e.seed.b, fc_buf_span(&plain), &secrets);
    const struct fc_jwe_message message = {e.group_place.key, &secrets, &plain};
    assert_int_equal(fc_jwe_write_ecdh(&message, &provider, 1, 16, &out), FC_OK);
    assert_int_equal(open_group_as(&e.provider, fc_buf_span(&out)), FC_OK);
    assert_int_equal(recover_as(&e.provider, fc_buf_span(&out)), FC_E_DENIED);
    fc_buf_finish(&plain);
}

/* Of the group in `out`; checks that they are sorted and that none is repeated. */
static size_t count_recipients(void)
{
    struct fc_jwe jwe;
    assert_int_equal(fc_jwe_parse(fc_buf_span(&out), FC_JWE_ECDH_ES_A256KW, SIZE_MAX, &jwe), FC_OK);
    size_t count = jwe.recipient_count;
    for (size_t i = 1; i < count; i++)
        assert_true(memcmp(&jwe.recipients[i - 1], &jwe.recipients[i], sizeof *jwe.recipients) < 0);
    fc_jwe_finish(&jwe);
    return count;
}

static void a_group_shows_only_an_upper_bound_of_its_size(void **state)
{
    (void)state;
    struct fc_restricted_member members[16];
    struct fc_group_key keys[16] = {};
    for (size_t i = 0; i < 16; i++)
        members[i] = e.members[0]; /* one key for all must not show either */
    e.group = (struct fc_restricted_group){keys, 16, .members = members, .member_count = 15};
    memset(e.group.name, 'n', FC_RESTRICTED_NAME_BYTES_MAX);
    assert_int_equal(seal_group(), FC_OK);
    assert_int_equal(out.len, group_text.len);
    assert_int_equal(count_recipients(), 16);
    e.group.member_count = 16;
    assert_int_equal(seal_group(), FC_OK);
    assert_int_equal(count_recipients(), 64);
    members[3].reading_key = fc_box_key_public(&e.provider);
    assert_int_equal(seal_group(), FC_OK);
    assert_int_equal(count_recipients(), 16);
}

static void the_largest_group_fits_an_entry(void **state)
{
    (void)state;
    static struct fc_restricted_member members[FC_RESTRICTED_MEMBERS_MAX + 1];
    static struct fc_group_key keys[FC_RESTRICTED_KEYS_MAX + 1];
    for (uint32_t i = 0; i <= FC_RESTRICTED_MEMBERS_MAX; i++)
        fc_put_be32(members[i].reading_key.b, i + 9);
    members[0].reading_key = fc_box_key_public(&e.provider);
    members[FC_RESTRICTED_MEMBERS_MAX - 1] = e.members[0];
    e.group = (struct fc_restricted_group){keys, FC_RESTRICTED_KEYS_MAX, .members = members,
                                           .member_count = FC_RESTRICTED_MEMBERS_MAX};
    memset(e.group.name, 'n', FC_RESTRICTED_NAME_BYTES_MAX);
    assert_int_equal(seal_group(), FC_OK);
    assert_true(out.len <= FC_CONTENT_BYTES_MAX);
    assert_int_equal(count_recipients(), FC_RESTRICTED_MEMBERS_MAX);
    assert_int_equal(open_group(fc_buf_span(&out)), FC_OK);
    assert_int_equal(recover_as(&e.provider, fc_buf_span(&out)), FC_OK);

    e.group.key_count++;
    assert_int_equal(seal_group(), FC_E_BOUND);
    assert_non_null(strstr(fault.text, "4097 keys in use; the limit is 4096"));
    e.group.member_count++;
    assert_int_equal(seal_group(), FC_E_BOUND);
    assert_non_null(strstr(fault.text, "4097 members, including its provider; the limit is 4096"));
    assert_int_equal(out.len, 0);
}

static size_t sealed_size(size_t document_bytes)
{
    static const uint8_t document[FC_RESTRICTED_DOCUMENT_BYTES_MAX] = {};
    e.offer.document = fc_span(document, document_bytes);
    assert_int_equal(seal_offer(), FC_OK);
    assert_int_equal(open_offer(fc_buf_span(&out)), FC_OK);
    return out.len;
}

static void offers_are_padded_and_the_largest_fits_an_entry(void **state)
{
    (void)state;
    static uint8_t text[FC_RESTRICTED_DOCUMENT_BYTES_MAX + 1];
    assert_int_equal(sealed_size(0), sealed_size(800));
    assert_true(sealed_size(800) < sealed_size(1024));
    assert_int_equal(sealed_size(1024), sealed_size(1800));
    size_t largest = sealed_size(FC_RESTRICTED_DOCUMENT_BYTES_MAX / 2);
    memset(text, 'k', FC_KEY_BYTES_MAX);
    e.offer.key = fc_span(text, FC_KEY_BYTES_MAX);
    e.offer.media_type = fc_span(text, FC_MEDIA_TYPE_BYTES_MAX);
    assert_int_equal(sealed_size(FC_RESTRICTED_DOCUMENT_BYTES_MAX), largest);
    assert_true(largest <= FC_CONTENT_BYTES_MAX);
    e.offer.document = fc_span(text, sizeof text);
    assert_int_equal(seal_offer(), FC_E_BOUND);
    assert_non_null(strstr(fault.text, "512 KiB"));
    assert_int_equal(out.len, 0);
}

static void an_offer_finds_its_key_among_a_thousand(void **state)
{
    (void)state;
    static struct fc_group_key keys[1000];
    struct fc_restricted_opened opened;
    struct fc_span text = fc_buf_span(&offer_text);
    size_t index = 0;
    for (uint32_t i = 0; i < 1000; i++)
        fc_put_be32(keys[i].hint, i);
    keys[999] = e.keys[0];
    assert_int_equal(fc_restricted_offer_find_key(text, &e.offer_place, keys, 999, &index),
                     FC_E_DENIED);
    assert_int_equal(fc_restricted_offer_open(text, &e.offer_place, nullptr, 0, &opened, nullptr),
                     FC_E_DENIED);
    assert_int_equal(fc_restricted_offer_find_key(text, &e.offer_place, keys, 1000, &index), FC_OK);
    assert_int_equal(index, 999);
    assert_int_equal(fc_restricted_offer_open(text, &e.offer_place, keys, 1000, &opened, nullptr),
                     FC_OK);
    assert_int_equal(opened.key_index, 999);
    fc_restricted_opened_finish(&opened);
}

static void versions_share_nothing_even_if_the_seed_repeats(void **state)
{
    (void)state;
    struct fc_jwe first, second;
    e.offer.status = FC_STATUS_ACTIVE;
    assert_int_equal(seal_offer(), FC_OK);
    assert_int_equal(fc_jwe_parse(fc_buf_span(&offer_text), FC_JWE_A256KW, 1, &first), FC_OK);
    assert_int_equal(fc_jwe_parse(fc_buf_span(&out), FC_JWE_A256KW, 1, &second), FC_OK);
    assert_memory_not_equal(first.kid, second.kid, sizeof first.kid);
    assert_memory_not_equal(first.gcm.iv, second.gcm.iv, sizeof first.gcm.iv);
    assert_false(fc_hash_eq(&first.content_key_hash, &second.content_key_hash));
    fc_jwe_finish(&first);
    fc_jwe_finish(&second);
}

static void a_copy_does_not_open_elsewhere(void **state)
{
    (void)state;
    e.offer_place.participant.b[0] ^= 1;
    e.group_place.participant.b[0] ^= 1;
    assert_int_equal(open_offer(fc_buf_span(&offer_text)), FC_E_SIGNATURE);
    assert_int_equal(open_group(fc_buf_span(&group_text)), FC_E_SIGNATURE);
    assert_non_null(strstr(fault.text, "copied"));

    example_init(&e);
    e.offer_id.text[e.offer_place.key.len - 1] = '0';
    e.group_id.text[e.group_place.key.len - 1] = '0';
    assert_int_equal(open_offer(fc_buf_span(&offer_text)), FC_E_SIGNATURE);
    assert_int_equal(open_group(fc_buf_span(&group_text)), FC_E_SIGNATURE);
    assert_int_equal(open_offer(with_member(&offer_text, "id", json_string(e.offer_id.text))),
                     FC_E_SIGNATURE);
    assert_int_equal(open_group(with_member(&group_text, "id", json_string(e.group_id.text))),
                     FC_E_SIGNATURE);
    assert_int_equal(open_offer(with_member(&group_text, "id", json_string(e.offer_id.text))),
                     FC_E_FORMAT);
    assert_int_equal(open_group(with_member(&offer_text, "id", json_string(e.group_id.text))),
                     FC_E_FORMAT);
}

static void check_fields(const struct fc_buf *text, json_t *other,
                         enum fc_err (*open)(struct fc_span))
{
    static const char *const names[] = {"protected", "recipients", "iv", "ciphertext", "tag"};
    static const char *const extras[] = {"aad", "unprotected", "header", "encrypted_key", "title"};
    assert_int_equal(open(dump(load(text))), FC_OK);
    for (size_t i = 0; i < 5; i++) {
        json_t *swapped = json_incref(json_object_get(other, names[i]));
        assert_int_not_equal(open(with_member(text, names[i], swapped)), FC_OK);
        assert_int_not_equal(open(with_member(text, names[i], json_string(""))), FC_OK);
        assert_int_equal(open(with_member(text, names[i], nullptr)), FC_E_FORMAT);
        assert_int_equal(open(with_member(text, names[i], json_array())), FC_E_FORMAT);
        assert_int_equal(open(with_member(text, names[i], json_pack("[i]", 1))), FC_E_FORMAT);
        assert_int_equal(open(with_member(text, extras[i], json_string(""))), FC_E_FORMAT);
    }
    assert_int_equal(open(with_member(text, "id", nullptr)), FC_E_FORMAT);
    json_t *named = load(text);
    json_object_set_new(json_array_get(json_object_get(named, "recipients"), 0), "header",
                        json_object());
    assert_int_equal(open(dump(named)), FC_E_FORMAT);
    json_decref(other);
}

static void swapped_missing_and_extra_fields_are_errors(void **state)
{
    (void)state;
    e.seed.b[0] ^= 1;
    assert_int_equal(seal_offer(), FC_OK);
    check_fields(&offer_text, load(&out), open_offer);
    assert_int_equal(seal_group(), FC_OK);
    check_fields(&group_text, load(&out), open_group);
}

static void check_bytes(struct fc_buf *text, enum fc_err (*open)(struct fc_span))
{
    for (size_t i = 0; i < text->len; i++) {
        uint8_t bit = (uint8_t)(1 << i % 5);
        text->data[i] ^= bit;
        assert_int_not_equal(open(fc_buf_span(text)), FC_OK);
        text->data[i] ^= bit;
        assert_int_not_equal(open(fc_span(text->data, i)), FC_OK);
    }
    assert_int_equal(open(fc_buf_span(text)), FC_OK);
}

/* A reader cannot notice damage to the recipients of others, so only its own is kept. */
static void every_changed_byte_and_every_cut_is_an_error(void **state)
{
    (void)state;
    json_t *group = load(&group_text);
    json_t *recipients = json_object_get(group, "recipients");
    struct fc_span text;
    size_t i = 0;
    check_bytes(&offer_text, open_offer);
    do {
        assert_true(i < json_array_size(recipients));
        text = with_member(&group_text, "recipients",
                           json_pack("[O]", json_array_get(recipients, i++)));
    } while (open_group(text) != FC_OK);
    check_bytes(&out, open_group);
    json_decref(group);
}

/* The tag is right for the wrapped key, as it would be for a ciphertext made to fit two keys. */
static void a_content_key_other_than_the_header_names_is_refused(void **state)
{
    (void)state;
    struct fc_buf plain = {};
    struct fc_jwe_secrets secrets;
    decrypt_group(&plain);
    fc_jwe_secrets_derive(e.seed.b, fc_buf_span(&plain), &secrets);
    secrets.content_key.b[0] ^= 1;
    const struct fc_jwe_message message = {e.group_place.key, &secrets, &plain};
    assert_int_equal(fc_jwe_write_ecdh(&message, &e.members[0].reading_key, 1, 16, &out), FC_OK);
    assert_int_equal(open_group(fc_buf_span(&out)), FC_E_SIGNATURE);
    fc_buf_finish(&plain);
}

/* Encrypts the example offer with one run of its plaintext overwritten. */
static struct fc_span forge_offer(const char *find, size_t offset, const char *replacement)
{
    struct fc_jwe jwe;
    struct fc_buf plain = {};
    struct fc_jwe_secrets secrets;
    assert_int_equal(fc_jwe_parse(fc_buf_span(&offer_text), FC_JWE_A256KW, 1, &jwe), FC_OK);
    assert_int_equal(fc_jwe_decrypt(&jwe, e.keys[0].wrap, &plain), FC_OK);
    fc_jwe_secrets_derive(e.seed.b, fc_buf_span(&plain), &secrets);
    uint8_t *at = memmem(plain.data, plain.len, find, strlen(find));
    assert_non_null(at);
    for (size_t i = 0; replacement[i]; i++)
        at[offset + i] = (uint8_t)replacement[i];
    const struct fc_jwe_message message = {e.offer_place.key, &secrets, &plain};
    fc_buf_clear(&out);
    assert_int_equal(fc_jwe_write_a256kw(&message, e.keys[0].wrap, jwe.kid, &out), FC_OK);
    fc_buf_finish(&plain);
    fc_jwe_finish(&jwe);
    return fc_buf_span(&out);
}

static void an_offer_holds_only_what_an_entry_could(void **state)
{
    (void)state;
    assert_int_equal(open_offer(forge_offer("urn:example", 0, "u")), FC_OK);
    assert_int_equal(open_offer(forge_offer("urn:example", 0, "\n")), FC_E_FORMAT);
    assert_int_equal(open_offer(forge_offer("ld+json", 0, "\r")), FC_E_FORMAT);
    assert_int_equal(open_offer(forge_offer("ld+json", 7, "\x05")), FC_E_FORMAT);  /* status */
    assert_int_equal(open_offer(forge_offer("\x97\x01", 1, "\x02")), FC_E_FORMAT); /* version */
    assert_int_equal(open_offer(forge_offer("data\"}", 100, "x")), FC_E_FORMAT);   /* padding */
    e.offer.key = fc_span_str(FC_READING_KEY_ENTRY);
    assert_int_equal(seal_offer(), FC_E_ARG);
    e.offer.key = e.offer_place.key = fc_span_str("urn:x");
    assert_int_equal(seal_offer(), FC_E_ARG);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(keys_tell_their_kind),
        TEST(unusable_reading_keys_are_refused),
        TEST(members_get_the_keys_and_the_provider_gets_everything),
        TEST(a_reader_sees_no_name_member_or_naming_secret),
        TEST(the_provider_does_not_recover_keys_that_a_reader_put_in),
        TEST(a_group_shows_only_an_upper_bound_of_its_size),
        TEST(the_largest_group_fits_an_entry),
        TEST(offers_are_padded_and_the_largest_fits_an_entry),
        TEST(an_offer_finds_its_key_among_a_thousand),
        TEST(versions_share_nothing_even_if_the_seed_repeats),
        TEST(a_copy_does_not_open_elsewhere),
        TEST(swapped_missing_and_extra_fields_are_errors),
        TEST(every_changed_byte_and_every_cut_is_an_error),
        TEST(a_content_key_other_than_the_header_names_is_refused),
        TEST(an_offer_holds_only_what_an_entry_could),
    };
    return fc_crypto_init() != FC_OK || cmocka_run_group_tests(tests, nullptr, nullptr);
}
