/* Which entries came from which source, so that each deletes only what it brought:
 * sources/NAME/keys has the hashes of their keys. */
#ifndef FC_NODE_INGEST_HARVEST_HARVESTED_H
#define FC_NODE_INGEST_HARVEST_HARVESTED_H

#include "node/ingest/import/harvest.h"
#include "node/state/sources/source.h"

/* What a source has brought, and what others have that write into the same feed. FC_E_IO,
 * FC_E_NOMEM; FC_E_FORMAT: the file is damaged. */
FC_MUST_USE enum fc_err fc_harvested_read(const struct fc_home *home,
                                          const struct fc_source *source,
                                          struct fc_harvest_keys *mine,
                                          struct fc_harvest_keys *others);
FC_MUST_USE enum fc_err fc_harvested_write(const struct fc_home *home, const char *name,
                                           const struct fc_harvest_keys *keys);

#endif
