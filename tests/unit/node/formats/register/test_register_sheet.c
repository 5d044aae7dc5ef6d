/* The sheet of a register: headings, cells, and the round trip. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>

#include "node/formats/register/internal.h"

#define HEADINGS "holder,scheme,status"
#define VALID    "\nAcme,c5,valid"

static struct fc_register_sheet sheet;
static char problems[1000]; /* "2C:unknown_value" for each; a warning has "?" for the colon */

static void note(void *ctx, const struct fc_sheet_problem *problem)
{
    (void)ctx;
    const size_t len = strlen(problems);
    (void)snprintf(problems + len, sizeof problems - len, "%s%u%s%c%s", len ? " " : "",
                   problem->row, problem->column, problem->warning ? '?' : ':', problem->code);
}

static int clear(void **state)
{
    (void)state;
    fc_register_sheet_finish(&sheet);
    sheet = (struct fc_register_sheet){};
    problems[0] = '\0';
    return 0;
}

static enum fc_err read_with(struct fc_span bytes, struct fc_register_sheet_options options)
{
    clear(nullptr);
    options.problem = note;
    return fc_register_sheet_read(&sheet, bytes, &options);
}

static enum fc_err read_csv(const char *text)
{
    return read_with(fc_span_str(text), (struct fc_register_sheet_options){});
}

static void expect(const char *text, const char *wanted)
{
    assert_int_equal(read_csv(text), FC_OK);
    assert_string_equal(problems, wanted);
}

static const struct fc_code *scheme(const char *code)
{
    return fc_code_find(FC_CODES_SCHEME, fc_span_str(code));
}

static void headings_are_matched_loosely(void **state)
{
    (void)state;
    static const struct {
        const char *text;
        enum fc_register_column column;
    } cases[] = {{"VALID_FROM", FC_REGISTER_VALID_FROM},
                 {"validUntil", FC_REGISTER_VALID_UNTIL},
                 {"Valide jusqu’au", FC_REGISTER_VALID_UNTIL},
                 {"Gültig bis (TT.MM.JJJJ)", FC_REGISTER_VALID_UNTIL},
                 {"Referentiel *", FC_REGISTER_SCHEME},
                 {"Zertifikats-Nr.", FC_REGISTER_NUMBER},
                 {"(holder)", FC_REGISTER_HOLDER},
                 {"Auditor", FC_REGISTER_COLUMNS},
                 {"#", FC_REGISTER_COLUMNS}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++)
        assert_int_equal(fc_register_words_column(cases[i].text), cases[i].column);
}

static void a_french_sheet_in_windows_1252_is_read(void **state)
{
    (void)state;
    expect("Services qualifi\xe9s;;;;\r\n\r\nTitulaire;R\xe9"
           "f\xe9rentiel;\xc9tat;D\xe9"
           "but;Date de fin\r\n"
           "Soci\xe9t\xe9 A;SecNumCloud v3.2;Qualifi\xe9;01/02/2026;31/01/2029\r\n"
           "B;HDS;Retir\xe9;1er mars 2026;n/a\r\n",
           "0?encoding 1?skipped_row");
    assert_int_equal(sheet.line_count, 2);
    const struct fc_register_line *lines = sheet.lines;
    assert_int_equal(lines[0].number, 4);
    assert_string_equal(lines[0].holder, "Société A");
    assert_ptr_equal(lines[0].row.scheme, scheme("secnumcloud:3.2"));
    assert_false(lines[0].row.withdrawn);
    assert_string_equal(lines[0].row.valid_from, "2026-02-01");
    assert_true(lines[1].row.withdrawn);
    assert_string_equal(lines[1].row.valid_from, "2026-03-01");
    assert_null(lines[1].row.valid_until);
}

