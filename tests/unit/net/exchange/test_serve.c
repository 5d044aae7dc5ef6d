#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "net/exchange/serve.h"
#include "store/core/replica/priv.h"
#include "tests/support/peers_case.h"

/* Asks as peer 0; the answer must be of this kind, and the only one. */
static struct fc_wire ask(const struct fc_wire *question, enum fc_wire_kind kind)
{
    struct fc_wire answer;
    core_peers_hear(&all, 0, question);
    assert_int_equal(core_peers_messages(&all, kind), 1);
    assert_true(core_node_sent(&all.node, kind, &answer));
    return answer;
}

static void publish(struct fc_test_batch *batch)
{
    assert_int_equal(fc_test_publish(&all.node.store, &all.self, batch, nullptr), FC_OK);
    assert_int_equal(core_node_step(&all.node, (struct fc_event){.kind = FC_EVENT_LOCAL}), FC_OK);
}

/* -- pages ------------------------------------------------------------------------------------- */

static uint32_t rows_of(const struct fc_wire *page, uint64_t after)
{
    struct fc_unpack in;
    uint32_t count = 0;
    fc_wire_items(&in, &page->page.rows);
    while (fc_wire_more_items(&in)) {
        struct fc_wire_row row;
        fc_wire_get_row(&in, &row);
        assert_true(row.index > after && row.index <= page->page.next);
        after = row.index;
        count++;
    }
    return count;
}

static void a_page_has_what_arrived_above_the_cursor(void **state)
{
    (void)state;
    struct fc_arrival_mark own = fc_replica_arrival_mark(all.node.store.replica);
    struct fc_wire sync = {.kind = FC_WIRE_SYNC, .sync = {.epoch = own.epoch}};
    for (uint64_t after = 0; after <= own.index + 1; after++) {
        sync.sync.after = after;
        struct fc_wire page = ask(&sync, FC_WIRE_PAGE);
        assert_int_equal(page.page.epoch, own.epoch);
        assert_int_equal(page.page.index, own.index);
        assert_int_equal(page.page.next, own.index);
        assert_int_equal(rows_of(&page, after), after < own.index ? own.index - after : 0);
    }
}

/* Under another epoch the numbers mean nothing: the asker begins afresh with this one. */
static void another_epoch_gets_no_rows(void **state)
{
    (void)state;
    struct fc_arrival_mark own = fc_replica_arrival_mark(all.node.store.replica);
    struct fc_wire sync = {.kind = FC_WIRE_SYNC, .sync = {.epoch = own.epoch + 1, .after = 1}};
    struct fc_wire page = ask(&sync, FC_WIRE_PAGE);
    assert_int_equal(page.page.epoch, own.epoch);
    assert_int_equal(page.page.next, 0);
    assert_int_equal(page.page.rows.count, 0);
}

static void equal_digests_need_no_rows(void **state)
{
    (void)state;
    struct fc_wire sync = {.kind = FC_WIRE_SYNC}, hello;
    struct fc_key key = all.peers[1].node.pub;
    core_node_link_up(&all.node, 9, &key, false); /* its hello shows them */
    assert_true(core_node_sent(&all.node, FC_WIRE_HELLO, &hello));
    sync.sync.heads = hello.hello.heads;
    sync.sync.records = hello.hello.records;
    struct fc_wire page = ask(&sync, FC_WIRE_PAGE);
    assert_int_equal(page.page.next, page.page.index);
    assert_int_equal(page.page.rows.count, 0);
}

