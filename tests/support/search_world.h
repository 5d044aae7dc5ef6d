/* The fixture of the search tests: one node with an index, and one member, Acme. */
#ifndef FC_TESTS_SUPPORT_SEARCH_WORLD_H
#define FC_TESTS_SUPPORT_SEARCH_WORLD_H

#include "store/core/replica/priv.h"
#include "store/index/postings/observer.h"
#include "tests/support/replica_case.h"

struct world {
    struct fc_test_federation fed;
    struct fc_test_party acme;
    struct fc_test_node node;
};

static inline void world_init(struct world *world, const char *name, enum fc_test_backend backend)
{
    fc_test_federation_init(&world->fed, name, 3);
    fc_test_party_init(&world->acme, &world->fed, "acme");
    fc_test_node_init_index(&world->node, backend, &world->fed, "n");
    fc_test_admit(&world->node, &world->fed, &world->acme);
}

static inline void world_finish(struct world *world)
{
    fc_test_node_finish(&world->node);
    fc_test_party_finish(&world->acme);
    fc_test_federation_finish(&world->fed);
}

/* The teardown for a world on the heap. */
static inline int world_teardown(void **state)
{
    world_finish(*state);
    free(*state);
    return 0;
}

static inline void world_merge(struct world *world)
{
    assert_ok(fc_replica_begin(world->node.replica));
    assert_ok(fc_replica_index_merge(world->node.replica, true));
    assert_ok(fc_replica_commit(world->node.replica));
}

#endif
