/* Copies statements from one document to another: a node with all that it leads to is packed into
 * bytes, and later grafted onto the node that stands for it in the other document. */
#ifndef FC_STORE_MODEL_DOCUMENT_GRAFT_H
#define FC_STORE_MODEL_DOCUMENT_GRAFT_H

#include "store/model/document/statements.h"

/* Appends the statements. It leaves out proofs and the datasets that a service serves, which say
 * nothing about an offer and can be long. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_graft_pack(const struct fc_statements *statements,
                                      const struct fc_stmt_node *root, struct fc_buf *out);

/* Adds packed statements. `anchor` gets the root's properties that it lacks; if it is NULL, the
 * node with the id `iri` does. Any other node that the document already describes stays as it is.
 * Nodes keep their numbers, and the result lives in the document's arena. FC_E_FORMAT, FC_E_BOUND,
 * FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_graft(struct fc_statements *statements, struct fc_arena *arena,
                                 const struct fc_stmt_node *anchor, const char *iri,
                                 struct fc_span packed);

#endif
