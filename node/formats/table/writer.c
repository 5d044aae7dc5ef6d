#include "node/formats/table/writer.h"

#include "node/formats/table/zip_package.h"
#include "store/util/append.h"

#define XML       "<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n"
#define SCHEMAS   "http://schemas.openxmlformats.org/"
#define MAIN      "xmlns=\"" SCHEMAS "spreadsheetml/2006/main\""
#define RELATION  SCHEMAS "officeDocument/2006/relationships"
#define RELATIONS XML "<Relationships xmlns=\"" SCHEMAS "package/2006/relationships\">"
#define TYPE      "ContentType=\"application/vnd.openxmlformats-officedocument.spreadsheetml."

/* The fixed parts of an XLSX package with one worksheet. */
static const char content_types[] =
    XML "<Types xmlns=\"" SCHEMAS "package/2006/content-types\"><Default Extension=\"rels\" "
        "ContentType=\"application/vnd.openxmlformats-package.relationships+xml\"/>"
        "<Default Extension=\"xml\" ContentType=\"application/xml\"/>"
        "<Override PartName=\"/xl/workbook.xml\" " TYPE "sheet.main+xml\"/>"
        "<Override PartName=\"/xl/worksheets/sheet1.xml\" " TYPE "worksheet+xml\"/>"
        "<Override PartName=\"/xl/styles.xml\" " TYPE "styles+xml\"/></Types>";
static const char package_relations[] =
    RELATIONS "<Relationship Id=\"rId1\" Type=\"" RELATION
              "/officeDocument\" Target=\"xl/workbook.xml\"/></Relationships>";
static const char workbook[] =
    XML "<workbook " MAIN " xmlns:r=\"" RELATION "\"><sheets>"
        "<sheet name=\"fedcat\" sheetId=\"1\" r:id=\"rId1\"/></sheets></workbook>";
static const char workbook_relations[] = RELATIONS
    "<Relationship Id=\"rId1\" Type=\"" RELATION "/worksheet\" Target=\"worksheets/sheet1.xml\"/>"
    "<Relationship Id=\"rId2\" Type=\"" RELATION "/styles\" Target=\"styles.xml\"/>"
    "</Relationships>";
enum { STYLE_GENERAL, STYLE_TEXT, STYLE_BOLD_TEXT }; /* indexes into <cellXfs> below */
static const char styles[] =
    XML "<styleSheet " MAIN "><fonts count=\"2\"><font><sz val=\"11\"/><name val=\"Calibri\"/>"
        "</font><font><b/><sz val=\"11\"/><name val=\"Calibri\"/></font></fonts>"
        "<fills count=\"2\"><fill><patternFill patternType=\"none\"/></fill><fill>"
        "<patternFill patternType=\"gray125\"/></fill></fills><borders count=\"1\"><border><left/>"
        "<right/><top/><bottom/><diagonal/></border></borders><cellStyleXfs count=\"1\">"
        "<xf numFmtId=\"0\" fontId=\"0\" fillId=\"0\" borderId=\"0\"/></cellStyleXfs>"
        "<cellXfs count=\"3\"><xf numFmtId=\"0\" fontId=\"0\" fillId=\"0\" borderId=\"0\" "
        "xfId=\"0\"/><xf numFmtId=\"49\" fontId=\"0\" fillId=\"0\" borderId=\"0\" xfId=\"0\" "
        "applyNumberFormat=\"1\"/><xf numFmtId=\"49\" fontId=\"1\" fillId=\"0\" borderId=\"0\" "
        "xfId=\"0\" applyNumberFormat=\"1\" applyFont=\"1\"/></cellXfs><cellStyles count=\"1\">"
        "<cellStyle name=\"Normal\" xfId=\"0\" builtinId=\"0\"/></cellStyles></styleSheet>";
static const char worksheet_start[] =
    XML "<worksheet " MAIN "><sheetViews><sheetView workbookViewId=\"0\"><pane ySplit=\"1\" "
        "topLeftCell=\"A2\" activePane=\"bottomLeft\" state=\"frozen\"/></sheetView></sheetViews>";

void fc_table_writer_column(struct fc_table_writer *writer, struct fc_table_column column)
{
    fc_buf_append(&writer->columns, &column, sizeof column);
}

static struct fc_table_column column_at(const struct fc_table_writer *writer, size_t index)
{
    struct fc_table_column column = {};
    if (index < writer->columns.len / sizeof column)
        memcpy(&column, writer->columns.data + (index * sizeof column), sizeof column);
    return column;
}

bool fc_table_is_number(const char *text)
{
    enum { EXACT_DIGITS = 15 };
    static const char digits[] = "0123456789";
    const size_t whole = strspn(text, digits);
    const size_t decimals = text[whole] == '.' ? strspn(text + whole + 1, digits) : 0;
    if (whole == 0 || (whole > 1 && text[0] == '0') || whole + decimals > EXACT_DIGITS)
        return false;
    return text[decimals > 0 ? whole + 1 + decimals : whole] == '\0';
}

/* An apostrophe keeps a formula or an error value from being evaluated. */
static void put_csv_cell(struct fc_buf *out, const char *text)
{
    bool quoted = strpbrk(text, "\",;\t|\r\n") != nullptr;
    if (quoted)
        fc_buf_text(out, "\"");
    if (fc_cell_is_formula(text))
        fc_buf_text(out, "'");
    for (; *text; text++) {
        fc_buf_append(out, text, 1);
        if (*text == '"')
            fc_buf_append(out, text, 1);
    }
    if (quoted)
        fc_buf_text(out, "\"");
}

/* Appends escaped text. XML allows neither control characters nor U+FFFE and U+FFFF, so XLSX writes
 * them in the form _x0001_. The underscore of a literal "_x" must then be escaped too. */
