/* What the page shows in its languages can be typed: fields, and values of those with fixed ones.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <stdio.h>
#include <string.h>

#include "store/model/document/country.h"
#include "store/search/parse/fields.h"
#include "store/search/parse/filter_syntax.h"
#include "store/util/text/theme.h"
#include "store/util/text/words.h"
#include "tests/support/golden.h"

static const char *const page_languages[] = {"bg", "cs", "da", "de", "el", "en", "es", "et",
                                             "fi", "fr", "ga", "hr", "hu", "it", "lt", "lv",
                                             "mt", "nl", "pl", "pt", "ro", "sk", "sl", "sv"};

static void check_value(const char *language, enum fc_query_field field, const char *code,
                        const char *shown)
{
    char value[64];
    struct fc_span known;
    snprintf(value, sizeof value, "%s", code);
    for (char *c = value; *c; c++)
        if (*c == '_')
            *c = ' ';
    if (!fc_query_value(field, fc_span_str(shown), &known) ||
        !fc_span_eq(known, fc_span_str(value)))
        fail_msg("%s: \"%s\" is no %s: add it to its names", language, shown, value);
}

static void check_name(const char *language, const char *key, const char *shown)
{
    struct fc_span known;
    if (strncmp(key, "kind.", 5) == 0 &&
        fc_query_value(FC_QUERY_KIND, fc_span_str(key + 5), &known))
        check_value(language, FC_QUERY_KIND, key + 5, shown);
    if (strncmp(key, "state.", 6) == 0 &&
        fc_query_value(FC_QUERY_STATE, fc_span_str(key + 6), &known))
        check_value(language, FC_QUERY_STATE, key + 6, shown);
    if (strncmp(key, "theme.", 6) == 0 && fc_theme_find(fc_span_str(key + 6))) {
        const char *theme = fc_theme_find(fc_span_str(shown));
        if (!theme || strcmp(theme, fc_theme_find(fc_span_str(key + 6))) != 0)
            fail_msg("%s: \"%s\" is not the theme %s but %s", language, shown, key + 6, theme);
    }
}

static json_t *read_texts(const char *folder, const char *language)
{
    char path[128];
    struct fc_buf text = {};
    snprintf(path, sizeof path, "%s/node/web/%s/%s.json", FEDCAT_SOURCE_DIR, folder, language);
    assert_true(fc_golden_read(path, &text));
    json_t *texts = json_loadb((const char *)text.data, text.len, 0, nullptr);
    assert_non_null(texts);
    fc_buf_finish(&text);
    return texts;
}

static void what_the_page_shows_can_be_typed(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof page_languages / sizeof page_languages[0]; i++) {
        const char *key;
        json_t *shown, *texts = read_texts("i18n", page_languages[i]);
        json_object_foreach(texts, key, shown) if (json_is_string(shown))
            check_name(page_languages[i], key, json_string_value(shown));
        json_decref(texts);
    }
}

/* Returns the field of "name:value", with `joiner` in place of the name's spaces. It is
 * FC_QUERY_ANY if the parser has a note about it. */
static enum fc_query_field field_of(const char *name, char joiner, const char *value)
{
    char text[256];
    struct fc_query query;
    struct fc_query_fault fault;
    (void)snprintf(text, sizeof text, "%s:%s", name, value);
    for (size_t i = 0; name[i]; i++)
        if (text[i] == ' ')
            text[i] = joiner;
    fc_query_init(&query);
    assert_int_equal(fc_query_parse(&query, fc_span_str(text), &fault), FC_OK);
    if (fault.text[0])
        return FC_QUERY_ANY;
    return query.terms[0].field;
}

static void check_filter_name(const char *language, const json_t *texts, enum fc_query_field field)
{
    const char *key = fc_query_field_message(field), *example = fc_filter_syntaxes[field].example;
    const char *shown = json_string_value(json_object_get(texts, key));
    if (!shown)
        fail_msg("%s: the message %s is missing", language, key);
    else if (field_of(shown, '-', example) != field || field_of(shown, '_', example) != field)
        fail_msg("%s: \"%s:%s\" is not read as %s: see field_names.txt", language, shown, example,
                 fc_query_field_name(field));
}

static void every_filter_can_be_typed_with_its_example(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof page_languages / sizeof page_languages[0]; i++) {
        json_t *texts = read_texts("i18n", page_languages[i]);
        for (unsigned field = FC_QUERY_NAME; field < FC_QUERY_FIELDS; field++)
            check_filter_name(page_languages[i], texts, (enum fc_query_field)field);
        json_decref(texts);
    }
}

