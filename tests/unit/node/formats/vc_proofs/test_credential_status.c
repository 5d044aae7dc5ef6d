/* Whether credentials were taken back, by lists that others made: tests/vectors/credentials.json.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/formats/vc_proofs/credential_status.h"
#include "node/formats/vc_proofs/proofs.h"
#include "store/model/description/credential_status.h"
#include "store/model/description/document.h"

#define NOW_MS 1790000000000u /* 2026-09-21 */

static json_t *vectors;

static int load_vectors(void **state)
{
    (void)state;
    vectors = json_load_file(FEDCAT_SOURCE_DIR "/tests/vectors/credentials.json", 0, nullptr);
    return vectors ? 0 : -1;
}

static int free_vectors(void **state)
{
    (void)state;
    json_decref(vectors);
    return 0;
}

/* Somebody answers for alpha.example, nobody for the others. */
static enum fc_err find_did(void *ctx, const char *did, struct fc_buf *out,
                            struct fc_credential_source *source)
{
    const char *document = json_string_value(json_object_get(ctx, did));
    source->vouched = strcmp(did, "did:web:alpha.example") == 0;
    if (!document)
        return FC_E_MISSING;
    fc_buf_append(out, document, strlen(document));
    return fc_buf_check(out);
}

static unsigned asked;

static enum fc_err find_lists(void *ctx, const char *key,
                              enum fc_err (*each)(void *to, struct fc_span document), void *to)
{
    const json_t *list;
    size_t i;
    asked++;
    json_array_foreach(json_object_get(ctx, key), i, list)
    {
        enum fc_err err = each(to, fc_span_str(json_string_value(list)));
        if (err != FC_OK)
            return err;
    }
    return FC_OK;
}

static bool same(const char *a, const char *b)
{
    return a && b ? strcmp(a, b) == 0 : a == b;
}

static void lists_of_others(void **state)
{
    const struct fc_credential_resolver resolver = {json_object_get(vectors, "documents"), find_did,
                                                    fc_proofs_check_found};
    const struct fc_standing_source source = {json_object_get(vectors, "lists"), find_lists,
                                              &resolver, NOW_MS};
    const json_t *one;
    size_t i;
    (void)state;
    json_array_foreach(json_object_get(vectors, "revocations"), i, one)
    {
        struct fc_credential out;
        const char *name = json_string_value(json_object_get(one, "name"));
        struct fc_span document = fc_span_str(json_string_value(json_object_get(one, "document")));
        assert_int_equal(fc_credential_check(document, &resolver, NOW_MS, &out), FC_OK);
        if (out.state != FC_CREDENTIAL_VERIFIED)
            fail_msg("%s: %s", name, out.why);
        assert_int_equal(fc_standing_check(&source, document, &out), FC_OK);
        const char *says = fc_standing_state_name(out.standing.state);
        const char *gap = fc_standing_gap_name(out.standing.gap);
        if (!same(says, json_string_value(json_object_get(one, "state"))) ||
            !same(gap, json_string_value(json_object_get(one, "gap"))))
            fail_msg("%s: %s, %s", name, says ? says : "nothing", gap ? gap : "no gap");
        assert_int_equal(out.standing.list[0] != '\0', says != nullptr);
    }
    assert_true(i > 20);
}

/* Nobody who publishes a DID document and a list of his own takes back what others signed. */
static void strangers_do_not_count(void **state)
{
    const struct fc_credential_resolver resolver = {json_object_get(vectors, "documents"), find_did,
                                                    fc_proofs_check_found};
    const struct fc_standing_source source = {json_object_get(vectors, "lists"), find_lists,
                                              &resolver, NOW_MS};
    struct fc_document_fact fact = {.field = FC_FIELD_STATUS};
    struct fc_credential out = {.state = FC_CREDENTIAL_NOT_VERIFIABLE};
    char text[] = "revocation 1 https://alpha.example/status/not-vouched did:web:one.example";
    struct fc_standing_lists *lists = fc_standing_create(&source);
    (void)state;
    fact.text = text;
    asked = 0;
    for (int i = 0; i < 3; i++) {
        assert_int_equal(fc_standing_judge(lists, &fact, 1, &out), FC_OK);
        assert_int_equal(out.standing.state, FC_STANDING_UNKNOWN);
        assert_int_equal(out.standing.gap, FC_STANDING_UNVOUCHED);
    }
    assert_int_equal(asked, 1); /* it is remembered */
    /* nor by calling his key what that of the document is called */
    out.state = FC_CREDENTIAL_VERIFIED;
    snprintf(out.issuer, sizeof out.issuer, "did:web:one.example");
    snprintf(out.key_id, sizeof out.key_id, "did:web:one.example#k");
    out.key = fc_sha256(fc_span_str("another"));
    assert_int_equal(fc_standing_judge(lists, &fact, 1, &out), FC_OK);
    assert_int_equal(out.standing.gap, FC_STANDING_UNVOUCHED);
    fc_standing_destroy(lists);
}

static enum fc_err fail_to_read(void *ctx, const char *key,
                                enum fc_err (*each)(void *to, struct fc_span document), void *to)
{
    (void)ctx;
    (void)key;
    (void)each;
    (void)to;
    return FC_E_IO;
}

static void a_failed_lookup_is_not_cached(void **state)
{
    const struct fc_credential_resolver resolver = {nullptr, find_did, fc_proofs_check_found};
    const struct fc_standing_source source = {nullptr, fail_to_read, &resolver, NOW_MS};
    char text[] = "revocation 1 https://alpha.example/status/1 did:web:alpha.example";
    const struct fc_document_fact fact = {.field = FC_FIELD_STATUS, .text = text};
    struct fc_credential out = {.state = FC_CREDENTIAL_NOT_VERIFIABLE};
    struct fc_standing_lists *lists = fc_standing_create(&source);
    (void)state;
    for (int i = 0; i < 2; i++)
        assert_int_equal(fc_standing_judge(lists, &fact, 1, &out), FC_E_IO);
    fc_standing_destroy(lists);
}

/* However many documents an answer shows, each one's list is looked up. */
static void every_document_has_its_own_limit(void **state)
{
    enum { DOCUMENTS = 600 };
    const struct fc_standing_source source = {json_object_get(vectors, "lists"), find_lists,
                                              nullptr, NOW_MS};
    struct fc_standing_lists *lists = fc_standing_create(&source);
    struct fc_credential out = {.state = FC_CREDENTIAL_UNSIGNED};
    char text[100], incomplete[] = FC_STATUS_INCOMPLETE;
    const struct fc_document_fact facts[] = {{.field = FC_FIELD_STATUS, .text = text},
                                             {.field = FC_FIELD_STATUS, .text = incomplete}};
    (void)state;
    asked = 0;
    for (int i = 0; i < DOCUMENTS; i++) {
        snprintf(text, sizeof text, "revocation 1 https://alpha.example/%d did:web:a.example", i);
        assert_int_equal(fc_standing_judge(lists, facts, 1, &out), FC_OK);
        assert_int_equal(out.standing.gap, FC_STANDING_MISSING);
    }
    assert_int_equal(asked, DOCUMENTS);
    assert_int_equal(fc_standing_judge(lists, facts, 2, &out), FC_OK);
    assert_int_equal(out.standing.gap, FC_STANDING_MANY);
    fc_standing_destroy(lists);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(lists_of_others),
        cmocka_unit_test(strangers_do_not_count),
        cmocka_unit_test(a_failed_lookup_is_not_cached),
        cmocka_unit_test(every_document_has_its_own_limit),
    };
    return cmocka_run_group_tests(tests, load_vectors, free_vectors);
}
