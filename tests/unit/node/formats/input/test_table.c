/* Tables as Excel, LibreOffice and others save them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "node/formats/input/table.h"

#define BYTES(text) fc_span(text, sizeof(text) - 1)

/* Cells with | between them, rows with their numbers; a fault stands for itself. */
static void holds(struct fc_span bytes, const char *wanted)
{
    struct fc_table table;
    char fault[FC_TABLE_FAULT_BYTES], text[1000] = "";
    enum fc_err err = fc_table_read(bytes, &table, fault);
    for (size_t i = 0; i < table.row_count; i++) {
        size_t len = strlen(text);
        snprintf(text + len, sizeof text - len, "%zu", table.rows[i].number);
        for (size_t j = 0; j < table.rows[i].count; j++) {
            len = strlen(text);
            snprintf(text + len, sizeof text - len, "|%s", fc_table_cell(&table, i, j));
        }
        strcat(text, "\n");
    }
    assert_string_equal(err == FC_OK ? text : fault, wanted);
    fc_table_finish(&table);
}

static void cells_are_read_as_they_were_typed(void **state)
{
    (void)state;
    holds(BYTES("name;country\r\nAlpha;FR\r\n"), "1|name|country\n2|Alpha|FR\n");
    holds(BYTES("name,country\nAlpha,FR"), "1|name|country\n2|Alpha|FR\n");
    holds(BYTES("name\tcountry\rAlpha; Beta\tFR\r"), "1|name|country\n2|Alpha; Beta|FR\n");
    holds(BYTES("sep=;\r\nname;a,b,c\r\n"), "2|name|a,b,c\n");
    holds(BYTES("a;b\n\n;;\n c ;\"\"\n"), "1|a|b\n4|c|\n");
    holds(BYTES("\"Alpha \"\"A\"\"; Co\";FR\n"), "1|Alpha \"A\"; Co|FR\n");
    holds(BYTES("\"a,b,c\";d\n"), "1|a,b,c|d\n");
    /* a cell with line ends in it is in one row */
    holds(BYTES("\"Alpha\r\nSARL\";FR\r\nBeta;DE\r\n"), "1|Alpha\r\nSARL|FR\n2|Beta|DE\n");
    holds(BYTES(""), "");
}

static void each_encoding_gives_the_same(void **state)
{
    static const char wanted[] = "1|M\u00fcller \u20ac|DE\n";
    (void)state;
    holds(BYTES("M\u00fcller \u20ac;DE\n"), wanted);
    holds(BYTES("\xef\xbb\xbfM\u00fcller \u20ac;DE\n"), wanted);
    holds(BYTES("M\xfcller \x80;DE\n"), wanted);
    holds(BYTES("\xff\xfeM\0\xfc\0l\0l\0e\0r\0 \0\xac\x20;\0D\0E\0\n\0"), wanted);
}

static void what_is_no_table_is_told(void **state)
{
    (void)state;
    holds(BYTES("PK\3\4\x14"), "this is a spreadsheet workbook: save the table as CSV");
    holds(BYTES("a\0b;c"), "this is not a text file");
    holds(BYTES("a;b\n\"c;d\ne;f\n"), "row 2: unterminated quote");
}

static void columns_have_letters(void **state)
{
    char text[FC_TABLE_COLUMN_BYTES];
    (void)state;
    assert_string_equal(fc_table_column(0, text), "A");
    assert_string_equal(fc_table_column(25, text), "Z");
    assert_string_equal(fc_table_column(26, text), "AA");
    assert_string_equal(fc_table_column(701, text), "ZZ");
    assert_string_equal(fc_table_column(702, text), "AAA");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(cells_are_read_as_they_were_typed),
        cmocka_unit_test(each_encoding_gives_the_same),
        cmocka_unit_test(what_is_no_table_is_told),
        cmocka_unit_test(columns_have_letters),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
