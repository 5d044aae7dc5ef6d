/* Splitter for expanded JSON-LD: an array of nodes that refer to one another. Each unreferenced
 * node is the subject of a document that includes the nodes it reaches. */
#ifndef FC_NODE_FORMATS_INPUT_GRAPH_H
#define FC_NODE_FORMATS_INPUT_GRAPH_H

#include "store/util/bytes.h"

typedef enum fc_err fc_split_each(void *ctx, const uint8_t *begins, struct fc_span document);
/* If all elements are nodes of expanded JSON-LD, emits a document per subject; otherwise `*taken`
 * is false. FC_E_BOUND: too many references to follow; FC_E_NOMEM, or the error from `each`. */
FC_MUST_USE enum fc_err fc_split_graph(struct fc_span array, void *ctx, fc_split_each *each,
                                       bool *taken);

#endif
