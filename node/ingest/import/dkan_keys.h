/* Preserves the legacy keys of entries from DKAN, a data portal software. A key now includes the
 * portal's real address. An import that did not know that address, like every import up to release
 * 0.4, used a default prefix instead (node/formats/convert/data_json.h). Such legacy keys can
 * collide between portals, so a record gets one only if the entry under that key came from the same
 * portal. */
#ifndef FC_NODE_INGEST_IMPORT_DKAN_KEYS_H
#define FC_NODE_INGEST_IMPORT_DKAN_KEYS_H

#include "node/formats/dcat_import/catalogue.h"
#include "node/ingest/import/harvest_keys.h"
#include "node/ingest/publish/publisher.h"

/* The keys of the feed whose origin is known: those that this source has published, in public or as
 * restricted offers, and those of other sources. The lists are sorted, and NULL counts as empty. */
struct fc_key_owners {
    const struct fc_harvest_keys *own_public, *own_restricted, *others;
};

/* Renames each record to its legacy key if the feed has it under that key, in public or as a
 * restricted offer. Call it after fc_catalogue_close, and before any key is used. Returns the
 * errors of the node, FC_E_NOMEM or FC_E_BOUND. */
enum fc_err fc_dkan_keys_keep(const struct fc_publisher *publisher,
                              const struct fc_key_owners *owners, struct fc_catalogue *catalogue);

#endif
