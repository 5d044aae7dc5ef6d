/* How connectors say where their catalogue is, and how it goes on. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "node/formats/convert/dsp_to_dcat.h"
#include "node/ingest/harvesters/harvesters.h"
#include "node/ingest/harvesters/offer_ids.h"

#define ROOT    "https://p.example/api/dsp"
#define REQUEST ROOT "/2025-1/catalog/request"

static void append(void *ctx, const char *address)
{
    char *all = ctx;
    strcat(all, address);
    strcat(all, "\n");
}

/* Where a page leads, a line each. */
static void leads_to(const char *url, const char *from, const char *link, const char *body,
                     const char *expected)
{
    char all[2000] = "";
    const struct fc_source_page page = {url, from, "application/json", link, fc_span_str(body)};
    const struct fc_source_link_sink leads = {all, append};
    fc_dataspace_harvester.find_next_pages(nullptr, &page, &leads);
    assert_string_equal(all, expected);
}

#define VERSIONS(list)      "{\"protocolVersions\":[" list "]}"
#define VERSION(name, path) "{\"version\":\"" name "\",\"path\":\"" path "\",\"binding\":\"HTTPS\"}"

static void versions_lead_to_requests(void **state)
{
    static const struct {
        const char *from, *body, *next;
    } cases[] = {
        /* from the connector's own address, as EDC writes it; the newest of both */
        {ROOT, VERSIONS(VERSION("v0.8", "/") "," VERSION("2025-1", "/2025-1")),
         REQUEST "#2025-1,0,0,\n"},
        /* from the host's root, as the specification has it */
        {ROOT, VERSIONS(VERSION("2025-1", "/api/dsp/2025-1/")), REQUEST "#2025-1,0,0,\n"},
        {"https://p.example", VERSIONS(VERSION("2024-1", "/some/path")),
         "https://p.example/some/path/catalog/request#2024-1,0,0,\n"},
        {ROOT, VERSIONS(VERSION("2025-1", "https://q.example/dsp")),
         "https://q.example/dsp/catalog/request#2025-1,0,0,\n"},
        /* of a release that wrote it in JSON-LD */
        {ROOT, "{\"dspace:protocolVersions\":{\"dspace:version\":\"v0.8\",\"dspace:path\":\"/\"}}",
         ROOT "/catalog/request#0.8,0,0,\n"},
        {ROOT, VERSIONS(VERSION("2024-01", "/2024-1")),
         ROOT "/2024-1/catalog/request#2024-1,0,0,\n"},
        /* EDC's name for 2024-1, which is used only if there is nothing else */
        {ROOT, VERSIONS(VERSION("2024/1", "/2024/1")),
         ROOT "/2024/1/catalog/request#2024/1,0,0,\n"},
        {ROOT, VERSIONS(VERSION("2024/1", "/2024/1") "," VERSION("v0.8", "/")),
         ROOT "/catalog/request#0.8,0,0,\n"},
        {ROOT, VERSIONS(VERSION("2099-1", "/2099-1")), ""},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char url[200];
        snprintf(url, sizeof url, "%s/.well-known/dspace-version", cases[i].from);
        leads_to(url, url, "", cases[i].body, cases[i].next);
    }
}

static void a_link_counts_by_its_query(void **state)
{
    (void)state;
    const char *url = REQUEST "#2025-1,0,0,", *body = "{\"@type\":\"Catalog\"}";
    leads_to(url, REQUEST, "http://edc:8282/dsp/2025-1/catalog/request?continuationToken=a", body,
             REQUEST "?continuationToken=a#2025-1,0,0,\n");
    leads_to(url, REQUEST, "https://p.example/more?page=2", body,
             "https://p.example/more?page=2#2025-1,0,0,\n");
}

/* 50 datasets of which the last has this id. */
static const char *full_page(const char *last)
{
    static char text[4000];
    int len = snprintf(text, sizeof text, "{\"@type\":\"Catalog\",\"dataset\":[");
    for (int i = 1; i < 50; i++)
        len += snprintf(text + len, sizeof text - (size_t)len, "{\"@id\":\"%d\"},", i);
    snprintf(text + len, sizeof text - (size_t)len, "{\"@id\":\"%s\"}]}", last);
    return text;
}

