/* Statements in graphs that have names, beside those of the default graph. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "store/rdf/graph/rdf.h"
#include "tests/support/rdf.h"

enum { A, B, P, G, TERMS };

static struct fc_rdf *make(fc_rdf_id ids[TERMS])
{
    static const char *const iris[TERMS] = {"https://e/a", "https://e/b", "https://e/p",
                                            "https://e/g"};
    struct fc_rdf *rdf;
    assert_int_equal(fc_rdf_create(&rdf), FC_OK);
    for (size_t i = 0; i < TERMS; i++)
        assert_int_equal(fc_rdf_intern_iri(rdf, iris[i], &ids[i]), FC_OK);
    return rdf;
}

static void a_name_sets_apart(void **state)
{
    fc_rdf_id id[TERMS], blank, text;
    size_t count;
    struct fc_rdf *rdf = make(id);
    struct fc_rdf_term node = fc_rdf_blank("x"), literal = fc_test_literal("t");
    (void)state;
    assert_int_equal(fc_rdf_intern(rdf, &node, &blank), FC_OK);
    assert_int_equal(fc_rdf_intern(rdf, &literal, &text), FC_OK);
    assert_int_equal(fc_rdf_add_in(rdf, blank, id[A], id[P], id[B]), FC_OK);
    assert_int_equal(fc_rdf_add_in(rdf, id[G], id[B], id[P], id[A]), FC_OK);
    assert_int_equal(fc_rdf_add_in(rdf, id[G], id[A], id[P], id[B]), FC_OK);
    assert_int_equal(fc_rdf_add_in(rdf, id[G], id[B], id[P], id[A]), FC_OK);
    assert_int_equal(fc_rdf_add_in(rdf, FC_RDF_NONE, id[A], id[P], text), FC_OK);
    assert_int_equal(fc_rdf_add_in(rdf, text, id[A], id[P], id[B]), FC_E_FORMAT);
    fc_rdf_sort(rdf);
    assert_int_equal(fc_rdf_object(rdf, id[A], "https://e/p"), text);
    fc_rdf_all(rdf, &count);
    assert_int_equal(count, 1);
    const struct fc_rdf_quad wanted[] = {{{id[A], id[P], id[B]}, id[G]},
                                         {{id[B], id[P], id[A]}, id[G]},
                                         {{id[A], id[P], id[B]}, blank}};
    const struct fc_rdf_quad *named = fc_rdf_named(rdf, &count);
    assert_int_equal(count, 3);
    assert_memory_equal(named, wanted, sizeof wanted);
    fc_rdf_destroy(rdf);
}

static bool keeps(void *ctx, const struct fc_rdf_triple *triple)
{
    return triple->s == *(const fc_rdf_id *)ctx;
}

static void changes_reach_all_graphs(void **state)
{
    fc_rdf_id id[TERMS];
    size_t count;
    struct fc_rdf *rdf = make(id);
    fc_rdf_id names[TERMS] = {id[B], FC_RDF_NONE, FC_RDF_NONE, id[A]};
    (void)state;
    assert_int_equal(fc_rdf_add_in(rdf, id[G], id[A], id[P], id[A]), FC_OK);
    assert_int_equal(fc_rdf_add_in(rdf, id[G], id[P], id[P], id[A]), FC_OK);
    fc_rdf_filter(rdf, keeps, &id[A]);
    fc_rdf_rename(rdf, names);
    const struct fc_rdf_quad *named = fc_rdf_named(rdf, &count);
    assert_int_equal(count, 1);
    assert_int_equal(named->triple.s, id[B]);
    assert_int_equal(named->triple.o, id[B]);
    assert_int_equal(named->graph, id[A]);

    assert_int_equal(fc_rdf_add_ids(rdf, id[B], id[P], id[B]), FC_OK);
    assert_int_equal(fc_rdf_join_graphs(rdf), FC_OK);
    fc_rdf_named(rdf, &count);
    assert_int_equal(count, 0);
    fc_rdf_sort(rdf);
    fc_rdf_all(rdf, &count);
    assert_int_equal(count, 1); /* it was in both */
    fc_rdf_destroy(rdf);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_name_sets_apart),
        cmocka_unit_test(changes_reach_all_graphs),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
