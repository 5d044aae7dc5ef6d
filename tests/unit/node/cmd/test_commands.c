/* Commands as people type them, rightly and not: what they print, and with which status they end.
 * The node does not run. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/cmd/commands.h"
#include "tests/support/command.h"
#include "tests/support/lose_row.h"

static int setup_founded(void **state)
{
    command_setup(state);
    command_shell_found(*state);
    command_file(*state, "offer.json", "{\"id\":\"https://x.example/1\",\"price\":19.99}");
    return command_run(*state, nullptr, "publish offer.json");
}

/* -- before there is a node -------------------------------------------------------------------- */

static void each_command_helps(void **state)
{
    for (const struct fc_command_entry *at = fc_commands; at->command; at++) {
        char line[64];
        snprintf(line, sizeof line, "%s --help", at->command->name);
        const struct command_case one = {line, 0, "\nExample:\n", nullptr};
        assert_true(command_cases(*state, &one, 1));
    }
}

static void help_is_given_however_it_is_asked_for(void **state)
{
    static const struct command_case cases[] = {
        {"", FC_EXIT_USAGE, nullptr, "Usage: fedcat COMMAND"},
        {"help", 0, "Usage: fedcat COMMAND", nullptr},
        {"-h", 0, "Usage: fedcat COMMAND", nullptr},
        {"help status", 0, "Usage: fedcat status", nullptr},
        {"help --all", 0, "\n  cosign ", nullptr},
        {"help pubish", FC_EXIT_USAGE, nullptr, "unknown command \"pubish\""},
        {"status -h", 0, "Usage: fedcat status", nullptr},
        {"--version", 0, "fedcat ", nullptr},
        {"pubish offer.json", FC_EXIT_USAGE, nullptr, "unknown command \"pubish\""},
        {"set status x", FC_EXIT_USAGE, nullptr, "unknown command \"set\""},
        {"status --jsn", FC_EXIT_USAGE, nullptr, "--jsn"},
        {"manual", 0, ".SH EXIT STATUS", nullptr},
        {"manual", 0, "\\-\\-facets\\fR[=\\fILIST\\fR]\n", nullptr},
        {"manual", 0, "\n.PP\nTo join an existing federation", nullptr},
        {"help filters", 0, "or 4..16\n    Example: vcpu:>=8\n", nullptr},
    };
    COMMANDS_HOLD(*state, cases);
}

static void a_mistyped_name_gets_the_nearest(void **state)
{
    static const struct command_case cases[] = {
        {"serach", FC_EXIT_USAGE, nullptr, "unknown command \"serach\"; did you mean search?"},
        {"stauts", FC_EXIT_USAGE, nullptr, "did you mean status?"},
        {"logs", FC_EXIT_USAGE, nullptr, "did you mean log?"},
        {"hlep", FC_EXIT_USAGE, nullptr, "did you mean help?"},
        {"--verison", FC_EXIT_USAGE, nullptr, "did you mean --version?"},
        {"help pubish", FC_EXIT_USAGE, nullptr, "did you mean publish?"},
        {"--home x Search", FC_EXIT_USAGE, nullptr, "did you mean search?"},
        {"earthquake", FC_EXIT_USAGE, nullptr, "\"earthquake\"; see fedcat help --all\n"},
        {"source lsit", FC_EXIT_USAGE, nullptr, "did you mean list?"},
        {"rules issuer remvoe x", FC_EXIT_USAGE, nullptr, "did you mean remove?"},
        {"key earthquake", FC_EXIT_USAGE, nullptr, "list or export\n"},
        {"status --jsn", FC_EXIT_USAGE, nullptr,
         "unrecognized option '--jsn'; did you mean --json?"},
        {"search --js x --limti=3", FC_EXIT_USAGE, nullptr, "did you mean --limit?"},
        {"status --hlep", FC_EXIT_USAGE, nullptr, "did you mean --help?"},
        {"status --earthquake", FC_EXIT_USAGE, nullptr, "unrecognized option '--earthquake'\n"},
        /* These are no options, or come too late to matter. */
        {"status --hom --jsn", FC_EXIT_MISSING, nullptr, "fedcat setup"},
        {"get x -qo --jsn", FC_EXIT_MISSING, nullptr, "fedcat setup"},
        {"search -- --jsn", FC_EXIT_MISSING, nullptr, "fedcat setup"},
        {"status --help --jsn", 0, "Usage: fedcat status", nullptr},
        {"status -h --jsn", 0, "Usage: fedcat status", nullptr},
    };
    COMMANDS_HOLD(*state, cases);
}

