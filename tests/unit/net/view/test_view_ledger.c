#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "net/view/ledger.h"
#include "net/wire/rng.h"
#include "tests/support/replica.h"

enum { NODES = 8 };

static struct fc_test_federation fed;
static struct fc_test_party rich, poor;
static struct fc_test_node store;
static struct fc_test_box boxes[NODES];

/* An operator with many nodes, of which only the first dials out alone, and one with one. */
static int begin(void **state)
{
    (void)state;
    fc_test_federation_init(&fed, "views", 1);
    fc_test_party_init(&rich, &fed, "rich");
    fc_test_party_init(&poor, &fed, "poor");
    rich.certificate.quota_nodes = NODES + 1;
    fc_test_certify(&rich, &fed);
    fc_test_node_init(&store, FC_TEST_MEMORY, &fed, "views");
    fc_test_admit(&store, &fed, &rich);
    fc_test_admit(&store, &fed, &poor);
    for (unsigned i = 0; i < NODES; i++) {
        struct fc_buf record = {};
        boxes[i] = fc_test_box("more", i);
        fc_test_descriptor(&rich, &boxes[i], "tcp://192.0.2.1:1", 1, &record);
        assert_int_equal(fc_test_add(&store, &record), FC_OK);
        fc_buf_finish(&record);
    }
    return 0;
}

static int end(void **state)
{
    (void)state;
    fc_test_node_finish(&store);
    fc_test_party_finish(&rich);
    fc_test_party_finish(&poor);
    fc_test_federation_finish(&fed);
    return 0;
}

static const struct fc_ledger *ledger(void)
{
    return fc_replica_ledger(store.replica);
}

static void a_node_is_found_with_its_operator(void **state)
{
    (void)state;
    struct fc_view_node node;
    struct fc_key stranger = fc_test_box("stranger", 0).pub;
    assert_true(fc_view_ledger_find(ledger(), &boxes[3].pub, &node));
    assert_true(fc_key_eq(&node.key, &boxes[3].pub));
    assert_true(fc_hash_eq(&node.participant, &rich.id));
    assert_true(node.can_dial);
    assert_true(fc_view_ledger_find(ledger(), &poor.node.pub, &node));
    assert_false(node.can_dial); /* it has no endpoint */
    assert_false(fc_view_ledger_find(ledger(), &stranger, &node));
    uint32_t seen = 0;
    for (size_t i = 0; i < fc_ledger_node_count(ledger()); i++) {
        fc_view_ledger_at(ledger(), i, &node);
        seen += node.can_dial;
    }
    assert_int_equal(seen, NODES);
}

static uint64_t below(void *ctx, uint64_t bound)
{
    return fc_rng_below(ctx, bound);
}

/* Or whoever runs many nodes would be everybody's neighbour. */
static void many_nodes_give_an_operator_no_more_weight(void **state)
{
    (void)state;
    const uint8_t seed[32] = {1};
    struct fc_rng rng;
    struct fc_view_node node;
    uint32_t of_poor = 0;
    struct fc_buf record = {};
    fc_rng_init(&rng, seed);
    for (int i = 0; i < 100; i++) {
        assert_true(fc_view_ledger_draw(ledger(), below, &rng, &node));
        assert_true(node.can_dial);
    }
    fc_test_descriptor(&poor, &poor.node, "tcp://192.0.2.2:1", 1, &record);
    assert_int_equal(fc_test_add(&store, &record), FC_OK);
    fc_buf_finish(&record);
    for (int i = 0; i < 2000; i++) {
        assert_true(fc_view_ledger_draw(ledger(), below, &rng, &node));
        of_poor += fc_hash_eq(&node.participant, &poor.id);
    }
    assert_in_range(of_poor, 900, 1100);
}

static void an_empty_registry_has_none(void **state)
{
    (void)state;
    const uint8_t seed[32] = {1};
    struct fc_rng rng;
    struct fc_view_node node;
    struct fc_test_node empty;
    fc_rng_init(&rng, seed);
    fc_test_node_init(&empty, FC_TEST_MEMORY, &fed, "empty");
    assert_false(fc_view_ledger_draw(fc_replica_ledger(empty.replica), below, &rng, &node));
    fc_test_node_finish(&empty);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_node_is_found_with_its_operator),
        cmocka_unit_test(many_nodes_give_an_operator_no_more_weight),
        cmocka_unit_test(an_empty_registry_has_none),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, begin, end) : 1;
}
