/* Countries and days as readers say them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>

#include "node/http/html/facts.h"
#include "node/http/i18n/names.h"
#include "node/http/i18n/price.h"

static const struct fc_words *in(const char *language)
{
    return fc_words_choose(fc_span_str(language), NULL);
}

static void assert_text(struct fc_buf *out, const char *wanted)
{
    fc_buf_append(out, "", 1);
    assert_int_equal(fc_buf_check(out), FC_OK);
    assert_string_equal((const char *)out->data, wanted);
    fc_buf_finish(out);
}

static void countries_have_names(void **state)
{
    static const struct {
        const char *language, *code, *name;
    } cases[] = {{"de", "AT", "Österreich"}, {"fr", "DE", "Allemagne"},
                 {"mt", "FR", "Franza"},     {"ga", "DE", "an Ghearmáin"},
                 {"el", "GR", "Ελλάδα"},     {"de", "QQ", "QQ"},
                 {"de", "Tirol", "Tirol"},   {"de", "", ""}};
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_span name = fc_name_of_country(in(cases[i].language), fc_span_str(cases[i].code));
        assert_true(fc_span_eq(name, fc_span_str(cases[i].name)));
    }
    assert_true(
        fc_span_eq(fc_name_of_language(in("pl"), fc_span_str("fr")), fc_span_str("francuski")));
}

static void days_are_told(void **state)
{
    static const struct {
        const char *language, *time, *told;
    } cases[] = {{"de", "2026-11-03T10:00:00Z", "3. November 2026"},
                 {"en", "2026-01-31", "January 31, 2026"},
                 {"hu", "2026-12-05", "2026. december 5."},
                 {"lt", "2026-02-01", "2026 m. vasario 1 d."},
                 {"de", "2026-13-03", "2026-13-03"},
                 {"de", "2026-11-033", "2026-11-033"},
                 {"de", "bald", "bald"}};
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_buf out = {0};
        fc_name_day(in(cases[i].language), fc_span_str(cases[i].time), &out);
        assert_text(&out, cases[i].told);
    }
}

static void prices_are_told(void **state)
{
    static const struct {
        const char *language, *about, *told;
    } cases[] = {
        {"de", "\"price\": \"2.4\", \"currency\": \"EUR\", \"price_unit\": \"HUR\"",
         "2,40\u00a0€ je Stunde"},
        {"en", "\"price\": \"0.0120\", \"currency\": \"EUR\"", "€0.012"},
        {"en", "\"price\": \"1250\", \"currency\": \"CHF\"", "CHF\u00a01,250"},
        {"pl", "\"price\": \"1250,5\", \"currency\": \"EUR\"", "1250,50\u00a0€"},
        {"de", "\"price\": \"1234567\"", "1.234.567"},
        {"fr", "\"price\": \"0\", \"currency\": \"EUR\", \"price_unit\": \"MON\"", "gratuit"},
        {"de", "\"price\": \"auf Anfrage\"", "auf Anfrage"},
        {"de", "\"price\": \"5\", \"price_unit\": \"<kg>\"", "5 (&lt;kg&gt;)"},
        {"de", "\"free\": true", ""},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char text[200];
        struct fc_json_value *about;
        struct fc_buf out = {0};
        snprintf(text, sizeof text, "{%s}", cases[i].about);
        assert_int_equal(fc_json_parse(fc_span_str(text), &about, NULL), FC_OK);
        fc_page_price(about, in(cases[i].language), &out);
        assert_text(&out, cases[i].told);
        fc_json_free(about);
    }
}

static void facts_are_told(void **state)
{
    static const char text[] =
        "{\"name\": \"A\", \"country\": \"FR\", \"locations\": [\"IE\", \"MT\", \"FI\"], "
        "\"valid_until\": \"2027-01-02T00:00:00Z\", \"themes\": [\"HEAL\", \"<b>\"], "
        "\"conditions\": [\"prohibition sell\", \"permission use\", "
        "\"permission use spatial isPartOf EU,NO\"], \"no_such\": \"x\", "
        "\"contact_name\": \"C\", \"contact_email\": \"c@a.example\"}";
    struct fc_page page = {.words = in("de")};
    struct fc_json_value *about;
    (void)state;
    assert_int_equal(fc_json_parse(fc_span_str(text), &about, NULL), FC_OK);
    fc_page_facts(&page, about, fc_span(NULL, 0));
    assert_text(&page.main, "<dl class=\"facts\">\n"
                            "<dt>Land</dt><dd>Frankreich</dd>\n"
                            "<dt>Daten liegen in</dt><dd>Irland, Malta und Finnland</dd>\n"
                            "<dt>Gültig bis</dt><dd>2. Januar 2027</dd>\n"
                            "<dt>Themen</dt><dd>Gesundheit, &lt;b&gt;</dd>\n"
                            "<dt>Nutzungsregeln</dt><dd>kein Weiterverkauf, Nutzung nur in: "
                            "Europäische Union, Norwegen</dd>\n"
                            "<dt>Kontakt</dt><dd>C<br><a href=\"mailto:c@a.example\">"
                            "c@a.example</a></dd>\n"
                            "</dl>\n");
    fc_json_free(about);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(countries_have_names),
        cmocka_unit_test(days_are_told),
        cmocka_unit_test(prices_are_told),
        cmocka_unit_test(facts_are_told),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