static void completion_knows_what_may_follow(void **state)
{
    static const struct command_case cases[] = {
        {"completion", 0, "complete -F _fedcat fedcat", nullptr},
        {"completion zhs", FC_EXIT_USAGE, nullptr, "did you mean zsh?"},
        {"completion zsh x", FC_EXIT_USAGE, nullptr, "zsh takes no argument"},
        {"completion words", FC_EXIT_USAGE, nullptr, "missing argument"},
        {"completion words -- set-", 0, "set-status\n", nullptr},
        {"completion words -- --home x sour", 0, "source\n", nullptr},
        {"completion words -- --home = x source --json re", 0, "report\nresume\nremove\n", nullptr},
        {"completion words -- applications ''", 0, "list\nsave\ndrop\n", nullptr},
        {"completion words -- rules mirror ''", 0, "add\nremove\nlist\n", nullptr},
        {"completion words -- help se", 0, "search\n", nullptr},
        {"completion words -- search gpu vc", 0, "vcpu:\n", nullptr},
        {"completion words -- search --interpret vc", 0, "vcpu:\n", nullptr},
        {"completion words -- search --li", 0, "--limit\n", nullptr},
        {"completion words -- search provider : vc", 0, nullptr, nullptr},
        {"completion words -- key show ''", FC_EXIT_MISSING, nullptr, nullptr},
        {"completion words -- search --home vc", FC_EXIT_MISSING, nullptr, nullptr},
        {"completion words -- publish ''", FC_EXIT_MISSING, nullptr, nullptr},
        {"completion words -- earthquake ''", FC_EXIT_MISSING, nullptr, nullptr},
    };
    COMMANDS_HOLD(*state, cases);
}

/* The table of subcommands must name all that the command accepts. */
static void each_subcommand_is_completed(void **state)
{
    struct command_shell *shell = *state;
    for (const struct fc_command_entry *at = fc_commands; at->command; at++) {
        char line[200], expected[200];
        if (!at->command->subcommands)
            continue;
        snprintf(line, sizeof line, "%s earthquake", at->command->name);
        assert_int_equal(command_run(shell, nullptr, line), FC_EXIT_USAGE);
        const char *list = strstr(shell->err, "expected ");
        assert_non_null(list);
        assert_int_equal(sscanf(list, "expected %199[^\n]", expected), 1);
        snprintf(line, sizeof line, "completion words -- %s ''", at->command->name);
        assert_int_equal(command_run(shell, nullptr, line), 0);
        for (const char *word = strtok(expected, ", "); word; word = strtok(nullptr, ", "))
            if (strcmp(word, "or") != 0 && !strstr(shell->out, word))
                fail_msg("%s %s is not completed", at->command->name, word);
    }
}

static void help_of_a_subcommand_has_only_its_options(void **state)
{
    struct command_shell *shell = *state;
    static const char *const ways[] = {"help source add", "source add --help",
                                       "source --home x -h add https://data.example/"};
    for (size_t i = 0; i < sizeof ways / sizeof ways[0]; i++) {
        assert_int_equal(command_run(shell, nullptr, ways[i]), 0);
        assert_non_null(strstr(shell->out, "--every"));
        assert_null(strstr(shell->out, "--anew"));
        assert_null(strstr(shell->out, "With add"));
        assert_non_null(strstr(shell->out, "\nCommon options: --home=DIR --json --quiet "));
    }
    assert_int_equal(command_run(shell, nullptr, "help rules issuer"), 0);
    assert_non_null(strstr(shell->out, "issuer remove ISSUER"));
    assert_null(strstr(shell->out, "--max-age"));
    assert_int_equal(command_run(shell, nullptr, "help rules issuer list"), 0);
    assert_null(strstr(shell->out, "--scheme"));
    assert_int_equal(command_run(shell, nullptr, "help source"), 0);
    assert_non_null(strstr(shell->out, "--anew"));
}

