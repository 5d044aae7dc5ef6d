#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include <jansson.h>

#include "net/session/holding.h"
#include "tests/support/golden.h"
#include "tests/support/replica.h"

static const struct fc_sip_key key = {{1, 2, 3}};

static struct fc_hash hash_of(uint64_t number)
{
    uint8_t bytes[8];
    fc_put_be64(bytes, number);
    return fc_hash("fedcat.test.1", fc_span(bytes, sizeof bytes));
}

static struct fc_riblt_item head(uint64_t feed, fc_version version)
{
    struct fc_hash participant = hash_of(feed), hash = hash_of(1000 * feed + version);
    return fc_holding_head(&key, &participant, version, &hash);
}

static struct fc_riblt_item record(uint64_t number)
{
    struct fc_hash hash = hash_of(number);
    return fc_holding_record(&key, &hash);
}

static void only_a_newer_head_covers(void **state)
{
    (void)state;
    struct fc_riblt_item three = head(1, 3), four = head(1, 4), other = head(2, 9);
    struct fc_hash participant = hash_of(1), forked = hash_of(77);
    struct fc_riblt_item fork = fc_holding_head(&key, &participant, 3, &forked);
    assert_true(fc_holding_covers(&three, &three));
    assert_true(fc_holding_covers(&four, &three));
    assert_false(fc_holding_covers(&three, &four));
    assert_false(fc_holding_covers(&other, &three));
    assert_int_not_equal(fc_holding_compare(&fork, &three), 0);
}

static void what_is_newer_here_is_not_lacking(void **state)
{
    (void)state;
    struct fc_hash participant = hash_of(1), forked = hash_of(77);
    struct fc_riblt_item fork = fc_holding_head(&key, &participant, 4, &forked);
    struct fc_riblt_item own[] = {head(1, 4), head(2, 2), head(3, 1), record(50), record(51)};
    struct fc_holding holding = {.items = own, .count = 5, .heads = 3};
    struct fc_riblt_item items[] = {head(1, 3), head(2, 3), head(3, 1), record(50),
                                    record(60), head(9, 1), fork};
    const struct fc_riblt_item lacking[] = {head(2, 3), record(60), head(9, 1), fork};
    uint32_t here;
    enum fc_err err;
    assert_int_equal(fc_holding_lacking(&holding, items, 7, &here, &err), 4);
    assert_int_equal(err, FC_OK);
    assert_int_equal(here, 2);
    for (size_t i = 0; i < 4; i++) {
        bool found = false;
        for (size_t j = 0; j < 4; j++)
            found = found || fc_holding_compare(&lacking[i], &items[j]) == 0;
        assert_true(found);
    }
    assert_int_equal(fc_holding_lacking(&holding, items, 0, &here, &err), 0);
    assert_int_equal(here, 0);
}

static bool has(const struct fc_holding *holding, struct fc_riblt_item item)
{
    for (uint32_t i = 0; i < holding->count; i++)
        if (fc_holding_compare(&holding->items[i], &item) == 0)
            return true;
    return false;
}

