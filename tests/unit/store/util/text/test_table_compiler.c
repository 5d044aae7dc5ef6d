/* The build tool that compiles data tables. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

int tool_main(int argc, char **argv);
#pragma push_macro("main") /* the build renames it */
#undef main
#define main tool_main
#undef fail                          /* cmocka's */
#include "store/util/text/compile.c" // NOLINT(bugprone-suspicious-include): it is in no library
#pragma pop_macro("main")

/* The rows, or the error message if the table is refused. */
static const char *compiled(const char *table)
{
    static char rows[1024], errors[1024];
    char text[1024];
    FILE *in = fmemopen(text, (size_t)snprintf(text, sizeof text, "%s", table), "r");
    FILE *out = fmemopen(rows, sizeof rows, "w"), *err = fmemopen(errors, sizeof errors, "w");
    bool ok = compile_table("t.txt", in, out, err);
    (void)fclose(in);
    (void)fclose(out);
    (void)fclose(err);
    return ok ? rows : errors;
}

static void rows_become_initialisers(void **state)
{
    (void)state;
    assert_string_equal(compiled("# note\n@number\n@text .*\n@sorted\n\n9 | a \"b\"?\r\n10"),
                        "{9, \"a \\\"b\\\"\\?\", },\n{10, NULL, },\n");
}

static void names_are_folded_as_the_table_asks(void **state)
{
    (void)state;
#define ROW "@text .+\nAT = Öster-reich, A\\, B\n  C\n"
    assert_string_equal(compiled("@names exact\n" ROW), "{\"AT\", \"|Öster-reich|A, B|C|\"},\n");
    assert_string_equal(compiled("@names folded\n" ROW), "{\"AT\", \"|oster-reich|a, b|c|\"},\n");
    assert_string_equal(compiled("@names words\n" ROW), "{\"AT\", \"|oster reich|a b|c|\"},\n");
}

static void mistakes_are_reported_with_their_line(void **state)
{
#define NAMED   "@text [a-z]{2}\n@names words\n"
#define GROUPED "@text .+\n@text .+\n@grouped\nen | a\nen | b\n"
    static const char *const cases[][2] = {
        {"@txet a\n", "1: error: unknown directive"},
        {"@text [a\n", "1: error: [a is not a regular expression"},
        {"@number\n1\n@sorted\n", "3: error: directives must come before"},
        {"@number\n010\n", "2: error: column 1 is \"010\""},
        {"@number\n@number\n1\n", "3: error: column 2 is \"\""},
        {"@number\n1 | 2\n", "2: error: the row has more than 1 columns"},
        {"@number\n1\n2\n1\n", "4: error: 1 is already in the table"},
        {"@number\n@sorted\n10\n9\n", "4: error: 9 must come before 10"},
        {"@text .+\n@sorted\nb\na\n", "4: error: a must come before b"},
        {"@number\n1 = one\n", "2: error: names need @names"},
        {NAMED "  one\n", "3: error: names need @names and a row"},
        {NAMED "deu = German\n", "3: error: column 1 is \"deu\""},
        {NAMED "de\n", "3: error: the row needs \"=\""},
        {NAMED "de = German,\n", "3: error: the name \"\" is empty"},
        {NAMED "de = German\n fr = French\n", "4: error: the name \"fr = French\""},
        {NAMED "de = German\nfr = GERMAN\n", "4: error: the name \"GERMAN\" is already"},
        {NAMED "de = N\xe9met\n", "3: error: a line must be UTF-8"},
        {GROUPED "de | b\n", "6: error: expected the row \"de | a\""},
        {GROUPED "de | a\n", "6: error: the row \"de | b\" is missing"},
        {GROUPED "de | a\nfr | a\n", "7: error: the row \"de | b\" is missing"},
        {GROUPED "de | a\nde | b\nde | c\n", "8: error: de has more rows"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char expected[100], found[100];
        int len = snprintf(expected, sizeof expected, "t.txt:%s", cases[i][1]);
        (void)snprintf(found, sizeof found, "%.*s", len, compiled(cases[i][0]));
        assert_string_equal(found, expected);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(rows_become_initialisers),
        cmocka_unit_test(names_are_folded_as_the_table_asks),
        cmocka_unit_test(mistakes_are_reported_with_their_line),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
