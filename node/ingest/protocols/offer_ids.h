/* Offers that a connector calls otherwise in each answer, as EDC does: the last of the three parts
 * of such an id, which are in Base 64 with colons between, is made up anew, and nobody reads it. An
 * offer keeps the id by which it came first, or each harvest would sign each dataset again. The ids
 * are in the file `offers` of a source's folder, one a line. */
#ifndef FC_NODE_INGEST_PROTOCOLS_OFFER_IDS_H
#define FC_NODE_INGEST_PROTOCOLS_OFFER_IDS_H

#include "store/rdf/graph/rdf.h"

/* Gives offers of a graph the ids they had. Errors of files. */
FC_MUST_USE enum fc_err fc_offer_ids_recall(struct fc_rdf *rdf, const char *folder);
/* `whole`: those that are not in the graph are forgotten; else they may come back. */
FC_MUST_USE enum fc_err fc_offer_ids_remember(const struct fc_rdf *rdf, const char *folder,
                                              bool whole);
/* How many bytes of an id say which offer it is; 0: all of them do. Exposed for tests. */
size_t fc_offer_id_lasts(struct fc_span id);

#endif
