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
    /* Whether the peer with this key is a victim. The answer must not change once the peer can be
     * dialled. */
    bool (*is_victim)(void *ctx, uint32_t node, const struct fc_key *key);
    /* Lists the victims that this attacker should dial. Sets `key` to the one at position `turn`,
     * counted from 0, and `until_us` to the end of the attack on it. Returns false if that victim
     * has not joined yet. */
    bool (*target)(void *ctx, uint32_t node, uint64_t turn, struct fc_key *key, uint64_t *until_us);
    /* Writes the keys of up to `max` other attackers to `out`, and returns their number. */
    uint32_t (*accomplices)(void *ctx, struct fc_key *out, uint32_t max);
};

/* Returns the view's operations. Their `create` function takes no configuration, so `config` is
 * copied to a thread-local variable, from which the next `create` reads it. */
const struct fc_view_ops *fc_view_eclipse(const struct fc_view_eclipse_config *config);

#endif
