#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "net/exchange/catchup_budget.h"
#include "tests/support/peers_case.h"
#include "tests/support/rng.h"

/* What a peer would serve of its own feed. */
struct served {
    struct fc_buf head, items, frames, packed_items, packed_frames;
};

static void serve_from(uint32_t peer, struct served *served)
{
    struct fc_replica *replica = core_peers_store(&all, peer)->replica;
    struct fc_resume at = {};
    struct fc_codec *codec;
    bool done;
    *served = (struct served){};
    assert_int_equal(fc_replica_codec(replica, &codec), FC_OK);
    fc_test_head_of(&all.stores[peer], &all.peers[peer].id, &served->head);
    assert_int_equal(fc_replica_read_changes(replica, &all.peers[peer].id, 0, &at, SIZE_MAX / 2,
                                             &served->items, &served->frames, &done),
                     FC_OK);
    assert_true(done);
    assert_int_equal(fc_block_pack(codec, fc_buf_span(&served->items), &served->packed_items),
                     FC_OK);
    assert_int_equal(fc_block_pack(codec, fc_buf_span(&served->frames), &served->packed_frames),
                     FC_OK);
}

static void serve(struct served *served)
{
    serve_from(0, served);
}

static void served_finish(struct served *served)
{
    fc_buf_finish(&served->head);
    fc_buf_finish(&served->items);
    fc_buf_finish(&served->frames);
    fc_buf_finish(&served->packed_items);
    fc_buf_finish(&served->packed_frames);
}

static void publish(const char *key)
{
    fc_test_publish_one(core_peers_store(&all, 0), &all.peers[0], key, "{}");
}

/* Peer 0 tells of its head without operations: what leads to it must be asked for. */
static struct fc_wire tell(enum fc_wire_kind asks)
{
    struct fc_wire question;
    struct fc_buf head = {};
    fc_test_head_of(core_peers_store(&all, 0), &all.peers[0].id, &head);
    struct fc_wire record = {.kind = FC_WIRE_RECORD,
                             .record = {.mark = {1, 0, 0}, .record = fc_buf_span(&head)}};
    core_peers_hear(&all, 0, &record);
    assert_true(core_node_sent(&all.node, asks, &question));
    fc_buf_finish(&head);
    return question;
}

static int begin(void **state)
{
    (void)state;
    core_peers_init(&all, 2, (struct fc_core_config){});
    core_peers_open(&all, 0);
    publish("urn:1");
    return 0;
}

static fc_version held(void)
{
    struct fc_feed feed;
    enum fc_err err = fc_replica_feed(all.node.store.replica, &all.peers[0].id, &feed);
    return err == FC_OK ? feed.version : 0;
}

static struct fc_wire block_of(uint64_t id, const struct served *served)
{
    return (struct fc_wire){.kind = FC_WIRE_BLOCK,
                            .block = {.id = id,
                                      .mode = FC_MODE_WHOLE,
                                      .done = true,
                                      .head = fc_buf_span(&served->head),
                                      .items = fc_buf_span(&served->packed_items),
                                      .frames = fc_buf_span(&served->packed_frames)}};
}

static void a_feed_is_taken_when_it_leads_to_its_root(void **state)
{
    (void)state;
    struct served served;
    struct fc_wire feed = tell(FC_WIRE_FEED);
    assert_int_equal(feed.feed.since, 0);
    assert_int_equal(feed.feed.credit, 2);
    serve(&served);
    struct fc_wire block = block_of(feed.feed.id, &served);
    block.block.done = false;
    core_peers_hear(&all, 0, &block);
    assert_int_equal(held(), 0);
    struct fc_wire more;
    assert_true(core_node_sent(&all.node, FC_WIRE_MORE, &more));
    assert_in_range(more.more.credit, 1, FC_CREDIT_MAX);
    block = (struct fc_wire){.kind = FC_WIRE_BLOCK,
                             .block = {.id = feed.feed.id,
                                       .mode = FC_MODE_WHOLE,
                                       .done = true,
                                       .head = fc_buf_span(&served.head)}};
    core_peers_hear(&all, 0, &block);
    assert_int_equal(held(), fc_version_make(1, 1));
    fc_test_expect(&all.node.store, &all.peers[0].id, "urn:1", "{}");
    served_finish(&served);
}

