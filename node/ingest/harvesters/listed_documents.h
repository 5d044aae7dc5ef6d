/* Catalogues that only list their datasets, each of which is a document at its own URL: Czech and
 * Slovak local catalogues, FAIR Data Points, schema.org's DataCatalog. The DCAT harvester reads
 * these documents as further pages, whose URLs end in "#". */
#ifndef FC_NODE_INGEST_HARVESTERS_LISTED_DOCUMENTS_H
#define FC_NODE_INGEST_HARVESTERS_LISTED_DOCUMENTS_H

#include "node/state/sources/harvester.h"
#include "store/rdf/graph/rdf.h"

bool fc_listing_is_document(const char *url);

/* Reports the documents and nested catalogues that a page lists without describing them. `rdf` has
 * only that page, and `paged` says whether the catalogue has others. */
void fc_listing_report_documents(const struct fc_rdf *rdf, const struct fc_source_page *page,
                                 bool paged, const struct fc_source_link_sink *link_sink);

/* The number of statements in all graphs of a catalogue. */
struct fc_listing_size {
    size_t plain, named;
};

struct fc_listing_size fc_listing_size(const struct fc_rdf *rdf); /* accepts NULL */

/* Call after a document was added to a graph that had the size `before`: notes which dataset it
 * describes. Returns FC_E_FORMAT if it has no statements; FC_E_BOUND, or FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_listing_record_document(struct fc_rdf *rdf,
                                                   struct fc_listing_size before, const char *url);

/* Call after all pages. A dataset that has another IRI than the listed URL replaces it in the list,
 * and one without an IRI gets that URL. May fail with FC_E_BOUND or FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_listing_resolve(struct fc_catalogue *catalogue);

#endif
