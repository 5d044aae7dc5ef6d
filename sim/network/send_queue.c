/* The queue in which a link's messages wait at their sender, with the limits of net/transport.
 *
 * A message waits until its last bit has left, which is known when it is sent. So the queue only
 * holds those times, and needs no event unless it blocks. On a real link, a slow receiver holds the
 * sender back too. Here its messages wait in its downlink instead (bandwidth.c), so their time in
 * the sender's queue is estimated. The socket's buffer is not modelled, and a silent link does not
 * fill the queue. */
#include <string.h>

#include "sim/network/priv.h"
#include "store/util/limits.h"
#include "store/util/list.h"

enum { MESSAGES_MAX = 64, BYTES_MAX = 2 * FC_FRAME_BYTES_MAX };

/* The queue towards `end`, without the messages that have left. */
static struct fc_network_send_queue *current_queue(struct fc_network *network, uint32_t link,
                                                   int end)
{
    struct fc_network_send_queue *queue = &network->send_queues[link][end];
    uint32_t gone = 0;
    for (; gone < queue->count && queue->messages[gone].leaves_us <= network->now_us; gone++)
        queue->bytes -= queue->messages[gone].bytes;
    queue->count -= gone;
    if (gone > 0)
        memmove(queue->messages, queue->messages + gone, queue->count * sizeof *queue->messages);
    return queue;
}

bool fc_network_send_queue_is_full(struct fc_network *network, uint32_t link, int end,
                                   uint64_t bytes)
{
    const struct fc_network_send_queue *queue = current_queue(network, link, end);
    return queue->count >= MESSAGES_MAX || (queue->count > 0 && queue->bytes + bytes > BYTES_MAX);
}

uint64_t fc_network_send_queue_writable_us(struct fc_network *network, uint32_t link, int end)
{
    const struct fc_network_send_queue *queue = current_queue(network, link, end);
    uint64_t at_us = network->now_us, bytes = queue->bytes;
    for (uint32_t i = 0; queue->count - i > MESSAGES_MAX / 2 || bytes > BYTES_MAX / 2; i++) {
        at_us = queue->messages[i].leaves_us;
        bytes -= queue->messages[i].bytes;
    }
    return at_us;
}

void fc_network_send_queue_add(struct fc_network *network, uint32_t link, int end, uint32_t bytes,
                               uint64_t departure_us)
{
    struct fc_network_send_queue *queue = current_queue(network, link, end);
    const uint64_t turn_us =
        queue->count > 0 ? queue->messages[queue->count - 1].leaves_us : network->now_us;
    uint64_t leaves_us = fc_network_downlink_takes_us(network, link, end, bytes, turn_us);
    if (leaves_us < departure_us)
        leaves_us = departure_us;
    if (leaves_us <= network->now_us)
        return;
    if (!fc_list_room(queue->messages, queue->count, queue->cap))
        abort();
    queue->messages[queue->count++] = (struct fc_network_unsent){leaves_us, bytes};
    queue->bytes += bytes;
}

void fc_network_send_queues_clear(struct fc_network *network, uint32_t link)
{
    for (int end = 0; network->send_queues && end < 2; end++) {
        free(network->send_queues[link][end].messages);
        network->send_queues[link][end] = (struct fc_network_send_queue){};
    }
}
