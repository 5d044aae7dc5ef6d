/* The lists of record types outside of C are what their table says. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "store/core/record/record.h"
#include "tests/support/golden.h"

static void add(char *out, size_t size, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

static void add(char *out, size_t size, const char *format, ...)
{
    va_list args;
    size_t len = strlen(out);
    va_start(args, format);
    int more = vsnprintf(out + len, size - len, format, args);
    va_end(args);
    assert_true(more >= 0 && (size_t)more < size - len);
}

static void the_protocol_lists_them(void **state)
{
#define SIGNERS(ID, number, name, personal, signatures, bytes, signers) [number] = signers,
#define HASHED(ID, number, name, personal, ...) "| `" personal "` | body of a " #name " |\n"
    static const char *const signers[] = {FC_RECORD_TABLE(SIGNERS)};
    char rows[4096] = "";
    (void)state;
    for (int type = 1; type <= FC_RECORD_TYPES; type++)
        add(rows, sizeof rows, "| %d | %s | %s |\n", type,
            fc_record_type_name((enum fc_record_type)type), signers[type]);
    assert_true(fc_golden_between("docs/reference/protocol.md",
                                  "| number | type | signatures |\n|---|---|---|\n", rows,
                                  "\nA record that still"));
    assert_true(fc_golden_between("docs/reference/protocol.md", "body of a certificate |\n",
                                  FC_GOVERNED_TABLE(HASHED), "| `fedcat.descr.1`"));
}

static void the_api_lists_them(void **state)
{
    char names[1024] = "";
    (void)state;
    for (int type = 1; type <= FC_RECORD_TYPES; type++)
        if (type != FC_RECORD_APPLICATION)
            add(names, sizeof names, "%s\n              \"%s\"", type > 1 ? "," : "",
                fc_record_type_name((enum fc_record_type)type));
    assert_true(
        fc_golden_between("node/http/v1/openapi.json",
                          "\"description\": \"The cursor to continue from.\"\n          },\n"
                          "          \"type\": {\n            \"type\": \"string\",\n"
                          "            \"enum\": [",
                          names, "\n            ]"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_protocol_lists_them),
                                       cmocka_unit_test(the_api_lists_them)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
