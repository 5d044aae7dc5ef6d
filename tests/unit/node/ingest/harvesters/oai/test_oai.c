/* What repositories answer, in all the ways in which XML can say it, and where their lists go on.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "node/formats/input/catalogue_file.h"
#include "node/ingest/harvesters/harvesters.h"
#include "node/ingest/harvesters/oai/record.h"
#include "node/ingest/harvesters/oai/response.h"
#include "store/rdf/graph/names.h"

#define SPACE "http://www.openarchives.org/OAI/2.0/"
#define ANSWER(content)                                                                            \
    "<?xml version=\"1.0\"?><OAI-PMH xmlns=\"" SPACE "\" xmlns:a=\"urn:a\">"                       \
    "<responseDate>2026-03-01T00:10:00Z</responseDate>" content "</OAI-PMH>"
#define BASE "https://r.example/oai"

static enum fc_err append(void *ctx, const struct fc_oai_record *record)
{
    const char *id = record->id;
    struct fc_span metadata = record->problem ? fc_span_str("unusable") : record->metadata;
    char *all = ctx, *end = all + strlen(all);
    snprintf(end, 500, "%s|%.*s\n", id, (int)metadata.len,
             metadata.len > 0 ? (const char *)metadata.data : "");
    return FC_OK;
}

/* Each record is a document by itself, whatever was declared around it. */
static void records_stand_alone(void **state)
{
    static const char text[] = ANSWER(
        "<a:ListRecords xmlns:b=\"urn:b\"><record><header><identifier> 1 </identifier>"
        "</header><metadata><b:x b=\"1\" xmlns:a=\"urn:other\">&lt;<b:x/></b:x></metadata>"
        "<about><identifier>no</identifier></about></record>"
        "<record><header status=\"deleted\"><identifier>2</identifier></header></record>"
        "<record><header><identifier>3</identifier></header><metadata><c/></metadata></record>"
        "<resumptionToken>\n  a/b&amp;c </resumptionToken></a:ListRecords>");
    char all[2000] = "";
    struct fc_oai_response answer = {.ctx = all, .record = append};
    struct fc_rdf_diagnostics odds = {};
    struct fc_error fault;
    (void)state;
    assert_true(fc_oai_is_response(fc_span_str(text)));
    assert_int_equal(fc_oai_response_read(fc_span_str(text), &answer, &odds, &fault), FC_OK);
    assert_string_equal(all, "1|<b:x b=\"1\" xmlns:a=\"urn:other\" xmlns=\"" SPACE
                             "\" xmlns:b=\"urn:b\">&lt;<b:x/></b:x>\n2|\n3|<c xmlns=\"" SPACE
                             "\" xmlns:a=\"urn:a\" xmlns:b=\"urn:b\"/>\n");
    assert_string_equal(answer.token, "a/b&c");
    assert_string_equal(answer.date, "2026-03-01T00:10:00Z");
    assert_int_equal(answer.records, 3);
    assert_int_equal(fc_oai_response_read(fc_span(text, sizeof text / 2), &answer, &odds, &fault),
                     FC_E_FORMAT);
    fc_rdf_diagnostics_finish(&odds);
}

