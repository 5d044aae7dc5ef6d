/* Where a document is at fault, in the file that it lies in. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>

#include "node/ingest/publish/batch.h"

static void expect(const char *place, unsigned line, unsigned column, const char *expected)
{
    const struct fc_error fault = {.line = line, .column = column};
    char *found = fc_error_position(place, &fault);
    assert_string_equal(found, expected);
    free(found);
}

static void it_is_counted_from_where_the_document_begins(void **state)
{
    (void)state;
    expect("a.json", 0, 0, "a.json");
    expect("a.json", 2, 7, "a.json:2:7");
    expect("a.ndjson:5", 1, 7, "a.ndjson:5:7");
    expect("a.json:5:3", 1, 7, "a.json:5:9");
    expect("a.json:5:3", 2, 7, "a.json:6:7");
    expect("odd:name", 1, 2, "odd:name:1:2");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(it_is_counted_from_where_the_document_begins)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
