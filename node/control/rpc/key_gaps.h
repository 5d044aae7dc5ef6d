/* The verb KEY_GAPS: what this home's keys still need from the operator, after a recovery or to
 * survive one. Each item is [gap, participant id or governor's key, name]. */
#ifndef FC_NODE_CONTROL_RPC_KEY_GAPS_H
#define FC_NODE_CONTROL_RPC_KEY_GAPS_H

/* The numbers are part of the response. */
enum fc_key_gap {
    FC_GAP_READING_KEY_MISSING, /* the node signs for it, but lacks its published reading key */
    FC_GAP_READING_KEY_WITHDRAWN,
    FC_GAP_GROUPS_UNCONFIRMED,
    FC_GAP_READING_KEY_UNSAVED, /* these three: it was never exported */
    FC_GAP_RECOVERY_KEY_UNSAVED,
    FC_GAP_GOVERNOR_KEY_UNSAVED,
};

#endif
