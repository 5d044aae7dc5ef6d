/* Countries and days as readers say them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>

#include "node/http/html/facts.h"
#include "node/http/html/title.h"
#include "node/http/html/values.h"
#include "node/http/i18n/locale.h"
#include "node/http/i18n/price.h"

static const struct fc_words *in(const char *language)
{
    return fc_words_choose(language);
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
                 {"en-US,en-GB", "2026-01-31", "January 31, 2026"},
                 {"en,de-AT,en-gb", "2026-01-31", "31 January 2026"},
                 {"nb-NO", "2026-01-31", "31 January 2026"},
                 {"de-AT", "2026-01-31", "31. Jänner 2026"},
                 {"de,fr-AT,de-CH", "2026-01-31", "31. Januar 2026"},
                 {"hu", "2026-12-05", "2026. december 5."},
                 {"lt", "2026-02-01", "2026 m. vasario 1 d."},
                 {"de", "2026-13-03", "2026-13-03"},
                 {"de", "2026-11-033", "2026-11-033"},
                 {"de", "bald", "bald"}};
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_buf out = {0};
        fc_name_day(in(cases[i].language), cases[i].language, fc_span_str(cases[i].time), &out);
        assert_text(&out, cases[i].told);
    }
}

static void prices_are_told(void **state)
{
    static const struct {
        const char *language;
        struct fc_desc_price price;
        const char *told;
    } cases[] = {
        {"de", {"2.4", "EUR", "HUR"}, "2,40\u00a0€ je Stunde"},
        {"en", {"0.0120", "EUR"}, "€0.012"},
        {"en", {"1250", "CHF"}, "CHF\u00a01,250"},
        {"pl", {"1250,5", "EUR"}, "1250,50\u00a0€"},
        {"de", {"1234567"}, "1.234.567"},
        {"fr", {"0", "EUR", "MON"}, "gratuit"},
        {"de", {"auf Anfrage"}, "auf Anfrage"},
        {"de", {"5", NULL, "<kg>"}, "5 (&lt;kg&gt;)"},
        {"de", {NULL}, ""},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_buf out = {0};
        fc_page_price(&cases[i].price, in(cases[i].language), &out);
        assert_text(&out, cases[i].told);
    }
}

static void sizes_are_rounded(void **state)
{
    static const struct {
        uint64_t bytes;
        const char *told;
    } cases[] = {{999, "999\u00a0B"},
                 {1000, "1\u00a0kB"},
                 {1250000, "1,3\u00a0MB"},
                 {52400, "52\u00a0kB"},
                 {UINT64_MAX, "18\u00a0EB"}};
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_buf out = {0};
        fc_html_size(&(struct fc_value_writer){&out, in("de"), "de", NULL}, cases[i].bytes);
        assert_text(&out, cases[i].told);
    }
}

static void facts_are_told(void **state)
{
    static const char *const hosting[] = {"IE", "MT", "FI"}, *const terms[] = {"javascript:go()"};
    static const char *const rules[] = {"prohibition sell", "permission use",
                                        "permission use spatial isPartOf EU,NO"};
    static const struct fc_desc_text bold = {"<b>", NULL}, name = {"C", NULL};
    const struct fc_desc_value themes[] = {{.iri = "http://a.example/HEAL"},
                                           {.iri = "http://a.example/c_b7f6"},
                                           {.labels = {&bold, 1}}};
    const struct fc_desc_agent contact = {.names = {&name, 1}, .email = "c?cc=d@a.example"};
    const struct fc_description about = {.kind = "dataset",
                                         .country = "FR",
                                         .hosting = {hosting, 3},
                                         .terms = {terms, 1},
                                         .valid_until = "2027-01-02T00:00:00Z",
                                         .themes = {themes, 3},
                                         .conditions = {rules, 3},
                                         .contacts = {&contact, 1}};
    struct fc_html_page page = {.words = in("de")};
    (void)state;
    fc_page_key_facts(&page, &about);
    assert_text(&page.main, "<dl class=\"facts card\">\n<dt>Lizenz</dt><dd>Keine Lizenz angegeben. "
                            "Siehe die Nutzungsbedingungen.</dd>\n</dl>\n");
    fc_page_facts(&page, &about, fc_span(NULL, 0), fc_span(NULL, 0));
    assert_text(&page.main, "<dl class=\"facts card\">\n"
                            "<dt>Land</dt><dd>Frankreich</dd>\n"
                            "<dt>Kontakt</dt><dd>C<br><a href=\"mailto:c%3Fcc%3Dd@a.example\">"
                            "c?cc=d@a.example</a></dd>\n"
                            "<dt>Daten liegen in</dt><dd>Irland, Malta und Finnland</dd>\n"
                            "<dt>Bedingungen</dt><dd>javascript:go()</dd>\n"
                            "<dt>Nutzungsregeln</dt><dd>kein Weiterverkauf, Nutzung nur in: "
                            "Europäische Union, Norwegen</dd>\n"
                            "<dt>Gültig bis</dt><dd>2. Januar 2027</dd>\n"
                            "<dt>Themen</dt><dd>Gesundheit, &lt;b&gt;</dd>\n"
                            "</dl>\n");
}

static void codes_have_names_or_are_left_out(void **state)
{
    static const struct fc_desc_text france = {"FR", NULL}, canton = {"ZG", NULL},
                                     africa = {"Africa", NULL};
    const struct fc_desc_value themes[] = {
        {.iri = "http://inspire.ec.europa.eu/theme/cp"},
        {.iri = "http://inspire.ec.europa.eu/metadata-codelist/TopicCategory/planningCadastre"},
        {.iri = "http://datos.gob.es/kos/sector-publico/sector/medio-ambiente"},
        {.iri = "http://publications.europa.eu/resource/authority/data-theme/ENVI"},
        {.iri = "https://a.example/themes/ad"},
        {.iri = "urn:theme:water"}};
    const struct fc_desc_value places[] = {{.labels = {&france, 1}},
                                           {.labels = {&canton, 1}},
                                           {.labels = {&africa, 1}},
                                           {.iri = "http://data.europa.eu/nuts/code/DE212"},
                                           {.iri = "https://sws.geonames.org/1/"},
                                           {.iri = "https://a.example/place/ITA_BLQ"},
                                           {.iri = "https://a.example/Provincia/Alicante"}};
    struct fc_buf out = {0};
    const struct fc_value_writer to = {&out, in("fr"), "fr", NULL};
    (void)state;
    fc_html_values(&to, (struct fc_desc_values){themes, 6}, FC_VALUE_THEME, NULL);
    assert_text(&out, "Parcelles cadastrales, Planification et cadastre, Environnement");
    fc_html_values(&to, (struct fc_desc_values){places, 7}, FC_VALUE_PLACE, NULL);
    assert_text(&out, "France, Afrique, Alicante");
}

static void an_identifier_is_not_a_providers_name(void **state)
{
    static const char *const cases[][2] = {{"https://ror.org/05x", "Member"},
                                           {"did:web:a.example", "Member"},
                                           {"datos.gob.es", "Member"},
                                           {"", "Member"},
                                           {"Booking.com", "Booking.com"},
                                           {"msg systems AG", "msg systems AG"},
                                           {"imec", "imec"}};
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++)
        assert_true(fc_span_eq(fc_title_provider(fc_span_str(cases[i][0]), fc_span_str("Member")),
                               fc_span_str(cases[i][1])));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(countries_have_names),
        cmocka_unit_test(days_are_told),
        cmocka_unit_test(prices_are_told),
        cmocka_unit_test(sizes_are_rounded),
        cmocka_unit_test(facts_are_told),
        cmocka_unit_test(codes_have_names_or_are_left_out),
        cmocka_unit_test(an_identifier_is_not_a_providers_name),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