static void a_bad_record_costs_only_itself(void **state)
{
#define RECORD(id, content)                                                                        \
    "<record><header><identifier>" id "</identifier></header><metadata>" content                   \
    "</metadata></record>"
    static const char text[] = "<b>Warning</b>: PHP\n<OAI-PMH><ListRecords>" RECORD(
        "1", "<a>&#x1a;</a>") RECORD("2", "<a><br></a>")
        RECORD("3", "<?xml version='1.0'?><record/>") RECORD("4", "") RECORD("6", "<a/><b/>")
            RECORD("5", "<a>\xff</a>") "<resumptionToken completeListSize='9'>t</resumptionToken>"
                                       "</ListRecords></OAI-PMH>";
    (void)state;
    for (size_t skip = 0; skip <= 20; skip += 20) { /* with and without the warning */
        char all[2000] = "";
        struct fc_oai_response answer = {.ctx = all, .record = append};
        struct fc_rdf_diagnostics odds = {};
        struct fc_error fault = {};
        assert_int_equal(fc_oai_response_read(fc_span_str(text + skip), &answer, &odds, &fault),
                         FC_OK);
        assert_string_equal(
            all,
            "1|<a> </a>\n2|unusable\n3|<record/>\n4|unusable\n6|<dc><a/><b/></dc>\n5|unusable\n");
        assert_string_equal(answer.token, "t");
        assert_int_equal(answer.total, 9);
        assert_int_equal(fc_rdf_diagnostics_count_lossy(&odds), 1);
        fc_rdf_diagnostics_finish(&odds);
    }
}

static void an_iso_record_names_itself(void **state)
{
#define ISO "<m><fileIdentifier> <s>f</s> </fileIdentifier><x>y</x></m>"
    static const char text[] =
        "<OAI-PMH><ListRecords>" RECORD("", ISO) RECORD("h", ISO) "</ListRecords></OAI-PMH>";
    char all[2000] = "";
    struct fc_oai_response answer = {.ctx = all, .record = append};
    struct fc_rdf_diagnostics odds = {};
    struct fc_error fault = {};
    (void)state;
    assert_int_equal(fc_oai_response_read(fc_span_str(text), &answer, &odds, &fault), FC_OK);
    assert_string_equal(all, "f|" ISO "\nh|" ISO "\n");
    fc_rdf_diagnostics_finish(&odds);
}

static void add(void *ctx, const char *address)
{
    strcat(ctx, address);
    strcat(ctx, "\n");
}

#define FORMATS(a, b)                                                                              \
    ANSWER("<ListMetadataFormats><metadataFormat><metadataPrefix>" a "</metadataPrefix>"           \
           "</metadataFormat><metadataFormat><metadataPrefix>" b "</metadataPrefix>"               \
           "</metadataFormat></ListMetadataFormats>")
#define LIST(token)                                                                                \
    ANSWER("<ListRecords><record><header><identifier>1</identifier></header></record>"             \
           "<resumptionToken>" token "</resumptionToken></ListRecords>")
#define IDENTIFY(kept) ANSWER("<Identify><deletedRecord>" kept "</deletedRecord></Identify>")
#define REFUSED        ANSWER("<error code=\"badArgument\"/>")
#define NOTHING        ANSWER("<error code=\"noRecordsMatch\"/>")

