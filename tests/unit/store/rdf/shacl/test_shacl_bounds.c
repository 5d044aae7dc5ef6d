/* Recursive shapes, and the work that validation takes, counted in steps. */
#include <stdio.h>

#include "net/wire/rng.h"
#include "tests/unit/store/rdf/shacl/shacl_case.h"

#define PERSON                                                                                     \
    ":S sh:targetClass :C; sh:property [sh:path :name; sh:minCount 1], [sh:path :p; sh:node :S]. "

/* `head`, then `line` for each number below `count`, with @ replaced by that number and + by the
 * next. */
static struct fc_rdf *repeated(const char *head, const char *line, unsigned count)
{
    struct fc_buf text = {};
    fc_buf_text(&text, head);
    fc_buf_text(&text, "\n");
    for (unsigned i = 0; i < count; i++) {
        for (const char *at = line; *at; at++) {
            char piece[16] = {*at};
            if (*at == '@' || *at == '+')
                snprintf(piece, sizeof piece, "%u", i + (*at == '+'));
            fc_buf_text(&text, piece);
        }
        fc_buf_text(&text, "\n");
    }
    fc_buf_append(&text, "", 1);
    struct fc_rdf *rdf = graph_of((const char *)text.data);
    fc_buf_finish(&text);
    return rdf;
}

static void long_chains_and_shared_nodes_take_linear_work(void **state)
{
    enum { NODES = 10000 };
    static const struct {
        const char *shapes, *head, *line;
        uint64_t violations;
    } rows[] = {
        {PERSON, "", ":n@ a :C; :name 1; :p :n+ .", NODES},
        {PERSON, ":n10000 :name 1.", ":n@ a :C; :name 1; :p :n+, :n0 .", 0},
        {PERSON, ":hub :name 1; :p :nameless.", ":n@ a :C; :name 1; :p :hub. :hub :p :n@ .", NODES},
        {":S sh:targetClass :C; sh:path :p; sh:node [sh:path :q; sh:class :C; sh:maxCount 1].", "",
         ":n@ a :C; :p :hub. :hub :q :n@ .", NODES},
        {":S sh:targetClass :C; sh:path :p; sh:property [sh:path :q; sh:class :C].", "",
         ":n@ a :C; :p :hub. :hub :q :n@ .", 0},
        {":S sh:targetNode :n0; sh:path [sh:zeroOrMorePath :p]; sh:class :C.", "",
         ":n@ a :C; :p :n+ .", 1},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct shacl_case c = case_compile(graph_of(rows[i].shapes), nullptr);
        case_validate(&c, repeated(rows[i].head, rows[i].line, NODES), nullptr);
        assert_null(c.report.limit);
        assert_int_equal(c.report.counts[FC_SHACL_VIOLATION], rows[i].violations);
        assert_in_range(c.report.work, NODES, 400 * NODES);
        case_finish(&c);
    }
}

enum { RANDOM_NODES = 12 };

/* The greatest fixed point of "has no :bad, and at least two :p that conform", as a bit set. */
static unsigned conforming_nodes(const unsigned links[RANDOM_NODES], unsigned bad)
{
    unsigned good = ~bad;
    for (unsigned round = 0; round < RANDOM_NODES * RANDOM_NODES; round++)
        if (__builtin_popcount(links[round % RANDOM_NODES] & good) < 2)
            good &= ~(1U << round % RANDOM_NODES);
    return good;
}

static void recursion_gives_the_greatest_fixed_point(void **state)
{
    struct shacl_case c =
        case_compile(graph_of(":Not sh:targetClass :C; sh:not :S. "
                              ":S sh:property [sh:path :bad; sh:maxCount 0],"
                              "[sh:path :p; sh:qualifiedValueShape :S; sh:qualifiedMinCount 2]."),
                     nullptr);
    struct fc_rng rng;
    (void)state;
    fc_rng_init(&rng, (const uint8_t[32]){1});
    for (unsigned round = 0; round < 300; round++) {
        unsigned links[RANDOM_NODES] = {}, bad = 1U << fc_rng_below(&rng, RANDOM_NODES), found = 0;
        char text[2048];
        int len = snprintf(text, sizeof text, ":n%d :bad 1.", __builtin_ctz(bad));
        for (unsigned i = 0; i < 3 * RANDOM_NODES; i++) {
            unsigned to = (unsigned)fc_rng_below(&rng, RANDOM_NODES);
            links[i / 3] |= 1U << to;
            len +=
                snprintf(text + len, sizeof text - (size_t)len, " :n%u a :C; :p :n%u .", i / 3, to);
        }
        case_validate(&c, graph_of(text), nullptr);
        for (size_t i = 0; i < c.report.result_count; i++) {
            const char *iri = (const char *)c.report.results[i].focus.text.data;
            found |= 1U << strtoul(iri + strlen(EX "n"), nullptr, 10);
        }
        assert_int_equal(found, conforming_nodes(links, bad) % (1U << RANDOM_NODES));
    }
    case_finish(&c);
}

static void recursion_through_negation_or_properties_ends(void **state)
{
    struct shacl_case c = case_compile(
        graph_of(":S sh:targetSubjectsOf :p; sh:path :p; sh:not :S. "
                 ":T sh:targetNode :x; sh:path :q; sh:property :T; sh:nodeKind sh:IRI."),
        nullptr);
    (void)state;
    case_validate(&c, graph_of(":a :p :b. :b :p :c. :c :p :d. :x :q :y, 1. :y :q :x, :y, 2."),
                  nullptr);
    assert_string_equal(case_results(&c, false), "a not b, c not d, x nodeKind 1, y nodeKind 2");
    case_validate(&c, graph_of(":a :p :a."), nullptr);
    assert_null(c.report.limit);
    case_finish(&c);
}

