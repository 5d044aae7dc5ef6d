/* Finding damaged documents in steps, and replacing them with a peer's copy. Node a is the peer. */
#include "tests/support/replica_case.h"

#include <stdio.h>
#include <string.h>

#include "store/core/replica/priv.h"
#include "store/maintenance/slow_check.h"

enum { ENTRIES = 200, KEY_BYTES = 32 };
static const char document[] = "{\"name\":\"An offer\"}";

struct reports {
    unsigned documents, vague;
    struct fc_entry_id last;
};

static void count_report(void *ctx, const struct fc_entry_id *id)
{
    struct reports *reports = ctx;
    reports->vague += id == nullptr;
    reports->documents += id != nullptr;
    if (id)
        reports->last = *id;
}

static struct fc_entry_id id_of(const struct fc_test_case *test, const char *key)
{
    return (struct fc_entry_id){test->acme.id, fc_key_hash(fc_span_str(key))};
}

static void fill(struct fc_test_case *test)
{
    static char keys[ENTRIES][KEY_BYTES];
    struct fc_test_batch batch = {};
    for (unsigned i = 0; i < ENTRIES; i++) {
        (void)snprintf(keys[i], KEY_BYTES, "urn:%u", i);
        fc_test_batch_put(&batch, keys[i], document);
    }
    assert_ok(fc_test_publish(&test->a, &test->acme, &batch, nullptr));
    assert_ok(fc_test_pass_delta(&test->a, &test->b, &test->acme.id, true));
    fc_test_batch_finish(&batch);
}

/* Flips a bit near the end of the entry's row in that table of node b. */
static void flip(struct fc_test_case *test, enum fc_table table, const char *key)
{
    struct fc_replica *replica = test->b.replica;
    const struct fc_entry_id id = id_of(test, key);
    const struct fc_entry_key row =
        fc_entry_key(fc_test_feed(&test->b, &test->acme.id).generation, &id.key_hash);
    struct fc_buf copy = {};
    struct fc_span value;
    assert_ok(fc_replica_begin(replica));
    assert_ok(fc_kv_get(replica->txn, table, fc_span(row.b, sizeof row.b), &value));
    fc_buf_append(&copy, value.data, value.len);
    copy.data[table == FC_TABLE_CONTENT ? copy.len - 3 : 1] ^= 4;
    assert_ok(fc_kv_put(replica->txn, table, fc_span(row.b, sizeof row.b), fc_buf_span(&copy)));
    assert_ok(fc_replica_commit(replica));
    fc_buf_finish(&copy);
}

/* Checks all of node b, and returns the number of steps. */
static unsigned check_slowly(struct fc_test_case *test, struct reports *reports)
{
    struct fc_entry_id position = {};
    uint64_t bytes = 0;
    unsigned steps = 0;
    enum fc_err err;
    *reports = (struct reports){};
    fc_damage_listen(test->b.replica, (struct fc_damage_listener){count_report, reports});
    while ((err = fc_slow_check_step(test->b.replica, &position, &bytes)) == FC_OK)
        steps++;
    fc_damage_listen(test->b.replica, (struct fc_damage_listener){});
    assert_int_equal(err, FC_E_MISSING);
    assert_true(bytes > 0);
    return steps;
}

static uint32_t count_wanted(struct fc_test_case *test)
{
    struct fc_want wants[8];
    uint32_t count;
    assert_ok(fc_replica_wanted(test->b.replica, wants, 8, &count));
    return count;
}

static enum fc_err offer_copy(struct fc_test_case *test, const struct fc_content *copy)
{
    assert_ok(fc_replica_begin(test->b.replica));
    const enum fc_err err = fc_replica_put_content(test->b.replica, &test->acme.id, copy);
    assert_ok(fc_replica_commit(test->b.replica));
    return err;
}

/* Damages and lists urn:7 on node b, and returns the peer's copy, which `hold` backs. */
static struct fc_content damage_one(struct fc_test_case *test, struct fc_buf *hold)
{
    const struct fc_entry_id id = id_of(test, "urn:7");
    struct fc_content copy;
    fill(test);
    assert_int_equal(fc_damaged_documents_add(test->b.replica, &id), FC_E_MISSING);
    flip(test, FC_TABLE_CONTENT, "urn:7");
    assert_ok(fc_damaged_documents_add(test->b.replica, &id));
    assert_int_equal(count_wanted(test), 1);
    assert_ok(
        fc_replica_content_frame(test->a.replica, &id.participant, &id.key_hash, hold, &copy));
    return copy;
}

static void the_slow_check_names_a_damaged_document(void **state)
{
    struct fc_test_case *test = *state;
    struct reports reports;
    fill(test);
    assert_true(check_slowly(test, &reports) > 2);
    assert_int_equal(reports.documents + reports.vague, 0);

    const struct fc_entry_id id = id_of(test, "urn:150");
    flip(test, FC_TABLE_CONTENT, "urn:150");
    check_slowly(test, &reports);
    assert_int_equal(reports.documents, 1);
    assert_int_equal(reports.vague, 0);
    assert_memory_equal(&reports.last, &id, sizeof id);
}

