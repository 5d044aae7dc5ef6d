/* Finds the entries of other price lists that a list would replace. Their keys may be the same,
 * because two lists can share a mapping, as two OpenStack clouds do.
 *
 * Entries that name a list entry belong to that list. Those of a plain import name none, and are
 * known by the title of their service. */
#ifndef FC_NODE_INGEST_LISTS_OVERLAP_H
#define FC_NODE_INGEST_LISTS_OVERLAP_H

#include "node/formats/lists/price_list.h"
#include "node/ingest/import/harvest_keys.h"
#include "node/ingest/publish/publisher.h"
#include "store/rdf/graph/rdf.h"

struct fc_list_overlap {
    const struct fc_publisher *publisher;
    const struct fc_price_list *list;
    /* The list's documents (node/ingest/crawl/newest.h). The service is taken out if another list
     * of the same provider has published it. */
    struct fc_rdf *documents;
    /* For a source: its own keys, public and restricted, and those of the other sources. */
    const struct fc_harvest_keys *own[2], *other_sources;
    struct fc_hazard_findings *findings; /* receives the hazard "replaces" for each such entry */

    uint64_t replaced; /* set to their number */
    bool has_own_keys; /* set if all existing entries with its keys are this list's */
};

/* Returns FC_E_FORMAT with a message if the feed lacks the list's service, or an error of the
 * node. */
enum fc_err fc_list_overlap_find(struct fc_list_overlap *overlap, struct fc_error *error);

#endif
