/* What net/spread/spread.h and net/view/view.h promise to modules, held against the core while
 * nodes crash, links break and disks fill: each module is wrapped in one that checks. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "net/spread/plumtree.h"
#include "net/view/registry.h"
#include "tests/support/inside.h"
#include "tests/support/messages.h"
#include "tests/support/rng.h"
#include "tests/support/world.h"

enum { NODES = 7, ROUNDS = 30, SECOND_US = 1000000 };

/* Peers between on_open and on_closed. */
struct peers {
    struct fc_key keys[2 * NODES];
    uint32_t count;
    uint64_t now_us;
};

static int place_of(const struct peers *peers, const struct fc_key *key)
{
    for (uint32_t i = 0; i < peers->count; i++)
        if (fc_key_eq(&peers->keys[i], key))
            return (int)i;
    return -1;
}

static void at(struct peers *peers, uint64_t now_us)
{
    assert_true(now_us >= peers->now_us);
    peers->now_us = now_us;
}

static void opened(struct peers *peers, const struct fc_key *key, uint64_t now_us)
{
    at(peers, now_us);
    assert_int_equal(place_of(peers, key), -1);
    assert_true(peers->count < 2 * NODES);
    peers->keys[peers->count++] = *key;
}

static void closed(struct peers *peers, const struct fc_key *key, uint64_t now_us)
{
    at(peers, now_us);
    int place = place_of(peers, key);
    assert_int_not_equal(place, -1);
    peers->keys[place] = peers->keys[--peers->count];
}

static void is_of_peer(struct peers *peers, const struct fc_key *key, uint64_t now_us)
{
    at(peers, now_us);
    assert_int_not_equal(place_of(peers, key), -1);
}

/* -- a spread that checks, around one that works ---------------------------------------------- */

struct fc_spread {
    struct fc_spread_host host;
    struct fc_spread *within;
    struct peers peers;
    uint64_t index; /* of the arrival that was told last */
};
static const struct fc_spread_ops *const within = &fc_spread_plumtree;
/* What it does with news: passes it on, forgets it, or ends all links first. */
static enum { PLAIN, DEAF, HARSH } mood;

static enum fc_err create(const struct fc_spread_host *host, struct fc_spread **out)
{
    *out = calloc(1, sizeof **out);
    assert_non_null(*out);
    (*out)->host = *host;
    return within->create(host, &(*out)->within);
}

static void destroy(struct fc_spread *spread)
{
    within->destroy(spread->within);
    free(spread);
}

static void on_open(struct fc_spread *spread, const struct fc_key *key, uint64_t now_us)
{
    opened(&spread->peers, key, now_us);
    within->on_open(spread->within, key, now_us);
}

static void on_closed(struct fc_spread *spread, const struct fc_key *key, uint64_t now_us)
{
    closed(&spread->peers, key, now_us);
    if (spread->peers.count == 0)
        spread->index = 0; /* a lost transaction takes arrivals back, and all links with them */
    within->on_closed(spread->within, key, now_us);
}

static void on_leaving(struct fc_spread *spread, const struct fc_key *key, uint64_t now_us)
{
    is_of_peer(&spread->peers, key, now_us);
    within->on_leaving(spread->within, key, now_us);
}

static void on_accepted(struct fc_spread *spread, const struct fc_arrival *arrival,
                        enum fc_spread_way way, const struct fc_key *from, uint32_t tag,
                        uint64_t now_us)
{
    at(&spread->peers, now_us);
    assert_true(arrival->index > spread->index);
    assert_int_equal(way == FC_SPREAD_OWN, from == nullptr);
    assert_true(way == FC_SPREAD_PUSHED || tag == 0);
    spread->index = arrival->index;
    while (mood == HARSH && spread->peers.count != 0) {
        struct fc_key key = spread->peers.keys[0];
        spread->host.drop(spread->host.ctx, &key, "it is in the way");
        assert_int_equal(place_of(&spread->peers, &key), -1); /* on_closed has come already */
    }
    if (mood == PLAIN)
        within->on_accepted(spread->within, arrival, way, from, tag, now_us);
}

static void on_duplicate(struct fc_spread *spread, const struct fc_arrival *arrival,
                         const struct fc_key *from, uint32_t tag, uint64_t now_us)
{
    at(&spread->peers, now_us);
    assert_non_null(from);
    within->on_duplicate(spread->within, arrival, from, tag, now_us);
}

static void on_announce(struct fc_spread *spread, const struct fc_key *key, struct fc_span bytes,
                        uint64_t now_us)
{
    is_of_peer(&spread->peers, key, now_us);
    within->on_announce(spread->within, key, bytes, now_us);
}

