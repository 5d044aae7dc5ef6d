/* Routes against Floyd-Warshall, with and without kept trees, and across outages. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "sim/topology/route.h"
#include "tests/support/topology.h"

enum { SITES = 60, NO_PATH = 1000000000 };

static bool has(const uint32_t *list, uint32_t count, uint32_t item)
{
    for (uint32_t i = 0; i < count; i++)
        if (list[i] == item)
            return true;
    return false;
}

static bool is_up(const struct fc_topology *topology, const struct fc_outage *outage, uint32_t edge)
{
    return !has(outage->edges, outage->edge_count, edge) &&
           !has(outage->sites, outage->site_count, topology->edges[edge].a) &&
           !has(outage->sites, outage->site_count, topology->edges[edge].b);
}

static void set_edges(const struct fc_topology *topology, const struct fc_outage *outage,
                      uint32_t us[SITES][SITES])
{
    for (uint32_t i = 0; i < topology->edge_count; i++) {
        const struct fc_edge *edge = &topology->edges[i];
        if (is_up(topology, outage, i))
            us[edge->a][edge->b] = us[edge->b][edge->a] = edge->latency_us;
    }
}

static void floyd_warshall(const struct fc_topology *topology, const struct fc_outage *outage,
                           uint32_t us[SITES][SITES])
{
    for (int i = 0; i < SITES * SITES; i++)
        us[i / SITES][i % SITES] = NO_PATH;
    set_edges(topology, outage, us);
    for (int k = 0; k < SITES; k++)
        for (int i = 0; i < SITES; i++)
            for (int j = 0; j < SITES; j++)
                if (us[i][k] + us[k][j] < us[i][j])
                    us[i][j] = us[i][k] + us[k][j];
    set_edges(topology, outage, us); /* neighbours use their edge */
}

static void check_path(const struct fc_topology *topology, const struct fc_outage *outage,
                       const struct fc_route *route, uint32_t from, uint32_t to)
{
    for (uint32_t i = 0; i < route->edge_count; i++) {
        const struct fc_edge *edge = &topology->edges[route->edges[i]];
        assert_true(is_up(topology, outage, route->edges[i]));
        assert_true(edge->a == from || edge->b == from);
        from = edge->a == from ? edge->b : edge->a;
    }
    assert_int_equal(from, to);
}

/* Returns the number of pairs without a route. */
static uint32_t check_all_pairs(const struct fc_topology *topology, const struct fc_outage *outage,
                                struct fc_routes *searching, struct fc_routes *keeping)
{
    uint32_t us[SITES][SITES], apart = 0;
    floyd_warshall(topology, outage, us);
    for (uint32_t a = 0; a < SITES; a++)
        for (uint32_t b = a + 1; b < SITES; b++) {
            struct fc_route found, kept;
            uint32_t right = us[a][b] == NO_PATH ? FC_TOPOLOGY_NONE : us[a][b];
            assert_int_equal(fc_routes_latency_us(searching, b, a), right);
            assert_int_equal(fc_routes_find(searching, a, b, &found), right != FC_TOPOLOGY_NONE);
            assert_int_equal(fc_routes_find(keeping, a, b, &kept), right != FC_TOPOLOGY_NONE);
            apart += right == FC_TOPOLOGY_NONE;
            if (right == FC_TOPOLOGY_NONE)
                continue;
            assert_int_equal(found.latency_us, right);
            check_path(topology, outage, &found, a, b);
            assert_int_equal(kept.edge_count, found.edge_count);
            assert_memory_equal(kept.edges, found.edges, found.edge_count * sizeof *found.edges);
            if (a % 7 == 0)
                assert_int_equal(fc_routes_latency_us(keeping, a, b), right);
        }
    return apart;
}

static void routes_are_shortest_whatever_the_memory(void **state)
{
    static const char *const graphs[] = {
        "ring nodes=60", "torus nodes=60", "barabasi-albert nodes=60 latency=1ms..90ms",
        "barabasi-albert nodes=60 edges-per-node=2", "watts-strogatz nodes=60 latency=map"};
    uint32_t sites[] = {3, 17}, edges[] = {0, 1, 2, 9, 30, 31, 44};
    const struct fc_outage none = {}, outage = {sites, 2, edges, 7};
    (void)state;
    for (size_t i = 0; i < sizeof graphs / sizeof graphs[0]; i++) {
        struct fc_topology topology;
        struct fc_routes *searching, *keeping;
        topology_make(graphs[i], i, &topology);
        assert_int_equal(fc_routes_create(&topology, 0, &searching), FC_OK);
        assert_int_equal(fc_routes_create(&topology, 10000, &keeping), FC_OK);
        assert_int_equal(check_all_pairs(&topology, &none, searching, keeping), 0);
        for (int down = 1; down >= 0; down--) {
            fc_routes_set_outage(searching, &outage, down);
            fc_routes_set_outage(keeping, &outage, down);
            uint32_t apart = check_all_pairs(&topology, down ? &outage : &none, searching, keeping);
            assert_true(down ? apart >= 2 * SITES - 3 : apart == 0);
        }
        fc_routes_destroy(searching);
        fc_routes_destroy(keeping);
        fc_topology_finish(&topology);
    }
}

static void a_site_is_back_when_its_last_outage_ends(void **state)
{
    struct fc_topology topology;
    struct fc_routes *routes;
    uint32_t site = 0;
    const struct fc_outage outage = {.sites = &site, .site_count = 1};
    (void)state;
    topology_make("star nodes=4", 1, &topology);
    assert_int_equal(fc_routes_create(&topology, 1000, &routes), FC_OK);
    fc_routes_set_outage(routes, &outage, true);
    fc_routes_set_outage(routes, &outage, true);
    fc_routes_set_outage(routes, &outage, false);
    assert_int_equal(fc_routes_latency_us(routes, 1, 2), FC_TOPOLOGY_NONE);
    fc_routes_set_outage(routes, &outage, false);
    assert_int_equal(fc_routes_latency_us(routes, 1, 2), 20000);
    fc_routes_destroy(routes);
    fc_topology_finish(&topology);
}

static void a_large_graph_has_routes(void **state)
{
    struct fc_topology topology;
    struct fc_routes *routes;
    struct fc_route route;
    (void)state;
    topology_make("ring nodes=41000 latency=1ms", 1, &topology);
    assert_int_equal(fc_routes_create(&topology, 0, &routes), FC_OK);
    assert_true(fc_routes_find(routes, 100, 40000, &route));
    assert_int_equal(route.latency_us, 1100 * 1000);
    assert_int_equal(route.edge_count, 1100);
    fc_routes_destroy(routes);
    fc_topology_finish(&topology);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(routes_are_shortest_whatever_the_memory),
        cmocka_unit_test(a_site_is_back_when_its_last_outage_ends),
        cmocka_unit_test(a_large_graph_has_routes),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