static void lists_go_on(void **state)
{
    static const struct {
        const char *url, *body, *next;
        bool finished;
    } cases[] = {
        {BASE, ANSWER("<error code=\"badVerb\"/>"), BASE "?verb=Identify#whole,,,\n", false},
        {BASE "?verb=Identify", IDENTIFY("persistent"),
         BASE "?verb=ListMetadataFormats#history,,,\n", false},
        {BASE "?verb=Identify", IDENTIFY("no"), BASE "?verb=ListMetadataFormats#whole,,,\n", false},
        {BASE "?verb=ListMetadataFormats#history,,,", FORMATS("oai_dc", "rdf"),
         BASE "?verb=ListRecords&metadataPrefix=rdf#history,rdf,,,,,oai_dc\n", false},
        {BASE "?verb=ListMetadataFormats#whole,,,", FORMATS("dcat3-rdfxml", "oai_dc"),
         BASE "?verb=ListRecords&metadataPrefix=dcat3-rdfxml#whole,dcat3-rdfxml,,,,,oai_dc\n",
         false},
        /* a history goes on from the day before its list was begun, which was in another month */
        {BASE "?verb=ListRecords&metadataPrefix=rdf#history,rdf,,", LIST("x y"),
         BASE "?verb=ListRecords&resumptionToken=x%20y#history,rdf,2026-02-28,\n", true},
        {BASE "?verb=ListRecords&resumptionToken=x%20y#history,rdf,2026-02-27,", LIST(""),
         BASE "?verb=ListRecords&metadataPrefix=rdf&from=2026-02-27#history,rdf,,2026-02-27\n",
         true},
        /* until that day is over, more may come to it; what nothing came to is asked for again */
        {BASE "?verb=ListRecords&metadataPrefix=rdf&from=2026-02-28#history,rdf,,2026-02-28",
         LIST(""),
         BASE "?verb=ListRecords&metadataPrefix=rdf&from=2026-02-28#history,rdf,,2026-02-28\n",
         false},
        {BASE "?verb=ListRecords&metadataPrefix=rdf&from=2026-02-20#history,rdf,,2026-02-20",
         NOTHING, "", false},
        /* without one all of it is asked for again */
        {BASE "?verb=ListRecords&resumptionToken=x#whole,rdf,,", LIST(""), "", false},
        {BASE "?verb=ListRecords&metadataPrefix=dcat_ap&set=a", LIST("2"),
         BASE "?verb=Identify#whole,dcat_ap,,,&set=a,,\n", false},
        /* the base URL keeps its query, and a range of dates is never a history */
        {BASE "?mode=oaipmh&verb=Identify&metadataPrefix=x&until=2020-01-01",
         IDENTIFY("persistent"),
         BASE "?mode=oaipmh&verb=ListRecords&metadataPrefix=x&until=2020-01-01"
              "#whole,x,,,&until=2020-01-01,,\n",
         false},
        /* a refused token or day is sent once more in another form */
        {BASE "?verb=ListRecords&resumptionToken=a%2Fb#whole,x,,,&set=s,,", REFUSED,
         BASE
         "?verb=ListRecords&metadataPrefix=x&set=s&resumptionToken=a%2Fb#whole,x,,,&set=s,r,\n",
         false},
        {BASE "?verb=ListRecords&metadataPrefix=x&resumptionToken=a#whole,x,,,,r,", REFUSED, "",
         false},
        {BASE "?verb=ListRecords&metadataPrefix=x&from=2026-02-20#history,x,,2026-02-20", REFUSED,
         BASE
         "?verb=ListRecords&metadataPrefix=x&from=2026-02-20T00:00:00Z#history,x,,2026-02-20,,s,\n",
         false},
        /* an empty last page still leads to the changes, and "0" can end a list */
        {BASE "?verb=ListRecords&resumptionToken=9#history,x,2026-02-27,", NOTHING,
         BASE "?verb=ListRecords&metadataPrefix=x&from=2026-02-27#history,x,,2026-02-27\n", true},
        {BASE "?verb=ListRecords&metadataPrefix=x&resumptionToken=9#whole,x,,,,r,", LIST("0"), "",
         false},
        /* a format without records is given up, unless that would change the keys */
        {BASE "?verb=ListRecords&metadataPrefix=iso19139#whole,iso19139,,,,,oai_dc", NOTHING,
         BASE "?verb=ListRecords&metadataPrefix=oai_dc#whole,oai_dc,,\n", false},
        {BASE "?verb=ListRecords&metadataPrefix=dcat#whole,dcat,,,,,oai_dc", NOTHING, "", false},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char all[1000] = "";
        const struct fc_source_link_sink leads = {all, add};
        const struct fc_source_page page = {
            cases[i].url, cases[i].url, "text/xml", "", fc_span_str(cases[i].body), &leads};
        assert_ptr_equal(fc_harvester_of(&page), &fc_oai_harvester);
        (void)fc_oai_harvester.read(nullptr, &page, nullptr);
        assert_string_equal(all, cases[i].next);
        assert_int_equal(fc_oai_harvester.is_immutable(&page), cases[i].finished);
    }
}

