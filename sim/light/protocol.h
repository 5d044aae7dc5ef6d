/* The protocol modules that one simulated node runs, light or full. */
#ifndef FC_SIM_PROTOCOL_H
#define FC_SIM_PROTOCOL_H

#include "net/spread/spread.h"
#include "net/view/view.h"

struct fc_node_protocol {
    const struct fc_view_ops *view;
    const struct fc_spread_ops *spread;
    uint32_t active_max; /* 0: the view's default */
    uint32_t fanout;     /* 0: the spread module's default */
};

#endif
