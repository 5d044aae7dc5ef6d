/* Maintains the list of the nodes that have an endpoint, from which peers are chosen. A node's
 * "place" is its index in the ledger's sorted array of all nodes. `places` holds the places of the
 * reachable nodes in ascending order, and `at` is always an index into `places`. When a node is
 * inserted into or removed from the ledger's array, all later places shift by one. */
#include <string.h>

#include "store/core/ledger/priv.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

/* Returns whether `place` is listed, and sets `*at` to the first item that is not below it. */
static bool find_place(const struct reachable *reachable, size_t place, size_t *at)
{
    *at = fc_lower_bound(i, reachable->count, reachable->places[i] < place);
    return *at < reachable->count && reachable->places[*at] == place;
}

static void remove_at(struct reachable *reachable, size_t at)
{
    uint32_t *item = reachable->places + at;
    reachable->count--;
    memmove(item, item + 1, (reachable->count - at) * sizeof *item);
}

void fc_reachable_node_inserted(struct reachable *reachable, size_t place)
{
    size_t at;
    (void)find_place(reachable, place, &at);
    for (; at < reachable->count; at++)
        reachable->places[at]++;
}

void fc_reachable_node_removed(struct reachable *reachable, size_t place)
{
    size_t at;
    if (find_place(reachable, place, &at))
        remove_at(reachable, at);
    for (; at < reachable->count; at++)
        reachable->places[at]--;
}

enum fc_err fc_reachable_set(struct reachable *reachable, size_t place, bool has_endpoint)
{
    size_t at;
    if (find_place(reachable, place, &at) == has_endpoint)
        return FC_OK;
    if (!has_endpoint) {
        remove_at(reachable, at);
        return FC_OK;
    }
    if (!fc_list_room(reachable->places, reachable->count, reachable->cap))
        return FC_E_NOMEM;
    uint32_t *item = reachable->places + at;
    memmove(item + 1, item, (reachable->count - at) * sizeof *item);
    *item = (uint32_t)place;
    reachable->count++;
    return FC_OK;
}
