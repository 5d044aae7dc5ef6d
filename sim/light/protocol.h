/* The protocol modules that one simulated node runs, light or full. */
#ifndef FC_SIM_PROTOCOL_H
#define FC_SIM_PROTOCOL_H

#include "net/spread/spread.h"
#include "net/view/view.h"

struct fc_node_protocol {
    const struct fc_view_ops *view;
    const struct fc_spread_ops *spread;
    uint32_t active_max;              /* 0: the view's default */
    uint32_t fanout;                  /* 0: the spread module's default */
    uint32_t hubs[FC_VIEW_NAMED_MAX]; /* nodes that it stays linked to, as in a daemon's `hubs` */
    uint32_t hub_count;
    uint32_t dial_only_max; /* dial-only nodes that it serves; 0: the view's default */
};

#endif
