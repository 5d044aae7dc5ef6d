#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "net/view/view.h"

enum { NODES_MAX = 20, SELF = 5, SECOND_US = 1000000 };

/* A registry of nodes whose keys ascend, and what the view makes of it. */
struct host {
    struct fc_view_node nodes[NODES_MAX];
    uint32_t count;
    uint32_t dials[NODES_MAX];
    bool wanted[NODES_MAX], active[NODES_MAX];
};

static uint32_t number_of(const struct fc_key *key)
{
    return key->b[0];
}

static bool find_node(void *ctx, const struct fc_key *key, struct fc_view_node *out)
{
    const struct host *host = ctx;
    if (number_of(key) >= host->count)
        return false;
    *out = host->nodes[number_of(key)];
    return true;
}

static size_t node_count(void *ctx)
{
    return ((const struct host *)ctx)->count;
}

static void node_at(void *ctx, size_t index, struct fc_view_node *out)
{
    *out = ((const struct host *)ctx)->nodes[index];
}

static void dial(void *ctx, const struct fc_key *key)
{
    struct host *host = ctx;
    host->dials[number_of(key)]++;
    host->wanted[number_of(key)] = true;
}

static void drop(void *ctx, const struct fc_key *key)
{
    ((struct host *)ctx)->wanted[number_of(key)] = false;
}

static void activate(void *ctx, const struct fc_key *key)
{
    ((struct host *)ctx)->active[number_of(key)] = true;
}

static uint64_t random_below(void *ctx, uint64_t below)
{
    (void)ctx;
    return below / 2;
}

static struct fc_view *begin(struct host *host, uint32_t count, uint32_t active_max)
{
    struct fc_view *view;
    *host = (struct host){.count = count};
    for (uint32_t i = 0; i < count; i++)
        host->nodes[i] = (struct fc_view_node){.key = {{(uint8_t)i}}, .can_dial = true};
    const struct fc_view_host calls = {.ctx = host,
                                       .find_node = find_node,
                                       .node_count = node_count,
                                       .node_at = node_at,
                                       .dial = dial,
                                       .drop = drop,
                                       .activate = activate,
                                       .random = random_below,
                                       .self = host->nodes[SELF].key,
                                       .active_max = active_max};
    assert_int_equal(fc_view_all.create(&calls, &view), FC_OK);
    return view;
}

static uint32_t wanted(const struct host *host)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < NODES_MAX; i++)
        count += host->wanted[i];
    return count;
}

/* Of a pair the lower key dials; the other waits, for it may be the one that cannot be reached. */
static void everyone_is_dialled_by_one_end(void **state)
{
    (void)state;
    struct host host;
    struct fc_view *view = begin(&host, 10, 64);
    host.nodes[9].can_dial = false;
    fc_view_all.on_membership(view, SECOND_US);
    fc_view_all.on_tick(view, SECOND_US);
    for (uint32_t i = 0; i < 10; i++)
        assert_int_equal(host.dials[i], i > SELF && i != 9);
    assert_int_equal(fc_view_all.deadline_us(view), 3 * SECOND_US);
    fc_view_all.on_open(view, &host.nodes[0].key, true, 2 * SECOND_US); /* it came by itself */
    assert_true(host.active[0]);
    fc_view_all.on_tick(view, 3 * SECOND_US);
    for (uint32_t i = 0; i < 10; i++)
        assert_int_equal(host.dials[i], i != 0 && i != SELF && i != 9);
    assert_int_equal(fc_view_all.deadline_us(view), UINT64_MAX);
    fc_view_all.destroy(view);
}

static void links_have_a_bound(void **state)
{
    (void)state;
    struct host host;
    struct fc_view *view = begin(&host, NODES_MAX, 4);
    fc_view_all.on_membership(view, 0);
    fc_view_all.on_tick(view, 10 * SECOND_US);
    assert_int_equal(wanted(&host), 4);
    fc_view_all.on_membership(view, 11 * SECOND_US);
    fc_view_all.on_tick(view, 20 * SECOND_US);
    assert_int_equal(wanted(&host), 4);
    fc_view_all.destroy(view);
}

/* Who cannot be reached, and who has left the registry, gives its place to another. */
static void places_are_given_on(void **state)
{
    (void)state;
    struct host host;
    struct fc_view *view = begin(&host, NODES_MAX, 4);
    fc_view_all.on_membership(view, 0);
    fc_view_all.on_tick(view, 10 * SECOND_US);
    uint32_t gone = 0;
    while (!host.wanted[gone])
        gone++;
    for (uint32_t i = 0; i < 3; i++) {
        assert_true(host.wanted[gone]);
        fc_view_all.on_unreachable(view, &host.nodes[gone].key, (11 + i) * SECOND_US);
    }
    assert_false(host.wanted[gone]);
    fc_view_all.on_tick(view, 20 * SECOND_US);
    assert_int_equal(wanted(&host), 4);
    host.count = 4; /* most are revoked */
    fc_view_all.on_membership(view, 21 * SECOND_US);
    fc_view_all.on_tick(view, 30 * SECOND_US);
    for (uint32_t i = 0; i < NODES_MAX; i++)
        assert_int_equal(host.wanted[i], i < 4);
    fc_view_all.destroy(view);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(everyone_is_dialled_by_one_end),
        cmocka_unit_test(links_have_a_bound),
        cmocka_unit_test(places_are_given_on),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
