/* The choice of protocols for one simulated node, with their parameters. It applies both to full
 * nodes, which run the real core, and to light nodes, which run only these two protocols. */
#ifndef FC_SIM_PROTOCOL_H
#define FC_SIM_PROTOCOL_H

#include "net/spread/spread.h"
#include "net/view/view.h"

struct fc_node_protocol {
    const struct fc_view_ops *view;     /* chooses the peers to stay connected to */
    const struct fc_spread_ops *spread; /* broadcasts updates through those peers */
    uint32_t active_max;                /* the most peers in the view; 0 for the default */
    uint32_t fanout;                    /* peers that a message is sent to; 0 for the default */
    uint32_t hubs[FC_VIEW_NAMED_MAX];   /* nodes that it stays linked to, as in a daemon's `hubs` */
    uint32_t hub_count;
    uint32_t dial_only_max; /* the most dial-only nodes that it serves; 0 for the default */
};

#endif
