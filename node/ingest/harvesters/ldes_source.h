/* Harvester for Linked Data Event Streams (node/state/sources/harvester.h). */
#ifndef FC_NODE_INGEST_HARVESTERS_LDES_SOURCE_H
#define FC_NODE_INGEST_HARVESTERS_LDES_SOURCE_H

#include "node/state/sources/harvester.h"

extern const struct fc_harvester fc_ldes_kind;

#endif
