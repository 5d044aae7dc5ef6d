/* W3C's SHACL Core test suite, comparing whole reports, and published shapes. */
#include <glob.h>
#include <stdio.h>
#include <unistd.h>

#include "store/rdf/graph/nquads.h"
#include "store/rdf/shacl/form_fields.h"
#include "store/util/os/file.h"
#include "tests/support/data.h"
#include "tests/unit/store/rdf/shacl/shacl_case.h"

#define MF  "http://www.w3.org/2001/sw/DataAccess/tests/test-manifest#"
#define SHT "http://www.w3.org/ns/shacl-test#"

static const char *const operators[] = {
    [FC_SHACL_PATH_SEQUENCE] = "sequence",
    [FC_SHACL_PATH_ALTERNATIVE] = FC_SHACL_NS "alternativePath",
    [FC_SHACL_PATH_INVERSE] = FC_SHACL_NS "inversePath",
    [FC_SHACL_PATH_ZERO_OR_MORE] = FC_SHACL_NS "zeroOrMorePath",
    [FC_SHACL_PATH_ONE_OR_MORE] = FC_SHACL_NS "oneOrMorePath",
    [FC_SHACL_PATH_ZERO_OR_ONE] = FC_SHACL_NS "zeroOrOnePath",
};

static struct fc_rdf *load(const char *path)
{
    struct fc_buf text = {};
    char base[1024];
    snprintf(base, sizeof base, "file://%s", path);
    assert_int_equal(fc_file_read(path, 1 << 24, &text), FC_OK);
    struct fc_rdf *rdf = read_turtle(fc_buf_span(&text), base);
    fc_buf_finish(&text);
    return rdf;
}

static void put_term(struct fc_buf *out, struct fc_rdf_term term)
{
    if (term.kind)
        fc_nquads_put_verbatim(out, &term);
    fc_buf_text(out, " ");
}

static void put_path(struct fc_buf *out, const struct fc_shacl_path *path)
{
    if (path->kind == FC_SHACL_PATH_PREDICATE) {
        put_term(out, path->predicate);
        return;
    }
    fc_buf_text(out, operators[path->kind]);
    for (size_t i = 0; i < path->part_count; i++)
        put_path(out, &path->parts[i]);
    fc_buf_text(out, ")");
}

static void put_expected_path(struct fc_buf *out, const struct fc_rdf *rdf, fc_rdf_id node)
{
    int kind = FC_SHACL_PATH_SEQUENCE;
    if (fc_rdf_kind(rdf, node) == FC_RDF_IRI) {
        put_term(out, fc_rdf_term(rdf, node));
        return;
    }
    if (fc_rdf_object(rdf, node, FC_RDF_NS "first") == FC_RDF_NONE) {
        do {
            assert_true(++kind <= FC_SHACL_PATH_ZERO_OR_ONE);
        } while (fc_rdf_object(rdf, node, operators[kind]) == FC_RDF_NONE);
        node = fc_rdf_object(rdf, node, operators[kind]);
    }
    fc_buf_text(out, operators[kind]);
    if (kind > FC_SHACL_PATH_ALTERNATIVE)
        put_expected_path(out, rdf, node);
    while (kind <= FC_SHACL_PATH_ALTERNATIVE && !fc_rdf_is(rdf, node, FC_RDF_NS "nil")) {
        put_expected_path(out, rdf, fc_rdf_object(rdf, node, FC_RDF_NS "first"));
        node = fc_rdf_object(rdf, node, FC_RDF_NS "rest");
    }
    fc_buf_text(out, ")");
}

static char *describe(const struct fc_shacl_result *result)
{
    struct fc_buf out = {};
    put_term(&out, result->focus);
    put_term(&out, result->value);
    put_term(&out, result->shape->node);
    put_term(&out, fc_rdf_iri(fc_shacl_component_iri(result->constraint->component)));
    put_term(&out, fc_rdf_iri(result->shape->severity_iri));
    put_term(&out, result->shape->messages.count ? result->shape->messages.items[0]
                                                 : (struct fc_rdf_term){});
    if (result->path)
        put_path(&out, result->path);
    fc_buf_append(&out, "", 1);
    return (char *)out.data;
}

static char *describe_expected(const struct fc_rdf *rdf, fc_rdf_id result)
{
    static const char *const properties[] = {
        FC_SHACL_NS "focusNode",      FC_SHACL_NS "value",
        FC_SHACL_NS "sourceShape",    FC_SHACL_NS "sourceConstraintComponent",
        FC_SHACL_NS "resultSeverity", FC_SHACL_NS "resultMessage"};
    struct fc_buf out = {};
    for (size_t i = 0; i < sizeof properties / sizeof *properties; i++) {
        fc_rdf_id value = fc_rdf_object(rdf, result, properties[i]);
        put_term(&out, value == FC_RDF_NONE ? (struct fc_rdf_term){} : fc_rdf_term(rdf, value));
    }
    if (fc_rdf_object(rdf, result, FC_SHACL_NS "resultPath") != FC_RDF_NONE)
        put_expected_path(&out, rdf, fc_rdf_object(rdf, result, FC_SHACL_NS "resultPath"));
    fc_buf_append(&out, "", 1);
    return (char *)out.data;
}

