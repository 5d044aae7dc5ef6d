#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>

#include "node/os/terminal.h"

static void expect_put(const char *text, size_t len, unsigned columns, bool pad, const char *wanted)
{
    char *out = nullptr;
    size_t size = 0;
    FILE *memory = open_memstream(&out, &size);
    fc_terminal_put(memory, fc_span(text, len), columns, pad);
    fclose(memory);
    assert_string_equal(out, wanted);
    free(out);
}

/* Nothing that a stranger wrote moves the cursor, changes colours or breaks the encoding. */
static void texts_from_strangers(void **state)
{
    (void)state;
    expect_put("plain", 5, 10, false, "plain");
    expect_put("plain", 5, 8, true, "plain   ");
    expect_put("plain", 5, 3, true, "pla");
    expect_put("plain", 5, 5, true, "plain");
    expect_put("plainer", 7, 5, true, "plai\xe2\x80\xa6");
    expect_put("\033[31mred\n", 9, 20, false, "?[31mred?");
    expect_put("caf\xc3\xa9 \xe2\x82\xac", 9, 20, false, "caf\xc3\xa9 \xe2\x82\xac");
    expect_put("a\xe2\x80\xaelive\xe2\x80\xac b", 13, 20, false, "alive b"); /* no override */
    expect_put("\xe2\x81\xa6x\xe2\x81\xa9\xe2\x80\x8f", 10, 2, false, "x\xe2\x80\x8f");
    expect_put("\xc3", 1, 20, false, "?");
    expect_put("\xc2\x9b", 2, 20, false, "??"); /* a C1 control */
    expect_put("\xff\xfe", 2, 20, false, "??");
    expect_put("a\0b", 3, 20, false, "a?b");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(texts_from_strangers),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
