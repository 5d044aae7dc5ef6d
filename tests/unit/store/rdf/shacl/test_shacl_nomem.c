/* Any allocation may fail while shapes are compiled and used. */
#include "store/rdf/shacl/form_fields.h"
#include "tests/support/nomem.h"
#include "tests/unit/store/rdf/shacl/shacl_case.h"

static enum fc_err compile_and_use(struct shacl_case *c)
{
    struct fc_shacl_field *fields = nullptr;
    size_t count;
    enum fc_err err = fc_shacl_compile(c->graph, c->background, &c->shapes);
    if (err == FC_OK)
        err = fc_shacl_class_fields(c->shapes, EX "D", &fields, &count);
    free(fields);
    if (err == FC_OK)
        err = fc_shacl_validator_create(c->shapes, &c->validator);
    return err == FC_OK ? fc_shacl_validate(c->validator, c->data, nullptr, &c->report) : err;
}

static void every_failed_allocation_is_reported(void **state)
{
    struct shacl_case c = {
        .graph = graph_of(
            ":S sh:targetClass :C; sh:closed true; sh:ignoredProperties (rdf:type); sh:sparql [];"
            "sh:property [sh:path :p; sh:node :S; sh:class :C; sh:equals :p],"
            "  [sh:path :name; sh:pattern '^x'; sh:uniqueLang true], [sh:path :name; sh:pattern "
            "'('],"
            "  [sh:path [sh:oneOrMorePath [sh:inversePath :p]]; sh:in (:a :b)]."),
        .background = graph_of(":D rdfs:subClassOf :C."),
        .data = graph_of(":a a :D; :p :b; :name 'x'@en. :b :p :a; :name 'y'; :other 1.")};
    uint64_t nth = 0;
    (void)state;
    for (bool failed = true; failed; nth++) {
        nomem_fail(nth);
        enum fc_err err = compile_and_use(&c);
        failed = nomem_stop();
        assert_int_equal(err, failed ? FC_E_NOMEM : FC_OK);
        if (failed) {
            fc_shacl_validator_destroy(c.validator);
            fc_shacl_shapes_destroy(c.shapes);
            c.validator = nullptr;
        }
    }
    assert_true(nth > 30);
    assert_string_equal(case_results(&c, false), "a class b, a node b");
    case_finish(&c);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(every_failed_allocation_is_reported)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
