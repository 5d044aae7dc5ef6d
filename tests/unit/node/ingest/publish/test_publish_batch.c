/* Documents on their way into a feed: how many go at once, and what becomes of bad ones. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/ingest/publish/batch.h"
#include "store/core/record/part.h"

struct seen {
    size_t faults;
    uint32_t sent[64]; /* sizes of deltas */
    size_t sends;
    enum fc_err answer; /* of a send */
    uint32_t quota;     /* a send of more entries in all is refused */
    uint32_t held;
    struct fc_hash last; /* the greatest of the last delta's keys */
    bool apart;          /* each delta's keys were above those of the one before */
};

static void fault(void *ctx, const char *place, const char *text)
{
    struct seen *seen = ctx;
    seen->faults++;
    assert_true(strlen(place) > 0 && strlen(text) > 0);
}

static enum fc_err send(void *ctx, const struct fc_op *ops, uint32_t op_count,
                        const struct fc_content *contents, uint32_t content_count,
                        uint32_t *changed)
{
    struct seen *seen = ctx;
    assert_int_equal(op_count, content_count);
    assert_true(op_count > 0 && fc_hash_eq(&ops[0].key_hash, &contents[0].key_hash));
    if (seen->answer != FC_OK)
        return seen->answer;
    if (seen->quota && seen->held + op_count > seen->quota)
        return FC_E_QUOTA;
    struct fc_hash least = ops[0].key_hash, greatest = least;
    for (uint32_t i = 1; i < op_count; i++) {
        least = fc_hash_cmp(&ops[i].key_hash, &least) < 0 ? ops[i].key_hash : least;
        greatest = fc_hash_cmp(&ops[i].key_hash, &greatest) > 0 ? ops[i].key_hash : greatest;
    }
    seen->apart = seen->sends == 0 || (seen->apart && fc_hash_cmp(&least, &seen->last) > 0);
    seen->last = greatest;
    seen->held += op_count;
    seen->sent[seen->sends++ % 64] = op_count;
    *changed = op_count;
    return FC_OK;
}

static const char *explain(void *ctx, enum fc_err err)
{
    (void)ctx;
    return fc_err_text(err);
}

static struct fc_batch *make_batch(struct seen *seen, uint32_t ops_max)
{
    struct fc_batch *batch = nullptr;
    struct fc_batch_config config = {
        .ops_max = ops_max, .ctx = seen, .send = send, .explain = explain, .fault = fault};
    assert_int_equal(fc_batch_create(&config, &batch), FC_OK);
    return batch;
}

static enum fc_err add(struct fc_batch *batch, unsigned number)
{
    char text[96], place[32];
    snprintf(text, sizeof text, "{\"id\":\"https://x.example/%u\",\"type\":\"x\"}", number);
    snprintf(place, sizeof place, "place %u", number);
    return fc_batch_add(batch, place, fc_span_str(text));
}

static void batches_are_split(void **state)
{
    (void)state;
    struct seen seen = {};
    struct fc_batch *batch = make_batch(&seen, 10);
    for (unsigned i = 0; i < 25; i++)
        assert_int_equal(add(batch, i), FC_OK);
    assert_int_equal(add(batch, 3), FC_OK); /* a repeat, of a document that went out before */
    assert_int_equal(fc_batch_add(batch, "bad", fc_span_str("{\"id\":")), FC_OK);
    assert_int_equal(fc_batch_flush(batch), FC_OK);
    assert_int_equal(seen.sends, 3);
    assert_int_equal(seen.sent[0], 10);
    assert_int_equal(seen.sent[2], 5);
    assert_true(seen.apart); /* so the store writes each of its pages for one of them */
    struct fc_batch_counts counts = fc_batch_counts(batch);
    assert_int_equal(counts.published, 25);
    assert_int_equal(counts.failed, 2);
    assert_int_equal(seen.faults, 2);
    fc_batch_destroy(batch);
}

