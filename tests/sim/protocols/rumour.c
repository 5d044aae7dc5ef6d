/* Randomised rumour spreading (Frieze and Grimmett, 1985): in each round, every node that has a
 * message pushes it to one random peer. A timer's tag holds the message and the rounds left. */
#include <stdlib.h>

#include "fedcat_module.h"

enum { ROUND, ROUNDS };
static const struct fedcat_param params[] = {
    {"round", FEDCAT_DURATION, "100 ms", "Length of a round, which must exceed the latency", 1, 0},
    {"rounds", FEDCAT_COUNT, "30", "Rounds in which a node pushes a message", 1, UINT32_MAX},
    {0}};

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

static void wait_for_round(struct fedcat_node *node, uint32_t message, uint64_t rounds_left)
{
    const uint64_t round_us = node->param[ROUND];
    fedcat_timer(node, round_us - (fedcat_now_us(node) % round_us), rounds_left << 32 | message);
}

static void on_message(struct fedcat_node *node, uint32_t message, uint32_t from)
{
    (void)from;
    wait_for_round(node, message, node->param[ROUNDS]);
}

static void on_timer(struct fedcat_node *node, uint64_t tag)
{
    const struct state *state = node->state;
    if (state->count > 0)
        fedcat_forward(node, state->peers[fedcat_random(node, state->count)], (uint32_t)tag);
    if (tag >> 32 > 1)
        wait_for_round(node, (uint32_t)tag, (tag >> 32) - 1);
}

static void on_stop(struct fedcat_node *node)
{
    free(((struct state *)node->state)->peers);
}

const struct fedcat_protocol fedcat_module = {
    .abi = FEDCAT_MODULE_ABI,
    .name = "rumour",
    .help = "Pushes each message to one random peer in every round",
    .state_size = sizeof(struct state),
    .params = params,
    .on_stop = on_stop,
    .on_connect = on_connect,
    .on_message = on_message,
    .on_timer = on_timer,
};
