/* The dial-only node's side of the registry view: which hubs it links to.
 *
 * Each node ranks the hubs by a hash with a secret of its own, and links to the best ones that
 * accept it (rendezvous hashing: Thaler and Ravishankar, 1998). Nodes thus spread evenly without
 * knowing any hub's load, a hub that joins or returns attracts exactly its share, and otherwise no
 * link moves. These functions only decide; registry.c acts. */
#ifndef FC_NET_VIEW_HUB_SELECTION_H
#define FC_NET_VIEW_HUB_SELECTION_H

#include "net/view/message.h"
#include "net/view/pick.h"

struct fc_registry_place;
struct fc_hubs { /* all zero at first */
    uint64_t secret;
    struct fc_view_notes full; /* hubs that refused or evicted this node */
    size_t settled_count;      /* registry size when no better hub was found; 0: search again */
    uint64_t report_us;        /* when full hubs may be reported again */
};

/* A hub's place in this node's ranking, by its operator first. Lower is better. */
struct fc_hub_score {
    uint64_t of_operator, of_node;
};

struct fc_hub_score fc_hubs_score(struct fc_view *view, const struct fc_view_node *node);

/* How many links the node should have besides those with named hubs. */
uint32_t fc_hubs_wanted(const struct fc_view *view);

/* The priority of the next NEIGHBOR: high for a first link, swap for a second, then low. */
enum fc_view_priority fc_hubs_priority(const struct fc_view *view);

/* Picks the best hub for one more link. Returns false if there is none, and reports it if that is
 * because hubs are full. */
bool fc_hubs_pick(struct fc_view *view, struct fc_key *out);

/* Picks a hub that ranks above one of the current ones. Returns false if there is none. */
bool fc_hubs_pick_better(struct fc_view *view, struct fc_key *out);

/* The link to give up if there are too many, or NULL. */
struct fc_registry_place *fc_hubs_surplus(struct fc_view *view);

/* Whether an audited hub is clearly nearer than all current ones. */
bool fc_hubs_is_nearer(const struct fc_view *view, const struct fc_key *key);

/* Whether to run the audit that is due. Dial-only nodes skip enough of them to spare the hubs. */
bool fc_hubs_may_audit(const struct fc_view *view);

/* Avoids a hub that refused or evicted this node: the more links it has, the longer. */
void fc_hubs_on_refused(struct fc_view *view, const struct fc_key *key);
void fc_hubs_on_lost(struct fc_view *view); /* an active link ended */

#endif
