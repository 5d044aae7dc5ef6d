/* Hubs and dial-only nodes in a federation of light nodes: net/view/hub_selection.h and
 * served_nodes.h.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "net/view/registry.h"
#include "sim/light/light.h"
#include "tests/support/light.h"

enum { MS = 1000, SECOND = 1000 * MS, NODES = 1100 };

/* Nodes below `hubs` are reachable. */
static struct scene {
    struct fc_light *light;
    uint32_t nodes, hubs;
    uint32_t capacity;              /* of each hub; 0: the default */
    uint32_t per_operator;          /* hubs */
    uint32_t named[2], named_count; /* by every node */
    uint32_t hub_full, no_room, messages, dials;
    struct fc_view *last_view; /* of the node that started last, which is the last node */
    void *last_ctx;
    uint32_t dialled[256], dialled_count; /* by that node */
    struct fc_view_host inner;
    struct fc_view_ops ops;
} scene;

static void group(struct fc_view_node *node)
{
    uint32_t index = fc_light_node_of(scene.light, &node->key);
    if (index < scene.hubs)
        fc_put_be32(node->participant.b, index - (index % scene.per_operator));
}

static bool find_node(void *ctx, const struct fc_key *key, struct fc_view_node *out)
{
    bool found = scene.inner.find_node(ctx, key, out);
    if (found)
        group(out);
    return found;
}

static void node_at(void *ctx, size_t index, struct fc_view_node *out)
{
    scene.inner.node_at(ctx, index, out);
    group(out);
}

static void dial(void *ctx, const struct fc_key *key)
{
    scene.dials++;
    if (ctx == scene.last_ctx && scene.dialled_count < 256)
        scene.dialled[scene.dialled_count++] = fc_light_node_of(scene.light, key);
    scene.inner.dial(ctx, key);
}

static uint32_t named(void *ctx, struct fc_key keys[FC_VIEW_NAMED_MAX])
{
    (void)ctx;
    for (uint32_t i = 0; i < scene.named_count; i++)
        keys[i] = fc_light_key(scene.named[i]);
    return scene.named_count;
}

static enum fc_err create(const struct fc_view_host *host, struct fc_view **view)
{
    struct fc_view_host changed = scene.inner = *host;
    changed.find_node = find_node;
    changed.node_at = node_at;
    changed.dial = dial;
    changed.named = named;
    changed.dial_only_max = scene.capacity;
    enum fc_err err = fc_view_registry.create(&changed, view);
    scene.last_view = *view;
    scene.last_ctx = host->ctx;
    return err;
}

static void on_limit(void *ctx, const char *code, uint64_t value)
{
    (void)ctx;
    scene.hub_full += strcmp(code, FC_REGISTRY_HUB_FULL) == 0 && value == scene.capacity;
    scene.no_room += strcmp(code, FC_REGISTRY_NO_ROOM) == 0 && value < 2;
}

static void on_sent(void *ctx, uint32_t from, uint32_t to, enum fc_light_class class,
                    uint32_t bytes)
{
    (void)ctx, (void)from, (void)to, (void)bytes;
    scene.messages += class == FC_LIGHT_VIEW;
}

static void run(uint64_t for_us)
{
    struct fc_network *network = fc_light_network(scene.light);
    fc_network_run(network, fc_network_now_us(network) + for_us);
}

/* Starts all nodes but `down`. */
static void begin(struct scene shape, struct fc_network_config links, uint32_t down)
{
    scene = shape;
    scene.per_operator += scene.per_operator == 0;
    scene.ops = fc_view_registry;
    scene.ops.create = create;
    struct fc_light_config config = {.seed = 5,
                                     .nodes = scene.nodes,
                                     .feeds = 1,
                                     .view = &scene.ops,
                                     .spread = &fc_spread_flood,
                                     .links = links,
                                     .sent = on_sent,
                                     .limit = on_limit};
    assert_int_equal(fc_light_create(&config, &scene.light), FC_OK);
    for (uint32_t i = scene.hubs; i < scene.nodes; i++) {
        fc_network_set_access(fc_light_network(scene.light), i,
                              &(struct fc_network_access){.dials_only = true});
    }
    for (uint32_t i = 0; i < scene.nodes; i++)
        if (i != down)
            fc_light_start(scene.light, i, FC_LIGHT_NONE);
    run(10ULL * SECOND);
}

static void start(struct scene shape)
{
    begin(shape, (struct fc_network_config){}, FC_LIGHT_NONE);
}

static int end(void **state)
{
    (void)state;
    fc_light_destroy(scene.light);
    return 0;
}

