/* What commands share: how they are found, arguments, faults, exit statuses. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "node/control/cli/cli.h"
#include "node/control/cli/faults.h"

static enum fc_exit count_words(struct fc_cli *cli, int argc, char **argv)
{
    assert_string_equal(argv[0], cli->command->summary);
    assert_ptr_equal(cli->commands[0].command->run, count_words);
    return (enum fc_exit)(10 + argc);
}

static int run(const char *first, const char *second, const char *third)
{
    static const struct fc_command one = {
        .name = "one", .summary = "fedcat one", .run = count_words};
    static const struct fc_command more = {
        .name = "more", .summary = "fedcat more", .run = count_words};
    static const struct fc_command_entry commands[] = {{.command = &one}, {.command = &more}, {0}};
    char *argv[] = {(char *)(uintptr_t)"fedcat", (char *)(uintptr_t)first,
                    (char *)(uintptr_t)second, (char *)(uintptr_t)third, NULL};
    return fc_cli_main(4, argv, commands);
}

static void commands_are_found(void **state)
{
    (void)state;
    assert_int_equal(run("one", "and", "two"), 13);
    assert_int_equal(run("more", "one", "two"), 13);
    assert_int_equal(run("--home", "one", "more"), 13);
    assert_int_equal(run("two", "one", "more"), FC_EXIT_USAGE);
}

struct input {
    bool all;
    const char *out, *verb;
    const char *names[2];
    uint32_t name_count;
    uint64_t number, size, time_ms;
    char **rest;
    int rest_count;
};
static struct input given;

static void note_input(struct argp_state *state)
{
    given = *(const struct input *)state->input;
}

static enum fc_exit read_options(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {0};
    return fc_cli_parse(cli, argc, argv, &input);
}

static void each_value_takes_its_place(void **state)
{
    static const struct fc_option options[] = {
        {"all", 'a', NULL, "All", FC_FLAG(all)},
        {"out", 0, "FILE", "There", FC_TEXT(out)},
        {"name", 'n', "NAME", "Twice at most", FC_TEXTS(names, name_count)},
        {"number", 0, "N", "So many", FC_NUMBER(number, 10)},
        {"size", 0, "SIZE", "So large", FC_SIZE(size, FC_NUMBER_MAX)},
        {"time", 0, "TIME", "So long", FC_DURATION(time_ms)},
        FC_ARGUMENT(verb, NULL),
        FC_ARGUMENTS(rest, rest_count, "what else?"),
        {0}};
    static const struct fc_command take = {.name = "take",
                                           .summary = "Take",
                                           .example = "fedcat take",
                                           .options = options,
                                           .check = note_input,
                                           .run = read_options};
    static const struct fc_command_entry commands[] = {{.command = &take}, {0}};
    static const char *const words[] = {"new", "list", NULL};
    char line[] =
        "fedcat take new --size 2KB -n one x -a --out=file --number 10 --time 2s -n two y";
    char *argv[32];
    int argc = 0;
    (void)state;
    for (char *word = strtok(line, " "); word; word = strtok(NULL, " "))
        argv[argc++] = word;
    argv[argc] = NULL;
    assert_int_equal(fc_cli_main(argc, argv, commands), FC_EXIT_OK);
    assert_true(given.all);
    assert_string_equal(given.out, "file");
    assert_int_equal(given.name_count, 2);
    assert_string_equal(given.names[1], "two");
    assert_int_equal(given.number, 10);
    assert_int_equal(given.size, 2000);
    assert_int_equal(given.time_ms, 2000);
    assert_string_equal(given.verb, "new");
    assert_int_equal(given.rest_count, 2);
    assert_string_equal(given.rest[0], "x");
    assert_string_equal(given.rest[1], "y");
    assert_true(fc_is_one_of(given.verb, words));
    assert_false(fc_is_one_of("ne", words));
    assert_false(fc_is_one_of(NULL, words));
}

static void faults_are_kept_in_order(void **state)
{
    struct fc_faults faults = {0};
    struct fc_buf text = {0};
    char place[16];
    (void)state;
    for (unsigned i = 0; i < 100; i++) {
        snprintf(place, sizeof place, "line %u", i);
        fc_faults_keep(&faults, NULL, place, "wrong");
    }
    assert_int_equal(faults.count, 100);
    assert_string_equal(faults.list[99].place, "line 99");
    faults.count = 1; /* enough to look at */
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_faults_json(json, &faults, "entry");
    fc_json_end(json);
    assert_int_equal(fc_json_write(json, &text), FC_OK);
    assert_true(
        fc_span_eq(fc_buf_span(&text),
                   fc_span_str("{\"failed\":[{\"entry\":\"line 0\",\"error\":\"wrong\"}]}")));
    fc_json_destroy(json);
    fc_buf_finish(&text);
    faults.count = 100;
    fc_faults_finish(&faults);
    assert_null(faults.list);
}

static void exit_statuses(void **state)
{
    (void)state;
    assert_int_equal(fc_cli_exit(FC_OK), 0);
    assert_int_equal(fc_cli_exit(FC_E_IO), 1);
    assert_int_equal(fc_cli_exit(FC_E_JSON), 2);
    assert_int_equal(fc_cli_exit(FC_E_MISSING), 4);
    assert_int_equal(fc_cli_exit(FC_E_QUORUM), 5);
    assert_int_equal(fc_cli_exit(FC_E_LOCKED), 6);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(commands_are_found),
        cmocka_unit_test(each_value_takes_its_place),
        cmocka_unit_test(faults_are_kept_in_order),
        cmocka_unit_test(exit_statuses),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, NULL, NULL) : 1;
}
