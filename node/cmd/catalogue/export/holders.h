/* Key-to-feed index: finds the feed that has an entry with a given key. After many lookups it loads
 * all entries from the node at once, instead of making one request per key. */
#ifndef FC_NODE_CMD_CATALOGUE_EXPORT_HOLDERS_H
#define FC_NODE_CMD_CATALOGUE_EXPORT_HOLDERS_H

#include "node/control/cli/client.h"

struct fc_holders { /* set the first two fields and zero the rest */
    struct fc_client *client;
    bool (*counts)(const struct fc_message_entry *entry); /* false: ignore the entry */
    uint64_t asked;
    struct fc_hash *feeds;
    size_t feed_count;
    struct fc_holding *list; /* sorted, each key once */
    size_t count, cap;
};
/* Errors: FC_E_MISSING if no feed has the key; FC_E_AGAIN if several do or the index is not loaded
 * yet, so that the caller must query the node; the node's errors; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_holders_find(struct fc_holders *holders, struct fc_span key,
                                        struct fc_hash *participant);
void fc_holders_finish(struct fc_holders *holders);

#endif