static void on_message(struct fc_spread *spread, const struct fc_key *key, struct fc_span bytes,
                       uint64_t now_us)
{
    is_of_peer(&spread->peers, key, now_us);
    within->on_message(spread->within, key, bytes, now_us);
}

static void on_tick(struct fc_spread *spread, uint64_t now_us)
{
    at(&spread->peers, now_us);
    within->on_tick(spread->within, now_us);
}

static uint64_t deadline_us(const struct fc_spread *spread)
{
    return within->deadline_us(spread->within);
}

static const struct fc_spread_ops strict_spread = {
    .name = "strict",
    .create = create,
    .destroy = destroy,
    .on_open = on_open,
    .on_closed = on_closed,
    .on_leaving = on_leaving,
    .on_accepted = on_accepted,
    .on_duplicate = on_duplicate,
    .on_announce = on_announce,
    .on_message = on_message,
    .on_tick = on_tick,
    .deadline_us = deadline_us,
};

/* -- the same for a view ---------------------------------------------------------------------- */

struct fc_view {
    struct fc_view *within;
    struct peers peers;
};
static const struct fc_view_ops *const view_within = &fc_view_registry;

static enum fc_err view_create(const struct fc_view_host *host, struct fc_view **out)
{
    *out = calloc(1, sizeof **out);
    assert_non_null(*out);
    return view_within->create(host, &(*out)->within);
}

static void view_destroy(struct fc_view *view)
{
    view_within->destroy(view->within);
    free(view);
}

static void view_on_membership(struct fc_view *view, uint64_t now_us)
{
    at(&view->peers, now_us);
    view_within->on_membership(view->within, now_us);
}

static void view_on_open(struct fc_view *view, const struct fc_key *key, bool inbound,
                         uint64_t now_us)
{
    opened(&view->peers, key, now_us);
    view_within->on_open(view->within, key, inbound, now_us);
}

static void view_on_closed(struct fc_view *view, const struct fc_key *key, uint64_t now_us)
{
    closed(&view->peers, key, now_us);
    view_within->on_closed(view->within, key, now_us);
}

static void view_on_unreachable(struct fc_view *view, const struct fc_key *key, uint64_t now_us)
{
    at(&view->peers, now_us);
    assert_int_equal(place_of(&view->peers, key), -1);
    view_within->on_unreachable(view->within, key, now_us);
}

static void view_on_message(struct fc_view *view, const struct fc_key *key, struct fc_span bytes,
                            uint64_t now_us)
{
    is_of_peer(&view->peers, key, now_us);
    view_within->on_message(view->within, key, bytes, now_us);
}

static void view_on_tick(struct fc_view *view, uint64_t now_us)
{
    at(&view->peers, now_us);
    view_within->on_tick(view->within, now_us);
}

static uint64_t view_deadline_us(const struct fc_view *view)
{
    return view_within->deadline_us(view->within);
}

static const struct fc_view_ops strict_view = {
    .name = "strict",
    .active_default = 3,
    .create = view_create,
    .destroy = view_destroy,
    .on_membership = view_on_membership,
    .on_open = view_on_open,
    .on_closed = view_on_closed,
    .on_unreachable = view_on_unreachable,
    .on_message = view_on_message,
    .on_tick = view_on_tick,
    .deadline_us = view_deadline_us,
};

/* -- a view that never lets news go over a link ----------------------------------------------- */

static void keep_quiet(void *ctx, const struct fc_key *key)
{
    (void)ctx, (void)key;
}

static enum fc_err quiet_create(const struct fc_view_host *host, struct fc_view **out)
{
    struct fc_view_host quiet = *host;
    quiet.activate = keep_quiet;
    return fc_view_all.create(&quiet, out);
}

/* -- tests ------------------------------------------------------------------------------------ */

static struct fc_world *begin(const struct fc_world_config *config, uint32_t nodes)
{
    struct fc_world *world;
    assert_int_equal(fc_world_create(config, &world), FC_OK);
    for (uint32_t i = 0; i < nodes; i++) {
        char name[16];
        snprintf(name, sizeof name, "n%u", i);
        fc_world_admit(world, fc_world_add(world, name, i == 0 ? FC_WORLD_NONE : 0, false), 0);
    }
    assert_true(fc_world_converge(world, 60 * (uint64_t)SECOND_US));
    return world;
}

/* Messages for modules, over whatever link there is. */
static void say(struct fc_world *world, uint64_t *rng, uint32_t from, uint32_t to)
{
    static const enum fc_wire_kind kinds[] = {FC_WIRE_SPREAD, FC_WIRE_ANNOUNCE, FC_WIRE_VIEW};
    struct fc_buf bytes = {};
    fc_test_message(kinds[test_rng_below(rng, 3)], &bytes);
    fc_world_inject(world, from, to, fc_buf_span(&bytes));
    fc_buf_finish(&bytes);
}

