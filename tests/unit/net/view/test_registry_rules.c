/* The rules of net/view/registry.h one by one, over a host that the test plays. What comes of them
 * in a whole federation is in test_view_registry.c. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "net/view/message.h"
#include "net/view/registry.h"
#include "net/wire/rng.h"

enum { SECOND_US = 1000000, ACTIVE_MAX = 4, NODES = 40, FIRST_MUTE = 30 };

struct node {
    bool wanted, open, active, retired;
    uint32_t dials, punished;
    struct fc_view_message said; /* the last to it */
    uint32_t messages;
};
static struct {
    struct fc_view *view;
    struct node nodes[NODES]; /* the first is the view's own; some at the end have no endpoint */
    uint8_t operators[NODES];
    bool changed[NODES]; /* has announced or withdrawn its endpoint */
    struct fc_rng rng;
    uint64_t now_us;
} host;

static struct fc_key key_of(size_t at)
{
    return (struct fc_key){{(uint8_t)(at + 1)}};
}

static struct node *node_of(const struct fc_key *key)
{
    assert_in_range(key->b[0], 1, NODES);
    return &host.nodes[key->b[0] - 1];
}

static void node_at(void *ctx, size_t index, struct fc_view_node *out)
{
    (void)ctx;
    *out = (struct fc_view_node){.key = key_of(index),
                                 .participant = {{host.operators[index]}},
                                 .can_dial = (index < FIRST_MUTE) != host.changed[index]};
}
static bool find_node(void *ctx, const struct fc_key *key, struct fc_view_node *out)
{
    node_at(ctx, key->b[0] - 1u, out);
    return true;
}
static size_t node_count(void *ctx)
{
    (void)ctx;
    return NODES;
}
static uint64_t below(void *ctx, uint64_t bound)
{
    (void)ctx;
    return fc_rng_below(&host.rng, bound);
}
static bool draw_node(void *ctx, struct fc_view_node *out)
{
    node_at(ctx, below(ctx, NODES), out);
    return true;
}
static void dial(void *ctx, const struct fc_key *key)
{
    (void)ctx;
    node_of(key)->wanted = true;
    node_of(key)->dials++;
}
static void drop(void *ctx, const struct fc_key *key)
{
    struct node *node = node_of(key);
    (void)ctx;
    node->wanted = false;
    if (!node->open)
        return;
    node->open = node->active = node->retired = false;
    fc_view_registry.on_closed(host.view, key, host.now_us);
}
static void send(void *ctx, const struct fc_key *key, struct fc_span bytes)
{
    (void)ctx;
    assert_true(node_of(key)->open);
    assert_int_equal(fc_view_decode(bytes, &node_of(key)->said), FC_OK);
    node_of(key)->messages++;
}
static void activate(void *ctx, const struct fc_key *key)
{
    (void)ctx;
    node_of(key)->active = true;
}
static void retire(void *ctx, const struct fc_key *key)
{
    (void)ctx;
    node_of(key)->retired = true;
}
static uint64_t round_trip_us(void *ctx, const struct fc_key *key)
{
    (void)ctx, (void)key;
    return 0;
}
static void punish(void *ctx, const struct fc_key *key, const char *why)
{
    (void)why;
    node_of(key)->punished++;
    drop(ctx, key);
}

static int begin(void **state)
{
    const uint8_t seed[32] = {3};
    (void)state;
    memset(&host, 0, sizeof host);
    for (size_t i = 0; i < NODES; i++)
        host.operators[i] = (uint8_t)(i + 1);
    fc_rng_init(&host.rng, seed);
    const struct fc_view_host calls = {.find_node = find_node,
                                       .node_count = node_count,
                                       .node_at = node_at,
                                       .draw_node = draw_node,
                                       .dial = dial,
                                       .drop = drop,
                                       .send = send,
                                       .activate = activate,
                                       .retire = retire,
                                       .round_trip_us = round_trip_us,
                                       .punish = punish,
                                       .random = below,
                                       .self = key_of(0),
                                       .active_max = ACTIVE_MAX,
                                       .dial_only_max = ACTIVE_MAX};
    return fc_view_registry.create(&calls, &host.view) == FC_OK ? 0 : 1;
}

