/* The kinds of sources there are (node/state/sources/kind.h). */
#ifndef FC_NODE_INGEST_PROTOCOLS_KINDS_H
#define FC_NODE_INGEST_PROTOCOLS_KINDS_H

#include "node/state/sources/kind.h"

/* Ends with NULL. An answer is of the first kind that takes it for its own. */
extern const struct fc_source_kind *const fc_source_kinds[];
/* By its name; "": DCAT, as sources had no kinds once. NULL: this version has no such kind. */
const struct fc_source_kind *fc_source_kind(const char *name);
/* The kind of an answer; NULL: it is no catalogue. */
const struct fc_source_kind *fc_source_kind_of(const struct fc_source_page *page);

extern const struct fc_source_kind fc_dcat_kind;      /* node/ingest/protocols/dcat.c */
extern const struct fc_source_kind fc_dataspace_kind; /* node/ingest/protocols/dataspace.c */
extern const struct fc_source_kind fc_events_kind;    /* node/ingest/protocols/events.c */
extern const struct fc_source_kind fc_oai_kind;       /* node/ingest/protocols/oai.c */

#endif
