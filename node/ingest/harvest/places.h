/* The order in which discovery tries the harvesters' conventional paths. */
#ifndef FC_NODE_INGEST_HARVEST_PLACES_H
#define FC_NODE_INGEST_HARVEST_PLACES_H

#include <stddef.h>

/* The path at this position, a portal's best endpoint first; NULL after the last. Each path occurs
 * once, even if several harvesters list it. */
const char *fc_places_at(size_t index);

#endif
