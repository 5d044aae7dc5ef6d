/* Large deltas, whose contents helpers work out: row for row what one thread makes of them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>

#include "store/core/replica/updates/workers.h"
#include "tests/support/replica.h"
#include "tests/support/rng.h"

enum { ENTRIES = 4200, LONG = 8000 };

struct bench {
    struct fc_test_federation fed;
    struct fc_test_party acme;
    struct fc_test_node helped, alone;
    char (*keys)[64];
    char *contents[ENTRIES];
    struct fc_hash secret;
};

static void pair_up(struct bench *bench, enum fc_test_backend backend)
{
    struct fc_test_node *nodes[] = {&bench->helped, &bench->alone};
    for (size_t i = 0; i < 2; i++) {
        fc_test_node_init_index(nodes[i], backend, &bench->fed, "a node");
        fc_test_admit(nodes[i], &bench->fed, &bench->acme);
    }
    bench->alone.replica->alone = true;
}

static int set_up(void **state)
{
    struct bench *bench = calloc(1, sizeof *bench);
    assert_non_null(bench);
    bench->keys = calloc(ENTRIES, sizeof *bench->keys);
    assert_non_null(bench->keys);
    fc_test_federation_init(&bench->fed, "ahead", 1);
    fc_test_party_init(&bench->acme, &bench->fed, "acme");
    bench->secret = fc_hash("test", fc_span_str("secret"));
    *state = bench;
    return 0;
}

static int tear_down(void **state)
{
    struct bench *bench = *state;
    fc_test_party_finish(&bench->acme);
    fc_test_federation_finish(&bench->fed);
    for (unsigned i = 0; i < ENTRIES; i++)
        free(bench->contents[i]);
    free(bench->keys);
    free(bench);
    return 0;
}

/* Mostly an offer; now and then no JSON, something long, or a part of another entry. */
static void write_content(struct bench *bench, unsigned i, uint64_t *seed)
{
    static const char *const words[] = {"Rechenzentrum", "cloud", "données", "water", "Straßen"};
    uint64_t kind = test_rng_below(seed, 40);
    size_t len = 0, size = kind == 1 ? LONG : 600;
    char *text = malloc(size + 100);
    assert_non_null(text);
    len =
        (size_t)sprintf(text, "%s\"id\":\"urn:%u\",\"gx:name\":\"offer %u\",\"gx:description\":\"",
                        kind == 0 ? "" : "{", i, i);
    while (len < size)
        len += (size_t)sprintf(text + len, "%s%u ", words[test_rng_below(seed, 5)],
                               (unsigned)test_rng_below(seed, 500));
    strcpy(text + len, "\"}");
    free(bench->contents[i]);
    bench->contents[i] = text;
    snprintf(bench->keys[i], sizeof *bench->keys, "https://acme.example/%u%s", i,
             i % 50 == 7 ? "#fedcat-part-0" : "");
}

static void publish(struct bench *bench, const struct fc_test_batch *batch)
{
    struct fc_test_node *nodes[] = {&bench->helped, &bench->alone};
    for (size_t i = 0; i < 2; i++) {
        struct fc_test_batch same = {.salt_secret = &bench->secret};
        same.ops = calloc(FC_TEST_BATCH_MAX, sizeof *same.ops);
        assert_non_null(same.ops);
        memcpy(same.ops, batch->ops, batch->op_count * sizeof *same.ops);
        same.op_count = batch->op_count;
        same.contents = batch->contents;
        same.content_count = batch->content_count;
        assert_int_equal(fc_test_publish(nodes[i], &bench->acme, &same, nullptr), FC_OK);
        free(same.ops);
    }
    struct fc_hash helped = fc_test_fingerprint(&bench->helped);
    struct fc_hash alone = fc_test_fingerprint(&bench->alone);
    assert_memory_equal(helped.b, alone.b, sizeof helped.b);
    assert_non_null(bench->helped.replica->worker_pool.data);
    assert_null(bench->alone.replica->worker_pool.data);
}

static void what_is_published_is_the_same(void **state)
{
    struct bench *bench = *state;
    struct fc_test_batch batch = {};
    uint64_t seed = 1;
    pair_up(bench, FC_TEST_LMDB);
    for (unsigned i = 0; i < ENTRIES; i++) {
        write_content(bench, i, &seed);
        fc_test_batch_put(&batch, bench->keys[i], bench->contents[i]);
    }
    publish(bench, &batch);
    /* Some change, some stay, some go, and some get another status. */
    batch.op_count = batch.content_count = 0;
    for (unsigned i = 0; i < ENTRIES; i++) {
        if (i % 11 == 3) {
            fc_test_batch_delete(&batch, bench->keys[i]);
        } else if (i % 11 == 5) {
            fc_test_batch_status(&batch, bench->keys[i], FC_STATUS_ENDED);
        } else {
            if (i % 3 == 0)
                write_content(bench, i, &seed);
            fc_test_batch_put(&batch, bench->keys[i], bench->contents[i]);
        }
    }
    publish(bench, &batch);
    assert_int_equal(fc_test_verify(&bench->helped, false), 0);
    fc_test_batch_finish(&batch);
    fc_test_node_finish(&bench->helped);
    fc_test_node_finish(&bench->alone);
}

