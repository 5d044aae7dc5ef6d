/* A federation founded by answering questions, or with options; what is there stays. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <time.h>

#include "node/cmd/node/setup/operator_details.h"
#include "store/util/os/file.h"
#include "tests/support/command.h"
#include "tests/support/tempdir.h"

#define FOUND                                                                                      \
    "setup --federation Typed --name 'Nimbus Cloud' --country FR --url https://nimbus.example "

static void an_address_is_a_host_with_or_without_a_port(void **state)
{
    static const struct {
        const char *typed, *endpoint;
    } cases[] = {
        {"node.example.org", "tcp://node.example.org:7400"},
        {"node.example.org:7401", "tcp://node.example.org:7401"},
        {"tcp://node.example.org:7401", "tcp://node.example.org:7401"},
        {"192.0.2.1", "tcp://192.0.2.1:7400"},
        {"[2001:db8::1]", "tcp://[2001:db8::1]:7400"},
        {"[2001:db8::1]:7401", "tcp://[2001:db8::1]:7401"},
        {"", nullptr},
        {"https://node.example.org", nullptr},
        {"node.example.org/x", nullptr},
        {"node.example.org:port", nullptr},
        {"node example", nullptr},
        {"2001:db8::1", nullptr},
    };
    char endpoint[FC_OPERATOR_ENDPOINT_BYTES];
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_int_equal(fc_operator_endpoint(cases[i].typed, endpoint),
                         cases[i].endpoint != nullptr);
        if (cases[i].endpoint)
            assert_string_equal(endpoint, cases[i].endpoint);
    }
}

static void what_is_missing_is_told_by_its_options(void **state)
{
    static const struct command_case cases[] = {
        {"setup", FC_EXIT_USAGE, nullptr,
         "specify --federation, --name, --country, --url, --address"},
        {FOUND, FC_EXIT_USAGE, nullptr, "specify --address"},
        {FOUND "--address 'a b'", FC_EXIT_USAGE, nullptr, "invalid address \"a b\""},
        {FOUND "--address a.example --country fr", FC_EXIT_USAGE, nullptr,
         "invalid country \"fr\""},
        {FOUND "--listen 7400", FC_EXIT_USAGE, nullptr, "invalid endpoint \"7400\""},
        {FOUND "--address a.example founding.fcr", FC_EXIT_MISSING, nullptr,
         "no federation is being founded"},
        {"status", FC_EXIT_MISSING, nullptr, ""},
    };
    COMMANDS_HOLD(*state, cases);
}

static void one_command_founds_and_may_be_given_again(void **state)
{
    struct command_shell *shell = *state;
    static const struct command_case cases[] = {
        {FOUND "--address a.example --quiet", 0, "Typed is founded", nullptr},
        {"charter show", 0, "Nimbus Cloud", nullptr},
        {"participants", 0, "Nimbus Cloud", nullptr},
        {"key list", 0, "governor", nullptr},
    };
    COMMANDS_HOLD(shell, cases);
    assert_int_equal(command_run(shell, nullptr, "key list"), 0);
    char *keys = strdup(shell->out);
    assert_int_equal(command_run(shell, nullptr, "setup --json"), 0);
    assert_non_null(strstr(shell->out, "\"complete\":true"));
    assert_int_equal(command_run(shell, nullptr, "key list"), 0);
    assert_string_equal(shell->out, keys);
    free(keys);
}

static void questions_are_asked_until_they_are_answered(void **state)
{
    static const char *const typed[] = {
        "Typed\n",     "Nimbus Cloud\n",           "france\n",
        "FR\n",        "https://nimbus.example\n", "\n",
        "a.example\n", "Alice Martin\n",           "\n",
        "yes\n",       "correct horse\n",          "correct horse\n",
        nullptr};
    struct command_shell *shell = *state;
    assert_int_equal(command_typed(shell, "setup", typed), 0);
    assert_non_null(strstr(shell->out, "invalid country \"france\""));
    assert_non_null(strstr(shell->out, "Typed is founded"));
    assert_int_equal(command_run(shell, nullptr, "charter show"), 0);
    assert_non_null(strstr(shell->out, "Alice Martin"));
    char *path = tempdir_path(shell->dir, "node/keys/governor-operator.key");
    struct fc_keyfile key;
    assert_int_equal(fc_keyfile_read(path, &key), FC_OK);
    assert_true(key.sealed);
    free(path);
}

static void others_sign_what_one_governor_began(void **state)
{
    static const struct command_case cases[] = {
        {"key new governor --out bruno.key", 0, "", nullptr},
        {"key new governor --out carla.key", 0, "", nullptr},
        {FOUND "--address a.example --governor Bruno,IT,bruno.key --governor Carla,DE,carla.key", 0,
         "needs signatures from 1 more of its governors:\n  ", "as no --key was given"},
        {"setup", 0, "needs signatures from 1 more", nullptr},
        {"status", FC_EXIT_MISSING, nullptr, ""},
        {"cosign node/founding.fcr --key bruno.key --out back.fcr", 0, "fedcat setup back.fcr",
         "3 governors"},
        {"setup bruno.key", FC_EXIT_USAGE, nullptr, "bruno.key: "},
        {"setup back.fcr --quiet", 0, "Typed is founded", nullptr},
        {"charter show", 0, "Carla", nullptr},
        {"participants", 0, "Nimbus Cloud", nullptr},
    };
    COMMANDS_HOLD(*state, cases);
}

/* Where no member's page is reached: a file comes in, and another goes out. */
static void who_got_a_file_joins_and_applies_by_files(void **state)
{
    static const struct command_case cases[] = {
        {"join", FC_EXIT_USAGE, nullptr, "missing argument: a member node's URL"},
        {"join 'https://a b'", FC_EXIT_USAGE, nullptr, "invalid node URL"},
        {"--home hub " FOUND "--address a.example --quiet", 0, "Typed is founded", nullptr},
        {"--home hub bootstrap --quiet --out join.json", 0, nullptr, nullptr},
        {"join join.json", FC_EXIT_MISSING, nullptr, "no node found"},
        {"join join.json --name Alpha", FC_EXIT_USAGE, nullptr, "specify --country, --url"},
        {"join join.json --name Alpha --country FR --url https://alpha.example --federation 12",
         FC_EXIT_USAGE, nullptr, "not a federation id"},
        {"join join.json --name Alpha --country FR --url https://alpha.example --quiet", 0,
         "to a governor", nullptr},
        {"--home hub admit node/application.fcr --key operator --submit --quiet --out a.cert", 0,
         "submitted     yes", nullptr},
        {"submit a.cert", 0, nullptr, "accepted"},
        {"participants", 0, "Alpha", nullptr},
    };
    COMMANDS_HOLD(*state, cases);
}

