/* Turtle and TriG, byte for byte: exports are compared with those of before. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "store/rdf/graph/names.h"
#include "store/rdf/parse/read.h"
#include "store/rdf/write/write.h"

#define P "@prefix d: <" FC_DCT "> . @prefix r: <" FC_RDF_NS "> . @prefix x: <" FC_XSD "> . "

static struct fc_rdf *read_trig(const char *text)
{
    struct fc_rdf *rdf;
    struct fc_error fault;
    char whole[2048];
    fc_rdf_snprintf(whole, sizeof whole, P "%s", text);
    assert_int_equal(fc_rdf_create(&rdf), FC_OK);
    if (fc_rdf_read(rdf, FC_RDF_TRIG, fc_span_str(whole), nullptr, nullptr, &fault) != FC_OK)
        fail_msg("%s: %s", text, fault.text);
    fc_rdf_sort(rdf);
    return rdf;
}

static enum fc_err add_in_steps(struct fc_rdf_turtle *turtle, struct fc_rdf *rdf, uint32_t number)
{
    struct fc_buf text = {};
    enum fc_err err = fc_rdf_turtle_write(rdf, number, &text);
    if (err == FC_OK)
        err = fc_rdf_turtle_add_written(turtle, rdf, fc_buf_span(&text));
    fc_buf_finish(&text);
    return err;
}

static void write_all(bool trig, bool steps, const char *const graphs[], FILE *out)
{
    struct fc_rdf_turtle *turtle;
    assert_non_null(out);
    assert_int_equal((trig ? fc_rdf_trig_create : fc_rdf_turtle_create)(out, &turtle), FC_OK);
    for (uint32_t i = 0; graphs[i]; i++) {
        struct fc_rdf *rdf = read_trig(graphs[i]);
        assert_int_equal(steps ? add_in_steps(turtle, rdf, i) : fc_rdf_turtle_add(turtle, rdf),
                         FC_OK);
        fc_rdf_destroy(rdf);
    }
    assert_int_equal(fc_rdf_turtle_end(turtle), FC_OK);
    fc_rdf_turtle_destroy(turtle);
}

/* Several graphs, one after the other; without the prefixes in front. */
static void assert_written(bool trig, const char *const graphs[], const char *wanted)
{
    for (int steps = 0; steps < (trig ? 1 : 2); steps++) {
        char *text = nullptr;
        size_t len;
        FILE *out = open_memstream(&text, &len);
        write_all(trig, steps, graphs, out);
        assert_int_equal(fclose(out), 0);
        const char *prefixes = strstr(text, "@prefix xsd: <" FC_XSD "> .\n");
        assert_true(strncmp(text, "@prefix adms: <http://www.w3.org/ns/adms#> .\n", 45) == 0);
        assert_non_null(prefixes);
        assert_string_equal(strchr(prefixes, '\n') + 1, wanted);
        free(text);
    }
}

#define assert_turtle(wanted, ...)                                                                 \
    assert_written(false, (const char *const[]){__VA_ARGS__, nullptr}, wanted)

static void names(void **state)
{
    (void)state;
    assert_turtle("\n"
                  "<urn:a>\n"
                  "\tdct: <http://purl.org/dc/terms/a-b> ,\n"
                  "\t\tdct:title ;\n"
                  "\trdf:nil () ,\n"
                  "\t\trdf:type ;\n"
                  "\ta dct:A1 .\n\n",
                  "<urn:a> d: d:title, d:a-b ; a d:A1 ; r:nil r:nil, r:type .");
    assert_turtle("\n()\n\tdct:a _:g0b0 .\n\n_:g0b0\n\tdct:b <urn:b> .\n\n",
                  "r:nil d:a _:x . _:x d:b <urn:b> .");
}

static void literals(void **state)
{
    static const struct {
        const char *given, *written;
    } cases[] = {
        {"''", "\"\""},
        {"'a'@de-AT", "\"a\"@de-AT"},
        {"'a'^^d:t", "\"a\"^^dct:t"},
        {"'a'^^<urn:t>", "\"a\"^^<urn:t>"},
        {"'2026-01-01'^^x:date", "\"2026-01-01\"^^xsd:date"},
        {"'-1'^^x:integer", "-1"},
        {"'1.'^^x:integer", "\"1.\"^^xsd:integer"},
        {"'+1.50'^^x:decimal", "+1.50"},
        {"'1'^^x:decimal", "\"1\"^^xsd:decimal"},
        {"'1. <urn:b> <urn:b> 1.5'^^x:decimal", "\"1. <urn:b> <urn:b> 1.5\"^^xsd:decimal"},
        {"'true'^^x:boolean", "true"},
        {"'1'^^x:boolean", "\"1\"^^xsd:boolean"},
        {"'1'^^x:int", "\"1\"^^xsd:int"},
        {"'\\\\ \\t\\b\\f\\u0001\\u007F \\u00e4\\U0001F600'",
         "\"\\\\ \\t\\b\\f\\u0001\\u007F \xc3\xa4\xf0\x9f\x98\x80\""},
        {"'a\\r\\n\\t\\b\\f\\u0001\\\\'", "\"\"\"a\r\n\t\\b\f\\u0001\\\\\"\"\""},
        {"'\"'", "\"\"\"\\\"\"\"\""},
        {"'\"a\"\"b\"\"\"\"c'", "\"\"\"\"a\"\"b\"\"\\\"\\\"c\"\"\""},
        {"'a\"\"'", "\"\"\"a\"\\\"\"\"\""},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char given[256], written[256];
        fc_rdf_snprintf(given, sizeof given, "<urn:a> d:b %s .", cases[i].given);
        fc_rdf_snprintf(written, sizeof written, "\n<urn:a>\n\tdct:b %s .\n\n", cases[i].written);
        assert_turtle(written, given);
    }
}

/* A statement may go on with the last one of the graph before it. */
static void graphs_in_a_row(void **state)
{
    (void)state;
    assert_turtle("\n"
                  "<urn:a>\n"
                  "\tdct:b _:g0b0 ,\n"
                  "\t\t\"2\" ,\n"
                  "\t\t\"3\" ;\n"
                  "\tdct:c _:g3b0 .\n\n"
                  "_:g3b0\n"
                  "\tdct:d \"4\" .\n\n"
                  "_:g4b0\n"
                  "\tdct:d \"5\" .\n\n",
                  "<urn:a> d:b [], '2' .", "<urn:a> d:b '3' .", "", "<urn:a> d:c [ d:d '4' ] .",
                  "[] d:d '5' .");
    assert_turtle("", "");
}

static void graphs_with_names(void **state)
{
    static const char *const graphs[] = {
        "<urn:a> d:b '1' . <urn:g> { <urn:a> d:b '1', '2' . _:x d:b _:h ; d:c '3' } _:h { _:h d:b "
        "'4' }",
        "<urn:a> d:b '5' .", nullptr};
    (void)state;
    assert_written(true, graphs,
                   "\n<urn:a>\n\tdct:b \"1\" .\n\n"
                   "\n<urn:g> {\n <urn:a>\n\tdct:b \"1\" ,\n\t\t\"2\" .\n\n"
                   "_:g0b1\n\tdct:b _:g0b0 ;\n\tdct:c \"3\" .\n\n}\n"
                   "\n_:g0b0 {\n _:g0b0\n\tdct:b \"4\" .\n\n}\n"
                   " <urn:a>\n\tdct:b \"5\" .\n\n");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(names),
        cmocka_unit_test(literals),
        cmocka_unit_test(graphs_in_a_row),
        cmocka_unit_test(graphs_with_names),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
