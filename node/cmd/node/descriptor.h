/* Signing descriptors from a command. */
#ifndef FC_NODE_CMD_NODE_DESCRIPTOR_H
#define FC_NODE_CMD_NODE_DESCRIPTOR_H

#include "store/core/ledger/ledger.h"

/* Completes the descriptor, signs it, and appends the record to `records`. `key` is the secret feed
 * key that belongs to `certificate`. The federation and the operator are taken from the
 * certificate. If `time_ms` is 0, the current time is used. If `seq` is 0, the next sequence number
 * for that node is used. */
enum fc_err fc_descriptor_sign(const struct fc_ledger *ledger,
                               const struct fc_certificate *certificate,
                               const struct fc_descriptor *descriptor,
                               const struct fc_sign_key *key, struct fc_buf *records);

#endif
