/* Floods one message in parts, and forwards each part as soon as it arrives (cut-through). */
#include <fedcat_module.h>

enum { PARTS };
static const struct fedcat_param params[] = {
    {"parts", FEDCAT_COUNT, "10", "Parts per message", 1, 63}, {0}};

struct state {
    uint32_t peers[2], count; /* for rings */
    uint64_t held;
};

static void on_connect(struct fedcat_node *node, uint32_t peer)
{
    struct state *state = node->state;
    if (state->count < 2)
        state->peers[state->count++] = peer;
    else
        fedcat_limit(node, "it uses only 2 peers");
}

static void relay(struct fedcat_node *node, uint32_t message, uint32_t part, uint32_t from)
{
    struct state *state = node->state;
    const struct fedcat_packet packet = {.kind = FEDCAT_PART,
                                         .message = message,
                                         .part = part,
                                         .size = fedcat_size(node, message) / node->param[PARTS],
                                         .data = &part,
                                         .data_size = sizeof part};
    state->held |= UINT64_C(1) << part;
    for (uint32_t i = 0; i < state->count; i++)
        if (state->peers[i] != from)
            fedcat_send(node, state->peers[i], &packet);
}

static void on_message(struct fedcat_node *node, uint32_t message, uint32_t from)
{
    for (uint32_t part = 0; from == FEDCAT_NONE && part < node->param[PARTS]; part++)
        relay(node, message, part, from);
}

static void on_packet(struct fedcat_node *node, uint32_t from, const struct fedcat_packet *packet)
{
    const struct state *state = node->state;
    if (packet->data_size != sizeof packet->part || *(const uint32_t *)packet->data != packet->part)
        fedcat_fail(node, "the data changed on its way");
    if ((state->held >> packet->part & 1) == 0)
        relay(node, packet->message, packet->part, from);
    if (state->held + 1 == UINT64_C(1) << node->param[PARTS])
        fedcat_deliver(node, packet->message, from);
}

const struct fedcat_protocol fedcat_module = {.abi = FEDCAT_MODULE_ABI,
                                              .name = "chunks",
                                              .state_size = sizeof(struct state),
                                              .params = params,
                                              .on_connect = on_connect,
                                              .on_message = on_message,
                                              .on_packet = on_packet};
