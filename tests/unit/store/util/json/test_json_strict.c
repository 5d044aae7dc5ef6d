/* The strict check accepts what an independent parser, jansson, accepts, and explains the rest. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <jansson.h>
#include <string.h>

#include "store/util/json/inside.h"
#include "store/util/json/strict.h"
#include "tests/support/rng.h"

static const char document[] =
    "{\"@context\":[\"https://a.example/"
    "\",{\"x\":\"urn:x:\"}],\r\n\t\"@graph\":[{\"@id\":\"urn:1\","
    "\"t\":\"B\xc3\xa4ume \\\"und\\\" \\n\\\\\",\"n\":[0,-1,12.50,-0.5],\"b\":[true,false,null],"
    "\"e\":{},\"l\":[]},{\"@id\":\"urn:2\",\"t\":\"\xf0\x9f\x8c\xb3 \xe2\x82\xac\"}]} \n";

static bool is_regular(struct fc_span text)
{
    size_t len;
    assert_int_equal(fc_json_regular_len(text, 0, &len), FC_OK);
    return len > 0;
}

static void only_valid_documents_are_regular(void **state)
{
    static const char *const others[] = {
        "",          "1",
        "\"a\"",     "{",
        "[1,]",      "{\"a\":1,}",
        "[01]",      "[1e]",
        "[-]",       "[1.]",
        "[.5]",      "[\"\\u0000\"]",
        "[\"\\x\"]", "[\"\t\"]",
        "[1] 2",     "[tru]",
        "[1 2]",     "{\"a\" 1}",
        "{a:1}",     "[\"\xff\"]",
        "[\"a]",     "[+1]",
        "[\"a\\",    "{\"a\":1,\"a\":2}",
        "[nullx]",   "[}",
        "{\"a\":1]", "[\"\\ud83c\"]",
        "[\v]",      "{\"a\":1,\"\\u0061\":2}",
    };
    (void)state;
    assert_true(is_regular(fc_span_str(document)));
    assert_false(is_regular(fc_span("[]\0", 3)));
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++)
        if (is_regular(fc_span_str(others[i])))
            fail_msg("%s is regular", others[i]);
}

/* A document with some bytes changed, put in or left out. */
static size_t change(uint64_t *rng, char *text, size_t len)
{
    static const char bytes[] = "\"\"{}[],:\\ue0129.-+ \n\t\x01\xc3\xa4\xff"
                                "ant";
    for (uint32_t changes = 1 + test_rng_below(rng, 3); changes > 0; changes--) {
        size_t at = test_rng_below(rng, (uint32_t)len);
        char byte = bytes[test_rng_below(rng, sizeof bytes)]; /* the zero, too */
        switch (test_rng_below(rng, 3)) {
        case 0:
            text[at] = byte;
            break;
        case 1:
            memmove(text + at + 1, text + at, len++ - at);
            text[at] = byte;
            break;
        default:
            memmove(text + at, text + at + 1, --len - at);
        }
    }
    return len;
}

static void the_strict_check_agrees_with_jansson(void **state)
{
    enum { ROUNDS = 200000 };
    char text[sizeof document + 8];
    uint64_t rng = 18;
    unsigned regular = 0;
    (void)state;
    for (unsigned i = 0; i < ROUNDS; i++) {
        memcpy(text, document, sizeof document);
        size_t len = change(&rng, text, sizeof document - 1);
        struct fc_error ours;
        const bool accepted = fc_strict_check(fc_span(text, len), &ours) == FC_OK;
        assert_int_equal(accepted, is_regular(fc_span(text, len)));
        if (!accepted && (ours.line == 0 || ours.column == 0 || !ours.text[0]))
            fail_msg("not explained: %.*s", (int)len, text);
        regular += accepted;

        json_error_t theirs;
        json_t *loaded = json_loadb(text, len, JSON_REJECT_DUPLICATES, &theirs);
        /* jansson refuses oversized numbers, and overlooks a NUL after a number or a literal. */
        const bool is_comparable = loaded ? !memchr(text, 0, len)
                                          : json_error_code(&theirs) != json_error_numeric_overflow;
        if (is_comparable && accepted != (loaded != nullptr))
            fail_msg("%s: %.*s", accepted ? theirs.text : ours.text, (int)len, text);
        json_decref(loaded);
    }
    assert_in_range(regular, ROUNDS / 10, ROUNDS);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_valid_documents_are_regular),
        cmocka_unit_test(the_strict_check_agrees_with_jansson),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
