/* The outline of a JSON-LD document: its nodes and values with their expanded names and their
 * positions in the text. An editor changes the text at those positions, and so keeps the context,
 * the spelling and everything that it does not understand. */
#ifndef FC_NODE_HTTP_OFFERS_OUTLINE_H
#define FC_NODE_HTTP_OFFERS_OUTLINE_H

#include "store/rdf/contexts/contexts.h"

/* Appends a JSON array with one object per occurrence of a node, inner nodes first:
 *   {"at", "id", "types": [IRI], "values": [VALUE]}
 * A VALUE is {"property", "at"} with "node" (an index in the array), or with "text", "text_at",
 * "language" and "datatype", or with neither (a list or a JSON literal). Positions count bytes from
 * the first bracket, and are absent for what the context generated.
 * Returns FC_E_JSON, FC_E_BOUND or FC_E_NOMEM on failure. */
FC_MUST_USE enum fc_err fc_outline_write(struct fc_span document,
                                         const struct fc_contexts *contexts, struct fc_buf *out);

#endif
