/* Arriving messages: after the downlink, a node verifies them one at a time. */
#include <string.h>

#include "sim/network/priv.h"
#include "store/util/list.h"

static bool can_arrive(const struct fc_network *network, const struct fc_happening *message)
{
    const struct fc_network_link *link = &network->links[message->link];
    return !link->end[0].cut && link->end[message->flags & FC_HAPPENS_AT_END].open;
}

static bool needs_verifying(const struct fc_network *network, const struct fc_happening *message)
{
    const struct fc_network_config *config = &network->config;
    bool posted = message->kind == FC_HAPPENS_POSTED;
    if (!config->needs_verifying)
        return true;
    return config->needs_verifying(config->ctx, message->node, posted ? message->number : 0,
                                   posted ? fc_span(NULL, 0) : fc_network_bytes_of(message));
}

/* A message in the inbox has arrived: it is lost only once the node has seen its link close. */
static bool is_awaited(const struct fc_network *network, const struct fc_happening *message)
{
    return network->links[message->link].end[message->flags & FC_HAPPENS_AT_END].open;
}

static void hand_over_first(struct fc_network *network, struct fc_network_receiver *receiver)
{
    struct fc_happening message = receiver->inbox[receiver->first++];
    if (2 * (uint64_t)receiver->first >= receiver->count) {
        receiver->count -= receiver->first;
        memmove(receiver->inbox, receiver->inbox + receiver->first,
                receiver->count * sizeof *receiver->inbox);
        receiver->first = 0;
    }
    fc_network_hand_over(network, message, is_awaited(network, &message));
}

/* Hands over messages up to the next one that needs verifying, and begins to verify that one. */
static void serve(struct fc_network *network, struct fc_network_receiver *receiver)
{
    while (receiver->first < receiver->count) {
        const struct fc_happening *message = &receiver->inbox[receiver->first];
        if (is_awaited(network, message) && needs_verifying(network, message)) {
            receiver->verified_us = network->now_us + receiver->verify_us;
            fc_network_put(network, &(struct fc_happening){.at_us = receiver->verified_us,
                                                           .kind = FC_HAPPENS_VERIFIED,
                                                           .node = message->node});
            return;
        }
        hand_over_first(network, receiver);
    }
}

void fc_network_on_verified(struct fc_network *network, uint32_t node)
{
    struct fc_network_receiver *receiver = network->nodes[node].receiver;
    hand_over_first(network, receiver);
    serve(network, receiver);
}

void fc_network_receive(struct fc_network *network, struct fc_happening message)
{
    struct fc_network_receiver *receiver = fc_network_receiver_of(network, message.node);
    bool arrives = can_arrive(network, &message);
    if (arrives && receiver && (message.flags & FC_HAPPENS_FIRST_BIT)) {
        fc_network_enter_downlink(network, receiver, &message);
    } else if (arrives && receiver && receiver->verify_us != 0) {
        if (!fc_list_room(receiver->inbox, receiver->count, receiver->cap))
            abort();
        receiver->inbox[receiver->count++] = message;
        if (receiver->count - receiver->first == 1)
            serve(network, receiver);
    } else {
        fc_network_hand_over(network, message, arrives);
    }
}
