/* Harvester for OGC Catalogue Services for the Web (CSW) 2.0.2, such as GeoNetwork and pycsw. */
#ifndef FC_NODE_INGEST_HARVESTERS_CSW_H
#define FC_NODE_INGEST_HARVESTERS_CSW_H

#include "node/state/sources/harvester.h"

extern const struct fc_harvester fc_csw_harvester;

#endif