static void other_names_have_one_meaning(void **state)
{
    (void)state;
    assert_int_equal(field_of("Arbeitsspeicher", '-', ">=16"), FC_QUERY_RAM);
    assert_int_equal(field_of("Mémoire", '-', ">=16"), FC_QUERY_RAM);
    assert_int_equal(field_of("Mémoire GPU", '-', ">=40"), FC_QUERY_GPU_MEMORY);
    /* An offer's page has these headings for `lifecycle` too, but they name the filter `state`. */
    assert_int_equal(field_of("Status", '-', "active"), FC_QUERY_STATE);
    assert_int_equal(field_of("Estado", '-', "active"), FC_QUERY_STATE);
}

/* Translated notes quote `meant`, so it must have values and no English explanation. */
static void check_note(const char *text)
{
    struct fc_query query;
    struct fc_query_fault fault;
    fc_query_init(&query);
    assert_int_equal(fc_query_parse(&query, fc_span_str(text), &fault), FC_OK);
    if (fault.note != FC_QUERY_NOTE_VALUE && fault.note != FC_QUERY_NOTE_INVALID)
        return;
    if (!fault.meant || strchr(fault.text, '`') || !strstr(fault.text, ": must be "))
        fail_msg("%s has the note \"%s\"", text, fault.text);
    for (const char *at = fault.meant; at && *at; at++)
        if (*at == '`' || (*at == ' ' && at[-1] != ','))
            fail_msg("%s: \"%s\" is not a list of values", text, fault.meant);
}

static void notes_on_bad_values_can_be_translated(void **state)
{
    (void)state;
    for (unsigned field = FC_QUERY_NAME; field < FC_QUERY_FIELDS; field++) {
        char text[64];
        (void)snprintf(text, sizeof text, "%s:8+", fc_query_field_name((enum fc_query_field)field));
        check_note(text);
    }
    check_note("certified:c5:1999");
    check_note("currency:8+");
    check_note("unstated:8+");
}

static bool is_same(const char *a, const char *b)
{
    char one[128], other[128];
    return fc_span_eq(fc_span(one, fc_fold(fc_span_str(a), one, sizeof one)),
                      fc_span(other, fc_fold(fc_span_str(b), other, sizeof other)));
}

/* Two that are called the same are one: "ro" and the older "mo". */
static void check_language(const char *language, const json_t *names, const char *code,
                           const char *shown)
{
    struct fc_span known;
    char found[64];
    assert_true(fc_query_value(FC_QUERY_LANGUAGE, fc_span_str(shown), &known));
    snprintf(found, sizeof found, "%.*s", (int)known.len, (const char *)known.data);
    const char *other =
        json_string_value(json_object_get(json_object_get(names, "languages"), found));
    if (strcmp(found, code) != 0 && (!other || !is_same(other, shown)))
        fail_msg("%s: \"%s\" is not %s but %s", language, shown, code, found);
}

static void countries_and_languages_can_be_typed(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof page_languages / sizeof page_languages[0]; i++) {
        const char *code;
        json_t *shown, *names = read_texts("names", page_languages[i]);
        json_object_foreach(json_object_get(names, "languages"), code, shown)
            check_language(page_languages[i], names, code, json_string_value(shown));
        json_object_foreach(json_object_get(names, "countries"), code, shown)
        {
            const char *found = fc_country_find(fc_span_str(json_string_value(shown)));
            if (!fc_country_find(fc_span_str(code)))
                continue; /* there is no such country any more */
            if (!found || strcmp(found, code) != 0)
                fail_msg("%s: \"%s\" is not %s but %s", page_languages[i], json_string_value(shown),
                         code, found);
        }
        json_decref(names);
    }
}

static void languages_are_known_by_their_names(void **state)
{
    static const struct {
        const char *typed, *code;
    } cases[] = {{"Deutsch", "de"},  {"allemand", "de"},    {"NIEMIECKI", "de"},
                 {"Ελληνικά", "el"}, {"català", "ca"},      {"deu", "de"},
                 {"fr", "fr"},       {"Klingon", "Klingon"}};
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_span known;
        assert_true(fc_query_value(FC_QUERY_LANGUAGE, fc_span_str(cases[i].typed), &known));
        if (!fc_span_eq(known, fc_span_str(cases[i].code)))
            fail_msg("%s: %.*s", cases[i].typed, (int)known.len, (const char *)known.data);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_the_page_shows_can_be_typed),
        cmocka_unit_test(every_filter_can_be_typed_with_its_example),
        cmocka_unit_test(other_names_have_one_meaning),
        cmocka_unit_test(notes_on_bad_values_can_be_translated),
        cmocka_unit_test(countries_and_languages_can_be_typed),
        cmocka_unit_test(languages_are_known_by_their_names),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