static int end(void **state)
{
    (void)state;
    fc_view_registry.destroy(host.view);
    return 0;
}

static void tick(uint64_t for_us)
{
    host.now_us += for_us;
    fc_view_registry.on_tick(host.view, host.now_us);
}

static void open_link(size_t at)
{
    struct fc_key key = key_of(at);
    host.nodes[at].open = true;
    fc_view_registry.on_open(host.view, &key, !host.nodes[at].wanted, host.now_us);
}

static void hear(size_t at, struct fc_view_message message)
{
    struct fc_key key = key_of(at);
    struct fc_buf bytes = {};
    fc_view_encode(&message, &bytes);
    fc_view_registry.on_message(host.view, &key, fc_buf_span(&bytes), host.now_us);
    fc_buf_finish(&bytes);
}

static bool is_neighbour(const struct node *node)
{
    return node->active && !node->retired;
}

static uint32_t neighbours(void)
{
    uint32_t count = 0;
    for (size_t i = 0; i < FIRST_MUTE; i++)
        count += is_neighbour(&host.nodes[i]);
    return count;
}

/* A node that this view dials and has not reached; 0: there is none. */
static size_t dialled(void)
{
    for (size_t i = 1; i < NODES; i++)
        if (host.nodes[i].wanted && !host.nodes[i].open)
            return i;
    return 0;
}

/* Asks to be let in, over a link of its own; true when it was. */
static bool ask(size_t at, enum fc_view_priority priority)
{
    if (!host.nodes[at].open)
        open_link(at);
    hear(at, (struct fc_view_message){.kind = FC_VIEW_NEIGHBOR, .priority = priority});
    assert_int_equal(host.nodes[at].said.kind, FC_VIEW_REPLY);
    assert_int_equal(host.nodes[at].said.accepted, host.nodes[at].active);
    return host.nodes[at].said.accepted;
}

/* Takes part until it has all the neighbours that it looks for by itself. */
static void fill(void)
{
    for (size_t at; (at = dialled()) != 0;) {
        assert_true(at < FIRST_MUTE);
        open_link(at);
        assert_int_equal(host.nodes[at].said.kind, FC_VIEW_NEIGHBOR);
        hear(at, (struct fc_view_message){.kind = FC_VIEW_REPLY, .accepted = true});
        tick(SECOND_US / 2);
    }
}

static void it_seeks_all_neighbours_but_one(void **state)
{
    (void)state;
    uint32_t asked = 0;
    tick(0);
    for (size_t i = 0; i < NODES; i++)
        asked += host.nodes[i].wanted;
    assert_int_equal(asked, 2); /* at a time */
    size_t first = dialled();
    open_link(first);
    assert_int_equal(host.nodes[first].said.priority, FC_VIEW_HIGH); /* it has nobody yet */
    hear(first, (struct fc_view_message){.kind = FC_VIEW_REPLY, .accepted = true});
    assert_true(host.nodes[first].active);
    open_link(dialled());
    tick(SECOND_US / 2);
    fill();
    assert_in_range(neighbours(), ACTIVE_MAX - 2, ACTIVE_MAX - 1);
}

static void who_asks_is_taken_while_there_is_room(void **state)
{
    (void)state;
    for (size_t i = 1; i <= ACTIVE_MAX; i++)
        assert_true(ask(i, FC_VIEW_LOW));
    assert_false(ask(ACTIVE_MAX + 1, FC_VIEW_LOW));
    assert_true(ask(1, FC_VIEW_LOW)); /* it is one already */
    /* Nodes that cannot be dialled have room of their own. */
    for (size_t i = FIRST_MUTE; i < FIRST_MUTE + ACTIVE_MAX; i++)
        assert_true(ask(i, FC_VIEW_LOW));
    assert_false(ask(FIRST_MUTE + ACTIVE_MAX, FC_VIEW_LOW));
    assert_int_equal(neighbours(), ACTIVE_MAX);
}