static const char *said(const struct fc_catalogue *catalogue, const char *node,
                        const char *property)
{
    fc_rdf_id object =
        fc_rdf_object(catalogue->rdf, fc_rdf_find_iri(catalogue->rdf, node), property);
    return object == FC_RDF_NONE ? "" : (const char *)fc_rdf_term(catalogue->rdf, object).text.data;
}

/* DSpace calls its own form "rdf", and it is none: what it says it says in Dublin Core. */
static void a_record_is_read_by_its_form(void **state)
{
    static const char dublin_core[] =
        "<oai_dc:dc xmlns:rdf=\"" FC_RDF_NS "\"><dc:title xml:lang=\"de\"> Wald </dc:title>"
        "<dc:type>Text</dc:type><dc:identifier>ISBN 1</dc:identifier><dc:identifier>https://r."
        "example/1</dc:identifier><dc:rights>https://r.example/cc0</dc:rights><dc:subject/>"
        "</oai_dc:dc>";
    static const char dspace[] = "<rdf:RDF xmlns:rdf=\"" SPACE "rdf/\"><ow:Publication>"
                                 "<dc:title>See</dc:title><dc:type>dataset</dc:type>"
                                 "</ow:Publication></rdf:RDF>";
    static const char rdf[] =
        "<rdf:RDF xmlns:rdf=\"" FC_RDF_NS "\" xmlns:d=\"" FC_DCAT "\" xmlns:t=\"" FC_DCT
        "\"><d:Dataset rdf:about=\"urn:x:own\"><t:title>Tal</t:title></d:Dataset></rdf:RDF>";
    struct fc_catalogue catalogue = {.rdf = nullptr};
    (void)state;
    assert_int_equal(fc_oai_record_add(&catalogue, "urn:x:1", "", fc_span_str(dublin_core)), FC_OK);
    assert_int_equal(fc_oai_record_add(&catalogue, "urn:x:2", "", fc_span_str(dspace)), FC_OK);
    assert_int_equal(fc_oai_record_add(&catalogue, "urn:x:3", "", fc_span_str(rdf)), FC_OK);
    assert_int_equal(fc_oai_record_add(&catalogue, "urn:x:4", "", fc_span_str("<a>")), FC_OK);
    assert_int_equal(fc_rdf_diagnostics_count_lossy(&catalogue.odds),
                     1); /* the last one, and no other */
    assert_int_equal(fc_catalogue_close(&catalogue), FC_OK);
    assert_string_equal(said(&catalogue, "urn:x:1", FC_DCT "title"), "Wald");
    assert_string_equal(said(&catalogue, "urn:x:1", FC_DCAT "landingPage"), "https://r.example/1");
    assert_string_equal(said(&catalogue, "urn:x:1", FC_RDF_TYPE), FC_DCAT "Resource");
    assert_string_equal(said(&catalogue, "urn:x:2", FC_DCT "title"), "See");
    assert_string_equal(said(&catalogue, "urn:x:2", FC_RDF_TYPE), FC_DCAT "Dataset");
    assert_string_equal(said(&catalogue, "urn:x:own", FC_DCT "title"), "Tal");
    fc_catalogue_finish(&catalogue);
}

