/* State and timing of the registry view, shared by its source files.
 *
 * This membership module chooses a node's neighbours from the registry, which is the ledger's list
 * of all nodes. It dials a node and sends a NEIGHBOR request. If that is accepted, the link carries
 * broadcasts. A request with swap priority asks a node whose view is full to evict a neighbour.
 *
 * The module has these jobs, each with its own members in struct fc_view:
 * - It seeks neighbours while it has too few.
 * - It audits: it links briefly to a random node, to compare data with it.
 * - It visits the bootstrap peers regularly, to sync with them.
 * - On a new node, it redraws the neighbours that were chosen from an incomplete registry.
 * - It stays linked to the named hubs, which the operator has listed in the configuration.
 * - On a hub, it serves dial-only nodes. On a dial-only node, it chooses hubs.
 *
 * Terms:
 * - The host is the core, whose callbacks the view uses.
 * - A place is the table entry for one link or dial.
 * - A node is missed for some time after it has failed to respond. */
#ifndef FC_NET_VIEW_REGISTRY_INTERNAL_H
#define FC_NET_VIEW_REGISTRY_INTERNAL_H

#include "net/view/bootstrap_visits.h"
#include "net/view/hub_audits.h"
#include "net/view/hub_selection.h"
#include "net/view/local_hubs.h"
#include "net/view/message.h"
#include "net/view/pick.h"
#include "net/view/registry.h"
#include "net/view/served_nodes.h"
#include "net/wire/deadline.h"

static constexpr uint64_t NEVER = UINT64_MAX;

enum {
    SECOND_US = 1000000,
    DIAL_US = 12 * SECOND_US, /* timeout for opening a link */
    ASK_US = 5 * SECOND_US,   /* timeout for the reply to NEIGHBOR */
    /* lifetime of a temporary link; enough to measure its round trip */
    CONTACT_US = 15 * SECOND_US,
    IDLE_US = 60 * SECOND_US, /* lifetime of an unused inbound link */
    CROWD = 64,               /* above this many links, CROWD_US replaces IDLE_US */
    CROWD_US = 5 * SECOND_US,
    AUDIT_US = 30 * SECOND_US,        /* between audits, or searches for a better hub */
    AUDIT_MISSED_US = 10 * SECOND_US, /* the same while some nodes are missed */
    SWAP_EVERY = 16,                  /* one in this many audits replaces a neighbour */
    /* In a federation with more nodes than this, each node replaces neighbours less often, so that
     * the total rate stays the same. */
    SWAP_NODES = 32,
    SEEK_MIN_US = SECOND_US / 10, /* initial backoff of the search for neighbours */
    SEEK_DOUBLINGS_MAX = 6,
    SEEK_REJECTED_MAX = 3,          /* consecutive rejections before it asks with swap priority */
    ASKS_MAX = 2,                   /* concurrent requests to fill the view */
    NAMED_RETRY_US = 5 * SECOND_US, /* between dials to a named hub */
    AVOID_US = 5 * SECOND_US,       /* before a node that failed or refused is asked again */
    MISSED_US = 1800 * SECOND_US,   /* how long a node counts as missed */
    EVICTIONS = 2,                  /* most neighbours evicted for other nodes per EVICTION_US */
    EVICTION_US = 20 * SECOND_US,
    FAVOUR_US = 120 * SECOND_US, /* between two evictions in favour of the same node */
    LEAVE_US = 3 * SECOND_US,    /* a retired link stays this long, for trees to move off it */
};

enum fc_registry_state {
    DIALLING,
    CONTACT, /* connected, but not a neighbour */
    ASKED,   /* NEIGHBOR was sent */
    ACTIVE,  /* a neighbour: the link carries broadcasts */
    LEAVING, /* a former neighbour, about to be disconnected */
};

/* Why this node wants a link. */
enum fc_registry_purpose {
    SEEK,  /* to fill the view */
    AUDIT, /* only to compare data */
    SWAP,  /* to replace a neighbour */
    NEAR,  /* to replace a neighbour with a longer round trip */
    NAMED, /* the operator named this hub */
    LOCAL, /* to reach a hub in its own country (local_hubs.h) */
    FOUND, /* the hub had a record that the others did not supply (hub_audits.h) */
};

/* A link with a reachable node, or a dial in progress. */
struct fc_registry_place {
    struct fc_key key;
    enum fc_registry_state state;
    enum fc_registry_purpose purpose;
    bool ours;     /* this node chose the peer, not the other way round */
    bool outbound; /* this node opened the link, if only to sync with a bootstrap peer */
    bool early;    /* chosen from a much smaller registry (redraw.c) */
    bool near;     /* chosen for its round trip; all others count as random */
    /* The peer is a named hub. Its link is never given up, and does not count towards the limit on
     * neighbours. */
    bool named;
    uint64_t due_us; /* when the current state times out */
};

/* The state of a redraw, in which a new node replaces the neighbours that it chose while it knew
 * only part of the registry. All members start at zero. */
struct fc_redraw {
    uint64_t reachable_count; /* the number of reachable nodes when that last grew by a quarter */
    uint32_t attempts_left;   /* attempts left; 0 if no redraw is running */
    uint64_t next_attempt_us; /* when the next attempt is due */
};

