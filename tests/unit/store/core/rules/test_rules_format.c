/* Tags of rules and manifests of sections, against tests/vectors/rules.json. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <jansson.h>

#include "store/core/record/part.h"
#include "store/core/record/rule.h"
#include "store/core/rules/section.h"

static const char *text_of(const json_t *object, const char *name)
{
    return json_string_value(json_object_get(object, name));
}

static void assert_hex(struct fc_span bytes, const char *expected)
{
    char hex[256];
    assert_true(bytes.len < sizeof hex / 2);
    fc_hex(bytes.data, bytes.len, hex);
    assert_string_equal(hex, expected);
}

static void tags_are_read_and_written(void **state)
{
    static const char *const kinds[] = {"none", "block", "lift", "section", "unknown"};
    const json_t *tags = json_object_get(*state, "tags");
    struct fc_hash none = fc_rule_no_content();
    assert_hex(fc_span(none.b, sizeof none.b), text_of(*state, "no_content"));
    assert_true(json_array_size(tags) > 0);
    for (size_t i = 0; i < json_array_size(tags); i++) {
        const json_t *row = json_array_get(tags, i);
        struct fc_span text = fc_span_str(text_of(row, "text"));
        struct fc_rule rule;
        struct fc_buf out = {};
        bool is_rule = fc_rule_read(text, &rule);
        assert_string_equal(kinds[rule.kind], text_of(row, "kind"));
        assert_int_equal(rule.serial, json_integer_value(json_object_get(row, "serial")));
        assert_true(fc_span_eq(rule.reason, fc_span_str(text_of(row, "reason"))));
        bool known = is_rule && rule.kind != FC_RULE_UNKNOWN;
        assert_int_equal(fc_rule_write(&rule, &out), known ? FC_OK : FC_E_ARG);
        assert_true(!known || fc_span_eq(fc_buf_span(&out), text));
        fc_buf_finish(&out);
    }
}

struct source {
    struct fc_buf data, manifest;
};

/* Answers with the last piece if it has none with that hash. */
static enum fc_err fetch(void *ctx, const struct fc_hash *hash, struct fc_buf *out)
{
    const struct source *source = ctx;
    struct fc_span piece = fc_buf_span(&source->manifest);
    for (uint32_t i = 0; (size_t)i * FC_SECTION_PIECE_BYTES < source->data.len; i++) {
        struct fc_hash actual = fc_piece_hash(piece);
        if (!fc_hash_eq(&actual, hash))
            piece = fc_piece_at(fc_buf_span(&source->data), i);
    }
    fc_buf_append(out, piece.data, piece.len);
    return fc_buf_check(out);
}

static void check_section(const json_t *row)
{
    struct source source = {};
    struct fc_buf out = {};
    char key[FC_CARRIER_KEY_BYTES];
    for (json_int_t i = 0; i < json_integer_value(json_object_get(row, "size")); i++)
        fc_buf_append(&source.data, &(uint8_t){(uint8_t)(i % 251)}, 1);
    assert_int_equal(fc_manifest_write(fc_buf_span(&source.data), &source.manifest), FC_OK);
    assert_hex(fc_buf_span(&source.manifest), text_of(row, "manifest"));
    struct fc_hash hash = fc_piece_hash(fc_buf_span(&source.manifest));
    assert_hex(fc_span(hash.b, sizeof hash.b), text_of(row, "hash"));
    assert_true(fc_part_is(fc_carrier_key(&hash, key)));
    assert_string_equal(key, text_of(row, "key"));
    assert_int_equal(fc_section_join(&hash, fetch, &source, &out), FC_OK);
    assert_true(fc_span_eq(fc_buf_span(&out), fc_buf_span(&source.data)));
    if (source.data.len > 0) {
        source.data.data[0] ^= 1;
        assert_int_equal(fc_section_join(&hash, fetch, &source, &out), FC_E_SIGNATURE);
    }
    fc_buf_finish(&source.data);
    fc_buf_finish(&source.manifest);
    fc_buf_finish(&out);
}

static void sections_are_cut_and_joined(void **state)
{
    const json_t *sections = json_object_get(*state, "sections");
    assert_true(json_array_size(sections) > 0);
    for (size_t i = 0; i < json_array_size(sections); i++)
        check_section(json_array_get(sections, i));
}

static int load(void **state)
{
    *state = json_load_file(FEDCAT_SOURCE_DIR "/tests/vectors/rules.json", 0, nullptr);
    return *state ? 0 : -1;
}

static int unload(void **state)
{
    json_decref(*state);
    return 0;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(tags_are_read_and_written),
        cmocka_unit_test(sections_are_cut_and_joined),
    };
    return cmocka_run_group_tests(tests, load, unload);
}
