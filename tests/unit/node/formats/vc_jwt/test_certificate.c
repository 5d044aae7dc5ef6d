/* Certificates beside signatures, made by others: tests/vectors/credentials.json. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <jansson.h>
#include <string.h>

#include "node/formats/vc_jwt/certificate.h"

#define NOW_MS 1790000000000u /* 2026-09-21 */

static enum fc_err from_vectors(void *ctx, const char *did, struct fc_buf *out,
                                struct fc_credential_source *source)
{
    const char *document = json_string_value(json_object_get(ctx, did));
    (void)source;
    if (!document)
        return FC_E_MISSING;
    fc_buf_append(out, document, strlen(document));
    return fc_buf_check(out);
}

static struct fc_roots *load_roots(const json_t *files)
{
    struct fc_roots *roots = nullptr;
    const json_t *file;
    size_t i;
    if (json_array_size(files) > 0)
        assert_int_equal(fc_roots_create(&roots), FC_OK);
    json_array_foreach(files, i, file)
        assert_int_equal(fc_roots_add(roots, fc_span_str(json_string_value(file))), FC_OK);
    return roots;
}

static void check_subjects(const char *name, const json_t *wanted, const struct fc_chain *chain)
{
    if (json_array_size(wanted) != chain->count)
        fail_msg("%s: %u certificates", name, chain->count);
    for (uint32_t i = 0; i < chain->count; i++)
        assert_string_equal(chain->subjects[i], json_string_value(json_array_get(wanted, i)));
}

static void chains_of_others(void **state)
{
    json_t *vectors =
        json_load_file(FEDCAT_SOURCE_DIR "/tests/vectors/credentials.json", 0, nullptr);
    const json_t *one;
    size_t i;
    (void)state;
    json_array_foreach(json_object_get(vectors, "chains"), i, one)
    {
        const char *name = json_string_value(json_object_get(one, "name"));
        const char *address = json_string_value(json_object_get(one, "address"));
        struct fc_roots *roots = load_roots(json_object_get(one, "roots"));
        struct fc_credential_resolver resolver = {json_object_get(vectors, "documents"),
                                                  from_vectors, nullptr, roots, NOW_MS};
        struct fc_span document = fc_span_str(json_string_value(json_object_get(one, "document")));
        struct fc_credential out;
        assert_int_equal(fc_credential_check(document, &resolver, NOW_MS, &out), FC_OK);
        assert_int_equal(out.state, FC_CREDENTIAL_VERIFIED); /* whatever certificates say */
        const char *says = fc_chain_state_name(out.chain.state);
        if (!says || strcmp(says, json_string_value(json_object_get(one, "state"))) != 0)
            fail_msg("%s: %s", name, says ? says : "nothing");
        check_subjects(name, json_object_get(one, "subjects"), &out.chain);
        assert_string_equal(out.chain.address, address ? address : "");
        fc_roots_destroy(roots);
    }
    assert_true(i > 10);
    json_decref(vectors);
}

static void files_without_certificates(void **state)
{
    static const char *const none[] = {
        "", "hello", "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"};
    struct fc_roots *roots;
    (void)state;
    assert_int_equal(fc_roots_create(&roots), FC_OK);
    for (size_t i = 0; i < sizeof none / sizeof none[0]; i++)
        assert_int_equal(fc_roots_add(roots, fc_span_str(none[i])), FC_E_FORMAT);
    fc_roots_destroy(roots);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(chains_of_others),
        cmocka_unit_test(files_without_certificates),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
