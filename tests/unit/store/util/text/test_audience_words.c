#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "store/util/text/audience_words.h"

static bool asks_secrecy(const char *name, const char *value)
{
    return fc_audience_asks_secrecy(fc_audience_label_of(fc_span_str(name)), fc_span_str(value));
}

static void values_that_may_mean_secrecy(void **state)
{
    static const char *const rows[][2] = {
        {"Audience", "partners"},
        {"Audience", "Acme GmbH"},
        {"Audience", "all partners"},
        {"Audience", ""},
        {"RESTRICTED", "yes"},
        {"Restricted (yes/no)", "x"},
        {"Restricted y/n", "1"},
        {"Restricted to", "acme"},
        {"Confidential?", "TRUE"},
        {"Members only", "yes"},
        {"Public", "no"},
        {"Public", "no, internal"},
        {"isPublic", "0"},
        {"Not public", "yes"},
        {"Visibility", "none"},
        {"Visibility", "not public"},
        {"for_group", "acme"},
        {"Status", "confidential"},
        {"Groups", "partners"},
        {"Öffentlich", "nein"},
        {"Public cible", "clients"},
        {"Widoczność", "prywatny"},
        {"Εμπιστευτικό", "ναι"},
        {"Публичен", "не"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
        if (!asks_secrecy(rows[i][0], rows[i][1]))
            fail_msg("%s: \"%s\" was accepted", rows[i][0], rows[i][1]);
}

static void harmless_values(void **state)
{
    static const char *const rows[][2] = {
        {"Audience", "Public"},    {"Audience", "no"},         {"Audience", "everyone"},
        {"Restricted", "no"},      {"Restricted", "public"},   {"Private", "FALSE"},
        {"Public", "yes"},         {"Public", "public"},       {"Not public", "no"},
        {"Visible to", "all"},     {"Zielgruppe", "für alle"}, {"Vertraulich", "nein"},
        {"Julkinen", "kyllä"},     {"Ορατότητα", "ΔΗΜΟΣΙΟ"},   {"Status", "draft"},
        {"Groups", "environment"}, {"Age group", "adults"},    {"Public transport", "no"},
        {"Partners", "Acme GmbH"}, {"Per", "month"},           {"", "private"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
        if (asks_secrecy(rows[i][0], rows[i][1]))
            fail_msg("%s: \"%s\" was refused", rows[i][0], rows[i][1]);
}

static void a_long_value_is_in_doubt(void **state)
{
    char value[1024] = "";
    (void)state;
    for (size_t i = 0; i + 1 < sizeof value; i++)
        value[i] = "allAll "[i % 7];
    assert_true(asks_secrecy("Audience", value));
    assert_false(asks_secrecy(value, "private"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(values_that_may_mean_secrecy),
        cmocka_unit_test(harmless_values),
        cmocka_unit_test(a_long_value_is_in_doubt),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
