/* The verb KEY_GAPS: what this home's keys still need from the operator, after a recovery or to
 * survive one. Each item is [gap, participant id or governor's key, name]. */
#ifndef FC_NODE_CONTROL_RPC_KEY_GAPS_H
#define FC_NODE_CONTROL_RPC_KEY_GAPS_H

#include "node/state/home/home.h"
#include "store/core/replica/replica.h"

/* The numbers are part of the response. */
enum fc_key_gap {
    FC_GAP_READING_KEY_MISSING, /* the node signs for it, but lacks its published reading key */
    FC_GAP_READING_KEY_WITHDRAWN,
    FC_GAP_GROUPS_UNCONFIRMED,
    FC_GAP_READING_KEY_UNSAVED, /* these three: it was never exported */
    FC_GAP_RECOVERY_KEY_UNSAVED,
    FC_GAP_GOVERNOR_KEY_UNSAVED,
};

/* Calls `visit` for each gap. FC_E_IO, FC_E_NOMEM. */
typedef void fc_key_gap_visitor(void *ctx, enum fc_key_gap gap, const uint8_t id[32],
                                struct fc_span name);
FC_MUST_USE enum fc_err fc_key_gaps_each(const struct fc_home *home, struct fc_replica *replica,
                                         fc_key_gap_visitor *visit, void *ctx);

#endif
