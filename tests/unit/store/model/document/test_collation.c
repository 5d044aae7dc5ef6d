#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <string.h>

#include "store/model/document/collation.h"
#include "tests/support/rng.h"

enum { NAMES_MAX = 8 };

static int compare(const struct fc_collation *collation, const char *a, const char *b)
{
    return fc_collation_compare(collation, fc_span_str(a), fc_span_str(b));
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

static void any_text_can_be_compared(void **state)
{
    char text[2 * FC_COLLATED_BYTES_MAX];
    struct fc_collation *collation;
    (void)state;
    assert_int_equal(fc_collation_create("de", &collation), FC_OK);
    assert_int_equal(compare(collation, "BETA", "beta"), 0);
    assert_true(fc_collation_compare(collation, fc_span(nullptr, 0), fc_span_str("a")) < 0);
    assert_true(compare(collation, "a\xff\xc3", "b") < 0);
    memset(text, 'u', sizeof text);
    assert_int_equal(fc_collation_compare(collation, fc_span(text, sizeof text),
                                          fc_span(text, FC_COLLATED_BYTES_MAX)),
                     0);
    fc_collation_destroy(collation);
}

static size_t append_pieces(uint64_t *rng, char *text, size_t len)
{
    static const char *const pieces[] = {
        "a",   "A", "aa", "å", "c",        "h",        "ch",       "C", "H",  "d",    "z",   "s",
        "dzs", "ž", "l",  "·", "j",        "n",        "y",        "g", "ħ",  "i",    "e",   "ß",
        "ss",  "æ", "ö",  "o", "\xcc\x88", "\xcc\x8a", "\xcc\x86", "и", "й",  "я",    "α",   "ά",
        "Ω",   " ", "-",  "_", "1",        "9",        "\xc2\xad", "€", "漢", "\xff", "\xc3"};
    for (uint32_t left = test_rng_below(rng, 5); left > 0; left--) {
        const char *piece = pieces[test_rng_below(rng, sizeof pieces / sizeof pieces[0])];
        memcpy(text + len, piece, strlen(piece) + 1);
        len += strlen(piece);
    }
    return len;
}

static void a_prepared_collation_agrees_with_icu(void **state)
{
    static const char *const languages[] = {"bg", "cs", "da", "de", "el", "es", "et",
                                            "fi", "hr", "hu", "lt", "lv", "mt", "pl",
                                            "ro", "sk", "sl", "sv", "ja", "th", "tr"};
    uint64_t rng = 1;
    (void)state;
    for (size_t i = 0; i < sizeof languages / sizeof languages[0]; i++) {
        struct fc_collation *plain, *prepared;
        assert_int_equal(fc_collation_create(languages[i], &plain), FC_OK);
        assert_int_equal(fc_collation_create(languages[i], &prepared), FC_OK);
        assert_int_equal(fc_collation_prepare(prepared), FC_OK);
        for (unsigned round = 0; round < 50000; round++) {
            char a[32] = "", b[32];
            const size_t shared = append_pieces(&rng, a, 0);
            memcpy(b, a, sizeof b);
            (void)append_pieces(&rng, a, shared);
            (void)append_pieces(&rng, b, shared);
            if (compare(plain, a, b) != compare(prepared, a, b))
                fail_msg("%s: \"%s\" and \"%s\"", languages[i], a, b);
        }
        fc_collation_destroy(plain);
        fc_collation_destroy(prepared);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(names_stand_where_readers_look_for_them),
        cmocka_unit_test(any_text_can_be_compared),
        cmocka_unit_test(a_prepared_collation_agrees_with_icu),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
