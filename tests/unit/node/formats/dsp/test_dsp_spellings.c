/* A dataset depends on its document's statements, not on how they are spelled. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/formats/dsp/dataset.h"
#include "store/util/json/jcs.h"

/* The dataset as canonical JSON, or why there is none. Documents have ' for ". Free it. */
static char *dataset_of(const char *document)
{
    const struct fc_hash participant = {{1}};
    char *text = strdup(document), reason[FC_DSP_REASON_BYTES] = "";
    struct fc_buf out = {}, canonical = {};
    struct fc_dsp_offer offer;
    enum fc_dsp_outcome outcome;
    for (char *c = text; (c = strchr(c, '\''));)
        *c = '"';
    assert_int_equal(
        fc_dsp_offer_read(fc_span_str("urn:d"), &participant, fc_span_str(text), &offer, &outcome),
        FC_OK);
    assert_int_equal(outcome, FC_DSP_DATASET);
    offer.reason = reason;
    assert_int_equal(fc_dsp_dataset_write(&offer, fc_span_str(""), false, &out, &outcome), FC_OK);
    if (outcome == FC_DSP_DATASET)
        assert_int_equal(fc_jcs_write(fc_buf_span(&out), &canonical, nullptr), FC_OK);
    else
        fc_buf_append(&canonical, reason, strlen(reason));
    fc_dsp_offer_finish(&offer);
    free(text);
    text = (char *)fc_span_dup(fc_buf_span(&canonical));
    for (char *c = text; (c = strchr(c, '"'));)
        *c = '\'';
    fc_buf_finish(&out);
    fc_buf_finish(&canonical);
    return text;
}

static void expect(const char *document, const char *part)
{
    char *dataset = dataset_of(document);
    if (!strstr(dataset, part))
        fail_msg("no %s in %s", part, dataset);
    free(dataset);
}

#define DCAT "http://www.w3.org/ns/dcat#"
#define ODRL "http://www.w3.org/ns/odrl/2/"
#define CONTEXT(more)                                                                              \
    "'@context':{'dcat':'" DCAT "','dct':'http://purl.org/dc/terms/','odrl':'" ODRL "'" more "},"
#define SUBJECT "'@id':'urn:d','@type':'dcat:Dataset',"
#define LIMIT                                                                                      \
    "'odrl:leftOperand':{'@id':'odrl:count'},'odrl:operator':{'@id':'odrl:lt'},"                   \
    "'odrl:rightOperand':5"
#define RULE   "{'odrl:action':{'@id':'odrl:use'},'odrl:constraint':{" LIMIT "}}"
#define POLICY "{'@type':'odrl:Offer','odrl:permission':" RULE "}"
#define FILE_1 "'dct:format':'CSV','dcat:accessURL':{'@id':'https://x.example/1'}"
#define FILES  "'dcat:distribution':{'@id':'urn:f'," FILE_1 "}"

static void test_every_spelling_gives_the_same_dataset(void **state)
{
    static const char *const spellings[] = {
        /* aliases */
        "{" CONTEXT(",'titel':'dct:title','regeln':'odrl:hasPolicy'") SUBJECT
        "'titel':'Rivers','regeln':" POLICY "," FILES "}",
        /* arrays, and another order */
        "{" CONTEXT("") SUBJECT FILES ",'dct:title':['Rivers'],'odrl:hasPolicy':[{"
                                      "'odrl:permission':[{'odrl:constraint':[{" LIMIT
                                      "}],'odrl:action':{'@id':'odrl:use'}}],"
                                      "'@type':['odrl:Offer']}]}",
        /* @nest and an id map */
        "{" CONTEXT(",'in':'@nest','files':{'@id':'dcat:distribution','@container':'@id'}") SUBJECT
        "'in':{'dct:title':'Rivers','odrl:hasPolicy':" POLICY "},'files':{'urn:f':{" FILE_1 "}}}",
        /* flattened */
        "{" CONTEXT(
            "") "'@graph':[{" SUBJECT "'dct:title':'Rivers','odrl:hasPolicy':{'@id':'_:p'},"
                "'dcat:distribution':{'@id':'urn:f'}},{'@id':'urn:f'," FILE_1
                "},{'@id':'_:c'," LIMIT "},"
                "{'@id':'_:p','@type':'odrl:Offer','odrl:permission':{'@id':'_:r'}},"
                "{'@id':'_:r','odrl:action':{'@id':'odrl:use'},'odrl:constraint':{'@id':'_:c'}}]}",
        /* ODRL's context */
        "{" CONTEXT("") SUBJECT
        "'dct:title':'Rivers'," FILES ",'odrl:hasPolicy':{'@context':"
        "'http://www.w3.org/ns/odrl.jsonld','type':'Offer','permission':{'action':'use',"
        "'constraint':{'leftOperand':'count','operator':'lt','rightOperand':5}}}}",
    };
    (void)state;
    char *plain = dataset_of("{" CONTEXT("") SUBJECT "'dct:title':'Rivers','odrl:hasPolicy':" POLICY
                                                     "," FILES "}");
    assert_non_null(strstr(plain, "'operator':'lt','rightOperand':{'@value':5}"));
    for (size_t i = 0; i < sizeof spellings / sizeof spellings[0]; i++) {
        char *other = dataset_of(spellings[i]);
        assert_string_equal(other, plain);
        free(other);
    }
    free(plain);
}

