#include "net/view/served_nodes.h"

#include "net/view/output.h"
#include "net/view/registry_internal.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

void fc_served_init(struct fc_served_nodes *served, const struct fc_view_host *host)
{
    *served = (struct fc_served_nodes){.host = host, .deadline_us = NEVER};
}

void fc_served_finish(struct fc_served_nodes *served)
{
    free(served->peers);
    fc_served_init(served, served->host);
}

static size_t position(const struct fc_served_nodes *served, const struct fc_key *key)
{
    return fc_lower_bound(i, served->count, fc_key_cmp(&served->peers[i].key, key) < 0);
}

static struct fc_served_peer *find_peer(const struct fc_served_nodes *served,
                                        const struct fc_key *key)
{
    size_t at = position(served, key);
    return at < served->count && fc_key_eq(&served->peers[at].key, key) ? &served->peers[at]
                                                                        : nullptr;
}

bool fc_served_has(const struct fc_served_nodes *served, const struct fc_key *key)
{
    return find_peer(served, key) != nullptr;
}

/* Schedules the closing of a link. The time is rounded up to a whole second, so that the table is
 * scanned at most once a second. */
static void close_at(struct fc_served_nodes *served, struct fc_served_peer *peer, uint64_t at_us)
{
    peer->close_us = (at_us + SECOND_US - 1) / SECOND_US * SECOND_US;
    served->deadline_us = fc_earlier(served->deadline_us, peer->close_us);
}

bool fc_served_add(struct fc_served_nodes *served, const struct fc_key *key,
                   enum fc_served_state state, uint64_t now_us)
{
    if (!fc_list_room(served->peers, served->count, served->cap))
        return false;
    size_t at = position(served, key);
    struct fc_served_peer *peer = &served->peers[at];
    memmove(peer + 1, peer, (served->count - at) * sizeof *peer);
    served->count++;
    *peer = (struct fc_served_peer){.key = *key, .state = state, .close_us = NEVER};
    if (state == FC_SERVED_ACTIVE) {
        served->active++;
    } else {
        /* An inactive link is closed after IDLE_US. It gets only the shorter CROWD_US if it is
         * leaving, or if more than CROWD links are inactive. */
        bool soon = state == FC_SERVED_LEAVING || served->count - served->active > CROWD;
        close_at(served, peer, now_us + (soon ? CROWD_US : IDLE_US));
    }
    return true;
}

bool fc_served_remove(struct fc_served_nodes *served, const struct fc_key *key)
{
    struct fc_served_peer *peer = find_peer(served, key);
    if (!peer)
        return false;
    if (peer->state == FC_SERVED_ACTIVE)
        served->active--;
    served->count--;
    memmove(peer, peer + 1, (size_t)(served->peers + served->count - peer) * sizeof *peer);
    return true;
}

static void drop(struct fc_served_nodes *served, struct fc_key key)
{
    fc_served_remove(served, &key);
    served->host->drop(served->host->ctx, &key);
}

/* Frees an active link's slot. The link still carries updates until `until_us`, so that the peer
 * has time to find another hub. */
static void retire(struct fc_served_nodes *served, struct fc_served_peer *peer, uint64_t until_us)
{
    struct fc_key key = peer->key;
    peer->state = FC_SERVED_LEAVING;
    served->active--;
    close_at(served, peer, until_us);
    served->host->retire(served->host->ctx, &key);
}

/* Orders the priorities: a node asks with HIGH for its first link, and SWAP for its second. */
static int urgency(enum fc_view_priority priority)
{
    if (priority == FC_VIEW_HIGH)
        return 2;
    return priority == FC_VIEW_SWAP ? 1 : 0;
}

/* Makes room for a request by evicting the active link of lowest urgency, if that is lower than the
 * request's. So one node's third link gives way to another's second, and both to a first. Ties are
 * broken at random. Returns false if there is no such link. */
static bool evict(struct fc_served_nodes *served, enum fc_view_priority priority, uint64_t now_us)
{
    if (priority == FC_VIEW_LOW)
        return false;
    struct fc_served_peer *victim = nullptr;
    int least = urgency(priority);
    uint64_t start = served->host->random(served->host->ctx, served->count);
    for (uint32_t i = 0; i < served->count && least > 0; i++) {
        struct fc_served_peer *peer = &served->peers[(start + i) % served->count];
        if (peer->state == FC_SERVED_ACTIVE && urgency(peer->priority) < least) {
            victim = peer;
            least = urgency(peer->priority);
        }
    }
    if (!victim)
        return false;
    struct fc_key key = victim->key;
    retire(served, victim, now_us + LEAVE_US);
    fc_view_send(served->host, &key, (struct fc_view_message){.kind = FC_VIEW_DISCONNECT});
    return true;
}

/* Answers a node's request for an active link. The hub accepts if the link is active already, if it
 * has room, or if it can evict a less urgent link. */
static void on_neighbor(struct fc_served_nodes *served, const struct fc_key *key,
                        enum fc_view_priority priority, uint64_t now_us)
{
    const struct fc_view_host *host = served->host;
    bool accepted =
        find_peer(served, key)->state == FC_SERVED_ACTIVE || served->active < host->dial_only_max;
    if (!accepted) {
        fc_view_report(host, &served->report_us, FC_REGISTRY_HUB_FULL, host->dial_only_max, now_us);
        accepted = evict(served, priority, now_us);
    }
    fc_view_send(host, key, (struct fc_view_message){.kind = FC_VIEW_REPLY, .accepted = accepted});
    struct fc_served_peer *peer = find_peer(served, key); /* sending may close links */
    if (!peer || !accepted)
        return;
    peer->priority = priority;
    if (peer->state != FC_SERVED_ACTIVE) {
        peer->state = FC_SERVED_ACTIVE;
        peer->close_us = NEVER;
        served->active++;
        host->activate(host->ctx, key);
    }
}

void fc_served_on_message(struct fc_served_nodes *served, const struct fc_key *key,
                          const struct fc_view_message *message, uint64_t now_us)
{
    struct fc_served_peer *peer = find_peer(served, key);
    if (peer->state == FC_SERVED_LEAVING)
        return;
    if (message->kind == FC_VIEW_NEIGHBOR)
        on_neighbor(served, key, message->priority, now_us);
    else if (message->kind == FC_VIEW_DISCONNECT && peer->state == FC_SERVED_ACTIVE)
        /* twice the usual time, so that the peer closes first */
        retire(served, peer, now_us + LEAVE_US + LEAVE_US);
    else if (message->kind == FC_VIEW_DISCONNECT)
        drop(served, *key);
}

void fc_served_on_tick(struct fc_served_nodes *served, uint64_t now_us)
{
    if (served->deadline_us > now_us)
        return;
    served->deadline_us = NEVER;
    for (uint32_t i = served->count; i-- > 0;) {
        if (i >= served->count) /* dropping a link may close others */
            continue;
        const struct fc_served_peer *peer = &served->peers[i];
        if (peer->close_us <= now_us)
            drop(served, peer->key);
        else
            served->deadline_us = fc_earlier(served->deadline_us, peer->close_us);
    }
}
