/* Graphs, shapes and reports as text, for the tests of store/rdf/shacl. */
#ifndef FC_TESTS_UNIT_STORE_RDF_SHACL_SHACL_CASE_H
#define FC_TESTS_UNIT_STORE_RDF_SHACL_SHACL_CASE_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>

#include "store/rdf/graph/names.h"
#include "store/rdf/parse/read.h"
#include "store/rdf/shacl/validator.h"
#include "store/util/append.h"

#define EX "http://example.org/"

static inline const char *component_parameter(enum fc_shacl_component component)
{
#define ROW(name, label, parameter) parameter,
    static const char *const parameters[] = {FC_SHACL_COMPONENT_TABLE(ROW)};
#undef ROW
    return parameters[component];
}

[[maybe_unused]] static struct fc_rdf *read_turtle(struct fc_span text, const char *base)
{
    struct fc_rdf *rdf;
    struct fc_error fault = {};
    assert_int_equal(fc_rdf_create(&rdf), FC_OK);
    if (fc_rdf_read(rdf, FC_RDF_TURTLE, text, base, nullptr, &fault) != FC_OK)
        fail_msg("%s:%u: %s", base, fault.line, fault.text);
    fc_rdf_sort(rdf);
    return rdf;
}

/* Turtle with the prefixes :, sh:, rdf:, rdfs: and xsd:. */
[[maybe_unused]] static struct fc_rdf *graph_of(const char *turtle)
{
    struct fc_buf text = {};
    fc_buf_text(&text, "@prefix : <" EX "> . @prefix sh: <" FC_SHACL_NS "> . @prefix xsd: <" FC_XSD
                       "> . @prefix rdf: <" FC_RDF_NS "> ."
                       "@prefix rdfs: <http://www.w3.org/2000/01/rdf-schema#> .\n");
    fc_buf_text(&text, turtle);
    struct fc_rdf *rdf = read_turtle(fc_buf_span(&text), EX);
    fc_buf_finish(&text);
    return rdf;
}

struct shacl_case {
    struct fc_rdf *graph, *background, *data;
    struct fc_shacl_shapes *shapes;
    struct fc_shacl_validator *validator;
    struct fc_shacl_report report;
    struct fc_buf text;
};

/* Takes the graphs. */
[[maybe_unused]] static struct shacl_case case_compile(struct fc_rdf *graph,
                                                       struct fc_rdf *background)
{
    struct shacl_case c = {.graph = graph, .background = background};
    assert_int_equal(fc_shacl_compile(graph, background, &c.shapes), FC_OK);
    assert_int_equal(fc_shacl_validator_create(c.shapes, &c.validator), FC_OK);
    return c;
}

/* Takes the data, which may be that of the last call. */
[[maybe_unused]] static void case_validate(struct shacl_case *c, struct fc_rdf *data,
                                           const struct fc_shacl_options *options)
{
    if (data != c->data)
        fc_rdf_destroy(c->data);
    c->data = data;
    assert_int_equal(fc_shacl_validate(c->validator, data, options, &c->report), FC_OK);
}

[[maybe_unused]] static void case_finish(struct shacl_case *c)
{
    fc_shacl_validator_destroy(c->validator);
    fc_shacl_shapes_destroy(c->shapes);
    fc_rdf_destroy(c->graph);
    fc_rdf_destroy(c->background);
    fc_rdf_destroy(c->data);
    fc_buf_finish(&c->text);
}

[[maybe_unused]] static void put_short(struct fc_buf *out, struct fc_rdf_term term)
{
    size_t skipped = fc_span_begins(term.text, fc_span_str(EX)) ? strlen(EX) : 0;
    fc_buf_put(out, term.kind == FC_RDF_BLANK
                        ? fc_span_str("_")
                        : fc_span(term.text.data + skipped, term.text.len - skipped));
}

[[maybe_unused]] static void put_results(struct fc_buf *out, const struct fc_shacl_result *results,
                                         size_t count, bool details)
{
    for (const struct fc_shacl_result *r = results; count > 0; r++, count--) {
        put_short(out, r->focus);
        fc_buf_text(out, " ");
        fc_buf_text(out, component_parameter(r->constraint->component));
        if (r->value.kind) {
            fc_buf_text(out, " ");
            put_short(out, r->value);
        }
        if (details && r->detail_count > 0) {
            fc_buf_text(out, " (");
            put_results(out, r->details, r->detail_count, true);
            fc_buf_text(out, ")");
        }
        fc_buf_text(out, count > 1 ? ", " : "");
    }
}

/* The last report as "focus parameter value, ...", valid until the next call. */
[[maybe_unused]] static const char *case_results(struct shacl_case *c, bool details)
{
    fc_buf_clear(&c->text);
    put_results(&c->text, c->report.results, c->report.result_count, details);
    fc_buf_append(&c->text, "", 1);
    return (const char *)c->text.data;
}

#endif
