#include "node/ingest/harvest/places.h"

#include <stdbool.h>
#include <string.h>

#include "node/ingest/harvesters/harvesters.h"

/* The portal's own DCAT needs no conversion, and its native API has more than its exports for
 * other catalogues. "" stands for the harvesters that are not listed, and a path overrides the
 * rank of its harvester. */
static const char *const preference[] = {"dcat", "ckan",    "csw",    "data.json",
                                         "",     "oai-pmh", "events", "dataspace"};
enum { RANKS = sizeof preference / sizeof preference[0] };

static size_t position_of(const char *name)
{
    size_t i = 0;
    while (i < RANKS && strcmp(preference[i], name) != 0)
        i++;
    return i;
}

static size_t rank_of(const struct fc_harvester *kind, const char *place)
{
    size_t rank = position_of(place[0] ? place : kind->name);
    if (rank == RANKS)
        rank = position_of(kind->name);
    return rank < RANKS ? rank : position_of("");
}

static bool is_listed_earlier(const struct fc_harvester *const *kind, const char *place)
{
    size_t rank = rank_of(*kind, place);
    for (const struct fc_harvester *const *other = fc_harvesters; *other; other++) {
        size_t its = rank_of(*other, place);
        bool earlier = its < rank || (its == rank && other < kind);
        for (const char *const *at = (*other)->places; earlier && *at; at++)
            if (strcmp(*at, place) == 0)
                return true;
    }
    return false;
}

const char *fc_places_at(size_t index)
{
    for (size_t rank = 0; rank < RANKS; rank++) {
        for (const struct fc_harvester *const *kind = fc_harvesters; *kind; kind++)
            for (const char *const *at = (*kind)->places; *at; at++)
                if (rank_of(*kind, *at) == rank && !is_listed_earlier(kind, *at) && index-- == 0)
                    return *at;
    }
    return NULL;
}
