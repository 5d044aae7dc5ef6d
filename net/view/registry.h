/* The view that scales: a handful of symmetric links, chosen from the signed registry of nodes.
 *
 * The reactive part is HyParView's (Leitao, Pereira, Rodrigues, DSN 2007): NEIGHBOR with priority,
 * accepted or rejected, a lost neighbour replaced at once. In place of its passive view stands the
 * registry, which nobody can fill with addresses of their own making. */
#ifndef FC_NET_VIEW_REGISTRY_H
#define FC_NET_VIEW_REGISTRY_H

#include "net/view/view.h"

enum {
    FC_REGISTRY_ACTIVE = 7,
    FC_REGISTRY_DIAL_ONLY = 1024, /* dial-only nodes that a reachable node serves by default */
    FC_REGISTRY_HUBS = 3,         /* links of a dial-only node */
};
/* Codes for the host's `limit`. This node serves as many dial-only nodes as it may (the value): */
#define FC_REGISTRY_HUB_FULL "dial-only-limit"
/* This node is dial-only and has fewer than two links (the value), because hubs are full: */
#define FC_REGISTRY_NO_ROOM "hubs-full"
extern const struct fc_view_ops fc_view_registry;

#endif
