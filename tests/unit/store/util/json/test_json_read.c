/* JSON that people and programs hand in: what is read, what is said of a mistake, and that values
 * stay what they were when they are written again. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/util/json/json.h"
#include "tests/support/data.h"

static struct fc_json_value *parse(const char *text)
{
    struct fc_json_value *value;
    assert_int_equal(fc_json_parse(fc_span_str(text), &value, nullptr), FC_OK);
    return value;
}

static void expect(struct fc_buf *out, const char *expected)
{
    fc_buf_append(out, "", 1);
    assert_int_equal(fc_buf_check(out), FC_OK);
    assert_string_equal((char *)out->data, expected);
    fc_buf_finish(out);
}

/* -- reading ----------------------------------------------------------------------------------- */

static void mistakes_are_named_where_they_are(void **state)
{
    (void)state;
    static const struct {
        const char *text;
        unsigned line, column;
        const char *says;
    } rows[] = {
        {"", 1, 1, "expected '{' or '[', but found the end of the text"},
        {"\"a text alone\"", 1, 1, "expected '{' or '[', but found a string"},
        {" 42", 1, 2, "expected '{' or '[', but found '42'"},
        {"{\n  \"a\": 1,\n}", 3, 1, "trailing comma"},
        {"[1, ]", 1, 5, "trailing comma"},
        {"{\"a\":}", 1, 6, "expected a value, but found '}'"},
        {"{\"a\": 1\n \"b\": 2}", 2, 2, "expected ',' or '}', but found a string"},
        {"{\"ä\": [1, 2}", 1, 12, "expected ',' or ']', but found '}'"},
        {"{'a': 1}", 1, 2, "expected a name in double quotes, but found a single quote"},
        {"{“a”: 1}", 1, 2, "expected a name in double quotes, but found the character U+201C"},
        {"{\"a\" = 1}", 1, 6, "expected ':' after the name, but found '='"},
        {"{\"a\": 1} // done", 1, 10, "expected nothing after the last bracket, but found '/'"},
        {"{\"a\": NaN}", 1, 7, "expected a value, but found 'NaN'"},
        {"[1.]", 1, 4, "expected a digit, but found ']'"},
        {"[\"a", 1, 4, "expected a closing quote, but found the end of the text"},
        {"[\"a,\n\"b\"]", 1, 5, "a string contains a line break"},
        {"[\"C:\\data\"]", 1, 5, "invalid escape"},
        {"[\"a\\ud83c\"]", 1, 4, "half of a surrogate pair"},
        {"[\"a\\u0000\"]", 1, 4, "null character"},
        {"{\"a\":\n1, \"b\": 2, \"a\": {\"c\": 3}}", 2, 17, "duplicate name \"a\""},
        {"{\"\\n\":1,\"\\u000a\":2}", 1, 18, "duplicate name \"\\n\""},
        {"{\"ä\": \"caf\xe9\"}", 1, 11, "not UTF-8 (byte 0xe9)"}, /* partly saved as Latin 1 */
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct fc_json_value *value;
        struct fc_error fault = {};
        struct fc_span text = fc_span_str(rows[i].text);
        assert_int_equal(fc_json_parse(text, &value, &fault), FC_E_JSON);
        assert_null(value);
        if (fault.line != rows[i].line || fault.column != rows[i].column ||
            !strstr(fault.text, rows[i].says))
            fail_msg("%s: %u:%u: %s", rows[i].text, fault.line, fault.column, fault.text);
        assert_int_equal(fc_json_parse(text, &value, nullptr), FC_E_JSON);
    }
}