/* Prints and counts the results that only one side has. */
static size_t count_differences(const struct fc_rdf *rdf, fc_rdf_id expected,
                                const struct fc_shacl_report *report)
{
    size_t count, differences = 0;
    const struct fc_rdf_triple *about = fc_rdf_of(rdf, expected, &count);
    char **found = calloc(report->result_count + 1, sizeof *found);
    assert_non_null(found);
    for (size_t i = 0; i < report->result_count; i++)
        found[i] = describe(&report->results[i]);
    for (size_t i = 0; i < count; i++) {
        if (!fc_rdf_is(rdf, about[i].p, FC_SHACL_NS "result"))
            continue;
        char *wanted = describe_expected(rdf, about[i].o);
        size_t at = 0;
        while (at < report->result_count && (!found[at] || strcmp(found[at], wanted) != 0))
            at++;
        if (!found[at]) {
            print_message("missing: %s\n", wanted);
            differences++;
        }
        free(found[at]);
        found[at] = nullptr;
        free(wanted);
    }
    for (size_t i = 0; i < report->result_count; i++) {
        if (found[i]) {
            print_message("unexpected: %s\n", found[i]);
            differences++;
        }
        free(found[i]);
    }
    free(found);
    return differences;
}

static const char *file_of(const struct fc_rdf *rdf, fc_rdf_id test, const char *property)
{
    fc_rdf_id file = fc_rdf_object(rdf, fc_rdf_object(rdf, test, MF "action"), property);
    return (const char *)fc_rdf_term(rdf, file).text.data + strlen("file://");
}

/* A partial copy of the suite may lack the files that a test names. */
static bool is_complete_test(const struct fc_rdf *rdf, fc_rdf_id id)
{
    return fc_rdf_has_type(rdf, id, SHT "Validate") &&
           access(file_of(rdf, id, SHT "shapesGraph"), R_OK) == 0 &&
           access(file_of(rdf, id, SHT "dataGraph"), R_OK) == 0;
}

static bool passes(const struct fc_rdf *rdf, fc_rdf_id test)
{
    fc_rdf_id expected = fc_rdf_object(rdf, test, MF "result");
    struct fc_rdf_term conforms =
        fc_rdf_term(rdf, fc_rdf_object(rdf, expected, FC_SHACL_NS "conforms"));
    struct shacl_case c = case_compile(load(file_of(rdf, test, SHT "shapesGraph")), nullptr);
    case_validate(&c, load(file_of(rdf, test, SHT "dataGraph")), nullptr);
    bool passed =
        count_differences(rdf, expected, &c.report) == 0 &&
        c.report.outcome == (conforms.text.data[0] == 't' ? FC_SHACL_CONFORMS : FC_SHACL_FAILS);
    case_finish(&c);
    return passed;
}

static void the_core_suite_gives_the_expected_reports(void **state)
{
    glob_t files;
    size_t run = 0, failed = 0;
    char *folder = realpath(data_path("w3c/shacl-core"), nullptr), pattern[1024];
    (void)state;
    snprintf(pattern, sizeof pattern, "%s/*/*.ttl", folder);
    assert_int_equal(glob(pattern, 0, nullptr, &files), 0);
    for (size_t i = 0; i < files.gl_pathc; i++) {
        struct fc_rdf *rdf = load(files.gl_pathv[i]);
        for (fc_rdf_id id = 0; id < fc_rdf_term_count(rdf); id++) {
            bool is_test = is_complete_test(rdf, id);
            run += is_test;
            if (is_test && !passes(rdf, id)) {
                print_message("failed: %s\n", files.gl_pathv[i]);
                failed++;
            }
        }
        fc_rdf_destroy(rdf);
    }
    print_message("%zu of %zu tests passed\n", run - failed, run);
    globfree(&files);
    free(folder);
    assert_true(run >= 76);
    assert_int_equal(failed, 0);
}

static void published_shapes_compile_unchanged(void **state)
{
    static const struct {
        const char *path, *class_iri;
    } files[] = {
        {"dcat-ap-3.0.1/shapes.ttl", FC_DCAT "Dataset"},
        {"dcat-ap-3.0.1/shapes_recommended.ttl", FC_DCAT "Dataset"},
        {"shapes/dcat-ap-hvd-3.0.0/hvd-SHACL.ttl", FC_DCAT "Dataset"},
        {"shapes/dcat-ap-hvd-3.0.0/hvd-SHACL-full.ttl", FC_DCAT "Dataset"},
        {"shapes/healthdcat-ap-5/non-public-shapes.ttl", FC_DCAT "Dataset"},
        {"shapes/mobilitydcat-ap-1.1/mobilitydcat-ap-shacl.ttl", FC_DCAT "Dataset"},
        {"shapes/mobilitydcat-ap-1.1/mobilitydcat-ap-shacl-ranges.ttl", FC_DCAT "Dataset"},
        {"gaia-x/ontology-2511/shapes.ttl", "https://w3id.org/gaia-x/2511#LegalPerson"},
    };
    size_t wrong = 0;
    (void)state;
    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        struct shacl_case c = case_compile(load(data_path("%s", files[i].path)), nullptr);
        struct fc_shacl_field *fields;
        size_t count, field_count;
        const struct fc_shacl_notice *notices = fc_shacl_notices(c.shapes, &count);
        for (size_t k = 0; k < count; k++)
            print_message("%s: %s\n", files[i].path, notices[k].text);
        assert_int_equal(fc_shacl_class_fields(c.shapes, files[i].class_iri, &fields, &field_count),
                         FC_OK);
        wrong += count > 0 || field_count == 0;
        free(fields);
        case_finish(&c);
    }
    assert_int_equal(wrong, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_core_suite_gives_the_expected_reports),
        cmocka_unit_test(published_shapes_compile_unchanged),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
