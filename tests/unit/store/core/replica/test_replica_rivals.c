/* A decision that rival charters omit counts again during their dispute, but deletes nothing. */
#include "tests/support/replica_case.h"

#include "store/core/ledger/frozen.h"
#include "store/core/ledger/rules.h"
#include "store/core/rules/privacy.h"

/* Adds a successor of the first charter that carries the certificate and, if given, `decision`. */
static struct fc_hash add_rival(struct fc_test_case *test, const char *label,
                                const struct fc_buf *decision)
{
    struct fc_test_federation rival = test->fed;
    struct fc_hash carried[2] = {test->acme.certificate_hash};
    rival.charter_record = rival.carry_record = (struct fc_buf){};
    if (decision)
        carried[1] = fc_test_parse(decision).hash;
    fc_test_rotate(&rival, label, 3, carried, decision ? 2 : 1);
    assert_ok(fc_test_add(&test->a, &rival.charter_record));
    enum fc_err err = fc_test_add(&test->a, &rival.carry_record);
    assert_true(err == FC_OK || err == FC_E_KNOWN);
    struct fc_hash hash = rival.charter_hash;
    fc_test_federation_finish(&rival);
    return hash;
}

/* The decision arrives after a rotation that omits it, and then a rival appears. */
static void dispute(struct fc_test_case *test, const struct fc_buf *decision, bool rival_carries,
                    struct fc_hash *first)
{
    bool disputed;
    *first = add_rival(test, "left", nullptr);
    assert_ok(fc_test_add(&test->a, decision));
    add_rival(test, "right", rival_carries ? decision : nullptr);
    fc_ledger_charter(fc_replica_ledger(test->a.replica), &disputed);
    assert_true(disputed);
    assert_int_equal(fc_test_verify(&test->a, false), 0);
}

static void expect_kept_by_pin(struct fc_test_case *test, const struct fc_hash *charter)
{
    assert_ok(fc_replica_begin(test->a.replica));
    assert_ok(fc_replica_pin(test->a.replica, charter));
    assert_ok(fc_replica_commit(test->a.replica));
    fc_test_expect(&test->a, &test->acme.id, "urn:one", "{\"a\":1}");
    assert_int_equal(fc_test_verify(&test->a, false), 0);
}

static void revoke_and_pin(struct fc_test_case *test, enum fc_revocation_mode mode,
                           bool rival_carries)
{
    struct fc_buf revocation = {};
    struct fc_hash first;
    fc_test_publish_one(&test->a, &test->acme, "urn:one", "{\"a\":1}");
    fc_test_revocation(&test->acme, &test->fed, 0, mode, &revocation);
    dispute(test, &revocation, rival_carries, &first);
    assert_true(
        fc_frozen_awaits_pin(fc_replica_ledger(test->a.replica), &test->acme.certificate_hash));
    expect_kept_by_pin(test, &first);
    fc_buf_finish(&revocation);
}

static void test_a_removal_that_both_omit(void **state)
{
    revoke_and_pin(*state, FC_REVOKE_REMOVE, false);
}

static void test_a_removal_that_one_omits(void **state)
{
    revoke_and_pin(*state, FC_REVOKE_REMOVE, true);
}

static void test_a_freeze_that_both_omit(void **state)
{
    revoke_and_pin(*state, FC_REVOKE_FREEZE, false);
}

static void take_down(struct fc_test_case *test, bool rival_carries, struct fc_hash *first)
{
    struct fc_buf takedown = {}, hold = {};
    struct fc_content frame;
    struct fc_hash key = fc_key_hash(fc_span_str("urn:one"));
    fc_test_publish_one(&test->a, &test->acme, "urn:one", "{\"a\":1}");
    assert_ok(fc_replica_content_frame(test->a.replica, &test->acme.id, &key, &hold, &frame));
    struct fc_hash commitment = fc_commitment(frame.salt, fc_span_str("{\"a\":1}"));
    fc_test_takedown(&test->acme, &test->fed, &key, &commitment, &takedown);
    dispute(test, &takedown, rival_carries, first);
    fc_buf_finish(&takedown);
    fc_buf_finish(&hold);
}

static void test_a_takedown_that_both_omit(void **state)
{
    struct fc_hash first;
    take_down(*state, false, &first);
    expect_kept_by_pin(*state, &first);
}

