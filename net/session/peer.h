/* Peer table: all known peers, connected or not, with dial backoff and temporary bans. */
#ifndef FC_NET_PEER_H
#define FC_NET_PEER_H

#include "net/session/core_state.h"

enum {
    FC_DIAL_MIN_US = FC_SECOND_US, /* the range of the backoff between dials */
    FC_DIAL_MAX_US = 60 * FC_SECOND_US,
    FC_STEADY_US = 30 * FC_SECOND_US, /* a link that stays open this long clears its failures */
    FC_AVOID_US = 60 * FC_SECOND_US,  /* the length of the first ban; each further ban doubles it */
    FC_AVOID_DOUBLINGS_MAX = 10,
    FC_PEERS_KEPT = 4096, /* above this many peers, an unused one is evicted */
};

struct fc_peer {
    struct fc_key key;
    struct fc_session *session; /* the live one, or NULL */
    bool wanted;                /* the view wants a link to it */
    bool dialling;
    uint32_t attempts, endpoint_next; /* failed dials, and the endpoint to try next */
    uint64_t dial_at_us;              /* when to dial next or, while dialling, when to give up */
    /* How far the last session had read the peer's log of records (cursor.h). The epoch is 0 if no
     * position is saved. */
    uint64_t cursor_epoch, cursor_index;
    uint32_t strikes;        /* how often it was banned */
    uint32_t syncs_lost;     /* sync requests that it did not answer in time */
    uint64_t load_failed_us; /* when a catch-up from it last failed; 0: never */
    uint64_t avoid_until_us; /* the end of its ban */
    uint32_t timeouts;       /* unanswered probes (net/core/hub_failure_detector.h) */
    uint64_t timed_out_us;   /* when the last probe timed out */
    uint64_t used_us;        /* when the entry was last used, for choosing one to evict */
    uint64_t synced_ms;      /* wall time when this node was last in sync with it */
};

struct fc_peer *fc_peer_find(const struct fc_core *core, const struct fc_key *key);

/* Finds or adds a peer. Returns NULL if out of memory. */
struct fc_peer *fc_peer_get(struct fc_core *core, const struct fc_key *key);

/* Schedules the next dial, with exponential backoff. */
void fc_peer_dial_later(struct fc_core *core, struct fc_peer *peer);

/* Dials once, whatever the view wants, unless it has a link or is banned. */
void fc_peer_dial_now(struct fc_core *core, const struct fc_key *key);

/* Several members can claim the same node key, each with endpoints of its own. After a failed dial
 * to such a node, this dials the next endpoint at once, so that false claims cause no backoff.
 * Returns false if all have been tried, or if the node has only one claimant. */
bool fc_peer_dial_next_claim(struct fc_core *core, struct fc_peer *peer);
void fc_peer_strike(struct fc_core *core, struct fc_peer *peer); /* bans it for a time */

/* Starts the dials that are due, and times out those in progress. */
void fc_peer_run(struct fc_core *core);
uint64_t fc_peer_deadline_us(struct fc_core *core);

/* Call this when the ledger has changed, since endpoints may be known now. */
void fc_peer_membership(struct fc_core *core);

#endif