static void a_page_is_closed_at_its_size(void **state)
{
    (void)state;
    struct fc_wire sync = {.kind = FC_WIRE_SYNC};
    char endpoint[FC_TEXT_BYTES_MAX];
    /* Descriptors of one operator, all of them held. */
    for (uint32_t i = 0; i < 256; i++) {
        struct fc_test_box node = fc_test_box("node", i);
        struct fc_descriptor descriptor = {.federation = all.fed.id,
                                           .participant = all.peers[1].id,
                                           .node_key = node.pub,
                                           .endpoint_count = FC_ENDPOINTS_MAX,
                                           .seq = 1,
                                           .time_ms = FC_TEST_NOW_MS};
        struct fc_buf body = {}, record = {};
        int len = snprintf(endpoint, sizeof endpoint, "tcp://%0200d:7400", i);
        for (int j = 0; j < FC_ENDPOINTS_MAX; j++)
            descriptor.endpoints[j] = fc_span(endpoint, (size_t)len);
        assert_int_equal(fc_descriptor_body(&descriptor, &body), FC_OK);
        fc_test_sign(FC_RECORD_DESCRIPTOR, &body, &all.peers[1].feed, 1, &record);
        assert_int_equal(fc_test_add(&all.node.store, &record), FC_OK);
        fc_buf_finish(&body);
        fc_buf_finish(&record);
    }
    struct fc_arrival_mark own = fc_replica_arrival_mark(all.node.store.replica);
    sync.sync.epoch = own.epoch;
    uint32_t rows = 0, pages = 0;
    while (sync.sync.after < own.index) {
        struct fc_wire page = ask(&sync, FC_WIRE_PAGE);
        assert_true(page.page.rows.bytes.len < FC_PAGE_BYTES + FC_RECORD_BYTES_MAX);
        assert_true(page.page.next > sync.sync.after);
        rows += rows_of(&page, sync.sync.after);
        sync.sync.after = page.page.next;
        pages++;
    }
    assert_int_equal(rows, own.index);
    assert_in_range(pages, 2, 3);
}

/* -- feeds ------------------------------------------------------------------------------------- */

static struct fc_wire feed_since(fc_version since, uint64_t credit)
{
    return (struct fc_wire){
        .kind = FC_WIRE_FEED,
        .feed = {.id = 5, .participant = all.self.id, .since = since, .credit = credit}};
}

static void the_first_block_says_what_comes(void **state)
{
    struct fc_session *session = *state;
    struct fc_test_batch batch = {};
    fc_test_batch_put(&batch, "urn:1", "{}");
    fc_test_batch_put(&batch, "urn:2", "{\"a\":1}");
    publish(&batch);
    fc_test_batch_put(&batch, "urn:2", "{\"a\":12}");
    fc_test_batch_delete(&batch, "urn:1");
    publish(&batch);
    const struct {
        struct fc_wire question;
        enum fc_wire_mode mode;
        uint64_t entries, bytes;
        bool has_head;
    } cases[] = {
        {feed_since(0, 1), FC_MODE_WHOLE, 1, 8, true},
        {feed_since(fc_version_make(1, 1), 1), FC_MODE_CHANGES, 1, 8, true}, /* no deletes */
        {feed_since(fc_version_make(1, 2), 1), FC_MODE_NONE, 0, 0, false},
        {feed_since(fc_version_make(1, 3), 1), FC_MODE_NONE, 0, 0, false},
        /* Another incarnation's changes left no trace here. */
        {feed_since(1, 1), FC_MODE_WALK, 0, 0, true},
        {{.kind = FC_WIRE_FEED, .feed = {.id = 5, .participant = {{1}}, .credit = 1}},
         FC_MODE_NONE,
         0,
         0,
         false},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct fc_wire block = ask(&cases[i].question, FC_WIRE_BLOCK);
        assert_int_equal(block.block.id, 5);
        assert_int_equal(block.block.mode, cases[i].mode);
        assert_int_equal(block.block.entries, cases[i].entries);
        assert_int_equal(block.block.bytes, cases[i].bytes);
        assert_int_equal(block.block.head.len != 0, cases[i].has_head);
        assert_int_equal(block.block.items.len != 0, cases[i].entries != 0);
        assert_true(block.block.done);
        assert_false(session->served[0].used); /* it has its place back */
    }
    fc_test_batch_finish(&batch);
}

static char *noise(size_t len)
{
    uint64_t state = 1;
    char *text = malloc(len + 1);
    assert_non_null(text);
    for (size_t i = 0; i < len; i++) {
        state = state * 6364136223846793005u + 1442695040888963407u;
        text[i] = (char)(33 + (state >> 33) % 90);
    }
    text[len] = '\0';
    return text;
}

