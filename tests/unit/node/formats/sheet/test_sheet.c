/* Sheets of offers: headings, local values, keys, edits and the round trip. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>

#include "node/formats/sheet/reading.h"
#include "node/formats/table/zip_package.h"
#include "node/http/offers/offers.h"
#include "store/model/description/attributes.h"
#include "store/rdf/write/write.h"
#include "store/util/append.h"
#include "store/util/crypto.h"

/* A feed of one entry, and a log of what a sheet did to it. */
static char *key, *document, log_text[1000];
static const struct fc_hash town = {{0xd9, 0xd2, 0xa3, 0x49}};

static void note(const char *text)
{
    size_t len = strlen(log_text);
    snprintf(log_text + len, sizeof log_text - len, "%s%s", len ? " " : "", text);
}

static void hold(const char *new_key, struct fc_span bytes)
{
    free(key);
    free(document);
    key = new_key ? strdup(new_key) : nullptr;
    document = new_key ? (char *)fc_span_dup(bytes) : nullptr;
}

static enum fc_err current(void *ctx, const char *wanted, struct fc_buf *out)
{
    (void)ctx;
    if (!key || strcmp(key, wanted) != 0)
        return FC_E_MISSING;
    if (out)
        fc_buf_append(out, document, strlen(document));
    return FC_OK;
}

static enum fc_err entries(void *, const struct fc_sheet_listing *listing)
{
    if (!key || strstr(key, listing->prefix) != key ||
        (listing->is_wanted && !listing->is_wanted(listing->ctx, key)))
        return FC_OK;
    return listing->each(listing->ctx, key, fc_span_str(document));
}

static enum fc_err on_offer(void *ctx, const struct fc_sheet_offer *offer)
{
    (void)ctx;
    note((const char *[]){"added", "changed", "unchanged", "failed", "skipped"}[offer->change]);
    for (size_t i = 0; i < offer->field_count; i++)
        note(offer->fields[i]);
    if (offer->document.len > 0)
        hold(offer->key, offer->document);
    return FC_OK;
}

static void on_problem(void *ctx, const struct fc_sheet_problem *problem)
{
    char text[80];
    (void)ctx;
    snprintf(text, sizeof text, "%s:%s%u", problem->code, problem->column, problem->row);
    note(text);
}

static const char *read_bytes(struct fc_span bytes)
{
    const struct fc_sheet_sink sink = {nullptr, current, on_offer, on_problem, entries, nullptr};
    log_text[0] = '\0';
    if (fc_sheet_read(bytes, &(struct fc_sheet_options){.publisher = "Town", .participant = &town},
                      &sink) != FC_OK)
        note("refused");
    return log_text;
}
#define IMPORTS(csv, wanted) assert_string_equal(read_bytes(fc_span_str(csv)), wanted)
#define HAS(text)            assert_non_null(strstr(document, text))

static int clear(void **state)
{
    (void)state;
    hold(nullptr, fc_span_str(""));
    return 0;
}

static void every_template_heading_names_its_field(void **state)
{
    (void)state;
    for (int language = 0; language < FC_HEADING_LANGUAGES; language++) {
        for (enum fc_sheet_field_id field = 0; field < FC_COLS; field++) {
            char text[FC_HEADING_BYTES];
            struct fc_heading found;
            const char *tag = fc_sheet_fields[field].type == FC_VALUE_TEXT ? "pt-BR" : "";
            if (field == FC_COL_ATTRIBUTE)
                tag = fc_attributes[language % FC_ATTRIBUTES].name;
            if (!fc_heading_find(fc_heading_write(field, language, tag, text), &found) ||
                found.field != field || found.synonym || strcmp(found.tag, tag) != 0)
                fail_msg("%s", text);
        }
    }
}

