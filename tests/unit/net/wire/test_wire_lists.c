/* Bounds of everything that is a list or a run inside a message: the largest passes, one more does
 * not. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "net/wire/wire.h"

static uint8_t bytes[FC_FRAME_BYTES_MAX];

static void put_record(struct fc_buf *out)
{
    fc_pack_bin(out, fc_span_str("record"));
}
static void put_row(struct fc_buf *out)
{
    fc_wire_put_row(out, &(struct fc_wire_row){1, fc_span_str("record")});
}
static void put_content(struct fc_buf *out)
{
    const struct fc_content content = {.bytes = fc_span_str("{}")};
    fc_wire_put_content(out, nullptr, &content);
}
static void put_content_of(struct fc_buf *out)
{
    const struct fc_content content = {.bytes = fc_span_str("{}")};
    fc_wire_put_content(out, &(struct fc_hash){{0}}, &content);
}
static void put_want(struct fc_buf *out)
{
    fc_wire_put_want(out, &(struct fc_hash){{0}}, &(struct fc_hash){{0}});
}
static void put_prefix(struct fc_buf *out)
{
    fc_wire_put_prefix(out, &(struct fc_prefix){});
}
static void put_place(struct fc_buf *out)
{
    fc_wire_put_place(out, &(struct fc_wire_place){});
}

/* Where each kind of message has its list. */
static const struct {
    enum fc_wire_kind kind;
    size_t list; /* its place in struct fc_wire */
    uint32_t max;
    void (*put)(struct fc_buf *out);
} lists[] = {
#define LIST(kind, member, max, put) {FC_WIRE_##kind, offsetof(struct fc_wire, member), max, put}
    LIST(CHARTERS, charters.records, FC_CHARTERS_MAX, put_record),
    LIST(PAGE, page.rows, FC_PAGE_ROWS_MAX, put_row),
    LIST(RECORDS, records.records, FC_FETCH_MAX, put_record),
    LIST(DELTA, delta.contents, FC_OPS_MAX, put_content),
    LIST(WALK, walk.prefixes, FC_PREFIXES_MAX, put_prefix),
    LIST(NODES, nodes.places, FC_PREFIXES_MAX, put_place),
    LIST(WANT, want.wants, FC_WANT_MAX, put_want),
    LIST(CONTENTS, contents.contents, FC_WANT_MAX, put_content_of),
};

static enum fc_err pass(const struct fc_wire *message)
{
    struct fc_buf out = {};
    struct fc_wire back;
    assert_int_equal(fc_wire_encode(message, &out), FC_OK);
    enum fc_err err = fc_wire_decode(fc_buf_span(&out), &back);
    fc_buf_finish(&out);
    return err;
}

static void lists_have_their_bounds(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof lists / sizeof *lists; i++) {
        struct fc_wire message = {.kind = lists[i].kind};
        struct fc_wire_list *list = (void *)((char *)&message + lists[i].list);
        struct fc_buf items = {};
        for (uint32_t j = 0; j < lists[i].max; j++)
            lists[i].put(&items);
        *list = (struct fc_wire_list){lists[i].max, fc_buf_span(&items)};
        assert_int_equal(pass(&message), FC_OK);
        lists[i].put(&items);
        *list = (struct fc_wire_list){lists[i].max + 1, fc_buf_span(&items)};
        assert_int_equal(pass(&message), FC_E_BOUND);
        *list = (struct fc_wire_list){1, fc_span_str("\xc0")}; /* none of its items */
        assert_int_equal(pass(&message), FC_E_FORMAT);
        fc_buf_finish(&items);
    }
}

