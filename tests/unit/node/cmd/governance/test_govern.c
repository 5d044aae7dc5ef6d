/* What governors and applicants type, rightly and not, and what stands in their files then. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "node/control/cli/cli.h"
#include "node/os/clock.h"
#include "node/state/home/applications.h"
#include "store/util/os/file.h"
#include "tests/support/command.h"
#include "tests/support/tempdir.h"

static int setup(void **state)
{
    static struct command_shell shell;
    command_shell_init(&shell);
    command_shell_found(&shell);
    command_file(&shell, "offer.json", "{\"id\":\"https://x.example/1\"}");
    *state = &shell;
    return command_run(&shell, nullptr, "publish offer.json");
}

#define FOUND "federation new --out f.fcr --name F --governor "

static void a_federation_has_terms_that_can_be(void **state)
{
    static const struct command_case cases[] = {
        {"federation new", FC_EXIT_USAGE, nullptr, "--name and at least one --governor"},
        {"federation", FC_EXIT_USAGE, nullptr, "missing subcommand: new\n"},
        {"federation old", FC_EXIT_USAGE, nullptr, "unknown subcommand \"old\": expected new\n"},
        {FOUND "'Alice FR,alice.key'", FC_EXIT_USAGE, nullptr,
         "invalid governor \"Alice FR,alice.key\""},
        {FOUND "alice.key", FC_EXIT_USAGE, nullptr, "NAME,COUNTRY,KEY"},
        {FOUND "Alice,France,alice.key", FC_EXIT_USAGE, nullptr,
         "invalid country \"France\": expected two capital letters"},
        {FOUND "Alice,FR,none.key", FC_EXIT_MISSING, nullptr, "governor Alice: key none.key"},
        {FOUND "Alice,FR,node/keys/feed-operator.key", FC_EXIT_USAGE, nullptr,
         "is a feed key, not a governor key"},
        {FOUND "Alice,FR,alice.key --governor Bob,FR,alice.key", FC_EXIT_USAGE, nullptr,
         "Alice and Bob have the same key"},
        {FOUND "Alice,FR,alice.key --quorum 2", FC_EXIT_USAGE, nullptr,
         "invalid quorum of 2 of 1 governors"},
        {FOUND "Alice,FR,alice.key --governor Bob,FR,bruno.key --quorum 1", FC_EXIT_USAGE, nullptr,
         "more than half"},
        {FOUND "Alice,FR,alice.key --admit 2", FC_EXIT_USAGE, nullptr, "2 of 1 governors to admit"},
        {FOUND "Alice,FR,alice.key --heartbeat 6", FC_EXIT_USAGE, nullptr, "'6' is not a duration"},
        {FOUND "Alice,FR,alice.key --quota-bytes '4 GB'", FC_EXIT_USAGE, nullptr, "4 GB"},
        {FOUND "'Alice, of Paris,FR,alice.key' --key alice.key", 0, "complete", nullptr},
        {"show f.fcr", 0, "Alice, of Paris", nullptr},
    };
    COMMANDS_HOLD(*state, cases);
}

#define APPLY "apply --out new.fcr --name New --url https://new.example "

static void an_application_says_what_a_certificate_can(void **state)
{
    struct command_shell *shell = *state;
    static const struct command_case cases[] = {
        {"apply --name New", FC_EXIT_USAGE, nullptr, "--name, --country and --url are required"},
        {APPLY "--country de", FC_EXIT_USAGE, nullptr, "invalid country \"de\""},
        {APPLY "--country DE --endpoint new.example:7400", FC_EXIT_USAGE, nullptr,
         "tcp://HOST:PORT"},
        {APPLY "--country DE --endpoint tcp://x:1 --node-key none", FC_EXIT_USAGE, nullptr,
         "--endpoint cannot be combined with --node-key none"},
        {APPLY "--country DE --federation cert.fcr", FC_EXIT_USAGE, nullptr,
         "cert.fcr contains no charter"},
        {APPLY "--country DE --federation offer.json", FC_EXIT_USAGE, nullptr,
         "not a fedcat record file"},
        {APPLY "--country DE --keys nobody", FC_EXIT_MISSING, nullptr, "feed-nobody.key"},
        {APPLY "--country DE --feed alice.key", FC_EXIT_USAGE, nullptr,
         "is a governor key; a feed key is required"},
        {APPLY "--country DE --participant 40d5", FC_EXIT_USAGE, nullptr, "64 hexadecimal digits"},
        {APPLY "--country DE", 0, "fedcat review new.fcr", nullptr},
    };
    COMMANDS_HOLD(shell, cases);
    /* A directory of that name, where one happens to stand, is not the key. */
    char *path = tempdir_path(shell->dir, "operator");
    assert_int_equal(mkdir(path, 0700), 0);
    free(path);
    COMMANDS_HOLD(shell, cases);
}

