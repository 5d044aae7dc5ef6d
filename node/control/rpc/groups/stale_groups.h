/* Finds unattended groups, which this node cannot keep up to date by itself.
 *
 * When a group's readers change, the group must be encrypted again and published. That takes both
 * the reading key and the feed key of the provider, the participant that owns the group. A
 * provider's groups are unattended if this home has at least one of those keys, but the node cannot
 * use both. The verb STALE_GROUPS lists such providers. */
#ifndef FC_NODE_CONTROL_RPC_GROUPS_STALE_GROUPS_H
#define FC_NODE_CONTROL_RPC_GROUPS_STALE_GROUPS_H

#include "node/control/restricted/context.h"

enum fc_unattended_reason {
    FC_UNATTENDED_FEED_KEY_ELSEWHERE,
    FC_UNATTENDED_FEED_KEY_SEALED, /* the key is here, but needs a passphrase */
    FC_UNATTENDED_NO_READING_KEY,
};

struct fc_unattended_groups {
    const struct fc_hash *provider;
    struct fc_span name; /* the provider's */
    enum fc_unattended_reason reason;
    uint64_t stale_count; /* the number of groups that are out of date; may be 0 */
};

typedef void fc_unattended_visitor(void *ctx, const struct fc_unattended_groups *groups);

/* Calls `visit` for each provider with unattended groups. Returns the store's errors or
 * FC_E_NOMEM. */
enum fc_err fc_unattended_groups_each(const struct fc_group_context *context,
                                      fc_unattended_visitor *visit, void *ctx);

#endif