static void text_is_read_as_programs_save_it(void **state)
{
    (void)state;
    static const struct {
        char bytes[24];
        size_t len;
    } rows[] = {
        {"{\"a\":1}", 7},
        {"\xef\xbb\xbf{\"a\":1}\r\n", 12},
        {"\xff\xfe{\0\"\0a\0\"\0:\0001\0}\0", 16},
        {"{\"a\":1}\x1a", 8},
        {"{\"a\":1}\0", 8},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct fc_json_value *value;
        uint64_t number;
        assert_int_equal(fc_json_parse(fc_span(rows[i].bytes, rows[i].len), &value, nullptr),
                         FC_OK);
        assert_int_equal(fc_json_get_uint(value, "a", &number), FC_OK);
        assert_int_equal(number, 1);
        fc_json_free(value);
    }
}

static void each_kind_is_told(void **state)
{
    (void)state;
    static const enum fc_json_kind kinds[] = {
        FC_JSON_NULL, FC_JSON_BOOL, FC_JSON_BOOL,  FC_JSON_INT,
        FC_JSON_REAL, FC_JSON_TEXT, FC_JSON_ARRAY, FC_JSON_OBJECT,
    };
    struct fc_json_value *list = parse("[null,true,false,-3,2.5,\"x\",[],{}]");
    size_t count = sizeof kinds / sizeof kinds[0];
    assert_int_equal(fc_json_count(list), count);
    for (size_t i = 0; i < count; i++)
        assert_int_equal(fc_json_kind(fc_json_at(list, i)), kinds[i]);
    assert_true(fc_json_as_bool(fc_json_at(list, 1)));
    assert_false(fc_json_as_bool(fc_json_at(list, 2)));
    assert_int_equal(fc_json_as_int(fc_json_at(list, 3)), -3);
    assert_true(fc_json_as_real(fc_json_at(list, 3)) == -3);
    assert_true(fc_json_as_real(fc_json_at(list, 4)) == 2.5);
    assert_string_equal(fc_json_as_text(fc_json_at(list, 5)), "x");
    fc_json_free(list);
}

static void what_is_not_there_is_nothing(void **state)
{
    (void)state;
    struct fc_json_value *list = parse("[1]");
    const struct fc_json_value *value = list;
    void *cursor = nullptr;
    assert_null(fc_json_at(list, 1));
    assert_null(fc_json_get(list, "a"));
    assert_null(fc_json_next(list, &cursor, &value));
    assert_null(value);
    assert_int_equal(fc_json_kind(nullptr), FC_JSON_NONE);
    assert_int_equal(fc_json_count(nullptr), 0);
    assert_int_equal(fc_json_count(fc_json_at(list, 0)), 0);
    assert_null(fc_json_get(nullptr, "a"));
    assert_null(fc_json_get_text(nullptr, "a"));
    assert_null(fc_json_as_text(fc_json_at(list, 0)));
    fc_json_free(list);
    fc_json_free(nullptr);
}

static void members_come_in_the_order_written(void **state)
{
    (void)state;
    static const char *const names[] = {"z", "a", "m", "0", ""};
    struct fc_json_value *object = parse("{\"z\":0,\"a\":1,\"m\":2,\"0\":3,\"\":4}");
    const struct fc_json_value *value;
    void *cursor = nullptr;
    int64_t at = 0;
    for (const char *name; (name = fc_json_next(object, &cursor, &value)); at++) {
        assert_string_equal(name, names[at]);
        assert_int_equal(fc_json_as_int(value), at);
    }
    assert_int_equal(at, 5);
    fc_json_free(object);
}

#define HEX32 "00112233445566778899aabbccddeeff00112233445566778899aabbccddeeff"

