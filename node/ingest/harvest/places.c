#include "node/ingest/harvest/places.h"

#include <stdbool.h>
#include <string.h>

#include "node/ingest/protocols/harvesters.h"

/* The portal's own DCAT needs no conversion, and its native API has more than its exports for
 * other catalogues. "" stands for the harvesters that are not listed. */
static const char *const preference[] = {"dcat",    "ckan",   "csw",      "",
                                         "oai-pmh", "events", "dataspace"};
enum { RANKS = sizeof preference / sizeof preference[0] };

static size_t rank_of(const struct fc_harvester *kind)
{
    size_t unlisted = 0;
    for (size_t i = 0; i < RANKS; i++) {
        if (strcmp(preference[i], kind->name) == 0)
            return i;
        unlisted = preference[i][0] ? unlisted : i;
    }
    return unlisted;
}

static bool is_listed_earlier(const struct fc_harvester *const *kind, const char *place)
{
    size_t rank = rank_of(*kind);
    for (const struct fc_harvester *const *other = fc_harvesters; *other; other++) {
        bool earlier = rank_of(*other) < rank || (rank_of(*other) == rank && other < kind);
        for (const char *const *at = (*other)->places; earlier && *at; at++)
            if (strcmp(*at, place) == 0)
                return true;
    }
    return false;
}

const char *fc_places_at(size_t index)
{
    for (size_t rank = 0; rank < RANKS; rank++)
        for (const struct fc_harvester *const *kind = fc_harvesters; *kind; kind++)
            for (const char *const *at = (*kind)->places; rank_of(*kind) == rank && *at; at++)
                if (!is_listed_earlier(kind, *at) && index-- == 0)
                    return *at;
    return NULL;
}
