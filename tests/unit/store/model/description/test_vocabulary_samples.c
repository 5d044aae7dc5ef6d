/* What the description takes from a small document in each vocabulary, and from very large ones. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include "store/model/codes/gazetteer.h"
#include "store/model/description/document.h"

#define CONTEXT                                                                                    \
    "'@context':{'dcat':'http://www.w3.org/ns/dcat#','dct':'http://purl.org/dc/terms/',"           \
    "'rdfs':'http://www.w3.org/2000/01/rdf-schema#','time':'http://www.w3.org/2006/time#'},"
#define DATASET "{" CONTEXT "'@id':'urn:x','@type':'dcat:Dataset',"

/* Reads JSON that is written with apostrophes for quotation marks. */
static const struct fc_description *describe(void **state, const char *text)
{
    struct fc_document *document = *state;
    struct fc_error fault;
    char *json = strdup(text);
    assert_non_null(json);
    for (char *at = json; (at = strchr(at, '\'')) != nullptr;)
        *at = '"';
    fc_document_finish(document);
    enum fc_err err = fc_document_describe(fc_span_str(json), document, &fault);
    free(json);
    if (err != FC_OK)
        fail_msg("%s", fault.text);
    return &document->about;
}

static bool has_text(struct fc_desc_texts texts, const char *text)
{
    uint32_t i = 0;
    while (i < texts.count && strcmp(texts.items[i].text, text) != 0)
        i++;
    return i < texts.count;
}

static const struct fc_charge *main_charge(const struct fc_description *about)
{
    return fc_price_period_on(about->prices, 0)->main_charge;
}

static void each_file_keeps_its_licence(void **state)
{
    const struct fc_document *document = *state;
    const struct fc_description *about = describe(
        state, DATASET "'dcat:distribution':[{'dct:title':'Sample','dcat:byteSize':'1.5 "
                       "kB','dcat:mediaType':'text/csv',"
                       "'dcat:downloadURL':'https://a.example/s','dct:license':'CC0-1.0'},"
                       "{'dct:title':'All','dcat:accessURL':{'@id':'https://a.example/"
                       "a'},'dct:license':'CC-BY-NC-4.0',"
                       "'dcat:accessService':{'dcat:endpointURL':'https://a.example/api'}}]}");
    assert_int_equal(about->distribution_count, 3);
    assert_string_equal(fc_desc_distribution_url(&about->distributions[1]), "https://a.example/a");
    assert_string_equal(about->distributions[0].licenses.items[0].code->code, "CC0-1.0");
    assert_string_equal(about->distributions[0].formats.items[0].code->code, "CSV");
    assert_int_equal(about->distributions[0].bytes, 1500);
    assert_int_equal(about->distributions[0].number, 1); /* as in the ids of earlier releases */
    assert_true(about->distributions[2].service);
    assert_int_equal(about->own_licenses.count, 0);
    assert_string_equal(document->license, "CC0-1.0, CC-BY-NC-4.0");
}

static void blank_nodes_are_shown_by_their_labels(void **state)
{
    const struct fc_description *about = describe(
        state, DATASET
        "'dct:license':{'@id':'_:b1','rdfs:label':'Town licence'},'dcat:theme':{'@id':'_:b2'},"
        "'dct:spatial':[{'dcat:bbox':'POLYGON((11 57,12 57,12 58,11 57))'},"
        "{'dct:identifier':{'@id':'http://publications.europa.eu/resource/authority/country/"
        "SWE'}}],"
        "'dct:accrualPeriodicity':{'time:months':'3.0'}}");
    assert_string_equal(fc_desc_value_name(about->licenses.items, nullptr, nullptr),
                        "Town licence");
    assert_int_equal(about->themes.count, 0);
    assert_int_equal(about->places.count, 1);
    assert_string_equal(about->places.items[0].labels.items[0].text, "SE");
    assert_true(about->bbox->west == 11 && about->bbox->north == 58);
    assert_string_equal(about->frequencies.items[0].code->code, "QUARTERLY");
}

