/* Fields and lines of CSV. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "store/util/append.h"
#include "store/util/csv.h"

/* Writes each field in brackets, a "!" after one that is not closed, and a "/" after each row. */
static void describe(struct fc_span rest, const char *separator, struct fc_buf *out)
{
    while (rest.len > 0) {
        do {
            const struct fc_csv_field field = fc_csv_take_field(&rest, separator);
            fc_buf_text(out, "[");
            const size_t start = out->len;
            fc_buf_append(out, field.text.data, field.text.len);
            if (field.is_quoted)
                out->len = start + fc_csv_unquote(out->data + start, field.text.len);
            fc_buf_text(out, field.is_unclosed ? "]!" : "]");
        } while (fc_csv_take_separator(&rest, separator));
        assert_int_equal(fc_csv_take_line(&rest).len, 0);
        fc_buf_text(out, "/");
    }
    fc_buf_append(out, "", 1);
}

static void rows_are_split_into_fields(void **state)
{
    (void)state;
    static const struct {
        const char *text, *separator, *fields;
    } examples[] = {
        {"a,b\nc,\n,d", ",", "[a][b]/[c][]/[][d]/"},
        {"a\r\nb\rc\r\r\nd\n\ne", ",", "[a]/[b]/[c]/[d]/[]/[e]/"},
        {"\"a,b\";\"c\nd\";\"\"", ";", "[a,b][c\nd][]/"},
        {"\"\"\"a\"\" b\"\"\",5\" disk", ",", "[\"a\" b\"][5\" disk]/"},
        {" \"a\" , b ", ",", "[a][ b ]/"},
        {"\"a\"\t\t\"b\"", "\t", "[a][][b]/"},
        {"\"Open, free\" data,b", ",", "[\"Open, free\" data][b]/"},
        {"a-b -> \"c\"->d", "->", "[a-b ][c][d]/"},
        {"a b\t\"c d\"", " ", "[a][b][c d]/"},
        {"\"a,b", ",", "[\"a]![b]/"},
        {"\"a\"\"", ",", "[\"a\"\"]!/"},
        {"\"a\nb,\"c\"", ",", "[\"a\nb,\"c\"]!/"},
    };
    for (size_t i = 0; i < sizeof examples / sizeof examples[0]; i++) {
        struct fc_buf fields = {};
        describe(fc_span_str(examples[i].text), examples[i].separator, &fields);
        assert_string_equal((const char *)fields.data, examples[i].fields);
        fc_buf_finish(&fields);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(rows_are_split_into_fields)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