struct fc_view {
    struct fc_view_host host;
    struct fc_registry_place *places; /* links with reachable nodes, and dials under way */
    uint32_t count, cap;
    /* The current time, and when the next search for a neighbour and the next audit are due. A
     * dial-only node searches for a better hub at `audit_at_us`. */
    uint64_t now_us, seek_at_us, audit_at_us;
    uint64_t trim_at_us; /* when to look again at a surplus link that had to stay */
    uint32_t rejected;   /* consecutive failures to find a neighbour */
    bool starved;        /* the last search found no node to ask */
    /* Three sets of node keys, whose entries expire:
     * - `avoided`: the node has refused or failed, and is not asked for AVOID_US.
     * - `missed`: the node has failed to respond within the last MISSED_US.
     * - `favoured`: a neighbour was evicted for the node within the last FAVOUR_US. */
    struct fc_view_notes avoided, missed, favoured;
    struct fc_visits visits; /* syncs with the bootstrap peers */
    struct fc_redraw redraw;
    struct fc_served_nodes served; /* links with dial-only nodes */
    bool dial_only;                /* this node has no endpoint */
    struct fc_hubs hubs;           /* a dial-only node's ranking of hubs */
    struct fc_hub_audits audits;   /* a dial-only node's audits */
    struct fc_local_hubs local;    /* a dial-only node's fallback to hubs in its country */
    struct fc_key *named;          /* the named hubs; NULL until there is one */
    uint32_t named_count;
    uint64_t named_at_us; /* when to dial the named hubs that have no link */
    /* Limits the rate of evictions. Each element is a permit for one eviction, and holds the time
     * from which that permit can be used again. */
    uint64_t evicted_us[EVICTIONS];
};

/* An additional link with a hub of the node's own country: see local_hubs.h. */
static inline bool fc_registry_is_local(const struct fc_registry_place *place)
{
    return place->purpose == LOCAL && !place->named;
}

/* An additional link with a hub whose audit made a finding: see hub_audits.h. */
static inline bool fc_registry_is_found(const struct fc_registry_place *place)
{
    return place->purpose == FOUND && !place->named;
}

/* An additional link never takes the place of another, and the search for neighbours ignores it. */
static inline bool fc_registry_is_additional(const struct fc_registry_place *place)
{
    return fc_registry_is_local(place) || fc_registry_is_found(place);
}

/* A random time within a quarter of `value_us`. */
static inline uint64_t fc_registry_jitter(const struct fc_view *view, uint64_t value_us)
{
    return value_us - value_us / 4 + view->host.random(view->host.ctx, value_us / 2 + 1);
}

/* -- neighbour_table.c ------------------------------------------------------------------------- */

/* Returns NULL if there is no link or dial. The pointer is valid until the next call to the
 * host. */
struct fc_registry_place *fc_registry_find(struct fc_view *view, const struct fc_key *key);

/* Records an idle link with a reachable node. Returns NULL if out of memory. */
struct fc_registry_place *fc_registry_add(struct fc_view *view, const struct fc_key *key);

/* Sends DISCONNECT to the peer. An active link carries updates for a few more seconds, and any
 * other is dropped at once. */
void fc_registry_disconnect(struct fc_view *view, struct fc_registry_place *place);

/* The number of reachable neighbours, without named hubs and additional links. */
uint32_t fc_registry_degree(const struct fc_view *view);

/* Drops the link or dial at once. The table's last entry is moved into `place`. */
void fc_registry_leave(struct fc_view *view, struct fc_registry_place *place);

/* Schedules an active link to be dropped after `for_us`. It carries updates until then, which gives
 * both ends time to move to other links. */
void fc_registry_retire(struct fc_view *view, struct fc_registry_place *place, uint64_t for_us);
bool fc_registry_is_named(const struct fc_view *view, const struct fc_key *key);

/* Whether a node may be asked to become a neighbour now. `ctx` is the view. */
bool fc_registry_may_seek(void *ctx, const struct fc_key *key);

/* Whether a node may be audited now: it has no link or dial, and is not named. `ctx` is the view.
 */
bool fc_registry_may_audit(void *ctx, const struct fc_key *key);

/* -- redraw.c ---------------------------------------------------------------------------------- */

/* How many of the random links that a node chose itself are never evicted. */
uint32_t fc_redraw_protected(const struct fc_view *view);

/* Starts a redraw if a bootstrap peer has made the registry much larger. */
void fc_redraw_on_membership(struct fc_view *view);

/* Picks a node to ask with swap priority. Returns false if none is due. */
bool fc_redraw_pick(struct fc_view *view, bool (*usable)(void *view, const struct fc_key *key),
                    struct fc_key *out);
uint64_t fc_redraw_deadline_us(const struct fc_view *view);

/* -- roles.c ----------------------------------------------------------------------------------- */

/* Whether the registry lists the node without an endpoint. A bootstrap peer never counts as
 * dial-only. */
bool fc_roles_is_dial_only(struct fc_view *view, const struct fc_key *key);

/* Determines again which nodes are dial-only and which are named hubs. The view may have too many
 * neighbours afterwards. */
void fc_roles_update(struct fc_view *view);

#endif