/* -- what comes from peers --------------------------------------------------------------------- */

struct parcel {
    struct fc_buf record, ops, bytes, holds[ENTRIES];
    struct fc_delta delta;
    struct fc_content contents[ENTRIES];
    uint32_t count;
};

/* Contents as frames and plain, and some that are missing or not what was signed. */
static struct parcel *wrap(struct bench *bench, struct fc_test_node *from)
{
    struct parcel *parcel = calloc(1, sizeof *parcel);
    bool has_ops;
    assert_non_null(parcel);
    assert_int_equal(
        fc_replica_head(from->replica, &bench->acme.id, &parcel->record, &parcel->ops, &has_ops),
        FC_OK);
    assert_int_equal(
        fc_delta_write(fc_buf_span(&parcel->record), fc_buf_span(&parcel->ops), &parcel->bytes),
        FC_OK);
    assert_int_equal(fc_delta_parse(fc_buf_span(&parcel->bytes), &parcel->delta), FC_OK);
    for (unsigned i = 0; i < ENTRIES; i++) {
        struct fc_hash key_hash = fc_key_hash(fc_span_str(bench->keys[i]));
        struct fc_content *content = &parcel->contents[parcel->count];
        if (i % 13 == 1)
            continue;
        assert_int_equal(fc_replica_content_frame(from->replica, &bench->acme.id, &key_hash,
                                                  &parcel->holds[i], content),
                         FC_OK);
        content->salt[0] ^= i % 17 == 2;
        if (i % 5 == 0) {
            content->compressed = false;
            content->bytes = fc_span_str(bench->contents[i]);
        }
        parcel->count++;
    }
    return parcel;
}

static void parcel_destroy(struct parcel *parcel)
{
    for (unsigned i = 0; i < ENTRIES; i++)
        fc_buf_finish(&parcel->holds[i]);
    fc_buf_finish(&parcel->record);
    fc_buf_finish(&parcel->ops);
    fc_buf_finish(&parcel->bytes);
    free(parcel);
}

static void what_peers_push_is_the_same(void **state)
{
    struct bench *bench = *state;
    struct fc_test_node from, *nodes[] = {&bench->helped, &bench->alone};
    struct fc_test_batch batch = {.salt_secret = &bench->secret};
    uint64_t seed = 2;
    uint32_t bad[2];
    struct fc_hash prints[2];
    pair_up(bench, FC_TEST_MEMORY);
    fc_test_node_init(&from, FC_TEST_MEMORY, &bench->fed, "another");
    fc_test_admit(&from, &bench->fed, &bench->acme);
    for (unsigned i = 0; i < ENTRIES; i++) {
        write_content(bench, i, &seed);
        fc_test_batch_put(&batch, bench->keys[i], bench->contents[i]);
    }
    assert_int_equal(fc_test_publish(&from, &bench->acme, &batch, nullptr), FC_OK);
    struct parcel *parcel = wrap(bench, &from);
    for (size_t i = 0; i < 2; i++) {
        struct fc_replica *replica = nodes[i]->replica;
        assert_int_equal(fc_replica_begin(replica), FC_OK);
        assert_int_equal(fc_replica_apply(replica, &parcel->delta, parcel->contents, parcel->count,
                                          FC_TEST_NOW_MS, &bad[i]),
                         FC_OK);
        assert_int_equal(fc_replica_commit(replica), FC_OK);
        prints[i] = fc_test_fingerprint(nodes[i]);
    }
    assert_memory_equal(prints[0].b, prints[1].b, sizeof prints[0].b);
    assert_int_equal(bad[0], bad[1]);
    assert_in_range(bad[0], ENTRIES / 20, ENTRIES / 17);
    assert_non_null(bench->helped.replica->worker_pool.data);
    /* They stay while much comes. */
    bool more;
    assert_int_equal(fc_replica_begin(bench->helped.replica), FC_OK);
    assert_int_equal(fc_replica_tidy(bench->helped.replica, 100, &more), FC_OK);
    assert_int_equal(fc_replica_commit(bench->helped.replica), FC_OK);
    assert_null(bench->helped.replica->worker_pool.data);
    parcel_destroy(parcel);
    fc_test_batch_finish(&batch);
    fc_test_node_finish(&from);
    fc_test_node_finish(&bench->helped);
    fc_test_node_finish(&bench->alone);
}