/* Blocks go out as they are asked for, and the last one is marked. */
static void credit_is_not_exceeded(void **state)
{
    struct fc_session *session = *state;
    struct fc_test_batch batch = {};
    struct fc_wire more = {.kind = FC_WIRE_MORE, .more = {.id = 5, .credit = 1}};
    struct fc_wire question = feed_since(0, 0), block;
    char *large = noise(900 * 1024), key[12];
    for (int i = 0; i < 4; i++) {
        snprintf(key, sizeof key, "urn:%d", i);
        fc_test_batch_put(&batch, key, large);
        publish(&batch);
    }
    core_peers_hear(&all, 0, &question);
    assert_int_equal(core_peers_messages(&all, FC_WIRE_BLOCK), 0);
    for (int i = 0; i < 3; i++) {
        block = ask(&more, FC_WIRE_BLOCK);
        assert_false(block.block.done);
        assert_int_equal(block.block.head.len != 0, i == 0);
        core_node_tick(&all.node);
        assert_int_equal(core_peers_messages(&all, FC_WIRE_BLOCK), 0);
    }
    more.more.credit = FC_CREDIT_MAX;
    core_peers_hear(&all, 0, &more);
    assert_in_range(core_peers_messages(&all, FC_WIRE_BLOCK), 1, 2);
    assert_false(session->served[0].used);
    core_peers_hear(&all, 0, &more); /* of nothing that is under way */
    assert_int_equal(core_peers_messages(&all, FC_WIRE_BLOCK), 0);
    free(large);
    fc_test_batch_finish(&batch);
}

static void feeds_take_turns_when_a_step_has_room_for_few(void **state)
{
    enum { FEEDS = 8 };
    struct fc_session *session = *state;
    struct fc_test_batch batch = {};
    char *large = noise((size_t)900 * 1024), key[16];
    for (int i = 0; i < 4; i++) {
        (void)snprintf(key, sizeof key, "urn:%d", i);
        fc_test_batch_put(&batch, key, large);
        publish(&batch);
    }
    struct fc_wire question = feed_since(0, 0);
    for (question.feed.id = 0; question.feed.id < FEEDS; question.feed.id++)
        core_peers_hear(&all, 0, &question);
    for (int i = 0; i < FEEDS; i++)
        session->served[i].credit = FC_CREDIT_MAX;
    all.node.core->serve_due = true;
    for (uint32_t sent = 0; sent < 2 * FEEDS;) {
        core_node_tick(&all.node);
        assert_in_range(core_peers_messages(&all, FC_WIRE_BLOCK), 1, FEEDS / 2);
        sent += core_peers_messages(&all, FC_WIRE_BLOCK);
        assert_in_range(session->served[FEEDS - 1].credit - session->served[0].credit, 0, 1);
    }
    free(large);
    fc_test_batch_finish(&batch);
}

/* Packed together while the line is what limits, else as they are kept. */
static void pretend_fast_line(struct fc_session *session)
{
    session->is_fast = true;
    session->paced_us = all.node.now_us;
}

static void a_line_that_takes_all_gets_contents_as_kept(void **state)
{
    struct fc_session *session = *state;
    const struct fc_wire more = {.kind = FC_WIRE_MORE, .more = {.id = 5, .credit = 1}};
    struct fc_wire question = feed_since(0, 1), block = {.block = {.done = false}};
    struct fc_test_batch batch = {};
    struct fc_buf bytes = {}, items = {}, frames = {}, head = {};
    struct fc_test_node *store = core_peers_store(&all, 0);
    struct fc_codec *codec;
    struct fc_load *load;
    char *text = noise(600 * 1024), key[12];
    for (int i = 0; i < 6; i++) {
        snprintf(key, sizeof key, "urn:%d", i);
        text[0] = (char)('a' + i);
        fc_test_batch_put(&batch, key, text);
        publish(&batch);
    }
    assert_int_equal(fc_replica_codec(store->replica, &codec), FC_OK);
    assert_int_equal(fc_wire_encode(&more, &bytes), FC_OK);
    assert_int_equal(fc_replica_begin(store->replica), FC_OK);
    assert_int_equal(fc_load_begin(store->replica, &all.self.id, FC_LOAD_WHOLE, &load), FC_OK);
    pretend_fast_line(session);
    core_peers_hear(&all, 0, &question);
    for (int i = 0; !block.block.done; i++) {
        assert_true(core_node_sent(&all.node, FC_WIRE_BLOCK, &block));
        assert_int_equal(block.block.frames.data[0], i % 2 ? 1 : 3);
        fc_buf_clear(&items);
        fc_buf_clear(&frames);
        assert_int_equal(fc_block_unpack(codec, block.block.items, FC_ITEMS_BYTES_MAX, &items),
                         FC_OK);
        assert_int_equal(fc_block_unpack(codec, block.block.frames, FC_FRAMES_BYTES_MAX, &frames),
                         FC_OK);
        assert_int_equal(frames.data[0], i % 2 ? 2 : 1); /* of the first content */
        assert_int_equal(fc_load_add(load, fc_buf_span(&items), fc_buf_span(&frames)), FC_OK);
        if (!block.block.done)
            assert_int_equal(
                core_node_step(&all.node, (struct fc_event){.kind = FC_EVENT_MESSAGE,
                                                            .link = session->link,
                                                            .bytes = fc_buf_span(&bytes),
                                                            .clear = i % 2 == 0}),
                FC_OK);
    }
    struct fc_record record = fc_test_head_of(&all.node.store, &all.self.id, &head);
    assert_int_equal(fc_load_finish(load, &record, FC_TEST_NOW_MS), FC_OK);
    assert_int_equal(fc_replica_commit(store->replica), FC_OK);
    fc_test_expect(store, &all.self.id, "urn:5", text);
    free(text);
    fc_buf_finish(&bytes);
    fc_buf_finish(&items);
    fc_buf_finish(&frames);
    fc_buf_finish(&head);
    fc_test_batch_finish(&batch);
}