static void the_title_is_in_the_own_language(void **state)
{
    static const char *const rows[][2] = {{"'dct:language':['en','de'],", "Flüsse"},
                                          {"'dct:language':['ca','de'],", "Flüsse"},
                                          {"'dct:language':'ca',", "Rius"},
                                          {"'dct:language':'pl',", "Rivers"},
                                          {"", "Rivers"}};
    const struct fc_document *document = *state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        char text[1024];
        snprintf(text, sizeof text,
                 DATASET "%s'dct:title':{'en':'Rivers','de':'Flüsse','ca':'Rius'}}", rows[i][0]);
        describe(state, text);
        assert_string_equal(document->name, rows[i][1]);
    }
    describe(state, DATASET "'dct:title':[{'@value':'Rivers','@language':'en-t-nl'},{'@value':'"
                            "Rivieren','@language':'NL'}]}");
    assert_string_equal(document->name, "Rivieren");
}

static void dates_become_iso_8601(void **state)
{
    static const char *const rows[][2] = {{"31.03.2026", "2026-03-31"},
                                          {"3/31/2026", "2026-03-31"},
                                          {"31/3/2026", "2026-03-31"},
                                          {"06.05.2024", "2024-05-06"},
                                          {"05/05/2024", "2024-05-05"},
                                          {"06/05/2024", ""},
                                          {"06-05-2024", ""},
                                          {"2026/3/1", "2026-03-01"},
                                          {"20260331", "2026-03-31"},
                                          {"2026-03-31 10:00:00", "2026-03-31T10:00:00"},
                                          {"1700000000000", "2023-11-14T22:13:20Z"},
                                          {"2026", "2026"},
                                          {"30.02.2026", ""},
                                          {"soon", ""}};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        char text[1024];
        snprintf(text, sizeof text, DATASET "'dct:title':'T','dct:modified':'%s'}", rows[i][0]);
        const struct fc_description *about = describe(state, text);
        assert_string_equal(about->modified ? about->modified : "", rows[i][1]);
        assert_int_equal(about->warnings.count, rows[i][1][0] == '\0');
    }
}

static void simpl_sections_belong_to_the_offering(void **state)
{
    const struct fc_description *about = describe(
        state,
        "{'@context':{'s':'http://w3id.org/gaia-x/"
        "simpl#'},'@id':'urn:x','rdf:type':{'@id':'s:DataOffering'},"
        "'s:generalServiceProperties':{'s:name':'Gauges','s:keywords':'water, level'},"
        "'s:providerInformation':{'s:providedBy':'Hydro','s:contact':'a@b.example','s:signature':'"
        "Signed'},"
        "'s:offeringPrice':{'s:price':20,'s:currency':'EUR'},"
        "'s:servicePolicy':{'s:usage-policy':'{\\'prohibition\\':{\\'action\\':\\'sell\\'}}'}}");
    assert_string_equal(about->kind, "dataset");
    assert_string_equal(about->titles.items[0].text, "Gauges");
    assert_string_equal(about->keywords.items[1].text, "level");
    assert_string_equal(about->provider.names.items[0].text, "Hydro");
    assert_string_equal(about->contacts.items[0].email, "a@b.example");
    assert_string_equal(main_charge(about)->amount, "20");
    assert_string_equal(about->conditions.items[0], "prohibition sell");
    assert_int_equal(about->other_texts.count, 0);
}

static void tm_forum_offerings_have_a_seller_and_a_price(void **state)
{
    const struct fc_description *about = describe(
        state,
        "{'id':'urn:ngsi-ld:product-offering:1','name':{'type':'Property','value':'Clusters'},"
        "'validFor':{'type':'Property','value':{'endDateTime':'2025-01-01T00:00:00Z'}},"
        "'relatedParty':[{'role':'Buyer','name':'Other'},{'role':'Seller','partyOrPartyRole':{'"
        "name':'Nube'}}],"
        "'productOfferingPrice':[{'recurringChargePeriodType':'month','price':{'taxIncludedAmount':"
        "{'unit':'EUR','value':12}}},"
        "{'price':{'unit':'USD','value':99}}]}");
    assert_string_equal(about->kind, "service");
    assert_string_equal(about->titles.items[0].text, "Clusters");
    assert_string_equal(about->provider.names.items[0].text, "Nube");
    assert_string_equal(about->valid_until, "2025-01-01T00:00:00Z");
    assert_string_equal(main_charge(about)->amount, "12");
    assert_string_equal(main_charge(about)->currency, "EUR");
    assert_string_equal(main_charge(about)->written_unit, "month");
}

