/* The verb STALE_GROUPS: providers with a key in this home whose groups the node cannot keep up to
 * date by itself. Each item is [participant, name, reason, groups that are out of date now]. */
#ifndef FC_NODE_CONTROL_RPC_GROUPS_STALE_GROUPS_H
#define FC_NODE_CONTROL_RPC_GROUPS_STALE_GROUPS_H

/* The numbers are part of the response. */
enum fc_unattended_reason {
    FC_UNATTENDED_FEED_KEY_ELSEWHERE = 0,
    FC_UNATTENDED_FEED_KEY_SEALED = 1,
    FC_UNATTENDED_NO_READING_KEY = 2,
};

#endif
