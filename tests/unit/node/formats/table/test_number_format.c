/* A cell means what its number format shows, in XLSX and in ODS. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/formats/table/workbook.h"
#include "node/formats/table/zip_package.h"
#include "store/util/append.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

/* Checks all cells, with | between them. A number's unit follows it in braces, and an unclear cell
 * is a question mark. */
static void holds(const struct fc_package_part *parts, size_t count, const char *wanted)
{
    struct fc_buf zip = {}, text = {};
    struct fc_workbook book;
    assert_int_equal(fc_package_write(parts, count, &zip), FC_OK);
    assert_int_equal(fc_workbook_read(fc_buf_span(&zip), &(struct fc_workbook_options){}, &book),
                     FC_OK);
    for (size_t i = 0; i < book.cell_count; i++) {
        const struct fc_cell *cell = &book.cells[i];
        fc_buf_format(&text, "%s%s", i == 0 ? "" : "|",
                      cell->kind == FC_CELL_UNCLEAR ? "?" : fc_workbook_text(&book, cell->text));
        if (cell->has_unit)
            fc_buf_format(&text, " {%s %s}", fc_cell_number(&book, cell),
                          fc_cell_unit(&book, cell));
    }
    fc_buf_append(&text, "", 1);
    assert_string_equal((const char *)text.data, wanted);
    fc_workbook_finish(&book);
    fc_buf_finish(&text);
    fc_buf_finish(&zip);
}

static void xlsx_holds(const char *program, const char *styles, const char *worksheet,
                       const char *wanted)
{
    char workbook[100];
    (void)snprintf(workbook, sizeof workbook, "<w><fileVersion appName='%s'/><sheet id='1'/></w>",
                   program);
    const struct fc_package_part parts[] = {
        {"xl/workbook.xml", fc_span_str(workbook)},
        {"xl/_rels/workbook.xml.rels",
         fc_span_str("<r><Relationship Id='1' Type='/worksheet' Target='s.xml'/>"
                     "<Relationship Id='2' Type='/styles' Target='t.xml'/></r>")},
        {"xl/t.xml", fc_span_str(styles)},
        {"xl/s.xml", fc_span_str(worksheet)},
    };
    holds(parts, COUNT(parts), wanted);
}

struct example {
    const char *code, *value, *wanted; /* a value that is no number is a text cell's */
};

static void check_codes(const struct example *examples, size_t count)
{
    for (const struct example *each = examples; each < examples + count; each++) {
        char styles[300], worksheet[100];
        (void)snprintf(styles, sizeof styles,
                       "<s><numFmt numFmtId='164' formatCode='%s'/>"
                       "<cellXfs><xf numFmtId='164'/></cellXfs></s>",
                       each->code);
        (void)snprintf(worksheet, sizeof worksheet, "<row><c s='0'><v>%s</v></c></row>",
                       each->value);
        xlsx_holds("", styles, worksheet, each->wanted);
    }
}

static void percent_signs_and_commas_scale_exactly(void **state)
{
    static const struct example examples[] = {
        {"0%", "0.99950000000000006", "99.95% {99.95 %}"},
        {"0.0\\ %", "0.57", "57.0 % {57 %}"},
        {"0.00\"%\"", "99.95", "99.95% {99.95 %}"},
        {"0\\%", "85", "85% {85 %}"},
        {"0_%", "85", "85"},
        {"General%", "0.07", "7% {7 %}"},
        {"#,##0", "16000", "16000"},
        {"#,##0,", "16384", "16.384"},
        {"0,.0", "16000", "16.0"},
        {"0.0,,\" GB\"", "1100000", "1.1 GB {1.1 GB}"},
        {"0\",\"", "5", "5"},
    };
    (void)state;
    check_codes(examples, COUNT(examples));
}

static void the_value_selects_a_section(void **state)
{
    static const char sizes[] = "[&lt;1000]0\" MB\";[&lt;1000000]0,\" GB\";0,,\" TB\"";
    static const char accounting[] = "_-* #,##0.00\\ \"€\"_-;\\-* #,##0.00\\ \"€\"_-;"
                                     "_-* \"-\"??\\ \"€\"_-;_-@_-";
    static const struct example examples[] = {
        {sizes, "999", "999 MB {999 MB}"},
        {sizes, "1000", "1 GB {1 GB}"},
        {sizes, "2500000", "2.5 TB {2.5 TB}"},
        {"[=1]0\" year\";0\" years\"", "1", "1 year {1 year}"},
        {"[&lt;&gt;1][Red]0\" years\";0\" year\"", "2", "2 years {2 years}"},
        {"[>10]0\" a\"", "5", "5"},
        {"[>10]0\" a\";0\" b\";0\" c\"", "5", "5 c {5 c}"},
        {accounting, "12.5", "12.50 € {12.5 €}"},
        {accounting, "-12.5", "-12.50 € {-12.5 €}"},
        {accounting, "0", "0 € {0 €}"},
        {accounting, "free", "free"},
        {"0;(0)", "-5", "-5"},
        {"0\" a\";[Color10]0", "0", "0 a {0 a}"},
        {"\\-0", "5", "-5"},
        {"0;-0;\"on request\"", "0", "on request"},
        {"0;-0;", "0", ""},
        {"\"yes\";;\"no\"", "1", "yes"},
        {"0\";\"", "1", "1; {1 ;}"},
        {"0;0;0;@\" (planned)\"", "C5", "C5 (planned)"},
        {"0.00;@", "5", "5.00"},
        {"@", "5", "5"},
    };
    (void)state;
    check_codes(examples, COUNT(examples));
}