static void local_values_are_read_or_refused(void **state)
{
    (void)state;
    IMPORTS("Wykaz;;\n\nTytuł;Opis;Data publikacji;Kraj;Cena;Uwagi;Temat\n"
            "Drzewa;x;3 listopada 2024 r.;Niemcy;1 234,50 zł;y;Środowisko\n",
            "skipped_row:1 unknown_column:F3 added");
    HAS("2024-11-03");
    HAS("country/DEU");
    HAS("\"1234.5\"");
    HAS("PLN");
    HAS("data-theme/ENVI");
    IMPORTS("Title,Description,Modified\nA,x,01/02/2024\n", "ambiguous_date:C2 failed");
    IMPORTS("Title,Description,Modified\nA,x,01/13/2024\nB,x,01/02/2024\n", "added added");
    HAS("2024-01-02");
    IMPORTS("Title,Description,Modified\nA,x,30.02.2024\n", "invalid_date:C2 failed");
    IMPORTS("Title,Description,Price\nA,x,1.234\n", "ambiguous_number:C2 failed");
    IMPORTS("Title,Description\nA,x,y\n", "unknown_column:C2 invalid_offer:C2 failed");
    IMPORTS("ID,Title\n1,A\n1,B\n", "conflict:B3 failed");
    IMPORTS("a,b\n1,2\n", "no_headings:0 refused");
}

static void no_row_is_lost_silently(void **state)
{
    static const char *const errors[] = {"#NAME?",  "#NOM?", "#¿NOMBRE?", "#NAZWA?", "#NÁZEV?",
                                         "#ΟΝΟΜΑ;", "#N/D",  "#DZIEL/0!", "#SPILL!", "Err:502"};
    (void)state;
    for (size_t i = 0; i < sizeof errors / sizeof errors[0]; i++) {
        char csv[80];
        snprintf(csv, sizeof csv, "No,Caption\n1,A\n2,\"%s\"\n3,C\n", errors[i]);
        IMPORTS(csv, "no_headings:0 refused");
        snprintf(csv, sizeof csv, "Title,Description\nA,\"%s\"\n", errors[i]);
        IMPORTS(csv, "cell_error:B2 failed");
    }
    IMPORTS("#Title,Description\nA,#OPENDATA\n", "added");
    IMPORTS("No,Caption\n1,Name\n2,B\n", "rows_above:1 refused");
    IMPORTS("Title,Description\nA,x\nTitle,Description,Licence\nB,x,CC0\n", "rows_above:1 refused");
    IMPORTS("a,b\n1,2\n3,4\nTitle,Description\nB,x\n", "rows_above:1 added");
    IMPORTS("Title,Description,Own\n,,y\nC,x,\nTITLE,DESCRIPTION,Own\n",
            "unknown_column:C1 added skipped_row:2");
    IMPORTS("Title,Description\nD,\nE,\nF\n", "added added added missing_value:B2");
}

static void headings_may_be_in_a_clerks_words(void **state)
{
    static const struct {
        const char *text;
        enum fc_sheet_field_id field;
        const char *tag;
    } cases[] = {
        {"Nombre del conjunto de datos", FC_COL_TITLE, ""},
        {"Aineiston nimi", FC_COL_TITLE, ""},
        {"Titel des Datensatzes (de)", FC_COL_TITLE, "de"},
        {"Title (de)", FC_COL_TITLE, "de"},
        {"Opis zbioru", FC_COL_DESCRIPTION, ""},
        {"Ansprechpartner/in", FC_COL_CONTACT_NAME, ""},
        {"Link zur Datei", FC_COL_DOWNLOAD_URL, ""},
        {"Raison sociale", FC_COL_PUBLISHER, ""},
        {"Category", FC_COL_THEME, ""},
        {"Service category", FC_COL_CATEGORY, ""},
        {"Price (unit)", FC_COL_PRICE, ""},
        {"Luogo dei dati", FC_COL_PLACE, ""},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_heading found;
        if (!fc_heading_find(cases[i].text, &found) || found.field != cases[i].field ||
            strcmp(found.tag, cases[i].tag) != 0)
            fail_msg("%s", cases[i].text);
    }
    assert_false(fc_heading_is_known("Name des Amtsleiters"));
    assert_false(fc_heading_is_known("of the"));
    assert_false(fc_heading_is_known("Status"));
}

