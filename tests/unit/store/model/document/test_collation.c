#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <string.h>

#include "store/model/document/collation.h"

enum { NAMES_MAX = 8 };

static int compare(const struct fc_collation *collation, const char *a, const char *b)
{
    struct fc_buf one = {0}, other = {0};
    assert_int_equal(fc_collation_append_sort_key(collation, fc_span_str(a), &one), FC_OK);
    assert_int_equal(fc_collation_append_sort_key(collation, fc_span_str(b), &other), FC_OK);
    int order = fc_span_cmp(fc_buf_span(&one), fc_buf_span(&other));
    fc_buf_finish(&one);
    fc_buf_finish(&other);
    return order;
}

static void names_stand_where_readers_look_for_them(void **state)
{
    static const struct {
        const char *language, *names[NAMES_MAX];
    } cases[] = {
        {"de", {"Oberhausen", "Öl", "Olga", "Straße", "Strassen", "Zürich"}},
        {"sv", {"Arboga", "Olja", "Zink", "Åmål", "Älvsbyn", "Öl"}},
        {"da", {"Odense", "Zebra", "Ærø", "Øl", "Aalborg", "Århus"}},
        {"cs", {"Cena", "Čaj", "Děti", "Hora", "Chata", "Řeka", "Šumava"}},
        {"es", {"Nube", "Ñandú", "Oro", "Óxido", "Ozono"}},
        {"el", {"Αθήνα", "Άννα", "Βόλος", "Έδεσσα", "Ζάκυνθος", "Ώρα"}},
        {"swe", {"Zink", "Öl"}},
        {"sv-FI", {"Zink", "Öl"}},
        {"", {"Öl", "Zink"}},
        {"de-u-co-reversed", {"Öl", "Zink"}},
        {"@collation=search;;", {"Öl", "Zink"}},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_collation *collation;
        assert_int_equal(fc_collation_create(cases[i].language, &collation), FC_OK);
        for (size_t k = 1; k < NAMES_MAX && cases[i].names[k]; k++)
            if (compare(collation, cases[i].names[k - 1], cases[i].names[k]) >= 0)
                fail_msg("%s: %s does not come before %s", cases[i].language, cases[i].names[k - 1],
                         cases[i].names[k]);
        fc_collation_destroy(collation);
    }
}

static void languages_that_sort_alike_share_an_order(void **state)
{
    struct fc_collation *german, *french, *swedish;
    (void)state;
    assert_int_equal(fc_collation_create("de", &german), FC_OK);
    assert_int_equal(fc_collation_create("fr", &french), FC_OK);
    assert_int_equal(fc_collation_create("sv", &swedish), FC_OK);
    assert_string_equal(fc_collation_name(german), fc_collation_name(french));
    assert_string_not_equal(fc_collation_name(german), fc_collation_name(swedish));
    fc_collation_destroy(german);
    fc_collation_destroy(french);
    fc_collation_destroy(swedish);
}

static void any_text_has_a_key(void **state)
{
    char text[2 * FC_COLLATED_BYTES_MAX];
    struct fc_collation *collation;
    struct fc_buf key = {0}, other = {0};
    (void)state;
    assert_int_equal(fc_collation_create("de", &collation), FC_OK);
    assert_int_equal(compare(collation, "BETA", "beta"), 0);
    assert_true(compare(collation, "", "a") < 0);
    assert_int_equal(fc_collation_append_sort_key(collation, fc_span("a\xff\xc3", 3), &key), FC_OK);
    fc_buf_clear(&key);
    for (size_t i = 0; i + 1 < sizeof text; i += 2)
        memcpy(text + i, "\xc3\xbc", 2); /* whose keys are the longest */
    assert_int_equal(fc_collation_append_sort_key(collation, fc_span(text, sizeof text), &key),
                     FC_OK);
    assert_int_equal(
        fc_collation_append_sort_key(collation, fc_span(text, FC_COLLATED_BYTES_MAX), &other),
        FC_OK);
    assert_true(key.len > FC_COLLATED_BYTES_MAX / 2);
    assert_true(fc_span_eq(fc_buf_span(&key), fc_buf_span(&other)));
    fc_buf_finish(&key);
    fc_buf_finish(&other);
    fc_collation_destroy(collation);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(names_stand_where_readers_look_for_them),
        cmocka_unit_test(languages_that_sort_alike_share_an_order),
        cmocka_unit_test(any_text_has_a_key),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