static void a_status_has_no_default(void **state)
{
    (void)state;
    expect(HEADINGS "\nA,c5,\nA,c5,pending\nA,c5,valid?\nA,c5,-\nA,c5,Not valid" VALID,
           "2C:missing_value 3C:unknown_value 4C:unknown_value 5C:missing_value");
    for (size_t i = 0; i < 6; i++) {
        assert_int_equal(sheet.lines[i].failed, i < 4);
        assert_int_equal(sheet.lines[i].row.withdrawn, i < 5);
    }
}

static void a_file_without_its_columns_is_refused(void **state)
{
    (void)state;
    static const char *const cases[][2] = {
        {"holder,scheme\nA,c5", "1:no_headings"},
        {"holder,status\nA,valid", "1:no_headings"},
        {"title,status\nA,valid", "0:no_headings"},
        {HEADINGS ",Statut" VALID ",retiré", "1D:duplicate_column"}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_int_equal(read_csv(cases[i][0]), FC_E_FORMAT);
        assert_string_equal(problems, cases[i][1]);
    }
    assert_int_equal(read_csv(""), FC_E_FORMAT);
}

static void the_option_gives_the_scheme(void **state)
{
    (void)state;
    const char *text = HEADINGS "\nA,,valid\nA,C5:2020,valid\nA,HDS,valid\nA,C55,valid";
    const struct fc_register_sheet_options options = {.scheme = scheme("c5")};
    assert_int_equal(read_with(fc_span_str(text), options), FC_OK);
    assert_string_equal(problems, "4B:conflict 5B:unknown_value");
    assert_ptr_equal(sheet.lines[0].row.scheme, scheme("c5"));
    assert_ptr_equal(sheet.lines[1].row.scheme, scheme("c5:2020"));
    expect(text, "2B:missing_value 5B:unknown_value");
}

static void dates_are_never_guessed(void **state)
{
    (void)state;
    const char *ambiguous = HEADINGS ",expires" VALID ",01/02/2027";
    const struct fc_register_sheet_options options = {.dates = FC_SHEET_MONTH_FIRST};
    expect(ambiguous, "2D:ambiguous_date");
    assert_int_equal(read_with(fc_span_str(ambiguous), options), FC_OK);
    assert_string_equal(sheet.lines[0].row.valid_until, "2027-01-02");
    expect(HEADINGS ",expires" VALID ",01/02/2027" VALID ",12/31/2027", "");
    assert_string_equal(sheet.lines[0].row.valid_until, "2027-01-02");
    expect(HEADINGS ",expires" VALID ",01/02/2027" VALID ",12/31/2027" VALID ",31/12/2027",
           "2D:ambiguous_date");
    expect(HEADINGS ",expires" VALID ",2027" VALID ",31.02.2027" VALID ",1969-01-01" VALID ",soon",
           "2D:invalid_date 3D:invalid_date 4D:invalid_date 5D:invalid_date");
    expect(HEADINGS ",from,until" VALID ",2027-01-02,01.01.2027", "2E:conflict");
}

static void offers_are_split_between_keys(void **state)
{
    (void)state;
    static const char *const cases[][2] = {
        {"urn:a\nurn:b", "[urn:a][urn:b]"},
        {"urn:a, urn:b;urn:c|urn:d urn:e;", "[urn:a][urn:b][urn:c][urn:d][urn:e]"},
        {"https://x.example/a,b;c,https://x.example/d",
         "[https://x.example/a,b;c][https://x.example/d]"},
        {"a;b, c d", "[a][b][c d]"},
        {"n/a", ""},
        {";", ""}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char text[200], keys[200] = "";
        (void)snprintf(text, sizeof text, HEADINGS ",offers" VALID ",\"%s\"", cases[i][0]);
        expect(text, "");
        const struct fc_register_row *row = &sheet.lines[0].row;
        for (uint32_t j = 0; j < row->offer_count; j++)
            (void)snprintf(keys + strlen(keys), sizeof keys - strlen(keys), "[%s]",
                           row->offers[j].key);
        assert_string_equal(keys, cases[i][1]);
    }
}

