#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "net/session/state_digest.h"
#include "tests/support/peers_case.h"

static int begin(void **state)
{
    (void)state;
    core_peers_init(&all, 1, (struct fc_core_config){});
    return 0;
}

struct digests {
    struct fc_hash heads, records;
};

/* What is held now, by its digests. */
static struct digests look(void)
{
    struct digests now;
    struct fc_core *core = core_peers_begin(&all);
    fc_state_digests(core, &now.heads, &now.records);
    core_peers_end(&all);
    return now;
}

static void publish(const char *key)
{
    fc_test_publish_one(&all.node.store, &all.self, key, "{}");
    assert_int_equal(core_node_step(&all.node, (struct fc_event){.kind = FC_EVENT_LOCAL}), FC_OK);
}

static void wait_us(uint64_t for_us)
{
    all.node.now_us += for_us;
    core_node_tick(&all.node);
}

static enum fc_state state_of(const struct digests *digests, uint64_t *index)
{
    struct fc_core *core = core_peers_begin(&all);
    enum fc_state found = fc_state_of(core, &digests->heads, &digests->records, index);
    core_peers_end(&all);
    return found;
}

static void digests_follow_what_is_held(void **state)
{
    (void)state;
    struct digests first = look();
    publish("urn:1");
    struct digests second = look();
    assert_false(fc_hash_eq(&first.heads, &second.heads));
    assert_true(fc_hash_eq(&first.records, &second.records)); /* heads are no part of these */
}

/* Nodes that know of a removal hold nothing of the feed; after a freeze they go on holding it. */
static void only_a_removal_takes_a_head_out(void **state)
{
    for (int mode = FC_REVOKE_FREEZE; mode <= FC_REVOKE_REMOVE; mode++) {
        struct fc_buf revocation = {};
        begin(state);
        struct digests without = look();
        publish("urn:1");
        struct digests with = look();
        fc_test_revocation(&all.self, &all.fed, fc_version_make(1, 1),
                           (enum fc_revocation_mode)mode, &revocation);
        assert_int_equal(fc_test_add(&all.node.store, &revocation), FC_OK);
        struct digests after = look();
        assert_true(
            fc_hash_eq(&after.heads, mode == FC_REVOKE_REMOVE ? &without.heads : &with.heads));
        assert_false(fc_hash_eq(&after.records, &with.records));
        fc_buf_finish(&revocation);
        peers_teardown(state);
    }
}

/* Others can have seen only a state that lasted. */
static void a_state_that_lasted_is_known_again(void **state)
{
    (void)state;
    uint64_t index, then;
    wait_us(FC_CALM_US);
    struct digests lasted = look();
    assert_int_equal(state_of(&lasted, &then), FC_STATE_PRESENT);
    publish("urn:1");
    struct digests brief = look();
    wait_us(FC_CALM_US - 1);
    publish("urn:2");
    assert_int_equal(state_of(&lasted, &index), FC_STATE_PAST);
    assert_int_equal(index, then); /* what arrived here since is what the other may lack */
    assert_int_equal(state_of(&brief, &index), FC_STATE_UNKNOWN);
    struct digests mixed = {lasted.heads, {{1}}};
    assert_int_equal(state_of(&mixed, &index), FC_STATE_UNKNOWN);
}

static void what_is_forgotten_was_never_here(void **state)
{
    (void)state;
    uint64_t index;
    wait_us(FC_CALM_US);
    struct digests lasted = look();
    publish("urn:1");
    assert_int_equal(state_of(&lasted, &index), FC_STATE_PAST);
    fc_state_forget(all.node.core);
    assert_int_equal(state_of(&lasted, &index), FC_STATE_UNKNOWN);
}

/* Faults of the store end the step; what a peer's bytes can bring about must not. */
static void only_faults_of_the_store_end_a_step(void **state)
{
    (void)state;
    static const struct {
        enum fc_err err;
        bool failed, said;
    } cases[] = {
        {FC_OK, false, false},          {FC_E_NOMEM, true, false},    {FC_E_FULL, true, false},
        {FC_E_IO, true, false},         {FC_E_MAP_FULL, true, false}, {FC_E_LOCKED, true, false},
        {FC_E_CORRUPT, false, true},    {FC_E_FORMAT, false, false},  {FC_E_BOUND, false, false},
        {FC_E_SIGNATURE, false, false}, {FC_E_MISSING, false, false}, {FC_E_QUOTA, false, false},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct fc_core *core = core_peers_begin(&all);
        assert_int_equal(fc_core_store_failed(core, cases[i].err), cases[i].failed);
        assert_int_equal(core->err, cases[i].failed ? cases[i].err : FC_OK);
        assert_int_equal(core_peers_effects(&all, FC_EFFECT_LOG), cases[i].said);
        if (cases[i].failed) /* and goes on to, whatever follows */
            assert_true(fc_core_store_failed(core, FC_OK));
        core_peers_end(&all);
    }
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, peers_teardown)
    const struct CMUnitTest tests[] = {
        TEST(digests_follow_what_is_held),
        cmocka_unit_test(only_a_removal_takes_a_head_out),
        TEST(a_state_that_lasted_is_known_again),
        TEST(what_is_forgotten_was_never_here),
        TEST(only_faults_of_the_store_end_a_step),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
