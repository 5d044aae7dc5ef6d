/* The checksum that spares a sender the decompression must never vouch for a damaged document. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "store/core/record/restricted.h"
#include "store/core/replica/frame_checksum.h"
#include "store/core/replica/state.h"
#include "tests/support/replica.h"

#define assert_ok(call) assert_int_equal(call, FC_OK)
#define KEY             "urn:offer:1"
#define DOCUMENT        "{\"name\":\"Object storage in Lyon\"}"

static struct fc_test_federation fed;
static struct fc_test_party acme;
static struct fc_test_node node, peer;

static int set_up(void **state)
{
    (void)state;
    fc_test_federation_init(&fed, "checksums", 1);
    fc_test_party_init(&acme, &fed, "acme");
    fc_test_node_init(&node, FC_TEST_MEMORY, &fed, "a node");
    fc_test_node_init(&peer, FC_TEST_MEMORY, &fed, "its peer");
    fc_test_admit(&node, &fed, &acme);
    fc_test_admit(&peer, &fed, &acme);
    fc_test_publish_one(&node, &acme, KEY, DOCUMENT);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    fc_test_node_finish(&node);
    fc_test_node_finish(&peer);
    fc_test_party_finish(&acme);
    fc_test_federation_finish(&fed);
    return 0;
}

/* An entry and a copy of its frame, within the node's write transaction. */
struct stored {
    struct fc_txn *txn;
    uint32_t generation;
    struct fc_entry entry;
    struct fc_buf row, frame;
};

static void open_entry(struct fc_test_node *holder, const char *key, struct stored *out)
{
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    struct fc_span frame;
    *out = (struct stored){.generation = fc_test_feed(holder, &acme.id).generation};
    assert_ok(fc_replica_begin(holder->replica));
    out->txn = holder->replica->txn;
    assert_ok(fc_entry_get(out->txn, out->generation, &key_hash, &out->row, &out->entry));
    assert_ok(fc_entry_frame(out->txn, out->generation, &out->entry, &frame));
    fc_buf_append(&out->frame, frame.data, frame.len);
}

static void close_entry(struct fc_test_node *holder, struct stored *stored)
{
    assert_ok(fc_replica_commit(holder->replica));
    fc_buf_finish(&stored->row);
    fc_buf_finish(&stored->frame);
}

static bool matches(const struct stored *stored)
{
    return fc_frame_checksum_matches(stored->txn, stored->generation, &stored->entry,
                                     fc_buf_span(&stored->frame));
}

static bool is_vouched_for(struct fc_test_node *holder, const char *key)
{
    struct stored stored;
    open_entry(holder, key, &stored);
    const bool result = matches(&stored);
    close_entry(holder, &stored);
    return result;
}

static void deprecate(void)
{
    struct fc_test_batch batch = {};
    fc_test_batch_status(&batch, KEY, FC_STATUS_DEPRECATED);
    assert_ok(fc_test_publish(&node, &acme, &batch, nullptr));
    fc_test_batch_finish(&batch);
}

static void a_published_or_fetched_document_has_a_checksum(void **state)
{
    (void)state;
    assert_true(is_vouched_for(&node, KEY));
    assert_ok(fc_test_catch_up(&node, &peer, &acme.id, FC_LOAD_WHOLE, 4096));
    assert_true(is_vouched_for(&peer, KEY));
    deprecate();
    assert_true(is_vouched_for(&node, KEY));
}

static void flip_each_bit(const struct stored *stored, uint8_t *bytes, size_t len)
{
    for (size_t bit = 0; bit < 8 * len; bit++) {
        bytes[bit / 8] ^= 1U << (bit % 8);
        assert_false(matches(stored));
        bytes[bit / 8] ^= 1U << (bit % 8);
    }
}

static void every_flipped_bit_is_noticed(void **state)
{
    (void)state;
    struct stored stored;
    open_entry(&node, KEY, &stored);
    flip_each_bit(&stored, stored.frame.data, stored.frame.len);
    flip_each_bit(&stored, stored.entry.salt, sizeof stored.entry.salt);
    flip_each_bit(&stored, stored.entry.commitment.b, sizeof stored.entry.commitment.b);
    flip_each_bit(&stored, (uint8_t *)&stored.entry.size, sizeof stored.entry.size);
    assert_true(matches(&stored));
    close_entry(&node, &stored);
}

/* The entry's row moves to the new version, but nobody has read the document. */
static void a_change_of_status_does_not_vouch_for_damage(void **state)
{
    (void)state;
    struct stored stored;
    open_entry(&node, KEY, &stored);
    const struct fc_entry_key key = fc_entry_key(stored.generation, &stored.entry.key_hash);
    stored.frame.data[stored.frame.len - 1] ^= 1;
    assert_ok(fc_kv_put(stored.txn, FC_TABLE_CONTENT, fc_span(key.b, sizeof key.b),
                        fc_buf_span(&stored.frame)));
    close_entry(&node, &stored);
    deprecate();
    assert_false(is_vouched_for(&node, KEY));
}

static void a_restricted_entry_has_one_too(void **state)
{
    (void)state;
    fc_test_publish_one(&node, &acme, FC_READING_KEY_ENTRY, DOCUMENT);
    assert_true(is_vouched_for(&node, FC_READING_KEY_ENTRY));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_published_or_fetched_document_has_a_checksum, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(every_flipped_bit_is_noticed, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_change_of_status_does_not_vouch_for_damage, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(a_restricted_entry_has_one_too, set_up, tear_down),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
