/* ISO 19139, ISO 19115-3 and Dublin Core records become the right statements. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>

#include "node/formats/convert/iso/record.h"
#include "node/formats/convert/xml_map/xml_map.h"
#include "store/rdf/graph/names.h"
#include "tests/support/data.h"

#define UUID              "11111111-2222-4333-8444-555555555555"
#define TEXT(e, v)        "<" e "><CharacterString>" v "</CharacterString></" e ">"
#define CODE(e, v)        "<" e "><Code codeListValue='" v "'/></" e ">"
#define IN(e, v)          "<" e "><Class>" v "</Class></" e ">"
#define ANCHOR(e, href)   "<" e "><Anchor href='" href "'>words</Anchor></" e ">"
#define DATE(day, type)   IN("date", TEXT("date", day) CODE("dateType", type))
#define PARTY(name, role) IN("pointOfContact", TEXT("organisationName", name) CODE("role", role))
#define RECORD(id, v)                                                                              \
    "<MD_Metadata xmlns='http://www.isotc211.org/2005/gmd'>" TEXT("fileIdentifier", id) v          \
        "</MD_Metadata>"

static struct fc_catalogue convert(struct fc_span bytes)
{
    struct fc_catalogue catalogue = {};
    const struct fc_catalogue_file file = {"test", nullptr, bytes};
    struct fc_error fault = {};
    assert_true(fc_iso_is_file(bytes));
    assert_int_equal(fc_rdf_create(&catalogue.rdf), FC_OK);
    assert_int_equal(fc_iso_add_file(&catalogue, &file, &fault), FC_OK);
    fc_rdf_sort(catalogue.rdf);
    return catalogue;
}

/* The number of statements with this property and value; "text@de" includes the language. */
static unsigned count(const struct fc_catalogue *catalogue, const char *property, const char *value)
{
    size_t total;
    unsigned found = 0;
    const struct fc_rdf_triple *all = fc_rdf_all(catalogue->rdf, &total);
    for (size_t i = 0; i < total; i++) {
        char text[300];
        struct fc_rdf_term o = fc_rdf_term(catalogue->rdf, all[i].o);
        fc_rdf_snprintf(text, sizeof text, "%s%s%s", (const char *)o.text.data,
                        o.language.len ? "@" : "",
                        o.language.len ? (const char *)o.language.data : "");
        found +=
            fc_rdf_is(catalogue->rdf, all[i].p, property) && (!value || strcmp(text, value) == 0);
    }
    return found;
}

static void a_dataset(void **state)
{
    /* clang-format off */
    struct fc_catalogue c = convert(fc_span_str(RECORD(UUID, CODE("language", "ger")
        "<locale><L id='x'>" CODE("languageCode", "fre") "</L></locale>"
        IN("identificationInfo",
           IN("citation", "<title><S>Boden</S><PT_FreeText><textGroup><T locale='#x'>Sol</T>"
              "</textGroup></PT_FreeText></title>"
              DATE("2021-01-01", "revision") DATE("20230405", "revision"))
           PARTY("Desk", "pointOfContact") PARTY("Office", "owner")
           IN("descriptiveKeywords",
              TEXT("keyword", "Boden") IN("thesaurusName", TEXT("title", "INSPIRE themes")))
           IN("resourceConstraints",
              TEXT("useLimitation", "See https://creativecommons.org/licenses/by/4.0/.")
              ANCHOR("otherConstraints", "http://x.example/INSPIRE_Directive_Article13_1e"))
           IN("extent", IN("geographicElement",
              TEXT("westBoundLongitude", "1,5") TEXT("southBoundLatitude", "2")
              TEXT("eastBoundLongitude", "3") TEXT("northBoundLatitude", "4"))))
        IN("distributionInfo", IN("onLine", TEXT("linkage", "https://x.example/a b.csv"))
           IN("onLine", TEXT("linkage", "https://x.example/about"))))));
    /* clang-format on */
    (void)state;
    assert_true(
        fc_rdf_has_type(c.rdf, fc_rdf_find_iri(c.rdf, "urn:uuid:" UUID), FC_DCAT "Dataset"));
    assert_int_equal(count(&c, FC_DCT "title", "Boden@de") + count(&c, FC_DCT "title", "Sol@fr"),
                     2);
    assert_int_equal(count(&c, FC_DCT "modified", "2023-04-05"), 1);
    assert_int_equal(count(&c, FC_DCT "modified", nullptr), 1);
    assert_int_equal(count(&c, FC_FOAF "name", "Office@de"), 2); /* publisher and rights holder */
    assert_int_equal(count(&c, FC_VCARD "fn", "Desk@de"), 1);
    assert_int_equal(count(&c, FC_DCAT "theme", "http://inspire.ec.europa.eu/theme/so"), 1);
    assert_int_equal(count(&c, FC_DCT "license", nullptr), 2); /* also on the distribution */
    assert_int_equal(
        count(&c, FC_DCT "accessRights",
              "http://publications.europa.eu/resource/authority/access-right/RESTRICTED"),
        1);
    assert_int_equal(count(&c, FC_DCAT "bbox", "POLYGON((1.5 2,3 2,3 4,1.5 4,1.5 2))"), 1);
    assert_int_equal(count(&c, FC_DCAT "downloadURL", "https://x.example/a%20b.csv"), 1);
    assert_int_equal(count(&c, FC_DCAT "landingPage", "https://x.example/about"), 1);
    fc_catalogue_finish(&c);
}

