/* What readiness depends on besides the peers' state: whether the node is a member, and whether it
 * has anybody to synchronise with. */
#ifndef FC_NODE_CONTROL_RPC_HEALTH_H
#define FC_NODE_CONTROL_RPC_HEALTH_H

#include "store/derived/rules/verdict.h"

enum fc_membership {
    FC_MEMBERSHIP_MEMBER,
    /* not admitted yet, retired, or a new charter did not keep its certificate */
    FC_MEMBERSHIP_NONE,
    FC_MEMBERSHIP_REVOKED,
};

struct fc_health {
    enum fc_membership membership;
    bool expects_peers; /* false in a federation of one node */
    bool is_assembling; /* searches still miss some of what its first entries inherit */
    bool left;          /* the operator has retired all its nodes */
    /* The node was restored from a backup and has not caught up yet. */
    bool restored;
    uint64_t lapsed; /* the number of decisions that a new charter did not keep in force */
    struct fc_verdict_counts verdicts;
};

struct fc_service;

/* Fills in only `membership`, `expects_peers` and `is_assembling`. */
struct fc_health fc_health_of(const struct fc_service *service);

/* Fills in all members, for the response to STATUS. Returns errors of the store. */
enum fc_err fc_health_describe(const struct fc_service *service, struct fc_health *out);

/* Whether a running node has all the records that it can know of. It must be in sync with a peer
 * (apart from feeds that wait for disk space) or expect no peers, and must not be catching up after
 * a restore. Call this only on the event loop. */
bool fc_health_is_in_sync(const struct fc_service *service);

/* Whether its peers give no reason to call the node unready. Call this only on the event loop. */
bool fc_health_has_caught_up(const struct fc_service *service);

#endif
