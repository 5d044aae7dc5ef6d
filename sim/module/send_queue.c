#include "sim/module/send_queue.h"

#include <assert.h>

#include "store/util/list.h"

static constexpr uint32_t ANY = UINT32_MAX;

bool fc_send_queue_bypass(struct fc_send_queue *queue, const struct fc_queued_packet *packet)
{
    struct fc_light_node *node = queue->node;
    if (!packet->is_whole_message)
        return fc_light_send_packet(node, packet->peer, &packet->header,
                                    fc_span(packet->data, packet->data_size));

    /* A whole message is sent as the built-in protocols send a delta. */
    const struct fc_key key = fc_light_key(packet->peer);
    return fc_light_spread_host(node).push(
        node, &key, &node->light->arrivals[packet->header.message], packet->header.hops);
}

/* Frees the queue's copy of the data. The memcpy removes the pointer's const. */
static void free_data(const struct fc_queued_packet *packet)
{
    void *data;
    memcpy((void *)&data, (const void *)&packet->data, sizeof data);
    free(data);
}

bool fc_send_queue_add(struct fc_send_queue *queue, const struct fc_queued_packet *packet)
{
    uint64_t ready_us = fc_light_ready_us(queue->node, packet->peer, packet->header.size);
    bool empty = queue->first == queue->count;
    if (empty && ready_us <= fc_light_now_us(queue->node))
        return fc_send_queue_bypass(queue, packet);

    if (!fc_list_room(queue->items, queue->count, queue->cap))
        abort();
    void *copy = nullptr;
    if (packet->data_size > 0) {
        copy = malloc(packet->data_size);
        assert(copy);
        memcpy(copy, packet->data, packet->data_size);
    }
    queue->items[queue->count] = *packet;
    queue->items[queue->count++].data = copy;
    if (empty || ready_us < queue->due_us)
        queue->due_us = ready_us;
    return true;
}

static bool is_first_for_its_peer(const struct fc_send_queue *queue, uint32_t at)
{
    for (uint32_t i = queue->first; i < at; i++)
        if (queue->items[i].peer == queue->items[at].peer)
            return false;
    return true;
}

/* Returns the index of the first packet that can leave now. If there is none, sets `due_us` and
 * returns `count`. A packet may overtake only those that wait for another peer's link. */
static uint32_t find_ready(struct fc_send_queue *queue)
{
    uint64_t now_us = fc_light_now_us(queue->node);
    /* Nothing can leave while the uplink is busy. Link 0 asks about the uplink alone. */
    queue->due_us =
        fc_network_ready_us(queue->node->light->network, fc_light_index(queue->node), 0, 0);
    if (queue->due_us > now_us)
        return queue->count;

    queue->due_us = UINT64_MAX;
    for (uint32_t at = queue->first; at < queue->count; at++) {
        const struct fc_queued_packet *packet = &queue->items[at];
        uint64_t ready_us = fc_light_ready_us(queue->node, packet->peer, packet->header.size);
        if (ready_us <= now_us && is_first_for_its_peer(queue, at))
            return at;
        if (ready_us > now_us && ready_us < queue->due_us)
            queue->due_us = ready_us;
    }
    return queue->count;
}

void fc_send_queue_run(struct fc_send_queue *queue)
{
    while (queue->first < queue->count) {
        uint32_t at = find_ready(queue);
        if (at == queue->count)
            break;
        const struct fc_queued_packet packet = queue->items[at];
        /* Close the gap by moving the packets that were overtaken up by one. */
        memmove(queue->items + queue->first + 1, queue->items + queue->first,
                (at - queue->first) * sizeof packet);
        queue->first++;
        fc_send_queue_bypass(queue, &packet); /* the light node counts a refusal */
        free_data(&packet);
    }

    /* Compact the array once at least half of it is unused. */
    if (queue->first > 0 && queue->first >= queue->count - queue->first) {
        queue->count -= queue->first;
        memmove(queue->items, queue->items + queue->first, queue->count * sizeof *queue->items);
        queue->first = 0;
    }
}

uint64_t fc_send_queue_deadline_us(const struct fc_send_queue *queue)
{
    return queue->first < queue->count ? queue->due_us : UINT64_MAX;
}

uint32_t fc_send_queue_cancel(struct fc_send_queue *queue, uint32_t peer, uint32_t message,
                              uint32_t part, bool with_control)
{
    uint32_t kept = queue->first, before = queue->count;
    for (uint32_t i = queue->first; i < queue->count; i++) {
        const struct fc_queued_packet *packet = &queue->items[i];
        bool control = !packet->is_whole_message && packet->header.kind == FC_LIGHT_SAYS_CONTROL;
        bool peer_matches = peer == ANY || packet->peer == peer;
        bool message_matches = message == ANY || packet->header.message == message;
        bool part_matches =
            part == ANY || (!packet->is_whole_message && packet->header.part == part);
        if (peer_matches && message_matches && part_matches && (with_control || !control))
            free_data(packet);
        else
            queue->items[kept++] = *packet;
    }
    queue->count = kept;
    if (kept < before)
        queue->due_us = fc_light_now_us(queue->node); /* what was behind them may be ready */
    return before - kept;
}

void fc_send_queue_finish(struct fc_send_queue *queue)
{
    for (uint32_t i = queue->first; i < queue->count; i++)
        free_data(&queue->items[i]);
    free(queue->items);
}
