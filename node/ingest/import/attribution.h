/* Attribution of a feed's entries to a catalogue that no longer lists them. Nothing records which
 * file an entry came from, so this compares it with the entries that the catalogue has now. It is
 * the catalogue's if no source owns it, and it either
 *
 *   - was signed in the same version as they were, and therefore by the same import; or
 *   - is in the same place: the folder of its key, or its host if the catalogue has no main folder
 *     there. A key that anyone may have, such as a DOI or UUID, is replaced by the landing page,
 *     else by the publisher. If the catalogue has only one publisher, the entry must not name
 *     another.
 *
 * Catalogues can overlap, so a version or place counts only if the entries that it shares with the
 * catalogue are at least half of either. */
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
