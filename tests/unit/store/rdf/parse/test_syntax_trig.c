/* TriG and N-Quads: which graph a statement stands in. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "store/rdf/graph/canon.h"
#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/parse/read.h"
#include "tests/support/rdf.h"

/* The canonical N-Quads, without "https://e/"; "line: fault" when it is not read. Free it. */
static char *read_as(enum fc_rdf_syntax syntax, const char *text, bool written)
{
    struct fc_rdf *rdf;
    struct fc_error fault;
    struct fc_rdf_diagnostics odds = {};
    struct fc_buf out = {};
    char said[256];
    assert_int_equal(fc_rdf_create(&rdf), FC_OK);
    if (fc_rdf_read(rdf, syntax, fc_span_str(text), "https://e/", written ? &odds : nullptr,
                    &fault) == FC_OK) {
        fc_rdf_sort(rdf);
        assert_int_equal(fc_canon(rdf, FC_CANON_SHA256, FC_CANON_WORK, &out, nullptr), FC_OK);
    } else {
        fc_rdf_snprintf(said, sizeof said, "%u: %s", fault.line, fault.text);
        fc_buf_append(&out, said, strlen(said));
    }
    fc_buf_append(&out, "", 1);
    char *result = (char *)out.data, *at;
    while ((at = strstr(result, "https://e/")))
        memmove(at, at + 10, strlen(at + 10) + 1);
    fc_rdf_diagnostics_finish(&odds);
    fc_rdf_destroy(rdf);
    return result;
}

struct row {
    enum fc_rdf_syntax syntax;
    const char *text, *says;
};
static void check(const struct row *rows, size_t count, bool written)
{
    for (size_t i = 0; i < count; i++) {
        char *is = read_as(rows[i].syntax, rows[i].text, written);
        if (strcmp(is, rows[i].says) != 0)
            fail_msg("%s\nis     %s\nwanted %s", rows[i].text, is, rows[i].says);
        free(is);
    }
}

static void graphs(void **state)
{
    static const struct row rows[] = {
        {FC_RDF_TRIG, "<a> <b> <c> . <g> { <a> <b> <d> }", "<a> <b> <c> .\n<a> <b> <d> <g> .\n"},
        {FC_RDF_TRIG, "{ <a> <b> <c> } GRAPH <g> { <a> <b> <d>, <e> . <f> <b> () . } <a> <b> <g> .",
         "<a> <b> <c> .\n<a> <b> <d> <g> .\n<a> <b> <e> <g> .\n<a> <b> <g> .\n"
         "<f> <b> <http://www.w3.org/1999/02/22-rdf-syntax-ns#nil> <g> .\n"},
        {FC_RDF_TRIG, "[] { <a> <b> [ <b> _:x ] ; }  _:x { } <a> <b> 'x' .",
         "<a> <b> \"x\" .\n<a> <b> _:c14n0 _:c14n1 .\n_:c14n0 <b> _:c14n2 _:c14n1 .\n"},
        {FC_RDF_NQUADS,
         "<x:a> <x:b> \"c\"@en <x:g> .\n<x:a> <x:b> <x:c> _:g .\n<x:a> <x:b> <x:c> .",
         "<x:a> <x:b> \"c\"@en <x:g> .\n<x:a> <x:b> <x:c> .\n<x:a> <x:b> <x:c> _:c14n0 .\n"},
        {FC_RDF_TRIG, "<g>\n{ <a> <b> <c> . @prefix x: <y> . }",
         "2: expected an IRI, a prefixed name or a literal"},
        {FC_RDF_TRIG, "<g> { <a> <b> <c> } .", "1: expected an IRI, a prefixed name or a literal"},
        {FC_RDF_TRIG, "(1) { <a> <b> <c> }", "1: expected an IRI, a prefixed name or a literal"},
        {FC_RDF_TRIG, "<g> { <a> <b> <c> ", "1: expected \".\", \"}\", \";\" or \",\""},
        {FC_RDF_TURTLE, "<g> { <a> <b> <c> }", "1: expected an IRI, a prefixed name or a literal"},
        {FC_RDF_TURTLE, "<a> <b> <c> <g> .", "1: expected \".\", \";\" or \",\""},
        {FC_RDF_NQUADS, "<x:a> <x:b> <x:c> \"g\" .", "1: expected \".\", \";\" or \",\""},
    };
    (void)state;
    check(rows, sizeof rows / sizeof rows[0], false);
}

/* What people really wrote is read for what it is, whatever it is called. */
static void graphs_as_they_are_written(void **state)
{
    static const struct row rows[] = {
        {FC_RDF_TURTLE, "<g> { <a> <b> <c> } . <a> <b> <c> <h> .",
         "<a> <b> <c> <g> .\n<a> <b> <c> <h> .\n"},
        {FC_RDF_NTRIPLES, "<a> <b> <c> <g> .", "<a> <b> <c> <g> .\n"},
        {FC_RDF_TURTLE, "<a> <b> <c>\n<d> <e> <f> .", "2: expected \".\", \";\" or \",\""},
    };
    (void)state;
    check(rows, sizeof rows / sizeof rows[0], true);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(graphs),
        cmocka_unit_test(graphs_as_they_are_written),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
