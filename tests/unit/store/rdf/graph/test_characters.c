/* The characters that an IRI may have, and its repair for strict parsers. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "store/rdf/graph/characters.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/strict.h"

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
            assert_int_equal(fc_char_run_length(FC_BYTE_PLAIN, fc_span(text, sizeof text)), plain);
            assert_int_equal(fc_char_run_length(FC_BYTE_IRI, fc_span(text, sizeof text)), iri);
        }
    }
}

/* tests/clients/rdf/strict checks many more against another parser. */
static void iris_are_made_strict_and_found_again(void **state)
{
    static const char *const rows[][2] = {
        {"https://a.example/?f[y]=%20", "https://a.example/?f%5By%5D=%20"},
        {"https://a.example/%23#a#b", "https://a.example/%23#a%23b"},
        {"urn:100%:%2541%4", "urn:100%25:%2541%254"},
        {"http://a@b@c:port/@:", "http://a%40b@c%3Aport/@:"},
        {"http://[::1]:x", "http://%5B%3A%3A1%5D%3Ax"},
        {"http://u:p@[::1]:80/é?\uE000", "http://u:p@[::1]:80/é?\uE000"},
        {"asset [1]", "asset [1]"},
    };
    struct fc_buf hold = {};
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        assert_string_equal(fc_iri_strict(fc_span_str(rows[i][0]), &hold).data, rows[i][1]);
        assert_string_equal(fc_iri_original(fc_span_str(rows[i][1]), &hold).data, rows[i][0]);
    }
    assert_string_equal(fc_iri_strict(fc_span_str("urn:\u200E\xff\xe2"), &hold).data,
                        "urn:%E2%80%8E%FF%E2");
    assert_int_equal(fc_language_strict(fc_span_str("\u212Ao")).len, 0); /* the Kelvin sign */
    fc_buf_finish(&hold);
}

static void an_iri_that_grows_too_long_loses_its_statement(void **state)
{
    static char text[FC_RDF_TERM_BYTES_MAX / 2] = "urn:";
    const struct fc_rdf_term plain = fc_rdf_iri("urn:a");
    struct fc_rdf *rdf;
    size_t count;
    (void)state;
    memset(text + 4, '[', sizeof text - 5);
    const struct fc_rdf_term brackets = fc_rdf_iri(text);
    assert_int_equal(fc_rdf_create(&rdf), FC_OK);
    assert_int_equal(fc_rdf_add(rdf, &plain, &brackets, &plain), FC_OK);
    assert_int_equal(fc_rdf_add(rdf, &plain, &plain, &plain), FC_OK);
    assert_int_equal(fc_rdf_strict(rdf, nullptr), FC_OK);
    fc_rdf_all(rdf, &count);
    assert_int_equal(count, 1);
    fc_rdf_destroy(rdf);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(many_bytes_are_judged_as_each_is),
        cmocka_unit_test(iris_are_made_strict_and_found_again),
        cmocka_unit_test(an_iri_that_grows_too_long_loses_its_statement)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