static void prices_and_gaps_may_be_words(void **state)
{
    (void)state;
    IMPORTS("Title;Description;Price\nA;x;kostenlos\nB;x;Bezpłatnie\nC;x;Δωρεάν\n",
            "added added added");
    HAS("\"0\"");
    IMPORTS("Title;Description;Price\nD;x; -   € \nE;x;€ -\nF;x; $-   \n", "added added added");
    HAS("\"0\"");
    HAS("USD");
    IMPORTS("Title;Description;Price\nG;x;-\n", "added");
    assert_null(strstr(document, "price"));
    IMPORTS("Title;Description;Price;Modified\nA;x;10 ευρώ;2024\n", "added");
    HAS("EUR");
    IMPORTS("Title;Description;Modified;Email\nA;x;k. A.;-\n", "changed Modified");
    assert_null(strstr(document, "\"2024\""));
    IMPORTS("Title;Description;Price (net)\nB;x;12\n", "added");
    assert_null(strstr(document, "NET"));
    IMPORTS("Title;Description;Price\nC;x;about 12\n", "invalid_number:C2 failed");
    IMPORTS("Title;Description;Link;Size\nD;x;https://a.example/;2 Mt\n", "added");
    HAS("2000000");
}

/* Imports a workbook whose only number, 2, has this heading and format. */
static void import_formatted(const char *heading, const char *format)
{
    char styles[300], cells[600];
    snprintf(
        styles, sizeof styles,
        "<s><numFmt numFmtId='164' formatCode='%s'/><cellXfs><xf numFmtId='164'/></cellXfs></s>",
        format);
    snprintf(cells, sizeof cells,
             "<w><row><c><v>Title</v></c><c><v>%s</v></c></row>"
             "<row><c><v>A</v></c><c><v>2</v></c></row></w>",
             heading);
    const struct fc_package_part parts[] = {
        {"xl/workbook.xml", fc_span_str("<workbook><sheet name='a' r:id='1'/></workbook>")},
        {"xl/_rels/workbook.xml.rels",
         fc_span_str("<r><Relationship Id='1' Type='/worksheet' Target='s.xml'/>"
                     "<Relationship Id='2' Type='/styles' Target='st.xml'/></r>")},
        {"xl/st.xml", fc_span_str(styles)},
        {"xl/s.xml", fc_span_str(cells)},
    };
    struct fc_buf zip = {};
    clear(nullptr);
    assert_int_equal(fc_package_write(parts, 4, &zip), FC_OK);
    assert_non_null(strstr(read_bytes(fc_buf_span(&zip)), "added"));
    fc_buf_finish(&zip);
}

static void number_formats_give_currencies_and_units(void **state)
{
    (void)state;
    import_formatted("Price", "_-* #,##0.00\\ \"€\"_-;\\-* #,##0.00\\ \"€\"_-");
    HAS("EUR");
    import_formatted("Price", "#,##0.00\\ [$zł-415]");
    HAS("PLN");
    import_formatted("Price", "#,##0.00\\ _€");
    assert_null(strstr(document, "EUR"));
    import_formatted("Size", "0.0 \"MB\"");
    HAS("2000000");
    clear(nullptr);
    const struct fc_package_part ods[] = {
        {"mimetype", fc_span_str("application/vnd.oasis.opendocument.spreadsheet")},
        {"content.xml",
         fc_span_str("<table><table-row><table-cell><p>Title</p></table-cell><table-cell><p>Price"
                     "</p></table-cell></table-row><table-row><table-cell><p>A</p></table-cell>"
                     "<table-cell office:value-type='currency' office:currency='CZK' "
                     "office:value='2'/></table-row></table>")},
    };
    struct fc_buf zip = {};
    assert_int_equal(fc_package_write(ods, 2, &zip), FC_OK);
    assert_non_null(strstr(read_bytes(fc_buf_span(&zip)), "added"));
    HAS("CZK");
    fc_buf_finish(&zip);
}

