/* tests/vectors/restricted.json is what fedcat writes, and restricted_jose.json what npm's jose
 * writes for the same inputs. tests/e2e/restricted/test_jose.sh checks both from the other side. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tests/support/golden.h"
#include "tests/support/json_hex.h"
#include "tests/unit/node/formats/restricted/example.h"

#define HEX(value) hex(fc_span(&(value), sizeof(value)))

static json_t *text_of(struct fc_span text)
{
    return json_stringn((const char *)text.data, text.len);
}

static json_t *take_text(struct fc_buf *buf)
{
    json_t *text = text_of(fc_buf_span(buf));
    fc_buf_finish(buf);
    return text;
}

static json_t *group_vector(const struct example *e)
{
    struct fc_buf entry = {};
    json_t *members = json_array();
    for (size_t i = 0; i < e->group.member_count; i++)
        json_array_append_new(members,
                              json_pack("{s:o,s:o}", "participant", HEX(e->members[i].participant),
                                        "reading_key", HEX(e->members[i].reading_key)));
    assert_int_equal(example_seal_group(e, &entry, nullptr), FC_OK);
    return json_pack("{s:s,s:[o,o],s:o,s:s,s:o}", "name", e->group.name, "keys", HEX(e->keys[0]),
                     HEX(e->keys[1]), "members", members, "entry_key", e->group_id.text, "entry",
                     take_text(&entry));
}

static json_t *offer_vector(const struct example *e)
{
    struct fc_buf entry = {};
    assert_int_equal(example_seal_offer(e, &entry, nullptr), FC_OK);
    return json_pack("{s:o,s:o,s:i,s:o,s:s,s:o}", "key", text_of(e->offer.key), "media_type",
                     text_of(e->offer.media_type), "status", (int)e->offer.status, "document",
                     text_of(e->offer.document), "entry_key", e->offer_id.text, "entry",
                     take_text(&entry));
}

static void the_format_is_frozen(void **state)
{
    (void)state;
    struct example e;
    struct fc_buf entry = {};
    example_init(&e);
    assert_int_equal(fc_reading_key_entry_write(&e.members[0].reading_key, &entry), FC_OK);
    json_t *vectors =
        json_pack("{s:o,s:o,s:[o,o],s:o,s:o,s:o,s:o,s:o}", "participant",
                  HEX(e.group_place.participant), "provider_secret_key", HEX(e.provider),
                  "reader_secret_keys", HEX(e.readers[0]), HEX(e.readers[1]), "outsider_secret_key",
                  HEX(e.outsider), "naming_secret", HEX(e.group.naming_secret), "reading_key_entry",
                  take_text(&entry), "group", group_vector(&e), "offer", offer_vector(&e));
    assert_true(fc_golden_json("tests/vectors/restricted.json", vectors));
}

static struct fc_span member(const json_t *object, const char *name)
{
    const char *text = json_string_value(json_object_get(object, name));
    assert_non_null(text);
    return fc_span_str(text);
}

static void we_open_what_jose_writes(void **state)
{
    (void)state;
    struct example e;
    struct fc_restricted_group group;
    struct fc_restricted_opened opened;
    struct fc_key key;
    json_t *written =
        json_load_file(FEDCAT_SOURCE_DIR "/tests/vectors/restricted_jose.json", 0, nullptr);
    example_init(&e);
    assert_int_equal(
        fc_reading_key_entry_parse(member(written, "reading_key_entry"), &key, nullptr), FC_OK);
    assert_true(fc_key_eq(&key, &e.members[0].reading_key));

    assert_int_equal(fc_restricted_group_recover(member(written, "group"), &e.group_place,
                                                 &e.provider, &group, nullptr),
                     FC_OK);
    assert_string_equal(group.name, e.group.name);
    assert_int_equal(group.member_count, e.group.member_count);
    assert_memory_equal(group.members, e.members, sizeof e.members);
    fc_restricted_group_finish(&group);

    assert_int_equal(fc_restricted_group_open(member(written, "group"), &e.group_place,
                                              &e.readers[1], &group, nullptr),
                     FC_OK);
    assert_int_equal(fc_restricted_offer_open(member(written, "offer"), &e.offer_place, group.keys,
                                              group.key_count, &opened, nullptr),
                     FC_OK);
    assert_int_equal(opened.key_index, 1);
    assert_true(fc_span_eq(opened.offer.key, e.offer.key));
    assert_true(fc_span_eq(opened.offer.document, e.offer.document));
    fc_restricted_opened_finish(&opened);
    fc_restricted_group_finish(&group);

    const char *name;
    json_t *text, *refused = json_object_get(written, "refused_offers");
    assert_true(json_object_size(refused) > 0);
    json_object_foreach(refused, name, text)
    {
        if (fc_restricted_offer_open(member(refused, name), &e.offer_place, e.keys, 2, &opened,
                                     nullptr) == FC_OK)
            fail_msg("opened an offer with %s", name);
    }
    json_decref(written);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_format_is_frozen),
        cmocka_unit_test(we_open_what_jose_writes),
    };
    return fc_crypto_init() != FC_OK || cmocka_run_group_tests(tests, nullptr, nullptr);
}
