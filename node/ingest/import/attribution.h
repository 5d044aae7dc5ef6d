/* Decides which of a feed's entries came from the catalogue that is being imported, so that the
 * import deletes only those. A feed may hold several catalogues, and nothing records which file an
 * entry came from. So an entry that the catalogue lacks is compared with those that it has now. It
 * is attributed to the catalogue if no source owns it, and it shares a version or a place with
 * them.
 *
 * The same feed version means that the same import signed them. The place is the folder of the key,
 * such as data.example/dataset, or its host if the catalogue has no main folder there. For a key
 * that anyone may have, such as a DOI or UUID, the landing page is used, or else the publisher. If
 * the catalogue has only one publisher, the entry must not name another.
 *
 * Catalogues can overlap. So a version or place counts only if the catalogue lists at least half of
 * the entries there, or has at least half of its own entries there. */
#ifndef FC_NODE_INGEST_IMPORT_ATTRIBUTION_H
#define FC_NODE_INGEST_IMPORT_ATTRIBUTION_H

#include "node/ingest/import/import.h"

/* Moves the keys that cannot be attributed to the catalogue from `gone` to `kept`. Returns the
 * errors of calls to the node and of reading the sources' keys, or FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_attribution_divide(const struct fc_publisher *publisher,
                                              const struct fc_rdf *catalogue,
                                              struct fc_harvest_names *gone,
                                              struct fc_harvest_names *kept);

#endif
