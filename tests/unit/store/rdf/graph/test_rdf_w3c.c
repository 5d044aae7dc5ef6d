/* The readers of Turtle and its kin and of RDF/XML against the W3C's own tests of them. TriG's
 * suite is not part of the public test data: add it as w3c/rdf-trig, with a line in
 * tests/support/data_sources.txt, and run `test_rdf_w3c trig`. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "store/rdf/graph/canon.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/parse/read.h"
#include "store/util/os/file.h"
#include "tests/support/data.h"
#include "tests/support/rdf.h"

#define MF   "http://www.w3.org/2001/sw/DataAccess/tests/test-manifest#"
#define RDFT "http://www.w3.org/ns/rdftest#"

enum { TEXT_MAX = 4 * 1024 * 1024 };

struct suite {
    const char *folder;
    enum fc_rdf_syntax syntax;
    const char *eval, *positive, *negative; /* classes of tests */
};

static enum fc_err read_file(const char *folder, const char *name, enum fc_rdf_syntax syntax,
                             const char *base, struct fc_rdf **rdf, struct fc_error *fault)
{
    char path[1024];
    struct fc_buf bytes = {};
    fc_rdf_snprintf(path, sizeof path, "%s/%s", data_path("w3c/%s", folder), name);
    assert_int_equal(fc_rdf_create(rdf), FC_OK);
    enum fc_err err = fc_file_read(path, TEXT_MAX, &bytes);
    if (err == FC_OK)
        err = fc_rdf_read(*rdf, syntax, fc_buf_span(&bytes), base, nullptr, fault);
    if (err == FC_OK)
        fc_rdf_sort(*rdf);
    fc_buf_finish(&bytes);
    return err;
}

static bool say_the_same(const struct fc_rdf *a, const struct fc_rdf *b)
{
    struct fc_buf left = {}, right = {};
    assert_int_equal(fc_canon(a, FC_CANON_SHA256, FC_CANON_WORK, &left, nullptr), FC_OK);
    assert_int_equal(fc_canon(b, FC_CANON_SHA256, FC_CANON_WORK, &right, nullptr), FC_OK);
    bool same = fc_span_eq(fc_buf_span(&left), fc_buf_span(&right));
    if (!same)
        print_error("is     %.*swanted %.*s", (int)left.len, left.len ? (char *)left.data : "",
                    (int)right.len, right.len ? (char *)right.data : "");
    fc_buf_finish(&left);
    fc_buf_finish(&right);
    return same;
}

/* What is wrong with one test; NULL: nothing. */
static const char *fail_of(const struct suite *suite, const struct fc_rdf *manifest, fc_rdf_id test,
                           const char *base, char said[256])
{
    const char *action =
        (const char *)fc_rdf_term(manifest, fc_rdf_object(manifest, test, MF "action")).text.data;
    struct fc_rdf *is, *wanted;
    struct fc_error fault = {};
    const char *failure = nullptr;
    enum fc_err err =
        read_file(suite->folder, action + strlen(base), suite->syntax, action, &is, &fault);
    fc_rdf_snprintf(said, 256, "%u: %s", fault.line, fault.text);
    if (fc_rdf_has_type(manifest, test, suite->negative)) {
        failure = err == FC_E_FORMAT && fault.text[0] ? nullptr : "is no fault";
    } else if (err != FC_OK) { /* a zero byte is no text to us, as everywhere */
        failure = strstr(fault.text, "zero byte") ? nullptr : "is a fault";
    } else if (fc_rdf_has_type(manifest, test, suite->eval)) {
        fc_rdf_id result = fc_rdf_object(manifest, test, MF "result");
        const char *name = (const char *)fc_rdf_term(manifest, result).text.data;
        assert_int_equal(
            read_file(suite->folder, name + strlen(base), FC_RDF_NQUADS, name, &wanted, &fault),
            FC_OK);
        failure = say_the_same(is, wanted) ? nullptr : "says something else";
        fc_rdf_destroy(wanted);
    }
    fc_rdf_destroy(is);
    return failure;
}

static void run_suite(const struct suite *suite)
{
    struct fc_rdf *manifest;
    struct fc_error fault = {};
    size_t count;
    unsigned tests = 0, failed = 0;
    char base[256], said[256];
    fc_rdf_snprintf(base, sizeof base, "https://w3c.github.io/rdf-tests/rdf/rdf11/%s/",
                    suite->folder);
    assert_int_equal(
        read_file(suite->folder, "manifest.ttl", FC_RDF_TURTLE, base, &manifest, &fault), FC_OK);
    const struct fc_rdf_triple *all = fc_rdf_all(manifest, &count);
    for (size_t i = 0; i < count; i++) {
        if (!fc_rdf_is(manifest, all[i].p, MF "action"))
            continue;
        const char *failure = fail_of(suite, manifest, all[i].s, base, said);
        tests++;
        failed += failure != nullptr;
        if (failure)
            print_error("%s: %s (%s)\n", (const char *)fc_rdf_term(manifest, all[i].s).text.data,
                        failure, said);
    }
    print_message("%s: %u tests, %u failed\n", suite->folder, tests, failed);
    fc_rdf_destroy(manifest);
    assert_true(tests > 50);
    assert_int_equal(failed, 0);
}

static void turtle(void **state)
{
    (void)state;
    run_suite(&(struct suite){"rdf-turtle", FC_RDF_TURTLE, RDFT "TestTurtleEval",
                              RDFT "TestTurtlePositiveSyntax", RDFT "TestTurtleNegativeSyntax"});
}

static void ntriples(void **state)
{
    (void)state;
    run_suite(&(struct suite){"rdf-n-triples", FC_RDF_NTRIPLES, "",
                              RDFT "TestNTriplesPositiveSyntax",
                              RDFT "TestNTriplesNegativeSyntax"});
}

static void nquads(void **state)
{
    (void)state;
    run_suite(&(struct suite){"rdf-n-quads", FC_RDF_NQUADS, "", RDFT "TestNQuadsPositiveSyntax",
                              RDFT "TestNQuadsNegativeSyntax"});
}

static void trig(void **state)
{
    (void)state;
    run_suite(&(struct suite){"rdf-trig", FC_RDF_TRIG, RDFT "TestTrigEval",
                              RDFT "TestTrigPositiveSyntax", RDFT "TestTrigNegativeSyntax"});
}

static void xml(void **state)
{
    (void)state;
    run_suite(&(struct suite){"rdf-xml", FC_RDF_XML, RDFT "TestXMLEval", "",
                              RDFT "TestXMLNegativeSyntax"});
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(turtle),
        cmocka_unit_test(ntriples),
        cmocka_unit_test(nquads),
        cmocka_unit_test(xml),
    };
    const struct CMUnitTest trig_tests[] = {cmocka_unit_test(trig)};
    if (argc > 1 && strcmp(argv[1], "trig") == 0)
        return cmocka_run_group_tests(trig_tests, nullptr, nullptr);
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