/* Without a link, a full page may have one behind it, unless it is the same once more. */
static void full_pages_go_on(void **state)
{
    (void)state;
    char all[500] = "", again[500] = "";
    struct fc_source_page page = {REQUEST "#2025-1,0,0,", REQUEST, "", "",
                                  fc_span_str(full_page("z"))};
    const struct fc_source_link_sink leads = {all, append}, more = {again, append};
    fc_dataspace_harvester.find_next_pages(nullptr, &page, &leads);
    assert_memory_equal(all, REQUEST "#2025-1,0,50,", sizeof REQUEST + 12);
    all[strlen(all) - 1] = 0;
    assert_int_equal(fc_dataspace_harvester.missing_page_impact(all), FC_SOURCE_PAGE_OPTIONAL);
    assert_int_equal(fc_dataspace_harvester.missing_page_impact(page.url), FC_SOURCE_PAGE_REQUIRED);
    page.url = all;
    fc_dataspace_harvester.find_next_pages(nullptr, &page, &more);
    assert_string_equal(again, "");
    page.body = fc_span_str(full_page("y"));
    fc_dataspace_harvester.find_next_pages(nullptr, &page, &more);
    assert_memory_equal(again, REQUEST "#2025-1,0,100,", sizeof REQUEST + 13);
}

/* One that says no more than where it is; one that is there is read as it is. */
static void catalogues_within_are_asked(void **state)
{
    (void)state;
    leads_to(REQUEST "#2025-1,0,0,", REQUEST, "",
             "{\"catalog\":[{\"service\":[{\"endpointURL\":\"https://lab.example/dsp/\"}]},"
             "{\"dataset\":[{\"@id\":\"a\"}],\"service\":{\"endpointURL\":\"https://x.example\"}},"
             "{\"service\":{\"endpointURL\":\"" ROOT "/2025-1\"}}]}",
             "https://lab.example/dsp/catalog/request#2025-1,1,0,\n");
    leads_to(REQUEST "#2025-1,3,0,", REQUEST, "",
             "{\"catalog\":{\"service\":{\"endpointURL\":\"https://lab.example/dsp\"}}}", "");
}