static void dublin_core_values_get_their_properties(void **state)
{
#define RIGHTS(text) "<dc:rights>" text "</dc:rights>"
#define DATE(text)   "<dc:date>" text "</dc:date>"
#define BY           "https://creativecommons.org/licenses/by/4.0/"
    static const char *const cases[][3] = {
        {RIGHTS(BY "legalcode"), FC_DCT "license", BY "legalcode"},
        {RIGHTS("Attribution 4.0 International"), FC_DCT "license", BY},
        {RIGHTS("(c) The authors. See " BY "."), FC_DCT "license", BY},
        {RIGHTS("Metadata: " BY " Data: https://creativecommons.org/licenses/by-nc/4.0/"),
         FC_DCT "license", ""},
        {RIGHTS("cc-by"), FC_DCT "license", "cc-by"},
        {RIGHTS("https://r.example/licence.html"), FC_DCT "license",
         "https://r.example/licence.html"},
        {RIGHTS("http://rightsstatements.org/vocab/InC/1.0/"), FC_DCT "license", ""},
        {RIGHTS("All rights reserved"), FC_DCT "rights", "All rights reserved"},
        {RIGHTS("info:eu-repo/semantics/embargoedAccess"), FC_DCT "accessRights",
         "http://publications.europa.eu/resource/authority/access-right/RESTRICTED"},
        {DATE("info:eu-repo/date/embargoEnd/2027-01-01"), FC_DCT "issued", ""},
        {DATE("info:eu-repo/date/embargoEnd/2027-01-01"), FC_DCT "available", "2027-01-01"},
        {DATE("2021-03-04T10:00:00Z") DATE("2019"), FC_DCT "issued", "2019"},
        {DATE("2021-03-04T10:00:00Z") DATE("2019"), FC_DCT "date", "2021-03-04T10:00:00Z"},
        {DATE("2018") DATE("Issued: 2019"), FC_DCT "issued", "2019"},
        {"<dc:type>http://purl.org/coar/resource_type/c_ddb1</dc:type>", FC_RDF_TYPE,
         FC_DCAT "Dataset"},
        {"<dc:title/><dc:title>Soil</dc:title><dc:title>A campaign</dc:title>",
         FC_DCT "alternative", "A campaign"},
        {"<dc:title xml:lang='de'>Boden</dc:title><dc:title xml:lang='en'>Soil</dc:title>",
         FC_DCT "alternative", ""},
        {"<dct:license>https://r.example/terms</dct:license>", FC_DCT "license",
         "https://r.example/terms"},
        {"<dc:identifier>https://r.example/1.csv</dc:identifier><dc:identifier>doi:10.1/a</"
         "dc:identifier>",
         FC_DCAT "landingPage", "https://doi.org/10.1/a"},
        {"<dct:spatial>9.8,56.3</dct:spatial>", FC_DCT "coverage", ""},
        {"<dc:type>Jeu de données</dc:type>", FC_RDF_TYPE, FC_DCAT "Dataset"},
        {"<dc:type>info:eu-repo/semantics/article</dc:type>", FC_RDF_TYPE, FC_DCAT "Resource"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_catalogue catalogue = {.rdf = nullptr};
        char record[300];
        snprintf(record, sizeof record, "<oai_dc:dc>%s</oai_dc:dc>", cases[i][0]);
        assert_int_equal(fc_oai_record_add(&catalogue, "urn:x:1", "", fc_span_str(record)), FC_OK);
        assert_int_equal(fc_catalogue_close(&catalogue), FC_OK);
        assert_string_equal(said(&catalogue, "urn:x:1", cases[i][1]), cases[i][2]);
        fc_catalogue_finish(&catalogue);
    }
}

static void datacite_values_get_their_properties(void **state)
{
#define PLACE(content) "<geoLocations><geoLocation>" content "</geoLocation></geoLocations>"
#define CORNER(x, y)                                                                               \
    "<polygonPoint><pointLongitude>" x "</pointLongitude><pointLatitude>" y                        \
    "</pointLatitude></polygonPoint>"
#define BOX "POLYGON((2 1,4 1,4 3,2 3,2 1))"
    static const char *const cases[][4] = {
        {"<identifier identifierType='DOI'>10.1/a</identifier>", FC_DCAT "landingPage",
         "https://doi.org/10.1/a"},
        {"<titles><title titleType='Subtitle'>B</title><title>C</title></titles>", FC_DCT "title",
         "C"},
        {"<publicationYear>2019</publicationYear>", FC_DCT "issued", "2019"},
        {"<publicationYear>2019</publicationYear><dates><date "
         "dateType='Issued'>2020-01-02</date></dates>",
         FC_DCT "issued", "2020-01-02"},
        {"<dates><date dateType='Collected'>2001/2003</date></dates>", FC_DCT "temporal", "2003",
         FC_DCAT "endDate"},
        {"<rightsList><rights rightsURI='info:eu-repo/semantics/openAccess'/><rights rightsURI='" BY
         "'/></rightsList>",
         FC_DCT "license", BY},
        {"<resourceType resourceTypeGeneral='Software'/>", FC_RDF_TYPE, FC_DCAT "Resource"},
        {"<resourceType resourceTypeGeneral='Dataset'>Survey</resourceType>", FC_RDF_TYPE,
         FC_DCAT "Dataset"},
        {PLACE("<geoLocationBox>1 2 3 4</geoLocationBox>"), FC_DCT "spatial", BOX, FC_DCAT "bbox"},
        {PLACE("<geoLocationBox><westBoundLongitude>2</westBoundLongitude><eastBoundLongitude>4</"
               "eastBoundLongitude><southBoundLatitude>1</"
               "southBoundLatitude><northBoundLatitude>3</northBoundLatitude></geoLocationBox>"),
         FC_DCT "spatial", BOX, FC_DCAT "bbox"},
        {PLACE("<geoLocationBox>-20 177 -16 -178</geoLocationBox>"), FC_DCT "spatial",
         "MULTIPOLYGON(((177 -20,180 -20,180 -16,177 -16,177 -20)),((-180 -20,-178 -20,-178 "
         "-16,-180 -16,-180 -20)))",
         FC_DCAT "bbox"},
        {PLACE("<geoLocationPolygon>" CORNER("1", "2") CORNER("3", "2")
                   CORNER("3", "4") "</geoLocationPolygon>"),
         FC_DCT "spatial", "POLYGON((1 2,3 2,3 4,1 2))", "http://www.w3.org/ns/locn#geometry"},
        {"<titles><title>Soil</title><title>A campaign</title></titles>", FC_DCT "alternative",
         "A campaign"},
        {"<oaire:file>https://r.example/a.csv</oaire:file>", FC_DCAT "distribution",
         "https://r.example/a.csv", FC_DCAT "downloadURL"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_catalogue catalogue = {.rdf = nullptr};
        char record[600];
        (void)snprintf(record, sizeof record,
                       "<oai_datacite><payload><resource>%s</resource></payload></oai_datacite>",
                       cases[i][0]);
        assert_int_equal(fc_oai_record_add(&catalogue, "urn:x:1", "", fc_span_str(record)), FC_OK);
        assert_int_equal(fc_catalogue_close(&catalogue), FC_OK);
        fc_rdf_id value =
            fc_rdf_object(catalogue.rdf, fc_rdf_find_iri(catalogue.rdf, "urn:x:1"), cases[i][1]);
        if (cases[i][3])
            value = fc_rdf_object(catalogue.rdf, value, cases[i][3]);
        assert_int_not_equal(value, FC_RDF_NONE);
        assert_string_equal((const char *)fc_rdf_term(catalogue.rdf, value).text.data, cases[i][2]);
        fc_catalogue_finish(&catalogue);
    }
}

static struct fc_catalogue saved(const char *xml)
{
    struct fc_catalogue catalogue = {.rdf = nullptr};
    struct fc_error fault = {};
    const struct fc_catalogue_file file = {"saved.xml", nullptr, fc_span_str(xml)};
    assert_int_equal(fc_catalogue_file_add(&catalogue, &file, &(struct fc_file_format){}, &fault),
                     FC_OK);
    assert_int_equal(fc_catalogue_close(&catalogue), FC_OK);
    assert_int_equal(fc_rdf_diagnostics_count_lossy(&catalogue.odds), 0);
    return catalogue;
}

#define OAI_DC(content)                                                                            \
    "<oai_dc:dc xmlns:oai_dc='" SPACE                                                              \
    "oai_dc/' xmlns:dc='http://purl.org/dc/elements/1.1/'>" content "</oai_dc:dc>"
#define SAVED(id, content)                                                                         \
    "<record><header><identifier>" id "</identifier></header><metadata>" content                   \
    "</metadata></record>"

static void a_saved_record_is_imported(void **state)
{
    struct fc_catalogue c = saved(OAI_DC(
        "<dc:title>Soil</dc:title><dc:identifier>https://r.example/1/soil.csv</dc:identifier>"
        "<dc:identifier>https://r.example/1</dc:identifier><dc:coverage>northlimit=3; eastlimit=4; "
        "southlimit=1; westlimit=2</dc:coverage>"));
    const fc_rdf_id entry = fc_rdf_find_iri(c.rdf, "https://r.example/1");
    (void)state;
    assert_string_equal(said(&c, "https://r.example/1", FC_DCT "title"), "Soil");
    assert_true(fc_rdf_is(c.rdf,
                          fc_rdf_object(c.rdf, fc_rdf_object(c.rdf, entry, FC_DCAT "distribution"),
                                        FC_DCAT "downloadURL"),
                          "https://r.example/1/soil.csv"));
    const fc_rdf_id box =
        fc_rdf_object(c.rdf, fc_rdf_object(c.rdf, entry, FC_DCT "spatial"), FC_DCAT "bbox");
    assert_string_equal((const char *)fc_rdf_term(c.rdf, box).text.data, BOX);
    fc_catalogue_finish(&c);
}

static void a_saved_response_has_the_keys_of_a_harvest(void **state)
{
    struct fc_catalogue c = saved(
        "<OAI-PMH xmlns='" SPACE "'><request>https://r.example/oai</request><ListRecords>"
        "<record><header status='deleted'><identifier>oai:r:0</identifier></header></record>" SAVED(
            "oai:r:1", OAI_DC("<dc:title>Soil</dc:title>"))
            SAVED("17", OAI_DC("<dc:title>Water</dc:title>")) "</ListRecords></OAI-PMH>");
    (void)state;
    assert_string_equal(said(&c, "oai:r:1", FC_DCT "title"), "Soil");
    assert_string_equal(said(&c, "oai:r:1", FC_DCT "identifier"), "");
    assert_string_equal(said(&c, "https://r.example/oai#17", FC_DCT "title"), "Water");
    assert_int_equal(fc_rdf_find_iri(c.rdf, "oai:r:0"), FC_RDF_NONE);
    assert_true(fc_rdf_diagnostics_any(&c.odds));
    fc_catalogue_finish(&c);
}

static void a_saved_response_may_have_iso_records(void **state)
{
    struct fc_catalogue c = saved("<OAI-PMH xmlns='" SPACE "'><GetRecord>" SAVED(
        "oai:r:1", "<MD_Metadata "
                   "xmlns='http://www.isotc211.org/2005/gmd'><fileIdentifier><S>urn:x:1</"
                   "S></fileIdentifier><identificationInfo><I/></identificationInfo></"
                   "MD_Metadata>") "</GetRecord></OAI-PMH>");
    (void)state;
    assert_string_equal(said(&c, "urn:x:1", FC_RDF_TYPE), FC_DCAT "Dataset");
    fc_catalogue_finish(&c);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(records_stand_alone),
        cmocka_unit_test(a_bad_record_costs_only_itself),
        cmocka_unit_test(datacite_values_get_their_properties),
        cmocka_unit_test(an_iso_record_names_itself),
        cmocka_unit_test(lists_go_on),
        cmocka_unit_test(a_saved_record_is_imported),
        cmocka_unit_test(a_saved_response_has_the_keys_of_a_harvest),
        cmocka_unit_test(a_saved_response_may_have_iso_records),
        cmocka_unit_test(a_record_is_read_by_its_form),
        cmocka_unit_test(dublin_core_values_get_their_properties),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