/* Bytes that may be so many, in one field of a message. */
static void runs_of_bytes_have_their_bounds(void **state)
{
    static const struct {
        enum fc_wire_kind kind;
        size_t run;
        size_t max;
    } runs[] = {
#define RUN(kind, member, max) {FC_WIRE_##kind, offsetof(struct fc_wire, member), max}
        RUN(HELLO, hello.certificate, FC_RECORD_BYTES_MAX),
        RUN(HELLO, hello.descriptor, FC_RECORD_BYTES_MAX),
        RUN(FETCH, fetch.items, FC_FETCH_MAX * FC_RIBLT_ITEM_BYTES),
        RUN(DELTA, delta.delta, FC_DELTA_BYTES_MAX),
        RUN(BLOCK, block.head, FC_RECORD_BYTES_MAX),
        RUN(BLOCK, block.items, FC_ITEMS_BYTES_MAX),
        RUN(BLOCK, block.frames, FC_FRAMES_BYTES_MAX),
        RUN(NODES, nodes.head, FC_RECORD_BYTES_MAX),
        RUN(VIEW, opaque.bytes, FC_OPAQUE_BYTES_MAX),
        RUN(SPREAD, opaque.bytes, FC_OPAQUE_BYTES_MAX),
        RUN(ANNOUNCE, announce.bytes, FC_OPAQUE_BYTES_MAX),
        RUN(COMPARE, compare.after, FC_RIBLT_ITEM_BYTES),
        RUN(SKETCH, sketch.symbols, FC_SKETCH_SYMBOLS * FC_RIBLT_SYMBOL_BYTES),
        RUN(SKETCH, sketch.items, FC_SKETCH_ITEMS * FC_RIBLT_ITEM_BYTES),
    };
    (void)state;
    for (size_t i = 0; i < sizeof runs / sizeof *runs; i++) {
        struct fc_wire message = {.kind = runs[i].kind};
        struct fc_span *run = (void *)((char *)&message + runs[i].run);
        if (runs[i].kind == FC_WIRE_BLOCK)
            message.block.mode = FC_MODE_WHOLE;
        *run = fc_span(bytes, runs[i].max);
        assert_int_equal(pass(&message), FC_OK);
        run->len++;
        assert_int_equal(pass(&message), FC_E_BOUND);
    }
}

static void numbers_have_their_bounds(void **state)
{
    static const struct {
        enum fc_wire_kind kind;
        size_t number;
        uint64_t max;
    } numbers[] = {
#define NUMBER(kind, member, max) {FC_WIRE_##kind, offsetof(struct fc_wire, member), max}
        NUMBER(HELLO, hello.version_max, FC_WIRE_VERSIONS_MAX),
        NUMBER(FEED, feed.credit, FC_CREDIT_MAX),
        NUMBER(MORE, more.credit, FC_CREDIT_MAX),
        NUMBER(RECORDS, records.looked, FC_FETCH_MAX),
        NUMBER(CONTENTS, contents.looked, FC_WANT_MAX),
        NUMBER(COMPARE, compare.from, FC_RIBLT_SYMBOLS_MAX),
        NUMBER(COMPARE, compare.want, FC_SKETCH_SYMBOLS),
        NUMBER(SKETCH, sketch.from, FC_RIBLT_SYMBOLS_MAX),
        NUMBER(SKETCH, sketch.count, UINT32_MAX),
    };
    (void)state;
    for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++) {
        struct fc_wire message = {.kind = numbers[i].kind};
        uint64_t *number = (void *)((char *)&message + numbers[i].number);
        *number = numbers[i].max;
        assert_int_equal(pass(&message), FC_OK);
        ++*number;
        assert_int_equal(pass(&message), FC_E_BOUND);
    }
}

/* What is absent is nil; an empty run would be a second way to say so. */
static void absent_is_said_in_one_way(void **state)
{
    struct fc_buf out = {};
    struct fc_wire message;
    (void)state;
    for (int empty = 0; empty < 2; empty++) {
        fc_buf_clear(&out);
        fc_pack_array(&out, 4);
        fc_pack_uint(&out, FC_WIRE_NODES);
        fc_pack_uint(&out, 1);
        if (empty)
            fc_pack_bin(&out, (struct fc_span){});
        else
            fc_pack_nil(&out);
        fc_pack_array(&out, 0);
        assert_int_equal(fc_wire_decode(fc_buf_span(&out), &message), empty ? FC_E_FORMAT : FC_OK);
    }
    fc_buf_finish(&out);
}

/* A run of items of 16 bytes each, of symbols of 20: no part of one. */
static void runs_are_whole(void **state)
{
    struct fc_wire fetch = {.kind = FC_WIRE_FETCH}, sketch = {.kind = FC_WIRE_SKETCH};
    (void)state;
    assert_int_equal(pass(&fetch), FC_E_FORMAT); /* it asks for nothing */
    fetch.fetch.items = fc_span(bytes, 17);
    assert_int_equal(pass(&fetch), FC_E_FORMAT);
    sketch.sketch.symbols = fc_span(bytes, 20);
    assert_int_equal(pass(&sketch), FC_OK);
    sketch.sketch.more = true; /* only items go on */
    assert_int_equal(pass(&sketch), FC_E_FORMAT);
    sketch.sketch.more = false;
    sketch.sketch.items = fc_span(bytes, 16); /* one or the other */
    assert_int_equal(pass(&sketch), FC_E_FORMAT);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(lists_have_their_bounds),
        cmocka_unit_test(runs_of_bytes_have_their_bounds),
        cmocka_unit_test(numbers_have_their_bounds),
        cmocka_unit_test(absent_is_said_in_one_way),
        cmocka_unit_test(runs_are_whole),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
