/* What policies are called, found in the bytes of documents as people write them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "node/http/dsp/policy_id_scan.h"

struct found {
    uint64_t forms[16];
    size_t count;
};

static void note(void *ctx, uint64_t form)
{
    struct found *found = ctx;
    assert_true(found->count < 16);
    found->forms[found->count++] = form;
}

static bool has(const struct found *found, const char *id)
{
    uint64_t forms[FC_POLICY_ID_FORMS];
    bool is = false;
    fc_policy_id_forms(fc_span_str(id), forms);
    for (size_t i = 0; i < found->count; i++)
        for (size_t k = 0; k < FC_POLICY_ID_FORMS; k++)
            is = is || found->forms[i] == forms[k];
    return is;
}

static void names_are_found(void **state)
{
    static const char *const cases[][2] = {
        {"{\"hasPolicy\":{\"@id\":\"https://x.example/7\"}}", "https://x.example/7"},
        {"{\"odrl:hasPolicy\" : [ {\"a\":{\"b\":[]}, \"id\" : \"urn:x:p\"} ]}", "urn:x:p"},
        {"{\"gx:servicePolicy\":[{\"@type\":\"Set\"},{\"uid\":\"offer 1\"}]}", "offer 1"},
        {"{\"policy\":{\"odrl:uid\":\"MQ==:Mg==:Mw==\"}}", "MQ==:Mg==:Mw=="},
        {"{\"hasPolicy\":{\"@set\":[{\"@id\":\"urn:x:p\"}]}}", "urn:x:p"},
        /* as a whole only the document's contexts say what these are */
        {"{\"hasPolicy\":{\"@id\":\"ex:7\"}}", "https://x.example/policies#7"},
        {"{\"hasPolicy\":{\"@id\":\"../7\"}}", "https://x.example/7"},
        {"{\"hasPolicy\":[\"urn:x:p\"]}", "urn:x:p"},
        {"{\"@context\":[\"http://www.w3.org/ns/odrl.jsonld\",{\"id\":\"@id\",\"a\":{\"@type\": "
         "\"@id\"}}],\"hasPolicy\":{\"id\":\"urn:x:p\"}}",
         "urn:x:p"},
        /* further on, and beside a signature */
        {"{\"policy\":\"none\",\"distribution\":{\"hasPolicy\":{\"@id\":\"urn:x:p\"}}}", "urn:x:p"},
        {"{\"proof\":{\"jws\":\"eyJhbGciOiJ9..c2ln\"},\"hasPolicy\":{\"id\":\"urn:x:p\"}}",
         "urn:x:p"},
        /* as an import writes it */
        {"{\"@graph\":[{\"odrl:hasPolicy\":{\"@id\":\"_:b1\"}},{\"@id\":\"_:b1\",\"odrl:uid\":"
         "\"offer 1\"}]}",
         "offer 1"},
        {"{\"text\":\"a \\\"policy\\\": b\\\\\",\"hasPolicy\":{\"id\":\"urn:x:p\"}}", "urn:x:p"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct found found = {.count = 0};
        assert_true(fc_policy_id_scan(fc_span_str(cases[i][0]), note, &found));
        if (!has(&found, cases[i][1]))
            fail_msg("%s has no %s", cases[i][0], cases[i][1]);
        assert_false(has(&found, "https://x.example/other"));
    }
}

/* What belongs to a policy is none, nor is what a document says elsewhere. */
static void others_are_not(void **state)
{
    static const char document[] =
        "{\"@id\":\"urn:x:d\",\"hasPolicy\":{\"permission\":[{\"action\":{\"@id\":\"odrl:use\"}}]},"
        "\"publisher\":{\"@id\":\"urn:x:who\"}}";
    struct found found = {.count = 0};
    (void)state;
    assert_true(fc_policy_id_scan(fc_span_str(document), note, &found));
    assert_int_equal(found.count, 0);
}

static void hidden_names_are_told(void **state)
{
    static const char *const cases[] = {
        "eyJhbGciOiJFZERTQSJ9.e30.c2ln",
        "{\"verifiableCredential\":[\"eyJhbGciOiJFZERTQSJ9.e30.c2ln\"]}",
        "{\"id\":\"data:application/vc+jwt,eyJhbGciOiJFZERTQSJ9.e30.c2ln\"}",
        "{\"hasPolicy\":{\"@id\":\"https:\\/\\/x.example\\/7\"}}",
        "{\"@context\":{\"rules\":\"odrl:hasPolicy\"},\"rules\":{\"@id\":\"urn:x:p\"}}",
        "{\"@context\":{\"key\":\"@id\"},\"hasPolicy\":{\"key\":\"urn:x:p\"}}",
        "{\"@context\":{\"hasPolicy\":{\"@container\":\"@id\"}},\"hasPolicy\":{\"urn:x:p\":{}}}",
        "{\"@context\":[{},\"https://x.example/terms\"],\"rules\":{\"@id\":\"urn:x:p\"}}",
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct found found = {.count = 0};
        assert_false(fc_policy_id_scan(fc_span_str(cases[i]), note, &found));
    }
}

/* Content may be anything: nothing is read behind its end, as sanitizers see. */
static void whatever_is_cut_off(void **state)
{
    static const char document[] = "{\"jws\":\"eyJ..\",\"hasPolicy\" : [{\"@id\" : "
                                   "\"urn:x:p\"},{\"a\":\"\\\"\"}],\"policy\":1}";
    (void)state;
    for (size_t len = 1; len < sizeof document; len++) {
        struct found found = {.count = 0};
        char *copy = malloc(len);
        assert_non_null(copy);
        memcpy(copy, document, len);
        bool plain = fc_policy_id_scan(fc_span(copy, len), note, &found);
        bool whole = len >= (size_t)(strstr(document, "urn:x:p") + 7 - document);
        assert_int_equal(plain && has(&found, "urn:x:p"), whole);
        free(copy);
    }
}

int main(void)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(names_are_found),
        cmocka_unit_test(others_are_not),
        cmocka_unit_test(hidden_names_are_told),
        cmocka_unit_test(whatever_is_cut_off),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