static void numbers_and_hashes_are_read_whole(void **state)
{
    (void)state;
    static const struct {
        const char *text;
        enum fc_err uint, hex;
    } rows[] = {
        {"{}", FC_E_MISSING, FC_E_MISSING},
        {"{\"a\":null}", FC_E_FORMAT, FC_E_FORMAT},
        {"{\"a\":0}", FC_OK, FC_E_FORMAT},
        {"{\"a\":9223372036854775807}", FC_OK, FC_E_FORMAT},
        {"{\"a\":-1}", FC_E_FORMAT, FC_E_FORMAT},
        {"{\"a\":1.0}", FC_E_FORMAT, FC_E_FORMAT},
        {"{\"a\":\"1\"}", FC_E_FORMAT, FC_E_FORMAT},
        {"{\"a\":\"" HEX32 "\"}", FC_E_FORMAT, FC_OK},
        {"{\"a\":\"" HEX32 "0\"}", FC_E_FORMAT, FC_E_FORMAT},
        {"{\"a\":\"" HEX32 "00\"}", FC_E_FORMAT, FC_E_FORMAT},
        {"{\"a\":\"0x112233445566778899aabbccddeeff00112233445566778899aabbccddeeff\"}",
         FC_E_FORMAT, FC_E_FORMAT},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct fc_json_value *value = parse(rows[i].text);
        uint64_t number;
        uint8_t bytes[32];
        assert_int_equal(fc_json_get_uint(value, "a", &number), rows[i].uint);
        assert_int_equal(fc_json_get_hex32(value, "a", bytes), rows[i].hex);
        if (rows[i].hex == FC_OK) {
            assert_int_equal(bytes[1], 0x11);
            assert_int_equal(bytes[31], 0xff);
        }
        fc_json_free(value);
    }
}

/* -- writing again ----------------------------------------------------------------------------- */

/* A price of 19.99 is shown and passed on as that. */
static void values_stay_what_they_were(void **state)
{
    (void)state;
    static const char *const texts[] = {
        "{\"price\":19.99,\"vat\":0.1,\"sum\":0.30000000000000004}",
        "[-0.5,1e+23,2.5e-7,9007199254740993,-9223372036854775808]",
        "{\"z\":{},\"a\":[],\"m\":[{\"x\":null},[true,false]]}",
        "[\"caf\xc3\xa9 \\\" \\\\ / \\n \\u0001\"]",
    };
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        struct fc_buf out = {};
        struct fc_json_value *value = parse(texts[i]);
        assert_int_equal(fc_json_dump(value, &out), FC_OK);
        expect(&out, texts[i]);
        fc_json_free(value);
        struct fc_json *json = fc_json_create();
        fc_json_embed(json, nullptr, fc_span_str(texts[i]));
        assert_int_equal(fc_json_write(json, &out), FC_OK);
        expect(&out, texts[i]);
        fc_json_destroy(json);
    }
}

static void people_get_lines(void **state)
{
    (void)state;
    char *text = nullptr;
    size_t size = 0;
    FILE *memory = open_memstream(&text, &size);
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_embed(json, "price", fc_span_str("19.99"));
    fc_json_embed(json, "list", fc_span_str("[1,{\"a\":[]},{}]"));
    assert_int_equal(fc_json_print(json, memory, true), FC_OK);
    fc_json_destroy(json);
    fclose(memory);
    assert_string_equal(text, "{\n  \"price\": 19.99,\n  \"list\": [\n    1,\n    {\n"
                              "      \"a\": []\n    },\n    {}\n  ]\n}\n");
    free(text);
}

static void a_full_disk_is_told(void **state)
{
    (void)state;
    FILE *full = fopen("/dev/full", "w");
    struct fc_json *json = fc_json_create();
    if (!full)
        skip_because("this machine has no /dev/full");
    setvbuf(full, nullptr, _IONBF, 0);
    fc_json_bool(json, nullptr, true);
    assert_int_equal(fc_json_print(json, full, false), FC_E_IO);
    fc_json_destroy(json);
    fclose(full);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(mistakes_are_named_where_they_are),
        cmocka_unit_test(text_is_read_as_programs_save_it),
        cmocka_unit_test(each_kind_is_told),
        cmocka_unit_test(what_is_not_there_is_nothing),
        cmocka_unit_test(members_come_in_the_order_written),
        cmocka_unit_test(numbers_and_hashes_are_read_whole),
        cmocka_unit_test(values_stay_what_they_were),
        cmocka_unit_test(people_get_lines),
        cmocka_unit_test(a_full_disk_is_told),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
