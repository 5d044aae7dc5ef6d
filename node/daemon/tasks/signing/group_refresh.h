/* Keeps the groups of the providers that this node signs for up to date, without waiting for their
 * next publish. A provider is a participant with restricted offers. Who can be in its groups
 * depends on the "roster": the members that are eligible to read, with their reading keys. When the
 * roster changes, a refresh signs a delta that adjusts the groups.
 *
 * Once any feed has groups, this module also makes reading keys for the participants whose users
 * were granted the right to read here. */
#ifndef FC_NODE_DAEMON_TASKS_SIGNING_GROUP_REFRESH_H
#define FC_NODE_DAEMON_TASKS_SIGNING_GROUP_REFRESH_H

#include "node/control/restricted/group_check_cache.h"
#include "node/control/rpc/service.h"
#include "node/state/config/log.h"
#include "store/core/local/holder_list.h"

/* Set the first two members; the rest starts as zero. */
struct fc_group_keeper {
    struct fc_service *service;
    const struct fc_log *log;
    /* The providers whose groups are known to be up to date, each with the roster and the feed
     * version for which that holds. The service adds to this cache. */
    struct fc_group_checks checks;
    struct fc_group_checks refused;  /* attempts that failed; cleared now and then */
    struct fc_holder_list providers; /* the feeds that have groups */
    /* `changes` is the argument of that name at the last check of the groups, and `checked_ms` is
     * the time of that check. `cleared_ms` is when `refused` was last cleared, and `grants_read_ms`
     * is when the users' grants were last read. */
    uint64_t changes, checked_ms, cleared_ms, grants_read_ms;
    bool has_providers;   /* some feed had groups at the last check */
    bool awaits_document; /* the last check had to wait for a document */
};

void fc_group_keeper_finish(struct fc_group_keeper *keeper);

/* Call it about once a second. `changes` is the caller's count of changes to the replica, and the
 * groups are checked whenever it has grown. While any feed has groups, they are also checked every
 * five seconds or every `pause_ms`, whichever is longer. Returns the store's errors. */
enum fc_err fc_group_keeper_run(struct fc_group_keeper *keeper, uint64_t changes, uint64_t pause_ms,
                                uint64_t now_ms);

#endif
