/* What may stand in an IRI is the same for sixteen bytes at once as for each of them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "store/rdf/graph/characters.h"

static void many_bytes_are_judged_as_each_is(void **state)
{
    (void)state;
    for (unsigned byte = 0; byte < 256; byte++) {
        for (size_t at = 0; at < 40; at++) {
            uint8_t text[40];
            memset(text, 'a', sizeof text);
            text[at] = (uint8_t)byte;
            size_t plain = fc_byte_class[byte] & FC_BYTE_PLAIN ? sizeof text : at;
            size_t iri = fc_byte_class[byte] & FC_BYTE_IRI ? sizeof text : at;
            assert_int_equal(fc_bytes_of(FC_BYTE_PLAIN, fc_span(text, sizeof text)), plain);
            assert_int_equal(fc_bytes_of(FC_BYTE_IRI, fc_span(text, sizeof text)), iri);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(many_bytes_are_judged_as_each_is)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
