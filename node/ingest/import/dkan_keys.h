/* Keeps the keys of entries that were imported from a DKAN portal without its real address, as all
 * were up to release 0.4. Such keys are the same for every portal
 * (node/formats/convert/data_json.h), so an entry is kept only for the portal that it came from. */
#ifndef FC_NODE_INGEST_IMPORT_DKAN_KEYS_H
#define FC_NODE_INGEST_IMPORT_DKAN_KEYS_H

#include "node/formats/dcat_import/catalogue.h"
#include "node/ingest/import/harvest_keys.h"
#include "node/ingest/publish/publisher.h"

/* What is known about whose entries the feed has. The lists are sorted; NULL: empty. */
struct fc_key_owners {
    const struct fc_harvest_keys *own_public, *own_restricted, *others;
};

/* Renames each record of a closed catalogue that the feed has under such a key, public or
 * restricted. Call it before any key is used. Returns the errors of the node; FC_E_NOMEM,
 * FC_E_BOUND. */
FC_MUST_USE enum fc_err fc_dkan_keys_keep(const struct fc_publisher *publisher,
                                          const struct fc_key_owners *owners,
                                          struct fc_catalogue *catalogue);

#endif
