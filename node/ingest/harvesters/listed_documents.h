/* Support for catalogues that only list their datasets, each of which is a document at its own URL.
 * Examples are Czech and Slovak local catalogues, FAIR Data Points, and schema.org's DataCatalog.
 * The DCAT harvester reads these documents as further pages. It appends "#" to their URLs, to tell
 * them from pages of the catalogue. */
#ifndef FC_NODE_INGEST_HARVESTERS_LISTED_DOCUMENTS_H
#define FC_NODE_INGEST_HARVESTERS_LISTED_DOCUMENTS_H

#include "node/state/sources/harvester.h"
#include "store/rdf/graph/rdf.h"

/* Whether the URL ends in that "#". */
bool fc_listing_is_document(const char *url);

/* Sends to `link_sink` the URLs of the documents and nested catalogues that a page lists without
 * describing them. `rdf` has only that page's statements. `paged` says whether the catalogue has
 * other pages. */
void fc_listing_report_documents(const struct fc_rdf *rdf, const struct fc_source_page *page,
                                 bool paged, const struct fc_source_link_sink *link_sink);

/* The number of statements in a catalogue's default graph (`plain`), and in its named graphs. */
struct fc_listing_size {
    size_t plain, named;
};

struct fc_listing_size fc_listing_size(const struct fc_rdf *rdf); /* accepts NULL */

/* Call this after the document at `url` was added to `rdf`, whose size until then was `before`.
 * Notes which dataset the new statements describe, for fc_listing_resolve. Returns FC_E_FORMAT if
 * the document had no statements, FC_E_BOUND, or FC_E_NOMEM. */
enum fc_err fc_listing_record_document(struct fc_rdf *rdf, struct fc_listing_size before,
                                       const char *url);

/* Joins the documents to the catalogue, after all pages were read. If a document's dataset has an
 * IRI other than the listed URL, the catalogue is made to list that IRI. A dataset without an IRI
 * gets the listed URL as its IRI. May fail with FC_E_BOUND or FC_E_NOMEM. */
enum fc_err fc_listing_resolve(struct fc_catalogue *catalogue);

#endif