static void keys_survive_sorting_and_edits(void **state)
{
    (void)state;
    IMPORTS(
        "Title,Description,Download URL,Licence\nA,x,www.a.example/1,CC0\n,,https://a.example/2,\n",
        "added");
    IMPORTS("Title,Description,Download "
            "URL,Licence\nA,,https://a.example/2,\nA,x,www.a.example/1,CC0\n",
            "unchanged");
    IMPORTS("Title,Download URL\nB,https://a.example/2\n", "changed Title files");
    assert_null(strstr(document, "a.example/1"));
}

static void an_edit_keeps_what_no_column_shows(void **state)
{
    (void)state;
    hold("urn:a", fc_span_str("{\"@context\":{\"@vocab\":\"http://schema.org/\"},\"@id\":\"urn:a\","
                              "\"@type\":\"Service\",\"name\":\"Old\",\"slogan\":\"Kept\"}"));
    IMPORTS("ID,Title\nurn:a,New\n", "changed Title");
    HAS("\"schema:name\":\"New\"");
    HAS("Kept");
    assert_false(fc_sheet_created_document(fc_span_str(document)));
    hold("urn:a", fc_span_str("{\"id\":\"urn:a\",\"type\":\"Dataset\",\"title\":\"Old\"}"));
    IMPORTS("ID,Title\nurn:a,New\n", "not_editable:2 failed");
}

static void hold_imported(const char *members)
{
    struct fc_buf text = {};
    assert_int_equal(fc_rdf_json_head(&text), FC_OK);
    fc_buf_text(&text, "{\"@id\":\"urn:a\",\"@type\":\"dcat:Dataset\",\"dct:title\":\"Old\",");
    fc_buf_text(&text, members);
    fc_buf_text(&text, "}]}\n");
    hold("urn:a", fc_buf_span(&text));
    fc_buf_finish(&text);
}

static void an_imported_invalid_date_does_not_prevent_editing(void **state)
{
    (void)state;
    hold_imported("\"dct:issued\":{\"@value\":\"last spring\",\"@type\":\"xsd:date\"}");
    read_bytes(fc_span_str("ID,Title\nurn:a,New\n"));
    HAS("\"dct:title\":\"New\"");
    HAS("last spring");
    hold_imported("\"undefined\":\"would be lost\"");
    IMPORTS("ID,Title\nurn:a,New\n", "not_editable:2 failed");
}

static uint64_t seed = 1;
static unsigned draw(unsigned below)
{
    seed = seed * 6364136223846793005u + 1442695040888963407u;
    return (unsigned)(seed >> 33) % below;
}

static void put(struct fc_buf *out, const char *text)
{
    fc_buf_append(out, text, strlen(text));
}

/* Any value under any property, as in catalogues that nobody validated. */
static void put_properties(struct fc_buf *out)
{
    static const char *const pieces[] = {
        "=1+1",          "'", "-",       ";",       ",",          "\\\"",  "\\r\\n", " ",
        "Łódź",          "|", "_x000A_", "\\u0001", "01/02/2024", "1.234", "#REF!",  "CSV",
        "www.a.example", "<"};
    static const char *const ends[] = {"\"}", "\"}", "\",\"@language\":\"de\"}",
                                       "\",\"@language\":\"zxx\"}"};
    for (unsigned id = FC_COL_TITLE; id < FC_COLS + 2; id++) {
        if (id == FC_COL_TOKEN)
            continue;
        const struct fc_sheet_field *field = &fc_sheet_fields[id < FC_COLS ? id : 0];
        bool nests = id >= FC_COLS || field->via;
        if (draw(id >= FC_COLS ? 2 : 4) > 0)
            continue;
        put(out, "},{\"@id\":\"");
        put(out, "urn:a");
        put(out, "\",\"");
        if (id >= FC_COLS)
            put(out, fc_sheet_distribution.iri);
        else
            put(out, nests ? field->via->iri : field->property.iri);
        put(out, "\":[");
        for (unsigned count = 1 + draw(3); count-- > 0;) {
            put(out, nests ? "{\"" : "");
            if (id >= FC_COLS)
                put(out, fc_sheet_fields[FC_COL_LICENCE + draw(7)].property.iri);
            else if (nests)
                put(out, field->property.iri);
            put(out, nests ? "\":{\"@value\":\"" : "{\"@value\":\"");
            for (unsigned len = draw(4); len-- > 0;)
                put(out, pieces[draw(sizeof pieces / sizeof pieces[0])]);
            put(out, ends[draw(4)]);
            put(out, nests ? "}" : "");
            put(out, count ? "," : "]");
        }
    }
}

