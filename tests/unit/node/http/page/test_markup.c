/* What the server writes of the page: escaping, messages, dates, what search engines are told. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "node/control/i18n/title.h"
#include "node/http/page/markup.h"
#include "store/util/crypto.h"
#include "store/util/date.h"

static void assert_text(struct fc_buf *out, const char *wanted)
{
    fc_buf_append(out, "", 1);
    assert_int_equal(fc_buf_check(out), FC_OK);
    assert_string_equal((const char *)out->data, wanted);
    fc_buf_finish(out);
}

static void text_is_only_text(void **state)
{
    struct fc_buf out = {};
    (void)state;
    fc_markup(&out, nullptr, "<a href=\"%s\">%.*s</a>", "\"'<", 5, "a&b>cde");
    assert_text(&out, "<a href=\"&quot;&#39;&lt;\">a&amp;b&gt;c</a>");
    fc_markup(&out, nullptr, "%s",
              "a\x01\x1b[1m\tb\nc\x7f \xe2\x80\xae turned \xe2\x81\xa6 \xe2\x82\xac");
    assert_text(&out, "a[1m\tb\nc\x7f  turned  \xe2\x82\xac");
    fc_markup(&out, nullptr, "%s", "\xef\xbf\xbe\xef\xbf\xbd\xef\xbf\xbf");
    assert_text(&out, "\xef\xbf\xbd");
    fc_markup(&out, nullptr, "%.*s", 2, "\xe2\x80\xae"); /* cut within a character */
    assert_text(&out, "\xe2\x80");
}

static void languages_are_listed_by_weight(void **state)
{
    char languages[FC_LANGUAGE_LIST_BYTES], many[400] = "";
    (void)state;
    fc_languages_read(fc_span_str("it"), "en;q=0.5, *;q=0.1, et;q=0, es-419 ;q=0.8, fr-CH, ca",
                      languages);
    assert_string_equal(languages, "it,fr-CH,ca,es-419,en");
    for (size_t i = 0; i + 3 < sizeof many; i += 3)
        memcpy(many + i, "de,", 3);
    fc_languages_read(fc_span(nullptr, 0), many, languages);
    assert_int_equal(strlen(languages), 42 * 3 - 1);
}

static void messages_are_in_the_readers_language(void **state)
{
    static const struct {
        const char *asked, *accepted, *wanted;
    } cases[] = {{"", nullptr, "en"},      {"", "", "en"},
                 {"de", "fr", "de"},       {"xx", "fr", "fr"},
                 {"DE-at", nullptr, "de"}, {"", "xx, de;q=0.2, fr-CH;q=0.8,en;q=0.5", "fr"},
                 {"", "de;q=0, *", "en"},  {"", "fr;q=,,;;", "en"},
                 {"", "deu", "en"},        {"\uFF44e", "\uFF46r", "en"}};
    struct fc_buf out = {};
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char languages[FC_LANGUAGE_LIST_BYTES];
        fc_languages_read(fc_span_str(cases[i].asked), cases[i].accepted, languages);
        assert_string_equal(fc_words_language(fc_words_choose(languages)), cases[i].wanted);
    }
    const struct fc_words *german = fc_words_choose("de");
    fc_markup(&out, german, "<h1>{nav.help}</h1>{no.such}");
    assert_text(&out, "<h1>Hilfe</h1>no.such");
    assert_null(fc_word(german, "no.such"));
}

static void an_entry_without_a_name_is_called_by_its_provider(void **state)
{
    static const struct {
        const char *name, *kind, *provider, *wanted;
    } cases[] = {{"Cloud", "service", "Acme", "Cloud"},
                 {"", "data service", "Acme", "Datendienst · Acme"},
                 {"", "no such", "Acme", "urn:key"},
                 {"", "service", "", "urn:key"}};
    const struct fc_words *german = fc_words_choose("de");
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_buf out = {};
        const struct fc_title title = {fc_span_str(cases[i].name), fc_span_str(cases[i].kind),
                                       fc_span_str(cases[i].provider), fc_span_str("urn:key")};
        fc_title_put(&out, german, &title);
        assert_text(&out, cases[i].wanted);
    }
}

static void a_text_is_cut_between_words(void **state)
{
    bool cut;
    (void)state;
    assert_int_equal(fc_markup_excerpt(fc_span_str("short"), 5, &cut).len, 5);
    assert_false(cut);
    assert_int_equal(fc_markup_excerpt(fc_span_str("two words here"), 11, &cut).len, 9);
    assert_true(cut);
    assert_int_equal(
        fc_markup_excerpt(fc_span_str("\xe6\xb0\xb4\xe6\xb0\xb4\xe6\xb0\xb4"), 5, &cut).len, 3);
}

static void dates_are_read_as_written(void **state)
{
    static const char *const bad[] = {"",
                                      "Sun, 06 Nov 1994 08:49:37 UTC",
                                      "Sun, 06 Nov 1994 08:49:37 GMT ",
                                      "Sun, 06 ovD 1994 08:49:37 GMT",
                                      "Sunday, 06-Nov-94 08:49:37 GMT",
                                      "Sun, 06 Nov 1894 08:49:37 GMT"};
    char text[FC_DATE_TEXT_BYTES];
    uint64_t time_ms = 0;
    (void)state;
    assert_string_equal(fc_http_date(784111777999, text), "Sun, 06 Nov 1994 08:49:37 GMT");
    assert_true(fc_http_date_read(text, &time_ms));
    assert_int_equal(time_ms, 784111777000);
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++)
        assert_false(fc_http_date_read(bad[i], &time_ms));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(text_is_only_text),
        cmocka_unit_test(languages_are_listed_by_weight),
        cmocka_unit_test(messages_are_in_the_readers_language),
        cmocka_unit_test(an_entry_without_a_name_is_called_by_its_provider),
        cmocka_unit_test(a_text_is_cut_between_words),
        cmocka_unit_test(dates_are_read_as_written),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