static void a_response_with_bad_records(void **state)
{
    /* clang-format off */
    struct fc_catalogue c = convert(fc_span_str(
        "<GetRecordsResponse xmlns='http://www.opengis.net/cat/csw/2.0.2'><SearchResults>"
        RECORD("empty", "")
        RECORD("wms", CODE("hierarchyLevel", "service") IN("identificationInfo",
            IN("containsOperations", IN("connectPoint",
               TEXT("linkage", "https://x.example/wms?REQUEST=GetCapabilities")))
            "<operatesOn href='https://x.example/csw?request=GetRecordById&amp;Id=" UUID "#a'/>"))
        RECORD("wms", IN("identificationInfo", ""))
        "<Record><identifier>urn:x:1</identifier><BoundingBox crs='EPSG:4326'>"
        "<LowerCorner>2 1</LowerCorner><UpperCorner>4 3</UpperCorner></BoundingBox></Record>"
        "</SearchResults></GetRecordsResponse>"));
    /* clang-format on */
    (void)state;
    assert_int_equal(fc_rdf_diagnostics_count_lossy(&c.odds), 2);
    assert_int_equal(count(&c, FC_RDF_TYPE, FC_DCAT "DataService"), 1);
    assert_int_equal(count(&c, FC_RDF_TYPE, FC_DCAT "Dataset"), 1);
    assert_int_equal(count(&c, FC_DCAT "endpointURL", "https://x.example/wms"), 1);
    assert_int_equal(count(&c, FC_DCAT "servesDataset", "urn:uuid:" UUID), 1);
    assert_int_equal(count(&c, FC_DCAT "bbox", "POLYGON((1 2,3 2,3 4,1 4,1 2))"), 1);
    fc_catalogue_finish(&c);
}

static void rdf_is_not_claimed(void **state)
{
    (void)state;
    assert_false(fc_iso_is_file(fc_span_str(
        "<rdf:RDF xmlns:g='http://www.isotc211.org/2005/gmd'><g:MD_Metadata/></rdf:RDF>")));
    assert_false(
        fc_iso_is_file(fc_span_str("<http://www.isotc211.org/a> <b:c> '<MD_Metadata>' .")));
}

static void a_real_series_in_iso_19115_3(void **state)
{
    static uint8_t bytes[100000];
    FILE *file = fopen(data_path("iso19139/pycsw/be-wallonie-captages.iso19115-3.xml"), "rb");
    (void)state;
    assert_non_null(file);
    size_t len = fread(bytes, 1, sizeof bytes, file);
    assert_int_equal(fclose(file), 0);
    struct fc_catalogue c = convert(fc_span(bytes, len));
    assert_int_equal(count(&c, FC_RDF_TYPE, FC_DCAT "DatasetSeries"), 1);
    assert_int_equal(count(&c, FC_DCT "issued", "2022-11-08"), 1);
    assert_int_equal(count(&c, FC_DCT "publisher", nullptr), 1);
    assert_int_equal(count(&c, FC_DCAT "distribution", nullptr), 2);
    fc_catalogue_finish(&c);
}

