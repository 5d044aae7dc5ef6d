/* Entries put in, taken out, prepared, signed and brought in, by commands: what is said of each,
 * and what stays when something is wrong. The node does not run. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/control/cli/cli.h"
#include "tests/support/command.h"

#define LARGE                                                                                      \
    "{\"id\":\"https://x.example/4\",\"name\":\"Four\",\"n\":[18446744073709551615,1e400]}"

static int setup(void **state)
{
    static struct command_shell shell;
    command_shell_init(&shell);
    command_shell_found(&shell);
    command_file(&shell, "1.json", "{\"id\":\"https://x.example/1\",\"type\":\"x\"}");
    command_file(&shell, "2.json", "{\"id\":\"https://x.example/2\",\"type\":\"x\"}");
    command_file(&shell, "bad.json", "{\"id\":\"https://x.example/3\",}");
    command_file(&shell, "bare.json", "{\"type\":\"x\"}");
    command_file(&shell, "large.json", LARGE);
    *state = &shell;
    return 0;
}

static void documents_are_published_and_deleted(void **state)
{
    static const struct command_case cases[] = {
        {"publish", FC_EXIT_USAGE, nullptr, "missing argument"},
        {"publish none.json", FC_EXIT_USAGE, "0 published, 0 unchanged, 1 failed", "none.json: "},
        {"publish bad.json", FC_EXIT_USAGE, "1 failed", "bad.json:1:"},
        {"publish bare.json", FC_EXIT_USAGE, "1 failed", "no identifier"},
        {"publish 1.json 2.json bad.json", FC_EXIT_PARTLY, "2 published, 0 unchanged, 1 failed",
         "bad.json:1:"},
        {"publish 1.json", 0, "0 published, 1 unchanged", "warning: 1.json: no title"},
        {"publish large.json", 0, "1 published", "warning: large.json: no known class"},
        {"get https://x.example/4", 0, LARGE, nullptr},
        {"get https://x.example/4 --about", 0, "Four", nullptr},
        {"search Four", 0, "https://x.example/4", nullptr},
        {"delete https://x.example/4", 0, "1 deleted", nullptr},
        {"publish 1.json --as operator", 0, "1 unchanged", ""},
        {"publish 1.json --as 'Nimbus Cloud'", 0, "1 unchanged", ""},
        {"publish 1.json --as nobody", FC_EXIT_MISSING, nullptr,
         "no participant is named \"nobody\""},
        {"publish 1.json --key alice.key", FC_EXIT_USAGE, nullptr, "alice.key"},
        {"set-status", FC_EXIT_USAGE, nullptr, "missing argument"},
        {"set-status gone https://x.example/1", FC_EXIT_USAGE, nullptr,
         "active, deprecated, ended or revoked"},
        {"set-status ended https://x.example/1 https://x.example/9", FC_EXIT_PARTLY,
         "1 changed, 1 not found", "https://x.example/9: no such entry"},
        {"set-status ended https://x.example/1", 0, "0 changed", nullptr},
        {"delete", FC_EXIT_USAGE, nullptr, "missing argument"},
        {"delete https://x.example/9", FC_EXIT_MISSING, "0 deleted, 1 not found", "no such entry"},
        {"delete https://x.example/1", 0, "1 deleted, 0 not found", nullptr},
    };
    COMMANDS_HOLD(*state, cases);
}

#define PREPARE "prepare --participant 'Nimbus Cloud' --out prepared "

static void a_delta_is_signed_elsewhere(void **state)
{
    static const struct command_case cases[] = {
        {"prepare 1.json", FC_EXIT_USAGE, nullptr, "--participant and --out are required"},
        {PREPARE, FC_EXIT_USAGE, nullptr, "documents to publish, or entries to --delete"},
        {"prepare --participant Nimbus --out prepared 1.json", FC_EXIT_MISSING, nullptr,
         "no participant is named"},
        {PREPARE "bad.json", FC_EXIT_USAGE, nullptr, "\nnothing to sign\n"},
        {PREPARE "2.json", 0, nullptr, "nothing to sign"},
        {PREPARE "1.json --delete https://x.example/2", 0, nullptr, "fedcat sign"},
        {"show prepared", 0, "prepared delta", nullptr},
        {"submit prepared", FC_EXIT_USAGE, nullptr, "is not signed yet"},
        {"sign prepared", FC_EXIT_USAGE, nullptr, "--out"},
        {"sign 1.json --out signed", FC_EXIT_USAGE, nullptr,
         "not a delta written by fedcat prepare"},
        {"sign none --out signed", FC_EXIT_MISSING, nullptr, "none"},
        {"sign prepared --out signed", 0, "", ""},
        {"sign signed --out again", FC_EXIT_USAGE, nullptr, "is already signed"},
        {"show signed --json", 0, "https://x.example/1", nullptr},
        {"submit signed", 0, nullptr, "accepted"},
        {"list --json --prefix https://x.example/1", 0, "\"status\":\"active\"", nullptr},
        {"list --json --prefix https://x.example/2", 0, nullptr, nullptr},
    };
    COMMANDS_HOLD(*state, cases);
}

static void an_export_is_whole_or_the_old_one(void **state)
{
    struct command_shell *shell = *state;
    static const struct command_case cases[] = {
        {"export", 0, "\"document\":{\"id\":\"https://x.example/1\"", "1 document exported"},
        {"export --out all", 0, nullptr, "1 document exported"},
        {"export --out all --participant Nimbus", FC_EXIT_MISSING, nullptr,
         "no participant is named"},
        {"export --out all --format dcat-turtle --base x", FC_EXIT_USAGE, nullptr,
         "invalid --base x: expected a URL"},
        {"export --out -", 0, "https://x.example/1", ""},
        {"export --out none/all", FC_EXIT_MISSING, nullptr, "none/all"},
        {"export --out all --dir files", FC_EXIT_USAGE, nullptr,
         "--out and --dir are mutually exclusive"},
        {"export --dir files", 0, nullptr, "1 document exported"},
        {"export --dir none/files", FC_EXIT_FAILED, nullptr,
         "none/files: input or output failed: No such file"},
        {"export --dir all", FC_EXIT_FAILED, nullptr,
         "all: input or output failed: Not a directory"},
        {"export --format rdf", FC_EXIT_USAGE, nullptr, "dcat-turtle, dcat-jsonld, csv or xlsx"},
        {"export --format dcat-turtle", 0, "dcat:Catalog", ""},
        {"export --format dcat-jsonld --participant 'Nimbus Cloud'", 0, "\"dcat:Catalog\"", ""},
        {"bootstrap --out all.json", 0, nullptr, "The file lists no nodes"},
        {"bootstrap", 0, "\"fedcat\"", ""},
        {"bootstrap --out none/all.json", FC_EXIT_MISSING, nullptr, "none/all.json"},
        /* after all that it still holds the entry */
        {"import all --format jsonld --dry-run", FC_EXIT_USAGE, nullptr,
         "JSON without an @context"},
    };
    COMMANDS_HOLD(shell, cases);
}