/* And ends the batch. */
static void send_large(struct fc_batch *batch, unsigned count)
{
    enum { BYTES = 700 * 1024 };
    char *text = malloc(BYTES);
    for (unsigned i = 0; i < count; i++) {
        int head = snprintf(text, BYTES, "{\"id\":\"https://x.example/%u\",\"a\":\"", i);
        memset(text + head, 'a', (size_t)(BYTES - head));
        memcpy(text + BYTES - 2, "\"}", 2);
        assert_int_equal(fc_batch_add(batch, "large", fc_span(text, BYTES)), FC_OK);
    }
    assert_int_equal(fc_batch_flush(batch), FC_OK);
    free(text);
    fc_batch_destroy(batch);
}

static void large_documents_fill_a_batch(void **state)
{
    (void)state;
    struct seen seen = {};
    send_large(make_batch(&seen, 1000), 11);
    assert_int_equal(seen.sends, 2); /* eight of 0.7 MB fit in 6 MiB */
    assert_int_equal(seen.sent[0], 8);
}

static void more_is_put_in_order_for_a_large_feed(void **state)
{
    (void)state;
    for (uint64_t gigabytes = 0; gigabytes < 2; gigabytes++) {
        struct seen seen = {};
        struct fc_batch *batch = nullptr;
        struct fc_publisher publisher = {.held_bytes = gigabytes << 30};
        const struct fc_batch_config config = {
            .ops_max = 1000, .publisher = &publisher, .ctx = &seen, .send = send, .fault = fault};
        assert_int_equal(fc_batch_create(&config, &batch), FC_OK);
        send_large(batch, 50);
        assert_int_equal(seen.apart, gigabytes > 0);
    }
}

static void the_good_ones_go_through(void **state)
{
    (void)state;
    struct seen seen = {.quota = 13};
    struct fc_batch *batch = make_batch(&seen, 10);
    for (unsigned i = 0; i < 30; i++)
        assert_int_equal(add(batch, i), FC_OK);
    assert_int_equal(fc_batch_flush(batch), FC_OK);
    struct fc_batch_counts counts = fc_batch_counts(batch);
    assert_int_equal(counts.published, 13);
    assert_int_equal(counts.failed, 17);
    assert_int_equal(seen.faults, 17);
    fc_batch_destroy(batch);
    /* a fault that is not the documents' ends the run */
    seen = (struct seen){.answer = FC_E_FULL};
    batch = make_batch(&seen, 2);
    assert_int_equal(add(batch, 0), FC_OK);
    assert_int_equal(add(batch, 1), FC_OK);
    assert_int_equal(add(batch, 2), FC_OK);
    assert_int_equal(fc_batch_flush(batch), FC_E_FULL);
    assert_int_equal(fc_batch_counts(batch).failed, 3);
    fc_batch_destroy(batch);
}

/* The disk fills up after the first delta. */
static enum fc_err send_once(void *ctx, const struct fc_op *ops, uint32_t op_count,
                             const struct fc_content *contents, uint32_t content_count,
                             uint32_t *changed)
{
    struct seen *seen = ctx;
    const enum fc_err err = send(ctx, ops, op_count, contents, content_count, changed);
    seen->answer = FC_E_FULL;
    return err;
}

static void only_stored_documents_are_counted(void **state)
{
    /* The sending fails, or the reading does before anything is sent. */
    static const struct {
        enum fc_err reading, result;
        unsigned stored;
    } cases[] = {{FC_OK, FC_E_FULL, 4}, {FC_E_CLOSED, FC_E_CLOSED, 0}};
    (void)state;
    for (size_t c = 0; c < sizeof cases / sizeof cases[0]; c++) {
        struct seen seen = {};
        struct fc_batch *batch = nullptr;
        const struct fc_batch_config config = {
            .ops_max = 4, .ctx = &seen, .send = send_once, .explain = explain, .fault = fault};
        assert_int_equal(fc_batch_create(&config, &batch), FC_OK);
        for (unsigned i = 0; i < 11; i++) {
            char text[64];
            snprintf(text, sizeof text, "{\"id\":\"https://x.example/%u\"}", i);
            assert_int_equal(fc_batch_add(batch, "place", fc_span_str(text)), FC_OK);
        }
        assert_int_equal(fc_batch_end(batch, cases[c].reading), cases[c].result);
        const struct fc_batch_counts counts = fc_batch_counts(batch);
        assert_int_equal(counts.fresh, cases[c].stored);
        assert_int_equal(counts.failed, 11 - cases[c].stored);
        assert_int_equal(seen.faults, counts.failed);
        fc_batch_destroy(batch);
    }
}

