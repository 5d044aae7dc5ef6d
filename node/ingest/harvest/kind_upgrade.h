/* Earlier releases stored a CSW GetRecords URL as a source of kind "dcat", and read only its first
 * page. Such a source becomes one of kind "csw", and keeps its entries. */
#ifndef FC_NODE_INGEST_HARVEST_KIND_UPGRADE_H
#define FC_NODE_INGEST_HARVEST_KIND_UPGRADE_H

#include "node/ingest/crawl/credential.h"
#include "node/state/sources/source.h"

/* Changes `source->kind` if the server answers as CSW, and stores it unless `dry_run`. If the
 * server fails, nothing changes. The caller holds the source's lock. File errors; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_source_upgrade_kind(const struct fc_home *home, struct fc_source *source,
                                               struct fc_credential *credential, bool dry_run);

#endif
