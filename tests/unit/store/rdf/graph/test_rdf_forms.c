/* What is written in one form and read again says the same, in its canonical form. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "net/wire/rng.h"
#include "tests/support/rdf_forms.h"

enum { GRAPHS = 300, STATEMENTS_MAX = 12 };

/* Texts that some form has to write in a way of its own. */
static const char *const iris[] = {"http://www.w3.org/1999/02/22-rdf-syntax-ns#type",
                                   "http://www.w3.org/ns/dcat#Dataset",
                                   "http://purl.org/dc/terms/title",
                                   "https://e/gr\303\266\303\237e",
                                   "https://e/a&b='c'",
                                   "dcat:x",
                                   "urn:x:1",
                                   "http://www.w3.org/1999/02/22-rdf-syntax-ns#nil",
                                   "https://e/a/../b.",
                                   "https://e/1a"};
static const char *const texts[] = {
    "", "1", "a \"b\" <c> & ]]>", "\\n\n\t\r", " x ", "B\xc3\xa4ume", "true"};
static const char *const datatypes[] = {"", "", "http://www.w3.org/2001/XMLSchema#integer",
                                        "http://www.w3.org/2001/XMLSchema#boolean", "https://e/t"};

#define PICK(list) fc_span_str((list)[fc_rng_below(rng, sizeof(list) / sizeof *(list))])

static fc_rdf_id node(struct fc_rdf *rdf, struct fc_rng *rng, bool blank, bool literal)
{
    static const char *const labels[] = {"a", "b", "c", ":0"};
    struct fc_rdf_term term = {.kind = FC_RDF_IRI, .text = PICK(iris)};
    uint64_t kind = fc_rng_below(rng, 4);
    fc_rdf_id id;
    if (blank && kind == 0) {
        term = (struct fc_rdf_term){.kind = FC_RDF_BLANK, .text = PICK(labels)};
    } else if (literal && kind < 3) {
        term = (struct fc_rdf_term){.kind = FC_RDF_LITERAL, .text = PICK(texts)};
        if (kind == 1)
            term.language = fc_span_str("de-AT");
        else
            term.datatype = PICK(datatypes);
    }
    assert_int_equal(fc_rdf_intern(rdf, &term, &id), FC_OK);
    return id;
}

static void all_forms_say_the_same(void **state)
{
    static const uint8_t seed[32] = {3};
    struct fc_rng rng;
    (void)state;
    fc_rng_init(&rng, seed);
    for (unsigned i = 0; i < GRAPHS; i++) {
        struct fc_rdf *rdf;
        assert_int_equal(fc_rdf_create(&rdf), FC_OK);
        for (uint64_t k = fc_rng_below(&rng, STATEMENTS_MAX); k > 0; k--) {
            fc_rdf_id s = node(rdf, &rng, true, false), p = node(rdf, &rng, false, false);
            fc_rdf_id o = node(rdf, &rng, true, true);
            fc_rdf_id graph =
                i % 2 && fc_rng_below(&rng, 2) ? node(rdf, &rng, true, false) : FC_RDF_NONE;
            assert_int_equal(fc_rdf_add_in(rdf, graph, s, p, o), FC_OK);
        }
        fc_rdf_sort(rdf);
        const char *wrong = fc_test_rdf_forms(rdf);
        if (wrong)
            fail_msg("graph %u comes back otherwise from %s", i, wrong);
        fc_rdf_destroy(rdf);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(all_forms_say_the_same),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
