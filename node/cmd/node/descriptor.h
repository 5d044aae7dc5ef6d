/* Signing descriptors from a command. */
#ifndef FC_NODE_CMD_NODE_DESCRIPTOR_H
#define FC_NODE_CMD_NODE_DESCRIPTOR_H

#include "store/core/ledger/ledger.h"

/* Appends the descriptor to `records`, signed with `key`, the feed key of `certificate`. The
 * federation and operator come from the certificate. A time of 0 becomes the current time, and a
 * sequence number of 0 the key's next one for the node. */
FC_MUST_USE enum fc_err fc_descriptor_sign(const struct fc_ledger *ledger,
                                           const struct fc_certificate *certificate,
                                           const struct fc_descriptor *descriptor,
                                           const struct fc_sign_key *key, struct fc_buf *records);

#endif
