/* A running node as its operator meets it: what he typed in its configuration, a second one beside
 * it, commands that go through it, its log. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>

#include "node/control/cli/cli.h"
#include "store/util/os/file.h"
#include "tests/support/command.h"
#include "tests/support/lose_row.h"
#include "tests/support/running.h"
#include "tests/support/tempdir.h"

static void commands_go_through_it(void **state)
{
    struct running *node = *state;
    static const struct command_case cases[] = {
        {"run", FC_EXIT_BUSY, nullptr, "in use by another process"},
        {"status", 0, "no peers", nullptr},
        {"peers --json", 0, "[]", nullptr},
        {"digest", 0, "1 entries", nullptr},
        {"get https://x.example/1", 0, "{\"id\":\"https://x.example/1\",\"type\":\"x\"}", nullptr},
        {"set-status ended https://x.example/1", 0, "1 changed", nullptr},
        {"search state:ended", 0, "1 of 1 entries", nullptr},
        {"verify", 0, "sound", nullptr},
        {"backup copy", 0, nullptr, "keys, counters and tokens are not included"},
        {"restore copy --force", FC_EXIT_BUSY, nullptr, "the node is running; stop it first"},
        {"restore copy --home other", 0, nullptr, "1 entries in 1 feeds restored"},
    };
    static const struct running_case seen[] = {
        {"GET /v1/participants/@/entries/#/meta", nullptr, nullptr, 200, "\"status\":\"ended\""},
    };
    COMMANDS_HOLD(&node->shell, cases);
    RUNNING_HOLDS(node, seen);
}

static void a_node_that_was_killed_runs_again(void **state)
{
    struct running *node = *state;
    static const struct running_case cases[] = {
        {"GET /v1/participants/@/entries/#", nullptr, nullptr, 200, "\"type\":\"x\""},
    };
    int status;
    assert_int_equal(kill(node->pid, SIGKILL), 0);
    assert_int_equal(waitpid(node->pid, &status, 0), node->pid);
    assert_int_equal(command_run(&node->shell, nullptr, "status"), 0);
    assert_non_null(strstr(node->shell.out, "not running"));
    running_start(node, "run --log-format json");
    RUNNING_HOLDS(node, cases);
    /* each line of its log is an object of JSON */
    char *path = tempdir_path(node->shell.dir, "log");
    struct fc_buf text = {};
    assert_int_equal(fc_file_read(path, 1 << 20, &text), FC_OK);
    fc_buf_append(&text, "", 1);
    assert_int_equal(text.data[0], '{');
    assert_non_null(strstr((char *)text.data, "\"level\":\"info\",\"text\":\"answers at http://"));
    fc_buf_finish(&text);
    free(path);
}

static void restart_with_lost_rows(struct running *node)
{
    int status;
    assert_int_equal(kill(node->pid, SIGTERM), 0);
    assert_int_equal(waitpid(node->pid, &status, 0), node->pid);
    lose_first_row(&node->shell, FC_TABLE_BYVER);
    lose_first_row(&node->shell, FC_TABLE_SUBJECT);
    running_start(node, "run");
}

/* A part at a time: a check says which, and the node does them one after another. */
static void what_a_disk_lost_is_mended_while_it_runs(void **state)
{
    struct running *node = *state;
    static const struct command_case cases[] = {
        {"verify --repair", 0, "all rebuilt", ""},
        {"verify", 0, "sound", nullptr},
        {"search state:ended", 0, "1 of 1 entries", nullptr},
        {"set-status active https://x.example/1", 0, "1 changed", nullptr},
    };
    restart_with_lost_rows(node);
    COMMANDS_HOLD(&node->shell, cases);

    /* Once a check has found damage, the node starts to heal it. So only the first command after
     * the loss is sure to see it. */
    restart_with_lost_rows(node);
    assert_int_equal(command_run(&node->shell, nullptr, "verify"), FC_EXIT_FAILED);
    assert_non_null(strstr(node->shell.out, "run fedcat repair"));
    assert_non_null(strstr(node->shell.out, " (Nimbus Cloud)\n"));
}

static void a_mistake_in_its_configuration_is_named(void **state)
{
    static const struct {
        const char *text, *says;
    } rows[] = {
        {"listen: []\nfoo: 1\n", "fedcat.yaml: line 2"},
        {"listen: [localhost:7400]\n", "line 1"},
        {"listen:\n\t- 'tcp://127.0.0.1:*'\n", "line 2"},
        {"log:\n  level: loud\n", "line 2"},
        {"peers_max: many\n", "line 1"},
        {"http:\n  listen: '127.0.0.1'\n", "line 2"},
        {"listen: ['tcp://127.0.0.1:*'\n", "line "},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        const struct command_case one = {"run", FC_EXIT_USAGE, nullptr, rows[i].says};
        command_file(*state, "node/fedcat.yaml", rows[i].text);
        assert_true(command_cases(*state, &one, 1));
    }
    static const struct command_case cases[] = {
        {"run --log-format xml", FC_EXIT_USAGE, nullptr, "text or json"},
        {"run --log-level loud", FC_EXIT_USAGE, nullptr, "error, warning, info or debug"},
    };
    command_file(*state, "node/fedcat.yaml", "listen: []\n");
    COMMANDS_HOLD(*state, cases);
}

int main(void)
{
    const struct CMUnitTest running[] = {
        cmocka_unit_test(commands_go_through_it),
        cmocka_unit_test(a_node_that_was_killed_runs_again),
        cmocka_unit_test(what_a_disk_lost_is_mended_while_it_runs),
    };
    const struct CMUnitTest stopped[] = {
        cmocka_unit_test(a_mistake_in_its_configuration_is_named),
    };
    int failed = cmocka_run_group_tests(running, running_setup, running_teardown);
    return failed + cmocka_run_group_tests(stopped, command_setup_founded, command_teardown);
}