static void schema_org_datasets_have_coverage(void **state)
{
    const struct fc_description *about = describe(
        state,
        "{'@context':{'@vocab':'https://schema.org/"
        "'},'@id':'urn:x','@type':'Dataset','name':'Krill',"
        "'temporalCoverage':'2001-08/..','spatialCoverage':{'geo':{'box':'-68 -75 -65 -60'}},"
        "'identifier':{'propertyID':'DOI','value':'10.1/2'},'funder':{'name':'Polar Fund'},"
        "'version':'Spring edition','encodingFormat':['text/csv','Krillpack'],"
        "'sameAs':'https://a.example/"
        "','award':['42','2020-01-01','0123456789abcdef0123456789abcdef',"
        "'d254741f599dc6f7111ac529']}");
    assert_string_equal(about->periods[0].start, "2001-08");
    assert_null(about->periods[0].end);
    assert_true(about->bbox->west == -75 && about->bbox->south == -68);
    assert_string_equal(about->identifiers.items[0], "10.1/2");
    assert_int_equal(about->other_texts.count, 3);
    assert_true(has_text(about->other_texts, "Krillpack"));
    assert_true(has_text(about->other_texts, "Polar Fund"));
}

static void an_offer_may_have_its_providers_id(void **state)
{
    const struct fc_document *document = *state;
    describe(
        state,
        "{'verifiableCredential':[{'id':'urn:1','credentialSubject':{'id':'did:web:x',"
        "'type':'LegalParticipant','legalName':'Firm'}},{'id':'urn:2','credentialSubject':"
        "{'id':'did:web:x','type':'ServiceOffering','name':'Backup','providedBy':'did:web:x'}}]}");
    assert_string_equal(document->name, "Backup");
    assert_string_equal(document->provider_name, "Firm");
    describe(state, DATASET "'dct:title':'Set','dct:publisher':{'@id':'urn:x',"
                            "'http://xmlns.com/foaf/0.1/name':'Town'}}");
    assert_string_equal(document->name, "Set");
    assert_string_equal(document->provider_name, "Town");
    assert_int_equal(document->about.alternative_titles.count, 0);
}

static void plain_json_has_coverage(void **state)
{
    const struct fc_description *about = describe(
        state, "{'id':'urn:x','title':{'en':'Rivers','id':'Sungai'},"
               "'spatial':'-117.5,41,-111,48','temporal':'2019-01-01T00:00:00Z/2020-01-01'}");
    assert_string_equal(about->titles.items[0].text, "Rivers");
    assert_true(about->bbox->west == -117.5 && about->bbox->north == 48);
    assert_int_equal(about->places.count, 0);
    assert_string_equal(about->periods[0].end, "2020-01-01");
}

static void only_lists_and_plain_arrays_keep_their_order(void **state)
{
    assert_string_equal(
        describe(state, DATASET "'dcat:keyword':['b','a']}")->keywords.items[0].text, "a");
    assert_string_equal(
        describe(state, DATASET "'dcat:keyword':{'@list':['b','a']}}")->keywords.items[0].text,
        "b");
    assert_string_equal(describe(state, "{'id':'urn:x','tags':['b','a']}")->keywords.items[0].text,
                        "b");
}

/* A dataset with `count` distributions, each with its number between two texts. */
static const struct fc_description *describe_many(void **state, const char *before,
                                                  const char *after, unsigned count,
                                                  const char *rest)
{
    struct fc_buf text = {};
    static const char head[] = DATASET "'dct:title':'T','distribution':[";
    fc_buf_append(&text, head, strlen(head));
    for (unsigned i = 0; i < count; i++) {
        char item[128];
        int len = snprintf(item, sizeof item, "%s%s%u%s", i ? "," : "", before, i, after);
        fc_buf_append(&text, item, (size_t)len);
    }
    fc_buf_append(&text, rest, strlen(rest) + 1);
    const struct fc_description *about = describe(state, (const char *)text.data);
    fc_buf_finish(&text);
    return about;
}

static void large_documents_are_read_whole(void **state)
{
    const struct fc_description *about = describe_many(state, "{'url':'u:", "'}", 50000, "]}");
    assert_int_equal(about->distribution_count, 50000);
    assert_int_equal(about->warnings.count, 0);
    /* All share one licence and one policy, which refer back to themselves and to the dataset. */
    about = describe_many(
        state, "{'url':'u:", "','license':'urn:l','policy':'urn:l'}", 10000,
        "],'x':{'@id':'urn:l','label':'L','url':{'@id':'urn:l'},'distribution':{'@id':'urn:x'},"
        "'permission':{'@id':'urn:l'},'duty':{'@id':'urn:l'},'action':'use'}}");
    assert_int_equal(about->licenses.count, 1);
    assert_string_equal(about->distributions[9999].conditions.items[0], "permission use");
    assert_int_equal(about->warnings.count, 0);
}

