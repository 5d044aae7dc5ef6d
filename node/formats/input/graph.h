/* JSON-LD without a context, as processors write it: an array of nodes that refer to one another.
 * What nothing refers to is a subject, and what it leads to belongs to it. */
#ifndef FC_NODE_FORMATS_INPUT_GRAPH_H
#define FC_NODE_FORMATS_INPUT_GRAPH_H

#include "store/base/bytes.h"

typedef enum fc_err fc_split_each(void *ctx, const uint8_t *begins, struct fc_span document);
/* Where all elements are nodes of expanded JSON-LD: a document for each subject, with the nodes
 * that it leads to. `*taken` false: they are not. FC_E_BOUND: they refer to one another more often
 * than is followed; FC_E_NOMEM, and what `each` returned. */
FC_MUST_USE enum fc_err fc_split_graph(struct fc_span array, void *ctx, fc_split_each *each,
                                       bool *taken);

#endif
