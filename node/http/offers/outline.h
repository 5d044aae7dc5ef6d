/* The outline of a JSON-LD document: its nodes and values with their expanded names and their
 * positions in the text. An editor changes the text at those positions, and so keeps the context,
 * the spelling and everything that it does not understand. */
#ifndef FC_NODE_HTTP_OFFERS_OUTLINE_H
#define FC_NODE_HTTP_OFFERS_OUTLINE_H

#include "store/rdf/contexts/contexts.h"

/* Appends a JSON array with one object for each occurrence of a node. A nested node comes before
 * the node that contains it. Each object has the node's position ("at"), its "id", its "types" and
 * its "values".
 *
 * Each value has its "property" and its position ("at"). In addition:
 * - a nested node has "node", its index in the array;
 * - a literal has "text", that text's position ("text_at"), and its "language" or "datatype" if it
 *   has one;
 * - a list or a JSON literal has nothing more.
 *
 * A position is a byte offset from the document's opening bracket. It is absent for anything that
 * comes from the context and not from the text. Returns FC_E_JSON, FC_E_BOUND or FC_E_NOMEM on
 * failure. */
enum fc_err fc_outline_write(struct fc_span document, const struct fc_contexts *contexts,
                             struct fc_buf *out);

#endif
