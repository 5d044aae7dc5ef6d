/* Tables as Excel, LibreOffice and others save them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "node/formats/table/workbook.h"
#include "node/formats/table/zip_package.h"

#define BYTES(text) fc_span(text, sizeof(text) - 1)

/* Cells with | between them, rows with their numbers; a fault stands for itself. */
static void holds(struct fc_span bytes, const char *wanted)
{
    struct fc_workbook book;
    char text[1000] = "";
    enum fc_err err = fc_workbook_read(bytes, &(struct fc_workbook_options){}, &book);
    for (size_t i = 0; i < book.row_count; i++) {
        size_t len = strlen(text);
        snprintf(text + len, sizeof text - len, "%u", book.rows[i].number);
        for (size_t j = 0; j < book.rows[i].count; j++) {
            const struct fc_cell *cell = &book.cells[book.rows[i].first + j];
            len = strlen(text);
            snprintf(text + len, sizeof text - len, "|%s%s", fc_workbook_text(&book, cell->text),
                     fc_workbook_text(&book, cell->link));
        }
        len = strlen(text);
        (void)snprintf(text + len, sizeof text - len, "%s\n",
                       book.rows[i].is_total ? " (total)" : "");
    }
    assert_string_equal(err == FC_OK ? text : book.error.code, wanted);
    fc_workbook_finish(&book);
}

static void code_pages_are_detected(void **state)
{
    (void)state;
    holds(BYTES("\243\363d\237 jako\234\346;x"), "1|Łódź jakość|x\n");
    holds(BYTES("P\370ehled \372\350t\371;x"), "1|Přehled účtů|x\n");
    holds(BYTES("\316\341\371\350\355\340;x"), "1|Община|x\n");
    holds(BYTES("\304\336\354\357\362 \301\350\347\355\376\355;x"), "1|Δήμος Αθηνών|x\n");
    holds(BYTES("R\356gas \373dens;x"), "1|Rīgas ūdens|x\n");
    holds(BYTES("Biblioth\350que \340 S\350te;x"), "1|Bibliothèque à Sète|x\n");
    holds(BYTES("A\361o poblaci\363n;x"), "1|Año población|x\n");
    holds(BYTES("Caf\351 Financi\353n Belgi\353;x"), "1|Café Financiën België|x\n");
    holds(BYTES("Children\222s centre of 20 m\262 at \2435;x"),
          "1|Children’s centre of 20 m² at £5|x\n");
    holds(BYTES("\204Basic\223 f\374r 5 \200;x"), "1|„Basic“ für 5 €|x\n");
    holds(BYTES("Tr\344d i Malm\366;x"), "1|Träd i Malmö|x\n");
    holds(BYTES("Or\347amento \340 popula\347\343o;x"), "1|Orçamento à população|x\n");
    holds(BYTES("Bud\277et \204Basic\224;x"), "1|Budżet „Basic”|x\n");
    holds(BYTES("Gy\365r m\373eml\351kei \351s utc\341i;x"), "1|Győr műemlékei és utcái|x\n");
    holds(BYTES("Po\350et obyvate\276ov;x"), "1|Počet obyvateľov|x\n");
    holds(BYTES("Osnovne \232kole i prora\350un;x"), "1|Osnovne škole i proračun|x\n");
    holds(BYTES("Jako\266\346 us\263ug i s\261d;x"), "1|Jakość usług i sąd|x\n");
    holds(BYTES("Mokykl\370 s\340ra\360as 5 \200;x"), "1|Mokyklų sąrašas 5 €|x\n");
    holds(BYTES("\325hu kvaliteet ja t\366\366h\365ive;x"), "1|Õhu kvaliteet ja tööhõive|x\n");
    holds(BYTES("\242\344\345\351\345\362 5 \200;x"), "1|Άδειες 5 €|x\n");
    holds(BYTES("\304\304\321;x"), "1|ДДС|x\n");
    holds(BYTES("Backup \313\374\342\263\342 \253Basic\273 5 \210;x"),
          "1|Backup Львів «Basic» 5 €|x\n");
}