/* Each of 60 rules has all 60 as its duties, which is 60^5 rules when followed to the end. */
static void excessive_sharing_ends_with_a_warning(void **state)
{
    enum { RULES = 60 };
    const struct fc_document *document = *state;
    struct fc_buf rest = {};
    static const char head[] = "],'policy':{'permission':{'@id':'u:0'}},'x':[{}";
    fc_buf_append(&rest, head, strlen(head));
    for (unsigned i = 0; i < RULES * RULES; i++) {
        char item[128];
        int len =
            snprintf(item, sizeof item, ",{'@id':'u:%u','action':'use','duty':{'@id':'u:%u'}}",
                     i / RULES, i % RULES);
        fc_buf_append(&rest, item, (size_t)len);
    }
    fc_buf_append(&rest, "]}", 3);
    const struct fc_description *about = describe_many(state, "", "", 0, (const char *)rest.data);
    fc_buf_finish(&rest);
    assert_int_equal(about->warnings.count, 1);
    assert_non_null(strstr(about->warnings.items[0], "incomplete"));
    assert_string_equal(document->name, "T");
    assert_true(document->arena.total_bytes < (size_t)32 * 1024 * 1024);
}

static void a_host_without_a_location_counts_in_any_order(void **state)
{
#define OFFER "{'@id':'urn:x','@type':'ServiceOffering','name':'x','aggregationOf':["
#define HOST  "{'@id':'urn:a','name':'a'},"
#define GUEST "{'@id':'urn:b','name':'b','hostedOn':{'@id':'urn:a'}},"
#define SITE  "{'@id':'urn:c','location':'DE'}]}"
    assert_true(describe(state, OFFER GUEST HOST SITE)->hosting_incomplete);
    assert_true(describe(state, OFFER HOST GUEST SITE)->hosting_incomplete);
    assert_false(
        describe(state, OFFER "{'@id':'urn:a','location':'FR'}," GUEST SITE)->hosting_incomplete);
}

static void every_country_of_an_address_counts(void **state)
{
#define SERVICE "{'@id':'urn:x','@type':'ServiceOffering','name':'x',"
    const struct fc_description *about =
        describe(state, SERVICE "'location':{'country':['DE','US']}}");
    assert_int_equal(about->hosting.count, 2);
    assert_false(about->hosting_incomplete);

    about = describe(state,
                     SERVICE "'location':{'name':'Site A','address':{'addressCountry':'Europe'}}}");
    assert_true(about->hosting_incomplete);

    about =
        describe(state, SERVICE "'provider':{'name':'P','legalAddress':{'addressCountry':'DE'}}}");
    assert_string_equal(about->jurisdictions.items[0].country, "DE");
    about = describe(state,
                     SERVICE "'provider':{'name':'P','legalAddress':{'addressCountry':'Europe'}}}");
    assert_true(about->jurisdictions.count == 0 || !about->jurisdictions.items[0].country);
    about = describe(state, SERVICE
                     "'provider':{'name':'P','legalAddress':{'addressCountry':['DE','US']}}}");
    assert_true(about->jurisdictions.count == 0 || !about->jurisdictions.items[0].country);
}

static void a_credential_cannot_pass_for_another_issuers(void **state)
{
#define CERTIFIED_BY(members)                                                                      \
    "{'id':'urn:p','verifiableCredential':[{'issuer':'did:web:a','credentialSubject':"             \
    "{'@id':'urn:x','@type':'ServiceOffering','name':'x'}},{" members                              \
    ",'credentialSubject':{'@id':'urn:x','certification':'ISO 27001'}}]}"
    static const char *const foreign[] = {
        CERTIFIED_BY("'issuer':'did:web:b'"),
        CERTIFIED_BY("'coissuer':'did:web:a','issuer':'did:web:b'"),
        CERTIFIED_BY("'http://a.example/issuer':'did:web:a','issuer':'did:web:b'"),
        CERTIFIED_BY("'issuer':['did:web:a','did:web:b']"),
    };
    assert_int_equal(describe(state, CERTIFIED_BY("'issuer':'did:web:a'"))->certifications.count,
                     1);
    for (size_t i = 0; i < sizeof foreign / sizeof *foreign; i++)
        assert_int_equal(describe(state, foreign[i])->certifications.count, 0);
}

static int create(void **state)
{
    *state = calloc(1, sizeof(struct fc_document));
    return *state ? 0 : -1;
}

