/* Entries that have been in a federation's catalogue do not come back to it from another. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "node/formats/dcat_import/listed.h"
#include "node/formats/dcat_import/origins.h"
#include "node/formats/dcat_import/split.h"
#include "store/rdf/graph/parse_error.h"
#include "store/rdf/parse/read.h"

#define P                                                                                          \
    "@prefix c: <http://www.w3.org/ns/dcat#> . @prefix d: <http://purl.org/dc/terms/> . "          \
    "@prefix f: <http://xmlns.com/foaf/0.1/> . @prefix p: <http://www.w3.org/ns/prov#> . "

static const struct fc_hash us = {{0xab}}, others = {{0xcd}};

/* US and OTHERS in a text stand for the two federations. */
static struct fc_rdf *read(const char *text)
{
    char turtle[4096], names[2][FC_DCAT_ORIGIN_BYTES];
    struct fc_rdf *rdf;
    struct fc_error fault;
    fc_rdf_snprintf(turtle, sizeof turtle, P "@prefix u: <%s> . @prefix o: <%s> . %s",
                    fc_dcat_origin(&us, names[0]), fc_dcat_origin(&others, names[1]), text);
    assert_int_equal(fc_rdf_create(&rdf), FC_OK);
    if (fc_rdf_read(rdf, FC_RDF_TURTLE, fc_span_str(turtle), nullptr, nullptr, &fault) != FC_OK)
        fail_msg("%s\n%u: %s", turtle, fault.line, fault.text);
    fc_rdf_sort(rdf);
    return rdf;
}

static void count_bare(void *ctx, const char *iri)
{
    (void)iri;
    ++*(int *)ctx;
}

static void what_was_here_stays_away(void **state)
{
    static const struct {
        const char *text;
        size_t own;
        const char *left; /* an entry */
    } rows[] = {
        {"<urn:1> a c:Dataset ; p:wasInfluencedBy u: , o: . <urn:2> a c:Dataset ;"
         " d:relation <urn:1> ; p:wasInfluencedBy o: .",
         1, "urn:2"},
        /* as a catalogue's records have it */
        {"<urn:1> a c:Dataset . <urn:2> a c:Dataset . [] a c:CatalogRecord ; f:primaryTopic <urn:1>"
         " ; p:wasInfluencedBy u: . [] a c:CatalogRecord ; f:primaryTopic <urn:2> ;"
         " p:wasInfluencedBy o: .",
         1, "urn:2"},
        {"<urn:1> a c:Resource ; f:isPrimaryTopicOf <urn:r> . <urn:r> f:primaryTopic <urn:1> ;"
         " p:wasInfluencedBy u: . <urn:2> a c:Dataset .",
         1, "urn:2"},
        /* who is no record says nothing for others, and a person is no place */
        {"<urn:2> a c:Dataset ; p:wasInfluencedBy <urn:me> . [] f:primaryTopic <urn:2> ;"
         " p:wasInfluencedBy u: .",
         0, "urn:2"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        char text[2048];
        size_t own;
        int bare = 0;
        fc_rdf_snprintf(text, sizeof text, "<urn:c> a c:Catalog ; c:dataset <urn:2> %s . %s",
                        rows[i].own ? ", <urn:1>" : "", rows[i].text);
        struct fc_rdf *rdf = read(text);
        assert_int_equal(fc_dcat_origins_apply(rdf, &us, &own), FC_OK);
        assert_int_equal(own, rows[i].own);
        assert_int_equal(fc_dcat_count(rdf), 1);
        assert_true(fc_dcat_has(rdf, rows[i].left));
        assert_int_equal(fc_dcat_listed_each_undescribed(rdf, count_bare, &bare), FC_OK);
        assert_int_equal(bare, 0); /* it is no fault that it is not described */
        fc_rdf_destroy(rdf);
    }
}

static void what_was_here_of_itself_stays(void **state)
{
    char origin[FC_DCAT_ORIGIN_BYTES];
    struct fc_rdf *rdf = read("<urn:1> a c:Dataset ; p:wasInfluencedBy o: . <urn:2> a c:Dataset .");
    (void)state;
    fc_dcat_origin(&others, origin);
    assert_true(fc_dcat_origins_agree(rdf, fc_span_str("urn:1"), fc_span_str(origin)));
    assert_false(fc_dcat_origins_agree(rdf, fc_span_str("urn:1"), fc_span_str("{\"a\":1}")));
    assert_false(fc_dcat_origins_agree(rdf, fc_span_str("urn:1"), fc_span("", 0)));
    assert_true(fc_dcat_origins_agree(rdf, fc_span_str("urn:2"), fc_span_str("{\"a\":1}")));
    assert_true(fc_dcat_origins_agree(rdf, fc_span_str("urn:3"), fc_span("", 0)));
    fc_rdf_destroy(rdf);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_was_here_stays_away),
        cmocka_unit_test(what_was_here_of_itself_stays),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
