#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include "store/model/codes/codes.h"
#include "store/model/codes/license_mentions.h"
#include "tests/support/data.h"

#define EU "http://publications.europa.eu/resource/authority/"
#define CC "https://creativecommons.org/"

/* Rows of a code ("-": none) and its spellings, separated by bars. */
static void expect(enum fc_code_list list, const char *const *rows)
{
    unsigned wrong = 0;
    for (; *rows; rows++) {
        size_t code_len = strcspn(*rows, "|");
        for (const char *at = *rows + code_len; *at; at += strcspn(at, "|")) {
            at++;
            struct fc_span text = fc_span(at, strcspn(at, "|"));
            const struct fc_code *code = fc_code_find(list, text);
            const char *found = code ? code->code : "-";
            if (!fc_span_eq(fc_span_str(found), fc_span(*rows, code_len))) {
                print_error("\"%.*s\" is %s\n", (int)text.len, at, found);
                wrong++;
            }
        }
    }
    assert_int_equal(wrong, 0);
}

static void creative_commons_licences(void **state)
{
    static const char *const rows[] = {
        "CC-BY-4.0|" CC
        "licenses/by/4.0/|http://www.creativecommons.org/licenses/by/4.0/deed.ko|" CC
        "licenses/by/4.0/legalcode.nl|" CC "licenses/by/4.0/?ref=chooser-v1|" EU "licence/CC_BY_4_0"
        "|https://spdx.org/licenses/CC-BY-4.0.html|http://dcat-ap.de/def/licenses/cc-by/4.0"
        "|https://w3id.org/italia/controlled-vocabulary/licences/A21_CCBY40| cc by 4.0\n"
        "|Creative Commons Attribution 4.0 International (CC BY 4.0)|Atribución 4.0 Internacional"
        "|Creative Commons Namensnennung – 4.0 International|CC BY 4.0, " CC "licenses/by/4.0",
        "CC-BY|cc-by|http://www.opendefinition.org/licenses/cc-by|Creative Commons Attribution"
        "|" EU "licence/CC_BY",
        "CC-BY-3.0-NL|" CC "licenses/by/3.0/nl/|" CC "licenses/by/3.0/nl/deed.de",
        "CC-BY-3.0|" CC "licenses/by/3.0/es/|" CC "licenses/by/3.0/deed.nl",
        "CC-BY-NC-ND-3.0|Atribución-NoComercial-SinDerivadas 3.0 España|" EU
        "licence/CC_BYNCND_3_0",
        "CC-BY-NC-ND-1.0|" CC "licenses/by-nd-nc/1.0/",
        "CC-BY-NC-4.0|CC BY 4.0 non-commercial|Uznanie autorstwa-Użycie niekomercyjne 4.0",
        "CC0-1.0|CC0|cc-zero|" CC "publicdomain/zero/1.0/deed.nl|CC0 1.0 Universal",
        "CC-PDM-1.0|" CC "publicdomain/mark/1.0/deed.nl",
        "-||Attribution|Creative Commons|not CC BY|CC BY or CC0|CC BY 3.0 4.0|CC0 non-commercial"
        "|CC BY solo uso interno|https://example.org/licenses/by/4.0/|notspecified|4.0",
        nullptr};
    (void)state;
    expect(FC_CODES_LICENSE, rows);
}

static void other_licences(void **state)
{
    static const char *const rows[] = {
        "DL-DE-BY-2.0|http://dcat-ap.de/def/licenses/dl-by-de/2.0|dl-de/by-2-0"
        "|Datenlizenz Deutschland – Namensnennung – Version 2.0",
        "etalab|fr-lo|Licence Ouverte|https://www.etalab.gouv.fr/licence-ouverte-open-licence",
        "etalab-2.0|lov2|Licence Ouverte / Open Licence version 2.0|Licence Ouverte v2.0 (Etalab)",
        "OGL-UK-3.0|Open Government Licence v3.0",
        "OGL-UK|uk-ogl",
        "NLOD-2.0|http://data.norge.no/nlod/no/2.0",
        "IODL-2.0|https://w3id.org/italia/controlled-vocabulary/licences/A29_IODL20"
        "|Italian Open Data License v2.0",
        "ODbL-1.0|odc-odbl|http://opendatacommons.org/licenses/odbl/1.0/"
        "|Open Data Commons Open Database License (ODbL)",
        "ODC-By-1.0|http://opendatacommons.org/licenses/by/1.0/",
        "Apache-2.0|Apache License, Version 2.0|https://www.apache.org/licenses/LICENSE-2.0",
        "GPL-3.0|GPL-3.0-or-later|GPLv3|https://www.gnu.org/licenses/gpl-3.0.en.html",
        "MIT|https://opensource.org/licenses/MIT|The MIT License",
        nullptr};
    (void)state;
    expect(FC_CODES_LICENSE, rows);
    const struct fc_code *code = fc_code_find(FC_CODES_LICENSE, fc_span_str("cc-by-sa-3.0"));
    assert_string_equal(code->name, "CC BY-SA 3.0");
    assert_string_equal(code->iri, CC "licenses/by-sa/3.0/");
    assert_string_equal(code->family, "CC-BY-SA");
    assert_true(code->open);
    assert_false(fc_code_find(FC_CODES_LICENSE, fc_span_str("cc-by-nd-4.0"))->open);
}