#define PREFIXES                                                                                   \
    "@prefix dcat: <http://www.w3.org/ns/dcat#> . @prefix dct: <http://purl.org/dc/terms/> .\n"

static void a_catalogue_comes_in_and_goes(void **state)
{
    static const struct command_case cases[] = {
        {"import", FC_EXIT_USAGE, nullptr, "missing argument: a file"},
        {"import none.ttl", FC_EXIT_MISSING, nullptr, "none.ttl"},
        {"import cut.ttl", FC_EXIT_USAGE, nullptr, "cut.ttl:2:"},
        {"import charter.fcr", FC_EXIT_USAGE, nullptr, "specify --format"},
        {"import two.ttl --format xml", FC_EXIT_USAGE, nullptr,
         "turtle, ntriples, rdfxml, jsonld, nquads, trig, "},
        {"import two.ttl --base x", FC_EXIT_USAGE, nullptr, "invalid --base x: expected a URL"},
        {"import two.ttl --max-delete some", FC_EXIT_USAGE, nullptr, "a percentage such as 20%"},
        {"import two.ttl --max-delete 101%", FC_EXIT_USAGE, nullptr, "a percentage such as 20%"},
        {"import two.ttl --prefix https://y.example/", FC_EXIT_USAGE, "2 failed",
         "does not begin with the specified prefix"},
        {"import two.ttl --dry-run", 0, "dry run: 2 new", nullptr},
        {"import two.ttl", 0, "2 new, 0 changed, 0 unchanged, 0 deleted, 0 failed", nullptr},
        {"import two.ttl --json", 0, "\"unchanged\":2", nullptr},
        {"import one.ttl --max-delete 0", FC_EXIT_PARTLY, "0 deleted", "lacks 1 of its 2"},
        {"import one.ttl --max-delete 49%", FC_EXIT_PARTLY, "0 deleted", "nothing was changed"},
        {"import one.ttl --keep", 0, "1 unchanged, 0 deleted", nullptr},
        {"import one.ttl --max-delete 50%", 0, "1 unchanged, 1 deleted",
         "deleted https://d.example/2"},
        {"import empty.ttl --prefix https://d.", FC_EXIT_PARTLY, "0 deleted", "lacks 1 of its 1"},
        {"list --json --prefix https://x.example/1", 0, "x.example",
         nullptr}, /* published, not imported */
    };
    command_file(*state, "two.ttl",
                 PREFIXES "<https://d.example/1> a dcat:Dataset ; dct:title \"1\" "
                          ".\n<https://d.example/2> a dcat:Dataset ; dct:title \"2\" .\n");
    command_file(*state, "one.ttl",
                 PREFIXES "<https://d.example/1> a dcat:Dataset ; dct:title \"1\" .\n");
    command_file(*state, "empty.ttl", PREFIXES);
    command_file(*state, "cut.ttl",
                 PREFIXES "<https://d.example/1> a dcat:Dataset ; dct:title \"1");
    COMMANDS_HOLD(*state, cases);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(documents_are_published_and_deleted),
        cmocka_unit_test(a_delta_is_signed_elsewhere),
        cmocka_unit_test(an_export_is_whole_or_the_old_one),
        cmocka_unit_test(a_catalogue_comes_in_and_goes),
    };
    return cmocka_run_group_tests(tests, setup, command_teardown);
}