static void literals_give_the_unit(void **state)
{
    static const struct example examples[] = {
        {"[$$-1009]#,##0.00", "5", "$5.00 {5 CAD}"},
        {"[$$-en-AU]0", "5", "$5 {5 AUD}"},
        {"[$$-C09]0", "5", "$5 {5 AUD}"},
        {"[$$-1011009]0", "5", "$5 {5 CAD}"},
        {"[$$-809]0", "5", "$5 {5 $}"},
        {"[$€-1009]0", "5", "€5 {5 €}"},
        {"[$-409]0", "5", "5"},
        {"0 [$kr.-406]\" per month\"", "5", "5 kr. per month {5 DKK per month}"},
        {"0.00 €/\\h", "0.004", "0.004 €/h {0.004 €/h}"},
        {"# ##0 zł", "1200", "1200 zł {1200 zł}"},
        {"General\" GB\"", "1.5", "1.5 GB {1.5 GB}"},
        {"# ?/8\" GB\"", "1.5", "1.5 GB {1.5 GB}"},
        {"?/10", "0.25", "0.25"},
        {"##0.0E+0\" MB\"", "12345", "12345 MB {12345 MB}"},
        {"\"DS-\"000", "7", "DS-007 {7 DS}"},
        {"000-000", "12345", "012-345"},
        {"0\"000\"", "2", "2000"},
        {"0\".99 €\"", "9", "9.99 €"},
        {"mmm", "45000", "2023-03-15"},
        {"[h]:mm:ss.00", "1.5", "36:00"},
        {"h:mm AM/PM", "0.75", "18:00"},
    };
    (void)state;
    check_codes(examples, COUNT(examples));
}

static void no_format_is_guessed(void **state)
{
    static const char *const codes[] = {"0 GB",    "0.00 USD", "0%%",         "0\" GB",   "[Red0",
                                        "[what]0", "[>x]0;0",  "0;0;0;0;0",   "0.0 ,",    "0.0.0",
                                        "0-0",     "@\" TB\"", "[>7]0;[>6]0", "0\"000\"", ";;;",
                                        "0@",      "[=>1]0;0"};
    (void)state;
    for (size_t i = 0; i < COUNT(codes); i++)
        check_codes(&(struct example){codes[i], "5.5", "?"}, 1);
    check_codes(&(struct example){";;;", "secret", "?"}, 1);
    check_codes(&(struct example){"yyyy-mm-dd", "0.5", "?"}, 1);
}

static void styles_are_built_in_or_inherited(void **state)
{
    static const char styles[] =
        "<s><cellStyleXfs><xf numFmtId='9'/></cellStyleXfs><cellXfs><xf numFmtId='0'/>"
        "<xf numFmtId='10'/><xf numFmtId='2'/><xf xfId='0'/><xf numFmtId='170'/></cellXfs></s>";
    static const char worksheet[] =
        "<w><col min='2' max='3' style='1'/><row><c><v>1</v></c><c><v>1</v></c>"
        "<c s='0'><v>1</v></c></row><row s='2' customFormat='1'><c r='B2'><v>1</v></c></row></w>";
    (void)state;
    xlsx_holds("", styles, worksheet, "1|100.00% {100 %}|1|1.00");
    xlsx_holds("xl", styles, worksheet, "1|1|1|1");
    xlsx_holds("", styles,
               "<row><c s='3'><v>1</v></c><c s='4'><v>1</v></c><c s='5'><v>1</v></c></row>",
               "100% {100 %}|?|?");
}

static void conditional_formatting_must_keep_the_meaning(void **state)
{
    (void)state;
    xlsx_holds("",
               "<s><cellXfs><xf numFmtId='0'/></cellXfs><dxfs><dxf/>"
               "<dxf><numFmt numFmtId='2' formatCode='0.00'/></dxf>"
               "<dxf><numFmt numFmtId='164' formatCode='0,\" TB\"'/></dxf></dxfs></s>",
               "<w><row><c><v>1</v></c><c><v>2</v></c><c><v>3</v></c><c><v>4</v></c></row>"
               "<conditionalFormatting sqref='A1:D1'><cfRule dxfId='0'/><cfRule dxfId='1'/>"
               "</conditionalFormatting><conditionalFormatting sqref='B1 D1:D9'>"
               "<cfRule dxfId='2'/></conditionalFormatting></w>",
               "1|?|3|?");
}

