/* Proofs that others made, over JSON and over statements, and what is said of each:
 * tests/vectors/integrity.json. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/formats/vc_proofs/proofs.h"
#include "tests/support/data.h"

static json_t *load_tagus(const char *name)
{
    json_t *file = json_load_file(data_path("gaia-x/tagus/%s", name), 0, nullptr);
    assert_non_null(file);
    return file;
}

static const char *text(const json_t *of, const char *name)
{
    return json_string_value(json_object_get(of, name));
}

static enum fc_err from_vectors(void *ctx, const char *did, struct fc_buf *out,
                                struct fc_credential_source *source)
{
    const char *document = text(ctx, did);
    if (!document)
        return FC_E_MISSING;
    snprintf(source->text, sizeof source->text, "vectors");
    fc_buf_append(out, document, strlen(document));
    return fc_buf_check(out);
}

static void compare(const json_t *one, const char *field, const char *is)
{
    const char *wanted = text(one, field);
    if (wanted && strcmp(wanted, is ? is : "") != 0)
        fail_msg("%s: %s is \"%s\", not \"%s\"", text(one, "name"), field, is ? is : "", wanted);
}

/* The same as part of what a document may bear: alone, and in a presentation that nobody signed. */
static void check_found(const json_t *one, const struct fc_credential_resolver *resolver)
{
    static const char before[] = "{\"verifiableCredential\": [ ";
    const char *document = text(one, "document");
    struct fc_credential out;
    struct fc_buf wrapped = {};
    assert_int_equal(fc_credential_check(fc_span_str(document), resolver, 0, &out), FC_OK);
    compare(one, "state", fc_credential_state_name(out.state));
    compare(one, "code", fc_credential_code_name(out.code));
    if (out.state == FC_CREDENTIAL_UNSIGNED)
        return;
    fc_buf_append(&wrapped, before, strlen(before));
    fc_buf_append(&wrapped, document, strlen(document));
    fc_buf_append(&wrapped, " ]}", 3);
    assert_int_equal(fc_credential_check(fc_buf_span(&wrapped), resolver, 0, &out), FC_OK);
    compare(one, "state", fc_credential_state_name(out.state));
    compare(one, "code", fc_credential_code_name(out.code));
    fc_buf_finish(&wrapped);
}

static void check(const json_t *one, const struct fc_credential_resolver *resolver)
{
    struct fc_credential_asked asked = {text(one, "domain"), text(one, "challenge")};
    const json_t *until = json_object_get(one, "valid_until_ms");
    struct fc_credential out;
    assert_int_equal(fc_proofs_check(fc_span_str(text(one, "document")), &asked, resolver, &out),
                     FC_OK);
    compare(one, "state", fc_credential_state_name(out.state));
    compare(one, "code", fc_credential_code_name(out.code));
    compare(one, "about", out.about[0]);
    compare(one, "issuer", out.issuer);
    compare(one, "algorithm", out.algorithm);
    compare(one, "key_id", out.key_id);
    assert_int_equal(out.state == FC_CREDENTIAL_VERIFIED, !text(one, "code"));
    assert_int_equal(out.valid_until_ms, json_integer_value(until));
}

static void proofs_of_others(void **state)
{
    json_t *vectors = json_load_file(FEDCAT_SOURCE_DIR "/tests/vectors/integrity.json", 0, nullptr);
    struct fc_credential_resolver resolver = {json_object_get(vectors, "documents"), from_vectors,
                                              fc_proofs_check_found};
    json_t *one;
    size_t i;
    (void)state;
    json_array_foreach(json_object_get(vectors, "cases"), i, one)
    {
        check(one, &resolver);
        if (!text(one, "domain") && !text(one, "challenge"))
            check_found(one, &resolver);
    }
    assert_true(i > 50);
    json_decref(vectors);
}

/* Gaia-X's variant signs only the document, so anyone can add these members to an old proof. */
static void unsigned_challenges_are_refused(void **state)
{
    json_t *vectors = json_load_file(FEDCAT_SOURCE_DIR "/tests/vectors/integrity.json", 0, nullptr);
    struct fc_credential_resolver resolver = {json_object_get(vectors, "documents"), from_vectors,
                                              nullptr};
    const json_t *cases = json_object_get(vectors, "cases");
    size_t at = 0;
    (void)state;
    while (strcmp(text(json_array_get(cases, at), "name"), "Tagus, the document's hash alone") != 0)
        at++;
    json_t *document = json_loads(text(json_array_get(cases, at), "document"), 0, nullptr);
    json_object_update_new(json_object_get(document, "proof"),
                           json_pack("{s:s,s:s}", "domain", "d", "challenge", "c"));
    char *edited = json_dumps(document, 0);

    const struct fc_credential_asked requests[] = {
        {nullptr, nullptr}, {"d", nullptr}, {nullptr, "c"}};
    for (size_t i = 0; i < sizeof requests / sizeof *requests; i++) {
        struct fc_credential out;
        assert_int_equal(fc_proofs_check(fc_span_str(edited), &requests[i], &resolver, &out),
                         FC_OK);
        assert_int_equal(out.state, i == 0 ? FC_CREDENTIAL_VERIFIED : FC_CREDENTIAL_WRONG);
    }
    free(edited);
    json_decref(document);
    json_decref(vectors);
}

