/* Key gaps: what the operator must still do about the keys in this home, either after a key
 * recovery or to be prepared for one. The verb KEY_GAPS lists them. */
#ifndef FC_NODE_CONTROL_RPC_KEY_GAPS_H
#define FC_NODE_CONTROL_RPC_KEY_GAPS_H

#include "node/state/home/home.h"
#include "store/core/replica/replica.h"

enum fc_key_gap {
    /* The node signs for a participant, but lacks the secret half of its published reading key. */
    FC_GAP_READING_KEY_MISSING,
    /* A participant's reading key was withdrawn as stolen, and it has no new one. */
    FC_GAP_READING_KEY_WITHDRAWN,
    FC_GAP_GROUPS_UNCONFIRMED, /* a participant's groups must be checked after a recovery */
    /* Keys that have never been exported. */
    FC_GAP_READING_KEY_UNSAVED,
    FC_GAP_RECOVERY_KEY_UNSAVED,
    FC_GAP_GOVERNOR_KEY_UNSAVED,
};

/* The name in JSON, such as "reading-key-missing". */
const char *fc_key_gap_name(enum fc_key_gap gap);

typedef void fc_key_gap_visitor(void *ctx, enum fc_key_gap gap, const uint8_t id[32],
                                struct fc_span name);

/* Calls `visit` for each gap. Fails with FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_key_gaps_each(const struct fc_home *home, struct fc_replica *replica,
                             fc_key_gap_visitor *visit, void *ctx);

#endif
