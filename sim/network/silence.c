/* Links that go silent: their ends no longer reach each other, or one of them is frozen. As with
 * TCP, nothing tells the nodes. What is sent waits in the link's backlog until a retransmission
 * gets through, or the link times out.
 *
 * A struct fc_happening is an event in the network's queue. End 0 of a link dialled, and end 1 was
 * dialled. An end is `listed` from the dial until it is closed or lost, and `open` once its node
 * has been told of the link. The flags `silent` and `cut` (the link is lost, with all that is in
 * transit) are kept in end 0, but apply to the whole link. */
#include "sim/network/priv.h"

#include "store/util/list.h"

/* Whether data can cross link `index` now. */
static bool is_passable(const struct fc_network *network, uint32_t index)
{
    const struct fc_network_end *end = network->links[index].end;
    return fc_network_has_route(network, end[0].node, end[1].node) &&
           !network->nodes[end[0].node].frozen && !network->nodes[end[1].node].frozen;
}

/* Queues a timeout or a retransmission for link `index`. Timers are never cancelled; each carries
 * the serial number of its silence, so that a stale one can be ignored. */
static void set_timer(struct fc_network *network, enum fc_network_kind kind, uint32_t index,
                      int end, uint64_t after_us)
{
    fc_network_put(network, &(struct fc_happening){.at_us = network->now_us + after_us,
                                                   .kind = (uint16_t)kind,
                                                   .flags = (uint16_t)end,
                                                   .node = network->links[index].end[end].node,
                                                   .link = index,
                                                   .number = network->backlogs[index].serial});
}

/* Marks the link as silent, and starts a timeout at each end that is open. */
static void begin_silence(struct fc_network *network, uint32_t index)
{
    const struct fc_network_config *config = &network->config;
    struct fc_network_end *ends = network->links[index].end;
    /* `backlogs` is indexed by link, and grows on demand. */
    while (network->backlog_count <= index) {
        if (!fc_list_room_of(network->backlogs, network->backlog_count))
            abort();
        network->backlogs[network->backlog_count++] = (struct fc_network_backlog){};
    }

    ends[0].silent = true;
    network->backlogs[index].serial = ++network->silences;

    for (int end = 0; end < 2 && config->timeout_us; end++) {
        if (!ends[end].open)
            continue;
        uint64_t heard_us = ends[end].last_us;
        const struct fc_network_silence silence = {
            .node = ends[end].node,
            .inbound = end == 1,
            .quiet_us = network->now_us > heard_us ? network->now_us - heard_us : 0,
            .round_trip_us = (uint64_t)ends[0].latency_us + ends[1].latency_us};
        set_timer(network, FC_HAPPENS_TIMEOUT, index, end,
                  config->timeout_us(config->ctx, &silence));
    }
}

/* Returns the backlog, which the caller then owns. */
static struct fc_network_backlog end_silence(struct fc_network *network, uint32_t index)
{
    struct fc_network_backlog backlog = network->backlogs[index];
    network->backlogs[index] = (struct fc_network_backlog){};
    network->links[index].end[0].silent = false;
    return backlog;
}

static void schedule_resend(struct fc_network *network, uint32_t index)
{
    uint64_t wait_us = fc_network_resend_us(network, index, network->backlogs[index].resends++);
    set_timer(network, FC_HAPPENS_RESEND, index, 0, wait_us);
}

/* Adds an event to its silent link's backlog. The first one starts the retransmission timer. */
void fc_network_hold(struct fc_network *network, const struct fc_happening *event)
{
    struct fc_network_backlog *backlog = &network->backlogs[event->link];
    if (!fc_list_room(backlog->held, backlog->count, backlog->cap))
        abort();
    backlog->held[backlog->count++] = *event;
    if (backlog->count == 1)
        schedule_resend(network, event->link);
}

/* Handles a timer from set_timer. If that ends the silence, returns the backlog, which the caller
 * then owns. Otherwise the result is empty. */