static void suffer(struct fc_world *world, uint64_t *rng)
{
    uint32_t a = test_rng_below(rng, NODES), b = test_rng_below(rng, NODES);
    switch (test_rng_below(rng, 8)) {
    case 0:
        fc_world_crash(world, a);
        break;
    case 1:
        fc_world_restart(world, a);
        break;
    case 2:
        if (fc_world_is_up(world, a))
            fc_world_fail_commit(world, a, FC_E_FULL);
        break;
    case 3:
        fc_world_inject(world, a, b, fc_span_str("\xff")); /* b finds a dishonest */
        break;
    case 4:
    case 5:
        say(world, rng, a, b);
        break;
    default:
        if (a != b)
            fc_world_cut(world, a, b);
        break;
    }
}

static void the_host_keeps_its_word(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= 8; seed++) {
        uint64_t rng = seed;
        struct fc_world_config config = {.seed = seed,
                                         .links.jitter_us = 30000,
                                         .links.queue_max = seed % 2 ? 2 : 0,
                                         .view = &strict_view,
                                         .spread = &strict_spread};
        struct fc_world *world = begin(&config, NODES);
        for (uint32_t i = 0; i < ROUNDS; i++) {
            char content[32];
            snprintf(content, sizeof content, "{\"serial\":%u}", i);
            uint32_t node = test_rng_below(&rng, NODES);
            if (fc_world_is_up(world, node))
                assert_int_equal(fc_world_put(world, node, "urn:offer:1", content), FC_OK);
            suffer(world, &rng);
            fc_world_run(world, test_rng_below(&rng, 2 * SECOND_US));
        }
        for (uint32_t i = 0; i < NODES; i++)
            fc_world_restart(world, i);
        assert_true(fc_world_converge(world, 600 * (uint64_t)SECOND_US));
        fc_world_destroy(world);
    }
}

/* Both ends catch up by cursor, at the latest with the next ping; and modules hear nothing of such
 * a link, whatever the peer takes it for. */
static void a_link_that_is_not_active_is_asked_over(void **state)
{
    (void)state;
    struct fc_view_ops quiet_view = fc_view_all;
    quiet_view.create = quiet_create;
    struct fc_world_config config = {.seed = 1, .view = &quiet_view, .spread = &strict_spread};
    struct fc_world *world = begin(&config, 2);
    assert_int_equal(fc_world_put(world, 0, "urn:offer:1", "{}"), FC_OK);
    fc_world_run(world, SECOND_US / 2);
    assert_false(fc_test_holds(world, 1, 0));
    fc_world_run(world, 13 * SECOND_US);
    assert_true(fc_test_holds(world, 1, 0));
    uint64_t rng = 1;
    for (int i = 0; i < 20; i++)
        say(world, &rng, 0, 1);
    fc_world_run(world, SECOND_US);
    fc_world_destroy(world);
}

/* The core tells peers that they missed something, and the cursor brings it. */
static void a_spread_may_drop_anything(void **state)
{
    (void)state;
    struct fc_world_config config = {.seed = 2, .spread = &strict_spread};
    struct fc_world *world = begin(&config, 4);
    mood = DEAF;
    assert_int_equal(fc_world_put(world, 0, "urn:offer:1", "{}"), FC_OK);
    fc_world_run(world, SECOND_US / 2);
    for (uint32_t i = 0; i < 4; i++)
        assert_true(fc_test_holds(world, i, 0));
    mood = PLAIN;
    fc_world_destroy(world);
}

static void a_peer_is_gone_once_it_is_dropped(void **state)
{
    (void)state;
    struct fc_world_config config = {.seed = 3, .spread = &strict_spread};
    struct fc_world *world = begin(&config, 4);
    mood = HARSH;
    assert_int_equal(fc_world_put(world, 0, "urn:offer:1", "{}"), FC_OK);
    mood = PLAIN;
    struct fc_core_status status;
    fc_core_get_status(fc_world_core(world, 0), &status);
    assert_int_equal(status.open, 0);
    assert_true(fc_world_converge(world, 60 * (uint64_t)SECOND_US));
    fc_world_destroy(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_host_keeps_its_word),
        cmocka_unit_test(a_link_that_is_not_active_is_asked_over),
        cmocka_unit_test(a_spread_may_drop_anything),
        cmocka_unit_test(a_peer_is_gone_once_it_is_dropped),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
