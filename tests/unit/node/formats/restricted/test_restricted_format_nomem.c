/* Running out of memory is never taken for a damaged entry, and leaves no partial output. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tests/support/nomem.h"
#include "tests/unit/node/formats/restricted/example.h"

static enum fc_err use_group(const struct example *e, struct fc_buf *text)
{
    struct fc_restricted_group group;
    enum fc_err err = example_seal_group(e, text, nullptr);
    assert_true(err == FC_OK || text->len == 0);
    if (err != FC_OK)
        return err;
    err = fc_restricted_group_recover(fc_buf_span(text), &e->group_place, &e->provider, &group,
                                      nullptr);
    fc_restricted_group_finish(&group);
    return err;
}

static enum fc_err use_offer(const struct example *e, struct fc_buf *text)
{
    struct fc_restricted_opened opened;
    enum fc_err err = example_seal_offer(e, text, nullptr);
    assert_true(err == FC_OK || text->len == 0);
    if (err != FC_OK)
        return err;
    err =
        fc_restricted_offer_open(fc_buf_span(text), &e->offer_place, e->keys, 2, &opened, nullptr);
    fc_restricted_opened_finish(&opened);
    return err;
}

static enum fc_err use_reading_key(const struct example *e, struct fc_buf *text)
{
    struct fc_key key;
    enum fc_err err = fc_reading_key_entry_write(&e->members[0].reading_key, text);
    return err == FC_OK ? fc_reading_key_entry_parse(fc_buf_span(text), &key, nullptr) : err;
}

static void fail_each_allocation(enum fc_err (*use)(const struct example *, struct fc_buf *))
{
    struct example e;
    uint64_t nth = 0;
    example_init(&e);
    for (bool failed = true; failed; nth++) {
        struct fc_buf text = {};
        nomem_fail(nth);
        enum fc_err err = use(&e, &text);
        failed = nomem_stop();
        fc_buf_finish(&text);
        assert_int_equal(err, failed ? FC_E_NOMEM : FC_OK);
    }
    assert_true(nth > 1);
}

static void every_allocation_may_fail(void **state)
{
    (void)state;
    fail_each_allocation(use_group);
    fail_each_allocation(use_offer);
    fail_each_allocation(use_reading_key);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(every_allocation_may_fail)};
    return fc_crypto_init() != FC_OK || cmocka_run_group_tests(tests, nullptr, nullptr);
}
