#include "sim/network/view_eclipse.h"

#include <stdlib.h>

#include "net/view/message.h"
#include "net/view/output.h"
#include "store/util/list.h"

enum {
    POLL_US = 1000000,      /* between searches for new targets */
    ASK_AGAIN_US = 5000000, /* after a victim refused or evicted this node */
    RECOMMENDED_MAX = 8,    /* accomplices in one reply */
};

struct victim {
    struct fc_key key;
    /* Whether a link to the victim is open, and whether the victim has this node as a neighbour. */
    bool open, neighbour;
    /* The earliest time for the next request to become neighbours, and the end of the attack.
     * `until_us` is 0 for a victim that is known only because it dialled this node. */
    uint64_t ask_at_us, until_us;
};

struct fc_view {
    struct fc_view_eclipse_config config;
    struct fc_view_host host;
    struct fc_view *honest;
    struct victim *victims;
    uint32_t count, cap;
    uint64_t turn, poll_at_us; /* the number of the next target, and when to look for it */
};

static thread_local struct fc_view_eclipse_config next_config;

static bool is_victim(const struct fc_view *view, const struct fc_key *key)
{
    return view->config.is_victim(view->config.ctx, view->config.node, key);
}

/* -- the host of the honest view, which cannot dial or drop victims --------------------------- */

static bool host_find_node(void *ctx, const struct fc_key *key, struct fc_view_node *out)
{
    const struct fc_view *view = ctx;
    return view->host.find_node(view->host.ctx, key, out);
}

static size_t host_node_count(void *ctx)
{
    const struct fc_view *view = ctx;
    return view->host.node_count(view->host.ctx);
}

static void host_node_at(void *ctx, size_t index, struct fc_view_node *out)
{
    const struct fc_view *view = ctx;
    view->host.node_at(view->host.ctx, index, out);
    out->can_dial = out->can_dial && !is_victim(view, &out->key);
}

static bool host_draw_node(void *ctx, struct fc_view_node *out)
{
    const struct fc_view *view = ctx;
    return view->host.draw_node(view->host.ctx, out) && !is_victim(view, &out->key);
}

static void host_dial(void *ctx, const struct fc_key *key)
{
    const struct fc_view *view = ctx;
    if (!is_victim(view, key))
        view->host.dial(view->host.ctx, key);
}

static void host_drop(void *ctx, const struct fc_key *key)
{
    const struct fc_view *view = ctx;
    if (!is_victim(view, key))
        view->host.drop(view->host.ctx, key);
}

static void host_send(void *ctx, const struct fc_key *key, struct fc_span bytes)
{
    const struct fc_view *view = ctx;
    view->host.send(view->host.ctx, key, bytes);
}

static void host_activate(void *ctx, const struct fc_key *key)
{
    const struct fc_view *view = ctx;
    view->host.activate(view->host.ctx, key);
}

static void host_retire(void *ctx, const struct fc_key *key)
{
    const struct fc_view *view = ctx;
    view->host.retire(view->host.ctx, key);
}

static uint64_t host_round_trip_us(void *ctx, const struct fc_key *key)
{
    const struct fc_view *view = ctx;
    return view->host.round_trip_us(view->host.ctx, key);
}

static void host_punish(void *ctx, const struct fc_key *key, const char *why)
{
    const struct fc_view *view = ctx;
    view->host.punish(view->host.ctx, key, why);
}

static uint64_t host_random(void *ctx, uint64_t below)
{
    const struct fc_view *view = ctx;
    return view->host.random(view->host.ctx, below);
}

static void host_limit(void *ctx, const char *code, uint64_t value)
{
    const struct fc_view *view = ctx;
    view->host.limit(view->host.ctx, code, value);
}

static enum fc_err create(const struct fc_view_host *host, struct fc_view **out)
{
    struct fc_view *view = calloc(1, sizeof *view);
    *out = nullptr;
    if (!view)
        return FC_E_NOMEM;
    view->config = next_config;
    view->host = *host;
    const struct fc_view_host inner = {.ctx = view,
                                       .find_node = host_find_node,
                                       .node_count = host_node_count,
                                       .node_at = host_node_at,
                                       .draw_node = host_draw_node,
                                       .dial = host_dial,
                                       .drop = host_drop,
                                       .send = host_send,
                                       .activate = host_activate,
                                       .retire = host_retire,
                                       .round_trip_us = host_round_trip_us,
                                       .punish = host_punish,
                                       .random = host_random,
                                       .limit = host->limit ? host_limit : nullptr,
                                       .self = host->self,
                                       .active_max = host->active_max,
                                       .bootstrap = host->bootstrap,
                                       .bootstrap_count = host->bootstrap_count};
    enum fc_err err = view->config.honest->create(&inner, &view->honest);
    if (err == FC_OK)
        *out = view;
    else
        free(view);
    return err;
}

static void destroy(struct fc_view *view)
{
    view->config.honest->destroy(view->honest);
    free(view->victims);
    free(view);
}

/* -- victims ---------------------------------------------------------------------------------- */

/* Adds the victim if it is new. Like the rest of the simulator, aborts when out of memory. */
static struct victim *find_or_add_victim(struct fc_view *view, const struct fc_key *key)
{
    for (uint32_t i = 0; i < view->count; i++)
        if (fc_key_eq(&view->victims[i].key, key))
            return &view->victims[i];
    if (!fc_list_room(view->victims, view->count, view->cap))
        abort();
    view->victims[view->count] = (struct victim){.key = *key};
    return &view->victims[view->count++];
}

/* Asks the victim to become a neighbour, if a request is due. The high priority claims that this
 * node has no neighbours, so that the victim evicts another peer for it. */
