/* Constraints, targets, paths, notices and form fields, on small graphs. */
#include <stdio.h>

#include "store/rdf/shacl/form_fields.h"
#include "store/rdf/shacl/report/violation.h"
#include "tests/unit/store/rdf/shacl/shacl_case.h"

static void expect(const char *shapes, const char *data, const char *results)
{
    struct shacl_case c = case_compile(graph_of(shapes), nullptr);
    case_validate(&c, graph_of(data), nullptr);
    if (strcmp(case_results(&c, false), results) != 0)
        fail_msg("%s\ngave \"%s\", not \"%s\"", shapes, case_results(&c, false), results);
    assert_int_equal(c.report.outcome, *results ? FC_SHACL_FAILS : FC_SHACL_CONFORMS);
    case_finish(&c);
}

static void each_component_reports_its_violations(void **state)
{
    /* The constraints on :p, what :a has for :p, and the results. */
    static const char *const rows[][3] = {
        {"sh:minCount 2", "1", "a minCount"},
        {"sh:minCount 2; sh:maxCount 2", "1, 2", ""},
        {"sh:maxCount 1", "1, 2", "a maxCount"},
        {"sh:nodeKind sh:IRIOrLiteral", ":b, 1, []", "a nodeKind _"},
        {"sh:datatype xsd:integer", "1, 'x'^^xsd:integer, '2'", "a datatype 2, a datatype x"},
        {"sh:datatype xsd:string", "'s', 't'@en, :u", "a datatype u, a datatype t"},
        {"sh:datatype rdf:langString", "'s', 't'@en", "a datatype s"},
        {"sh:class :C", ":b, :c, 1. :b a :D. :D rdfs:subClassOf :C, :D", "a class c, a class 1"},
        {"sh:minExclusive 1; sh:maxInclusive 3", "1, 3, 4", "a minExclusive 1, a maxInclusive 4"},
        {"sh:minInclusive 1; sh:maxExclusive 3", "0, 1, 3", "a minInclusive 0, a maxExclusive 3"},
        {"sh:minLength 2; sh:maxLength 2", "'é', 'éé', 'ééé'", "a minLength é, a maxLength ééé"},
        {"sh:pattern 'B$'; sh:flags 'i'", ":b, 'c', []", "a pattern _, a pattern c"},
        {"sh:languageIn ('en')", "'x'@EN-gb, 'y'@eng, 'z'", "a languageIn y, a languageIn z"},
        {"sh:uniqueLang true", "'w'@en, 'x'@de, 'y'@EN, 'z', 1", "a uniqueLang"},
        {"sh:in (:b 1)", ":b, 1, 01", "a in 01"},
        {"sh:in ()", "1", "a in 1"},
        {"sh:hasValue 1, 2", "1", "a hasValue"},
        {"sh:equals :q", "1, 2; :q 2, 3", "a equals 1, a equals 3"},
        {"sh:disjoint :q", "1, 2; :q 2, 3", "a disjoint 2"},
        {"sh:lessThan :q; sh:lessThanOrEquals :q", "1, 2; :q 2", "a lessThan 2"},
        {"sh:closed true; sh:ignoredProperties (:i); sh:property [sh:path :q]",
         ":b. :b :i 1; :q 2; :r 3", "a closed 3"},
        {"sh:not [sh:in (1)]", "1, 2", "a not 1"},
        {"sh:and ([sh:in (1 2)] [sh:in (2 3)])", "1, 2", "a and 1"},
        {"sh:or ([sh:in (1 2)] [sh:in (2 3)])", "2, 3, 4", "a or 4"},
        {"sh:xone ([sh:in (1 2)] [sh:in (2 3)])", "2, 3, 4", "a xone 2, a xone 4"},
        {"sh:node [sh:in (1); sh:severity sh:Info]", "1, 2", "a node 2"},
        {"sh:property [sh:path :q; sh:minCount 1]", ":b", "b minCount"},
        {"sh:qualifiedValueShape [sh:in (1 2)]; sh:qualifiedMinCount 3; sh:qualifiedMaxCount 1",
         "1, 2, 3", "a qualifiedMinCount, a qualifiedMaxCount"},
        {"sh:qualifiedValueShape [sh:in (1)]; sh:qualifiedMinCount 1;"
         "sh:qualifiedValueShapesDisjoint true], [sh:path :p; sh:qualifiedValueShape [sh:in (1)]",
         "1", "a qualifiedMinCount"},
        {"sh:minCount 2; sh:deactivated true", "1", ""},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        char shapes[512], data[256];
        snprintf(shapes, sizeof shapes, ":S sh:targetNode :a; sh:property [sh:path :p; %s].",
                 rows[i][0]);
        snprintf(data, sizeof data, ":a :p %s .", rows[i][1]);
        expect(shapes, data, rows[i][2]);
    }
}

