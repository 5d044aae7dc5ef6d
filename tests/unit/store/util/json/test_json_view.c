/* JSON as a view of its text: what it says, where it says it, and what is none. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "store/util/json/jcs.h"
#include "store/util/json/view.h"

/* The same value again in canonical form. */
static void reads_as(const char *text, const char *canonical)
{
    struct fc_arena arena = {};
    struct fc_buf out = {};
    const struct fc_json_view *value;
    struct fc_error fault;
    struct fc_error why;
    if (fc_json_view_read(&arena, fc_span_str(text), nullptr, &value, &fault) != FC_OK)
        fail_msg("%s\n%u:%u: %s", text, fault.line, fault.column, fault.text);
    assert_int_equal(fc_jcs_write_view(value, &out, &why), FC_OK);
    if (!fc_span_eq(fc_buf_span(&out), fc_span_str(canonical)))
        fail_msg("%s\nis %.*s", text, (int)out.len, (const char *)out.data);
    fc_buf_finish(&out);
    fc_arena_finish(&arena);
}

static void values(void **state)
{
    (void)state;
    reads_as(" [ ] ", "[]");
    reads_as("{\"a\":[true,false,null,{}],\"b\":-0,\"c\":12e-1}",
             "{\"a\":[true,false,null,{}],\"b\":0,\"c\":1.2}");
    reads_as("[\"\",\"abcdefgh\\\"ijklmnop\",\"\\u00e9\\ud83d\\ude00\\\\\\/\\b\\f\\n\\r\\t\"]",
             "[\"\",\"abcdefgh\\\"ijklmnop\",\"\xc3\xa9\xf0\x9f\x98\x80\\\\/\\b\\f\\n\\r\\t\"]");
    reads_as("{\"\\u0061\":\"12345678901234567890\xe2\x82\xac\"}",
             "{\"a\":\"12345678901234567890\xe2\x82\xac\"}");
}

static void what_is_none_is_told_with_its_place(void **state)
{
    static const struct {
        const char *text;
        unsigned line;
    } rows[] = {
        {"", 0},
        {"1", 1},
        {"[1,]", 1},
        {"[1\n2]", 2},
        {"{\"a\" 1}", 1},
        {"{a:1}", 1},
        {"[01]", 1},
        {"[1.]", 1},
        {"[-]", 1},
        {"[1e]", 1},
        {"[tru]", 1},
        {"[\"a\n\"]", 1},
        {"[\"a", 1},
        {"[\"\\x\"]", 1},
        {"[\"\\u12g4\"]", 1},
        {"[\"\\ud800\"]", 1},
        {"[\"\\", 1},
        {"[\"\\udc00\\ud800\"]", 1},
        {"[] []", 1},
        {"{\"a\":1,\n\"b\":2,\"a\":3}", 2},
        {"[\"\xff\"]", 1},
        {"{\"a\":1", 1},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct fc_arena arena = {};
        const struct fc_json_view *value;
        struct fc_error fault;
        enum fc_err err =
            fc_json_view_read(&arena, fc_span_str(rows[i].text), nullptr, &value, &fault);
        if (err != FC_E_JSON || !fault.text[0] || (rows[i].line && fault.line != rows[i].line))
            fail_msg("%s\n%s %u: %s", rows[i].text, fc_err_name(err), fault.line, fault.text);
        fc_arena_finish(&arena);
    }
}

/* The next number whose name has the same place as all others in a hash table. */
static int hostile(int i)
{
    char name[32];
    uint32_t hash;
    do {
        int len = snprintf(name, sizeof name, "name %d", ++i);
        hash = fc_json_view_hash(fc_span(name, (size_t)len));
    } while (hash & 1023);
    return i;
}

/* Names that are there twice are found among few, among many, and among many whose hashes meet. */
static void names_stand_once(void **state)
{
    (void)state;
    for (int count = 1; count < 500; count = count * 3 + 1) {
        for (int twice = 0; twice < 4; twice++) {
            struct fc_arena arena = {};
            struct fc_buf text = {};
            const struct fc_json_view *value;
            struct fc_error fault;
            char one[32];
            int name = 0, middle = 0;
            fc_buf_append(&text, "{", 1);
            for (int i = 0; i < count; i++) {
                name = twice & 2 ? hostile(name) : name + 1;
                middle = i == count / 2 ? name : middle;
                int len = snprintf(one, sizeof one, "\"name %d\":%d,", name, i);
                fc_buf_append(&text, one, (size_t)len);
            }
            int len = snprintf(one, sizeof one, "\"name %d\":0}", twice & 1 ? middle : -1);
            fc_buf_append(&text, one, (size_t)len);
            assert_int_equal(fc_json_view_read(&arena, fc_buf_span(&text), nullptr, &value, &fault),
                             twice & 1 ? FC_E_JSON : FC_OK);
            fc_buf_finish(&text);
            fc_arena_finish(&arena);
        }
    }
}

static void several_in_one_text(void **state)
{
    static const char text[] = "{\"a\":\n\"b\"} \n [7]";
    struct fc_arena arena = {};
    const struct fc_json_view *value;
    struct fc_error fault;
    size_t used;
    unsigned line, column;
    (void)state;
    assert_int_equal(fc_json_view_read(&arena, fc_span_str(text), &used, &value, &fault), FC_OK);
    assert_string_equal(text + used, "[7]");
    const struct fc_json_view *b = fc_json_view_get(value, "a");
    assert_true(fc_json_view_is(b, "b") && !fc_json_view_get(value, "b"));
    fc_json_view_place(fc_span_str(text), b->at, &line, &column);
    assert_int_equal(line, 2);
    assert_int_equal(column, 1);
    assert_int_equal(
        fc_json_view_read_validated(&arena, fc_span_str(text + used), &used, &value, &fault),
        FC_OK);
    assert_true(fc_json_view_real(value->first) == 7);
    assert_int_equal(used, 3);
    fc_arena_finish(&arena);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(values),
        cmocka_unit_test(what_is_none_is_told_with_its_place),
        cmocka_unit_test(names_stand_once),
        cmocka_unit_test(several_in_one_text),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
