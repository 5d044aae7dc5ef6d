/* Infect and die: a node forwards each new message once, to `fanout` random peers. */
#include <stdlib.h>

#include "fedcat_module.h"

enum { PROBABILITY };
static const struct fedcat_param params[] = {
    {"probability", FEDCAT_SHARE, "100 %", "Chance that a node forwards what it receives", 0, 0},
    {0}};

enum { FORWARDED };
static const char *const counters[] = {"forwarded", NULL};

struct state {
    uint32_t *peers, count;
};

static void on_connect(struct fedcat_node *node, uint32_t peer)
{
    struct state *state = node->state;
    uint32_t *peers = realloc(state->peers, (state->count + 1) * sizeof *peers);
    if (!peers) {
        fedcat_fail(node, "out of memory");
        return;
    }
    state->peers = peers;
    state->peers[state->count++] = peer;
}

static void on_disconnect(struct fedcat_node *node, uint32_t peer)
{
    struct state *state = node->state;
    for (uint32_t i = 0; i < state->count; i++)
        if (state->peers[i] == peer)
            state->peers[i] = state->peers[--state->count];
}

static void on_message(struct fedcat_node *node, uint32_t message, uint32_t from)
{
    struct state *state = node->state;
    uint64_t ppm = node->param[PROBABILITY];
    if (from != FEDCAT_NONE && ppm < 1000000 && fedcat_random(node, 1000000) >= ppm)
        return;
    uint32_t sent = 0;
    for (uint32_t drawn = 0; drawn < state->count && sent < node->fanout; drawn++) {
        uint64_t at = drawn + fedcat_random(node, state->count - drawn); /* Fisher-Yates */
        uint32_t peer = state->peers[at];
        state->peers[at] = state->peers[drawn];
        state->peers[drawn] = peer;
        if (peer != from)
            sent += fedcat_forward(node, peer, message);
    }
    fedcat_count(node, FORWARDED, sent);
}

static void on_stop(struct fedcat_node *node)
{
    free(((struct state *)node->state)->peers);
}

const struct fedcat_protocol fedcat_module = {
    .abi = FEDCAT_MODULE_ABI,
    .name = "example",
    .help = "Forwards each new message once, to federation.fanout random peers",
    .state_size = sizeof(struct state),
    .params = params,
    .counters = counters,
    .on_stop = on_stop,
    .on_connect = on_connect,
    .on_disconnect = on_disconnect,
    .on_message = on_message,
};
