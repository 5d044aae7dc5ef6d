/* A node stores no bytes that a stranger has attached to others' records. */
#include "tests/support/replica_case.h"

#include <string.h>

#include "tests/support/governance.h"

static const char text[] = "a stranger chose this";

/* Adds a stranger's valid signature, and one that is only text. */
static void pad(const struct fc_buf *genuine, struct fc_buf *out)
{
    const struct fc_record record = fc_test_parse(genuine);
    const struct fc_test_key stranger = fc_test_key("stranger", 0);
    struct fc_signature signatures[FC_SIGNATURES_MAX] = {
        {.signer = stranger.pub, .sig = fc_sign(&stranger.secret, &record.hash)},
        {.signer = fc_test_key("stranger", 1).pub}};
    memcpy(signatures[1].sig.b, text, sizeof text);
    for (uint32_t i = 0; i < record.signature_count; i++)
        fc_record_signature(&record, i, &signatures[2 + i]);
    assert_ok(
        fc_record_write(record.type, record.body, signatures, record.signature_count + 2, out));
}

static void expect_held(struct fc_test_case *test, const struct fc_buf *genuine)
{
    const struct fc_hash hash = fc_test_parse(genuine).hash;
    fc_test_node_reopen(&test->a);
    const struct fc_held *held = fc_ledger_find(fc_replica_ledger(test->a.replica), &hash);
    assert_non_null(held);
    assert_true(fc_span_eq(held->record.bytes, fc_buf_span(genuine)));
}

static void add_padded(struct fc_test_case *test, const struct fc_buf *genuine)
{
    struct fc_buf padded = {};
    pad(genuine, &padded);
    assert_ok(fc_test_add(&test->a, &padded));
    expect_held(test, genuine);
    fc_buf_finish(&padded);
}

static void test_attached_signatures_are_not_stored(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_buf rule = {};
    add_padded(test, &test->other.certificate_record);
    fc_test_recover(&test->acme, 1, 0);
    add_padded(test, &test->acme.certificate_record);
    fc_test_privacy_rule(&test->fed, true, 1, &rule);
    add_padded(test, &rule);
    fc_test_rotate(&test->fed, "next", 3, nullptr, 0);
    add_padded(test, &test->fed.charter_record);
    fc_buf_finish(&rule);
}

static void test_nor_are_those_inside_evidence(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_test_federation one = fc_test_successor(&test->fed, "one", nullptr);
    struct fc_test_federation two = fc_test_successor(&test->fed, "two", nullptr);
    struct fc_buf padded = {}, evidence = {}, genuine = {};
    pad(&one.charter_record, &padded);
    fc_test_evidence(&test->fed, &padded, &two.charter_record, &evidence);
    fc_test_evidence(&test->fed, &one.charter_record, &two.charter_record, &genuine);
    assert_ok(fc_test_add(&test->a, &evidence));
    expect_held(test, &genuine);
    assert_int_equal(fc_test_add(&test->a, &evidence), FC_E_KNOWN);
    fc_buf_finish(&padded);
    fc_buf_finish(&evidence);
    fc_buf_finish(&genuine);
    fc_test_federation_finish(&one);
    fc_test_federation_finish(&two);
}

int main(void)
{
    static const struct CMUnitTest tests[] = {
        FC_TEST_BOTH(test_attached_signatures_are_not_stored),
        FC_TEST_BOTH(test_nor_are_those_inside_evidence),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
