/* Lexical forms and order of XSD literals, and XPath regular expressions. */
#include <stdio.h>

#include "store/rdf/shacl/literal/regex.h"
#include "store/rdf/shacl/literal/xsd.h"
#include "tests/unit/store/rdf/shacl/shacl_case.h"

static bool parse(const char *type, const char *text, struct fc_xsd_value *value)
{
    char iri[100];
    snprintf(iri, sizeof iri, FC_XSD "%s", type);
    struct fc_rdf_term term = {.kind = FC_RDF_LITERAL,
                               .text = fc_span_str(text),
                               .datatype = fc_span_str(strcmp(type, "string") == 0 ? "" : iri)};
    return fc_xsd_parse(&term, value);
}

/* `forms` are separated by "|". */
static void expect_forms(const char *type, const char *forms, bool valid)
{
    char copy[512], *rest = copy;
    struct fc_xsd_value value;
    snprintf(copy, sizeof copy, "%s", forms);
    for (const char *form; (form = strsep(&rest, "|")) != nullptr;)
        if (parse(type, form, &value) != valid)
            fail_msg("\"%s\"^^xsd:%s should be %s", form, type, valid ? "valid" : "invalid");
}

static void lexical_forms_are_those_of_xml_schema(void **state)
{
    static const char *const rows[][3] = {
        {"integer", "0|-0|+007|123456789012345678901234567890", "|+|1.0| 1|1e3|one"},
        {"decimal", "1|1.|.5|-0.50", "|.|1,5|1e3|INF"},
        {"double", "1|1.e3|-1E-3|INF|+INF|-INF|NaN", "|e3|1e|1e1.5|inf|-NaN|0x10"},
        {"boolean", "true|false|0|1", "|TRUE|yes"},
        {"byte", "-128|127|0127", "-129|128"},
        {"unsignedLong", "-0|18446744073709551615", "-1|18446744073709551616"},
        {"positiveInteger", "1", "0|-1"},
        {"date", "2024-02-29|2000-02-29Z|-0001-12-31+14:00|12024-01-01|0000-02-29",
         "|2023-02-29|1900-02-29|2024-04-31|2024-13-01|2024-1-1|02024-01-01|24-01-01|"
         "2024-01-01+14:01|2024-01-01T00:00:00|2024-01-00"},
        {"dateTime", "2024-01-01T24:00:00|2024-01-01T23:59:59.123456789012345678901-05:30",
         "2024-01-01|2024-01-01 10:00:00|2024-01-01T10:00|2024-01-01T24:00:01|2024-01-01T10:00:60|"
         "2024-01-01T10:00:00.|2024-01-01T10:00:00+0100|2024-01-01T10:00:00Zx"},
        {"dateTimeStamp", "2024-01-01T10:00:00Z", "2024-01-01T10:00:00"},
        {"time", "00:00:00|10:00:00.5Z", "25:00:00|10:00"},
        {"gYear", "2024|2024Z|2024-05:00", "24|2024-05"},
        {"gYearMonth", "2024-05", "2024|2024-00"},
        {"gMonthDay", "--02-29", "--02-30|02-28"},
        {"gMonth", "--12", "--13|-12"},
        {"gDay", "---31", "---32|--01"},
        {"duration", "P1Y2M3DT4H5M6.7S|-P1D|PT0S|P1M", "|P|PT|P1DT|P1H|P1.5D|P1M1Y|1D|P-1D|P1W"},
        {"yearMonthDuration", "P1Y1M", "P1D"},
        {"dayTimeDuration", "P1DT1M", "P1M"},
        {"hexBinary", "|0aFF", "0|0g"},
        {"base64Binary", "|YQ==|YWI=|YW Jj", "YQ|YR==|Y===|YQ==YQ==|YWJj "},
        {"token", "|a b", " a|a  b|a\tb"},
        {"language", "en|de-CH-1996", "|en_GB"},
        {"NCName", "_a.b-1|é", "|1a|a:b|a b"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        expect_forms(rows[i][0], rows[i][1], true);
        expect_forms(rows[i][0], rows[i][2], false);
    }
}

static void values_are_ordered_as_in_sparql(void **state)
{
    static const char *const rows[][5] = {
        {"integer", "9", "<", "integer", "10"},
        {"integer", "-10", "<", "byte", "-9"},
        {"integer", "9007199254740992", "<", "integer", "9007199254740993"},
        {"decimal", "-0.0", "=", "integer", "+00"},
        {"decimal", "0.09", "<", "decimal", ".1"},
        {"decimal", "0.1", "=", "float", "0.1"},
        {"double", "0.1", "<", "float", "0.1"},
        {"double", "-INF", "<", "integer", "0"},
        {"double", "NaN", "?", "double", "NaN"},
        {"integer", "1", "?", "string", "2"},
        {"integer", "x", "?", "integer", "2"},
        {"string", "Z", "<", "string", "a"},
        {"boolean", "0", "<", "boolean", "true"},
        {"dateTime", "2024-01-01T01:00:00+01:00", "=", "dateTimeStamp", "2023-12-31T24:00:00Z"},
        {"dateTime", "2024-01-01T00:00:00.09Z", "<", "dateTime", "2024-01-01T00:00:00.1Z"},
        {"dateTime", "2024-01-01T00:00:00Z", "?", "dateTime", "2024-01-01T14:00:00"},
        {"dateTime", "2024-01-01T00:00:00Z", "<", "dateTime", "2024-01-01T14:00:01"},
        {"date", "-0001-12-31", "<", "date", "0000-01-01"},
        {"date", "2024-01-01", "?", "dateTime", "2025-01-01T00:00:00"},
        {"time", "24:00:00", "=", "time", "00:00:00"},
        {"duration", "P1Y", "=", "yearMonthDuration", "P12M"},
        {"duration", "P1M", "?", "duration", "P30D"},
        {"duration", "P1M", "<", "duration", "P32D"},
        {"duration", "-PT0.5S", "<", "duration", "-PT0.4S"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct fc_xsd_value a, b;
        parse(rows[i][0], rows[i][1], &a);
        parse(rows[i][3], rows[i][4], &b);
        if ("<=>?"[fc_xsd_compare(&a, &b)] != *rows[i][2] ||
            ">=<?"[fc_xsd_compare(&b, &a)] != *rows[i][2]) {
            fail_msg("expected %s %s %s", rows[i][1], rows[i][2], rows[i][4]);
        }
    }
}

static bool finds(struct fc_regex *regex, const char *text)
{
    uint64_t steps = 100000;
    bool found;
    assert_int_equal(fc_regex_find(regex, fc_span_str(text), &steps, &found), FC_OK);
    return found;
}

static void patterns_have_the_meaning_of_xpath(void **state)
{
    /* The pattern, its flags, a text that matches and one that does not. */
    static const char *const rows[][4] = {
        {"b", "", "abc", ""},
        {"^$", "", "", "\n"},
        {"^a$", "", "a", "a\n"},
        {"^b$", "m", "a\nb\nc", "a\rb"},
        {"^.$", "", "\xf0\x9f\x98\x80", "\r"},
        {"^a.b$", "s", "a\nb", "a\r\nb"},
        {"(?s)a.b", "", "a\nb", "ab"},
        {"^żółw$", "i", "ŻÓŁW", "zolw"},
        {"^a.\\p{Lu}+$", "i", "AxÉB", "axé"},
        {"a b [ ] #", "x", "ab #", "ab "},
        {"a.[b\\", "q", "a.[b\\", "ax[b\\"},
        {"^[a-z-[aeiou]]+$", "", "xyz", "xaz"},
        {"^[^a-c-[x]]$", "", "y", "x"},
        {"^[a-z-[b-y-[m]]]+$", "", "amz", "b"},
        {"^[a&&b:$ {}]+$", "", "a&:$ {}", "c"},
        {"^[-a-c-]+$", "", "-b", "d"},
        {"^[\\w-.]+$", "", "é-.", ","},
        {"^[α-ω\\]]+$", "", "β]", "a"},
        {"^[\\+-\\-]$", "", ",", "."},
        {"^\\i\\c*$", "", "_a.1", "1a"},
        {"^\\s$", "", "\t", "\xc2\xa0"},
        {"^\\d\\D$", "", "٣x", "33"},
        {"^\\w$", "", "+", "_"},
        {"^\\p{Lu}\\P{Lu}$", "", "Éé", "ÉÉ"},
        {"^\\p{IsBasicLatin}\\p{IsGreek}$", "", "aβ", "éβ"},
        {"^\\p{Cn}$", "", "\xf0\x90\xb5\x90", "a"}, /* a letter only since Unicode 16 */
        {"^(a|b)\\1$", "", "bb", "ab"},
        {"^(?:[0-9a-f]{2}\\:){2}\\/$", "", "0a:ff:/", "0a:/"},
        {"^(?!x)\\u0061", "", "a", "xa"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct fc_regex *regex;
        const char *problem;
        if (fc_regex_create(rows[i][0], rows[i][1], &regex, &problem) != FC_OK)
            fail_msg("%s: %s", rows[i][0], problem);
        if (!finds(regex, rows[i][2]) || finds(regex, rows[i][3]))
            fail_msg("%s matches the wrong texts", rows[i][0]);
        fc_regex_destroy(regex);
    }
}

static void malformed_patterns_are_explained(void **state)
{
    static const char *const rows[][3] = {
        {"(a", "", "parentheses"}, {"[a", "", "not closed"},    {"[]", "", "empty"},
        {"a\\", "", "backslash"},  {"\\y", "", "escape"},       {"[z-a]", "", "reversed"},
        {"a{2,1}", "", "bounds"},  {"\\p{Xy}", "", "category"}, {"\\pL", "", "braces"},
        {"*a", "", "syntax"},      {"(a)\\2", "", "no group"},  {"a", "g", "sh:flags"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct fc_regex *regex;
        const char *problem;
        assert_int_equal(fc_regex_create(rows[i][0], rows[i][1], &regex, &problem), FC_E_FORMAT);
        if (!strstr(problem, rows[i][2]))
            fail_msg("%s: %s", rows[i][0], problem);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(lexical_forms_are_those_of_xml_schema),
        cmocka_unit_test(values_are_ordered_as_in_sparql),
        cmocka_unit_test(patterns_have_the_meaning_of_xpath),
        cmocka_unit_test(malformed_patterns_are_explained),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
