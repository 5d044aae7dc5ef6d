/* What a document of an import is about: told from its statements as by who reads the document. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "node/formats/dcat_import/split.h"
#include "store/model/description/document.h"
#include "store/rdf/parse/read.h"
#include "store/rdf/write/write.h"

#define P                                                                                          \
    "@prefix c: <http://www.w3.org/ns/dcat#> . @prefix d: <http://purl.org/dc/terms/> . "          \
    "@prefix f: <http://xmlns.com/foaf/0.1/> . @prefix v: <http://www.w3.org/2006/vcard/ns#> . "   \
    "@prefix s: <http://www.w3.org/2004/02/skos/core#> . "                                         \
    "@prefix p: <http://www.w3.org/ns/prov#> . @prefix a: <http://www.w3.org/ns/adms#> . "         \
    "@prefix x: <http://spdx.org/rdf/terms#> . "

/* Whether the document that the statements make is known by the entry's IRI. */
static bool reads_so(const struct fc_rdf *rdf, fc_rdf_id entry)
{
    struct fc_buf text = {};
    struct fc_json *json = fc_json_create();
    struct fc_document document;
    fc_json_object(json, nullptr);
    fc_rdf_json_context(json);
    fc_json_array(json, "@graph");
    assert_int_equal(fc_rdf_json_nodes(json, rdf, entry, "b", nullptr), FC_OK);
    fc_json_end(json);
    fc_json_end(json);
    assert_int_equal(fc_json_write(json, &text), FC_OK);
    fc_json_destroy(json);
    bool is = fc_document_read(fc_buf_span(&text), &document, nullptr) == FC_OK &&
              strcmp(document.key, (const char *)fc_rdf_term(rdf, entry).text.data) == 0 &&
              strcmp(document.media_type, FC_DCAT_DOCUMENT_TYPE) == 0 && document.id_bytes == 0;
    fc_document_finish(&document);
    fc_buf_finish(&text);
    return is;
}

/* *reads: what a reader finds. */
static bool is_subject(const char *iri, const char *rest, bool *reads)
{
    struct fc_rdf *rdf;
    struct fc_error fault;
    char text[2048];
    fc_rdf_snprintf(text, sizeof text, P "<%s> %s", iri, rest);
    assert_int_equal(fc_rdf_create(&rdf), FC_OK);
    if (fc_rdf_read(rdf, FC_RDF_TURTLE, fc_span_str(text), nullptr, nullptr, &fault) != FC_OK)
        fail_msg("%s: %s", text, fault.text);
    fc_rdf_sort(rdf);
    fc_rdf_id entry = fc_rdf_find_iri(rdf, iri);
    bool is = fc_dcat_is_subject(rdf, entry);
    *reads = reads_so(rdf, entry);
    fc_rdf_destroy(rdf);
    return is;
}

static void each_class_beside_each_offer(void **state)
{
    static const char *const offers[] = {"c:Dataset", "c:DatasetSeries", "c:DataService"};
    static const char *const details[] = {
        "c:Distribution",
        "d:PeriodOfTime",
        "d:Location",
        "f:Organization",
        "f:Agent",
        "f:Person",
        "v:Organization",
        "v:Kind",
        "v:Individual",
        "s:Concept",
        "d:RightsStatement",
        "d:LicenseDocument",
        "d:Standard",
        "d:MediaTypeOrExtent",
        "d:ProvenanceStatement",
        "d:Frequency",
        "d:LinguisticSystem",
        "f:Document",
        "x:Checksum",
        "a:Identifier",
        "p:Attribution",
    };
    static const char *const keys[] = {"https://e/1", "urn:uuid:1", "oai:e:1"};
    (void)state;
    for (size_t i = 0; i < 2 * sizeof offers / sizeof offers[0]; i++)
        for (size_t k = 0; k < sizeof details / sizeof details[0]; k++) {
            char rest[256];
            bool reads;
            fc_rdf_snprintf(
                rest, sizeof rest, "a %s, %s ; d:x <http://a/1>, [ a %s ] . <http://a/1> a %s .",
                offers[i / 2], i % 2 ? details[k] : offers[i / 2], details[k], details[k]);
            bool is = is_subject(keys[k % 3], rest, &reads);
            if (!is || !reads)
                fail_msg("%s: %d, %d", rest, is, reads);
        }
}

static void what_has_to_be_read(void **state)
{
    static const char *const cases[][2] = {
        {"dct:1", "a c:Dataset ."},
        {"did:web:e", "a c:Dataset ."},
        {"https://e/1", "a c:Resource ."},
        {"https://e/1", "d:title 'a' ."},
        {"https://e/1", "a c:Dataset ; d:x [ a c:Catalog ] ."},
        {"https://e/1", "a c:DataService ; d:x <http://a/1> . <http://a/1> a c:Dataset ."},
        {"https://e/1", "a c:Dataset ; d:x <http://a/1> . <http://a/1> a <urn:ServiceOffering> ."},
        {"https://e/1", "a c:Dataset ; <urn:credentialSubject> <http://a/1> ."},
        {"https://e/1", "a c:Dataset ; d:x [ <https://v/#verifiableCredential> 'a' ] ."},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        bool reads;
        if (is_subject(cases[i][0], cases[i][1], &reads))
            fail_msg("%s %s", cases[i][0], cases[i][1]);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_class_beside_each_offer),
        cmocka_unit_test(what_has_to_be_read),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
