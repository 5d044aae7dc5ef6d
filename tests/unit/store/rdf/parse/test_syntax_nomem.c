/* Every allocation of reading and writing statements fails once: an error that says so, or the same
 * statements. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#include <cmocka.h>

#include <string.h>

#include "store/rdf/graph/canon.h"
#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/parse/read.h"
#include "store/rdf/write/write.h"
#include "tests/support/nomem.h"
#include "tests/support/rdf.h"

static const struct {
    enum fc_rdf_syntax syntax;
    const char *text;
} documents[] = {
    {FC_RDF_TURTLE, "@base <https://b.example/> . @prefix d: <http://purl.org/dc/terms/> .\n"
                    "<1> d:title 'T'@en, \"\"\"U\n\\u00e9\"\"\", 5, 1.5, true ; a d:X ;\n"
                    "d:y [ d:z (<2> 'a b'^^d:t) ] ; d:w <a b> . <2> none:x _:q ."},
    {FC_RDF_XML,
     "<!DOCTYPE r:RDF [<!ENTITY d 'http://purl.org/dc/terms/'>]>"
     "<r:RDF xmlns:r='http://www.w3.org/1999/02/22-rdf-syntax-ns#' xmlns:d='http://purl.org/dc/"
     "terms/'><d:X r:about='https://b.example/1' d:k='v'><d:title xml:lang='en'>T</d:title>"
     "<d:l r:parseType='Literal'><i a='1'>x</i></d:l><d:c r:parseType='Collection'>"
     "<d:Y r:nodeID='q'/></d:c><d:y r:parseType='Resource'><d:z r:resource='&d;2'/></d:y>"
     "</d:X></r:RDF>"},
    {FC_RDF_JSON_LD,
     "{\"@context\":[{\"@vocab\":\"https://v.example/\",\"d\":\"http://purl.org/dc/terms/\","
     "\"@base\":\"https://b.example/\"},{\"l\":{\"@id\":\"d:l\",\"@container\":\"@list\"},"
     "\"i\":{\"@type\":\"@id\"}}],\"@id\":\"1\",\"@type\":\"d:X\",\"l\":[1,\"b\"],\"i\":\"2\","
     "\"t\":{\"@value\":\"T\",\"@language\":\"en\"},\"n\":{\"@reverse\":{\"m\":{\"@id\":\"3\"}}}}"},
    {FC_RDF_TRIG, "_:g { _:a <u:p> _:b, _:c . _:b <u:p> _:a . _:c <u:p> _:a } GRAPH <u:g> { }\n"
                  "_:d <u:p> _:e, _:f . _:e <u:p> _:d . _:f <u:p> _:d ."},
};

/* Reads a document and writes it again. */
static enum fc_err there_and_back(size_t at, struct fc_buf *out)
{
    struct fc_rdf *rdf = nullptr;
    struct fc_rdf_diagnostics odds = {};
    struct fc_error fault = {};
    struct fc_json *json = nullptr;
    uint32_t *labels = nullptr;
    enum fc_err err = fc_rdf_create(&rdf);
    if (err == FC_OK) {
        err = fc_rdf_read(rdf, documents[at].syntax, fc_span_str(documents[at].text), nullptr,
                          &odds, &fault);
    }
    if (err == FC_OK) {
        fc_rdf_sort(rdf);
        json = fc_json_create();
        fc_json_array(json, nullptr);
        err = fc_rdf_json_nodes(json, rdf, FC_RDF_NONE, "b", nullptr);
    }
    if (err == FC_OK)
        err = fc_json_write(json, out);
    if (err == FC_OK)
        err = fc_canon(rdf, FC_CANON_SHA256, FC_CANON_WORK, out, &labels);
    free(labels);
    fc_json_destroy(json);
    fc_rdf_diagnostics_finish(&odds);
    fc_rdf_destroy(rdf);
    return err;
}

static void every_allocation(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof documents / sizeof documents[0]; i++) {
        struct fc_buf whole = {};
        assert_int_equal(there_and_back(i, &whole), FC_OK);
        uint64_t at = 0;
        for (int failed = 1; failed; at++) {
            struct fc_buf out = {};
            nomem_fail(at);
            enum fc_err err = there_and_back(i, &out);
            failed = nomem_stop();
            if (err == FC_OK ? !fc_span_eq(fc_buf_span(&out), fc_buf_span(&whole))
                             : err != FC_E_NOMEM) {
                fail_msg("document %zu, allocation %u: %s\n%.*s", i, (unsigned)at, fc_err_text(err),
                         (int)out.len, (const char *)out.data);
            }
            fc_buf_finish(&out);
        }
        assert_true(at > 20);
        fc_buf_finish(&whole);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(every_allocation)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
