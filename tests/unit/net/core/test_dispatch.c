#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "sim/world/priv.h"
#include "tests/support/inside.h"
#include "tests/support/world.h"

enum { PARIS, BERLIN };
static constexpr uint64_t second_us = 1000000;

/* The first delta on its way to berlin is kept, and lost. */
static bool keep_delta(void *ctx, uint32_t from, uint32_t to, struct fc_buf *message)
{
    struct fc_buf *kept = ctx;
    (void)from;
    if (to != BERLIN || kept->len > 0 || message->data[1] != FC_WIRE_DELTA)
        return true;
    fc_buf_append(kept, message->data, message->len);
    return false;
}

/* A node that cannot keep up lets pushes go, and has what they said through its cursor. */
static void pushes_of_a_crowd_are_let_go(void **state)
{
    (void)state;
    for (int crowded = 0; crowded < 2; crowded++) {
        struct fc_buf kept = {};
        struct fc_world_config config = {.seed = 1, .ctx = &kept, .tamper = keep_delta};
        struct fc_world *world;
        assert_int_equal(fc_world_create(&config, &world), FC_OK);
        fc_world_admit(world, fc_world_add(world, "paris", FC_WORLD_NONE, false), 0);
        fc_world_admit(world, fc_world_add(world, "berlin", PARIS, false), 0);
        assert_true(fc_world_converge(world, 30 * second_us));
        assert_int_equal(fc_world_put(world, PARIS, "urn:offer:1", "{}"), FC_OK);
        fc_world_run(world, second_us / 10);
        assert_int_not_equal(kept.len, 0);
        assert_false(fc_test_holds(world, BERLIN, PARIS));
        struct fc_event event = {.kind = FC_EVENT_MESSAGE,
                                 .link = fc_test_session(world, BERLIN, PARIS)->link,
                                 .bytes = fc_buf_span(&kept),
                                 .crowded = crowded};
        fc_world_step(world, BERLIN, event);
        assert_int_equal(fc_test_holds(world, BERLIN, PARIS), !crowded);
        fc_world_run(world, second_us / 2);
        assert_true(fc_test_holds(world, BERLIN, PARIS));
        fc_buf_finish(&kept);
        fc_world_destroy(world);
    }
}

/* What closed it was lost with its batch: the peer would talk to nobody for ever. */
static void a_link_without_a_session_is_closed(void **state)
{
    (void)state;
    struct fc_world_config config = {.seed = 1};
    struct fc_world *world;
    assert_int_equal(fc_world_create(&config, &world), FC_OK);
    fc_world_admit(world, fc_world_add(world, "paris", FC_WORLD_NONE, false), 0);
    struct fc_event event = {.kind = FC_EVENT_MESSAGE,
                             .link = 77,
                             .now_us = fc_world_now_us(world),
                             .wall_ms = FC_WORLD_EPOCH_MS,
                             .bytes = fc_span_str("anything")};
    struct fc_effects effects = {};
    assert_int_equal(fc_replica_begin(fc_world_replica(world, PARIS)), FC_OK);
    assert_int_equal(fc_core_step(fc_world_core(world, PARIS), &event, &effects), FC_OK);
    assert_int_equal(fc_replica_commit(fc_world_replica(world, PARIS)), FC_OK);
    assert_int_equal(effects.count, 1);
    assert_int_equal(effects.list[0].kind, FC_EFFECT_CLOSE);
    assert_int_equal(effects.list[0].link, 77);
    fc_effects_finish(&effects);
    fc_world_destroy(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_link_without_a_session_is_closed),
        cmocka_unit_test(pushes_of_a_crowd_are_let_go),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