static void what_is_loaded_is_the_same(void **state)
{
    struct bench *bench = *state;
    struct fc_test_node from, *nodes[] = {&bench->helped, &bench->alone};
    struct fc_test_batch batch = {.salt_secret = &bench->secret};
    uint64_t seed = 4;
    pair_up(bench, FC_TEST_MEMORY);
    fc_test_node_init(&from, FC_TEST_MEMORY, &bench->fed, "another");
    fc_test_admit(&from, &bench->fed, &bench->acme);
    for (unsigned step = 1; step <= 3; step += 2) { /* all, and then a third of them changed */
        batch.op_count = batch.content_count = 0;
        for (unsigned i = 0; i < ENTRIES; i += step) {
            write_content(bench, i, &seed);
            fc_test_batch_put(&batch, bench->keys[i], bench->contents[i]);
        }
        assert_int_equal(fc_test_publish(&from, &bench->acme, &batch, nullptr), FC_OK);
        for (size_t i = 0; i < 2; i++)
            assert_int_equal(fc_test_catch_up(&from, nodes[i], &bench->acme.id,
                                              step == 1 ? FC_LOAD_WHOLE : FC_LOAD_CHANGES,
                                              FC_BLOCK_BYTES),
                             FC_OK);
        struct fc_hash helped = fc_test_fingerprint(nodes[0]),
                       alone = fc_test_fingerprint(nodes[1]);
        assert_memory_equal(helped.b, alone.b, sizeof helped.b);
    }
    assert_non_null(bench->helped.replica->worker_pool.data);
    fc_test_batch_finish(&batch);
    fc_test_node_finish(&from);
    fc_test_node_finish(&bench->helped);
    fc_test_node_finish(&bench->alone);
}

static long peak_mb(void)
{
    struct rusage usage;
    assert_int_equal(getrusage(RUSAGE_SELF, &usage), 0);
    return usage.ru_maxrss / 1024;
}

/* The first item ends the block; what the others would open to is gigabytes. */
static void what_is_not_wanted_any_more_is_not_opened(void **state)
{
    static const uint8_t zeros[FC_CONTENT_BYTES_MAX];
    struct bench *bench = *state;
    struct fc_buf items = {}, frames = {};
    struct fc_codec *codec;
    struct fc_load *load;
    pair_up(bench, FC_TEST_MEMORY);
    struct fc_replica *replica = bench->helped.replica;
    assert_int_equal(fc_replica_codec(replica, &codec), FC_OK);
    assert_int_equal(fc_content_pack(codec, fc_span(zeros, sizeof zeros), &frames), FC_OK);
    struct fc_item item = {.key = fc_span_str("urn:1"),
                           .version = fc_version_make(1, 1),
                           .status = FC_STATUS_ACTIVE,
                           .media_type = fc_span_str("text/plain"),
                           .has_content = true,
                           .frame_len = (uint32_t)frames.len};
    assert_non_null(fc_buf_extend(&frames, (size_t)(FC_THREAD_POOL_JOBS - 1) * item.frame_len));
    for (size_t i = 0; i < FC_THREAD_POOL_JOBS; i++) {
        memmove(frames.data + i * item.frame_len, frames.data, item.frame_len);
        item.size = sizeof zeros - (i == 0);
        fc_item_write(&item, &items);
    }
    long before_mb = peak_mb();
    assert_int_equal(fc_replica_begin(replica), FC_OK);
    assert_int_equal(fc_load_begin(replica, &bench->acme.id, FC_LOAD_WHOLE, &load), FC_OK);
    assert_int_equal(fc_load_add(load, fc_buf_span(&items), fc_buf_span(&frames)), FC_E_SIGNATURE);
    assert_in_range(peak_mb() - before_mb, 0, 200);
    fc_load_abort(load);
    fc_replica_abort(replica);
    fc_buf_finish(&items);
    fc_buf_finish(&frames);
    fc_test_node_finish(&bench->helped);
    fc_test_node_finish(&bench->alone);
}

/* An operation that fits nothing ends the delta while others are still worked at. */
static void what_is_refused_leaves_nothing(void **state)
{
    struct bench *bench = *state;
    struct fc_test_batch batch = {.salt_secret = &bench->secret};
    uint64_t seed = 3;
    pair_up(bench, FC_TEST_MEMORY);
    struct fc_hash before = fc_test_fingerprint(&bench->helped);
    for (unsigned i = 0; i < ENTRIES; i++) {
        write_content(bench, i, &seed);
        fc_test_batch_put(&batch, bench->keys[i], bench->contents[i]);
    }
    batch.sign_err = FC_E_COUNTER;
    assert_int_equal(fc_test_publish(&bench->helped, &bench->acme, &batch, nullptr), FC_E_COUNTER);
    struct fc_hash after = fc_test_fingerprint(&bench->helped);
    assert_memory_equal(before.b, after.b, sizeof before.b);
    fc_test_batch_finish(&batch);
    fc_test_node_finish(&bench->helped);
    fc_test_node_finish(&bench->alone);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_is_published_is_the_same),
        cmocka_unit_test(what_peers_push_is_the_same),
        cmocka_unit_test(what_is_loaded_is_the_same),
        cmocka_unit_test(what_is_not_wanted_any_more_is_not_opened),
        cmocka_unit_test(what_is_refused_leaves_nothing),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down);
}
