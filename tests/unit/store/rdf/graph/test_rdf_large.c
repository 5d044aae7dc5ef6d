/* Graphs of many statements: they are held by a file and not by the process, and wherever the
 * statements of a node stood, they come together. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "store/rdf/graph/rdf.h"
#include "store/util/os/spill.h"
#include "tests/support/memory.h"

static void texts_are_on_disk(void **state)
{
    enum { TEXTS = 300, TEXT_BYTES = FC_RDF_TERM_BYTES_MAX };
    static char text[TEXT_BYTES + 1];
    struct fc_rdf *rdf;
    struct fc_rdf_term s = fc_rdf_iri("https://a/"), p = fc_rdf_iri("https://p/");
    struct fc_rdf_term o = {.kind = FC_RDF_LITERAL, .text = fc_span(text, TEXT_BYTES)};
    (void)state;
    assert_int_equal(fc_rdf_create(&rdf), FC_OK);
    memset(text, 'x', TEXT_BYTES);
    double before = own_memory("RssAnon:");
    for (unsigned i = 0; i < TEXTS; i++) {
        snprintf(text, 8, "%06u", i);
        text[6] = 'x';
        assert_int_equal(fc_rdf_add(rdf, &s, &p, &o), FC_OK);
    }
    assert_true(own_memory("RssAnon:") - before < TEXTS / 2.0 * TEXT_BYTES);
    fc_rdf_sort(rdf);
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    assert_int_equal(count, TEXTS);
    for (unsigned i = 0; i < TEXTS; i++) {
        struct fc_span kept = fc_rdf_term(rdf, all[i].o).text;
        snprintf(text, 8, "%06u", i);
        text[6] = 'x';
        assert_true(fc_span_eq(kept, o.text));
    }
    fc_rdf_destroy(rdf);
}

static void statements_come_together(void **state)
{
    enum { NODES = 1000, EACH = 17, ALL = NODES * EACH };
    fc_rdf_id nodes[NODES], values[EACH], p;
    struct fc_rdf *rdf;
    char name[32];
    size_t count;
    (void)state;
    assert_int_equal(fc_rdf_create(&rdf), FC_OK);
    assert_int_equal(fc_rdf_intern_iri(rdf, "https://p/", &p), FC_OK);
    for (unsigned i = 0; i < EACH; i++) {
        snprintf(name, sizeof name, "https://v/%c", 'z' - (int)i);
        assert_int_equal(fc_rdf_intern_iri(rdf, name, &values[i]), FC_OK);
    }
    for (unsigned i = 0; i < NODES; i++) {
        snprintf(name, sizeof name, "https://n/%u", i);
        assert_int_equal(fc_rdf_intern_iri(rdf, name, &nodes[i]), FC_OK);
    }
    for (unsigned i = 0; i < 2 * ALL; i++) { /* each twice, and none beside its like */
        unsigned at = i * 7919 % ALL;
        assert_int_equal(fc_rdf_add_ids(rdf, nodes[at % NODES], p, values[at / NODES]), FC_OK);
    }
    fc_rdf_sort(rdf);
    fc_rdf_all(rdf, &count);
    assert_int_equal(count, ALL);
    for (unsigned i = 0; i < NODES; i++) {
        const struct fc_rdf_triple *of = fc_rdf_of(rdf, nodes[i], &count);
        assert_int_equal(count, EACH);
        for (unsigned k = 0; k < EACH; k++)
            assert_int_equal(of[k].o, values[EACH - 1 - k]);
    }
    fc_rdf_destroy(rdf);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(texts_are_on_disk),
        cmocka_unit_test(statements_come_together),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