/* The node's neighbours from `first` up to but not including `last`. */
static uint32_t links_to(uint32_t node, uint32_t first, uint32_t last)
{
    static uint32_t list[2 * NODES];
    uint32_t count = fc_light_neighbours(scene.light, node, list, 2 * NODES), found = 0;
    for (uint32_t i = 0; i < count; i++)
        found += list[i] >= first && list[i] < last;
    return found;
}

static uint32_t load(uint32_t hub)
{
    return links_to(hub, scene.hubs, scene.nodes);
}

static void expect_links(uint32_t low, uint32_t high)
{
    for (uint32_t i = scene.hubs; i < scene.nodes; i++)
        assert_in_range(links_to(i, 0, scene.hubs), low, high);
}

static void expect_even_load(void)
{
    uint32_t mean = (scene.nodes - scene.hubs) * FC_REGISTRY_HUBS / scene.hubs;
    for (uint32_t i = 0; i < scene.hubs; i++)
        assert_in_range(load(i), mean * 4 / 5, mean * 6 / 5);
}

static void a_thousand_spread_evenly_and_then_stay(void **state)
{
    (void)state;
    start((struct scene){.nodes = 1010, .hubs = 10});
    expect_links(3, 3);
    expect_even_load();
    for (uint32_t i = 0; i < scene.hubs; i++)
        assert_in_range(links_to(i, 0, scene.hubs), 4, FC_REGISTRY_ACTIVE);
    scene.messages = scene.dials = 0;
    run(200ULL * SECOND);
    assert_in_range(scene.messages, 0, 60);  /* swaps between hubs */
    assert_in_range(scene.dials, 800, 1300); /* audits: one per hub in two seconds */
    assert_int_equal(scene.hub_full + scene.no_room, 0);
}

static void nodes_leave_a_dead_hub_and_return(void **state)
{
    (void)state;
    start((struct scene){.nodes = 606, .hubs = 6});
    uint32_t before = load(2);
    fc_light_crash(scene.light, 2);
    run(SECOND / 2);
    expect_links(3, 3);
    run(2400ULL * SECOND); /* longer than a lost node is remembered */
    fc_light_start(scene.light, 2, FC_LIGHT_NONE);
    run(5ULL * SECOND);
    assert_in_range(load(2), 1, before / 3); /* not all at once */
    for (int i = 0; i < 60; i++) {
        run(SECOND);
        expect_links(3, 4); /* make before break */
    }
    expect_links(3, 3);
    assert_int_equal(load(2), before);
}

static void the_only_spare_hub_takes_over_during_its_audit(void **state)
{
    (void)state;
    start((struct scene){.nodes = 54, .hubs = 4});
    run(60ULL * SECOND);
    fc_light_crash(scene.light, 2);
    run(SECOND / 2);
    expect_links(3, 3);
}

static void a_late_hub_gets_its_share(void **state)
{
    (void)state;
    begin((struct scene){.nodes = 605, .hubs = 5}, (struct fc_network_config){}, 4);
    expect_links(3, 3);
    fc_light_start(scene.light, 4, FC_LIGHT_NONE);
    run(60ULL * SECOND);
    expect_even_load();
}

static void one_hub_in_a_thousand_nodes_is_found(void **state)
{
    (void)state;
    start((struct scene){.nodes = 1001, .hubs = 1});
    expect_links(1, 1);
    assert_int_equal(scene.no_room, 0);
}

static void two_hubs_find_each_other(void **state)
{
    (void)state;
    start((struct scene){.nodes = 1002, .hubs = 2});
    expect_links(2, 2);
    assert_int_equal(links_to(0, 1, 2), 1);
    fc_light_crash(scene.light, 1);
    run(60ULL * SECOND);
    expect_links(1, 1);
    fc_light_start(scene.light, 1, FC_LIGHT_NONE);
    run(20ULL * SECOND);
    expect_links(2, 2);
}

static void third_links_give_way_at_full_hubs(void **state)
{
    (void)state;
    start((struct scene){.nodes = 104, .hubs = 4, .capacity = 60});
    run(120ULL * SECOND);
    expect_links(2, 3);
    for (uint32_t i = 0; i < scene.hubs; i++)
        assert_int_equal(load(i), 60);
    assert_int_equal(scene.hub_full, 4); /* once each */
}

static void too_little_room_is_shared_and_reported(void **state)
{
    (void)state;
    start((struct scene){.nodes = 102, .hubs = 2, .capacity = 60});
    run(120ULL * SECOND);
    expect_links(1, 2);
    assert_in_range(scene.no_room, 80, 100); /* 80 are left with one link */
}

