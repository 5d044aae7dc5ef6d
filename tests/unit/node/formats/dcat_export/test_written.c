/* Documents of imports, read without a processor of JSON-LD: the same statements, or none. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "node/formats/dcat_import/split.h"
#include "store/rdf/parse/read.h"
#include "store/rdf/write/write.h"
#include "tests/support/written.h"

#define P                                                                                          \
    "@prefix c: <http://www.w3.org/ns/dcat#> . @prefix d: <http://purl.org/dc/terms/> . "          \
    "@prefix v: <http://www.w3.org/2006/vcard/ns#> . "                                             \
    "@prefix x: <http://www.w3.org/2001/XMLSchema#> . "

struct counts {
    unsigned read, all;
};

static enum fc_err check(void *ctx, const char *iri, struct fc_span document)
{
    struct counts *counts = ctx;
    const char *fault;
    counts->all++;
    counts->read += fc_test_written(fc_span_str(iri), document, &fault);
    if (fault)
        fail_msg("%s: %.*s", fault, (int)document.len, (const char *)document.data);
    return FC_OK;
}

static void no_fault(void *ctx, const char *name, const char *text)
{
    (void)ctx;
    fail_msg("%s: %s", name, text);
}

static void what_an_import_writes(void **state)
{
    static const struct {
        const char *text;
        bool read;
    } cases[] = {
        {"<http://e/1> a c:Dataset ; d:title 'a', \"b\\n\\t\\\"\\\\ \\u00e4\"@de ; d:issued "
         "'2026-01-01'^^x:date, 'x'^^<urn:type>, 'y'^^<http://e/type> .",
         true},
        {"<http://e/1> a c:Dataset, c:Resource, <http://e/Odd> ; c:keyword 'b', 'a', '', 'a'@en ;"
         " <http://e/own> <http://e/2> ; d:publisher <http://e/2> . <http://e/2> d:title 't' .",
         true},
        {"<http://e/1> a c:Dataset ; c:contactPoint [ a v:Organization ; v:hasEmail <mailto:a@b> ] "
         ","
         " [ v:hasEmail <mailto:%41@b>, <urn:a:b>, <tel:+49> ] ; c:distribution <http://e/%41> .",
         true},
        {"<urn:1> a c:Dataset ; d:title 'title' .", true},
        {"<http://e/1> a c:Dataset ; d:type c:Dataset . c:Dataset d:title 'described' .", false},
        {"<http://e/1> a c:Dataset ; d:title '\\u0001' .", false},
        {"<http://e/1> a c:Dataset ; d:type <dcat:odd> .", false},
        {"<http://e/1> a c:Dataset ; <http://e/credentialSubject> <http://e/1> .", false},
        {"<http://e/1> a c:Dataset, [ d:title 'class' ] .", false},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct counts counts = {0, 0};
        const struct fc_dcat_split split = {&counts, check, no_fault};
        char text[1024];
        struct fc_rdf *rdf;
        struct fc_error fault;
        fc_rdf_snprintf(text, sizeof text, P "%s", cases[i].text);
        assert_int_equal(fc_rdf_create(&rdf), FC_OK);
        if (fc_rdf_read(rdf, FC_RDF_TURTLE, fc_span_str(text), nullptr, nullptr, &fault) != FC_OK)
            fail_msg("%s: %s", text, fault.text);
        fc_rdf_sort(rdf);
        assert_int_equal(fc_dcat_split(rdf, &split), FC_OK);
        fc_rdf_destroy(rdf);
        if (counts.all != 1 || counts.read != cases[i].read)
            fail_msg("%s: %u of %u are read", text, counts.read, counts.all);
    }
}

/* Anybody can publish what begins so. */
static void what_others_write(void **state)
{
#define N "{\"@id\":\"http://e/1\",\"@type\":\"dcat:Dataset\""
    static const struct {
        const char *nodes;
        bool read;
    } cases[] = {
        {N "}]}\n", true},
        {N ",\"dct:title\":\"a\"}]}\n", true},
        {N ",\"dct:title\":[\"b\",\"a\",\"b\"]}]}\n", true},
        {N ",\"dct:source\":[{\"@id\":\"http://e/z\"},{\"@id\":\"_:b7\"}]},{\"@id\":\"_:b7\"}]}\n",
         true},
        {N "}]}", false},
        {N "}]} \n", false},
        {N "}]}\n\n", false},
        {N "}]}\n{}\n", false},
        {N "},]}\n", false},
        {N ",}]}\n", false},
        {N "}],\"@id\":\"http://e/g\"}\n", false},
        {"]}\n", false},
        {"{\"@id\":\"http://e/2\"}]}\n", false},
        {N ",\"dct:title\":\"a\",\"dct:title\":\"b\"}]}\n", false},
        {N ",\"dct:title\":\"a\",\"http://purl.org/dc/terms/title\":\"b\"}]}\n", false},
        {N ",\"@type\":\"dcat:Dataset\"}]}\n", false},
        {N ",\"dct:title\":[]}]}\n", false},
        {N ",\"dct:title\":[[\"a\"]]}]}\n", false},
        {N ",\"dct:title\":1}]}\n", false},
        {N ",\"dct:title\":null}]}\n", false},
        {N ",\"title\":\"a\"}]}\n", false},
        {N ",\"@included\":{\"@id\":\"http://e/3\"}}]}\n", false},
        {N ",\"@context\":{\"dct\":null}}]}\n", false},
        {N ",\"dct:title\":\"\\u0000\"}]}\n", false},
        {N ",\"dct:title\":\"\\ud800\"}]}\n", false},
        {N ",\"dct:title\":\"a\tb\"}]}\n", false},
        {N ",\"dct:title\":\"\xff\"}]}\n", false},
        {N ",\"dct:title\":{\"@value\":\"a\"}}]}\n", false},
        {N ",\"dct:title\":{\"@value\":\"a\",\"@language\":\"de_DE\"}}]}\n", false},
        {N ",\"dct:title\":{\"@value\":\"a\",\"@type\":\"@json\"}}]}\n", false},
        {N ",\"dct:title\":{\"@value\":\"a\",\"@type\":\"date\"}}]}\n", false},
        {N ",\"dct:source\":{\"@id\":\"\"}}]}\n", false},
        {N ",\"dct:source\":{\"@id\":\"relative\"}}]}\n", false},
        {N ",\"dct:source\":{\"@id\":\"dct:title\"}}]}\n", false},
        {N ",\"dct:source\":{\"@id\":\"mailto:a b\"}}]}\n", false},
        {N ",\"dct:source\":{\"@id\":\"dcterms:title\"}}]}\n", true},
        {N ",\"dct:source\":{\"@id\":\"http://e/a b\"}}]}\n", false},
        {N ",\"dct:source\":{\"@id\":\"http://e/1\",\"dct:title\":\"a\"}}]}\n", false},
        {N ",\"dct:source\":{\"@id\":\"http://e/1\"", false},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_buf document = {};
        const char *fault;
        assert_int_equal(fc_rdf_json_head(&document), FC_OK);
        fc_buf_append(&document, cases[i].nodes, strlen(cases[i].nodes));
        bool read = fc_test_written(fc_span_str("http://e/1"), fc_buf_span(&document), &fault);
        if (fault || read != cases[i].read)
            fail_msg("%s: %s", cases[i].nodes, fault ? fault : read ? "read" : "not read");
        fc_buf_finish(&document);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_an_import_writes),
        cmocka_unit_test(what_others_write),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
