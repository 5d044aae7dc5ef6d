/* Keys of entries that are a part of another. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "store/core/record/part.h"

static void keys_lead_to_the_whole(void **state)
{
    static const struct {
        const char *key, *whole;
    } rows[] = {
        {"https://x.example/1#fedcat-part-01", "https://x.example/1"},
        {"https://x.example/1#it/fedcat-part-0", "https://x.example/1#it"},
        {"https://x.example/1/fedcat-part-0", ""}, /* an address that somebody may have */
        {"https://x.example/1#it#fedcat-part-0", ""},
        {"https://x.example/1#fedcat-part-", ""},
        {"https://x.example/1#fedcat-part-12", ""},
        {"https://x.example/1#fedcat-part-x1", ""},
        {"#fedcat-part-1", ""},
        {"01", ""},
        {"", ""},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct fc_span whole = fc_part_whole(fc_span_str(rows[i].key));
        if (!fc_span_eq(whole, fc_span_str(rows[i].whole)))
            fail_msg("%s is a part of \"%.*s\"", rows[i].key, (int)whole.len,
                     (const char *)whole.data);
    }
}

static void keys_are_made_of_bits(void **state)
{
    static const char *const wholes[] = {"urn:x:1", "https://x.example/1#it"};
    (void)state;
    for (size_t i = 0; i < 2; i++) {
        char *key = fc_part_key(fc_span_str(wholes[i]), 0x5000000000000000, 5);
        assert_string_equal(key + strlen(wholes[i]) + 1, "fedcat-part-01010");
        assert_true(fc_span_eq(fc_part_whole(fc_span_str(key)), fc_span_str(wholes[i])));
        free(key);
    }
    char *longest = fc_part_key(fc_span_str("urn:x:1"), UINT64_MAX, FC_PART_DIGITS_MAX);
    assert_true(fc_part_is(fc_span_str(longest)));
    free(longest);
}

struct named {
    char keys[128];
    int left;
};
static enum fc_err note(void *ctx, struct fc_span key)
{
    struct named *named = ctx;
    strncat(named->keys, (const char *)key.data, key.len);
    strcat(named->keys, " ");
    return --named->left == 0 ? FC_E_AGAIN : FC_OK;
}

static void a_document_names_parts(void **state)
{
    static const char text[] =
        "#fedcat-part-0 {\"@id\":\"urn:x:1#fedcat-part-01\"} \"urn:x:12#fedcat-part-1\" "
        "\"urn:x:1#fedcat-part-1\" \"urn:x:1#fedcat-part-";
    struct fc_span document = fc_span_str(text), whole = fc_span_str("urn:x:1");
    struct named named = {.left = 9};
    (void)state;
    assert_int_equal(fc_part_each_reference(whole, document, note, &named), FC_OK);
    assert_string_equal(named.keys, "urn:x:1#fedcat-part-01 urn:x:1#fedcat-part-1 ");
    named = (struct named){.left = 1};
    assert_int_equal(fc_part_each_reference(whole, document, note, &named), FC_E_AGAIN);
    assert_string_equal(named.keys, "urn:x:1#fedcat-part-01 ");
    assert_int_equal(fc_part_each_reference(whole, fc_span(nullptr, 0), note, &named), FC_OK);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(keys_lead_to_the_whole),
        cmocka_unit_test(keys_are_made_of_bits),
        cmocka_unit_test(a_document_names_parts),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