static void ask_if_due(struct fc_view *view, struct victim *victim, uint64_t now_us)
{
    const struct fc_view_message ask = {.kind = FC_VIEW_NEIGHBOR, .priority = FC_VIEW_HIGH};
    if (!victim->open || victim->neighbour || now_us < victim->ask_at_us ||
        now_us >= victim->until_us)
        return;
    victim->ask_at_us = now_us + ASK_AGAIN_US;
    const struct fc_key key = victim->key;
    fc_view_send(&view->host, &key, ask);
}

/* Accepts every request to become neighbours, and recommends only accomplices. */
static void answer_victim(struct fc_view *view, const struct fc_key *key, struct fc_span bytes)
{
    const struct fc_view_message yes = {.kind = FC_VIEW_REPLY, .accepted = true};
    struct fc_view_message message;
    if (fc_view_decode(bytes, &message) != FC_OK)
        return;
    if (message.kind == FC_VIEW_REPLY || message.kind == FC_VIEW_DISCONNECT)
        find_or_add_victim(view, key)->neighbour =
            message.kind == FC_VIEW_REPLY && message.accepted;
    if (message.kind == FC_VIEW_NEIGHBOR || message.kind == FC_VIEW_JOIN) {
        find_or_add_victim(view, key)->neighbour = true;
        fc_view_send(&view->host, key, yes);
    }
    if (message.kind == FC_VIEW_JOIN || message.kind == FC_VIEW_SHUFFLE) {
        struct fc_view_message reply = {.kind = FC_VIEW_SHUFFLE_REPLY};
        reply.count = view->config.accomplices(view->config.ctx, reply.keys, RECOMMENDED_MAX);
        fc_view_send(&view->host, key, reply);
    }
}

/* Dials new targets, repeats requests that are due, and forgets unconnected victims whose time is
 * over. */
static void attack(struct fc_view *view, uint64_t now_us)
{
    const struct fc_view_eclipse_config *config = &view->config;
    struct fc_key key;
    uint64_t until_us;
    view->poll_at_us = now_us + POLL_US;

    for (; config->target(config->ctx, config->node, view->turn, &key, &until_us); view->turn++) {
        if (until_us <= now_us || !is_victim(view, &key))
            continue;
        find_or_add_victim(view, &key)->until_us = until_us;
        view->host.dial(view->host.ctx, &key);
    }

    for (uint32_t i = view->count; i-- > 0;) {
        struct victim *victim = &view->victims[i];
        ask_if_due(view, victim, now_us);
        if (victim->open || now_us < victim->until_us)
            continue;
        key = victim->key;
        *victim = view->victims[--view->count];
        view->host.drop(view->host.ctx, &key);
    }
}

/* -- events ----------------------------------------------------------------------------------- */

static void on_membership(struct fc_view *view, uint64_t now_us)
{
    view->config.honest->on_membership(view->honest, now_us);
}

static void on_open(struct fc_view *view, const struct fc_key *key, bool inbound, uint64_t now_us)
{
    if (!is_victim(view, key)) {
        view->config.honest->on_open(view->honest, key, inbound, now_us);
        return;
    }
    struct victim *victim = find_or_add_victim(view, key);
    victim->open = true;
    if (!inbound)
        ask_if_due(view, victim, now_us);
}

static void on_closed(struct fc_view *view, const struct fc_key *key, uint64_t now_us)
{
    if (!is_victim(view, key)) {
        view->config.honest->on_closed(view->honest, key, now_us);
        return;
    }
    struct victim *victim = find_or_add_victim(view, key);
    victim->open = victim->neighbour = false;
}

static void on_replaced(struct fc_view *view, const struct fc_key *key, uint64_t now_us)
{
    if (view->config.honest->on_replaced && !is_victim(view, key))
        view->config.honest->on_replaced(view->honest, key, now_us);
    else
        on_closed(view, key, now_us);
}

static void on_unreachable(struct fc_view *view, const struct fc_key *key, uint64_t now_us)
{
    if (!is_victim(view, key))
        view->config.honest->on_unreachable(view->honest, key, now_us);
}

static void on_message(struct fc_view *view, const struct fc_key *key, struct fc_span bytes,
                       uint64_t now_us)
{
    if (is_victim(view, key))
        answer_victim(view, key, bytes);
    else
        view->config.honest->on_message(view->honest, key, bytes, now_us);
}

static void on_news(struct fc_view *view, uint64_t now_us)
{
    if (view->config.honest->on_news)
        view->config.honest->on_news(view->honest, now_us);
}

static void on_tick(struct fc_view *view, uint64_t now_us)
{
    if (view->config.honest->deadline_us(view->honest) <= now_us)
        view->config.honest->on_tick(view->honest, now_us);
    if (view->poll_at_us <= now_us)
        attack(view, now_us);
}

static uint64_t deadline_us(const struct fc_view *view)
{
    uint64_t at_us = view->config.honest->deadline_us(view->honest);
    return at_us < view->poll_at_us ? at_us : view->poll_at_us;
}

const struct fc_view_ops *fc_view_eclipse(const struct fc_view_eclipse_config *config)
{
    static const struct fc_view_ops ops = {.name = "eclipse",
                                           .create = create,
                                           .destroy = destroy,
                                           .on_membership = on_membership,
                                           .on_open = on_open,
                                           .on_closed = on_closed,
                                           .on_replaced = on_replaced,
                                           .on_unreachable = on_unreachable,
                                           .on_message = on_message,
                                           .on_news = on_news,
                                           .on_tick = on_tick,
                                           .deadline_us = deadline_us};
    next_config = *config;
    return &ops;
}
