/* What readiness depends on besides the peers' state: whether the node is a member, and whether it
 * has anybody to synchronise with. */
#ifndef FC_NODE_CONTROL_RPC_HEALTH_H
#define FC_NODE_CONTROL_RPC_HEALTH_H

#include "store/derived/rules/verdict.h"
#include "store/util/pack.h"

/* The numbers are sent over the control socket. */
enum fc_membership {
    FC_MEMBERSHIP_MEMBER,
    /* not admitted yet, retired, or a new charter did not keep its certificate */
    FC_MEMBERSHIP_NONE,
    FC_MEMBERSHIP_REVOKED,
};

struct fc_health { /* all zero if the daemon is too old to report it */
    enum fc_membership membership;
    bool expects_peers; /* false in a federation of one node */
    bool left;          /* the operator has retired all its nodes */
    /* The node was restored from a backup and has not caught up yet. Set only in a response. */
    bool restored;
    uint64_t lapsed; /* the number of decisions that a new charter did not keep in force */
    struct fc_verdict_counts verdicts; /* only in the response to FC_VERB_HEALTH */
};

struct fc_service;

/* Fills in only `membership` and `expects_peers`. */
struct fc_health fc_health_of(const struct fc_service *service);

/* Whether a running node has all the records that it can know of. It must be in sync with a peer
 * (apart from feeds that wait for disk space) or expect no peers, and must not be catching up after
 * a restore. Call this only on the event loop. */
bool fc_health_is_in_sync(const struct fc_service *service);

struct fc_message_status;

/* Reads the response to FC_VERB_HEALTH: a status with its `health`. Errors are recorded in `in`. */
void fc_health_get_status(struct fc_unpack *in, struct fc_message_status *out);

/* Reads the response to FC_VERB_BASIC_HEALTH, which a node of release 0.4 also answers. */
void fc_health_get_basic_status(struct fc_unpack *in, struct fc_message_status *out);

#endif