static void requests_are_in_their_version(void **state)
{
    static const char *const cases[][2] = {
        {ROOT "/.well-known/dspace-version", ""},
        {REQUEST "#2025-1,0,0,", "{\"@context\":[\"https://w3id.org/dspace/2025/1/context.jsonld\"]"
                                 ",\"@type\":\"CatalogRequestMessage\"}"},
        {REQUEST "#0.8,0,0,", "{\"@context\":{\"dspace\":\"https://w3id.org/dspace/v0.8/\"},"
                              "\"@type\":\"dspace:CatalogRequestMessage\"}"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_buf body = {};
        assert_int_equal(fc_dataspace_harvester.build_post_body(cases[i][0], &body), FC_OK);
        fc_buf_append(&body, "", 1);
        assert_string_equal((char *)body.data, cases[i][1]);
        fc_buf_finish(&body);
    }
}

static void the_last_part_of_an_offer_is_made_up(void **state)
{
    static const struct {
        const char *id;
        size_t lasts;
    } cases[] = {
        {"MQ==:Mg==:M2ZmZDRhY2MtMzkyNy00NGI4LWJlZDItNDcwY2RiZGRjN2Ex", 10},
        {"MQ==:M2ZmZDRhY2MtMzkyNy00NGI4LWJlZDItNDcwY2RiZGRjN2Ex", 0},
        {"MQ==:Mg==:Mw==", 0},
        {"urn:uuid:3dd1add8-4d2d-569e-d634-8394a8836a88", 0},
        {"urn:MQ==:Mg==:M2ZmZDRhY2MtMzkyNy00NGI4LWJlZDItNDcwY2RiZGRjN2Ex", 14},
        {"", 0},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++)
        assert_int_equal(fc_offer_id_stable_length(fc_span_str(cases[i].id)), cases[i].lasts);
}

/* The protocol's own example: an offer is called like its dataset, a service stands elsewhere. */
static void an_answer_is_read(void **state)
{
    static const char answer[] =
        "{\"@context\":[\"https://w3id.org/dspace/2025/1/context.jsonld\"],\"@id\":\"urn:uuid:1\","
        "\"@type\":\"Catalog\",\"participantId\":\"BPNL1\",\"service\":[{\"@id\":\"urn:uuid:2\","
        "\"@type\":\"DataService\",\"endpointURL\":\"https://p.example/dsp\"}],\"dataset\":[{"
        "\"@id\":\"urn:uuid:3\",\"@type\":\"Dataset\",\"hasPolicy\":[{\"@id\":\"urn:uuid:3\","
        "\"@type\":\"Offer\",\"permission\":[{\"action\":\"use\"}]}],\"distribution\":[{\"@type\":"
        "\"Distribution\",\"format\":\"HttpData-PULL\",\"accessService\":\"urn:uuid:2\"}]}]}";
    struct fc_catalogue catalogue = {.rdf = nullptr};
    struct fc_error fault = {};
    size_t before, after;
    (void)state;
    assert_int_equal(fc_dsp_to_dcat_read(&catalogue, "x", ROOT, fc_span_str(answer), &fault),
                     FC_OK);
    fc_rdf_all(catalogue.rdf, &before);
    assert_int_equal(fc_dsp_to_dcat_read(&catalogue, "x", ROOT, fc_span_str(answer), &fault),
                     FC_OK);
    fc_rdf_all(catalogue.rdf, &after);
    assert_int_equal(before, after); /* the same once more adds nothing */
    assert_int_equal(fc_catalogue_close(&catalogue), FC_OK);
    fc_rdf_id dataset = fc_rdf_find_iri(catalogue.rdf, "urn:uuid:3");
    assert_false(fc_rdf_has_type(catalogue.rdf, dataset, "http://www.w3.org/ns/odrl/2/Offer"));
    fc_rdf_id given =
        fc_rdf_object(catalogue.rdf, dataset, "http://www.w3.org/ns/dcat#distribution");
    fc_rdf_id service =
        fc_rdf_object(catalogue.rdf, given, "http://www.w3.org/ns/dcat#accessService");
    assert_int_not_equal(
        fc_rdf_object(catalogue.rdf, service, "http://www.w3.org/ns/dcat#endpointURL"),
        FC_RDF_NONE);
    fc_catalogue_finish(&catalogue);
    assert_int_equal(fc_dsp_to_dcat_read(&catalogue, "x", ROOT,
                                         fc_span_str("{\"@type\":\"CatalogError\",\"code\":\"1\"}"),
                                         &fault),
                     FC_E_FORMAT);
    assert_string_equal(fault.text, "the response is not a Dataspace Protocol catalogue");
    fc_catalogue_finish(&catalogue);
}

/* As EDC wrote it in 2024: endpoints under other names, services by their ids, actions as nodes. */
static void an_old_answer_is_read(void **state)
{
    static const char answer[] =
        "{\"@type\":\"dcat:Catalog\",\"@context\":{\"dcat\":\"http://www.w3.org/ns/dcat#\",\"dct\":"
        "\"http://purl.org/dc/terms/\",\"odrl\":\"http://www.w3.org/ns/odrl/2/\"},\"dcat:service\":"
        "{\"@id\":\"7\",\"@type\":\"dcat:DataService\",\"dct:endpointUrl\":\"https://p.example/"
        "dsp\","
        "\"dcat:endpointUrl\":\"https://p.example/dsp\"},\"dcat:dataset\":{\"@id\":\"1\",\"@type\":"
        "\"dcat:Dataset\",\"odrl:hasPolicy\":{\"@id\":\"2\",\"@type\":\"odrl:Offer\",\"odrl:"
        "permission\":"
        "{\"odrl:action\":{\"odrl:type\":\"USE\"}}},\"dcat:distribution\":{\"@type\":"
        "\"dcat:Distribution\",\"dct:format\":{\"@id\":\"HttpData\"},\"dcat:accessService\":\"7\"}}"
        "}";
    struct fc_catalogue catalogue = {.rdf = nullptr};
    struct fc_error fault = {};
    (void)state;
    assert_int_equal(fc_dsp_to_dcat_read(&catalogue, "x", ROOT, fc_span_str(answer), &fault),
                     FC_OK);
    assert_int_equal(fc_catalogue_close(&catalogue), FC_OK);
    const struct fc_rdf *rdf = catalogue.rdf;
    static const char *const ways[][3] = {
        {"http://www.w3.org/ns/dcat#distribution", "http://www.w3.org/ns/dcat#accessService",
         "http://www.w3.org/ns/dcat#endpointURL"},
        {"http://www.w3.org/ns/odrl/2/hasPolicy", "http://www.w3.org/ns/odrl/2/permission",
         "http://www.w3.org/ns/odrl/2/action"}};
    static const char *const ends[] = {"https://p.example/dsp", "http://www.w3.org/ns/odrl/2/use"};
    for (size_t i = 0; i < 2; i++) {
        fc_rdf_id at = fc_rdf_find_iri(rdf, ROOT "#1");
        for (size_t k = 0; k < 3; k++)
            at = fc_rdf_object(rdf, at, ways[i][k]);
        assert_string_equal((const char *)fc_rdf_term(rdf, at).text.data, ends[i]);
    }
    fc_catalogue_finish(&catalogue);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(versions_lead_to_requests),
        cmocka_unit_test(a_link_counts_by_its_query),
        cmocka_unit_test(full_pages_go_on),
        cmocka_unit_test(catalogues_within_are_asked),
        cmocka_unit_test(requests_are_in_their_version),
        cmocka_unit_test(the_last_part_of_an_offer_is_made_up),
        cmocka_unit_test(an_answer_is_read),
        cmocka_unit_test(an_old_answer_is_read),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
