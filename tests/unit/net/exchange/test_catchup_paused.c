/* A whole feed that breaks off goes on where it was. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include "net/exchange/catchup.h"
#include "store/core/replica/load_saved.h"
#include "store/kv/core/scan.h"
#include "tests/support/inside.h"
#include "tests/support/rng.h"
#include "tests/support/world.h"

enum { PARIS, ROME, BERLIN };
enum { BATCH = 200, ENTRIES = 8 * BATCH, LEN = 6000 };

struct scene {
    struct fc_world *world;
    uint64_t rng;
    bool loses;                               /* paris loses its second block */
    uint32_t blocks, wholes, rests, goodbyes; /* between berlin and the others, of the large feed */
    uint64_t bytes;                           /* of those blocks */
    uint64_t id;                              /* that it was last asked for by */
};

static void note_question(struct scene *scene, const struct fc_wire *wire)
{
    struct fc_hash paris = fc_world_participant(scene->world, PARIS);
    scene->goodbyes += wire->kind == FC_WIRE_GOODBYE && wire->goodbye.code == FC_GOODBYE_INVALID;
    if (wire->kind == FC_WIRE_REST) {
        scene->rests++;
        scene->id = wire->rest.id;
    } else if (wire->kind == FC_WIRE_FEED && fc_hash_eq(&wire->feed.participant, &paris)) {
        scene->wholes += wire->feed.whole || wire->feed.since == 0;
        scene->id = wire->feed.id;
    }
}

static bool watch(void *ctx, uint32_t from, uint32_t to, struct fc_buf *message)
{
    struct scene *scene = ctx;
    struct fc_wire wire;
    struct fc_buf other = {};
    assert_int_equal(fc_wire_decode(fc_buf_span(message), &wire), FC_OK);
    if (from == BERLIN)
        note_question(scene, &wire);
    if (wire.kind == FC_WIRE_BLOCK && to == BERLIN && wire.block.id == scene->id) {
        scene->bytes += message->len;
        if (++scene->blocks == 2 && scene->loses)
            wire.block.items = wire.block.frames = (struct fc_span){};
    }
    assert_int_equal(fc_wire_encode(&wire, &other), FC_OK);
    fc_buf_finish(message);
    *message = other;
    return true;
}

static void publish(struct scene *scene, uint32_t first, uint32_t count)
{
    static struct fc_world_op ops[BATCH];
    static char keys[BATCH][24], contents[BATCH][LEN];
    for (uint32_t i = 0; i < count; i++) {
        (void)snprintf(keys[i], sizeof keys[i], "urn:%u", first + i);
        for (uint32_t j = 0; j < LEN; j++) /* little to compress */
            contents[i][j] = (char)('!' + test_rng_below(&scene->rng, 90));
        ops[i] = (struct fc_world_op){keys[i], contents[i], LEN};
    }
    assert_int_equal(fc_world_publish(scene->world, PARIS, PARIS, ops, count), FC_OK);
}

static void converge(struct scene *scene)
{
    assert_true(fc_world_converge(scene->world, 600 * (uint64_t)FC_SECOND_US));
}

static uint64_t rows(const struct scene *scene)
{
    struct fc_kv_stat stat;
    assert_int_equal(fc_kv_stat(fc_replica_kv(fc_world_replica(scene->world, BERLIN)), &stat),
                     FC_OK);
    return stat.rows[FC_TABLE_ENTRY];
}

static void run_until(struct scene *scene, uint64_t entries)
{
    for (uint32_t i = 0; i < 60000 && rows(scene) < entries; i++)
        fc_world_run(scene->world, 5000);
    assert_in_range(rows(scene), entries, ENTRIES - 1);
}

/* Paris has a large feed, rome has it too and is out of reach, and berlin has got a quarter. */
static struct scene *begin(void **state, bool loses)
{
    struct scene *scene = *state = calloc(1, sizeof *scene);
    assert_non_null(scene);
    const struct fc_world_config config = {
        .seed = 1,
        .ctx = scene,
        .tamper = watch,
        .links = {.bandwidth_bps = 40000000, .silence_us = FC_SECOND_US}};
    *scene = (struct scene){.rng = 1, .loses = loses};
    assert_int_equal(fc_world_create(&config, &scene->world), FC_OK);
    fc_world_admit(scene->world, fc_world_add(scene->world, "paris", FC_WORLD_NONE, false), PARIS);
    fc_world_admit(scene->world, fc_world_add(scene->world, "rome", PARIS, false), PARIS);
    for (uint32_t first = 0; first < ENTRIES; first += BATCH)
        publish(scene, first, BATCH);
    fc_world_admit(scene->world, fc_world_prepare(scene->world, "berlin", PARIS, false), PARIS);
    converge(scene);
    fc_world_group(scene->world, ROME, 1);
    fc_world_start(scene->world, BERLIN);
    run_until(scene, ENTRIES / 4);
    return scene;
}