/* A node that takes many events in one transaction takes in all that is through at its end. */
static void a_batch_takes_feeds_in_at_its_end(void **state)
{
    (void)state;
    struct served served;
    all.node.core->config.batches = true;
    struct fc_wire feed = tell(FC_WIRE_FEED);
    serve(&served);
    struct fc_wire block = block_of(feed.feed.id, &served);
    core_peers_hear(&all, 0, &block);
    assert_int_equal(held(), 0);
    core_peers_hear(&all, 0, &block); /* again, of nothing that is still to come */
    assert_int_equal(held(), 0);
    core_node_tick(&all.node);
    assert_int_equal(held(), fc_version_make(1, 1));
    served_finish(&served);
}

/* As when its participant publishes in bulk while a new node fetches it. */
static void too_much_that_follows_is_no_fault_of_the_peer(void **state)
{
    (void)state;
    enum { LEN = 900 * 1000 };
    static char content[LEN + 1];
    struct served served;
    struct fc_wire sent = {.more.credit = 1};
    uint64_t rng = 1;
    for (size_t i = 0; i < LEN; i++)
        content[i] = (char)('!' + test_rng_below(&rng, 90));
    fc_test_publish_one(core_peers_store(&all, 0), &all.peers[0], "urn:1", content);
    struct fc_wire feed = tell(FC_WIRE_FEED);
    serve(&served);
    struct fc_wire block = block_of(feed.feed.id, &served);
    block.block.done = false;
    for (int i = 0; i < 60 && sent.more.credit > 0; i++, block.block.mode = FC_MODE_CHANGES) {
        all.node.now_us += FC_SECOND_US / 10;
        core_peers_hear(&all, 0, &block);
        assert_false(core_node_sent(&all.node, FC_WIRE_GOODBYE, &sent));
        if (!core_node_sent(&all.node, FC_WIRE_MORE, &sent))
            sent.more.credit = 1; /* its window is full */
    }
    assert_int_equal(sent.more.credit, 0);
    served_finish(&served);
}

/* The last step gave the load up, and held nothing against the peer. */
static void expect_left_unblamed(void)
{
    assert_false(core_peers_left(&all, 0, FC_GOODBYE_INVALID));
    assert_int_equal(all.node.core->load_count, 0);
    assert_true(fc_backoff_until_us(all.node.core, &all.peers[0].id) > all.node.now_us);
}

/* A feed that is full changes while it is sent: the pass has what went, and what took its place. */
static void more_than_the_quota_is_no_fault_of_the_peer(void **state)
{
    (void)state;
    struct fc_test_party *owner = &all.peers[0];
    const struct fc_hash one = fc_key_hash(fc_span_str("a")), other = fc_key_hash(fc_span_str("b"));
    const bool ordered = fc_hash_cmp(&one, &other) < 0;
    struct fc_test_batch batch = {};
    struct served before, after;
    fc_version version;
    core_peers_init(&all, 0, (struct fc_core_config){});
    fc_test_party_init(owner, &all.fed, "full");
    owner->certificate.quota_entries = 1;
    fc_test_certify(owner, &all.fed);
    fc_test_admit(&all.node.store, &all.fed, owner);
    all.count = 1;
    core_peers_open(&all, 0);

    publish(ordered ? "a" : "b");
    uint64_t id = tell(FC_WIRE_FEED).feed.id;
    serve(&before);
    fc_test_batch_delete(&batch, ordered ? "a" : "b");
    fc_test_batch_put(&batch, ordered ? "b" : "a", "{}");
    assert_int_equal(fc_test_publish(&all.stores[0], owner, &batch, &version), FC_OK);
    fc_test_batch_finish(&batch);
    serve(&after);
    struct fc_wire block = block_of(id, &before);
    block.block.done = false;
    core_peers_hear(&all, 0, &block);
    block = block_of(id, &after);
    block.block.done = false;
    core_peers_hear(&all, 0, &block);
    expect_left_unblamed();
    served_finish(&before);
    served_finish(&after);
    core_peers_finish(&all);
}

