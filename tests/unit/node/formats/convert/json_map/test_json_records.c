/* Records in JSON files, and through them the JSON mapper. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>

#include "node/formats/convert/ckan_package.h"
#include "node/formats/convert/ogc_record.h"
#include "node/formats/convert/schema_org.h"
#include "node/formats/input/catalogue_file.h"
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
    bool noted; /* there are reports or notes */
};

/* Both the JSON and the statements have ' for ". Without a converter, the format is detected. */
static struct result convert(const struct fc_converter *converter, const char *json,
                             const char *base)
{
    struct result result = {};
    struct fc_catalogue catalogue = {};
    struct fc_error fault = {};
    size_t len;
    char *text = strdup(json);
    for (char *at = text; (at = strchr(at, '\''));)
        *at = '"';
    const struct fc_catalogue_file file = {"test.json", base, fc_span_str(text)};
    assert_true(!converter || converter->is(file.bytes));
    assert_int_equal(fc_rdf_create(&catalogue.rdf), FC_OK);
    result.err = fc_catalogue_file_add(&catalogue, &file,
                                       &(struct fc_file_format){.converter = converter}, &fault);
    assert_int_equal(fc_schema_org_to_dcat(&catalogue), FC_OK);
    result.noted = fc_rdf_diagnostics_any(&catalogue.odds);
    result.reports = fc_rdf_diagnostics_count_lossy(&catalogue.odds);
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
        if ((strstr(result.statements, *texts + absent) == nullptr) != absent)
            fail_msg("%s in:\n%s", *texts, result.statements);
    }
    free(result.statements);
}
#define CHECK(result, reports, ...)                                                                \
    check(result, reports, (const char *const[]){__VA_ARGS__, nullptr})

static struct result ckan(const char *json)
{
    return convert(&fc_ckan_converter, json, nullptr);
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
    CHECK(convert(&fc_ogc_records_converter, record, nullptr), 0,
          "items/r%3A1> <http://purl.org/dc/terms/title> 'Rivers'@en", "startDate> '2001-01-01'",
          "!endDate", "license> <https://p.example/terms>", "!'other'", "publisher>",
          "downloadURL> <https://p.example/r.csv>", "!accessURL> <https://p.example/terms>",
          "geoJSONLiteral");
    assert_false(fc_ogc_records_converter.is(fc_span_str(
        "{\"features\":[{\"id\":1,\"properties\":{\"title\":\"A1\",\"type\":\"road\"}}]}")));
}

static struct result detected(const char *json)
{
    return convert(nullptr, json, nullptr);
}

static void packages_that_are_left_out_are_noted(void **state)
{
    (void)state;
    struct result result = ckan(RESPONSE(PACKAGE("'private':true")));
    assert_true(result.noted);
    CHECK(result, 0, "!dataset/a1");
    CHECK(ckan(RESPONSE(PACKAGE("'private':true,'state':'Active','type':'dataset'"))), 0,
          "!dataset/a1");
}

#define DKAN(fields)                                                                               \
    "{'id':'a1','name':'trees','title':'Trees','state':'Active','private':true,'type':'Dataset','" \
    "maintainer':'Site','metadata_modified':'2020-01-01'," fields "}"

