/* Statements of others in the form that DCAT-AP wants: values that have one get it, and nothing is
 * lost for the shapes' sake. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "node/formats/dcat_ap/conform.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/parse/read.h"

#define IANA "https://www.iana.org/assignments/media-types/"
#define EU   "http://publications.europa.eu/resource/authority/file-type/"

static struct fc_rdf *read_turtle(const char *text)
{
    char all[2048];
    struct fc_rdf *rdf;
    struct fc_error fault;
    snprintf(all, sizeof all, "@prefix dcat: <%s> . @prefix dct: <%s> . <https://s/> %s .", FC_DCAT,
             FC_DCT, text);
    assert_int_equal(fc_rdf_create(&rdf), FC_OK);
    if (fc_rdf_read(rdf, FC_RDF_TURTLE, fc_span_str(all), nullptr, nullptr, &fault) != FC_OK)
        fail_msg("%s: %s", all, fault.text);
    fc_rdf_sort(rdf);
    return rdf;
}

/* How often the node has this value. */
static unsigned says(const struct fc_rdf *rdf, const char *property, const char *value)
{
    size_t count;
    unsigned found = 0;
    const struct fc_rdf_triple *of = fc_rdf_of(rdf, fc_rdf_find_iri(rdf, "https://s/"), &count);
    for (size_t i = 0; i < count; i++)
        found += fc_rdf_is(rdf, of[i].p, property) &&
                 strcmp((const char *)fc_rdf_term(rdf, of[i].o).text.data, value) == 0;
    return found;
}

static void values_keep_what_they_say(void **state)
{
    static const struct {
        const char *class, *name, *property, *value, *is;
    } cases[] = {
        {"Dataset", "dct:issued", FC_DCT "issued", "'2014-12-03T14:26:42+0000'",
         "2014-12-03T14:26:42+00:00"},
        {"Dataset", "dct:issued", FC_DCT "issued", "'06/05/2009'", "06/05/2009"},
        {"Dataset", "dct:issued", FC_DCT "issued", "'2024', '2025'", "2025"},
        {"Dataset", "dct:publisher", FC_DCT "publisher", "<https://a/>, <https://b/>",
         "https://b/"},
        {"Dataset", "dct:publisher", FC_DCT "publisher", "'Stadt Köln'", "Stadt Köln"},
        {"Dataset", "dct:language", FC_DCT "language", "'de-AT'", "de-AT"},
        {"Distribution", "dcat:byteSize", FC_DCAT "byteSize", "935108.0", "935108"},
        {"Distribution", "dcat:byteSize", FC_DCAT "byteSize", "'12 MB'", "12 MB"},
        {"Distribution", "dcat:mediaType", FC_DCAT "mediaType", "'text/csv'", IANA "text/csv"},
        {"Distribution", "dcat:mediaType", FC_DCAT "mediaType", "'text/csv; header=absent'",
         "text/csv; header=absent"},
        {"Distribution", "dct:format", FC_DCT "format", "'WCS', 'Excel-Datei'", EU "WCS_SRVC"},
        {"Distribution", "dct:format", FC_DCT "format", "'WCS', 'Excel-Datei'", "Excel-Datei"},
        {"DataService", "dcat:endpointURL", FC_DCAT "endpointURL", "'auf Anfrage'", "auf Anfrage"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char text[512], class[FC_RDF_NAME_BYTES];
        struct fc_dcat_conformed done = {};
        snprintf(text, sizeof text, "a dcat:%s ; %s %s", cases[i].class, cases[i].name,
                 cases[i].value);
        snprintf(class, sizeof class, FC_DCAT "%s", cases[i].class);
        struct fc_rdf *rdf = read_turtle(text);
        assert_int_equal(fc_dcat_tidy(rdf, &done), FC_OK);
        if (says(rdf, cases[i].property, cases[i].is) != 1 || says(rdf, FC_RDF_TYPE, class) != 1)
            fail_msg("%s: not \"%s\"", text, cases[i].is);
        assert_int_equal(done.dropped + done.demoted, 0);
        fc_rdf_destroy(rdf);
    }
}

/* What a harvester looks for is there under its name, beside the one it came with. */
static void other_properties_stand_in(void **state)
{
    struct fc_dcat_conformed done = {};
    struct fc_rdf *rdf = read_turtle("a dcat:Dataset ; dct:title 'T' ; dct:abstract 'A'");
    (void)state;
    assert_int_equal(fc_dcat_tidy(rdf, &done), FC_OK);
    assert_int_equal(says(rdf, FC_DCT "description", "A"), 1);
    assert_int_equal(says(rdf, FC_DCT "abstract", "A"), 1);
    assert_int_equal(done.stood_in, 1);
    fc_rdf_destroy(rdf);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(values_keep_what_they_say),
        cmocka_unit_test(other_properties_stand_in),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