static void room_is_made_twice_in_a_while(void **state)
{
    (void)state;
    for (size_t i = 1; i <= ACTIVE_MAX; i++)
        assert_true(ask(i, FC_VIEW_LOW));
    host.now_us += SECOND_US;
    assert_true(ask(10, FC_VIEW_HIGH));
    assert_true(ask(11, FC_VIEW_SWAP));
    assert_false(ask(12, FC_VIEW_HIGH));
    assert_int_equal(neighbours(), ACTIVE_MAX);
    uint32_t told = 0;
    for (size_t i = 1; i < NODES; i++)
        told += host.nodes[i].retired && host.nodes[i].said.kind == FC_VIEW_DISCONNECT;
    assert_int_equal(told, 2);
    host.now_us += 20 * SECOND_US;
    assert_true(ask(12, FC_VIEW_HIGH));
}

static void nobody_is_made_room_for_twice(void **state)
{
    (void)state;
    for (size_t i = 1; i <= ACTIVE_MAX; i++)
        assert_true(ask(i, FC_VIEW_LOW));
    host.now_us += SECOND_US;
    assert_true(ask(10, FC_VIEW_HIGH));
    struct fc_key key = key_of(10);
    drop(nullptr, &key);
    assert_true(ask(11, FC_VIEW_LOW)); /* its place */
    host.now_us += 60 * SECOND_US;
    assert_false(ask(10, FC_VIEW_HIGH));
    host.now_us += 60 * SECOND_US;
    assert_true(ask(10, FC_VIEW_HIGH));
}

static void one_operator_gets_one_place_that_way(void **state)
{
    (void)state;
    host.operators[10] = host.operators[1];
    for (size_t i = 1; i <= ACTIVE_MAX; i++)
        assert_true(ask(i, FC_VIEW_LOW));
    host.now_us += SECOND_US;
    assert_false(ask(10, FC_VIEW_SWAP));
    assert_true(ask(11, FC_VIEW_SWAP));
}

/* Whoever asks and asks: the last link that this node chose itself is not given up for it. */
static void the_last_own_choice_stays(void **state)
{
    (void)state;
    tick(0);
    size_t own = dialled();
    open_link(own);
    hear(own, (struct fc_view_message){.kind = FC_VIEW_REPLY, .accepted = true});
    for (size_t i = 1, next = 1; i < ACTIVE_MAX; i++, next++) {
        while (host.nodes[next].wanted)
            next++;
        assert_true(ask(next, FC_VIEW_LOW));
    }
    for (size_t i = 12; i < FIRST_MUTE; i++) {
        if (host.nodes[i].wanted)
            continue;
        host.now_us += 20 * SECOND_US;
        assert_true(ask(i, FC_VIEW_SWAP));
        assert_true(is_neighbour(&host.nodes[own]));
    }
}

/* Both ends had dialled, and one of the two links goes: nobody left. */
static void a_neighbour_stays_one_over_its_other_link(void **state)
{
    (void)state;
    tick(0);
    size_t own = dialled(), theirs = 1;
    struct fc_key key = key_of(own);
    open_link(own);
    hear(own, (struct fc_view_message){.kind = FC_VIEW_REPLY, .accepted = true});
    host.nodes[own].open = host.nodes[own].active = false;
    fc_view_registry.on_replaced(host.view, &key, host.now_us);
    uint32_t messages = host.nodes[own].messages;
    open_link(own);
    assert_int_equal(host.nodes[own].messages, messages + 1);
    assert_int_equal(host.nodes[own].said.kind, FC_VIEW_NEIGHBOR);
    hear(own, (struct fc_view_message){.kind = FC_VIEW_REPLY, .accepted = true});
    assert_true(is_neighbour(&host.nodes[own]));
    /* The other had asked: it does so again. */
    while (host.nodes[theirs].wanted)
        theirs++;
    assert_true(ask(theirs, FC_VIEW_LOW));
    host.nodes[theirs].open = host.nodes[theirs].active = false;
    key = key_of(theirs);
    fc_view_registry.on_replaced(host.view, &key, host.now_us);
    messages = host.nodes[theirs].messages;
    open_link(theirs);
    assert_int_equal(host.nodes[theirs].messages, messages);
    assert_true(ask(theirs, FC_VIEW_LOW));
}