static void dkan_responses(void **state)
{
    (void)state;
    CHECK(detected("{'help':'Return','success':true,'result':[[" DKAN(
              "'groups':[{'title':'Parks'}],"
              "'resources':[{'url':'https://p.example/t.csv','size':'1.2 MB',"
              "'last_modified':'Date changed  jeu, 19/12/2019 - 03:00'}]") "]]}"),
          0, "'Trees'", "foaf/0.1/name> 'Parks'", "t.csv>", "'2019-12-19'^^", "'1.2 MB'",
          "!byteSize");
    CHECK(detected("{'success':true,'result':[" DKAN(
              "'metadata_created':'Mon, 02/11/2013 - 05:13'") "]}"),
          0, "foaf/0.1/name> 'Site'", "issued> '2013-02-11'^^");
    CHECK(detected(DKAN("'metadata_created':'mar, 10/12/2019 - 09:23'")), 0,
          "issued> '2019-12-10'^^");
    /* Both 4 June and 6 April 2020 are possible without a known weekday. */
    CHECK(detected(DKAN("'metadata_created':'pon, 04/06/2020 - 09:23'")), 1, "issued> 'pon, 04/06");
    CHECK(
        detected(
            "{'total':'25','results':{'dkan_dataset/x':{'identifier':'urn:x:1','title':'Trees'}}}"),
        0, "<urn:x:1> <http://purl.org/dc/terms/title> 'Trees'", "totalItems> '25'");
    CHECK(detected("{'@type':'dcat:Dataset','identifier':'urn:x:1','title':'Trees'}"), 0,
          "<urn:x:1> <http://purl.org/dc/terms/title> 'Trees'");
}

static void extras_of_the_spatial_extension(void **state)
{
    (void)state;
    CHECK(ckan(PACKAGE("'extras':{'bbox-west-long':'177','bbox-south-lat':'-20','bbox-east-long':'-"
                       "178','bbox-north-lat':'-16',"
                       "'access_constraints':'[\\'Subject to a "
                       "fee\\']','temporal_coverage-from':'[\\'1982\\']'}")),
          0, "MULTIPOLYGON(((177 -20,180 -20,", "'Subject to a fee'", "startDate> '1982'");
}

#define DCAT "<http://www.w3.org/ns/dcat#"
#define IS_A "<http://www.w3.org/1999/02/22-rdf-syntax-ns#type> " DCAT

static void dcat_us_3_services_and_series(void **state)
{
    (void)state;
    CHECK(detected("{'@type':'Catalog','service':[{'identifier':'urn:x:api','title':'Tides','"
                   "endpointURL':['https://p.example/api'],"
                   "'servesDataset':[{'identifier':'urn:x:1','title':'Stub'},{'identifier':'urn:x:"
                   "2','title':'Levels'}]}],"
                   "'datasetSeries':[{'@id':'urn:x:all','title':'Years','seriesMember':[{'"
                   "identifier':'urn:x:3','title':'2024'}]}],"
                   "'dataset':[{'identifier':'urn:x:1','title':'Berths'}]}"),
          0, "<urn:x:api> " IS_A "DataService>", "endpointURL> <https://p.example/api>",
          "servesDataset> <urn:x:1>", "'Berths'", "!'Stub'", "<urn:x:2> " IS_A "Dataset>",
          "<urn:x:all> " IS_A "DatasetSeries>", "<urn:x:3> " DCAT "inSeries> <urn:x:all>",
          "'2024'");
    CHECK(detected("{'dataset':[{'identifier':'urn:x:1','title':'A','inSeries':[{'title':'All'}],"
                   "'distribution':[{'accessService':[{'title':'API','endpointURL':['https://"
                   "p.example/api']}]}]}]}"),
          0, "inSeries> <urn:fedcat:data-json::DatasetSeries%2FAll>",
          "accessURL> <https://p.example/api>", IS_A "DataService>");
}

static void dcat_us_3_nested_catalogues(void **state)
{
    (void)state;
    CHECK(detected("{'@type':'Catalog','title':'Top','catalog':[{'@id':'urn:x:sub','title':'Sub',"
                   "'hasPart':[{'dataset':[{'identifier':'urn:x:1','title':'Deep'}]}]}]}"),
          0, "<urn:x:sub> " IS_A "Catalog>", "<urn:x:sub> " DCAT "dataset> <urn:x:1>", "'Deep'",
          "!'Top'");
    struct result linked = detected("{'dataset':[{'identifier':'urn:x:1','title':'A'}],'catalog':['"
                                    "https://q.example/data.json']}");
    assert_true(linked.noted);
    CHECK(linked, 0, "<urn:x:1>");
#define FOUR(inner) "{'catalog':[{'catalog':[{'catalog':[{'catalog':[" inner "]}]}]}]}"
    CHECK(detected("{'dataset':[{'identifier':'urn:x:1','title':'A'}],'catalog':[" FOUR(
              FOUR(FOUR(FOUR("{'dataset':[{'title':'Lost'}]}")))) "]}"),
          1, "!Lost");
}

