/* Catalogues within others: what they say comes in, and what they list leads to them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "node/formats/dcat_import/catalogue.h"
#include "node/formats/dcat_import/split.h"

#define PREFIXES                                                                                   \
    "@prefix c: <http://www.w3.org/ns/dcat#> . @prefix d: <http://purl.org/dc/terms/> . "

/* IRIs of the entries, and the document of the one that is looked for. */
struct given {
    char iris[200];
    const char *wanted;
    char *document;
};

static enum fc_err keep(void *ctx, const char *iri, struct fc_span document)
{
    struct given *given = ctx;
    strcat(strcat(given->iris, iri), " ");
    if (strcmp(iri, given->wanted) == 0)
        given->document = (char *)fc_span_dup(document);
    return FC_OK;
}

static void no_fault(void *ctx, const char *name, const char *text)
{
    (void)ctx;
    fail_msg("%s: %s", name, text);
}

static void parts_of_a_catalogue_are_entries(void **state)
{
    static const struct {
        const char *text, *iris, *wanted, *in, *out;
    } cases[] = {
        /* its description without its lists */
        {"<urn:all> a c:Catalog ; c:catalog <urn:sea> . <urn:sea> a c:Catalog ; d:title 'Sea' ;"
         " d:license <urn:free> ; c:dataset <urn:1> ; c:record <urn:r> . <urn:r> a c:CatalogRecord "
         "."
         " <urn:1> a c:Dataset .",
         "urn:1 urn:sea ", "urn:sea", "urn:free", "urn:1"},
        /* what it lists leads to it, and no other catalogue's does */
        {"<urn:all> a c:Catalog ; d:hasPart <urn:sea> ; c:dataset <urn:2> . <urn:sea> a c:Catalog ;"
         " d:title 'Sea' ; c:dataset <urn:1> . <urn:1> a c:Dataset . <urn:2> a c:Dataset .",
         "urn:1 urn:2 urn:sea ", "urn:1", "\"dcat:inCatalog\":{\"@id\":\"urn:sea\"}", "Sea"},
        {"<urn:all> a c:Catalog ; c:catalog <urn:sea> ; c:dataset <urn:1> . <urn:sea> a c:Catalog ;"
         " d:title 'Sea' . <urn:1> a c:Dataset .",
         "urn:1 urn:sea ", "urn:1", "Dataset", "inCatalog"},
        /* what was brought from elsewhere says where it was */
        {"<urn:all> a c:Catalog ; c:catalog <urn:sea> . <urn:sea> a c:Catalog ; d:title 'Sea' ;"
         " c:inCatalog <urn:old> .",
         "urn:sea ", "urn:sea", "urn:old", "urn:all"},
        /* one in one in one */
        {"<urn:all> a c:Catalog ; c:catalog <urn:sea> . <urn:sea> a c:Catalog ; d:title 'Sea' ;"
         " c:catalog <urn:bay> . <urn:bay> a c:Catalog ; d:title 'Bay' .",
         "urn:bay urn:sea ", "urn:bay", "urn:sea", "urn:all"},
        /* no more than a list, without a name, beside another, in one another */
        {"<urn:all> a c:Catalog ; c:catalog <urn:sea>, [ a c:Catalog ; d:title 'x' ] . <urn:sea> a"
         " c:Catalog ; c:dataset <urn:1> . <urn:bay> a c:Catalog ; d:title 'Bay' . <urn:1> a"
         " c:Dataset .",
         "urn:1 ", "urn:1", "Dataset", "inCatalog"},
        {"<urn:all> a c:Catalog ; d:title 'All' ; c:catalog <urn:sea> . <urn:sea> a c:Catalog ;"
         " d:title 'Sea' ; c:catalog <urn:all> ; c:dataset <urn:1> . <urn:1> a c:Dataset .",
         "urn:1 ", "urn:1", "Dataset", "inCatalog"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_catalogue catalogue = {.rdf = nullptr};
        struct fc_error fault;
        struct given given = {.wanted = cases[i].wanted};
        const struct fc_dcat_split split = {&given, keep, no_fault};
        char text[1000] = PREFIXES;
        strcat(text, cases[i].text);
        assert_int_equal(fc_catalogue_add(&catalogue, "x.ttl", FC_RDF_TURTLE, fc_span_str(text),
                                          nullptr, &fault),
                         FC_OK);
        assert_int_equal(fc_catalogue_close(&catalogue), FC_OK);
        assert_int_equal(fc_dcat_split(catalogue.rdf, &split), FC_OK);
        assert_string_equal(given.iris, cases[i].iris);
        assert_non_null(strstr(given.document, cases[i].in));
        assert_null(strstr(given.document, cases[i].out));
        free(given.document);
        fc_catalogue_finish(&catalogue);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(parts_of_a_catalogue_are_entries)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
