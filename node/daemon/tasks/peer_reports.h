/* Conditions that show only in what peers do: nobody can reach this node, a clone takes its links
 * away, or a peer offers versions that are dated in the future. A dishonest peer can cause these,
 * so they only warn. It cannot fake a fork of this node's feed, which is reported here too. */
#ifndef FC_NODE_DAEMON_TASKS_PEER_REPORTS_H
#define FC_NODE_DAEMON_TASKS_PEER_REPORTS_H

#include "node/control/rpc/service.h"
#include "node/state/config/log.h"

struct fc_peer_reports {        /* set the first two members, and zero the others */
    struct fc_service *service; /* this module updates its `reachable` */
    const struct fc_log *log;
    uint64_t next_us;
    struct fc_reachability reachability;
    uint64_t replaced_links, counted_since_us; /* the core's count at that time */
    struct fc_buf future_feeds, forked_feeds;  /* sorted sets of participants */
};

void fc_peer_reports_finish(struct fc_peer_reports *reports);
/* `checkpoint_ms` is the shortest interval between checkpoints. */
void fc_peer_reports_run(struct fc_peer_reports *reports, uint64_t checkpoint_ms, uint64_t now_us);

#endif
