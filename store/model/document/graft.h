/* Copies statements from one document's RDF graph into another's, so that an entry can be read
 * together with an entry that it refers to.
 *
 * There are two steps. First a node of the source graph, the root, is packed into bytes with all
 * the nodes that are reachable from it. Later those bytes are grafted onto the anchor, which is the
 * node that stands for the same thing in the target graph. */
#ifndef FC_STORE_MODEL_DOCUMENT_GRAFT_H
#define FC_STORE_MODEL_DOCUMENT_GRAFT_H

#include "store/model/document/statements.h"

typedef bool fc_graft_filter(const struct fc_stmt_name *property);

/* Appends the statements about `root` and every node that it leads to. Leaves out proofs and the
 * datasets that a service serves, which say nothing about an offer and can be long. Unless
 * `keeps` is NULL, the root has only the properties that it accepts. Fails with FC_E_NOMEM. */
enum fc_err fc_graft_pack(const struct fc_statements *statements, const struct fc_stmt_node *root,
                          fc_graft_filter *keeps, struct fc_buf *out);

/* Adds the output of fc_graft_pack to `statements`. The anchor is `anchor` or, if that is NULL, the
 * node with the id `iri`, which is created if necessary.
 *
 * The anchor receives the root's types, and those of the root's properties that it does not have
 * yet. Any other node that the document already describes stays as it is. Existing nodes keep their
 * numbers. `packed` is copied into `arena`, which must be the document's.
 *
 * If `adds_up` is not NULL, the properties that it accepts are added to both kinds of node even if
 * they have them. A node can then have two properties of one name.
 *
 * Fails with FC_E_FORMAT, FC_E_BOUND or FC_E_NOMEM. */
enum fc_err fc_graft(struct fc_statements *statements, struct fc_arena *arena,
                     const struct fc_stmt_node *anchor, const char *iri, struct fc_span packed,
                     fc_graft_filter *adds_up);

#endif
