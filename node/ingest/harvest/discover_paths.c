#include "node/ingest/harvest/discover_paths.h"

#include <stddef.h>
#include <string.h>

#include "node/ingest/harvesters/harvesters.h"
#include "node/ingest/harvesters/portal_addresses.h"

/* The order of preference; a path's rank is its index here. An item is either a harvester's name,
 * which ranks all of its paths, or a single path ("data.json", FC_DKAN_PACKAGES), which overrides
 * its harvester's rank. "" stands for all other harvesters.
 *
 * A portal's own DCAT comes first because it needs no conversion. Its native API is next, because
 * that has more than its exports for other catalogues. */
static const char *const preference[] = {"dcat", "ckan",    "csw",    "data.json", FC_DKAN_PACKAGES,
                                         "",     "oai-pmh", "events", "dataspace"};
enum { RANKS = sizeof preference / sizeof preference[0] };

/* Returns the index in `preference`, or RANKS if the name is not there. */
static size_t position_of(const char *name)
{
    size_t i = 0;
    while (i < RANKS && strcmp(preference[i], name) != 0)
        i++;
    return i;
}

/* Returns the path's own rank if it has one, or else its harvester's, or else the default rank. An
 * empty path is not looked up, because "" in `preference` has another meaning. */
static size_t rank_of(const struct fc_harvester *harvester, const char *path)
{
    size_t rank = position_of(path[0] ? path : harvester->name);
    if (rank == RANKS)
        rank = position_of(harvester->name);
    return rank < RANKS ? rank : position_of("");
}

/* Whether another harvester yields the same path first. `harvester` points into fc_harvesters,
 * whose order breaks ties. */
static bool is_listed_earlier(const struct fc_harvester *const *harvester, const char *path)
{
    size_t rank = rank_of(*harvester, path);
    for (const struct fc_harvester *const *other = fc_harvesters; *other; other++) {
        size_t other_rank = rank_of(*other, path);
        bool earlier = other_rank < rank || (other_rank == rank && other < harvester);
        for (const char *const *at = (*other)->discovery_urls; earlier && *at; at++)
            if (strcmp(*at, path) == 0)
                return true;
    }
    return false;
}

const char *fc_discover_path_at(size_t index)
{
    /* Enumerate all paths in order of rank, and skip the first `index` of them. */
    for (size_t rank = 0; rank < RANKS; rank++) {
        for (const struct fc_harvester *const *harvester = fc_harvesters; *harvester; harvester++) {
            for (const char *const *path = (*harvester)->discovery_urls; *path; path++) {
                if (rank_of(*harvester, *path) != rank || is_listed_earlier(harvester, *path))
                    continue;
                if (index == 0)
                    return *path;
                index--;
            }
        }
    }
    return nullptr;
}
