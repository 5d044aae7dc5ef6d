/* The membership and broadcast protocols that are built in, one row each. Protocol modules are in
 * sim/scenario/module_load.h. */
#ifndef FC_SIM_MODULES_H
#define FC_SIM_MODULES_H

#include "net/spread/spread.h"
#include "net/view/view.h"

/* X(table of its functions, name, what it is) */
#define FC_VIEW_TABLE(X)                                                                           \
    X(fc_view_registry, "registry",                                                                \
      "a few near and random links, chosen from the signed node registry; used by the daemon")     \
    X(fc_view_hyparview, "hyparview",                                                              \
      "HyParView as in its paper: nodes join by a random walk, and shuffle their passive views")   \
    X(fc_view_all, "all",                                                                          \
      "full mesh: each node dials up to 64 others and accepts all incoming links")                 \
    X(fc_view_static, "static", "nodes link only along the topology's edges")

#define FC_SPREAD_TABLE(X)                                                                         \
    X(fc_spread_plumtree, "plumtree",                                                              \
      "one tree per feed, with announcements on the other links; used by the daemon")              \
    X(fc_spread_plumtree_shared, "plumtree-shared",                                                \
      "Plumtree as in its paper: one tree for all feeds")                                          \
    X(fc_spread_eager, "eager", "push once to `fanout` random peers, without repair")              \
    X(fc_spread_flood, "flood", "push to every peer that is not known to have the delta")

/* NULL: there is none of this name. */
const struct fc_view_ops *fc_module_view(const char *name);
const struct fc_spread_ops *fc_module_spread(const char *name);

#endif
