/* Values of facets that were worked out before are what they would be worked out to again. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/index/postings/priv.h"

static void known_values_are_the_same(void **state)
{
    static const char *const said[] = {"DE",
                                       "de",
                                       "Deutschland",
                                       "Gesundheit",
                                       "health",
                                       "HEAL",
                                       "GDPR",
                                       "gdpr",
                                       "energy",
                                       "FRA",
                                       "",
                                       "\xc3\x84rzte",
                                       "ISO 27001",
                                       "a text that is longer than what is kept of any one"};
    struct fc_facet_values *values = calloc(1, sizeof *values);
    unsigned different = 0;
    (void)state;
    assert_non_null(values);
    for (unsigned round = 0; round < 4 * FC_FACET_VALUE_SLOTS; round++)
        for (size_t i = 0; i < sizeof said / sizeof said[0]; i++)
            for (int facet = 0; facet < FC_FACETS_INDEXED; facet++) {
                char text[160], known[FC_INDEX_VALUE_BYTES], value[FC_INDEX_VALUE_BYTES];
                /* Others come between, and take the places. */
                snprintf(text, sizeof text, round % 2 ? "%s" : "%s %u", said[i], round);
                struct fc_span span = fc_span_str(text);
                size_t len = fc_facet_normalise_cached(values, (enum fc_facet)facet, span, known);
                assert_int_equal(len, fc_index_facet_value((enum fc_facet)facet, span, value));
                assert_memory_equal(known, value, len);
                different += len != span.len || memcmp(known, text, len) != 0;
            }
    assert_true(different > 0);
    free(values);
}

/* More names than slots, of every length up to beyond what is cached, each asked twice. */
static void test_cached_equal_terms_match(void **state)
{
    static struct fc_equal_terms terms;
    char name[FC_EQUAL_INPUT_BYTES + 2];
    uint8_t cached[FC_INDEX_EQUAL_BYTES], computed[FC_INDEX_EQUAL_BYTES];
    (void)state;
    for (size_t i = 0; i < 6 * sizeof name; i++) {
        struct fc_span value = fc_span(name, i / 2 % sizeof name);
        memset(name, (int)('a' + i / 2 % 23), sizeof name);
        fc_equal_terms_get(&terms, value, cached);
        fc_index_equal_term(value, computed);
        assert_memory_equal(cached, computed, sizeof cached);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_cached_equal_terms_match),
                                       cmocka_unit_test(known_values_are_the_same)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