static void an_export_imports_unchanged(void **state)
{
    (void)state;
    for (int round = 0; round < 400; round++) {
        struct fc_buf entry = {}, sheet = {};
        struct fc_sheet_export *export;
        put(&entry, "{\"@graph\":[{\"@id\":\"urn:a\",\"@type\":\"http://www.w3.org/ns/dcat#");
        put(&entry, (const char *[]){"Dataset\"", "DataService\"", "Resource\""}[draw(3)]);
        put_properties(&entry);
        put(&entry, "}]}");
        hold("urn:a", fc_buf_span(&entry));
        assert_int_equal(fc_sheet_export_create(round % 2 ? FC_SHEET_CSV : FC_SHEET_XLSX, &export),
                         FC_OK);
        const char *language = fc_heading_language_tag(draw(FC_HEADING_LANGUAGES));
        fc_sheet_export_set_locale(export, fc_offers_locale(language));
        assert_int_equal(fc_sheet_export_add(export, &town, key, 1, fc_buf_span(&entry)), FC_OK);
        assert_int_equal(fc_sheet_export_write(export, language, &sheet), FC_OK);
        if (strcmp(read_bytes(fc_buf_span(&sheet)), "unchanged") != 0)
            fail_msg("round %d: %s", round, log_text);
        clear(nullptr);
        if (strcmp(read_bytes(fc_buf_span(&sheet)), "outdated:2 skipped") != 0)
            fail_msg("round %d, after a deletion: %s", round, log_text);
        fc_sheet_export_destroy(export);
        fc_buf_finish(&entry);
        fc_buf_finish(&sheet);
    }
}

static void export_in(const char *language, struct fc_buf *sheet)
{
    struct fc_sheet_export *export;
    fc_buf_clear(sheet);
    assert_int_equal(fc_sheet_export_create(FC_SHEET_CSV, &export), FC_OK);
    fc_sheet_export_set_locale(export, fc_offers_locale(language));
    assert_int_equal(fc_sheet_export_add(export, &town, key, 1, fc_span_str(document)), FC_OK);
    assert_int_equal(fc_sheet_export_write(export, language, sheet), FC_OK);
    fc_sheet_export_destroy(export);
}

static void a_local_export_imports_unchanged(void **state)
{
    struct fc_buf sheet = {};
    (void)state;
    for (int i = 1; i < FC_HEADING_LANGUAGES; i++) {
        const char *language = fc_heading_language_tag(i);
        IMPORTS("ID;Title;Description;Theme;Language;Place;Update frequency;Access rights;"
                "HVD category;Price\nurn:a;A;x;AGRI, HEAL;de, hu;DE, Bonn;BIWEEKLY;NON_PUBLIC;"
                "environment;0.125\n",
                "added");
        export_in(language, &sheet);
        static const char *const english[] = {"Health",  "Hungarian",  "DE;",  "; DE",
                                              "Every 2", "Non-public", "Earth"};
        for (size_t k = 0; k < sizeof english / sizeof english[0]; k++)
            if (memmem(sheet.data, sheet.len, english[k], strlen(english[k])))
                fail_msg("%s has %s", language, english[k]);
        assert_non_null(
            memmem(sheet.data, sheet.len, strstr("ga mt", language) ? "0.125" : "0,125", 5));
        assert_string_equal(read_bytes(fc_buf_span(&sheet)), "unchanged");
        IMPORTS("ID;Version\nurn:a;2\n", "changed Version");
        assert_string_equal(read_bytes(fc_buf_span(&sheet)), "outdated:2 skipped");
        clear(nullptr);
        assert_string_equal(read_bytes(fc_buf_span(&sheet)), "outdated:2 skipped");
    }
    /* A text that looks like a translation must not be taken for one. */
    hold("urn:a", fc_span_str("{\"@id\":\"urn:a\",\"http://www.w3.org/ns/dcat#theme\":[\"Umwelt\","
                              "{\"@id\":\"" FC_SHEET_THEMES "ENVI\"}]}"));
    export_in("de", &sheet);
    assert_string_equal(read_bytes(fc_buf_span(&sheet)), "unchanged");
    clear(nullptr);
    assert_string_equal(read_bytes(fc_buf_span(&sheet)), "outdated:2 skipped");
    fc_buf_finish(&sheet);
}