/* Latvian "ā" has the byte of Romanian "â". */
static void ambiguous_code_pages_are_refused(void **state)
{
    (void)state;
    static const struct {
        struct fc_workbook_options options;
        const char *text;
    } rows[] = {
        {{.encoding = "1257"}, "Gaisa kvalitāte"},
        {{.language = "lv"}, "Gaisa kvalitāte"},
        {{.language = "ro"}, "Gaisa kvalitâte"},
    };
    const struct fc_span bytes = BYTES("Gaisa kvalit\342te;x");
    holds(bytes, "encoding");
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct fc_workbook book;
        assert_int_equal(fc_workbook_read(bytes, &rows[i].options, &book), FC_OK);
        assert_string_equal(fc_workbook_text(&book, book.cells[0].text), rows[i].text);
        fc_workbook_finish(&book);
    }
}

static void workbooks_give_what_they_show(void **state)
{
    const struct fc_package_part parts[] = {
        {"xl/workbook.xml",
         BYTES("<workbook><workbookPr date1904='1'/><sheet name='a' r:id='1'/></workbook>")},
        {"xl/_rels/workbook.xml.rels",
         BYTES("<r><Relationship Id='1' Type='/worksheet' Target='/s.xml'/>"
               "<Relationship Id='2' Type='/styles' Target='st.xml'/>"
               "<Relationship Id='3' Type='/sharedStrings' Target='ss.xml'/></r>")},
        {"xl/st.xml",
         BYTES("<s><numFmt numFmtId='164' formatCode='000'/><cellXfs><xf numFmtId='0'/>"
               "<xf numFmtId='14'/><xf numFmtId='2'/><xf numFmtId='164'/></cellXfs></s>")},
        {"xl/ss.xml",
         BYTES("<sst><si><r><t>a_x000A_</t></r><r><t>b</t></r><rPh><t>x</t></rPh></si></sst>")},
        {"s.xml",
         BYTES("<x:w><x:row r='2'><x:c t='s'><x:v>0</x:v></x:c><c s='1'><v>366</v></c></x:row>"
               "<row><c r='B3'><f>1+0.1</f><v>1.1000000000000001</v></c>"
               "<c t='str'><f>HYPERLINK(\"urn:a\",\"go\")</f><v>go</v></c></row>"
               "<row><c s='2'><v>1.1</v></c><c s='3'><v>7</v></c><c s='2'><v>1.125</v></c></row>"
               "<row><c s='3'><v>-7</v></c></row><mergeCell ref='A2:A3'/></x:w>")},
    };
    struct fc_buf zip = {};
    (void)state;
    assert_int_equal(fc_package_write(parts, 5, &zip), FC_OK);
    holds(fc_buf_span(&zip), "2|a\nb|1905-01-01\n3|a\nb|1.1|gourn:a\n4|1.10|007|1.125\n5|-007\n");
    holds(fc_span(zip.data, zip.len / 2), "unreadable");
    const struct fc_package_part ods[] = {
        {"mimetype", BYTES("application/vnd.oasis.opendocument.spreadsheet")},
        {"content.xml",
         BYTES("<table><table-row><table-cell value='1.1'><p>1,10</p></table-cell>"
               "<table-cell value='7'><p>007</p></table-cell>"
               "<table-cell value='1000'><p>1,000</p></table-cell></table-row></table>")},
    };
    fc_buf_clear(&zip);
    assert_int_equal(fc_package_write(ods, 2, &zip), FC_OK);
    holds(fc_buf_span(&zip), "1|1.10|007|1000\n");
    fc_buf_finish(&zip);
}

static void xlsx_holds(const char *worksheet, const char *wanted)
{
    const struct fc_package_part parts[] = {
        {"xl/workbook.xml", BYTES("<workbook><sheet name='a' r:id='1'/></workbook>")},
        {"xl/_rels/workbook.xml.rels",
         BYTES("<r><Relationship Id='1' Type='/worksheet' Target='sheets/s.xml'/></r>")},
        {"xl/sheets/_rels/s.xml.rels",
         BYTES("<r><Relationship Id='1' Type='/table' Target='../tables/t.xml'/></r>")},
        {"xl/tables/t.xml", BYTES("<table ref='A10:B12' totalsRowCount='1'/>")},
        {"xl/sheets/s.xml", fc_span_str(worksheet)},
    };
    struct fc_buf zip = {};
    assert_int_equal(fc_package_write(parts, 5, &zip), FC_OK);
    holds(fc_buf_span(&zip), wanted);
    fc_buf_finish(&zip);
}

