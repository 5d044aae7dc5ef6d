/* The view (the module that chooses a node's neighbours) of a node that colludes in an eclipse
 * attack. The attackers try to become a victim's only neighbours, and so cut it off.
 *
 * Towards most peers this view is the honest view that it wraps. It handles victims itself: it
 * accepts each of their requests to become neighbours, makes such requests of its own, and
 * recommends only its accomplices to them. It never activates their links at its own end, so
 * nothing is broadcast to them. */
#ifndef FC_SIM_VIEW_ECLIPSE_H
#define FC_SIM_VIEW_ECLIPSE_H

#include "net/view/view.h"

struct fc_view_eclipse_config {
    const struct fc_view_ops *honest;
    void *ctx;
    uint32_t node; /* the attacker's number, passed to the callbacks */
    /* The answer for a peer must not change once it can be dialled. */
    bool (*is_victim)(void *ctx, uint32_t node, const struct fc_key *key);
    /* Gets the node's victim number `turn`, counted from 0, and the time until which to keep
     * dialling it. Returns false if that victim has not joined yet. */
    bool (*target)(void *ctx, uint32_t node, uint64_t turn, struct fc_key *key, uint64_t *until_us);
    /* Up to `max` colluders to recommend; returns how many. */
    uint32_t (*accomplices)(void *ctx, struct fc_key *out, uint32_t max);
};

/* The operations of the view. Their `create` has no argument for a configuration, so the next
 * call of it in this thread uses a copy of this one. */
const struct fc_view_ops *fc_view_eclipse(const struct fc_view_eclipse_config *config);

#endif
