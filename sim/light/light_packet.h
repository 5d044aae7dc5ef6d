/* Packets that protocol modules send between light nodes. This adds three things to struct
 * fc_spread_host: a packet can declare a size on the wire that differs from the data it really
 * carries, a sender can ask when its uplink is free, and a delta can be sent in parts and
 * reassembled. */
#ifndef FC_SIM_LIGHT_PACKET_H
#define FC_SIM_LIGHT_PACKET_H

#include "sim/light/internal.h"

/* The start of a packet's bytes; the module's data follows, aligned for any type. */
struct fc_light_packet {
    _Alignas(max_align_t) uint8_t kind; /* FC_LIGHT_SAYS_CONTROL or FC_LIGHT_SAYS_PART */
    uint32_t protocol;                  /* a hash of its name */
    /* as in the module's packet; `size` is the bytes on the wire */
    uint32_t type, message, part, size;
    uint32_t hops;
};

/* Copies and sends a packet. Returns false if the peer has no open link, or the link is full. */
bool fc_light_send_packet(struct fc_light_node *node, uint32_t peer,
                          const struct fc_light_packet *header, struct fc_span data);

/* Counts a packet that has arrived, and passes it to the node's module if the link is active. */
void fc_light_receive_packet(struct fc_light_node *node, const struct fc_network_news *news);

/* When a packet of this size can leave for the peer without waiting in the network. */
uint64_t fc_light_ready_us(const struct fc_light_node *node, uint32_t peer, uint32_t size);

/* Accepts a delta that the node has put together from parts, unless it has it already. */
void fc_light_assemble(struct fc_light_node *node, uint32_t delta, uint32_t from, uint32_t hops);

#endif
