/* CKAN packages and OGC records in files, and through them the JSON mapper. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>

#include "node/formats/convert/ckan_package.h"
#include "node/formats/convert/ogc_record.h"
#include "store/rdf/graph/nquads.h"

#define PACKAGE(fields)                                                                            \
    "{'id':'a1','name':'trees','metadata_modified':'2024-05-01T10:00:00'," fields "}"
#define RESPONSE(packages)                                                                         \
    "{'help':'https://p.example/data/api/3/action/help_show','success':true,"                      \
    "'result':{'count':9,'results':[" packages "]}}"

struct result {
    char *statements; /* N-Triples */
    enum fc_err err;
    uint64_t reports;
};

/* Both the JSON and the statements have ' for ". */
static struct result convert(const struct fc_converter *converter, const char *json,
                             const char *base)
{
    struct result result = {0};
    struct fc_catalogue catalogue = {0};
    struct fc_error fault = {0};
    size_t len;
    char *text = strdup(json);
    for (char *at = text; (at = strchr(at, '\''));)
        *at = '"';
    const struct fc_catalogue_file file = {"test.json", base, fc_span_str(text)};
    assert_true(converter->is(file.bytes));
    assert_int_equal(fc_rdf_create(&catalogue.rdf), FC_OK);
    result.err = converter->convert(&catalogue, &file, &fault);
    result.reports = fc_rdf_diagnostics_values(&catalogue.odds);
    FILE *out = open_memstream(&result.statements, &len);
    assert_int_equal(fc_nquads_print(catalogue.rdf, false, out), FC_OK);
    assert_int_equal(fclose(out), 0);
    for (char *at = result.statements; (at = strchr(at, '"'));)
        *at = '\'';
    fc_catalogue_finish(&catalogue);
    free(text);
    return result;
}

/* Frees the result. A text that starts with "!" must be absent. */
static void check(struct result result, uint64_t reports, const char *const *texts)
{
    assert_int_equal(result.err, FC_OK);
    assert_int_equal(result.reports, reports);
    for (; *texts; texts++) {
        bool absent = **texts == '!';
        if ((strstr(result.statements, *texts + absent) == NULL) != absent)
            fail_msg("%s in:\n%s", *texts, result.statements);
    }
    free(result.statements);
}
#define CHECK(result, reports, ...) check(result, reports, (const char *const[]){__VA_ARGS__, NULL})

static struct result ckan(const char *json)
{
    return convert(&fc_ckan_converter, json, NULL);
}

static void core_fields_and_resources(void **state)
{
    (void)state;
    CHECK(ckan(RESPONSE(PACKAGE(
              "'title':' Trees ','license_url':'https://creativecommons.org/licenses/by/4.0/',"
              "'organization':{'name':'parks','title':'Parks'},'tags':[{'name':'oak'}],"
              "'maintainer_email':'a@p.example, b@p.example','author':null,"
              "'resources':[{'id':'r','url':'https://p.example/a "
              "b.csv','format':'csv','size':12}]"))),
          0, "<https://p.example/data/dataset/a1> <http://purl.org/dc/terms/title> 'Trees'",
          "modified> '2024-05-01T10:00:00Z'^^", "name> 'Parks'", "keyword> 'oak'",
          "<mailto:b@p.example>", "accessURL> <https://p.example/a%20b.csv>", "file-type/CSV>",
          "resource/r> <http://purl.org/dc/terms/license> <https://creativecommons.org/",
          "byteSize> '12'^^", "package_show?id=a1>", "totalItems> '9'", "!creator>", "!temporal>");
}

static void extras_and_translations(void **state)
{
    (void)state;
    CHECK(ckan(PACKAGE(
              "'title':'x','title_translated':{'de':'Bäume','pt_BR':'Árvores','fr':''},"
              "'notes':'Plain','notes_translated':{'de':''},'keywords':{'de':['Eiche']},"
              "'publisher':'{\\'name\\':\\'Canton\\'}','organization':{'title':'Parks'},"
              "'extras':[{'key':'language','value':'[\\'de\\']'},"
              "{'key':'spatial','value':'{\\'type\\':\\'Point\\',\\'coordinates\\':[8,47]}'},"
              "{'key':'version','value':'None'},{'key':'temporal_start','value':'soon'}]")),
          1, "'Bäume'@de", "'Árvores'@pt-", "!@fr", "!'x'", "description> 'Plain'", "'Eiche'@de",
          "name> 'Canton'", "!Parks", "language/DEU>", "geoJSONLiteral", "!None", "'soon'");
}

static void only_public_datasets_come_in(void **state)
{
    (void)state;
    CHECK(ckan(RESPONSE(PACKAGE(
              "'title':'Public'") ",{'id':'b1','private':true},"
                                  "{'id':'b2','state':'draft'},{'id':'b3','type':'harvest'},"
                                  "{'id':'b4','title':tru},{'id':'c1'}")),
          1, "'Public'", "!dataset/b", "dataset/c1>");
}

static void dumps(void **state)
{
    (void)state;
    static const char lines[] = PACKAGE("'title':'A'") "\r\n{'id':'b\r\n{'id':'c'}\r\n";
    CHECK(ckan(lines), 1, "<urn:ckan:a1>", "<urn:ckan:c>");
    CHECK(convert(&fc_ckan_converter, "[" PACKAGE("'title':'A'") "]", "https://q.example/"), 0,
          "<https://q.example/dataset/a1>");
    struct result cut = ckan("[" PACKAGE("'title':'A'") ",{'id'");
    assert_int_equal(cut.err, FC_E_FORMAT);
    free(cut.statements);
}

static void ogc_records(void **state)
{
    (void)state;
    static const char record[] =
        "{'id':'r:1','time':{'interval':['2001-01-01','..']},"
        "'geometry':{'type':'Point','coordinates':[5,50]},"
        "'properties':{'type':'dataset','title':'Rivers','language':{'code':'en'},"
        "'license':'other','contacts':[{'organization':'Board','roles':['publisher']}]},"
        "'links':[{'rel':'license','href':'https://p.example/terms'},"
        "{'rel':'enclosure','type':'text/csv','href':'https://p.example/r.csv'},"
        "{'rel':'self','href':'https://p.example/collections/c/items/r:1?f=json'}]}";
    CHECK(convert(&fc_ogc_records_converter, record, NULL), 0,
          "items/r%3A1> <http://purl.org/dc/terms/title> 'Rivers'@en", "startDate> '2001-01-01'",
          "!endDate", "license> <https://p.example/terms>", "!'other'", "publisher>",
          "downloadURL> <https://p.example/r.csv>", "!accessURL> <https://p.example/terms>",
          "geoJSONLiteral");
    assert_false(fc_ogc_records_converter.is(fc_span_str(
        "{\"features\":[{\"id\":1,\"properties\":{\"title\":\"A1\",\"type\":\"road\"}}]}")));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(core_fields_and_resources),
        cmocka_unit_test(extras_and_translations),
        cmocka_unit_test(only_public_datasets_come_in),
        cmocka_unit_test(dumps),
        cmocka_unit_test(ogc_records),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
