/* data.json, as ArcGIS Hub, Socrata and version 1.0 write it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tests/unit/node/formats/converted.h"

#define CATALOGUE(records)                                                                         \
    "{'@context':'https://project-open-data.cio.gov/v1.1/schema/"                                  \
    "catalog.jsonld','dataset':[" records "]}"
#define RECORD(fields) CATALOGUE("{'identifier':'a 1','title':'Trees'," fields "}")

static void test_record_is_mapped(void **state)
{
    (void)state;
    const struct converted *result = converted(RECORD(
        "'description':'<p>Oaks &amp; elms</p>','keyword':['oak',''],'modified':'R/P1D',"
        "'publisher':{'name':'Parks','subOrganizationOf':{'name':'City'}},"
        "'contactPoint':{'fn':'Ann','hasEmail':'ann@p.example'},'accessLevel':'restricted public',"
        "'temporal':'2020-01-01/2021-06-30','license':'CC-BY-4.0','distribution':["
        "{'downloadURL':'https://p.example/t.csv','mediaType':'text/csv'},{'title':'none'}]"));
    ASSERT_HAS(result, "dataset urn:fedcat:data-json:p.example:a%201\n",
               "description Oaks & elms\n", "frequency/DAILY\n", "name City\n",
               "hasEmail mailto:ann@p.example\n", "access-right/RESTRICTED\n",
               "endDate 2021-06-30\n", "accessURL https://p.example/t.csv\n",
               "isPrimaryTopicOf https://p.example/file\n");
    assert_int_equal(result->reports, 0);
}

static void test_placeholders_are_absent(void **state)
{
    (void)state;
    const struct converted *result = converted(
        RECORD("'description':'{{description}}','modified':'{{modified:toISO}}','spatial':'\\'\\'',"
               "'publisher':{'name':'{{source}}'},'contactPoint':{'hasEmail':'mailto:{{mail}}'}"));
    assert_null(strstr(result->lines, "{{"));
    assert_null(strstr(result->lines, "spatial"));
    assert_null(strstr(result->lines, "publisher"));
    assert_int_equal(result->reports, 0);
    ASSERT_HAS(converted(RECORD("'description':'{{a}} and {{b}}'")), "description {{a}} and");
}

static void test_spatial_forms(void **state)
{
    (void)state;
    static const char box[] = "bbox POLYGON((14.5 50,16 50,16 51,14.5 51,14.5 50))\n";
    ASSERT_HAS(converted(RECORD("'spatial':'14.5, 50,16,51'")), box);
    ASSERT_HAS(converted(RECORD("'spatial':{'type':'envelope','coordinates':[[14.5,51],[16,50]]}")),
               box);
    ASSERT_HAS(converted(RECORD("'spatial':'14.5,50'")), "centroid POINT(14.5 50)\n");
    ASSERT_HAS(converted(RECORD("'spatial':{'type':'Point','coordinates':[1,2]}")), "geometry {");
    ASSERT_HAS(converted(RECORD("'spatial':'Lincoln, Nebraska'")), "prefLabel Lincoln, Nebraska\n");
}

static void test_version_1_0(void **state)
{
    (void)state;
    ASSERT_HAS(
        converted("[{'title':'Trees','identifier':'https://p.example/1','keyword':'oak, elm',"
                  "'publisher':'Parks','contactPoint':'Ann','mbox':'ann@p.example',"
                  "'accessURL':'https://p.example/t.csv','webService':'https://p.example/api'}]"),
        "dataset https://p.example/1\n", "keyword elm\n", "name Parks\n", "fn Ann\n",
        "hasEmail mailto:", "accessURL https://p.example/t.csv\n",
        "accessURL https://p.example/api\n");
}

static void test_bad_record_costs_only_itself(void **state)
{
    (void)state;
    const struct converted *result =
        converted(CATALOGUE("{'identifier':'urn:x:1','title':tru},7,{'identifier':'2','title':'A'},"
                            "{'identifier':'2','title':'B'}"));
    assert_int_equal(result->entries, 1);
    assert_int_equal(result->reports, 3);
    ASSERT_HAS(result, "dataset urn:x:1\n"); /* still listed, so it is not deleted */
    assert_int_equal(converted("{'dataset':[{'identifier':'1','title':'A'},{'id")->err,
                     FC_E_FORMAT);
}

static void test_dkan_references(void **state)
{
    (void)state;
    const struct converted *result = converted(
        CATALOGUE("{'identifier':'1','title':'A','keyword':[{'identifier':'k','data':'elm'}],"
                  "'publisher':{'identifier':'p','data':{'name':'Parks'}},'distribution':"
                  "[{'data':{'downloadURL':'https://p.example/t.csv'},'identifier':'d'}]}"));
    ASSERT_HAS(result, "keyword elm\n", "name Parks\n", "downloadURL https://p.example/t.csv\n");
    assert_int_equal(result->reports, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_record_is_mapped),
        cmocka_unit_test(test_placeholders_are_absent),
        cmocka_unit_test(test_spatial_forms),
        cmocka_unit_test(test_version_1_0),
        cmocka_unit_test(test_dkan_references),
        cmocka_unit_test(test_bad_record_costs_only_itself),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
