/* The send queue of a light node (sim/light) that runs a protocol module. The module's packets wait
 * here until the node's uplink and the link to their peer are free. Until then, the module can
 * still cancel them. Packets for one peer keep their order.
 *
 * A packet is a control packet, one part of a message, or a whole message. A message is a delta. */
#ifndef FC_SIM_MODULE_SEND_QUEUE_H
#define FC_SIM_MODULE_SEND_QUEUE_H

#include "sim/light/light_packet.h"

struct fc_queued_packet {
    struct fc_light_packet header;
    bool is_whole_message; /* FEDCAT_WHOLE: send the delta `header.message` itself */
    uint32_t peer, data_size;
    const void *data;
};

struct fc_send_queue { /* set `node`, and zero the rest */
    struct fc_light_node *node;
    /* valid from `first` up to `count`; the queue owns their data */
    struct fc_queued_packet *items;
    uint32_t first, count, cap;
    uint64_t due_us; /* when to call fc_send_queue_run, if the queue is not empty */
};

/* Hands a packet to the network, ahead of the queue. Returns false if the link refused it. */
bool fc_send_queue_bypass(struct fc_send_queue *queue, const struct fc_queued_packet *packet);

/* Sends the packet now if nothing is in its way, or else queues a copy. Returns false if the link
 * refused it. */
bool fc_send_queue_add(struct fc_send_queue *queue, const struct fc_queued_packet *packet);

/* Sends what can leave now. */
void fc_send_queue_run(struct fc_send_queue *queue);
uint64_t fc_send_queue_deadline_us(const struct fc_send_queue *queue); /* UINT64_MAX: empty */

/* Removes the packets that match `peer`, `message` and `part`, and returns their number. UINT32_MAX
 * in any of the three matches everything. Control packets are removed only if `with_control` is
 * set. Whole messages are removed only if `part` is UINT32_MAX. */
uint32_t fc_send_queue_cancel(struct fc_send_queue *queue, uint32_t peer, uint32_t message,
                              uint32_t part, bool with_control);
void fc_send_queue_finish(struct fc_send_queue *queue);

#endif
