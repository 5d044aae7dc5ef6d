/* Each harvester lists the conventional paths at which portals serve its kind of catalogue, such as
 * "catalog.ttl". This file gives the order in which they are tried when a user enters only a
 * portal's address. */
#ifndef FC_NODE_INGEST_HARVEST_DISCOVER_PATHS_H
#define FC_NODE_INGEST_HARVEST_DISCOVER_PATHS_H

#include <stddef.h>

/* Returns the path at this position, a portal's best endpoint first, or NULL after the last. Each
 * path occurs once, even if several harvesters list it. */
const char *fc_discover_path_at(size_t index);

#endif
