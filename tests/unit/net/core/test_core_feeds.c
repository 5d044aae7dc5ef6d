/* Whole feeds on their way while something else happens to them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "tests/support/inside.h"
#include "tests/support/rng.h"
#include "tests/support/world.h"

enum { PARIS, BERLIN, SECOND_US = 1000000 };

/* What went from paris to berlin. */
struct seen {
    uint32_t blocks, followed, part_pages, walks;
    uint64_t whole_id; /* of the last feed that came whole */
};

static bool watch(void *ctx, uint32_t from, uint32_t to, struct fc_buf *message)
{
    struct seen *seen = ctx;
    struct fc_wire wire;
    (void)to;
    if (from != PARIS || fc_wire_decode(fc_buf_span(message), &wire) != FC_OK)
        return true;
    if (wire.kind == FC_WIRE_BLOCK) {
        seen->blocks++;
        if (wire.block.mode == FC_MODE_WHOLE)
            seen->whole_id = wire.block.id;
        seen->followed += wire.block.mode == FC_MODE_CHANGES && wire.block.id == seen->whole_id;
    }
    seen->part_pages += wire.kind == FC_WIRE_PAGE && wire.page.next < wire.page.index;
    seen->walks += wire.kind == FC_WIRE_NODES;
    return true;
}

static void publish(struct fc_world *world, uint64_t *rng, uint32_t first, uint32_t count)
{
    enum { MAX = 400, LEN = 6000 };
    static struct fc_world_op ops[MAX];
    static char keys[MAX][24], contents[MAX][LEN];
    assert_true(count <= MAX);
    for (uint32_t i = 0; i < count; i++) {
        snprintf(keys[i], sizeof keys[i], "urn:%u", first + i);
        for (uint32_t j = 0; j < LEN; j++) /* nothing to compress */
            contents[i][j] = (char)('!' + test_rng_below(rng, 90));
        ops[i] = (struct fc_world_op){keys[i], contents[i], LEN};
    }
    assert_int_equal(fc_world_publish(world, PARIS, PARIS, ops, count), FC_OK);
}

static struct fc_world *begin(struct seen *seen, uint64_t seed)
{
    struct fc_world *world;
    const struct fc_world_config config = {
        .seed = seed, .ctx = seen, .tamper = watch, .links.bandwidth_bps = 40000000};
    assert_int_equal(fc_world_create(&config, &world), FC_OK);
    fc_world_admit(world, fc_world_add(world, "paris", FC_WORLD_NONE, false), PARIS);
    return world;
}

/* What changed since the pass began follows it, until head and entries agree: nothing is loaded
 * twice, and what was deleted meanwhile is not there in the end. */
static void a_feed_that_moves_on_is_followed(void **state)
{
    (void)state;
    struct seen seen = {};
    struct fc_world *world = begin(&seen, 1);
    uint64_t rng = 1;
    for (uint32_t i = 0; i < 3; i++) /* more than goes out before the first block is answered */
        publish(world, &rng, 400 * i, 400);
    fc_world_admit(world, fc_world_add(world, "berlin", PARIS, false), PARIS);
    for (uint32_t i = 0; i < 1000 && seen.blocks == 0; i++)
        fc_world_run(world, 1000);
    for (uint32_t i = 0; i < 5; i++) {
        char key[24];
        snprintf(key, sizeof key, "urn:%u", i);
        publish(world, &rng, 1190, 20);
        assert_int_equal(fc_world_put(world, PARIS, key, nullptr), FC_OK);
        fc_world_run(world, 50000);
    }
    assert_true(fc_world_converge(world, 60 * (uint64_t)SECOND_US));
    assert_true(seen.followed != 0);
    assert_int_equal(seen.walks, 0);
    struct fc_feed feed;
    struct fc_hash paris = fc_world_participant(world, PARIS);
    assert_int_equal(fc_replica_feed(fc_world_replica(world, BERLIN), &paris, &feed), FC_OK);
    assert_int_equal(feed.entries, 1205);
    fc_world_destroy(world);
}

/* Answers that belong to different heads make up no tree: the walk begins anew, and is not thrown
 * by changes that outpace it. */
static void a_tree_that_moves_on_is_walked_again(void **state)
{
    (void)state;
    struct seen seen = {};
    struct fc_world *world = begin(&seen, 2);
    uint64_t rng = 2;
    publish(world, &rng, 0, 300);
    fc_world_admit(world, fc_world_add(world, "berlin", PARIS, false), PARIS);
    assert_true(fc_world_converge(world, 60 * (uint64_t)SECOND_US));
    fc_test_lose_row(world, BERLIN, FC_TABLE_ENTRY);
    assert_int_not_equal(fc_test_repair(world, BERLIN), 0);
    uint32_t heads = 0, walks = 0;
    for (uint32_t i = 0; i < 2000 && heads < 12; i++) {
        fc_world_run(world, 2000);
        if (seen.walks == walks)
            continue;
        walks = seen.walks;
        publish(world, &rng, heads++, 1);
    }
    assert_int_equal(heads, 12);
    assert_true(fc_world_converge(world, 300 * (uint64_t)SECOND_US));
    assert_int_equal(fc_test_repair(world, BERLIN), 0);
    fc_world_destroy(world);
}

/* A log that does not fit one page is read page after page. */
static void a_long_log_comes_in_pages(void **state)
{
    (void)state;
    enum { MEMBERS = 600 };
    struct seen seen = {};
    struct fc_world_member *members = calloc(MEMBERS, sizeof *members);
    struct fc_world *world;
    const struct fc_world_config config = {.seed = 3, .ctx = &seen, .tamper = watch};
    assert_non_null(members);
    for (uint32_t i = 0; i < MEMBERS; i++) {
        snprintf(members[i].name, sizeof members[i].name, "m%u", i);
        memcpy(members[i].country, "FR", 3);
    }
    assert_int_equal(fc_world_create(&config, &world), FC_OK);
    fc_world_seed(world, members, MEMBERS, MEMBERS);
    fc_world_start(world, 0);
    uint32_t late = fc_world_add(world, "late", 0, false);
    fc_world_admit(world, late, 0);
    assert_true(fc_world_converge(world, 120 * (uint64_t)SECOND_US));
    assert_true(seen.part_pages != 0);
    free(members);
    fc_world_destroy(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_feed_that_moves_on_is_followed),
        cmocka_unit_test(a_tree_that_moves_on_is_walked_again),
        cmocka_unit_test(a_long_log_comes_in_pages),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