static void a_document_without_an_id_gets_a_key(void **state)
{
    static const char *const rows[][3] = {
        {"{'@context':'https://schema.org/','@type':'Service','name':'A','url':'https://a.example/"
         "1'}",
         "https://a.example/1", "its URL"},
        {"{'id':'7','name':'A','href':'https://a.example/7','@type':'ProductOffering'}",
         "https://a.example/7", "its URL"},
        {"{'type':'Dataset','name':'A','identifier':['a:1','10.1234/x']}",
         "https://doi.org/10.1234/x", "its identifier"},
        {"{'id':'00000000-1111-2222-3333-444444444444','type':'Dataset','title':'A',"
         "'url':'https://a.example/'}",
         "urn:uuid:00000000-1111-2222-3333-444444444444", "its UUID"},
    };
    struct fc_document *document = *state;
    struct fc_error fault;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        const struct fc_description *about = describe(state, rows[i][0]);
        assert_string_equal(document->key, rows[i][1]);
        assert_int_equal(about->warnings.count, 1);
        assert_non_null(strstr(about->warnings.items[0], rows[i][2]));
    }
    fc_document_finish(document);
    assert_int_equal(fc_document_read(fc_span_str("{\"name\":\"A\"}"), document, &fault),
                     FC_E_SUBJECT);
    assert_null(strstr(fault.text, "credential"));
}

static void places_are_known_by_their_iris(void **state)
{
    const struct fc_description *about =
        describe(state, DATASET "'dct:spatial':[{'@id':'https://sws.geonames.org/2797656/'},"
                                "{'@id':'https://sws.geonames.org/2802361/'}]}");
    assert_string_equal(about->places.items[0].labels.items[0].text, "Gent");
    assert_string_equal(about->places.items[1].labels.items[0].text, "BE");
    assert_string_equal(fc_gazetteer_find("http://sws.geonames.org/2797650").country, "BE");
    assert_string_equal(fc_gazetteer_find("http://data.europa.eu/nuts/code/EL30").country, "GR");
    assert_string_equal(
        fc_gazetteer_find("http://publications.europa.eu/resource/authority/place/AUT_VIE").country,
        "AT");
    assert_null(fc_gazetteer_find("https://sws.geonames.org/5128581/").country);
    assert_string_equal(fc_gazetteer_find("http://data.europa.eu/nuts/code/DEA").name,
                        "Nordrhein-Westfalen");
    assert_string_equal(fc_gazetteer_find("https://sws.geonames.org/6255146/").name, "Africa");
    about = describe(state, DATASET "'dct:spatial':'FXX'}");
    assert_string_equal(about->places.items[0].labels.items[0].text, "FR");
}

static void texts_follow_all_of_the_readers_languages(void **state)
{
    static const struct fc_desc_text texts[] = {
        {"et", nullptr}, {"de", "de"}, {"en", "en"}, {"pt", "pt"}, {"pt-BR", "pt-BR"}};
    static const char *const cases[][2] = {{"fr", "en"},       {"fr-CH,de-CH,en", "de"},
                                           {"fr,et,en", "et"}, {"pt-BR,pt", "pt-BR"},
                                           {"pt-PT,en", "pt"}, {nullptr, "et"}};
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++)
        assert_string_equal(
            fc_desc_text_for((struct fc_desc_texts){texts, 5}, cases[i][0], "et")->text,
            cases[i][1]);
}

static void only_a_single_party_is_the_provider(void **state)
{
    static const char *const cases[][2] = {
        {DATASET "'dct:publisher':['Roads','Taxes']}", nullptr},
        {DATASET "'dct:creator':['Ann','Bob']}", nullptr},
        {DATASET "'dct:publisher':{'@id':'urn:gov','rdfs:label':['Roads','Taxes']}}", nullptr},
        {DATASET "'dct:publisher':[{'@id':'urn:a','rdfs:label':'Roads'},{'@id':'urn:b'}]}",
         nullptr},
        {DATASET "'dct:publisher':[{'@id':'urn:a'},'Roads'],'dct:creator':['Ann','Bob']}", "Roads"},
        {DATASET "'dct:publisher':{'rdfs:label':['City Roads','CR']}}", "CR"},
        {DATASET "'dct:publisher':[{'@value':'Roads','@language':'en'},{'@value':'Wege','@language'"
                 ":'de'}]}",
         "Roads"}};
    const struct fc_document *document = *state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const struct fc_description *about = describe(state, cases[i][0]);
        assert_int_equal(about->several_providers, !cases[i][1]);
        assert_string_equal(document->provider_name ? document->provider_name : "",
                            cases[i][1] ? cases[i][1] : "");
    }
}