/* Of a contested feed nodes hold different heads for good: they must not find them lacking. */
static void a_contested_head_is_one_for_all(void **state)
{
    (void)state;
    struct fc_test_federation fed;
    struct fc_test_party party;
    struct fc_test_node nodes[2];
    struct fc_buf heads[2] = {{0}}, evidence = {0}, revocation = {0};
    struct fc_hash hashes[2];
    const struct fc_hash none = {{0}};
    fc_test_federation_init(&fed, "holding", 1);
    fc_test_party_init(&party, &fed, "party");
    for (int i = 0; i < 2; i++) {
        struct fc_holding holding;
        fc_test_node_init(&nodes[i], FC_TEST_MEMORY, &fed, i ? "one" : "another");
        fc_test_admit(&nodes[i], &fed, &party);
        fc_test_publish_one(&nodes[i], &party, "urn:1", i ? "{}" : "[]");
        hashes[i] = fc_test_head_of(&nodes[i], &party.id, &heads[i]).hash;
        assert_int_equal(fc_holding_make(nodes[i].replica, &key, &holding), FC_OK);
        assert_int_equal(holding.heads, 1);
        assert_int_equal(holding.count, 3); /* and charter and certificate */
        assert_true(
            has(&holding, fc_holding_head(&key, &party.id, fc_version_make(1, 1), &hashes[i])));
        assert_true(has(&holding, fc_holding_record(&key, &party.certificate_hash)));
        fc_holding_finish(&holding);
    }
    fc_test_evidence(&fed, &heads[0], &heads[1], &evidence);
    for (int i = 0; i < 2; i++) {
        struct fc_holding holding;
        assert_int_equal(fc_test_add(&nodes[i], &evidence), FC_OK);
        assert_int_equal(fc_holding_make(nodes[i].replica, &key, &holding), FC_OK);
        assert_int_equal(holding.count, 4);
        assert_true(has(&holding, fc_holding_head(&key, &party.id, 0, &none)));
        fc_holding_finish(&holding);
    }
    /* One that a revocation names is for all to hold, and so to hear of. */
    fc_test_revocation_at(&party, &fed, fc_version_make(1, 1), &hashes[0], FC_REVOKE_FREEZE,
                          &revocation);
    for (int i = 0; i < 2; i++) {
        struct fc_holding holding;
        assert_int_equal(fc_test_add(&nodes[i], &revocation), FC_OK);
        assert_int_equal(fc_holding_make(nodes[i].replica, &key, &holding), FC_OK);
        assert_true(
            has(&holding, i ? fc_holding_head(&key, &party.id, 0, &none)
                            : fc_holding_head(&key, &party.id, fc_version_make(1, 1), &hashes[0])));
        fc_holding_finish(&holding);
        fc_test_node_finish(&nodes[i]);
        fc_buf_finish(&heads[i]);
    }
    fc_buf_finish(&evidence);
    fc_buf_finish(&revocation);
    fc_test_party_finish(&party);
    fc_test_federation_finish(&fed);
}

/* A peer that has not heard of the removal still holds it. */
static void a_removed_feed_is_not_lacking(void **state)
{
    (void)state;
    struct fc_test_federation fed;
    struct fc_test_party party;
    struct fc_test_node node;
    struct fc_buf revocation = {0};
    struct fc_holding holding;
    const struct fc_hash hash = hash_of(1);
    uint32_t here;
    enum fc_err err;
    fc_test_federation_init(&fed, "holding", 1);
    fc_test_party_init(&party, &fed, "party");
    fc_test_node_init(&node, FC_TEST_MEMORY, &fed, "one");
    fc_test_admit(&node, &fed, &party);
    for (int removed = 0; removed < 2; removed++) {
        struct fc_riblt_item items[] = {
            fc_holding_head(&key, &party.id, fc_version_make(1, 7), &hash), head(9, 1)};
        assert_int_equal(fc_holding_make(node.replica, &key, &holding), FC_OK);
        assert_int_equal(fc_holding_lacking(&holding, items, 2, &here, &err), removed ? 1 : 2);
        fc_holding_finish(&holding);
        if (!removed) {
            fc_test_revocation(&party, &fed, 0, FC_REVOKE_REMOVE, &revocation);
            assert_int_equal(fc_test_add(&node, &revocation), FC_OK);
        }
    }
    fc_buf_finish(&revocation);
    fc_test_node_finish(&node);
    fc_test_party_finish(&party);
    fc_test_federation_finish(&fed);
}

static json_t *hex(const void *bytes, size_t len)
{
    char text[129];
    assert_true(2 * len < sizeof text);
    fc_hex(bytes, len, text);
    return json_string(text);
}

/* tests/vectors/items.json; FEDCAT_GOLDEN_WRITE=1 writes it anew. */
static void items_are_frozen(void **state)
{
    (void)state;
    struct fc_hash participant = hash_of(1), hash = hash_of(2);
    fc_version version = fc_version_make(3, 258);
    struct fc_riblt_item a = fc_holding_head(&key, &participant, version, &hash);
    struct fc_riblt_item b = fc_holding_record(&key, &hash);
    json_t *now = json_pack("{s:o,s:{s:o,s:I,s:o,s:o},s:{s:o,s:o}}", "key",
                            hex(key.b, sizeof key.b), "head", "participant", hex(participant.b, 32),
                            "version", (json_int_t)version, "hash", hex(hash.b, 32), "item",
                            hex(a.b, 16), "record", "hash", hex(hash.b, 32), "item", hex(b.b, 16));
    assert_true(fc_golden_json("tests/vectors/items.json", now));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_a_newer_head_covers),
        cmocka_unit_test(what_is_newer_here_is_not_lacking),
        cmocka_unit_test(a_contested_head_is_one_for_all),
        cmocka_unit_test(a_removed_feed_is_not_lacking),
        cmocka_unit_test(items_are_frozen),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, NULL, NULL) : 1;
}