static void targets_select_each_node_once(void **state)
{
    static const char data[] = ":a a :C, :D; :p :b, 1. :c a :D. :D rdfs:subClassOf :C.";
    (void)state;
    expect(":S sh:in (); sh:targetClass :C, :D.", data, "a in a, c in c");
    expect(":C sh:in (); a sh:NodeShape, :K. :K rdfs:subClassOf rdfs:Class.", data,
           "a in a, c in c");
    expect(":S sh:in (); sh:targetSubjectsOf :p; sh:targetNode :a, :z.", data, "a in a, z in z");
    expect(":S sh:in (); sh:targetObjectsOf :p.", data, "b in b, 1 in 1");
    expect(":S sh:in (); sh:targetClass :C.", "", "");
}

static void paths_reach_their_values_and_are_written_as_in_sparql(void **state)
{
    static const char *const rows[][3] = {
        {"(rdf:first rdf:rest)", "rdf:first/rdf:rest", "a in x"},
        {"[sh:inversePath rdf:first]", "^rdf:first", "a in c"},
        {"[sh:inversePath (rdf:rest rdf:first)]", "^(rdf:rest/rdf:first)", "a in y"},
        {"[sh:alternativePath (rdf:first rdf:first rdf:rest)]", "rdf:first|rdf:first|rdf:rest",
         "a in b"},
        {"[sh:zeroOrOnePath rdf:first]", "rdf:first?", "a in a, a in b"},
        {"[sh:oneOrMorePath rdf:first]", "rdf:first+", "a in b, a in c, a in a"},
        {"([sh:zeroOrMorePath [sh:oneOrMorePath rdf:first]] rdf:rest)", "(rdf:first+)*/rdf:rest",
         "a in x"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        char shapes[256];
        snprintf(shapes, sizeof shapes, ":S sh:targetNode :a; sh:in (); sh:path %s .", rows[i][0]);
        struct shacl_case c = case_compile(graph_of(shapes), nullptr);
        case_validate(&c,
                      graph_of(":a rdf:first :b. :b rdf:first :c; rdf:rest :x. "
                               ":c rdf:first :a. :y rdf:rest :c."),
                      nullptr);
        assert_string_equal(case_results(&c, false), rows[i][2]);
        fc_buf_clear(&c.text);
        fc_shacl_path_put(&c.text, c.report.results[0].path);
        fc_buf_append(&c.text, "", 1);
        assert_string_equal(c.text.data, rows[i][1]);
        case_finish(&c);
    }
}

static void results_have_details_messages_and_counts(void **state)
{
    struct shacl_case c =
        case_compile(graph_of(":S sh:targetNode :a; sh:path :p; sh:node :T; sh:severity sh:Warning;"
                              "   sh:message 'a'@de, 'b'@en, 'c'@pl-PL. "
                              ":T sh:or ([sh:datatype xsd:date] [sh:path :q; sh:minCount 1])."),
                     nullptr);
    (void)state;
    case_validate(&c, graph_of(":a :p :b, :c."), &(struct fc_shacl_options){.results_max = 1});
    assert_string_equal(case_results(&c, true), "a node b (b or b (b datatype b, b minCount))");
    assert_int_equal(c.report.counts[FC_SHACL_WARNING], 2);
    const struct fc_shacl_result *result = &c.report.results[0];
    assert_int_equal(result->value_id, fc_rdf_find_iri(c.data, EX "b"));
    assert_int_equal(result->details[0].details[1].member, 1);
    assert_string_equal(fc_shacl_text(result->shape->messages, "pl"), "c");
    assert_string_equal(fc_shacl_text(result->shape->messages, "fr"), "b");
    case_validate(&c, c.data, &(struct fc_shacl_options){.no_details = true});
    assert_string_equal(case_results(&c, true), "a node b, a node c");
    case_validate(&c, graph_of(":z :p :b."), nullptr);
    assert_int_equal(c.report.outcome, FC_SHACL_CONFORMS);
    case_finish(&c);
}

static void slices_add_up_to_the_whole_report(void **state)
{
    static const char *const slices[] = {"a in a, a minLength a, b in b, b minLength b",
                                         "c in c, c minLength c"};
    struct shacl_case c = case_compile(
        graph_of(":S sh:targetClass :C; sh:in (). :T sh:targetClass :C; sh:minLength 99."),
        nullptr);
    (void)state;
    for (uint32_t part = 0; part < 2; part++) {
        case_validate(&c, graph_of(":a a :C. :b a :C. :c a :C."),
                      &(struct fc_shacl_options){.part = part, .parts = 2});
        assert_string_equal(case_results(&c, false), slices[part]);
        assert_int_equal(c.report.focus_count, 2 - part);
    }
    case_finish(&c);
}

static void the_background_is_consulted_but_has_no_focus_nodes(void **state)
{
    struct shacl_case c = case_compile(
        graph_of(":S sh:targetClass :C; sh:targetSubjectsOf :scheme; sh:property"
                 "  [sh:path :p; sh:class :Concept],"
                 "  [sh:path (:p :scheme); sh:in (:themes); sh:minCount 1; sh:maxCount 1],"
                 "  [sh:path (:p :scheme [sh:inversePath :scheme]); sh:maxCount 1],"
                 "  [sh:path :q; sh:class :C]."),
        graph_of(":other a :C. :D rdfs:subClassOf :C. :Theme rdfs:subClassOf :Concept. "
                 ":t a :Theme; :scheme :themes. :u :scheme :themes. _:x a :C."));
    (void)state;
    case_validate(&c, graph_of(":a a :E; :p :t, :u; :q _:x. :E rdfs:subClassOf :D."), nullptr);
    assert_string_equal(case_results(&c, false), "a class u, a maxCount, a class _");
    assert_int_equal(c.report.focus_count, 1);
    case_finish(&c);
}

static void a_malformed_shape_costs_only_itself(void **state)
{
    static const char *const rows[][2] = {
        {"sh:path :p; sh:minCount 'one'",
         "the property shape for <" EX "p> in the shape <" EX "S> is malformed and is ignored: "
         "sh:minCount must be a non-negative integer without quotes, not \"one\""},
        {"sh:minCount 1", "sh:path is missing"},
        {"sh:path :p, :q", "sh:path must not have several values"},
        {"sh:path 'p'", "sh:path must be an IRI or a path"},
        {"sh:path []", "path operator"},
        {"sh:path _:loop", "contains itself"},
        {"sh:path :p; sh:in _:ring", "sh:in must be a well-formed RDF list"},
        {"sh:path :p; sh:or :x", "sh:or must be a well-formed RDF list, not <" EX "x>"},
        {"sh:path :p; sh:pattern '('", "sh:pattern \"(\" is not a valid regular expression"},
        {"sh:path :p; sh:nodeKind :x", "sh:nodeKind must be"},
        {"sh:path :p; sh:class 'C'", "sh:class must be an IRI"},
        {"sh:path :p; sh:node 1", "sh:node must refer to a shape"},
        {"sh:path :p; sh:closed 'true'", "sh:closed must be true or false"},
        {"sh:path :p; sh:languageIn (1)", "sh:languageIn must list strings"},
        {"sh:path :p; sh:maxInclusive 'x'^^xsd:date", "sh:maxInclusive must be a literal"},
        {"sh:path :p; sh:severity 'high'", "sh:severity must be an IRI"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        char shapes[512];
        size_t count;
        snprintf(
            shapes, sizeof shapes,
            ":S sh:targetNode :a; sh:property [%s; sh:hasValue 0], [sh:path :q; sh:minCount 1]. "
            "_:loop sh:inversePath _:loop. _:ring rdf:first 1; rdf:rest _:knot. "
            "_:knot rdf:first 2; rdf:rest [rdf:first 3; rdf:rest _:knot].",
            rows[i][0]);
        struct shacl_case c = case_compile(graph_of(shapes), nullptr);
        const struct fc_shacl_notice *notices = fc_shacl_notices(c.shapes, &count);
        assert_int_equal(count, 1);
        assert_int_equal(notices[0].kind, FC_SHACL_NOTICE_MALFORMED);
        if (!strstr(notices[0].text, rows[i][1]))
            fail_msg("%s", notices[0].text);
        case_validate(&c, graph_of(":a :p 1."), nullptr);
        assert_string_equal(case_results(&c, false), "a minCount");
        assert_int_equal(c.report.unchecked, 1);
        case_finish(&c);
    }
}

static void an_ignored_shape_causes_no_violation_through_negation(void **state)
{
    (void)state;
    expect(":S sh:targetNode :a; sh:not [sh:node [sh:pattern '(']].", "", "");
    expect(":S sh:targetNode :a; sh:xone ([sh:sparql []] [sh:in (:a)]).", "", "");
    expect(":S sh:targetNode :a; sh:path :p; sh:qualifiedMaxCount 0;"
           "sh:qualifiedValueShape [sh:sparql []].",
           ":a :p 1.", "");
}

static void sparql_is_reported_as_unchecked(void **state)
{
    static const char *const rows[][2] = {
        {"sh:sparql [sh:select 'SELECT']", "sh:sparql is not part of SHACL Core"},
        {"sh:target [a sh:SPARQLTarget]", "sh:target is not part of SHACL Core"},
        {":lang 'de'", "the constraint component <" EX "Lang> is not part of SHACL Core"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        char shapes[256];
        size_t count;
        snprintf(shapes, sizeof shapes,
                 ":S sh:targetNode :a; sh:in (); %s. "
                 ":Lang a sh:ConstraintComponent; sh:parameter [sh:path :lang].",
                 rows[i][0]);
        struct shacl_case c = case_compile(graph_of(shapes), nullptr);
        const struct fc_shacl_notice *notices = fc_shacl_notices(c.shapes, &count);
        assert_int_equal(count, 1);
        assert_int_equal(notices[0].kind, FC_SHACL_NOTICE_UNCHECKED);
        assert_non_null(strstr(notices[0].text, rows[i][1]));
        case_validate(&c, graph_of(""), nullptr);
        assert_string_equal(case_results(&c, false), "a in a");
        assert_int_equal(c.report.unchecked, 1);
        case_finish(&c);
    }
}

static void fields_merge_the_shapes_of_a_class(void **state)
{
    struct shacl_case c = case_compile(
        graph_of(
            ":S sh:targetClass :C; sh:node :T; sh:property"
            "  [sh:path :title; sh:minCount 1; sh:nodeKind sh:Literal],"
            "  [sh:path :date; sh:node [sh:or ([sh:datatype xsd:date] [sh:datatype xsd:gYear])]],"
            "  [sh:path :date; sh:minCount 1; sh:severity sh:Warning],"
            "  [sh:path :off; sh:deactivated true], [sh:path [sh:inversePath :p]]. "
            ":T sh:node :S; sh:property [sh:path :title; sh:maxCount 1; sh:name 'Tytuł'@pl]. "
            ":U sh:targetClass :B; sh:property [sh:path :zone; sh:order 2; sh:in (2 1); sh:node "
            ":T]."),
        graph_of(":C rdfs:subClassOf :B."));
    struct fc_shacl_field *fields, *nested;
    size_t count;
    (void)state;
    assert_int_equal(fc_shacl_class_fields(c.shapes, EX "C", &fields, &count), FC_OK);
    assert_int_equal(count, 3);
    assert_string_equal(fields[0].predicate, EX "zone");
    assert_string_equal(fields[0].in->values[0].text.data, "2");
    assert_true(fields[1].min_count == 1 && fields[1].max_count == 1);
    assert_int_equal(fields[1].node_kinds, FC_SHACL_KIND_LITERAL);
    assert_string_equal(fc_shacl_text(fields[1].names, nullptr), "Tytuł");
    assert_true(fields[2].min_count == 0 && fields[2].recommended);
    assert_string_equal(fields[2].datatype, FC_XSD "date");
    assert_int_equal(fc_shacl_shape_fields(c.shapes, fields[0].node, &nested, &count), FC_OK);
    assert_int_equal(count, 2);
    assert_string_equal(fc_shacl_target_classes(c.shapes, &count)[0], EX "B");
    assert_int_equal(count, 2);
    free(nested);
    free(fields);
    case_finish(&c);
}

/* Checks the wording for the value :b, which fails an sh:node with these constraints. */
static void expect_problem(const char *constraints, const struct fc_shacl_options *options,
                           const char *words)
{
    char shapes[256];
    struct fc_arena arena = {};
    struct fc_violation violation;
    snprintf(shapes, sizeof shapes, ":S sh:targetNode :a; sh:property [sh:path :p; sh:node [%s]].",
             constraints);
    struct shacl_case c = case_compile(graph_of(shapes), nullptr);
    case_validate(&c, graph_of(":a :p :b."), options);
    assert_int_equal(c.report.result_count, 1);
    assert_int_equal(fc_violation_describe(c.report.results, c.data, nullptr, &arena, &violation),
                     FC_OK);
    if (!strstr(violation.problem, words))
        fail_msg("%s: %s", constraints, violation.problem);
    fc_arena_finish(&arena);
    case_finish(&c);
}

static void qualified_counts_inside_node_are_described(void **state)
{
    (void)state;
    expect_problem("sh:qualifiedValueShape [sh:class :D]; sh:qualifiedMinCount 1", nullptr,
                   "is not valid here");
    expect_problem("sh:qualifiedValueShape [sh:in (:b)]; sh:qualifiedMaxCount 0", nullptr,
                   "is not valid here");
}

static void xone_inside_node_says_how_many_fit(void **state)
{
    (void)state;
    const struct fc_shacl_options brief = {.no_details = true};
    const char *both = "sh:xone ([sh:nodeKind sh:IRI] [sh:minLength 1])";
    expect_problem(both, nullptr, "fits more than one");
    expect_problem(both, &brief, "does not fit exactly one");
    expect_problem("sh:xone ([sh:in (1)] [sh:in (2)])", nullptr, "fits none");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_component_reports_its_violations),
        cmocka_unit_test(targets_select_each_node_once),
        cmocka_unit_test(paths_reach_their_values_and_are_written_as_in_sparql),
        cmocka_unit_test(results_have_details_messages_and_counts),
        cmocka_unit_test(slices_add_up_to_the_whole_report),
        cmocka_unit_test(the_background_is_consulted_but_has_no_focus_nodes),
        cmocka_unit_test(a_malformed_shape_costs_only_itself),
        cmocka_unit_test(an_ignored_shape_causes_no_violation_through_negation),
        cmocka_unit_test(sparql_is_reported_as_unchecked),
        cmocka_unit_test(fields_merge_the_shapes_of_a_class),
        cmocka_unit_test(qualified_counts_inside_node_are_described),
        cmocka_unit_test(xone_inside_node_says_how_many_fit),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
