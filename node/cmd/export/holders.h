/* In which feed there is an entry under a key. Whoever asks that of many keys has the node tell
 * once of all entries, instead of once for each. */
#ifndef FC_NODE_CMD_EXPORT_HOLDERS_H
#define FC_NODE_CMD_EXPORT_HOLDERS_H

#include "node/control/cli/client.h"

struct fc_holders { /* all zero but for the first two */
    struct fc_client *client;
    bool (*counts)(const struct fc_message_entry *entry); /* others are as good as not there */
    uint64_t asked;
    struct fc_hash *feeds;
    size_t feed_count;
    struct fc_holding *list; /* sorted, each key once */
    size_t count, cap;
};
/* FC_E_MISSING: nobody has one; FC_E_AGAIN: several have, or nothing was learned yet as few were
 * asked for: ask the node. Errors of the node; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_holders_find(struct fc_holders *holders, struct fc_span key,
                                        struct fc_hash *participant);
void fc_holders_finish(struct fc_holders *holders);

#endif