static void shapes_that_do_not_apply_cost_nothing(void **state)
{
    uint64_t work[2];
    (void)state;
    for (unsigned i = 0; i < 2; i++) {
        struct shacl_case c = case_compile(
            repeated(PERSON, ":S@ sh:targetClass :C@; sh:targetSubjectsOf :q@; sh:in ().",
                     1 + 999 * i),
            nullptr);
        case_validate(&c, graph_of(":a a :C; :name 1."), nullptr);
        work[i] = c.report.work;
        case_finish(&c);
    }
    assert_int_equal(work[0], work[1]);
}

static void shapes_that_double_at_each_level_are_cheap(void **state)
{
    struct shacl_case c = case_compile(
        repeated(":S0 sh:targetNode :a. :S100 sh:in ().", ":S@ sh:or (:S+ :S+).", 100), nullptr);
    (void)state;
    case_validate(&c, graph_of(""), nullptr);
    assert_int_equal(c.report.outcome, FC_SHACL_FAILS);
    assert_in_range(c.report.work, 100, 10000);
    case_finish(&c);
}

static void a_pattern_that_is_costly_to_compile_is_refused(void **state)
{
    struct fc_buf text = {};
    size_t count;
    (void)state;
    fc_buf_text(&text, ":S sh:flags 'i'; sh:pattern '");
    for (unsigned i = 0; i < 2000; i++)
        fc_buf_text(&text, "[^a]");
    fc_buf_append(&text, "'.", 3);
    struct shacl_case c = case_compile(graph_of((const char *)text.data), nullptr);
    const struct fc_shacl_notice *notices = fc_shacl_notices(c.shapes, &count);
    assert_int_equal(count, 1);
    assert_non_null(strstr(notices[0].text, "sh:pattern exceeds the work limit"));
    fc_buf_finish(&text);
    case_finish(&c);
}

static void expect_incomplete(struct fc_rdf *shapes, struct fc_rdf *data, const char *limit)
{
    struct shacl_case c = case_compile(shapes, nullptr);
    const struct fc_shacl_options options = {.work_max = 500000};
    case_validate(&c, data, &options);
    uint64_t work = c.report.work;
    case_validate(&c, data, &options);
    assert_int_equal(c.report.work, work);
    assert_int_equal(c.report.outcome, FC_SHACL_INCOMPLETE);
    assert_int_equal(c.report.result_count, 0);
    assert_non_null(strstr(c.report.limit, limit));
    assert_string_equal(c.report.limit_shape->node.text.data, EX "S0");
    case_validate(&c, graph_of(""), nullptr);
    assert_int_equal(c.report.outcome, FC_SHACL_CONFORMS);
    case_finish(&c);
}

static void costly_input_is_incomplete_and_never_conforms(void **state)
{
    (void)state;
    expect_incomplete(graph_of(":S0 sh:targetObjectsOf :p; sh:not [sh:pattern '^(a|a?)+$']."),
                      graph_of(":a :p 'aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa!'."),
                      "sh:pattern");
    expect_incomplete(
        graph_of(":S0 sh:targetSubjectsOf :p; sh:path [sh:zeroOrMorePath :p]; sh:minCount 1."),
        repeated("", ":n@ :p :n+ .", 2000), "work limit");
    expect_incomplete(repeated(":S0 sh:targetSubjectsOf :p.", ":S@ sh:node :S+ .", 20000),
                      graph_of(":a :p 1."), "nested");
}

/* Wherever the budget ends, the results so far are a prefix of the whole report. */
static void an_incomplete_report_has_only_true_results(void **state)
{
    struct shacl_case c = case_compile(
        graph_of(PERSON
                 ":T sh:targetClass :C; sh:not [sh:class :D]; sh:class :C; sh:pattern 'a';"
                 "sh:property [sh:path [sh:oneOrMorePath :p]; sh:minCount 2; sh:equals :p]."),
        nullptr);
    (void)state;
    case_validate(&c, graph_of(":a a :C; :name 1; :p :a, :b. :b a :C; :p :a, :b."), nullptr);
    char *whole = strdup(case_results(&c, false));
    for (uint64_t steps = c.report.work - 1; steps > 0; steps--) {
        case_validate(&c, c.data, &(struct fc_shacl_options){.work_max = steps});
        assert_int_equal(c.report.outcome, FC_SHACL_INCOMPLETE);
        assert_true(fc_span_begins(fc_span_str(whole), fc_span_str(case_results(&c, false))));
    }
    free(whole);
    case_finish(&c);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(long_chains_and_shared_nodes_take_linear_work),
        cmocka_unit_test(recursion_gives_the_greatest_fixed_point),
        cmocka_unit_test(recursion_through_negation_or_properties_ends),
        cmocka_unit_test(shapes_that_do_not_apply_cost_nothing),
        cmocka_unit_test(shapes_that_double_at_each_level_are_cheap),
        cmocka_unit_test(a_pattern_that_is_costly_to_compile_is_refused),
        cmocka_unit_test(costly_input_is_incomplete_and_never_conforms),
        cmocka_unit_test(an_incomplete_report_has_only_true_results),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