static bool lists_option(const struct fc_subcommand *subcommand, const char *name)
{
    for (struct fc_span rest = fc_span_str(subcommand->options); rest.len > 0;)
        if (fc_span_eq(fc_span_take(&rest, ' '), fc_span_str(name)))
            return true;
    return false;
}

static void subcommands_list_each_option_and_no_other(void **)
{
    for (const struct fc_command_entry *at = fc_commands; at->command; at++) {
        const struct fc_command *command = at->command;
        size_t names = 0, known = 0;
        if (!command->subcommands)
            continue;
        for (const struct fc_option *option = command->options; option->kind; option++) {
            const size_t before = known;
            for (const struct fc_subcommand *it = command->subcommands; it->form; it++)
                known += option->name && lists_option(it, option->name);
            if (option->name && !(option->flags & OPTION_HIDDEN) && known == before)
                fail_msg("no subcommand of %s lists --%s", command->name, option->name);
        }
        for (const struct fc_subcommand *it = command->subcommands; it->form; it++)
            for (struct fc_span rest = fc_span_str(it->options); rest.len > 0; names++)
                (void)fc_span_take(&rest, ' ');
        if (names != known)
            fail_msg("a subcommand of %s lists an unknown option", command->name);
    }
}

static void without_a_node_it_is_said_what_makes_one(void **state)
{
    static const char *const lines[] = {
        "list",   "get x",       "status",   "search x", "history x", "verify",
        "digest", "peers",       "prove x",  "reindex",  "export",    "participants",
        "log",    "backup copy", "delete x", "revoke x", "bootstrap",
    };
    for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++) {
        const struct command_case one = {lines[i], FC_EXIT_MISSING, nullptr,
                                         "create one with fedcat setup or fedcat join"};
        assert_true(command_cases(*state, &one, 1));
    }
}

static void keys_are_made_shown_and_kept(void **state)
{
    static const struct command_case cases[] = {
        {"key list", 0, nullptr, nullptr},
        {"key", FC_EXIT_USAGE, nullptr, "missing subcommand: new, show, seal, list or export"},
        {"key new", FC_EXIT_USAGE, nullptr, "new requires a key kind"},
        {"key new boss alice", FC_EXIT_USAGE, nullptr, "governor, feed, recovery or node"},
        {"key new governor", FC_EXIT_USAGE, nullptr, "a governor key needs a name"},
        {"key new governor 'alice b'", FC_EXIT_USAGE, nullptr, "invalid key name \"alice b\""},
        {"key new governor alice", 0, "keys/governor-alice.key", nullptr},
        {"key new governor alice", FC_EXIT_FAILED, nullptr, "the key already exists"},
        {"key new feed --out feed.key --json", 0, "\"kind\":\"feed\"", nullptr},
        {"key show feed.key", 0, "feed ", nullptr},
        {"key show none.key", FC_EXIT_MISSING, nullptr, "none.key: not found"},
        {"key list", 0, "governor ", nullptr},
        {"init --operator 'my company'", FC_EXIT_USAGE, nullptr, "invalid key name \"my company\""},
    };
    COMMANDS_HOLD(*state, cases);
}

