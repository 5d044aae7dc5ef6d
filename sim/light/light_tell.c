/* How light nodes tell newcomers what they know. Knowledge is a mask of FC_KNOWS_ bits, which stand
 * for the registry and the heads that full nodes would exchange: see sim/light/light_join.h. */
#include "sim/light/internal.h"

/* Sends a peer the knowledge that it lacks and that this node is willing to reveal. Only newcomers,
 * which are the nodes with a bootstrap list (`peers`), can lack any. The peer's state is read
 * directly, in place of the digests that full nodes exchange in their hellos. */
void fc_light_tell(struct fc_light_node *node, uint32_t peer)
{
    const struct fc_light_join *join = node->light->join;
    uint32_t index = fc_light_index(node);
    if (!join || !join->members[peer].peers)
        return;
    unsigned revealed =
        join->config.reveals(join->config.ctx, index, peer, join->members[index].knowledge);
    const uint8_t new_knowledge = (uint8_t)(revealed & ~(unsigned)join->members[peer].knowledge);
    if (new_knowledge != 0)
        fc_light_send_knowledge(node, peer, new_knowledge);
}

/* Adds to the knowledge of node `index`, and passes what is new on to its peers. */
void fc_light_learn(struct fc_light *light, uint32_t index, unsigned knowledge)
{
    struct fc_light_node *node = &light->nodes[index];
    struct fc_light_join *join = light->join;
    unsigned new_knowledge = knowledge & ~(unsigned)join->members[index].knowledge;
    if (new_knowledge == 0)
        return;
    join->members[index].knowledge |= (uint8_t)new_knowledge;
    if (new_knowledge & FC_KNOWS_HEAD)
        join->config.got_head(join->config.ctx, index);
    for (uint32_t i = 0; i < node->peer_count; i++)
        fc_light_tell(node, node->peers[i].node);
    /* The node knows of more nodes now, so its view may choose new peers. */
    if (new_knowledge & (FC_KNOWS_COLLUDERS | FC_KNOWS_REGISTRY))
        fc_light_protocol(node)->view->on_membership(fc_light_view(node), fc_light_now_us(node));
}
