/* Lets light nodes (see light.h) join a running federation, in order to simulate attacks on
 * newcomers.
 *
 * A newcomer starts with only a bootstrap list of peers. From them it must learn the registry,
 * which is the set of all nodes' records, and the current heads. Colluders are dishonest nodes that
 * may reveal only each other's records, and so cut the newcomer off from the honest nodes.
 *
 * What a node has learnt is reduced to three bits, its "knowledge". When a link opens, and whenever
 * a node learns more, it sends its peers the bits that they lack. The size of the real records is
 * not modelled. Like a full node, a newcomer accepts connections only from nodes that it knows. */
#ifndef FC_SIM_LIGHT_JOIN_H
#define FC_SIM_LIGHT_JOIN_H

#include "sim/light/light.h"

/* What a node knows, as a bit mask. */
enum fc_light_knowledge {
    FC_KNOWS_COLLUDERS = 1 << 0, /* the colluders' records in the registry */
    FC_KNOWS_REGISTRY = 1 << 1,  /* the whole registry */
    FC_KNOWS_HEAD = 1 << 2,      /* a current head of an honest feed */
};

struct fc_light_joining {
    /* The number of nodes that are in the registry from the start. Others enter it as they
     * start. */
    uint32_t members;
    bool has_heads;            /* nodes other than newcomers start with FC_KNOWS_HEAD */
    const uint32_t *colluders; /* node numbers in ascending order; borrowed */
    uint32_t colluder_count;
    void *ctx;
    /* Returns the bits of `knowledge` that node `from` is willing to reveal to node `to`. */
    unsigned (*reveals)(void *ctx, uint32_t from, uint32_t to, unsigned knowledge);
    void (*got_head)(void *ctx, uint32_t node); /* the node has gained FC_KNOWS_HEAD */
};

/* Call once, before any node starts. Copies `joining`. May fail with FC_E_NOMEM. */
enum fc_err fc_light_allow_joining(struct fc_light *light, const struct fc_light_joining *joining);

/* Makes a node a newcomer, before its first start. `peers` is borrowed, and replaces the contact
 * that fc_light_start is given. */
void fc_light_bootstrap(struct fc_light *light, uint32_t node, const uint32_t *peers,
                        uint32_t count);

/* Adds to the knowledge of a node that is up, which passes it on. */
void fc_light_learn(struct fc_light *light, uint32_t node, unsigned knowledge);
unsigned fc_light_knowledge(const struct fc_light *light, uint32_t node);

#endif
