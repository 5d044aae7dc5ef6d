/* The hub's side of the registry view: its links with dial-only nodes. They are kept apart from the
 * links with reachable nodes, so that neither kind displaces the other or slows down its handling.
 */
#ifndef FC_NET_VIEW_SERVED_NODES_H
#define FC_NET_VIEW_SERVED_NODES_H

#include "net/view/message.h"
#include "net/view/view.h"

/* An idle link is open, but carries no broadcasts. It becomes active when the hub accepts the
 * node's NEIGHBOR request. A leaving link was active, and is about to be closed. */
enum fc_served_state { FC_SERVED_IDLE, FC_SERVED_ACTIVE, FC_SERVED_LEAVING };

struct fc_served_peer {
    struct fc_key key;
    enum fc_served_state state;
    enum fc_view_priority priority; /* of its last NEIGHBOR */
    uint64_t close_us;              /* when to close the link, unless it is active */
};

struct fc_served_nodes {
    const struct fc_view_host *host;
    struct fc_served_peer *peers; /* sorted by key */
    uint32_t count, cap, active;
    uint64_t deadline_us; /* when fc_served_on_tick is next due */
    uint64_t report_us;   /* the earliest time to warn again that the hub is full */
};

void fc_served_init(struct fc_served_nodes *served, const struct fc_view_host *host);
void fc_served_finish(struct fc_served_nodes *served);

bool fc_served_has(const struct fc_served_nodes *served, const struct fc_key *key);

/* Adds an open link that is not in the table. Returns false if out of memory. */
bool fc_served_add(struct fc_served_nodes *served, const struct fc_key *key,
                   enum fc_served_state state, uint64_t now_us);

/* Forgets a link without closing it. Returns false if it is not in the table. */
bool fc_served_remove(struct fc_served_nodes *served, const struct fc_key *key);

/* Handles a NEIGHBOR or DISCONNECT message. The sender must be in the table. */
void fc_served_on_message(struct fc_served_nodes *served, const struct fc_key *key,
                          const struct fc_view_message *message, uint64_t now_us);

/* Closes the links whose time is up. */
void fc_served_on_tick(struct fc_served_nodes *served, uint64_t now_us);

#endif
