/* Light nodes that join with a bootstrap list. A newcomer knows only that list. When a link opens,
 * and whenever a node learns more, it tells its peers what they do not know yet. This message
 * stands for the registry and the heads that full nodes exchange; their size is not modelled. Like
 * a full node, a newcomer accepts connections only from nodes that it knows. */
#ifndef FC_SIM_LIGHT_JOIN_H
#define FC_SIM_LIGHT_JOIN_H

#include "sim/light/light.h"

/* What a node knows, as a bit mask. */
enum fc_light_knowledge {
    FC_KNOWS_COLLUDERS = 1 << 0, /* their registry records */
    FC_KNOWS_REGISTRY = 1 << 1,  /* all records */
    FC_KNOWS_HEAD = 1 << 2,      /* a current head of an honest feed */
};

struct fc_light_joining {
    uint32_t members;          /* nodes in the registry at first; others enter it as they start */
    bool has_heads;            /* the first members begin with honest heads */
    const uint32_t *colluders; /* ascending; borrowed */
    uint32_t colluder_count;
    void *ctx;
    /* The part of its knowledge that a node reveals to a peer. */
    unsigned (*reveals)(void *ctx, uint32_t from, uint32_t to, unsigned knowledge);
    void (*got_head)(void *ctx, uint32_t node); /* called at the node's first honest head */
};

/* Call once, before any node starts. Copies `joining`. May fail with FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_light_allow_joining(struct fc_light *light,
                                               const struct fc_light_joining *joining);

/* Makes a node a newcomer, before its first start. `peers` is borrowed, and replaces the contact
 * that fc_light_start is given. */
void fc_light_bootstrap(struct fc_light *light, uint32_t node, const uint32_t *peers,
                        uint32_t count);

/* Adds to the knowledge of a node that is up, which passes it on. */
void fc_light_learn(struct fc_light *light, uint32_t node, unsigned knowledge);
unsigned fc_light_knowledge(const struct fc_light *light, uint32_t node);

#endif