static void hubs_of_different_operators_are_preferred(void **state)
{
    (void)state;
    start((struct scene){.nodes = 609, .hubs = 9, .per_operator = 3});
    run(40ULL * SECOND); /* a hub that was being audited at first is taken at the next audit */
    for (uint32_t i = scene.hubs; i < scene.nodes; i++)
        for (uint32_t first = 0; first < scene.hubs; first += 3)
            assert_int_equal(links_to(i, first, first + 3), 1);
    expect_even_load();
    fc_light_crash(scene.light, 4);
    run(60ULL * SECOND);
    fc_light_start(scene.light, 4, FC_LIGHT_NONE);
    run(60ULL * SECOND);
    expect_even_load();
}

static void hubs_of_one_operator_share_the_load(void **state)
{
    (void)state;
    start((struct scene){.nodes = 605, .hubs = 5, .per_operator = 5});
    run(60ULL * SECOND);
    expect_links(3, 3);
    expect_even_load();
}

static uint64_t regions(void *ctx, uint32_t from, uint32_t to)
{
    (void)ctx;
    return from % 8 == to % 8 ? 2 * MS : 30 * MS;
}

static void a_near_hub_is_found_and_kept(void **state)
{
    (void)state;
    begin((struct scene){.nodes = 88, .hubs = 8}, (struct fc_network_config){.latency_us = regions},
          FC_LIGHT_NONE);
    run(1800ULL * SECOND);
    expect_links(3, 3);
    for (uint32_t i = scene.hubs; i < scene.nodes; i++)
        assert_int_equal(links_to(i, i % 8, (i % 8) + 1), 1);
}

static uint32_t nodes_with_a_near_hub(void)
{
    uint32_t count = 0;
    for (uint32_t i = scene.hubs; i < scene.nodes; i++)
        count += links_to(i, i % 8, (i % 8) + 1);
    return count;
}

static void only_some_audits_compete_for_the_near_link(void **state)
{
    (void)state;
    begin((struct scene){.nodes = 48, .hubs = 8}, (struct fc_network_config){.latency_us = regions},
          FC_LIGHT_NONE);
    const uint32_t at_first = nodes_with_a_near_hub();
    run(19ULL * SECOND);
    assert_in_range(nodes_with_a_near_hub(), 0, at_first);
    run(600ULL * SECOND);
    assert_true(nodes_with_a_near_hub() > at_first);
}

static void rename_hub(uint32_t hub, uint32_t count)
{
    scene.named[0] = hub;
    scene.named_count = count;
    for (uint32_t i = 0; i < scene.nodes; i++) {
        fc_view_registry.on_membership(fc_light_view_of(scene.light, i),
                                       fc_network_now_us(fc_light_network(scene.light)));
        fc_light_look(scene.light, i);
    }
}

static void a_named_hub_is_kept_retried_and_replaced(void **state)
{
    (void)state;
    start((struct scene){.nodes = 308, .hubs = 8, .named = {3}, .named_count = 1});
    for (int i = 0; i < 30; i++) {
        run(10ULL * SECOND);
        assert_int_equal(load(3), 300);
    }
    expect_links(3, 3);
    fc_light_crash(scene.light, 3);
    run(SECOND);
    expect_links(3, 3);
    run(100ULL * SECOND);
    fc_light_start(scene.light, 3, FC_LIGHT_NONE);
    run(15ULL * SECOND);
    assert_int_equal(load(3), 300);
    expect_links(3, 3);
    rename_hub(5, 1);
    run(SECOND);
    assert_int_equal(load(5), 300);
    rename_hub(0, 0);
    run(150ULL * SECOND);
    expect_links(3, 3);
    expect_even_load();
}

static void reachable_nodes_that_name_each_other_stay_linked(void **state)
{
    (void)state;
    start((struct scene){.nodes = 40, .hubs = 40, .named = {10, 30}, .named_count = 2});
    for (int i = 0; i < 100; i++) {
        assert_int_equal(links_to(10, 30, 31), 1);
        run(10ULL * SECOND);
    }
}

/* The dial-only nodes and the first `local` hubs are in one country, and the other hubs abroad. */
static void set_countries(uint32_t local)
{
    for (uint32_t i = 0; i < scene.nodes; i++)
        fc_light_set_country(scene.light, i, i < local || i >= scene.hubs ? "DE" : "FR");
}

static void a_country_that_is_cut_off_finds_its_own_hub(void **state)
{
    (void)state;
    start((struct scene){.nodes = 240, .hubs = 200});
    set_countries(1);
    for (uint32_t i = 1; i < scene.hubs; i++)
        fc_network_group(fc_light_network(scene.light), i, 1);
    run(8ULL * SECOND); /* six of them until the silence is noticed */
    assert_int_equal(load(0), scene.nodes - scene.hubs);
    fc_network_heal(fc_light_network(scene.light), false);
    run(20ULL * SECOND);
    expect_links(3, 3);
}

