/* SKOS reader: builds a thesaurus from the labels in an RDF graph (SKOS Reference, section 5, and
 * appendix B for SKOS-XL). Any labelled resource except a scheme or collection is a concept,
 * because GEMET's language files have no types. */
#ifndef FC_STORE_SEARCH_THESAURUS_SKOS_H
#define FC_STORE_SEARCH_THESAURUS_SKOS_H

#include "store/rdf/graph/rdf.h"
#include "store/search/thesaurus/thesaurus.h"

/* Drops the statements that fc_skos_read ignores; call it after each file to save memory. Returns
 * the number of label statements that remain. Any named graphs must first be merged into the
 * default graph. */
size_t fc_skos_prune(struct fc_rdf *rdf);

/* Builds a thesaurus, which the caller destroys. It sorts the graph as a side effect, and returns
 * the errors of fc_thesaurus_add_label. */
enum fc_err fc_skos_read(struct fc_rdf *rdf, struct fc_thesaurus **thesaurus);

#endif