static void ods_row_holds(const char *cells, const char *wanted)
{
    char content[1000];
    struct fc_buf zip = {};
    (void)snprintf(content, sizeof content, "<table><table-row>%s</table-row></table>", cells);
    const struct fc_package_part parts[] = {
        {"mimetype", BYTES("application/vnd.oasis.opendocument.spreadsheet")},
        {"content.xml", fc_span_str(content)}};
    assert_int_equal(fc_package_write(parts, 2, &zip), FC_OK);
    holds(fc_buf_span(&zip), wanted);
    fc_buf_finish(&zip);
}

static void covered_cells_are_dropped(void **state)
{
    (void)state;
    xlsx_holds("<w><row><c><v>1</v></c><c><v>2</v></c><c><v>3</v></c></row>"
               "<row><c><v>4</v></c><c><v>5</v></c><c><v>6</v></c></row>"
               "<row><c><v>7</v></c></row><mergeCell ref='A1:B3'/></w>",
               "1|1|3\n2|1|6\n");
    xlsx_holds("<w><row r='2'><c><v>1</v></c><c><v>2</v></c></row><mergeCell ref='A1:A2'/></w>",
               "2|2\n");
}

static void total_rows_are_marked(void **state)
{
    (void)state;
    xlsx_holds("<w><row r='11'><c><v>1</v></c></row><row><c r='B12'><v>2</v></c></row></w>",
               "11|1\n12|2 (total)\n");
    xlsx_holds("<w><row><c t='str'><v>Summe:</v></c><c><f>SUM(B1:B2)</f><v>3</v></c></row>"
               "<row><c t='str'><v>Bundle</v></c><c><f>SUM(B1:B2)</f><v>3</v></c></row>"
               "<row><c t='str'><v>Total</v></c><c><v>3</v></c></row></w>",
               "1|Summe:|3 (total)\n2|Bundle|3\n3|Total|3\n");
}

static void an_ods_cell_gives_its_own_value(void **state)
{
    (void)state;
    ods_row_holds(
        "<table-cell value-type='string' value='a'><p>a</p></table-cell>"
        "<table-cell value-type='boolean' value='1' boolean-value='true'><p>WAHR</p></table-cell>"
        "<table-cell value-type='time' time-value='PT10H30M15S'><p>10</p></table-cell>",
        "1|a|TRUE|10:30:15\n");
    ods_row_holds(
        "<table-cell><p>a</p><rect><p><a href='urn:x'>drawing</a></p></rect></table-cell>"
        "<table-cell><p><a href='#Sheet.A1'>b</a><circle><p>drawing</p></circle></p></table-cell>",
        "1|a|b\n");
    ods_row_holds("<table-cell formula='of:=HYPERLINK( \"urn:a\" ;\"go\")'><p>go</p></table-cell>"
                  "<table-cell formula='of:=HYPERLINK(\"urn:\"&amp;[.A1])'><p>go</p></table-cell>"
                  "<table-cell formula='of:=1+1'/><table-cell formula='of:=\"\"'><p/></table-cell>",
                  "1|gourn:a|go|=…\n");
}