static void rows_that_were_lost_here_are_no_fault_of_the_peer(void **state)
{
    (void)state;
    struct served served;
    struct fc_replica *replica = all.node.store.replica;
    uint64_t id = tell(FC_WIRE_FEED).feed.id;
    serve(&served);
    struct fc_wire block = block_of(id, &served), first = block;
    first.block.done = false;
    first.block.items = first.block.frames = (struct fc_span){};
    core_peers_hear(&all, 0, &first);
    assert_int_equal(fc_replica_begin(replica), FC_OK);
    assert_int_equal(fc_load_add(all.node.core->loads[0]->load, fc_buf_span(&served.items),
                                 fc_buf_span(&served.frames)),
                     FC_OK);
    fc_replica_abort(replica);
    core_peers_hear(&all, 0, &block);
    expect_left_unblamed();
    served_finish(&served);
}

/* Peer 0 tells of the feed of peer 1 as well. */
static struct fc_wire tell_second(const char *key, struct fc_buf *head)
{
    struct fc_wire question;
    fc_test_publish_one(core_peers_store(&all, 1), &all.peers[1], key, "{}");
    fc_test_head_of(&all.stores[1], &all.peers[1].id, head);
    struct fc_wire record = {.kind = FC_WIRE_RECORD,
                             .record = {.mark = {2, 0, 0}, .record = fc_buf_span(head)}};
    core_peers_hear(&all, 0, &record);
    assert_true(core_node_sent(&all.node, FC_WIRE_FEED, &question));
    return question;
}

static void a_load_waits_while_its_peer_sends_another(void **state)
{
    (void)state;
    struct served served;
    struct fc_buf head = {};
    struct fc_wire first = tell(FC_WIRE_FEED), second = tell_second("urn:2", &head);
    struct fc_wire part = {
        .kind = FC_WIRE_BLOCK,
        .block = {.id = second.feed.id, .mode = FC_MODE_WHOLE, .head = fc_buf_span(&head)}};
    for (int i = 0; i < 3; i++) {
        all.node.now_us += FC_BLOCK_US / 2;
        core_peers_hear(&all, 0, &part);
    }
    serve(&served);
    struct fc_wire block = block_of(first.feed.id, &served);
    core_peers_hear(&all, 0, &block);
    assert_int_equal(held(), fc_version_make(1, 1));
    served_finish(&served);
    fc_buf_finish(&head);
}

static uint32_t fetched;

static void count_fetched(struct fc_spread *spread, const struct fc_arrival *arrival,
                          enum fc_spread_way way, const struct fc_key *from, uint32_t tag,
                          uint64_t now_us)
{
    (void)spread, (void)arrival, (void)from, (void)tag, (void)now_us;
    fetched += way == FC_SPREAD_FETCHED;
}

static void fetch_two_feeds(const char *key)
{
    struct fc_buf head = {};
    publish(key);
    const uint64_t first = tell(FC_WIRE_FEED).feed.id;
    const uint64_t second = tell_second(key, &head).feed.id;
    for (uint32_t peer = 0; peer < 2; peer++) {
        struct served served;
        serve_from(peer, &served);
        struct fc_wire block = block_of(peer == 0 ? first : second, &served);
        block.block.mode = FC_MODE_CHANGES;
        core_peers_hear(&all, 0, &block);
        served_finish(&served);
    }
    core_node_tick(&all.node);
    fc_buf_finish(&head);
}

/* A node that took one for its own would pose as the root of that feed's tree. */
static void feeds_that_are_applied_together_all_count_as_fetched(void **state)
{
    (void)state;
    static struct fc_spread_ops counting;
    all.node.core->config.batches = true;
    fetch_two_feeds("urn:2"); /* new feeds are applied one by one */
    counting = *all.node.core->spread_ops;
    counting.on_accepted = count_fetched;
    all.node.core->spread_ops = &counting;
    fetch_two_feeds("urn:3");
    assert_int_equal(fetched, 2);
}

enum fate {
    IGNORED, /* the load goes on */
    LEFT,    /* given up for now; the peer did no wrong */
    WALKED,  /* the trees are walked instead */
    AVOIDED, /* no honest peer sends it */
};

