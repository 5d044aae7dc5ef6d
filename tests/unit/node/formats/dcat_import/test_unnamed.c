/* Datasets without an IRI are known again, however a catalogue is written the next time. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/formats/dcat_import/catalogue.h"
#include "node/formats/dcat_import/split.h"
#include "store/util/append.h"

#define P                                                                                          \
    "@prefix c: <http://www.w3.org/ns/dcat#> . @prefix d: <http://purl.org/dc/terms/> . "          \
    "<urn:c> a c:Catalog ; c:dataset "

struct given {
    char keys[400];
    size_t faults;
};

static enum fc_err keep(void *ctx, const char *iri, struct fc_span document)
{
    struct given *given = ctx;
    size_t len = strlen(given->keys);
    (void)document;
    snprintf(given->keys + len, sizeof given->keys - len, "%s ", iri);
    return FC_OK;
}

static void note(void *ctx, const char *name, const char *text)
{
    struct given *given = ctx;
    (void)name, (void)text;
    given->faults++;
}

static struct given split(const char *text)
{
    struct fc_catalogue catalogue = {.rdf = nullptr};
    struct fc_error fault = {};
    struct given given = {.keys = ""};
    const struct fc_dcat_split split = {&given, keep, note};
    assert_int_equal(
        fc_catalogue_add(&catalogue, "x.ttl", FC_RDF_TURTLE, fc_span_str(text), nullptr, &fault),
        FC_OK);
    assert_int_equal(fc_catalogue_close(&catalogue), FC_OK);
    assert_int_equal(fc_dcat_split(catalogue.rdf, &split), FC_OK);
    fc_catalogue_finish(&catalogue);
    return given;
}

static void the_same_is_known_again(void **state)
{
    static const struct {
        const char *one, *other;
        bool same;
    } cases[] = {
        /* by its identifier, whatever else changed */
        {P "[ d:identifier '7' ; d:title 'a' ] .", P "[ d:title 'b' ; d:identifier '7' ] .", true},
        {P "[ d:identifier '7' ] .", P "[ d:identifier '8' ] .", false},
        /* by its landing page */
        {P "[ c:landingPage <urn:p> ; d:title 'a' ] .", P "[ c:landingPage <urn:p> ] .", true},
        /* by what it says, in whatever order */
        {P "[ d:title 'a', 'b' ; c:distribution [ c:accessURL <urn:x> ] ] .",
         P "_:z . _:z d:title 'b' ; c:distribution _:y ; d:title 'a' . _:y c:accessURL <urn:x> .",
         true},
        {P "[ d:title 'a' ; c:distribution [ c:accessURL <urn:x> ] ] .",
         P "[ d:title 'a' ; c:distribution [ c:accessURL <urn:y> ] ] .", false},
        {P "[ d:title 'a'@de ] .", P "[ d:title 'a'@fr ] .", false},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct given one = split(cases[i].one), other = split(cases[i].other);
        assert_memory_equal(one.keys, "urn:fedcat:unnamed:", 19);
        assert_int_equal(one.faults + other.faults, 0);
        if ((strcmp(one.keys, other.keys) == 0) != cases[i].same)
            fail_msg("%s: %s%s", cases[i].one, one.keys, other.keys);
    }
}

static void each_has_its_own_name(void **state)
{
    static const struct {
        const char *text;
        size_t names;
    } cases[] = {
        {P "[ d:title 'a' ], [ d:title 'a' ], [ d:title 'a' ] .", 3},
        {P "[ c:landingPage <urn:p> ; d:title 'a' ], [ c:landingPage <urn:p> ; d:title 'b' ] .", 2},
        {P "[ d:identifier '1' ; d:title 'a' ], [ d:identifier '1' ; d:title 'b' ] .", 2},
        /* what belongs to another entry is in its document */
        {P "[ d:title 'a' ; d:source [ a c:Dataset ; d:title 'b' ] ] .", 1},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct given given = split(cases[i].text);
        size_t names = 0;
        for (const char *at = given.keys; *at; at++)
            names += *at == ' ';
        if (names != cases[i].names || given.faults > 0)
            fail_msg("%s: %s", cases[i].text, given.keys);
    }
}

/* Splits a dataset whose blank node links to itself by `loops` properties. */
static struct given split_looped(int loops)
{
    struct fc_buf text = {};
    fc_buf_text(&text, P "[ d:title 'a' ; d:spatial _:b ] .");
    for (int i = 0; i < loops; i++)
        fc_buf_format(&text, " _:b <urn:p%d> _:b .", i);
    fc_buf_append(&text, "", 1);
    assert_int_equal(fc_buf_check(&text), FC_OK);
    const struct given given = split((const char *)text.data);
    fc_buf_finish(&text);
    return given;
}

static void a_looped_dataset_keeps_its_key(void **state)
{
    const struct given few = split_looped(3);
    (void)state;
    assert_string_equal(few.keys, "urn:fedcat:unnamed:8de4390d694e0c13e49b7493edafb643 ");
    const struct given many = split_looped(500); /* too many to follow every path */
    assert_memory_equal(many.keys, "urn:fedcat:unnamed:", 19);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_same_is_known_again),
        cmocka_unit_test(each_has_its_own_name),
        cmocka_unit_test(a_looped_dataset_keeps_its_key),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