static void a_free_offering_has_no_price(void **state)
{
    const struct fc_description *about = describe(
        state, "{'@context':{'s':'http://w3id.org/gaia-x/simpl#'},'@id':'urn:x','s:name':'A',"
               "'s:billingSchema':{'s:billingSchemaURL':'none'},"
               "'s:offeringPrice':{'s:price':20,'s:currency':'EUR','s:priceType':'free'}}");
    assert_int_equal(about->free, FC_DESC_YES);
    assert_null(main_charge(about));
    assert_null(about->pricing);
    assert_non_null(strstr(about->warnings.items[0], "price 20 is ignored"));
}

static void untidy_datasets_are_shown_plainly(void **state)
{
    const struct fc_description *about =
        describe(state, DATASET
                 "'dct:title':'A','dct:description':'&lt;p&gt;Krill&lt;/p&gt;',"
                 "'dct:license':['afl-3.0','https://creativecommons.org/licenses/by/3.0/it/'],"
                 "'dcat:distribution':[{'dcat:downloadURL':'data/a.csv'},"
                 "{'dct:title':'Map','dcat:accessURL':'https://a.example/wms',"
                 "'dcat:accessService':{'dct:title':'Map',"
                 "'dcat:endpointURL':'https://a.example/wms'}}]}");
    assert_string_equal(about->descriptions.items[0].text, "Krill");
    assert_string_equal(about->licenses.items[0].code->code, "AFL-3.0");
    assert_string_equal(about->licenses.items[1].code->name, "CC BY 3.0 IT");
    assert_int_equal(about->distribution_count, 2);
    assert_non_null(strstr(about->warnings.items[0], "\"data/a.csv\" is relative"));
}

static int destroy(void **state)
{
    fc_document_finish(*state);
    free(*state);
    return 0;
}

static void prose_may_begin_like_a_geometry(void **state)
{
    const struct fc_description *about = describe(
        state, "{'@context':{'@vocab':'https://schema.org/'},'@id':'urn:x','name':'Krill','award':["
               "'POLYGON project prize','POLYGONS','MULTIPOLYGON (simplified) layer',"
               "'POLYGON((1 2,3 2,3 4,1 2))','MULTIPOLYGON Z ( ((-1 2 0,3 2 0,3 4 0,-1 2 0)))',"
               "'POLYGON EMPTY']}");
    assert_int_equal(about->other_texts.count, 3);
    assert_true(has_text(about->other_texts, "POLYGON project prize"));
    assert_true(has_text(about->other_texts, "POLYGONS"));
    assert_true(has_text(about->other_texts, "MULTIPOLYGON (simplified) layer"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_file_keeps_its_licence),
        cmocka_unit_test(blank_nodes_are_shown_by_their_labels),
        cmocka_unit_test(the_title_is_in_the_own_language),
        cmocka_unit_test(dates_become_iso_8601),
        cmocka_unit_test(simpl_sections_belong_to_the_offering),
        cmocka_unit_test(tm_forum_offerings_have_a_seller_and_a_price),
        cmocka_unit_test(schema_org_datasets_have_coverage),
        cmocka_unit_test(an_offer_may_have_its_providers_id),
        cmocka_unit_test(prose_may_begin_like_a_geometry),
        cmocka_unit_test(plain_json_has_coverage),
        cmocka_unit_test(only_lists_and_plain_arrays_keep_their_order),
        cmocka_unit_test(a_document_without_an_id_gets_a_key),
        cmocka_unit_test(places_are_known_by_their_iris),
        cmocka_unit_test(texts_follow_all_of_the_readers_languages),
        cmocka_unit_test(only_a_single_party_is_the_provider),
        cmocka_unit_test(a_free_offering_has_no_price),
        cmocka_unit_test(untidy_datasets_are_shown_plainly),
        cmocka_unit_test(a_host_without_a_location_counts_in_any_order),
        cmocka_unit_test(a_credential_cannot_pass_for_another_issuers),
        cmocka_unit_test(every_country_of_an_address_counts),
        cmocka_unit_test(large_documents_are_read_whole),
        cmocka_unit_test(excessive_sharing_ends_with_a_warning),
    };
    return cmocka_run_group_tests(tests, create, destroy);
}