/* All is there, sound, and nobody was blamed. */
static void end_well(struct scene *scene, uint32_t wholes, uint32_t rests)
{
    converge(scene);
    assert_int_equal(scene->wholes, wholes);
    assert_int_equal(scene->rests, rests);
    assert_int_equal(scene->goodbyes, 0);
    assert_int_equal(fc_test_repair(scene->world, BERLIN), 0);
}

static int tear_down(void **state)
{
    struct scene *scene = *state;
    fc_world_destroy(scene->world);
    free(scene);
    return 0;
}

static void it_goes_on_each_time(void **state)
{
    struct scene *scene = begin(state, false);
    for (uint32_t i = 0; i < 2; i++) {
        fc_world_cut(scene->world, PARIS, BERLIN);
        run_until(scene, (2 + i) * ENTRIES / 4);
    }
    fc_world_cut(scene->world, PARIS, BERLIN);
    fc_world_heal(scene->world);
    end_well(scene, 1, 3);
}

static void another_peer_sends_the_rest(void **state)
{
    struct scene *scene = begin(state, false);
    fc_world_crash(scene->world, PARIS);
    fc_world_heal(scene->world);
    scene->bytes = 0;
    end_well(scene, 1, 1);
    assert_in_range(scene->bytes, 1, (uint64_t)ENTRIES * LEN * 7 / 10);
}

static void what_changed_meanwhile_follows(void **state)
{
    struct scene *scene = begin(state, false);
    char key[24];
    fc_world_group(scene->world, BERLIN, 2);
    fc_world_cut(scene->world, PARIS, BERLIN);
    publish(scene, ENTRIES - 50, 100); /* before and behind where it stands */
    for (uint32_t i = 0; i < 30; i++) {
        (void)snprintf(key, sizeof key, "urn:%u", i);
        assert_int_equal(fc_world_put(scene->world, PARIS, key, nullptr), FC_OK);
    }
    fc_world_group(scene->world, BERLIN, 0);
    fc_world_crash(scene->world, ROME);
    end_well(scene, 1, 1);
    assert_int_equal(rows(scene), ENTRIES + 50 - 30);
}

static void a_wrong_beginning_is_not_held_against_who_sent_the_rest(void **state)
{
    struct scene *scene = begin(state, true);
    fc_world_crash(scene->world, PARIS);
    fc_world_heal(scene->world);
    end_well(scene, 2, 1);
}

static void another_incarnation_comes_whole(void **state)
{
    struct scene *scene = begin(state, false);
    fc_world_crash(scene->world, ROME);
    fc_world_group(scene->world, BERLIN, 2);
    fc_world_cut(scene->world, PARIS, BERLIN);
    assert_int_equal(fc_world_recover(scene->world, PARIS, PARIS), FC_OK);
    publish(scene, 0, 1);
    fc_world_group(scene->world, BERLIN, 0);
    end_well(scene, 2, 1);
}

static void it_is_not_kept_for_ever(void **state)
{
    struct scene *scene = begin(state, false);
    fc_world_group(scene->world, BERLIN, 2);
    fc_world_cut(scene->world, PARIS, BERLIN);
    fc_world_run(scene->world, (FC_PAUSED_S - 60) * (uint64_t)FC_SECOND_US);
    assert_true(rows(scene) >= ENTRIES / 4);
    fc_world_run(scene->world, 120 * (uint64_t)FC_SECOND_US);
    assert_int_equal(rows(scene), 0);
    fc_world_heal(scene->world);
    end_well(scene, 2, 0);
}

static void restart(struct scene *scene)
{
    fc_world_crash(scene->world, BERLIN);
    fc_world_start(scene->world, BERLIN);
}

static void isolate(struct scene *scene)
{
    fc_world_group(scene->world, BERLIN, 2);
    fc_world_cut(scene->world, PARIS, BERLIN);
}

static enum fc_err feed_at_berlin(const struct scene *scene, struct fc_feed *feed)
{
    struct fc_hash paris = fc_world_participant(scene->world, PARIS);
    return fc_replica_feed(fc_world_replica(scene->world, BERLIN), &paris, feed);
}

static void resumes_after_each_restart_and_shows_nothing_before(void **state)
{
    struct scene *scene = begin(state, false);
    struct fc_feed feed;
    for (uint32_t i = 0; i < 2; i++) {
        restart(scene);
        run_until(scene, (2 + i) * ENTRIES / 4);
        assert_int_equal(feed_at_berlin(scene, &feed), FC_E_MISSING);
    }
    restart(scene);
    scene->bytes = 0;
    fc_world_heal(scene->world);
    end_well(scene, 1, 3);
    assert_in_range(scene->bytes, 1, (uint64_t)ENTRIES * LEN / 4);
    assert_int_equal(rows(scene), ENTRIES);
}

