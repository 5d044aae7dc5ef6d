/* Redrawing a newcomer's neighbours. Those that it chose before it had the whole registry may all
 * be colluders, who can also have filled its other slots. So when one of several bootstrap peers
 * makes the registry much larger, the node chooses some neighbours anew. These functions only
 * decide; registry.c acts. */
#ifndef FC_NET_VIEW_REDRAW_H
#define FC_NET_VIEW_REDRAW_H

#include "net/view/view.h"

struct fc_redraw {     /* all zero at first */
    uint64_t nodes;    /* reachable ones in the registry, when it last grew by a quarter */
    uint32_t attempts; /* that are left */
    uint64_t at_us;    /* of the next */
};

/* How many of the random links that a node chose itself are never evicted. */
uint32_t fc_redraw_protected(const struct fc_view *view);
void fc_redraw_on_membership(struct fc_view *view);
/* A node to ask with swap now. False: none is due. */
bool fc_redraw_pick(struct fc_view *view, bool (*usable)(void *view, const struct fc_key *key),
                    struct fc_key *out);
uint64_t fc_redraw_deadline_us(const struct fc_view *view);

#endif
