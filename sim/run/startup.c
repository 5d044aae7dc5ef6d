/* The end of start-up: all initial nodes have started, and their overlay has formed. Until then a
 * delta may wait seconds for a link, which says nothing about the steady state. */
#include <stdlib.h>
#include <string.h>

#include "sim/network/view_static.h"
#include "sim/run/priv.h"

enum {
    CHECK_EVERY_US = 100000,
    FORMS_WITHIN_US = 10000000, /* after the last start; faults may keep it from ever forming */
};

/* Union-find with path halving. */
static uint32_t root_of(uint32_t *parent, uint32_t node)
{
    while (parent[node] != node)
        node = parent[node] = parent[parent[node]];
    return node;
}

static bool is_connected(const struct fc_fleet *fleet, uint32_t *parent, uint32_t *peers)
{
    uint32_t components = 0;
    for (uint32_t i = 0; i < fleet->nodes; i++) {
        parent[i] = i;
        components += fc_fleet_is_up(fleet, i);
    }
    for (uint32_t i = 0; i < fleet->nodes; i++) {
        if (!fc_fleet_is_up(fleet, i))
            continue;
        uint32_t count = fc_fleet_neighbours(fleet, i, peers, fleet->nodes);
        if (count == 0 && components > 1)
            return false;
        for (uint32_t j = 0; j < count && j < fleet->nodes; j++) {
            if (peers[j] >= fleet->nodes || !fc_fleet_is_up(fleet, peers[j]))
                continue;
            uint32_t a = root_of(parent, i), b = root_of(parent, peers[j]);
            components -= a != b;
            parent[a] = b;
        }
    }
    return components <= 1;
}

/* With a static view: whether each running node has all its links to running nodes. */
static bool has_all_edges(const struct fc_fleet *fleet, uint32_t *wanted, uint32_t *peers)
{
    memset(wanted, 0, fleet->nodes * sizeof *wanted);
    for (size_t i = 0; i < fleet->static_link_count; i++) {
        const uint32_t *ends = fleet->static_links[i];
        if (fc_network_reaches(fc_fleet_network(fleet), ends[0], ends[1])) {
            wanted[ends[0]]++;
            wanted[ends[1]]++;
        }
    }
    for (uint32_t i = 0; i < fleet->nodes; i++)
        if (wanted[i] > 0 && fc_fleet_neighbours(fleet, i, peers, fleet->nodes) < wanted[i])
            return false;
    return true;
}

static bool has_formed(const struct fc_run *run)
{
    const struct fc_fleet *fleet = &run->fleet;
    uint32_t *scratch = malloc(2 * (size_t)fleet->nodes * sizeof *scratch);
    if (!scratch)
        return false;
    bool is_static = strcmp(run->scenario->federation.view, fc_view_static.name) == 0;
    bool formed = is_static ? has_all_edges(fleet, scratch, scratch + fleet->nodes)
                            : is_connected(fleet, scratch, scratch + fleet->nodes);
    free(scratch);
    return formed;
}

void fc_startup_check(struct fc_run *run)
{
    uint64_t now_us = fc_run_now_us(run);
    run->startup_check_us = now_us + CHECK_EVERY_US;
    if (now_us < run->last_start_us + FORMS_WITHIN_US && !has_formed(run))
        return;
    run->startup_check_us = UINT64_MAX;
    fc_results_startup_ends(run->results, now_us);
}
