/* Unowned entries. A source deletes only what its key list names, and that list is lost with its
 * machine. So an entry that left the source before the first harvest on a new machine would stay
 * for ever. Such entries cannot be told from those of `fedcat import`, so they are only reported.
 *
 * sources/NAME/unowned lists their keys, one per line. A first harvest creates the file, and later
 * ones refresh it until none is left or the operator removes it. */
#ifndef FC_NODE_INGEST_HARVEST_UNOWNED_H
#define FC_NODE_INGEST_HARVEST_UNOWNED_H

#include "node/ingest/import/import.h"

struct fc_unowned {
    const struct fc_harvest *harvest; /* which has just run */
    const char *source;               /* its name */
    bool first;                       /* the source had no keys before */
    bool documents;                   /* it brings signed documents, not DCAT */
};

/* Lists the imported entries that no source owns and that share a host with the source's entries.
 * File errors, and those of calls to the node. */
FC_MUST_USE enum fc_err fc_unowned_list(const struct fc_unowned *search, uint64_t *count);

#endif