static void formats(void **state)
{
    static const char *const rows[] = {
        "CSV|.csv|text/csv; charset=UTF-8|CSV file|Comma-separated values (CSV)",
        "CSV|http://publications.europa.eu/resource/authority/file-type/CSV",
        "CSV|https://www.iana.org/assignments/media-types/text/csv",
        "JSON_LD|application/ld+json|jsonld",
        "RDF_XML|application/rdf+xml",
        "XLSX|application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
        "WMS_SRVC|OGC:WMS",
        "SHP|ESRI Shapefile",
        "PNG|image/png",
        "-|CSV, JSON|CSV; JSON|file|https://example.org/csv",
        nullptr};
    (void)state;
    expect(FC_CODES_FORMAT, rows);
}

static void languages(void **state)
{
    static const char *const rows[] = {
        "ca|CAT|" EU "language/CAT|català|ca-ES-valencia|http://lexvo.org/id/iso639-3/cat",
        "de|ger|deu|de_AT.UTF-8|Deutsch|allemand|http://id.loc.gov/vocabulary/iso639-1/de",
        "es|es-419|Español|castellano",
        "el|Ελληνικά",
        "sw|Swahili",
        "hsb|" EU "language/HSB",
        "-|und|no-language|xx|de, en|de-DE, en-GB",
        nullptr};
    (void)state;
    expect(FC_CODES_LANGUAGE, rows);
}

static void other_lists(void **state)
{
    (void)state;
    expect(FC_CODES_FREQUENCY,
           (const char *const[]){"ANNUAL|R/P1Y|jährlich|http://purl.org/cld/freq/annual"
                                 "|http://purl.org/linked-data/sdmx/2009/code#freq-A",
                                 "ANNUAL_2|" EU "frequency/ANNUAL_2|biannually", "MONTHLY|P1M",
                                 "1MIN|PT1M", "AS_NEEDED|asNeeded", "-|P17D|not daily", nullptr});
    expect(FC_CODES_ACCESS,
           (const char *const[]){"PUBLIC|info:eu-repo/semantics/openAccess|Open Access"
                                 "|http://purl.org/coar/access_right/c_abf2",
                                 "RESTRICTED|info:eu-repo/semantics/embargoedAccess",
                                 "NON_PUBLIC|" EU "access-right/NON_PUBLIC|non-public",
                                 "-|not open|public domain", nullptr});
    expect(FC_CODES_LEGISLATION,
           (const char *const[]){
               "2023/138|http://data.europa.eu/eli/reg_impl/2023/138/oj|Regulation (EU) 2023/138"
               "|https://eur-lex.europa.eu/legal-content/EN/TXT/?uri=CELEX:32023R0138",
               "-|http://data.europa.eu/eli/reg/2023/1380/oj", nullptr});
    expect(FC_CODES_HVD_CATEGORY,
           (const char *const[]){"mobility|http://data.europa.eu/bna/c_b79e35eb|Mobility",
                                 "addresses|http://data.europa.eu/bna/c_c3de25e4", nullptr});
}

/* Every concept of an authority table has a code, and its family is a code too. */
static void expect_table(enum fc_code_list list, const char *file, const char *base)
{
    FILE *in = fopen(data_path("vocabularies/%s", file), "r");
    char *line = nullptr;
    size_t capacity = 0, count = 0;
    assert_non_null(in);
    while (getline(&line, &capacity, in) > 0) {
        for (const char *at = line; (at = strstr(at, "about=\"")); at++) {
            struct fc_span iri = fc_span(at + 7, strcspn(at + 7, "\""));
            if (!fc_span_begins(iri, fc_span_str(base)) ||
                memmem(iri.data, iri.len, "OP_DATPRO", 9)) {
                continue;
            }
            const struct fc_code *code = fc_code_find(list, iri);
            if (!code || (code->family && !fc_code_find(list, fc_span_str(code->family))))
                fail_msg("no code for %.*s", (int)iri.len, (const char *)iri.data);
            count++;
        }
    }
    assert_true(count > 20);
    free(line);
    (void)fclose(in);
}

