#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#include <cmocka.h>

#include "net/session/declined.h"
#include "net/session/holding.h"
#include "tests/support/peers_case.h"

static const struct fc_hash records[] = {{{1}}, {{2}}, {{3}}};
enum { RECORDS = sizeof records / sizeof records[0] };

/* How many of the records the node would fetch after a comparison with this peer. */
static uint32_t count_wanted(const struct fc_session *session)
{
    const struct fc_sip_key key = {};
    struct fc_riblt_item items[RECORDS];
    for (size_t i = 0; i < RECORDS; i++)
        items[i] = fc_holding_record(&key, &records[i]);
    qsort(items, RECORDS, sizeof items[0], fc_holding_compare);
    return fc_declined_filter(session, &key, items, RECORDS);
}

static void a_declined_record_is_not_fetched_from_that_peer_until_it_is_forgotten(void **)
{
    core_peers_init(&all, 2, (struct fc_core_config){});
    struct fc_session *offering = core_peers_open(&all, 0), *other = core_peers_open(&all, 1);
    core_peers_begin(&all);
    offering->sync.audit = other->sync.audit = false;

    fc_declined_add(offering, &records[1]);
    assert_int_equal(count_wanted(offering), RECORDS - 1);
    assert_int_equal(count_wanted(other), RECORDS);

    fc_declined_forget(all.node.core, true);
    assert_int_equal(count_wanted(offering), RECORDS);
    assert_true(offering->sync.audit);
    assert_false(other->sync.audit);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test_teardown(
        a_declined_record_is_not_fetched_from_that_peer_until_it_is_forgotten,
        peers_teardown_in_step)};
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
