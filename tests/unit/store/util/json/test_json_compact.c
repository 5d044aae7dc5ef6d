/* Whatever is taken for compact comes out of a reader and a writer as it is. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "store/util/json/inside.h"

static bool comes_out_as_it_is(struct fc_span text, size_t len)
{
    struct fc_json_value *value;
    struct fc_buf out = {};
    bool is = fc_json_load(text, &value) == FC_OK;
    if (is) {
        assert_int_equal(fc_json_dump(value, &out), FC_OK);
        is = fc_span_eq(fc_buf_span(&out), fc_span(text.data, len));
        fc_json_free(value);
    }
    fc_buf_finish(&out);
    return is;
}

static size_t compact_len(struct fc_span text)
{
    const unsigned rewritten = FC_JSON_SEEN_SPACE | FC_JSON_SEEN_NUMBER | FC_JSON_SEEN_ESCAPE;
    size_t len;
    assert_int_equal(fc_json_regular_len(text, rewritten, &len), FC_OK);
    return len;
}

static void what_is_compact(void **state)
{
    static const struct {
        const char *text;
        bool is;
    } cases[] = {
        {"{}", true},
        {"[]\n", true},
        {"{\"a\":\"b\",\"c\":[\"\\\"\\\\\\b\\f\\n\\r\\t/\",true,false,null,{}]} \t\r\n", true},
        {"[\"\xc3\xbc\x7f\"]", true},
        {"", false},
        {" {}", false},
        {"{} {}", false},
        {"{ }", false},
        {"{\"a\": 1}", false},
        {"[1]", false},
        {"[\"\\/\"]", false},
        {"[\"\\u00fc\"]", false},
        {"[\"\\u0001\"]", false},
        {"[\"\xc3\"]", false},
        {"[\"\x01\"]", false},
        {"[\"a]", false},
        {"[\"a\",]", false},
        {"[\"a\"", false},
        {"[\"\\", false},
        {"{\"a\"}", false},
        {"{\"a\":true,\"a\":true}", false},
        {"{\"a\":true,\"b\":{\"a\":true}}", true},
        {"[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]", true},
        {"nulls", false},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_span text = fc_span_str(cases[i].text);
        size_t len = compact_len(text);
        if ((len > 0) != cases[i].is || (len > 0 && !comes_out_as_it_is(text, len)))
            fail_msg("%s: %zu", cases[i].text, len);
    }
}

/* Texts that are nearly right, and some that are. */
static void of_any_text(void **state)
{
    static const char *const pieces[] = {"{",      "}",  "[",     "]",       ",",    ":",
                                         "\"a\"",  " ",  "\"b\"", "\"\\n\"", "null", "\"\\u0\"",
                                         "\"a\":", "{}", "[]",    "\""};
    enum { PIECES = sizeof pieces / sizeof pieces[0] };
    uint32_t seed = 1;
    unsigned compact = 0;
    (void)state;
    for (unsigned round = 0; round < 300000; round++) {
        char text[64] = "";
        for (unsigned i = 0; i < 1 + round % 9; i++) {
            seed = seed * 1664525 + 1013904223;
            strcat(text, pieces[(seed >> 16) % PIECES]);
        }
        size_t len = compact_len(fc_span_str(text));
        compact += len > 0;
        if (len > 0 && !comes_out_as_it_is(fc_span_str(text), len))
            fail_msg("%s", text);
    }
    assert_true(compact > 1000);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_is_compact),
        cmocka_unit_test(of_any_text),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