static void many_keys_are_remembered(void **state)
{
    (void)state;
    struct seen seen = {};
    struct fc_batch *batch = make_batch(&seen, 8192);
    for (unsigned round = 0; round < 2; round++)
        for (unsigned i = 0; i < 3000; i++)
            assert_int_equal(add(batch, i), FC_OK);
    assert_int_equal(fc_batch_flush(batch), FC_OK);
    assert_int_equal(fc_batch_counts(batch).published, 3000);
    assert_int_equal(seen.faults, 3000);
    fc_batch_destroy(batch);
}

/* -- a thread of its own ----------------------------------------------------------------------- */

/* All that is told, in order. */
struct story {
    struct seen seen;
    char text[64 * 1024];
    size_t len;
    atomic_uint added;
    unsigned awaited;        /* sending waits until so many were added */
    unsigned added_at_first; /* when the first send went on; 0 before */
};

static void tell_fault(void *ctx, const char *place, const char *text)
{
    struct story *story = ctx;
    story->len += (size_t)snprintf(story->text + story->len, sizeof story->text - story->len,
                                   "%s: %s\n", place, text);
}

static enum fc_err send_slowly(void *ctx, const struct fc_op *ops, uint32_t op_count,
                               const struct fc_content *contents, uint32_t content_count,
                               uint32_t *changed)
{
    struct story *story = ctx;
    usleep(5000);
    for (int i = 0; i < 60000 && !story->added_at_first && story->added < story->awaited; i++)
        usleep(1000);
    story->added_at_first = story->added_at_first ? story->added_at_first : story->added;
    return send(&story->seen, ops, op_count, contents, content_count, changed);
}

static struct fc_batch_counts play(struct story *story, bool ahead, unsigned awaited)
{
    enum { DOCUMENTS = 140, BYTES = 700 * 1024 };
    struct fc_batch_config config = {.ops_max = 5,
                                     .ahead = ahead,
                                     .ctx = story,
                                     .send = send_slowly,
                                     .explain = explain,
                                     .fault = tell_fault};
    struct fc_batch *batch = nullptr;
    char *text = malloc(BYTES), place[32];
    assert_non_null(text);
    *story = (struct story){.seen.quota = 12, .awaited = awaited};
    assert_int_equal(fc_batch_create(&config, &batch), FC_OK);
    for (unsigned i = 0; i < DOCUMENTS; i++) {
        int head = snprintf(text, BYTES, "{\"id\":\"https://x.example/%u\",\"a\":\"", i);
        memset(text + head, 'a', (size_t)(BYTES - head));
        memcpy(text + BYTES - 2, i % 9 == 4 ? "a\"" : "\"}", 2);
        snprintf(place, sizeof place, "place %u", i);
        assert_int_equal(fc_batch_add(batch, place, fc_span(text, BYTES)), FC_OK);
        story->added++;
    }
    assert_int_equal(fc_batch_flush(batch), FC_OK);
    struct fc_batch_counts counts = fc_batch_counts(batch);
    fc_batch_destroy(batch);
    free(text);
    return counts;
}

static void who_reads_on_hears_the_same(void **state)
{
    static struct story stories[2];
    struct fc_batch_counts counts[2];
    (void)state;
    counts[0] = play(&stories[0], false, 0);
    counts[1] = play(&stories[1], true, stories[0].added_at_first + 1);
    assert_int_equal(counts[0].published, 12);
    assert_memory_equal(&counts[0], &counts[1], sizeof counts[0]);
    assert_string_equal(stories[0].text, stories[1].text);
    assert_int_equal(stories[0].seen.sends, stories[1].seen.sends);
    assert_true(stories[1].added_at_first > stories[0].added_at_first);
}

