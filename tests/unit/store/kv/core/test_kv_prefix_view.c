/* The other side of a table is a table by itself, whatever lies before and behind it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "store/kv/core/mem.h"
#include "store/kv/core/prefix_view.h"

#define assert_ok(call) assert_int_equal(call, FC_OK)

static void put(struct fc_txn *txn, enum fc_table table, const char *key)
{
    assert_ok(fc_kv_put(txn, table, fc_span_str(key), fc_span_str(key)));
}

static enum fc_err get(struct fc_txn *txn, enum fc_table table, const char *key)
{
    struct fc_span value;
    return fc_kv_get(txn, table, fc_span_str(key), &value);
}

static void cursors_stay_within(struct fc_txn *txn)
{
    struct fc_kv_cursor *cursor = nullptr;
    struct fc_span key, value;
    assert_ok(fc_kv_cursor_open(txn, FC_TABLE_INDEX, &cursor));
    assert_ok(fc_kv_next(cursor, &key, &value));
    assert_true(fc_span_eq(key, fc_span_str("b")) && fc_span_eq(value, key));
    assert_ok(fc_kv_next(cursor, &key, &value));
    assert_true(fc_span_eq(key, fc_span_str("y")));
    assert_int_equal(fc_kv_next(cursor, &key, &value), FC_E_MISSING);
    assert_int_equal(fc_kv_seek(cursor, fc_span_str("z"), &key, &value), FC_E_MISSING);
    assert_ok(fc_kv_seek_before(cursor, (struct fc_span){}, &key, &value));
    assert_true(fc_span_eq(key, fc_span_str("y")));
    assert_int_equal(fc_kv_seek_before(cursor, fc_span_str("b"), &key, &value), FC_E_MISSING);
    assert_ok(fc_kv_next(cursor, &key, &value));
    assert_true(fc_span_eq(key, fc_span_str("b")));
    fc_kv_cursor_close(cursor);
}

static void a_side_is_a_table_by_itself(void **state)
{
    struct fc_kv *kv = nullptr;
    struct fc_txn *whole = nullptr;
    struct fc_kv_prefix_view side;
    uint8_t longest[FC_KV_KEY_BYTES_MAX];
    (void)state;
    assert_ok(fc_kv_mem_create(&kv));
    assert_ok(fc_kv_begin(kv, true, &whole));
    struct fc_txn *txn = fc_kv_prefix_view(&side, whole, FC_TABLE_INDEX, 'm');
    put(whole, FC_TABLE_INDEX, "a");
    put(whole, FC_TABLE_INDEX, "nz");
    put(txn, FC_TABLE_INDEX, "b");
    put(txn, FC_TABLE_INDEX, "y");
    put(txn, FC_TABLE_LOCAL, "k");
    assert_ok(get(whole, FC_TABLE_INDEX, "mb"));
    assert_ok(get(whole, FC_TABLE_LOCAL, "k"));
    assert_int_equal(get(txn, FC_TABLE_INDEX, "a"), FC_E_MISSING);
    assert_int_equal(fc_kv_del(txn, FC_TABLE_INDEX, fc_span_str("a")), FC_E_MISSING);
    cursors_stay_within(txn);
    assert_ok(fc_kv_del(txn, FC_TABLE_INDEX, fc_span_str("b")));
    assert_int_equal(get(whole, FC_TABLE_INDEX, "mb"), FC_E_MISSING);
    memset(longest, 'x', sizeof longest);
    assert_int_equal(
        fc_kv_put(txn, FC_TABLE_INDEX, fc_span(longest, sizeof longest), fc_span_str("")),
        FC_E_ARG);
    fc_kv_abort(whole);
    fc_kv_close(kv);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_side_is_a_table_by_itself)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
