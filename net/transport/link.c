#include <stdlib.h>

#include "net/transport/priv.h"

enum {
    LINK_BYTES_MAX = 2 * FC_FRAME_BYTES_MAX, /* queued for one peer */
    LINKS_BYTES_MAX = 1024 * 1024 * 1024,    /* shared evenly by all peers */
    LEAVE_MS = 2000,                         /* for what is queued when a link is closed */
};
_Static_assert((int)LINK_BYTES_MAX >= (int)FC_FRAME_BYTES_MAX, "a link's queue takes any message");

struct fc_transport_link *fc_link_find(const struct fc_transport *t, fc_link id)
{
    struct fc_transport_link *link = &t->links[id % t->cap];
    return id != 0 && link->id == id ? link : NULL;
}

void fc_link_end(struct fc_transport *t, struct fc_transport_link *link)
{
    fc_transport_socket_close(link->dealer, link->monitor);
    if (!link->inbound)
        fc_intake_leave(t->intake, link->watched);
    if (link->stashed)
        fc_frame_close(&link->stash);
    fc_meter_release(link->meter);
    free(link->dial);
    *link = (struct fc_transport_link){0};
    t->stats.links--;
    while (t->dials_end > 0 &&
           (t->links[t->dials_end - 1].id == 0 || t->links[t->dials_end - 1].inbound))
        t->dials_end--;
}

/* Ends a link and, for one that came in, the connection under it. */
static void link_close(struct fc_transport *t, struct fc_transport_link *link)
{
    struct fc_conn *conn = link->inbound ? fc_conns_by_route(&t->conns, link->route) : NULL;
    if (conn) {
        conn->link = 0;
        fc_conns_shut(&t->conns, conn);
    }
    fc_link_end(t, link);
}

/* t->cap: there is none. */
static uint32_t free_slot(const struct fc_transport *t, bool inbound)
{
    for (uint32_t i = 0; i < t->cap; i++) {
        uint32_t slot = inbound ? t->cap - 1 - i : i;
        if (t->links[slot].id == 0)
            return slot;
    }
    return t->cap;
}

struct fc_transport_link *fc_link_create(struct fc_transport *t, const struct fc_key *key,
                                         bool inbound)
{
    uint32_t slot = free_slot(t, inbound);
    for (uint32_t i = 0; i < t->cap && slot == t->cap; i++)
        if (t->links[i].leaving)
            link_close(t, &t->links[slot = i]);
    if (slot == t->cap)
        return NULL;
    struct fc_meter *meter = fc_meter_create(t->wake_fd);
    if (!meter)
        return NULL;
    if (++t->serial >= UINT32_MAX / t->cap)
        t->serial = 1;
    t->links[slot] = (struct fc_transport_link){
        .id = t->serial * t->cap + slot, .key = *key, .inbound = inbound, .meter = meter};
    t->stats.links++;
    if (!inbound && slot >= t->dials_end)
        t->dials_end = slot + 1;
    return &t->links[slot];
}

void fc_link_down(struct fc_transport *t, struct fc_transport_link *link)
{
    fc_transport_push(t, link->up ? FC_EVENT_LINK_DOWN : FC_EVENT_DIAL_FAILED, link);
    link_close(t, link);
}

struct fc_transport_socket_options fc_transport_options(const struct fc_transport *t)
{
    return (struct fc_transport_socket_options){.queue_out = (int)t->queue_max,
                                                .connect_ms = (int)t->handshake_ms,
                                                .handshake_ms = (int)t->handshake_ms,
                                                .secret = &t->secret};
}

/* -- what goes out ----------------------------------------------------------------------------- */

/* What one link may queue. An empty queue takes one message of any size. */
static size_t queue_bytes_max(const struct fc_transport *t)
{
    size_t share = LINKS_BYTES_MAX / t->stats.links;
    return share < LINK_BYTES_MAX ? share : LINK_BYTES_MAX;
}