static void a_node_is_made_once(void **state)
{
    struct command_shell *shell = *state;
    static const struct command_case cases[] = {
        {"init --listen localhost:7400", FC_EXIT_USAGE, nullptr,
         "not an endpoint, such as tcp://host:7400"},
        {"init --listen tcp://127.0.0.1:* --region DE --quiet", 0, "recovery_key", nullptr},
        {"run", FC_EXIT_MISSING, nullptr, "has not joined a federation yet"},
        {"join none.fcr", FC_EXIT_MISSING, nullptr, "none.fcr"},
    };
    COMMANDS_HOLD(shell, cases);
    char *first = shell->out;
    shell->out = nullptr;
    assert_int_equal(command_run(shell, nullptr, "key list"), 0);
    free(first);
    first = shell->out;
    shell->out = nullptr;
    assert_int_equal(command_run(shell, nullptr, "init"), 0);
    assert_non_null(strstr(shell->err, "already exists and was not changed"));
    assert_int_equal(command_run(shell, nullptr, "key list"), 0);
    assert_string_equal(shell->out, first);
    free(first);
}

static void tokens_are_for_who_has_a_name(void **state)
{
    static const struct command_case cases[] = {
        {"token list", 0, nullptr, nullptr},
        {"token new", FC_EXIT_USAGE, nullptr, "require a token name"},
        {"token list shop", FC_EXIT_USAGE, nullptr, "list takes no argument"},
        {"token new shop", FC_EXIT_USAGE, nullptr, "--participant WHO or --any"},
        {"token new shop --any --participant x", FC_EXIT_USAGE, nullptr,
         "--participant WHO or --any"},
        {"token new shop --any", FC_EXIT_MISSING, nullptr, "create one with fedcat init"},
        {"init", 0, "", ""},
        {"token new 'a b' --any", FC_EXIT_USAGE, nullptr, "invalid token name \"a b\""},
        {"token new shop --any", 0, "fedcat_", "cannot show it again"},
        {"token new shop --any", FC_EXIT_USAGE, nullptr, "revoke it first"},
        {"token new other --any --json", 0, "\"token\":\"fedcat_", nullptr},
        {"token list", 0, "shop  ", nullptr},
        {"token list --json", 0, "{\"name\":\"other\",\"participant\":null,", nullptr},
        {"token revoke shop", 0, nullptr, nullptr},
        {"token revoke shop", FC_EXIT_MISSING, nullptr, "no token named \"shop\""},
    };
    COMMANDS_HOLD(*state, cases);
}

/* -- with entries ------------------------------------------------------------------------------ */

static void an_entry_is_found_and_shown(void **state)
{
    static const struct command_case cases[] = {
        {"get https://x.example/1", 0, "{\"id\":\"https://x.example/1\",\"price\":19.99}", nullptr},
        {"get https://x.example/1 --json", 0,
         "\"document\":{\"id\":\"https://x.example/1\",\"price\":19.99}", nullptr},
        {"get https://x.example/1 --about", 0, "unsigned", nullptr},
        {"get https://x.example/1 --out copy.json", 0, nullptr, nullptr},
        {"get https://x.example/1 --out none/copy.json", FC_EXIT_MISSING, nullptr,
         "none/copy.json"},
        {"get https://x.example/1 --participant 'Nimbus Cloud'", 0, "19.99", nullptr},
        {"get https://x.example/1 --participant Nimbus", FC_EXIT_MISSING, nullptr,
         "no participant is named \"Nimbus\""},
        {"get https://x.example/2", FC_EXIT_MISSING, nullptr, "https://x.example/2: "},
        {"get https://x.example/1 https://x.example/2", FC_EXIT_USAGE, nullptr,
         "unexpected argument"},
        {"get", FC_EXIT_USAGE, nullptr, "missing argument: the entry's key"},
        {"list", 0, "https://x.example/1", nullptr},
        {"list --long --participant 'Nimbus Cloud'", 0, "unsigned", nullptr},
        {"list --long --json", 0, "\"signature\":{\"state\":\"unsigned\"", nullptr},
        {"list --prefix https://y --json", 0, nullptr, nullptr},
        {"list --prefix https://x.example/12 --json", 0, nullptr, nullptr},
        {"list --status ended --json", 0, nullptr, nullptr},
        {"list --status gone", FC_EXIT_USAGE, nullptr, "unknown status \"gone\""},
        {"participants", 0, "Nimbus Cloud ", nullptr},
        {"participants --json", 0, "\"state\":\"ok\"", nullptr},
        {"history 'Nimbus Cloud' --count 1", 0, "1.1 ", nullptr},
        {"history 'Nimbus Cloud' --json", 0, "https://x.example/1", nullptr},
        {"history 'Nimbus Cloud' --count 0", FC_EXIT_USAGE, nullptr, "--count must be at least 1"},
        {"history", FC_EXIT_USAGE, nullptr, "missing argument: a participant's id"},
        {"status", 0, "not running", nullptr},
        {"status --json", 0, "\"entries\":1", nullptr},
        {"peers", FC_EXIT_BUSY, nullptr, "is not running"},
        {"digest", 0, "1 feeds  1 entries", nullptr},
        {"digest --json", 0, "\"entries\":1", nullptr},
        {"verify", 0, "sound", nullptr},
        {"reindex", 0, "", ""},
    };
    COMMANDS_HOLD(*state, cases);
}

