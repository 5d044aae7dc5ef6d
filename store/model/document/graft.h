/* Copies statements from one document to another: a node with all that it leads to is packed into
 * bytes, and later grafted onto the node that stands for it in the other document. */
#ifndef FC_STORE_MODEL_DOCUMENT_GRAFT_H
#define FC_STORE_MODEL_DOCUMENT_GRAFT_H

#include "store/model/document/statements.h"

/* Appends the statements about `root` and every node that it leads to. Leaves out proofs and the
 * datasets that a service serves, which say nothing about an offer and can be long. Fails with
 * FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_graft_pack(const struct fc_statements *statements,
                                      const struct fc_stmt_node *root, struct fc_buf *out);

/* Adds packed statements to a document. `anchor` gets those of the root's properties that it lacks;
 * if it is NULL, the node with the id `iri` does. Any other node that the document already
 * describes stays as it is. Nodes keep their numbers, and `packed` is copied into the document's
 * arena. Fails with FC_E_FORMAT, FC_E_BOUND or FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_graft(struct fc_statements *statements, struct fc_arena *arena,
                                 const struct fc_stmt_node *anchor, const char *iri,
                                 struct fc_span packed);

#endif
