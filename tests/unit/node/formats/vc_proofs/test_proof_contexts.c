/* Verdicts on proofs whose contexts are approximated, missing or supplied by the operator. The
 * documents are signed vectors in which the inline context is replaced. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "node/formats/vc_proofs/proofs.h"
#include "store/rdf/contexts/operator_folder.h"
#include "tests/support/tempdir.h"

#define SIGNED_TERMS "{\"@vocab\": \"https://provider.example/terms#\"}"
#define GAIA_X       "\"https://w3id.org/gaia-x/2411#\""
#define UNKNOWN      "\"https://w3id.org/gaia-x/9999\""

static const char *const rdf_proofs[] = {"statements, Ed25519", "statements, P-256"};

static char *replaced(const char *text, const char *old, const char *new)
{
    char *result = nullptr;
    const char *at = strstr(text, old);
    assert_non_null(at);
    assert_true(asprintf(&result, "%.*s%s%s", (int)(at - text), text, new, at + strlen(old)) > 0);
    return result;
}

/* The verdict on a vector with other contexts, and with `city` in place of the signed "Gent". */
static struct fc_credential verdict(const char *name, const char *contexts, const char *city)
{
    json_t *vectors = json_load_file(FEDCAT_SOURCE_DIR "/tests/vectors/integrity.json", 0, nullptr);
    const json_t *cases = json_object_get(vectors, "cases");
    const struct fc_credential_resolver resolver = {.proofs = fc_proofs_check_found};
    struct fc_credential out = {};
    for (size_t i = 0; i < json_array_size(cases); i++) {
        const json_t *one = json_array_get(cases, i);
        if (strcmp(json_string_value(json_object_get(one, "name")), name) != 0)
            continue;
        const char *original = json_string_value(json_object_get(one, "document"));
        char *with_contexts = replaced(original, SIGNED_TERMS, contexts);
        char *document = replaced(with_contexts, "Gent", city);
        assert_int_equal(fc_credential_check(fc_span_str(document), &resolver, 0, &out), FC_OK);
        free(document);
        free(with_contexts);
    }
    json_decref(vectors);
    assert_int_not_equal(out.state, FC_CREDENTIAL_UNSIGNED);
    return out;
}

static void expect(const char *contexts, const char *city, enum fc_credential_state state,
                   enum fc_credential_code code)
{
    for (size_t i = 0; i < sizeof rdf_proofs / sizeof rdf_proofs[0]; i++) {
        const struct fc_credential out = verdict(rdf_proofs[i], contexts, city);
        if (out.state != state || out.code != code) {
            fail_msg("%s with %s and %s: %s: %s", rdf_proofs[i], contexts, city,
                     fc_credential_state_name(out.state), out.why);
        }
    }
}

static void test_a_mismatch_is_wrong_only_with_exact_contexts(void **state)
{
    (void)state;
    expect(SIGNED_TERMS, "Genf", FC_CREDENTIAL_WRONG, FC_CREDENTIAL_BYTES_DIFFER);
    expect(GAIA_X, "Gent", FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_PROOF_APPROXIMATION);
    expect(GAIA_X "," SIGNED_TERMS, "Genf", FC_CREDENTIAL_NOT_VERIFIABLE,
           FC_CREDENTIAL_PROOF_APPROXIMATION);
    expect(UNKNOWN, "Gent", FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_PROOF_CONTEXT);
}

static void test_a_match_is_verified_with_an_approximation(void **state)
{
    (void)state;
    expect(GAIA_X "," SIGNED_TERMS, "Gent", FC_CREDENTIAL_VERIFIED, FC_CREDENTIAL_NO_CODE);
}

/* This approximation lacks the document's terms. Its URL is the longest of the Gaia-X ones. */
static void test_the_reason_names_the_context_and_the_remedy(void **state)
{
    (void)state;
#define LONG_URL                                                                                   \
    "https://registry.lab.gaia-x.eu//main/api/trusted-shape-registry/v1/shapes/jsonld/"            \
    "trustframework#"
    const struct fc_credential out = verdict(rdf_proofs[0], "\"" LONG_URL "\"", "Gent");
    assert_string_equal(out.why, "its proof depends on the context " LONG_URL
                                 ", of which this node has only an approximation: put the exact "
                                 "context in the node's contexts folder");
}

static void test_proofs_over_json_do_not_depend_on_contexts(void **state)
{
    (void)state;
    assert_int_equal(verdict("JSON and statements", GAIA_X "," SIGNED_TERMS, "Genf").state,
                     FC_CREDENTIAL_WRONG);
}

static void supply(const char *folder, const char *name, const char *text)
{
    char path[512];
    (void)snprintf(path, sizeof path, "%s/%s", folder, name);
    for (char *slash = strchr(path + strlen(folder) + 1, '/'); slash;
         slash = strchr(slash + 1, '/')) {
        *slash = '\0';
        (void)mkdir(path, 0700);
        *slash = '/';
    }
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    assert_true(fputs(text, file) >= 0);
    assert_int_equal(fclose(file), 0);
    assert_int_equal(fc_contexts_snapshot_take(folder), FC_OK);
}

static void test_supplied_contexts_give_a_definite_result(void **state)
{
    (void)state;
    char *folder = tempdir_create();
    supply(folder, "w3id.org/gaia-x/2411", "{\"@context\":" SIGNED_TERMS "}");
    supply(folder, "w3id.org/gaia-x/9999.jsonld",
           "\xEF\xBB\xBF{\"@context\":" SIGNED_TERMS "}\r\n");
    supply(folder, "www.w3.org/ns/credentials/v2", "{\"@context\":{}}"); /* never used */
    expect(GAIA_X, "Gent", FC_CREDENTIAL_VERIFIED, FC_CREDENTIAL_NO_CODE);
    expect(GAIA_X, "Genf", FC_CREDENTIAL_WRONG, FC_CREDENTIAL_BYTES_DIFFER);
    expect(UNKNOWN, "Gent", FC_CREDENTIAL_VERIFIED, FC_CREDENTIAL_NO_CODE);

    static const char *const broken[] = {"<html>Gaia-X</html>", "{}", ""};
    for (size_t i = 0; i < sizeof broken / sizeof broken[0]; i++) {
        supply(folder, "w3id.org/gaia-x/2411", broken[i]);
        expect(GAIA_X, "Gent", FC_CREDENTIAL_NOT_VERIFIABLE, FC_CREDENTIAL_PROOF_CONTEXT_FILE);
    }
    assert_int_equal(fc_contexts_snapshot_take(nullptr), FC_OK);
    tempdir_destroy(folder);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_mismatch_is_wrong_only_with_exact_contexts),
        cmocka_unit_test(test_a_match_is_verified_with_an_approximation),
        cmocka_unit_test(test_the_reason_names_the_context_and_the_remedy),
        cmocka_unit_test(test_proofs_over_json_do_not_depend_on_contexts),
        cmocka_unit_test(test_supplied_contexts_give_a_definite_result),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
