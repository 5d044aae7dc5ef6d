/* Keeps the federation's rules available. The governors sign only hashes; the rules' data travels
 * in "pieces", which are entries of any member's feed (store/core/rules/pieces.h). That feed
 * "carries" the piece, and its owner could delete it. So each node stores its own copy of every
 * piece, and publishes the copy in its operator's feed if no feed carries it any more.
 *
 * A round checks every piece in force, a few in each run. */
#ifndef FC_NODE_DAEMON_TASKS_SIGNING_RULES_REPUBLISH_H
#define FC_NODE_DAEMON_TASKS_SIGNING_RULES_REPUBLISH_H

#include "node/control/rpc/service.h"
#include "node/state/config/log.h"

struct fc_rules_carrier {
    size_t next;          /* place in the list of pieces in force */
    uint32_t waited_runs; /* runs in which that piece had no carrier */
    bool has_published;   /* this node published a piece in this round, and need not wait again */
    bool found_work;      /* this round found something to do */
    uint64_t round_mark;  /* `changes` at the start of this round */
    uint64_t idle_mark;   /* `round_mark` of the last round if it found nothing to do, else 0 */
    bool warned;          /* a failure to publish has been logged */
};

/* Call it about once a second, with `may_publish` set once the node has caught up. `changes` is the
 * caller's count of changes to the replica. After a round that found nothing to do, the next one
 * starts only when that count has grown. Returns the store's errors. */
enum fc_err fc_rules_carrier_run(struct fc_rules_carrier *carrier, struct fc_service *service,
                                 const struct fc_log *log, bool may_publish, uint64_t changes,
                                 uint64_t now_ms);

#endif