static void ods_holds(const char *table, const char *wanted)
{
    static const char styles[] =
        "<s><percentage-style name='percent'><number/><text> %</text></percentage-style>"
        "<number-style name='sign'><number/><text>%</text></number-style>"
        "<number-style name='large'><number display-factor='1000'/><text> TB</text></number-style>"
        "<number-style name='size'><number/><text> GB</text>"
        "<map condition='value()&gt;=1000' apply-style-name='large'/></number-style>"
        "<number-style name='odd'><number display-factor='1024'/></number-style>"
        "<number-style name='id'><number min-integer-digits='4'>"
        "<embedded-text position='2'>-</embedded-text></number></number-style>"
        "<currency-style name='money'><currency-symbol language='sv' country='SE'>kr"
        "</currency-symbol><number decimal-places='2'/></currency-style>"
        "<currency-style name='local'><currency-symbol/><number/></currency-style>"
        "<style name='l' data-style-name='local'/>"
        "<text-style name='word'><text-content/><text> TB</text></text-style>"
        "<style name='p' data-style-name='percent'/><style name='child' parent-style-name='p'/>"
        "<style name='q' data-style-name='sign'/><style name='s' data-style-name='size'/>"
        "<style name='o' data-style-name='odd'/><style name='i' data-style-name='id'/>"
        "<style name='m' data-style-name='money'/><style name='w' data-style-name='word'/>"
        "<style name='c' data-style-name='sign'><map apply-style-name='s'/></style></s>";
    const struct fc_package_part parts[] = {
        {"mimetype", fc_span_str("application/vnd.oasis.opendocument.spreadsheet")},
        {"styles.xml", fc_span_str(styles)},
        {"content.xml", fc_span_str(table)}};
    holds(parts, COUNT(parts), wanted);
}

#define ROW(cells) "<table><table-row>" cells "</table-row></table>"

static void ods_styles_mean_the_same(void **state)
{
    (void)state;
    ods_holds(
        ROW("<table-cell style-name='child' value='0.9995'/>"
            "<table-cell style-name='q' value='85'/>"
            "<table-cell style-name='s' value='2000'/><table-cell style-name='s' value='9'/>"),
        "99.95 % {99.95 %}|85% {85 %}|2 TB {2 TB}|9 GB {9 GB}");
    ods_holds(ROW("<table-cell style-name='o' value='2048'/><table-cell style-name='i' value='7'/>"
                  "<table-cell style-name='m' value='5'/>"
                  "<table-cell style-name='m' value='5' currency='NOK'/>"
                  "<table-cell style-name='w' value-type='string' string-value='2'/>"),
              "?|00-07|kr5.00 {5 SEK}|kr5.00 {5 NOK}|2 TB");
    ods_holds("<table><table-column default-cell-style-name='p'/>"
              "<table-column default-cell-style-name='s'/>"
              "<table-row><table-cell value='1' number-columns-repeated='3'/></table-row>"
              "<table-row default-cell-style-name='q'><table-cell value='1'/></table-row></table>",
              "100 % {100 %}|1 GB {1 GB}|1|1% {1 %}");
}

static void ods_cells_without_a_sure_style_follow_their_display(void **state)
{
    (void)state;
    ods_holds(ROW("<table-cell value-type='percentage' value='0.9995'><p>100 %</p></table-cell>"
                  "<table-cell value-type='percentage' value='0.5'/>"
                  "<table-cell value='12'><p>12,- €/Monat</p></table-cell>"
                  "<table-cell value='12.5'><p>1.25E+01</p></table-cell>"),
              "99.95 % {99.95 %}|50% {50 %}|12,- €/Monat {12 €/Monat}|12.5");
    ods_holds(ROW("<table-cell value='1200' currency='CAD'><p>$1,200.00</p></table-cell>"
                  "<table-cell value='12' currency='SEK'><p>12 kr/år</p></table-cell>"),
              "1200 CAD {1200 CAD}|12 SEK/år {12 SEK/år}");
    ods_holds(ROW("<table-cell value='2000'><p>2.0 TB</p></table-cell>"
                  "<table-cell style-name='c' value='9'><p>9 GB</p></table-cell>"
                  "<table-cell style-name='l' value='9'><p>$9</p></table-cell>"),
              "?|9 GB {9 GB}|$9 {9 $}");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(percent_signs_and_commas_scale_exactly),
        cmocka_unit_test(the_value_selects_a_section),
        cmocka_unit_test(literals_give_the_unit),
        cmocka_unit_test(no_format_is_guessed),
        cmocka_unit_test(styles_are_built_in_or_inherited),
        cmocka_unit_test(conditional_formatting_must_keep_the_meaning),
        cmocka_unit_test(ods_styles_mean_the_same),
        cmocka_unit_test(ods_cells_without_a_sure_style_follow_their_display),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
