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
struct fc_hubs {               /* all zero at first */
    uint64_t secret;           /* keys the ranking's hash; drawn on first use */
    struct fc_view_notes full; /* hubs that refused or evicted this node */
    /* The number of nodes in the federation when a search last found no better hub. The search is
     * skipped until that number changes, or this is reset to 0. */
    size_t settled_count;
    uint64_t report_us; /* the earliest time to warn again that the hubs are full */
};

/* A hub's position in this node's ranking. `of_operator` is compared first, and `of_node` breaks
 * ties. Lower is better. */
struct fc_hub_score {
    uint64_t of_operator, of_node;
};

struct fc_hub_score fc_hubs_score(struct fc_view *view, const struct fc_view_node *node);
uint64_t fc_hubs_keyed_hash(uint64_t secret, const uint8_t id[32]);

/* Returns how many links the node should have, besides those with the hubs that its operator has
 * named in the configuration. */
uint32_t fc_hubs_wanted(const struct fc_view *view);

/* Returns the priority for the next NEIGHBOR request to a hub: FC_VIEW_HIGH for the node's first
 * link, FC_VIEW_SWAP for its second, and FC_VIEW_LOW for more. A full hub evicts a link of lower
 * priority to accept one of higher priority. */
enum fc_view_priority fc_hubs_priority(const struct fc_view *view);

/* Picks the best hub for one more link. Returns false if there is none, and reports it if that is
 * because hubs are full. */
bool fc_hubs_pick(struct fc_view *view, struct fc_key *out);

/* Picks a hub that ranks above one of the current ones. Returns false if there is none. */
bool fc_hubs_pick_better(struct fc_view *view, struct fc_key *out);

/* The link to give up if there are too many, or NULL. */
struct fc_registry_place *fc_hubs_surplus(struct fc_view *view);

/* Whether this hub has a clearly shorter round trip than all current ones. The round trip is
 * measured during an audit, a brief link to another hub for comparing data. */
bool fc_hubs_is_nearer(const struct fc_view *view, const struct fc_key *key);

/* Avoids a hub that has refused or evicted this node. The more links this node has left, the longer
 * the hub is avoided. */
void fc_hubs_on_refused(struct fc_view *view, const struct fc_key *key);
void fc_hubs_on_lost(struct fc_view *view); /* an active link ended */

#endif
