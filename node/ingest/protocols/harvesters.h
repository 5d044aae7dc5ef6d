/* The kinds of sources there are (node/state/sources/harvester.h). */
#ifndef FC_NODE_INGEST_PROTOCOLS_HARVESTERS_H
#define FC_NODE_INGEST_PROTOCOLS_HARVESTERS_H

#include "node/state/sources/harvester.h"

/* Ends with NULL. An answer is of the first kind that takes it for its own. */
extern const struct fc_harvester *const fc_harvesters[];
/* By its name; "": DCAT, as sources had no kinds once. NULL: this version has no such kind. */
const struct fc_harvester *fc_harvester(const char *name);
/* The kind of an answer; NULL: it is no catalogue. */
const struct fc_harvester *fc_harvester_of(const struct fc_source_page *page);

extern const struct fc_harvester fc_dcat_harvester;      /* node/ingest/protocols/dcat.c */
extern const struct fc_harvester fc_dataspace_harvester; /* node/ingest/protocols/dataspace.c */
extern const struct fc_harvester fc_events_harvester;    /* node/ingest/protocols/events.c */
extern const struct fc_harvester fc_oai_harvester;       /* node/ingest/protocols/oai.c */

#endif