static void nothing_is_dropped_silently(void **state)
{
    (void)state;
    expect(HEADINGS ",Auditor" VALID ",X\n,,,Y\n" HEADINGS,
           "1D?unknown_column 3?skipped_row 4?skipped_row");
    assert_int_equal(sheet.line_count, 1);
    expect(HEADINGS "," VALID ",X", "2D?unknown_column");
    expect(HEADINGS ",offers" VALID ",urn:a,urn:b", "2E:unknown_column");
    assert_true(sheet.lines[0].failed);
    expect(HEADINGS ",Confidential" VALID ",yes" VALID ",no", "1D?unknown_column 2D:conflict");
    expect(HEADINGS ",url" VALID ",javascript:x" VALID ",www.a.example", "2D:invalid_url");
    assert_string_equal(sheet.lines[1].row.url, "https://www.a.example");
}

static void limits_fail_their_row(void **state)
{
    (void)state;
    struct fc_buf text = {};
    fc_buf_format(&text, HEADINGS ",scope,offers" VALID ",%0*d," VALID ",,",
                  FC_REGISTER_TEXT_BYTES_MAX + 1, 0);
    for (int i = 0; i <= FC_REGISTER_OFFERS_MAX; i++)
        fc_buf_format(&text, "urn:%d ", i);
    fc_buf_append(&text, "", 1);
    expect((const char *)text.data, "2D:too_large 3E:too_large");
    fc_buf_finish(&text);
}

static void a_written_sheet_is_read_back(void **state)
{
    (void)state;
    const struct fc_register_offer offers[] = {{.key = "https://x.example/a,b"}, {.key = "urn:b"}};
    const struct fc_register_row row = {.scheme = scheme("c5:2020"),
                                        .service = "=1+1",
                                        .number = "007",
                                        .valid_until = "2029-01-30",
                                        .offers = offers,
                                        .offer_count = 2};
    for (int is_csv = 0; is_csv < 2; is_csv++) {
        struct fc_table_writer writer = {.separator = is_csv ? ',' : 0};
        struct fc_buf file = {};
        fc_register_sheet_write_headings(&writer);
        assert_int_equal(fc_register_sheet_write_row(&writer, &row, "Acme"), FC_OK);
        assert_int_equal(fc_table_writer_end(&writer, FC_REGISTER_COLUMNS, &file), FC_OK);
        assert_true(!is_csv || fc_span_contains(fc_buf_span(&file), ",'=1+1,"));
        assert_int_equal(read_with(fc_buf_span(&file), (struct fc_register_sheet_options){}),
                         FC_OK);
        assert_string_equal(problems, "");
        const struct fc_register_row *read = &sheet.lines[0].row;
        assert_ptr_equal(read->scheme, row.scheme);
        assert_string_equal(read->service, row.service);
        assert_string_equal(read->number, row.number);
        assert_string_equal(read->valid_until, row.valid_until);
        assert_int_equal(read->offer_count, 2);
        assert_string_equal(read->offers[0].key, offers[0].key);
        fc_buf_finish(&file);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(headings_are_matched_loosely),
        cmocka_unit_test_teardown(a_french_sheet_in_windows_1252_is_read, clear),
        cmocka_unit_test_teardown(a_status_has_no_default, clear),
        cmocka_unit_test_teardown(a_file_without_its_columns_is_refused, clear),
        cmocka_unit_test_teardown(the_option_gives_the_scheme, clear),
        cmocka_unit_test_teardown(dates_are_never_guessed, clear),
        cmocka_unit_test_teardown(offers_are_split_between_keys, clear),
        cmocka_unit_test_teardown(nothing_is_dropped_silently, clear),
        cmocka_unit_test_teardown(limits_fail_their_row, clear),
        cmocka_unit_test_teardown(a_written_sheet_is_read_back, clear),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