static void the_slow_check_notices_a_damaged_entry(void **state)
{
    struct fc_test_case *test = *state;
    struct reports reports;
    fill(test);
    flip(test, FC_TABLE_ENTRY, "urn:3");
    check_slowly(test, &reports);
    assert_true(reports.vague > 0);
}

static void a_damaged_document_is_not_served(void **state)
{
    struct fc_test_case *test = *state;
    const struct fc_entry_id id = id_of(test, "urn:7");
    struct fc_buf hold = {};
    struct fc_content content;
    fill(test);
    flip(test, FC_TABLE_CONTENT, "urn:7");
    assert_int_equal(
        fc_replica_content_frame(test->b.replica, &id.participant, &id.key_hash, &hold, &content),
        FC_E_MISSING);
    fc_buf_finish(&hold);
}

static void only_a_matching_copy_heals(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_buf hold = {};
    const struct fc_content copy = damage_one(test, &hold);
    struct fc_content forged = copy;
    forged.salt[0] ^= 1;
    assert_int_equal(offer_copy(test, &forged), FC_E_SIGNATURE);
    assert_int_equal(fc_damaged_documents_review(test->b.replica).healed, 0);

    assert_ok(offer_copy(test, &copy));
    assert_int_equal(fc_damaged_documents_review(test->b.replica).healed, 1);
    assert_int_equal(count_wanted(test), 0);
    fc_test_expect(&test->b, &test->acme.id, "urn:7", document);
    fc_test_expect_equal(&test->a, &test->b);
    fc_buf_finish(&hold);
}

static void a_copy_whose_transaction_was_aborted_is_fetched_again(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_buf hold = {};
    const struct fc_content copy = damage_one(test, &hold);
    assert_ok(fc_replica_begin(test->b.replica));
    assert_ok(fc_replica_put_content(test->b.replica, &test->acme.id, &copy));
    fc_replica_abort(test->b.replica);
    assert_int_equal(fc_damaged_documents_review(test->b.replica).healed, 0);
    assert_int_equal(count_wanted(test), 1);
    fc_buf_finish(&hold);
}

/* The copy was requested before the change, and arrives after it. */
static void expect_copy_refused(struct fc_test_case *test, const struct fc_content *copy,
                                const char *expected)
{
    assert_int_equal(count_wanted(test), 0);
    assert_int_not_equal(offer_copy(test, copy), FC_OK);
    fc_test_expect(&test->b, &test->acme.id, "urn:7", expected);
    assert_int_equal(fc_damaged_documents_review(test->b.replica).removed, 1);
    assert_int_equal(fc_test_verify(&test->b, false), 0);
}

static void healing_does_not_undo_a_deletion(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_test_batch batch = {};
    struct fc_buf hold = {};
    const struct fc_content copy = damage_one(test, &hold);
    fc_test_batch_delete(&batch, "urn:7");
    assert_ok(fc_test_publish(&test->a, &test->acme, &batch, nullptr));
    assert_ok(fc_test_pass_delta(&test->a, &test->b, &test->acme.id, true));
    expect_copy_refused(test, &copy, nullptr);
    fc_test_batch_finish(&batch);
    fc_buf_finish(&hold);
}

static void healing_does_not_undo_a_replacement(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_buf hold = {};
    const struct fc_content copy = damage_one(test, &hold);
    fc_test_publish_one(&test->a, &test->acme, "urn:7", "{}");
    assert_ok(fc_test_pass_delta(&test->a, &test->b, &test->acme.id, true));
    expect_copy_refused(test, &copy, "{}");
    fc_buf_finish(&hold);
}

static void healing_does_not_undo_a_local_takedown(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_buf hold = {};
    const struct fc_content copy = damage_one(test, &hold);
    assert_ok(fc_replica_begin(test->b.replica));
    assert_ok(fc_replica_takedown_local(test->b.replica, &test->acme.id, &copy.key_hash,
                                        fc_span_str("court order"), true));
    assert_ok(fc_replica_commit(test->b.replica));
    expect_copy_refused(test, &copy, nullptr);
    fc_buf_finish(&hold);
}

static void healing_does_not_undo_the_governors_takedown(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_buf hold = {}, record = {};
    const struct fc_content copy = damage_one(test, &hold);
    const struct fc_hash commitment = fc_commitment(copy.salt, fc_span_str(document));
    fc_test_takedown(&test->acme, &test->fed, &copy.key_hash, &commitment, &record);
    assert_ok(fc_test_add(&test->b, &record));
    expect_copy_refused(test, &copy, nullptr);
    fc_buf_finish(&record);
    fc_buf_finish(&hold);
}

#define TEST(name) FC_TEST_ON(name, "", FC_TEST_LMDB)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(the_slow_check_names_a_damaged_document),
        TEST(the_slow_check_notices_a_damaged_entry),
        TEST(a_damaged_document_is_not_served),
        TEST(only_a_matching_copy_heals),
        TEST(a_copy_whose_transaction_was_aborted_is_fetched_again),
        TEST(healing_does_not_undo_a_deletion),
        TEST(healing_does_not_undo_a_replacement),
        TEST(healing_does_not_undo_a_local_takedown),
        TEST(healing_does_not_undo_the_governors_takedown),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