static void nothing_is_waited_for_without_end(void **state)
{
    (void)state;
    tick(0);
    size_t silent = dialled();
    open_link(silent); /* it is asked, and says nothing */
    size_t lost = dialled();
    tick(5 * SECOND_US - 1);
    assert_true(host.nodes[silent].open);
    tick(1);
    assert_false(host.nodes[silent].open);
    tick(7 * SECOND_US - 1);
    assert_true(host.nodes[lost].wanted);
    tick(1);
    assert_false(host.nodes[lost].wanted && host.nodes[lost].dials == 1);
}

/* A link that another node opened and makes nothing of. */
static void an_idle_link_is_closed(void **state)
{
    (void)state;
    for (size_t i = 1; i <= ACTIVE_MAX; i++)
        assert_true(ask(i, FC_VIEW_LOW));
    open_link(20);
    tick(60 * SECOND_US - 1);
    assert_true(host.nodes[20].open);
    tick(1);
    assert_false(host.nodes[20].open);
    assert_int_equal(neighbours(), ACTIVE_MAX);
}

/* Make before break: news goes over the link until trees have moved to others. */
static void a_neighbour_that_leaves_is_replaced_first(void **state)
{
    (void)state;
    for (size_t i = 1; i < ACTIVE_MAX; i++)
        assert_true(ask(i, FC_VIEW_LOW));
    tick(SECOND_US);
    assert_int_equal(dialled(), 0);
    hear(1, (struct fc_view_message){.kind = FC_VIEW_DISCONNECT});
    assert_true(host.nodes[1].open && host.nodes[1].active && host.nodes[1].retired);
    uint32_t said = host.nodes[1].messages;
    hear(1, (struct fc_view_message){.kind = FC_VIEW_NEIGHBOR, .priority = FC_VIEW_HIGH});
    assert_int_equal(host.nodes[1].messages, said); /* it is none any more, and gets no answer */
    tick(0);
    assert_int_not_equal(dialled(), 0);
    assert_int_not_equal(dialled(), 1);
    tick(6 * SECOND_US - 1);
    assert_true(host.nodes[1].open);
    tick(1);
    assert_false(host.nodes[1].open);
}

static void an_answer_that_comes_too_late_is_declined(void **state)
{
    (void)state;
    open_link(1);
    hear(1, (struct fc_view_message){.kind = FC_VIEW_REPLY, .accepted = true});
    assert_int_equal(host.nodes[1].said.kind, FC_VIEW_DISCONNECT);
    assert_false(host.nodes[1].active);
    assert_false(host.nodes[1].open);
}

static void messages_of_other_views_are_passed_over(void **state)
{
    (void)state;
    open_link(1);
    for (int kind = FC_VIEW_JOIN; kind <= FC_VIEW_SHUFFLE_REPLY; kind++)
        hear(1, (struct fc_view_message){.kind = (enum fc_view_kind)kind});
    assert_int_equal(host.nodes[1].messages, 0);
    assert_true(host.nodes[1].open);
    struct fc_key key = key_of(1);
    fc_view_registry.on_message(host.view, &key, fc_span_str("x"), host.now_us);
    assert_int_equal(host.nodes[1].punished, 1);
}

static void a_full_hub_drops_the_link_that_is_needed_least(void **state)
{
    (void)state;
    enum { THIRD = FIRST_MUTE, SECOND, FIRST, LATE = FIRST_MUTE + ACTIVE_MAX };
    assert_true(ask(THIRD, FC_VIEW_LOW));
    assert_true(ask(SECOND, FC_VIEW_SWAP));
    assert_true(ask(FIRST, FC_VIEW_HIGH));
    assert_true(ask(FIRST + 1, FC_VIEW_HIGH));
    assert_true(ask(LATE, FC_VIEW_HIGH));
    assert_true(host.nodes[THIRD].retired && !host.nodes[SECOND].retired);
    assert_int_equal(host.nodes[THIRD].said.kind, FC_VIEW_DISCONNECT);
    assert_false(ask(LATE + 1, FC_VIEW_SWAP));
    assert_true(ask(LATE + 1, FC_VIEW_HIGH));
    assert_true(host.nodes[SECOND].retired);
    assert_false(ask(LATE + 2, FC_VIEW_HIGH));
    tick(3ULL * SECOND_US);
    assert_false(host.nodes[THIRD].open || host.nodes[SECOND].open);
    tick(57ULL * SECOND_US);
    assert_false(host.nodes[LATE + 2].open);
    assert_true(is_neighbour(&host.nodes[FIRST]));
}

