/* What the transport hands to its caller: the queue of link events, and received messages, whose
 * structs are recycled through a free list (`spare`). */
#include <assert.h>
#include <stdlib.h>
#include <unistd.h>

#include "net/transport/priv.h"

enum { SPARE_MAX = 64 };

/* Returns how many bytes a message of `len` bytes takes on the TCP connection. CurveZMQ's
 * encryption adds a fixed overhead, and ZMTP 3 adds a frame header whose size depends on the
 * length. */
static size_t wire_bytes(size_t len)
{
    enum { BOX_BYTES = 33, SHORT_HEADER_BYTES = 2, LONG_HEADER_BYTES = 9 };
    size_t boxed = len + BOX_BYTES;
    return boxed + (boxed > UINT8_MAX ? LONG_HEADER_BYTES : SHORT_HEADER_BYTES);
}

static struct fc_event *queue_event(struct fc_transport *transport, enum fc_event_kind kind,
                                    const struct fc_transport_link *link)
{
    assert(transport->event_count < transport->event_cap);
    struct fc_event *event =
        &transport
             ->events[(transport->event_first + transport->event_count++) % transport->event_cap];
    *event = (struct fc_event){.kind = kind,
                               .link = link->id,
                               .key = link->key,
                               .inbound = link->inbound,
                               .refused = link->refused};
    return event;
}

/* Queues an event, unless the caller has closed the link. */
void fc_transport_push(struct fc_transport *transport, enum fc_event_kind kind,
                       const struct fc_transport_link *link)
{
    if (!link->leaving)
        queue_event(transport, kind, link);
}

/* The rest of the queue is kept for events that must not be lost. */
void fc_transport_push_progress(struct fc_transport *transport)
{
    for (uint32_t i = 0; i < transport->cap && transport->event_count < transport->cap; i++) {
        const struct fc_transport_link *link = &transport->links[i];
        if (link->id == 0 || !link->up || link->leaving)
            continue;
        const uint64_t unread_bytes = fc_intake_take_progress(transport->intake, link->watched);
        if (unread_bytes != 0)
            queue_event(transport, FC_EVENT_PROGRESS, link)->unread_bytes = unread_bytes;
    }
}

/* Allocates a message, or returns NULL. */
struct fc_transport_message *fc_transport_message_take(struct fc_transport *transport)
{
    struct fc_transport_message *message = transport->spare;
    if (message) {
        transport->spare = message->next;
        transport->spare_count--;
    } else {
        message = malloc(sizeof *message);
    }
    if (message)
        fc_frame_init(&message->frame);
    return message;
}

/* Returns a message to the free list. */
void fc_transport_message_give(struct fc_transport *transport, struct fc_transport_message *message)
{
    if (!message)
        return;
    fc_frame_close(&message->frame);
    if (transport->spare_count == SPARE_MAX) {
        free(message);
        return;
    }
    message->next = transport->spare;
    transport->spare = message;
    transport->spare_count++;
}

/* Turns a received message into an event, and keeps the message in the `held` list, so that its
 * bytes stay valid until fc_transport_release. Also deducts it from the connection's unread bytes.
 * `link->watched` is the connection's number in intake_monitor.h, which counts those. */
void fc_transport_hand_out(struct fc_transport *transport, const struct fc_transport_link *link,
                           struct fc_transport_message *message, struct fc_event *event)
{
    message->next = transport->held;
    transport->held = message;
    struct fc_span bytes = fc_frame_bytes(&message->frame);
    transport->stats.bytes_in += bytes.len;
    *event = (struct fc_event){
        .kind = FC_EVENT_MESSAGE,
        .link = link->id,
        .key = link->key,
        .inbound = link->inbound,
        .bytes = bytes,
        .clear = fc_intake_is_send_queue_empty(transport->intake, link->watched),
        .crowded = fc_intake_consumed(transport->intake, link->watched, wire_bytes(bytes.len))};
}

void fc_transport_release(struct fc_transport *transport)
{
    while (transport->held) {
        struct fc_transport_message *message = transport->held;
        transport->held = message->next;
        fc_transport_message_give(transport, message);
    }
}

/* Advances the transport's clock by the timer ticks that have passed. Returns false if there were
 * none. */
bool fc_transport_tick(struct fc_transport *transport)
{
    uint64_t count = 0;
    if (read(transport->timer_fd, &count, sizeof count) != (ssize_t)sizeof count)
        return false;
    transport->now_ms += count * FC_TRANSPORT_TICK_MS;
    fc_names_tick(transport->names, transport->now_ms);
    return true;
}