static void of_no_load(struct fc_wire *block, struct served *served)
{
    (void)served;
    block->block.id++;
}
static void without_a_head(struct fc_wire *block, struct served *served)
{
    (void)served;
    block->block.head = (struct fc_span){};
}
static void with_a_head_of_another_feed(struct fc_wire *block, struct served *served)
{
    struct fc_head head = {.federation = all.fed.id,
                           .certificate = all.peers[1].certificate_hash,
                           .participant = all.peers[1].id,
                           .version = fc_version_make(1, 1),
                           .time_ms = FC_TEST_NOW_MS,
                           .ops = {{1}}};
    fc_buf_clear(&served->head);
    fc_test_head(&all.peers[1], &head, &served->head);
    block->block.head = fc_buf_span(&served->head);
}
static void with_a_forged_head(struct fc_wire *block, struct served *served)
{
    served->head.data[served->head.len - 1] ^= 1;
    block->block.head = fc_buf_span(&served->head);
}
static void with_garbage(struct fc_wire *block, struct served *served)
{
    (void)served;
    block->block.items = fc_span_str("\x01garbage");
}
static void with_frames_that_nothing_names(struct fc_wire *block, struct served *served)
{
    (void)served;
    block->block.frames = fc_span_str("\x01more");
}
static void without_its_entries(struct fc_wire *block, struct served *served)
{
    (void)served;
    block->block.items = block->block.frames = (struct fc_span){};
}
static void with_nothing_newer(struct fc_wire *block, struct served *served)
{
    without_its_entries(block, served);
    block->block.mode = FC_MODE_NONE;
}
static void that_leads_to_a_walk(struct fc_wire *block, struct served *served)
{
    without_its_entries(block, served);
    block->block.mode = FC_MODE_WALK;
}

static void each_block_meets_its_fate(void **state)
{
    static const struct {
        void (*spoil)(struct fc_wire *block, struct served *served);
        enum fate fate;
    } cases[] = {
        {of_no_load, IGNORED},
        {without_a_head, AVOIDED},
        {with_a_head_of_another_feed, AVOIDED},
        {with_a_forged_head, AVOIDED},
        {with_garbage, AVOIDED},
        {with_frames_that_nothing_names, AVOIDED},
        {without_its_entries, AVOIDED}, /* a whole feed that does not lead to its own root */
        {with_nothing_newer, LEFT},
        {that_leads_to_a_walk, WALKED},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct served served;
        begin(state);
        struct fc_wire feed = tell(FC_WIRE_FEED);
        serve(&served);
        struct fc_wire block = block_of(feed.feed.id, &served);
        cases[i].spoil(&block, &served);
        core_peers_hear(&all, 0, &block);
        assert_int_equal(held(), 0);
        assert_int_equal(core_peers_left(&all, 0, FC_GOODBYE_INVALID), cases[i].fate == AVOIDED);
        assert_int_equal(core_peers_messages(&all, FC_WIRE_WALK), cases[i].fate == WALKED);
        assert_int_equal(all.node.core->load_count,
                         cases[i].fate == IGNORED || cases[i].fate == WALKED);
        served_finish(&served);
        peers_teardown(state);
    }
}

/* -- walks ------------------------------------------------------------------------------------- */

/* A first block that leads to a walk; returns its question. */
static struct fc_wire begin_walk(struct served *served)
{
    struct fc_wire feed = tell(FC_WIRE_FEED), walk;
    serve(served);
    struct fc_wire block = block_of(feed.feed.id, served);
    that_leads_to_a_walk(&block, served);
    core_peers_hear(&all, 0, &block);
    assert_true(core_node_sent(&all.node, FC_WIRE_WALK, &walk));
    assert_int_equal(walk.walk.prefixes.count, 1);
    return walk;
}

static struct fc_wire nodes_of(uint64_t id, struct served *served, unsigned depth, uint32_t count,
                               struct fc_buf *places)
{
    struct fc_wire_place place = {.prefix = {.depth = (uint8_t)depth},
                                  .items = fc_buf_span(&served->items),
                                  .frames = fc_buf_span(&served->frames)};
    for (uint32_t i = 0; i < count; i++)
        fc_wire_put_place(places, &place);
    return (struct fc_wire){
        .kind = FC_WIRE_NODES,
        .nodes = {id, fc_buf_span(&served->head), {count, fc_buf_span(places)}}};
}

