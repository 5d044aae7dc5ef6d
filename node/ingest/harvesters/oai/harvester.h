/* Harvester for OAI-PMH 2.0 repositories, as run by libraries, archives and some data portals. */
#ifndef FC_NODE_INGEST_HARVESTERS_OAI_HARVESTER_H
#define FC_NODE_INGEST_HARVESTERS_OAI_HARVESTER_H

#include "node/state/sources/harvester.h"

extern const struct fc_harvester fc_oai_harvester;

#endif