#define WITH(rule, node)                                                                           \
    "{" CONTEXT("") "'@graph':[{" SUBJECT FILES ",'odrl:hasPolicy':{'odrl:permission':{" rule      \
                    "}}}," node "]}"
#define REFINED(id) "{'@id':'" id "','odrl:refinement':{" LIMIT "}}"
#define USE         "'odrl:action':{'@id':'odrl:use'}"

static void test_restrictions_stated_elsewhere_are_kept(void **state)
{
    (void)state;
    expect(WITH("'odrl:action':{'@id':'urn:a'}", REFINED("urn:a")), "or a refinement");
    expect(WITH(USE ",'odrl:assignee':{'@id':'urn:a'}", REFINED("urn:a")),
           "'assignee':{'@id':'urn:a','" ODRL "refinement':{");
    expect(WITH(USE ",'@id':'urn:r'", "{'@id':'urn:r','odrl:constraint':{" LIMIT "}}"),
           "'constraint':[{");
    expect(WITH("'odrl:action':{'@id':'urn:a'}", "{'@id':'urn:a','dct:title':'Train'}"),
           "'permission':[{'action':'urn:a'}]");
}

/* "or" is also a language tag. */
static void test_odrl_terms_need_no_context(void **state)
{
    (void)state;
    expect(WITH("'action':'use','constraint':{'or':[{'leftOperand':'count','operator':'eq',"
                "'rightOperand':'1'}]}",
                "{}"),
           "'constraint':[{'or':[{'leftOperand':'" ODRL "count','operator':'eq'");
}

static void test_other_vocabularies_use_the_description(void **state)
{
    static const char document[] =
        "{'@context':{'@vocab':'http://schema.org/','odrl':'" ODRL "'},'@id':'urn:d','@type':"
        "'Dataset','name':[{'@value':'Rivers','@language':'en'},{'@value':'Rios','@language':'es'}"
        "],'odrl:hasPolicy':" POLICY ",'distribution':[{'@type':'DataDownload','encodingFormat':"
        "'text/csv','contentUrl':'https://x.example/1'},{'@type':'DataDownload','contentUrl':"
        "'https://x.example/2'}]}";
    (void)state;
    expect(document, "'dct:title':'Rivers'");
    expect(document, "'dcat:accessURL':{'@id':'https://x.example/1'},'format':'text/csv'");
    expect(document, "'dcat:accessURL':{'@id':'https://x.example/2'}");
}

static enum fc_err fail_first_lookup(void *ctx, const char *id, struct fc_buf *endpoint)
{
    unsigned *lookups = ctx;
    fc_buf_append(endpoint, id, strlen(id));
    return (*lookups)++ == 0 ? FC_E_IO : FC_OK;
}

static enum fc_err find_no_content(void *ctx, const char *id, struct fc_buf *content)
{
    (void)ctx, (void)id, (void)content;
    return FC_E_MISSING;
}

static void a_failed_lookup_fails_the_dataset(void **state)
{
    const struct fc_span content = fc_span_str(
        "{\"@context\":\"http://www.w3.org/ns/odrl.jsonld\",\"@id\":\"urn:d\","
        "\"@type\":\"dcat:Dataset\",\"hasPolicy\":{\"permission\":{\"action\":\"use\"}},"
        "\"dcat:distribution\":[{\"dcat:accessService\":{\"@id\":\"https://a.example/\"}},"
        "{\"dcat:accessService\":{\"@id\":\"https://b.example/\"}}]}");
    unsigned lookups = 0;
    const struct fc_dsp_entries entries = {fail_first_lookup, find_no_content, nullptr, &lookups};
    const struct fc_hash owner = {{1}};
    struct fc_buf out = {};
    struct fc_dsp_offer offer;
    enum fc_dsp_outcome outcome;
    (void)state;
    assert_int_equal(fc_dsp_offer_read(fc_span_str("urn:d"), &owner, content, &offer, &outcome),
                     FC_OK);
    offer.entries = &entries;
    assert_int_equal(fc_dsp_dataset_write(&offer, fc_span_str(""), true, &out, &outcome), FC_E_IO);
    fc_buf_finish(&out);
    fc_dsp_offer_finish(&offer);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_every_spelling_gives_the_same_dataset),
        cmocka_unit_test(test_restrictions_stated_elsewhere_are_kept),
        cmocka_unit_test(test_odrl_terms_need_no_context),
        cmocka_unit_test(test_other_vocabularies_use_the_description),
        cmocka_unit_test(a_failed_lookup_fails_the_dataset),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
