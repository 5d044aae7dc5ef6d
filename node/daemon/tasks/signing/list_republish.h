/* A status list is an issuer's signed list of the labels that it has revoked. It spreads as an
 * entry in some member's feed, which is said to "carry" it. That member could hide a revocation
 * from nodes that join later by deleting the entry. So if a list revokes something and no feed
 * carries it any more, this node publishes its own copy, after waiting its turn (republish.h). */
#ifndef FC_NODE_DAEMON_TASKS_SIGNING_LIST_REPUBLISH_H
#define FC_NODE_DAEMON_TASKS_SIGNING_LIST_REPUBLISH_H

#include "node/control/rpc/service.h"
#include "node/state/config/log.h"

struct fc_list_republisher { /* all zero: no list waits */
    /* hash of the list that waits for this node's turn, or was last published */
    struct fc_hash list;
    uint64_t due_us;   /* when to publish it */
    uint64_t check_us; /* when to look at it again */
};

/* Publishes `list` when this node's turn has come. `list` is a status list that no feed carries
 * now, or empty. Returns the store's errors. */
enum fc_err fc_list_republisher_run(struct fc_list_republisher *republisher,
                                    struct fc_service *service, const struct fc_log *log,
                                    struct fc_span list, uint64_t now_us);

#endif