/* Hands the stashed message to ZeroMQ: FC_OK, FC_E_AGAIN, FC_E_CLOSED. */
static enum fc_err stash_send(struct fc_transport *t, struct fc_transport_link *link)
{
    void *socket = link->inbound ? t->router : link->dealer;
    size_t len = fc_frame_bytes(&link->stash).len;
    enum fc_err err =
        link->inbound ? fc_transport_socket_send_route(socket, fc_span(link->route, FC_ROUTE_BYTES))
                      : FC_OK;
    if (err == FC_OK)
        err = fc_frame_send(&link->stash, socket);
    if (err != FC_OK)
        return err;
    link->stashed = false;
    t->stats.bytes_out += len;
    return FC_OK;
}

enum fc_err fc_transport_send(struct fc_transport *t, fc_link id, struct fc_span bytes)
{
    struct fc_transport_link *link = fc_link_find(t, id);
    if (!link || !link->up || link->gone || link->leaving)
        return FC_E_CLOSED;
    if (bytes.len == 0 || bytes.len > FC_FRAME_BYTES_MAX)
        return FC_E_BOUND;
    if (link->stashed || !fc_meter_fits(link->meter, bytes.len, queue_bytes_max(t))) {
        link->blocked = t->any_blocked = true;
        return FC_E_AGAIN;
    }
    struct fc_packet *packet = fc_packet_create(link->meter, bytes);
    if (!packet)
        return FC_E_NOMEM;
    enum fc_err err = fc_frame_pack(&link->stash, packet);
    if (err != FC_OK)
        return err;
    link->stashed = true;
    err = stash_send(t, link);
    t->any_blocked = t->any_blocked || link->stashed;
    if (err == FC_E_CLOSED)
        fc_link_down(t, link);
    return err == FC_E_AGAIN ? FC_OK : err;
}

void fc_links_flush(struct fc_transport *t)
{
    if (t->router)
        fc_transport_socket_refresh(t->router);
    if (!t->any_blocked)
        return;
    t->any_blocked = false;
    for (uint32_t i = 0; i < t->cap; i++) {
        struct fc_transport_link *link = &t->links[i];
        if (link->id == 0 || !link->up || link->gone || !(link->stashed || link->blocked))
            continue;
        t->any_blocked = true;
        if (link->stashed) {
            if (link->dealer)
                fc_transport_socket_refresh(link->dealer);
            enum fc_err err = stash_send(t, link);
            if (err == FC_E_CLOSED)
                fc_link_down(t, link);
            if (err != FC_OK)
                continue;
        }
        if (link->blocked && t->event_count < t->cap &&
            fc_meter_fits(link->meter, FC_FRAME_BYTES_MAX, queue_bytes_max(t))) {
            link->blocked = false;
            fc_transport_push(t, FC_EVENT_WRITABLE, link);
        }
    }
}

/* -- from the outside -------------------------------------------------------------------------- */

void fc_transport_close(struct fc_transport *t, fc_link id)
{
    struct fc_transport_link *link = fc_link_find(t, id);
    if (!link || link->leaving)
        return;
    if (!link->up || link->gone) {
        link_close(t, link);
        return;
    }
    fc_transport_tick(t);
    link->leaving = t->any_leaving = true;
    link->leaves_ms = t->now_ms + LEAVE_MS;
}

/* The last message is on the wire a moment after it has left the queue: one more tick. */
void fc_links_leave(struct fc_transport *t)
{
    if (!t->any_leaving)
        return;
    t->any_leaving = false;
    for (uint32_t i = 0; i < t->cap; i++) {
        struct fc_transport_link *link = &t->links[i];
        if (!link->leaving)
            continue;
        t->any_leaving = true;
        bool drained = !link->stashed && fc_meter_is_empty(link->meter);
        if ((drained && link->drained) || t->now_ms >= link->leaves_ms)
            link_close(t, link);
        else
            link->drained = drained;
    }
}

void fc_transport_recheck(struct fc_transport *t)
{
    for (uint32_t i = 0; i < t->cap; i++) {
        struct fc_transport_link *link = &t->links[i];
        if (link->id != 0 && link->up && !link->leaving && !t->admits(t->ctx, &link->key))
            fc_link_down(t, link);
    }
}
