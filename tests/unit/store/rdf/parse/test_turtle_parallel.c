/* A long text that several threads read says what one would read, term by term. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/parse/lines.h"
#include "store/rdf/parse/read.h"

enum { BYTES = 36 * 1024 * 1024, EACH = 12 };

/* Blank nodes with and without labels, lists, texts and comments in which statements seem to begin.
 */
static void put_statements(struct fc_buf *text, unsigned number)
{
    static const char *const forms[EACH] = {
        "<http://e/~> d:title 'title', \"another\"@en ; d:date '2026-01-01'^^x:date .\n",
        "<http://e/~> a d:Thing ; d:part [ d:name 'a' ; d:of [ d:n 1.5 ] ] .\n\n",
        "<http://e/~> d:see _:shared, _:own~ .\n_:own~ d:see <http://e/0> .\n",
        "<http://e/~> d:list ( 1 'two' <http://e/3> ( ) [ ] ) .\r\n",
        "<http://e/~> d:text \"\"\"It ends.\n<http://e/none> d:b 'c' .\n<\"\"\" .\n",
        "# A comment .\n#.\n<http://e/~> d:a true .\n",
        "<http://e/~> d:a 'x' .\n# .\n<http://e/more> d:b 'y' .\n",
        "d:~ d:a d:b .\n[] d:c 'z' .\n",
        "<http://e/~>\n<http://e/p>\n<http://e/o> .\n",
        "<http://e/~> d:c 'escaped \\u00e4 \\\"' . <http://e/same> d:line '.' .\n",
        "[ d:a 'subject' ] d:n ~ .\n",
        "<http://e/~> d:a <http://e/1>, <http://e/2>, <http://e/3>, <http://e/4> .\n",
    };
    char digits[16];
    snprintf(digits, sizeof digits, "%u", number);
    for (const char *at = forms[number % EACH]; *at; at++)
        fc_buf_append(text, *at == '~' ? digits : at, *at == '~' ? strlen(digits) : 1);
}

static struct fc_buf make_text(const char *middle)
{
    struct fc_buf text = {0};
    static const char prefixes[] = "@prefix d: <http://e/d#> .\nPREFIX x: "
                                   "<http://www.w3.org/2001/XMLSchema#>\n";
    bool put = false;
    fc_buf_append(&text, prefixes, strlen(prefixes));
    for (unsigned i = 0; text.len < BYTES; i++) {
        if (!put && text.len > BYTES / 2) {
            fc_buf_append(&text, middle, strlen(middle));
            put = true;
        }
        put_statements(&text, i);
    }
    assert_false(text.failed);
    return text;
}

static struct fc_rdf *read_text(struct fc_span text, struct fc_rdf_diagnostics *odds,
                                struct fc_rdf_lines *lines)
{
    const struct fc_rdf_from from = {.lines = lines};
    struct fc_rdf *rdf;
    struct fc_error fault;
    assert_int_equal(fc_rdf_create(&rdf), FC_OK);
    if (fc_rdf_read_from(rdf, FC_RDF_TURTLE, text, &from, odds, &fault) != FC_OK)
        fail_msg("%u: %s", fault.line, fault.text);
    return rdf;
}

static void assert_same(const struct fc_rdf *a, const struct fc_rdf *b)
{
    size_t count, other;
    const struct fc_rdf_triple *x = fc_rdf_all(a, &count), *y = fc_rdf_all(b, &other);
    assert_int_equal(count, other);
    assert_int_equal(fc_rdf_term_count(a), fc_rdf_term_count(b));
    for (fc_rdf_id id = 0; id < fc_rdf_term_count(a); id++) {
        struct fc_rdf_term left = fc_rdf_term(a, id), right = fc_rdf_term(b, id);
        if (fc_rdf_term_cmp(&left, &right) != 0)
            fail_msg("term %u: %s, %s", id, (const char *)left.text.data,
                     (const char *)right.text.data);
    }
    assert_memory_equal(x, y, count * sizeof *x);
}

/* Only what people write is read by several; a prefix in the middle ends that. */
static void says_the_same(void **state)
{
    static const char *const middles[] = {"", "@prefix e: <http://e/e#> .\ne:a e:b 'c' .\n"};
    (void)state;
    for (size_t i = 0; i < 2; i++) {
        struct fc_buf text = make_text(middles[i]);
        struct fc_rdf_diagnostics odds = {0};
        struct fc_rdf_lines alone = {0}, together = {0};
        struct fc_rdf *one = read_text(fc_buf_span(&text), NULL, &alone);
        struct fc_rdf *many = read_text(fc_buf_span(&text), &odds, &together);
        assert_false(fc_rdf_diagnostics_any(&odds));
        assert_same(one, many);
        assert_true(alone.count > 0);
        assert_int_equal(alone.count, together.count);
        assert_memory_equal(alone.items, together.items, alone.count * sizeof *alone.items);
        fc_rdf_lines_finish(&alone);
        fc_rdf_lines_finish(&together);
        fc_rdf_diagnostics_finish(&odds);
        fc_rdf_destroy(one);
        fc_rdf_destroy(many);
        fc_buf_finish(&text);
    }
}

/* What is odd is told once, with its line; a fault is where it is. */
static void tells_its_line(void **state)
{
    static const char odd[] = "<http://e/odd> d:a <http://e/a b> .\n";
    struct fc_buf text = make_text(odd);
    struct fc_rdf_diagnostics odds = {0};
    struct fc_error fault;
    const uint8_t *at = memmem(text.data, text.len, odd, strlen(odd));
    unsigned line = 1;
    (void)state;
    for (const uint8_t *c = text.data; c < at; c++)
        line += *c == '\n';
    struct fc_rdf *rdf = read_text(fc_buf_span(&text), &odds, NULL);
    assert_int_equal(odds.kept[FC_RDF_DIAGNOSTIC_IRI][0].line, line);
    assert_int_equal(odds.kept[FC_RDF_DIAGNOSTIC_IRI][0].count, 1);
    assert_int_equal(odds.kept[FC_RDF_DIAGNOSTIC_IRI][1].count, 0);
    fc_rdf_diagnostics_finish(&odds);
    fc_rdf_destroy(rdf);
    ((uint8_t *)(uintptr_t)at)[0] = '?';
    assert_int_equal(fc_rdf_create(&rdf), FC_OK);
    assert_int_equal(fc_rdf_read(rdf, FC_RDF_TURTLE, fc_buf_span(&text), NULL, &odds, &fault),
                     FC_E_FORMAT);
    assert_int_equal(fault.line, line);
    fc_rdf_diagnostics_finish(&odds);
    fc_rdf_destroy(rdf);
    fc_buf_finish(&text);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(says_the_same),
        cmocka_unit_test(tells_its_line),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, NULL, NULL) : 1;
}