static void resumes_a_changed_feed_from_another_peer_after_a_restart(void **state)
{
    struct scene *scene = begin(state, false);
    char key[24];
    fc_world_crash(scene->world, BERLIN);
    publish(scene, ENTRIES - 20, 40);
    for (uint32_t i = 0; i < 30; i++) {
        (void)snprintf(key, sizeof key, "urn:%u", i);
        assert_int_equal(fc_world_put(scene->world, PARIS, key, nullptr), FC_OK);
    }
    fc_world_heal(scene->world);
    converge(scene);
    fc_world_crash(scene->world, PARIS);
    fc_world_start(scene->world, BERLIN);
    scene->bytes = 0;
    end_well(scene, 1, 1);
    assert_in_range(scene->bytes, 1, (uint64_t)ENTRIES * LEN * 7 / 10);
    assert_int_equal(rows(scene), ENTRIES + 20 - 30);
}

static void a_takedown_reaches_rows_staged_before_a_restart(void **state)
{
    struct scene *scene = begin(state, false);
    struct fc_kv_stat stat;
    isolate(scene);
    restart(scene);
    fc_world_takedown(scene->world, PARIS, PARIS);
    fc_world_heal(scene->world);
    end_well(scene, 1, 1);
    assert_int_equal(fc_kv_stat(fc_replica_kv(fc_world_replica(scene->world, BERLIN)), &stat),
                     FC_OK);
    assert_int_equal(stat.rows[FC_TABLE_CONTENT], ENTRIES - 1);
}

static void a_restored_sync_expires(void **state)
{
    struct scene *scene = begin(state, false);
    isolate(scene);
    restart(scene);
    fc_world_run(scene->world, (FC_PAUSED_S - 60) * (uint64_t)FC_SECOND_US);
    assert_true(rows(scene) >= ENTRIES / 4);
    fc_world_run(scene->world, 120 * (uint64_t)FC_SECOND_US);
    assert_int_equal(rows(scene), 0);
}

static void restarts_do_not_keep_staged_rows_for_ever(void **state)
{
    struct scene *scene = begin(state, false);
    isolate(scene);
    for (uint32_t i = 0; i <= FC_LOAD_STARTS_MAX; i++) {
        assert_true(rows(scene) >= ENTRIES / 4);
        restart(scene);
        fc_world_run(scene->world, 10 * (uint64_t)FC_SECOND_US);
    }
    assert_int_equal(rows(scene), 0);
}

static struct fc_core_transfer transfer(const struct scene *scene)
{
    struct fc_core_transfer now;
    assert_int_equal(fc_core_get_transfer(fc_world_core(scene->world, BERLIN), &now), FC_OK);
    return now;
}

static void assert_partly_received(const struct scene *scene)
{
    const struct fc_core_transfer now = transfer(scene);
    assert_int_equal(now.feeds_complete + 1, now.feeds_known);
    assert_int_equal(now.entries_received, rows(scene));
    assert_int_equal(now.entries_expected, ENTRIES);
}

static void progress_counts_staged_entries_and_each_feed_once(void **state)
{
    struct scene *scene = begin(state, false);
    assert_partly_received(scene);
    fc_world_group(scene->world, ROME, 0);
    restart(scene);
    run_until(scene, 3 * ENTRIES / 4);
    struct fc_core_status status;
    fc_core_get_status(fc_world_core(scene->world, BERLIN), &status);
    assert_int_equal(status.open, 2);
    assert_partly_received(scene);
    converge(scene);
    assert_int_equal(transfer(scene).feeds_complete, transfer(scene).feeds_known);
    assert_int_equal(transfer(scene).entries_received, ENTRIES);
    assert_int_equal(transfer(scene).entries_expected, ENTRIES);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(progress_counts_staged_entries_and_each_feed_once, tear_down),
        cmocka_unit_test_teardown(it_goes_on_each_time, tear_down),
        cmocka_unit_test_teardown(another_peer_sends_the_rest, tear_down),
        cmocka_unit_test_teardown(what_changed_meanwhile_follows, tear_down),
        cmocka_unit_test_teardown(a_wrong_beginning_is_not_held_against_who_sent_the_rest,
                                  tear_down),
        cmocka_unit_test_teardown(another_incarnation_comes_whole, tear_down),
        cmocka_unit_test_teardown(it_is_not_kept_for_ever, tear_down),
        cmocka_unit_test_teardown(resumes_after_each_restart_and_shows_nothing_before, tear_down),
        cmocka_unit_test_teardown(resumes_a_changed_feed_from_another_peer_after_a_restart,
                                  tear_down),
        cmocka_unit_test_teardown(a_takedown_reaches_rows_staged_before_a_restart, tear_down),
        cmocka_unit_test_teardown(a_restored_sync_expires, tear_down),
        cmocka_unit_test_teardown(restarts_do_not_keep_staged_rows_for_ever, tear_down),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