static void a_local_export_of_a_service_imports_unchanged(void **state)
{
    static const char *const statuses[] = {"retired", "withdrawn", "obsolete", "deprecated",
                                           "discontinued"};
    struct fc_buf sheet = {};
    char csv[600];
    (void)state;
    for (size_t round = 0; round < (size_t)5 * FC_HEADING_LANGUAGES; round++) {
        snprintf(csv, sizeof csv,
                 "ID;Type;Title;Service category;Certifications;Data stored in;Subcontractors;"
                 "Data transfers;Price;Set-up fee;Other plans;Rules of use;Service status\n"
                 "urn:a;Service;A;Bare metal, Backup;HDS (by LNE, until 2030), C5;"
                 "Bosnia and Herzegovina, NO, EU, EEA;Acme, Inc. (US, IE);none;0.5 €/hour;0.125;"
                 "Pro: 9 EUR/month;no resale, credit the source;%s\n",
                 statuses[round % 5]);
        IMPORTS(csv, "added");
        export_in(fc_heading_language_tag(round / 5), &sheet);
        assert_string_equal(read_bytes(fc_buf_span(&sheet)), "unchanged");
        IMPORTS("ID;Headquarters\nurn:a;FR\n", "changed Headquarters");
        assert_string_equal(read_bytes(fc_buf_span(&sheet)), "outdated:2 skipped");
        clear(nullptr);
        assert_string_equal(read_bytes(fc_buf_span(&sheet)), "outdated:2 skipped");
    }
    fc_buf_finish(&sheet);
}

/* Whatever is typed is either refused, or published so that its export imports unchanged. */
static void any_cell_of_a_service_survives_an_export(void **state)
{
    static const char *const pieces[] = {
        "ISO 27001", " (", ")",  ", ", "; ", " und ", "DE",    "none",  "until ",
        "2030",      "/",  "5",  " €", ": ", " + ",   "month", " once", "auf Anfrage",
        "Inc.",      "–",  "\n", " ",  "-",  "|",     "Łódź",  "\"\"",  "www.a.example"};
    struct fc_buf csv = {}, sheet = {};
    char heading[FC_HEADING_BYTES];
    (void)state;
    for (int round = 0; round < 6000; round++) {
        fc_buf_clear(&csv);
        put(&csv, "ID,Type,Title,");
        put(&csv,
            fc_heading_write(FC_COL_PRICE + draw(FC_COL_TOKEN - FC_COL_PRICE), 0, "", heading));
        put(&csv, "\nurn:a,Service,A,\"");
        for (unsigned len = 1 + draw(7); len-- > 0;)
            put(&csv, pieces[draw(sizeof pieces / sizeof pieces[0])]);
        put(&csv, "\"\n");
        clear(nullptr);
        if (!strstr(read_bytes(fc_buf_span(&csv)), "added"))
            continue;
        if (!strstr(read_bytes(fc_buf_span(&csv)), "unchanged"))
            fail_msg("%.*s again: %s", (int)csv.len, csv.data, log_text);
        export_in(round % 2 ? "en" : "de", &sheet);
        if (strcmp(read_bytes(fc_buf_span(&sheet)), "unchanged") != 0)
            fail_msg("%.*s exported: %s", (int)csv.len, csv.data, log_text);
    }
    fc_buf_finish(&csv);
    fc_buf_finish(&sheet);
}