struct fc_network_backlog fc_network_on_silence(struct fc_network *network,
                                                const struct fc_happening *event)
{
    const struct fc_network_end *ends = network->links[event->link].end;
    const struct fc_network_backlog *backlog = &network->backlogs[event->link], none = {};
    if (!ends[0].silent || backlog->serial != event->number)
        return none; /* a timer of an earlier silence */
    if (event->kind == FC_HAPPENS_TIMEOUT) {
        /* The end whose number is in the flags closes the link, unless its node is frozen and
         * cannot act. */
        if (!network->nodes[event->node].frozen)
            fc_network_time_out(network, event->link, event->flags & FC_HAPPENS_AT_END);
        return none;
    }

    /* A retransmission is due. If it cannot get through, and either node still uses the link, it is
     * tried again later. After too many tries, both ends lose the link at once. */
    if (!is_passable(network, event->link) && (ends[0].listed || ends[1].listed)) {
        if (backlog->resends <= FC_NETWORK_RESENDS_MAX) {
            schedule_resend(network, event->link);
            return none;
        }
        fc_network_lose_link(network, event->link, 0);
    }
    return end_silence(network, event->link);
}

/* Begins or ends the link's silence if its reachability has changed.
 *
 * A link that has become passable, but has a backlog, normally stays silent until its next
 * retransmission. With `deliver_now`, the retransmission happens at once. This models a frozen node
 * that resumes: the data has already reached its machine, and only has to be read. */
static void update_link_state(struct fc_network *network, uint32_t index, bool deliver_now)
{
    const struct fc_network_end *ends = network->links[index].end;
    bool passable = is_passable(network, index), dialling = ends[0].listed && !ends[0].open;
    if (passable && ends[0].silent) {
        if (network->backlogs[index].count == 0)
            end_silence(network, index);
        else if (deliver_now)
            set_timer(network, FC_HAPPENS_RESEND, index, 0, 0);
    } else if (!passable && !ends[0].silent && !ends[0].cut) {
        /* In two cases the link is lost without any retransmission: if the scenario models a
         * perfect failure detector (`silence_us`), or if the dial has not finished. The ends notice
         * after the time that an unanswered dial takes. */
        if (network->config.silence_us != 0 || dialling)
            fc_network_lose_link(network, index, fc_network_dial_us(network));
        else
            begin_silence(network, index);
    }
}

/* Updates the state of each of the node's links. */
void fc_network_review(struct fc_network *network, uint32_t node, bool deliver_now)
{
    /* An end's id is twice its link's index, plus 0 or 1. */
    for (uint32_t end_id = network->nodes[node].first, next; end_id != FC_NONE; end_id = next) {
        next = network->links[end_id / 2].end[end_id % 2].next;
        update_link_state(network, end_id / 2, deliver_now);
    }
}

void fc_network_free_backlogs(struct fc_network *network)
{
    for (uint32_t i = 0; i < network->backlog_count; i++) {
        for (uint32_t j = 0; j < network->backlogs[i].count; j++)
            fc_network_forget(&network->backlogs[i].held[j]);
        free(network->backlogs[i].held);
    }
    free(network->backlogs);
}

/* -- causes ----------------------------------------------------------------------------------- */

void fc_network_freeze(struct fc_network *network, uint32_t index, bool frozen)
{
    struct fc_network_node *node = &network->nodes[index];
    if (!node->up || node->frozen == frozen)
        return;
    node->frozen = frozen;
    if (frozen)
        network->frozen_count++;
    else
        network->frozen_count--;
    fc_network_review(network, index, true); /* on a thaw, deliver the backlogs at once */
    /* Wake a thawed node with a timer event. */
    if (!frozen)
        fc_network_timer(network, index, network->now_us);
}

bool fc_network_is_frozen(const struct fc_network *network, uint32_t node)
{
    return network->nodes[node].frozen;
}

void fc_network_set_underlay(struct fc_network *network, const struct fc_network_underlay *underlay)
{
    network->underlay = *underlay;
}

/* Updates all links after the routes in the underlay, the physical network, have changed. Each end
 * holds the latency towards itself. */
void fc_network_reroute(struct fc_network *network)
{
    const struct fc_network_config *config = &network->config;
    for (uint32_t i = 0; i < network->link_count; i++) {
        struct fc_network_end *end = network->links[i].end;
        if (end[0].node == FC_NONE || end[0].cut)
            continue;
        if (network->underlay.connected(network->underlay.ctx, end[0].node, end[1].node)) {
            end[0].latency_us = (uint32_t)config->latency_us(config->ctx, end[1].node, end[0].node);
            end[1].latency_us = (uint32_t)config->latency_us(config->ctx, end[0].node, end[1].node);
        }
        update_link_state(network, i, false); /* a backlog waits for its next retransmission */
    }
}
