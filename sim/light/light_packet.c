#include "sim/light/light_packet.h"

/* Returns the handle of the link on which the node sends to this peer, or 0 if there is none. Two
 * nodes that dial each other at once have two links for a while. */
static uint32_t link_to(const struct fc_light_node *node, uint32_t peer_node)
{
    const struct fc_light_peer *peer = fc_light_peer_find(node, peer_node);
    /* `link` has the handles of both links, and `current` selects the one in use. */
    return peer ? peer->link[peer->current] : 0;
}

bool fc_light_send_packet(struct fc_light_node *node, uint32_t peer,
                          const struct fc_light_packet *header, struct fc_span data)
{
    struct fc_light *light = node->light;
    enum fc_light_class class = fc_light_class_of((enum fc_light_kind)header->kind);
    uint32_t from = fc_light_index(node), link = link_to(node, peer);

    fc_buf_clear(&light->message);
    fc_buf_append(&light->message, header, sizeof *header);
    fc_buf_append(&light->message, data.data, data.len);
    if (link == 0 || light->message.failed)
        return false;

    uint32_t delta = class == FC_LIGHT_PAYLOAD ? header->message : FC_LIGHT_NONE;
    /* fc_light_passes asks whether the node lets the packet out. A dishonest node may drop it,
     * while its module believes that it was sent. */
    if (!fc_light_passes(node, peer, (struct fc_light_sending){.delta = delta}))
        return true;
    enum fc_err err =
        fc_network_send_as(light->network, from, link, fc_buf_span(&light->message), header->size);
    return fc_light_count_sent(node, peer, class, header->size, err);
}

void fc_light_receive_packet(struct fc_light_node *node, const struct fc_network_news *news)
{
    /* The first byte is the packet's kind. Parts of deltas count as payload, and control packets as
     * overhead of the broadcast protocol. */
    if (news->bytes->data[0] == FC_LIGHT_SAYS_PART) {
        node->received++;
        node->received_bytes += news->size;
    } else {
        node->counts.received[FC_LIGHT_SPREAD]++;
        node->counts.received_bytes[FC_LIGHT_SPREAD] += news->size;
    }
    if (news->mark && node->on_packet) /* `mark` is set on active links */
        node->on_packet(fc_light_spread(node), news->peer, fc_buf_span(news->bytes));
}

uint64_t fc_light_ready_us(const struct fc_light_node *node, uint32_t peer, uint32_t size)
{
    return fc_network_ready_us(node->light->network, fc_light_index(node), link_to(node, peer),
                               size);
}