/* A clearing house's own credential of 2022, with the DID document it had. */
static void clearing_house(void **state)
{
    json_t *file = load_tagus("ovh-participantOVH.json");
    json_t *did = load_tagus("ovh-did.json");
    (void)state;
    char *credential = json_dumps(json_object_get(file, "complianceCredential"), 0);
    char *document = json_dumps(did, 0);
    json_t *documents = json_pack("{s:s}", "did:web:compliance.gaia-x.eu", document);
    struct fc_credential_resolver resolver = {documents, from_vectors, nullptr};
    struct fc_credential out;
    assert_int_equal(fc_proofs_check(fc_span_str(credential), nullptr, &resolver, &out), FC_OK);
    assert_string_equal(out.why, "its proof covers only its \"hash\"");
    assert_int_equal(out.state, FC_CREDENTIAL_NOT_VERIFIABLE);
    assert_string_equal(out.algorithm, "PS256");
    free(credential);
    free(document);
    json_decref(documents);
    json_decref(file);
    json_decref(did);
}

/* What it signed for others then: all but the type, which means nothing under the contexts that
 * there were. The signature is right, and not the issuer's. */
static void self_descriptions(void **state)
{
    static const char *const files[] = {"ovh-participantOVH.json", "ovh-serviceManagedK8sOVH.json"};
    json_t *did = load_tagus("ovh-did.json");
    char *document = json_dumps(did, 0);
    json_t *documents = json_pack("{s:s}", "did:web:compliance.gaia-x.eu", document);
    struct fc_credential_resolver resolver = {documents, from_vectors, nullptr};
    (void)state;
    for (size_t i = 0; i < 2; i++) {
        struct fc_credential out;
        json_t *file = load_tagus(files[i]);
        json_t *credential = json_object_get(file, "selfDescriptionCredential");
        char *whole = json_dumps(credential, 0);
        assert_int_equal(fc_proofs_check(fc_span_str(whole), nullptr, &resolver, &out), FC_OK);
        assert_int_equal(out.code, FC_CREDENTIAL_PROOF_APPROXIMATION);
        json_array_remove(json_object_get(credential, "type"), 1);
        char *covered = json_dumps(credential, 0);
        assert_int_equal(fc_proofs_check(fc_span_str(covered), nullptr, &resolver, &out), FC_OK);
        assert_int_equal(out.code, FC_CREDENTIAL_SIGNER_NOT_ISSUER);
        json_object_set_new(credential, "issuanceDate", json_string("2022-09-24T23:23:23.235Z"));
        char *changed = json_dumps(credential, 0);
        assert_int_equal(fc_proofs_check(fc_span_str(changed), nullptr, &resolver, &out), FC_OK);
        assert_int_equal(out.code, FC_CREDENTIAL_PROOF_APPROXIMATION);
        assert_string_equal(out.about[0], "https://registry.gaia-x.eu/v2206/api/shape");
        free(whole);
        free(covered);
        free(changed);
        json_decref(file);
    }
    free(document);
    json_decref(documents);
    json_decref(did);
}

/* Any DID's document, with the clearing house's key under all names that Gaia-X's services use. */
static enum fc_err from_anyone(void *ctx, const char *did, struct fc_buf *out,
                               struct fc_credential_source *source)
{
    static const char *const names[] = {"X509-JWK2020", "JWK2020", "JWK2020-RSA"};
    json_t *methods = json_array(), *assertions = json_array();
    (void)source;
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        json_array_append_new(assertions, json_sprintf("#%s", names[i]));
        json_array_append_new(methods, json_pack("{s:o, s:O}", "id", json_sprintf("#%s", names[i]),
                                                 "publicKeyJwk", (json_t *)ctx));
    }
    json_t *document = json_pack("{s:s, s:o, s:o}", "id", did, "verificationMethod", methods,
                                 "assertionMethod", assertions);
    char *written = json_dumps(document, 0);
    fc_buf_append(out, written, strlen(written));
    free(written);
    json_decref(document);
    return fc_buf_check(out);
}

/* What the services of Tagus signed can be judged to the end: all of it means something under the
 * contexts that are held. The notary had the clearing house's key, participants had another. */
static void credentials_of_tagus(void **state)
{
    static const char *const files[] = {"participant-vp.json", "service-offering-vp.json",
                                        "service-offering-and-ressources-vp.json"};
    json_t *did = load_tagus("ovh-did.json"), *credential;
    const json_t *method = json_array_get(json_object_get(did, "verificationMethod"), 0);
    struct fc_credential_resolver resolver = {json_object_get(method, "publicKeyJwk"), from_anyone,
                                              nullptr};
    size_t count = 0, verified = 0, i;
    (void)state;
    for (size_t k = 0; k < sizeof files / sizeof files[0]; k++) {
        json_t *file = load_tagus(files[k]);
        json_array_foreach(json_object_get(file, "verifiableCredential"), i, credential)
        {
            struct fc_credential out;
            char *written = json_dumps(credential, 0);
            assert_int_equal(fc_proofs_check(fc_span_str(written), nullptr, &resolver, &out),
                             FC_OK);
            bool notary = strstr(out.key_id, ":registration.lab.gaia-x.eu:") != nullptr;
            if (out.code != (notary ? FC_CREDENTIAL_NO_CODE : FC_CREDENTIAL_BYTES_DIFFER))
                fail_msg("%s, %zu: %s", files[k], i, out.why);
            verified += notary;
            free(written);
            count++;
        }
        json_decref(file);
    }
    assert_int_equal(count, 11);
    assert_int_equal(verified, 3);
    json_decref(did);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(proofs_of_others), cmocka_unit_test(unsigned_challenges_are_refused),
        cmocka_unit_test(clearing_house), cmocka_unit_test(self_descriptions),
        cmocka_unit_test(credentials_of_tagus)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
