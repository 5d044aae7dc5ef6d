/* The journal's file, byte for byte. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "store/kv/journal/changes.h"
#include "store/kv/journal/records.h"
#include "store/util/crypto.h"

static uint8_t text[3 * FC_JOURNAL_BLOCK_BYTES];

static void add(struct fc_buf *file, uint64_t number, uint64_t base, struct fc_span changes)
{
    struct fc_journal_state state = {.number = base, .head = {(uint8_t)base}};
    fc_journal_part_write(number, 0, &state, changes, file);
    assert_false(file->failed);
}

static void expect(const struct fc_buf *file, uint64_t last, uint32_t count)
{
    struct fc_journal_left left;
    assert_int_equal(fc_journal_records_read(fc_buf_span(file), &left), FC_OK);
    assert_int_equal(left.last, last);
    assert_int_equal(left.count, count);
    if (count > 0)
        assert_int_equal(left.base.head[0], last - count);
    fc_journal_left_finish(&left);
}

static void changes_of_any_length_come_back(void **state)
{
    (void)state;
    for (size_t len = 0; len <= sizeof text; len += len % 4080 > 3880 ? 1 : 97) {
        struct fc_buf file = {};
        struct fc_journal_left left;
        add(&file, 8, 7, fc_span(text, len));
        assert_int_equal(file.len % FC_JOURNAL_BLOCK_BYTES, 0);
        assert_int_equal(fc_journal_records_read(fc_buf_span(&file), &left), FC_OK);
        assert_int_equal(left.count, 1);
        assert_true(fc_span_eq(fc_buf_span(&left.changes[0]), fc_span(text, len)));
        fc_journal_left_finish(&left);
        fc_buf_finish(&file);
    }
}

static void the_latest_counts_wherever_it_lies(void **state)
{
    (void)state;
    struct fc_buf file = {};
    add(&file, 12, 9, fc_span(text, 10));
    add(&file, 4, 3, fc_span(text, 10));
    add(&file, 10, 8, fc_span(text, 5000));
    expect(&file, 12, 0); /* one is gone */
    add(&file, 11, 9, fc_span(text, 10));
    expect(&file, 12, 3);
    fc_buf_finish(&file);
}

static void a_torn_one_is_none(void **state)
{
    (void)state;
    struct fc_buf file = {};
    add(&file, 6, 5, fc_span(text, 10));
    add(&file, 7, 5, fc_span(text, 7900));
    for (size_t at = FC_JOURNAL_BLOCK_BYTES + 100; at < file.len; at += 512) {
        file.data[at] ^= 1;
        expect(&file, 6, 1);
        file.data[at] ^= 1;
    }
    expect(&file, 7, 2);
    file.len -= 1;
    expect(&file, 6, 1);
    fc_buf_finish(&file);
}

static void content_cannot_pass_for_a_record(void **state)
{
    (void)state;
    struct fc_buf forged = {};
    add(&forged, 99, 98, fc_span(text, 10));
    for (size_t before = 3800; before < FC_JOURNAL_BLOCK_BYTES; before++) {
        struct fc_buf changes = {}, file = {};
        fc_buf_append(&changes, text, before);
        fc_buf_append(&changes, forged.data, forged.len);
        add(&file, 2, 1, fc_buf_span(&changes));
        expect(&file, 2, 1);
        fc_buf_finish(&changes);
        fc_buf_finish(&file);
    }
    fc_buf_finish(&forged);
}

static void changes_are_taken_whole_or_not_at_all(void **state)
{
    (void)state;
    struct fc_buf changes = {};
    struct fc_journal_change put = {3, false, fc_span_str("key"), fc_span(text, 300)}, got;
    struct fc_journal_change del = {.table = 5, .deletes = true, .key = fc_span_str("k")};
    fc_journal_change_add(&changes, &put);
    for (size_t len = 0; len < changes.len; len++)
        assert_false(fc_journal_change_take(&(struct fc_span){changes.data, len}, &got));
    fc_journal_change_add(&changes, &del);
    struct fc_span rest = fc_buf_span(&changes);
    assert_true(fc_journal_change_take(&rest, &got));
    assert_true(got.table == 3 && !got.deletes && fc_span_eq(got.key, put.key));
    assert_true(fc_span_eq(got.value, put.value));
    assert_true(fc_journal_change_take(&rest, &got));
    assert_true(got.table == 5 && got.deletes && fc_span_eq(got.key, del.key) && rest.len == 0);
    while (!changes.failed)
        fc_journal_change_add(&changes, &put);
    assert_in_range(changes.len, FC_JOURNAL_CHANGES_BYTES_MAX - 310, FC_JOURNAL_CHANGES_BYTES_MAX);
    fc_buf_finish(&changes);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(changes_of_any_length_come_back),
        cmocka_unit_test(the_latest_counts_wherever_it_lies),
        cmocka_unit_test(a_torn_one_is_none),
        cmocka_unit_test(content_cannot_pass_for_a_record),
        cmocka_unit_test(changes_are_taken_whole_or_not_at_all),
    };
    for (size_t i = 0; i < sizeof text; i++)
        text[i] = (uint8_t)(i * 7 + i / 251);
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
