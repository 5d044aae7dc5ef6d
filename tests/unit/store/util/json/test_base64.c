/* Base 64: RFC 4648's vectors, and what is none. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "store/util/json/base64.h"

static void expect(struct fc_buf *out, const char *expected)
{
    assert_true(fc_span_eq(fc_buf_span(out), fc_span_str(expected)));
    fc_buf_clear(out);
}

static void vectors(void **state)
{
    (void)state;
    static const struct {
        const char *plain, *padded, *url;
    } rows[] = {
        {"", "", ""},
        {"f", "Zg==", "Zg"},
        {"fo", "Zm8=", "Zm8"},
        {"foo", "Zm9v", "Zm9v"},
        {"foob", "Zm9vYg==", "Zm9vYg"},
        {"fooba", "Zm9vYmE=", "Zm9vYmE"},
        {"foobar", "Zm9vYmFy", "Zm9vYmFy"},
        {"\xfb\xff\xbf", "+/+/", "-_-_"},
    };
    struct fc_buf out = {};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        fc_base64_encode(fc_span_str(rows[i].plain), &out);
        expect(&out, rows[i].padded);
        fc_base64url_encode(fc_span_str(rows[i].plain), &out);
        expect(&out, rows[i].url);
        assert_int_equal(fc_base64_decode(fc_span_str(rows[i].padded), &out), FC_OK);
        expect(&out, rows[i].plain);
    }
    assert_int_equal(fc_base64_decode(fc_span_str("Zm8"), &out), FC_OK); /* unpadded */
    expect(&out, "fo");
    fc_buf_finish(&out);
}

static void what_is_none_is_refused(void **state)
{
    (void)state;
    static const char *const texts[] = {
        "Z",     "Zm9vY",  "Zg=",    "Zg===", "Zm9v=", "Zm9v====", "=",
        "=Zm9v", "Zm=9v=", "Zm9v\n", "Zm 8=", "-_-_",  "Zh==",     "Zm9=",
    };
    struct fc_buf out = {};
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++)
        assert_int_equal(fc_base64_decode(fc_span_str(texts[i]), &out), FC_E_FORMAT);
    assert_int_equal(fc_base64_decode(fc_span_str("Zm9\xff"), &out), FC_E_FORMAT);
    assert_int_equal(fc_base64url_decode(fc_span_str("Zm9\xff"), &out), FC_E_FORMAT);
    assert_int_equal(fc_base64_decode(fc_span("Zm\0v", 4), &out), FC_E_FORMAT);
    fc_buf_finish(&out);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(vectors),
        cmocka_unit_test(what_is_none_is_refused),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