static void downloads_that_are_marked_as_links(void **state)
{
#define LINK TEXT("protocol", "WWW:LINK-1.0-http--link")
    static const struct {
        const char *url, *rest;
        unsigned distributions, files;
    } cases[] = {
        {"roads.zip", LINK, 1, 1},
        {"roads.gpkg", LINK CODE("function", "information"), 1, 1},
        {"get?file=roads.csv", LINK, 1, 1},
        {"get/17", LINK TEXT("name", "roads.xlsx"), 1, 1},
        {"get/17", LINK TEXT("name", "Téléchargement direct"), 1, 0},
        {"arcgis/rest/services/Roads/MapServer", LINK, 1, 0},
        {"map#arcgis/rest/services/Roads/MapServer", LINK, 0, 0},
        {"about", LINK TEXT("name", "About"), 0, 0},
        {"manual.pdf", LINK TEXT("name", "Download the manual"), 0, 0},
        {"help", LINK TEXT("name", "How to download") CODE("function", "information"), 0, 0},
        {"preview.tif", CODE("function", "browseGraphic"), 0, 0},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char record[1000];
        fc_rdf_snprintf(record, sizeof record,
                        RECORD(UUID,
                               IN("identificationInfo", "")
                                   IN("distributionInfo",
                                      IN("onLine", TEXT("linkage", "https://x.example/%s") "%s"))),
                        cases[i].url, cases[i].rest);
        struct fc_catalogue c = convert(fc_span_str(record));
        if (count(&c, FC_DCAT "distribution", nullptr) != cases[i].distributions ||
            count(&c, FC_DCAT "downloadURL", nullptr) != cases[i].files)
            fail_msg("%s with %s", cases[i].url, cases[i].rest);
        fc_catalogue_finish(&c);
    }
}

static void the_first_title_of_a_csw_record_is_the_main_one(void **state)
{
    struct fc_catalogue c = convert(fc_span_str(
        "<Record xmlns='http://www.opengis.net/cat/csw/2.0.2'><title>Soil</title><title>A "
        "map</title></Record>"));
    (void)state;
    assert_int_equal(count(&c, FC_DCT "title", "Soil"), 1);
    assert_int_equal(count(&c, FC_DCT "alternative", "A map"), 1);
    fc_catalogue_finish(&c);
}

static void links_and_extents_mean_what_they_say(void **state)
{
#define URL(v)    IN("onLine", TEXT("linkage", "https://x.example/" v))
#define FILE_TYPE "http://publications.europa.eu/resource/authority/file-type/"
    /* clang-format off */
    struct fc_catalogue c = convert(fc_span_str(RECORD(UUID,
        IN("identificationInfo",
           IN("extent", TEXT("description", "Years") IN("temporalElement", ""))
           IN("extent", TEXT("description", "Alps"))
           IN("extent", TEXT("description", "Jura") IN("temporalElement", "")
              IN("geographicElement", "")))
        IN("distributionInfo", URL("ows?service=WFS&amp;request=GetFeature&amp;outputFormat=csv")
           URL("geo/wms?request=GetCapabilities") URL("thredds/catalog/co2/catalog.html")
           URL("help/wfs") URL("documentation/codes.csv")))));
    /* clang-format on */
    (void)state;
    assert_int_equal(count(&c, FC_DCT "spatial", nullptr), 2);
    assert_int_equal(count(&c, "http://www.w3.org/2004/02/skos/core#prefLabel", "Years"), 0);
    assert_int_equal(count(&c, FC_DCAT "distribution", nullptr), 4);
    assert_int_equal(count(&c, FC_DCAT "downloadURL", nullptr), 2);
    assert_int_equal(count(&c, FC_DCT "format", FILE_TYPE "CSV"), 2);
    assert_int_equal(count(&c, FC_DCT "format", FILE_TYPE "WMS_SRVC"), 1);
    fc_catalogue_finish(&c);
}

static void the_check_for_repeats_keeps_an_error(void **state)
{
    struct fc_rdf *graph;
    (void)state;
    assert_int_equal(fc_rdf_create(&graph), FC_OK);
    struct fc_xml_map map = {.rdf = graph, .err = FC_E_BOUND};
    assert_false(fc_xml_test_and_mark_key(&map, "urn:a"));
    assert_int_equal(fc_xml_map_finish(&map), FC_E_BOUND);
    fc_rdf_destroy(graph);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_dataset),
        cmocka_unit_test(links_and_extents_mean_what_they_say),
        cmocka_unit_test(downloads_that_are_marked_as_links),
        cmocka_unit_test(the_first_title_of_a_csw_record_is_the_main_one),
        cmocka_unit_test(a_response_with_bad_records),
        cmocka_unit_test(rdf_is_not_claimed),
        cmocka_unit_test(a_real_series_in_iso_19115_3),
        cmocka_unit_test(the_check_for_repeats_keeps_an_error)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
