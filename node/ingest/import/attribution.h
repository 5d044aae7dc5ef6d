/* Decides which of a feed's entries came from the catalogue that is being imported, so that the
 * import deletes only those. A feed may hold several catalogues, and nothing records which file an
 * entry came from. So each entry that the catalogue lacks is compared with the entries that the
 * catalogue has now. The entry is attributed to the catalogue if no harvested source owns it, and
 * it shares either its feed version or its place with those entries.
 *
 * A shared feed version means that the same import signed the entries.
 *
 * An entry's place is normally the folder of its key: data.example/dataset for
 * https://data.example/dataset/7. If the catalogue's entries are spread over many folders of a
 * host, the host is enough. A key such as a DOI or UUID reveals no place. The entry's landing page
 * is then used instead, or failing that its publisher. If the catalogue has only one publisher, an
 * entry that names another does not share its place.
 *
 * Catalogues can overlap. So a version or place counts only if the catalogue lists at least half of
 * the entries there, or has at least half of its own entries there. */
#ifndef FC_NODE_INGEST_IMPORT_ATTRIBUTION_H
#define FC_NODE_INGEST_IMPORT_ATTRIBUTION_H

#include "node/ingest/import/import.h"

/* On entry, `gone` has the keys of the feed's entries that the catalogue lacks, in the feed's
 * order. Moves those that cannot be attributed to the catalogue to `kept`. Returns the errors of
 * calls to the node and of reading the sources' keys, or FC_E_NOMEM. */
enum fc_err fc_attribution_divide(const struct fc_publisher *publisher,
                                  const struct fc_rdf *catalogue, struct fc_harvest_names *gone,
                                  struct fc_harvest_names *kept);

#endif
