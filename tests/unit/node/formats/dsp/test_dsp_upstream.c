/* Ids of other connectors in an entry's bytes, and in what is offered of it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "node/formats/dsp/dataset.h"
#include "node/formats/dsp/upstream_ids.h"

#define KEY   "https://p.example/dsp#my%20asset"
#define OFFER "MQ==:bXkgYXNzZXQ=:M2ZmZDRh"

/* As an import writes it: each node by itself. */
static const char document[] =
    "{\"@context\":{\"dcat\":\"http://www.w3.org/ns/dcat#\",\"odrl\":"
    "\"http://www.w3.org/ns/odrl/2/\"},\"@graph\":[{\"@id\":\"" KEY "\",\"@type\":\"dcat:Dataset\","
    "\"dcat:distribution\":{\"@id\":\"_:b0\"},\"odrl:hasPolicy\":{\"@id\":\"_:b2\"},"
    "\"odrl:uid\":\"my asset\"},{\"@id\":\"_:b0\",\"@type\":\"dcat:Distribution\","
    "\"dcat:accessService\":{\"@id\":\"_:b1\"}},{\"@id\":\"_:b1\",\"@type\":\"dcat:DataService\","
    "\"dcat:endpointURL\":\"https://p.example/dsp/2025-1\",\"dcat:endpointDescription\":\"here\","
    "\"odrl:uid\":\"urn:x:service\"},{\"@id\":\"_:b2\",\"@type\":\"odrl:Offer\",\"odrl:"
    "permission\":"
    "{\"@id\":\"_:b3\"},\"odrl:uid\":\"" OFFER "\"},{\"@id\":\"_:b3\",\"odrl:action\":"
    "{\"@id\":\"odrl:use\"},\"odrl:target\":{\"odrl:uid\":\"my asset\"}}]}";

static void ids_end_keys(void **state)
{
    static const char *const keys[] = {"urn:uuid:1", "https://p.example/1", "did:web:p.example"};
    static const char *const others[] = {"my-asset", "MQ==:MQ==:MQ==", "ichub:asset:1", "1", "a b"};
    struct fc_buf part = {};
    (void)state;
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++)
        assert_true(fc_dsp_upstream_is_key(keys[i]));
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++)
        assert_false(fc_dsp_upstream_is_key(others[i]));
    fc_dsp_upstream_part("a b#c/1%\xc3\xa4", &part);
    fc_buf_append(&part, "", 1);
    assert_string_equal((char *)part.data, "a%20b%23c/1%25\xc3\xa4");
    fc_buf_finish(&part);
}

static void a_document_says_by_what_it_is_known(void **state)
{
    struct fc_document read;
    (void)state;
    assert_int_equal(fc_document_read(fc_span_str(document), &read, nullptr), FC_OK);
    assert_string_equal(fc_dsp_upstream_id(read.about.node, fc_span_str(KEY)), "my asset");
    assert_null(fc_dsp_upstream_id(read.about.node, fc_span_str("urn:x")));
    assert_null(fc_dsp_upstream_id(nullptr, fc_span_str(KEY)));
    fc_document_finish(&read);
}

/* Word for word what its connector would say of it. */
static void it_is_offered_under_its_own_ids(void **state)
{
    static const char expected[] =
        "\"hasPolicy\":[{\"@id\":\"" OFFER "\",\"@type\":\"Offer\",\"permission\":[{\"action\":"
        "\"use\",\"target\":\"my asset\"}]}],\"distribution\":[{\"@type\":\"Distribution\","
        "\"format\":\"https\",\"accessService\":{\"@id\":\"urn:x:service\",\"@type\":"
        "\"DataService\",\"endpointDescription\":\"here\",\"endpointURL\":"
        "\"https://p.example/dsp/2025-1\"}}]}";
    struct fc_dsp_offer offer;
    struct fc_hash participant = {{1}};
    struct fc_buf out = {};
    enum fc_dsp_outcome outcome;
    char reason[FC_DSP_REASON_BYTES] = "";
    (void)state;
    assert_int_equal(
        fc_dsp_offer_read(fc_span_str(KEY), &participant, fc_span_str(document), &offer, &outcome),
        FC_OK);
    assert_int_equal(fc_dsp_dataset_write(&offer, fc_span("", 0), false, &out, &outcome), FC_OK);
    assert_string_equal(reason, "");
    assert_int_equal(outcome, FC_DSP_DATASET);
    fc_buf_append(&out, "", 1);
    assert_memory_equal(out.data, "{\"@id\":\"my asset\",", 18);
    const char *from = strstr((char *)out.data, "\"hasPolicy\"");
    assert_non_null(from);
    assert_string_equal(from, expected);
    fc_buf_finish(&out);
    fc_dsp_offer_finish(&offer);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(ids_end_keys),
        cmocka_unit_test(a_document_says_by_what_it_is_known),
        cmocka_unit_test(it_is_offered_under_its_own_ids),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
