#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>
#include <sodium.h>

#include "node/formats/vc_jwt/credential.h"
#include "node/formats/vc_jwt/data_model.h"
#include "store/util/json/base64.h"

#define V2               "'https://www.w3.org/ns/credentials/v2'"
#define V1               "'https://www.w3.org/2018/credentials/v1'"
#define TYPED            "'type':'VerifiableCredential',"
#define ISSUED           "'issuer':'did:example:a',"
#define SUBJECT          "'credentialSubject':{'id':'did:example:b'}"
#define CREDENTIAL(more) "{'@context':[" V2 "]," TYPED ISSUED SUBJECT more "}"
#define PRESENTATION(context, more)                                                                \
    "{'@context':[" context "],'type':'VerifiablePresentation'" more "}"

struct found {
    char pointers[512];
    unsigned line;
};

static void collect(void *ctx, const struct fc_data_model_problem *problem)
{
    struct found *found = ctx;
    size_t len = strlen(found->pointers);
    snprintf(found->pointers + len, sizeof found->pointers - len, "%s%s", len ? " " : "",
             problem->pointer);
    found->line = problem->line;
}

/* Appends JSON that is written with single quotes. */
static void put_json(struct fc_buf *out, const char *text)
{
    for (; *text; text++)
        fc_buf_append(out, *text == '\'' ? "\"" : text, 1);
}

static void put_encoded(struct fc_buf *out, const char *json)
{
    struct fc_buf text = {};
    put_json(&text, json);
    fc_base64url_encode(fc_buf_span(&text), out);
    fc_buf_finish(&text);
}

static struct found check(const char *json)
{
    struct found found = {};
    struct fc_buf text = {};
    put_json(&text, json);
    assert_int_equal(fc_data_model_check(fc_buf_span(&text), collect, &found), FC_OK);
    fc_buf_finish(&text);
    return found;
}

static const struct {
    const char *json, *pointers;
} documents[] = {
    {CREDENTIAL(""), ""},
    {CREDENTIAL(",'id':'urn:uuid:1','name':[{'@value':'x','@language':'en'},'y']"), ""},
    {CREDENTIAL(",'validFrom':'1950-01-01T00:00:00Z','validUntil':'2026-03-01T12:00Z'"), ""},
    {CREDENTIAL(",'evidence':{'gx:evidenceOf':'gx:VatID'}"), ""},
    {CREDENTIAL(",'id':null"), "/id"},
    {CREDENTIAL(",'id':['urn:a:1','urn:a:2']"), "/id"},
    {CREDENTIAL(",'id':'not a URL'"), "/id"},
    {CREDENTIAL(",'name':{'@value':'x','url':'urn:a:1'}"), "/name"},
    {CREDENTIAL(",'validFrom':'last Monday'"), "/validFrom"},
    {CREDENTIAL(",'validFrom':'2027-01-01T00:00:00Z','validUntil':'2026-01-01T00:00:00Z'"),
     "/validUntil"},
    {CREDENTIAL(",'evidence':{},'termsOfUse':[{'type':'T'},{}],'refreshService':'x'"),
     "/evidence/type /refreshService /termsOfUse/1/type"},
    {CREDENTIAL(",'credentialSchema':{'type':'JsonSchema'}"), "/credentialSchema/id"},
    {CREDENTIAL(",'credentialStatus':{'type':2}"), "/credentialStatus/type"},
    {CREDENTIAL(",'proof':{'proofValue':'z1'}"), "/proof/type"},
    {"{" TYPED ISSUED SUBJECT "}", "/@context"},
    {"{'@context':[{}," V2 "]," TYPED ISSUED SUBJECT "}", "/@context"},
    {"{'@context':[" V2 ",7]," TYPED ISSUED SUBJECT "}", "/@context"},
    {"{'@context':[" V2 ",{'VerifiableCredential':'urn:a:1'}]," TYPED ISSUED SUBJECT "}",
     "/@context"},
    {"{'@context':[" V2 ",{'@vocab':null}],'type':['VerifiableCredential','T']," ISSUED SUBJECT "}",
     "/@context"},
    {"{'@context':[" V2 ",{'a':'urn:a:'}],'type':['VerifiableCredential','T']," ISSUED SUBJECT "}",
     ""},
    {"{'@context':[" V2 ",'https://unknown.example/',{'a':'b'}]," TYPED ISSUED SUBJECT "}", ""},
    {"{'@context':" V2 ",'type':'Other'," ISSUED SUBJECT "}", "/type"},
    {"{'@context':" V2 "," TYPED SUBJECT "}", "/issuer"},
    {"{'@context':" V2 "," TYPED "'issuer':{'id':'someone'}," SUBJECT "}", "/issuer/id"},
    {"{'@context':" V2 "," TYPED ISSUED "'credentialSubject':[{'a':1},{}]}",
     "/credentialSubject/1"},
    {"{'@context':" V2 "," TYPED "'issuer':'did:example:a'}", "/credentialSubject"},
    {"{'@context':" V2 "}", "/type"},
    {PRESENTATION(V2, ",'verifiableCredential':[" CREDENTIAL("") "]"), ""},
    {PRESENTATION(V2, ",'verifiableCredential':[" CREDENTIAL(",'id':1") "]"),
     "/verifiableCredential/0/id"},
    {PRESENTATION(V2, ",'holder':{'name':'x'}"), "/holder/id"},
    {PRESENTATION(V2, ",'verifiableCredential':['a.b.c']"), "/verifiableCredential/0"},
    {PRESENTATION(V1, ",'verifiableCredential':['a.b.c']"), ""},
    {PRESENTATION(V2, ",'verifiableCredential':{'type':'EnvelopedVerifiableCredential'}"),
     "/verifiableCredential/id"},
    /* These are not W3C credentials. */
    {"{'@context':" V2 ",'type':'Dataset','title':'x','id':1}", ""},
    {"{'vct':'https://types.example/a','id':1}", ""},
    {"no JSON", ""},
};