static void a_neighbour_may_announce_or_withdraw_its_endpoint(void **state)
{
    (void)state;
    for (size_t i = 1; i <= ACTIVE_MAX; i++)
        assert_true(ask(i, FC_VIEW_LOW));
    assert_true(ask(FIRST_MUTE, FC_VIEW_LOW));
    assert_true(ask(FIRST_MUTE + 1, FC_VIEW_LOW));
    host.changed[1] = host.changed[FIRST_MUTE] = true;
    fc_view_registry.on_membership(host.view, host.now_us);
    assert_true(is_neighbour(&host.nodes[1]) && is_neighbour(&host.nodes[FIRST_MUTE]));
    host.changed[FIRST_MUTE + 1] = true; /* for this one there is no room */
    fc_view_registry.on_membership(host.view, host.now_us);
    assert_true(host.nodes[FIRST_MUTE + 1].retired);
    assert_int_equal(neighbours(), ACTIVE_MAX);
}

/* Otherwise colluding hubs could take all of its links, whatever its ranking says. */
static void an_audited_hub_cannot_make_itself_a_neighbour(void **state)
{
    (void)state;
    host.changed[0] = true; /* this node only dials out */
    fc_view_registry.on_membership(host.view, host.now_us);
    for (size_t at = 0; neighbours() < FC_REGISTRY_HUBS; tick(SECOND_US / 10)) {
        if ((at = dialled()) == 0)
            continue;
        open_link(at);
        hear(at, (struct fc_view_message){.kind = FC_VIEW_REPLY, .accepted = true});
    }
    while (dialled() == 0)
        tick(SECOND_US);
    const size_t audited = dialled();
    open_link(audited);
    assert_int_equal(host.nodes[audited].messages, 0);
    assert_false(ask(audited, FC_VIEW_HIGH));
    assert_int_equal(neighbours(), FC_REGISTRY_HUBS);
}

/* As for the first sync with a bootstrap peer: this node dials, but the view has not chosen it. */
static void visit(size_t at)
{
    host.nodes[at].wanted = true;
    open_link(at);
}

static void a_visited_hub_cannot_make_itself_a_neighbour(void **state)
{
    (void)state;
    host.changed[0] = true;
    fc_view_registry.on_membership(host.view, host.now_us);
    visit(1);
    assert_false(ask(1, FC_VIEW_HIGH));
    assert_true(ask(2, FC_VIEW_HIGH)); /* it dialled in, so this node is its bootstrap peer */
}

/* A newcomer learns that it only dials out when it gets its certificate. */
static void hubs_that_asked_a_newcomer_are_ranked_like_others(void **state)
{
    (void)state;
    for (size_t at = 1; at <= ACTIVE_MAX; at++) {
        visit(at);
        assert_true(ask(at, FC_VIEW_HIGH));
    }
    host.changed[0] = true;
    fc_view_registry.on_membership(host.view, host.now_us);
    assert_int_equal(neighbours(), FC_REGISTRY_HUBS);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, end)
    const struct CMUnitTest tests[] = {
        TEST(it_seeks_all_neighbours_but_one),
        TEST(who_asks_is_taken_while_there_is_room),
        TEST(room_is_made_twice_in_a_while),
        TEST(nobody_is_made_room_for_twice),
        TEST(one_operator_gets_one_place_that_way),
        TEST(the_last_own_choice_stays),
        TEST(a_neighbour_stays_one_over_its_other_link),
        TEST(nothing_is_waited_for_without_end),
        TEST(an_idle_link_is_closed),
        TEST(a_visited_hub_cannot_make_itself_a_neighbour),
        TEST(hubs_that_asked_a_newcomer_are_ranked_like_others),
        TEST(an_audited_hub_cannot_make_itself_a_neighbour),
        TEST(a_full_hub_drops_the_link_that_is_needed_least),
        TEST(a_neighbour_may_announce_or_withdraw_its_endpoint),
        TEST(a_neighbour_that_leaves_is_replaced_first),
        TEST(an_answer_that_comes_too_late_is_declined),
        TEST(messages_of_other_views_are_passed_over),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
