/* Rows whose keys begin alike: which are met, and what ends it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "store/kv/core/mem.h"
#include "store/kv/core/scan.h"

#define OK(call) assert_int_equal(call, FC_OK)

struct store {
    struct fc_kv *kv;
    struct fc_txn *txn;
};

static int setup(void **state)
{
    static const char *const keys[] = {"a", "b", "b1", "b2", "b22", "b3", "c1"};
    static struct store store;
    OK(fc_kv_mem_create(&store.kv));
    OK(fc_kv_begin(store.kv, true, &store.txn));
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++)
        OK(fc_kv_put(store.txn, FC_TABLE_META, fc_span_str(keys[i]), fc_span_str(keys[i])));
    *state = &store;
    return 0;
}

static int teardown(void **state)
{
    struct store *store = *state;
    fc_kv_abort(store->txn);
    fc_kv_close(store->kv);
    return 0;
}

/* Their keys, one after another. */
static const char *met(struct fc_kv_scan scan)
{
    static char text[64];
    size_t len = 0;
    while (fc_kv_scan_next(&scan)) {
        assert_true(fc_span_eq(scan.key, scan.value));
        memcpy(text + len, scan.key.data, scan.key.len);
        len += scan.key.len;
        text[len++] = ' ';
    }
    assert_false(fc_kv_scan_next(&scan)); /* nor after the end */
    OK(fc_kv_scan_end(&scan));
    text[len] = '\0';
    return text;
}

static void test_which_rows(void **state)
{
    struct fc_txn *txn = ((struct store *)*state)->txn;
    struct fc_kv_cursor *cursor;
    assert_string_equal(met(fc_kv_scan(txn, FC_TABLE_META, fc_span_str("b"))), "b b1 b2 b22 b3 ");
    assert_string_equal(met(fc_kv_scan(txn, FC_TABLE_META, fc_span_str("b2"))), "b2 b22 ");
    assert_string_equal(met(fc_kv_scan(txn, FC_TABLE_META, fc_span_str("d"))), "");
    assert_string_equal(met(fc_kv_scan(txn, FC_TABLE_META, fc_span(nullptr, 0))),
                        "a b b1 b2 b22 b3 c1 ");
    assert_string_equal(met(fc_kv_scan(txn, FC_TABLE_LOCAL, fc_span(nullptr, 0))), "");
    /* as long as the first, and no further than those are */
    assert_string_equal(met(fc_kv_scan_from(txn, FC_TABLE_META, fc_span_str("b0"), 1)), "b1 b2 ");
    assert_string_equal(met(fc_kv_scan_from(txn, FC_TABLE_META, fc_span_str("b3"), 1)), "b3 ");
    OK(fc_kv_cursor_open(txn, FC_TABLE_META, &cursor));
    assert_string_equal(met(fc_kv_scan_with(cursor, fc_span_str("b2"))), "b2 b22 ");
    assert_string_equal(met(fc_kv_scan_with(cursor, fc_span_str("a"))), "a "); /* still open */
    fc_kv_cursor_close(cursor);
}

static void test_rows_are_deleted_on_the_way(void **state)
{
    struct fc_txn *txn = ((struct store *)*state)->txn;
    struct fc_kv_scan scan = fc_kv_scan(txn, FC_TABLE_META, fc_span_str("b"));
    while (fc_kv_scan_next(&scan))
        if (scan.key.len == 2)
            fc_kv_scan_del(&scan);
    OK(fc_kv_scan_end(&scan));
    assert_string_equal(met(fc_kv_scan(txn, FC_TABLE_META, fc_span(nullptr, 0))), "a b b22 c1 ");
}

static void test_an_error_ends_it(void **state)
{
    struct fc_txn *txn = ((struct store *)*state)->txn;
    struct fc_kv_scan scan = fc_kv_scan(txn, FC_TABLE_META, fc_span_str("b"));
    unsigned count = 0;
    while (fc_kv_scan_next(&scan))
        scan.err = ++count == 2 ? FC_E_MISSING : FC_OK; /* of the loop: not the end of the rows */
    assert_int_equal(count, 2);
    assert_int_equal(fc_kv_scan_end(&scan), FC_E_MISSING);
    uint8_t long_key[FC_KV_KEY_BYTES_MAX + 1] = {};
    scan = fc_kv_scan(txn, FC_TABLE_META, fc_span(long_key, sizeof long_key));
    assert_false(fc_kv_scan_next(&scan));
    assert_int_equal(fc_kv_scan_end(&scan), FC_E_ARG);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(test_which_rows, setup, teardown),
        cmocka_unit_test_setup_teardown(test_rows_are_deleted_on_the_way, setup, teardown),
        cmocka_unit_test_setup_teardown(test_an_error_ends_it, setup, teardown),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