static void the_eu_tables_are_covered(void **state)
{
    (void)state;
    expect_table(FC_CODES_LICENSE, "piveau/licences-skos.rdf", EU "licence/");
    expect_table(FC_CODES_FORMAT, "piveau/filetypes-skos.rdf", EU "file-type/");
    expect_table(FC_CODES_FREQUENCY, "metadata101/frequency.rdf", EU "frequency/");
    expect_table(FC_CODES_HVD_CATEGORY, "metadata101/high-value-dataset-category.rdf",
                 "http://data.europa.eu/bna/c_");
}

static void long_and_invalid_texts_have_no_code(void **state)
{
    char text[1000];
    (void)state;
    for (int byte = 0; byte < 256; byte++) {
        memset(text, byte, sizeof text);
        assert_null(fc_code_find(FC_CODES_LICENSE, fc_span(text, sizeof text)));
        struct fc_license_mentions found = {};
        fc_license_mentions_add(fc_span(text, sizeof text), &found);
        assert_int_equal(found.count, 0);
    }
}

/* Each row has a text and its licences; "!" marks a restriction in words. */
static void licences_in_sentences(void **state)
{
    static const char *const rows[][2] = {
        {"Licence ODbL 1.0 https://ville.example/licence/", "ODbL-1.0"},
        {"Licence Ouverte v2.0 (sauf indication différente)", "etalab-2.0"},
        {"Données sous Licence Ouverte / Open Licence (Etalab).", "etalab"},
        {"Released under the Creative Commons Attribution 4.0 International Licence.", "CC-BY-4.0"},
        {"Kann unter der Datenlizenz Deutschland – Namensnennung – Version 2.0 genutzt werden.",
         "DL-DE-BY-2.0"},
        {"Es gilt die Datenlizenz Deutschland Namensnennung nicht kommerziell", "DL-DE-BY-NC-1.0"},
        {"{\"id\":\"dl-zero-de/2.0\",\"quelle\":\"Stadt\"}", "DL-DE-ZERO-2.0"},
        {"Unless otherwise noted, CC BY (" CC "licenses/by/4.0/).", "CC-BY-4.0"},
        {"Sofern nicht anders angegeben gilt CC BY-SA 4.0", "CC-BY-SA-4.0"},
        {"Pas de restriction d'accès, licence ODbL", "ODbL-1.0"},
        {"Use is under CC BY. 3 maps are included", "CC-BY"},
        {"Contains data under the Open Government Licence v3.0", "OGL-UK-3.0"},
        {"Roads: CC BY 4.0, photos: CC BY-NC-ND 4.0", "CC-BY-4.0 CC-BY-NC-ND-4.0"},
        {"Under CC BY 4.0, CC BY-NC 4.0 or ODbL", "CC-BY-4.0 CC-BY-NC-4.0 ODbL-1.0"},
        {"Lizenz ist Creative Commons Namensnennung - Nicht-kommerziell 4.0", "CC-BY-NC-4.0"},
        {"CC0 applies, except to the images under CC BY-ND", "CC0-1.0 CC-BY-ND"},
        {"CC BY 4.0 no commercial use", "CC-BY-4.0 !other-nc"},
        {"Licence ODbL, usage non commercial", "ODbL-1.0 !other-nc"},
        {"Samples are CC BY 4.0. Full data: all rights reserved.", "CC-BY-4.0 !other-closed"},
        {"CC BY 4.0, for commercial and non-commercial purposes", "CC-BY-4.0"},
        {"These data are not available under CC BY 4.0", ""},
        {"Licence Ouverte / Open License (compatible ODC-BY, CC-BY 2.0)", "etalab"},
        {"Die Lizenz CC BY 4.0 gilt nicht", ""},
        {"The metadata are licensed under CC0", ""},
        {"Nutzung nur mit Lizenz. An open database in PostgreSQL; gestion du domaine public", ""},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct fc_license_mentions found = {};
        char codes[256] = "";
        size_t len = 0;
        fc_license_mentions_add(fc_span_str(rows[i][0]), &found);
        for (unsigned k = 0; k < found.count; k++)
            len += (size_t)snprintf(codes + len, sizeof codes - len, " %s", found.codes[k]->code);
        if (found.restriction)
            len +=
                (size_t)snprintf(codes + len, sizeof codes - len, " !%s", found.restriction->code);
        if (strcmp(codes + (len > 0), rows[i][1]) != 0)
            fail_msg("%s:%s", rows[i][0], codes);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(creative_commons_licences),
        cmocka_unit_test(other_licences),
        cmocka_unit_test(licences_in_sentences),
        cmocka_unit_test(formats),
        cmocka_unit_test(languages),
        cmocka_unit_test(other_lists),
        cmocka_unit_test(the_eu_tables_are_covered),
        cmocka_unit_test(long_and_invalid_texts_have_no_code),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