/* Where a running node answers, from its log. */
static void page_of(const struct command_shell *shell, const char *log, char out[80])
{
    static const char before[] = "answers at ";
    char *path = tempdir_path(shell->dir, log);
    out[0] = 0;
    for (int i = 0; i < 1000 && !out[0]; i++) {
        struct fc_buf text = {};
        const struct timespec pause = {.tv_nsec = 20 * 1000 * 1000};
        nanosleep(&pause, nullptr);
        if (fc_file_read(path, 1 << 20, &text) == FC_OK) {
            fc_buf_append(&text, "", 1);
            const char *at = strstr((const char *)text.data, before);
            if (at && strchr(at, '\n'))
                snprintf(out, 80, "%.*s", (int)strcspn(at + sizeof before - 1, "\n"),
                         at + sizeof before - 1);
        }
        fc_buf_finish(&text);
    }
    free(path);
    assert_true(out[0] != 0);
}

static void who_joins_compares_first_and_is_asked_then(void **state)
{
    struct command_shell *shell = *state;
    static const char *const wrong[] = {"\n", nullptr};
    static const char *const right[] = {"yes\n", "Alpha SARL\n", "FR\n", "https://alpha.example\n",
                                        "\n",    "no\n",         nullptr};
    static const struct command_case found[] = {
        {"--home hub " FOUND "--listen tcp://127.0.0.1:* --quiet", 0, "Typed is founded", nullptr}};
    char page[80], line[100], *log = tempdir_path(shell->dir, "hub.log");
    setenv("no_proxy", "*", 1);
    COMMANDS_HOLD(shell, found);
    pid_t pid = command_start(shell, "--home hub run", log);
    page_of(shell, "hub.log", page);
    snprintf(line, sizeof line, "join %s", page);
    assert_int_equal(command_typed(shell, line, wrong), FC_EXIT_REFUSED);
    assert_non_null(strstr(shell->out, "Typed"));
    assert_non_null(strstr(shell->out, "nothing was created"));
    assert_int_equal(command_typed(shell, line, right), 0);
    assert_non_null(strstr(shell->out, "Submitted to http://127.0.0.1"));
    assert_int_equal(command_run(shell, nullptr, "--home hub applications"), 0);
    assert_non_null(strstr(shell->out, "Alpha SARL"));
    kill(pid, SIGTERM);
    waitpid(pid, nullptr, 0);
    free(log);
}

int main(void)
{
#define EACH(test) cmocka_unit_test_setup_teardown(test, command_setup, command_teardown)
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_address_is_a_host_with_or_without_a_port),
        EACH(what_is_missing_is_told_by_its_options),
        EACH(one_command_founds_and_may_be_given_again),
        EACH(questions_are_asked_until_they_are_answered),
        EACH(others_sign_what_one_governor_began),
        EACH(who_got_a_file_joins_and_applies_by_files),
        EACH(who_joins_compares_first_and_is_asked_then),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