/* Nobody ever asks for more of a feed that is one block. */
static void small_feeds_go_as_they_are_kept_while_the_line_is_fast(void **state)
{
    struct fc_session *session = *state;
    struct fc_test_batch batch = {};
    struct fc_wire question = feed_since(0, 1), block;
    struct fc_buf bytes = {};
    char *text = noise(FC_BLOCK_BYTES);
    fc_test_batch_put(&batch, "urn:1", text);
    publish(&batch);
    assert_int_equal(fc_wire_encode(&question, &bytes), FC_OK);
    struct fc_event asks = {
        .kind = FC_EVENT_MESSAGE, .link = session->link, .bytes = fc_buf_span(&bytes)};
    const struct {
        uint64_t interval_us;
        bool clear, kept;
    } phases[] = {{FC_SECOND_US / 2, true, false},
                  {FC_SECOND_US / 100, true, true},
                  {FC_SECOND_US / 100, false, false},
                  {FC_SECOND_US / 2, true, false}};
    for (size_t i = 0; i < sizeof phases / sizeof *phases; i++) {
        asks.clear = phases[i].clear;
        for (int request = 0; request < 30; request++) {
            all.node.now_us += phases[i].interval_us;
            assert_int_equal(core_node_step(&all.node, asks), FC_OK);
        }
        assert_true(core_node_sent(&all.node, FC_WIRE_BLOCK, &block));
        assert_int_equal(block.block.frames.data[0], phases[i].kept ? 1 : 3);
    }
    free(text);
    fc_buf_finish(&bytes);
    fc_test_batch_finish(&batch);
}

/* Whether the feed's only content is sent to a peer on a fast line. */
static bool sends_content(struct fc_session *session)
{
    struct fc_wire question = feed_since(0, 1), block;
    struct fc_buf bytes = {};
    assert_int_equal(fc_wire_encode(&question, &bytes), FC_OK);
    pretend_fast_line(session);
    session->wide = true;
    assert_int_equal(core_node_step(&all.node, (struct fc_event){.kind = FC_EVENT_MESSAGE,
                                                                 .link = session->link,
                                                                 .bytes = fc_buf_span(&bytes),
                                                                 .clear = true}),
                     FC_OK);
    fc_buf_finish(&bytes);
    assert_true(core_node_sent(&all.node, FC_WIRE_BLOCK, &block));
    return block.block.frames.len > 0;
}

static void a_damaged_content_is_left_out(void **state)
{
    struct fc_session *session = *state;
    struct fc_replica *replica = all.node.store.replica;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str("urn:1"));
    fc_test_publish_one(&all.node.store, &all.self, "urn:1", "{}");
    assert_true(sends_content(session));
    const struct fc_entry_key key =
        fc_entry_key(fc_test_feed(&all.node.store, &all.self.id).generation, &key_hash);
    assert_int_equal(fc_replica_begin(replica), FC_OK);
    assert_int_equal(
        fc_kv_put(replica->txn, FC_TABLE_CONTENT, fc_span(key.b, sizeof key.b), fc_span_str("?")),
        FC_OK);
    assert_int_equal(fc_replica_commit(replica), FC_OK);
    assert_false(sends_content(session));
}

