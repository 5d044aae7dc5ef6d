/* Refuses documents that would undo or reveal something, although their publisher has not asked for
 * that. Both functions return FC_E_ARG with a message, or the store's errors. */
#ifndef FC_NODE_CONTROL_RESTRICTED_DOCUMENT_CHECKS_H
#define FC_NODE_CONTROL_RESTRICTED_DOCUMENT_CHECKS_H

#include "node/control/restricted/rewrite.h"

/* Refuses exchange rates and status lists that are older than the public entry which they would
 * replace. */
enum fc_err fc_rewrite_check_order(const struct fc_group_rewrite *rewrite,
                                   const struct fc_rewrite_target *target);

/* Refuses a document that is to be public, if it has a label that lists a restricted offer. */
enum fc_err fc_rewrite_check_labels(struct fc_group_rewrite *rewrite, struct fc_span document);

#endif