static void searching_from_a_shell(void **state)
{
    static const struct command_case cases[] = {
        {"search example", 0, "1 of 1 entries", nullptr},
        {"search --limit 0", 0, "1 of 1 entries", nullptr},
        {"search example --facets=state", 0, "state  active 1", nullptr},
        {"search --json nothing", 0, "\"total\":0", nullptr},
        {"search --limit many", FC_EXIT_USAGE, nullptr, "must be a number from 0 to 200"},
        {"search --facets=colour", FC_EXIT_USAGE, nullptr, "the facets are"},
        {"search example -beta", FC_EXIT_USAGE, nullptr, "put -- before the words"},
        {"search -- example -beta", 0, "1 of 1 entries", nullptr},
        {"search --next nonsense", FC_EXIT_USAGE, nullptr, "invalid search cursor"},
    };
    COMMANDS_HOLD(*state, cases);
}

static void a_proof_is_checked_anywhere(void **state)
{
    struct command_shell *shell = *state;
    static const struct command_case cases[] = {
        {"prove https://x.example/1 --out proof", 0, nullptr, "fedcat check-proof proof"},
        {"prove https://x.example/2", FC_EXIT_MISSING, nullptr, "name the feed with --participant"},
        {"prove https://x.example/2 --participant 'Nimbus Cloud' --out absent", 0, nullptr,
         "absent"},
        {"check-proof proof", 0, "proven  https://x.example/1", nullptr},
        {"check-proof proof --federation charter.fcr --json", 0, "https://x.example/1", nullptr},
        {"check-proof proof --federation cert.fcr", FC_EXIT_USAGE, nullptr, "cert.fcr"},
        {"check-proof proof --federation "
         "0000000000000000000000000000000000000000000000000000000000000000",
         FC_EXIT_REFUSED, "", ""},
        {"check-proof absent", 0, "https://x.example/2", nullptr},
        {"check-proof offer.json", FC_EXIT_REFUSED, nullptr, "offer.json: not proven"},
        {"check-proof none", FC_EXIT_MISSING, nullptr, "none"},
    };
    COMMANDS_HOLD(shell, cases);
}

static void a_backup_comes_back(void **state)
{
    static const struct command_case cases[] = {
        {"backup", FC_EXIT_USAGE, nullptr, "missing argument: the backup directory"},
        {"backup none/copy", FC_EXIT_MISSING, nullptr, "none/copy"},
        {"backup copy", 0, nullptr, "keys, counters and tokens are not included"},
        {"backup copy", FC_EXIT_FAILED, nullptr, "copy already exists"},
        {"restore copy", FC_EXIT_FAILED, nullptr, "use --force to move it aside"},
        {"restore none --force", FC_EXIT_MISSING, nullptr, "none"},
        {"digest", 0, "1 entries", nullptr},
        {"restore copy --force", 0, nullptr, "1 entries in 2 feeds restored"},
        {"digest", 0, "1 entries", nullptr},
        {"restore copy --home other", 0, nullptr, "1 entries in 2 feeds restored"},
        {"digest --home other", 0, "1 entries", nullptr},
    };
    COMMANDS_HOLD(*state, cases);
}