static void put_xml_text(struct fc_buf *out, const char *text)
{
    for (const uint8_t *at = (const uint8_t *)text; *at; at++) {
        char escape[16];
        unsigned point = 0; /* the code point to escape, if any */
        if ((*at < ' ' && *at != '\n' && *at != '\t') || (at[0] == '_' && at[1] == 'x')) {
            point = *at;
        } else if (at[0] == 0xef && at[1] == 0xbf && at[2] >= 0xbe) {
            /* These three bytes are U+FFFE (EF BF BE) or U+FFFF (EF BF BF) in UTF-8. */
            point = at[2] & 1u ? 0xffff : 0xfffe;
            at += 2;
        }
        if (point) {
            (void)snprintf(escape, sizeof escape, "_x%04X_", point);
            fc_buf_text(out, escape);
        } else if (*at == '<') {
            fc_buf_text(out, "&lt;");
        } else if (*at == '>') {
            fc_buf_text(out, "&gt;");
        } else if (*at == '&') {
            fc_buf_text(out, "&amp;");
        } else {
            fc_buf_append(out, at, 1);
        }
    }
}

static void put_xlsx_row(struct fc_table_writer *writer, const char *const *cells, size_t count)
{
    char tag[128], name[FC_COLUMN_NAME_BYTES];
    const int style = writer->rows == 1 ? STYLE_BOLD_TEXT : STYLE_TEXT;
    (void)snprintf(tag, sizeof tag, "<row r=\"%zu\">", writer->rows);
    fc_buf_text(&writer->body, tag);
    for (size_t i = 0; i < count; i++) {
        if (!cells[i] || !cells[i][0])
            continue;
        if (column_at(writer, i).has_numbers && fc_table_is_number(cells[i])) {
            fc_buf_format(&writer->body, "<c r=\"%s%zu\"><v>%s</v></c>",
                          fc_table_column_name(i, name), writer->rows, cells[i]);
            continue;
        }
        (void)snprintf(tag, sizeof tag, "<c r=\"%s%zu\" s=\"%d\" t=\"inlineStr\"><is><t%s>",
                       fc_table_column_name(i, name), writer->rows, style,
                       strchr(cells[i], '\n') ? " xml:space=\"preserve\"" : "");
        fc_buf_text(&writer->body, tag);
        if (cells[i][0] == '\'' && fc_cell_is_formula(cells[i]))
            fc_buf_text(&writer->body, "'"); /* the reader removes one apostrophe */
        put_xml_text(&writer->body, cells[i]);
        fc_buf_text(&writer->body, "</t></is></c>");
    }
    fc_buf_text(&writer->body, "</row>");
}

/* Writes the XML that precedes the rows, including the width and style of each column. */
static void begin_worksheet(struct fc_table_writer *writer)
{
    char tag[128];
    fc_buf_text(&writer->body, worksheet_start);
    for (size_t i = 0; i < writer->columns.len / sizeof(struct fc_table_column); i++) {
        const struct fc_table_column column = column_at(writer, i);
        (void)snprintf(
            tag, sizeof tag,
            "%s<col min=\"%zu\" max=\"%zu\" width=\"%d\" style=\"%d\" customWidth=\"1\"%s/>",
            i == 0 ? "<cols>" : "", i + 1, i + 1, column.width,
            column.is_text ? STYLE_TEXT : STYLE_GENERAL, column.is_hidden ? " hidden=\"1\"" : "");
        fc_buf_text(&writer->body, tag);
    }
    fc_buf_text(&writer->body, writer->columns.len > 0 ? "</cols><sheetData>" : "<sheetData>");
}

void fc_table_writer_row(struct fc_table_writer *writer, const char *const *cells, size_t count)
{
    writer->rows++;
    if (!writer->separator) {
        if (writer->rows == 1)
            begin_worksheet(writer);
        put_xlsx_row(writer, cells, count);
        return;
    }

    if (writer->rows == 1)
        /* Excel needs a byte order mark to read UTF-8 */
        fc_buf_text(&writer->body, "\xef\xbb\xbf");
    for (size_t i = 0; i < count; i++) {
        if (i > 0)
            fc_buf_append(&writer->body, &writer->separator, 1);
        put_csv_cell(&writer->body, cells[i] ? cells[i] : "");
    }
    fc_buf_text(&writer->body, "\r\n");
}

enum fc_err fc_table_writer_end(struct fc_table_writer *writer, size_t columns, struct fc_buf *out)
{
    if (!writer->separator)
        fc_buf_text(&writer->body, "</sheetData></worksheet>");
    /* These parts are used only for XLSX, which is the format when there is no separator. */
    const struct fc_package_part parts[] = {
        {"[Content_Types].xml", fc_span_str(content_types)},
        {"_rels/.rels", fc_span_str(package_relations)},
        {"xl/workbook.xml", fc_span_str(workbook)},
        {"xl/_rels/workbook.xml.rels", fc_span_str(workbook_relations)},
        {"xl/styles.xml", fc_span_str(styles)},
        {"xl/worksheets/sheet1.xml", fc_buf_span(&writer->body)},
    };

    enum fc_err err = writer->body.failed || writer->columns.failed ? FC_E_NOMEM : FC_OK;
    if (writer->rows > FC_WORKSHEET_ROWS_MAX || columns > FC_WORKSHEET_COLUMNS_MAX)
        err = FC_E_BOUND;
    if (err == FC_OK && writer->separator)
        fc_buf_append(out, writer->body.data, writer->body.len);
    else if (err == FC_OK)
        err = fc_package_write(parts, sizeof parts / sizeof parts[0], out);
    fc_buf_finish(&writer->body);
    fc_buf_finish(&writer->columns);
    if (err != FC_OK)
        return err;
    return fc_buf_check(out);
}
