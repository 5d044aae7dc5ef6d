/* The schedule of visits to bootstrap peers, against a host that only counts. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "net/view/bootstrap_visits.h"

enum { PEERS = 200, SECOND_US = 1000000, HOUR_S = 3600 };
enum behaviour { HONEST, DOWN, SILENT, STALLS };

static struct {
    struct fc_view_host host;
    struct fc_bootstrap list[PEERS];
    struct fc_visits visits;
    uint64_t now_us;
    struct peer {
        enum behaviour behaviour;
        bool wanted, open, neighbour;
        unsigned dials;
    } peers[PEERS];
} scene;

static struct peer *peer_of(const struct fc_key *key)
{
    return &scene.peers[key->b[0]];
}

static void dial(void *ctx, const struct fc_key *key)
{
    (void)ctx;
    peer_of(key)->wanted = true;
    peer_of(key)->dials++;
}

static void drop(void *ctx, const struct fc_key *key)
{
    (void)ctx;
    bool was_open = peer_of(key)->open;
    peer_of(key)->wanted = peer_of(key)->open = false;
    if (was_open)
        fc_visits_closed(&scene.visits, key, scene.now_us);
}

static bool has_synced(void *ctx, const struct fc_key *key)
{
    (void)ctx;
    return peer_of(key)->open && peer_of(key)->behaviour == HONEST;
}

static bool in_use(void *ctx, const struct fc_key *key)
{
    (void)ctx;
    return peer_of(key)->neighbour;
}

static uint64_t middle(void *ctx, uint64_t below)
{
    (void)ctx;
    return below / 2;
}

static void begin(uint32_t count, enum behaviour behaviour)
{
    memset(&scene, 0, sizeof scene);
    for (uint32_t i = 0; i < PEERS; i++) {
        scene.list[i].key = (struct fc_key){{(uint8_t)i, 1}};
        scene.peers[i].behaviour = behaviour;
    }
    scene.host = (struct fc_view_host){.dial = dial,
                                       .drop = drop,
                                       .has_synced = has_synced,
                                       .random = middle,
                                       .bootstrap = scene.list,
                                       .bootstrap_count = count};
    fc_visits_init(&scene.visits, &scene.host, in_use, nullptr);
}

static int finish(void **state)
{
    (void)state;
    fc_visits_finish(&scene.visits);
    return 0;
}

static void answer_dials(void)
{
    for (uint32_t i = 0; i < PEERS; i++) {
        struct peer *peer = &scene.peers[i];
        if (!peer->wanted || peer->open || peer->behaviour == SILENT)
            continue;
        peer->open = peer->behaviour != DOWN;
        (peer->open ? fc_visits_opened : fc_visits_closed)(&scene.visits, &scene.list[i].key,
                                                           scene.now_us);
    }
}

static void run_until(uint64_t seconds)
{
    while (scene.visits.due_us <= seconds * SECOND_US) {
        if (scene.visits.due_us > scene.now_us)
            scene.now_us = scene.visits.due_us;
        fc_visits_tick(&scene.visits, scene.now_us);
        answer_dials();
    }
    scene.now_us = seconds * SECOND_US;
}

static void sixteen_are_dialled_at_once_and_only_neighbours_stay(void **state)
{
    (void)state;
    begin(16, HONEST);
    scene.peers[3].neighbour = true;
    run_until(0);
    for (int i = 0; i < 16; i++)
        assert_true(scene.peers[i].open);
    run_until(10);
    for (int i = 0; i < 16; i++)
        assert_int_equal(scene.peers[i].open, i == 3);
}

static void peers_that_stall_do_not_hold_up_a_long_list(void **state)
{
    (void)state;
    begin(PEERS, STALLS);
    run_until(50);
    for (int i = 0; i < PEERS; i++)
        assert_int_equal(scene.peers[i].dials, 1);
}

static void a_visit_is_repeated_until_it_succeeds(void **state)
{
    (void)state;
    begin(3, DOWN);
    scene.peers[1].behaviour = SILENT;
    scene.peers[2].behaviour = STALLS;
    run_until(HOUR_S);
    for (int i = 0; i < 3; i++) {
        assert_in_range(scene.peers[i].dials, 10, 40);
        scene.peers[i].behaviour = HONEST;
        scene.peers[i].dials = 0;
    }
    run_until(2 * HOUR_S);
    for (int i = 0; i < 3; i++)
        assert_int_equal(scene.peers[i].dials, 1);
}

static void visits_become_rare_but_never_stop(void **state)
{
    (void)state;
    begin(1, HONEST);
    run_until(150);
    assert_int_equal(scene.peers[0].dials, 2);
    run_until(24 * HOUR_S);
    scene.peers[0].dials = 0;
    run_until(48 * HOUR_S);
    assert_int_equal(scene.peers[0].dials, 4);
}

static void a_new_list_starts_only_the_new_visits(void **state)
{
    (void)state;
    begin(2, HONEST);
    scene.peers[0].behaviour = STALLS;
    run_until(10);
    assert_true(fc_visits_holds(&scene.visits, &scene.list[0].key));
    scene.host.bootstrap = scene.list + 1;
    fc_visits_relist(&scene.visits);
    run_until(11);
    assert_false(scene.peers[0].open);
    assert_int_equal(scene.peers[1].dials, 1);
    assert_int_equal(scene.peers[2].dials, 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(sixteen_are_dialled_at_once_and_only_neighbours_stay, finish),
        cmocka_unit_test_teardown(peers_that_stall_do_not_hold_up_a_long_list, finish),
        cmocka_unit_test_teardown(a_visit_is_repeated_until_it_succeeds, finish),
        cmocka_unit_test_teardown(visits_become_rare_but_never_stop, finish),
        cmocka_unit_test_teardown(a_new_list_starts_only_the_new_visits, finish),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
