/* Running an operator's program: words, limits and failures. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "node/os/run_program.h"

enum { LONG_MS = 60 * 1000, BYTES = 100 };

static void words_reach_the_program_unexpanded(void **state)
{
    static const char line[] = " printf  [%s] $HOME;ls 'a \"b' c\"d e\"f '' `id` * ";
    static const char words[] = "[$HOME;ls][a \"b][cd ef][][`id`][*]";
    struct fc_buf out = {};
    struct fc_error fault;
    (void)state;
    assert_int_equal(fc_program_run(line, LONG_MS, BYTES, &out, &fault), FC_OK);
    assert_true(fc_span_eq(fc_buf_span(&out), fc_span_str(words)));
    fc_buf_finish(&out);
}

static void failures_are_named(void **state)
{
    static const struct {
        const char *line;
        uint64_t timeout_ms;
        enum fc_err err;
        const char *fault;
    } cases[] = {
        {"  ", LONG_MS, FC_E_ARG, "is empty"},
        {"echo 'a", LONG_MS, FC_E_ARG, "unclosed"},
        {"/nonexistent/program", LONG_MS, FC_E_MISSING, "cannot be started"},
        {"sh -c 'echo token; exit 3'", LONG_MS, FC_E_IO, "exited with status 3"},
        {"yes", LONG_MS, FC_E_BOUND, "more than 100 bytes"},
        {"sleep 600", 50, FC_E_AGAIN, "did not finish"},
        {"sh -c 'exec >&-; sleep 600'", 50, FC_E_AGAIN, "did not finish"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_buf out = {};
        struct fc_error fault;
        assert_int_equal(fc_program_run(cases[i].line, cases[i].timeout_ms, BYTES, &out, &fault),
                         cases[i].err);
        assert_non_null(strstr(fault.text, cases[i].fault));
        fc_buf_finish(&out);
    }
}

static void quoted_words_come_back_unchanged(void **state)
{
    static const char *const words[] = {"printf", "[%s]", "a b", "it's \"so\"", "", "'", nullptr};
    struct fc_buf line = {}, out = {};
    struct fc_error fault;
    (void)state;
    for (size_t i = 0; words[i]; i++)
        fc_program_append_word(&line, words[i]);
    fc_buf_append(&line, "", 1);
    assert_int_equal(fc_program_run((const char *)line.data, LONG_MS, BYTES, &out, &fault), FC_OK);
    assert_true(fc_span_eq(fc_buf_span(&out), fc_span_str("[a b][it's \"so\"][][']")));
    fc_buf_finish(&line);
    fc_buf_finish(&out);
}

static void input_and_output_are_streams_or_files(void **state)
{
    static const char *const lines[] = {"cat", "cat {in}", "dd status=none of={out}",
                                        "sh -c 'echo prompt; cat {in} >{out}'"};
    const struct fc_span input = fc_span("a\0b\n", 4);
    (void)state;
    for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++) {
        struct fc_buf out = {};
        struct fc_error fault;
        assert_int_equal(fc_program_run_interactive(lines[i], input, LONG_MS, BYTES, &out, &fault),
                         FC_OK);
        assert_true(fc_span_eq(fc_buf_span(&out), input));
        fc_buf_finish(&out);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(words_reach_the_program_unexpanded),
        cmocka_unit_test(failures_are_named),
        cmocka_unit_test(quoted_words_come_back_unchanged),
        cmocka_unit_test(input_and_output_are_streams_or_files),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
