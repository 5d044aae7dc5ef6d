/* Large graphs: what is said of a node is found among all the rest, and parts of them are graphs of
 * their own that hold no text twice. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/rdf/graph/rdf.h"

enum { NODES = 3000, SAID = 5 };

static void say(struct fc_rdf *rdf, const char *s, const char *p, const char *o)
{
    struct fc_rdf_term subject = fc_rdf_iri(s), property = fc_rdf_iri(p);
    struct fc_rdf_term object = {.kind = FC_RDF_LITERAL, .text = fc_span_str(o)};
    assert_int_equal(fc_rdf_add(rdf, &subject, &property, &object), FC_OK);
}

/* urn:node:N says N, N + 1... with urn:p:0, urn:p:1...; but each tenth says nothing. */
static struct fc_rdf *make(void)
{
    struct fc_rdf *rdf;
    assert_int_equal(fc_rdf_create(&rdf), FC_OK);
    for (int said = SAID; said-- > 0;)
        for (int i = 0; i < NODES; i++) {
            char s[32], p[32], o[32];
            fc_rdf_id id;
            snprintf(s, sizeof s, "urn:node:%d", i);
            snprintf(p, sizeof p, "urn:p:%d", said);
            snprintf(o, sizeof o, "%d", i + said);
            assert_int_equal(fc_rdf_intern_iri(rdf, s, &id), FC_OK);
            if (i % 10 > 0)
                say(rdf, s, p, o);
        }
    fc_rdf_sort(rdf);
    return rdf;
}

static void look_at(const struct fc_rdf *rdf)
{
    for (int i = 0; i < NODES; i++) {
        char s[32], o[32];
        size_t count;
        snprintf(s, sizeof s, "urn:node:%d", i);
        snprintf(o, sizeof o, "%d", i + 3);
        fc_rdf_id id = fc_rdf_find_iri(rdf, s), object = fc_rdf_object(rdf, id, "urn:p:3");
        const struct fc_rdf_triple *of = fc_rdf_of(rdf, id, &count);
        bool says = i % 10 > 0;
        if (count != (says ? SAID : 0) || (says && of->s != id) ||
            says != (object != FC_RDF_NONE) ||
            (says && !fc_span_eq(fc_rdf_term(rdf, object).text, fc_span_str(o))))
            fail_msg("%s has %zu statements", s, count);
    }
}

/* Whether a node's number does not end in 7. */
static bool is_kept(void *ctx, const struct fc_rdf_triple *triple)
{
    struct fc_span name = fc_rdf_term(ctx, triple->s).text;
    return name.data[name.len - 1] != '7';
}

static void a_node_is_found_among_many(void **state)
{
    struct fc_rdf *rdf = make();
    size_t before, after;
    (void)state;
    look_at(rdf);
    fc_rdf_all(rdf, &before);
    fc_rdf_filter(rdf, is_kept, rdf);
    fc_rdf_all(rdf, &after);
    assert_int_equal(before, NODES / 10 * 9 * SAID);
    assert_int_equal(after, NODES / 10 * 8 * SAID);
    for (int i = 7; i < NODES; i += 10) {
        char s[32];
        snprintf(s, sizeof s, "urn:node:%d", i);
        assert_null(fc_rdf_of(rdf, fc_rdf_find_iri(rdf, s), &after));
        snprintf(s, sizeof s, "urn:node:%d", i + 1);
        assert_non_null(fc_rdf_of(rdf, fc_rdf_find_iri(rdf, s), &after));
        assert_int_equal(after, SAID);
    }
    fc_rdf_destroy(rdf);
}

static void a_part_borrows_its_terms(void **state)
{
    struct fc_rdf *whole = make(), *part;
    (void)state;
    assert_int_equal(fc_rdf_create_part(whole, &part), FC_OK);
    for (int i = 1; i < NODES; i += 10) {
        char s[32], o[32];
        size_t count, copied;
        snprintf(s, sizeof s, "urn:node:%d", i);
        snprintf(o, sizeof o, "%d", i + 4);
        const struct fc_rdf_triple *of = fc_rdf_of(whole, fc_rdf_find_iri(whole, s), &count);
        assert_int_equal(fc_rdf_empty(part), FC_OK);
        say(part, s, "urn:p:4", o); /* its own word, which the whole has as well */
        say(part, s, "urn:own", "more");
        for (size_t k = 0; k < count; k++)
            assert_int_equal(fc_rdf_borrow(part, whole, &of[k]), FC_OK);
        fc_rdf_sort(part);
        fc_rdf_all(part, &copied);
        assert_int_equal(copied, SAID + 1);
        assert_int_equal(fc_rdf_term_count(part), 1 + 2 * (SAID + 1));
        fc_rdf_id id = fc_rdf_find_iri(part, s);
        fc_rdf_id borrowed = fc_rdf_object(part, id, "urn:p:0");
        assert_ptr_equal(fc_rdf_term(part, borrowed).text.data,
                         fc_rdf_term(whole, of[0].o).text.data);
        assert_int_equal(fc_rdf_find_iri(part, "urn:node:0"), FC_RDF_NONE);
    }
    fc_rdf_destroy(part);
    fc_rdf_destroy(whole);
}

/* After one that is large the next begins small, and has nothing of it. */
static void parts_of_any_size(void **state)
{
    struct fc_rdf *whole = make(), *part;
    size_t count, copied;
    const struct fc_rdf_triple *all = fc_rdf_all(whole, &count);
    (void)state;
    assert_int_equal(fc_rdf_create_part(whole, &part), FC_OK);
    for (int pass = 0; pass < 3; pass++) {
        assert_int_equal(fc_rdf_empty(part), FC_OK);
        for (size_t i = 0; i < (pass == 1 ? 1 : count); i++)
            assert_int_equal(fc_rdf_borrow(part, whole, &all[i]), FC_OK);
        fc_rdf_sort(part);
        fc_rdf_all(part, &copied);
        assert_int_equal(copied, pass == 1 ? 1 : count);
        if (pass != 1)
            assert_int_equal(
                fc_rdf_object(part, fc_rdf_find_iri(part, "urn:node:2999"), "urn:p:1"),
                fc_rdf_object(part, fc_rdf_find_iri(part, "urn:node:2998"), "urn:p:2"));
    }
    fc_rdf_destroy(part);
    fc_rdf_destroy(whole);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_node_is_found_among_many),
        cmocka_unit_test(a_part_borrows_its_terms),
        cmocka_unit_test(parts_of_any_size),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
