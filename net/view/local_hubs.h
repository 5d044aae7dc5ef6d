/* A dial-only node's fallback when it has lost all its hubs: it tries those whose operators are
 * certified in its own country. They are the likeliest to be on its side of a network failure, and
 * the ordinary search needs minutes to get past dozens of silent hubs abroad.
 *
 * An attacker can get certified in the victim's country, so a local link never takes the place of
 * an ordinary one. The ordinary search goes on as if there were none, and local links are the first
 * to go when it succeeds. These functions only decide; registry.c acts. */
#ifndef FC_NET_VIEW_LOCAL_HUBS_H
#define FC_NET_VIEW_LOCAL_HUBS_H

#include "net/view/hub_selection.h"

struct fc_local_hubs {        /* all zero at first */
    bool searching;           /* a pass over the country's hubs is under way */
    struct fc_hub_score last; /* the score of the hub tried last in this pass */
    uint64_t at_us;           /* when to go on, or to begin the next pass */
};

/* Picks the next local hub to dial. Returns false if none is due. */
bool fc_local_hubs_pick(struct fc_view *view, struct fc_key *out);
uint64_t fc_local_hubs_deadline_us(const struct fc_view *view);

/* A local link to give up because the node has enough links without it, or NULL. */
struct fc_registry_place *fc_local_hubs_surplus(struct fc_view *view);

#endif