static void each_requirement_is_checked(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof documents / sizeof documents[0]; i++) {
        struct found found = check(documents[i].json);
        if (strcmp(found.pointers, documents[i].pointers) != 0)
            fail_msg("%s: \"%s\", not \"%s\"", documents[i].json, found.pointers,
                     documents[i].pointers);
    }
}

static void a_problem_has_its_line(void **state)
{
    (void)state;
    assert_int_equal(check("\n" CREDENTIAL(",\n\n'id':1\n")).line, 4);
}

static void a_credential_in_an_envelope_is_checked(void **state)
{
    struct fc_buf text = {};
    struct found found = {};
    (void)state;
    put_json(&text, "{'@context':" V2 ",'type':'VerifiablePresentation','verifiableCredential':[\n"
                    "{'type':'EnvelopedVerifiableCredential','id':'data:application/vc+jwt,");
    put_encoded(&text, "{'alg':'EdDSA'}");
    put_json(&text, ".");
    put_encoded(&text, CREDENTIAL(",'id':1"));
    put_json(&text, ".AAAA'}]}");
    assert_int_equal(fc_data_model_check(fc_buf_span(&text), collect, &found), FC_OK);
    assert_string_equal(found.pointers, "/verifiableCredential/0/id");
    assert_int_equal(found.line, 2);
    fc_buf_finish(&text);
}

/* Signs a credential of version 1.1 whose issuer and subject are JWT claims, and verifies it. */
static struct fc_credential verify_signed(const char *more)
{
    static const uint8_t seed[32] = {1};
    uint8_t public_key[crypto_sign_PUBLICKEYBYTES], secret[crypto_sign_SECRETKEYBYTES];
    uint8_t signature[crypto_sign_BYTES];
    struct fc_buf x = {}, did = {}, token = {};
    struct fc_credential verdict;
    char json[1024];
    crypto_sign_seed_keypair(public_key, secret, seed);
    fc_base64url_encode(fc_span(public_key, sizeof public_key), &x);
    snprintf(json, sizeof json, "{'kty':'OKP','crv':'Ed25519','x':'%.*s'}", (int)x.len, x.data);
    put_encoded(&did, json);
    snprintf(json, sizeof json,
             "{'iss':'did:jwk:%.*s','sub':'did:example:b','vc':{'@context':[" V1 "]," TYPED
             "'credentialSubject':{}%s}}",
             (int)did.len, did.data, more);
    put_encoded(&token, "{'alg':'EdDSA'}");
    put_json(&token, ".");
    put_encoded(&token, json);
    crypto_sign_detached(signature, nullptr, token.data, token.len, secret);
    put_json(&token, ".");
    fc_base64url_encode(fc_span(signature, sizeof signature), &token);
    assert_int_equal(fc_credential_check(fc_buf_span(&token), nullptr, 0, &verdict), FC_OK);
    fc_buf_finish(&x);
    fc_buf_finish(&did);
    fc_buf_finish(&token);
    return verdict;
}

static void a_valid_signature_does_not_verify_a_malformed_credential(void **state)
{
    (void)state;
    assert_int_equal(verify_signed("").state, FC_CREDENTIAL_VERIFIED);
    struct fc_credential verdict = verify_signed(",'credentialStatus':{'id':'urn:a:1'}");
    assert_int_equal(verdict.state, FC_CREDENTIAL_WRONG);
    assert_int_equal(verdict.code, FC_CREDENTIAL_DATA_MODEL);
    assert_string_equal(verdict.about[0], "/credentialStatus/type");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_requirement_is_checked),
        cmocka_unit_test(a_problem_has_its_line),
        cmocka_unit_test(a_credential_in_an_envelope_is_checked),
        cmocka_unit_test(a_valid_signature_does_not_verify_a_malformed_credential),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