static void dcat_us_3_objects(void **state)
{
    (void)state;
    CHECK(detected(
              "{'dataset':[{'identifier':{'@id':'urn:x:1'},'title':'A','accessRights':'public',"
              "'landingPage':{'title':'Home','accessURL':'https://p.example/"
              "a'},'theme':[{'prefLabel':'Tides'}],"
              "'temporal':[{'startDate':'2020-01-01'}],'rights':['One','Two'],"
              "'spatial':[{'prefLabel':'Guam','bbox':'POLYGON((144 13,145 13,145 14,144 "
              "13))'},{'centroid':{'type':'Point','coordinates':[1,2]}}],"
              "'distribution':[{'downloadURL':'https://p.example/a.csv','byteSize':'12',"
              "'useRestriction':[{'restrictionStatus':{'prefLabel':'Restricted - Fully'}}]}]}]}"),
          0, "identifier> 'urn:x:1'", "!<urn:x:1>", "access-right/PUBLIC>",
          "landingPage> <https://p.example/a>", "keyword> 'Tides'", "startDate> '2020-01-01'",
          "'Two'", "prefLabel> 'Guam'", "bbox> 'POLYGON((144 13", "centroid> '{", "byteSize> '12'",
          "'Restricted - Fully'");
}

static void data_json_boxes(void **state)
{
#define SPATIAL(text) detected("[{'identifier':'1','title':'A','spatial':'" text "'}]")
    (void)state;
    CHECK(SPATIAL("[[-14, -170], [71, -60]]"), 0, "'POLYGON((-170 -14,-60 -14,");
    CHECK(SPATIAL("-60,10,-120,20"), 0, "'POLYGON((-120 10,-60 10,");
    CHECK(SPATIAL("172,51,-130,72"), 0, "'MULTIPOLYGON(((172 51,180 51,");
}

static void ogc_licences_and_help(void **state)
{
    (void)state;
    CHECK(detected("{'id':'r','time':null,'properties':{'type':'dataset','title':'A','license':'"
                   "various'},'links':["
                   "{'rel':'license','href':'https://p.example/"
                   "open'},{'rel':'license','href':'https://p.example/closed'},"
                   "{'rel':'help','href':'https://p.example/help'}]}"),
          0, "license> <https://p.example/open>", "license> <https://p.example/closed>",
          "!Distribution");
}

static void schema_org_datasets(void **state)
{
    (void)state;
    CHECK(detected("{'@context':'https://schema.org/"
                   "','@type':'Dataset','@id':'urn:x:1','name':'Zebras',"
                   "'contentUrl':'https://p.example/"
                   "z.csv','publisher':{'@id':'urn:x:zoo','name':'Zoo'},'provider':{'@id':'urn:x:"
                   "hub','name':'Hub'}}"),
          0, "title> 'Zebras'", "downloadURL> <https://p.example/z.csv>", "publisher> <urn:x:zoo>",
          "resourceProvider> <urn:x:hub>", "!schema.org/provider");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(core_fields_and_resources),
        cmocka_unit_test(extras_and_translations),
        cmocka_unit_test(only_public_datasets_come_in),
        cmocka_unit_test(dumps),
        cmocka_unit_test(packages_that_are_left_out_are_noted),
        cmocka_unit_test(dkan_responses),
        cmocka_unit_test(extras_of_the_spatial_extension),
        cmocka_unit_test(dcat_us_3_services_and_series),
        cmocka_unit_test(dcat_us_3_nested_catalogues),
        cmocka_unit_test(dcat_us_3_objects),
        cmocka_unit_test(data_json_boxes),
        cmocka_unit_test(ogc_licences_and_help),
        cmocka_unit_test(schema_org_datasets),
        cmocka_unit_test(ogc_records),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
