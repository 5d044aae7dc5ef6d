/* The nodes of an entry's graph that are its details, such as a distribution. Their statements
 * matter more than their IRIs, so an export can turn them into blank nodes where the IRI is another
 * participant's (described.h). That is not so for a licence, a format or a URL, whose IRI is the
 * information. */
#ifndef FC_NODE_FORMATS_DCAT_AP_DETAILS_H
#define FC_NODE_FORMATS_DCAT_AP_DETAILS_H

#include "store/rdf/graph/rdf.h"

/* If a node is linked in several ways, the last of these counts. */
enum fc_dcat_detail {
    FC_DCAT_NO_DETAIL,
    FC_DCAT_SHARED_DETAIL, /* many participants may mean the same one: a publisher or a place */
    FC_DCAT_FILE_DETAIL,   /* says where a file is served, what it contains or how it may be used */
    FC_DCAT_FILE,          /* a distribution */
};

/* Sets `details[id]` to the enum fc_dcat_detail of each term. The array starts zeroed. */
void fc_dcat_details_find(const struct fc_rdf *rdf, uint8_t *details);

/* Replaces details in a sorted graph by new blank nodes with the same statements. `chosen` has a
 * flag for each term. Other uses of the IRI stay, such as a download URL that equals it. A
 * distribution without statements keeps its IRI as its access URL. `*labels` counts the blank nodes
 * that were made, which keeps their labels unique. Fails with FC_E_NOMEM. */
enum fc_err fc_dcat_details_make_blank(struct fc_rdf *rdf, const bool *chosen, uint64_t *labels);

#endif