static void what_ends_the_run_is_heard_later(void **state)
{
    (void)state;
    static struct story story;
    story = (struct story){.seen.answer = FC_E_CLOSED};
    struct fc_batch_config config = {.ops_max = 2,
                                     .ahead = true,
                                     .ctx = &story,
                                     .send = send_slowly,
                                     .explain = explain,
                                     .fault = tell_fault};
    struct fc_batch *batch = nullptr;
    assert_int_equal(fc_batch_create(&config, &batch), FC_OK);
    assert_int_equal(fc_batch_wait(batch), FC_OK);
    for (unsigned i = 0; i < 5; i++)
        assert_int_equal(add(batch, i), FC_OK);
    assert_int_equal(fc_batch_flush(batch), FC_E_CLOSED);
    assert_int_equal(fc_batch_counts(batch).failed, 5);
    assert_int_equal(fc_batch_wait(batch), FC_OK);
    fc_batch_destroy(batch);
}

static bool has_key(const struct fc_op *ops, uint32_t count, struct fc_span key)
{
    for (uint32_t i = 0; i < count; i++)
        if (fc_span_eq(ops[i].key, key))
            return true;
    return false;
}

static enum fc_err send_whole_datasets(void *ctx, const struct fc_op *ops, uint32_t op_count,
                                       const struct fc_content *contents, uint32_t content_count,
                                       uint32_t *changed)
{
    for (uint32_t i = 0; i < op_count; i++)
        assert_true(!fc_part_is(ops[i].key) || has_key(ops, op_count, fc_part_whole(ops[i].key)));
    return send(ctx, ops, op_count, contents, content_count, changed);
}

/* Otherwise other nodes would list the parts as strays until the dataset arrives. */
static void parts_share_a_delta_with_their_dataset(void **state)
{
    enum { DATASETS = 15, BYTES = 720 * 1024 }; /* the first window fills within a dataset */
    static const char *const endings[] = {"#fedcat-part-0", "#fedcat-part-1", ""};
    (void)state;
    struct seen seen = {};
    struct fc_batch *batch = nullptr;
    const struct fc_batch_config config = {.ops_max = 100,
                                           .ctx = &seen,
                                           .send = send_whole_datasets,
                                           .explain = explain,
                                           .fault = fault};
    char *text = malloc(BYTES + 1);
    assert_non_null(text);
    assert_int_equal(fc_batch_create(&config, &batch), FC_OK);
    for (unsigned i = 0; i < 3 * DATASETS; i++) {
        const int head = snprintf(
            text, BYTES, "{\"id\":\"urn:x:%u%s\",\"hasPart\":\"urn:x:%u#fedcat-part-0\",\"a\":\"",
            i / 3, endings[i % 3], i / 3);
        memset(text + head, 'a', (size_t)(BYTES - head));
        memcpy(text + BYTES - 2, "\"}", 3);
        assert_int_equal(fc_batch_add(batch, "place", fc_span(text, BYTES)), FC_OK);
    }
    assert_int_equal(fc_batch_flush(batch), FC_OK);
    assert_int_equal(fc_batch_counts(batch).published, 3 * DATASETS);
    fc_batch_destroy(batch);
    free(text);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(batches_are_split),
        cmocka_unit_test(large_documents_fill_a_batch),
        cmocka_unit_test(more_is_put_in_order_for_a_large_feed),
        cmocka_unit_test(parts_share_a_delta_with_their_dataset),
        cmocka_unit_test(the_good_ones_go_through),
        cmocka_unit_test(only_stored_documents_are_counted),
        cmocka_unit_test(many_keys_are_remembered),
        cmocka_unit_test(who_reads_on_hears_the_same),
        cmocka_unit_test(what_ends_the_run_is_heard_later),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