static void cells_are_read_as_they_were_typed(void **state)
{
    (void)state;
    holds(BYTES("name;country\r\nAlpha;FR\r\n"), "1|name|country\n2|Alpha|FR\n");
    holds(BYTES("name,country\nAlpha,FR"), "1|name|country\n2|Alpha|FR\n");
    holds(BYTES("name\tcountry\rAlpha; Beta\tFR\r"), "1|name|country\n2|Alpha; Beta|FR\n");
    holds(BYTES("sep=;\r\nname;a,b,c\r\n"), "1|name|a,b,c\n");
    holds(BYTES("a;b\n\n;;\n c ;\"\"\n"), "1|a|b\n4|c\n");
    holds(BYTES("\"Alpha \"\"A\"\"; Co\";FR\n"), "1|Alpha \"A\"; Co|FR\n");
    holds(BYTES("\"a,b,c\";d\n"), "1|a,b,c|d\n");
    /* a cell with line ends in it is in one row */
    holds(BYTES("\"Alpha\r\nSARL\";FR\r\nBeta;DE\r\n"), "1|Alpha\nSARL|FR\n2|Beta|DE\n");
    holds(BYTES(""), "");
}

static void each_encoding_gives_the_same(void **state)
{
    static const char wanted[] = "1|M\u00fcller \u20ac|DE\n";
    (void)state;
    holds(BYTES("M\u00fcller \u20ac;DE\n"), wanted);
    holds(BYTES("\xef\xbb\xbfM\u00fcller \u20ac;DE\n"), wanted);
    holds(BYTES("Mu\u0308ller \u20ac;DE\n"), wanted);
    holds(BYTES("M\xfcller \x80;DE\n"), wanted);
    holds(BYTES("\xff\xfeM\0\xfc\0l\0l\0e\0r\0 \0\xac\x20;\0D\0E\0\n\0"), wanted);
}

static void what_is_no_table_is_told(void **state)
{
    (void)state;
    holds(BYTES("PK\3\4\x14"), "unreadable");
    holds(BYTES("a\0b;c"), "unreadable");
    holds(BYTES("a;b\n\"c;d\ne;f\n"), "unreadable");
    holds(BYTES("\xd0\xcf\x11\xe0"), "old_excel");
}

static void columns_have_letters(void **state)
{
    char text[FC_COLUMN_NAME_BYTES];
    (void)state;
    assert_string_equal(fc_table_column_name(0, text), "A");
    assert_string_equal(fc_table_column_name(25, text), "Z");
    assert_string_equal(fc_table_column_name(26, text), "AA");
    assert_string_equal(fc_table_column_name(701, text), "ZZ");
    assert_string_equal(fc_table_column_name(702, text), "AAA");
}

#define LONG_NAME "a-style-whose-name-has-more-than-32-bytes-"

static void a_style_with_a_long_name_hides_a_worksheet(void **state)
{
    const struct fc_package_part parts[] = {
        {"mimetype", BYTES("application/vnd.oasis.opendocument.spreadsheet")},
        {"content.xml",
         BYTES("<d><style name='" LONG_NAME "1'><table-properties display='false'/></style>"
               "<table style-name='" LONG_NAME "1'>"
               "<table-row><table-cell value='1'/></table-row></table>"
               "<table style-name='" LONG_NAME "2'>"
               "<table-row><table-cell value='2'/></table-row></table></d>")}};
    struct fc_buf zip = {};
    struct fc_workbook book;
    (void)state;
    assert_int_equal(fc_package_write(parts, 2, &zip), FC_OK);
    assert_int_equal(fc_workbook_read(fc_buf_span(&zip), &(struct fc_workbook_options){}, &book),
                     FC_OK);
    assert_true(book.worksheets[0].hidden);
    assert_false(book.worksheets[1].hidden);
    fc_workbook_finish(&book);
    fc_buf_finish(&zip);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(code_pages_are_detected),
        cmocka_unit_test(ambiguous_code_pages_are_refused),
        cmocka_unit_test(workbooks_give_what_they_show),
        cmocka_unit_test(covered_cells_are_dropped),
        cmocka_unit_test(total_rows_are_marked),
        cmocka_unit_test(an_ods_cell_gives_its_own_value),
        cmocka_unit_test(cells_are_read_as_they_were_typed),
        cmocka_unit_test(each_encoding_gives_the_same),
        cmocka_unit_test(what_is_no_table_is_told),
        cmocka_unit_test(columns_have_letters),
        cmocka_unit_test(a_style_with_a_long_name_hides_a_worksheet),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
