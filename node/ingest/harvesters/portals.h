/* Harvesters for the JSON APIs of portals. */
#ifndef FC_NODE_INGEST_HARVESTERS_PORTALS_H
#define FC_NODE_INGEST_HARVESTERS_PORTALS_H

#include "node/state/sources/harvester.h"

extern const struct fc_harvester fc_ckan_harvester; /* node/ingest/harvesters/ckan.c */
extern const struct fc_harvester
    fc_ogc_records_harvester; /* node/ingest/harvesters/ogc_records.c */

#endif
