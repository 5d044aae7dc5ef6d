/* The ways to load JSON differ on purpose. This fixes what each accepts, and compares the values of
 * store/util/json/json.h with those of an independent parser, jansson. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <jansson.h>
#include <string.h>

#include "store/util/append.h"
#include "store/util/json/inside.h"
#include "store/util/json/view_load.h"
#include "tests/support/rng.h"

static char letter(enum fc_err err)
{
    if (err == FC_OK)
        return '+';
    if (err == FC_E_JSON)
        return 'j';
    if (err == FC_E_BOUND)
        return 'b';
    return '?';
}

/* `wanted` has a letter each for view_read, strict and lenient view_load, parse and load. */
static void expect(struct fc_span text, const char *wanted)
{
    struct fc_arena arena = {};
    struct fc_error fault;
    struct fc_error strict;
    struct fc_json_value *parsed, *loaded;
    const struct fc_json_view *view;
    char found[6] = "";
    found[0] = letter(fc_json_view_read(&arena, text, nullptr, &view, &fault));
    found[1] = letter(fc_json_view_load(&arena, text, true, &view, &strict));
    found[2] = letter(fc_json_view_load(&arena, text, false, &view, &strict));
    found[3] = letter(fc_json_parse(text, &parsed, &fault));
    found[4] = letter(fc_json_load(text, &loaded));
    if (strcmp(found, wanted) != 0)
        fail_msg("%.*s: %s", (int)(text.len < 60 ? text.len : 60), text.data, found);
    fc_json_free(parsed);
    fc_json_free(loaded);
    fc_arena_finish(&arena);
}

static void each_accepts_what_it_did(void **state)
{
    static const char *const rows[][2] = {
        {"{\"a\":1,\"\\u0061\":2}", "jj+j+"},
        {"[18446744073709551615,-1e400]", "+++++"},
        {"[1e400-5]", "jjj++"},
        {"[099999999999999999999]", "jjjjj"},
        {"1e400", "jjjjj"},
        {"1e400 ", "jjjj+"},
        {"\"a\"", "jjjj+"},
        {"[\"\\u0000\"]", "+j+jj"},
        {"{\"\\u0000\":1}", "+j+jj"},
        {"[\"\\ud800\"]", "jj+jj"},
        {"[\"\xc0\x80\"]", "jj+jj"},
        {"[\"\xed\xa0\x80\"]", "jj+jj"},
        {"[\"\xff\"]", "jjjjj"},
        {"\xef\xbb\xbf[]", "jjj+j"},
        {"", "jjjjj"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
        expect(fc_span_str(rows[i][0]), rows[i][1]);
    expect(fc_span("[]\0x", 4), "jjjjj");
    expect(fc_span("[1\0,null\0]", 10), "jjj++");
    expect(fc_span("[1\0\0]", 5), "jjjjj");
}

static void each_has_its_nesting_limit(void **state)
{
    static const struct {
        unsigned depth;
        const char *inner, *wanted;
    } rows[] = {
        {64, "1", "+++++"},      {65, "", "+bb++"},    {128, "1", "+bb++"},
        {129, "", "bbb++"},      {2047, "1", "bbb++"}, {2048, "", "bbb++"},
        {2048, "\"\"", "bbbjj"}, {2049, "", "bbbjj"},  {127, "{\"a\":1,\"a\":[]}", "bbbj+"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct fc_buf text = {};
        for (unsigned level = 0; level < rows[i].depth; level++)
            fc_buf_text(&text, "[");
        fc_buf_text(&text, rows[i].inner);
        for (unsigned level = 0; level < rows[i].depth; level++)
            fc_buf_text(&text, "]");
        expect(fc_buf_span(&text), rows[i].wanted);
        fc_buf_finish(&text);
    }
}

static void assert_same(const struct fc_json_value *ours, json_t *theirs)
{
    const struct fc_json_value *member;
    const char *name;
    json_t *other;
    void *cursor = nullptr;
    assert_non_null(ours);
    assert_int_equal(fc_json_kind(ours) == FC_JSON_INT, json_is_integer(theirs));
    assert_int_equal(fc_json_as_bool(ours), json_is_true(theirs));
    assert_int_equal(fc_json_as_int(ours), json_integer_value(theirs));
    assert_true(fc_json_as_real(ours) == json_number_value(theirs));
    if (json_is_string(theirs))
        assert_string_equal(fc_json_as_text(ours), json_string_value(theirs));
    assert_int_equal(fc_json_count(ours), json_array_size(theirs));
    for (size_t i = 0; i < json_array_size(theirs); i++)
        assert_same(fc_json_at(ours, i), json_array_get(theirs, i));
    for (void *at = json_object_iter(theirs); at; at = json_object_iter_next(theirs, at)) {
        name = json_object_iter_key(at);
        other = json_object_iter_value(at);
        assert_string_equal(fc_json_next(ours, &cursor, &member), name);
        assert_ptr_equal(fc_json_get(ours, name), member);
        assert_same(member, other);
    }
    assert_null(fc_json_next(ours, &cursor, &member));
    assert_null(fc_json_get(ours, "absent"));
}

/* Returns whether the text was accepted. */
static bool compare(struct fc_span text)
{
    json_error_t error;
    struct fc_json_value *ours;
    json_t *theirs = json_loadb((const char *)text.data, text.len, JSON_DECODE_ANY, &error);
    if (!theirs && json_error_code(&error) == json_error_numeric_overflow)
        return false;
    assert_int_equal(fc_json_load(text, &ours), theirs ? FC_OK : FC_E_JSON);
    bool accepted = theirs != nullptr;
    if (accepted)
        assert_same(ours, theirs);
    fc_json_free(ours);
    json_decref(theirs);
    return accepted;
}

static void the_last_duplicate_takes_the_first_place(void **state)
{
    uint64_t rng = 7;
    (void)state;
    for (uint32_t count = 1; count < 300; count++) {
        struct fc_buf text = {};
        for (uint32_t i = 0; i < count; i++) {
            char member[40];
            (void)snprintf(member, sizeof member, "%c\"k%u\":[%u]", i > 0 ? ',' : '{',
                           test_rng_below(&rng, count), i);
            fc_buf_text(&text, member);
        }
        fc_buf_text(&text, "}");
        assert_true(compare(fc_buf_span(&text)));
        fc_buf_finish(&text);
    }
}

static void damaged_texts_load_as_with_jansson(void **state)
{
    enum { ROUNDS = 50000 };
    static const char document[] =
        "{\"a\":[0,-0,-1,12.50,-0.5e3,9223372036854775807],\"n\":null,"
        "\"t\":\"\xc3\xa4 \\n\\u20ac\\ud83c\\udf33\",\"u\":{\"a\":true}}";
    static const char bytes[] = "\"{}[],:\\ud8019.e-+ \n\v\xc3\xa4\xff"
                                "ant";
    uint64_t rng = 3;
    unsigned accepted = 0;
    (void)state;
    for (unsigned round = 0; round < ROUNDS; round++) {
        char text[sizeof document];
        memcpy(text, document, sizeof text);
        for (unsigned i = 0; i <= round % 2; i++)
            text[test_rng_below(&rng, sizeof text - 1)] = bytes[test_rng_below(&rng, sizeof bytes)];
        accepted += compare(fc_span(text, sizeof text - 1));
    }
    assert_in_range(accepted, ROUNDS / 20, ROUNDS);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_accepts_what_it_did),
        cmocka_unit_test(each_has_its_nesting_limit),
        cmocka_unit_test(the_last_duplicate_takes_the_first_place),
        cmocka_unit_test(damaged_texts_load_as_with_jansson),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
