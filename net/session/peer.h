/* Peer table: all known peers, connected or not, with dial backoff and temporary bans. */
#ifndef FC_NET_PEER_H
#define FC_NET_PEER_H

#include "net/session/core_state.h"

enum {
    FC_DIAL_MIN_US = FC_SECOND_US,
    FC_DIAL_MAX_US = 60 * FC_SECOND_US,
    FC_STEADY_US = 30 * FC_SECOND_US, /* a link that stays open this long clears its failures */
    FC_AVOID_US = 60 * FC_SECOND_US,  /* doubled with each strike */
    FC_AVOID_DOUBLINGS_MAX = 10,
    FC_PEERS_KEPT = 4096,
};

struct fc_peer {
    struct fc_key key;
    struct fc_session *session; /* the live one, or NULL */
    bool wanted;                /* by the view */
    bool dialling;
    uint32_t attempts, endpoint_next; /* failed dials, and the endpoint to try next */
    uint64_t dial_at_us;              /* when to dial next or, while dialling, when to give up */
    /* The sync cursor that the last session ended with; epoch 0: none. */
    uint64_t cursor_epoch, cursor_index;
    uint32_t strikes;        /* how often it was banned */
    uint32_t syncs_lost;     /* sync requests that it did not answer in time */
    uint64_t load_failed_us; /* when a catch-up from it last failed; 0: never */
    uint64_t avoid_until_us; /* the end of its ban */
    uint32_t timeouts;       /* of probes; the last was at timed_out_us */
    uint64_t timed_out_us;
    uint64_t used_us;
    uint64_t synced_ms; /* wall time when this node was last in sync with it */
};

struct fc_peer *fc_peer_find(const struct fc_core *core, const struct fc_key *key);

/* Finds or adds a peer. Returns NULL if out of memory. */
struct fc_peer *fc_peer_get(struct fc_core *core, const struct fc_key *key);

/* Schedules the next dial, with exponential backoff. */
void fc_peer_dial_later(struct fc_core *core, struct fc_peer *peer);

/* Dials once, whatever the view wants, unless it has a link or is banned. */
void fc_peer_dial_now(struct fc_core *core, const struct fc_key *key);

/* After a failed dial to a node that several members claim, dials the next of their endpoints at
 * once, so that false ones cost no backoff. Returns false if all have been tried, or it is an
 * ordinary node. */
bool fc_peer_dial_next_claim(struct fc_core *core, struct fc_peer *peer);
void fc_peer_strike(struct fc_core *core, struct fc_peer *peer); /* bans it for a time */

/* Starts the dials that are due, and times out those in progress. */
void fc_peer_run(struct fc_core *core);
uint64_t fc_peer_deadline_us(struct fc_core *core);

/* Call this when the ledger has changed, since endpoints may be known now. */
void fc_peer_membership(struct fc_core *core);

#endif
