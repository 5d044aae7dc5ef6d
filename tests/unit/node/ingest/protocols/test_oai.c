/* What repositories answer, in all the ways in which XML can say it, and where their lists go on.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "node/ingest/protocols/harvesters.h"
#include "node/ingest/protocols/oai_record.h"
#include "node/ingest/protocols/oai_response.h"
#include "store/rdf/graph/names.h"

#define SPACE "http://www.openarchives.org/OAI/2.0/"
#define ANSWER(content)                                                                            \
    "<?xml version=\"1.0\"?><OAI-PMH xmlns=\"" SPACE "\" xmlns:a=\"urn:a\">"                       \
    "<responseDate>2026-03-01T00:10:00Z</responseDate>" content "</OAI-PMH>"
#define BASE "https://r.example/oai"

static enum fc_err append(void *ctx, const char *id, struct fc_span metadata)
{
    char *all = ctx, *end = all + strlen(all);
    snprintf(end, 500, "%s|%.*s\n", id, (int)metadata.len, (const char *)metadata.data);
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
    struct fc_rdf_diagnostics odds = {0};
    struct fc_rdf_fault fault;
    (void)state;
    assert_true(fc_oai_is_answer(fc_span_str(text)));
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
         BASE "?verb=ListRecords&metadataPrefix=rdf#history,rdf,,\n", false},
        {BASE "?verb=ListMetadataFormats#whole,,,", FORMATS("dcat3-rdfxml", "oai_dc"),
         BASE "?verb=ListRecords&metadataPrefix=dcat3-rdfxml#whole,dcat3-rdfxml,,\n", false},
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
        /* without one all of it is asked for again, as for an address that is that of a list */
        {BASE "?verb=ListRecords&resumptionToken=x#whole,rdf,,", LIST(""), "", false},
        {BASE "?verb=ListRecords&metadataPrefix=dcat_ap&set=a", LIST("2"),
         BASE "?verb=ListRecords&resumptionToken=2#whole,,2026-02-28,\n", false},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char all[1000] = "";
        const struct fc_source_leads leads = {all, add};
        const struct fc_source_page page = {cases[i].url, cases[i].url, "text/xml", "",
                                            fc_span_str(cases[i].body)};
        assert_ptr_equal(fc_harvester_of(&page), &fc_oai_harvester);
        fc_oai_harvester.next(NULL, &page, &leads);
        assert_string_equal(all, cases[i].next);
        assert_int_equal(fc_oai_harvester.is_finished(&page), cases[i].finished);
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
    struct fc_catalogue catalogue = {.rdf = NULL};
    (void)state;
    assert_int_equal(fc_oai_record_add(&catalogue, "urn:x:1", fc_span_str(dublin_core)), FC_OK);
    assert_int_equal(fc_oai_record_add(&catalogue, "urn:x:2", fc_span_str(dspace)), FC_OK);
    assert_int_equal(fc_oai_record_add(&catalogue, "urn:x:3", fc_span_str(rdf)), FC_OK);
    assert_int_equal(fc_oai_record_add(&catalogue, "urn:x:4", fc_span_str("<a>")), FC_OK);
    assert_int_equal(fc_rdf_diagnostics_values(&catalogue.odds),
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
        {"<dc:type>Jeu de données</dc:type>", FC_RDF_TYPE, FC_DCAT "Dataset"},
        {"<dc:type>info:eu-repo/semantics/article</dc:type>", FC_RDF_TYPE, FC_DCAT "Resource"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_catalogue catalogue = {.rdf = NULL};
        char record[300];
        snprintf(record, sizeof record, "<oai_dc:dc>%s</oai_dc:dc>", cases[i][0]);
        assert_int_equal(fc_oai_record_add(&catalogue, "urn:x:1", fc_span_str(record)), FC_OK);
        assert_int_equal(fc_catalogue_close(&catalogue), FC_OK);
        assert_string_equal(said(&catalogue, "urn:x:1", cases[i][1]), cases[i][2]);
        fc_catalogue_finish(&catalogue);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(records_stand_alone),
        cmocka_unit_test(lists_go_on),
        cmocka_unit_test(a_record_is_read_by_its_form),
        cmocka_unit_test(dublin_core_values_get_their_properties),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
