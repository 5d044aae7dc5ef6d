/* Passphrases typed at a terminal, and read from files as editors save them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "node/control/cli/cli.h"
#include "tests/support/command.h"
#include "tests/support/tempdir.h"

#define MAKE "key new governor --seal --out "
#define USE                                                                                        \
    "federation new --name F --governor Alice,FR,a.key --out f.fcr --key a.key --passphrase-file "

static void typed_at_a_terminal(void **state)
{
    struct command_shell *shell = *state;
    static const char *const twice[] = {"secret\n", "secret\n", nullptr};
    static const char *const other[] = {"secret\n", "secert\n", nullptr};
    static const char *const empty[] = {"\n", "\n", "\n", nullptr};
    static const char *const late[] = {"\n", "secret\n", "secret\n", nullptr};
    static const struct command_case cases[] = {
        {"key show a.key", 0, "sealed", nullptr},
        {"key show b.key", FC_EXIT_MISSING, nullptr, "not found"},
        {USE "right.txt", 0, "complete", nullptr},
        {USE "wrong.txt", FC_EXIT_FAILED, nullptr, "a.key: wrong passphrase in wrong.txt"},
    };
    assert_int_equal(command_typed(shell, MAKE "a.key", twice), 0);
    assert_int_equal(command_typed(shell, MAKE "late.key", late), 0);
    assert_null(strstr(shell->out, "secret")); /* nobody sees it */
    assert_int_equal(command_typed(shell, MAKE "b.key", other), FC_EXIT_FAILED);
    assert_non_null(strstr(shell->out, "the passphrases do not match"));
    assert_int_equal(command_typed(shell, MAKE "b.key", empty), FC_EXIT_FAILED);
    assert_non_null(strstr(shell->out, "must not be empty"));
    command_file(shell, "right.txt", "secret\n");
    command_file(shell, "wrong.txt", "Secret\n");
    COMMANDS_HOLD(shell, cases);
}

/* Another passphrase for a key: the old one is looked at first, and each fault is told as it is. */
static void sealed_anew(void **state)
{
    struct command_shell *shell = *state;
    static const struct {
        const char *typed[5];
        int status;
        const char *says;
    } cases[] = {
        {{"secert\n"}, FC_EXIT_FAILED, "a.key: wrong passphrase"},
        {{"secret\n", "next\n", "nxet\n"}, FC_EXIT_FAILED, "do not match"},
        {{"secret\n", "\n", "\n", "\n"}, FC_EXIT_FAILED, "must not be empty"},
        {{"secret\n", "next\n", "next\n"}, 0, nullptr},
        {{"secret\n"}, FC_EXIT_FAILED, "a.key: wrong passphrase"},
    };
    command_file(shell, "secret.txt", "secret\n");
    assert_int_equal(command_run(shell, nullptr, MAKE "a.key --passphrase-file secret.txt"), 0);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_int_equal(command_typed(shell, "key seal a.key", cases[i].typed), cases[i].status);
        if (cases[i].says)
            assert_non_null(strstr(shell->out, cases[i].says));
    }
}

/* Whoever gives up gets back a terminal that shows what he types. */
static void given_up(void **state)
{
    static const char *const interrupt[] = {"\x03", nullptr}, *const later[] = {"secret\n", "\x03",
                                                                                nullptr};
    assert_int_equal(command_typed(*state, MAKE "c.key", interrupt), 128 + SIGINT);
    assert_int_equal(command_typed(*state, MAKE "c.key", later), 128 + SIGINT);
    assert_int_equal(command_run(*state, nullptr, "key show c.key"), FC_EXIT_MISSING);
}

/* The same passphrase however its line ends. */
static void from_a_file(void **state)
{
    static const char *const texts[] = {"secret", "secret\n", "secret\r\n", "secret\nmore\n"};
    command_file(*state, "first.txt", "secret\n");
    assert_int_equal(command_run(*state, nullptr, MAKE "a.key --passphrase-file first.txt"), 0);
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        command_file(*state, "again.txt", texts[i]);
        assert_int_equal(command_run(*state, nullptr, USE "again.txt"), 0);
    }
    static const struct command_case cases[] = {
        {MAKE "b.key --passphrase-file empty.txt", FC_EXIT_FAILED, nullptr,
         "passphrase file empty.txt is empty"},
        {MAKE "b.key --passphrase-file none.txt", FC_EXIT_MISSING, nullptr, "none.txt: not found"},
        {MAKE "b.key --passphrase-file open.txt", FC_EXIT_FAILED, nullptr,
         "open.txt: file permissions"},
        {USE "open.txt", FC_EXIT_FAILED, nullptr, "passphrase file open.txt: file permissions"},
        {MAKE "b.key", FC_EXIT_FAILED, nullptr, "--passphrase-file"},
    };
    char *open_to_all = tempdir_path(((struct command_shell *)*state)->dir, "open.txt");
    command_file(*state, "empty.txt", "\n");
    command_file(*state, "open.txt", "secret\n");
    assert_int_equal(chmod(open_to_all, 0644), 0);
    free(open_to_all);
    COMMANDS_HOLD(*state, cases);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(typed_at_a_terminal, command_setup, command_teardown),
        cmocka_unit_test_setup_teardown(sealed_anew, command_setup, command_teardown),
        cmocka_unit_test_setup_teardown(given_up, command_setup, command_teardown),
        cmocka_unit_test_setup_teardown(from_a_file, command_setup, command_teardown),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
