#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#include <cmocka.h>

#include "net/exchange/catchup.h"
#include "tests/support/peers_case.h"

/* A table of one slot, which a completed transfer holds until the end of the batch. */
static void a_feed_waits_for_a_free_slot(void **state)
{
    struct fc_core *core = all.node.core;
    struct fc_buf head = {};
    struct fc_wire feed;
    const struct fc_hash root = {{1}};
    assert_null(core->loads);
    struct fc_catchup *slot = calloc(1, sizeof *slot);
    core->loads = slot;
    core->load_count = 1;
    assert_non_null(slot);
    *slot = (struct fc_catchup){
        .used = true, .stage = FC_STAGE_THROUGH, .session = *state, .deadline_us = UINT64_MAX};

    fc_test_next_head(&all.peers[0], fc_span_str("\x90"), &root, 1, 2, &head);
    struct fc_wire push = {.kind = FC_WIRE_RECORD,
                           .record = {.mark = {1, 0, 1}, .record = fc_buf_span(&head)}};
    core_peers_hear(&all, 0, &push);
    assert_int_equal(core_peers_messages(&all, FC_WIRE_FEED), 0);

    core_peers_begin(&all);
    fc_catchup_reset(core);
    fc_catchup_schedule(core);
    core_peers_end(&all);
    assert_true(core_node_sent(&all.node, FC_WIRE_FEED, &feed));
    assert_true(fc_hash_eq(&feed.feed.participant, &all.peers[0].id));
    fc_buf_finish(&head);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_feed_waits_for_a_free_slot, peers_setup, peers_teardown),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