static void one_key_in_two_feeds(void **state)
{
    static const struct command_case cases[] = {
        {"key new feed second --quiet", 0, "", nullptr},
        {"key new recovery second", 0, "", nullptr},
        {"apply --name Second --country FR --url https://s.example --keys second --node-key none "
         "--out s.app",
         0, "", ""},
        {"admit s.app --key alice.key --key bruno.key --out s.cert --submit", 0, "2 of 2", ""},
        {"publish offer.json --as second", 0, "Second: 1 published", "offer.json: no title"},
        {"get https://x.example/1", FC_EXIT_USAGE, nullptr, "2 feeds have an entry with this key"},
        {"get https://x.example/1 --participant Second", 0, "19.99", nullptr},
        {"prove https://x.example/1", FC_EXIT_USAGE, nullptr, "choose one with --participant"},
        {"history Second", 0, "https://x.example/1", nullptr},
        {"delete https://x.example/1 --as second", 0, "1 deleted", nullptr},
        {"get https://x.example/1", 0, "19.99", nullptr},
    };
    COMMANDS_HOLD(*state, cases);
}

static void damage_is_named_and_mended(void **state)
{
    static const struct command_case sound[] = {{"verify", 0, "sound", nullptr}};
    static const struct command_case cases[] = {
        {"verify", FC_EXIT_FAILED, "run fedcat repair", nullptr},
        {"verify --json", FC_EXIT_FAILED, "\"repaired\":false}", nullptr},
        {"verify --repair", 0, "", ""},
        {"verify", 0, "sound", nullptr},
    };
    COMMANDS_HOLD(*state, sound);
    lose_first_row(*state, FC_TABLE_BYVER);
    COMMANDS_HOLD(*state, cases);
    lose_first_row(*state, FC_TABLE_INDEX);
    COMMANDS_HOLD(*state, cases);
}

int main(void)
{
    const struct CMUnitTest fresh[] = {
        cmocka_unit_test_setup_teardown(each_command_helps, command_setup, command_teardown),
        cmocka_unit_test_setup_teardown(help_is_given_however_it_is_asked_for, command_setup,
                                        command_teardown),
        cmocka_unit_test_setup_teardown(a_mistyped_name_gets_the_nearest, command_setup,
                                        command_teardown),
        cmocka_unit_test_setup_teardown(completion_knows_what_may_follow, command_setup,
                                        command_teardown),
        cmocka_unit_test_setup_teardown(each_subcommand_is_completed, command_setup,
                                        command_teardown),
        cmocka_unit_test_setup_teardown(help_of_a_subcommand_has_only_its_options, command_setup,
                                        command_teardown),
        cmocka_unit_test_setup_teardown(subcommands_list_each_option_and_no_other, command_setup,
                                        command_teardown),
        cmocka_unit_test_setup_teardown(without_a_node_it_is_said_what_makes_one, command_setup,
                                        command_teardown),
        cmocka_unit_test_setup_teardown(keys_are_made_shown_and_kept, command_setup,
                                        command_teardown),
        cmocka_unit_test_setup_teardown(a_node_is_made_once, command_setup, command_teardown),
        cmocka_unit_test_setup_teardown(tokens_are_for_who_has_a_name, command_setup,
                                        command_teardown),
    };
    const struct CMUnitTest founded[] = {
        cmocka_unit_test(an_entry_is_found_and_shown), cmocka_unit_test(searching_from_a_shell),
        cmocka_unit_test(a_proof_is_checked_anywhere), cmocka_unit_test(one_key_in_two_feeds),
        cmocka_unit_test(damage_is_named_and_mended),  cmocka_unit_test(a_backup_comes_back),
    };
    int failed = cmocka_run_group_tests(fresh, nullptr, nullptr);
    return failed + cmocka_run_group_tests(founded, setup_founded, command_teardown);
}