static void test_a_takedown_that_one_carries_holds(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_hash first, key = fc_key_hash(fc_span_str("urn:one"));
    struct fc_buf content = {};
    take_down(test, true, &first);
    assert_int_equal(fc_replica_content(test->a.replica, &test->acme.id, &key, &content),
                     FC_E_WITHHELD);
    fc_buf_finish(&content);
}

static void sign_rule(struct fc_test_case *test, const struct fc_hash *participant, const char *key,
                      const char *tag, struct fc_buf *out)
{
    struct fc_buf body = {};
    const struct fc_takedown rule = {.federation = test->fed.id,
                                     .charter = test->fed.charter_hash,
                                     .participant = *participant,
                                     .key = fc_key_hash(fc_span_str(key)),
                                     .commitment = fc_rule_no_content(),
                                     .reason = fc_span_str(tag)};
    assert_ok(fc_takedown_body(&rule, &body));
    fc_test_sign(FC_RECORD_TAKEDOWN, &body, test->fed.governors, test->fed.governor_count, out);
    fc_buf_finish(&body);
}

static void test_a_block_that_both_omit(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_buf block = {};
    struct fc_hash first;
    fc_test_publish_one(&test->a, &test->acme, "urn:one", "{\"a\":1}");
    sign_rule(test, &test->acme.id, "urn:one", "[rule 1: block this key]", &block);
    dispute(test, &block, false, &first);
    expect_kept_by_pin(test, &first);
    fc_buf_finish(&block);
}

/* Suspending the lift would let the block delete what the pin of the first rival keeps. */
static void test_a_lift_that_both_omit_still_ends_a_block(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_buf block = {}, lift = {};
    sign_rule(test, &test->acme.id, "urn:one", "[rule 1: block this key]", &block);
    sign_rule(test, &test->acme.id, "urn:one", "[rule 2: lift the block]", &lift);
    assert_ok(fc_test_add(&test->a, &block));
    assert_ok(fc_test_add(&test->a, &lift));
    fc_test_publish_one(&test->a, &test->acme, "urn:one", "{\"a\":1}");
    struct fc_hash first = add_rival(test, "left", nullptr);
    add_rival(test, "right", &block);
    expect_kept_by_pin(test, &first);
    fc_buf_finish(&block);
    fc_buf_finish(&lift);
}

static bool is_in_force(struct fc_test_case *test, const char *section)
{
    const struct fc_hash name = fc_key_hash(fc_span_str(section));
    return fc_ledger_ruling(fc_replica_ledger(test->a.replica), &test->fed.id, &name).held !=
           nullptr;
}

static void test_omitted_sections_are_suspended(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_buf rules[2] = {{0}};
    struct fc_hash first;
    sign_rule(test, &test->fed.id, "validation", "[rule 1: section validation]", &rules[0]);
    sign_rule(test, &test->fed.id, "restricted", "[rule 1: section restricted]", &rules[1]);
    assert_ok(fc_test_add(&test->a, &rules[0]));
    dispute(test, &rules[1], true, &first);
    assert_false(is_in_force(test, "validation"));
    assert_true(is_in_force(test, "restricted")); /* one rival carries it */
    for (size_t i = 0; i < 2; i++)
        fc_buf_finish(&rules[i]);
}

/* An "off" counts only while it is in force, and an "on" even when it is not. */
static void test_a_privacy_rule_that_one_omits_cannot_open_the_federation(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_buf rule = {};
    struct fc_hash first;
    sign_rule(test, &test->fed.id, "private", "[rule 1: section private]", &rule);
    dispute(test, &rule, true, &first);
    assert_false(is_in_force(test, "private"));
    const struct fc_privacy_memory none = {};
    assert_true(fc_privacy_rule(fc_replica_ledger(test->a.replica), &test->fed.id, &none).on);
    fc_buf_finish(&rule);
}

int main(void)
{
    static const struct CMUnitTest tests[] = {
        FC_TEST_BOTH(test_a_removal_that_both_omit),
        FC_TEST_BOTH(test_a_removal_that_one_omits),
        FC_TEST_BOTH(test_a_freeze_that_both_omit),
        FC_TEST_BOTH(test_a_takedown_that_both_omit),
        FC_TEST_BOTH(test_a_takedown_that_one_carries_holds),
        FC_TEST_BOTH(test_a_block_that_both_omit),
        FC_TEST_BOTH(test_a_lift_that_both_omit_still_ends_a_block),
        FC_TEST_BOTH(test_omitted_sections_are_suspended),
        FC_TEST_BOTH(test_a_privacy_rule_that_one_omits_cannot_open_the_federation),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