static void signatures_gather_in_a_file(void **state)
{
    static const struct command_case cases[] = {
        {"admit cert.fcr", FC_EXIT_USAGE, nullptr, "cert.fcr contains no application"},
        {"admit app.fcr --key 'a b'", FC_EXIT_USAGE, "", "invalid key name \"a b\""},
        {"admit app.fcr --key node/keys/feed-operator.key", FC_EXIT_USAGE, "",
         "a governor key is required"},
        {"admit app.fcr --key alice.key --out one.fcr", 0, "1 of 2", ""},
        {"submit one.fcr", FC_EXIT_REFUSED, nullptr, "not enough valid signatures"},
        {"cosign one.fcr --key alice.key", 0, "1 of 2", ""},
        {"cosign one.fcr --key bruno.key", 0, "2 of 2", ""},
        {"cosign app.fcr --key bruno.key", FC_EXIT_USAGE, nullptr, "fedcat review app.fcr"},
        {"cosign offer.json --key bruno.key", FC_EXIT_USAGE, nullptr, "not a fedcat record file"},
        {"submit app.fcr", FC_EXIT_USAGE, nullptr, "send it to a governor"},
        {"submit none.fcr", FC_EXIT_MISSING, nullptr, "none.fcr"},
        {"submit", FC_EXIT_USAGE, nullptr, "missing argument: the files to submit"},
        {"submit cert.fcr --json", 0, "\"type\":\"certificate\"", nullptr},
        {"log", 0, "admission of Nimbus Cloud (", nullptr},
        {"log --json", 0, "\"certificate\"", nullptr},
        {"show cert.fcr --json", 0, "\"Nimbus Cloud\"", nullptr},
        {"show offer.json", FC_EXIT_USAGE, nullptr, "not a fedcat record file"},
    };
    COMMANDS_HOLD(*state, cases);
}

/* Governors and providers need no node: who has none is told what takes its place. */
static void without_a_node(void **state)
{
    static const struct command_case cases[] = {
        {"review app.fcr --home none", FC_EXIT_MISSING, nullptr, "later records with --records"},
        {"cosign cert.fcr --key alice.key --home none", 0, "(check with --records CHARTER)",
         "certificate of Nimbus Cloud"},
        {"revoke 'Nimbus Cloud' --freeze --reason x --home none", FC_EXIT_MISSING, nullptr,
         "later records with --records"},
        {APPLY "--country DE --home none", FC_EXIT_MISSING, nullptr,
         "id or charter with --federation"},
        {"status --home none", FC_EXIT_MISSING, nullptr,
         "fedcat join, bring back a lost one with fedcat repair, or choose another directory"},
    };
    COMMANDS_HOLD(*state, cases);
}

/* `to` holds what these two hold. */
static void join_files(const struct command_shell *shell, const char *one, const char *other,
                       const char *to)
{
    struct fc_buf bytes = {};
    const char *const names[] = {one, other};
    for (size_t i = 0; i < 2; i++) {
        char *path = tempdir_path(shell->dir, names[i]);
        assert_int_equal(fc_file_read(path, 1 << 20, &bytes), FC_OK);
        free(path);
    }
    char *path = tempdir_path(shell->dir, to);
    assert_int_equal(fc_file_write(path, fc_buf_span(&bytes), 0600, false), FC_OK);
    free(path);
    fc_buf_finish(&bytes);
}