/* Exports are kept for years, so this token must stay valid. */
static void a_token_keeps_its_meaning(void **state)
{
#define EXPORTED(title, price)                                                                     \
    "ID;Title (de);Price;Export token\nurn:a;" title ";" price ";"                                 \
    "fc1-d9d2a349-023f787e-0001ee60f20e0207ee3e0003c7da040006cc4875001f7d085e"                     \
    "-1000000000002-ad0e82z\n"
    (void)state;
    IMPORTS(EXPORTED("Bänke", "12,5"), "outdated:2 skipped");
    IMPORTS(EXPORTED("Bänke", "13"), "added missing_value:2 edit_conflict:2");
    hold(nullptr, fc_span_str("")); /* as the review would */
    IMPORTS("ID,Title (de),Description,Price\nurn:a,Bänke,x,12.50\n", "added");
    IMPORTS(EXPORTED("Bänke", "13"), "changed Price");
    IMPORTS(EXPORTED("Bänke", "13,00"), "unchanged");
    IMPORTS(EXPORTED("Alte Bänke", "13"), "changed Title (de)");
    IMPORTS(EXPORTED("Bänke", "13"), "outdated:2 skipped");
    IMPORTS(EXPORTED("Alte Bänke", "14"), "changed Price edit_conflict:C2");
}

static void reformatting_is_told_from_editing(void **state)
{
    static const struct {
        const char *original, *text;
        bool reformatted;
    } cases[] = {
        {"1.10", "1.1", true},
        {"1.10", "1,1", true},
        {"2.0", "2", true},
        {"007", "7", true},
        {"1.100", "1100", true},
        {"1E5", "1.00E+05", true},
        {"20260331120000", "2,02603E+13", true},
        {"12345678901234567", "12345678901234500", true},
        {"1.2.3", "01.02.03", true},
        {"1.2.3", "2003-02-01", true},
        {"1.1", "1.10", false},
        {"7", "007", false},
        {"1.10", "1.11", false},
        {"1.10", "110", false},
        {"1.2.3", "1.3.2", false},
        {"10.10.10", "10.10.110", false},
        {"149999", "1E5", false},
        {"12345678901234567", "12345678901234568", false},
        {"0", "1e999", false},
        {"1", "1e", false},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++)
        if (fc_local_is_reformatted(cases[i].original, cases[i].text) != cases[i].reformatted)
            fail_msg("%s as %s", cases[i].original, cases[i].text);
}

static void turtle_is_not_searched_for_headings(void **state)
{
#define HEADINGS "#,Title,Description\n"
    (void)state;
    assert_false(fc_sheet_is(fc_span_str(HEADINGS "\n@prefix a: <http://a/> .\n")));
    assert_false(fc_sheet_is(fc_span_str("PREFIX a: <http://a/>\n" HEADINGS "a:b a a:c .\n")));
    assert_true(fc_sheet_is(fc_span_str(HEADINGS "1,Trees,See <http://a/>\n")));
    assert_true(fc_sheet_is(fc_span_str("Prefix ,Title,Description\n1,Trees,All\n")));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_template_heading_names_its_field),
        cmocka_unit_test_teardown(local_values_are_read_or_refused, clear),
        cmocka_unit_test_teardown(no_row_is_lost_silently, clear),
        cmocka_unit_test(headings_may_be_in_a_clerks_words),
        cmocka_unit_test_teardown(prices_and_gaps_may_be_words, clear),
        cmocka_unit_test_teardown(number_formats_give_currencies_and_units, clear),
        cmocka_unit_test_teardown(keys_survive_sorting_and_edits, clear),
        cmocka_unit_test_teardown(an_edit_keeps_what_no_column_shows, clear),
        cmocka_unit_test_teardown(an_imported_invalid_date_does_not_prevent_editing, clear),
        cmocka_unit_test_teardown(an_export_imports_unchanged, clear),
        cmocka_unit_test_teardown(a_local_export_imports_unchanged, clear),
        cmocka_unit_test_teardown(a_local_export_of_a_service_imports_unchanged, clear),
        cmocka_unit_test_teardown(any_cell_of_a_service_survives_an_export, clear),
        cmocka_unit_test_teardown(a_token_keeps_its_meaning, clear),
        cmocka_unit_test(reformatting_is_told_from_editing),
        cmocka_unit_test(turtle_is_not_searched_for_headings),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
