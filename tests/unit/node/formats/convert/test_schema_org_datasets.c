/* schema.org and Croissant datasets, in JSON-LD and in web pages. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tests/unit/node/formats/converted.h"

#define DOCUMENT(members) "{'@context':'https://schema.org/'," members "}"
#define DATASET(members)  DOCUMENT("'@type':'Dataset','name':'Trees'," members)
#define SCRIPT(json)      "<script type='application/ld+json'>" json "</script>"

static void test_dataset_is_mapped(void **state)
{
    (void)state;
    const struct converted *result = converted(DATASET(
        "'keywords':['oak, elm',{'@type':'DefinedTerm','name':'ash'}],'creator':'Ann',"
        "'publisher':{'@type':'Organization','name':'Parks'},'provider':'Host',"
        "'dateCreated':'2019-01-01','datePublished':'2020-01-01','temporalCoverage':'2001/..',"
        "'identifier':{'@type':'PropertyValue','value':'doi:10.1/x'},'variableMeasured':'height',"
        "'spatialCoverage':{'@type':'Place','geo':{'@type':'GeoShape','box':'50 14 51 16'}},"
        "'distribution':{'contentUrl':'https://p.example/t.csv','encodingFormat':'text/csv'}"));
    ASSERT_HAS(result, "title Trees\n", "keyword elm\n", "keyword ash\n", "name Ann\n",
               "name Host\n", "\nresourceProvider ", "issued 2020-01-01\n",
               "dateCreated 2019-01-01\n", "startDate 2001\n", "identifier doi:10.1/x\n",
               "variableMeasured height\n", "bbox POLYGON((14 50,16 50,",
               "accessURL https://p.example/t.csv\n", "file-type/CSV\n");
    assert_int_equal(result->entries, 1);
    assert_int_equal(result->reports, 0);
}

static void test_what_becomes_an_entry(void **state)
{
    (void)state;
#define TWO "[{'@type':'Dataset','name':'A'},{'@type':'Dataset','name':'B'}]"
    assert_int_equal(converted(DOCUMENT("'@type':'DataCatalog','dataset':" TWO))->entries, 2);
    assert_int_equal(converted(DOCUMENT("'@graph':" TWO))->entries, 2);
    assert_int_equal(converted(DOCUMENT("'@type':'WebPage','mainEntity':" TWO))->entries, 2);
    assert_int_equal(converted(DATASET("'isBasedOn':" TWO))->entries, 1);
}

static void test_dcat_dataset_is_left_alone(void **state)
{
    (void)state;
    const struct converted *result =
        converted(DOCUMENT("'@type':['Dataset','http://www.w3.org/ns/dcat#Dataset'],'name':'A'"));
    assert_int_equal(result->entries, 1);
    assert_null(strstr(result->lines, "title"));
}

static void test_croissant(void **state)
{
    (void)state;
    const struct converted *result = converted(
        "{'@context':{'@vocab':'https://schema.org/','cr':'http://mlcommons.org/croissant/'},"
        "'@type':'Dataset','name':'A','url':'https://p.example/a','distribution':["
        "{'@type':'cr:FileObject','@id':'t.csv','contentUrl':'data/t.csv','contentSize':'12 B'}]}");
    ASSERT_HAS(result, "distribution urn:fedcat:croissant:", "byteSize 12\n",
               "accessURL https://p.example/a\n", "contentUrl data/t.csv\n");
    assert_int_equal(result->reports, 0);
}

static void test_web_page(void **state)
{
    (void)state;
    const struct converted *result = converted(
        "<!DOCTYPE html><!-- " SCRIPT(DATASET("'version':1")) " -->" SCRIPT("/*<![CDATA[*/" DATASET(
            "'description':'Two\nlines'") "/*]]>*/") SCRIPT(DATASET("'version':")));
    ASSERT_HAS(result, "description Two\nlines\n", "isPrimaryTopicOf https://p.example/file\n");
    assert_int_equal(result->entries, 1);
    assert_int_equal(result->reports, 1);
    assert_int_equal(converted("<html>" SCRIPT(DATASET("'version':")))->err, FC_E_FORMAT);
}

static void test_order_of_authors(void **state)
{
    (void)state;
    const struct converted *result = converted(
        "{'@context':'https://schema.org','@graph':[{'@type':'Dataset','@id':'https://p.example/1',"
        "'name':'A','creator':[{'name':'Zoe'},{'@id':'https://p.example/max','name':'Max'},'Al']},"
        "{'@type':'Dataset','@id':'https://p.example/2','name':'B',"
        "'creator':[{'name':'Eve'},{'@id':'https://p.example/max'}]}]}");
    ASSERT_HAS(result, "creditText Zoe; Max; Al\n");
    assert_null(strstr(result->lines, "Max; Eve"));
    ASSERT_HAS(converted("<resource xmlns='http://datacite.org/schema/kernel-4'><identifier "
                         "identifierType='DOI'>10.1234/a</identifier><creators><creator>"
                         "<creatorName>Zoe</creatorName></creator><creator><creatorName>Al"
                         "</creatorName></creator></creators></resource>"),
               "creditText Zoe; Al\n");
}

static void test_dublin_core(void **state)
{
#define DC(v)                                                                                      \
    "<dc xmlns='http://www.openarchives.org/OAI/2.0/oai_dc/'>"                                     \
    "<title>A</title><identifier>https://p.example/a</identifier>" v "</dc>"
    (void)state;
    ASSERT_HAS(converted(DC("<creator>Zoe</creator><creator>Al</creator>")),
               "creditText Zoe; Al\n");
    assert_true(converted(DC("<spatial>1 2 3 4</spatial>"))->left_out);
    assert_false(
        converted(DC("<spatial>1 2</spatial><coverage>North 1, East 2</coverage>"))->left_out);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_dataset_is_mapped),
        cmocka_unit_test(test_what_becomes_an_entry),
        cmocka_unit_test(test_dcat_dataset_is_left_alone),
        cmocka_unit_test(test_croissant),
        cmocka_unit_test(test_dublin_core),
        cmocka_unit_test(test_order_of_authors),
        cmocka_unit_test(test_web_page),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