static void credit_is_bounded_and_none_ends_it(void **state)
{
    struct fc_session *session = *state;
    struct fc_test_batch batch = {};
    struct fc_wire question = feed_since(0, 0);
    struct fc_wire more = {.kind = FC_WIRE_MORE, .more = {.id = 5, .credit = FC_CREDIT_MAX}};
    fc_test_batch_put(&batch, "urn:1", "{}");
    publish(&batch);
    session->blocked = true; /* nothing leaves meanwhile */
    core_peers_hear(&all, 0, &question);
    for (int i = 0; i < 3; i++)
        core_peers_hear(&all, 0, &more);
    assert_int_equal(session->served[0].credit, FC_CREDIT_MAX);
    more.more.credit = 0;
    core_peers_hear(&all, 0, &more);
    assert_false(session->served[0].used);
    fc_test_batch_finish(&batch);
}

/* -- parts ------------------------------------------------------------------------------------- */

static void a_walk_gets_nodes_or_entries(void **state)
{
    (void)state;
    struct fc_test_batch batch = {};
    struct fc_buf prefixes = {};
    const struct fc_prefix root = {};
    char key[12];
    fc_wire_put_prefix(&prefixes, &root);
    struct fc_wire walk = {.kind = FC_WIRE_WALK,
                           .walk = {3, all.self.id, {1, fc_buf_span(&prefixes)}}};
    struct fc_wire nodes = ask(&walk, FC_WIRE_NODES);
    assert_int_equal(nodes.nodes.id, 3);
    assert_int_equal(nodes.nodes.head.len, 0); /* nothing was published yet */
    assert_int_equal(nodes.nodes.places.count, 0);
    for (int i = 0; i <= FC_BUCKET_MAX; i++) {
        struct fc_wire_place place;
        struct fc_unpack in;
        snprintf(key, sizeof key, "urn:%d", i);
        fc_test_batch_put(&batch, key, "{}");
        publish(&batch);
        nodes = ask(&walk, FC_WIRE_NODES);
        assert_true(nodes.nodes.head.len != 0);
        assert_int_equal(nodes.nodes.places.count, 1);
        fc_wire_items(&in, &nodes.nodes.places);
        fc_wire_get_place(&in, &place);
        assert_int_equal(place.nodes.len != 0, i == FC_BUCKET_MAX);
        assert_int_equal(place.items.len != 0, i < FC_BUCKET_MAX);
        assert_int_equal(place.frames.len != 0, i < FC_BUCKET_MAX);
    }
    fc_buf_finish(&prefixes);
    fc_test_batch_finish(&batch);
}

static void what_is_not_here_is_left_out(void **state)
{
    (void)state;
    struct fc_test_batch batch = {};
    struct fc_buf list = {};
    struct fc_hash here = fc_key_hash(fc_span_str("urn:1")), other = fc_key_hash(fc_span_str("x"));
    fc_test_batch_put(&batch, "urn:1", "{}");
    publish(&batch);
    fc_wire_put_want(&list, &all.self.id, &other);
    fc_wire_put_want(&list, &all.self.id, &here);
    fc_wire_put_want(&list, &all.peers[1].id, &here);
    struct fc_wire want = {.kind = FC_WIRE_WANT, .want = {8, {3, fc_buf_span(&list)}}};
    struct fc_wire contents = ask(&want, FC_WIRE_CONTENTS);
    struct fc_hash participant;
    struct fc_content content;
    struct fc_unpack in;
    assert_int_equal(contents.contents.id, 8);
    assert_int_equal(contents.contents.looked, 3);
    assert_int_equal(contents.contents.contents.count, 1);
    fc_wire_items(&in, &contents.contents.contents);
    fc_wire_get_content(&in, &participant, &content);
    assert_true(fc_hash_eq(&participant, &all.self.id));
    assert_true(fc_hash_eq(&content.key_hash, &here));
    fc_buf_finish(&list);
    fc_test_batch_finish(&batch);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, peers_setup, peers_teardown)
    const struct CMUnitTest tests[] = {
        TEST(a_page_has_what_arrived_above_the_cursor),
        TEST(another_epoch_gets_no_rows),
        TEST(equal_digests_need_no_rows),
        TEST(a_page_is_closed_at_its_size),
        TEST(the_first_block_says_what_comes),
        TEST(credit_is_not_exceeded),
        TEST(feeds_take_turns_when_a_step_has_room_for_few),
        TEST(a_line_that_takes_all_gets_contents_as_kept),
        TEST(small_feeds_go_as_they_are_kept_while_the_line_is_fast),
        TEST(a_damaged_content_is_left_out),
        TEST(credit_is_bounded_and_none_ends_it),
        TEST(a_walk_gets_nodes_or_entries),
        TEST(what_is_not_here_is_left_out),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