/* The links that the first ten hubs have soon after all others were silent for a while. */
static uint32_t links_after_an_outage(bool are_local)
{
    enum { FAVOURED = 10, HUBS = 50 };
    uint32_t links = 0;
    start((struct scene){.nodes = HUBS + 600, .hubs = HUBS});
    set_countries(are_local ? FAVOURED : 0);
    for (uint32_t i = FAVOURED; i < HUBS; i++)
        fc_network_group(fc_light_network(scene.light), i, 1);
    run(8ULL * SECOND);
    fc_network_heal(fc_light_network(scene.light), false);
    run(15ULL * SECOND);
    expect_links(3, 3);
    for (uint32_t i = 0; i < FAVOURED; i++)
        links += load(i);
    return links;
}

static void local_hubs_gain_no_links_from_an_outage(void **state)
{
    const uint32_t if_foreign = links_after_an_outage(false);
    end(state);
    assert_in_range(links_after_an_outage(true), 0, if_foreign * 11 / 10);
}

static void audits_walk_the_operators_whether_or_not_they_answer(void **state)
{
    (void)state;
    enum { HUBS = 40, OPERATORS = 20 };
    start((struct scene){.nodes = HUBS + 1, .hubs = HUBS, .per_operator = HUBS / OPERATORS});
    run(100ULL * SECOND);
    static uint32_t linked[HUBS];
    assert_int_equal(fc_light_neighbours(scene.light, HUBS, linked, HUBS), 3);
    for (uint32_t hub = 0; hub < HUBS; hub++)
        if (links_to(HUBS, hub, hub + 1) == 0)
            fc_network_freeze(fc_light_network(scene.light), hub, true);
    scene.dialled_count = 0;
    run(600ULL * SECOND);
    assert_in_range(scene.dialled_count, 56, 64);
    for (uint32_t i = 1; i < scene.dialled_count; i++)
        for (uint32_t back = 1; back <= i && back <= OPERATORS; back++)
            assert_int_equal(scene.dialled[i] / 2 == scene.dialled[i - back] / 2,
                             back == OPERATORS);
}

/* Makes the last node's next audit find something, and returns the hub. */
static uint32_t stage_finding(void)
{
    for (scene.dialled_count = 0; scene.dialled_count == 0;)
        run(100ULL * MS);
    run(SECOND);
    const struct fc_key key = fc_light_key(scene.dialled[0]);
    assert_true(fc_view_registry.audits_hub(scene.last_view, &key));
    fc_view_registry.on_finding(scene.last_view, &key,
                                fc_network_now_us(fc_light_network(scene.light)));
    return scene.dialled[0];
}

static void findings_add_two_links_for_a_day_and_replace_none(void **state)
{
    (void)state;
    enum { HUBS = 8 };
    uint32_t ranked[HUBS], found[4];
    start((struct scene){.nodes = HUBS + 1, .hubs = HUBS});
    run(100ULL * SECOND);
    assert_int_equal(fc_light_neighbours(scene.light, HUBS, ranked, HUBS), 3);
    for (uint32_t i = 0; i < 4; i++)
        found[i] = stage_finding();
    run(86000ULL * SECOND);
    expect_links(5, 5);
    for (uint32_t i = 0; i < 4; i++)
        assert_int_equal(links_to(HUBS, found[i], found[i] + 1), i >= 2);
    run(500ULL * SECOND);
    expect_links(3, 3);
    for (uint32_t i = 0; i < 3; i++)
        assert_int_equal(links_to(HUBS, ranked[i], ranked[i] + 1), 1);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_teardown(name, end)
    const struct CMUnitTest tests[] = {
        TEST(a_thousand_spread_evenly_and_then_stay),
        TEST(nodes_leave_a_dead_hub_and_return),
        TEST(the_only_spare_hub_takes_over_during_its_audit),
        TEST(a_late_hub_gets_its_share),
        TEST(one_hub_in_a_thousand_nodes_is_found),
        TEST(two_hubs_find_each_other),
        TEST(third_links_give_way_at_full_hubs),
        TEST(too_little_room_is_shared_and_reported),
        TEST(hubs_of_different_operators_are_preferred),
        TEST(hubs_of_one_operator_share_the_load),
        TEST(a_near_hub_is_found_and_kept),
        TEST(only_some_audits_compete_for_the_near_link),
        TEST(a_country_that_is_cut_off_finds_its_own_hub),
        TEST(local_hubs_gain_no_links_from_an_outage),
        TEST(audits_walk_the_operators_whether_or_not_they_answer),
        TEST(findings_add_two_links_for_a_day_and_replace_none),
        TEST(a_named_hub_is_kept_retried_and_replaced),
        TEST(reachable_nodes_that_name_each_other_stay_linked),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
