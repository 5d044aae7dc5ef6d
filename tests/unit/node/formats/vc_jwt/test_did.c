/* Which keys of a DID document may sign credentials. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>

#include "node/formats/vc_jwt/did.h"

static enum fc_err find_key(const char *relationships, enum fc_did_use use)
{
    char document[600];
    struct fc_did_key key;
    (void)snprintf(document, sizeof document,
                   "{\"id\":\"did:web:a.example\",%s,\"verificationMethod\":[{\"id\":\"#one\","
                   "\"publicKeyJwk\":{\"kty\":\"OKP\",\"crv\":\"Ed25519\",\"x\":"
                   "\"11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo\"}},{\"id\":\"#two\"}]}",
                   relationships);
    const enum fc_err err =
        fc_did_document_key(fc_span_str(document), "did:web:a.example", "#one", use, &key);
    fc_did_key_finish(&key);
    return err;
}

/* EDC's documents cannot have an assertionMethod. */
static void without_assertion_method_a_key_of_no_other_purpose_signs(void **state)
{
    (void)state;
    assert_int_equal(find_key("\"authentication\":[]", FC_DID_ASSERTION), FC_OK);
    assert_int_equal(find_key("\"authentication\":[]", FC_DID_AUTHENTICATION), FC_E_DENIED);
    assert_int_equal(find_key("\"authentication\":[\"#one\"]", FC_DID_ASSERTION), FC_E_ARG);
    assert_int_equal(find_key("\"keyAgreement\":[\"#one\"]", FC_DID_PRESENTATION), FC_E_ARG);
}

static void with_assertion_method_only_its_keys_sign(void **state)
{
    (void)state;
    assert_int_equal(find_key("\"assertionMethod\":[\"#one\"]", FC_DID_ASSERTION), FC_OK);
    assert_int_equal(find_key("\"assertionMethod\":[\"#two\"]", FC_DID_ASSERTION), FC_E_DENIED);
    assert_int_equal(find_key("\"assertionMethod\":[]", FC_DID_ASSERTION), FC_E_DENIED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(without_assertion_method_a_key_of_no_other_purpose_signs),
        cmocka_unit_test(with_assertion_method_only_its_keys_sign),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