#define HOSTED "apply --node-key none --country FR "

static void each_record_of_a_file_is_handled_and_told(void **state)
{
    struct command_shell *shell = *state;
    static const struct command_case before[] = {
        {"key new feed alpha", 0, "", nullptr},
        {"key new recovery alpha", 0, "", nullptr},
        {"key new feed beta", 0, "", nullptr},
        {"key new recovery beta", 0, "", nullptr},
        {HOSTED "--keys alpha --name Alpha --url https://h.example --out alpha.fcr", 0, "",
         nullptr},
        {HOSTED "--keys beta --name Beta --url https://b.example --out beta.fcr", 0, "", nullptr},
    };
    static const struct command_case admitted[] = {
        {"admit both.fcr --key alice.key --out both.cert", 0,
         "certificate of Alpha (FR)\n  signatures    1 of 2\ncertificate of Beta (FR)\n",
         ": Alpha (FR), https://h.example"},
        {"cosign both.cert --key bruno.key --json", 0, "\"complete\":true", nullptr},
        {"submit both.cert", 0, nullptr, "Alpha (FR): accepted"},
        {"submit both.cert", 0, nullptr, "Beta (FR): accepted"},
        {"participants", 0, "Alpha", nullptr},
        {"participants", 0, "Beta", nullptr},
    };
    static const struct command_case mixed[] = {
        /* what is complete beside it stays as it is */
        {"admit alpha.fcr --key alice.key --quiet --out one.cert", 0, "1 of 2", nullptr},
        {"submit mixed.cert", FC_EXIT_REFUSED, nullptr, "not enough valid signatures"},
        {"submit mixed.cert", FC_EXIT_REFUSED, nullptr, "Beta (FR): accepted"},
        {"cosign mixed.cert --key carla.key --quiet", 0, "2 of 2", nullptr},
        {"submit mixed.cert", 0, nullptr, "Alpha (FR): accepted"},
    };
    COMMANDS_HOLD(shell, before);
    join_files(shell, "alpha.fcr", "beta.fcr", "both.fcr");
    COMMANDS_HOLD(shell, admitted);
    assert_true(command_cases(shell, mixed, 1));
    join_files(shell, "one.cert", "both.cert", "mixed.cert");
    assert_true(command_cases(shell, mixed + 1, sizeof mixed / sizeof mixed[0] - 1));
}

/* As one that came over HTTP. */
static void leave_application(const struct command_shell *shell)
{
    struct fc_buf bytes = {};
    struct fc_home home = {.path = tempdir_path(shell->dir, "node")};
    struct fc_record record;
    char *path = tempdir_path(shell->dir, "app.fcr");
    assert_int_equal(fc_file_read(path, FC_APPLICATION_BYTES_MAX, &bytes), FC_OK);
    assert_int_equal(fc_record_parse(fc_buf_span(&bytes), &record), FC_OK);
    assert_int_equal(
        fc_applications_keep(&home, fc_buf_span(&bytes), &record.hash, fc_clock_wall_ms()), FC_OK);
    fc_buf_finish(&bytes);
    free(home.path);
    free(path);
}

