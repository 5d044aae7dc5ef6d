#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "net/session/deadline_index.h"
#include "net/wire/rng.h"
#include "store/util/crypto.h"

enum { PLACES = 300, TIMES = 1000 };

static void an_empty_agenda_has_nothing_due(void **state)
{
    (void)state;
    struct fc_agenda agenda = {};
    assert_int_equal(fc_agenda_next(&agenda, 0, TIMES), UINT32_MAX);
    assert_int_equal(fc_agenda_deadline_us(&agenda), UINT64_MAX);
}

static void it_agrees_with_a_linear_scan_while_it_grows(void **state)
{
    (void)state;
    struct fc_agenda_entry model[PLACES];
    struct fc_agenda agenda = {};
    struct fc_rng rng;
    const uint8_t seed[32] = {1};
    fc_rng_init(&rng, seed);
    for (uint32_t count = 1; count <= PLACES; count++) {
        assert_true(fc_agenda_reserve(&agenda, count));
        model[count - 1] = FC_AGENDA_UNUSED;
        for (int round = 0; round < 20; round++) {
            uint32_t place = (uint32_t)fc_rng_below(&rng, count);
            model[place].deadline_us = fc_rng_below(&rng, TIMES);
            model[place].busy = fc_rng_below(&rng, 50) == 0;
            fc_agenda_set(&agenda, place, model[place]);

            uint32_t from = (uint32_t)fc_rng_below(&rng, count + 1), next = UINT32_MAX;
            uint64_t now_us = fc_rng_below(&rng, TIMES / 20), earliest_us = UINT64_MAX;
            for (uint32_t i = count; i-- > 0;) {
                if (i >= from && (model[i].busy || model[i].deadline_us <= now_us))
                    next = i;
                if (model[i].deadline_us < earliest_us)
                    earliest_us = model[i].deadline_us;
            }
            assert_int_equal(fc_agenda_next(&agenda, from, now_us), next);
            assert_int_equal(fc_agenda_deadline_us(&agenda), earliest_us);
        }
    }
    fc_agenda_finish(&agenda);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_empty_agenda_has_nothing_due),
        cmocka_unit_test(it_agrees_with_a_linear_scan_while_it_grows),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
