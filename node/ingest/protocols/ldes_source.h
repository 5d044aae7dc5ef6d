/* Event streams as sources (node/state/sources/kind.h). */
#ifndef FC_NODE_INGEST_PROTOCOLS_LDES_SOURCE_H
#define FC_NODE_INGEST_PROTOCOLS_LDES_SOURCE_H

#include "node/state/sources/kind.h"

extern const struct fc_source_kind fc_ldes_kind;

#endif