static void each_part_of_a_walk_meets_its_fate(void **state)
{
    static const struct {
        unsigned depth;
        uint32_t count;
        bool head;
        enum fate fate;
        fc_version held;
    } cases[] = {
        {0, 1, true, LEFT, (fc_version)1 << 48 | 1}, /* as it should be: the load is over */
        {1, 1, true, AVOIDED, 0},                    /* another place than was asked for */
        {0, 2, true, AVOIDED, 0},
        {0, 0, true, AVOIDED, 0}, /* it would be asked for ever */
        {0, 1, false, LEFT, 0},   /* no such feed there any more */
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct served served;
        struct fc_buf places = {};
        begin(state);
        uint64_t id = begin_walk(&served).walk.id;
        struct fc_wire nodes = nodes_of(id, &served, cases[i].depth, cases[i].count, &places);
        if (!cases[i].head)
            nodes.nodes.head = (struct fc_span){};
        core_peers_hear(&all, 0, &nodes);
        assert_int_equal(core_peers_left(&all, 0, FC_GOODBYE_INVALID), cases[i].fate == AVOIDED);
        assert_int_equal(held(), cases[i].held);
        assert_int_equal(all.node.core->load_count, 0);
        fc_buf_finish(&places);
        served_finish(&served);
        peers_teardown(state);
    }
}

/* -- which feed next --------------------------------------------------------------------------- */

static void a_failed_feed_rests(void **state)
{
    (void)state;
    struct served served;
    struct fc_wire feed = tell(FC_WIRE_FEED);
    all.node.now_us += FC_BLOCK_US;
    core_node_tick(&all.node);
    assert_int_equal(core_peers_messages(&all, FC_WIRE_FEED), 0);
    uint64_t until_us = fc_backoff_until_us(all.node.core, &all.peers[0].id);
    assert_true(until_us > all.node.now_us);
    serve(&served);
    struct fc_wire late = block_of(feed.feed.id, &served);
    core_peers_hear(&all, 0, &late); /* of a load that was given up */
    assert_int_equal(held(), 0);
    all.node.now_us = until_us;
    core_node_tick(&all.node);
    assert_int_equal(core_peers_messages(&all, FC_WIRE_FEED), 1);
    served_finish(&served);
}

static void who_serves_nothing_three_times_loses_the_link(void **state)
{
    (void)state;
    struct fc_core *core = all.node.core;
    tell(FC_WIRE_FEED);
    for (int i = 1; i <= FC_LOADS_LOST_MAX; i++) {
        assert_int_equal(core->load_count, 1);
        core_peers_begin(&all);
        core->now_us = all.node.now_us = core->loads[0]->deadline_us;
        fc_catchup_schedule(core);
        assert_int_equal(core_peers_left(&all, 0, FC_GOODBYE_SILENT), i == FC_LOADS_LOST_MAX);
        core->now_us = all.node.now_us = fc_backoff_until_us(core, &all.peers[0].id);
        fc_catchup_schedule(core);
        core_peers_end(&all);
    }
}

static void one_feed_is_loaded_from_one_peer(void **state)
{
    (void)state;
    struct fc_buf head = {};
    core_peers_open(&all, 1);
    tell(FC_WIRE_FEED);
    fc_test_head_of(&all.stores[0], &all.peers[0].id, &head);
    struct fc_wire record = {.kind = FC_WIRE_RECORD,
                             .record = {.mark = {1, 0, 0}, .record = fc_buf_span(&head)}};
    core_peers_hear(&all, 1, &record);
    assert_int_equal(core_peers_messages(&all, FC_WIRE_FEED), 0);
    struct fc_event down = {.kind = FC_EVENT_LINK_DOWN, .link = 1};
    assert_int_equal(core_node_step(&all.node, down), FC_OK);
    assert_int_equal(core_peers_messages(&all, FC_WIRE_FEED), 1); /* the other has it too */
    assert_int_equal(all.node.core->loads[0]->session->link, 2);
    fc_buf_finish(&head);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, peers_teardown)
    const struct CMUnitTest tests[] = {
        TEST(a_feed_is_taken_when_it_leads_to_its_root),
        TEST(a_batch_takes_feeds_in_at_its_end),
        TEST(too_much_that_follows_is_no_fault_of_the_peer),
        cmocka_unit_test(more_than_the_quota_is_no_fault_of_the_peer),
        TEST(rows_that_were_lost_here_are_no_fault_of_the_peer),
        TEST(a_load_waits_while_its_peer_sends_another),
        TEST(feeds_that_are_applied_together_all_count_as_fetched),
        cmocka_unit_test(each_block_meets_its_fate),
        cmocka_unit_test(each_part_of_a_walk_meets_its_fate),
        TEST(a_failed_feed_rests),
        TEST(who_serves_nothing_three_times_loses_the_link),
        TEST(one_feed_is_loaded_from_one_peer),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