static void applications_wait_for_a_governor(void **state)
{
    struct command_shell *shell = *state;
    static const struct command_case before[] = {
        {"applications", 0, nullptr, nullptr},
        {"applications look", FC_EXIT_USAGE, nullptr,
         "unknown subcommand \"look\": expected list, save or drop"},
        {"applications save", FC_EXIT_USAGE, nullptr, "save requires one id"},
        {"applications drop", FC_EXIT_USAGE, nullptr, "drop requires exactly one of"},
        {"applications list --all", FC_EXIT_USAGE, nullptr, "only valid with drop"},
        {"applications drop --older-than 7", FC_EXIT_USAGE, nullptr, "'7' is not a duration"},
        {"applications save 12345678", FC_EXIT_MISSING, nullptr,
         "no pending application has this id"},
        {"applications save x", FC_EXIT_USAGE, nullptr, "x: invalid or ambiguous application id"},
    };
    static const struct command_case after[] = {
        {"applications --json", 0, "\"Nimbus Cloud\"", nullptr},
        {"applications drop --older-than 1h", 0, nullptr, "0 dropped"},
        {"applications drop --all", 0, nullptr, "1 dropped"},
        {"applications", 0, nullptr, nullptr},
    };
    char line[80];
    COMMANDS_HOLD(shell, before);
    leave_application(shell);
    assert_int_equal(command_run(shell, nullptr, "applications"), 0);
    assert_non_null(strstr(shell->out, "application of Nimbus Cloud (DE)"));
    (void)snprintf(line, sizeof line, "applications save %.12s --out none/app.fcr", shell->out);
    assert_int_equal(command_run(shell, nullptr, line), FC_EXIT_MISSING);
    assert_non_null(strstr(shell->err, "none/app.fcr: not found"));
    COMMANDS_HOLD(shell, after);
}

static void a_charter_is_followed_by_the_next(void **state)
{
    static const struct command_case cases[] = {
        {"charter", FC_EXIT_USAGE, nullptr,
         "missing subcommand: sign, show, rotate, refresh or pin"},
        {"charter show", 0, "Carla", nullptr},
        {"charter pin", FC_EXIT_USAGE, nullptr, "charter pin requires a hash"},
        {"charter pin 12", FC_EXIT_USAGE, nullptr, "12"},
        {"charter sign", FC_EXIT_USAGE, nullptr, ""},
        {"charter sign cert.fcr --key carla.key", FC_EXIT_USAGE, nullptr, "cert.fcr"},
        {"charter rotate --key alice.key --out next.fcr", 0,
         "1 of 2, and 1 of 2 previous governors", "partly signed"},
        {"submit next.fcr", FC_EXIT_REFUSED, nullptr, "not enough valid signatures"},
        {"charter sign next.fcr --key bruno.key", 0, "2 of 2", ""},
        {"submit next.fcr", 0, nullptr, "accepted"},
        {"charter show", 0, "charter 2 of Test", nullptr},
    };
    COMMANDS_HOLD(*state, cases);
}

static void what_was_admitted_is_taken_back(void **state)
{
    static const struct command_case cases[] = {
        {"takedown 'Nimbus Cloud'", FC_EXIT_USAGE, nullptr, ""},
        {"takedown 'Nimbus Cloud' https://x.example/2", FC_EXIT_MISSING, nullptr,
         "https://x.example/2"},
        {"takedown 'Nimbus Cloud' https://x.example/1 --key alice.key --key bruno.key --submit "
         "--out down.fcr",
         0, "2 of 2", ""},
        {"get https://x.example/1", FC_EXIT_MISSING, nullptr, "taken down"},
        {"revoke", FC_EXIT_USAGE, nullptr, "missing argument: a participant's id"},
        {"revoke 'Nimbus Cloud' --last-valid 1.99 --key alice.key", FC_EXIT_USAGE, "",
         "the newest version on this node is 1.1"},
        {"revoke Nimbus", FC_EXIT_MISSING, nullptr, "no participant is named \"Nimbus\""},
        {"revoke 'Nimbus Cloud' --key alice.key --key bruno.key --submit --out gone.fcr", 0,
         "2 of 2", ""},
        {"participants", 0, "frozen", nullptr},
        {"publish offer.json", FC_EXIT_REFUSED, "", "revoked"},
    };
    COMMANDS_HOLD(*state, cases);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_federation_has_terms_that_can_be),
        cmocka_unit_test(an_application_says_what_a_certificate_can),
        cmocka_unit_test(signatures_gather_in_a_file),
        cmocka_unit_test(without_a_node),
        cmocka_unit_test(each_record_of_a_file_is_handled_and_told),
        cmocka_unit_test(applications_wait_for_a_governor),
        cmocka_unit_test(a_charter_is_followed_by_the_next),
        cmocka_unit_test(what_was_admitted_is_taken_back),
    };
    return cmocka_run_group_tests(tests, setup, command_teardown);
}
