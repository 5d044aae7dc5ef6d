/* What a node keeps about the members follows admissions and other records one at a time. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/state/home/feed_owners.h"
#include "store/core/ledger/priv.h"
#include "store/core/local/holder_list.h"
#include "store/core/replica/reader.h"
#include "store/kv/lmdb/lmdb.h"
#include "tests/support/replica.h"

#define assert_ok(call) assert_int_equal(call, FC_OK)

enum { MEMBERS = 6 };

static struct fc_test_federation fed;
static struct fc_test_party members[MEMBERS];
static struct fc_test_node node;

static int set_up(void **state)
{
    (void)state;
    fc_test_federation_init(&fed, "following", 1);
    fc_test_node_init(&node, FC_TEST_LMDB, &fed, "a node");
    for (unsigned i = 0; i < MEMBERS; i++)
        fc_test_party_init(&members[i], &fed, (const char[]){(char)('a' + i), 0});
    fc_test_admit(&node, &fed, &members[0]);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    fc_test_node_finish(&node);
    for (unsigned i = 0; i < MEMBERS; i++)
        fc_test_party_finish(&members[i]);
    fc_test_federation_finish(&fed);
    return 0;
}

/* A copy would not have the mark. Only the rolls of a pool use that member otherwise. */
static void admissions_do_not_copy_the_ledger(void **state)
{
    (void)state;
    struct fc_readers *readers;
    /* Without the helper's wrapper for faults, which supports no readers. */
    struct fc_replica_config config = {.verifier = fc_verifier_plain()};
    fc_replica_close(node.replica);
    assert_ok(fc_kv_lmdb_open(&(struct fc_kv_lmdb_config){.path = node.path}, &config.kv));
    assert_ok(fc_replica_open(&config, &node.replica));
    assert_ok(fc_readers_create(node.replica, &readers));
    for (unsigned i = 1; i < MEMBERS; i++) {
        const struct fc_ledger *ledger = fc_replica_ledger(node.replica);
        struct fc_ledger_id seen = fc_ledger_id(ledger);
        struct fc_ledger_updates updates;
        ledger->roll->next = ledger->roll;
        assert_ok(fc_test_add(&node, &members[i].certificate_record));
        assert_true(i == 1 || ledger->roll->next == ledger->roll);
        assert_true(fc_ledger_updates_since(ledger, &seen, &updates));
        assert_int_equal(updates.count, 1);
        assert_memory_equal(&updates.list[0].participant, &members[i].id, sizeof members[i].id);
    }
    fc_readers_destroy(readers);
}

static bool owns(const struct fc_test_party *member, const struct fc_key *key)
{
    struct fc_participant found;
    const struct fc_ledger *ledger = fc_replica_ledger(node.replica);
    assert_int_equal(fc_feed_owners_find(ledger, key, 1, &found), FC_E_MISSING);
    return fc_feed_owners_find(ledger, key, 0, &found) == FC_OK &&
           fc_hash_eq(&found.id, &member->id);
}

static void owners_follow_admissions_renewals_and_recoveries(void **state)
{
    (void)state;
    for (struct fc_test_party *member = members + 1; member < members + MEMBERS; member++) {
        const struct fc_key first_key = member->feed.pub;
        assert_false(owns(member, &first_key));
        for (uint64_t g = 1; g <= 2; g++) {
            member->certificate.g = g;
            fc_test_certify(member, &fed);
            assert_ok(fc_test_add(&node, &member->certificate_record));
            assert_true(owns(member, &first_key));
        }
        fc_test_recover(member, 1, 0);
        assert_ok(fc_test_add(&node, &member->certificate_record));
        assert_true(owns(member, &member->feed.pub));
        assert_false(owns(member, &first_key));
    }
}

static enum fc_err append_holder(void *ids, const struct fc_hash *id, const struct fc_entry *entry)
{
    (void)entry;
    fc_buf_append(ids, id, sizeof *id);
    return FC_OK;
}

static size_t count_holders(struct fc_holder_list *list)
{
    const struct fc_hash key_hash = fc_key_hash(fc_span_str("urn:shared"));
    struct fc_buf all = {};
    assert_ok(fc_holder_list_update(list, node.replica, &key_hash));
    assert_ok(fc_replica_holders(node.replica, &key_hash, append_holder, &all));
    assert_true(fc_span_eq(fc_buf_span(&all), fc_buf_span(&list->participants)));
    fc_buf_finish(&all);
    return list->participants.len / sizeof key_hash;
}

static void holders_follow_puts_deletes_and_removals(void **state)
{
    (void)state;
    struct fc_holder_list list = {};
    struct fc_test_batch batch = {};
    struct fc_buf removal = {};
    for (unsigned i = 1; i < MEMBERS; i++) {
        assert_ok(fc_test_add(&node, &members[i].certificate_record));
        assert_int_equal(count_holders(&list), i - 1);
        fc_test_publish_one(&node, &members[i], "urn:shared", "{}");
        assert_int_equal(count_holders(&list), i);
    }
    fc_test_batch_delete(&batch, "urn:shared");
    assert_ok(fc_test_publish(&node, &members[2], &batch, nullptr));
    assert_int_equal(count_holders(&list), MEMBERS - 2);
    fc_test_revocation(&members[3], &fed, 0, FC_REVOKE_REMOVE, &removal);
    assert_ok(fc_test_add(&node, &removal));
    assert_int_equal(count_holders(&list), MEMBERS - 3);
    fc_buf_finish(&removal);
    fc_test_batch_finish(&batch);
    fc_holder_list_finish(&list);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(admissions_do_not_copy_the_ledger, set_up, tear_down),
        cmocka_unit_test_setup_teardown(owners_follow_admissions_renewals_and_recoveries, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(holders_follow_puts_deletes_and_removals, set_up,
                                        tear_down),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
