/* Many participants of one node, from a table: all or none, and later what is new. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "node/governance/hosted_csv.h"
#include "tests/support/command.h"

static void keys_are_named_after_the_address(void **state)
{
    static const char *const cases[][2] = {
        {"https://alpha.example", "alpha.example"},
        {"https://Alpha.example/fr/", "alpha.example-fr"},
        {"did:web:alpha.example", "did-web-alpha.example"},
        {"https://", ""},
        {"...", ""},
        {"https://registry.example/participants/a-name-that-is-much-too-long-for-a-file/1",
         "registry.example-participants-a-name-that-is-much-t"},
    };
    char one[FC_HOME_NAME_BYTES_MAX + 1], other[FC_HOME_NAME_BYTES_MAX + 1];
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        fc_hosted_key(cases[i][0], one);
        assert_memory_equal(one, cases[i][1], strlen(cases[i][1]));
        assert_true(!one[0] || fc_home_name_fits(one));
    }
    fc_hosted_key("https://registry.example/participants/a-name-that-is-much-too-long-for-a-file/2",
                  other);
    assert_string_not_equal(one, other);
}

static void faults_are_told_by_row_and_column(void **state)
{
    struct command_shell *shell = *state;
    static const struct command_case cases[] = {
        {"host", FC_EXIT_USAGE, nullptr, "missing argument: the CSV file"},
        {"host none.csv", FC_EXIT_MISSING, nullptr, "none.csv"},
        {"host head.csv", FC_EXIT_USAGE, nullptr, "has no column \"url\""},
        {"host open.csv", FC_EXIT_USAGE, nullptr,
         "open.csv: row 2: a quotation mark is not closed"},
        {"host bad.csv", FC_EXIT_USAGE, nullptr, "bad.csv: row 3, column A (name): is empty"},
        {"host bad.csv", FC_EXIT_USAGE, nullptr, "row 4, column C (country): must be a country"},
        {"host bad.csv", FC_EXIT_USAGE, nullptr, "row 5, column B (url): duplicate of row 2"},
        {"host bad.csv", FC_EXIT_USAGE, nullptr,
         "row 6, column B (url): already a participant, with"},
        {"host bad.csv", FC_EXIT_USAGE, nullptr, "4 errors; nothing was created"},
        {"host bare.csv", FC_EXIT_USAGE, nullptr,
         "row 2, column C (url): must start with https://"},
    };
    command_file(shell, "head.csv", "name;country\nAlpha;FR\n");
    command_file(shell, "bare.csv", "name;country;url\nAlpha;FR;www.alpha.example\n");
    command_file(shell, "open.csv", "name;country;url\n\"Alpha;FR;x\n");
    command_file(shell, "bad.csv",
                 "name;url;country\nAlpha;https://alpha.example;FR\n;https://b.example;FR\n"
                 "Gamma;https://c.example;Atlantis\nDelta;https://alpha.example;FR\n"
                 "Nimbus;https://nimbus.example;DE\n");
    COMMANDS_HOLD(shell, cases);
    assert_int_equal(command_run(shell, nullptr, "key list"), 0);
    assert_null(strstr(shell->out, "alpha"));
}

static void a_table_is_admitted_and_grows(void **state)
{
    struct command_shell *shell = *state;
    static const struct command_case first[] = {
        {"host all.csv", 0, "2 applying, 0 already admitted", nullptr},
        {"review applications.fcr --key alice.key --key bruno.key --yes", 0,
         "2 complete and submitted", nullptr},
        {"participants", 0, "M\u00fcller GmbH", nullptr},
        {"host all.csv --out none.fcr", 0, "0 applying, 2 already admitted", nullptr},
        {"publish offer.json --as alpha.example", 0, "Alpha SARL: 1 published", nullptr},
    };
    static const struct command_case later[] = {
        {"host all.csv --json", 0, "\"keys\":\"c.example\",\"member\":false", nullptr},
        {"review applications.fcr --key alice.key --quiet", 0, "1 to review", nullptr},
    };
    command_file(shell, "offer.json",
                 "{\"id\":\"https://x.example/1\",\"type\":\"Service\",\"name\":\"One\"}");
    command_file(shell, "all.csv",
                 "\xef\xbb\xbfName;Country;URL;Note\r\n\"Alpha SARL\";FR;https://alpha.example;"
                 "\"two\r\nlines\"\r\nM\u00fcller GmbH;DE;https://b.example;\r\n");
    COMMANDS_HOLD(shell, first);
    command_file(shell, "all.csv",
                 "Raison sociale,Pays,Site internet\nAlpha SARL,FR,https://alpha.example\n"
                 "M\u00fcller GmbH,DE,https://b.example\nGamma,IT,https://c.example\n");
    COMMANDS_HOLD(shell, later);
}

int main(void)
{
#define EACH(test) cmocka_unit_test_setup_teardown(test, command_setup_founded, command_teardown)
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(keys_are_named_after_the_address),
        EACH(faults_are_told_by_row_and_column),
        EACH(a_table_is_admitted_and_grows),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
