/* Packets that protocol modules (the simulator's plug-in broadcast protocols) send between light
 * nodes (see light.h). Compared with the built-in protocols' interface, struct fc_spread_host, this
 * adds three things:
 * - A packet can declare a size on the wire that differs from the data it really carries.
 * - A sender can ask when its uplink is free.
 * - A delta can be sent in parts and reassembled. */
#ifndef FC_SIM_LIGHT_PACKET_H
#define FC_SIM_LIGHT_PACKET_H

#include "sim/light/internal.h"

/* The start of a packet's bytes; the module's data follows, aligned for any type. */
struct fc_light_packet {
    alignas(max_align_t) uint8_t kind; /* FC_LIGHT_SAYS_CONTROL or FC_LIGHT_SAYS_PART */
    uint32_t protocol;                 /* a hash of the sending module's name */
    /* These are copied from the module's struct fedcat_packet. `message` is the number of a delta,
     * and `size` is the number of bytes on the wire. */
    uint32_t type, message, part, size;
    uint32_t hops; /* the links that the delta has crossed, including this one */
};

/* Copies and sends a packet. Returns false if the peer has no open link, or the link is full. */
bool fc_light_send_packet(struct fc_light_node *node, uint32_t peer,
                          const struct fc_light_packet *header, struct fc_span data);

/* Counts the packet whose arrival the network event `news` reports. Passes it to the node's module
 * if the sender is in the node's active view. */
void fc_light_receive_packet(struct fc_light_node *node, const struct fc_network_news *news);

/* When a packet of this size can leave for the peer without waiting in the network. */
uint64_t fc_light_ready_us(const struct fc_light_node *node, uint32_t peer, uint32_t size);

/* Accepts a delta that the node has put together from parts, unless it has it already. */
void fc_light_assemble(struct fc_light_node *node, uint32_t delta, uint32_t from, uint32_t hops);

#endif
