/* Names, days and sizes as readers say them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>

#include "node/control/i18n/locale.h"
#include "node/control/i18n/term_label.h"
#include "node/control/i18n/title.h"
#include "node/control/rows/gpu_name.h"
#include "node/http/html/text.h"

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
        struct fc_span name =
            fc_locale_country_name(in(cases[i].language), fc_span_str(cases[i].code));
        assert_true(fc_span_eq(name, fc_span_str(cases[i].name)));
    }
    assert_true(
        fc_span_eq(fc_locale_language_name(in("pl"), fc_span_str("fr")), fc_span_str("francuski")));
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
        struct fc_buf out = {};
        fc_locale_append_date(in(cases[i].language), cases[i].language, fc_span_str(cases[i].time),
                              &out);
        assert_text(&out, cases[i].told);
    }
}

static void sizes_are_rounded(void **state)
{
    static const struct {
        uint64_t bytes;
        const char *told;
    } cases[] = {{999, "999\u00a0B"},     {1000, "1\u00a0kB"},   {1250000, "1,3\u00a0MB"},
                 {9950, "10\u00a0kB"},    {10450, "10\u00a0kB"}, {10500, "11\u00a0kB"},
                 {999499, "999\u00a0kB"}, {52400, "52\u00a0kB"}, {UINT64_MAX, "18\u00a0EB"}};
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_html_page page = {.words = in("de")};
        assert_string_equal(fc_page_bytes(&page, cases[i].bytes), cases[i].told);
        fc_page_finish(&page);
    }
}

static void counts_have_their_plural(void **state)
{
    static const struct {
        const char *language;
        uint64_t count;
        const char *category;
    } cases[] = {{"en", 1, "one"},     {"en", 0, "other"},  {"fr", 0, "one"},
                 {"pl", 22, "few"},    {"pl", 12, "many"},  {"sl", 102, "two"},
                 {"lv", 1011, "zero"}, {"lt", 10021, "one"}};
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++)
        assert_string_equal(fc_locale_plural(in(cases[i].language), cases[i].count),
                            cases[i].category);
}

static void gpus_are_named_with_their_maker(void **state)
{
    static const char *const cases[][2] = {{"l4", "NVIDIA L4"},
                                           {"a100-80gb", "NVIDIA A100 80GB"},
                                           {"rtx-4000-ada", "NVIDIA RTX 4000 Ada"},
                                           {"mi300x", "AMD MI300X"},
                                           {"z9", "Z9"}};
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_buf out = {};
        fc_gpu_name_append(fc_span_str(cases[i][0]), &out);
        assert_text(&out, cases[i][1]);
    }
}

static void only_well_known_terms_are_translated(void **state)
{
    static const char *const cases[][2] = {{"http://purl.org/dc/terms/license", "Lizenz"},
                                           {"https://a.example/license", "License"},
                                           {"https://a.example/ns#hasSLAOffer", "HasSLAOffer"},
                                           {"gx:serviceScope", "Service scope"}};
    struct fc_buf out = {};
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        fc_term_label_property(in("de"), cases[i][0], nullptr, &out);
        assert_text(&out, cases[i][1]);
    }
    fc_term_label_class(in("en"), "dcat:Dataset", &out);
    assert_text(&out, "Data set");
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
        cmocka_unit_test(sizes_are_rounded),
        cmocka_unit_test(counts_have_their_plural),
        cmocka_unit_test(gpus_are_named_with_their_maker),
        cmocka_unit_test(only_well_known_terms_are_translated),
        cmocka_unit_test(an_identifier_is_not_a_providers_name),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
